"""The replicas and claims of a StatefulSet, and how they differ from those of its last sync.

Most syncs follow the change of one pod: what the last sync has found out about the others still holds.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import compress
from operator import is_not
from typing import NamedTuple

from quorate.kube import selectors
from quorate.kube.ports import Reader
from quorate.simulator.controllers.statefulset.claims import ClaimOwners, claim_owners_match
from quorate.simulator.controllers.statefulset.names import CLAIMS, PODS, claim_prefix, parse_pod_name, split_claim_name
from quorate.simulator.controllers.statefulset.pods import (
    POD_NAME_LABEL,
    Replica,
    desired_ordinals,
    identity_matches,
    replica_from_pod,
    storage_matches,
)
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import Obj


class Observed(NamedTuple):
    """replicas  owned pods that belong to the set. If the set has minReadySeconds, none of them is available yet.
    released  owned pods that no longer belong to it
    claims    name -> existing claim of its templates, for any ordinal
    found     the same claims, in the order of `prefixes`, the index values under which they are
    changed   False if replicas and claims differ from the last ones only in fields on which no decision depends
    """

    replicas: Sequence[Replica]
    released: Sequence[Obj]
    claims: Mapping[str, Obj]
    prefixes: tuple[str, ...]
    found: Sequence[Obj]
    changed: bool


NOTHING_OBSERVED = Observed((), (), {}, (), (), changed=True)


def _prefix_of(claim: Obj) -> Iterable[str]:
    """Index values: the claim's namespace, and its name without the ordinal."""
    meta = claim["metadata"]
    prefix, ordinal = split_claim_name(meta["name"])
    return (f"{meta['namespace']}/{prefix}",) if ordinal.isdigit() else ()


CLAIMS_BY_PREFIX = Index(CLAIMS, "statefulset-claims", _prefix_of, reads=("metadata", "name"))


def belongs_to(stateful_set: Obj, pod: Obj) -> bool:
    """Whether the pod has a name of the set, and labels that it selects."""
    meta = pod["metadata"]
    if parse_pod_name(meta["name"])[0] != stateful_set["metadata"]["name"]:
        return False
    return selectors.selector(stateful_set["spec"].get("selector")).matches(meta.get("labels"))


def observe(reader: Reader, stateful_set: Obj, last: Observed) -> Observed:
    """`last`: what was observed for the same set with the same spec, or `NOTHING_OBSERVED`."""
    prefixes = _prefixes(stateful_set) if last is NOTHING_OBSERVED else last.prefixes
    found = _find_claims(reader, prefixes)
    claims, changed_claims = _by_name(found, last)
    changed = bool(changed_claims) or len(claims) != len(last.claims)
    pods = reader.indexed(PODS, "owner", stateful_set["metadata"]["uid"])
    replicas: list[Replica] = []
    released: list[Obj] = []
    # Pods and last replicas are in the same order, so most pods are at their last position and need not be read.
    known: Sequence[Replica] = last.replicas
    position = 0
    for pod in pods:
        old = known[position] if position < len(known) else None
        if old is None or old.pod is not pod:
            old, position = _last_replica(pod, known, position)
        else:
            position += 1
        if old is not None and changed_claims and str(old.ordinal) in changed_claims:
            old = None
        if old is not None and old.pod is pod:
            replicas.append(old)
            continue
        old_pod = old.pod if old is not None else None
        same_labels = old_pod is not None and old_pod["metadata"].get("labels") is pod["metadata"].get("labels")
        if same_labels or belongs_to(stateful_set, pod):
            replica = _replica(stateful_set, pod, claims)
            replicas.append(replica)
            changed = changed or old is None or not replica.has_state_of(old) or not _same_identity(old_pod, pod)
        else:
            released.append(pod)
    return Observed(replicas, released, claims, prefixes, found, changed or len(replicas) != len(known))


def _last_replica(pod: Obj, known: Sequence[Replica], start: int) -> tuple[Replica | None, int]:
    """Return the replica of the pod's name from the position `start` on, and the position at which to go on."""
    name = pod["metadata"]["name"]
    position = start
    while position < len(known) and known[position].name < name:
        position += 1
    if position < len(known) and known[position].name == name:
        return known[position], position + 1
    return None, position


def _prefixes(stateful_set: Obj) -> tuple[str, ...]:
    """Return the index values of the set's claims, each once."""
    meta, templates = stateful_set["metadata"], stateful_set["spec"].get("volumeClaimTemplates") or ()
    names = dict.fromkeys(template["metadata"].get("name", "") for template in templates)
    return tuple(f"{meta['namespace']}/{claim_prefix(name, meta['name'])}" for name in names)


def _find_claims(reader: Reader, prefixes: Iterable[str]) -> list[Obj]:
    found: list[Obj] = []
    for prefix in prefixes:
        found += reader.indexed(CLAIMS, CLAIMS_BY_PREFIX.name, prefix)
    return found


def _by_name(found: Sequence[Obj], last: Observed) -> tuple[Mapping[str, Obj], Collection[str]]:
    """Return the claims by name, and the ordinals, as in their names, of those that are new, have other owners or terminate."""
    if len(found) < len(last.found):
        claims, others = {}, found
    else:
        others = [*compress(found, map(is_not, found, last.found)), *found[len(last.found) :]]
        if not others:
            return last.claims, ()
        claims = dict(last.claims)
        for gone in compress(last.found, map(is_not, found, last.found)):
            claims.pop(gone["metadata"]["name"], None)
    ordinals = set()
    for claim in others:
        name = claim["metadata"]["name"]
        claims[name], old = claim, last.claims.get(name)
        if old is not claim and (old is None or _owners_and_deletion(old) != _owners_and_deletion(claim)):
            ordinals.add(split_claim_name(name)[1])
    return claims, ordinals


def _owners_and_deletion(claim: Obj) -> tuple[object, object]:
    return claim["metadata"].get("ownerReferences"), claim["metadata"].get("deletionTimestamp")


def _same_identity(old: Obj | None, new: Obj) -> bool:
    """Whether it is the same pod, with the same pod-name label and volumes."""
    if old is None or old["metadata"]["uid"] != new["metadata"]["uid"]:
        return False
    old_labels, labels = old["metadata"].get("labels") or {}, new["metadata"].get("labels") or {}
    same_label = old_labels.get(POD_NAME_LABEL) == labels.get(POD_NAME_LABEL)
    return same_label and old["spec"].get("volumes") == new["spec"].get("volumes")


def _replica(stateful_set: Obj, pod: Obj, claims: Mapping[str, Obj]) -> Replica:
    replica = replica_from_pod(pod, stateful_set["spec"].get("minReadySeconds") or 0, 0)
    if not replica.ready or replica.terminating:
        return replica
    desired = replica.ordinal in desired_ordinals(stateful_set)
    owners = ClaimOwners(stateful_set, replica.name, pod["metadata"]["uid"], replica.ordinal, desired)
    if claim_owners_match(owners, claims) and storage_matches(stateful_set, replica):
        return replica._replace(consistent=identity_matches(stateful_set, replica))
    return replica
