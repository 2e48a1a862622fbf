"""The snapshot of one StatefulSet, its pods, revisions and PVCs."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.objects import (
    controller_of,
    is_terminating,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    status_of,
    uid_of,
)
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
from quorate.simulator.controllers import history
from quorate.simulator.controllers.adoption import orphan_namespace, owner_keys, owner_of, selector_of
from quorate.simulator.controllers.history import fnv1, safe_encode, sort_revisions, template_patch
from quorate.simulator.controllers.statefulset.pods import Replica, desired_ordinals, replica_from_pod
from quorate.simulator.runtime.controller import Action, Create, Index, Key, Update, Watch, own_key

# The current and the update revision of a StatefulSet (Kubernetes: stateful_set_control.go, getStatefulSetRevisions).
#
# A revision's name contains a hash of its data, as in Kubernetes.

HASH_LABEL = "controller.kubernetes.io/hash"
_MAX_PREFIX_LENGTH = 223


class RevisionName(NamedTuple):
    """The name of the template's revision, and the collision count that leads to it.

    `existing`: a revision with this name and the same data, whatever its owner; None for none.
    """

    name: str
    collisions: int
    existing: Obj | None


class History(NamedTuple):
    """The current and update revision, the collision count, and the write that has to come first; None for none."""

    current: Obj
    update: Obj
    collisions: int
    write: Action | None


def _bytes(data: Obj) -> bytes:
    """Serialize like Go's encoding/json: sorted keys, escaped angle brackets and ampersands."""
    raw = orjson.dumps(data, option=orjson.OPT_SORT_KEYS)
    raw = raw.replace(b"&", b"\\u0026").replace(b"<", b"\\u003c").replace(b">", b"\\u003e")
    return raw.replace("\u2028".encode(), b"\\u2028").replace("\u2029".encode(), b"\\u2029")


@lru_cache(maxsize=1024)
def _hash(raw: bytes, collisions: int) -> str:
    return safe_encode(fnv1(raw + str(collisions).encode()))


def hash_of(data: Obj, collisions: int) -> str:
    """Return the hash of a revision's data for its name and label, e.g. "776999688b"."""
    return _hash(_bytes(data), collisions)


def revision_name(set_name: str, revision_hash: str) -> str:
    return f"{set_name[:_MAX_PREFIX_LENGTH]}-{revision_hash}"


def _number(label: str | None) -> int | None:
    """Parse a hash label. Kubernetes compares hashes only if both are int32 numbers."""
    if label is None or not label.isascii() or not label.isdigit():
        return None
    number = int(label)
    return number if number < 2**31 else None


def _equal_revision(revision: Obj, data: Obj, collisions: int) -> bool:
    if revision.get("data") != data:
        return False
    number = _number(labels_of(revision).get(HASH_LABEL))
    if number is None:
        return True
    other = _number(hash_of(data, collisions))
    return other is None or other == number


def _collision_count(stateful_set: Obj) -> int:
    return status_of(stateful_set).get("collisionCount") or 0


def _equal_revisions(stateful_set: Obj, revisions: Sequence[Obj]) -> list[Obj]:
    data, collisions = template_patch(stateful_set["spec"]["template"]), _collision_count(stateful_set)
    return [r for r in revisions if _equal_revision(r, data, collisions)]


def has_template(stateful_set: Obj, revisions: Sequence[Obj]) -> bool:
    """Whether one of these revisions has the StatefulSet's template."""
    return bool(_equal_revisions(stateful_set, revisions))


def new_revision_name(stateful_set: Obj, get_revision: Callable[[str], Obj | None]) -> RevisionName:
    """Return the name for a new revision of the StatefulSet's template. `get_revision`: finds a revision by name.

    If a name is taken by other data, the collision count increases, which changes the hash.
    """
    data, collisions = template_patch(stateful_set["spec"]["template"]), _collision_count(stateful_set)
    while True:
        name = revision_name(name_of(stateful_set), hash_of(data, collisions))
        existing = get_revision(name)
        if existing is None or existing.get("data") == data:
            return RevisionName(name, collisions, existing)
        collisions += 1


