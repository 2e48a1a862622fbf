"""`quorate status` against PostgreSQL with streaming replication. The tests of a group build on each other."""

import time

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.sql_servers import Servers
from tests.cluster.systems import running

from quorate.model.status.calls import requests_for
from quorate.software.queries import Call
from quorate.sources.members import Members

pytestmark = pytest.mark.lab
PRIMARY, ONE, TWO = ALL = ["db-primary-0", "db-read-0", "db-read-1"]
HEALTHY = {"writable": True, "problems": {}, "leaders": [PRIMARY], "in_sync": ALL, "gaps": [], "outcomes": {}}
PSQL = 'PGPASSWORD="$(cat /secret/postgres)" psql -XAtq -v ON_ERROR_STOP=1 -h /tmp -U postgres'
WRITE = "INSERT INTO t (n) VALUES (1);"


@pytest.fixture(scope="module")
def started(cluster):
    with running(cluster, "postgresql-replication") as system:
        system.wait(**HEALTHY)
        servers = Servers(system, PSQL)
        servers.sql(PRIMARY, "CREATE TABLE t (n int)")
        yield servers


@pytest.fixture
def db(started):
    started.system.wait(60, **HEALTHY)
    return started


def configure(db, pod, name, value="DEFAULT"):
    db.sql(pod, f"ALTER SYSTEM SET {name} = {value}; SELECT pg_reload_conf();")


def test_healthy(db):
    db.sql(PRIMARY, f"{WRITE} SELECT pg_switch_wal();")
    db.system.expect("healthy", **HEALTHY, can_lose=0, software="postgresql-replication")
    db.assert_healthy_under_load(PRIMARY, "t")


def test_stalled_standby_still_says_streaming(db):
    with db.stopped(ONE, "walreceiver"):
        db.sql(PRIMARY, WRITE)
        db.system.expect("replica-stalled", writable=True, problems={"replica-stalled": [ONE]}, lagging=[ONE])


def test_paused_replay(db):
    db.sql(ONE, "SELECT pg_wal_replay_pause()")
    db.system.expect("replay-paused", writable=True, problems={"replication-stopped": [ONE]}, in_sync=[PRIMARY, TWO])
    db.sql(ONE, "SELECT pg_wal_replay_resume()")


def test_delayed_standby_is_not_stalled(db):
    configure(db, ONE, "recovery_min_apply_delay", "'1h'")
    db.sql(PRIMARY, WRITE)
    db.system.expect("delayed", **HEALTHY, roles={PRIMARY: "primary", ONE: "delayed replica", TWO: "replica"})
    assert db.sql(ONE, "SELECT pg_last_wal_replay_lsn() < pg_last_wal_receive_lsn()") == "t"
    configure(db, ONE, "recovery_min_apply_delay")


def test_standby_without_a_link(db):
    link = db.sql(ONE, "SELECT quote_literal(current_setting('primary_conninfo'))")
    configure(db, ONE, "primary_conninfo", "'host=127.0.0.1 port=1'")
    db.system.expect("no-link", writable=True, problems={"replication-stopped": [ONE]}, in_sync=[PRIMARY, TWO])
    configure(db, ONE, "primary_conninfo", link)


def test_too_few_synchronous_standbys(db):
    """There is no quorum to lose. This is its nearest kin."""
    waiting = {"waiting-for-standby": [PRIMARY]}
    configure(db, PRIMARY, "synchronous_standby_names", "'ANY 2 (*)'")
    db.system.wait(**HEALTHY)
    db.assert_healthy_under_load(PRIMARY, "t", times=5)
    with db.session(PRIMARY, repeated=WRITE), db.stopped(ONE, "walreceiver"):
        db.system.expect("synchronous-stalled", writable=False, problems=waiting | {"replica-stalled": [ONE]})
    configure(db, PRIMARY, "synchronous_standby_names", "'ANY 3 (*)'")
    db.system.expect("synchronous-missing", writable=False, problems=waiting)
    configure(db, PRIMARY, "synchronous_standby_names")


def test_read_only_primary(db):
    configure(db, PRIMARY, "default_transaction_read_only", "on")
    db.system.expect("read-only", writable=False, problems={"writes-refused": [PRIMARY]})
    configure(db, PRIMARY, "default_transaction_read_only")


def test_wrong_password_and_ordinary_user(db):
    with db.wrong_password(*ALL):
        db.system.expect("wrong-password", writable=None, problems={}, outcomes=dict.fromkeys(ALL, "denied"))
        for pod in ALL:
            db.system.exec(pod, "rm", "/data/admin")
        db.system.expect("ordinary-user", writable=True, problems={}, outcomes={}, gaps=ALL, in_sync=[PRIMARY])


def test_frozen_primary_keeps_no_process_and_does_not_crash(db):
    """A postmaster that is PID 1 takes the death of an orphan for the crash of a backend, and ends all sessions."""
    before = db.processes(PRIMARY)
    assert before[1].startswith("postgres")
    with db.system.frozen(PRIMARY):
        group = db.system.expect("leader-frozen", writable=None, problems={"member-unresponsive": [PRIMARY]})
    db.assert_no_client_is_left(PRIMARY)

    # The worst case: Quorate has hung up, and a client ignores its own timeout.
    pod, send = group.members[0].pod, Members.of(db.system.cluster.client).send
    (request,) = requests_for(group.application.software, (Call(script="limited sleep 600"),), pod, 4)
    assert send(db.system.namespace, PRIMARY, request, 1.5).outcome == "timeout"
    db.assert_no_client_is_left(PRIMARY)
    time.sleep(2)
    checkpointer = next(pid for pid, command in before.items() if "checkpointer" in command)
    assert checkpointer in db.processes(PRIMARY)


def test_primary_gone(db):
    with db.gone(PRIMARY):
        db.system.expect("leader-gone", writable=False, problems={"member-down": [PRIMARY], "no-leader": []})


def test_two_primaries_after_a_promotion(db):
    db.sql(ONE, "SELECT pg_promote()")
    db.system.expect("promoted", writable=True, problems={"split-brain": [PRIMARY, ONE]})


def test_primary_that_came_back_empty(started):
    system = started.system
    system.kubectl("delete", "pod", ONE)
    system.wait(**HEALTHY)
    system.kubectl("delete", "pod", PRIMARY)
    eventually(lambda: started.sql(PRIMARY, "SELECT 1"))
    system.expect("primary-empty", writable=True, problems={"cluster-ids-differ": ALL}, in_sync=[])


def test_single_server(cluster):
    with running(cluster, "postgresql") as system:
        system.expect("healthy", software="postgresql", writable=True, problems={}, can_lose=0, gaps=[])
