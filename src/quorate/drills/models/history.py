"""The history of a group and the report on it: availability, data at risk and lost writes."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import Duration, Instant

# The intervals of time in which a condition holds.

Interval = tuple[Instant, Instant]
"""[start, end)."""


class Intervals:
    """Records when one condition holds. Call `set` with increasing instants."""

    def __init__(self) -> None:
        self._closed: list[Interval] = []
        self._start: Instant | None = None

    @property
    def open(self) -> bool:
        """Whether the condition holds now."""
        return self._start is not None

    def set(self, at: Instant, holds: bool) -> None:
        if holds and self._start is None:
            self._start = at
        elif not holds and self._start is not None:
            if at > self._start:
                self._closed.append((self._start, at))
            self._start = None

    def within(self, start: Instant, end: Instant) -> list[Interval]:
        """Return the intervals, cut to [start, end)."""
        intervals = [*self._closed, *([(self._start, end)] if self._start is not None else [])]
        cut = [(max(a, start), min(b, end)) for a, b in intervals]
        return [(a, b) for a, b in cut if a < b]

    def gaps(self, start: Instant, end: Instant) -> list[Interval]:
        """Return the parts of [start, end) in which the condition did not hold."""
        out, at = [], start
        for a, b in self.within(start, end):
            if at < a:
                out.append((at, a))
            at = b
        return [*out, (at, end)] if at < end else out

    def total(self, start: Instant, end: Instant) -> Duration:
        return sum(b - a for a, b in self.within(start, end))


LossCause = Literal["disk", "lag", "unsaved", "two leaders", "empty primary", "stale leader", "empty leader"]
"""How acknowledged writes are lost. disk: with a volume. lag: a new leader did not have them yet. unsaved: they were only in the
memory of a process that died. two leaders: the old leader accepted them beside the new one. empty primary: the primary is back
without its data, which a replica still has. stale leader: after all were down, one without the newest writes led. empty leader: it
is back without its data, and the others copied it."""


@dataclass(frozen=True, slots=True)
class GroupReport:
    """Figures for a period of time.

    availability     share of the time in which the group accepted writes, 0 to 1
    outages          when it did not, or some of the data took none
    failovers        how often it began to accept writes again
    lost_writes      number of acknowledged writes that were lost with disks
    lost_newest      number of the newest writes that were lost in other ways
    newest_lost_by   how most of these were lost
    at_risk          time in which so few members had all acknowledged writes that one more lost disk could lose some
    risky_ordinals   members that lacked some of them during that time
    total_outage     time in which it accepted no writes; of a group in shards that of the worst shard
    shards_away      how many shards the longest outage concerned, if the group is in shards
    undecided        longest time in which it accepted writes, but no failover was possible
    wiped            whether `lost_writes` were lost as the others copied a leader without data
    resumed          whether the longest outage ended as the leader was back, without a failover
    """

    availability: float
    outages: tuple[Interval, ...]
    longest_outage: Duration
    failovers: int
    lost_writes: int
    at_risk: Duration
    risky_ordinals: tuple[int, ...]
    lost_newest: int = 0
    newest_lost_by: LossCause = "lag"
    total_outage: Duration = 0
    shards_away: int = 0
    undecided: Duration = 0
    wiped: bool = False
    resumed: bool = False


def length(interval: Interval) -> Duration:
    return interval[1] - interval[0]


class GroupHistory:
    """Events and intervals of a group, recorded by the model."""

    def __init__(self, members: int) -> None:
        self.available, self.has_leader, self.at_risk = Intervals(), Intervals(), Intervals()
        self.undecided = Intervals()
        self.failovers: list[Instant] = []
        self.resumptions: set[Instant] = set()
        self._losses: list[tuple[Instant, int, LossCause]] = []
        self._lacks_writes = {ordinal: Intervals() for ordinal in range(members)}

    def add_loss(self, at: Instant, writes: int, cause: LossCause) -> None:
        if writes > 0:
            self._losses.append((at, writes, cause))

    def set_complete_members(self, at: Instant, complete: Collection[int], risk_level: int, any_writes: bool) -> None:
        """Record which members have all acknowledged writes from `at` on. `any_writes`: whether there are any."""
        self.at_risk.set(at, any_writes and len(complete) <= risk_level)
        for ordinal, lacks in self._lacks_writes.items():
            lacks.set(at, any_writes and ordinal not in complete)

    def report(self, start: Instant, end: Instant) -> GroupReport:
        outages = self.available.gaps(start, end)
        risks = self.at_risk.within(start, end)
        duration = end - start
        losses = {cause: 0 for _, _, cause in self._losses}
        for at, count, cause in self._losses:
            losses[cause] += count if start <= at <= end else 0
        wiped = losses.pop("empty leader", 0)
        disk_losses = losses.pop("disk", 0) + wiped
        return GroupReport(
            self.available.total(start, end) / duration if duration else float(self.available.open),
            tuple(outages),
            max(map(length, outages), default=0),
            sum(start <= at <= end for at in self.failovers),
            disk_losses,
            sum(b - a for a, b in risks),
            tuple(o for o, lacks in self._lacks_writes.items() if any(lacks.within(a, b) for a, b in risks)),
            sum(losses.values()),
            max(losses, key=lambda cause: losses[cause], default="lag"),
            sum(map(length, outages)),
            undecided=max(map(length, self.undecided.within(start, end)), default=0),
            wiped=wiped > 0,
            resumed=bool(outages) and max(outages, key=length)[1] in self.resumptions,
        )
