"""The state of a watched cluster and its stateful workloads. The page gets these classes as JSON, field by field.

They hold instants, never ages, so that a workload without changes compares equal.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any, Literal, Protocol, cast, get_args

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.model.finding import Finding
from quorate.model.fix import ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.status.answers import Source
from quorate.model.status.health import NoProblem, Verdict
from quorate.model.wording import amount_text, some
from quorate.monitoring.slo.objective import Needs

State = Literal["down", "problem", "degraded", "unknown", "changing", NoProblem]
"""The worst first. down: too few pods are ready, or its group is split or refuses writes. problem: it is available, but
the diagnosis has found a cause or an alert fires. degraded: a pod is missing, or its `Health` has a problem. unknown:
its pods are ready, but queries fail. changing: it starts, scales up or is updated. stopped: scaled to 0. The others are
its `Health`."""
MemberState = Literal["ready", "not-ready", "pending", "terminating", "missing"]
AlertSeverity = Literal["critical", "warning", "info"]
"""critical: a page; the others: a ticket."""


@dataclass(frozen=True, slots=True)
class Volume:
    """The PVC of a pod. `phase` is the PVC's, or "Missing"; `size` e.g. "10Gi"."""

    claim: str
    phase: str
    size: str = ""


@dataclass(frozen=True, slots=True)
class MemberRole:
    """A member in its group. `name` is e.g. "primary"; "" if it is unknown. `lag` is in the group's unit."""

    name: str = ""
    leads: bool = False
    lag: int | None = None
    in_sync: bool | None = None

    def text(self, unit: str) -> str:
        """E.g. "replica, lag 1.5 MiB, not in sync"."""
        lag = "" if self.lag is None else f"lag {amount_text(self.lag, unit)}"
        return (
            ", ".join(filter(None, (self.name, lag, "not in sync" * (self.in_sync is False))))
            if self.name
            else "unknown"
        )


@dataclass(frozen=True, slots=True)
class Replication:
    """The group of a workload, by the answers of its members or by other `sources`. None is unknown.

    origin     the sources in words, e.g. "role labels"
    unit       of lag, e.g. "bytes"
    problems   a sentence each, the worst first; like `unknowns`, which say what could not be found out
    outage     why it is down however many pods are ready, e.g. "split brain"; "" if it is not
    """

    sources: tuple[Source, ...] = ()
    origin: str = ""
    unit: str = ""
    writable: bool | None = None
    can_lose: int | None = None
    problems: tuple[str, ...] = ()
    unknowns: tuple[str, ...] = ()
    outage: str = ""


@dataclass(frozen=True, slots=True)
class Member:
    """One pod, or the place of a missing one. `ordinal` is None for pods without one; `reason` e.g. "CrashLoopBackOff"."""

    pod: str
    ordinal: int | None
    state: MemberState
    reason: str = ""
    node: str = ""
    zone: str = ""
    revision: str = ""
    restarts: int = 0
    volumes: tuple[Volume, ...] = ()
    role: MemberRole | None = None


@dataclass(frozen=True, slots=True)
class Revisions:
    """The revisions of a StatefulSet; they differ during an update."""

    current: str = ""
    update: str = ""
    partition: int = 0


@dataclass(frozen=True, slots=True)
class DisruptionBudget:
    """A PodDisruptionBudget, and how many evictions it allows now."""

    name: str
    allowed: int


@dataclass(frozen=True, slots=True)
class ErrorBudget:
    """The downtime in the period of an SLO, as far as it was observed.

    slo        the name of the SLO; "" for the default one
    objective  in percent
    allowed    the error budget of a whole period
    left       the fraction of it that is left; negative if it is overspent
    burn_1h    the burn rate: at 1 the error budget lasts exactly one period
    """

    slo: str
    objective: float
    period: Duration
    outage: Duration
    allowed: Duration
    left: float
    burn_1h: float = 0
    burn_6h: float = 0


@dataclass(frozen=True, slots=True)
class Alert:
    """A firing alert. `silenced`: by a planned change, so it sends no notification."""

    name: str
    severity: AlertSeverity
    since: Instant
    summary: str
    source: Literal["quorate", "alertmanager"] = "quorate"
    silenced: bool = False


@dataclass(frozen=True, slots=True)
class NodeFailure:
    """The NotReady nodes that explain a workload's missing pods. `zone` is set if they are in one zone that is all down."""

    nodes: tuple[str, ...]
    since: Instant
    zone: str = ""

    @classmethod
    def of(cls, workloads: Iterable["Workload"]) -> "NodeFailure | None":
        """Return the union of their failures."""
        failures = [workload.node_failure for workload in workloads if workload.node_failure]
        if not failures:
            return None
        nodes, zones = {node for f in failures for node in f.nodes}, {f.zone for f in failures}
        return cls(tuple(sorted(nodes)), min(f.since for f in failures), zones.pop() if len(zones) == 1 else "")

    @property
    def name(self) -> str:
        """E.g. "node/a", "zone/b" or "2 nodes (a, b)"."""
        if self.zone:
            return f"zone/{self.zone}"
        return f"node/{self.nodes[0]}" if len(self.nodes) == 1 else f"{len(self.nodes)} nodes ({some(self.nodes)})"


