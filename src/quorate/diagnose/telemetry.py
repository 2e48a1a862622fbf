"""What alerts and metrics say is wrong, and which workloads that is about."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.target import workloads
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import name_of, uid_of
from quorate.model.measurements import Sign

Points = Sequence[tuple[Instant, float]]
"""The values of a metric, oldest first."""
ALERT_ONLY = {"QuorateLeaderChurn": "leader-churn", "QuorateBackupOld": "backup-old"}
"""Kinds of signs without a query, by their alert. They say nothing about slow answers or limits."""


@dataclass(frozen=True, slots=True)
class Telemetry:
    """A kind of trouble, with the names of its alerts and its query, as in telemetry.yaml."""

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

    The usual value is the first quartile: trouble that has lasted for most of the time cannot be distinguished from it.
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


DEGRADED = ("latency", "errors", "loss")
"""Kinds of signs that show what clients notice, but not why."""
NAMES = (
    "deployment",
    "statefulset",
    "daemonset",
    "destination_workload",
    "workload",
    "service",
    "destination_service_name",
    "service_name",
    "app",
    "application",
    "job",
)
"""Labels that name a workload or its Service."""
MAX_PODS = 2
"""Pods of one workload say the same."""
SLACK = 10 * MINUTE
"""Alerts fire some time after what they are about, each with its own delay."""


def signs_about(case: Case) -> list[Sign]:
    """Return what alerts and metrics say about a workload, oldest first."""
    found = [s for s in case.evidence.signs if s.kind not in ALERT_ONLY.values() and _concerns(case, s.labels)]
    return sorted(found, key=lambda s: s.since or 0)


def alert_about(case: Case, kind: str) -> Sign | None:
    """Return a sign of one of the kinds that only alerts give."""
    return next((s for s in case.evidence.signs if s.kind == kind and _concerns(case, s.labels)), None)


def _concerns(case: Case, labels: Mapping[str, str]) -> bool:
    label = Alert("", labels, None).label

    namespace = label("destination_workload_namespace") or label("namespace")
    if namespace and namespace != case.namespace:
        return False
    if claim := label("persistentvolumeclaim"):
        return claim in {name_of(c) for c in case.claims}
    if (pod := label("pod")) and "kube-state-metrics" not in pod:
        return pod in {p.name for p in case.pods}
    names = {case.name, *(name_of(s) for s in case.services)} if case.template else {case.name}
    return any(label(name).rpartition("/")[2] in names for name in NAMES)


def limited_neighbour(case: Case) -> Case | None:
    """Return the workload of the namespace that has reached a limit while this one is slow: that of which its log complains, or the only one."""
    slow = [s.since or 0 for s in signs_about(case) if s.kind in DEGRADED]
    if not slow:
        return None
    # What has reached its limit only later suffers from the same cause.
    limited = {
        c.name: (c, signs)
        for c in _others(case)
        if (signs := [s for s in signs_about(c) if s.kind not in DEGRADED and (s.since or 0) <= min(slow) + SLACK])
    }
    found = [c for c, _ in limited.values() if _complains_of(case, c.name)]
    # Healthy applications, too, use most of their memory.
    found = found or [c for c, signs in limited.values() if any(s.kind != "memory-nearly-full" for s in signs)]
    return found[0] if len(found) == 1 else None


def _others(case: Case) -> list[Case]:
    return [case.other(w) for w in workloads(case.evidence, case.namespace) if w is not case.obj]


def _complains_of(case: Case, name: str) -> bool:
    """Whether the log has a line of trouble with the name of another workload, or with that part of it that only this one has."""
    word = re.escape(name.rpartition("-")[2] if name.partition("-")[0] == case.name.partition("-")[0] else name)
    line = re.compile(rf"(?=.*(?:time-?out|timed out|deadline|slow|unavailable|refused)).*\b{word}\b", re.I)
    return any(
        line.search(w.text)
        for pod in case.pods[:MAX_PODS]
        for container in pod.containers
        for w in case.log_of(pod, container["name"])
    )


def troubled_callers(case: Case) -> list[str]:
    """Return the names of callers that are slow or fail."""
    callers = {uid_of(w): w for s in case.services for w, _ in case.callers_of(s)}
    cases = (case.other(w) for w in callers.values() if w is not case.obj)
    found = [c.name for c in cases if any(s.kind in DEGRADED for s in signs_about(c))]
    if found or not case.evidence.signs:
        return found
    return [c.name for c in _others(case) if (n := limited_neighbour(c)) is not None and n.obj is case.obj]
