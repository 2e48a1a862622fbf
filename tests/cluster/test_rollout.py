"""`quorate rollout` beside `kubectl rollout restart`, while a client writes. Run it with -s to see the figures.

Both restart the same three members with the same manifests, one after the other. Before each, the leader is not member 0, and all pods are
older than the DNS cache's 30 s. Run it on an idle machine: a write that waits for the processor counts as a pause.
"""

import json
import subprocess
import sys
import time
from pathlib import Path

import pytest
from tests.cluster.cluster import WORKLOADS, Cluster
from tests.cluster.systems import System
from tests.cluster.writes import writing

from quorate.engine.restarts import DNS_SECONDS
from quorate.engine.switchover import LiveGroup, section_of, switch_over
from quorate.model.status.calls import requests_for
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members

HEALTHY = {"writable": True, "problems": {}, "can_lose": bool, "in_sync": lambda names: len(names) == 3}


def quorate(system: System, *words: str) -> tuple[int, str]:
    command = [sys.executable, "-m", "quorate", "rollout", *words, f"statefulset/{system.name}", "-n", system.namespace]
    done = subprocess.run([*command, "--yes"], capture_output=True, text=True)
    print(done.stdout, done.stderr, flush=True)
    return done.returncode, " ".join(done.stdout.split())


def manifest_of(system: System) -> dict:
    return json.loads(system.kubectl("get", "statefulset", system.name, "-o", "json"))


def settled_leader(system: System) -> str:
    """Return the leader, after a switchover if it was member 0, which a StatefulSet restarts last anyway."""
    system.wait(**HEALTHY)
    time.sleep(DNS_SECONDS)
    client, first = system.cluster.client, f"{system.name}-0"
    if (group := system.wait(**HEALTHY)).leaders[0].name == first:
        result = switch_over(
            LiveGroup(Members.of(client), group.application), live_writer(client), first, f"{system.name}-1"
        )
        assert result.leader, result.failure
    return system.wait(**HEALTHY, leaders=lambda names: first not in names).leaders[0].name


@pytest.mark.parametrize(
    ("software", "manifest", "name", "image"),
    [
        pytest.param("etcd", "etcd", "etcd", "", id="etcd"),
        pytest.param("redis", "redis-sentinel", "redis", "", id="redis"),
        pytest.param("patroni", "patroni", "pg", "patroni:3.0.2-sigint", id="patroni-sigint", marks=pytest.mark.lab),
        pytest.param("patroni", "patroni", "pg", "patroni:3.0.2", id="patroni-sigterm", marks=pytest.mark.lab),
    ],
)
def test_it_loses_no_write_and_pauses_less_than_kubectl(
    cluster: Cluster, namespace: str, tmp_path: Path, software: str, manifest: str, name: str, image: str
) -> None:
    cluster.apply(namespace, (WORKLOADS / f"{manifest}.yaml").read_text().replace("patroni:3.0.2\n", f"{image}\n"))
    cluster.wait_for_rollout(namespace)
    system = System(cluster, namespace, manifest, name)

    leader = settled_leader(system)
    changed = manifest_of(system)
    changed["spec"]["template"]["metadata"]["annotations"] = {"example.com/restarted": "1"}
    (file := tmp_path / "changed.json").write_text(json.dumps(changed))
    with writing(cluster, namespace, software) as ours:
        began = time.monotonic()
        code, output = quorate(system, "--template", str(file))
        took = time.monotonic() - began
        system.wait(**HEALTHY)
    print(f"{image or software}, led by {leader}, quorate rollout in {took:.0f} s: {ours}", flush=True)
    assert (code, ours.lost) == (0, [])
    assert output.count("done switch over") == 1

    leader = settled_leader(system)
    with writing(cluster, namespace, software) as theirs:
        began = time.monotonic()
        system.kubectl("rollout", "restart", f"statefulset/{name}")
        cluster.wait_for_rollout(namespace)
        took = time.monotonic() - began
        system.wait(**HEALTHY)
    print(f"{image or software}, led by {leader}, kubectl rollout restart in {took:.0f} s: {theirs}", flush=True)
    # Patroni often misses this: its own switchover pauses writes for over 2 s, and a plain restart is sometimes as short.
    assert ours.without_writes < 1 or ours.without_writes <= theirs.without_writes / 3


def test_a_crash_looping_update_stops_at_once_and_is_aborted(cluster: Cluster, namespace: str, tmp_path: Path) -> None:
    cluster.apply(namespace, WORKLOADS / "etcd.yaml")
    cluster.wait_for_rollout(namespace)
    system = System(cluster, namespace, "etcd", "etcd")
    system.wait(**HEALTHY)
    time.sleep(DNS_SECONDS)
    before, broken = manifest_of(system), manifest_of(system)
    broken["spec"]["template"]["spec"]["containers"][0]["command"].append("--heartbeat-interval=5000")
    (file := tmp_path / "broken.json").write_text(json.dumps(broken))

    with writing(cluster, namespace, "etcd") as writes:
        began = time.monotonic()
        code, output = quorate(system, "--template", str(file))
        took = time.monotonic() - began
        assert code == 1
        assert "is crash-looping: container etcd has exited 3 times with code 1" in output
        assert "should be at least as 5 times as --heartbeat-interval" in output
        assert quorate(system, "abort")[0] == 0
    print(f"stopped after {took:.0f} s; {writes}")
    assert took < 150  # Its timeout is 10 minutes.
    assert not writes.lost
    assert manifest_of(system)["spec"] == before["spec"]
    system.wait(0, **HEALTHY)


def test_a_client_that_fails_half_way_leaves_redis_and_sentinel_intact(cluster: Cluster, namespace: str) -> None:
    cluster.apply(namespace, WORKLOADS / "redis-sentinel.yaml")
    cluster.wait_for_rollout(namespace)
    system = System(cluster, namespace, "redis-sentinel", "redis")
    [leader] = system.wait(**HEALTHY).leaders
    section = section_of(leader.group)
    request = next(requests_for(leader.group.application.software, section.act.calls, leader.pod, section.limit))

    def switch_over_with(fault: str) -> str:
        """The script prefers valkey-cli, which here is redis-cli with a fault."""
        client = f'#!/bin/sh\ncase "$*" in {fault} ;; esac\nexec redis-cli "$@"'
        install = 'echo "$0" >/tmp/valkey-cli; chmod +x /tmp/valkey-cli; PATH=/tmp:$PATH exec "$@"'
        return system.exec(leader.name, "sh", "-c", install, client, *request.command, container="redis").strip()

    no_answer_once = "*get-master-addr*) [ -e /tmp/once ] || { touch /tmp/once; exit 1; }"
    assert switch_over_with(no_answer_once) == "Sentinel does not name its primary"
    system.wait(**HEALTHY, leaders=[leader.name])

    cut_after_one_command = '*"-p 26379") head -1 | redis-cli "$@"; exit'
    assert switch_over_with(cut_after_one_command).startswith("switched to")
    assert "INFO-PERIOD\n10000\n" in system.exec(leader.name, "redis-cli", "-p", "26379", "sentinel", "debug")
