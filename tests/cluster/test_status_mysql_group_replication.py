"""`quorate status` and the switchover against MySQL Group Replication. The tests build on each other."""

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.sql_servers import MYSQL, Servers
from tests.cluster.systems import running

pytestmark = pytest.mark.lab
FIRST, ONE, TWO = ALL = ["db-0", "db-1", "db-2"]
HEALTHY = {"writable": True, "problems": {}, "in_sync": ALL, "gaps": [], "can_lose": 1}
JOIN = "START GROUP_REPLICATION USER = 'copy', PASSWORD = 'copy';"
BOOTSTRAP = "SET GLOBAL group_replication_bootstrap_group = {};"


@pytest.fixture(scope="module")
def started(cluster):
    with running(cluster, "mysql-group-replication") as system:
        system.expect("not-started", 600, writable=False, problems={"not-a-member": ALL, "no-leader": []})
        servers = Servers(system, MYSQL)
        servers.sql(FIRST, BOOTSTRAP.format("ON") + JOIN + BOOTSTRAP.format("OFF"))
        for pod in ONE, TWO:
            eventually(lambda pod=pod: servers.sql(pod, JOIN) == "")
        servers.sql(FIRST, "CREATE DATABASE shop; CREATE TABLE shop.t (id serial PRIMARY KEY, n int);")
        yield servers


@pytest.fixture
def db(started):
    started.system.wait(**HEALTHY)
    return started


def test_healthy(db):
    db.system.expect("healthy", **HEALTHY, software="mysql-group-replication", leaders=[FIRST])
    db.assert_healthy_under_load(FIRST, "shop.t")


def test_stalled_secondary_says_online(db):
    with db.session(ONE, first="FLUSH TABLES WITH READ LOCK;"):
        eventually(lambda: db.sql(FIRST, "INSERT INTO shop.t (n) VALUES (1);") or db.system.status().problems)
        db.system.expect("replica-stalled", writable=True, problems={"replica-stalled": [ONE]}, can_lose=0)


def test_wrong_password(db):
    with db.wrong_password(*ALL):
        db.system.expect("wrong-password", writable=None, problems={}, outcomes=dict.fromkeys(ALL, "denied"))


def test_switchover(db):
    db.assert_switches_over(FIRST, ONE)


def test_primary_gone(db):
    leader = db.system.wait(**HEALTHY).leaders[0].name
    with db.gone(leader):
        db.system.expect("leader-gone", writable=True, problems={"member-down": [leader]}, can_lose=0)
    eventually(lambda: db.sql(leader, JOIN) == "")


def test_primary_without_a_quorum(db):
    leader = db.system.wait(**HEALTHY).leaders[0].name
    others = [pod for pod in ALL if pod != leader]
    with db.gone(*others):
        problems = {"no-quorum": [leader], "no-leader": [], "member-down": others}
        db.system.expect("no-quorum", writable=False, problems=problems, can_lose=0)
