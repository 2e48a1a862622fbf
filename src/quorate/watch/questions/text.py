"""An answer as text for a terminal, and as data."""

from dataclasses import asdict
from textwrap import fill

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.model.wording import short_duration
from quorate.watch.what_if import Answer, Effect

SHOWN = 20
"""Workloads that only lose members are counted, not listed, from this line on."""
INDENT = " " * 10


def answer_text(answer: Answer, width: int, stories: bool = False) -> str:
    """`stories`: list every workload, each with what happens when."""
    lines = [_filled(answer.summary, width, "", "")]
    shown = [e for i, e in enumerate(answer.effects) if stories or i < SHOWN or e.verdict != "degraded"]
    for effect in shown:
        lines += ["", f"{effect.verdict:<10}{effect.workload}", _filled(effect.summary, width, INDENT, INDENT)]
        if stories:
            lines += [_filled(text, width, f"{INDENT}{_time(at):>7}  ", INDENT + " " * 9) for at, text in effect.story]
        # A command gets a line of its own, so that it can be pasted.
        for i, part in enumerate(effect.remedy.split("`")):
            if i % 2:
                lines.append(f"{INDENT}  {part}")
            elif text := part.lstrip(". "):
                lines.append(_filled(text if i else f"To do: {text}", width, INDENT, INDENT))
    lines.append("")
    if hidden := len(answer.effects) - len(shown):
        lines.append(f"{hidden} more lose members; --story lists all.")
    lines.append(
        f"Unaffected workloads: {answer.unaffected}. Played for {short_duration(answer.played)} in a copy, assuming:"
    )
    lines += [_filled(text, width, "- ", "  ") for text in answer.assumed]
    return "\n".join(lines) + "\n"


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


def _filled(text: str, width: int, first: str, further: str) -> str:
    return fill(
        text, width, initial_indent=first, subsequent_indent=further, break_long_words=False, break_on_hyphens=False
    )
