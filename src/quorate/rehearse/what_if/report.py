"""The result of a what-if scenario as a document and as data."""

from dataclasses import asdict

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import short_duration
from quorate.rehearse.what_if.scenario import Effect, WhatIfResult
from quorate.report.document import Block, Code, Document, Gap, Item, Paragraph, Span, status
from quorate.report.formats import Formats

MAX_LISTED = 20
"""Beyond this many workloads, degraded ones are only counted."""


def _document(result: WhatIfResult, verbose: bool = False) -> Document:
    """`verbose`: list every workload, each with its timeline."""
    blocks: list[Block] = [Paragraph(result.summary)]
    shown = [e for i, e in enumerate(result.effects) if verbose or i < MAX_LISTED or e.verdict != "degraded"]
    for effect in shown:
        details: list[Block] = [Paragraph(effect.summary)]
        details += (Item(text, mark=f"{_time(at):>7}  ") for at, text in effect.timeline if verbose)
        # A command gets a line of its own, so that it can be pasted.
        for i, part in enumerate(effect.remedy.split("`")):
            text = part.lstrip(". ")
            details.append(Code(part) if i % 2 else Paragraph(f"To do: {text}" if text and not i else text))
        blocks += (Gap(), Item(effect.workload, details, Span(f"{effect.verdict:<10}", status(effect.verdict).style)))
    blocks.append(Gap())
    if hidden := len(result.effects) - len(shown):
        blocks.append(Paragraph(f"{hidden} more are degraded; -v lists all."))
    assuming = f"Unaffected workloads: {result.unaffected}. Simulated for {short_duration(result.simulated)}, assuming:"
    return Document("", [*blocks, Paragraph(assuming), *map(Item, result.assumptions)])


def _data(result: WhatIfResult) -> Obj:
    """Times are in seconds."""
    return {
        **asdict(result.scenario),
        "summary": result.summary,
        "simulatedSeconds": _seconds(result.simulated),
        "effects": [_effect_data(effect) for effect in result.effects],
        "unaffected": result.unaffected,
        "assumptions": list(result.assumptions),
    }


def _effect_data(effect: Effect) -> Obj:
    return {
        "workload": effect.workload,
        "verdict": effect.verdict,
        "summary": effect.summary,
        "remedy": effect.remedy,
        "desired": effect.desired,
        "needed": effect.needed,
        "readyBefore": effect.before,
        "lowest": effect.lowest,
        "outageSeconds": _seconds(effect.outage),
        "recoversAfterSeconds": None if effect.recovers is None else _seconds(effect.recovers),
        "timeline": [{"afterSeconds": _seconds(at), "text": text} for at, text in effect.timeline],
    }


def _seconds(duration: Duration) -> float:
    return round(duration / SECOND, 1)


def _time(at: Duration) -> str:
    return short_duration(at) if at >= SECOND // 20 else "0s"


def what_if_formats(result: WhatIfResult, verbose: bool = False) -> Formats:
    return Formats(lambda: _data(result), lambda _: _document(result, verbose))
