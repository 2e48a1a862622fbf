"""`quorate status` and the switchover against MongoDB."""

import json
from contextlib import contextmanager

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.systems import running

from quorate.change.switchover import LiveGroup, switch_over
from quorate.sources.cluster.writer import live_writer
from quorate.sources.members import Members

pytestmark = pytest.mark.lab
PODS = ["mongo-0", "mongo-1", "mongo-2"]
HEALTHY = {"writable": True, "problems": {}, "can_lose": 1, "gaps": []}
PASSWORD = "only for 'tests' $x"
LOGIN = f"void db.auth('admin', {json.dumps(PASSWORD)});"
WRITER = """
    let acknowledged = 0;
    while (fs.existsSync('/tmp/on')) {
        try { db.getSiblingDB('app').writes.insertOne({}); acknowledged++ } catch (error) {}
        sleep(100);
    }
    print(JSON.stringify([acknowledged, db.getSiblingDB('app').writes.countDocuments()]))
"""


def shell(system, pod, script, login=LOGIN):
    return system.exec(pod, "mongosh", "--quiet", "admin?serverSelectionTimeoutMS=30000", "--eval", login + script)


def initiate(system, *pods):
    members = json.dumps([{"_id": int(pod[-1]), "host": f"{pod}.mongo:27017"} for pod in pods])
    eventually(lambda: shell(system, pods[0], f"rs.initiate({{_id: 'rs0', members: {members}}})", login=""))
    create_user(system, eventually(lambda: [m.name for m in system.status().leaders if m.name in pods])[0])


def create_user(system, pod, user="admin"):
    script = f"db.createUser({{user: '{user}', pwd: {json.dumps(PASSWORD)}, roles: ['root']}})"
    eventually(lambda: shell(system, pod, script, login=""))


@contextmanager
def writing(system):
    """A client writes to whichever member is the primary. Fails if an acknowledged write is lost."""
    start = 'touch /tmp/on; mongosh --quiet "mongodb://mongo-0.mongo/admin?replicaSet=rs0" --eval "$0" >/tmp/out 2>&1 &'
    system.exec("mongo-0", "sh", "-c", start, LOGIN + WRITER)
    yield
    system.exec("mongo-0", "rm", "/tmp/on")
    acknowledged, stored = json.loads(eventually(lambda: system.exec("mongo-0", "cat", "/tmp/out")))
    assert stored >= acknowledged > 10


@contextmanager
def stopped(system, *pods):
    for pod in pods:
        system.exec(pod, "touch", "/data/db/stopped")
        system.kill(pod)
    yield
    for pod in pods:
        eventually(lambda pod=pod: system.exec(pod, "rm", "-v", "/data/db/stopped"))


def leader_first(group):
    return sorted((m.name for m in group.members), key=lambda name: name != group.leaders[0].name)


def hand_to(system, leader, target):
    client = system.cluster.client
    return switch_over(LiveGroup(Members.of(client), system.status().application), live_writer(client), leader, target)


def test_replica_set(cluster):
    with running(cluster, "mongodb") as system:
        system.expect("not-initialized", writable=False, problems={"not-initialized": PODS, "no-leader": []})
        initiate(system, *PODS)
        with writing(system):
            leader, second, _ = leader_first(system.expect("healthy", software="mongodb", **HEALTHY))
            assert [(group.problems, group.can_lose) for group in (system.status() for _ in range(4))] == [((), 1)] * 4
            result = hand_to(system, leader, second)
            assert (result.leader, result.failure) == (second, "")
        leader, second, third = leader_first(system.wait(leaders=[second], **HEALTHY))

        system.exec(third, "sh", "-c", "echo wrong > /tmp/password")
        group = system.expect("wrong-password", writable=True, problems={}, gaps=[third], leaders=[leader])
        assert "refused the login: Authentication failed" in group.unknowns[0]
        system.exec(third, "cp", "/secret/password", "/tmp/password")

        shell(system, third, "db.fsyncLock()")
        system.expect("replica-stalled", writable=True, problems={"replica-stalled": [third]}, can_lose=0)
        shell(system, second, "db.fsyncLock()")
        problems = {"waiting-for-standby": [leader], "replica-stalled": sorted([second, third])}
        system.expect("majority-stalled", writable=False, problems=problems, can_lose=0)
        shell(system, second, "db.fsyncUnlock()")
        shell(system, third, "db.fsyncUnlock()")
        shell(system, leader, "db.fsyncLock()")
        system.expect("primary-locked", writable=False, problems={"writes-refused": [leader]}, can_lose=0)
        shell(system, leader, "db.fsyncUnlock()")

        with system.leaving_no_process(leader), system.frozen(leader):
            system.expect("leader-frozen", writable=True, problems={"member-unresponsive": [leader]}, can_lose=0)
        leader, second, third = leader_first(system.wait(**HEALTHY))
        with stopped(system, leader):
            system.expect("leader-gone", writable=True, problems={"member-down": [leader]}, can_lose=0)
            with stopped(system, second):
                problems = {"no-quorum": [], "member-down": sorted([leader, second])}
                system.expect("no-quorum", writable=False, problems=problems, can_lose=0)

        leader, second, third = leader_first(system.wait(**HEALTHY))
        shell(system, leader, f"rs.remove('{third}.mongo:27017')")
        system.expect("removed", writable=True, problems={"not-a-member": [third]}, can_lose=0)


def test_members_that_were_initiated_separately(cluster):
    with running(cluster, "mongodb") as system:
        cluster.wait_for_rollout(system.namespace)
        initiate(system, "mongo-0", "mongo-1")
        initiate(system, "mongo-2")
        wanted = {"split-brain", "cluster-ids-differ"}
        system.expect("two-replica-sets", writable=True, problems=lambda found: wanted <= set(found), gaps=[])


def test_arbiter_tls_and_the_old_shell(cluster):
    with running(cluster, "mongodb-arbiter") as system:
        system.create_certificate("tls")
        system.wait(outcomes={})
        members = [{"_id": n, "host": f"{pod}.mongo:27018"} for n, pod in enumerate([*PODS[:2], "mongo-arbiter-0"])]
        members[2]["arbiterOnly"] = True
        tls = ("--tls", "--tlsAllowInvalidCertificates", "--tlsCertificateKeyFile=/tls/tls.pem", "--port=27018")
        script = f"assert.commandWorked(rs.initiate({json.dumps({'_id': 'rs0', 'members': members})}))"
        eventually(lambda: system.exec("mongo-0", "mongo", *tls, "--eval", script))
        roles = ["arbiter", "primary", "secondary"]
        group = system.expect("healthy", roles=lambda found: sorted(found.values()) == roles, **HEALTHY)
        leader, second, arbiter = leader_first(group)
        result = hand_to(system, leader, second)
        assert (result.leader, result.failure) == (second, "")
        with system.frozen(arbiter):
            system.expect("arbiter-frozen", writable=True, problems={"member-unresponsive": [arbiter]}, can_lose=0)


def test_single_server(cluster):
    with running(cluster, "mongodb-single") as system:
        create_user(system, "mongo-0", "root")
        roles = {"mongo-0": "standalone"}
        system.expect("healthy", software="mongodb-single", roles=roles, writable=True, problems={}, gaps=[])
        login = LOGIN.replace("admin", "root")
        shell(system, "mongo-0", "db.fsyncLock()", login)
        system.expect("locked", writable=False, problems={"writes-refused": ["mongo-0"]})
        shell(system, "mongo-0", "db.fsyncUnlock(); db.changeUserPassword('root', 'another')", login)
        system.expect("wrong-password", writable=True, problems={}, gaps=["mongo-0"])
