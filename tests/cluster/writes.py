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
    program = Path(__file__).with_name("writer.py").read_text()
    command = ["kubectl", "--context", cluster.context, "-n", namespace, "exec", "-i", "writer", "--"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([*command, "python3", "-c", program, software], text=True, **pipes) as writer:
        try:
            assert writer.stdout.readline() == "ready\n", "the client could not write"
            yield (writes := Writes())
            output, _ = writer.communicate()
            assert writer.returncode == 0, "the client could not read its writes back"
            result = json.loads(output)
            writes.attempts, writes.stored = result["attempts"], set(result["stored"])
        finally:
            writer.kill()
