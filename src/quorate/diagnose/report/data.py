"""Diagnoses as plain data for -o json and -o yaml. schema.json describes it.

Fields are added, never renamed or removed, within one apiVersion; each addition increments SCHEMA_VERSION.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from quorate.diagnose.diagnosis import Diagnosis, worst
from quorate.diagnose.hypothesis import BlastRadius, EvidenceItem, Hypothesis
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.diagnose.shared_causes import SharedCause
from quorate.kube.clock import Instant
from quorate.kube.times import duration_text, time_text
from quorate.model.fix import Fix
from quorate.model.kubectl import shell_lines

Data = dict[str, Any]

API_VERSION, KIND = "quorate.dev/v1", "DiagnosisReport"
SCHEMA_VERSION = "1.4"


def schema() -> str:
    """Return the JSON schema (draft 7) of a report."""
    return Path(__file__).with_name("schema.json").read_text(encoding="utf-8")


def report(
    diagnoses: Sequence[Diagnosis], source: str = "", shared: Sequence[SharedCause] = (), exit_code: int | None = None
) -> Data:
    """Return the report. `exit_code` None: that of the diagnoses."""
    return {
        "apiVersion": API_VERSION,
        "kind": KIND,
        "schemaVersion": SCHEMA_VERSION,
        "source": source,
        "exitCode": worst(diagnoses) if exit_code is None else exit_code,
        "sharedCauses": [_shared(s) for s in shared],
        "diagnoses": [diagnosis(d) for d in diagnoses],
    }


def _shared(shared: SharedCause) -> Data:
    return {
        "cause": shared.finding.cause,
        "title": shared.finding.title,
        "objects": list(shared.objects),
        "since": _time(shared.finding.since),
        "dependents": [
            {
                "object": {"kind": d.diagnosis.kind, "namespace": d.diagnosis.namespace, "name": d.diagnosis.name},
                "pods": list(d.pods),
                "claims": list(d.claims),
            }
            for d in shared.dependents
        ],
    }


def diagnosis(found: Diagnosis) -> Data:
    return {
        "object": {"kind": found.kind, "namespace": found.namespace, "name": found.name},
        "verdict": found.verdict,
        "causedBy": found.caused_by and found.caused_by.data,
        "headline": found.headline,
        "at": time_text(found.at),
        "since": _time(found.onset),
        "symptoms": [
            {"id": s.id, "says": s.message, "where": s.where, "since": _time(s.since)} for s in found.symptoms
        ],
        "findings": [_finding(f) for f in found.findings],
        "blast": _blast(found.blast_radius),
        "playbook": _playbook(found.playbook) if found.playbook is not None else None,
        "timeline": [
            {
                "at": time_text(m.at),
                "until": _time(m.until),
                "about": m.regarding,
                "says": m.message,
                "source": m.source,
                "count": m.count,
                "warning": m.warning,
            }
            for m in found.timeline
        ],
        "notRead": list(found.unread),
        "notExamined": list(found.unexamined),
        "remarks": list(found.remarks),
        "next": list(shell_lines(found.next_steps)),
    }


def _time(at: Instant | None) -> str | None:
    return None if at is None else time_text(at)


def _finding(finding: Hypothesis) -> Data:
    return {
        "cause": finding.cause,
        "title": finding.title,
        "sentence": finding.sentence,
        "severity": finding.severity,
        "confidence": finding.confidence,
        "sure": finding.likelihood,
        "since": _time(finding.since),
        "evidence": {
            "for": [_evidence_item(p) for p in finding.evidence_for],
            "against": [_evidence_item(p) for p in finding.evidence_against],
            "missing": list(finding.missing),
        },
        "objects": list(finding.objects),
        "explainedBy": finding.explained_by or None,
        "causedBy": finding.caused_by and finding.caused_by.data,
        "remedy": _remedy(finding.advice),
    }


def _evidence_item(item: EvidenceItem) -> Data:
    return {"says": item.message, "where": item.where, "weight": item.weight, "at": _time(item.at)}


def _remedy(remedy: Fix) -> Data:
    acts = [{"remedy": a.name, "about": a.target, "parameters": dict(a.parameters)} for a in remedy.remedies]
    return {"says": remedy.title, "commands": list(shell_lines(remedy.steps)), "risk": remedy.risk, "acts": acts}


def _blast(blast: BlastRadius) -> Data:
    return {
        "ready": blast.ready,
        "wanted": blast.desired,
        "software": blast.software,
        "quorum": blast.quorum,
        "hasQuorum": blast.has_quorum,
        "quorumLostSince": _time(blast.quorum_lost_at),
        "pods": list(blast.pods),
        "claimsAtRisk": list(blast.claims_at_risk),
        "servicesWithoutEndpoints": list(blast.services_without_endpoints),
        "says": blast.text(),
    }


def _playbook(run: PlaybookRun) -> Data:
    return {
        "name": run.name,
        "title": run.title,
        "source": run.source,
        "meaning": run.meaning,
        "steps": [{"does": s.instruction, "read": list(s.read), "shows": list(s.lines)} for s in run.steps],
        "rules": [
            {
                "id": r.id,
                "says": r.summary,
                "result": r.result,
                "within": duration_text(r.within),
                "widened": r.widened,
                "why": r.message,
                "causes": list(r.causes),
            }
            for r in run.rules
        ],
        "widened": run.widened,
        "dismissed": [{"says": d.summary, "why": d.message} for d in run.dismissed],
        "mitigation": list(run.mitigation),
    }
