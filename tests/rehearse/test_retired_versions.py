"""Objects of retired API versions are read as their successors."""

from typing import Any

import pytest

from quorate.model.manifests import Manifest
from quorate.model.retired_versions import read_as_successors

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
