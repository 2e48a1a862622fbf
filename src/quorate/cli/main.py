"""The command line. Each command has its own file."""

import atexit
import errno
import gc
import os
import sys
import warnings
from contextlib import suppress
from typing import Any, NoReturn

from quorate.cli.errors import UsageError
from quorate.cli.overview import help_width, overview

BROKEN_PIPE = 141
"""Exit code if the reader of stdout has ended, as in `quorate ... | head`: that of a program that SIGPIPE ends."""


def main(argv: list[str] | None = None) -> NoReturn:
    """Run the command line and exit. Errors of the user print one line on stderr and exit with code 2."""
    _replace_closed_streams()
    atexit.register(gc.freeze)  # or Python searches the whole heap for garbage, several times, before it ends
    try:
        try:
            _run(argv)
        finally:
            sys.stdout.flush()
    except (BrokenPipeError, SystemExit) as error:
        if not _is_broken_pipe(error):
            raise
        _discard_stdout()
        sys.exit(BROKEN_PIPE)
    except KeyboardInterrupt:
        sys.exit(130)
    except Exception as error:
        if isinstance(error, OSError) and error.errno == errno.ENOSPC:
            print(f"quorate: cannot write the output: {error.strerror}", file=sys.stderr)
        else:
            import traceback

            traceback.print_exc()
        _discard_stdout()
        sys.exit(2)  # 1 is a result, such as a drill that fails


def _discard_stdout() -> None:
    """Let Python, which flushes stdout once more when it ends, write to the null device."""
    with suppress(OSError, ValueError):
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _replace_closed_streams() -> None:
    """Use the null device for standard streams that the caller closed (`quorate up >&-`, some cron and CI runners).

    Otherwise the next file or socket would get their descriptors, and a child process would write into it.
    """
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            setattr(sys, name, open(os.devnull, mode))  # noqa: SIM115 - for the whole life of the process


def _format_warning(message: Warning | str, *_: Any) -> str:
    return f"quorate: {message}\n"


def _run(argv: list[str] | None) -> NoReturn:
    if (sys.argv[1:] if argv is None else argv) in (["--help"], ["-h"]) and "_QUORATE_COMPLETE" not in os.environ:
        sys.stdout.write(overview(help_width()))
        sys.exit(0)
    from quorate.edge.memory import collect_seldom

    collect_seldom()
    from quorate.cli.app import app

    warnings.formatwarning = _format_warning  # type: ignore[assignment]
    if "_QUORATE_COMPLETE" in os.environ:  # called by the script of `quorate completion`
        from typer.completion import completion_init

        completion_init()
    try:
        app(args=argv, prog_name="quorate", standalone_mode=True)
    except UsageError as error:
        print(f"quorate: {error}", file=sys.stderr)
        sys.exit(2)
    sys.exit(0)


def _is_broken_pipe(error: BaseException | None) -> bool:
    """Whether the reader of stdout has ended. Typer and rich turn the error into an exit with code 1."""
    while error is not None and not isinstance(error, BrokenPipeError):
        error = error.__context__
    return error is not None


if __name__ == "__main__":
    main()
