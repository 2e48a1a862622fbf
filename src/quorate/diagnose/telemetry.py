"""What alerts and metrics say about workloads: slow or failing answers, loss, and limits that are reached.

telemetry.yaml has the kinds, with the names of alerts and the queries for Prometheus.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any

from quorate.kube.clock import Instant
from quorate.model.measurements import Sign

Points = Sequence[tuple[Instant, float]]
"""The values of a metric, oldest first."""
ALERT_ONLY = {"QuorateLeaderChurn": "leader-churn", "QuorateBackupOld": "backup-old"}
"""Kinds of signs without a query, by their alert. They say nothing about slow answers or limits."""


@dataclass(frozen=True, slots=True)
class Telemetry:
    """A kind of trouble, as in telemetry.yaml."""

    kind: str
    alerts: re.Pattern[str]
    query: str
    above: float
    times: float
    unit: str
    message: str


@lru_cache(maxsize=1)
def kinds() -> tuple[Telemetry, ...]:
    from quorate.kube import go_yaml

    rows = go_yaml.load(Path(__file__).with_name("telemetry.yaml").read_bytes())
    return tuple(_telemetry(row) for row in rows)


def _telemetry(row: Mapping[str, Any]) -> Telemetry:
    queries = [row["query"].replace("METRIC", metric) for metric in row.get("metrics") or ("",)]
    queries += [row["also"]] if "also" in row else []
    return Telemetry(
        row["kind"],
        re.compile(row["alerts"], re.I),
        " or ".join(queries),
        float(row["above"]),
        float(row["times"]),
        row["unit"],
        row["message"],
    )


def query_for(telemetry: Telemetry, namespace: str | None) -> str:
    """Return the PromQL for a namespace; None: for all."""
    is_in = f'="{namespace}"' if namespace else '!=""'
    scoped = telemetry.query.replace("SCOPE", f"namespace{is_in}")
    return scoped.replace("MESH", f"destination_workload_namespace{is_in}")


def kind_of(alert: str) -> str:
    """Return the kind of trouble that the name of an alert means; "" if it means none of them."""
    return next((t.kind for t in kinds() if t.alerts.search(alert)), "")


@dataclass(frozen=True, slots=True)
class Alert:
    """An alert. `started_at` (startsAt, activeAt) is later than the problem by the `for` duration of its rule."""

    name: str
    labels: Mapping[str, str]
    started_at: Instant | None

    @property
    def namespace(self) -> str | None:
        return self.label("namespace") or None

    def label(self, name: str) -> str:
        """Return the label of the object, not of the scrape target.

        Unless a scrape honors labels, Prometheus renames the object's labels to exported_*; the plain ones are those of
        kube-state-metrics itself.
        """
        return self.labels.get(f"exported_{name}") or self.labels.get(name) or ""


def signs_of_alerts(alerts: Iterable[Alert]) -> Iterator[Sign]:
    for alert in alerts:
        if kind := ALERT_ONLY.get(alert.name) or kind_of(alert.name):
            yield Sign(kind, f"the alert {alert.name} fires", alert.labels, alert.started_at)


def sign_of_metric(telemetry: Telemetry, labels: Mapping[str, str], points: Points) -> Sign | None:
    """Compare the last values of a metric with the usual one; None if they are as usual, or not too high.

    The usual value is the first quartile: trouble that has lasted for most of the time cannot be told from it.
    """
    values = [(at, value) for at, value in points if value == value]  # 0/0 is NaN: there was no request
    if len(values) < 2:
        return None
    usual = sorted(v for _, v in values)[len(values) // 4]
    threshold = max(telemetry.above, telemetry.times * usual)
    since = None
    for at, value in reversed(values):
        if value <= threshold:
            break
        since = at
    if since is None or since == values[-1][0]:
        return None  # a single value may be a coincidence
    text = telemetry.message.replace("VALUE", _written(values[-1][1], telemetry.unit))
    return Sign(telemetry.kind, text.replace("USUAL", _written(usual, telemetry.unit)), labels, since)


def _written(value: float, unit: str) -> str:
    return f"{value:.0%}" if unit == "percent" else f"{value:.1f} s" if value >= 1 else f"{value * 1000:.0f} ms"
