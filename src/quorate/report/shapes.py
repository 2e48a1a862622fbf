"""The JSON of what several kinds have in common. schemas/definitions.yaml describes it."""

from typing import Any

from quorate.kube.times import optional_time_text
from quorate.model.finding import Finding, Proof, Simulated
from quorate.model.fix import Fix, ObjectRef
from quorate.model.kubectl import shell_lines
from quorate.model.manifests import shown_place

Data = dict[str, Any]


def object_data(ref: ObjectRef | None) -> Data | None:
    """None also for a reference without a kind, which stands for a namespace or the cluster."""
    return ref.data if ref is not None and ref.kind else None


def finding_data(finding: Finding) -> Data:
    return {
        "key": finding.key,
        "check": finding.check,
        "title": finding.title,
        "severity": finding.severity,
        "object": object_data(finding.subject),
        "workload": object_data(finding.workload),
        "causedBy": object_data(finding.caused_by),
        "field": finding.field,
        "place": shown_place(finding.place),
        "environments": list(finding.environments),
        "since": optional_time_text(finding.since),
        "message": finding.message,
        "evidence": list(finding.evidence),
        "proof": proof_data(finding.proof),
        "fix": fix_data(finding.fix, finding.fix_helps),
    }


def proof_data(proof: Proof) -> Data:
    simulated = proof if isinstance(proof, Simulated) else Simulated("")
    return {
        "kind": proof.kind,
        "text": proof.text,
        "drill": simulated.drill,
        "before": simulated.before,
        "after": simulated.after,
        "detail": simulated.detail,
        "model": simulated.basis or None,
    }


def fix_data(fix: Fix, is_simulated: bool = False) -> Data:
    """`is_simulated`: whether a simulation has shown that it helps."""
    return {
        "title": fix.title,
        "simulated": is_simulated,
        "risk": fix.risk,
        "immutable": fix.immutable,
        "commands": list(shell_lines(fix.steps)),
        "changes": [
            {"object": edit.ref.data, "new": edit.old is None, "place": shown_place(edit.place), "patch": edit.body}
            for edit in fix.edits
        ],
    }
