"""Whose pods took a node's memory or disk, by the words of the kubelet."""

from typing import Any

import pytest

from quorate.diagnose.causes.nodes import largest_consumer
from quorate.model.evidence import Evidence, collect


def evicted(name: str, used: str, request: str) -> dict[str, Any]:
    message = f"The node was low on resource: memory. Container main was using {used}, {request}"
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {"nodeName": "node-1", "containers": []},
        "status": {"phase": "Failed", "reason": "Evicted", "message": message},
    }


@pytest.mark.parametrize(
    ("pods", "expected"),
    [
        (
            [
                evicted("etl", "9120440Ki", "request is 0, has larger consumption of memory."),
                evicted("web", "300Mi", "request is 0."),
            ],
            "Pod/etl",
        ),
        ([evicted("etl", "9120440Ki", "which exceeds its request of 0. ")], "Pod/etl"),
        ([evicted("db", "8Gi", "request is 8Gi, has larger"), evicted("web", "300Mi", "request is 0.")], None),
        ([evicted("a", "2Gi", "request is 0."), evicted("b", "1Gi", "request is 0.")], None),
    ],
)
def test_largest_consumer(pods: list[dict[str, Any]], expected: str | None) -> None:
    found = largest_consumer(Evidence(collect(pods), 0), "node-1")
    assert (found.workload.label if found is not None else None) == expected
