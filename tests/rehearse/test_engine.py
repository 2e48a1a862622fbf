"""Manifests as people have them: without namespaces, read from a cluster, of retired API versions."""

from typing import Any

import pytest

from quorate.drills.live_objects import to_manifests
from quorate.kube.api_resources import built_in_resources
from quorate.kube.clock import MINUTE
from quorate.model.manifests import Manifest
from quorate.model.references import in_common_namespace
from quorate.model.retired_versions import read_as_successors
from quorate.simulator.world import create_world

# Manifests of which only some name their namespace.

CONFIG = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
ROLE = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "reader"}}


def uses(name: str, namespace: str):
    volumes = [{"name": "a", "configMap": {"name": name}}]
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": "db", "namespace": namespace},
        "spec": {"template": {"spec": {"volumes": volumes}}},
    }


def namespaces(*objects):
    manifests, warnings = in_common_namespace([Manifest(f"a.yaml:{i + 1}", o) for i, o in enumerate(objects)])
    return [m.obj["metadata"].get("namespace") for m in manifests], warnings


def test_what_an_object_refers_to_is_in_its_namespace() -> None:
    assert namespaces(CONFIG, ROLE, uses("settings", "prod")) == (
        ["prod", None, "prod"],
        ("a.yaml:1: ConfigMap settings without a namespace: prod is assumed, as with kubectl apply -n prod",),
    )


def test_other_objects_stay() -> None:
    assert namespaces(CONFIG, uses("other", "prod")) == ([None, "prod"], ())
    assert namespaces(CONFIG, uses("settings", "default")) == ([None, "default"], ())
    there = {**CONFIG, "metadata": {"name": "settings", "namespace": "prod"}}
    assert namespaces(CONFIG, there, uses("settings", "prod")) == ([None, "prod", "prod"], ())
    assert namespaces(CONFIG, uses("settings", "prod"), uses("settings", "test")) == ([None, "prod", "test"], ())


# The output of `kubectl get -o yaml` can be rehearsed like manifests.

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
    assert left_out.startswith("objects that controllers create are omitted and recreated: 1 ControllerRevision, ")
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


# Objects of retired API versions are read as their successors.

LABELS = {"app": "a"}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": {"containers": [{"name": "a", "image": "a"}]}}


def successor(api_version: str, kind: str, **fields: Any) -> dict[str, Any]:
    obj = {"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}, **fields}
    ((manifest,), _) = read_as_successors([Manifest("a.yaml:1", obj)])
    return manifest.obj


@pytest.mark.parametrize(
    ("old", "kind", "new"),
    [
        ("apps/v1beta1", "StatefulSet", "apps/v1"),
        ("apps/v1beta2", "DaemonSet", "apps/v1"),
        ("extensions/v1beta1", "Deployment", "apps/v1"),
        ("extensions/v1beta1", "NetworkPolicy", "networking.k8s.io/v1"),
        ("batch/v1beta1", "CronJob", "batch/v1"),
        ("storage.k8s.io/v1beta1", "StorageClass", "storage.k8s.io/v1"),
        ("autoscaling/v2beta2", "HorizontalPodAutoscaler", "autoscaling/v2"),
        ("rbac.authorization.k8s.io/v1beta1", "Role", "rbac.authorization.k8s.io/v1"),
        ("scheduling.k8s.io/v1alpha1", "PriorityClass", "scheduling.k8s.io/v1"),
        # No successor, served, or not of Kubernetes.
        ("policy/v1beta1", "PodSecurityPolicy", "policy/v1beta1"),
        ("v1", "Service", "v1"),
        ("example.org/v1beta1", "StatefulSet", "example.org/v1beta1"),
        ("apiextensions.k8s.io/v1beta1", "CustomResourceDefinition", "apiextensions.k8s.io/v1beta1"),
    ],
)
def test_the_version_that_replaces_it(old: str, kind: str, new: str) -> None:
    assert successor(old, kind)["apiVersion"] == new


def test_workloads_get_the_selector_that_was_the_default() -> None:
    spec = successor("apps/v1beta1", "Deployment", spec={"template": TEMPLATE, "rollbackTo": {"revision": 1}})["spec"]
    assert spec == {"template": TEMPLATE, "selector": {"matchLabels": LABELS}}


@pytest.mark.parametrize(("old", "new"), [({}, {}), ({"matchLabels": LABELS}, {"selector": {"matchLabels": LABELS}})])
def test_an_empty_selector_of_a_budget_selected_nothing(old: Any, new: Any) -> None:
    assert successor("policy/v1beta1", "PodDisruptionBudget", spec={"selector": old})["spec"] == new


def test_backends_of_an_ingress() -> None:
    path = {"path": "/", "backend": {"serviceName": "web", "servicePort": 80}}
    spec = {
        "backend": {"serviceName": "web", "servicePort": "http"},
        "rules": [{"host": "a", "http": {"paths": [path]}}],
    }
    named, numbered = ({"service": {"name": "web", "port": port}} for port in ({"name": "http"}, {"number": 80}))
    assert successor("networking.k8s.io/v1beta1", "Ingress", spec=spec)["spec"] == {
        "defaultBackend": named,
        "rules": [
            {"host": "a", "http": {"paths": [{"pathType": "ImplementationSpecific", "path": "/", "backend": numbered}]}}
        ],
    }


def test_a_malformed_object_is_left_to_the_api_server() -> None:
    assert successor("apps/v1beta1", "StatefulSet", spec=[])["spec"] == []


def test_an_old_budget_protects_with_a_warning(etcd, rehearse) -> None:
    etcd.budget["apiVersion"] = "policy/v1beta1"
    report = rehearse(etcd, "node-drain")
    assert report.outcomes[0].verdict == "pass"
    assert report.warnings == (
        "clusters refuse policy/v1beta1, which is read as policy/v1 here: write policy/v1 in PodDisruptionBudget etcd (a.yaml:2)",
    )


def test_the_annotation_of_a_storage_class(etcd, rehearse) -> None:
    meta = etcd.spec["volumeClaimTemplates"][0]["metadata"]
    meta["annotations"] = {"volume.beta.kubernetes.io/storage-class": "fast"}
    assert rehearse(etcd, "pod-delete").warnings == (
        "a.yaml:3: StorageClass fast is not in these manifests: it is assumed to create zonal volumes on first use",
    )
