"""The snapshot of one StatefulSet, its pods, revisions and claims.

Orphans are found by index, so that the cost of a sync does not depend on the other pods in the namespace.
"""

from collections.abc import Iterable, Mapping, Sequence

from quorate.contract.controller import Index
from quorate.contract.plan import Key, Obj
from quorate.contract.ports import Reader
from quorate.controllers.adoption import orphan_namespace
from quorate.controllers.history import sort_revisions
from quorate.controllers.statefulset.names import (
    CLAIMS,
    PODS,
    REVISIONS,
    STATEFULSETS,
    claim_name,
    parse_pod_name,
    pod_name,
)  # fmt: skip
from quorate.controllers.statefulset.revisions import RevisionName, has_template, new_revision_name
from quorate.kernel.dataclass import dataclass
from quorate.objects import selectors
from quorate.objects.indexer import key_of
from quorate.objects.owners import controller_of
from quorate.objects.pod import is_terminating

ORPHAN_PODS, ORPHAN_REVISIONS = "statefulset-orphan-pods", "statefulset-orphan-revisions"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """pods          owned ones, and orphans that it may adopt
    revisions     owned ones and orphans that match its selector, oldest first
    claims        name -> existing claim of its templates, for existing and desired ordinals
    foreign_pods  names of desired pods that are taken by pods of other owners
    new_revision  name for the template's revision; None if one of `revisions` has the template
    collisions    the collision count of the last sync, which may not be in the status yet
    """

    stateful_set: Obj
    pods: Sequence[Obj]
    revisions: Sequence[Obj]
    claims: Mapping[str, Obj]
    foreign_pods: frozenset[str] = frozenset()
    new_revision: RevisionName | None = None
    collisions: int = 0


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


def take_snapshot(reader: Reader, key: Key, collisions: int | None) -> Snapshot | None:
    namespace, name = key
    stateful_set = reader.get(STATEFULSETS, namespace, name)
    if stateful_set is None:
        return None
    uid = stateful_set["metadata"]["uid"]
    selector = selectors.selector(stateful_set["spec"].get("selector"))
    pods = [*reader.indexed(PODS, "owner", uid)]
    for pod in reader.indexed(PODS, ORPHAN_PODS, f"{namespace}/{name}"):
        if not is_terminating(pod) and selector.matches(pod["metadata"].get("labels")):
            pods.append(pod)
    revisions = [*reader.indexed(REVISIONS, "owner", uid), *reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace)]
    revisions = sort_revisions(r for r in revisions if selector.matches(r["metadata"].get("labels")))
    new_revision = (
        None
        if has_template(stateful_set, revisions)
        else new_revision_name(stateful_set, lambda n: reader.get(REVISIONS, namespace, n))
    )
    claims, foreign_pods = _claims_and_foreign_pods(reader, stateful_set, pods)
    return Snapshot(stateful_set, pods, revisions, claims, foreign_pods, new_revision, collisions or 0)


def _claims_and_foreign_pods(
    reader: Reader, stateful_set: Obj, pods: Iterable[Obj]
) -> tuple[dict[str, Obj], frozenset[str]]:
    """Return the claims of existing and desired pods, and the names of desired pods that other owners have taken.

    An ordered set creates one pod at a time, so the lookup ends at its first missing pod.
    """
    spec, (namespace, name) = stateful_set["spec"], key_of(stateful_set)
    ordinals = {parse_pod_name(pod["metadata"]["name"])[1] for pod in pods}
    ordered = spec.get("podManagementPolicy") != "Parallel"
    start = (spec.get("ordinals") or {}).get("start", 0)
    foreign_pods = set()
    lookup_ordinals = list(ordinals)
    for ordinal in range(start, start + spec.get("replicas", 1)):
        if ordinal in ordinals:
            continue
        lookup_ordinals.append(ordinal)
        if reader.get(PODS, namespace, pod_name(name, ordinal)) is not None:
            foreign_pods.add(pod_name(name, ordinal))
        if ordered:
            break
    claims = {}
    for template in spec.get("volumeClaimTemplates") or ():
        for ordinal in lookup_ordinals:
            claim = claim_name(template["metadata"].get("name", ""), name, ordinal)
            existing = reader.get(CLAIMS, namespace, claim)
            if existing is not None:
                claims[claim] = existing
    return claims, frozenset(foreign_pods)
