"""What unknown software says is understood by its words, and leads to the object that they mean."""

from typing import Any

import pytest

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.model.events import instant
from quorate.model.evidence import Evidence, collect

Obj = dict[str, Any]

CRASHED = {"terminated": {"exitCode": 1, "reason": "Error", "finishedAt": "2026-03-02T10:08:00Z"}}
WAITS = {"waiting": {"reason": "CrashLoopBackOff"}}


def answer(log: str, *others: Obj, events: tuple[Obj, ...] = (), **container: Any) -> Diagnosis:
    """Diagnose a pod that crashes with this log."""
    status = {"name": "main", "restartCount": 7, "ready": False, "state": WAITS, "lastState": CRASHED}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "planner", "namespace": "shop", "uid": "1", "creationTimestamp": "2026-03-02T09:00:00Z"},
        "spec": {"nodeName": "node-1", "containers": [{"name": "main", "image": "planner:3", **container}]},
        "status": {"phase": "Running", "containerStatuses": [status]},
    }
    logs = {("shop", "planner", "main", True): log.splitlines()}
    found = Evidence(collect([pod, *others, *events]), instant("2026-03-02T10:10:00Z") or 0, logs=logs)
    return diagnose(found, pod)


def config_map(name: str, text: str) -> Obj:
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": "shop"},
        "data": {"a": text},
    }


@pytest.mark.parametrize(
    ("log", "title"),
    [
        ("Error: failed to decrypt the vault of credentials", "Its data was encrypted"),
        ("Expected step 3 to be finished, but it is running\nsee the full log for more", "A prerequisite task"),
        (
            "RuntimeError: window (90) is larger than the maximum of the store (30)\nexit code 1",
            "A configured value exceeds",
        ),
        ("the saved cursor 4711 is no longer available", "Its read position is out of range"),
        ("extension geo requires core 7.2 or newer", "A plugin is missing or"),
    ],
)
def test_the_words_say_what_is_wrong(log: str, title: str) -> None:
    first = answer(log).findings[0]
    assert first.title.startswith(title) and first.advice.title


def test_a_check_of_the_schema_that_gets_no_connection_says_nothing_of_the_schema() -> None:
    log = "sql schema version compatibility check failed: pq: sorry, too many clients already"
    assert answer(log).findings[0].cause == "connections-exhausted"


def test_a_variable_in_the_message_leads_to_its_secret() -> None:
    source = {"secretKeyRef": {"name": "planner-keys", "key": "k"}}
    log = "Error: the encryption key in /data/settings does not match PLANNER_KEY"
    first = answer(log, env=[{"name": "PLANNER_KEY", "valueFrom": source}]).findings[0]
    assert "Secret/planner-keys" in first.objects and "PLANNER_KEY comes from secret/planner-keys" in first.sentence


def test_a_probe_that_asks_for_a_missing_path() -> None:
    probe = {"httpGet": {"path": "/health", "port": 8080}}
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": "e", "namespace": "shop"},
        "involvedObject": {"kind": "Pod", "namespace": "shop", "name": "planner", "uid": "1"},
        "reason": "Unhealthy",
        "message": "Liveness probe failed: HTTP probe failed with statuscode: 404",
        "firstTimestamp": "2026-03-02T10:00:00Z",
        "lastTimestamp": "2026-03-02T10:08:00Z",
        "count": 9,
    }
    log = "Listening on http://0.0.0.0:8080"
    first = answer(log, events=(event,), livenessProbe=probe, ports=[{"containerPort": 8080}]).findings[0]
    assert first.cause == "liveness-probe-wrong" and "status 404" in first.sentence
