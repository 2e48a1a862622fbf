"""`quorate status` and the switchover against MongoDB."""

import json
import re
from contextlib import contextmanager

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.systems import running

from quorate.sources.members import Members

pytestmark = pytest.mark.lab
PODS = ["mongo-0", "mongo-1", "mongo-2"]
HEALTHY = {"writable": True, "problems": {}, "can_lose": 1, "gaps": []}
PASSWORD = "only for 'tests' $x"
LOGIN = f"void db.auth('admin', {json.dumps(PASSWORD)});"
WRITER = """
    var acknowledged = 0, writes = db.getSiblingDB('app').writes;
    while (ls('/tmp').includes('/tmp/on')) {
        try { acknowledged += writes.insert({}, {writeConcern: {w: 'majority'}}).getWriteConcernError() ? 0 : 1 } catch (error) {}
        sleep(100);
    }
    print(JSON.stringify([acknowledged, writes.count()]))
"""


def shell(system, pod, script, login=LOGIN):
    run = 'PATH=/old/bin:$PATH; mongo --quiet admin --eval "$0" && echo done'
    return system.exec(pod, "sh", "-c", run, f"{login} var reply = {script}; if (reply) assert.commandWorked(reply)")


def use_old_shell(system):
    system.limit = 25
    link = "mkdir -p /data/db/bin && ln -sf /old/bin/mongo /data/db/bin && echo linked"
    for pod in PODS:
        eventually(lambda pod=pod: system.exec(pod, "sh", "-c", link))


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
    start = 'touch /tmp/on; /old/bin/mongo --quiet "mongodb://mongo-0.mongo/admin?replicaSet=rs0" --eval "$0" >/tmp/out 2>&1 &'
    system.exec("mongo-0", "sh", "-c", start, LOGIN + WRITER)
    yield
    system.exec("mongo-0", "rm", "/tmp/on")
    acknowledged, stored = json.loads(eventually(lambda: system.exec("mongo-0", "grep", r"^\[[0-9]", "/tmp/out")))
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


def test_replica_set(cluster):
    with running(cluster, "mongodb") as system:
        use_old_shell(system)
        system.expect("not-initialized", writable=False, problems={"not-initialized": PODS, "no-leader": []})
        initiate(system, *PODS)
        with writing(system):
            system.expect("healthy", software="mongodb", **HEALTHY)
            system.assert_steady(3)
            before, after = system.switch_over()
        assert after != before
        leader, second, third = leader_first(system.wait(leaders=[after], **HEALTHY))

        system.exec(third, "sh", "-c", "echo wrong > /tmp/password")
        group = system.expect("wrong-password", writable=True, problems={}, gaps=[third], leaders=[leader])
        assert re.search("refused the login: .*Authentication failed", group.unknowns[0])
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


def test_mongosh(cluster):
    with running(cluster, "mongodb") as system:
        use_old_shell(system)
        initiate(system, *PODS)
        leader, second, third = leader_first(system.wait(**HEALTHY))
        for pod in PODS:
            system.exec(pod, "rm", "/data/db/bin/mongo")
        system.limit = 90
        with system.leaving_no_process(leader):
            group = system.expect("mongosh-healthy", leaders=[leader], **HEALTHY)
        assert {(m.state.version, len(m.state.cluster)) for m in group.members} == {("8.3.7", 24)}
        assert ".mongodb" not in system.exec(leader, "ls", "-a", "/data/db")
        members = Members.of(cluster.client, system.limit)
        assert members.act(group.application.software, "act", group.application.pods[leader], {}) == ""
        second, third = (second, third) if system.wait(leaders=bool).leaders[0].name == second else (third, second)
        system.exec(leader, "sh", "-c", "echo wrong > /tmp/password")
        with stopped(system, third):
            wanted = {"leaders": [second], "gaps": [leader]}
            system.expect("mongosh-wrong-password", writable=True, problems={"member-down": [third]}, **wanted)
        with system.leaving_no_process(leader), system.frozen(leader):
            system.limit = 30
            assert next(m.answer.outcome for m in system.status().members if m.name == leader) == "timeout"


def test_members_that_were_initiated_separately(cluster):
    with running(cluster, "mongodb") as system:
        use_old_shell(system)
        initiate(system, "mongo-0", "mongo-1")
        initiate(system, "mongo-2")
        wanted = {"split-brain", "cluster-ids-differ"}
        system.expect("two-replica-sets", writable=True, problems=lambda found: wanted <= set(found), gaps=[])


def test_arbiter_tls_and_the_old_shell(cluster):
    with running(cluster, "mongodb-arbiter") as system:
        system.create_certificate("tls")
        system.limit = 25
        system.wait(outcomes={})
        members = [{"_id": n, "host": f"{pod}.mongo:27018"} for n, pod in enumerate([*PODS[:2], "mongo-arbiter-0"])]
        members[2]["arbiterOnly"] = True
        tls = ("--tls", "--tlsAllowInvalidCertificates", "--tlsCertificateKeyFile=/tls/tls.pem", "--port=27018")
        script = f"assert.commandWorked(rs.initiate({json.dumps({'_id': 'rs0', 'members': members})}))"
        eventually(lambda: system.exec("mongo-0", "mongo", *tls, "--eval", script))
        roles = ["arbiter", "primary", "secondary"]
        system.expect("healthy", roles=lambda found: sorted(found.values()) == roles, **HEALTHY)
        assert sorted(system.switch_over()) == PODS[:2]
        arbiter = "mongo-arbiter-0"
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
        shell(system, "mongo-0", "db.fsyncUnlock()", login)
        shell(system, "mongo-0", "db.changeUserPassword('root', 'another')", login)
        system.expect("wrong-password", writable=True, problems={}, gaps=["mongo-0"])
