"""A crash loop ends a rollout at once; a restart at the start does not."""

from dataclasses import replace
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, go_on, send, start, view
from tests.change.test_leadership import QUICK, led_by
from tests.change.test_rollout import STATEFULSETS, images, update
from tests.change.test_run import CRASH

from quorate.change import rollout
from quorate.change.crashes import crash_of
from quorate.change.guards import check_set
from quorate.change.machine import Done
from quorate.change.trial import Members
from quorate.kube.clock import MINUTE, SECOND

RUNNING, WAITING = {"running": {}}, {"waiting": {"reason": "CrashLoopBackOff"}}


def test_a_crash_loop_ends_the_rollout_long_before_its_timeout() -> None:
    world = led_by()
    began = world.now
    result = start(world, update("db:2", fault="CrashLoopBackOff"), rollout.MACHINE)
    assert result.reason.startswith("db-2 is crash-looping: container db has exited 3 times with code 1")
    assert result.crashed == ("db-2", "db") and world.now - began < MINUTE


def test_an_abort_stops_if_the_old_revision_crashes() -> None:
    world = led_by()
    assert start(world, update("db:2", plan=replace(QUICK, stop_at=1)), rollout.MACHINE).wanted
    send(world, rollout.abort)
    world.client().patch(
        STATEFULSETS, NAMESPACE, NAME, {"spec": {"updateStrategy": {"rollingUpdate": {"partition": 3}}}}
    )
    world.client().delete("pods", NAMESPACE, "db-2")
    world.run_for(30 * SECOND)
    world.client().patch("pods", NAMESPACE, "db-2", CRASH)
    world.run_for(5 * SECOND)
    assert go_on(world, rollout.MACHINE).crashed == ("db-2", "db")


@pytest.mark.parametrize("pod", ["db-0", "db-2"])
def test_a_rollout_begins_with_a_pod_that_is_down(pod: str) -> None:
    world = led_by("db-1")
    world.client().patch("pods", NAMESPACE, pod, CRASH)
    while not view(world).down:
        world.run_for(10 * SECOND)
    members = Members(world, view(world))
    check_set(view(world), repairs=True)
    assert isinstance(start(world, update("db:2", plan=QUICK), rollout.MACHINE), Done)
    assert (next(iter(members.restarted)), members.away, images(world)) == (pod, 0, ["db:2"] * 3)


@pytest.mark.parametrize(
    ("restarts", "state", "ran", "reason", "stops"),
    [
        (1, WAITING, 1, "Error", False),
        (2, WAITING, 1, "Error", True),
        (1, RUNNING, 31, "Error", False),
        (1, RUNNING, 50, "Error", True),
        (1, RUNNING, 1, "OOMKilled", True),
        (3, RUNNING, 1, "Error", True),
    ],
)
def test_which_restarts_count(restarts: int, state: Any, ran: int, reason: str, stops: bool) -> None:
    seen = view(led_by())
    times = {"startedAt": "2026-01-01T00:00:00Z", "finishedAt": f"2026-01-01T00:00:{ran:02}Z"}
    last = {"terminated": {"exitCode": 1, "reason": reason, **times}}
    status = {
        "conditions": [{"type": "Ready", "status": str(state is RUNNING)}],
        "containerStatuses": [{"name": "db", "restartCount": restarts, "state": state, "lastState": last}],
    }
    assert bool(crash_of(replace(seen, pods={0: {**seen.pods[0], "status": status}}), 0)) == stops
