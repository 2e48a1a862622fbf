"""The preStop hooks of the catalogue against real Redis servers: after a hook, its server acknowledges no write.

Each server has a loopback address of its own, as a pod has, since the hooks expect the usual ports.
"""

import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from quorate.software.entry import catalogue

REDIS, SENTINEL = 6379, 26379


def has_redis() -> bool:
    """Whether Redis 7 or later is here: earlier ones cannot choose the address from which they connect."""
    if sys.platform != "linux" or not all(map(shutil.which, ("redis-server", "redis-cli", "timeout"))):
        return False
    version = subprocess.check_output(["redis-server", "--version"], text=True)
    return int(version.partition(" v=")[2].partition(".")[0]) >= 7


pytestmark = pytest.mark.skipif(not has_redis(), reason="needs Linux and redis-server 7 or later")


def until(condition: Callable[[], object]) -> None:
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end, "the servers did not get there"
        time.sleep(0.05)


def ask(host: str, *command: str, port: int = REDIS) -> str:
    arguments = ["redis-cli", "-h", host, "-p", str(port), *command]
    return subprocess.run(arguments, capture_output=True, text=True, timeout=60, check=False).stdout.strip()


def role(host: str) -> str:
    return ask(host, "role").partition("\n")[0]


def holds_writes(host: str) -> bool:
    """Send a write, and return whether the server keeps it waiting instead of answering."""
    with socket.create_connection((host, REDIS)) as client:
        client.sendall(b"SET late 1\r\n")
        client.setblocking(False)
        while True:
            try:
                client.recv(100)
            except BlockingIOError:
                if any(" flags=b " in line and " cmd=set " in line for line in ask(host, "client", "list").split("\n")):
                    return True
            else:
                return False


