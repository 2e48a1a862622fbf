"""quorate watch: a live page for one cluster; objectives, rules, routes and dashboards for Prometheus."""

from importlib import import_module

import typer

from quorate.cli.help import Command, Group

SUBCOMMANDS: tuple[str, ...] = (
    # objectives
    "rules",

    # indicators

    # tests

    # routing

    # dashboards

    # questions
    "what-if",
)  # fmt: skip
"""Each is the function `name` of the module `watch_name`."""

app = typer.Typer(cls=Group, rich_markup_mode=None, epilog="Example:\n  quorate watch rules   rules for Prometheus")


@app.callback()
def watch() -> None:
    """Watch the stateful workloads of a cluster."""


for _name in SUBCOMMANDS:
    _module = import_module(f"quorate.cli.watch_{_name.replace('-', '_')}")
    app.command(_name, cls=Command, epilog=_module.EPILOG)(getattr(_module, _name.replace("-", "_")))
