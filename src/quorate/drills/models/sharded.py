"""A model of a group in shards, such as Redis Cluster: each shard has a primary and its replicas, and fails over by itself.

A majority of the primaries decides on every failover. Without one, and while one shard is away as a whole, all shards stop.
Otherwise the loss of a member interrupts only its shard's part of the data. Members know each other by address: if all were away at
once and have new ones, none finds the others.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from quorate.drills.models.group import Group
from quorate.drills.models.history import GroupReport, Intervals, length
from quorate.drills.models.replicas import MemberState, RandomSource
from quorate.kube.clock import Duration, Instant
from quorate.model.replication import GroupRules, shards_of


class ShardedGroup:
    """A group of members with the ordinals 0 to `members` - 1 in `rules.shards` shards. The interface is that of Group."""

    def __init__(self, members: int, rng: RandomSource, rules: GroupRules, start: Instant = 0) -> None:
        self.rules = rules
        self._rng = rng
        self._ordinals = shards_of(members, rules.shards)
        own = replace(
            rules,
            leadership="elected",
            quorum=1,
            votes=0,
            replication_factor=0,
            risk_level=min(rules.risk_level, 1),
            shards=0,
            write_rate=max(1, rules.write_rate // rules.shards),
        )
        self._shards = [Group(len(ordinals), rng, own, start, leads_first=0) for ordinals in self._ordinals]
        self._places = {o: (self._shards[s], i) for s, found in enumerate(self._ordinals) for i, o in enumerate(found)}
        self._at = self._report_start = start
        self._writable = [Intervals() for _ in self._shards]
        self._all_writable, self._at_risk = Intervals(), Intervals()
        self._uncovered_since: Instant | None = None
        """Since when a shard has no member with data."""
        self._reopens_at: Instant = start
        """When all shards accept writes again after one was away as a whole."""
        self._addresses: dict[int, str] = {}
        self._are_strangers = False
        """Whether all members were away at once, and none is back at its address."""

    # -- interface

    @property
    def available(self) -> bool:
        """Whether all shards accept writes."""
        return self._all_writable.open

    @property
    def formed(self) -> bool:
        return all(shard.formed for shard in self._shards)

    @property
    def leader(self) -> int | None:
        """The primary of the first shard that has one."""
        return next((o for o in self._places if self.leads(o)), None)

    @property
    def admits_empty(self) -> bool:
        return all(shard.admits_empty for shard in self._shards)

    @admits_empty.setter
    def admits_empty(self, admits: bool) -> None:
        for shard in self._shards:
            shard.admits_empty = admits

    @property
    def needs_bootstrap(self) -> bool:
        """Whether the members have to be introduced to each other manually."""
        return self._are_strangers

    def observe(self, now: Instant, members: Mapping[int, MemberState], *, store_available: bool = True) -> None:
        """Set the states of the members from now on, as Group does."""
        self.advance(now)
        primaries = sum(self._has_primary(s, members) for s in range(len(self._shards)))
        self._meet({o: s.address for o, s in members.items() if s.up})
        can_decide = store_available and 2 * primaries > len(self._shards) and not self._are_strangers
        for shard, ordinals in zip(self._shards, self._ordinals, strict=True):
            states = {i: members[o] for i, o in enumerate(ordinals) if o in members}
            shard.observe(now, states, store_available=can_decide)
        self._record()

    def advance(self, now: Instant) -> None:
        """Simulate the group until `now`."""
        while (due := self.next_change()) is not None and due <= now:
            self._advance(due)
        self._advance(now)

    def next_change(self) -> Instant | None:
        """When the state changes next without a new observation; None if it does not."""
        own = [at for at in (self._closes_at(), self._reopens_at) if at is not None and at > self._at]
        return min([*own, *(at for shard in self._shards if (at := shard.next_change()) is not None)], default=None)

    def has_joined(self, ordinal: int) -> bool:
        return self._ask(Group.has_joined, ordinal)

    def counts(self, ordinal: int) -> bool:
        return self._ask(Group.counts, ordinal)

    def leads(self, ordinal: int) -> bool:
        """Whether the member is the primary of its shard."""
        return self._ask(Group.leads, ordinal)

    def needs_intervention(self, ordinal: int) -> bool:
        return self._ask(Group.needs_intervention, ordinal)

    def place_of(self, ordinal: int) -> tuple[int, Group, int]:
        group, place = self._places[ordinal]
        return self._shards.index(group), group, place

    def accepts_writes(self, shard: int) -> bool:
        return self._writable[shard].open

    def hand_over(self, ordinal: int) -> bool:
        return self._ask(Group.hand_over, ordinal)

    def slow_down(self) -> None:
        for shard in self._shards:
            shard.slow_down()

    def measure_from(self, start: Instant) -> None:
        """Let reports cover only the time from `start` on."""
        self._report_start = start
        for shard in self._shards:
            shard.measure_from(start)

    def report(self, end: Instant) -> GroupReport:
        """Report on the time since `measure_from`. The outages of different shards are not added up: the worst shard counts."""
        self.advance(end)
        start = min(self._report_start, end)
        reports = [shard.report(end) for shard in self._shards]
        gaps = [writable.gaps(start, end) for writable in self._writable]
        longest = max((gap for found in gaps for gap in found), key=length, default=(end, end))
        away = sum(any(a < longest[1] and longest[0] < b for a, b in found) for found in gaps)
        total = max(sum(map(length, found)) for found in gaps)
        by_loss = max(reports, key=lambda report: report.lost_newest)
        return GroupReport(
            1 - total / (end - start) if end > start else float(self.available),
            tuple(self._all_writable.gaps(start, end)),
            length(longest),
            sum(report.failovers for report in reports),
            sum(report.lost_writes for report in reports),
            self._at_risk.total(start, end),
            tuple(sorted(o[i] for o, r in zip(self._ordinals, reports, strict=True) for i in r.risky_ordinals)),
            sum(report.lost_newest for report in reports),
            by_loss.newest_lost_by,
            total,
            away,
            wiped=any(report.wiped for report in reports),
            resumed=max(reports, key=lambda report: report.longest_outage).resumed,
        )

    # -- time

    def _advance(self, now: Instant) -> None:
        for shard in self._shards:
            shard.advance(now)
        self._at = now
        self._record()

    def _record(self) -> None:
        """Record which shards accept writes from now on."""
        if all(any(map(self.counts, ordinals)) for ordinals in self._ordinals):
            if self._has_closed():
                self._reopens_at = self._at + self._rng.randint(*self.rules.form)
            self._uncovered_since = None
        elif self._uncovered_since is None and self.formed:
            self._uncovered_since = self._at
        is_open = not self._are_strangers and not self._has_closed() and self._reopens_at <= self._at
        for shard, writable in zip(self._shards, self._writable, strict=True):
            writable.set(self._at, shard.available and is_open)
        self._all_writable.set(self._at, all(writable.open for writable in self._writable))
        self._at_risk.set(self._at, any(shard.is_at_risk for shard in self._shards))

    def _closes_at(self) -> Instant | None:
        """When all shards stop because one of them is away as a whole; None if they continue."""
        notices: Duration | None = self.rules.stops_without_votes
        if self._uncovered_since is None or notices is None or self.rules.partial_writes:
            return None
        return self._uncovered_since + notices

    def _has_closed(self) -> bool:
        closes_at = self._closes_at()
        return closes_at is not None and closes_at <= self._at

    # -- members

    def _meet(self, addresses: Mapping[int, str]) -> None:
        """Find out whether the members that are up know each other."""
        if not addresses:
            self._are_strangers = self.formed and self.rules.needs_bootstrap
        elif self._are_strangers and any(self._addresses[o] == address for o, address in addresses.items()):
            self._are_strangers = False
        if not self._are_strangers:
            self._addresses.update(addresses)

    def _has_primary(self, shard: int, members: Mapping[int, MemberState]) -> bool:
        """Whether the primary of the shard can vote: the last one, until its failover."""
        primary = self._shards[shard].last_leader
        state = members.get(self._ordinals[shard][primary or 0])
        return state is not None and state.up and not state.segment

    def _ask(self, question: Callable[[Group, int], bool], ordinal: int) -> bool:
        group, place = self._places.get(ordinal, (None, 0))
        return group is not None and question(group, place)


def create_group(members: int, rng: RandomSource, rules: GroupRules, start: Instant = 0) -> Group | ShardedGroup:
    """Return the model for these rules.

    Where the others replicate from a primary (Redis, repmgr, Patroni), the first member begins as that. Consensus groups elect any.
    """
    if rules.shards:
        return ShardedGroup(members, rng, rules, start)
    replicates_primary = rules.leadership == "elected" and (not rules.synchronous or rules.votes <= 1 < members)
    return Group(members, rng, rules, start, leads_first=0 if replicates_primary else None)
