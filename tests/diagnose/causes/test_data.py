"""Advice that discards the data of a member names the members whose data is kept, or is not given."""

from pathlib import Path

import pytest
from tests.diagnose.small_cluster import Cluster, runs

from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.request import DiagnosisRequest
from quorate.model.fix import Manual
from quorate.model.kubectl import shell_lines

DAMAGED = "panic: cannot open database at /var/lib/etcd/member/snap/db (invalid database)"
EMPTY = "discovery failed: member 8e9e05c52164694d has already been bootstrapped"
BEHIND = "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000005 has already been removed"


def first(cluster: Cluster, folder: Path) -> Hypothesis:
    found = cluster.first(folder, "sts/db")
    assert found is not None
    return found


@pytest.mark.parametrize("line", [DAMAGED, EMPTY])
@pytest.mark.parametrize(
    ("failing", "kept"), [(1, "Keep the data of db-1 and db-2, and change only db-0"), (2, ""), (3, "")]
)
def test_a_member_is_only_replaced_while_a_majority_serves(line: str, failing: int, kept: str, tmp_path: Path) -> None:
    cluster = Cluster()
    for pod in cluster.members("db", runs("quay.io/coreos/etcd:v3.5.17"), 3)[:failing]:
        cluster.crash(pod, line)
    advice = first(cluster, tmp_path).advice
    assert advice.title.startswith(kept or "Discard no data yet")
    assert ("member remove" in advice.title) == bool(kept)
    assert any(isinstance(action, Manual) and action.wipes for action in advice.actions) == bool(kept)
    assert not any("delete" in command for command in shell_lines(advice.steps))


@pytest.mark.parametrize(("role", "start"), [("primary", "Keep the data of db-0,"), ("replica", "Discard no data yet")])
def test_a_replica_is_only_cloned_from_a_known_primary(role: str, start: str, tmp_path: Path) -> None:
    cluster = Cluster()
    for pod, own in zip(cluster.members("db", runs("ghcr.io/zalando/spilo-16:3.3"), 2), (role, "replica"), strict=True):
        pod["metadata"]["labels"] = {**pod["metadata"]["labels"], "role": own}
    cluster.logs["db-1", "main"] = f"{BEHIND}\n" * 3
    found = first(cluster, tmp_path)
    assert found.cause == "replication-stopped" and found.advice.title.startswith(start)


def test_a_primary_is_not_blamed_for_the_words_of_its_standby(tmp_path: Path) -> None:
    cluster = Cluster()
    cluster.members("db", runs("postgres:17"), 1)
    cluster.logs["db-0", "main"] = f"{BEHIND[BEHIND.index('ERROR') :]}\n" * 3
    found = cluster.first(tmp_path, "sts/db")
    assert found is None or found.cause != "replication-stopped"


def test_a_range_in_a_log_does_not_say_which_member_has_the_newest_data() -> None:
    """After an unclean stop Galera logs its saved state as -1, and the range of its cache as "Seqno: 1 - 8"."""
    dump = Path(__file__).parents[1] / "cases" / "lab-galera-all-down.tar.xz"
    first = diagnose_dump([dump], DiagnosisRequest()).diagnoses[0].first
    assert first is not None and first.advice.title.startswith("Start no member by force")


def test_one_member_with_old_data_does_not_downgrade_the_others(tmp_path: Path) -> None:
    cluster = Cluster()
    log = "FATAL:  database files are incompatible with server\nDETAIL:  The data directory was initialized by PostgreSQL version 15, which is not compatible with this version 16.1."
    cluster.crash(cluster.members("db", runs("postgres:16.1"), 3)[2], log)
    found = first(cluster, tmp_path)
    assert found.cause == "data-version" and not found.advice.actions and "Keep the image" in found.advice.title
