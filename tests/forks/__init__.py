"""Commands of quorate in forks of a process that has imported it, which is most of the time of a short command.

Each has its own process, streams, folder, environment and exit code. It starts workers only if --jobs asks for them, since the
other cores run other tests. Tests of signals, of imports and of how the program starts and ends need the real program.
"""

import atexit
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from functools import cache
from pathlib import Path

HERE = Path(__file__).parent
PATIENCE = 30.0
"""Seconds after which a fork that still runs at the end of the tests is killed."""


@cache
def forked_quorate() -> tuple[str, ...]:
    """Return the words that stand for `quorate` in a command line. The first call starts the server."""
    folder = tempfile.mkdtemp(prefix="quorate-forks-")
    address = f"{folder}/socket"
    server = subprocess.Popen(
        [sys.executable, HERE / "server.py", address],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        cwd=folder,
        start_new_session=True,
    )
    atexit.register(_stop, server, folder)
    assert server.stdout is not None and server.stdout.readline() == b"ready\n"
    return sys.executable, "-I", "-S", str(HERE / "client.py"), address


def _stop(server: "subprocess.Popen[bytes]", folder: str) -> None:
    try:
        server.communicate(timeout=PATIENCE)
    except subprocess.TimeoutExpired:
        os.killpg(server.pid, signal.SIGKILL)
    shutil.rmtree(folder)
