"""`quorate drain` beside `kubectl drain`, while clients write to four systems. Run it with -s to see the figures.

Each drains all nodes but that of the clients in turn, with an uncordon between. Run it in a lab of its own with four nodes, on an
idle machine: a write that waits for the processor counts as a pause.
"""

import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
import yaml
from tests.cluster.cluster import WORKLOADS, Cluster
from tests.cluster.systems import System
from tests.cluster.test_rollout import HEALTHY
from tests.cluster.writes import Writes, writing

from quorate.engine.restarts import DNS_SECONDS

pytestmark = pytest.mark.lab
CLIENTS, DRAINED = "node4", ("node1", "node2", "node3")
SYSTEMS = {
    "etcd": ("etcd", "etcd"),
    "patroni": ("pg", "patroni"),
    "redis-sentinel": ("redis", "redis"),
    "postgresql-single": ("pg", "patroni"),
}
"""Manifest -> (its StatefulSet, its client)."""
SINGLE = "postgresql-single"
GUIDE = Path(__file__).parents[2] / "docs" / "guides" / "drain-a-node.md"
USER = "drainer"


@pytest.fixture(scope="module")
def systems(cluster: Cluster) -> Iterator[dict[str, System]]:
    if not cluster.kubectl("get", "node", CLIENTS, "--ignore-not-found"):
        pytest.skip("it needs a lab with four nodes")
    with ExitStack() as stack:
        stack.callback(cluster.kubectl, "uncordon", CLIENTS, *DRAINED)
        found = {m: System(cluster, stack.enter_context(cluster.namespace(m)), m, SYSTEMS[m][0]) for m in SYSTEMS}
        cluster.kubectl("cordon", *DRAINED)
        for system in found.values():
            cluster.apply(system.namespace, WORKLOADS / "writer.yaml")
        # The members stay on the drained nodes, so that both commands have as much to do.
        cluster.kubectl("cordon", CLIENTS)
        cluster.kubectl("uncordon", *DRAINED)
        for manifest, system in found.items():
            cluster.apply(system.namespace, WORKLOADS / f"{manifest}.yaml")
            if manifest != SINGLE:
                system.kubectl("create", "pdb", system.name, f"--selector=app={system.name}", "--max-unavailable=1")
        for system in found.values():
            cluster.wait_for_rollout(system.namespace)
        yield found


@pytest.fixture(scope="module")
def command(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[..., list[str]]]:
    """Returns the words of `quorate drain` for a ServiceAccount that has only the role of the guide."""
    rules = yaml.safe_load(GUIDE.read_text().partition("```yaml\n# ClusterRole\n")[2].partition("```")[0])
    role = {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRole",
        "metadata": {"name": USER},
        "rules": rules,
    }
    with cluster.namespace() as namespace, ExitStack() as stack:
        stack.callback(cluster.kubectl, "delete", "clusterrole,clusterrolebinding", USER, "--ignore-not-found")
        cluster.kubectl("apply", "-f", "-", stdin=json.dumps(role))
        cluster.kubectl(
            "create", "clusterrolebinding", USER, "--clusterrole", USER, f"--serviceaccount={namespace}:default"
        )
        config = json.loads(cluster.kubectl("config", "view", "--minify", "--flatten", "-o", "json"))
        config["users"][0]["user"] = {"token": cluster.kubectl("-n", namespace, "create", "token", "default").strip()}
        (file := tmp_path_factory.mktemp("drain") / "kubeconfig").write_text(json.dumps(config))
        options = ("--ignore-daemonsets", "--timeout=10m")
        yield lambda *words: [
            sys.executable,
            "-m",
            "quorate",
            "drain",
            *words,
            *options,
            "--yes",
            "--kubeconfig",
            str(file),
        ]


def run(words: list[str]) -> str:
    done = subprocess.run(words, capture_output=True, text=True)
    print(done.stdout, done.stderr, flush=True)
    assert done.returncode == 0
    return done.stdout


def settle(systems: dict[str, System]) -> dict[str, str]:
    """Return the leaders, once all systems are healthy."""
    groups = {m: s.wait(**({"writable": True} if m == SINGLE else HEALTHY)) for m, s in systems.items()}
    return {manifest: group.leaders[0].name for manifest, group in groups.items()}


def pods_on(cluster: Cluster, node: str) -> list[str]:
    return cluster.kubectl("get", "pods", "-A", "--field-selector", f"spec.nodeName={node}", "-o", "name").split()


def drain_in_turn(
    cluster: Cluster, systems: dict[str, System], title: str, drain: Callable[[str], object]
) -> dict[str, Writes]:
    """The next node is drained when all systems are healthy again, which `kubectl drain` does not wait for by itself."""
    leaders, took, changes = settle(systems), [], dict.fromkeys(systems, 0)
    time.sleep(DNS_SECONDS)
    with ExitStack() as stack:
        writes = {m: stack.enter_context(writing(cluster, s.namespace, SYSTEMS[m][1])) for m, s in systems.items()}
        for node in DRAINED:
            began = time.monotonic()
            drain(node)
            took.append(f"{time.monotonic() - began:.0f} s")
            assert not pods_on(cluster, node)
            cluster.kubectl("uncordon", node)
            before, leaders = leaders, settle(systems)
            changes = {m: count + (before[m] != leaders[m]) for m, count in changes.items()}
    print(f"{title} took {', '.join(took)}", flush=True)
    for manifest, own in writes.items():
        print(f"  {manifest}: the leader changed in {changes[manifest]} drains; {own}", flush=True)
    return writes


def test_it_loses_no_write_even_if_it_is_killed(
    cluster: Cluster, systems: dict[str, System], command: Callable[..., list[str]]
) -> None:
    outputs: list[str] = []

    def drain(node: str) -> None:
        if node != DRAINED[1]:
            return outputs.append(run(command(node)))
        with subprocess.Popen(command(node), stdout=subprocess.PIPE, text=True) as process:
            for line in process.stdout:
                print(line, end="", flush=True)
                outputs.append(line)
                if "done    evict" in line and "kube-system" not in line:
                    process.kill()
        assert process.returncode == -9
        return outputs.append(run(command("resume", node)))

    writes = drain_in_turn(cluster, systems, "quorate drain", drain)
    lines = [line for line in "".join(outputs).splitlines() if "done    switch over" in line]
    switchovers = {manifest: sum(system.namespace in line for line in lines) for manifest, system in systems.items()}
    print(f"  switchovers: {switchovers}")
    assert {manifest: own.lost for manifest, own in writes.items()} == {manifest: [] for manifest in systems}
    assert all(1 <= count <= len(DRAINED) for manifest, count in switchovers.items() if manifest != SINGLE)
    assert not cluster.kubectl("get", "nodes", "-l", "quorate.dev/change", "-o", "name")
    assert not cluster.kubectl("get", "configmaps", "-A", "-l", "quorate.dev/lock", "-o", "name")
    assert not any("could not be locked" in text or "not every step was recorded" in text for text in outputs)


def test_kubectl_for_comparison(cluster: Cluster, systems: dict[str, System]) -> None:
    def drain(node: str) -> None:
        cluster.kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=5m")

    drain_in_turn(cluster, systems, "kubectl drain", drain)
