"""The checks schema and api-removed, beyond their examples."""

from typing import Any

import pytest
from tests.audit.auditing import audited, cluster, example, manifests

from quorate.kube import Obj
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.finding import Finding


def etcd(**spec: Any) -> Obj:
    changed: Obj = apply_merge_patch(example("budget-missing")[0], {"spec": spec})
    return changed


def with_container(**fields: Any) -> Obj:
    return etcd(template={"spec": {"containers": [{"name": "db", "image": "etcd", **fields}]}})


def plain(api_version: str, kind: str, **fields: Any) -> Obj:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "x"}, **fields}


def definition(spec: Obj) -> Obj:
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}},
    }
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "caches.example.com"},
        "spec": {
            "group": "example.com",
            "scope": "Namespaced",
            "names": {"kind": "Cache", "plural": "caches"},
            "versions": [version],
        },
    }


SIZED = definition({"type": "object", "properties": {"size": {"type": "integer", "minimum": 1}}})


def found(objects: list[Obj], version: str = "") -> tuple[Finding, ...]:
    return audited(manifests(objects, version), "schema", "api-removed").findings


@pytest.mark.parametrize(
    ("objects", "field", "fix"),
    [
        ([etcd(replicas="3")], "spec.replicas", "write replicas: 3, without quotes"),
        (
            [with_container(comand=["etcd"])],
            "spec.template.spec.containers[db].comand",
            "write command instead of comand",
        ),
        ([{**etcd(), "apiVersion": "v1"}], "apiVersion", "set apiVersion: apps/v1"),
    ],
)
def test_a_slip_has_a_played_fix(objects: list[Obj], field: str, fix: str) -> None:
    (finding,) = found(objects)
    assert (finding.severity, finding.field, finding.place) == ("error", field, "test.yaml:1")
    assert finding.fix.title.startswith(fix) and finding.has_simulated_fix
    (change,) = finding.fix.edits
    assert change.body and not found([change.new])


@pytest.mark.parametrize(
    ("objects", "message"),
    [
        (
            [with_container(env=[{"name": "UMASK", "value": 18}])],
            "containers[0].env[0].value: number, where string is expected",
        ),
        ([with_container(resources={"limits": {"memory": "1GB"}})], "quantities must match"),
        ([etcd(containers=[])], "spec.containers: unknown field"),
        ([etcd(selector=None)], "spec.selector: Required value"),
        ([etcd(selector={"matchLabels": {"app": "other"}})], "does not match template"),
        ([{**etcd(), "spec": "text"}], "spec: string, where"),
        ([{**etcd(), "metadata": {"name": 5}}], "metadata.name: number"),
        ([{**etcd(), "kind": "Statefulset"}], "there is no kind Statefulset in apps/v1"),
        ([plain("example.com/v1", "Cache", spec={"size": 0}), SIZED], "spec.size: Invalid value"),
        ([SIZED, plain("example.com/v1", "Cache", spec={"sise": 1})], "spec.sise: unknown field"),
        ([definition({"properties": {"size": {}}})], "must not be empty"),
    ],
)
def test_only_a_person_can_correct_it(objects: list[Obj], message: str) -> None:
    (finding,) = found(objects)
    assert finding.severity == "error" and message in finding.message and not finding.fix.edits


@pytest.mark.parametrize(
    "objects",
    [
        [
            definition({"type": "object", "x-kubernetes-preserve-unknown-fields": True}),
            plain("example.com/v1", "Cache", spec={"a": 1}),
        ],
        [
            plain(
                "v1",
                "Pod",
                spec={"serviceAccountName": "a", "priorityClassName": "b", "containers": [{"name": "c", "image": "d"}]},
            )
        ],
        [plain("v1", "Service", spec={"clusterIP": "172.20.0.10", "ports": [{"port": 53}]})],
        [plain("v1", "Service", spec={"type": "NodePort", "ports": [{"port": 80, "nodePort": 80}]})],
        [plain("v1", "Service", spec={"ipFamilyPolicy": "RequireDualStack", "ports": [{"port": 80}]})],
        [plain("v1", "ConfigMap", metadata={"name": "exported", "resourceVersion": "12", "uid": "a"})],
        [
            plain("admissionregistration.k8s.io/v1beta1", "MutatingAdmissionPolicy"),
            plain("serving.knative.dev/v1", "Service"),
        ],
    ],
)
def test_what_depends_on_the_cluster_is_no_error(objects: list[Obj]) -> None:
    assert not found(objects)


def test_placeholders_and_fields_of_a_newer_version_are_warnings() -> None:
    assert [f.severity for f in (*found([etcd(replicas="${COUNT}")]), *found([etcd(paused=True)], "1.99"))] == [
        "warning"
    ] * 2


def test_an_invalid_annotation_is_found_in_a_cluster_too() -> None:
    obj = {**etcd(), "metadata": {"name": "etcd", "namespace": "a", "annotations": {"quorate.dev/quorum": "4"}}}
    result = audited(cluster([obj]), "schema", "api-removed")
    assert [f.message for f in result.findings] == ["a quorum of 4 is not possible with 3 replicas"]
    assert result.status("api-removed") == "skipped"


def test_the_next_version_counts() -> None:
    (finding,) = found(example("api-removed"), "v1.24.17-eks")
    assert finding.message == "policy/v1beta1 is removed in the next release, 1.25"


def test_a_converted_set_keeps_its_strategy() -> None:
    (finding,) = found([{**etcd(selector=None), "apiVersion": "apps/v1beta1"}])
    spec = finding.fix.edits[0].new["spec"]
    assert finding.has_simulated_fix and spec["selector"] and spec["updateStrategy"] == {"type": "OnDelete"}


def test_the_metrics_of_an_autoscaler_are_converted() -> None:
    metrics = [{"type": "Resource", "resource": {"name": "cpu", "targetAverageUtilization": 80}}]
    spec = {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "x"},
        "maxReplicas": 3,
        "metrics": metrics,
    }
    (finding,) = found([plain("autoscaling/v2beta1", "HorizontalPodAutoscaler", spec=spec)])
    assert finding.fix.edits[0].new["spec"]["metrics"][0]["resource"]["target"]["averageUtilization"] == 80


@pytest.mark.parametrize(
    "obj", [plain("policy/v1beta1", "PodSecurityPolicy"), {**SIZED, "apiVersion": "apiextensions.k8s.io/v1beta1"}]
)
def test_some_kinds_cannot_be_converted(obj: Obj) -> None:
    (finding,) = found([obj])
    assert finding.check == "api-removed" and finding.severity == "error" and not finding.fix.edits
