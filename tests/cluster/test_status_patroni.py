"""`quorate status` and the switchover against Patroni. The tests of a group build on each other."""

import pytest
from tests.cluster.cluster import WORKLOADS, eventually
from tests.cluster.sql_servers import Servers
from tests.cluster.systems import running

from quorate.model.status.answers import answer_from
from quorate.model.status.calls import status_section
from quorate.sources.members import Members

pytestmark = pytest.mark.lab
ALL = ["pg-0", "pg-1", "pg-2"]
HEALTHY = {"writable": True, "problems": {}, "in_sync": ALL, "gaps": [], "can_lose": 2}
WRITE = "INSERT INTO t (n) VALUES (1);"


@pytest.fixture(scope="module", params=["patroni", "patroni-4"])
def started(cluster, request):
    with running(cluster, request.param) as system:
        leader = system.wait(600, **HEALTHY).leaders[0].name
        servers = Servers(system, "psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -U postgres")
        servers.sql(leader, "CREATE TABLE t (n int)")
        yield servers


@pytest.fixture
def db(started):
    started.system.wait(**HEALTHY)
    return started


def members(db):
    """Return the names of the leader, of the synchronous replica if there is one, and of the other."""
    group = db.system.wait(**HEALTHY)
    leader = group.leaders[0]
    return [m.name for m in sorted(group.members, key=lambda m: (m is leader, _is_synchronous(m)), reverse=True)]


def _is_synchronous(member):
    return bool(member.leader and (listed := member.listed_by(member.leader)) and listed.synchronous)


def patronictl(db, *args):
    return db.system.exec("pg-0", "patronictl", "-c", "/etc/pg/patroni.yaml", *args)


def test_healthy(db):
    db.system.expect("healthy", **HEALTHY, software="patroni", leaders=["pg-0"])
    db.assert_healthy_under_load("pg-0", "t")


def test_switchover(db):
    leader, target, _ = members(db)
    db.assert_switches_over(leader, target)


def test_rest_api_without_a_port_forward(db):
    group = db.system.status()
    software, pod = group.application.software, group.leaders[0].pod
    section = status_section(software)
    reply = Members.of(db.system.cluster.client, 30).run(software, section.queries["api"][-1:], pod)
    assert answer_from(section, pod, {"api": reply}).state.leads


def test_stalled_replica(db):
    leader, _, replica = members(db)
    with db.stopped(replica, "recovering"):
        db.sql(leader, WRITE)
        db.system.expect("replica-stalled", writable=True, problems={"replica-stalled": [replica]}, can_lose=1)


def test_paused_patroni_answers_for_a_stopped_postgresql(db):
    _, _, replica = members(db)
    patronictl(db, "pause", "--wait")
    db.system.expect("paused", writable=True, problems={"no-failover": ALL}, can_lose=0)
    db.system.exec(replica, "pg_ctl", "stop", "-D", "/data/pgdata")
    problems = {"member-down": [replica], "no-failover": [pod for pod in ALL if pod != replica]}
    db.system.expect("postgresql-stopped", writable=True, problems=problems, outcomes={replica: "down"})
    patronictl(db, "resume")


def test_postgresql_answers_for_a_frozen_patroni(db):
    _, _, replica = members(db)
    with db.system.frozen(replica, program="patroni"):
        db.system.expect("patroni-frozen", writable=True, problems={"no-failover": [replica]}, can_lose=1)


def test_without_the_password_the_rest_api_tells_a_part(db):
    def admit(method):
        for pod in ALL:
            edit = f"s/^local all all .*/local all all {method}/"
            db.system.exec(pod, "sed", "-i", edit, "/data/pgdata/pg_hba.conf")
            db.sql(pod, "SELECT pg_reload_conf()")

    leader, _, _ = members(db)
    admit("scram-sha-256")
    db.system.expect("wrong-password", writable=None, problems={}, leaders=[leader], gaps=ALL, can_lose=None)
    admit("trust")


def test_leader_gone(db):
    leader, _, _ = members(db)
    with db.system.frozen(leader):
        db.system.expect("leader-gone", writable=True, problems={"member-unresponsive": [leader]}, can_lose=1)


def test_without_its_dcs(db):
    """The members do not vote, the DCS does. Losing it is the nearest kin of a lost quorum."""
    db.system.kubectl("delete", "rolebinding", "pg")
    problems = {"no-leader": [], "no-failover": ALL}
    db.system.expect("no-dcs", writable=False, problems=problems, leaders=[], can_lose=0)
    db.system.cluster.apply(db.system.namespace, WORKLOADS / f"{db.system.manifest}.yaml")
    eventually(lambda: db.system.status().writable)
