"""The snapshot of one StatefulSet, its pods, revisions and claims.

Orphans are found by index, so that the cost of a sync does not depend on the other pods in the namespace.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from quorate.kube import selectors
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import orphan_namespace
from quorate.simulator.controllers.history import sort_revisions
from quorate.simulator.controllers.statefulset.names import PODS, REVISIONS, STATEFULSETS, parse_pod_name, pod_name
from quorate.simulator.controllers.statefulset.observed import (
    CLAIMS_BY_PREFIX,
    NOTHING_OBSERVED,
    Observed,
    belongs_to,
    observe,
)
from quorate.simulator.controllers.statefulset.pods import Replica, desired_ordinals
from quorate.simulator.controllers.statefulset.revisions import History, RevisionName, has_template, new_revision_name
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import Key, Obj

ORPHAN_PODS, ORPHAN_REVISIONS = "statefulset-orphan-pods", "statefulset-orphan-revisions"
_NO_PODS: frozenset[str] = frozenset()


class Revisions(NamedTuple):
    """found     owned ones, and all orphans of the namespace
    selected  those that match the set's selector, oldest first
    new_name  name for the template's revision; None if one of `selected` has the template
    """

    found: Sequence[Obj]
    selected: Sequence[Obj]
    new_name: RevisionName | None


class Snapshot(NamedTuple):
    """unclaimed     owned pods that no longer belong to the set, then orphans that it may adopt
    foreign_pods  names of desired pods that are taken by pods of other owners; not looked up if there is an `idle_status`
    history       that of the last sync, if it still holds
    idle_status   that of the last sync, if it had no actions, and nothing has changed on which they or the status depend
    collisions    the collision count of the last sync, which may not be in the status yet
    """

    stateful_set: Obj
    observed: Observed
    unclaimed: Sequence[Obj]
    foreign_pods: frozenset[str]
    revisions: Revisions
    history: History | None
    idle_status: Obj | None
    collisions: int


class Memory:
    """`collisions`: a collision count that may not be in the status yet; 0 for none.

    The other fields are of the last sync, and only save work: the next plan is the same without them.
    """

    __slots__ = ("collisions", "history", "idle_status", "snapshot")

    def __init__(
        self,
        collisions: int,
        snapshot: Snapshot | None = None,
        history: History | None = None,
        idle_status: Obj | None = None,
    ) -> None:
        self.collisions, self.snapshot, self.history, self.idle_status = collisions, snapshot, history, idle_status


_NO_MEMORY = Memory(0)


def orphan_parent(pod: Obj) -> Iterable[str]:
    """Index values: the set to which an orphan belongs by its name."""
    if controller_of(pod) is not None:
        return ()
    parent, _ = parse_pod_name(pod["metadata"]["name"])
    return (f"{pod['metadata']['namespace']}/{parent}",) if parent else ()


INDEXES = (
    CLAIMS_BY_PREFIX,
    Index(PODS, ORPHAN_PODS, orphan_parent, reads=("metadata", "ownerReferences")),
    Index(REVISIONS, ORPHAN_REVISIONS, orphan_namespace, reads=("metadata", "ownerReferences")),
)


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    namespace, name = key
    stateful_set = reader.get(STATEFULSETS, namespace, name)
    if stateful_set is None:
        return None
    memory = memory or _NO_MEMORY
    last, collisions, uid = memory.snapshot, memory.collisions, stateful_set["metadata"]["uid"]
    if last is not None and last.stateful_set is not stateful_set and not _same_spec(last.stateful_set, stateful_set):
        last = None
    observed = observe(reader, stateful_set, NOTHING_OBSERVED if last is None else last.observed)
    unclaimed = [*observed.released]
    for pod in reader.indexed(PODS, ORPHAN_PODS, f"{namespace}/{name}"):
        if not is_terminating(pod) and belongs_to(stateful_set, pod):
            unclaimed.append(pod)
    found = [*reader.indexed(REVISIONS, "owner", uid), *reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace)]
    if last is not None and last.collisions == collisions and _same_revisions(last, stateful_set, found):
        revisions, history = last.revisions, memory.history
        idle_status = None if observed.changed or unclaimed else memory.idle_status
    else:
        revisions, history, idle_status = _revisions(reader, stateful_set, found), None, None
    foreign_pods = _NO_PODS if idle_status else _foreign_pods(reader, stateful_set, observed.replicas)
    return Snapshot(stateful_set, observed, unclaimed, foreign_pods, revisions, history, idle_status, collisions)


def _same_spec(old: Obj, new: Obj) -> bool:
    """Whether it is the same set, with the same spec and generation, and its deletion has not begun since."""
    old_meta, meta = old["metadata"], new["metadata"]
    return (
        old["spec"] is new["spec"]
        and old_meta["uid"] == meta["uid"]
        and old_meta.get("generation") == meta.get("generation")
        and old_meta.get("deletionTimestamp") == meta.get("deletionTimestamp")
    )


def _foreign_pods(reader: Reader, stateful_set: Obj, replicas: Sequence[Replica]) -> frozenset[str]:
    """An ordered set creates one pod at a time, so the lookup ends at its first missing pod."""
    meta = stateful_set["metadata"]
    existing = {replica.ordinal for replica in replicas}
    names = []
    for ordinal in desired_ordinals(stateful_set):
        if ordinal not in existing:
            name = pod_name(meta["name"], ordinal)
            if reader.get(PODS, meta["namespace"], name) is not None:
                names.append(name)
            if stateful_set["spec"].get("podManagementPolicy") != "Parallel":
                break
    return frozenset(names) if names else _NO_PODS


def _same_revisions(last: Snapshot, stateful_set: Obj, found: Sequence[Obj]) -> bool:
    """Whether the template had a revision at the last sync, and nothing has changed from which the history follows."""
    if last.revisions.new_name is not None or last.revisions.found != found:
        return False
    if last.stateful_set is stateful_set:
        return True
    old_status, status = last.stateful_set.get("status") or {}, stateful_set.get("status") or {}
    if old_status.get("currentRevision") != status.get("currentRevision"):
        return False
    return old_status.get("collisionCount") == status.get("collisionCount")


def _revisions(reader: Reader, stateful_set: Obj, found: Sequence[Obj]) -> Revisions:
    selector = selectors.selector(stateful_set["spec"].get("selector"))
    namespace = stateful_set["metadata"]["namespace"]
    selected = sort_revisions(r for r in found if selector.matches(r["metadata"].get("labels")))
    if has_template(stateful_set, selected):
        return Revisions(found, selected, None)
    return Revisions(found, selected, new_revision_name(stateful_set, lambda n: reader.get(REVISIONS, namespace, n)))
