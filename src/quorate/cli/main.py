"""The program: its commands, which are imported when they are used, and how it ends."""

import atexit
import errno
import gc
import io
import os
import re
import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import suppress
from glob import glob
from importlib import import_module
from typing import Any, NoReturn, TextIO, cast

import click
from click.shell_completion import CompletionItem, shell_complete

from quorate.cli.parsing import Group, OneOf, flag, option
from quorate.errors import QuorateError, UsageError
from quorate.system.memory import collect_seldom
from quorate.system.program import program_name
from quorate.version import __version__

GROUPS = {
    "Before a failure": {
        "audit": "Find mistakes that cost quorum or data, with tested fixes.",
        "rehearse": "Simulate drains, crashes and bad updates of your workloads.",
    },
    "During an incident": {
        "status": "Ask databases for their leader, lag and quorum.",
        "diagnose": "Find the cause of a problem, and a safe fix.",
        "watch": "Monitor a cluster: a live page, incidents and notifications.",
    },
    "Change live workloads, simulated first": {
        "rollout": "Update a StatefulSet one pod at a time, with rollback.",
        "resize": "Expand, shrink or move the volumes of a StatefulSet.",
        "drain": "Drain nodes, with switchovers and one member at a time.",
        "claims": "Find unused PVCs, back them up, and test restores.",
    },
    "More": {
        "alerts": "Generate and test alerting rules, SLOs and dashboards.",
        "sim": "Run a simulated Kubernetes cluster for kubectl and tests.",
        "mcp": "Serve read-only tools to AI assistants (MCP).",
    },
}
"""The commands in the order of need. Each is the object `name` of the module `name`."""
SUMMARIES = {name: summary for commands in GROUPS.values() for name, summary in commands.items()}
SHORTCUTS = {"up": "sim", "down": "sim", "clock": "sim", "rules": "alerts"}
"""Subcommands that work without their group, too."""
REPLACED = dict.fromkeys(
    ("inventory", "audit --inventory", "watch --once", "watch -o", "watch --output"), "quorate status"
)
"""Commands and options of earlier versions."""
EPILOG = """\
Examples:
  quorate audit .                          a repository
  quorate audit -n prod                    a namespace; it is only read
  quorate rehearse k8s/db.yaml             what do failures do to it?
  quorate status -n prod                   who leads, and who lags?
  quorate diagnose statefulset/db -n prod  what is wrong, and what helps?
  quorate audit --help                     options and examples of a command

Commands read manifests (PATH), a cluster (-n, -A, --context) or a dump (--dump), and print -o text, json, yaml, markdown,
html, sarif or junit.

Exit code: 0 no problem, 1 a problem was found or a change was refused, 2 an error, or the result is unknown.
"""
"""The version that simulated clusters behave as."""
COMPLETION_VARIABLE = "_QUORATE_COMPLETE"
"""Set by the scripts of --completion."""
BROKEN_PIPE = 141
"""Exit code if the reader of stdout has ended, as in `quorate ... | head`: that of a program that SIGPIPE ends."""


