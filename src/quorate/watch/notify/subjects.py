"""The subject that a received alert belongs to, and how a subject is diagnosed."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from quorate.diagnose.api import (
    CLUSTER_SCOPED,
    Alert,
    DiagnosisRequest,
    DiagnosisResult,
    Target,
    object_of,
    request_for,
)
from quorate.kube.clock import Instant
from quorate.model.finding import Finding
from quorate.model.pod_owner import workload_id
from quorate.watch.state import Workload
from quorate.watch.tracker import problem_of

FOREIGN = "::"
"""Ends the name of another cluster at the start of a subject: "staging::prod/db"."""
_RANDOM = "[bcdfghjklmnpqrstvwxz2456789]"
"""The letters of generated names."""
_OWNER_BY_NAME = {
    "Pod": ((rf"(.+)-{_RANDOM}{{6,10}}-{_RANDOM}{{5}}", "Deployment"), (r"(.+)-\d{1,4}", "StatefulSet")),
    "ReplicaSet": ((rf"(.+)-{_RANDOM}{{6,10}}", "Deployment"),),
    "Job": ((r"(.+)-\d{8,}", "CronJob"),),
}

Owners = Mapping[tuple[str, str, str], str]
"""(kind, namespace, name) of a pod, PVC, PDB, group or SLO -> the id of its workload."""


def owners_of(workloads: Iterable[Workload]) -> Owners:
    owners = {}
    for w in workloads:
        if w.replication:
            owners["Group", w.namespace, w.name] = w.id
        for member in w.members:
            owners["Pod", w.namespace, member.pod] = w.id
            owners |= {("PersistentVolumeClaim", w.namespace, volume.claim): w.id for volume in member.volumes}
        if w.budget:
            owners["PodDisruptionBudget", w.namespace, w.budget.name] = w.id
        if w.error_budget and w.error_budget.slo:
            owners["SLO", "", w.error_budget.slo] = w.id
    return owners


def objective_of(labels: Mapping[str, str]) -> str:
    return labels.get("slo") or labels.get("sloth_id") or ""


def other_cluster(labels: Mapping[str, str], cluster: str) -> str:
    """Return the label `cluster`, or "" if it means ours. Tools put prefixes before the names of contexts, e.g. "kind-"."""
    label = labels.get("cluster", "")
    return "" if re.fullmatch(rf"(kind-|k3d-|.*[/_@:])?{re.escape(label)}", cluster) else label


def subject_of(labels: Mapping[str, str], owners: Owners, cluster: str) -> str:
    """Return the id of the alert's workload, else a name for its object or SLO, else for the alert itself."""
    if other := other_cluster(labels, cluster):
        return f"{other}{FOREIGN}{_subject(labels, {})}"
    return _subject(labels, owners)


def _subject(labels: Mapping[str, str], owners: Owners) -> str:
    alert = Alert(labels["alertname"], labels, None)
    namespace, target = alert.namespace or "", object_of(alert)
    if (objective := objective_of(labels)) and (target is None or target.kind != "StatefulSet"):
        return owners.get(("SLO", "", objective), f"SLO/{objective}")
    if target is None:
        own = f"{namespace}/{alert.name}" if namespace else alert.name
        return owners.get(("Group", namespace, labels.get("workload", "")), own)
    if owner := owners.get((target.kind, namespace, target.name)):
        return owner
    if target.kind in CLUSTER_SCOPED or not namespace:
        return f"{target.kind}/{target.name}"
    for pattern, kind in _OWNER_BY_NAME.get(target.kind, ()):
        if match := re.fullmatch(pattern, target.name):
            return workload_id(kind, namespace, match[1])
    return workload_id(target.kind, namespace, target.name)


@dataclass(frozen=True, slots=True)
class DiagnosisJob:
    """A diagnosis to run. `state` is a fingerprint of the subject, by which a stale finding is detected."""

    subject: str
    state: tuple[object, ...]
    alerts: tuple[Alert, ...]
    workload: Workload | None
    since: Instant
    is_page: bool


def request_of(job: DiagnosisJob) -> DiagnosisRequest | None:
    w = job.workload
    return request_for(job.alerts, Target(w.kind, w.name, w.namespace) if w else None)


def finding_of(result: DiagnosisResult, job: DiagnosisJob, context: str) -> Finding | None:
    """Return the problem of the workload itself, or for any other subject the most important one."""
    w = job.workload
    own = [d for d in result.diagnoses if w and (d.kind, d.name) == (w.kind, w.name)]
    return next(filter(None, (problem_of(d, context, job.since) for d in own or result.diagnoses)), None)
