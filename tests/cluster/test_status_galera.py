"""`quorate status` against Galera. The tests build on each other."""

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.sql_servers import MYSQL, Servers
from tests.cluster.systems import running

pytestmark = pytest.mark.lab
FIRST, ONE, TWO = ALL = ["db-0", "db-1", "db-2"]
HEALTHY = {"writable": True, "problems": {}, "leaders": [], "in_sync": ALL, "gaps": [], "can_lose": 1}
WRITE = "INSERT INTO shop.t (n) VALUES (1);"


@pytest.fixture(scope="module")
def started(cluster):
    with running(cluster, "galera") as system:
        system.wait(600, **HEALTHY)
        servers = Servers(system, MYSQL)
        servers.sql(FIRST, "CREATE DATABASE shop; CREATE TABLE shop.t (id serial, n int);")
        yield servers


@pytest.fixture
def db(started):
    started.system.wait(**HEALTHY)
    return started


def test_healthy(db):
    db.system.expect("healthy", **HEALTHY, software="galera", roles=dict.fromkeys(ALL, "synced"))
    db.assert_healthy_under_load(FIRST, "shop.t")


def test_stalled_member_says_synced_and_then_stops_all_commits(db):
    stalled = {"replica-stalled": [ONE]}
    with db.session(ONE, first="FLUSH TABLES shop.t WITH READ LOCK;"):
        eventually(lambda: db.sql(ONE, "SHOW OPEN TABLES FROM shop WHERE in_use > 0;"))
        db.sql(FIRST, WRITE)
        db.system.expect("replica-stalled", writable=True, problems=stalled, lagging=[ONE], can_lose=0)
    with db.session(FIRST, repeated=WRITE), db.session(ONE, first="FLUSH TABLES shop.t WITH READ LOCK;"):
        db.system.expect("flow-control", writable=False, problems=stalled | {"writes-refused": ALL})


def test_desynced_member(db):
    db.sql(ONE, "SET GLOBAL wsrep_desync = ON;")
    db.system.expect("desynced", writable=True, problems={"syncing": [ONE]}, in_sync=[FIRST, TWO])
    db.sql(ONE, "SET GLOBAL wsrep_desync = OFF;")


def test_members_that_say_synced_and_refuse_writes(db):
    db.sql(ONE, "SET GLOBAL wsrep_reject_queries = 'ALL';")
    db.sql(TWO, "SET GLOBAL read_only = ON;")
    db.system.expect("refusing", writable=True, problems={"writes-refused": [ONE, TWO]}, gaps=[])
    db.sql(ONE, "SET GLOBAL wsrep_reject_queries = 'NONE';")
    db.sql(TWO, "SET GLOBAL read_only = OFF;")


def test_wrong_password(db):
    with db.wrong_password(*ALL):
        db.system.expect("wrong-password", writable=None, problems={}, outcomes=dict.fromkeys(ALL, "denied"))


def test_member_gone(db):
    """There is no leader. The member that started the cluster is its nearest kin."""
    with db.gone(FIRST):
        eventually(lambda: db.sql(ONE, "SHOW STATUS LIKE 'wsrep_cluster_size';").endswith("2"))
        db.system.expect("leader-gone", writable=True, problems={"member-down": [FIRST]}, can_lose=0)


def test_no_quorum(db):
    with db.system.frozen(ONE, TWO):
        problems = {"no-quorum": [FIRST], "member-unresponsive": [ONE, TWO]}
        db.system.expect("no-quorum", writable=None, problems=problems, in_sync=[])  # the two may have a quorum
        db.assert_no_client_is_left(ONE)


def test_bootstrapped_twice(db):
    """Both components keep the UUID of the cluster, so only their lists of members show it."""
    with db.system.isolated(TWO):
        db.system.expect("partitioned", writable=True, problems={"no-quorum": [TWO]}, can_lose=0)
        db.sql(TWO, "SET GLOBAL wsrep_provider_pc_bootstrap = 1;")  # MariaDB 11.8 refuses wsrep_provider_options
        db.system.expect("bootstrapped-twice", writable=True, problems={"split-brain": ALL}, in_sync=[])
