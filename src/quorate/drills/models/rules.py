"""The rules by which a group of members works: the parameters of the model."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from quorate.kube.clock import MILLISECOND, SECOND, Duration
from quorate.software.entry import Leadership, Loss

Range = tuple[Duration, Duration]
"""(shortest, longest) duration; the model draws one between them."""


@dataclass(frozen=True, slots=True)
class GroupRules:
    """The rules of a group. Durations are in microseconds.

    leadership        how writes are led, see quorate.software.entry
    quorum            members with the data that a write needs
    votes             voters that a takeover needs; 0: somebody else decides
    copies            members that hold each piece of data; 0: all
    risk_level        acknowledged writes are at risk while at most so many members have all of them
    synchronous       whether a write is acknowledged only when `acknowledging` members have it, if so many are there
    acknowledging     see `synchronous`; 0: `quorum`
    arbiters          members that hold no data
    no_vote           members that have no vote
    shards            into how many shards the members are divided, each with a primary and copies of it; 0: into none
    parts_go_on       whether the other shards accept writes while one is away as a whole
    watched           whether processes beside the members vote, which need no data
    stops_without_votes   after how long writes stop while too few voters are there for a takeover, or the store that decides it
                      accepts no writes; None: they go on until a leader is lost
    takeover          time without writes after the leader is lost, by the kind of loss
    form              time until a group that had too few members accepts writes again
    resumes           whether a leader that is back before the takeover leads again, or leads its part again
    by_address        whether the others know a leader by its address, so that its new pod is a stranger to them
    shrinks           whether a member that stops cleanly no longer counts, so that fewer must remain
    by_zone           whether the copies of each piece of data are in different zones: then a whole zone counts as one member
    needs_bootstrap   whether a person must start the group again after all members were stopped cleanly
    stays_blocked     whether that is also so after a crash of the majority
    copies_stay       whether copies keep their data when the primary is back without any
    joins_empty       whether a member that has lost its disk joins again by itself
    unsaved           writes of so much time are lost from the disk of a member whose process dies
    stale_leader      how long a leader that hung and goes on accepts writes that will be lost
    fences            whether a leader that is cut off from the others stops accepting writes
    write_rate        writes per second
    catch_up_rate     writes per second that a member which is behind receives
    replication_lag   how far members are behind whose acknowledgement a write does not need
    resync            how long an empty member takes to receive all data, whatever its size
    """

    leadership: Leadership = "elected"
    quorum: int = 2
    votes: int = 2
    copies: int = 0
    risk_level: int = 2
    synchronous: bool = True
    acknowledging: int = 0
    arbiters: frozenset[int] = frozenset()
    no_vote: frozenset[int] = frozenset()
    shards: int = 0
    parts_go_on: bool = False
    watched: bool = False
    stops_without_votes: Duration | None = None
    takeover: Mapping[Loss, Range] = field(default_factory=dict)
    form: Range = (1 * SECOND, 2 * SECOND)
    resumes: bool = False
    by_address: bool = False
    shrinks: bool = False
    by_zone: bool = False
    needs_bootstrap: bool = False
    stays_blocked: bool = False
    joins_empty: bool = True
    copies_stay: bool = False
    unsaved: Duration = 0
    stale_leader: Range = (0, 0)
    fences: bool = True
    write_rate: int = 100
    catch_up_rate: int = 10_000
    replication_lag: Duration = 10 * MILLISECOND
    resync: Duration = 20 * SECOND

    @property
    def has_leader(self) -> bool:
        """Whether one member leads all writes."""
        return self.leadership in ("elected", "fixed")
