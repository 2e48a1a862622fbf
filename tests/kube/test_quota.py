"""The quota usage of objects, and running totals."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.indexer import Indexer
from quorate.kube.pod import totals
from quorate.kube.quantity import parse
from quorate.kube.quota import QuotaUsage, is_best_effort, matching_resources, unspecified_resources, usage
from quorate.kube.times import time_text

Obj = dict[str, Any]


def box(cpu: str, **more: Any) -> Obj:
    return {"name": "c", "resources": {"requests": {"cpu": cpu}}, **more}


POD_TOTALS: list[tuple[str, Obj, str]] = [
    ("the sum of its containers", {"containers": [box("250m"), box("1")]}, "1250m"),
    ("its largest init container", {"containers": [box("1")], "initContainers": [box("3"), box("2")]}, "3"),
    (
        "a sidecar beside the others",
        {"containers": [box("1")], "initContainers": [box("2", restartPolicy="Always")]},
        "3",
    ),
    (
        "an init container beside the sidecars before it",
        {"containers": [box("1")], "initContainers": [box("2", restartPolicy="Always"), box("5")]},
        "7",
    ),
    (
        "an init container before the sidecars",
        {"containers": [box("1")], "initContainers": [box("5"), box("2", restartPolicy="Always")]},
        "5",
    ),
    ("what it asks for as a whole", {"containers": [box("1")], "resources": {"requests": {"cpu": "4"}}}, "4"),
    ("its overhead on top", {"containers": [box("1")], "overhead": {"cpu": "100m"}}, "1100m"),
]


@pytest.mark.parametrize(("spec", "cpu"), [t[1:] for t in POD_TOTALS], ids=[t[0] for t in POD_TOTALS])
def test_requests_of_a_pod(spec: Obj, cpu: str) -> None:
    assert totals(spec, "requests") == {"cpu": cpu}


USAGES: list[tuple[str, Obj, Obj]] = [
    (
        "pods",
        {
            "spec": {
                "containers": [
                    {
                        "resources": {
                            "requests": {
                                "cpu": "250m",
                                "memory": "100Mi",
                                "nvidia.com/gpu": "1",
                                "hugepages-2Mi": "4Mi",
                            },
                            "limits": {"cpu": "500m"},
                        }
                    }
                ]
            }
        },
        {
            "pods": "1",
            "count/pods": "1",
            "cpu": "250m",
            "requests.cpu": "250m",
            "memory": "100Mi",
            "requests.memory": "100Mi",
            "limits.cpu": "500m",
            "requests.nvidia.com/gpu": "1",
            "hugepages-2Mi": "4Mi",
            "requests.hugepages-2Mi": "4Mi",
        },
    ),
    ("pods", {"spec": {"containers": [box("1")]}, "status": {"phase": "Succeeded"}}, {"count/pods": "1"}),
    (
        "persistentvolumeclaims",
        {"metadata": {}, "spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "3Gi"}}}},
        {
            "persistentvolumeclaims": "1",
            "count/persistentvolumeclaims": "1",
            "requests.storage": "3Gi",
            "fast.storageclass.storage.k8s.io/persistentvolumeclaims": "1",
            "fast.storageclass.storage.k8s.io/requests.storage": "3Gi",
        },
    ),
    (
        "services",
        {"spec": {"type": "LoadBalancer", "ports": [{}, {}]}},
        {"services": "1", "count/services": "1", "services.nodeports": "2", "services.loadbalancers": "1"},
    ),
    (
        "services",
        {"spec": {"type": "LoadBalancer", "allocateLoadBalancerNodePorts": False, "ports": [{"nodePort": 30001}, {}]}},
        {"services": "1", "count/services": "1", "services.nodeports": "1", "services.loadbalancers": "1"},
    ),
    ("secrets", {}, {"secrets": "1", "count/secrets": "1"}),
    ("jobs.batch", {}, {"count/jobs.batch": "1"}),
]


@pytest.mark.parametrize(("resource", "obj", "cost"), USAGES)
def test_usage_of_an_object(resource: str, obj: Obj, cost: Obj) -> None:
    assert usage(resource, {"metadata": {}, **obj}) == cost
    assert matching_resources(resource, cost) == list(cost)


def test_resources_that_objects_do_not_use() -> None:
    names = ["storage", "requests.kubernetes.io/x", "count/jobs.batch", "services.nodeports", "a.b/requests.storage"]
    assert matching_resources("pods", names) == matching_resources("persistentvolumeclaims", names) == []
    assert matching_resources("jobs.batch", names) == ["count/jobs.batch"]


def test_best_effort() -> None:
    assert is_best_effort({"spec": {"containers": [{"name": "c"}, box("0")]}})
    assert not is_best_effort({"spec": {"containers": [{"name": "c"}], "initContainers": [box("1m")]}})


def test_unspecified_resources() -> None:
    containers = [{"name": "b"}, {"name": "a", "resources": {"requests": {"cpu": "1"}}}]
    pod = {"spec": {"containers": containers, "initContainers": [{"name": "i"}]}}
    assert unspecified_resources(pod, ["pods", "cpu", "limits.memory"]) == "cpu for: b,i; limits.memory for: a,b,i"
    assert unspecified_resources(pod, ["pods", "requests.ephemeral-storage"]) == ""


Step = tuple[str, str, str, bool]
steps = st.lists(
    st.tuples(
        st.sampled_from(["put", "stop", "remove"]),
        st.sampled_from("abc"),
        st.sampled_from(["1", "250m", "0", "1500m"]),
        st.booleans(),
    ),
    max_size=30,
)


@given(steps)
def test_running_totals_equal_a_new_count(done: list[Step]) -> None:
    """After any sequence of changes, the running totals equal a count of all objects."""
    store = Indexer()
    store.add_view(QuotaUsage)
    kept, now = store.view(QuotaUsage).totals("n", (), store.list), EPOCH
    for i, (what, name, cpu, finished) in enumerate(done):
        old = store.get("pods", "n", name)
        now = EPOCH + i * SECOND
        if what == "remove":
            if old is not None:
                store.apply("pods", old, None, i)
            continue
        meta: Obj = {"namespace": "n", "name": name, "uid": old["metadata"]["uid"] if old else f"{name}-{i}"}
        if what == "stop":
            meta |= {"deletionTimestamp": time_text(now + 2 * SECOND), "deletionGracePeriodSeconds": 2}
        spec = old["spec"] if old and not finished else {"containers": [box(cpu)]}
        new = {"metadata": meta, "spec": spec, "status": {"phase": "Failed" if finished else "Running"}}
        store.apply("pods", old, new, i)
        fresh = QuotaUsage().totals("n", (), store.list)
        for instant in (now, now + 4 * SECOND, now + 5 * SECOND):
            want = {n: parse(a) for n, a in fresh.at(instant).items() if parse(a)}
            assert {n: parse(a) for n, a in kept.at(instant).items() if parse(a)} == want
        assert kept.next_change(now) == fresh.next_change(now)
