"""A service outside of the cluster fails or does not answer, and an application that needs it fails with it."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import is_outside
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, log_command, logged_problems
from quorate.model.fix import Fix

ID = "outside-service-fails"
TITLE = "A service outside of the cluster fails"
NEEDS = ("pods", "services")
EXPLAINS = ("logged-error", "requests-fail", "service-degraded", "not-ready", "readiness-probe-wrong")


def detect(case: Case) -> Hypothesis | None:
    outside = [
        p
        for p in logged_problems(case)
        if p.message.kind in ("server-error", "refused")
        and not p.message.phrase.meaning  # it says more exactly what that means
        and is_outside(case.evidence, p.named("host"), case.namespace)
    ]
    problem = min(outside, key=lambda p: (not p.decides, p.message.kind != "server-error"), default=None)
    if problem is None or any(
        p.decides for p in logged_problems(case) if p.message.kind not in ("server-error", "refused")
    ):
        return None
    hosts, status = list(dict.fromkeys(p.named("host") for p in outside)), problem.named("status")
    assessment = assess(case, problem)
    if status:
        assessment.supports(0.4, f"{hosts[0]} has answered, with status {status}: it can be reached", problem.where)
    elif len(hosts) > 1:
        assessment.contradicts(0.3, f"{', '.join(hosts[1:4])} cannot be reached either")
    what = f"answers with status {status}" if status else "does not answer"
    if status == "429":
        what, summary = (
            "refuses further requests for a while (429)",
            "Ask it less often, or let its owner raise the limit",
        )
    elif status == "402":
        summary = "Look at the bill and the quota of the account there"
    elif status:
        summary = f"Look at the status page of {hosts[0]}, or ask its owner. Until it is back, queue what it is needed for, or use another"
    else:
        summary = f"Look whether {hosts[0]} answers elsewhere. If it does, look at the way out of the cluster: proxy, firewall, NAT gateway"
    return assessment.finding(
        ID,
        TITLE,
        f"{hosts[0]}, outside of the cluster, {what}, and {case.label} needs it",
        objects=[case.label, *problem.labels],
        advice=Fix(f"{summary}. {case.name} itself needs no change", (log_command(case, problem),)),
    )
