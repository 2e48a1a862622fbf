"""The output of `kubectl get -o yaml` can be rehearsed like manifests."""

from quorate.drills.live_objects import to_manifests
from quorate.kube.api_resources import built_in_resources
from quorate.kube.clock import MINUTE
from quorate.model.manifests import Manifest
from quorate.simulator.world import create_world

KINDS = (
    "services",
    "poddisruptionbudgets.policy",
    "statefulsets.apps",
    "pods",
    "persistentvolumeclaims",
    "endpoints",
    "controllerrevisions.apps",
    "endpointslices.discovery.k8s.io",
)


def dump(etcd):
    """The objects in the namespace of a world in which the manifests run."""
    made = create_world(1)
    client = made.client()
    for doc in etcd.docs():
        doc["metadata"]["namespace"] = "default"
        resource = made.resource_of(doc)
        client.create(resource, doc)
    made.run_for(MINUTE)
    return [o for resource in KINDS for o in client.list(resource, "default") if o["metadata"]["name"] != "kubernetes"]


def test_live_objects_give_the_same_outcomes_as_manifests(etcd, rehearse) -> None:
    from_manifests = rehearse(etcd, "node-drain", "pod-delete")
    live = dump(etcd.__class__())
    assert {o["kind"] for o in live} >= {"Pod", "PersistentVolumeClaim", "ControllerRevision"}
    report = rehearse(live, "node-drain", "pod-delete")
    assert [(o.drill, o.verdict, o.why) for o in report.outcomes] == [
        (o.drill, o.verdict, o.why) for o in from_manifests.outcomes
    ]
    (left_out,) = report.warnings
    assert left_out.startswith(
        "objects that the cluster creates are omitted, as they are created again: 1 ControllerRevision, "
    )
    assert "3 PersistentVolumeClaim, 3 Pod" in left_out


def test_an_export_of_the_default_namespace_is_rehearsed(etcd, rehearse) -> None:
    """The cluster's own objects come along: the Service kubernetes, kube-root-ca.crt, tokens, endpoints, nodes, finished Jobs."""
    world = create_world(1)
    client = world.client()
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a:1"}]}
    token = {"name": "token", "annotations": {"kubernetes.io/service-account.name": "default"}}
    more = [
        {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "once"}, "spec": {"template": {"spec": pod}}},
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "alone"}, "spec": pod},
        {"apiVersion": "v1", "kind": "Secret", "metadata": token, "type": "kubernetes.io/service-account-token"},
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": "front"},
            "spec": {"type": "NodePort", "selector": {"a": "b"}, "ports": [{"port": 80}]},
        },
    ]
    for doc in (*etcd.docs(), *more):
        doc["metadata"]["namespace"] = "default"
        client.create(world.resource_of(doc), doc)
    world.run_for(MINUTE)
    live = [o for kind in built_in_resources() if kind.stored for o in client.list(kind.stored_resource, "")]
    assert {"kubernetes", "kube-root-ca.crt"} <= {o["metadata"]["name"] for o in live}
    report = rehearse(live, "node-drain")
    assert [o.verdict for o in report.outcomes] == ["pass"]
    assert [w for w in report.warnings if "are omitted" not in w] == []


def test_of_two_objects_with_one_name_the_last_one_is_rehearsed(etcd, rehearse) -> None:
    etcd.more.append({**etcd.set, "spec": {**etcd.spec, "replicas": 5}})
    report = rehearse(etcd, "pod-delete")
    assert [w.replicas for w in report.workloads] == [3]
    assert report.warnings == (
        "of objects with the same name the last one counts: StatefulSet etcd of a.yaml:4, not a.yaml:1",
    )


def test_sets_that_keep_apart_from_each_other_have_room(etcd, rehearse) -> None:
    def apart(name: str):
        labels = {"app": name, "tier": "data"}
        term = {"labelSelector": {"matchLabels": {"tier": "data"}}, "topologyKey": "kubernetes.io/hostname"}
        anti_affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        template = {"metadata": {"labels": labels}, "spec": {**etcd.pod, "affinity": anti_affinity}}
        template["spec"] = {**template["spec"], "containers": [{"name": "main", "image": "example.org/store:1"}]}
        spec = {**etcd.spec, "selector": {"matchLabels": {"app": name}}, "template": template}
        return {**etcd.set, "metadata": {"name": name}, "spec": spec}

    report = rehearse([apart("elm"), apart("oak")], "node-crash")
    assert [o.recovery is not None for o in report.outcomes] == [True, True]


def test_manifests_stay_the_same(etcd) -> None:
    given = [Manifest("a", d) for d in etcd.docs()]
    kept, warnings = to_manifests(given)
    assert warnings == [] and all(a is b for a, b in zip(kept, given, strict=True))


def test_addresses_and_bindings_are_removed() -> None:
    meta = {"name": "a", "uid": "u", "resourceVersion": "7", "labels": {"a": "b"}, "managedFields": []}
    live = [
        {
            "kind": "Service",
            "metadata": meta,
            "spec": {"clusterIP": "172.30.0.1", "clusterIPs": ["172.30.0.1"], "ports": []},
        },
        {"kind": "Service", "metadata": meta, "spec": {"clusterIP": "None", "clusterIPs": ["None"]}, "status": {}},
        {
            "kind": "PersistentVolumeClaim",
            "spec": {"volumeName": "pv", "accessModes": []},
            "metadata": {**meta, "annotations": {"pv.kubernetes.io/bind-completed": "yes", "mine": "kept"}},
        },
    ]
    kept, _ = to_manifests([Manifest("a", o) for o in live])
    assert [g.obj["spec"] for g in kept] == [
        {"ports": []},
        {"clusterIP": "None", "clusterIPs": ["None"]},
        {"accessModes": []},
    ]
    assert [g.obj["metadata"] for g in kept] == [
        {"name": "a", "labels": {"a": "b"}},
        {"name": "a", "labels": {"a": "b"}},
        {"name": "a", "labels": {"a": "b"}, "annotations": {"mine": "kept"}},
    ]
    assert all("status" not in g.obj for g in kept)
