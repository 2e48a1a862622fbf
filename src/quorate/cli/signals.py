"""Signals that end a command become exits, so that it cleans up: workers, partial files, the settings of the terminal."""

import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

SIGNALS = [getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP") if hasattr(signal, name)]
MAX_EXIT_SECONDS = 10


@contextmanager
def exit_on_signals() -> Iterator[None]:
    """Raise SystemExit on signals. Ignored ones (nohup) stay ignored."""
    old_handlers = {
        number: signal.signal(number, _exit) for number in SIGNALS if signal.getsignal(number) != signal.SIG_IGN
    }
    try:
        yield
    finally:
        for number, handler in old_handlers.items():
            signal.signal(number, handler)
        if hasattr(signal, "alarm"):
            signal.alarm(0)


def _exit(number: int, frame: FrameType | None) -> None:
    """Exit, at the latest when the alarm ends the process: Python ignores exceptions in some places, such as finalizers."""
    if hasattr(signal, "alarm"):
        signal.alarm(MAX_EXIT_SECONDS)
    sys.exit(128 + number)


@contextmanager
def interrupted_by_signals() -> Iterator[None]:
    """Let a closed terminal and SIGTERM interrupt as Ctrl-C does: `run` first completes what must not stay half done."""
    numbers = [getattr(signal, name) for name in ("SIGTERM", "SIGHUP") if hasattr(signal, name)]
    old = {n: signal.signal(n, signal.default_int_handler) for n in numbers if signal.getsignal(n) != signal.SIG_IGN}
    try:
        yield
    finally:
        for number, handler in old.items():
            signal.signal(number, handler)
