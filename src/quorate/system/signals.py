"""Signals that end a command: as exits, as interrupts, as callbacks of the event loop, or deferred.

Signals that are ignored (nohup, a job in the background) stay so. Call these functions in the main thread.
"""

import signal
import sys
import threading
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from types import FrameType

SIGNALS = [number for number in signal.Signals if number.name in ("SIGINT", "SIGTERM", "SIGHUP")]
MAX_EXIT_SECONDS = 10


@contextmanager
def _handled(numbers: Iterable[int], handler: Callable[[int, FrameType | None], object]) -> Iterator[None]:
    old_handlers = {number: signal.signal(number, handler) for number in numbers}
    try:
        yield
    finally:
        for number, old_handler in old_handlers.items():
            signal.signal(number, old_handler)


def _not_ignored() -> list[signal.Signals]:
    return [number for number in SIGNALS if signal.getsignal(number) != signal.SIG_IGN]


@contextmanager
def exit_on_signals() -> Iterator[None]:
    """Raise SystemExit on signals, so that a command cleans up: workers, partial files, the settings of the terminal."""
    try:
        with _handled(_not_ignored(), _exit):
            yield
    finally:
        if hasattr(signal, "alarm"):
            signal.alarm(0)


def _exit(number: int, frame: FrameType | None) -> None:
    """Exit, at the latest when the alarm ends the process: Python ignores exceptions in some places, such as finalizers."""
    if hasattr(signal, "alarm"):
        signal.alarm(MAX_EXIT_SECONDS)
    sys.exit(128 + number)


def interrupted_by_signals() -> AbstractContextManager[None]:
    """Let a closed terminal and SIGTERM raise KeyboardInterrupt, as Ctrl-C does."""
    return _handled(_not_ignored(), signal.default_int_handler)


@contextmanager
def signals_postponed() -> Iterator[None]:
    """Handle a signal only after the block. Unlike `signals_blocked` it does not affect processes that start in it."""
    received: list[int] = []
    numbers = _not_ignored() if threading.current_thread() is threading.main_thread() else []
    try:
        with _handled(numbers, lambda number, _: received.append(number)):
            yield
    finally:
        if received:
            signal.raise_signal(received[0])


def handle_signals(names: Collection[str], callback: Callable[[signal.Signals], None]) -> AbstractContextManager[None]:
    """Call `callback` in the event loop on these signals, as far as the system has them. Only SIGHUP stays ignored.

    asyncio's add_signal_handler exists only on Unix.
    """
    import asyncio  # takes longer than most commands that need only the other functions here

    loop = asyncio.get_running_loop()
    numbers = [n for n in signal.Signals if n.name in names and (n.name != "SIGHUP" or n in _not_ignored())]
    return _handled(numbers, lambda number, _: loop.call_soon_threadsafe(callback, signal.Signals(number)))


@contextmanager
def signals_blocked() -> Iterator[None]:
    """Defer signals until the end of the block. Threads and processes that start in it keep them blocked.

    A handler that raises would leave work half done, and is ignored in finalizers and at some moments of an import.
    """
    if not hasattr(signal, "pthread_sigmask"):
        yield
        return
    old_mask = signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, old_mask)
