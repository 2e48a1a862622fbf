"""Pods with stable names that an operator makes are rehearsed as an equivalent StatefulSet."""

from typing import Any

import pytest

from quorate.model.manifests import Manifest
from quorate.model.operators.equivalent_sets import with_equivalent_sets

Obj = dict[str, Any]


def owned(kind: str, name: str, owner: str, **more: Any) -> Obj:
    reference = {"apiVersion": "db.example.org/v1", "kind": owner, "name": "pg", "uid": "o", "controller": True}
    meta = {"name": name, "namespace": "shop", "uid": name, "ownerReferences": [reference], **more.pop("metadata", {})}
    return {"apiVersion": "v1", "kind": kind, "metadata": meta, **more}


def member(name: str, role: str = "copy", **more: Any) -> Obj:
    """A running pod as an operator makes it, with a claim of its own."""
    volumes = [
        {"name": "pgdata", "persistentVolumeClaim": {"claimName": name}},
        {"name": "kube-api-access-x7", "projected": {"sources": []}},
        {"name": "scratch", "emptyDir": {}},
    ]
    mounts = [{"name": v["name"], "mountPath": f"/{v['name']}"} for v in volumes]
    container = {
        "name": "main",
        "image": "example.org/pg:1",
        "volumeMounts": mounts,
        "readinessProbe": {"tcpSocket": {"port": 1}},
    }
    spec = {
        "containers": [container],
        "volumes": volumes,
        "nodeName": "worker-1",
        "hostname": name,
        "priority": 0,
        **more,
    }
    labels = {"cluster": "pg", "role": role, "instance": name}
    return owned("Pod", name, "Cluster", metadata={"labels": labels}, spec=spec, status={"phase": "Running"})


def claim(name: str) -> Obj:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "9Gi"}}, "volumeName": "pv-1"}
    return owned("PersistentVolumeClaim", name, "Cluster", spec=spec)


def budget(name: str, role: str, allowed: int) -> Obj:
    spec = {"minAvailable": 1, "selector": {"matchLabels": {"cluster": "pg", "role": role}}}
    meta = {"name": name, "namespace": "shop", "uid": name}
    status = {"disruptionsAllowed": allowed}
    return {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": meta, "spec": spec, "status": status}


def converted(*objects: Obj) -> tuple[list[Obj], list[str]]:
    manifests, warnings = with_equivalent_sets([Manifest(f"a.yaml:{i + 1}", o) for i, o in enumerate(objects)])
    return [m.obj for m in manifests], warnings


def test_names_ordinals_and_claims_stay() -> None:
    pods = [member("pg-1", "primary"), member("pg-2"), member("pg-4")]
    objects, warnings = converted(*pods, *(claim(p["metadata"]["name"]) for p in pods))
    assert [o["kind"] for o in objects] == ["Pod", "Pod", "Pod", "StatefulSet"]
    stateful_set = objects[-1]
    spec = stateful_set["spec"]
    assert stateful_set["metadata"]["name"] == "pg" and (spec["replicas"], spec["ordinals"]) == (3, {"start": 1})
    assert spec["selector"] == {"matchLabels": {"cluster": "pg"}}, "neither the role nor the pod's own name"
    (template,) = spec["volumeClaimTemplates"]
    assert template["metadata"] == {"name": "pgdata"} and template["spec"]["resources"]["requests"] == {
        "storage": "9Gi"
    }
    assert "volumeName" not in template["spec"]
    pod = spec["template"]["spec"]
    assert [v["name"] for v in pod["volumes"]] == ["scratch"] and not pod.keys() & {"nodeName", "hostname", "priority"}
    assert warnings == [
        "a.yaml:1: an equivalent StatefulSet stands for the pods of Cluster pg (pg-1 to pg-4), numbered from 1 without gaps: "
        "what its operator does in a failure is not simulated"
    ]


def test_budgets_for_roles_become_one() -> None:
    """Their operator moves the primary before it is evicted, so only the other budget limits a drain."""
    objects, _ = converted(
        member("pg-1", "primary"),
        member("pg-2"),
        member("pg-3"),
        budget("first", "primary", 0),
        budget("rest", "copy", 1),
    )
    (common,) = [o for o in objects if o["kind"] == "PodDisruptionBudget"]
    assert common["spec"] == {"maxUnavailable": 1, "selector": {"matchLabels": {"cluster": "pg"}}}


def test_a_pod_set_contains_its_pods() -> None:
    pods = [{k: v for k, v in member(f"mq-{i}").items() if k != "status"} for i in range(3)]
    pod_set = {
        "apiVersion": "core.strimzi.io/v1beta2",
        "kind": "StrimziPodSet",
        "metadata": {"name": "mq"},
        "spec": {"pods": pods},
    }
    objects, warnings = converted(pod_set)
    assert objects[-1]["spec"]["replicas"] == 3 and "StrimziPodSet mq (mq-0 to mq-2)" in warnings[0]


def test_a_custom_set_is_read_as_what_it_extends(etcd) -> None:
    spec = {
        **etcd.spec,
        "reserveOrdinals": [1],
        "updateStrategy": {"rollingUpdate": {"podUpdatePolicy": "InPlaceIfPossible"}},
    }
    objects, _ = converted({**etcd.set, "apiVersion": "apps.kruise.io/v1beta1", "spec": spec})
    assert objects[0]["apiVersion"] == "apps/v1" and not objects[0]["spec"].keys() & {
        "reserveOrdinals",
        "updateStrategy",
    }


@pytest.mark.parametrize(
    "pod",
    [
        {**member("pg-1"), "metadata": {"name": "pg-1"}},
        member("pg-1-join", restartPolicy="Never"),
        member("pg-7", restartPolicy="Never"),
        member("pg-x7k2p"),
        member("pg-01"),
        {**member("pg-1"), "spec": None},
        {**member("pg-1"), "metadata": {"name": "pg-1", "ownerReferences": [3]}},
    ],
)
def test_other_pods_stay_as_they_are(pod: Obj) -> None:
    assert converted(pod) == ([pod], [])


def test_they_are_rehearsed(rehearse) -> None:
    objects = [
        member("pg-1", "primary"),
        member("pg-2"),
        member("pg-3"),
        *(claim(f"pg-{i}") for i in (1, 2, 3)),
        budget("rest", "copy", 1),
    ]
    report = rehearse(objects, "node-drain", "pod-delete")
    ((workload,),) = (a.workloads for a in report.workloads)
    assert (workload.title, workload.ordinals.start, workload.claim_templates) == ("shop/pg", 1, ("pgdata",))
    assert [o.verdict for o in report.outcomes] == ["pass", "pass"]
