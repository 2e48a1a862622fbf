"""A question about a failure, and its answer from a copy of the cluster."""

from dataclasses import dataclass
from typing import Literal

from quorate.errors import QuorateError
from quorate.kube.clock import Duration

Event = Literal["node-dies", "node-drained", "zone-dies", "pod-deleted"]


@dataclass(frozen=True, slots=True)
class Question:
    """`target` is a node, a zone, or "namespace/pod"."""

    event: Event
    target: str


@dataclass(frozen=True, slots=True)
class Effect:
    """What happens to one workload.

    verdict    down: it does not serve for a while or for good. degraded: it serves, with fewer members. blocks: it stops a drain
    lowest     the fewest members that are ready
    outage     how long it does not serve, within the time that was played
    recovers   after how long all members are ready again; None if they are not by the end
    story      (time after the event, sentence)
    before     the members that are ready without the event
    needed     the ready members that it needs to serve
    remedy     what a person would have to do, with commands between backticks; "" if there is nothing
    """

    workload: str
    verdict: Literal["down", "blocks", "degraded"]
    summary: str
    wanted: int
    lowest: int
    outage: Duration
    recovers: Duration | None
    story: tuple[tuple[Duration, str], ...] = ()
    before: int = 0
    needed: int = 0
    remedy: str = ""


@dataclass(frozen=True, slots=True)
class Answer:
    """`effects`: the worst first. `unaffected` counts the other workloads; `assumed` says what the copy cannot know."""

    question: Question
    summary: str
    played: Duration
    effects: tuple[Effect, ...]
    unaffected: int
    assumed: tuple[str, ...] = ()


class QuestionError(QuorateError):
    """The question cannot be answered. The message says why, in one line."""
