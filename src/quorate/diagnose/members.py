"""What the members of a diagnosed workload have said about themselves."""

from collections.abc import Iterable

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.logs.problems import LoggedProblem, logged_problems
from quorate.diagnose.logs.trouble import lasting_errors, slowdown_of
from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.indexer import key_of
from quorate.model.fix import ObjectRef
from quorate.model.gate import LATE
from quorate.model.pod_owner import owner_of
from quorate.model.pod_state import PodState
from quorate.model.status.calls import status_section
from quorate.model.status.fallbacks import SOURCES
from quorate.model.status.group import GroupStatus, Problem
from quorate.model.status.health import Health, health_of, health_of_missing, stopped_monitors
from quorate.model.status.missing_workloads import MissingWorkload, missing_workloads
from quorate.model.storage.copies import primaries_among
from quorate.model.wording import join_words, plural
from quorate.model.workload import Workload

NOT_ASKED = "the members were not asked"


@per_case
def health_of_case(case: Case) -> Health | None:
    """Return the health of its application; None if it has no pods, or they are not stateful."""
    if missing := _missing_workload(case):
        return health_of_missing(missing)
    if not case.has_pods or case.application is None:
        return None
    return health_of(case.evidence, case.application, standbys=[pod.name for pod in case.in_stage("standby")])


def _missing_workload(case: Case) -> MissingWorkload | None:
    if case.kind != "Pod" or case.application is not None:
        return None
    owner = owner_of(case.obj)
    return missing_workloads(case.evidence, case.namespace).get(ObjectRef(owner.kind, case.namespace, owner.name))


@per_case
def group_of(case: Case) -> GroupStatus | None:
    """Return the status of its application; None if no member was asked."""
    health = health_of_case(case) if case.evidence.answers else None
    if health is None or (group := health.group) is None:
        return None
    return group if any(m.pod and (m.state or m.answer.outcome != "not-asked") for m in group.members) else None


def problems_of(case: Case) -> list[Problem]:
    """Return the problems of its group; for a pod, without those that are only about others."""
    if (group := group_of(case)) is None:
        return []
    problems = (*group.problems, *stopped_monitors(case.evidence, group.application))
    return [p for p in problems if case.kind != "Pod" or not p.pods or case.name in p.pods]


def may_be_only_late(case: Case, group: GroupStatus) -> bool:
    """Whether a busy node can explain all problems of a group: no second query was sent, and no log shows trouble."""
    if case.kind == "Pod" or any(problem.id != "member-unresponsive" for problem in group.problems):
        return False
    for member in (m for m in group.members if m.answer.outcome == "timeout"):
        has_log = member.pod and case.evidence.log(member.pod, member.pod["spec"]["containers"][0]["name"])
        if member.answer.retried or member.answer.source == "simulation" or not has_log:
            return False
    callers = [case.other(caller) for service in case.services for caller, _ in case.callers_of(service)]
    return not any(
        c.unhealthy_pods or logged_problems(c) or lasting_errors(c) or slowdown_of(c) for c in (case, *callers)
    )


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
    if (missing := _missing_workload(case)) and missing.doubt:
        return f"{NOT_ASKED}; {missing.doubt}"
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


def members_of(case: Case) -> list[Obj]:
    """Return the pods of its whole application: a primary and its replicas may be separate workloads."""
    return list(case.application.pods.values()) if case.application else [pod.pod for pod in case.pods]


def roles_of(case: Case) -> dict[str, bool]:
    """Return for each member whose role is known whether it is a primary: by its own answer, or else by its labels."""
    return primaries_among(members_of(case), group_of(case))


def leaders_last(case: Case, pods: Iterable[PodState]) -> list[PodState]:
    """Return the pods in their order, but the known leaders last. A member's own answer overrides labels and locks."""
    leads = dict.fromkeys(case.application.leaders if case.application else (), True) | roles_of(case)
    return sorted(pods, key=lambda pod: leads.get(pod.name, False))


def replacement_order(case: Case, pods: Iterable[PodState]) -> list[PodState]:
    """Return the pods that are not ready first, then the others by descending ordinal, and the leaders last."""
    descending = sorted(pods, key=lambda pod: -pod.ordinal)
    return sorted(leaders_last(case, descending), key=lambda pod: pod.is_healthy)


def cannot_be_asked(case: Case) -> bool:
    """Whether its members are known to give no answers: their software has no queries, or all queries have failed."""
    if case.application is None:
        return False
    if not status_section(case.application.software).queries:
        return True
    answers = (answer for pod in members_of(case) for answer in case.evidence.answers.get(key_of(pod), ()))
    outcomes = {answer.outcome for answer in answers} - {"not-asked", "not-running"}
    return bool(outcomes) and outcomes.isdisjoint(("answered", *LATE))


def is_refuted(problem: LoggedProblem) -> bool:
    """Whether the members that logged it have answered since, and nothing is wrong with them: then it is history, or about another."""
    group = group_of(problem.case)
    if group is None or problem.first.stage != "ready":
        return False
    well = {m.name for m in group.members if m.state and m.in_sync and not m.is_partly_known}
    return well.issuperset(pod.name for pod in problem.pods)
