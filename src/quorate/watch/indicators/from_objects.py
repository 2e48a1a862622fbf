"""Measures what the objects of a cluster tell of the indicators. They have no past, so some values are only stand-ins."""

import math
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace

from quorate.checks.backups.status import newest_backup
from quorate.checks.resources import CLAIMS, PODS, VOLUMES
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import own_volumes
from quorate.kube import Obj
from quorate.kube.claims import VOLUME_ATTACHMENTS, is_attached, volume_of
from quorate.kube.clock import SECOND
from quorate.kube.pod import claim_names, is_ready, is_terminating, phase
from quorate.model.evidence import Evidence
from quorate.monitoring.family import seconds, text
from quorate.monitoring.indicators import INDICATORS, Indicator
from quorate.monitoring.restore_drills import DRILL_PREFIX, HISTORY, newest_results
from quorate.watch.indicators.measurement import Measurement, Value, worst_first

REVISIONS = "controllerrevisions.apps"
MORE_RESOURCES = (VOLUME_ATTACHMENTS, REVISIONS)
"""What must be read besides the input of an audit."""
ATTACH_PATIENCE = 30
"""Seconds for which an attachment without an error may be under way: the target of M9."""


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
            conditions = (pod.get("status") or {}).get("conditions") or ()
            since = next((c.get("lastTransitionTime") for c in conditions if c["type"] == "PodScheduled"), None)
            if not pod["spec"].get("nodeName"):
                yield _value(workload, cluster.now - _created(pod), pod["metadata"]["name"])
            elif since:
                yield _value(workload, seconds(since) - _created(pod), pod["metadata"]["name"])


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
    for history in (obj for obj in cluster.evidence.list("configmaps") if obj["metadata"]["name"] == HISTORY):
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
    "M1": Method(_availability, (PODS,), "share of the wanted members that are ready now"),
    "M2": Method(
        _attach_success, (PODS, CLAIMS, VOLUME_ATTACHMENTS), "share of the present VolumeAttachments that are attached"
    ),
    "M5": Method(_backup_age, ()),
    "M6": Method(
        _rollout_success,
        (REVISIONS,),
        "share of the kept changes of the template that were no return to an earlier one",
    ),
    "M7": Method(
        _deleted_claims, (CLAIMS, VOLUMES), "claims that are being deleted, and Released volumes of deleted ones"
    ),
    "M9": Method(
        _attach_latency, (PODS, CLAIMS, VOLUME_ATTACHMENTS), "time that a present VolumeAttachment took, or has waited"
    ),
    "M11": Method(_pending, (PODS,)),
    "M13": Method(
        _disk_usage, (PODS,), advice="the right to get nodes/proxy, or --prometheus URL; and a driver that reports it"
    ),
    "M14": Method(_restore_time, ("configmaps",), advice="`quorate drill restore statefulset/NAME`"),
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
