"""A crash loop ends a rollout at once; a restart at the start does not."""

import re
from dataclasses import replace
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, go_on, send, start, view
from tests.change.test_leadership import QUICK, led_by
from tests.change.test_rollout import STATEFULSETS, images, update
from tests.engine.test_runner import CRASH

from quorate.change import rollout
from quorate.change.crashes import crash_of
from quorate.change.guards import check_set
from quorate.change.live import LiveChange
from quorate.change.trial import Members
from quorate.engine.steps import Done, Stop
from quorate.engine.view import SetView
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import parse_time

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


def with_statuses(*, ready: bool, **statuses: Any) -> SetView:
    seen = view(led_by())
    status = {"conditions": [{"type": "Ready", "status": str(ready)}], **statuses}
    return replace(seen, pods={0: {**seen.pods[0], "status": status}})


def test_an_init_container_that_has_succeeded_does_not_crash() -> None:
    init = {"name": "wait", "restartCount": 4, "state": {"terminated": {"exitCode": 0, "reason": "Completed"}}}
    assert crash_of(with_statuses(ready=True, initContainerStatuses=[init]), 0) is None


def test_a_rollout_can_be_resumed_when_a_crash_is_long_ago() -> None:
    started = "2026-01-01T00:00:00Z"
    db = {"name": "db", "restartCount": 3, "state": {"running": {"startedAt": started}}}
    seen = with_statuses(ready=True, containerStatuses=[db])
    assert "resume when" in crash_of(replace(seen, now=parse_time(started) + 9 * MINUTE), 0).reason
    assert crash_of(replace(seen, now=parse_time(started) + 10 * MINUTE), 0) is None


@pytest.mark.parametrize(
    ("part", "state", "down"),
    [
        ("initContainerStatuses", WAITING, [0]),
        ("containerStatuses", {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}, [0]),
        ("containerStatuses", {"waiting": {"reason": "ErrImagePull"}}, [0]),
        ("containerStatuses", {"waiting": {"reason": "InvalidImageName"}}, [0]),
        ("containerStatuses", {"waiting": {"reason": "PodInitializing"}}, []),
        ("initContainerStatuses", {"terminated": {"exitCode": 0}}, []),
    ],
)
def test_which_pods_an_update_may_repair(part: str, state: Any, down: list[int]) -> None:
    assert with_statuses(ready=False, **{part: [{"name": "db", "state": state}]}).down == down


def test_a_pod_that_was_down_in_the_plan_goes_first_although_it_runs_again() -> None:
    world = led_by()
    template = view(world).obj["spec"]["template"]
    template = {**template, "spec": {**template["spec"], "hostname": "new"}}
    members = Members(world, view(world))
    start(world, partial(rollout.begin, template=template, plan=replace(QUICK, stop_at=1), down=[1]), rollout.MACHINE)
    assert [*members.restarted] == ["db-1"]


def test_a_repair_that_fails_can_be_aborted() -> None:
    world = led_by()

    def crash(change: Any) -> None:
        if change.resource == "pods" and change.type == "ADDED":
            world.loop.call_later(1, world.client().patch, "pods", NAMESPACE, "db-2", CRASH)

    world.subscribe(crash)
    world.client().delete("pods", NAMESPACE, "db-2")
    while not view(world).down:
        world.run_for(10 * SECOND)
    assert start(world, update("db:2", plan=QUICK), rollout.MACHINE).crashed
    result = start(world, rollout.abort, rollout.MACHINE)
    assert result == Done("statefulset/db is rolled back", ("db-2 is not ready, as before the rollout",))
    assert (images(world), view(world).record) == (["db:1"] * 3, None)


def test_a_wait_says_that_the_image_cannot_be_pulled() -> None:
    result = start(
        led_by(), update("db:2", fault="ImagePullBackOff", plan=replace(QUICK, deadline=40)), rollout.MACHINE
    )
    assert re.search("pod/db-2: container db: (ImagePullBackOff|ErrImagePull): .*not found\nrun", result.reason)


def test_the_log_of_a_crashed_container_is_masked() -> None:
    line = "2026-01-01T00:00:00Z \x1b[2Jcannot reach postgres://app:s3cretpw@db-0/app"
    change = SimpleNamespace(view=view(led_by()), cluster=SimpleNamespace(begin=list, log=lambda *_: [line]))
    [note] = LiveChange.notes_on_crash(change, Stop("", crashed=("db-2", "db")))
    assert "cannot reach" in note and "s3cretpw" not in note and "\x1b" not in note
