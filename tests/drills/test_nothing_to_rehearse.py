"""Without a StatefulSet, the message has a command for what was found."""

import copy
from typing import Any

import pytest

from quorate.drills.cluster import ClusterOptions
from quorate.drills.errors import RehearsalError
from quorate.drills.nothing_to_rehearse import nothing_to_rehearse
from quorate.model.manifests import Manifest

CLAIM = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "files"}}]}


def message(source: str, api_version: str, kind: str, *, spec: Any = None, **meta: Any) -> str:
    obj = {"apiVersion": api_version, "kind": kind, "metadata": {"name": "a", **meta}, "spec": spec or {}}
    return nothing_to_rehearse([Manifest(source, obj)])


def test_sets_without_replicas_can_be_given_some(rehearse, etcd) -> None:
    etcd.spec["replicas"] = 0
    with pytest.raises(RehearsalError, match=r"StatefulSet etcd has 0 replicas\. .*, add --replicas 3$"):
        rehearse(etcd, "pod-delete")
    assert rehearse(etcd, "pod-delete", cluster=ClusterOptions(replicas={"": 3})).workloads[0].replicas == 3
    other = copy.deepcopy(etcd.set)
    other["metadata"]["name"] = "other"
    with pytest.raises(RehearsalError, match=r", add --replicas etcd=3$"):
        rehearse([*etcd.docs(), other], "pod-delete")


def test_deployments_without_replicas_can_be_given_one(rehearse) -> None:
    container = {"name": "main", "image": "postgres:16"}
    template = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [container]}}
    spec = {"replicas": 0, "selector": {"matchLabels": {"app": "db"}}, "template": template}
    database = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "db"}, "spec": spec}
    with pytest.raises(RehearsalError, match=r"Deployment db has 0 replicas\. .* with one, add --replicas 1$"):
        rehearse([database], "pod-delete")
    assert rehearse([database], "pod-delete", cluster=ClusterOptions(replicas={"": 1})).workloads[0].replicas == 1


def test_a_web_application() -> None:
    text = message("a.yaml:1", "apps/v1", "Deployment")
    assert "runs no software that is known to hold data (if it does, say which: quorate.dev/judged-as)" in text


def custom(api_version: str, kind: str, name: str, spec: Any = None, **meta: Any) -> Manifest:
    return Manifest(
        "a.yaml:1", {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **meta}, "spec": spec}
    )


def test_custom_resources_without_pods_have_no_members() -> None:
    found = [
        custom("monitoring.coreos.com/v1", "ServiceMonitor", "a"),
        custom("cert-manager.io/v1", "Certificate", "a"),
    ]
    assert "contain no StatefulSet with replicas (found: Certificate, ServiceMonitor)" in nothing_to_rehearse(found)


@pytest.mark.parametrize(
    ("kind", "spec"), [("Job", {"template": {"spec": CLAIM}}), ("Pod", CLAIM), ("DaemonSet", {"template": None})]
)
def test_other_workloads_can_be_simulated_manually(kind: str, spec: Any) -> None:
    text = message("k8s/a.yaml:1", "v1" if kind == "Pod" else "apps/v1", kind, spec=spec)
    assert f"{kind} a is not a StatefulSet" in text and ("PVC files" in text) == (kind != "DaemonSet")
    assert "kubectl apply -f k8s/a.yaml && quorate sim fault inject node-down node-0" in text


def test_no_objects_at_all() -> None:
    assert "these manifests contain no StatefulSet with replicas." in nothing_to_rehearse([])
