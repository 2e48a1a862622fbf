"""Process start to API ready, and memory when idle.

It starts `quorate sim up` like a user (with TLS, in memory) and requests /readyz until it returns 200. The time is the median of several starts.
The memory is the resident set of the server process after ten idle seconds. The bytecode is compiled before, as after an installation.
"""

import compileall
import os
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from pathlib import Path

import quorate

STARTS = 7
IDLE_SECONDS = 10.0


def start(folder: str, port: int) -> tuple[subprocess.Popen[bytes], float]:
    """Start a server. Return it and the seconds until /readyz returned 200."""
    command = [sys.executable, "-m", "quorate.cli.main", "up", "--port", str(port), "--kubeconfig", f"{folder}/kc"]
    began = time.perf_counter()
    server = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    context = ssl._create_unverified_context()
    while True:
        try:
            with urllib.request.urlopen(f"https://127.0.0.1:{port}/readyz", context=context, timeout=1) as answer:
                if answer.status == 200:
                    return server, time.perf_counter() - began
        except (urllib.error.URLError, OSError):
            time.sleep(0.005)


def resident(pid: int) -> float:
    """Resident memory of the process in MB."""
    pages = int(Path(f"/proc/{pid}/statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


def main() -> None:
    times = []
    compileall.compile_dir(Path(quorate.__file__).parent, quiet=2)
    with tempfile.TemporaryDirectory() as folder:
        for i in range(STARTS):
            server, took = start(folder, 27431 + i)
            times.append(took)
            if i < STARTS - 1:
                server.kill()
                server.wait()
        time.sleep(IDLE_SECONDS)
        idle = resident(server.pid)
        server.kill()
        server.wait()
    print(f"process start to API ready: {statistics.median(times):.2f} s (median of {STARTS}, best {min(times):.2f})")
    print(f"memory when idle: {idle:.0f} MB resident")


if __name__ == "__main__":
    main()
