"""`quorate resize --replicas` while a client writes. Run it with -s to see the figures."""

import json
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from tests.charts.rendered import HELM, ROOT
from tests.cluster import test_status_mongodb as mongodb
from tests.cluster.cluster import WORKLOADS, Cluster, CommandError, eventually
from tests.cluster.systems import System
from tests.cluster.writes import writing

from quorate.engine.switchover import LiveGroup, switch_over
from quorate.kube.objects import field_at, name_of
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members


@pytest.fixture(autouse=True)
def without_kept_volumes(cluster: Cluster, namespace: str) -> Iterator[None]:
    """They would outlive the namespace."""
    yield
    for volume in volumes(cluster, namespace):
        with suppress(CommandError):
            cluster.kubectl(
                "patch", "pv", name_of(volume), "-p", '{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}'
            )


def volumes(cluster: Cluster, namespace: str, phase: str = "") -> list[dict]:
    found = json.loads(cluster.kubectl("get", "pv", "-o", "json"))["items"]
    own = (volume for volume in found if field_at(volume, "spec", "claimRef").get("namespace") == namespace)
    return [volume for volume in own if phase in ("", volume["status"]["phase"])]


def started(cluster: Cluster, namespace: str, manifest: str, name: str) -> System:
    cluster.apply(namespace, WORKLOADS / f"{manifest}.yaml")
    cluster.wait_for_rollout(namespace)
    system = System(cluster, namespace, manifest, name)
    system.wait(writable=True, problems={})
    return system


def resize(system: System, *words: str) -> tuple[int, str]:
    target = f"statefulset/{system.name}"
    command = [sys.executable, "-m", "quorate", "resize", *words, target, "-n", system.namespace, "--yes"]
    for _ in range(5):  # On a busy machine members answer too late, which refuses the change.
        done = subprocess.run(command, capture_output=True, text=True)
        print(done.stdout, done.stderr, flush=True)
        if not re.search("(?s)cannot be scaled safely now.*did not answer in time", done.stdout):
            break
    return done.returncode, " ".join(done.stdout.split())


def scale(system: System, replicas: int, software: str = "", **expected: object) -> str:
    """Scale while a client writes to this software, and demand a healthy group of that size."""
    with ExitStack() as stack:
        writes = software and stack.enter_context(writing(system.cluster, system.namespace, software))
        began = time.monotonic()
        code, output = resize(system, "--replicas", str(replicas))
        took = time.monotonic() - began
        assert code == 0
        system.wait(90, writable=True, in_sync=lambda names: len(names) == replicas, **{"problems": {}, **expected})
    print(f"{system.manifest} to {replicas} in {took:.0f} s: {writes}", flush=True)
    assert not (writes and writes.lost)
    return output


def lead(system: System, pod: str) -> None:
    group, client = system.wait(writable=True, problems={}), system.cluster.client
    if (leader := group.leaders[0].name) != pod:
        result = switch_over(LiveGroup(Members.of(client, 20), group.application), live_writer(client), leader, pod)
        assert result.leader == pod, result.failure
    system.wait(writable=True, problems={}, leaders=[pod])


def test_etcd_shrinks_to_one_and_grows_only_if_a_pod_can_join(cluster: Cluster, namespace: str) -> None:
    system = started(cluster, namespace, "etcd", "etcd")
    lead(system, "etcd-2")
    assert "done switch over from etcd-2 to etcd-0" in scale(system, 1, "etcd")
    assert len(volumes(cluster, namespace, "Released")) == 2

    # They start empty, with their old IDs, which the remaining member rejects.
    system.kubectl("scale", "statefulset/etcd", "--replicas=3")
    for pod in ("etcd-1", "etcd-2"):
        eventually(lambda pod=pod: "permanently removed" in system.kubectl("logs", pod))
    assert system.kubectl("get", "statefulset/etcd", "-o", "jsonpath={.status.readyReplicas}") == "1"
    system.kubectl("scale", "statefulset/etcd", "--replicas=1")

    code, output = resize(system, "--replicas", "2")
    assert (code, "it starts with --initial-cluster-state=new" in output) == (1, True)
    manifest = (WORKLOADS / "etcd.yaml").read_text().replace("replicas: 3", "replicas: 1").replace("=new", "=existing")
    cluster.apply(namespace, manifest.replace(",etcd-2=http://etcd-2.etcd:2380", ""))
    cluster.wait_for_rollout(namespace)
    system.wait(writable=True, problems={})
    assert "etcd-2 would not join the group: its --initial-cluster lists" in resize(system, "--replicas", "3")[1]
    assert "done delete PVC data-etcd-1" in scale(system, 2, "etcd")


@pytest.mark.lab
def test_etcd_grows_shrinks_and_grows_again(cluster: Cluster, namespace: str) -> None:
    system = started(cluster, namespace, "etcd-growing", "etcd")
    scale(system, 5, "etcd", can_lose=2)
    lead(system, "etcd-4")
    scale(system, 3, "etcd", can_lose=1)
    scale(system, 4, "etcd")
    assert len(volumes(cluster, namespace, "Released")) == 2


