"""Diagnoses as plain data. report/schemas/DiagnosisReport.yaml describes it."""

from quorate.diagnose.diagnosis import Diagnosis, as_finding
from quorate.diagnose.hypothesis import BlastRadius, EvidenceItem, Hypothesis
from quorate.diagnose.logs.digest import FoldedLog
from quorate.diagnose.playbook_run import PlaybookRun
from quorate.diagnose.request import DiagnosisResult
from quorate.diagnose.shared_causes import SharedCause
from quorate.kube.times import duration_text, optional_time_text, time_text
from quorate.model.kubectl import shell_lines
from quorate.report.coverage import not_judged_data
from quorate.report.shapes import Data, finding_data, object_data


def report(result: DiagnosisResult, is_simulated: bool) -> Data:
    return {
        "source": result.evidence.source,
        "simulated": is_simulated,
        "notJudged": not_judged_data(result.evidence.not_judged),
        "sharedCauses": [_shared(s) for s in result.shared],
        "diagnoses": [diagnosis(d) for d in result.diagnoses],
    }


def _shared(shared: SharedCause) -> Data:
    return {
        "check": shared.finding.cause,
        "title": shared.finding.title,
        "objects": list(shared.objects),
        "since": optional_time_text(shared.finding.since),
        "dependents": [
            {"object": d.diagnosis.ref.data, "pods": list(d.pods), "claims": list(d.claims)} for d in shared.dependents
        ],
    }


def diagnosis(found: Diagnosis) -> Data:
    return {
        "object": found.ref.data,
        "verdict": found.verdict,
        "health": found.health,
        "causedBy": object_data(found.caused_by),
        "headline": found.headline,
        "at": time_text(found.at),
        "since": optional_time_text(found.onset),
        "symptoms": [
            {"id": s.id, "message": s.message, "where": s.where, "since": optional_time_text(s.since)}
            for s in found.symptoms
        ],
        "findings": [_finding(found, f) for f in found.findings],
        "impact": _blast(found.blast_radius),
        "playbook": _playbook(found.playbook) if found.playbook is not None else None,
        "timeline": [
            {
                "at": time_text(m.at),
                "until": optional_time_text(m.until),
                "about": m.regarding,
                "message": m.message,
                "source": m.source,
                "count": m.count,
                "warning": m.warning,
            }
            for m in found.timeline
        ],
        "logs": [log_data(log) for log in found.logs],
        "members": found.members,
        "notRead": list(found.unread),
        "notExamined": list(found.unexamined),
        "remarks": list(found.remarks),
        "next": list(shell_lines(found.next_steps)),
    }


def log_data(log: FoldedLog) -> Data:
    patterns = [
        {
            "text": p.text,
            "count": p.count,
            "level": p.level,
            "first": optional_time_text(p.first_at),
            "last": optional_time_text(p.last_at),
        }
        for p in log.patterns
    ]
    return {"pod": log.pod, "container": log.container, "patterns": patterns}


def _finding(found: Diagnosis, finding: Hypothesis) -> Data:
    assessment = {
        "state": finding.severity,
        "grade": finding.grade,
        "for": [_evidence_item(item) for item in finding.evidence_for],
        "against": [_evidence_item(item) for item in finding.evidence_against],
        "missing": list(finding.missing),
        "objects": list(finding.objects),
        "explainedBy": finding.explained_by or None,
        "fixCheck": finding.check.text or finding.check.objection or None,
        "remedies": [
            {"name": r.name, "target": r.target, "parameters": dict(r.parameters)} for r in finding.advice.remedies
        ],
    }
    return finding_data(as_finding(found, finding)) | {"assessment": assessment}


def _evidence_item(item: EvidenceItem) -> Data:
    return {"message": item.message, "where": item.where, "at": optional_time_text(item.at)}


def _blast(blast: BlastRadius) -> Data:
    return {
        "ready": blast.ready,
        "desired": blast.desired,
        "software": blast.software,
        "quorum": blast.quorum,
        "hasQuorum": blast.has_quorum,
        "quorumLostSince": optional_time_text(blast.quorum_lost_at),
        "pods": list(blast.pods),
        "claimsAtRisk": list(blast.claims_at_risk),
        "servicesWithoutEndpoints": list(blast.services_without_endpoints),
        "message": blast.text(),
    }


def _playbook(run: PlaybookRun) -> Data:
    return {
        "name": run.book.name,
        "title": run.book.title,
        "source": run.book.source,
        "meaning": run.book.meaning,
        "steps": [{"title": s.instruction, "read": list(s.read), "results": list(s.lines)} for s in run.steps],
        "rules": [
            {
                "id": r.id,
                "title": r.rule.summary,
                "result": r.result,
                "within": duration_text(r.within),
                "widened": r.widened,
                "message": r.message,
                "causes": list(r.rule.causes),
            }
            for r in run.rules
        ],
        "widened": run.widened,
        "dismissed": [{"title": title, "message": message} for title, message in run.dismissed],
        "mitigation": list(run.book.mitigation),
    }
