"""Make the advice for a live cluster agree with `--fix`, by what the diagnosis has read. No request is sent."""

from dataclasses import replace

from quorate.checks.misconfigurations import can_guard
from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.fixing.plan import RemedyError
from quorate.diagnose.fixing.remedies import REMEDIES
from quorate.diagnose.fixing.session import choose
from quorate.diagnose.fixing.steps import bypasses_gate, fix_gate
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.members import cannot_be_asked
from quorate.diagnose.request import DiagnosisResult
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.model.disruption import disruptions_in
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Patch


def with_checked_offers(result: DiagnosisResult) -> DiagnosisResult:
    """Return the result without the offers of `--fix` that it is known to refuse."""
    return replace(result, diagnoses=tuple(_checked(result.evidence, diagnosis) for diagnosis in result.diagnoses))


def _checked(evidence: Evidence, diagnosis: Diagnosis) -> Diagnosis:
    first = diagnosis.first or next(iter(diagnosis.findings), None)
    ref = diagnosis.caused_by or diagnosis.ref
    obj = evidence.get(ref.resource, ref.namespace, ref.name)
    if first is None or obj is None:
        return diagnosis
    advice = _with_bypass_warning(evidence, first.advice)
    if not _may_be_fixable(Case(evidence, obj), first):
        advice = replace(advice, remedies=tuple(replace(remedy, to_set=None) for remedy in advice.remedies))
    findings = (replace(first, advice=advice) if finding is first else finding for finding in diagnosis.findings)
    return replace(diagnosis, findings=tuple(findings))


def _may_be_fixable(case: Case, finding: Hypothesis) -> bool:
    to_set = next((remedy.to_set for remedy in finding.advice.remedies if remedy.to_set is not None), None)
    if to_set is None or finding.severity != "problem" or not finding.counts:
        return False
    try:
        plan = choose(case, finding, dict(value.split("=", 1) for value in to_set))
    except RemedyError:
        # --fix reads what its remedy needs, and may then have a plan.
        needs = (need.resource for remedy in finding.advice.remedies for need in REMEDIES[remedy.name].needs)
        return any(not case.was_read(resource) and not case.evidence.why_unread(resource) for resource in needs)
    if unfinished_change(case) and any(step.action.ref.kind in ("Pod", case.kind) for step in plan.steps):
        return False  # It holds the lock.
    gated = [plan.steps[0], *(step for step in plan.steps[1:] if not step.waits_for_gate)]
    has_asked = cannot_be_asked(case)  # Otherwise --fix may get the answers that this diagnosis lacks.
    return all(fix_gate(case.evidence, step.action, has_asked=has_asked) for step in gated)


def _with_bypass_warning(evidence: Evidence, advice: Fix) -> Fix:
    """Name the safer command beside a patch after which Kubernetes takes working members down by itself."""
    for disruption in disruptions_in(evidence, advice.actions):
        action = disruption.action
        is_unguarded = isinstance(action, Patch) and not action.guarded and can_guard(evidence, action.ref)
        if is_unguarded and (reason := bypasses_gate(evidence, disruption)):
            return replace(advice, risk="; ".join(filter(None, (advice.risk, reason))))
    return advice