class Program(Group):
    """Lists and completes the commands without importing them."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(SUMMARIES)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name in SHORTCUTS:
            return cast(Group, self.get_command(ctx, SHORTCUTS[cmd_name])).get_command(ctx, cmd_name)
        return getattr(import_module(f"quorate.cli.{cmd_name}"), cmd_name) if cmd_name in SUMMARIES else None

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """As kubectl does, accept `help COMMAND`."""
        if args[:1] == ["help"] or not (args or ctx.resilient_parsing):
            args = [*args[1:], "--help"]
        return super().parse_args(ctx, args)

    def names(self, ctx: click.Context) -> list[str]:
        return [*SUMMARIES, *SHORTCUTS]

    def resolve_command(self, ctx: click.Context, args: list[str]) -> Any:
        if self.get_command(ctx, args[0]) is None and not args[0].startswith("-") and not ctx.resilient_parsing:
            if places := [*filter(None, [REPLACED.get(args[0])]), *_places_of(args[0], self, ctx, ("quorate",))]:
                raise UsageError(f"no such command: {args[0]}. Did you mean: {' or '.join(places[:3])}")
            raise click.NoSuchCommand(args[0], possibilities=SUMMARIES, ctx=ctx)
        return super().resolve_command(ctx, args)

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        for title, commands in GROUPS.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(max(map(len, SUMMARIES))), text) for name, text in commands.items()])
        click.Command.format_options(self, ctx, formatter)

    def shell_complete(self, ctx: click.Context, incomplete: str) -> list[CompletionItem]:
        names = [CompletionItem(name, help=text) for name, text in SUMMARIES.items() if name.startswith(incomplete)]
        return names + click.Command.shell_complete(self, ctx, incomplete)


def _places_of(word: str, command: click.Command, ctx: click.Context, path: tuple[str, ...]) -> Iterator[str]:
    """Yield the subcommands and options that have this name: `sim fault` for "fault", `audit --checklist` for "checklist"."""
    if path[-1] == word:
        yield " ".join(path)
    if any(f"--{word}" in param.opts for param in command.params):
        yield " ".join((*path, f"--{word}"))
    if isinstance(command, click.Group) and len(path) < 3:
        for name in command.list_commands(ctx):
            if found := command.get_command(ctx, name):
                yield from _places_of(word, found, ctx, (*path, name))


def _printing(text: Callable[[Any], str]) -> dict[str, Any]:
    """Return the settings of an option that prints the text for its value, and exits."""

    def callback(ctx: click.Context, _: click.Parameter, value: Any) -> None:
        if value and not ctx.resilient_parsing:
            from quorate.report.output import echo

            echo(text(value).rstrip(), redact=False)
            ctx.exit()

    return {"callback": callback, "is_eager": True, "expose_value": False}


def _version(_: bool) -> str:
    from quorate.kube.versions import DEFAULT

    return f"quorate {__version__} (Kubernetes {DEFAULT}, Python {sys.version.split()[0]})"


def _schema(_: bool) -> str:
    import json

    from quorate.report.schema import schema

    return json.dumps(schema(), indent=2)


def _completion_script(shell: str) -> str:
    from quorate.cli.completion import script

    return script(app, shell, COMPLETION_VARIABLE)


@click.group(
    "quorate",
    cls=Program,
    epilog=EPILOG,
    context_settings={"max_content_width": 100, "help_option_names": ["-h", "--help"]},
)
@flag("--version", help="Print the version.", **_printing(_version))
@flag("--schema", help="Print the JSON Schema of -o json.", **_printing(_schema))
@option(
    "--completion",
    type=OneOf("shell", "bash", "zsh", "fish"),
    help="Print the completion script for bash, zsh or fish.",
    **_printing(_completion_script),
)
def app() -> None:
    """Keep databases and other stateful workloads on Kubernetes safe."""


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
        if isinstance(error.__cause__, KeyboardInterrupt):  # Python 3.11 wraps one that comes while a class is created
            sys.exit(130)
        if isinstance(error, OSError) and error.errno == errno.ENOSPC:
            _print_error(f"quorate: cannot write the output: {error.strerror}")
        else:
            import traceback

            _print_error(traceback.format_exc())
            with suppress(OSError):
                _print_envelope(f"unexpected error: {error!r}", sys.argv[1:] if argv is None else argv)
        _discard(sys.stdout)
        sys.exit(2)  # 1 is a result, such as a drill that fails


def _run(words: list[str]) -> int:
    """Return the exit code. Click's own `main` would exit with 1, which is a result here, on Ctrl-C and on a closed pipe."""
    if instruction := os.environ.get(COMPLETION_VARIABLE):
        return shell_complete(app, {}, "quorate", COMPLETION_VARIABLE, instruction)
    if os.name == "nt":  # its shells do not expand patterns
        words = [match for word in words for match in glob(word) or [word]]
    try:
        with app.make_context(program_name(), words) as ctx:
            app.invoke(ctx)
    except click.exceptions.Exit as end:
        return end.exit_code
    except click.ClickException as error:
        if isinstance(error, click.NoSuchOption) and error.ctx:
            old = f"{error.ctx.info_name} {error.option_name}"
            error = click.UsageError(f"{old} was replaced by: {REPLACED[old]}") if old in REPLACED else error
        error.show(message := io.StringIO())
        _print_error(message.getvalue())
        _print_envelope(error.format_message(), words)
        return error.exit_code
    except QuorateError as error:
        _log_traceback("the command failed")
        _print_error(f"quorate: {error}")
        _print_envelope(str(error), words)
        return 2
    except KeyboardInterrupt:
        _log_traceback("the command was interrupted")
        raise
    finally:
        if debug_log := sys.modules.get("quorate.report.debug_log"):  # only --debug pays for its import
            debug_log.stop()
    return 0


def _log_traceback(message: str) -> None:
    import logging

    logging.getLogger(__name__).debug(message, exc_info=sys.exception())


def _print_envelope(message: str, words: list[str]) -> None:
    """Print an error on stdout too, if a program reads JSON, YAML or JUnit XML there. The words may have failed to parse."""
    own = " ".join(words[: words.index("--")] if "--" in words else words)
    formats = re.findall(r"(?<!\S)(?:-o[ =]?|--output[ =])(\w+)", own)
    if formats and formats[-1] in ("json", "yaml", "junit"):
        from quorate.report.formats import error_formats

        error_formats(message).print(formats[-1])


def _print_error(text: str) -> None:
    from quorate.report.output import echo

    echo(text.rstrip(), err=True)


def _discard(stream: TextIO) -> None:
    """Let Python, which flushes the stream once more when it ends, write to the null device."""
    with suppress(OSError, ValueError):
        os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


def _replace_closed_streams() -> None:
    """Use the null device for standard streams that the caller closed (`quorate sim up >&-`, some cron and CI runners).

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
