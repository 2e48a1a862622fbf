"""The simulated CSI driver: provisioning, failures, deletion, expansion."""

import re
from typing import Any

import pytest

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.indexer import Indexer
from quorate.simulator.nodes.csi.driver import DRIVER, csi_driver, stable_uid, storage_classes
from quorate.simulator.nodes.csi.provisioner import CONTROLLER as PROVISIONER
from quorate.simulator.nodes.csi.resizer import CONTROLLER as RESIZER
from quorate.simulator.runtime.controller import Create, Delete, Patch, Plan, RecordEvent
from quorate.simulator.world import create_world

Obj = dict[str, Any]
NOW = 1_767_225_600 * SECOND
CLASSES = {c["metadata"]["name"]: {**c, "metadata": {**c["metadata"], "uid": "x"}} for c in storage_classes()}
NODE = {"metadata": {"name": "node-1", "uid": "n", "labels": {"topology.kubernetes.io/zone": "zone-b"}}, "spec": {}}


def claim(class_name: str = "standard", uid: str = "u-1", **annotations: str) -> Obj:
    marks = {"volume.kubernetes.io/storage-provisioner": DRIVER}
    marks |= {k.replace("__", "/").replace("_", "-"): v for k, v in annotations.items()}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data", "namespace": "n", "uid": uid, "resourceVersion": "5", "annotations": marks},
        "spec": {
            "accessModes": ["ReadWriteOnce"],
            "storageClassName": class_name,
            "volumeMode": "Filesystem",
            "resources": {"requests": {"storage": "2Gi"}},
        },
        "status": {"phase": "Pending"},
    }


def marked(key: str, value: str, base: Obj) -> Obj:
    meta = base["metadata"]
    return {**base, "metadata": {**meta, "annotations": {**meta["annotations"], key: value}}}


def look(claim_: Obj, *nodes: Obj, memory: Any = None, now: int = NOW, storage_class: Obj | None = None) -> Plan | None:
    cache = Indexer()
    cache.apply("persistentvolumeclaims", None, claim_, 1)
    named = storage_class or CLASSES[claim_["spec"]["storageClassName"]]
    cache.apply("storageclasses.storage.k8s.io", None, named, 1)
    for node in nodes:
        cache.apply("nodes", None, node, 1)
    snapshot = PROVISIONER.take_snapshot(cache, ("n", "data"), memory)
    return None if snapshot is None else PROVISIONER.decide(snapshot, now)


def events(plan: Plan) -> list[tuple[str, str]]:
    return [(a.reason, a.message) for a in plan.actions if isinstance(a, RecordEvent)]


def test_the_provisioned_volume() -> None:
    plan = look(claim())
    assert plan is not None
    assert events(plan) == [("Provisioning", 'External provisioner is provisioning volume for claim "n/data"')]
    made = plan.actions[1]
    assert isinstance(made, Create) and made.resource == "persistentvolumes"
    handle = made.obj["spec"]["csi"]["volumeHandle"]
    assert re.fullmatch(r"[0-9a-f]{8}-[0-9a-f]{4}-5[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}", handle)
    assert made.obj["metadata"] == {"name": "pvc-u-1", "annotations": {"pv.kubernetes.io/provisioned-by": DRIVER}}
    assert made.obj["spec"] == {
        "accessModes": ["ReadWriteOnce"],
        "capacity": {"storage": "2Gi"},
        "csi": {"driver": DRIVER, "volumeHandle": handle},
        "claimRef": {
            "kind": "PersistentVolumeClaim",
            "apiVersion": "v1",
            "namespace": "n",
            "name": "data",
            "uid": "u-1",
            "resourceVersion": "5",
        },
        "persistentVolumeReclaimPolicy": "Delete",
        "storageClassName": "standard",
        "volumeMode": "Filesystem",
    }
    assert made.events.on_success is not None
    assert made.events.on_success.message == "Successfully provisioned volume pvc-u-1"


def test_a_delayed_class_waits_for_a_node_and_pins_the_volume_to_its_zone() -> None:
    assert look(claim("topology-aware"), NODE) is None
    plan = look(marked("volume.kubernetes.io/selected-node", "node-1", claim("topology-aware")), NODE)
    assert plan is not None and isinstance(plan.actions[1], Create)
    (term,) = plan.actions[1].obj["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"]
    assert term == {
        "matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["zone-b"]}]
    }


