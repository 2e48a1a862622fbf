"""A deleted VolumeAttributesClass is removed when no object refers to it any more."""

from quorate.simulator.controllers.volumes import CLASSES
from quorate.simulator.world import WorldConfig, create_world

VERSIONED = {"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttributesClass", "metadata": {"name": "fast"}}
CLASS = {**VERSIONED, "driverName": "csi.sim.quorate.dev", "parameters": {"iops": "1"}}
CLAIM = {
    "apiVersion": "v1",
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "c", "namespace": "default"},
    "spec": {
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
        "volumeAttributesClassName": "fast",
        "storageClassName": "nobodys",
    },
}


def test_a_class_is_kept_while_claims_refer_to_it() -> None:
    made = create_world(1, WorldConfig(nodes=0))
    client = made.client("user")
    client.create(CLASSES, CLASS)
    client.create("persistentvolumeclaims", CLAIM)
    made.settle()
    found = made.get(CLASSES, "", "fast")
    assert found is not None and found["metadata"]["finalizers"] == ["kubernetes.io/vac-protection"]
    client.delete(CLASSES, "", "fast")
    made.settle()
    found = made.get(CLASSES, "", "fast")
    assert found is not None and found["metadata"]["deletionTimestamp"]
    client.delete("persistentvolumeclaims", "default", "c")
    made.settle()
    assert made.get(CLASSES, "", "fast") is None


def test_an_unused_class_is_deleted_at_once() -> None:
    made = create_world(1, WorldConfig(nodes=0))
    made.client("user").create(CLASSES, CLASS)
    made.client("user").delete(CLASSES, "", "fast")
    made.settle()
    assert made.get(CLASSES, "", "fast") is None
