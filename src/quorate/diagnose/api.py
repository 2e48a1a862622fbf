"""What other commands may use of `diagnose`: requests, also for alerts, and their results."""

from collections.abc import Sequence
from contextlib import suppress

from quorate.diagnose.alerts import playbook_for, target_of, targets_of_alerts
from quorate.diagnose.case import Case
from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_world
from quorate.diagnose.diagnosis import Diagnosis, as_findings
from quorate.diagnose.engine import diagnose_case
from quorate.diagnose.from_input import diagnose_input
from quorate.diagnose.playbook import Playbook
from quorate.diagnose.report.graph import graph_text
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.diagnose.storage import ATTACHMENTS
from quorate.diagnose.telemetry import Alert, signs_of_alerts
from quorate.model.target import Target, TargetError

__all__ = [
    "ATTACHMENTS",
    "CLUSTER_SCOPED",
    "Alert",
    "Case",
    "Diagnosis",
    "DiagnosisRequest",
    "DiagnosisResult",
    "Target",
    "TargetError",
    "as_findings",
    "diagnose_case",
    "diagnose_cluster",
    "diagnose_input",
    "diagnose_world",
    "graph_text",
    "object_of",
    "request_for",
]

CLUSTER_SCOPED = ("Node", "PersistentVolume")


def request_for(alerts: Sequence[Alert], target: Target | None = None) -> DiagnosisRequest | None:
    """Return what `quorate diagnose --alert` would do, by default about the alerts' object; None if nothing can be done."""
    signs = tuple(signs_of_alerts(alerts))
    if target := target or next(filter(None, map(object_of, alerts)), None):
        return DiagnosisRequest(((target, _playbook(alerts)),), target.namespace, signs=signs)
    try:
        found = targets_of_alerts(alerts)
    except TargetError:
        return None
    return DiagnosisRequest(found.targets, found.namespace, signs=signs, everywhere=found.everywhere)


def object_of(alert: Alert) -> Target | None:
    """Return the object of an alert. The pod and the Service of an exporter are on each of its series, and are none."""
    own = ("kube-state-metrics", "node-exporter", "kubelet")
    labels = {
        name: value
        for name, value in alert.labels.items()
        if name not in ("pod", "service") or "Pod" in alert.name or not any(word in value for word in own)
    }
    target = target_of(Alert(alert.name, labels, None), None)
    return Target(target.kind, target.name) if target and target.kind in CLUSTER_SCOPED else target


def _playbook(alerts: Sequence[Alert]) -> Playbook | None:
    for alert in alerts:
        with suppress(TargetError):
            if book := playbook_for(alert):
                return book
    return None
