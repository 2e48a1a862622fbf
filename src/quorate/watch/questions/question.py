"""A question about a failure and its answer, also as a report."""

from dataclasses import asdict, dataclass
from typing import Literal

from quorate.errors import QuorateError
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import short_duration
from quorate.report.document import Block, Code, Document, Gap, Item, Paragraph, Span, status
from quorate.report.formats import Formats

# A question about a failure, and its answer from a copy of the cluster.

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
    outage     how long it does not serve, within the time that was simulated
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


# An answer as a document and as data.

SHOWN = 20
"""Workloads that only lose members are counted, not listed, from this line on."""


def answer_document(answer: Answer, stories: bool = False) -> Document:
    """`stories`: list every workload, each with what happens when."""
    blocks: list[Block] = [Paragraph(answer.summary)]
    shown = [e for i, e in enumerate(answer.effects) if stories or i < SHOWN or e.verdict != "degraded"]
    for effect in shown:
        details: list[Block] = [Paragraph(effect.summary)]
        details += (Item(text, mark=f"{_time(at):>7}  ") for at, text in effect.story if stories)
        # A command gets a line of its own, so that it can be pasted.
        for i, part in enumerate(effect.remedy.split("`")):
            text = part.lstrip(". ")
            details.append(Code(part) if i % 2 else Paragraph(f"To do: {text}" if text and not i else text))
        blocks += (Gap(), Item(effect.workload, details, Span(f"{effect.verdict:<10}", status(effect.verdict).style)))
    blocks.append(Gap())
    if hidden := len(answer.effects) - len(shown):
        blocks.append(Paragraph(f"{hidden} more lose members; --story lists all."))
    assuming = (
        f"Unaffected workloads: {answer.unaffected}. Simulated for {short_duration(answer.played)} in a copy, assuming:"
    )
    return Document("", [*blocks, Paragraph(assuming), *map(Item, answer.assumed)])


def answer_data(answer: Answer) -> Obj:
    """Return the answer for JSON, with times in seconds."""
    return {
        **asdict(answer.question),
        "summary": answer.summary,
        "playedSeconds": _seconds(answer.played),
        "effects": [_effect_data(effect) for effect in answer.effects],
        "unaffected": answer.unaffected,
        "assumed": list(answer.assumed),
    }


def _effect_data(effect: Effect) -> Obj:
    return {
        "workload": effect.workload,
        "verdict": effect.verdict,
        "summary": effect.summary,
        "remedy": effect.remedy,
        "wanted": effect.wanted,
        "needed": effect.needed,
        "readyBefore": effect.before,
        "lowest": effect.lowest,
        "outageSeconds": _seconds(effect.outage),
        "recoversAfterSeconds": None if effect.recovers is None else _seconds(effect.recovers),
        "story": [{"afterSeconds": _seconds(at), "text": text} for at, text in effect.story],
    }


def _seconds(duration: Duration) -> float:
    return round(duration / SECOND, 1)


def _time(at: Duration) -> str:
    return short_duration(at) if at >= SECOND // 20 else "0s"


def answer_formats(answer: Answer, stories: bool = False) -> Formats:
    return Formats(lambda: answer_data(answer), lambda _: answer_document(answer, stories))
