"""An Overview whose content a test sets, for states that are hard to bring about in a world."""

import threading
from collections.abc import Iterable, Sequence
from dataclasses import asdict, replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import DAY, EPOCH, HOUR, MINUTE, Instant
from quorate.model.command import kubectl, quorate
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.watch.state import (
    Cluster,
    DisruptionBudget,
    Entry,
    ErrorBudget,
    Member,
    Node,
    Point,
    Revisions,
    Update,
    Volume,
    Workload,
)

NOW = EPOCH + 3 * HOUR + 16 * MINUTE
NODES = tuple(Node(f"node-{i}", f"zone-{'abc'[i]}", True, False) for i in range(3))


def workload(name: str, ready: int = 3, **fields: Any) -> Workload:
    """Return prod/NAME with three members. With fewer of them ready it has a problem."""
    members = tuple(
        Member(
            f"{name}-{i}",
            i,
            "ready" if i < ready else "not-ready",
            "" if i < ready else "CrashLoopBackOff",
            node.name,
            node.zone,
            f"{name}-7d9f",
            volumes=(Volume(f"data-{name}-{i}", "Bound", "10Gi"),),
        )
        for i, node in enumerate(NODES)
    )
    ref = ObjectRef("StatefulSet", "prod", name)
    steps = (kubectl("rollout", "undo", ref.argument, n="prod"), quorate("diagnose", ref.argument, n="prod"))
    problem = Finding(
        check="crash-loop",
        subject=ref,
        message=f"{name}-2 crashes at its start.",
        evidence=("exit code 1",),
        fix=Fix("Go back to the last revision.", steps, "The pods restart."),
        title="A container crashes",
        since=NOW - 4 * MINUTE,
    )
    made = Workload(
        f"prod/{name}",
        "StatefulSet",
        "prod",
        name,
        ("down", "down", "problem", "healthy")[ready],
        3,
        ready,
        2,
        since=NOW - 4 * MINUTE,
        members=members,
        revisions=Revisions(f"{name}-7d9f", f"{name}-7d9f"),
        budget=DisruptionBudget(name, max(ready - 2, 0)),
        problem=problem if ready < 3 else None,
        error_budget=ErrorBudget("", 99.9, 30 * DAY, 0, 43 * MINUTE, 1.0),
    )
    return replace(made, **fields)


class ScriptedOverview:
    def __init__(self, workloads: Iterable[Workload] = ()) -> None:
        self.cluster = Cluster("test", "", NOW, NOW - 3 * HOUR)
        self.entries: list[Entry] = []
        self.past: list[Workload] = []
        self._changed = threading.Condition()
        self._version = 1
        self._workloads: dict[str, tuple[int, Workload | None]] = {w.id: (1, w) for w in workloads}

    def change(self, *workloads: Workload, removed: Iterable[str] = (), **cluster: Any) -> None:
        with self._changed:
            self._version += 1
            self._workloads.update({w.id: (self._version, w) for w in workloads})
            self._workloads.update(dict.fromkeys(removed, (self._version, None)))
            self.cluster = replace(self.cluster, **cluster)
            self._changed.notify_all()

    def update(self, after: int, timeout: float) -> Update:
        with self._changed:
            self._changed.wait_for(lambda: self._version > after, timeout)
            changed = {key: w for key, (version, w) in self._workloads.items() if version > after}
            present = tuple(w for w in changed.values() if w)
            removed = tuple(key for key, w in changed.items() if not w)
            return Update(self._version, not after, self.cluster, present, removed, None if after else NODES)

    def timeline(self, before: Instant | None, workload: str, limit: int) -> Sequence[Entry]:
        entries = (e for e in self.entries if (before is None or e.at < before) and workload in ("", e.workload))
        return sorted(entries, key=lambda e: -e.at)[:limit]

    def workloads_at(self, at: Instant) -> Sequence[Obj]:
        return [asdict(w) for w in self.past]

    def points(self, workload: str) -> Sequence[Point]:
        return [
            Point(NOW - 3 * HOUR, 3, 3, 2, 1.0),
            Point(NOW - HOUR, 1, 3, 2, 1.0),
            Point(NOW - 50 * MINUTE, 3, 3, 2, 0.77),
        ]
