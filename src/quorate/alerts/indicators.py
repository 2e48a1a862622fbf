"""`quorate alerts indicators`: measure health indicators from Kubernetes objects or from Prometheus."""

import math
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Literal, get_args

from quorate.checks.backup_status import newest_backup
from quorate.checks.resources import CLAIMS, PODS, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import own_volumes
from quorate.inputs.cluster import read_cluster
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.claims import VOLUME_ATTACHMENTS, is_attached, volume_of
from quorate.kube.clock import SECOND
from quorate.kube.objects import conditions_of, name_of
from quorate.kube.pod import claim_names, is_ready, is_terminating, phase
from quorate.kube.stateful_sets import REVISIONS
from quorate.kube.times import human_duration
from quorate.model.evidence import Evidence, ListRequest, UnreadResource
from quorate.model.fix import ObjectRef
from quorate.model.status.group import GroupStatus
from quorate.model.wording import some
from quorate.monitoring.family import seconds, text
from quorate.monitoring.indicators import INDICATORS, Indicator, Unit
from quorate.monitoring.promql import selectors
from quorate.monitoring.restore_tests import HISTORY, RESTORE_PREFIX, newest_results
from quorate.report.document import Document, Gap, Paragraph, Row, Table
from quorate.report.formats import Formats
from quorate.sources.alerts import InputError
from quorate.sources.cluster.reader import UnreadError
from quorate.sources.members import Members, seconds_behind
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError

# The values of one indicator, and how they compare with its target.

Result = Literal["missed", "met", "measured", "no-data", "unknown"]
"""measured: there are values, but no limit. no-data: the source is there, but e.g. no rollout has happened."""


@dataclass(frozen=True, slots=True)
class Value:
    """`subject` is e.g. "statefulset/db in prod (data-db-0)". `number` is in the indicator's unit; infinite: never succeeded."""

    subject: str
    number: float
    workload: ObjectRef | None = None


