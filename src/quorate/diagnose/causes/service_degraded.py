"""Alerts or metrics show that a workload is slow, fails or loses packets, and nothing else shows why."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.troubled import DEGRADED, signs_about, troubled_callers, troubled_server
from quorate.diagnose.workload import ROLLED_OUT
from quorate.model.command import kubectl, logs
from quorate.model.fix import Fix

ID = "service-degraded"
TITLE = "It is slow, fails or loses packets"
TELLS_WHY = False
NEEDS = ("services", "pods")


def detect(case: Case) -> Hypothesis | None:
    """Name the workload. If a server that it calls has trouble as well, the diagnosis looks there: the deepest is the suspect."""
    signs = [s for s in signs_about(case) if s.kind in DEGRADED] if case.template else []
    if not signs:
        return None
    assessment = Assessment()
    for sign in {s.text: s for s in signs}.values():
        assessment.supports(0.75, sign.text, "metrics", sign.since)
    server = troubled_server(case)
    callers = troubled_callers(case)
    if callers and server is None:
        assessment.supports(
            0.5, f"its callers have trouble as well ({', '.join(callers[:3])}), and no server that it calls has"
        )
    recent = logs(case.resource, case.namespace, all_containers=True, since="1h", tail=100)
    advice = Fix(
        "Compare its log with the time at which it began",
        (recent, kubectl("rollout", "history", case.resource, n=case.namespace))
        if case.kind in ROLLED_OUT
        else (recent,),
    )
    return assessment.finding(
        ID, TITLE, f"{case.label}: {signs[0].text}", objects=[case.label], advice=advice, suspect=server
    )
