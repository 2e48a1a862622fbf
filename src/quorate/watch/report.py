"""The state of all workloads at one time, for a terminal and for scripts."""

from collections.abc import Iterable, Sequence
from typing import Any, get_args

import orjson

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import human_duration, time_text
from quorate.model.kubectl import shell_lines
from quorate.report.document import Block, Document, Gap, Paragraph, Section, Text, code, labelled, plain, status, table
from quorate.report.formats import Formats
from quorate.watch.state import Entry, State, Workload, for_json

WRONG = ("down", "problem", "degraded")
COLUMNS = ("WORKLOAD", "STATE", "READY", "NEEDED", "MEMBERS", "DISRUPTION BUDGET", "ERROR BUDGET")
_SIGNS = {"ready": "+", "not-ready": "!", "pending": "~", "terminating": "x", "missing": "?"}
LEGEND = "members by ordinal: " + ", ".join(f"{sign} {state.replace('-', ' ')}" for state, sign in _SIGNS.items())
_DURATIONS = ("period", "outage", "allowed")


def worst_first(workloads: Iterable[Workload]) -> list[Workload]:
    return sorted(workloads, key=lambda workload: (get_args(State).index(workload.state), workload.id))


def summary(workloads: Sequence[Workload]) -> str:
    """Return one sentence. The workloads are the worst first."""
    wrong = [workload for workload in workloads if workload.state in WRONG]
    if not workloads:
        return "There are no stateful workloads."
    if not wrong:
        subject = f"the {len(workloads)} stateful workloads" if len(workloads) > 1 else workloads[0].id
        return f"Nothing is wrong with {subject}."
    first = wrong[0]
    more = f" Something is wrong with {len(wrong) - 1} more." if len(wrong) > 1 else ""
    state = "has a problem" if first.state == "problem" else f"is {first.state}"
    return f"{first.id} {state}: {first.ready} of {first.wanted} members are ready.{more}"


def row(workload: Workload) -> tuple[Text, ...]:
    budget = workload.error_budget
    return (
        workload.id,
        status(workload.state),
        f"{workload.ready}/{workload.wanted}",
        str(workload.needed),
        "".join(_SIGNS[member.state] for member in workload.members[:12]) + "..." * (len(workload.members) > 12),
        f"allows {workload.budget.allowed}" if workload.budget else "none",
        f"{budget.left:.1%} left".replace("%", " %") if budget else "",
    )


def state_document(workloads: Sequence[Workload], now: Instant) -> Document:
    """The workloads are the worst first."""
    blocks: list[Block] = []
    for workload in workloads:
        if (problem := workload.problem) is not None:
            title = f"{workload.id}, for {human_duration(max(0, now - (problem.since or now)))}: {problem.message}"
            advice = [Paragraph(problem.fix.title), *labelled("Risk", problem.fix.risk, "warning")]
            blocks.append(Section(title, [*advice, *code(shell_lines(problem.fix.steps))], indent=2))
    if workloads:
        blocks += (Gap(), table(COLUMNS, map(row, workloads)), Paragraph(LEGEND, "dim"))
    return Document(summary(workloads), blocks)


def entry_line(entry: Entry) -> str:
    """Return a line of the timeline."""
    return plain([f"{time_text(entry.at)}  {entry.workload}{': ' if entry.workload else ''}", entry.text])


def as_data(name: str, workloads: Sequence[Workload], now: Instant) -> Obj:
    """Return the fields of `Workload`; times in RFC 3339, and the durations of the error budget in seconds."""
    listed = [_with_times(orjson.loads(orjson.dumps(for_json(workload)))) for workload in workloads]
    for budget in filter(None, (workload["error_budget"] for workload in listed)):
        budget.update({f"{key}_seconds": budget.pop(key) // SECOND for key in _DURATIONS})
    return {"cluster": name, "at": time_text(now), "summary": summary(workloads), "workloads": listed}


def _with_times(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: time_text(item) if key == "since" and item else _with_times(item) for key, item in value.items()}
    return [_with_times(item) for item in value] if isinstance(value, list) else value


def state_formats(name: str, workloads: Sequence[Workload], now: Instant) -> Formats:
    return Formats(lambda: as_data(name, workloads, now), lambda _: state_document(workloads, now))