@dataclass(frozen=True, slots=True)
class Workload:
    """A StatefulSet, or other pods with PVCs that have one owner.

    id          "prod/db" for a StatefulSet, else with its kind: "prod/Deployment/cache"
    software    e.g. "etcd"; "" if it is not known
    needed      the number of ready pods that it needs to be available
    since       when it last became or ceased to be healthy, or down; None if that was before the watcher started
    planned     the planned change in progress, e.g. "node-2 is being drained"; "" if there is none
    health      the verdict of this moment, as `status` gives it; None without members. `state` adds what only time shows
    """

    id: str
    kind: str
    namespace: str
    name: str
    state: State
    wanted: int
    ready: int
    needed: int
    needs: Needs = "majority"
    software: str = ""
    since: Instant | None = None
    members: tuple[Member, ...] = ()
    revisions: Revisions = Revisions()
    budget: DisruptionBudget | None = None
    planned: str = ""
    problem: Finding | None = None
    error_budget: ErrorBudget | None = None
    alerts: tuple[Alert, ...] = ()
    node_failure: NodeFailure | None = None
    replication: Replication | None = None
    health: Verdict | None = None

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef(self.kind, self.namespace, self.name)

    @property
    def outage(self) -> str:
        """See `Replication`."""
        return self.replication.outage if self.replication else ""

    @property
    def readiness(self) -> str:
        if self.namespace and not self.wanted and self.state == "problem":
            return "backup" if self.kind == "CronJob" else "scaled to 0"
        reason = f"but {self.outage}" if self.outage and self.ready >= self.needed else f"needs {self.needed}"
        return f"{self.ready} of {self.wanted} ready" + (f", {reason}" if self.state == "down" else "")


def worst_first(workloads: Iterable[Workload]) -> list[Workload]:
    return sorted(workloads, key=lambda workload: (get_args(State).index(workload.state), workload.id))


def impact(workloads: Sequence[Workload]) -> str:
    """Return what a node failure does to these workloads, the worst first: "statefulset/db in prod is down, 3 more affected"."""
    down = [workload for workload in workloads if workload.state == "down"]
    named, word = (down, "down") if down else (workloads, "affected")
    text = f"{named[0].ref.full_name} is {word}" if len(named) == 1 else f"{len(named)} workloads are {word}"
    return text + (f", {len(workloads) - len(named)} more affected" if len(workloads) > len(named) else "")


# What the page reads: the present state of a watched cluster, and its history.

Origin = Literal["cluster", "dump", "simulation"]
EntryKind = Literal["down", "problem", "member", "alert", "planned", "recovered", "watch"]


@dataclass(frozen=True, slots=True)
class Entry:
    """A line of the timeline. `workload` is an id; "" for the kind "watch": the watcher started, or the cluster did not respond."""

    at: Instant
    workload: str
    kind: EntryKind
    text: str


@dataclass(frozen=True, slots=True)
class Node:
    name: str
    zone: str
    ready: bool
    cordoned: bool


@dataclass(frozen=True, slots=True)
class Cluster:
    """The cluster as a whole.

    namespace     the only one that is watched; "" for all
    now           by the cluster's clock, which may be simulated
    kept_since    how far back the timeline reaches
    stale_since   since when the workloads cannot be read, so that the data is stale; None while they can
    warnings      what cannot be read or sent, a line each
    tested        the result of `quorate alerts test` in one line; "" if none was given
    test_failed   whether that test has failed
    origin        "dump" and "simulation" are snapshots, which never change
    """

    name: str
    namespace: str
    now: Instant
    kept_since: Instant
    stale_since: Instant | None = None
    warnings: tuple[str, ...] = ()
    tested: str = ""
    test_failed: bool = False
    origin: Origin = "cluster"


@dataclass(frozen=True, slots=True)
class Update:
    """What has changed after a version. If `complete`, `workloads` are all there are. `nodes` is None if they are the same."""

    version: int
    complete: bool
    cluster: Cluster
    workloads: tuple[Workload, ...]
    removed: tuple[str, ...] = ()
    nodes: tuple[Node, ...] | None = None


@dataclass(frozen=True, slots=True)
class Point:
    """From `at` until the next point. `left` is the fraction of the error budget that was left at `at`.

    outage   see `Replication`
    """

    at: Instant
    ready: int
    wanted: int
    needed: int
    left: float | None
    outage: str = ""


class Overview(Protocol):
    """Thread-safe."""

    def update(self, after: int, timeout: float) -> Update:
        """Return the changes after a version, or everything for 0. Waits up to `timeout` seconds for one."""
        ...

    def timeline(self, before: Instant | None, workload: str, limit: int) -> Sequence[Entry]:
        """Return entries, the newest first; "" for all workloads. Entries of one instant are never split, so there may be more."""
        ...

    def workloads_at(self, at: Instant) -> Sequence[Obj]:
        """Return the workloads as they were then, as JSON has them."""
        ...

    def points(self, workload: str) -> Sequence[Point]:
        """Return the history of a workload, the oldest first."""
        ...


def split_diagnose(problem: Finding) -> tuple[Finding, str]:
    """Return the problem without the last step of its fix, and that step: the command for the full diagnosis, or ""."""
    commands = commands_for(problem.fix.steps)
    if not (commands and commands[-1].starts_with("quorate", "diagnose", problem.subject.label.lower())):
        return problem, ""
    return replace(problem, fix=replace(problem.fix, steps=tuple(commands[:-1]))), str(commands[-1])


def problem_data(problem: Finding) -> Obj:
    """Return a problem for the page. `cause` is "" if none was found; `commands` then collect more evidence."""
    problem, diagnose = split_diagnose(problem)
    return {
        "since": problem.since,
        "headline": problem.message,
        "cause": problem.check,
        "title": problem.title,
        "evidence": problem.evidence,
        "remedy": problem.fix.title,
        "commands": [str(command) for command in commands_for(problem.fix.steps)],
        "risk": problem.fix.risk,
        "others": problem.related,
        "diagnose": diagnose,
    }


def for_json(workload: Workload) -> Workload:
    """Return it with its problem as plain data, to be serialised."""
    return (
        workload if workload.problem is None else replace(workload, problem=cast(Any, problem_data(workload.problem)))
    )
