"""Check a fix before it is printed: by a server-side dry run, and in a simulated copy. Nothing is changed."""

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from quorate.diagnose.advice.steps import is_complete, withheld
from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.hypothesis import FixCheck, Hypothesis
from quorate.diagnose.request import DiagnosisResult
from quorate.kube.api_resources import by_resource
from quorate.model.evidence import Evidence
from quorate.model.fix import Action, Create, Fix, Manual, Patch

if TYPE_CHECKING:
    from quorate.sources.cluster.client import ClusterClient

MAX_CHECKED = 3
"""A report shows so many diagnoses in full."""
FORBIDDEN, INVALID = 403, 422


def with_checked_fixes(result: DiagnosisResult, cluster: "ClusterClient | None") -> DiagnosisResult:
    """Return the result with the fix of each first finding checked. `cluster` is None unless it is live."""
    checks: dict[Fix, FixCheck] = {}

    def checked(diagnosis: Diagnosis) -> Diagnosis:
        first = diagnosis.first
        if first is None or not _own_actions(first.advice):
            return diagnosis
        if first.advice not in checks and len(checks) < MAX_CHECKED:
            checks[first.advice] = _check(result.evidence, diagnosis, first, cluster)
        check = checks.get(first.advice, FixCheck(skipped="diagnose this object alone to check its fix"))
        advice = withheld(first.advice, f"No command is given: {check.objection}") if check.objection else first.advice
        new = replace(first, advice=advice, check=check)
        return replace(diagnosis, findings=tuple(new if f is first else f for f in diagnosis.findings))

    return replace(result, diagnoses=tuple(map(checked, result.diagnoses)))


def _own_actions(advice: Fix) -> tuple[Action, ...]:
    """Return its actions without those of proposals, which follow a repair that no copy can make."""
    return tuple(a for a in advice.actions if not (isinstance(a, Manual) and (a.effects or a.wipes)))


def _check(evidence: Evidence, diagnosis: Diagnosis, finding: Hypothesis, cluster: "ClusterClient | None") -> FixCheck:
    actions = _own_actions(finding.advice)
    ref = finding.caused_by or diagnosis.ref
    if any(isinstance(action, Patch) and action.revision for action in actions):
        actions = tuple(filter(is_complete, actions))  # The rollback stands in for a value that only a person knows.
    if reason := next(filter(None, (_why_not(evidence, action) for action in actions)), ""):
        return FixCheck(skipped=reason)
    live = _dry_run(cluster, actions) if cluster is not None else FixCheck()
    if live.objection:
        return live
    from quorate.diagnose.advice.trial import simulate  # it loads the simulator

    obj = evidence.get(ref.resource, ref.namespace, ref.name)
    copy = simulate(Case(evidence, obj), finding, actions) if obj else FixCheck(skipped=f"{ref.argument} was not read")
    if live.passed and copy.is_refused:  # The cluster knows better than its copy.
        return live
    passed = live.passed if live.passed and copy.passed == (FixCheck.ACCEPTED,) else (*live.passed, *copy.passed)
    untried = "only the rollback was tried" * (len(actions) < len(_own_actions(finding.advice)))
    return replace(copy, passed=passed, skipped="; ".join(filter(None, (untried, live.skipped, copy.skipped))))


def _why_not(evidence: Evidence, action: Action) -> str:
    """Say why a step cannot be tried; "" if it can."""
    if not is_complete(action):
        return "a command needs a value from you"
    if isinstance(action, Manual):
        return "a step is done by hand"
    if evidence.text:
        return "a pasted text does not show whole objects"
    ref = action.ref
    if by_resource(ref.resource) is None:
        return f"{ref.argument} is a custom resource"
    is_known = isinstance(action, Create) or evidence.get(ref.resource, ref.namespace, ref.name)
    return "" if is_known else f"{ref.argument} was not read"


def _dry_run(cluster: "ClusterClient", actions: Sequence[Action]) -> FixCheck:
    """Send the patches and new objects with dryRun=All. A deletion has that in its body, which a proxy may drop: it is never sent."""
    from quorate.sources.cluster.connection import RequestError
    from quorate.sources.cluster.writer import live_writer

    sent = 0
    for number, action in enumerate(actions):
        if not isinstance(action, Patch | Create) or action.recreate:
            continue
        if isinstance(action, Patch) and (action.subresource or action.type == "text"):
            continue
        try:
            live_writer(cluster).send(action, "", "", dry_run=True)
        except RequestError as error:
            if error.code == FORBIDDEN and " cannot " in error.message and "User " in error.message:
                return FixCheck(skipped=f"you may not change {action.ref.argument}, so there was no dry run")
            # A later step may need an earlier one, which a dry run has not stored.
            if number == 0 and (error.code in (FORBIDDEN, INVALID) or "denied the request" in error.message):
                return FixCheck(objection=f"in a dry run {error.message}", is_refused=True)
            return FixCheck(skipped=f"the dry run for {action.ref.argument} has decided nothing: {error.message}")
        sent += 1
    part = f"{sent} of {len(actions)} steps " * (sent < len(actions))
    return FixCheck(passed=(f"{part}accepted by a server-side dry run",) if sent else ())
