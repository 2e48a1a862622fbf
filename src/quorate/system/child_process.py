"""Runs a module in a new interpreter, so that a long computation neither holds up the caller's threads nor keeps its memory."""

import subprocess
import sys
import threading


class ChildError(Exception):
    """The child has given no result. The message says why, in one line."""


class ChildProcess:
    """Runs `python -m module`, once at a time. Every thread may call it."""

    def __init__(self, module: str) -> None:
        # -P: no file in the working directory is taken for a module.
        self._command = [sys.executable, "-P", "-m", module]
        self._turn, self._state = threading.Lock(), threading.Lock()
        self._process: subprocess.Popen[bytes] | None = None
        self._closed = False

    def run(self, given: bytes, seconds: float) -> bytes:
        """Return the child's output. `seconds` limits the wait for an earlier run, and then this run. Raises ChildError."""
        if not self._turn.acquire(timeout=seconds):
            raise ChildError("an earlier one is still running")
        try:
            with self._start() as process:
                try:
                    output, errors = process.communicate(given, seconds)
                except subprocess.TimeoutExpired:
                    raise ChildError(f"it took more than {seconds:g}s") from None
                finally:
                    process.kill()
        finally:
            self._turn.release()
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
