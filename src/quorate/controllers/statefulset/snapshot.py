"""The snapshot of one StatefulSet, its pods, revisions and claims.

Orphans are found by index, so that the cost of a sync does not depend on the other pods in the namespace. Most syncs follow
the change of one pod: what the last sync has found out about the others, and about the revisions, still holds.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from quorate.contract.controller import Index
from quorate.contract.plan import Key, Obj
from quorate.contract.ports import Reader
from quorate.controllers.adoption import orphan_namespace
from quorate.controllers.history import sort_revisions
from quorate.controllers.statefulset.claims import ClaimOwners, claim_owners_match, claim_templates
from quorate.controllers.statefulset.names import CLAIMS, PODS, REVISIONS, STATEFULSETS, parse_pod_name, pod_name
from quorate.controllers.statefulset.pods import (
    Replica,
    desired_ordinals,
    identity_matches,
    replica_from_pod,
    storage_matches,
)
from quorate.controllers.statefulset.revisions import History, RevisionName, has_template, new_revision_name
from quorate.objects import selectors
from quorate.objects.owners import controller_of
from quorate.objects.pod import is_terminating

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
    """replicas      owned pods that belong to the set. None is available yet if the set has minReadySeconds.
    unclaimed     owned pods that no longer belong to it, then orphans that it may adopt
    claims        name -> existing claim of its templates, for existing and desired ordinals
    foreign_pods  names of desired pods that are taken by pods of other owners
    history       that of the last sync, if it still holds
    collisions    the collision count of the last sync, which may not be in the status yet
    """

    stateful_set: Obj
    replicas: Sequence[Replica]
    unclaimed: Sequence[Obj]
    claims: Mapping[str, Obj]
    foreign_pods: frozenset[str]
    revisions: Revisions
    history: History | None
    collisions: int


class Memory:
    """`collisions`: a collision count that may not be in the status yet; 0 for none.

    The snapshot and the history of the last sync only save work: the next plan is the same without them.
    """

    def __init__(self, collisions: int, snapshot: Snapshot | None = None, history: History | None = None) -> None:
        self.collisions, self.snapshot, self.history = collisions, snapshot, history


def orphan_parent(pod: Obj) -> Iterable[str]:
    """Index values: the set to which an orphan belongs by its name."""
    if controller_of(pod) is not None:
        return ()
    parent, _ = parse_pod_name(pod["metadata"]["name"])
    return (f"{pod['metadata']['namespace']}/{parent}",) if parent else ()


INDEXES = (
    Index(PODS, ORPHAN_PODS, orphan_parent, reads=("metadata", "ownerReferences")),
    Index(REVISIONS, ORPHAN_REVISIONS, orphan_namespace, reads=("metadata", "ownerReferences")),
)


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    namespace, name = key
    stateful_set = reader.get(STATEFULSETS, namespace, name)
    if stateful_set is None:
        return None
    uid = stateful_set["metadata"]["uid"]
    collisions, last, history = (memory.collisions, memory.snapshot, memory.history) if memory else (0, None, None)
    if last is not None and (
        last.stateful_set["spec"] is not stateful_set["spec"] or last.stateful_set["metadata"]["uid"] != uid
    ):
        last = None
    claims: dict[str, Obj] = {}
    replicas, unclaimed = _owned_pods(reader, stateful_set, last, claims)
    for pod in reader.indexed(PODS, ORPHAN_PODS, f"{namespace}/{name}"):
        if not is_terminating(pod) and belongs_to(stateful_set, pod):
            unclaimed.append(pod)
    foreign_pods = _look_up_missing(reader, stateful_set, replicas, claims)
    found = [*reader.indexed(REVISIONS, "owner", uid), *reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace)]
    if last is not None and last.collisions == collisions and _same_revisions(last, stateful_set, found):
        revisions = last.revisions
    else:
        revisions, history = _revisions(reader, stateful_set, found), None
    return Snapshot(stateful_set, replicas, unclaimed, claims, foreign_pods, revisions, history, collisions)


def belongs_to(stateful_set: Obj, pod: Obj) -> bool:
    """Whether the pod has a name of the set, and labels that it selects."""
    meta = pod["metadata"]
    if parse_pod_name(meta["name"])[0] != stateful_set["metadata"]["name"]:
        return False
    return selectors.selector(stateful_set["spec"].get("selector")).matches(meta.get("labels"))


def _owned_pods(
    reader: Reader, stateful_set: Obj, last: Snapshot | None, claims: dict[str, Obj]
) -> tuple[list[Replica], list[Obj]]:
    """Return the replicas, and the owned pods that no longer belong to the set. Add the replicas' claims to `claims`."""
    meta = stateful_set["metadata"]
    namespace = meta["namespace"]
    known = {replica.name: replica for replica in last.replicas} if last is not None else {}
    known_claims = last.claims if last is not None else {}
    replicas: list[Replica] = []
    released: list[Obj] = []
    for pod in reader.indexed(PODS, "owner", meta["uid"]):
        replica = known.get(pod["metadata"]["name"])
        changed = replica is None or replica.pod is not pod
        if replica is None or (changed and not _same_labels(replica.pod, pod)):
            if not belongs_to(stateful_set, pod):
                released.append(pod)
                continue
            names = tuple(claim_templates(stateful_set, parse_pod_name(pod["metadata"]["name"])[1]))
        else:
            names = replica.claim_names
        for name in names:
            claim = reader.get(CLAIMS, namespace, name)
            if claim is not None:
                claims[name] = claim
            if claim is not known_claims.get(name):
                changed = True
        replicas.append(_replica(stateful_set, pod, names, claims) if changed or replica is None else replica)
    return replicas, released


