"""quorate watch: a live page for one cluster; objectives, rules, routes and dashboards for Prometheus."""

from importlib import import_module
from pathlib import Path
from typing import Annotated

import typer

from quorate.cli import cluster_options, diagnose_complete, slo_options
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.help import Command, Group
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Option

SUBCOMMANDS = ("test", "init", "rules", "routes", "silence", "dashboards", "indicators", "notify", "what-if")
"""Each is the function `name` of the module `watch_name`."""

EPILOG = """\
Examples:
  quorate watch test                        does every alert fire in its drill, and none in a good rollout?
  quorate watch                             the live page of kubectl's current cluster
  quorate watch -n prod --slo slos.yaml     one namespace, with your objectives
  quorate watch --notify env:SLACK_URL      page from this process, with cause and remedy
  quorate watch --once                      print the state and exit

It lists and watches, and never writes to the cluster. docs/watch.md has more.

Exit code of --once: 0 nothing is wrong, 1 something is, 2 it cannot tell.
"""
PORT = 9747
FORMATS = ("text", "json", "yaml")

app = typer.Typer(cls=Group, rich_markup_mode=None, epilog=EPILOG)


@app.callback(invoke_without_command=True)
def watch(
    command: typer.Context,
    namespace: Annotated[
        str,
        Option(
            "--namespace", "-n", help="Only this namespace; by default all.", autocompletion=diagnose_complete.namespace
        ),
    ] = "",
    all_namespaces: Annotated[bool, Option("--all-namespaces", "-A", hidden=True)] = False,
    kubeconfig: Annotated[
        Path | None,
        Option(help="Kubeconfig; by default $KUBECONFIG, ~/.kube/config or the pod's ServiceAccount.", metavar="FILE"),
    ] = None,
    context: cluster_options.Context = None,
    slo: slo_options.Slo = None,
    period: slo_options.Period = "30d",
    notify: Annotated[
        list[str] | None,
        Option(
            help="Send each incident with its diagnosis here: a webhook's URL, slack:URL, mailto:ADDRESS, env:NAME, "
            "file:PATH or -. With page= or ticket= before it, only these. Repeatable.",
            metavar="DESTINATION",
        ),
    ] = None,
    cluster_label: Annotated[
        str,
        Option(
            help="The label `cluster` of this cluster's alerts in Alertmanager, if several clusters share it.",
            metavar="VALUE",
        ),
    ] = "",
    alertmanager: Annotated[
        str, Option(help="Silence sets in this Alertmanager while they are drained or changed.", metavar="URL")
    ] = "",
    tested: Annotated[
        Path | None, Option(help="Show this result of quorate watch test -o json on the page.", metavar="FILE")
    ] = None,
    port: Annotated[int, Option(help="Port of the page; 0 takes a free one.", min=0, max=65535, metavar="PORT")] = PORT,
    listen: Annotated[str, Option(help="Address to listen on.", metavar="ADDRESS")] = "127.0.0.1",
    token_file: Annotated[
        Path | None, Option(help="The page's token; by default $QUORATE_WATCH_TOKEN, or a random one.", metavar="FILE")
    ] = None,
    page_url: Annotated[
        str, Option(help="The page's address in notifications, if a proxy serves it.", metavar="URL")
    ] = "",
    data_dir: Annotated[
        Path | None,
        Option(
            help="Folder for the history; by default one for this cluster in ~/.local/state/quorate.", metavar="DIR"
        ),
    ] = None,
    keep: Annotated[str, Option(help="How far back the timeline reaches.", metavar="DURATION")] = "24h",
    once: Annotated[bool, Option("--once", help="Print the state and exit.")] = False,
    output: Annotated[
        str,
        Option(
            "--output", "-o", help="With --once: text, json or yaml.", metavar="FORMAT", autocompletion=one_of(*FORMATS)
        ),
    ] = "text",
) -> None:
    """Serve a live page of a cluster's stateful workloads: what is wrong, since when, and the remedy."""
    if (name := command.invoked_subcommand) is not None:
        if _has_options(command):
            raise UsageError(f"write the options after the command: quorate watch {name} OPTIONS")
        return
    check_format(output, FORMATS)
    if output != "text" and not once:
        raise UsageError("-o is for --once: give that, too")
    if once and (notify or alertmanager):
        raise UsageError("--once only prints: leave out --notify and --alertmanager")
    if cluster_label and not (notify or alertmanager):
        raise UsageError("--cluster-label is for --notify and --alertmanager: give one of them, too")
    if namespace and all_namespaces:
        raise UsageError("give either -n or -A")

    from quorate.cli import watch_input, watch_run
    from quorate.watch.watching import WatchOptions

    objectives = slo_options.objectives_of(slo, period)
    options = WatchOptions(
        namespace,
        objectives,
        slo_options.period_of(period),
        data_dir,
        watch_input.kept_for(keep),
        *watch_input.tested_of(tested),
        writes=not once,
    )
    if once:
        raise typer.Exit(watch_run.print_once(kubeconfig, context, options, output))
    token, is_new = watch_input.token_of(token_file)
    serving = watch_run.serving_options(token, listen, port, page_url, notify or [], alertmanager, cluster_label)
    watch_run.serve(kubeconfig, context, options, serving, shows_token=is_new)


def _has_options(command: typer.Context) -> bool:
    """Whether an option of `watch` itself differs from its default."""
    defaults = {parameter.name: parameter.default for parameter in command.command.params}
    return any(value not in (defaults[name], None, (), []) for name, value in command.params.items())


for _name in SUBCOMMANDS:
    _module = import_module(f"quorate.cli.watch_{_name.replace('-', '_')}")
    app.command(_name, cls=Command, epilog=_module.EPILOG)(getattr(_module, _name.replace("-", "_")))
