"""Each change, killed by SIGKILL after every single write, and then resumed or aborted by another process.

The tests in tests/change also abort after each write of the way forward; here QUORATE_KILL_EVERYWHERE=1 does.
"""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, statefulset
from tests.e2e.mortal import SPEED

from quorate.kube.stateful_sets import FROZEN
from quorate.monitoring.restore_tests import restore_namespace
from quorate.testing import Cluster

pytestmark = pytest.mark.skipif(not hasattr(os, "fork"), reason="needs fork")
Killed = Callable[..., bool]
ROOT = Path(__file__).parents[2]
NEVER = 10**6
TAKEOVER = 1
"""The writes by which a resume or an abort takes the change over."""
EVERYWHERE = bool(os.environ.get("QUORATE_KILL_EVERYWHERE"))


@pytest.fixture(scope="module")
def mortal() -> Iterator["subprocess.Popen[str]"]:
    command = [sys.executable, "-m", "tests.e2e.mortal"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=ROOT) as process:
        yield process


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    with Cluster(nodes=1, speed=SPEED, tls=False) as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        made.apply(statefulset(replicas=2))
        made.wait_for("statefulset/db", "rollout", within="5m", namespace=NAMESPACE)
        yield made


@pytest.fixture
def killed(mortal: "subprocess.Popen[str]", cluster: Cluster) -> Killed:
    def killed(writes: int, *words: str) -> bool:
        """Run a command until it has written so often. Return False if it has ended well before."""
        assert mortal.stdin is not None and mortal.stdout is not None
        where = ["-n", NAMESPACE, "--kubeconfig", str(cluster.kubeconfig), "--yes"]
        print(json.dumps([writes, [*words, *where]]), file=mortal.stdin, flush=True)
        code, output = json.loads(mortal.stdout.readline())
        assert code in (0, -signal.SIGKILL), output
        cluster.advance("10s")  # Else the cluster may change between the next plan and its execution, which ends that.
        return bool(code)

    return killed


def kills_until_the_end(killed: Killed, writes: int, *words: str) -> int:
    """Run a command again and again, each time killed after so many writes."""
    return next(kills for kills in range(30) if not killed(writes, *words))


def get(cluster: Cluster, what: str) -> Any:
    return cluster.get(what, NAMESPACE)


def uids(cluster: Cluster, *objects: str) -> list[str]:
    return [get(cluster, what)["metadata"]["uid"] for what in objects]


def check_set(cluster: Cluster, image: str = "db:1", size: str = "1Gi") -> None:
    cluster.advance("1m")
    obj = get(cluster, "statefulset/db")
    assert obj["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] == size
    assert obj["spec"]["updateStrategy"] == {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}
    assert [get(cluster, f"pod/db-{i}")["spec"]["containers"][0]["image"] for i in range(2)] == [image] * 2
    assert obj["status"]["readyReplicas"] == 2
    assert get(cluster, "configmap/quorate-change-db") is None


def test_resize(cluster: Cluster, killed: Killed) -> None:
    kept = ("pod/db-0", "pod/db-1", "pvc/data-db-0", "pvc/data-db-1")
    before = uids(cluster, *kept)
    assert killed(1, "resize", "sts/db", "--storage", "2Gi")
    assert killed(TAKEOVER, "resize", "resume", "sts/db")
    kills = 0
    while get(cluster, "configmap/quorate-change-db"):
        kills += killed(TAKEOVER + 1, "resize", "resume", "sts/db")
        assert kills < 30
    assert kills >= 7
    check_set(cluster, size="2Gi")
    for writes in range(1, kills + 1) if EVERYWHERE else (6,):
        assert killed(writes, "resize", "sts/db", "--storage", f"{2 + writes}Gi")
        # An abort first notes that it is one.
        kills_until_the_end(killed, TAKEOVER + 2, "resize", "abort", "sts/db")
        check_set(cluster, size="2Gi")
    assert uids(cluster, *kept) == before


def test_rollout(cluster: Cluster, killed: Killed) -> None:
    claims, leader = uids(cluster, "pvc/data-db-0", "pvc/data-db-1"), uids(cluster, "pod/db-1")
    begin = ("rollout", "sts/db", "--leader", "db-1", "--min-ready", "0s", "--image")
    assert killed(5, *begin, "db:2")  # The pod below the leader was just deleted.
    assert get(cluster, "statefulset/db")["spec"]["updateStrategy"] == {"type": "OnDelete"}
    assert not killed(NEVER, "rollout", "pause", "sts/db")
    assert get(cluster, "statefulset/db")["spec"]["updateStrategy"]["rollingUpdate"] == {"partition": FROZEN}
    kills_until_the_end(killed, TAKEOVER + 2, "rollout", "abort", "sts/db")
    check_set(cluster)
    assert uids(cluster, "pod/db-1") == leader
    assert killed(1, *begin, "db:2")
    kills = kills_until_the_end(killed, TAKEOVER + 2, "rollout", "promote", "sts/db")
    assert kills >= 9
    check_set(cluster, image="db:2")
    for writes in range(1, kills + 1) if EVERYWHERE else ():
        assert killed(writes, *begin, "db:3")
        kills_until_the_end(killed, TAKEOVER + 2, "rollout", "abort", "sts/db")
        check_set(cluster, image="db:2")
    assert uids(cluster, "pvc/data-db-0", "pvc/data-db-1") == claims


def test_claims(cluster: Cluster, killed: Killed) -> None:
    cluster.apply(statefulset(replicas=1))
    cluster.advance("10m")
    for writes in range(1, 20):  # Each run takes a snapshot of its own, and gets one write further.
        assert killed(writes, "claims", "delete", "data-db-1")
        cluster.advance("3m")
        if not get(cluster, "pvc/data-db-1"):
            break
    contents = json.loads(cluster.kubectl("get", "volumesnapshotcontents", "-o", "json"))["items"]
    newest = max(contents, key=lambda content: content["status"]["creationTime"])
    assert (newest["spec"]["deletionPolicy"], newest["status"]["readyToUse"]) == ("Retain", True)
    assert not get(cluster, "pvc/data-db-1")
    assert get(cluster, "pvc/data-db-0")


def test_restore_test(cluster: Cluster, killed: Killed) -> None:
    meta, source = {"name": "nightly", "namespace": NAMESPACE}, {"persistentVolumeClaimName": "data-db-0"}
    cluster.apply(
        {
            "apiVersion": "snapshot.storage.k8s.io/v1",
            "kind": "VolumeSnapshot",
            "metadata": meta,
            "spec": {"source": source},
        }
    )
    cluster.advance("10m")

    def everything() -> list[str]:
        items = json.loads(cluster.kubectl("get", "volumesnapshotcontents,pv,pods", "-A", "-o", "json"))["items"]
        return sorted(item["metadata"]["uid"] for item in items)

    before, drill = everything(), ("claims", "restore-test", "sts/db")
    for writes in range(1, 25) if EVERYWHERE else (14, 18):
        assert killed(writes, *drill)
        kills_until_the_end(killed, 3, *drill, "--clean-up")  # Two writes take the lock over.
        assert cluster.get(f"namespace/{restore_namespace(NAMESPACE, 'db')}") is None
        assert everything() == before
    assert killed(6, *drill)
    cluster.advance("3m")  # until its lock has expired
    assert not killed(NEVER, *drill)
    assert everything() == before
