"""Runs the command of `quorate up -- COMMAND` beside the served world."""

import asyncio
import os
import signal
import sys
from collections.abc import Sequence
from functools import partial

from quorate.system.signals import handle_signals

FORWARDED = ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2")


async def run_command(command: Sequence[str], environment: dict[str, str]) -> int:
    """Run a command and pass signals on to it. Return its exit code; 128 + N if signal N has ended it, as shells do.

    Raises OSError if it cannot be started. If cancelled, it terminates the command and waits for it.
    """
    process = await asyncio.create_subprocess_exec(*command, env={**os.environ, **environment})
    with handle_signals(FORWARDED, partial(_forward, process)):
        try:
            code = await process.wait()
        except asyncio.CancelledError:
            process.terminate()
            await process.wait()
            raise
    return code if code >= 0 else 128 - code


def _forward(process: asyncio.subprocess.Process, number: signal.Signals) -> None:
    """Pass a signal on, unless it is a key (Ctrl-C, Ctrl-\\): the terminal sends those to the command, too."""
    if number.name in ("SIGINT", "SIGQUIT") and _in_foreground():
        return
    if process.returncode is None:
        process.send_signal(number)


def _in_foreground() -> bool:
    if sys.platform == "win32":  # a console has no background
        return True
    try:
        terminal = os.open("/dev/tty", os.O_RDONLY | os.O_NOCTTY)
    except OSError:
        return False
    try:
        return os.tcgetpgrp(terminal) == os.getpgrp()
    finally:
        os.close(terminal)
