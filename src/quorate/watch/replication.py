"""Follows a replicated group over time: what its members have answered, and which of its problems last.

One answer proves little, as a failover shows no leader for a moment, or two. So a problem counts once it is seen again after
CONFIRM. From then on it ends only when members say so, never because they have stopped answering.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.objects import name_of
from quorate.kube.pod import container_statuses, is_ready, sidecar_statuses
from quorate.model.application import Application
from quorate.model.command import KubeconfigOptions, quorate
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.model.status.answers import Answer, Answers
from quorate.model.status.fallbacks import SOURCES
from quorate.model.status.group import TITLES, GroupStatus, MemberStatus, Problem, ProblemId
from quorate.model.status.health import lacks_members
from quorate.model.wording import join_words
from quorate.monitoring.group_metrics import GroupMeasurement
from quorate.sources.members import seconds_behind
from quorate.watch.state import MemberRole, Replication

CONFIRM = MINUTE
"""Longer than an automatic failover takes with the default settings of the software in the catalogue."""
SPLIT, REFUSED, STOPPED, UNKNOWN = (
    "QuorateSplitBrain",
    "QuorateWritesRefused",
    "QuorateReplicationStopped",
    "QuorateStatusUnknown",
)
PROBLEMS: Mapping[str, tuple[ProblemId, ...]] = {
    SPLIT: ("split-brain", "cluster-ids-differ"),
    STOPPED: ("replication-stopped", "replica-stalled"),
    REFUSED: (
        *("no-quorum", "no-leader", "sealed", "not-initialized", "quota-full"),
        *("waiting-for-standby", "writes-refused", "partitioned"),
    ),
}
"""The problems of each alert. A group that accepts no writes without a problem is read-only by design, like a standby cluster."""


@dataclass(frozen=True, slots=True)
class Poll:
    """The answers of an application's pods at one time.

    is_queried   whether its members are queried. If not, only other sources can answer, and to know nothing is no problem
    durations    by pod, in seconds
    """

    application: Application
    answers: Answers
    is_queried: bool = True
    durations: Mapping[str, float] = field(default_factory=dict)


def incarnation(pod: Obj) -> tuple[object, ...]:
    """Return what changes when a pod is replaced, or one of its containers starts or ends."""
    statuses = (*container_statuses(pod), *sidecar_statuses(pod))
    return pod["metadata"].get("uid"), *((s.get("restartCount"), *(s.get("state") or ())) for s in statuses)


def is_suspect(status: GroupStatus) -> bool:
    """Whether it has a problem that raises an alert if it lasts."""
    return any(problem.id in ids for problem in status.problems for ids in PROBLEMS.values())


def writable(status: GroupStatus) -> bool | None:
    """A member that does not answer might lead, but not if one reports a lost quorum, or if most of them have no leader.

    One replica without a link proves nothing: on a busy node the others may only be slow.
    """
    if status.writable is not None or status.leaders:
        return status.writable
    has_no_quorum = any("no-quorum" in member.state.symptoms for member in status.members if member.state)
    are_most_known = 2 * sum(member.is_unknown for member in status.members) < len(status.members)
    is_leaderless = any(problem.id in ("no-quorum", "no-leader") for problem in status.problems)
    return False if has_no_quorum or (are_most_known and is_leaderless) else None


Knowledge = Mapping[str, int]
"""Pod -> how well its state is known."""
NOTHING, HEARSAY, PARTLY, FULLY = range(4)


def _knowledge(status: GroupStatus) -> Knowledge:
    def level(member: MemberStatus) -> int:
        if member.state is None:
            return FULLY if member.is_down else NOTHING
        if member.answer.source not in ("members", "simulation"):
            return HEARSAY if member.answer.outcome == "answered" else NOTHING  # a role alone shows no problem
        return PARTLY if member.is_partly_known else FULLY

    return {member.name: level(member) for member in status.members}


def _would_show(now: Knowledge, then: Knowledge) -> bool:
    """Whether a problem that was seen then would be seen now."""
    return all(level >= then.get(pod, FULLY) for pod, level in now.items())


@dataclass(frozen=True, slots=True)
class _Streak:
    """A condition from the `first` to the `last` poll that has shown it. `is_held`: the newest poll could not tell."""

    title: str
    text: str
    first: Instant
    last: Instant
    knowledge: Knowledge
    is_held: bool = False

    @property
    def is_confirmed(self) -> bool:
        return self.last - self.first >= CONFIRM

    @property
    def summary(self) -> str:
        return f"{self.text} (when last seen; the members cannot confirm it now)" if self.is_held else self.text


class GroupTracker:
    """Give it each poll with `take`, and call `update` before reading it.

    is_first   whether its workload stands for the group. Only that one has the alerts and outages, so that one incident pages once
    """

    def __init__(self, poll: Poll, is_first: bool = True) -> None:
        self.take(poll, is_first)
        self.status = GroupStatus(poll.application, {})
        self.was_writable = False
        self._answers: Answers = {}
        self._streaks: dict[tuple[str, str], _Streak] = {}
        """By alert and pod; "" for the whole group."""
        self._seen_with: dict[ProblemId, Knowledge] = {}
        self._leaders: dict[str, str] = {}
        self._leader_changes = Counter({False: 0, True: 0})
        self._lacks: dict[str, tuple[int, Instant]] = {}
        """By replica: a position of the leader that it has not reached, and when the leader had it."""
        self._behind: dict[str, float] = {}
        self._ready: set[str] = set()

    def take(self, poll: Poll, is_first: bool = True) -> None:
        self._poll, self.is_first, self._is_new = poll, is_first, True

    def update(self, pod_named: Callable[[str], Obj | None], now: Instant, *, must_serve: bool, planned: bool) -> None:
        """`pod_named` returns a pod as it is now. `must_serve`: it has started, and enough of its pods are ready."""
        answers, self._ready = dict(self._poll.answers), set()
        for polled in self._poll.application.pods.values():
            key, pod = (self._poll.application.namespace, name_of(polled)), pod_named(name_of(polled))
            if pod is None:
                answers[key] = (Answer("not-running", detail="no pod"),)
            elif incarnation(pod) != incarnation(polled):
                answers[key] = (Answer("not-asked", detail="it has restarted since"),)
            self._ready |= {key[1]} if pod is not None and is_ready(pod) else set()
        if self._is_new or answers != self._answers:
            self._answers, self.status = answers, GroupStatus(self._poll.application, answers)
        if self._is_new:
            self._is_new = False
            self.was_writable |= self.status.writable is True
            self._follow_conditions(now)
            self._follow_leaders(planned)
            self._follow_lag(now)
        if not must_serve:  # Its readiness shows the outage, and has alerts of its own.
            self._streaks.pop((REFUSED, ""), None)

    # -- what lasts

    def _follow_conditions(self, now: Instant) -> None:
        knowledge, before, self._streaks = _knowledge(self.status), self._streaks, {}
        for key, title, text in self._conditions():
            self._streaks.setdefault(
                key, _Streak(title, text, before[key].first if key in before else now, now, knowledge)
            )
        for key, streak in before.items():
            is_open = (
                writable(self.status) is None if key[0] == REFUSED else not _would_show(knowledge, streak.knowledge)
            )
            if key not in self._streaks and key[0] != UNKNOWN and streak.is_confirmed and is_open:
                self._streaks[key] = replace(streak, is_held=True)
        self._seen_with = {} if _would_show(knowledge, {}) else self._seen_with
        self._seen_with |= {problem.id: knowledge for problem in self.status.problems}

    def _conditions(self) -> Iterator[tuple[tuple[str, str], str, str]]:
        """Yield ((alert, pod), title, text), the most serious first."""
        status = self.status
        for problem in status.problems:
            texts = TITLES[problem.id], problem.text
            if problem.id in PROBLEMS[SPLIT]:
                yield (SPLIT, ""), *texts
            elif problem.id in PROBLEMS[STOPPED]:
                yield from (((STOPPED, pod), *texts) for pod in problem.pods)
            elif writable(status) is False and (problem.id in PROBLEMS[REFUSED] or not status.sources):
                yield (REFUSED, ""), *texts
        for member in status.members if self._poll.is_queried else ():
            if member.name in self._ready and (reason := _failure(member)):
                yield (UNKNOWN, member.name), "status unknown", f"{member.name} {reason}"

    def _follow_leaders(self, planned: bool) -> None:
        leaders = [(member.state.shard, member.name) for member in self.status.leaders if member.state]
        shards = Counter(shard for shard, _ in leaders)
        known = {shard: name for shard, name in leaders if shards[shard] == 1} if self.status.is_replicated else {}
        self._leader_changes[planned] += sum(self._leaders.get(shard, name) != name for shard, name in known.items())
        # Members choose the names of shards, so only as many are kept as there can be.
        kept = [*known.items(), *(one for one in self._leaders.items() if one[0] not in known)]
        self._leaders = dict(kept[: len(self.status.members)])

    def _follow_lag(self, now: Instant) -> None:
        before, self._lacks, self._behind = self._lacks, {}, {}
        for member in self.status.members:
            if (seconds := seconds_behind(member)) is None:
                continue
            leader = member.leader.position if member.leader else None
            if member.is_behind and leader is not None and member.position is not None:
                position, since = before.get(member.name, (0, now))
                if not member.position < position <= leader:
                    position, since = leader, now
                self._lacks[member.name], seconds = (position, since), max(seconds, (now - since) / SECOND)
            self._behind[member.name] = seconds

    def _confirmed(self) -> list[tuple[str, _Streak]]:
        return [(alert, streak) for (alert, _), streak in self._streaks.items() if streak.is_confirmed]

    def conditions(self) -> list[tuple[str, Instant, str]]:
        """Return (alert, since when its condition holds, summary). As in its rule, refused writes count once confirmed."""
        confirmed = self._confirmed() if self.is_first else ()
        return [(alert, streak.first + CONFIRM * (alert == REFUSED), streak.summary) for alert, streak in confirmed]

    @property
    def evidence(self) -> Answers:
        """The answers for a diagnosis: none until they show a problem that lasts."""
        lasting = (streak for alert, streak in self._confirmed() if alert != UNKNOWN and not streak.is_held)
        return self._answers if any(lasting) and self.is_first else {}

    @property
    def _outages(self) -> list[_Streak]:
        return [streak for alert, streak in self._confirmed() if alert in (SPLIT, REFUSED)]

    @property
    def down_since(self) -> Instant | None:
        """Since when it is split or refuses writes."""
        return min((streak.first for streak in self._outages if self.is_first), default=None)

    # -- what is shown

    @property
    def is_shown(self) -> bool:
        return self._poll.is_queried or bool(self.status.sources or self._streaks)

    @property
    def lacks_members(self) -> bool:
        """Whether too few members serve, by their last answers and the present readiness of their pods."""
        return lacks_members(self.status, {member.name for member in self.status.members} - self._ready)

    @property
    def doubts(self) -> tuple[str, ...]:
        """Why answers that are due are missing, such as that the last ones are too old."""
        is_overdue = any(member.answer.outcome == "not-asked" for member in self.status.members)
        return self.status.unknowns if self._poll.is_queried and is_overdue else ()

    def _problems(self) -> list[tuple[str, str]]:
        """Return (title, text). That a pod which is not ready does not answer is no news."""
        held = [(streak.title, streak.summary) for streak in self._streaks.values() if streak.is_held]
        found = [(TITLES[p.id], p.text) for p in self.status.problems if not self._is_no_news(p)]
        return [*dict.fromkeys((*held, *found))]

    def _is_no_news(self, problem: Problem) -> bool:
        return problem.id in ("member-down", "member-unresponsive") and self._ready.isdisjoint(problem.pods)

    def replication(self) -> Replication:
        status = self.status
        return Replication(
            status.sources,
            join_words([SOURCES[source] for source in status.sources]) if status.sources else "",
            status.unit,
            writable(status),
            status.can_lose,
            tuple(text for _, text in self._problems()),
            status.unknowns if self._poll.is_queried else (),
            next((streak.title for streak in self._outages if self.is_first), ""),
        )

    def roles(self) -> dict[str, MemberRole]:
        return {
            m.name: MemberRole(m.state.role, m.state.leads, m.lag, m.in_sync) if m.state else MemberRole()
            for m in self.status.members
        }

    def finding(self, subject: ObjectRef, context: str) -> Finding | None:
        """Return its worst problem. Which member has the right data is for a person to decide, so the commands only read."""
        if not (problems := self._problems()):
            return None
        (title, text), others = problems[0], tuple(text for _, text in problems[1:])
        name = subject.label.lower() if subject.resource else f"pod/{self.status.members[0].name}"
        commands = (quorate(verb, name, n=subject.namespace) for verb in ("status", "diagnose"))
        return Finding(
            check=next(id for id in TITLES if TITLES[id] == title),
            subject=subject,
            title=title,
            message=text,
            since=min((s.first for (alert, _), s in self._streaks.items() if alert != UNKNOWN), default=None),
            related=others,
            fix=Fix("", tuple(command.for_cluster(KubeconfigOptions(context)) for command in commands)),
        )

    def measurement(self) -> GroupMeasurement:
        status, knowledge = self.status, _knowledge(self.status)
        absent = (id for id in TITLES if _would_show(knowledge, self._seen_with.get(id, {})))
        is_unsure = writable(status) is None or any(streak.is_held for streak in self._outages)
        is_down = any(not streak.is_held for streak in self._outages)
        return GroupMeasurement(
            status,
            self._poll.is_queried,
            writable(status),
            False if is_down else None if is_unsure else True,
            {**dict.fromkeys(absent, False), **{problem.id: True for problem in status.problems}},
            dict(self._leader_changes),
            {m.name: self._behind[m.name] for m in status.members if m.name in self._behind and m.lag is not None},
            self._poll.durations,
        )


def _failure(member: MemberStatus) -> str:
    """Return why its state is not fully known; "" if it is."""
    if member.answer.outcome != "answered" and not member.is_down:
        return member.answer.failure
    unseen = (*member.answer.gaps, member.state.unknown) if member.state else ()
    return f"answered in part: {unseen[0]}" if member.is_partly_known else ""
