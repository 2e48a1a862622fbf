"""The snapshot of one StatefulSet, its pods, revisions and claims.

Orphans are found by index, so that the cost of a sync does not depend on the other pods in the namespace.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.kube.stateful_sets import (
    CLAIMS,
    PODS,
    REVISIONS,
    STATEFULSETS,
    claim_prefix,
    parse_pod_name,
    pod_name,
    split_claim_name,
)
from quorate.simulator.controllers.adoption import concerned_keys, orphan_namespace, owner_of
from quorate.simulator.controllers.history import sort_revisions
from quorate.simulator.controllers.statefulset.pods import Replica, desired_ordinals, replica_from_pod
from quorate.simulator.controllers.statefulset.revisions import RevisionName, has_template, new_revision_name
from quorate.simulator.runtime.controller import Index, Watch, own_key
from quorate.simulator.runtime.plan import Key

CLAIMS_BY_PREFIX = "statefulset-claims"
ORPHAN_PODS, ORPHAN_REVISIONS = "statefulset-orphan-pods", "statefulset-orphan-revisions"


class Snapshot(NamedTuple):
    """replicas      owned pods that belong to the set. If the set has minReadySeconds, none of them is available yet.
    unclaimed     owned pods that no longer belong to the set, then orphans that it may adopt
    claims        name -> existing claim of its templates, for any ordinal
    foreign_pods  names of desired pods that are taken by pods of other owners
    revisions     owned ones and orphans that match the set's selector, oldest first
    new_name      name for the template's revision; None if one of `revisions` has the template
    collisions    the collision count of the last sync (its memory), which may not be in the status yet; 0 for none
    """

    stateful_set: Obj
    replicas: Sequence[Replica]
    unclaimed: Sequence[Obj]
    claims: Mapping[str, Obj]
    foreign_pods: frozenset[str]
    revisions: Sequence[Obj]
    new_name: RevisionName | None
    collisions: int


def belongs_to(stateful_set: Obj, pod: Obj) -> bool:
    """Whether the pod has a name of the set, and labels that it selects."""
    meta = pod["metadata"]
    if parse_pod_name(meta["name"])[0] != stateful_set["metadata"]["name"]:
        return False
    return selectors.selector(stateful_set["spec"].get("selector")).matches(meta.get("labels"))


def _prefix_of(claim: Obj) -> Iterable[str]:
    """Index values: the claim's namespace, and its name without the ordinal."""
    meta = claim["metadata"]
    prefix, ordinal = split_claim_name(meta["name"])
    return (f"{meta['namespace']}/{prefix}",) if ordinal.isdigit() else ()


def orphan_parent(pod: Obj) -> Iterable[str]:
    """Index values: the set to which an orphan belongs by its name."""
    if controller_of(pod) is not None:
        return ()
    parent, _ = parse_pod_name(pod["metadata"]["name"])
    return (f"{pod['metadata']['namespace']}/{parent}",) if parent else ()


INDEXES = (
    Index(CLAIMS, CLAIMS_BY_PREFIX, _prefix_of),
    Index(PODS, ORPHAN_PODS, orphan_parent),
    Index(REVISIONS, ORPHAN_REVISIONS, orphan_namespace),
)


def take_snapshot(reader: Reader, key: Key, collisions: int | None) -> Snapshot | None:
    namespace, name = key
    stateful_set = reader.get(STATEFULSETS, namespace, name)
    if stateful_set is None:
        return None
    spec, uid = stateful_set["spec"], stateful_set["metadata"]["uid"]
    replicas, unclaimed = [], []
    for pod in reader.indexed(PODS, "owner", uid):
        if belongs_to(stateful_set, pod):
            replicas.append(replica_from_pod(pod, spec.get("minReadySeconds") or 0, 0))
        else:
            unclaimed.append(pod)
    orphans = reader.indexed(PODS, ORPHAN_PODS, f"{namespace}/{name}")
    unclaimed += [pod for pod in orphans if not is_terminating(pod) and belongs_to(stateful_set, pod)]
    prefixes = [claim_prefix(t["metadata"].get("name", ""), name) for t in spec.get("volumeClaimTemplates") or ()]
    claims = {
        claim["metadata"]["name"]: claim
        for prefix in prefixes
        for claim in reader.indexed(CLAIMS, CLAIMS_BY_PREFIX, f"{namespace}/{prefix}")
    }
    selector = selectors.selector(spec.get("selector"))
    found = (*reader.indexed(REVISIONS, "owner", uid), *reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace))
    revisions = sort_revisions(r for r in found if selector.matches(r["metadata"].get("labels")))
    new_name = None
    if not has_template(stateful_set, revisions):
        new_name = new_revision_name(stateful_set, lambda taken: reader.get(REVISIONS, namespace, taken))
    foreign_pods = _foreign_pods(reader, stateful_set, replicas)
    return Snapshot(stateful_set, replicas, unclaimed, claims, foreign_pods, revisions, new_name, collisions or 0)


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
    return frozenset(names)


# Watches of the StatefulSet controller: sets and their pods, as in Kubernetes.
#
# Claims enqueue nothing: their changes are found by the next sync. Revisions enqueue their set only after this controller's own
# writes.


def of_pod(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The sets that own or owned the pod. For an orphan that is new or has new labels: the set of its name.

    That set may adopt it, or finds the name taken. A deleted orphan enqueues nothing.
    """
    return concerned_keys(reader, old, new, STATEFULSETS, "StatefulSet", _set_by_name)


def _set_by_name(reader: Reader, pod: Obj) -> Iterable[Key]:
    key = (pod["metadata"]["namespace"], parse_pod_name(pod["metadata"]["name"])[0])
    return (key,) if key[1] and reader.get(STATEFULSETS, *key) is not None else ()


def of_revision(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The owner of a revision that is created, adopted or renumbered.

    A terminating set is not enqueued: the garbage collector deletes its revisions, and a sync would create another.
    """
    if new is None:
        return ()
    if old is not None and old["revision"] == new["revision"] and controller_of(old) == controller_of(new):
        return ()
    stateful_set = owner_of(reader, new, STATEFULSETS, "StatefulSet")
    return () if stateful_set is None or is_terminating(stateful_set) else (key_of(stateful_set),)


WATCHES = (Watch(STATEFULSETS, own_key), Watch(PODS, of_pod), Watch(REVISIONS, of_revision))
