"""The program `quorate`, also as `python -m quorate`."""

import signal
import sys
from importlib import import_module


def main() -> None:
    """Run the command line. Ctrl-C ends it without a traceback at any moment, also while modules are imported."""
    handler = signal.getsignal(signal.SIGINT)  # SIG_IGN if the shell has started the program in the background
    if handler is signal.default_int_handler:
        signal.signal(signal.SIGINT, signal.SIG_DFL)

    # orjson crashes if a signal raises while it imports these itself.
    for name in ("dataclasses", "datetime", "enum", "json", "uuid"):
        import_module(name)
    from quorate.cli.main import main as run

    try:
        signal.signal(signal.SIGINT, handler)
        run()
    except KeyboardInterrupt:
        raise SystemExit(130) from None
    finally:
        if handler is signal.default_int_handler:
            signal.signal(signal.SIGINT, signal.SIG_DFL)


def complete() -> None:
    """Print the completions of `kubectl quorate`. kubectl runs this as kubectl_complete-quorate."""
    from quorate.cli.completion import for_kubectl
    from quorate.cli.main import app
    from quorate.report.output import echo

    echo(for_kubectl(app, sys.argv[1:]), redact=False)


if __name__ == "__main__":
    main()
