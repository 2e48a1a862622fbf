"""A claim that was never bound still asks for what no longer holds: the class of an earlier template, or a node that is gone.

A StatefulSet takes a claim that exists as it is, also after it was installed again with another template.
"""

from quorate.diagnose.case import Case
from quorate.diagnose.claims import CLASSES, PendingClaim, assess, concerned_objects, pending_claims
from quorate.diagnose.hypothesis import Hypothesis
from quorate.kube.claims import storage_class_name
from quorate.kube.clock import MINUTE
from quorate.model.fix import Delete, Fix, set_annotations
from quorate.model.unseen import is_from_text

ID = "claim-outdated"
TITLE = "The claim asks for what no longer holds"
NEEDS = ("persistentvolumeclaims", "storageclasses.storage.k8s.io", "nodes")
EXPLAINS = (
    "claim-pending",
    "storage-class-unset",
    "storage-class-missing",
    "provisioner-silent",
    "provisioning-failed",
    "no-matching-volume",
    "progress-deadline",
    "bootstrap-deadlock",
)

SELECTED_NODE = "volume.kubernetes.io/selected-node"
PATIENCE = 5 * MINUTE
"""Whoever moves data to another class creates claims that differ from the template, and they are bound by then."""


def detect(case: Case) -> Hypothesis | None:
    for claim in pending_claims(case):
        # A claim with a source or a volume of its own was made so on purpose.
        if (
            claim.volume_name
            or claim.obj["spec"].get("dataSource")
            or claim.obj["spec"].get("dataSourceRef")
            or (claim.since is not None and case.now - claim.since < PATIENCE)
        ):
            continue
        if (finding := _of_earlier_template(case, claim) or _for_lost_node(case, claim)) is not None:
            return finding
    return None


def _of_earlier_template(case: Case, claim: PendingClaim) -> Hypothesis | None:
    templates = case.spec.get("volumeClaimTemplates") or ()
    template = next((t for t in templates if claim.name.startswith(f"{t['metadata']['name']}-{case.name}-")), None)
    wanted = storage_class_name(template) if template is not None else ""
    if (
        not wanted
        or wanted == claim.class_name
        or not claim.newest_event("FailedBinding", "ProvisioningFailed", "ExternalProvisioning")
    ):
        return None
    if case.evidence.was_read(CLASSES) and case.evidence.get(CLASSES, "", wanted) is None:
        return None  # A new claim would not be bound either.
    has = f"class {claim.class_name}" if claim.class_name else "no class"
    assessment = assess(claim, 0.4, f"claim {claim.name} is Pending")
    assessment.supports(0.85, f"it has {has}, and the template {wanted}", f"{case.label} spec.volumeClaimTemplates")
    sentence = f"claim {claim.name} cannot be bound: it is of an earlier template and has {has}, while {case.label} now asks for {wanted}"
    pods = [Delete(case.ref_to("Pod", p.name)) for p in case.pods_using(claim.obj)]
    advice = Fix(
        f"Delete the claim and its pod: {case.label} creates both again, from its template",
        (Delete(case.ref_to("PersistentVolumeClaim", claim.name)), *pods),
        "the claim was never bound, so it holds no data",
    )
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects(case, [claim]), advice=advice)


def _for_lost_node(case: Case, claim: PendingClaim) -> Hypothesis | None:
    node = (claim.obj["metadata"].get("annotations") or {}).get(SELECTED_NODE)
    nodes = case.evidence.list("nodes") if case.evidence.was_read("nodes") else []
    is_told = any(f'"{node}" not found' in event.message for event in claim.events)
    is_gone = bool(nodes) and not is_from_text(claim.obj) and case.evidence.get("nodes", "", str(node)) is None
    if not node or not (is_told or is_gone):
        return None
    assessment = assess(claim, 0.4, f"claim {claim.name} is Pending")
    assessment.supports(
        0.85,
        f"its volume is to be created for {node}, which does not exist",
        f"{claim.label} annotation {SELECTED_NODE}",
    )
    sentence = f"claim {claim.name} cannot be bound: the scheduler chose {node} for it, and that node is gone"
    advice = Fix(
        "Take that choice out of the claim: the scheduler then makes a new one",
        (set_annotations(case.ref_to("PersistentVolumeClaim", claim.name), {SELECTED_NODE: None}),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=concerned_objects(case, [claim]), advice=advice)
