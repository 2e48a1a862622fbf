"""The program: its commands, which are imported when they are used, and how it ends."""

import atexit
import errno
import gc
import io
import os
import sys
import warnings
from contextlib import suppress
from glob import glob
from importlib import import_module
from typing import Any, NoReturn, TextIO

import click
from click.shell_completion import CompletionItem, shell_complete

from quorate.cli.parsing import Group, flag
from quorate.errors import QuorateError
from quorate.system.memory import collect_seldom

GROUPS = {
    "Try changes and failures on your manifests": {
        "audit": "Find the known mistakes, each proven by playing it.",
        "checklist": "Tick a checklist by evidence: for production, or an incident.",
        "inventory": "List every stateful workload with volumes, budget and backup.",
        "rehearse": "Run drills against manifests.",
        "sweep": "Rehearse with many seeds and several parameters.",
    },
    "Run a simulated cluster, a world": {"sim": "Run a simulated Kubernetes cluster for kubectl and tests."},
    "Find out what is wrong, and fix it": {
        "diagnose": "Find the cause of a problem, and what to do.",
        "playbooks": "List the playbooks of quorate diagnose.",
    },
    "Change live workloads": {
        "rollout": "Update a StatefulSet member by member, each judged.",
        "resize": "Enlarge the volumes of a StatefulSet, without restarts.",
        "drill": "Restore the newest backup apart, check it and time it.",
        "claims": "Find volumes that nobody uses, and delete them safely.",
    },
    "Monitor clusters": {
        "watch": "A live page, error budgets, and alerts that were tested.",
        "alerts": "Generate and test alerting rules, SLOs and dashboards.",
        "metrics": "Serve a live cluster's metrics for Prometheus.",
        "rules": "Print alerting rules for Prometheus.",
    },
    "About quorate": {
        "completion": "Print the completion script of a shell.",
        "version": "Print the versions of quorate, Kubernetes and Python.",
    },
}
"""The commands by what one wants to do. Each is the object `name` of the module `name`."""
SUMMARIES = {name: summary for commands in GROUPS.values() for name, summary in commands.items()}
SHORTCUTS = ("up", "down", "clock")
EPILOG = """\
Examples:
  quorate rehearse examples/etcd.yaml      run drills against a manifest
  quorate up                               a Kubernetes control plane for kubectl, on loopback
  quorate up -- make test                  run a command in a cluster of its own
  quorate diagnose statefulset/kafka       what is wrong with it, and what to do
"""
COMPLETION_VARIABLE = "_QUORATE_COMPLETE"
"""Set by the scripts of `quorate completion`."""
BROKEN_PIPE = 141
"""Exit code if the reader of stdout has ended, as in `quorate ... | head`: that of a program that SIGPIPE ends."""


class Program(Group):
    """Lists and completes the commands without importing them."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(SUMMARIES)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name in SHORTCUTS:
            return getattr(import_module("quorate.cli.sim"), cmd_name)
        return getattr(import_module(f"quorate.cli.{cmd_name}"), cmd_name) if cmd_name in SUMMARIES else None

    def resolve_command(self, ctx: click.Context, args: list[str]) -> Any:
        if args[0] not in (*SUMMARIES, *SHORTCUTS) and not args[0].startswith("-") and not ctx.resilient_parsing:
            raise click.NoSuchCommand(args[0], possibilities=SUMMARIES, ctx=ctx)
        return super().resolve_command(ctx, args)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        for title, commands in GROUPS.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(max(map(len, SUMMARIES))), text) for name, text in commands.items()])

    def shell_complete(self, ctx: click.Context, incomplete: str) -> list[CompletionItem]:
        names = [CompletionItem(name, help=text) for name, text in SUMMARIES.items() if name.startswith(incomplete)]
        return names + click.Command.shell_complete(self, ctx, incomplete)


def _print_version(ctx: click.Context, _: click.Parameter, is_wanted: bool) -> None:
    if is_wanted and not ctx.resilient_parsing:
        from quorate.cli.version import version

        ctx.invoke(version)
        ctx.exit()


@click.group(
    "quorate",
    cls=Program,
    epilog=EPILOG,
    context_settings={"max_content_width": 120, "help_option_names": ["-h", "--help"]},
)
@flag("--version", help="Print the version and exit.", callback=_print_version, is_eager=True, expose_value=False)
def app() -> None:
    """Run, rehearse, diagnose and repair stateful workloads on Kubernetes."""


def main(argv: list[str] | None = None) -> NoReturn:
    """Run the command line and exit. A QuorateError prints one line on stderr and exits with code 2."""
    _replace_closed_streams()
    atexit.register(gc.freeze)  # or Python searches the whole heap for garbage, several times, before it ends
    collect_seldom()
    warnings.formatwarning = lambda message, *_: f"quorate: {message}\n"
    try:
        try:
            sys.exit(_run(sys.argv[1:] if argv is None else list(argv)))
        finally:
            sys.stdout.flush()
    except (BrokenPipeError, SystemExit) as error:
        if not _is_broken_pipe(error):
            raise
        _discard(sys.stdout)
        try:
            sys.stderr.flush()
        except OSError:  # 2>&1
            _discard(sys.stderr)
        sys.exit(BROKEN_PIPE)
    except KeyboardInterrupt:
        sys.exit(130)
    except Exception as error:
        if isinstance(error, OSError) and error.errno == errno.ENOSPC:
            _print_error(f"quorate: cannot write the output: {error.strerror}")
        else:
            import traceback

            _print_error(traceback.format_exc())
        _discard(sys.stdout)
        sys.exit(2)  # 1 is a result, such as a drill that fails


def _run(words: list[str]) -> int:
    """Return the exit code. Click's own `main` would exit with 1, which is a result here, on Ctrl-C and on a closed pipe."""
    if instruction := os.environ.get(COMPLETION_VARIABLE):
        return shell_complete(app, {}, "quorate", COMPLETION_VARIABLE, instruction)
    if os.name == "nt":  # its shells do not expand patterns
        words = [match for word in words for match in glob(word) or [word]]
    try:
        with app.make_context("quorate", words) as ctx:
            app.invoke(ctx)
    except click.exceptions.Exit as end:
        return end.exit_code
    except click.ClickException as error:
        error.show(message := io.StringIO())
        _print_error(message.getvalue())
        return error.exit_code
    except QuorateError as error:
        _print_error(f"quorate: {error}")
        return 2
    return 0


def _print_error(text: str) -> None:
    from quorate.report.output import echo

    echo(text.rstrip(), err=True)


def _discard(stream: TextIO) -> None:
    """Let Python, which flushes the stream once more when it ends, write to the null device."""
    with suppress(OSError, ValueError):
        os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


def _replace_closed_streams() -> None:
    """Use the null device for standard streams that the caller closed (`quorate up >&-`, some cron and CI runners).

    Otherwise the next file or socket would get their descriptors, and a child process would write into it.
    """
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            setattr(sys, name, open(os.devnull, mode))  # noqa: SIM115 - for the whole life of the process


def _is_broken_pipe(error: BaseException | None) -> bool:
    """Whether the reader of stdout has ended. Rich turns the error into an exit with code 1."""
    while error is not None and not isinstance(error, BrokenPipeError):
        error = error.__context__
    return error is not None


if __name__ == "__main__":
    main()
