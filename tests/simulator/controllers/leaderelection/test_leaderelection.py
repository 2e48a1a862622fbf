"""Leader election in whole worlds."""

from itertools import pairwise
from typing import Any

import pytest

from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.times import micro_time_text, parse_time
from quorate.simulator.world import World, WorldConfig, create_world

LEASES, MANAGER, SCHEDULER = "leases.coordination.k8s.io", "kube-controller-manager", "kube-scheduler"


@pytest.fixture
def sim() -> World:
    return create_world(seed=1, config=WorldConfig(nodes=1, leader_election=True))


def spec(made: World, name: str = MANAGER) -> dict[str, Any]:
    found = made.get(LEASES, "kube-system", name)
    assert found is not None
    return found["spec"]


def renewed(made: World, name: str = MANAGER) -> Instant:
    return parse_time(spec(made, name)["renewTime"])


def events(made: World) -> list[tuple[str, str, str]]:
    events = [e for e in made.reader.list("events", "kube-system") if e["reason"] == "LeaderElection"]
    assert all(e["involvedObject"]["kind"] == "Lease" and e["involvedObject"]["uid"] for e in events)
    events.sort(key=lambda e: (e["firstTimestamp"], e["metadata"]["name"]))
    return [(e["involvedObject"]["name"], e["source"]["component"], e["message"]) for e in events]


@pytest.mark.parametrize("name", [MANAGER, SCHEDULER])
def test_the_lease_is_acquired_at_once_and_renewed_every_two_seconds(sim: World, name: str) -> None:
    first = spec(sim, name)
    assert first["acquireTime"] == first["renewTime"]
    assert (first["leaseDurationSeconds"], first["leaseTransitions"]) == (15, 0)
    times = []
    for _ in range(50):
        sim.run_for(SECOND)
        times.append(renewed(sim, name))
    assert {b - a for a, b in pairwise(times)} == {0, 2 * SECOND}
    assert sim.now - times[-1] < 2 * SECOND
    assert spec(sim, name) == {**first, "renewTime": spec(sim, name)["renewTime"]}


def test_each_process_reports_its_leadership_once(sim: World) -> None:
    sim.run_for(MINUTE)
    holders = [spec(sim, name)["holderIdentity"] for name in (MANAGER, SCHEDULER)]
    assert sorted(events(sim)) == [
        (MANAGER, MANAGER, f"{holders[0]} became leader"),
        (SCHEDULER, "default-scheduler", f"{holders[1]} became leader"),
    ]
    assert holders[0] != holders[1]


def test_a_deleted_lease_is_created_again_by_its_holder(sim: World) -> None:
    holder = spec(sim)["holderIdentity"]
    sim.run_for(10 * SECOND)
    sim.client().delete(LEASES, "kube-system", MANAGER)
    sim.run_for(2 * SECOND)
    assert (spec(sim)["holderIdentity"], spec(sim)["leaseTransitions"]) == (holder, 0)
    sim.run_for(MINUTE)
    assert len(events(sim)) == 2


def test_a_new_process_waits_until_the_lease_expires(sim: World) -> None:
    before = spec(sim)
    undo = sim.inject("lease-lost", component=MANAGER)
    sim.run_for(MINUTE)
    assert sim.now - renewed(sim) >= MINUTE - 2 * SECOND
    assert sim.now - renewed(sim, SCHEDULER) < 2 * SECOND
    sim.undo(undo)
    sim.run_for(14 * SECOND)
    assert spec(sim)["holderIdentity"] == before["holderIdentity"]
    sim.run_for(2 * SECOND)
    after = spec(sim)
    assert after["holderIdentity"] != before["holderIdentity"]
    assert (after["leaseTransitions"], after["acquireTime"]) > (0, before["acquireTime"])
    assert events(sim)[-1] == (MANAGER, MANAGER, f"{after['holderIdentity']} became leader")


def test_a_short_fault_does_not_change_the_leader(sim: World) -> None:
    before = spec(sim)
    sim.inject("lease-lost", component=MANAGER, duration=9 * SECOND)
    sim.run_for(MINUTE)
    assert spec(sim) == {**before, "renewTime": spec(sim)["renewTime"]}
    assert sim.now - renewed(sim) < 2 * SECOND


def test_it_waits_while_another_leads(sim: World) -> None:
    for _ in range(30):
        change = {"holderIdentity": "other", "leaseTransitions": 8, "renewTime": micro_time_text(sim.now)}
        made = sim.client().patch(LEASES, "kube-system", MANAGER, {"spec": change})
        sim.run_for(2 * SECOND)
        assert spec(sim) == made["spec"]
    sim.run_for(13 * SECOND)
    assert spec(sim)["holderIdentity"] == "other"
    sim.run_for(3 * SECOND)
    assert (spec(sim)["holderIdentity"][:8], spec(sim)["leaseTransitions"]) == ("quorate_", 9)


def test_a_released_lease_is_acquired_at_the_next_retry(sim: World) -> None:
    sim.client().patch(LEASES, "kube-system", MANAGER, {"spec": {"holderIdentity": "", "leaseTransitions": 3}})
    sim.run_for(2 * SECOND)
    assert (spec(sim)["holderIdentity"][:8], spec(sim)["leaseTransitions"]) == ("quorate_", 4)


def test_a_failed_renewal_is_retried_every_two_seconds(sim: World) -> None:
    undo = sim.inject("lease-lost", component=SCHEDULER)
    sim.client().delete(LEASES, "kube-system", SCHEDULER)
    sim.run_for(8 * SECOND)
    assert sum(sim.manager.runners["lease-of-kube-scheduler"]._limiter._syncs.values()) <= 8
    sim.undo(undo)
    sim.run_for(2 * SECOND)
    assert sim.now - renewed(sim, SCHEDULER) < 2 * SECOND


def test_leader_election_is_off_by_default() -> None:
    made = create_world(seed=1, config=WorldConfig(nodes=1))
    made.run_for(MINUTE)
    assert made.get(LEASES, "kube-system", MANAGER) is None
