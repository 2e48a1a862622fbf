"""The command line. Each command has its own file."""

import atexit
import errno
import gc
import os
import sys
import warnings
from contextlib import suppress
from typing import Any, NoReturn, TextIO

from quorate.cli.errors import UsageError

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
            print(f"quorate: cannot write the output: {error.strerror}", file=sys.stderr)
        else:
            import traceback

            traceback.print_exc()
        _discard(sys.stdout)
        sys.exit(2)  # 1 is a result, such as a drill that fails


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


def _format_warning(message: Warning | str, *_: Any) -> str:
    return f"quorate: {message}\n"


def _run(argv: list[str] | None) -> NoReturn:
    words = sys.argv[1:] if argv is None else argv
    completes = "_QUORATE_COMPLETE" in os.environ  # called by the script of `quorate completion`
    if words in (["--help"], ["-h"]) and not completes:
        from quorate.cli.overview import help_width, overview

        sys.stdout.write(overview(help_width()))
        sys.exit(0)
    from quorate.system.memory import collect_seldom

    collect_seldom()
    from quorate.cli.plain_call import plain_call

    warnings.formatwarning = _format_warning  # type: ignore[assignment]
    try:
        call = None if completes else plain_call(words)
        if call is None:
            _run_with_typer(argv, completes)
        else:
            call()
    except UsageError as error:
        print(f"quorate: {error}", file=sys.stderr)
        sys.exit(2)
    except EOFError:
        sys.exit("\nAborted!")  # as typer does
    sys.exit(0)


def _run_with_typer(argv: list[str] | None, completes: bool) -> None:
    from quorate.cli.app import app

    if completes:
        from typer.completion import completion_init

        completion_init()
    app(args=argv, prog_name="quorate", standalone_mode=True)


def _is_broken_pipe(error: BaseException | None) -> bool:
    """Whether the reader of stdout has ended. Typer and rich turn the error into an exit with code 1."""
    while error is not None and not isinstance(error, BrokenPipeError):
        error = error.__context__
    return error is not None


if __name__ == "__main__":
    main()