@pytest.mark.skipif(HELM is None, reason="tools/helm.sh has not been run")
def test_the_role_of_the_guide_is_enough_and_helm_goes_on(cluster: Cluster, namespace: str, tmp_path: Path) -> None:
    manifest, system = (WORKLOADS / "etcd.yaml").read_text(), System(cluster, namespace, "etcd", "etcd")
    (templates := tmp_path / "chart" / "templates").mkdir(parents=True)
    (templates.parent / "Chart.yaml").write_text("{apiVersion: v2, name: etcd, version: 1.0.0}")

    def upgrade(replicas: int) -> None:
        (templates / "etcd.yaml").write_text(manifest.replace("replicas: 3", f"replicas: {replicas}"))
        where = ("-n", namespace, "--kube-context", cluster.context)
        subprocess.run([HELM, "upgrade", "--install", "etcd", templates.parent, *where], check=True)

    cluster.need_images(manifest)
    upgrade(3)
    cluster.wait_for_rollout(namespace)
    system.wait(writable=True, problems={})

    rules = (
        (ROOT / "docs/guides/scale.md").read_text().partition("# Role\n")[2].partition("```")[0].split("# ClusterRole")
    )
    system.kubectl("create", "serviceaccount", "scaler")
    for kind, own in zip(("Role", "ClusterRole"), rules, strict=True):
        role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind, "metadata": {"name": namespace}}
        system.kubectl("create", "-f", "-", stdin=json.dumps({**role, "rules": yaml.safe_load(own)}))
        subject = f"--serviceaccount={namespace}:scaler"
        system.kubectl("create", f"{kind.lower()}binding", namespace, f"--{kind.lower()}={namespace}", subject)
    config = json.loads(system.kubectl("config", "view", "--minify", "--flatten", "-o", "json"))
    config["users"][0]["user"] = {"token": system.kubectl("create", "token", "scaler").strip()}
    (file := tmp_path / "kubeconfig").write_text(json.dumps(config))
    try:
        assert resize(system, "--replicas", "2", "--kubeconfig", str(file))[0] == 0
    finally:
        cluster.kubectl("delete", "clusterrole,clusterrolebinding", namespace)
    upgrade(2)
    upgrade(0)  # With the same value it would only share the field.


def test_sentinels_forget_who_has_left(cluster: Cluster, namespace: str) -> None:
    system = started(cluster, namespace, "redis-sentinel", "redis")
    scale(system, 5, "redis", can_lose=2)
    for pod in ("redis-0", "redis-1", "redis-2", "redis-3"):
        system.exec(pod, "redis-cli", "config", "set", "replica-priority", "200", container="redis")
    time.sleep(10)  # until the Sentinels have read that
    lead(system, "redis-4")
    leader = system.status().leaders[0].name
    system.exec(leader, "redis-cli", "config", "set", "min-replicas-to-write", "3", container="redis")
    assert "lower min-replicas-to-write, which is 3" in resize(system, "--replicas", "3")[1]
    system.exec(leader, "redis-cli", "config", "set", "min-replicas-to-write", "0", container="redis")

    assert "done switch over from redis-4" in scale(system, 3, "redis", can_lose=1)
    for pod in ("redis-0", "redis-1", "redis-2"):
        assert "slaves=2,sentinels=3" in system.exec(pod, "redis-cli", "-p", "26379", "info", container="sentinel")
    scale(system, 1, "redis", problems=lambda problems: set(problems) == {"no-failover"})
    scale(system, 3, "redis", can_lose=1)


@pytest.mark.lab
def test_separate_sentinels_with_tls_forget_a_replica_and_one_of_them(cluster: Cluster, namespace: str) -> None:
    system = System(cluster, namespace, "valkey-watched", "valkey")
    system.create_certificate("tls")
    started(cluster, namespace, "valkey-watched", "valkey").wait(can_lose=1)
    assert "done let sentinel-2 forget valkey-2" in resize(system, "--replicas", "2")[1]
    code, output = resize(replace(system, name="sentinel"), "--replicas", "2")
    assert (code, "done let sentinel-1 forget sentinel-2" in output) == (0, True)
    system.wait(30, writable=True, problems={})


@pytest.mark.lab
def test_patroni_keeps_the_standby_that_commits_need(cluster: Cluster, namespace: str) -> None:
    system = started(cluster, namespace, "patroni", "pg")
    lead(system, "pg-2")
    assert "done switch over from pg-2" in scale(system, 2, "patroni")
    slots = ("psql", "-h", "/tmp", "-XAtc", "select count(*) from pg_replication_slots")
    eventually(lambda: system.exec(system.status().leaders[0].name, *slots) == "1\n", 60)

    def configure(*settings: str) -> None:
        words = (word for setting in settings for word in ("--set", setting))
        system.exec("pg-0", "patronictl", "-c", "/etc/pg/patroni.yaml", "edit-config", "--force", *words)

    configure("synchronous_mode=true", "synchronous_mode_strict=true")
    eventually(lambda: "Sync Standby" in system.exec("pg-0", "patronictl", "-c", "/etc/pg/patroni.yaml", "list"))
    assert "synchronous_mode_strict demands 1" in resize(system, "--replicas", "1")[1]
    configure("synchronous_mode_strict=false")
    assert "pg-1 is a synchronous standby" in scale(system, 1, "patroni")
    scale(system, 3, "patroni")


@pytest.mark.lab
def test_mongodb_removes_its_primary_and_adds_a_member(cluster: Cluster, namespace: str) -> None:
    cluster.apply(namespace, WORKLOADS / "mongodb.yaml")
    cluster.wait_for_rollout(namespace)
    system = System(cluster, namespace, "mongodb", "mongo")
    mongodb.use_old_shell(system)
    mongodb.initiate(system, *reversed(mongodb.PODS))
    system.wait(**mongodb.HEALTHY)
    with mongodb.writing(system):
        scale(system, 2)
        scale(system, 3, can_lose=1)
