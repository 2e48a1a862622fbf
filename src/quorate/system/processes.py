"""Other processes: a computation, the user's command, and this command in the background."""

import asyncio
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import IO

from quorate.system.program_log import log_start
from quorate.system.signals import handle_signals


class ChildError(Exception):
    """The child has given no result. The message says why, in one line."""


class ChildProcess:
    """Runs `python -m module`, one run at a time. Every thread may call it."""

    def __init__(self, module: str) -> None:
        # -P: no file in the working directory is imported as a module.
        self._command = [sys.executable, "-P", "-m", module]
        self._turn, self._state = threading.Lock(), threading.Lock()
        self._process: subprocess.Popen[bytes] | None = None
        self._closed = False

    def run(self, given: bytes, seconds: float) -> bytes:
        """Return the child's output. `seconds` limits the wait for an earlier run, and then this run. Raises ChildError."""
        if not self._turn.acquire(timeout=seconds):
            raise ChildError("an earlier one is still running")
        try:
            log_exit = log_start(*self._command)
            with self._start() as process:
                try:
                    output, errors = process.communicate(given, seconds)
                except subprocess.TimeoutExpired:
                    raise ChildError(f"it took more than {seconds:g}s") from None
                finally:
                    process.kill()
        finally:
            self._turn.release()
        log_exit(process.returncode)
        if process.returncode:
            last = errors.decode(errors="replace").strip().rpartition("\n")[2]
            raise ChildError("it was stopped" if self._closed else last or f"it ended with code {process.returncode}")
        return output

    def close(self) -> None:
        """Kill the child, and start no other."""
        with self._state:
            self._closed = True
            if self._process is not None:
                self._process.kill()
                self._process.wait()

    def _start(self) -> "subprocess.Popen[bytes]":
        with self._state:
            if self._closed:
                raise ChildError("it was stopped")
            pipe = subprocess.PIPE
            try:
                # In a session of its own, Ctrl-C reaches only the caller.
                self._process = subprocess.Popen(
                    self._command, stdin=pipe, stdout=pipe, stderr=pipe, start_new_session=True
                )
            except OSError as error:
                raise ChildError(f"no process can be started: {error.strerror}") from None
            return self._process


FORWARDED = ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2")


async def run_command(command: Sequence[str], environment: dict[str, str], stdout: IO[str] | None = None) -> int:
    """Run a command and pass signals on to it. Return its exit code; 128 + N if signal N has ended it, as shells do.

    Raises OSError if it cannot be started. If cancelled, it terminates the command and waits for it.
    """
    log_exit = log_start(*command)
    process = await asyncio.create_subprocess_exec(*command, env={**os.environ, **environment}, stdout=stdout)
    with handle_signals(FORWARDED, partial(_forward, process)):
        try:
            code = await process.wait()
        except asyncio.CancelledError:
            process.terminate()
            await process.wait()
            raise
    log_exit(code)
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


def detach() -> Callable[[Path], None]:
    """Fork. Return only in the new process, which has a session of its own; call it before threads are started.

    The new process calls the returned function with a log file when it is ready: from then on its output goes there, and the
    caller's process ends with exit code 0. If the new process ends before, the caller's ends with the same exit code.
    """
    reader, writer = os.pipe()
    pid = os.fork()
    if pid:
        os.close(writer)
        try:
            ready = os.read(reader, 1)
        except KeyboardInterrupt:
            os.kill(pid, 15)
            ready = b""
        sys.exit(0 if ready else os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
    os.close(reader)
    os.setsid()
    _redirect(Path(os.devnull), os.O_RDONLY, 0)

    def ready_(log: Path) -> None:
        sys.stdout.flush()
        _redirect(log, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 1, 2)
        os.write(writer, b"1")
        os.close(writer)

    return ready_


def _redirect(path: Path, flags: int, *descriptors: int) -> None:
    file = os.open(path, flags, 0o600)
    for descriptor in descriptors:
        os.dup2(file, descriptor)
    os.close(file)
