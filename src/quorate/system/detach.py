"""Continues a command in the background: `quorate up --detach`."""

import os
import sys
from collections.abc import Callable
from pathlib import Path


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
