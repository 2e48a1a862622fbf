"""Runs commands of quorate in forks of itself, which SIGKILL ends after their n-th write. Forks start at once.

Each line of stdin is [n, words] as JSON; each line of stdout is [exit code, output], -9 for a killed one.
"""

import gc
import json
import os
import signal
import sys
import tempfile
import time
from typing import Any

from tests.forks.server import exit_code, warm_up

from quorate.kube.clock import SECOND
from quorate.sources.cluster.writer import ClusterTransport

SPEED = 200
"""Of the cluster's clock."""


def die_after(writes: int) -> None:
    request = ClusterTransport.request

    def counted(self: Any, method: str, path: str, query: dict[str, str], content_type: str, body: bytes) -> Any:
        nonlocal writes
        code, answer = request(self, method, path, query, content_type, body)
        writes -= method != "GET" and "dryRun" not in query and code < 300
        if not writes:
            os.kill(os.getpid(), signal.SIGKILL)
        return code, answer

    ClusterTransport.request = counted  # type: ignore[method-assign]


def serve() -> None:
    ClusterTransport.wait = lambda _, by: time.sleep(by / SECOND / SPEED)  # type: ignore[method-assign,assignment]
    warm_up()
    gc.disable()
    for line in sys.stdin:
        writes, words = json.loads(line)
        with tempfile.TemporaryFile("w+") as output:
            if not (child := os.fork()):
                os.dup2(output.fileno(), 1)
                os.dup2(output.fileno(), 2)
                die_after(writes)
                code = exit_code(words)
                sys.stdout.flush()
                os._exit(code)
            code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
            output.seek(0)
            print(json.dumps([code, output.read()]), flush=True)


if __name__ == "__main__":
    serve()
