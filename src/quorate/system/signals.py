"""Handles signals in the event loop, on every system: asyncio's add_signal_handler exists only on Unix."""

import signal
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager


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
