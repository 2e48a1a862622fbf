"""Faults of nodes, networks and processes, for which Kubernetes has no API."""

import os
import shlex
import signal
from collections.abc import Collection, Sequence
from functools import cached_property
from subprocess import DEVNULL, PIPE, Popen, TimeoutExpired
from typing import Literal, Protocol

from quorate.kube import Obj
from quorate.kube.pod import container_statuses
from quorate.model.redaction import sanitize
from quorate.rehearse.live.result import LiveError
from quorate.system.signals import signals_postponed

Fault = Literal["power-off", "cut", "kill", "freeze"]
ENDINGS: dict[str, str] = {"power-off": "power-on", "cut": "heal", "freeze": "thaw"}
LIMIT = 300
"""Seconds that the user's command may take."""


class Faults(Protocol):
    """A source of faults. Methods raise LiveError. `name` is stored with what has to be undone."""

    name: str

    @property
    def supported(self) -> Collection[str]: ...

    def arguments(self, fault: Fault, node: str, pods: Sequence[Obj]) -> list[str]:
        """Return all that `begin` and `end` need for a fault of this node, or of these members on it. Nothing is changed."""

    def begin(self, fault: Fault, arguments: Sequence[str]) -> None: ...

    def end(self, fault: str, arguments: Sequence[str]) -> None:
        """End a fault. After SIGKILL this is also called for one that has not begun, or has ended."""


class FaultCommand:
    """The user's program: `CMD list` prints its actions, `CMD ACTION NODE [CONTAINER_ID...]` performs one."""

    name = "--fault-command"

    def __init__(self, command: str) -> None:
        try:
            self._words = shlex.split(command)
        except ValueError as error:
            raise LiveError(f"--fault-command: {error}") from None

    @cached_property
    def supported(self) -> Collection[str]:
        """Those that it can also end."""
        actions = set(self._run("list").split())
        return {fault for fault in actions & {"kill", *ENDINGS} if ENDINGS.get(fault, fault) in actions}

    def arguments(self, fault: Fault, node: str, pods: Sequence[Obj]) -> list[str]:
        running = (s for pod in pods for s in container_statuses(pod) if "running" in s["state"])
        return [node, *(s["containerID"].rpartition("/")[2] for s in running if fault in ("kill", "freeze"))]

    def begin(self, fault: Fault, arguments: Sequence[str]) -> None:
        self._run(fault, *arguments)

    def end(self, fault: str, arguments: Sequence[str]) -> None:
        self._run(ENDINGS[fault], *arguments)

    def _run(self, action: str, *arguments: str) -> str:
        """Ctrl-C waits for it, and a timeout ends its children too: a fault must not begin after it was undone."""
        try:
            with (
                signals_postponed(),
                Popen(
                    [*self._words, action, *arguments],
                    stdin=DEVNULL,
                    stdout=PIPE,
                    stderr=PIPE,
                    text=True,
                    errors="replace",
                    start_new_session=True,
                ) as process,
            ):
                try:
                    output, errors = process.communicate(timeout=LIMIT)
                except TimeoutExpired:
                    os.killpg(process.pid, signal.SIGKILL) if hasattr(os, "killpg") else process.kill()
                    raise
        except (OSError, TimeoutExpired) as error:
            raise LiveError(f"--fault-command {action}: {error}") from None
        if process.returncode:
            last = sanitize(errors.strip().rpartition("\n")[2])
            raise LiveError(f"--fault-command {action} exited with {process.returncode}: {last}")
        return output
