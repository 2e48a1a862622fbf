"""What a client that writes notices of a change or a failure: pauses, and acknowledged writes that are lost."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path

from tests.cluster.cluster import WORKLOADS, Cluster

SLOW = 0.5
"""Seconds. A shorter time between two acknowledged writes is a pause only if an attempt failed in it."""
WARM_UP = 10
"""The number of writes before the client is ready. What it met until then is not counted."""


@dataclass
class Writes:
    """Filled when the client has ended. Times are seconds since it was ready."""

    attempts: list[tuple[float, str]] = field(default_factory=list, repr=False)
    """When each ended, and its error; "" if it was acknowledged."""
    stored: set[int] = field(default_factory=set, repr=False)
    """The indexes of the attempts whose write the database has in the end."""

    @property
    def acknowledged(self) -> list[int]:
        return [number for number, (_, error) in enumerate(self.attempts) if not error]

    @property
    def lost(self) -> list[int]:
        """The acknowledged writes that the database no longer has."""
        return [number for number in self.acknowledged if number not in self.stored]

    @property
    def pauses(self) -> list[tuple[float, float]]:
        """The start and length of each time without writes. One that has not ended lasts until the last attempt."""
        numbers = sorted({*self.acknowledged[WARM_UP - 1 :], len(self.attempts) - 1})
        times = [(self.attempts[a][0], self.attempts[b][0], self.attempts[a + 1][1]) for a, b in pairwise(numbers)]
        ready = self.attempts[numbers[0]][0]
        return [(start - ready, end - start) for start, end, failed in times if failed or end - start > SLOW]

    @property
    def without_writes(self) -> float:
        """The sum of all pauses."""
        return sum(length for _, length in self.pauses)

    def __str__(self) -> str:
        pauses = ", ".join(f"{length:.1f} s at {start:.0f} s" for start, length in self.pauses) or "no pause"
        return f"{len(self.lost)} of {len(self.acknowledged)} acknowledged writes lost; {self.without_writes:.1f} s without writes ({pauses})"


@contextmanager
def writing(cluster: Cluster, namespace: str, software: str) -> Iterator[Writes]:
    """Write to the workload "etcd", "redis" or "patroni" of workloads/ from before the block until its end.

    Leave the block only when the group has settled: a primary that will be demoted still has its writes.
    """
    cluster.apply(namespace, WORKLOADS / "writer.yaml")
    cluster.kubectl("-n", namespace, "wait", "--for=condition=Ready", "pod/writer", "--timeout=5m")
    with client(cluster, namespace, "pod/writer", software) as writer:
        yield (writes := Writes())
        result = _parse(writer.communicate()[0])
        writes.attempts = result.attempts
        writes.stored = result.stored


@contextmanager
def client(cluster: Cluster, namespace: str, pod: str, software: str) -> Iterator[subprocess.Popen[str]]:
    """Run writer.py in a pod, given as KIND/NAME. Yields after its first writes."""
    program = Path(__file__).with_name("writer.py").read_text()
    command = ["kubectl", "--context", cluster.context, "-n", namespace, "exec", "-i", pod, "--"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([*command, "python3", "-c", program, software], text=True, **pipes) as writer:
        try:
            assert writer.stdout.readline() == "ready\n", "the client could not write"
            yield writer
        finally:
            writer.kill()


def writes_so_far(writer: subprocess.Popen[str]) -> Writes:
    """Have a `client` read all its writes back. It goes on writing."""
    print(file=writer.stdin, flush=True)
    return _parse(writer.stdout.readline())


def _parse(report: str) -> Writes:
    result = json.loads(report)
    assert result["stored"] is not None, "the client could not read its writes back"
    return Writes(result["attempts"], set(result["stored"]))