def get_revisions(
    stateful_set: Obj, revisions: Sequence[Obj], new_name: RevisionName | None, known_collisions: int
) -> History:
    """Return the current and the update revision of a StatefulSet, and the write for them.

    On a rollback, the old revision of the template gets a new number. `known_collisions`: the collision count of the last
    sync, which may not be in the status yet.
    """
    collisions = max(_collision_count(stateful_set), known_collisions)
    number = revisions[-1]["revision"] + 1 if revisions else 1
    write: Action | None = None
    equal = _equal_revisions(stateful_set, revisions)
    if equal and _same_data(revisions[-1], equal[-1]):
        update = revisions[-1]
    elif equal:
        update = {**equal[-1], "revision": number}
        write = Update(REVISIONS, update)
    else:
        new_name = new_name or new_revision_name(stateful_set, lambda _: None)
        collisions = max(collisions, new_name.collisions)
        update = new_name.existing or new_revision(stateful_set, number, new_name.name)
        write = Create(REVISIONS, update) if new_name.existing is None else None
    current_name = status_of(stateful_set).get("currentRevision")
    current = next((r for r in revisions if name_of(r) == current_name), update)
    return History(current, update, collisions, write)


def _same_data(left: Obj, right: Obj) -> bool:
    if left is right:
        return True
    if left.get("data") != right.get("data"):
        return False
    numbers = [_number(labels_of(r).get(HASH_LABEL)) for r in (left, right)]
    return None in numbers or numbers[0] == numbers[1]


def new_revision(stateful_set: Obj, number: int, name: str) -> Obj:
    revision_hash = hash_of(template_patch(stateful_set["spec"]["template"]), _collision_count(stateful_set))
    return history.new_revision(stateful_set, number, name, HASH_LABEL, revision_hash)


def truncate_history(
    stateful_set: Obj, revisions: Sequence[Obj], in_use: History, running: Iterable[str]
) -> list[Action]:
    """Delete the oldest unused revisions beyond revisionHistoryLimit. `running`: names of the pods' revisions."""
    limit = stateful_set["spec"].get("revisionHistoryLimit", 10)
    if limit < 0 or len(revisions) <= limit:
        return []
    live = {*running, name_of(in_use.current), name_of(in_use.update)}
    idle = [r for r in revisions if name_of(r) not in live]
    return [*history.delete_revisions(history.oldest(idle, limit))]


# The snapshot of one StatefulSet, its pods, revisions and PVCs.
#
# Orphans are found by index, so that the cost of a sync does not depend on the other pods in the namespace.

CLAIMS_BY_PREFIX = "statefulset-claims"
ORPHAN_PODS, ORPHAN_REVISIONS = "statefulset-orphan-pods", "statefulset-orphan-revisions"


class Snapshot(NamedTuple):
    """replicas      owned pods that belong to the set. If the set has minReadySeconds, none of them is available yet.
    unclaimed     owned pods that no longer belong to the set, then orphans that it may adopt
    claims        name -> existing PVC of its templates, for any ordinal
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
    """Whether the pod has a name of the StatefulSet, and labels that it selects."""
    meta = pod["metadata"]
    if parse_pod_name(meta["name"])[0] != name_of(stateful_set):
        return False
    return selector_of(stateful_set).matches(meta.get("labels"))


def _prefix_of(claim: Obj) -> Iterable[str]:
    """Index values: the PVC's namespace, and its name without the ordinal."""
    meta = claim["metadata"]
    prefix, ordinal = split_claim_name(meta["name"])
    return (f"{meta['namespace']}/{prefix}",) if ordinal.isdigit() else ()


def orphan_parent(pod: Obj) -> Iterable[str]:
    """Index values: the StatefulSet to which an orphan belongs by its name."""
    if controller_of(pod) is not None:
        return ()
    parent, _ = parse_pod_name(name_of(pod))
    return (f"{namespace_of(pod)}/{parent}",) if parent else ()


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
    spec, uid = stateful_set["spec"], uid_of(stateful_set)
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
        name_of(claim): claim
        for prefix in prefixes
        for claim in reader.indexed(CLAIMS, CLAIMS_BY_PREFIX, f"{namespace}/{prefix}")
    }
    selector = selector_of(stateful_set)
    found = (*reader.indexed(REVISIONS, "owner", uid), *reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace))
    revisions = sort_revisions(r for r in found if selector.matches(labels_of(r)))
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
# PVCs enqueue nothing: their changes are found by the next sync. Revisions enqueue their set only after this controller's own
# writes.


def _set_by_name(reader: Reader, pod: Obj) -> Iterable[Key]:
    key = (namespace_of(pod), parse_pod_name(name_of(pod))[0])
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


of_pod = owner_keys(STATEFULSETS, "StatefulSet", _set_by_name)
"""The StatefulSet of an orphan's name may adopt it, or finds the name taken."""
WATCHES = (Watch(STATEFULSETS, own_key), Watch(PODS, of_pod), Watch(REVISIONS, of_revision))
