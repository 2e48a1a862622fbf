"""A what-if scenario and its result."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, cast

from quorate.errors import QuorateError
from quorate.kube.clock import Duration
from quorate.model.fix import ObjectRef
from quorate.model.not_judged import NotJudged, exit_code
from quorate.model.pod_owner import parts_of
from quorate.model.target import Target

Event = Literal["node-fail", "node-drain", "zone-fail", "pod-delete"]
ACTIONS = {"Node": ("fail", "drain"), "zone": ("fail",), "Pod": ("delete",)}
"""What can happen to each kind of target."""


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

    @property
    def ref(self) -> ObjectRef:
        return ObjectRef(*parts_of(self.workload))


@dataclass(frozen=True, slots=True)
class WhatIfResult:
    """`effects`: the worst first. `unaffected` counts the other workloads."""

    scenario: Scenario
    summary: str
    simulated: Duration
    effects: tuple[Effect, ...]
    unaffected: int
    assumptions: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    not_judged: tuple[NotJudged, ...] = ()

    @property
    def exit_code(self) -> int:
        """1 if a workload goes down or blocks the drain, 2 if one was not judged, else 0."""
        return exit_code(any(effect.verdict != "degraded" for effect in self.effects), self.not_judged)


class WhatIfError(QuorateError):
    """The scenario cannot be simulated. The message says why, in one line."""


def scenario_of(targets: Sequence[Target], action: str) -> Scenario:
    """Raises WhatIfError unless there is one target to which the action applies."""
    if len(targets) != 1 or targets[0].kind not in ACTIONS:
        raise WhatIfError("--what-if takes one of node/NAME, zone/NAME and pod/NAME, e.g. node/node-2 --what-if drain")
    (target,) = targets
    if action not in ACTIONS[target.kind]:
        raise WhatIfError(f"{target.label} takes --what-if {' or '.join(ACTIONS[target.kind])}, not {action}")
    return Scenario(cast(Event, f"{target.kind.lower()}-{action}"), target.name)
