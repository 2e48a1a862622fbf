"""The availability of a workload: its outages, whether they were planned, and its error budget."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.pod import condition, is_ready
from quorate.model.events import created_at, instant
from quorate.model.replication import majority
from quorate.monitoring.slo.objective import Objective
from quorate.watch.groups import Group
from quorate.watch.state import ErrorBudget

# The outages of one workload, and what they leave of its error budget.


@dataclass(frozen=True, slots=True)
class Outage:
    """A period of downtime. A planned one spends error budget like any other, but does not page."""

    start: Instant
    end: Instant
    planned: bool = False


class Outages:
    """In order of time; they do not overlap."""

    def __init__(self, known: Iterable[Outage] = ()) -> None:
        self._all = sorted(known, key=lambda outage: outage.start)
        self.changed_from: Instant | None = None
        """Outages that start here or later have changed since this was last reset."""

    @property
    def last_end(self) -> Instant:
        return self._all[-1].end if self._all else 0

    @property
    def last(self) -> Outage | None:
        return self._all[-1] if self._all else None

    def since(self, start: Instant) -> list[Outage]:
        """Return those that start at this time or later."""
        first = len(self._all)
        while first and self._all[first - 1].start >= start:
            first -= 1
        return self._all[first:]

    def add(self, start: Instant, end: Instant, *, planned: bool) -> None:
        """Add what is not counted yet of this time."""
        start = max(start, self.last_end)
        if end <= start:
            return
        if self._all and (self._all[-1].end, self._all[-1].planned) == (start, planned):
            start = self._all.pop().start
        self._all.append(Outage(start, end, planned))
        self._mark(start)

    def cut(self, at: Instant) -> None:
        """Remove the downtime after this time: the end of an outage is reported late."""
        while self._all and self._all[-1].end > at:
            last = self._all.pop()
            self._mark(last.start)
            if last.start < at:
                self._all.append(replace(last, end=at))

    def forget(self, before: Instant) -> None:
        while self._all and self._all[0].end < before:
            del self._all[0]

    def within(self, window: Duration, now: Instant, *, planned: bool = True) -> Duration:
        """Return the downtime in the window that ends now; without `planned`, only the unplanned downtime."""
        total, begin = 0, now - window
        for outage in reversed(self._all):
            if outage.end <= begin:
                break
            if planned or not outage.planned:
                total += max(0, min(outage.end, now) - max(outage.start, begin))
        return total

    def burn_rate(self, objective: Objective, window: Duration, now: Instant, *, planned: bool = True) -> float:
        """Time that was not observed counts as available, so a short history cannot make a small outage look large."""
        return self.within(window, now, planned=planned) / window / objective.budget

    def budget(self, objective: Objective, now: Instant) -> ErrorBudget:
        outage, allowed = self.within(objective.period, now), round(objective.budget * objective.period)
        return ErrorBudget(
            objective.name,
            objective.target,
            objective.period,
            outage // SECOND * SECOND,
            allowed,
            round(1 - outage / allowed, 4),
            round(self.burn_rate(objective, HOUR, now), 1),
            round(self.burn_rate(objective, 6 * HOUR, now), 1),
        )

    def _mark(self, start: Instant) -> None:
        self.changed_from = start if self.changed_from is None else min(start, self.changed_from)


# Whether a workload is available, since when, and whether a planned change is in progress.

TIME_TO_START = 15 * MINUTE
"""The time that a workload gets to start or scale up, as in the rule quorate:members_wanted:min15m."""
PLANNED_FOR = 20 * MINUTE
"""How long a change counts as planned after its last progress. Replacing a node takes a quarter of an hour."""
LATE = 30 * SECOND
"""How long after the start of its outage a change may be reported."""


def ready_changed_at(obj: Obj) -> Instant | None:
    """Return when a pod or a node last became or ceased to be ready."""
    found = condition(obj, "Ready") or {}
    return instant(found.get("lastTransitionTime")) or created_at(obj)


def short_since(group: Group, needed: int) -> Instant | None:
    """Return since when fewer than `needed` members have been ready, at least; None if unknown."""
    # A missing pod may have been ready until a moment ago.
    times = sorted(at for pod in group.pods if not is_ready(pod) and (at := ready_changed_at(pod)) is not None)
    enough = max(group.wanted, len(group.pods)) - needed
    return times[enough] if 0 <= enough < len(times) else None


@dataclass(slots=True)
class Service:
    """Follows one workload through `observe`.

    needed_of    how many of so many members must be ready
    counted      the number of members that counts: the desired one, once it was available with that or had time to be
    down_since   None while it serves, starts or is stopped
    short_since  since when a member has been missing
    standbys     members that are not ready by design, beside `leaders` that are
    leaving      members that are not counted, as an operator may be removing them
    others       members of its application in other StatefulSets
    broken_since since when its members have reported an outage that readiness does not show
    """

    outages: Outages = field(default_factory=Outages)
    needed_of: Callable[[int], int] = majority
    wanted: int = 0
    counted: int = 0
    grew_at: Instant = 0
    down_since: Instant | None = None
    short_since: Instant | None = None
    standbys: int = 0
    leaders: int = 0
    leaving: int = 0
    others: int = 0
    broken_since: Instant | None = None
    planned: str = ""
    planned_until: Instant = 0
    changed_at: Instant | None = None
    _seen_at: Instant | None = None
    _ready: int = 0
    _known_until: Instant = 0
    """The end of the outages that an earlier run has seen."""
    _none_ready: tuple[Instant, Instant] = (0, 0)
    """The last time without any ready member."""

    @property
    def needed(self) -> int:
        counted = max(0, self.counted - self.leaving)
        needed = self.needed_of(counted)
        return min(needed, majority(self.leaders)) if self.standbys else needed

    @property
    def has_quorum_to_lose(self) -> bool:
        """With fewer than three members every restart may be an outage; only their error budget pages."""
        return self.counted + self.others >= 3

    def plan(self, what: str, at: Instant) -> None:
        """An outage that was there before the change does not become planned by it."""
        if self.down_since is None or at - self.down_since <= LATE or at < self.planned_until:
            self.planned, self.planned_until = what, at + PLANNED_FOR

    def observe(self, group: Group, at: Instant, unsure_since: Instant) -> None:
        """Take the state that it has had since `at`. Changes after `unsure_since` may still be on their way."""
        is_first = self._seen_at is None
        if is_first:
            objects = group.pods if group.owner is None else (group.owner,)
            created = min((created_at(obj) or 0 for obj in objects), default=0)
            self.wanted, self.grew_at = group.wanted, created or at - TIME_TO_START
            self._known_until, last = self.outages.last_end, self.outages.last
            if last is not None and last.start > self.grew_at:  # An earlier run has seen it finish starting.
                self.grew_at -= TIME_TO_START
            if last is not None and last.planned and not self.planned and group.ready < group.wanted:
                self.plan("a planned change continues", last.start)
        elif self.down_since is not None:
            self._count(self.down_since, at)
        shrinks = group.wanted < self.wanted
        self._resize(group, at)
        is_down = group.ready < self.needed or self.broken_since is not None
        is_short = group.ready - group.surplus + min(self.standbys, group.idle) < group.wanted
        if is_down and self.down_since is None:
            began = short_since(group, self.needed) if is_first else None
            unready = min(at, max(began or at, self.grew_at + TIME_TO_START)) if is_first else at
            self.down_since = self.changed_at = min(unready, self.broken_since or at)
            self._count(self.down_since, at)
        elif not is_down and self.down_since is not None:
            # The watch of pods can be ahead of the watch that reports the scale-down.
            self.outages.cut(self.down_since if shrinks and self.down_since >= unsure_since else at)
            self.down_since, self.changed_at = None, at
        if is_short != (self.short_since is not None):
            began = (short_since(group, group.wanted) if is_first else None) or at
            self.short_since = began if is_short else None
            self.changed_at = self.down_since or began
        if not group.ready and (is_first or self._ready):
            self._none_ready = (short_since(group, 1) if is_first else None) or at, at
        elif not is_first and not self._ready:
            self._none_ready = self._none_ready[0], at
        self._seen_at, self._ready = at, group.ready

    def accept_standbys(self, count: int, leaders: int) -> None:
        """Its unready members are standbys: remove the downtime that was counted while one member was ready."""
        if not self._ready or (self.standbys, self.leaders, self.short_since) == (count, leaders, None):
            return
        if self.down_since is not None:
            self.outages.cut(max(self.down_since, self._known_until))
            self._count(max(self.down_since, self._none_ready[0]), self._none_ready[1])
        self.standbys, self.leaders = count, leaders
        self.down_since = self.short_since = self.changed_at = None

    def end(self, at: Instant, unsure_since: Instant) -> None:
        """It was deleted."""
        if self.down_since is not None:
            self.outages.cut(self.down_since if self.down_since >= unsure_since else at)

    def _resize(self, group: Group, at: Instant) -> None:
        if (
            not self.wanted and group.owner is None
        ):  # The pods of an operator that return within minutes were not hibernated.
            self.grew_at = at - TIME_TO_START
        elif group.wanted > self.wanted and self.counted == self.wanted:
            self.grew_at = at
        self.wanted, self.leaving = group.wanted, group.leaving if self.down_since is None else 0
        if group.ready >= self.needed_of(group.wanted) or at >= self.grew_at + TIME_TO_START:
            self.counted = group.wanted
        self.counted = min(self.counted, group.wanted)
        if group.ready >= group.wanted:
            self.standbys = 0

    def _count(self, start: Instant, end: Instant) -> None:
        """A change explains an outage only where the restart of one member is one."""
        if self.planned and self.counted - self.standbys <= self.needed:
            self.outages.add(start, min(end, self.planned_until), planned=True)
        self.outages.add(start, end, planned=False)
