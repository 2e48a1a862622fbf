import pytest
from tests.simulator.faults.conftest import mismatch, ready, set_image, the_set, until

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.times import parse_time
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World

LEASES = "leases.coordination.k8s.io"


def lease(world: World, name: str = "kube-controller-manager") -> str:
    """Its renewTime."""
    found = world.get(LEASES, "kube-system", name)
    assert found is not None
    return str(found["spec"]["renewTime"])


def test_the_process_exits_after_the_renew_deadline(db: World) -> None:
    db.inject("lease-lost", component="kube-controller-manager")
    db.run_for(9 * SECOND)
    set_image(db, "registry.example.com/db:2")
    db.run_for(SECOND)
    assert not mismatch(db)
    set_image(db, "registry.example.com/db:3")
    db.run_for(10 * MINUTE)
    assert mismatch(db)


def test_only_this_lease_is_not_renewed(db: World) -> None:
    db.inject("lease-lost", component="kube-controller-manager")
    before, other = lease(db), lease(db, "kube-scheduler")
    assert db.now - parse_time(before) < 2 * SECOND
    db.run_for(5 * MINUTE)
    assert lease(db) == before
    assert db.now - parse_time(other) > 4 * MINUTE and db.now - parse_time(lease(db, "kube-scheduler")) < 2 * SECOND


def test_renewals_fail(db: World) -> None:
    db.inject("lease-lost")
    held = db.get(LEASES, "kube-system", "kube-controller-manager")
    assert held is not None
    with pytest.raises(StatusError, match="etcdserver: request timed out"):
        db.client().update(LEASES, held)
    db.client().delete(LEASES, "kube-system", "kube-controller-manager")
    made = {k: v for k, v in held.items() if k != "metadata"}
    made["metadata"] = {"name": "kube-controller-manager", "namespace": "kube-system"}
    with pytest.raises(StatusError, match="etcdserver: request timed out"):
        db.client().create(LEASES, made)
    other = db.get(LEASES, "kube-system", "kube-scheduler")
    assert other is not None
    db.client().update(LEASES, other)


def test_the_next_process_syncs_all_objects(db: World) -> None:
    undo = db.inject("lease-lost")
    db.run_for(MINUTE)
    db.client().patch("statefulsets.apps", "default", "db", {"spec": {"replicas": 4}})
    db.client().delete("pods", "default", "db-1")
    db.run_for(MINUTE)
    db.undo(undo)
    assert until(db, lambda: ready(db) == 4 and not mismatch(db))
    db.run_for(MINUTE)
    assert db.now - parse_time(lease(db)) < 2 * SECOND


def test_new_pods_wait_without_a_scheduler(db: World) -> None:
    undo = db.inject("lease-lost", component="kube-scheduler")
    db.run_for(MINUTE)
    db.client().delete("pods", "default", "db-1")
    db.run_for(5 * MINUTE)
    assert ready(db) == 2
    assert the_set(db)["status"]["replicas"] == 3
    db.undo(undo)
    assert until(db, lambda: ready(db) == 3)


def test_nothing_stops_if_the_fault_ends_before_the_deadline(db: World) -> None:
    undo = db.inject("lease-lost")
    db.run_for(5 * SECOND)
    db.undo(undo)
    db.run_for(MINUTE)
    set_image(db, "registry.example.com/db:2")
    db.run_for(SECOND)
    assert not mismatch(db)


def test_a_new_process_leads_after_the_old_lease_expires(db: World) -> None:
    def holder() -> str:
        found = db.get(LEASES, "kube-system", "kube-controller-manager")
        assert found is not None
        return str(found["spec"]["holderIdentity"])

    before = holder()
    db.inject("lease-lost", duration=MINUTE)
    db.run_for(MINUTE + 14 * SECOND)
    assert holder() == before
    db.run_for(3 * SECOND)
    assert holder() != before


def test_other_components_have_no_lease(db: World) -> None:
    with pytest.raises(FaultError, match="kubelet"):
        db.inject("lease-lost", component="kubelet")
