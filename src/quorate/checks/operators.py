"""The check of settings in an operator's custom resource. Its rules are in software/operators."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from quorate.checks.check import check
from quorate.checks.scope import Scope
from quorate.checks.trial import Trial, built_in_drill, consequence
from quorate.model.finding import Finding, Observed, Proof, Simulated
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.operators.fixes import with_fields
from quorate.model.operators.translation import Translation
from quorate.software.operator_entry import Mistake
from quorate.software.templates import Variables, render

OPERATOR_SETTING, RESTART = "operator-setting", "restart-all"


@check(
    OPERATOR_SETTING,
    "Harmful setting in an operator's custom resource",
    severity="error",
    reads="the custom resource and its related resources",
    proof="follows from the operator's source code, at the version in the finding. An error only if a drill shows the "
    "harm",
    fix="change the field in the custom resource",
    not_reported="operators that are not in the catalog",
    needs=(),
    only_manifests=True,
)
def operator_setting(scope: Scope) -> Iterator[Finding]:
    """The operator accepts the custom resource, but the result is probably not intended: storage that is lost with the
    pod, a cron schedule whose first field is seconds, or a PodDisruptionBudget that blocks every drain.
    """
    for translation in (t for t in scope.evidence.translations if t.ref.namespace == scope.namespace):
        yield from misconfigurations_in(translation)


def misconfigurations_in(translation: Translation) -> Iterator[Finding]:
    """Yield the findings about one resource, each with its place. Raises TemplateError."""
    for mistake in translation.operator.mistakes:
        yield from (_finding(translation, mistake, own) for own in mistake.instances(translation.variables))


def _finding(translation: Translation, mistake: Mistake, variables: Variables) -> Finding:
    texts = (mistake.field, mistake.message, mistake.why, mistake.fix, mistake.risk)
    field, message, why, title, risk = (str(render(text, variables)) for text in texts)
    old, operator = translation.written_in(mistake.written_in, variables), translation.operator
    new = with_fields(old, mistake.set, variables)
    observed = Observed(f"in the source code of {operator.name} {operator.version}")
    return Finding(
        check=OPERATOR_SETTING,
        place=old.source,
        subject=ObjectRef.of(old.obj),
        workload=translation.ref,
        field=field,
        severity=mistake.severity,
        message=message,
        evidence=(why,) if why else (),
        proof=observed,
        simulation=partial(_show_harm, mistake.drill, observed) if mistake.severity == "error" else None,
        fix=Fix(title, (replace(Patch.between(old.obj, new.obj), place=old.source),) if new != old else (), risk),
    )


def _show_harm(drill: str, observed: Observed, trial: Trial) -> Proof:
    """Only harm in a drill makes it an error. Restarting all members is always an outage, so there only data loss counts."""
    if not trial.workload:
        return observed
    outcome = trial.outcome(trial.objects, built_in_drill(drill or RESTART))
    if not outcome.lost_writes and not (drill and outcome.verdict == "fail"):
        return observed
    text = f"the drill {outcome.drill} {consequence(outcome, trial.application(trial.objects))}"
    return Simulated(text, outcome.drill, outcome.verdict, detail=outcome.reason, basis=outcome.basis)
