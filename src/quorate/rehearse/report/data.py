"""The report as plain data, as `-o json` prints it. Durations are in seconds. docs/rehearse.md describes the fields."""

from typing import Any

from quorate.drills.verdict import Outcome
from quorate.kube.clock import SECOND, Duration
from quorate.model.fix import Edit
from quorate.rehearse.engine import Report
from quorate.rehearse.fix_evaluation import EvaluatedFix, VerdictChange
from quorate.rehearse.fixes import snippet

WORST_FIRST = ("fail", "degraded", "pass", "skipped")


def worst_verdict(report: Report) -> str:
    return min((o.verdict for o in report.outcomes), key=WORST_FIRST.index, default="skipped")


def report_data(report: Report) -> dict[str, Any]:
    evaluation = report.fix_evaluation
    return {
        "apiVersion": "quorate.dev/v1",
        "kind": "RehearsalReport",
        "seed": report.seed,
        "verdict": worst_verdict(report),
        "workloads": [
            {
                "namespace": w.namespace,
                "name": w.name,
                "replicas": w.replicas,
                "quorum": w.needed,
                **({"neededForWrites": w.needed_for_writes} if w.needed_for_writes != w.needed else {}),
                "judgedAs": w.judged_as,
                "software": w.software.id,
                "kind": w.workloads[0].kind,
                "statefulSets": [s.title for s in w.workloads],
            }
            for w in report.workloads
        ],
        "warnings": list(report.warnings),
        "drills": [_drill(o) for o in report.outcomes],
        "fixes": None if evaluation is None else [_fix(f, report) for f in evaluation.fixes],
        "alerts": _alerts(report),
        "left": None if evaluation is None else [_remaining(o) for o in evaluation.remaining],
    }


def _alerts(report: Report) -> dict[str, Any] | None:
    """Return the field `alerts` of `-o json`; None if no rules were given."""
    alerts = report.alerts
    if alerts is None:
        return None
    return {
        "drills": [
            {
                "workload": o.workload,
                "drill": o.drill,
                "unnoticed": alerts.is_unnoticed(o),
                "firing": [
                    {"alert": a.name, "severity": a.severity, "afterSeconds": a.after // SECOND}
                    for a in alerts.firing[o.workload, o.drill]
                ],
            }
            for o in report.outcomes
            if (o.workload, o.drill) in alerts.firing
        ],
        "always": list(alerts.always),
        "notJudged": [{"alert": alert, "why": why} for alert, why in alerts.unjudged.items()],
    }


def _remaining(outcome: Outcome) -> dict[str, str]:
    return {"workload": outcome.workload, "drill": outcome.drill, "verdict": outcome.verdict, "why": outcome.why}


def _drill(outcome: Outcome) -> dict[str, Any]:
    """One drill. Its figures are None if it was skipped."""
    ran = outcome.verdict != "skipped"
    return {
        "workload": outcome.workload,
        "drill": outcome.drill,
        "verdict": outcome.verdict,
        "availability": round(outcome.availability, 6) if ran else None,
        "noQuorumSeconds": _seconds(outcome.total_outage) if ran else None,
        "longestOutageSeconds": _seconds(outcome.longest_outage) if ran else None,
        "recoverySeconds": _seconds(outcome.recovery) if ran else None,
        "dataAtRiskSeconds": _seconds(outcome.at_risk) if ran else None,
        "lostWrites": outcome.lost_writes,
        "lostNewestWrites": outcome.lost_newest,
        "why": outcome.why,
        "facts": list(outcome.facts),
    }


def _fix(evaluated: EvaluatedFix, report: Report) -> dict[str, Any]:
    fix = evaluated.proposal
    return {
        "id": fix.id,
        "workload": fix.workload,
        "title": fix.fix.title,
        "why": fix.why,
        "parts": [{"id": p.check, "title": p.fix.title, "why": p.message} for p in fix.parts if len(fix.parts) > 1],
        "changes": [_manifest_change(c) for c in fix.fix.edits],
        "values": _values(evaluated),
        "cures": [_verdict_change(c) for c in evaluated.improvements],
        "harms": [_verdict_change(c) for c in evaluated.regressions],
    }


def _values(evaluated: EvaluatedFix) -> dict[str, Any] | None:
    values = evaluated.values
    if values is None:
        return None
    return {
        "title": values.heading,
        "chart": values.chart,
        "release": values.release,
        "yaml": values.values,
        "replaces": sorted(values.ids),
        "tested": not values.untested,
    }


def _manifest_change(change: Edit) -> dict[str, Any]:
    return {"source": change.place or None, "object": change.ref.label, "yaml": snippet(change)}


def _verdict_change(change: VerdictChange) -> dict[str, str]:
    return {"workload": change.workload, "drill": change.drill, "before": change.before, "after": change.after}


def _seconds(duration: Duration | None) -> float | None:
    return None if duration is None else round(duration / SECOND, 3)
