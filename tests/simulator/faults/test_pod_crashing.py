import pytest
from tests.simulator.faults.conftest import pod, ready, until, waiting

from quorate.kube.clock import MINUTE, SECOND
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World


def annotations(world: World, name: str) -> dict[str, str]:
    return pod(world, name)["metadata"].get("annotations") or {}


def test_containers_restart_with_back_off(db: World) -> None:
    undo = db.inject("pod-crashing", pod="db-0", exit_code=137)
    db.run_for(2 * MINUTE)
    assert waiting(db, "db-0")[0] == "CrashLoopBackOff"
    status = pod(db, "db-0")["status"]["containerStatuses"][0]
    assert status["lastState"]["terminated"]["exitCode"] == 137
    assert status["lastState"]["terminated"]["reason"] == "OOMKilled"
    assert ready(db) == 2
    db.undo(undo)
    assert until(db, lambda: ready(db) == 3)
    assert not annotations(db, "db-0")


def test_a_new_pod_with_the_same_name_crashes_too(db: World) -> None:
    undo = db.inject("pod-crashing", pod="db-0")
    uid = pod(db, "db-0")["metadata"]["uid"]
    db.client().delete("pods", "default", "db-0")
    db.run_for(2 * MINUTE)
    assert pod(db, "db-0")["metadata"]["uid"] != uid
    assert waiting(db, "db-0")[0] == "CrashLoopBackOff"
    db.undo(undo)
    assert until(db, lambda: ready(db) == 3)
    assert not annotations(db, "db-0")


def test_containers_run_before_each_crash(db: World) -> None:
    db.inject("pod-crashing", pod="db-*", after="30s")
    for seconds, restarts in ((20, 1), (25, 2)):
        db.run_for(seconds * SECOND)
        assert {pod(db, f"db-{i}")["status"]["containerStatuses"][0]["restartCount"] for i in range(3)} == {restarts}


def test_new_pods_get_the_annotations_of_their_template(db: World) -> None:
    expected = {"sim.quorate.dev/exit-code": "3"}
    body = {"spec": {"template": {"metadata": {"annotations": expected}}}}
    db.client().patch("statefulsets.apps", "default", "db", body)
    assert until(db, lambda: annotations(db, "db-0") == expected and ready(db) == 3)
    undo = db.inject("pod-crashing", pod="db-*", exit_code=9)
    db.client().delete("pods", "default", "db-0")
    db.run_for(MINUTE)
    assert {annotations(db, f"db-{i}")["sim.quorate.dev/exit-code"] for i in range(3)} == {"9"}
    db.undo(undo)
    assert [annotations(db, f"db-{i}") for i in range(3)] == [expected] * 3


def test_a_second_fault_for_the_same_pod_is_refused(db: World) -> None:
    db.inject("pod-crashing", pod="db-0")
    with pytest.raises(FaultError, match="db-0 already has another fault"):
        db.inject("pod-crashing", pod="db-*", exit_code=2)


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"pod": "db-7"}, 'no pod is named "db-7"'),
        ({"pod": "db-0", "exit_code": 256}, "between 0 and 255"),
        ({"pod": "db-0", "exit_code": "x"}, "not a number"),
    ],
)
def test_invalid_arguments_are_refused(db: World, given: dict[str, str], message: str) -> None:
    with pytest.raises(FaultError, match=message):
        db.inject("pod-crashing", **given)
