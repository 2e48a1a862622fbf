"""What a live rehearsal predicts and observes. Durations are in microseconds, instants count from the start of the drill."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from quorate.drills.conditions import Conditions
from quorate.drills.drill import Drill
from quorate.drills.timeline import Timeline
from quorate.drills.verdict import Outcome, Verdict
from quorate.errors import QuorateError
from quorate.kube.clock import Duration
from quorate.model.application import Application


class LiveError(QuorateError):
    """A live rehearsal cannot begin or go on."""


@dataclass(frozen=True, slots=True)
class Observation:
    """What happened in one drill.

    longest_outage          the longest time in which no member acknowledged a write; of sharded software, in the worst shard
    client_outage           the same for a usual client that connects again after an error, or after a second without an answer
    untimed_client_outage   the same for a client without a timeout, up to the end of the drill
    lost_writes             acknowledged writes that were missing afterwards; None if they could not be read back
    recovery                until all members served again; None if they did not
    pod_starts              from the creation of each new pod to the start of its containers
    """

    verdict: Verdict
    why: str
    longest_outage: Duration
    total_outage: Duration
    client_outage: Duration
    untimed_client_outage: Duration
    acknowledged_writes: int
    lost_writes: int | None
    recovery: Duration | None
    pod_starts: tuple[Duration, ...]
    timeline: Timeline


@dataclass(frozen=True, slots=True)
class LiveDrill:
    """One drill, with its waits shortened.

    conditions   those that were known before it ran; `predicted` is the worst outcome under them
    observed     None until it has run
    skipped      why it does not run, or was not completed; else ""
    """

    drill: Drill
    predicted: Outcome
    predicted_timeline: Timeline | None
    conditions: Conditions
    observed: Observation | None = None
    skipped: str = ""


@dataclass(frozen=True, slots=True)
class LiveRehearsal:
    """The plan of a live rehearsal, or its result.

    versions    "kubernetes", "software" as the members report it, and "image"
    restored    the changes that were undone, also those of an earlier call, in words
    left        the changes that could not be undone, each with its reason
    stopped     why the remaining drills were not run; else ""
    """

    application: Application
    source: str
    drills: tuple[LiveDrill, ...]
    max_sleep: Duration
    timeout: Duration
    nodes: int | None
    zones: int
    versions: Mapping[str, str] = field(default_factory=dict)
    restored: tuple[str, ...] = ()
    left: tuple[str, ...] = ()
    stopped: str = ""
    is_interrupted: bool = False
    warnings: tuple[str, ...] = ()

    def exit_code(self, failing: Collection[str] = ("fail",)) -> int:
        """Return 130 after Ctrl-C, 1 for one of these verdicts or a stop, 2 if something is left or unknown, else 0."""
        observed = [one.observed for one in self.drills if one.observed]
        if self.is_interrupted:
            return 130
        if self.left or not observed or any(one.lost_writes is None for one in observed):
            return 2
        return int(bool(self.stopped) or any(one.verdict in failing for one in observed))
