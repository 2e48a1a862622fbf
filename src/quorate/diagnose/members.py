"""What the members of a diagnosed workload have said about themselves."""

from quorate.diagnose.case import Case, per_case
from quorate.kube.budgets import is_healthy
from quorate.model.status.calls import status_section
from quorate.model.status.fallbacks import SOURCES
from quorate.model.status.group import GroupStatus, Problem
from quorate.model.wording import join_words, plural
from quorate.model.workload import Workload

NOT_ASKED = "the members were not asked"


@per_case
def group_of(case: Case) -> GroupStatus | None:
    """Return the status of its application; None if no member was asked."""
    if not case.evidence.answers or case.application is None:
        return None
    group = GroupStatus(case.application, case.evidence.answers)
    return group if any(m.pod and (m.state or m.answer.outcome != "not-asked") for m in group.members) else None


def problems_of(case: Case) -> list[Problem]:
    """Return the problems of its group; for a pod, without those that are only about others."""
    problems = group.problems if (group := group_of(case)) else ()
    return [p for p in problems if case.kind != "Pod" or not p.pods or case.name in p.pods]


def members_away(case: Case) -> dict[str, Workload]:
    """Return the members that Kubernetes itself shows as down or starting, each with its workload.

    One that answers and has been unready for long is not among them: its answer may be the reason for that.
    """
    group = group_of(case)
    late = {pod.name for pod in case.unhealthy_pods if pod.stage == "unready" and case.is_late(pod)}
    late |= {pod.name for pod in case.in_stage("standby")}
    unhealthy = {pod.name for pod in case.unhealthy_pods}
    return {
        member.name: member.member.workload
        for member in (group.members if group else ())
        if member.pod is None or not is_healthy(member.pod) or member.name in unhealthy
        if not (member.name in late and (member.answer.outcome in ("answered", "timeout")))
    }


def coverage_of(case: Case) -> str:
    """Return whether its members were asked, and what is not known of them; "" if its software has no queries."""
    if (group := group_of(case)) is None:
        application = case.application if case.has_pods and case.desired else None
        return NOT_ASKED if application and status_section(application.software).queries else ""
    answered = sum(
        m.answer.outcome == "answered" and m.answer.source in ("members", "simulation") for m in group.members
    )
    kind = "simulated member" if "simulation" in group.sources else "member"
    others = [SOURCES[source] for source in group.sources if source not in ("members", "simulation")]
    counted = f"{answered} of {plural(len(group.members), kind)} answered"
    return "; ".join((counted, *group.unknowns, *([f"according to {join_words(others)}"] if others else ())))
