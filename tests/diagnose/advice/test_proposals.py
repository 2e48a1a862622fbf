"""A disruptive sentence is printed with its actions, or replaced by the reason and what to do instead."""

import re
from pathlib import Path
from typing import get_args

import pytest
from tests.diagnose.databases import ETCD, GALERA, PATRONI, STREAMING, Database
from tests.diagnose.small_cluster import EARLIER, runs
from tests.disruptive_prose import instructions_in

from quorate.diagnose.advice.following import advised
from quorate.diagnose.case import Case
from quorate.diagnose.engine import diagnose
from quorate.diagnose.hypothesis import Hypothesis, Strength
from quorate.model.fix import Fix, ObjectRef, ProposedStep, restart, set_env
from quorate.model.kubectl import shell_lines
from quorate.software.log_phrases import built_in
from quorate.software.operations import Operation

DB = ObjectRef("StatefulSet", "shop", "db")


def example(words: str) -> str:
    return next(line for phrase in built_in() for line in phrase.examples if words in line)


def advice_of(database: Database, folder: Path, target: str = "sts/db") -> Fix:
    found = database.first(folder, target)
    assert found is not None
    return found.advice


def printed(database: Database, advice: Fix) -> Fix:
    evidence = database.evidence()
    case = Case(evidence, evidence.list("statefulsets.apps")[0])
    return advised(case, Hypothesis("any", "", "", Strength.PROOF, (), advice=advice)).advice


@pytest.mark.parametrize("target", ["sts/db", "pod/db-0"])
@pytest.mark.parametrize("policy", ["Delete", "Retain"])
def test_a_server_is_stopped_only_if_its_volume_stays(policy: str, target: str, tmp_path: Path) -> None:
    database = Database(runs("redis:7.2"), 1, persistentVolumeClaimRetentionPolicy={"whenScaled": policy})
    database.crash(database.pods[0], example("Bad file format reading the append only file"))
    title = advice_of(database, tmp_path, target).title
    assert "redis-check-aof" in title
    assert ("Scale it to 0" in title) == (policy == "Retain")
    assert ("Set whenScaled to Retain first" in title) == (policy == "Delete")


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        (GALERA, "Reversing history"),
        (PATRONI, "find previous WAL record"),
        (runs("zookeeper:3.9"), "Leaders epoch"),
        (GALERA, "is greater than group seqno"),
        (PATRONI, "either data checksums"),
        (PATRONI, "forked off"),
        (PATRONI, "ahead of the WAL flush position"),
        (runs("mariadb:11.8"), "requested to start from GTID"),
        (runs("mysql:8.4"), "position > file size"),
    ],
)
@pytest.mark.parametrize("policy", ["Parallel", "OrderedReady"])
def test_the_volume_of_a_member_that_is_ahead_is_copied(spec: dict, words: str, policy: str, tmp_path: Path) -> None:
    database = Database(spec, podManagementPolicy=policy)
    database.crash(database.pods[0], example(words))
    advice = advice_of(database, tmp_path)
    assert "copy its volume" in advice.title.lower()
    assert not advice.actions and not instructions_in(advice.title)


def test_what_a_primary_logged_as_a_replica_is_history(tmp_path: Path) -> None:
    database = Database(PATRONI, primary=1)
    database.logs["db-1", "main"] = f"{example('WAL stream: ERROR:  requested WAL segment')}\n" * 3
    assert database.first(tmp_path, "sts/db") is None


@pytest.mark.parametrize("words", ["WAL stream: ERROR:  requested WAL segment", "streaming: ERROR:  replication slot"])
def test_a_promotion_ends_the_complaints_of_a_replica_whatever_its_label_says(words: str, tmp_path: Path) -> None:
    database = Database(PATRONI, primary=0)
    database.logs["db-1", "main"] = f"{example(words)}\n" * 3 + "LOG:  selected new timeline ID: 2\n"
    assert database.first(tmp_path, "sts/db") is None


@pytest.mark.parametrize("new", [0, 1])
def test_a_replica_is_not_rebuilt_from_an_empty_primary(new: int, tmp_path: Path) -> None:
    database = Database(STREAMING, primary=0)
    database.claims[f"data-db-{new}"]["metadata"]["creationTimestamp"] = EARLIER
    database.crash(database.pods[1], example("system identifier differs"))
    title = advice_of(database, tmp_path).title
    assert ("db-0 may have started empty" in title) == (new == 0)
    assert ("build this member again" in title) == (new == 1)


