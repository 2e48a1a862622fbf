"""The replicas and claims of a StatefulSet, and how they differ from those of its last sync.

Most syncs follow the change of one pod: what the last sync has found out about the others still holds.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from quorate.contract.controller import Index
from quorate.contract.plan import Obj
from quorate.contract.ports import Reader
from quorate.controllers.statefulset.claims import ClaimOwners, claim_owners_match
from quorate.controllers.statefulset.names import CLAIMS, PODS, claim_prefix, parse_pod_name, split_claim_name
from quorate.controllers.statefulset.pods import (
    POD_NAME_LABEL,
    Replica,
    desired_ordinals,
    identity_matches,
    replica_from_pod,
    storage_matches,
)
from quorate.objects import selectors


class Observed(NamedTuple):
    """replicas  owned pods that belong to the set. If the set has minReadySeconds, none of them is available yet.
    released  owned pods that no longer belong to it
    claims    name -> existing claim of its templates, for any ordinal
    changed   False if replicas and claims differ from the last ones only in fields on which no decision depends
    """

    replicas: Sequence[Replica]
    released: Sequence[Obj]
    claims: Mapping[str, Obj]
    changed: bool


NOTHING_OBSERVED = Observed((), (), {}, changed=True)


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
    claims = _claims(reader, stateful_set)
    changed_claims = _changed_claims(last.claims, claims)
    changed = bool(changed_claims) or len(claims) != len(last.claims)
    known = {replica.name: replica for replica in last.replicas}
    replicas: list[Replica] = []
    released: list[Obj] = []
    for pod in reader.indexed(PODS, "owner", stateful_set["metadata"]["uid"]):
        old = known.get(pod["metadata"]["name"])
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
    # Pods of one name in several namespaces, which only odd owner references bring about, cannot be told apart.
    return Observed(replicas, released, claims, changed or not len(replicas) == len(known) == len(last.replicas))


def _claims(reader: Reader, stateful_set: Obj) -> dict[str, Obj]:
    meta, claims = stateful_set["metadata"], {}
    for template in stateful_set["spec"].get("volumeClaimTemplates") or ():
        prefix = claim_prefix(template["metadata"].get("name", ""), meta["name"])
        for claim in reader.indexed(CLAIMS, CLAIMS_BY_PREFIX.name, f"{meta['namespace']}/{prefix}"):
            claims[claim["metadata"]["name"]] = claim
    return claims


def _changed_claims(old_claims: Mapping[str, Obj], claims: Mapping[str, Obj]) -> set[str]:
    """Return the ordinals, as in their names, of claims that are new, have other owners or begin to terminate."""
    ordinals: set[str] = set()
    for name, claim in claims.items() if claims != old_claims else ():
        old = old_claims.get(name)
        if old is not claim and (old is None or _owners_and_deletion(old) != _owners_and_deletion(claim)):
            ordinals.add(split_claim_name(name)[1])
    return ordinals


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
