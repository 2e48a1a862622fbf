"""A wait shows the error of the object that it waits for, and stops on a final one."""

from dataclasses import asdict
from functools import cache, partial
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, Writer, go_on, identities, send, view, world_with_set

from quorate.change import resize
from quorate.change.guards import check_feasible, choose_sizes
from quorate.change.move import Move
from quorate.change.trial import begin_and_run
from quorate.engine.runner import Event
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.kube.claims import actual_storage
from quorate.kube.clock import MINUTE
from quorate.kube.volume_snapshots import CLASSES
from quorate.model.fix import new_object
from quorate.simulator.nodes.csi.driver import FAULT
from quorate.simulator.world import World, world_from_bytes
from quorate.sources.cluster.connection import RequestError


@cache
def _settled() -> bytes:
    return world_with_set(replicas=2).to_bytes()


@pytest.fixture
def world() -> World:
    return world_from_bytes(_settled())


def change(world: World, size: str, *, writer: type[Writer] = Writer, **move: Any) -> tuple[Any, str]:
    """Expand or move the volumes. Return the result, and what was shown in the first 90 seconds."""
    sizes = {"data": size}
    moving = move and asdict(Move({"data": "retained"}, sizes, **move))
    events: list[Event] = []
    begin = partial(resize.begin, sizes=sizes, fields={}, move=moving)
    result = begin_and_run(writer(world), view(world), begin, resize.MACHINE, events.append)
    return result, "\n".join(event.text for event in events if event.at - events[0].at < 1.5 * MINUTE)


def abort(world: World) -> None:
    send(world, resize.abort)
    assert isinstance(go_on(world, resize.MACHINE), Done)


def test_an_infeasible_expansion_stops_at_once_and_can_be_lowered(world: World) -> None:
    world.inject("expansion-infeasible", above="100Gi")
    began = world.now
    pods = identities(world, "pods")
    result, _ = change(world, "500Gi")
    assert "ControllerResizeInfeasible" in result.reason
    assert "at most 100Gi" in result.reason
    assert "abort and choose a size above 1Gi" in result.reason
    assert world.now - began < MINUTE
    abort(world)
    seen = view(world)
    with pytest.raises(RefusedError, match="driver refuses"):
        check_feasible(seen, {"data": "500Gi"})
    with pytest.raises(RefusedError, match="only to above its capacity"):
        choose_sizes(seen, seen.obj, ["1Gi"], claims_only=True)
    assert not Move(sizes=choose_sizes(seen, seen.obj, ["50Gi"])).pending(seen)
    assert isinstance(change(world, "50Gi")[0], Done)
    assert set(map(actual_storage, view(world).claims.values())) == {"50Gi"}
    assert identities(world, "pods") == pods


def test_a_driver_that_expands_only_offline_stops_it_and_the_advised_move_works(world: World) -> None:
    world.inject("expansion-offline")
    began = world.now
    result, _ = change(world, "2Gi")
    assert "--storage data=2Gi --storage-class" in result.reason
    assert world.now - began < MINUTE
    abort(world)
    assert isinstance(change(world, "2Gi", method="rsync")[0], Done)
    assert set(map(actual_storage, view(world).claims.values())) == {"2Gi"}


def test_a_passing_error_is_shown_and_waited_out_also_without_the_right_to_list_events(world: World) -> None:
    class WithoutEvents(Writer):
        def select(self, resource: str, namespace: str = "", **query: str) -> Any:
            if resource == "events":
                raise RequestError("forbidden", 403)
            return super().select(resource, namespace, **query)

    world.inject("expansion-failing", duration=2 * MINUTE)
    result, shown = change(world, "2Gi", writer=WithoutEvents)
    assert isinstance(result, Done)
    assert "code = Internal" in shown


def test_a_copy_shows_the_event_of_its_pvc(world: World) -> None:
    world.inject("provisioner-failing", duration=MINUTE)
    result, shown = change(world, "1Gi", method="rsync")
    assert isinstance(result, Done)
    assert "quorate-move-data-db-1: ProvisioningFailed" in shown


def test_a_job_without_a_pod_shows_why(world: World) -> None:
    world.client().create(
        "resourcequotas", new_object("v1", "ResourceQuota", "q", NAMESPACE, spec={"hard": {"pods": "2"}})
    )
    world.settle()
    assert "exceeded quota" in change(world, "1Gi", method="rsync")[1]


def test_a_failing_snapshot_shows_the_error_of_its_driver(world: World) -> None:
    world.serve_volume_snapshots()
    world.settle()
    world.client().patch(CLASSES, "", "standard", {"metadata": {"annotations": {FAULT: "SnapshotCreationFailed"}}})
    result, shown = change(world, "1Gi", method="snapshot")
    assert isinstance(result, Stop)
    assert "simulated fault SnapshotCreationFailed" in shown


@pytest.mark.parametrize("method", ["clone", "snapshot"])
def test_a_pvc_that_is_smaller_than_its_source_is_final(world: World, method: str) -> None:
    began = world.now
    assert "does not help to wait" in change(world, "512Mi", method=method)[0].reason
    assert world.now - began < MINUTE
