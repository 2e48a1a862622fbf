"""The result of a what-if scenario in all formats."""

from collections.abc import Iterator

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.model.fix import ObjectRef
from quorate.model.wording import short_duration
from quorate.rehearse.what_if.scenario import Effect, Scenario, WhatIfResult
from quorate.report.coverage import not_judged_data, not_judged_sections
from quorate.report.document import Block, Code, Document, Gap, Item, Paragraph, Span, status, table
from quorate.report.formats import Formats

MAX_LISTED = 20
"""Beyond this many workloads, degraded ones are only counted."""


def what_if_formats(result: WhatIfResult, verbose: bool = False) -> Formats:
    """`verbose`: list every workload, each with its timeline."""
    return Formats(
        kind="WhatIfReport",
        exit_code=result.exit_code,
        data=lambda: _data(result),
        document=lambda format: _document(result, format, verbose),
        warnings=result.warnings,
    )


def _document(result: WhatIfResult, format: str, verbose: bool) -> Document:
    blocks: list[Block] = [Paragraph(result.summary, "strong")]
    shown = [e for i, e in enumerate(result.effects) if verbose or i < MAX_LISTED or e.verdict != "degraded"]
    for effect in shown:
        verdict = status(effect.verdict)
        head = (verdict, " ", Span(effect.ref.full_name, "strong"))
        blocks += (Gap(), Item(head, list(_details(effect, verbose))))
    blocks += [*not_judged_sections(result.not_judged, verbose, can_accept=False), Gap()]
    if hidden := len(result.effects) - len(shown):
        blocks.append(Paragraph(f"{hidden} more are degraded; -v lists all."))
    assuming = f"Unaffected workloads: {result.unaffected}. Simulated for {short_duration(result.simulated)}, assuming:"
    title = f"What if: {result.scenario.event.partition('-')[2]} {_target(result.scenario).full_name}"
    return Document("" if format == "text" else title, [*blocks, Paragraph(assuming), *map(Item, result.assumptions)])


def _details(effect: Effect, verbose: bool) -> Iterator[Block]:
    yield Paragraph(effect.summary)
    for number, part in enumerate(effect.remedy.split("`")):  # a command gets its own line, so that it can be pasted
        text = part.lstrip(". ")
        yield Code(part) if number % 2 else Paragraph(f"To do: {text}" if text and not number else text)
    if verbose:
        yield table(
            (),
            ((short_duration(at) if at >= SECOND // 20 else "0s", text) for at, text in effect.timeline),
            right=[0],
            prose=40,
        )


def _target(scenario: Scenario) -> ObjectRef:
    namespace, _, name = scenario.target.rpartition("/")
    return ObjectRef(scenario.event.partition("-")[0].title(), namespace, name)


def _data(result: WhatIfResult) -> Obj:
    return {
        "action": result.scenario.event.partition("-")[2],
        "target": _target(result.scenario).data,
        "summary": result.summary,
        "simulatedSeconds": _seconds(result.simulated),
        "effects": [_effect_data(effect) for effect in result.effects],
        "unaffected": result.unaffected,
        "assumptions": list(result.assumptions),
        "notJudged": not_judged_data(result.not_judged),
    }


def _effect_data(effect: Effect) -> Obj:
    return {
        "workload": effect.ref.data,
        "verdict": effect.verdict,
        "summary": effect.summary,
        "remedy": effect.remedy,
        "desired": effect.desired,
        "needed": effect.needed,
        "readyBefore": effect.before,
        "minReady": effect.lowest,
        "downtimeSeconds": _seconds(effect.outage),
        "recoverySeconds": None if effect.recovers is None else _seconds(effect.recovers),
        "timeline": [{"afterSeconds": _seconds(at), "text": text} for at, text in effect.timeline],
    }


def _seconds(duration: Duration) -> float:
    return round(duration / SECOND, 1)
