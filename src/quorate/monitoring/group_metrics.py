"""The metrics of replicated groups, from the answers of their members. What is unknown has no series."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from quorate.model.status.group import GroupStatus, MemberStatus, ProblemId
from quorate.monitoring.family import Labels, Sample
from quorate.monitoring.metrics import family_text

FAMILIES = {
    "quorate_group_info": "1 for each group, with its software. The label exec says whether its members are queried.",
    "quorate_group_writable": "Whether the group accepts writes.",
    "quorate_group_available": "0 once the group has been split or has refused writes for a minute.",
    "quorate_group_failure_tolerance": "How many more members the group can lose and still accept writes.",
    "quorate_group_problem": "Whether the group has a problem.",
    "quorate_group_leader_changes_total": "Changes of the leader that were seen, during a planned change or not.",
    "quorate_member_role": "1 for the role of a member, and where it is known from.",
    "quorate_member_leader": "Whether the member considers itself the leader.",
    "quorate_member_writable": "Whether the member accepts writes.",
    "quorate_member_in_sync": "Whether the member has joined its group and has caught up.",
    "quorate_member_problem": "1 for each problem that is about this member.",
    "quorate_member_lag_seconds": "A lower bound on the age of the oldest write that a replica lacks.",
    "quorate_member_query_outcome": "1 for the outcome of the last query. It is partial if a part of it has failed.",
    "quorate_member_query_duration_seconds": "The duration of the slowest request of the last query.",
}
LAG = "The position of the leader minus that of a replica."
"""The help text of quorate_member_lag_UNIT. Each software has its own unit, and units must not share a metric."""
ROLES = frozenset(
    {
        *("leader", "primary", "master", "source", "active", "controller"),
        *("follower", "replica", "secondary", "standby", "sync standby", "standby leader"),
        *("candidate", "learner", "observer", "arbiter", "broker", "member", "standalone"),
    }
)
"""Any other is "other": a role is a member's text, and each value of a label makes a series."""


@dataclass(frozen=True, slots=True)
class GroupMeasurement:
    """A group's status, and what only its history shows.

    problems         whether it has each of them; those that are unknown are left out
    leader_changes   by whether a planned change was in progress
    seconds_behind   by pod, like `durations`, which are in seconds
    """

    status: GroupStatus
    is_queried: bool = True
    writable: bool | None = None
    available: bool | None = None
    problems: Mapping[ProblemId, bool] = field(default_factory=dict)
    leader_changes: Mapping[bool, int] = field(default_factory=dict)
    seconds_behind: Mapping[str, float] = field(default_factory=dict)
    durations: Mapping[str, float] = field(default_factory=dict)


Value = tuple[str, Labels, float | None]
"""(the end of a family's name, further labels, the value or None if it is unknown)."""


def group_samples(group: GroupMeasurement) -> Iterator[tuple[str, Sample]]:
    """Yield (family, sample). A group has the name of its first workload, as `statefulset` too if that is one."""
    first = group.status.application.workloads[0]
    stateful_set = (("statefulset", first.name),) if first.is_stateful_set else ()
    identity = (("namespace", first.namespace), *stateful_set, ("workload", first.name))
    parts = [("group", identity, _of_group(group))]
    parts += [("member", (*identity, ("pod", m.name)), _of_member(group, m)) for m in group.status.members]
    for kind, common, values in parts:
        for name, labels, value in values:
            if value is not None:
                number = round(value, 3) if isinstance(value, float) else int(value)
                yield f"quorate_{kind}_{name}", ((*common, *labels), number)


def group_metrics(groups: Iterable[GroupMeasurement]) -> bytes:
    """Return Prometheus' text format."""
    samples: dict[str, list[Sample]] = defaultdict(list)
    for group in groups:
        for name, sample in group_samples(group):
            samples[name].append(sample)
    return b"".join(family_text(name, FAMILIES.get(name, LAG), samples[name]) for name in sorted(samples))


def _of_group(group: GroupMeasurement) -> Iterator[Value]:
    yield "info", (("software", group.status.application.software.id), ("exec", str(group.is_queried).lower())), 1
    yield "writable", (), group.writable
    yield "available", (), group.available
    yield "failure_tolerance", (), group.status.can_lose
    for id, is_present in group.problems.items():
        yield "problem", (("problem", id),), is_present
    for is_planned, count in group.leader_changes.items():
        yield "leader_changes_total", (("planned", str(is_planned).lower()),), count


def _of_member(group: GroupMeasurement, member: MemberStatus) -> Iterator[Value]:
    if state := member.state:
        role = state.role.lower() if state.role.lower() in ROLES else "other"
        yield "role", (("role", role), ("source", member.answer.source)), 1
        yield "leader", (), state.leads
    yield "writable", (), member.writable
    yield "in_sync", (), member.in_sync
    for id in dict.fromkeys(problem.id for problem in group.status.problems if member.name in problem.pods):
        yield "problem", (("problem", id),), 1
    if (unit := re.sub(r"[^a-z]+", "_", group.status.unit.lower())) not in ("", "seconds"):
        yield f"lag_{unit}", (), member.lag
    yield "lag_seconds", (), group.seconds_behind.get(member.name)
    if group.is_queried:
        yield "query_outcome", (("outcome", "partial" if member.is_partly_known else member.answer.outcome),), 1
        yield "query_duration_seconds", (), group.durations.get(member.name)
