"""Measures the indicators of `quorate alerts indicators`: from the objects of a cluster, or from the series of Prometheus."""

import math
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Literal

from quorate.checks.backups import newest_backup
from quorate.checks.resources import CLAIMS, PODS, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import own_volumes
from quorate.inputs.cluster import read_cluster
from quorate.kube import Obj
from quorate.kube.claims import VOLUME_ATTACHMENTS, is_attached, volume_of
from quorate.kube.clock import SECOND
from quorate.kube.objects import conditions_of, name_of
from quorate.kube.pod import claim_names, is_ready, is_terminating, phase
from quorate.kube.stateful_sets import REVISIONS
from quorate.kube.times import human_duration
from quorate.model.evidence import Evidence, ListRequest, UnreadResource
from quorate.model.wording import some
from quorate.monitoring.family import seconds, text
from quorate.monitoring.indicators import INDICATORS, Indicator, Unit
from quorate.monitoring.promql import selectors
from quorate.monitoring.restore_drills import DRILL_PREFIX, HISTORY, newest_results
from quorate.report.document import Document, Gap, Paragraph, Row, Table
from quorate.report.formats import Formats
from quorate.sources.alerts import InputError
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.reader import UnreadError
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError

# The values of one indicator, and how they compare with its target.

Result = Literal["missed", "met", "measured", "nothing-to-measure", "not-measurable"]
"""measured: there are values, but no limit. nothing-to-measure: the source is there, but e.g. no rollout has happened."""


@dataclass(frozen=True, slots=True)
class Value:
    """`subject` is e.g. "prod/db" or "prod/db (data-db-0)". `number` is in the indicator's unit; infinite: it never succeeded."""

    subject: str
    number: float


@dataclass(frozen=True, slots=True)
class Measurement:
    """`indicator.measures` says what was measured here, which may be less than its expression measures.

    values   the worst first
    gaps     why there are no values, or why some may be missing
    advice   by what it could be measured; "" if nothing is missing
    """

    indicator: Indicator
    values: tuple[Value, ...] = ()
    gaps: tuple[str, ...] = ()
    advice: str = ""

    @property
    def missed(self) -> tuple[Value, ...]:
        return tuple(value for value in self.values if not self.indicator.meets(value.number))

    @property
    def result(self) -> Result:
        if not self.values:
            return "not-measurable" if self.gaps else "nothing-to-measure"
        return "measured" if self.indicator.good is None else "missed" if self.missed else "met"


def worst_first(indicator: Indicator, values: Iterable[Value]) -> tuple[Value, ...]:
    sign = 1 if indicator.good is not None and indicator.good[0] == ">=" else -1
    return tuple(sorted(values, key=lambda value: (sign * value.number, value.subject)))


# Measures what the objects of a cluster tell of the indicators. They have no past, so some values are only stand-ins.

MORE_RESOURCES = (VOLUME_ATTACHMENTS, REVISIONS)
"""What must be read besides the input of an audit."""
ATTACH_PATIENCE = 30
"""Seconds for which an attachment without an error may be under way: the target of attach-latency."""


class _Cluster:
    """The workloads of the input, and the attachments by volume."""

    def __init__(self, given: Evidence) -> None:
        self.evidence, self.now = given, given.now // SECOND
        self.workloads = [workload for scope in scopes_of(given) for workload in scope.workloads]
        self._attachments: dict[str, list[Obj]] = {}
        for attachment in self.evidence.list(VOLUME_ATTACHMENTS):
            if not is_terminating(attachment) and (volume := volume_of(attachment)):
                self._attachments.setdefault(volume, []).append(attachment)

    def attachments(self, workload: AuditedWorkload) -> Iterator[tuple[str, Obj]]:
        """Yield (claim, attachment)."""
        for claim in _claims(workload):
            volume = text(workload.scope.get(CLAIMS, claim), "spec.volumeName")
            yield from ((claim, attachment) for attachment in self._attachments.get(volume, ()))


Found = Iterator[Value | str]
"""Values, and reasons why some are missing."""


