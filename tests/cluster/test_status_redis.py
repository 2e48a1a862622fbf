"""`quorate status` against Redis and Valkey."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest
from tests.cluster.systems import System, running
from tests.cluster.writes import writing

pytestmark = pytest.mark.lab
HEALTHY = {"writable": True, "problems": {}, "outcomes": {}, "gaps": []}
Client = Callable[..., str]
"""(pod, command, ...) -> the replies to the commands, which are sent on one connection."""


def client(system: System, program: str) -> Client:
    def send(pod: str, *commands: str) -> str:
        return system.kubectl("exec", "-i", pod, "--", "sh", "-c", program, stdin="\n".join(commands) + "\n")

    return send


def replicas(system: System, **wanted: object) -> list[str]:
    """Wait until it is healthy, and return a primary, its replicas, and the other members."""
    group = system.wait(**HEALTHY, **wanted)
    primary = group.leaders[0]
    return [
        m.name
        for m in sorted(
            group.members, key=lambda m: (m is not primary, m.leader is not primary, not m.state.holds_data)
        )
    ]


@contextmanager
def stalled(send: Client, primary: str, replica: str, key: str = "key") -> Iterator[None]:
    """A paused replica applies nothing, while its link stays up."""
    send(replica, "client pause 300000 write")
    send(primary, f"incr {key}")
    yield
    send(replica, "client unpause")


def check_wrong_password(system: System, send: Client, pod: str, **wanted: object) -> None:
    """It changes the password for good. Connections that are open stay."""
    send(pod, "config set requirepass changed")
    system.expect("wrong-password", problems={}, outcomes={pod: "denied"}, **{"writable": True, **wanted})


def test_single_server_with_tls_and_a_user(cluster):
    """A single server has no quorum and no replica."""
    with running(cluster, "redis-single") as redis:
        redis.create_certificate("tls")
        redis.expect("healthy", **HEALTHY, software="redis", leaders=["redis-0"], can_lose=0)
        with redis.stopped("redis-0"):
            redis.expect("gone", writable=False, problems={"member-down": ["redis-0"]})

        redis.wait(**HEALTHY)
        tls = "--tls --insecure --cert /tls/tls.crt --key /tls/tls.key"
        client(redis, f"redis-cli -p 6390 {tls}")(
            "redis-0", "auth admin open-sesame", "acl setuser admin resetpass >new"
        )
        redis.expect("wrong-password", writable=None, problems={}, outcomes={"redis-0": "denied"})

        redis.exec("redis-0", "rm", "/usr/bin/redis-cli")
        redis.expect("no-client", writable=None, problems={}, outcomes={"redis-0": "missing-tool"})


def test_replication(cluster):
    """Nothing votes, so there is no quorum to lose."""
    primary, first, second = "redis-master-0", "redis-replicas-0", "redis-replicas-1"
    with running(cluster, "redis-replication") as redis:
        send = client(redis, 'REDISCLI_AUTH=$(cat "$REDIS_PASSWORD_FILE") redis-cli -p 6380')
        redis.expect("healthy", **HEALTHY, leaders=[primary], in_sync=[primary, first, second], can_lose=0)

        with stalled(send, primary, first):
            redis.expect("stalled", writable=True, problems={"replica-stalled": [first]}, lagging=[first])

        send(first, "replicaof no one")
        redis.expect("two-primaries", writable=True, problems={"split-brain": [primary, first]})
        send(first, "replicaof redis-master-0.redis-headless 1")
        redis.expect("no-link", writable=True, problems={"replication-stopped": [first]}, in_sync=[primary, second])

        send(primary, "config set min-replicas-to-write 2")
        redis.expect(
            "noreplicas", writable=False, problems={"writes-refused": [primary], "replication-stopped": [first]}
        )
        assert "NOREPLICAS" in send(primary, "incr key", "config set min-replicas-to-write 0")
        send(first, "replicaof redis-master-0.redis-headless 6380")

        send(primary, "config set maxmemory 100kb")
        redis.expect("maxmemory", writable=False, problems={"quota-full": [primary]})
        assert "OOM" in send(primary, "incr key", "config set maxmemory 0")

        redis.exec(primary, "sh", "-c", "rm -f /data/dump.rdb; mkdir -p /data/dump.rdb/taken")
        send(primary, "bgsave")
        redis.expect("misconf", writable=False, problems={"writes-refused": [primary]})
        redis.exec(primary, "rm", "-r", "/data/dump.rdb")
        assert "MISCONF" in send(primary, "incr key", "save")

        slowly = "config set key-load-delay 20000 loading-process-events-interval-bytes 1024"
        send(first, "replicaof no one", slowly)
        send(primary, "debug populate 5000 key 100")
        send(first, "incr other", "replicaof redis-master-0.redis-headless 6380")
        group = redis.expect("loading", writable=True, problems={"syncing": [first]}, in_sync=[primary, second])
        assert group.members[1].state.joined is False
        send(first, "config set key-load-delay 0")

        redis.wait(**HEALTHY)
        with redis.leaving_no_process(primary), redis.frozen(primary):
            redis.expect("primary-frozen", writable=None, problems={"member-unresponsive": [primary]}, leaders=[])
        with redis.stopped(primary):
            redis.expect("primary-gone", writable=False, problems={"no-leader": [], "member-down": [primary]})

        redis.wait(**HEALTHY)
        check_wrong_password(redis, send, second)


def test_sentinel(cluster):
    with running(cluster, "redis-sentinel") as redis:
        send = client(redis, "redis-cli")
        redis.expect("healthy", **HEALTHY, software="redis-sentinel", leaders=["redis-0"], can_lose=1)
        with writing(cluster, redis.namespace, "redis") as writes:
            redis.assert_steady()
            old, new = redis.switch_over()
            redis.wait(**HEALTHY, leaders=[new])
        assert (old != new, writes.lost) == (True, [])

        primary, second, third = replicas(redis)
        with stalled(send, primary, third):
            redis.expect("stalled", writable=True, problems={"replica-stalled": [third]}, can_lose=0)

        primary, second, third = replicas(redis)
        with redis.stopped(second, third, container="sentinel"):
            problems = {"member-down": sorted([second, third]), "no-failover": [primary]}
            redis.expect("no-quorum", writable=True, problems=problems, can_lose=0)

        primary, second, third = replicas(redis, can_lose=1)
        with redis.stopped(primary):
            redis.expect("primary-gone", writable=True, problems={"member-down": [primary]}, can_lose=0)

        check_wrong_password(redis, send, replicas(redis, can_lose=1)[1], can_lose=None)


def test_valkey_with_separate_sentinels_and_tls(cluster):
    sentinels = ["sentinel-0", "sentinel-1", "sentinel-2"]
    with running(cluster, "valkey-watched") as valkey:
        valkey.create_certificate("tls")
        send = client(
            valkey, "REDISCLI_AUTH=open-sesame valkey-cli --tls --insecure --cert /tls/tls.crt --key /tls/tls.key"
        )
        valkey.expect("healthy", **HEALTHY, software="redis-watched", leaders=["valkey-0"], can_lose=1)

        with stalled(send, "valkey-0", "valkey-2"):
            valkey.expect("stalled", writable=True, problems={"replica-stalled": ["valkey-2"]})

        valkey.wait(**HEALTHY, can_lose=1)
        with valkey.frozen(*sentinels[1:]):
            problems = {"member-unresponsive": sentinels[1:], "no-failover": ["sentinel-0"]}
            valkey.expect("no-quorum", writable=True, problems=problems, can_lose=0)
            with valkey.leaving_no_process("valkey-0"), valkey.frozen("valkey-0"):
                valkey.expect(
                    "dead-primary-named",
                    writable=None,
                    problems=lambda found: found.get("wrong-leader") == ["sentinel-0"],
                )

        assert len(set(valkey.switch_over())) == 2
        primary, *_ = replicas(valkey, can_lose=1)
        with valkey.stopped(primary):
            valkey.expect("primary-gone", writable=True, problems={"member-down": [primary]})
        check_wrong_password(valkey, send, replicas(valkey, can_lose=1)[1], can_lose=None)


@pytest.mark.parametrize("program", ["redis", "valkey"])
def test_cluster(cluster, program):
    with running(cluster, f"{program}-cluster") as redis:
        send = client(redis, f"REDISCLI_AUTH=open-sesame {program}-cli -c")
        pods = [f"{program}-{ordinal}" for ordinal in range(6)]
        group = redis.expect("not-created", writable=False, problems={"not-a-member": pods})
        addresses = " ".join(f"{member.pod['status']['podIP']}:6379" for member in group.members)
        create = (
            f"REDISCLI_AUTH=open-sesame {program}-cli --cluster create {addresses} --cluster-replicas 1 --cluster-yes"
        )
        redis.exec(pods[0], "sh", "-c", create)
        redis.expect("healthy", **HEALTHY, software="redis-cluster", leaders=pods[:3], in_sync=pods, can_lose=1)

        primary, replica, *_ = replicas(redis)
        with stalled(send, primary, replica, key="b"):  # in slot 3300
            redis.expect("stalled", writable=True, problems={"replica-stalled": [replica]}, can_lose=0)

        assert redis.switch_over(replica) == (primary, replica)
        redis.wait(**HEALTHY, in_sync=pods)
        with redis.stopped(replica):
            redis.expect(
                "primary-gone", writable=True, problems={"member-down": [replica]}, leaders=pods[:3], can_lose=0
            )
            with redis.stopped(primary):
                shard = sorted([primary, replica])
                problems = {"member-down": shard, "writes-refused": [pod for pod in pods if pod not in shard]}
                redis.expect("dead-shard", writable=False, problems=problems, can_lose=0)

        redis.wait(**HEALTHY, in_sync=pods)
        leaders = [member.name for member in redis.wait(**HEALTHY).leaders]
        with redis.frozen(*leaders[:2]):
            redis.expect("no-quorum", writable=None, problems=lambda found: leaders[2] in found.get("no-quorum", ()))

        check_wrong_password(redis, send, replicas(redis, in_sync=pods)[1], can_lose=None)


def test_without_a_password_a_port_forward_is_enough(cluster):
    with running(cluster, "redis-group") as redis:
        send = client(redis, "redis-cli")
        redis.expect("healthy", **HEALTHY, leaders=["cache-0"], in_sync=["cache-0", "cache-1", "cache-2"])
        assert redis.replies["cache-0"]["server"][0]["text"].startswith("+PONG")
        with stalled(send, "cache-0", "cache-2"):
            redis.expect("stalled", writable=True, problems={"replica-stalled": ["cache-2"]})
        send("cache-0", "config set min-replicas-to-write 3")  # only the client's CONFIG GET shows the number
        redis.expect("noreplicas", writable=False, problems={"writes-refused": ["cache-0"]})
        send("cache-0", "config set min-replicas-to-write 0")
        send("cache-1", "config set requirepass changed")
        redis.expect("wrong-password", writable=True, problems={}, outcomes={"cache-1": "denied"})
