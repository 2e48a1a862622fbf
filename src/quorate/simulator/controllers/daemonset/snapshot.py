"""The snapshot of one DaemonSet, its nodes, pods and revisions."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import Duration, Instant
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import ORPHAN_PODS, orphan_namespace, orphan_pods
from quorate.simulator.controllers.daemonset.names import DAEMONSETS
from quorate.simulator.controllers.daemonset.node_pods import DaemonSetIndex, DaemonSetNodes
from quorate.simulator.controllers.daemonset.revisions import revision_name
from quorate.simulator.controllers.history import REVISIONS
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import Key

ORPHAN_REVISIONS = "daemonset-orphan-revisions"


class FailedNode(NamedTuple):
    """The back-off of a node on which a pod failed. `since`: its start. `retry_at`: the next sync for it; None for none."""

    node: str
    backoff: Duration
    since: Instant
    retry_at: Instant | None = None


class Memory(NamedTuple):
    """`failed`: nodes with failed pods. `generation`: the observedGeneration for which they count."""

    generation: int = 0
    failed: tuple[FailedNode, ...] = ()


BLANK = Memory()


@dataclass(frozen=True, slots=True)
class Snapshot:
    """orphans        pods that it may adopt
    revisions      owned ones, and orphans of its namespace
    name_conflict  an existing revision with the name of the template's revision
    """

    daemon_set: Obj
    nodes: DaemonSetNodes
    orphans: Sequence[Obj] = ()
    revisions: Sequence[Obj] = ()
    name_conflict: Obj | None = None
    memory: Memory = BLANK


INDEXES = (ORPHAN_PODS, Index(REVISIONS, ORPHAN_REVISIONS, orphan_namespace))


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    namespace, name = key
    daemon_set = reader.get(DAEMONSETS, namespace, name)
    if daemon_set is None or is_terminating(daemon_set):
        # Its revisions may be deleted before its pods, so a terminating DaemonSet has no reliable status.
        return None
    selector = selectors.selector(daemon_set["spec"].get("selector"))
    orphans = orphan_pods(reader, namespace, selector)
    owned, orphan_revisions = (
        reader.indexed(REVISIONS, "owner", daemon_set["metadata"]["uid"]),
        reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace),
    )
    name_conflict = reader.get(REVISIONS, namespace, revision_name(daemon_set)[0])
    return Snapshot(
        daemon_set,
        reader.view(DaemonSetIndex).of(daemon_set),
        orphans,
        [*owned, *orphan_revisions],
        name_conflict,
        memory or BLANK,
    )