def test_a_rebuild_is_worded_for_the_member_that_the_gate_has_judged() -> None:
    sentences = [phrase.advised_steps.get("rebuild", "") for phrase in built_in()]
    assert not [text for text in sentences if re.search(r"(?i)\b(?:let|build) the others\b", text)]


@pytest.mark.parametrize("operation", sorted(set(get_args(Operation)) - {"orphan"}))
def test_no_operation_takes_down_a_member_that_the_quorum_needs(operation: Operation) -> None:
    database = Database(ETCD, podManagementPolicy="Parallel")
    database.crash(database.pods[0])
    advice = printed(database, Fix("Look", proposals=(ProposedStep(operation, "Go ahead", DB, ("db-1",)),)))
    assert "Go ahead" not in advice.title and not shell_lines(advice.steps)


def test_every_rebuild_begins_with_a_copy_of_the_volume() -> None:
    database = Database(ETCD)
    database.crash(database.pods[0])
    title = printed(database, Fix("Look", proposals=(ProposedStep("rebuild", "Go ahead"),))).title
    assert title.index("snapshot or copy its volume") < title.index("Look. Go ahead")


def test_a_crashed_pod_may_be_restarted() -> None:
    database = Database(ETCD)
    database.crash(database.pods[0])
    advice = printed(database, Fix("Look", proposals=(ProposedStep("restart-pod", "Go ahead"),)))
    assert advice.title == "Look. Go ahead"
    assert shell_lines(advice.steps) == ("kubectl delete pod db-0 -n shop",)


@pytest.mark.parametrize(("replicas", "program"), [(1, "kubectl"), (3, "quorate")])
def test_a_replicated_group_is_restarted_by_a_guarded_rollout(replicas: int, program: str) -> None:
    for advice in (Fix("Look", (restart(DB),)), Fix("Look", proposals=(ProposedStep("restart", "Go ahead"),))):
        steps = printed(Database(ETCD, replicas), advice).steps
        assert shell_lines(steps) == (f"{program} rollout restart statefulset/db -n shop",)


@pytest.mark.parametrize(
    ("image", "words", "is_cache"),
    [("postgres:17", "could not resize shared memory", False), ("redis:7.2", "OOM command not allowed", True)],
)
def test_only_a_cache_is_warned_of_eviction_policies(image: str, words: str, is_cache: bool, tmp_path: Path) -> None:
    database = Database(runs(image), 1)
    database.logs["db-0", "main"] = f"{example(words)}\n" * 6
    assert ("eviction policy" in advice_of(database, tmp_path).risk) == is_cache


@pytest.mark.parametrize("is_last_copy", [False, True])
def test_the_sentence_of_a_refused_deletion_is_withheld_with_it(is_last_copy: bool) -> None:
    database = Database(ETCD, 1, podManagementPolicy="OrderedReady")
    database.crash(database.pods[0])
    if is_last_copy:
        database.claims["data-db-0"]["metadata"]["deletionTimestamp"] = EARLIER
    (workload,) = database.evidence().list("statefulsets.apps")
    advice = printed(database, Fix("Set it", (set_env(workload, "main", {"A": "b"}),)))
    assert advice.withheld == is_last_copy
    assert ("Then delete the blocking pod" in advice.title) != is_last_copy


def test_a_member_that_sees_its_peer_stop_is_no_client_to_restart(tmp_path: Path) -> None:
    database = Database(runs("rabbitmq:4.2.5"))
    database.logs["db-0", "main"] = "[info] <0.401.0> node 'rabbit@db-2.db' down: connection_closed\n" * 6
    assert database.first(tmp_path, "sts/db") is None


@pytest.mark.parametrize("is_degraded", [False, True])
def test_a_stale_client_gets_no_restart_command_while_another_member_fails(is_degraded: bool) -> None:
    database = Database(runs("shop/worker:1"))
    database.logs["db-0", "main"] = f"{example('nats: connection closed')}\n" * 6
    if is_degraded:
        database.pods[2]["status"] = {"phase": "Pending"}
    evidence = database.evidence()
    findings = diagnose(evidence, evidence.list("statefulsets.apps")[0]).findings
    (stale,) = [finding for finding in findings if finding.cause == "connection-stale"]
    assert any("rollout restart" in line for line in shell_lines(stale.advice.steps)) != is_degraded
