"""`quorate status` against etcd."""

import json
import re
from contextlib import suppress

import pytest
from tests.cluster.cluster import CommandError, eventually
from tests.cluster.systems import System, running
from tests.cluster.writes import writing

pytestmark = pytest.mark.lab
ALL = ["etcd-0", "etcd-1", "etcd-2"]
HEALTHY = {"writable": True, "problems": {}, "can_lose": 1, "in_sync": ALL, "gaps": []}


def roles(etcd: System) -> list[str]:
    """Wait until it is healthy, and return the leader and the two followers."""
    leader = etcd.wait(**HEALTHY).leaders[0].name
    return [leader, *(pod for pod in ALL if pod != leader)]


def member_id(etcd: System, pod: str) -> str:
    return next(member.state.id for member in etcd.wait(**HEALTHY).members if member.name == pod)


def is_changed(etcd: System, *words: str) -> bool:
    """Change the members. An earlier attempt may have worked although it timed out."""
    try:
        etcd.exec("etcd-0", "etcdctl", "member", *words)
    except CommandError as error:
        if not re.search(
            "can only promote a learner member$|already exists|member not found", str(error), re.MULTILINE
        ):
            raise
    return True


def fill(etcd: System) -> None:
    """Exceed a quota of 1 MB on etcd-2."""

    def has_alarm() -> str:
        with suppress(CommandError):
            etcd.kubectl("exec", "-i", "etcd-2", "--", "etcdctl", "put", "large", stdin="x" * 1_200_000)
        return etcd.exec("etcd-0", "etcdctl", "alarm", "list")

    eventually(has_alarm)
    etcd.expect("quota-full", writable=False, problems={"quota-full": ALL}, can_lose=0)


def check_stalled(etcd: System) -> None:
    """Only heartbeats are small enough to arrive, so the follower keeps its leader. A TLS handshake would not arrive."""
    leader, _, follower = roles(etcd)
    with etcd.isolated(follower, size=1000):
        unset = ("env", "-u", "ETCDCTL_ENDPOINTS") if etcd.manifest == "etcd-users" else ()
        etcd.exec(leader, *unset, "etcdctl", "put", "large", "x" * 5000)
        etcd.expect("stalled", writable=True, problems={"replica-stalled": [follower]}, lagging=[follower], can_lose=0)


def check_failures(etcd: System) -> None:
    etcd.expect("healthy", **HEALTHY, leaders=lambda found: len(found) == 1)

    leader, *_ = roles(etcd)
    with etcd.frozen(leader):
        etcd.expect("leader-frozen", writable=True, problems={"member-unresponsive": [leader]}, can_lose=0, gaps=[])

    leader, second, third = roles(etcd)
    with etcd.stopped(leader):
        etcd.expect("leader-gone", writable=True, problems={"member-down": [leader]}, can_lose=0)
        with etcd.stopped(second):
            problems = {"no-quorum": [third], "no-leader": [], "member-down": sorted([leader, second])}
            etcd.expect("no-quorum", writable=False, problems=problems, can_lose=0)


def test_etcd_3_4(cluster):
    with running(cluster, "etcd") as etcd:
        check_failures(etcd)
        check_stalled(etcd)

        roles(etcd)
        with writing(cluster, etcd.namespace, "etcd") as writes:
            etcd.assert_steady()
            old, new = etcd.switch_over()
        assert (old != new, writes.lost) == (True, [])

        # No password can be wrong: this version tells its status to anybody, as does 3.5.16.
        etcd.exec(new, "etcdctl", "user", "add", "root:open-sesame")
        etcd.exec(new, "etcdctl", "auth", "enable")
        etcd.expect("users", **HEALTHY)


def test_membership(cluster):
    with running(cluster, "etcd") as etcd:

        def change(*words: str) -> None:
            eventually(lambda: is_changed(etcd, *words))  # it is refused just after a start

        def start_anew(*flags: str) -> None:
            """Start etcd-2 without its data."""
            command = etcd.wait(writable=True).application.workloads[0].pod_spec["containers"][0]["command"]
            template = {"spec": {"containers": [{"name": "etcd", "command": [*command, *flags]}]}}
            patch = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": 2}}, "template": template}}
            etcd.kubectl("patch", "statefulset", "etcd", "-p", json.dumps(patch))
            etcd.kubectl("delete", "pod", "etcd-2", "--grace-period=1", "--ignore-not-found")

        change("remove", member_id(etcd, "etcd-2"))
        etcd.expect(
            "removed", writable=True, problems={"member-down": ["etcd-2"], "not-a-member": ["etcd-2"]}, can_lose=0
        )

        change("add", "etcd-2", "--learner", "--peer-urls=http://etcd-2.etcd:2380")
        start_anew(
            "--data-dir=/var/lib/etcd/learner", "--initial-cluster-state=existing", "--quota-backend-bytes=1000000"
        )
        group = etcd.expect(
            "learner", **HEALTHY | {"can_lose": 0}, roles=lambda found: found.get("etcd-2") == "learner"
        )

        change("promote", group.members[2].state.id)
        roles(etcd)
        fill(etcd)
        eventually(lambda: etcd.exec("etcd-0", "etcdctl", "alarm", "disarm"))

        change("add", "etcd-3", "--peer-urls=http://etcd-3.etcd:2380")
        etcd.expect("listed-without-pod", writable=True, problems={"member-missing": []}, can_lose=0)
        change(
            "remove", next(p.names[0] for p in etcd.wait(writable=True).leaders[0].state.members if len(p.names) == 2)
        )

        start_anew(
            "--data-dir=/var/lib/etcd/alone",
            "--initial-cluster-state=new",
            "--initial-cluster=etcd-2=http://etcd-2.etcd:2380",
        )
        etcd.expect(
            "two-clusters",
            writable=True,
            problems=lambda found: found.get("cluster-ids-differ") == ALL and "split-brain" in found,
        )


def test_etcd_3_5_with_tls(cluster):
    with running(cluster, "etcd-tls") as etcd:
        etcd.create_certificate("tls", "*.peers")
        check_failures(etcd)
        assert len(set(etcd.switch_over())) == 2


def test_etcd_3_5_with_users(cluster):
    with running(cluster, "etcd-users") as etcd:
        # The DNS remembers for a while that the names did not exist. Each CoreDNS pod has its own cache.
        eventually(lambda: all(etcd.exec("etcd-0", "etcdctl", "endpoint", "health") for _ in range(3)))
        fill(etcd)
        eventually(lambda: etcd.exec("etcd-0", "etcdctl", "alarm", "disarm"))

        roles(etcd)
        check_stalled(etcd)
        roles(etcd)
        etcd.exec("etcd-0", "sh", "-c", "etcdctl user add root:open-sesame && etcdctl auth enable")
        etcd.expect("healthy", **HEALTHY)
        assert len(set(etcd.switch_over())) == 2

        leader, second, third = roles(etcd)
        with etcd.leaving_no_process(leader), etcd.frozen(leader, second):
            problems = {"no-quorum": [third], "no-leader": [], "member-unresponsive": sorted([leader, second])}
            etcd.expect("no-quorum", writable=None, problems=problems)

        roles(etcd)
        change = "echo changed | ETCDCTL_USER=root:open-sesame etcdctl user passwd root --interactive=false"
        etcd.exec("etcd-0", "sh", "-c", change)
        etcd.expect("wrong-password", writable=None, problems={}, outcomes=dict.fromkeys(ALL, "denied"))
