"""Measurements as a document and as data."""

import math
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from quorate.kube.clock import SECOND
from quorate.kube.times import human_duration
from quorate.model.wording import some
from quorate.monitoring.indicators import Unit
from quorate.report.document import Document, Gap, Paragraph, Row, Table
from quorate.report.formats import Formats
from quorate.watch.indicators.measurement import Measurement, Result

NAMED = 3
"""Values and gaps that the text names for one indicator."""
WORDS: dict[Result, str] = {
    "missed": "missed",
    "met": "met",
    "measured": "measured",
    "nothing-to-measure": "nothing to measure",
    "not-measurable": "not measurable here",
}


def number_text(number: float, unit: Unit) -> str:
    if math.isinf(number):
        return "never" if unit == "seconds" else str(number)
    if unit == "ratio":  # rounded down, so that what misses 99.9% does not read as 99.9%
        return f"{math.floor(round(number * 10_000, 6)) / 100:g}%"
    if unit == "seconds":
        return f"{number * 1000:.3g}ms" if 0 < abs(number) < 1 else human_duration(round(number) * SECOND)
    return f"{round(number, 1):g}" + {"per-second": "/s", "factor": "x"}.get(unit, "")


def measurements_document(measurements: Sequence[Measurement], source: str) -> Document:
    """Return a row for each indicator, and below it what was measured of whom."""
    rows = [Row(_row(measurement), list(_details(measurement))) for measurement in measurements]
    counts = Counter(measurement.result for measurement in measurements)
    summary = ", ".join(f"{counts[result]} {words}" for result, words in WORDS.items() if counts[result])
    headings = ("ID", "Indicator", "Target", "Worst", "Result")
    return Document("", [Table(headings, rows), Gap(), Paragraph(f"{source}: {summary}.")])


def _row(measurement: Measurement) -> tuple[str, ...]:
    indicator, values, result = measurement.indicator, measurement.values, WORDS[measurement.result]
    if measurement.missed:
        result = f"MISSED by {len(measurement.missed)} of {len(values)}"
    elif values and measurement.gaps:
        result += ", as far as measured"
    worst = number_text(values[0].number, indicator.unit) if values else "-"
    return indicator.id, indicator.title, indicator.target, worst, result


def _details(measurement: Measurement) -> Iterator[str]:
    indicator = measurement.indicator
    if measurement.values:
        worst = measurement.missed or measurement.values[: 1 if indicator.good else NAMED]
        named = some([f"{value.subject} {number_text(value.number, indicator.unit)}" for value in worst], NAMED)
        is_sample = not measurement.missed and len(worst) < len(measurement.values)
        yield f"{indicator.measures}: {named}" + f" (the worst of {len(measurement.values)})" * is_sample
    if measurement.gaps:
        advice = f"; needs {measurement.advice}" if measurement.advice else ""
        yield ("not measured: " if measurement.values else "") + some(measurement.gaps, NAMED, "; ") + advice


def measurements_data(measurements: Sequence[Measurement], source: str) -> dict[str, Any]:
    """Return what -o json prints. A value is null if it is infinite, which JSON cannot say."""
    return {"source": source, "indicators": list(map(_data, measurements))}


def _data(measurement: Measurement) -> dict[str, Any]:
    indicator = measurement.indicator
    values = [
        {"subject": v.subject, "value": None if math.isinf(v.number) else v.number, "met": indicator.meets(v.number)}
        for v in measurement.values
    ]
    return {
        "id": indicator.id,
        "title": indicator.title,
        "target": indicator.target,
        "result": measurement.result,
        "measures": indicator.measures,
        "unit": indicator.unit,
        "values": values,
        "gaps": list(measurement.gaps),
        "needs": measurement.advice,
        "expr": indicator.expr,
    }


def measurements_formats(found: Sequence[Measurement], source: str) -> Formats:
    return Formats(lambda: measurements_data(found, source), lambda _: measurements_document(found, source))
