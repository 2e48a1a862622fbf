from typing import Any

from quorate.kube.clock import EPOCH
from quorate.kube.indexer import Indexer
from quorate.simulator.controllers.replicaset import REPLICATION_CONTROLLERS
from quorate.simulator.runtime.controller import Create


def sync(replicas: int, labels: dict[str, str]) -> Any:
    """Return the plan for a ReplicationController, given one orphan with these labels."""
    (controller,) = REPLICATION_CONTROLLERS
    cache = Indexer()
    for index in controller.indexes:
        cache.add_index(index.resource, index.name, index.values)
    meta = {"name": "web", "namespace": "default", "uid": "web-uid", "generation": 1}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": []}}
    spec = {"replicas": replicas, "selector": {"app": "web"}, "template": template}
    found = {"apiVersion": "v1", "kind": "ReplicationController", "metadata": meta, "spec": spec}
    cache.apply("replicationcontrollers", None, found, 1)
    pod = {"metadata": {"name": "o", "namespace": "default", "uid": "o", "labels": labels}, "spec": {}, "status": {}}
    cache.apply("pods", None, pod, 2)
    return controller.decide(controller.take_snapshot(cache, ("default", "web"), None), EPOCH)


def test_pods_are_owned_by_the_replication_controller() -> None:
    plan = sync(1, {"app": "db"})
    (((create,),),) = plan.batches
    assert isinstance(create, Create)
    ref = create.obj["metadata"]["ownerReferences"][0]
    assert (ref["apiVersion"], ref["kind"]) == ("v1", "ReplicationController")
    assert create.obj["metadata"]["generateName"] == "web-"


def test_its_selector_is_a_plain_map_of_labels() -> None:
    (patch,) = sync(1, {"app": "web", "more": "labels"}).actions
    assert patch.ref.name == "o"


def test_its_status_does_not_count_terminating_pods() -> None:
    assert "terminatingReplicas" not in sync(0, {}).status.obj["status"]
