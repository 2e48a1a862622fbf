"""Signals that end a command: as exits, as interrupts, or as callbacks of the event loop."""

import signal
import sys
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from types import FrameType


@contextmanager
def handle_signals(names: Collection[str], callback: Callable[[signal.Signals], None]) -> Iterator[None]:
    """Call `callback` in the event loop on these signals, as far as the system has them. Call it in the main thread.

    SIGHUP stays ignored if it is: nohup does that.
    """
    import asyncio  # takes longer than most commands that need only the other functions here

    loop = asyncio.get_running_loop()
    old = {number: signal.getsignal(number) for number in signal.Signals if number.name in names}
    handled = [n for n, handler in old.items() if n.name != "SIGHUP" or handler != signal.SIG_IGN]
    for number in handled:
        signal.signal(number, lambda n, _: loop.call_soon_threadsafe(callback, signal.Signals(n)))
    try:
        yield
    finally:
        for number in handled:
            signal.signal(number, old[number])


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
