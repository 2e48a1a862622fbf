"""What the page reads: the present state of a watched cluster, and its history."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, Protocol

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.watch.workload import Workload

EntryKind = Literal["down", "problem", "member", "alert", "planned", "recovered", "watch"]


@dataclass(frozen=True, slots=True)
class Entry:
    """A line of the timeline. `workload` is an id; "" for the kind "watch": the watching began, or the cluster did not respond."""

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
    stale_since   since when the workloads cannot be read, so that what is shown is old; None while they can
    warnings      what cannot be read or sent, a line each
    tested        the result of `quorate watch test` in one line; "" if none was given
    test_failed   whether that test has failed
    """

    name: str
    namespace: str
    now: Instant
    kept_since: Instant
    stale_since: Instant | None = None
    warnings: tuple[str, ...] = ()
    tested: str = ""
    test_failed: bool = False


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
    """From `at` until the next point. `left` is the share of the error budget that was left at `at`."""

    at: Instant
    ready: int
    wanted: int
    needed: int
    left: float | None


class Overview(Protocol):
    """Every thread may call it."""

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
