"""The data is laid out for a number of members, drives or tokens that cannot change, and the software was given another one."""

from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.diagnose.connections.correction import set_value
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import advice_of, assess, logged, state_of_pods
from quorate.model.fix import Delete, Fix, Patch, Step, scale

ID = "layout-fixed"
TITLE = "Its data is laid out for another number"
NEEDS = ("pods", "configmaps", "events")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "logged-error",
    "bootstrap-deadlock",
    "unhealthy-surge",
)

RISK = "the data is whole: delete neither volumes nor what the software notes on them about its layout"


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "fixed-layout")
    if problem is None:
        return None
    given, stored = problem.named("value"), problem.named("expected")
    assessment, advice = assess(case, problem), advice_of(problem, f"Go back to {stored}", risk=RISK)
    objects = [case.label, *problem.labels]
    what = f"its data is laid out for {stored}, and it is given {given}"
    holders = sorted({s.holder for s in settings_of(case.evidence, case.obj) if _row(case, case.desired) in s.value})
    former = _former_replicas(case, given, stored) if holders else 0
    if former:
        what = f"{case.label} was scaled from {former} to {case.desired}, and its data stays laid out for {former}"
        advice = _scale_back(case, former, holders, advice)
        for event in case.events_of(case.obj, "SuccessfulCreate")[-1:]:
            assessment.supports(0.3, event.message, f"event on {case.label}", event.last)
    else:
        found = [s for s in settings_of(case.evidence, case.obj) if s.value == given]
        if len(found) == 1:
            what += f" by {found[0].place} of {found[0].holder}"
            advice = replace(set_value(case, found[0], stored), risk=RISK)
            objects.insert(0, found[0].holder)
    sentence = f"{state_of_pods(problem)}: {what}: {problem.message.text}"
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _former_replicas(case: Case, given: str, stored: str) -> int:
    """Return how many members the layout is for, each with as many drives as now; 0 if the replicas do not explain the numbers."""
    if case.kind != "StatefulSet" or not case.desired or not (given.isdecimal() and stored.isdecimal()):
        return 0
    each, rest = divmod(int(given), case.desired)
    former, left = divmod(int(stored), each) if each and not rest else (0, 0)
    return former if not left and former != case.desired else 0


def _row(case: Case, members: int) -> str:
    """Return how arguments name so many members: {0...3}."""
    return f"{{{case.start}...{case.start + members - 1}}}"


def _scale_back(case: Case, former: int, holders: list[str], advice: Fix) -> Fix:
    """Add the commands. The row of members in its settings has to fit the replicas."""
    row, right = _row(case, case.desired), _row(case, former)
    # Each member waits for the others, and a rolling update for the first that it replaces.
    pods = [p.name for p in case.unhealthy_pods if p.ordinal < case.start + former]
    commands: tuple[Step, ...] = (
        scale(case.ref, former),
        *(Patch(case.ref_to(*holder.split("/", 1)), (row, right), "text") for holder in holders),
        *(Delete(case.ref_to("Pod", pod)) for pod in pods),
    )
    summary = f"Scale it back to {former}, also in {' and '.join(holders)} ({right}). {advice.title}"
    return Fix(summary, commands, advice.risk or RISK)
