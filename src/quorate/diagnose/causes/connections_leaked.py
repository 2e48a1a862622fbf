"""An application takes connections from its pool and does not give them back, until none is left."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, log_command, logged
from quorate.diagnose.stack_frames import own_frame
from quorate.diagnose.workload import ROLLED_OUT
from quorate.model.fix import Fix, restart
from quorate.model.logs.messages import log_of, messages_of

ID = "connections-leaked"
TITLE = "It does not give back its connections"
NEEDS = ("pods",)
EXPLAINS = (
    "logged-error",
    "requests-fail",
    "service-degraded",
    "not-ready",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "connections-exhausted",
)


def detect(case: Case) -> Hypothesis | None:
    """The pool is empty, and its guard has seen who keeps the connections: however long ago, they are still gone."""
    problem = logged(case, "pool-empty", "too-many-connections")
    if problem is None:
        return None
    found = messages_of(case.evidence, problem.first.pod, problem.container)
    leak = next((m for m in found if m.kind == "leak"), None)
    if leak is None:
        return None
    assessment = assess(case, problem)
    assessment.supports(0.6, f"its log says {leak.count} times: {leak.text[:200]}", problem.where, leak.at)
    place = own_frame(log_of(case.evidence, problem.first.pod, problem.container), leak.text)
    if place:
        assessment.supports(0.4, f"the stack trace leads to {place}", problem.where)
    advice = Fix(
        f"Close the connections {f'in {place}' if place else 'where the stack trace of the leak says'}, whatever happens there. Until then a restart "
        "gives them back; a larger pool only delays it",
        (restart(case.ref),) if case.kind in ROLLED_OUT else (log_command(case, problem),),
    )
    sentence = f"{case.label} has no connection left in its pool, because {place or 'it'} does not give them back"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, *problem.labels], advice=advice)
