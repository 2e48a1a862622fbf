"""Alertmanager's webhooks: what fires, whose it is, and how it is diagnosed."""

from typing import Any

import pytest
from tests.watch.notify.made_up import posted, webhook, workload

from quorate.diagnose.telemetry import Alert
from quorate.kube.clock import EPOCH, HOUR
from quorate.watch.notify import received
from quorate.watch.notify.received import ReceivedAlert, difference, parse_webhook
from quorate.watch.notify.subjects import DiagnosisJob, owners_of, request_of, subject_of

A, B, LATER = posted("A"), posted("B"), "2026-01-01T00:30:00Z"


def after(*bodies: bytes) -> list[ReceivedAlert]:
    """Return what fires after webhooks that come an hour apart."""
    known: dict[str, ReceivedAlert] = {}
    for hour, body in enumerate(bodies):
        change = difference(known, parse_webhook(body, EPOCH + hour * HOUR), EPOCH + hour * HOUR)
        known = {k: a for k, a in {**known, **change.stored}.items() if k not in (*change.resolved, *change.missing)}
    return list(known.values())


COURSES = {
    "a repeat": ([webhook(A), webhook(A)], "A"),
    "resolved": ([webhook(A, B), webhook(posted("A", "resolved"), B)], "B"),
    "resolved, but never seen": ([webhook(posted("A", "resolved"))], ""),
    "two replicas": ([webhook(posted("A", prometheus_replica=r), externalURL=r) for r in "01"], "A"),
    "a late end of the firing before": (
        [webhook(A), webhook(posted("A", starts=LATER)), webhook(posted("A", "resolved", ends="2026-01-01T00:10:00Z"))],
        "A",
    ),
    "its start has moved": ([webhook(A), webhook(posted("A", starts=LATER)), webhook(posted("A", "resolved"))], ""),
    "a start in the future": (
        [webhook(posted("A", starts="2100-01-01T00:00:00Z")), webhook(posted("A", "resolved"))],
        "",
    ),
    "gone from its group": ([webhook(A, B), webhook(B)], "B"),
    "in another group": ([webhook(A), webhook(B, groupKey="other")], "AB"),
    "truncated": ([webhook(A, B), webhook(B, truncatedAlerts=1)], "AB"),
    "truncated, and all resolved": ([webhook(A, B), webhook(posted("B", "resolved"), truncatedAlerts=1)], ""),
    "the watchdog": ([webhook(posted("Watchdog", severity="none"))], ""),
}


@pytest.mark.parametrize("name", COURSES)
def test_what_fires(name: str) -> None:
    bodies, expected = COURSES[name]
    assert "".join(sorted(alert.name for alert in after(*bodies))) == expected


def test_an_alert_expires_unless_it_is_repeated_or_truncated() -> None:
    alerts = after(webhook(posted("C"), groupKey="other"), webhook(A, B), webhook(A, truncatedAlerts=1))
    assert [alert.name for alert in alerts if alert.has_expired(EPOCH + 14 * HOUR + 1)] == ["C"]


def test_warnings_cannot_crowd_out_a_page(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(received, "MAX_ALERTS", 2)
    first, second, third = (posted(name, severity="warning") for name in "XYZ")
    with pytest.raises(ValueError, match="more than 2 alerts"):
        after(webhook(first, second, third))
    assert len(after(webhook(first, second), webhook(A, groupKey="other"))) == 3


@pytest.mark.parametrize(
    "body", [b"", b"[]", b"{}", b'{"alerts": [1]}', b'{"alerts": [{"labels": {"a": 1}}]}', b"\xff"]
)
def test_what_is_no_webhook_is_refused(body: bytes) -> None:
    with pytest.raises(ValueError, match="expected the webhook of Alertmanager"):
        parse_webhook(body, EPOCH)


EXPORTER = {"pod": "kube-state-metrics-5d8f7c6b9-x2x4z", "service": "kube-state-metrics"}


@pytest.mark.parametrize(
    ("labels", "subject"),
    [
        ({"statefulset": "db", **EXPORTER}, "prod/db"),
        ({"pod": "db-1"}, "prod/db"),
        ({"pod": "db-7"}, "prod/db"),
        ({"persistentvolumeclaim": "data-db-2"}, "prod/db"),
        ({"poddisruptionbudget": "db-budget"}, "prod/db"),
        ({"slo": "db-available", "namespace": ""}, "prod/db"),
        ({"namespace": "monitoring", "exported_namespace": "prod", "exported_pod": "db-0", **EXPORTER}, "prod/db"),
        ({"persistentvolumeclaim": "data-db-2", "namespace": "test"}, "test/PersistentVolumeClaim/data-db-2"),
        ({"pod": "web-5d8f7c6b9-x2x4z"}, "prod/Deployment/web"),
        ({"deployment": "web"}, "prod/Deployment/web"),
        ({"job_name": "backup-29461234"}, "prod/CronJob/backup"),
        ({"node": "node-2", **EXPORTER}, "Node/node-2"),
        ({"sloth_id": "shop-latency"}, "SLO/shop-latency"),
        ({}, "prod/A"),
        ({"namespace": ""}, "A"),
        ({"statefulset": "db", "cluster": "east"}, "prod/db"),
        ({"statefulset": "db", "cluster": "west"}, "west::prod/db"),
        ({"statefulset": "db", "cluster": "st"}, "st::prod/db"),
    ],
)
def test_subjects(labels: dict[str, str], subject: str) -> None:
    assert subject_of(posted("A", **labels)["labels"], owners_of([workload()]), "arn:aws:eks:1:cluster/east") == subject


def requested(name: str, of: Any = None, **labels: str) -> Any:
    request = request_of(DiagnosisJob("", (), (Alert(name, labels, EPOCH),), of, EPOCH, True))
    return request and ([(t.label, t.namespace, book and book.name) for t, book in request.targets], request.everywhere)


def test_the_playbook_and_the_target_of_a_diagnosis() -> None:
    assert requested("KubePodCrashLooping", workload()) == ([("statefulset/db", "prod", "KubePodCrashLooping")], False)
    assert requested("OurOwn", namespace="prod", deployment="web") == ([("deployment/web", "prod", None)], False)
    assert requested("OurOwn", namespace="monitoring", node="node-2") == ([("node/node-2", None, None)], False)
    assert requested("QuorateControllerNotRenewing", lease="kube-scheduler") == ([], True)
    assert requested("OurOwn", namespace="prod") is None