def test_a_deleted_selected_node_is_cleared() -> None:
    plan = look(marked("volume.kubernetes.io/selected-node", "node-9", claim("topology-aware")))
    assert plan is not None
    assert events(plan)[1:] == [("ProvisioningFailed", 'node "node-9" not found')]
    given_up = plan.actions[2]
    assert isinstance(given_up, Patch)
    assert given_up.body["metadata"]["annotations"] == {"volume.kubernetes.io/selected-node": None}


def test_provisioning_takes_the_annotated_time() -> None:
    slow = marked("sim.quorate.dev/provision-after", "5s", claim())
    plan = look(slow)
    assert plan is not None and plan.requeue_at == NOW + 5 * SECOND
    assert [reason for reason, _ in events(plan)] == ["Provisioning"]
    later = look(slow, memory=plan.memory, now=NOW + 2 * SECOND)
    assert later is not None and later.actions == () and later.requeue_at == NOW + 5 * SECOND
    done = look(slow, memory=plan.memory, now=NOW + 5 * SECOND)
    assert done is not None and isinstance(done.actions[0], Create)
    unreadable = look(marked("sim.quorate.dev/provision-after", "soon", claim()))
    assert unreadable is not None and isinstance(unreadable.actions[1], Create)


def test_a_failure_is_reported_and_retried_with_backoff() -> None:
    broken = marked("sim.quorate.dev/fault", "ProvisioningFailed", claim())
    memory, now, waits = None, NOW, []
    for _ in range(11):
        plan = look(broken, memory=memory, now=now)
        assert plan is not None and plan.requeue_at is not None
        assert events(plan)[-1] == (
            "ProvisioningFailed",
            'failed to provision volume with StorageClass "standard": '
            "rpc error: code = Internal desc = simulated fault ProvisioningFailed",
        )
        waits.append((plan.requeue_at - now) // SECOND)
        memory, now = plan.memory, plan.requeue_at
    assert waits == [1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300]
    repaired = look(claim(), memory=memory, now=now)
    assert repaired is not None and isinstance(repaired.actions[-1], Create)
    assert look(
        marked("sim.quorate.dev/fault", "ProvisioningFailed", claim(uid="u-2")), memory=memory, now=NOW
    ).requeue_at == (NOW + SECOND)  # type: ignore[union-attr]


def test_ignores_claims_of_other_provisioners() -> None:
    assert look({**claim(), "metadata": {**claim()["metadata"], "annotations": {}}}) is None
    assert look({**claim(), "metadata": {**claim()["metadata"], "deletionTimestamp": "x"}}) is None
    assert look({**claim(), "spec": {**claim()["spec"], "volumeName": "v"}}) is None


def released(**changes: Any) -> Obj:
    spec = {"persistentVolumeReclaimPolicy": changes.get("policy", "Delete")}
    marks = {"pv.kubernetes.io/provisioned-by": changes.get("by", DRIVER)}
    meta = {"name": "pvc-1", "uid": "v", "annotations": marks}
    return {"metadata": meta, "spec": spec, "status": {"phase": changes.get("phase", "Released")}}


@pytest.mark.parametrize(
    ("volume", "deleted"),
    [
        (released(), True),
        (released(policy="Retain"), False),
        (released(by="other"), False),
        (released(phase="Bound"), False),
    ],
)
def test_deletes_released_volumes(volume: Obj, deleted: bool) -> None:
    cache = Indexer()
    cache.apply("persistentvolumes", None, volume, 1)
    snapshot = PROVISIONER.take_snapshot(cache, ("", "pvc-1"), None)
    assert (snapshot is not None) is deleted
    if deleted:
        (only,) = PROVISIONER.decide(snapshot, NOW).actions
        assert isinstance(only, Delete) and only.ref.name == "pvc-1" and only.uid == "v"


# -- growing


def growing(
    mode: str = "Filesystem", volume_size: str = "1Gi", pod: bool = False, memory: Any = None, now: int = NOW
) -> Plan:
    held = claim()
    held["spec"] |= {"volumeName": "pvc-1", "volumeMode": mode}
    held["status"] = {"phase": "Bound", "capacity": {"storage": "1Gi"}}
    cache = Indexer()
    cache.apply("persistentvolumeclaims", None, held, 1)
    spec = {"csi": {"driver": DRIVER}, "capacity": {"storage": volume_size}}
    cache.apply("persistentvolumes", None, {"metadata": {"name": "pvc-1", "uid": "v"}, "spec": spec}, 1)
    if pod:
        volumes = [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]
        spec = {"nodeName": "node-1", "volumes": volumes}
        user = {"metadata": {"name": "p", "namespace": "n", "uid": "p"}, "spec": spec, "status": {"phase": "Running"}}
        cache.apply("pods", None, user, 1)
    return RESIZER.decide(RESIZER.take_snapshot(cache, ("n", "data"), memory), now)


def test_the_disk_is_expanded() -> None:
    first = growing()
    assert first.actions == () and first.requeue_at == NOW + 30 * SECOND
    plan = growing(memory=first.memory, now=NOW + 30 * SECOND)
    begun, _, grown, pending, _ = plan.actions
    assert isinstance(begun, Patch) and isinstance(grown, Patch) and isinstance(pending, Patch)
    assert begun.body["status"]["allocatedResourceStatuses"] == {"storage": "ControllerResizeInProgress"}
    assert [c["type"] for c in begun.body["status"]["conditions"]] == ["Resizing"]
    assert grown.body == {"spec": {"capacity": {"storage": "2Gi"}}}
    assert pending.body["status"]["allocatedResourceStatuses"] == {"storage": "NodeResizePending"}
    assert pending.body["status"]["conditions"][1]["message"] == (
        "Waiting for user to (re-)start a pod to finish file system resize of volume on node."
    )
    assert events(plan) == [
        ("Resizing", "External resizer is resizing volume pvc-1"),
        ("FileSystemResizeRequired", "Require file system resize of volume on node"),
    ]


def test_a_driver_that_cannot_expand_volumes() -> None:
    world = create_world(1)
    meta = {"name": "data", "namespace": "default", "annotations": {"sim.quorate.dev/fault": "ExpansionFailed"}}
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.client().create("persistentvolumeclaims", {"metadata": meta, "spec": spec})
    world.run_for(5 * SECOND)
    body = {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}
    world.client().patch("persistentvolumeclaims", "default", "data", body)
    world.run_for(5 * MINUTE)
    found = world.get("persistentvolumeclaims", "default", "data") or {}
    error = "rpc error: code = Internal desc = simulated by sim.quorate.dev/fault"
    assert found["status"]["capacity"] == {"storage": "1Gi"}
    assert [(c["type"], c.get("message")) for c in found["status"]["conditions"]] == [
        ("Resizing", None),
        ("ControllerResizeError", f"failed to expand pvc with {error}"),
    ]
    (event,) = [e for e in world.reader.list("events", "default") if e["reason"] == "VolumeResizeFailed"]
    assert event["message"] == f'resize volume "{found["spec"]["volumeName"]}" by resizer "{DRIVER}" failed: {error}'
    assert event["count"] > 3
    annotations = {"metadata": {"annotations": {"sim.quorate.dev/fault": None}}}
    world.client().patch("persistentvolumeclaims", "default", "data", annotations)
    world.run_for(6 * MINUTE)
    assert "ControllerResizeError" not in str(world.get("persistentvolumeclaims", "default", "data"))


def test_the_file_system_is_expanded_under_a_running_pod() -> None:
    plan = growing(volume_size="2Gi", pod=True)
    status = plan.actions[0]
    assert isinstance(status, Patch)
    assert status.body["status"] == {
        "capacity": {"storage": "2Gi"},
        "allocatedResources": {"storage": "2Gi"},
        "allocatedResourceStatuses": None,
        "conditions": None,
    }
    message = 'MountVolume.NodeExpandVolume succeeded for volume "pvc-1" node-1'
    assert events(plan) == [("FileSystemResizeSuccessful", message)] * 2


def test_expanding_a_block_device() -> None:
    plan = growing("Block", volume_size="2Gi")
    assert events(plan) == [("VolumeResizeSuccessful", "Resize volume succeeded")]


# -- what every world begins with


def test_default_objects() -> None:
    assert [(c["metadata"]["name"], c["volumeBindingMode"], c["reclaimPolicy"]) for c in storage_classes()] == [
        ("standard", "Immediate", "Delete"),
        ("topology-aware", "WaitForFirstConsumer", "Delete"),
        ("retained", "Immediate", "Retain"),
    ]
    assert all(c["allowVolumeExpansion"] and c["provisioner"] == DRIVER for c in storage_classes())
    assert [bool(c["metadata"].get("annotations")) for c in storage_classes()] == [True, False, False]
    assert csi_driver()["spec"] == {"attachRequired": False} and csi_driver()["metadata"]["name"] == DRIVER


def test_stable_uids_differ_and_stay() -> None:
    assert stable_uid("a") == stable_uid("a") != stable_uid("b")