class Servers:
    """The Redis processes of one test."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.network = f"127.{random.SystemRandom().randrange(1, 255)}.{os.getpid() % 256}"
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, *settings: str, port: int = REDIS) -> str:
        host = f"{self.network}.{len(self.processes) + 1}"
        folder = self.folder / host
        folder.mkdir()
        common = [f"bind {host}", f"bind-source-addr {host}", f"port {port}", "protected-mode no", "logfile log"]
        if port == REDIS:
            common += ['save ""', "repl-diskless-sync-delay 0"]
        (folder / "conf").write_text("\n".join([*common, *settings, ""]))
        mode = ["--sentinel"] if port == SENTINEL else []
        self.processes[host] = subprocess.Popen(["redis-server", folder / "conf", *mode], cwd=folder)
        until(lambda: ask(host, "ping", port=port))
        return host

    def replica(self, primary: str, *settings: str) -> str:
        host = self.start(f"replicaof {primary} {REDIS}", *settings)
        until(lambda: "connected" in ask(host, "role"))
        return host

    def sentinel(self, primary: str, replicas: int, *settings: str) -> str:
        host = self.start(f"sentinel monitor main {primary} {REDIS} 2", *settings, port=SENTINEL)
        until(lambda: ask(host, "sentinel", "replicas", "main", port=SENTINEL).count("link-status\nok") == replicas)
        until(lambda: "name=sentinel-" in ask(primary, "client", "list"))
        return host

    def cluster(self) -> tuple[str, str, str]:
        """Start a Redis Cluster: a primary, its replica, and a second primary with one slot, whose vote is needed."""
        hosts = primary, replica, voter = [self.start("cluster-enabled yes") for _ in range(3)]
        ask(primary, "cluster", "addslots", *map(str, range(1, 16384)))
        ask(voter, "cluster", "addslots", "0")
        for host, other in ((replica, primary), (voter, primary), (voter, replica)):
            ask(host, "cluster", "meet", other, str(REDIS))
        until(lambda: ask(replica, "cluster", "replicate", ask(primary, "cluster", "myid")) == "OK")
        until(lambda: "connected" in ask(replica, "role"))
        until(lambda: all("slave " in ask(host, "cluster", "nodes") for host in hosts))
        until(lambda: all("cluster_state:ok" in ask(host, "cluster", "info") for host in hosts))
        return primary, replica, voter

    def run_hook(self, software: str, host: str, **environment: str) -> None:
        """Run the hook to its end as in the container of this server, where redis-cli needs no address."""
        script = catalogue()[software].failover.switchover_hook.script
        cli = self.folder / "redis-cli"
        cli.write_text(f'#!/bin/sh\nexec "{shutil.which("redis-cli")}" -h {host} "$@"\n')
        cli.chmod(0o755)
        environment["PATH"] = f"{self.folder}:{os.environ['PATH']}"
        ended = subprocess.run(["timeout", "40", "sh", "-c", script], env=environment, capture_output=True, check=False)
        assert ended.returncode == 0, ended


@pytest.fixture
def servers(tmp_path: Path) -> Iterator[Servers]:
    started = Servers(tmp_path)
    yield started
    for process in started.processes.values():
        process.kill()
        process.wait()


def test_a_replica_takes_over_with_all_writes_and_the_old_primary_takes_no_more(servers: Servers) -> None:
    primary = servers.start()
    replica = servers.replica(primary)
    servers.sentinel(primary, 1)
    assert ask(primary, "set", "last", "1") == "OK"
    servers.run_hook("redis-sentinel", primary)
    assert (role(replica), ask(replica, "get", "last")) == ("master", "1")
    assert holds_writes(primary) or role(primary) == "slave"


@pytest.mark.parametrize("missing", ["sentinel", "replica", "password of the sentinel", "eligible replica"])
def test_a_primary_that_cannot_hand_over_stops_writes(servers: Servers, missing: str) -> None:
    primary = servers.start()
    if missing != "replica":
        servers.replica(primary, f"replica-priority {0 if missing == 'eligible replica' else 100}")
    if missing != "sentinel":
        sentinel = servers.sentinel(primary, 0 if missing == "replica" else 1)
        if missing == "password of the sentinel":
            assert ask(sentinel, "acl", "setuser", "default", ">other", port=SENTINEL) == "OK"
    servers.run_hook("redis-sentinel", primary)
    assert holds_writes(primary)


def test_a_replica_that_lacks_writes_is_not_promoted(servers: Servers) -> None:
    primary = servers.start()
    servers.replica(primary)
    behind = servers.replica(primary, "replica-priority 1")
    servers.sentinel(primary, 2)
    ask(behind, "config", "set", "masterauth", "wrong")
    ask(behind, "client", "kill", "type", "master")
    assert ask(primary, "set", "last", "1") == "OK"
    servers.run_hook("redis-sentinel", primary)
    assert role(behind) == "slave"
    assert holds_writes(primary)


def test_a_replica_that_is_promoted_after_its_hook_takes_no_writes(servers: Servers) -> None:
    replica = servers.replica(servers.start())
    servers.run_hook("redis-sentinel", replica)
    assert ask(replica, "replicaof", "no", "one") == "OK"
    assert holds_writes(replica)


@pytest.mark.parametrize("software", ["redis-sentinel", "redis-cluster"])
def test_a_hook_that_cannot_log_in_ends_so_that_the_server_is_stopped(servers: Servers, software: str) -> None:
    primary = servers.start("requirepass secret")
    servers.run_hook(software, primary, REDIS_PASSWORD="wrong")  # it fails the test if the hook does not end
    assert ask(primary, "-a", "secret", "set", "key", "value") == "OK"


@pytest.mark.parametrize("software", ["redis-sentinel", "redis-cluster"])
def test_the_password_is_taken_from_the_environment(servers: Servers, software: str) -> None:
    primary = servers.start("requirepass secret")
    servers.run_hook(software, primary, REDIS_PASSWORD="secret")
    assert ask(primary, "-a", "secret", "acl", "setuser", "default", "nopass") == "OK"
    assert holds_writes(primary)


def test_a_shard_is_handed_over_and_its_clients_are_sent_on(servers: Servers) -> None:
    primary, replica, _ = servers.cluster()
    assert ask(primary, "set", "last", "1") == "OK"
    servers.run_hook("redis-cluster", primary)
    assert (role(replica), ask(replica, "get", "last")) == ("master", "1")
    assert ask(primary, "set", "late", "1").startswith("MOVED")


@pytest.mark.parametrize(
    ("file", "keys", "pod", "waits"),
    [("", 1, "db-1", True), ("dump.rdb", 1, "db-1", False), ("", 0, "db-1", False), ("", 1, "db-", False)],
    ids=["lost volume", "volume with data", "first start", "another pod leads"],
)
def test_an_empty_primary_waits_while_a_replica_with_data_follows_it(
    servers: Servers, tmp_path: Path, file: str, keys: int, pod: str, waits: bool
) -> None:
    replica = servers.start()
    for key in range(keys):
        ask(replica, "set", str(key), "1")
    # No DNS server is asked for a name with an empty label.
    ask(replica, "replicaof", "db-1..invalid", str(REDIS))
    (volume := tmp_path / "volume").mkdir()
    (volume / (file or "lost+found")).touch()
    command = ["sh", "-c", catalogue()["redis-sentinel"].failover.guard.script, "-", volume, replica]
    environment = {"PATH": os.environ["PATH"], "HOSTNAME": pod}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as guard:
        message = guard.stdout.readline()
        ask(replica, "replicaof", "no", "one")
    assert ("Waiting for a failover" in message, guard.returncode) == (waits, 0)


@pytest.mark.parametrize("silent", ["replica", "voter"])
def test_a_shard_that_cannot_be_handed_over_stops_writes(servers: Servers, silent: str) -> None:
    primary, replica, voter = servers.cluster()
    servers.processes[replica if silent == "replica" else voter].send_signal(signal.SIGSTOP)
    servers.run_hook("redis-cluster", primary)
    assert holds_writes(primary)