@dataclass(frozen=True, slots=True)
class Measurement:
    """`indicator.measures` says what was measured here, which may be less than its expression measures.

    values   the worst first
    gaps     why there are no values, or why some may be missing
    advice   what is needed to measure it; "" if nothing is missing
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
            return "unknown" if self.gaps else "no-data"
        return "measured" if self.indicator.good is None else "missed" if self.missed else "met"


def worst_first(indicator: Indicator, values: Iterable[Value]) -> tuple[Value, ...]:
    sign = 1 if indicator.good is not None and indicator.good[0] == ">=" else -1
    return tuple(sorted(values, key=lambda value: (sign * value.number, value.subject)))


# Measurements from Kubernetes objects. They have no history, so some values are approximations.

MORE_RESOURCES = (VOLUME_ATTACHMENTS, REVISIONS)
"""What must be read besides the input of an audit."""
ATTACH_TIMEOUT = 30
"""Seconds for which an attachment without an error may be in progress: the target of attach-latency."""


Select = Callable[[list[Obj]], list[Obj]]
"""Returns the workloads that the user has asked about."""


class _Cluster:
    """The selected workloads, and the attachments by volume."""

    def __init__(self, given: Evidence, select: Select) -> None:
        self.evidence, self.now = given, given.now // SECOND
        workloads = [workload for scope in scopes_of(given) for workload in scope.workloads]
        selected = set(map(id, select([workload.obj for workload in workloads])))
        self.workloads = [workload for workload in workloads if id(workload.obj) in selected]
        self.excluded = {workload.ref for workload in workloads if id(workload.obj) not in selected}
        applications = ((w.application, w) for w in reversed(self.workloads) if w.application)
        self.replicated = {one: w for one, w in applications if not one.is_single}
        self._attachments: dict[str, list[Obj]] = {}
        for attachment in self.evidence.list(VOLUME_ATTACHMENTS):
            if not is_terminating(attachment) and (volume := volume_of(attachment)):
                self._attachments.setdefault(volume, []).append(attachment)

    def attachments(self, workload: AuditedWorkload) -> Iterator[tuple[str, Obj]]:
        """Yield (PVC, attachment)."""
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
            if is_attached(a) or text(a, "status.attachError") or cluster.now - _created(a) >= ATTACH_TIMEOUT
        ]
        if ended:
            yield _value(workload, sum(ended) / len(ended))


def _backup_age(cluster: _Cluster) -> Found:
    for workload in cluster.workloads:
        if workload.keeps_data if workload.application is not None else own_volumes(workload):
            status = newest_backup(workload)
            if status.state == "unknown":
                yield f"{workload.ref.full_name}: {status.reason}"
            elif status.age is not None or status.state == "none":
                yield _value(workload, math.inf if status.age is None else status.age // SECOND)


def _replication_lag(cluster: _Cluster) -> Found:
    for application, workload in cluster.replicated.items():
        for member in GroupStatus(application, cluster.evidence.answers).members:
            if (lag := seconds_behind(member)) is not None:
                yield _value(workload, lag, member.name)
            elif member.state is None:
                yield f"{member.name} {member.answer.failure}"
            elif not member.state.leads and member.state.holds_data and member.group.leaders:
                yield f"the lag of {member.name} is unknown"


def _rollout_success(cluster: _Cluster) -> Found:
    """A rollback reuses its revision under a new number, which leaves a gap in the numbers."""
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
        if namespace in (cluster.evidence.namespaces or (namespace,)) and not namespace.startswith(RESTORE_PREFIX):
            yield Value(f"namespace/{namespace}", count)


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
                    yield given.unread_stats.get(node, "a kubelet reports no usage for a PVC").replace(
                        f" node {node}", " them"
                    )


def _restore_time(cluster: _Cluster) -> Found:
    tested = False
    for history in (obj for obj in cluster.evidence.list("configmaps") if name_of(obj) == HISTORY):
        for name, result in newest_results(history):
            times = [result[f] for f in ("readySeconds", "verifiedSeconds") if type(result.get(f)) is int]
            ref = ObjectRef("StatefulSet", history["metadata"]["namespace"], name)
            if ref not in cluster.excluded:
                has_failed, tested = result.get("verdict") == "failed" or not times, True
                yield Value(ref.full_name, math.inf if has_failed else max(times), ref)
    if not tested:
        yield "no restore test has run"


def _claims(workload: AuditedWorkload) -> dict[str, None]:
    return dict.fromkeys(claim for pod in workload.pods for claim in claim_names(pod))


def _created(obj: Obj) -> int:
    return seconds(obj["metadata"]["creationTimestamp"])


def _value(workload: AuditedWorkload, number: float, part: str = "") -> Value:
    return Value(workload.ref.full_name + (f" ({part})" if part else ""), max(0, number), workload.ref)


@dataclass(frozen=True, slots=True)
class Method:
    """How to measure an indicator from objects. `measures` "": the same as its expression. `advice` is for gaps."""

    measure: Callable[[_Cluster], Found]
    reads: tuple[str, ...]
    measures: str = ""
    advice: str = ""


METHODS: Mapping[str, Method] = {
    "availability": Method(_availability, (PODS,), "fraction of the desired replicas that are ready now"),
    "attach-success": Method(
        _attach_success,
        (PODS, CLAIMS, VOLUME_ATTACHMENTS),
        "fraction of the current VolumeAttachments that are attached",
    ),
    "replication-lag": Method(_replication_lag, (PODS,), advice="--exec, and permission for pods/exec"),
    "backup-age": Method(_backup_age, ()),
    "rollout-success": Method(
        _rollout_success, (REVISIONS,), "fraction of the rollouts in the revision history that were not rollbacks"
    ),
    "pvc-deletions": Method(_deleted_claims, (CLAIMS, VOLUMES), "Terminating PVCs and Released PersistentVolumes"),
    "attach-latency": Method(
        _attach_latency,
        (PODS, CLAIMS, VOLUME_ATTACHMENTS),
        "time that a current VolumeAttachment took, or has been waiting",
    ),
    "pending-time": Method(_pending, (PODS,)),
    "disk-usage": Method(
        _disk_usage,
        (PODS,),
        advice="permission to get nodes/proxy or --prometheus URL, and a CSI driver that reports usage",
    ),
    "restore-time": Method(_restore_time, ("configmaps",), advice="`quorate claims restore-test statefulset/NAME`"),
}


def measure_objects(given: Evidence, select: Select = list, members: Members | None = None) -> tuple[Measurement, ...]:
    """Measure every indicator. `members` asks the selected applications that replicate."""
    cluster = _Cluster(given, select)
    if members is not None:
        cluster.evidence = replace(given, answers=members.ask([*cluster.replicated]))
    return tuple(_measure(indicator, cluster) for indicator in INDICATORS)


def _measure(indicator: Indicator, cluster: _Cluster) -> Measurement:
    method = METHODS.get(indicator.id)
    if method is None:
        advice = f"--prometheus URL with {indicator.source}"
        return Measurement(indicator, gaps=("not in the Kubernetes API",), advice=advice)
    indicator = replace(indicator, measures=method.measures or indicator.measures)
    if lacking := [resource for resource in method.reads if cluster.evidence.why_unread(resource)]:
        reasons = tuple(f"{resource}: {cluster.evidence.why_unread(resource)}" for resource in lacking)
        return Measurement(indicator, gaps=reasons, advice=f"permission to list {', '.join(lacking)}")
    found = list(method.measure(cluster))
    gaps = tuple(dict.fromkeys(item for item in found if isinstance(item, str)))
    values = worst_first(indicator, (item for item in found if isinstance(item, Value)))
    return Measurement(indicator, values, gaps, method.advice if gaps else "")


# Measurements from Prometheus.

Series = tuple[Mapping[str, str], float]
Query = Callable[[str], Sequence[Series]]
"""Returns the present series of an expression. Raises QueryError."""
PARTS = ("persistentvolumeclaim", "pod", "slo")
"""Labels for a part of a workload, the most specific first."""


class QueryError(Exception):
    """An expression was rejected or timed out. The message has one line."""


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
    if values := worst_first(indicator, _values(query(indicator.expr), namespace)):
        return Measurement(indicator, values)
    needs = indicator.needs or dict.fromkeys(s.metric for s in selectors(indicator.expr) if s.metric)
    if missing := [metric for metric in needs if not query(f"count({metric})")]:
        return Measurement(indicator, gaps=(f"missing: {', '.join(missing)}",), advice=indicator.source)
    return Measurement(indicator)


def _values(series: Sequence[Series], namespace: str) -> Iterator[Value]:
    for labels, number in series:
        if not math.isnan(number) and (not namespace or labels.get("namespace", namespace) == namespace):
            yield _series_value(labels, number)


def _series_value(labels: Mapping[str, str], number: float) -> Value:
    """The subject is e.g. "statefulset/db in prod (data-db-0)", "eu: pod/x in prod" or "schedule=nightly"."""
    owner = "statefulset" if labels.get("statefulset") else "workload"
    named = [(label, labels[label]) for label in (owner, *PARTS) if labels.get(label)]
    namespace = labels.get("namespace", "")
    if named:
        text = "/".join(named[0]) + f" in {namespace}" * bool(namespace) + "".join(f" ({n})" for _, n in named[1:2])
    else:
        others = ", ".join(f"{key}={value}" for key, value in labels.items() if key not in ("cluster", "__name__"))
        text = f"namespace/{namespace}" if namespace else others
    workload = ObjectRef("StatefulSet", namespace, labels["statefulset"]) if labels.get("statefulset") else None
    return Value(": ".join(filter(None, (labels.get("cluster"), text))) or "the cluster", number, workload)


# From the input to the report.

MAX_REQUESTS = 200
"""About 25 lists; the rest is for kubelets."""


def measure_input(given: Input, own: Mapping[str, str], *, ask: bool = True) -> Formats:
    """Measure in the input's Prometheus, or else its objects. `own`: indicator -> the user's PromQL. Raises QuorateError.

    ask   whether to query the members of a live cluster for their lag
    """
    if given.prometheus:
        source, namespace, found = given.prometheus, given.namespace, _measure_prometheus(given, given.prometheus, own)
    else:
        source, namespace, found = given.cluster.source, given.scope, _measure_cluster(given, ask)
    source += f", namespace {namespace}" if namespace else ""
    return Formats(
        kind="IndicatorReport",
        exit_code=1 if any(m.missed for m in found) else 0 if any(m.values for m in found) else 2,
        warnings=() if given.is_live else given.snapshot.remarks,
        data=lambda: measurements_data(found, source),
        document=lambda _: measurements_document(found, source),
    ).lacking(given.not_judged)


def _measure_cluster(given: Input, ask: bool) -> Sequence[Measurement]:
    given.cluster.max_requests = MAX_REQUESTS
    evidence = read_cluster(given.cluster, given.scope, more=[ListRequest(resource) for resource in MORE_RESOURCES])
    if refusal := evidence.why_unread(SETS):
        raise UnreadError(given.cluster.source, UnreadResource(SETS, given.scope or "", refusal))
    return measure_objects(evidence, given.select, Members.of(given.cluster) if ask and given.is_live else None)


def _measure_prometheus(given: Input, url: str, own: Mapping[str, str]) -> Sequence[Measurement]:
    names = [indicator.id for indicator in INDICATORS]
    for name in own.keys() - names:
        raise InputError(f"--query: no such indicator: {name} ({', '.join(names)})")
    query = partial(_query, Prometheus(url))
    try:
        query("vector(1)")  # a server that is down is an error, not fifteen gaps
        found = measure_series(query, given.namespace or "", own)
    except QueryError as error:
        raise InputError(str(error)) from None
    refs = {value.workload for measurement in found for value in measurement.values if value.workload}
    known = ({"kind": ref.kind, "metadata": {"namespace": ref.namespace, "name": ref.name}} for ref in refs)
    selected = {None, *map(ObjectRef.of, replace(given, everywhere=True).select(known, "series for"))}
    return [replace(m, values=tuple(value for value in m.values if value.workload in selected)) for m in found]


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
"""The number of values and gaps that the text lists for one indicator."""


def number_text(number: float, unit: Unit) -> str:
    if math.isinf(number):
        return "never" if unit == "seconds" else str(number)
    if unit == "ratio":  # rounded down, so that what misses 99.9% does not read as 99.9%
        return f"{math.floor(round(number * 10_000, 6)) / 100:g}%"
    if unit == "seconds":
        return f"{number * 1000:.3g}ms" if 0 < abs(number) < 1 else human_duration(round(number) * SECOND)
    return f"{round(number, 1):g}" + {"per-second": "/s", "factor": "x"}.get(unit, "")


def measurements_document(measurements: Sequence[Measurement], source: str) -> Document:
    """Return a row for each indicator, and its details below it."""
    rows = [Row(_row(measurement), list(_details(measurement))) for measurement in measurements]
    counts = Counter(measurement.result for measurement in measurements)
    summary = ", ".join(f"{counts[result]} {result.replace('-', ' ')}" for result in get_args(Result) if counts[result])
    headings = ("Indicator", "Target", "Worst", "Result")
    return Document("", [Table(headings, rows), Gap(), Paragraph(f"{source}: {summary}.")])


def _row(measurement: Measurement) -> tuple[str, ...]:
    indicator, values, result = measurement.indicator, measurement.values, measurement.result.replace("-", " ")
    if measurement.missed:
        result = f"MISSED by {len(measurement.missed)} of {len(values)}"
    elif values and measurement.gaps:
        result += ", partly unknown"
    worst = number_text(values[0].number, indicator.unit) if values else "-"
    return indicator.id, indicator.target, worst, result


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
    """Return what -o json prints. A value is null if it is infinite, which JSON cannot express."""
    return {"source": source, "indicators": list(map(_data, measurements))}


def _data(measurement: Measurement) -> dict[str, Any]:
    indicator = measurement.indicator
    values = [
        {
            "subject": v.subject,
            "object": v.workload and v.workload.data,
            "value": None if math.isinf(v.number) else v.number,
            "met": indicator.meets(v.number),
        }
        for v in measurement.values
    ]
    return {
        "id": indicator.id,
        "target": indicator.target,
        "result": measurement.result,
        "measures": indicator.measures,
        "unit": indicator.unit,
        "values": values,
        "gaps": list(measurement.gaps),
        "needs": measurement.advice,
        "expr": indicator.expr,
    }
