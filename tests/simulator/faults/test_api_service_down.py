import pytest

from quorate.kube.clock import SECOND
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World

NAME = "v1.stats.example.com"


def test_the_api_is_unavailable_until_the_fault_ends(db: World) -> None:
    spec = {
        "group": "stats.example.com",
        "version": "v1",
        "groupPriorityMinimum": 100,
        "versionPriority": 100,
        "service": {"name": "db", "namespace": "default"},
    }
    db.client().create(
        "apiservices.apiregistration.k8s.io",
        {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": NAME}, "spec": spec},
    )
    ports = {"selector": {"app": "db"}, "ports": [{"port": 443, "targetPort": 5432}]}
    meta = {"namespace": "default", "name": "db"}
    db.client().create("services", {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": ports})

    def reason() -> str:
        db.run_for(5 * SECOND)
        (condition,) = (db.get("apiservices.apiregistration.k8s.io", "", NAME) or {})["status"]["conditions"]
        return str(condition["reason"])

    assert reason() == "Passed"
    active = db.inject("api-service-down", api_service=NAME)
    assert reason() == "FailedDiscoveryCheck"
    db.undo(active)
    assert reason() == "Passed"


def test_an_unknown_api_service_is_refused(db: World) -> None:
    with pytest.raises(FaultError, match="there is none"):
        db.inject("api-service-down", api_service="v1.apps")
