"""A what-if scenario and its result."""

from dataclasses import dataclass
from typing import Literal

from quorate.errors import QuorateError
from quorate.kube.clock import Duration

Event = Literal["node-fail", "node-drain", "zone-fail", "pod-delete"]


@dataclass(frozen=True, slots=True)
class Scenario:
    """`target` is a node, a zone, or "namespace/pod"."""

    event: Event
    target: str


@dataclass(frozen=True, slots=True)
class Effect:
    """What happens to one workload.

    verdict    down: unavailable, temporarily or permanently. degraded: available with fewer pods. blocks: it blocks a drain
    lowest     the fewest members that are ready
    outage     how long it does not serve, within the time that was simulated
    recovers   after how long all members are ready again; None if they are not by the end
    timeline   (time after the event, sentence)
    before     the members that are ready without the event
    needed     the ready members that it needs to serve
    remedy     the manual steps, with commands between backticks; "" if there is nothing
    """

    workload: str
    verdict: Literal["down", "blocks", "degraded"]
    summary: str
    desired: int
    lowest: int
    outage: Duration
    recovers: Duration | None
    timeline: tuple[tuple[Duration, str], ...] = ()
    before: int = 0
    needed: int = 0
    remedy: str = ""


@dataclass(frozen=True, slots=True)
class WhatIfResult:
    """`effects`: the worst first. `unaffected` counts the other workloads."""

    scenario: Scenario
    summary: str
    simulated: Duration
    effects: tuple[Effect, ...]
    unaffected: int
    assumptions: tuple[str, ...] = ()


class WhatIfError(QuorateError):
    """The scenario cannot be simulated. The message says why, in one line."""
