"""The report of a live rehearsal: predicted beside observed."""

from collections.abc import Collection
from dataclasses import asdict
from typing import Any

from quorate.drills.timeline import timeline_data
from quorate.kube.clock import SECOND
from quorate.rehearse.live.result import LiveDrill, LiveRehearsal
from quorate.report.document import Document, Paragraph
from quorate.report.formats import Formats

DURATIONS = ("longest_outage", "total_outage", "client_outage", "untimed_client_outage", "recovery")


def live_formats(result: LiveRehearsal, failing: Collection[str]) -> Formats:
    return Formats(
        kind="LiveRehearsalReport",
        exit_code=result.exit_code(failing),
        data=lambda: _data(result),
        document=lambda _: plan_document(result),
        warnings=result.warnings,
    )


def plan_document(plan: LiveRehearsal) -> Document:
    lines = (f"{one.drill.name}: {one.skipped or one.predicted.verdict}" for one in plan.drills)
    return Document("", tuple(map(Paragraph, lines)))


def _data(result: LiveRehearsal) -> dict[str, Any]:
    return {
        "workload": result.application.title,
        "software": result.application.software.id,
        "versions": dict(result.versions),
        "max_sleep": result.max_sleep / SECOND,
        "timeout": result.timeout / SECOND,
        "nodes": result.nodes,
        "zones": result.zones,
        "drills": [_drill(one) for one in result.drills],
        "restored": result.restored,
        "left": result.left,
        "stopped": result.stopped,
    }


def _drill(one: LiveDrill) -> dict[str, Any]:
    predicted, observed = one.predicted, one.observed
    conditions = asdict(one.conditions)
    return {
        "drill": one.drill.name,
        "skipped": one.skipped,
        "conditions": conditions | {name: _seconds(conditions[name]) for name in ("pod_start", "dns_cache")},
        "predicted": {
            **_figures(predicted),
            "lost_writes": predicted.lost_writes + predicted.lost_newest,
            "condition": predicted.condition,
        },
        "observed": observed
        and {
            **_figures(observed),
            "lost_writes": observed.lost_writes,
            "acknowledged_writes": observed.acknowledged_writes,
            "pod_starts": [*map(_seconds, observed.pod_starts)],
            "timeline": timeline_data(observed.timeline),
        },
    }


def _figures(result: Any) -> dict[str, Any]:
    return {
        "verdict": result.verdict,
        "why": result.why,
        **{name: _seconds(getattr(result, name)) for name in DURATIONS},
    }


def _seconds(duration: int | None) -> float | None:
    return None if duration is None else round(duration / SECOND, 1)
