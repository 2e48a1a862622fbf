"""Steps that all writes share, and those of the strategies of some kinds after mutating admission."""

from typing import Any

import pytest
from tests.simulator.apiserver.conftest import ApiClient, pod

from quorate.kube.api_resources import by_resource
from quorate.simulator.apiserver.strategies.registry import STRATEGIES

NAMESPACED = "/api/v1/namespaces/default"


def test_every_strategy_belongs_to_a_resource() -> None:
    assert [name for name in STRATEGIES if by_resource(name) is None] == []


def test_the_qos_class_counts_the_defaults_of_a_limit_range(api: ApiClient) -> None:
    assert api.post(f"{NAMESPACED}/pods", pod("before"))["status"]["qosClass"] == "BestEffort"
    item = {
        "type": "Container",
        "default": {"cpu": "1", "memory": "1Gi"},
        "defaultRequest": {"cpu": "1", "memory": "1Gi"},
    }
    limits = {"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "l"}, "spec": {"limits": [item]}}
    api.post(f"{NAMESPACED}/limitranges", limits)
    assert api.post(f"{NAMESPACED}/pods", pod("after"))["status"]["qosClass"] == "Guaranteed"


@pytest.mark.parametrize(
    ("whole", "container", "expected"),
    [
        ({"limits": {"cpu": "1", "memory": "1Gi"}}, {}, "Guaranteed"),
        ({"requests": {"cpu": "1"}}, {}, "Burstable"),
        ({"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"cpu": "2", "memory": "1Gi"}}, {}, "Burstable"),
        ({}, {"limits": {"cpu": "1", "memory": "1Gi"}}, "BestEffort"),
        (
            None,
            {"limits": {"cpu": "1", "memory": "1Gi"}, "requests": {"cpu": "1000m", "memory": "1024Mi"}},
            "Guaranteed",
        ),
        (None, {"requests": {"cpu": "0"}}, "BestEffort"),
    ],
)
def test_the_qos_class_of_a_pod_with_resources_as_a_whole(
    api: ApiClient, whole: Any, container: Any, expected: str
) -> None:
    body = pod(containers=[{"name": "c", "image": "i", "resources": container}], resources=whole)
    assert api.post(f"{NAMESPACED}/pods", body)["status"]["qosClass"] == expected


def test_duplicate_owners_are_dropped_by_each_kind_of_write(api: ApiClient) -> None:
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "o", "uid": "u"}
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c", "ownerReferences": [owner, owner]}}
    created = api.post(f"{NAMESPACED}/configmaps", body)
    assert created["metadata"]["ownerReferences"] == [owner]
    patched = api.patch(f"{NAMESPACED}/configmaps/c", {"metadata": {"ownerReferences": [owner, owner]}})
    assert patched["metadata"] == created["metadata"]
