"""Advice that gives another storage class to a claim that was never bound. The field is immutable."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.claims import PendingClaim, pending_claims
from quorate.model.command import get
from quorate.model.fix import Delete, Fix, ObjectRef, Patch, Step

LIST_CLASSES = get("storageclass")


def change_class(case: Case, claim: PendingClaim, other: str, first_choice: str) -> Fix:
    """Return the advice `first_choice`, and else to create the claim again with the class `other` ("": none is known)."""
    summary = f"{first_choice}. A claim's class is immutable: to use another one, "
    source = claim.obj["spec"].get("dataSource") or claim.obj["spec"].get("dataSourceRef")
    commands: tuple[Step, ...] = ()
    if not _is_from_template(case, claim):
        summary += "replace the claim by one that names it"
        commands = (Patch(ObjectRef.of(claim.obj), {"spec": {"storageClassName": other}}, recreate="cascade"),)
        risk = "the claim was never bound, so it holds no data"
    elif source:
        summary += "create the claim again with its source, at a time when its pod does not exist"
        risk = f"do not just delete the claim: {case.label} would make one from its template, maybe empty, not from {source.get('name')}"
    else:
        summary += (
            "delete the empty claim, and correct the template by re-creating the StatefulSet without deleting its pods"
        )
        alike = sorted({claim.name, *(c.name for c in pending_claims(case) if _is_alike(case, c, claim))})
        lines = tuple(f"storageClassName: {name}\n" for name in (claim.class_name or '""', other))
        commands = (
            Patch(case.ref, lines, "text", recreate="orphan"),
            *(Delete(case.ref_to("PersistentVolumeClaim", name)) for name in alike),
        )
        risk = (
            "volumeClaimTemplates are immutable, so the StatefulSet is deleted and created again; its pods stay, and a claim that was "
            "never bound holds no data"
        )
    return Fix(summary, (LIST_CLASSES, *(commands if other else ())), risk)


def _is_alike(case: Case, other: PendingClaim, claim: PendingClaim) -> bool:
    """Whether it waits for the same class, and nothing is lost with it."""
    has_data = other.volume_name or other.obj["spec"].get("dataSource") or other.obj["spec"].get("dataSourceRef")
    return other.class_name == claim.class_name and not has_data and _is_from_template(case, other)


def _is_from_template(case: Case, claim: PendingClaim) -> bool:
    """Whether a StatefulSet creates the claim again after a deletion. By its name: a dump may lack the templates."""
    volumes = (case.template.get("spec") or {}).get("volumes") or ()
    is_named = any((v.get("persistentVolumeClaim") or {}).get("claimName") == claim.name for v in volumes)
    return case.kind == "StatefulSet" and not is_named and bool(re.search(rf"-{re.escape(case.name)}-\d+$", claim.name))
