"""Increases the size of a claim if its class allows it. The user has to give the size."""

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import MissingValueError, Plan, PlanStep, RemedyError
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.quantity import compare
from quorate.model.evidence import ListRequest
from quorate.model.fix import ObjectRef, Patch

ID = "expand"
TITLE = "Expand a claim"
PARAMETERS = {"claim": "its name", "size": "its new size, e.g. 20Gi"}
NEEDS = (ListRequest("storageclasses.storage.k8s.io", "cluster"),)


def plan(context: RemedyContext) -> Plan:
    case = context.case
    claim = context.object("PersistentVolumeClaim", "persistentvolumeclaims", "claim")
    name, present = claim["metadata"]["name"], requested_storage(claim)
    if claim["metadata"].get("deletionTimestamp"):
        raise RemedyError(f"claim {name} is being deleted")
    if (claim.get("status") or {}).get("phase") != "Bound":
        raise RemedyError(f"claim {name} is not bound: only a bound claim can grow")
    storage_class = case.evidence.get("storageclasses.storage.k8s.io", "", storage_class_name(claim))
    if storage_class is None or not storage_class.get("allowVolumeExpansion"):
        problem = "was not found" if storage_class is None else "does not allow it (allowVolumeExpansion)"
        raise RemedyError(f"claim {name} cannot grow: its class {storage_class_name(claim) or '(none)'} {problem}")
    size = context.quantity("size")
    if size is None:
        raise MissingValueError(f"say to which size: --set size=AMOUNT (claim {name} requests {present} now)")
    if compare(size, present) <= 0:
        raise RemedyError(f"claim {name} requests {present} already: a claim never shrinks")
    summary = f"expand claim {name} from {present} to {size}"
    body = {"spec": {"resources": {"requests": {"storage": size}}}}
    risks = ["a claim cannot shrink again, and a larger one costs more"]
    templates = [str(t["metadata"]["name"]) for t in case.spec.get("volumeClaimTemplates") or ()]
    made_from = next((t for t in templates if name.startswith(f"{t}-{case.name}-")), None)
    if made_from is not None:
        field = f"spec.volumeClaimTemplates.{made_from}.spec.resources.requests.storage"
        risks.append(
            f"the template of {case.label} keeps the old size for new replicas: change it afterwards with --remedy recreate "
            f"--set {field}={size}"
        )
    return Plan(ID, summary, (PlanStep(summary, Patch(ObjectRef.of(claim), body), claim),), tuple(risks))
