"""Which of several constraints is the cause of a Pending pod."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import Cluster, Obj, runs

from quorate.model.kubectl import shell_lines

APART = {"topologyKey": "host", "labelSelector": {"matchLabels": {"app": "db"}}}
TAINT = {"key": "team", "value": "a", "effect": "NoSchedule"}


def prepared(states: str, spec: Obj, replicas: int = 1) -> Cluster:
    """Return a cluster whose nodes are in these states, and in which the last pod of db is Pending."""
    cluster = Cluster()
    for i, (node, state) in enumerate(zip(cluster.nodes, states.split(), strict=True)):
        node["metadata"]["labels"] = {
            "host": f"n{i}",
            **({"kubernetes.io/role": "master"} if "master" in state else {}),
        }
        node["spec"] = {"unschedulable": "cordoned" in state, "taints": [TAINT] if "tainted" in state else []}
        if "lost" in state:
            node["status"]["conditions"] = [{"type": "Ready", "status": "Unknown"}]
        if "full" in state:
            cluster.pod(f"other-{i}", runs(resources={"requests": {"cpu": "4"}}), None, {}, i)
    cluster.unscheduled(cluster.members("db", spec, replicas)[-1], "1 node(s) were unschedulable")
    return cluster


@pytest.mark.parametrize(
    ("states", "cause"),
    [
        ("tainted tainted cordoned", "taints-untolerated"),
        ("full full cordoned", "insufficient-cpu"),
        ("full tainted cordoned", "nodes-cordoned"),
        ("full tainted cordoned-master", "insufficient-cpu"),
        ("full tainted cordoned-full", "insufficient-cpu"),
        ("full tainted tainted", "insufficient-cpu"),
        ("full tainted lost", "node-lost"),
    ],
)
def test_the_constraint_that_frees_most_nodes_is_the_cause(tmp_path: Path, states: str, cause: str) -> None:
    found = prepared(states, runs(resources={"requests": {"cpu": "1"}})).first(tmp_path, "sts/db")
    assert found is not None and found.cause == cause
    assert any("uncordon" in line for line in shell_lines(found.advice.steps)) == (cause == "nodes-cordoned")


@pytest.mark.parametrize(
    ("last", "cause"),
    [
        ("cordoned", "nodes-cordoned"),
        ("full", "insufficient-cpu"),
        ("lost", "node-lost"),
        ("cordoned-master", "anti-affinity"),
    ],
)
def test_a_member_is_meant_for_the_node_without_a_peer(tmp_path: Path, last: str, cause: str) -> None:
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [APART]}}
    spec = runs(resources={"requests": {"cpu": "1"}}, pod={"affinity": affinity})
    found = prepared(f"free free {last}", spec, replicas=3).first(tmp_path, "sts/db")
    assert found is not None and found.cause == cause