def _availability(cluster: _Cluster) -> Found:
    for workload in cluster.workloads:
        if workload.replicas:
            ready = sum(is_ready(pod) and not is_terminating(pod) for pod in workload.pods)
            yield _value(workload, min(1, ready / workload.replicas))


def _attach_success(cluster: _Cluster) -> Found:
    for workload in cluster.workloads:
        ended = [
            is_attached(a)
            for _, a in cluster.attachments(workload)
            if is_attached(a) or text(a, "status.attachError") or cluster.now - _created(a) >= ATTACH_PATIENCE
        ]
        if ended:
            yield _value(workload, sum(ended) / len(ended))


def _backup_age(cluster: _Cluster) -> Found:
    for workload in cluster.workloads:
        if workload.keeps_data if workload.application is not None else own_volumes(workload):
            status = newest_backup(workload)
            if status.state == "unknown":
                yield f"{_name(workload)}: {status.reason}"
            elif status.age is not None or status.state == "none":
                yield _value(workload, math.inf if status.age is None else status.age // SECOND)


def _rollout_success(cluster: _Cluster) -> Found:
    """A return to an earlier template re-uses its revision under a new number, which leaves a gap in the numbers."""
    for workload in (w for w in cluster.workloads if w.is_stateful_set):
        numbers = [revision["revision"] for revision in cluster.evidence.owned(REVISIONS, workload.obj)] or [1]
        is_untruncated = len(numbers) <= workload.obj["spec"].get("revisionHistoryLimit", 10)
        if changes := max(numbers) - (1 if is_untruncated else min(numbers)):
            yield _value(workload, min(1, (len(numbers) - 1) / changes))


def _deleted_claims(cluster: _Cluster) -> Found:
    counts: Counter[str] = Counter()
    for claim in cluster.evidence.list(CLAIMS):
        counts[claim["metadata"]["namespace"]] += is_terminating(claim)
    for volume in cluster.evidence.list(VOLUMES):
        if text(volume, "status.phase") == "Released":
            counts[text(volume, "spec.claimRef.namespace")] += 1
    for namespace, count in counts.items():
        if namespace in (cluster.evidence.namespaces or (namespace,)) and not namespace.startswith(DRILL_PREFIX):
            yield Value(namespace, count)


def _attach_latency(cluster: _Cluster) -> Found:
    for workload in cluster.workloads:
        for claim, attachment in cluster.attachments(workload):
            # No field has the time of the attachment, but the API server notes when the attacher wrote the status.
            entries = attachment["metadata"].get("managedFields") or ()
            written = [seconds(e["time"]) for e in entries if e.get("subresource") == "status" and e.get("time")]
            if not is_attached(attachment):
                yield _value(workload, cluster.now - _created(attachment), claim)
            elif written:
                yield _value(workload, min(written) - _created(attachment), claim)
            else:
                yield "some VolumeAttachments have no managedFields"


def _pending(cluster: _Cluster) -> Found:
    for workload in cluster.workloads:
        for pod in workload.pods:
            conditions = conditions_of(pod)
            since = next((c.get("lastTransitionTime") for c in conditions if c["type"] == "PodScheduled"), None)
            if not pod["spec"].get("nodeName"):
                yield _value(workload, cluster.now - _created(pod), name_of(pod))
            elif since:
                yield _value(workload, seconds(since) - _created(pod), name_of(pod))


def _disk_usage(cluster: _Cluster) -> Found:
    given = cluster.evidence
    for workload in cluster.workloads:
        for pod in (pod for pod in workload.pods if phase(pod) == "Running"):
            for claim in claim_names(pod):
                if stats := given.volume_stats.get((workload.ref.namespace, claim)):
                    yield _value(workload, max(stats.share, stats.inode_share), claim)
                else:
                    node = pod["spec"].get("nodeName")
                    yield given.unread_stats.get(node, "a kubelet does not report a claim").replace(
                        f" node {node}", " them"
                    )


def _restore_time(cluster: _Cluster) -> Found:
    drilled = False
    for history in (obj for obj in cluster.evidence.list("configmaps") if name_of(obj) == HISTORY):
        for name, result in newest_results(history):
            times = [result[f] for f in ("readySeconds", "verifiedSeconds") if type(result.get(f)) is int]
            has_failed, drilled = result.get("verdict") == "failed" or not times, True
            yield Value(f"{history['metadata']['namespace']}/{name}", math.inf if has_failed else max(times))
    if not drilled:
        yield "no restore drill has run"


def _claims(workload: AuditedWorkload) -> dict[str, None]:
    return dict.fromkeys(claim for pod in workload.pods for claim in claim_names(pod))


def _created(obj: Obj) -> int:
    return seconds(obj["metadata"]["creationTimestamp"])


def _name(workload: AuditedWorkload) -> str:
    return f"{workload.ref.namespace}/{workload.ref.name}"


def _value(workload: AuditedWorkload, number: float, part: str = "") -> Value:
    return Value(_name(workload) + (f" ({part})" if part else ""), max(0, number))


@dataclass(frozen=True, slots=True)
class Method:
    """How the objects tell of an indicator. `measures` "": the same as its expression. `advice` is for gaps."""

    measure: Callable[[_Cluster], Found]
    reads: tuple[str, ...]
    measures: str = ""
    advice: str = ""


METHODS: Mapping[str, Method] = {
    "availability": Method(_availability, (PODS,), "share of the wanted members that are ready now"),
    "attach-success": Method(
        _attach_success, (PODS, CLAIMS, VOLUME_ATTACHMENTS), "share of the present VolumeAttachments that are attached"
    ),
    "backup-age": Method(_backup_age, ()),
    "rollout-success": Method(
        _rollout_success,
        (REVISIONS,),
        "share of the kept changes of the template that were no return to an earlier one",
    ),
    "pvc-deletions": Method(
        _deleted_claims, (CLAIMS, VOLUMES), "claims that are being deleted, and Released volumes of deleted ones"
    ),
    "attach-latency": Method(
        _attach_latency, (PODS, CLAIMS, VOLUME_ATTACHMENTS), "time that a present VolumeAttachment took, or has waited"
    ),
    "pending-time": Method(_pending, (PODS,)),
    "disk-usage": Method(
        _disk_usage, (PODS,), advice="the right to get nodes/proxy, or --prometheus URL; and a driver that reports it"
    ),
    "restore-time": Method(_restore_time, ("configmaps",), advice="`quorate drill restore statefulset/NAME`"),
}


def measure_objects(given: Evidence) -> tuple[Measurement, ...]:
    """Measure every indicator."""
    cluster = _Cluster(given)
    return tuple(_measure(indicator, cluster) for indicator in INDICATORS)


def _measure(indicator: Indicator, cluster: _Cluster) -> Measurement:
    method = METHODS.get(indicator.id)
    if method is None:
        advice = f"--prometheus URL with {indicator.source}"
        return Measurement(indicator, gaps=("not in the Kubernetes API",), advice=advice)
    indicator = replace(indicator, measures=method.measures or indicator.measures)
    if lacking := [resource for resource in method.reads if cluster.evidence.why_unread(resource)]:
        reasons = tuple(f"{resource}: {cluster.evidence.why_unread(resource)}" for resource in lacking)
        return Measurement(indicator, gaps=reasons, advice=f"the right to list {', '.join(lacking)}")
    found = list(method.measure(cluster))
    gaps = tuple(dict.fromkeys(item for item in found if isinstance(item, str)))
    values = worst_first(indicator, (item for item in found if isinstance(item, Value)))
    return Measurement(indicator, values, gaps, method.advice if gaps else "")


# Measures the indicators with their expressions.

Series = tuple[Mapping[str, str], float]
Query = Callable[[str], Sequence[Series]]
"""Returns the present series of an expression. Raises QueryError."""
PARTS = ("persistentvolumeclaim", "pod", "slo")
"""Labels for a part of a workload, the most telling first."""


class QueryError(Exception):
    """An expression was refused, or not answered in time. The message has one line."""


def measure_series(query: Query, namespace: str, own: Mapping[str, str]) -> tuple[Measurement, ...]:
    """Measure every indicator. `own`: id -> the user's expression. Raises QueryError if one of those fails.

    With a `namespace`, series of other namespaces are left out. Those without one concern the whole cluster, and stay.
    """
    out = []
    for indicator in INDICATORS:
        try:
            if indicator.id in own:
                replaced = replace(
                    indicator, expr=own[indicator.id], needs=(), measures="your query", source="your exporter"
                )
                out.append(_measure_series(replaced, query, namespace))
            else:
                out.append(_measure_series(indicator, query, namespace))
        except QueryError as error:
            if indicator.id in own:
                raise QueryError(f"--query {indicator.id}: {error}") from None
            out.append(Measurement(indicator, gaps=(str(error),)))
    return tuple(out)


def _measure_series(indicator: Indicator, query: Query, namespace: str) -> Measurement:
    if not indicator.expr:
        return Measurement(indicator, gaps=("every exporter has its own name for it",), advice=indicator.source)
    if values := worst_first(indicator, _values(query(indicator.expr), namespace)):
        return Measurement(indicator, values)
    needs = indicator.needs or dict.fromkeys(s.metric for s in selectors(indicator.expr) if s.metric)
    if missing := [metric for metric in needs if not query(f"count({metric})")]:
        return Measurement(indicator, gaps=(f"missing: {', '.join(missing)}",), advice=indicator.source)
    return Measurement(indicator)


def _values(series: Sequence[Series], namespace: str) -> Iterator[Value]:
    for labels, number in series:
        if not math.isnan(number) and (not namespace or labels.get("namespace", namespace) == namespace):
            yield Value(_subject(labels), number)


def _subject(labels: Mapping[str, str]) -> str:
    """Return e.g. "prod/db (data-db-0)", "eu: prod/db" or "schedule=nightly"."""
    names = [labels[label] for label in ("statefulset", *PARTS) if labels.get(label)]
    text = "/".join(filter(None, (labels.get("namespace"), *names[:1]))) + "".join(f" ({name})" for name in names[1:2])
    others = ", ".join(f"{label}={value}" for label, value in labels.items() if label not in ("cluster", "__name__"))
    return ": ".join(filter(None, (labels.get("cluster"), text or others))) or "the cluster"


# Measure the indicators of a live cluster, or in Prometheus: `quorate alerts indicators`. Nothing is written.

MAX_REQUESTS = 200
"""About 25 lists; the rest is for kubelets."""


def measure_cluster(cluster: ClusterClient, namespace: str) -> tuple[Measurement, ...]:
    """`namespace` "": all. Raises ClusterError, also if the StatefulSets cannot be read."""
    cluster.max_requests = MAX_REQUESTS
    evidence = read_cluster(cluster, namespace or None, more=[ListRequest(resource) for resource in MORE_RESOURCES])
    if refusal := evidence.why_unread(SETS):
        raise UnreadError(cluster.source, UnreadResource(SETS, namespace, refusal))
    return measure_objects(evidence)


def measure_prometheus(url: str, namespace: str, own: Mapping[str, str]) -> tuple[Measurement, ...]:
    """`own`: id -> the user's expression. Raises InputError for a wrong address or login, and if one of those fails."""
    query = partial(_query, Prometheus(url))
    try:
        query("vector(1)")  # a server that is down is an error, not fifteen gaps
        return measure_series(query, namespace, own)
    except QueryError as error:
        raise InputError(str(error)) from None


def _query(prometheus: Prometheus, expr: str) -> list[Series]:
    try:
        return [(series["metric"], float(series["value"][1])) for series in prometheus.vector(expr)]
    except NoResponseError as error:
        raise QueryError(str(error)) from None
    except (IndexError, KeyError, TypeError, ValueError):
        raise QueryError(
            "its result is not a number for each series: use rate(), max_over_time() or vector()"
        ) from None


# Measurements as a document and as data.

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
