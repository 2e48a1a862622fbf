"""No node has enough free storage for the pod's claim, as far as the storage driver tells the scheduler."""

from quorate.diagnose.capacity import format_quantity
from quorate.diagnose.case import Case, names
from quorate.diagnose.claims import PendingClaim, pending_claims
from quorate.diagnose.component_errors import last_error
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.kube.quantity import parse
from quorate.model.command import get, grep, logs
from quorate.model.components import find_component, words_of
from quorate.model.fix import Fix

ID = "storage-capacity"
TITLE = "No node has enough free storage"
NEEDS = ("pods", "events", "csistoragecapacities.storage.k8s.io", "storageclasses.storage.k8s.io")
EXPLAINS = ("claim-pending", "provisioner-silent", "progress-deadline", "unhealthy-surge")

CAPACITIES = "csistoragecapacities.storage.k8s.io"
_REASON = "did not have enough free storage"


def detect(case: Case) -> Hypothesis | None:
    waiting = find_unschedulable(case, _REASON)
    if waiting is None:
        return None
    assessment = assess(case, waiting, _REASON)
    claim = next((c for c in pending_claims(case) if c.storage_class is not None), None)
    if claim is None:
        advice = Fix("Free storage on a node, or claim less", (get("csistoragecapacities", A=True),))
        return assessment.finding(
            ID, TITLE, f"{names(waiting.pods)} cannot be scheduled: no node has enough free storage", advice=advice
        )
    driver, need = str((claim.storage_class or {}).get("provisioner")), _size(claim)
    known = [c for c in case.evidence.list(CAPACITIES) if c.get("storageClassName") == claim.class_name]
    sentence = (
        f"{names(waiting.pods)} cannot be scheduled: no node is known to have {need} free for class {claim.class_name}"
    )
    component = find_component(case.evidence, words_of(driver))
    error = (
        last_error(case.evidence, component.subject, (claim.class_name, "CSIStorageCapacity")) if component else None
    )
    objects = [p.label for p in waiting.pods]
    commands = [get("csistoragecapacities", A=True) | grep(claim.class_name)]
    if known:
        largest = max(parse(str(c.get("capacity") or "0")) for c in known)
        sentence += f"; the most on one is {format_quantity('memory', largest)}"
        assessment.supports(
            0.5, f"{driver} reports at most {format_quantity('memory', largest)}", "CSIStorageCapacities"
        )
        return assessment.finding(
            ID,
            TITLE,
            sentence,
            objects=objects,
            advice=Fix("Free storage on a node, add some, or claim less", tuple(commands)),
        )
    summary = f"Let {driver} tell the scheduler how much is free: its controller publishes CSIStorageCapacities"
    if case.evidence.was_read(CAPACITIES):
        sentence += f", as {driver} publishes no capacity for it"
        assessment.supports(0.6, f"there is no CSIStorageCapacity for class {claim.class_name}", "CSIStorageCapacities")
    if component is not None:
        at = component.subject
        commands.append(logs(f"{at.kind.lower()}/{at.name}", at.namespace, all_containers=True))
        objects = [at.label, *objects]
    if error is not None:
        sentence += f": {error.component.label} in {error.component.namespace}, its driver, says: {error.text}"
        assessment.supports(0.6, error.text, error.where)
        summary = error.remedy
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=objects,
        advice=Fix(summary, tuple(commands)),
        suspect=component.subject if component is not None and component.is_down else None,
    )


def _size(claim: PendingClaim) -> str:
    return str(((claim.obj["spec"].get("resources") or {}).get("requests") or {}).get("storage") or "enough")
