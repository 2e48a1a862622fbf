from dataclasses import replace
from typing import Any

import pytest

from quorate.diagnose.pods.states import crash_loop_start
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import parse_time
from quorate.model.events import Event
from quorate.model.pod_state import state_of

NOW = parse_time("2026-01-01T12:00:00Z")
FIRST, ENDED = NOW - 19 * MINUTE, NOW - 4 * MINUTE


def crashing(restarts: int) -> Any:
    ended = {"exitCode": 3, "startedAt": "2026-01-01T11:55:59Z", "finishedAt": "2026-01-01T11:56:00Z"}
    status = {
        "name": "etcd",
        "restartCount": restarts,
        "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": {"terminated": ended},
    }
    ready = {"type": "Ready", "status": "False", "lastTransitionTime": "2026-01-01T11:56:00Z"}
    return {
        "metadata": {"name": "etcd-0", "namespace": "default", "uid": "u", "creationTimestamp": "2026-01-01T11:40:00Z"},
        "spec": {"nodeName": "n", "containers": [{"name": "etcd"}]},
        "status": {"phase": "Running", "conditions": [ready], "containerStatuses": [status]},
    }


def backed_off(first: int, container: str = "etcd") -> Event:
    message = f"Back-off restarting failed container {container} in pod etcd-0_default(u)"
    return Event("Warning", "BackOff", message, first, NOW, 40, "Pod", "default", "etcd-0", "u")


def test_it_began_with_the_first_back_off() -> None:
    pod = state_of(crashing(8), NOW)
    assert pod.since == ENDED
    assert crash_loop_start(pod, [backed_off(FIRST), backed_off(FIRST + MINUTE)]) == FIRST


@pytest.mark.parametrize(
    ("restarts", "events"),
    [
        (8, []),
        (8, [backed_off(FIRST, "sidecar")]),
        (2, [backed_off(FIRST)]),  # two restarts take half a minute, so the event counts those of an earlier crash loop
        (0, [backed_off(FIRST)]),
        (8, [replace(backed_off(FIRST), message='Back-off pulling image "etcd"')]),
    ],
)
def test_what_does_not_tell(restarts: int, events: list[Event]) -> None:
    assert crash_loop_start(state_of(crashing(restarts), NOW), events) is None


def test_older_kubelets_name_no_container() -> None:
    event = replace(backed_off(FIRST), message="Back-off restarting failed container")
    assert crash_loop_start(state_of(crashing(8), NOW), [event]) == FIRST


def test_a_pod_that_is_well_has_no_loop() -> None:
    well = crashing(8)
    well["status"]["conditions"][0]["status"] = "True"
    well["status"]["containerStatuses"][0]["state"] = {"running": {"startedAt": "2026-01-01T11:40:01Z"}}
    assert crash_loop_start(state_of(well, NOW + SECOND), [backed_off(FIRST)]) is None


def test_an_eviction_has_its_own_time() -> None:
    conditions = [
        {"type": "DisruptionTarget", "status": "True", "lastTransitionTime": "2026-01-01T11:50:00Z"},
        {"type": "Ready", "status": "False", "lastTransitionTime": "2026-01-01T11:41:00Z"},
    ]
    pod = {**crashing(0), "status": {"phase": "Failed", "reason": "Evicted", "conditions": conditions}}
    assert state_of(pod, NOW).since == NOW - 10 * MINUTE
