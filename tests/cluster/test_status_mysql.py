"""`quorate status` against the replication of MariaDB and MySQL. The tests of a group build on each other."""

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.sql_servers import MYSQL, Servers
from tests.cluster.systems import running

pytestmark = pytest.mark.lab
PRIMARY, ONE, TWO = ALL = ["db-0", "db-1", "db-2"]
HEALTHY = {"writable": True, "problems": {}, "leaders": [PRIMARY], "in_sync": ALL, "gaps": [], "outcomes": {}}
WRITE = "INSERT INTO shop.t (n) VALUES (1);"


@pytest.fixture(scope="module", params=["mariadb", "mariadb:10.11.19", "mysql"])
def started(cluster, request):
    name, _, version = request.param.partition(":")
    with running(cluster, f"{name}-replication", image=request.param if version else "") as system:
        servers = Servers(system, MYSQL)
        for pod in ONE, TWO:
            eventually(lambda pod=pod: servers.sql(pod, "START REPLICA;") == "", 600)
        system.wait(**HEALTHY)
        servers.sql(PRIMARY, "CREATE DATABASE shop; CREATE TABLE shop.t (id serial, n int);")
        yield servers


@pytest.fixture
def db(started):
    started.system.wait(120, **HEALTHY)
    return started


def sql(db, pod, statements):
    """Run statements of MySQL, on MariaDB in its own words."""
    if db.system.manifest.startswith("mariadb"):
        for new, old in {"REPLICATION SOURCE": "MASTER", "source_": "master_", "replica_": "slave_"}.items():
            statements = statements.replace(new, old)
    return db.sql(pod, statements)


def test_healthy(db):
    db.sql(PRIMARY, f"{WRITE} FLUSH BINARY LOGS;")
    db.system.expect("healthy", **HEALTHY, can_lose=0, software="mysql-replication")
    db.assert_healthy_under_load(PRIMARY, "shop.t")


def test_stalled_replica_has_a_lag_in_bytes_across_files(db):
    with db.session(ONE, first="LOCK TABLES shop.t READ;"):
        eventually(lambda: db.sql(ONE, "SHOW OPEN TABLES FROM shop WHERE in_use > 0;"))
        db.sql(PRIMARY, f"{WRITE} FLUSH BINARY LOGS; {WRITE}")
        group = db.system.expect("replica-stalled", writable=True, problems={"replica-stalled": [ONE]}, lagging=[ONE])
    assert 300 < group.members[1].lag < 3000


def test_delayed_replica_is_not_stalled(db):
    delay = "STOP REPLICA; CHANGE REPLICATION SOURCE TO source_delay = {}; START REPLICA;"
    sql(db, ONE, delay.format(3600))
    db.sql(PRIMARY, "INSERT INTO shop.t (n) VALUES (7);")
    db.system.expect("delayed", **HEALTHY, roles={PRIMARY: "primary", ONE: "delayed replica", TWO: "replica"})
    assert db.sql(ONE, "SELECT count(*) FROM shop.t WHERE n = 7;") == "0"
    sql(db, ONE, delay.format(0))


def test_conflict_stops_the_sql_thread(db):
    db.sql(ONE, "INSERT INTO shop.t VALUES (1000000, 1);")
    db.sql(PRIMARY, "INSERT INTO shop.t VALUES (1000000, 1);")
    group = db.system.expect("conflict", writable=True, problems={"replication-stopped": [ONE]}, lagging=[ONE])
    assert "Duplicate entry" in group.problems[0].text or "failed executing" in group.problems[0].text
    db.sql(ONE, "DELETE FROM shop.t WHERE id = 1000000; START REPLICA;")


def test_read_only_primary(db):
    db.sql(PRIMARY, "SET GLOBAL read_only = ON;")
    db.system.expect("read-only", writable=False, problems={"writes-refused": [PRIMARY]})
    db.sql(PRIMARY, "SET GLOBAL read_only = OFF;")


def test_semi_synchronous_source_without_a_replica(db):
    """There is no quorum to lose. This is its nearest kin."""
    waiting = {"waiting-for-standby": [PRIMARY]}
    sql(db, PRIMARY, "SET GLOBAL rpl_semi_sync_source_timeout = 3600000, rpl_semi_sync_source_enabled = ON;")
    db.system.expect("semi-sync-missing", writable=False, problems=waiting)

    sql(db, ONE, "STOP REPLICA; SET GLOBAL rpl_semi_sync_replica_enabled = ON; START REPLICA;")
    db.system.wait(**HEALTHY)
    db.assert_healthy_under_load(PRIMARY, "shop.t", times=5)
    with db.session(PRIMARY, repeated=WRITE), db.session(PRIMARY, repeated=WRITE), db.system.frozen(ONE):
        db.system.expect(
            "semi-sync-waiting", writable=False, problems=waiting | {"member-unresponsive": [ONE]}, gaps=[]
        )

    sql(db, ONE, "STOP REPLICA; SET GLOBAL rpl_semi_sync_replica_enabled = OFF; START REPLICA;")
    sql(db, PRIMARY, f"SET GLOBAL rpl_semi_sync_source_timeout = 100; {WRITE}")
    db.system.expect("semi-sync-given-up", writable=True, problems={"under-replicated": [PRIMARY]})
    sql(db, PRIMARY, "SET GLOBAL rpl_semi_sync_source_enabled = OFF;")


def test_wrong_password_and_ordinary_user(db):
    with db.wrong_password(*ALL):
        db.system.expect("wrong-password", writable=None, problems={}, outcomes=dict.fromkeys(ALL, "denied"))
        for pod in ALL:
            db.system.exec(pod, "sh", "-c", "echo ordinary >/data/user")
        db.system.expect("ordinary-user", writable=None, problems={}, outcomes={}, gaps=ALL, in_sync=[], leaders=[])


def test_frozen_source_although_its_replicas_are_0_seconds_behind(db):
    with db.system.frozen(PRIMARY):
        db.system.expect("leader-frozen", writable=None, problems={"member-unresponsive": [PRIMARY]})
        db.assert_no_client_is_left(PRIMARY)


def test_primary_gone_and_replicas_that_are_not_read_only(db):
    problems = {"member-down": [PRIMARY], "no-leader": [], "replication-stopped": [ONE, TWO]}
    with db.gone(PRIMARY):
        db.system.expect("leader-gone", writable=False, problems=problems)


def test_two_primaries_after_a_promotion(db):
    db.sql(ONE, "STOP REPLICA; RESET REPLICA ALL;")
    db.system.expect("promoted", writable=True, problems={"split-brain": [PRIMARY, ONE]})


def test_single_server(started):
    started.system.kubectl("scale", "statefulset", "db", "--replicas=1")
    started.system.expect("single", writable=True, problems={}, can_lose=0, roles={PRIMARY: "primary"}, outcomes={})