def _same_labels(old: Obj | None, new: Obj) -> bool:
    return old is not None and old["metadata"].get("labels") is new["metadata"].get("labels")


def _replica(stateful_set: Obj, pod: Obj, claim_names: tuple[str, ...], claims: Mapping[str, Obj]) -> Replica:
    replica = replica_from_pod(pod, stateful_set["spec"].get("minReadySeconds") or 0, 0, claim_names)
    if not replica.ready or replica.terminating:
        return replica
    desired = replica.ordinal in desired_ordinals(stateful_set)
    owners = ClaimOwners(stateful_set, replica.name, pod["metadata"]["uid"], replica.ordinal, desired)
    if claim_owners_match(owners, claims) and storage_matches(stateful_set, replica):
        return replica._replace(consistent=identity_matches(stateful_set, replica))
    return replica


def _look_up_missing(
    reader: Reader, stateful_set: Obj, replicas: Sequence[Replica], claims: dict[str, Obj]
) -> frozenset[str]:
    """Return the names of missing pods that other owners have taken. Add the claims of missing pods to `claims`.

    An ordered set creates one pod at a time, so the lookup ends at its first missing pod.
    """
    meta = stateful_set["metadata"]
    existing = {replica.ordinal for replica in replicas}
    foreign_pods = []
    for ordinal in desired_ordinals(stateful_set):
        if ordinal in existing:
            continue
        name = pod_name(meta["name"], ordinal)
        if reader.get(PODS, meta["namespace"], name) is not None:
            foreign_pods.append(name)
        for name in claim_templates(stateful_set, ordinal):
            claim = reader.get(CLAIMS, meta["namespace"], name)
            if claim is not None:
                claims[name] = claim
        if stateful_set["spec"].get("podManagementPolicy") != "Parallel":
            break
    return frozenset(foreign_pods) if foreign_pods else _NO_PODS


def _same_revisions(last: Snapshot, stateful_set: Obj, found: Sequence[Obj]) -> bool:
    """Whether the template had a revision at the last sync, and nothing has changed from which the history follows."""
    old_status, status = last.stateful_set.get("status") or {}, stateful_set.get("status") or {}
    return (
        last.revisions.new_name is None
        and last.revisions.found == found
        and old_status.get("currentRevision") == status.get("currentRevision")
        and old_status.get("collisionCount") == status.get("collisionCount")
    )


def _revisions(reader: Reader, stateful_set: Obj, found: Sequence[Obj]) -> Revisions:
    selector, namespace = (
        selectors.selector(stateful_set["spec"].get("selector")),
        stateful_set["metadata"]["namespace"],
    )
    selected = sort_revisions(r for r in found if selector.matches(r["metadata"].get("labels")))
    if has_template(stateful_set, selected):
        return Revisions(found, selected, None)
    return Revisions(found, selected, new_revision_name(stateful_set, lambda n: reader.get(REVISIONS, namespace, n)))
