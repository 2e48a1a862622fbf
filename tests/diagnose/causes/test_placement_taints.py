"""A taint that a node has until it is set up is not to be tolerated."""

import pytest

from quorate.diagnose.case import Case
from quorate.diagnose.causes.placement import taints_untolerated
from quorate.model.evidence import Evidence, collect


@pytest.mark.parametrize(
    ("key", "may_be_tolerated"),
    [
        ("node.cilium.io/agent-not-ready", False),
        ("node.cloudprovider.kubernetes.io/uninitialized", False),
        ("team", True),
    ],
)
def test_a_toleration_is_advised_only_for_reserved_nodes(key: str, may_be_tolerated: bool) -> None:
    node = {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": "node-1"},
        "spec": {"taints": [{"key": key, "effect": "NoSchedule"}]},
        "status": {"allocatable": {"pods": "110"}},
    }
    message = "0/1 nodes are available: 1 node(s) had untolerated taint(s)."
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "web", "namespace": "shop"},
        "spec": {"containers": [{"name": "main"}]},
        "status": {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False", "message": message}]},
    }
    evidence = Evidence(collect([node, pod]), 0)
    found = taints_untolerated.detect(Case(evidence, evidence.list("pods")[0]))
    assert found is not None
    assert ("add a toleration" in found.advice.title) == may_be_tolerated
