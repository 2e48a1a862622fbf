"""An answer as a document and as data."""

from dataclasses import asdict

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import short_duration
from quorate.report.document import Block, Code, Document, Gap, Item, Paragraph, Span, status
from quorate.report.formats import Formats
from quorate.watch.what_if import Answer, Effect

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
        f"Unaffected workloads: {answer.unaffected}. Played for {short_duration(answer.played)} in a copy, assuming:"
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
