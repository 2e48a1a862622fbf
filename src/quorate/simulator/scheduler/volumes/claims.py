"""A pod's claims, grouped by what the scheduler has to do for them (Kubernetes: volumebinding, GetPodVolumeClaims)."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.claims import is_fully_bound, storage_class_name, waits_for_consumer
from quorate.kube.owners import is_controlled_by
from quorate.kube.ports import Reader
from quorate.simulator.scheduler import reasons
from quorate.simulator.scheduler.filter_status import PreFilterStatus
from quorate.simulator.scheduler.podinfo import PodInfo

CLASSES = "storageclasses.storage.k8s.io"


@dataclass(frozen=True, slots=True)
class Claims:
    """The claims of a pod by state.

    bound       with their volumes; None if the volume is deleted
    delayed     unbound, waiting for their first consumer
    immediate   unbound, and the volume controller binds them without waiting
    """

    bound: tuple[tuple[Obj, Obj | None], ...] = ()
    delayed: tuple[Obj, ...] = ()
    immediate: tuple[Obj, ...] = ()


def claims_of(pod: PodInfo, reader: Reader) -> Claims | PreFilterStatus:
    """Return PreFilterStatus if a claim is missing, lost, terminating, or (for a generic ephemeral volume) not the pod's own."""
    found: list[Obj] = []
    for volume in pod.pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            name, ephemeral = volume["persistentVolumeClaim"]["claimName"], False
        elif "ephemeral" in volume:
            name, ephemeral = f"{pod.key[1]}-{volume['name']}", True
        else:
            continue
        claim = reader.get("persistentvolumeclaims", pod.namespace, name)
        if claim is None:
            return PreFilterStatus(reasons.claim_not_made(name) if ephemeral else reasons.claim_missing(name))
        if (claim.get("status") or {}).get("phase") == "Lost":
            return PreFilterStatus(reasons.claim_lost(name, claim["spec"].get("volumeName") or ""))
        if claim["metadata"].get("deletionTimestamp"):
            return PreFilterStatus(reasons.claim_deleted(name))
        if ephemeral and not is_controlled_by(claim, pod.pod):
            return PreFilterStatus(reasons.claim_of_another(pod.namespace, name, pod.key[1]))
        found.append(claim)
    return _sorted(found, reader)


def _sorted(claims: list[Obj], reader: Reader) -> Claims:
    bound, delayed, immediate = [], [], []
    for claim in claims:
        if is_fully_bound(claim):
            bound.append((claim, reader.get("persistentvolumes", "", claim["spec"]["volumeName"])))
        elif not claim["spec"].get("volumeName") and waits_for_consumer(
            reader.get(CLASSES, "", storage_class_name(claim))
        ):
            delayed.append(claim)
        else:
            immediate.append(claim)
    return Claims(tuple(bound), tuple(delayed), tuple(immediate))
