"""The gate refuses to discard the data of a primary, of a member that is ahead, and the only copy."""

import pytest
from tests.diagnose.databases import ETCD, GALERA, PATRONI, STREAMING, Database
from tests.diagnose.small_cluster import EARLIER, NOW, runs

from quorate.kube.clock import DAY, MINUTE, Duration
from quorate.kube.times import parse_time, time_text
from quorate.model.fix import Delete, Manual, ObjectRef, scale
from quorate.model.gate import gate
from quorate.model.status.answers import Answer
from quorate.software.log_phrases import built_in
from quorate.software.queries import MemberState

DB = ObjectRef("StatefulSet", "shop", "db")
REDIS_CLUSTER = runs("redis:7.2", command=["redis-server", "--cluster-enabled", "yes"])
NOT_SAVED = "Failed opening the RDB file dump.rdb (in server root dir /data) for saving: Read-only file system\n"


def deletion(ordinal: int) -> Delete:
    return Delete(ObjectRef("PersistentVolumeClaim", "shop", f"data-db-{ordinal}"))


def pod(ordinal: int) -> ObjectRef:
    return ObjectRef("Pod", "shop", f"db-{ordinal}")


def test_the_volume_of_a_replica_may_go_but_not_that_of_the_primary() -> None:
    evidence = Database(PATRONI, primary=1).evidence()
    assert gate(evidence, [deletion(0)])
    for action in (
        deletion(1),
        Manual(ref=pod(1), wipes=True),
        Delete(ObjectRef("PersistentVolume", "", "pv-data-db-1")),
    ):
        decision = gate(evidence, [action])
        assert not decision and decision.reason == "db-1 is the primary" and decision.remediation


@pytest.mark.parametrize("replicas", [1, 3])
def test_servers_that_do_not_replicate_each_have_the_only_copy(replicas: int) -> None:
    database = Database(runs("postgres:17"), replicas)
    assert not gate(database.evidence(), [deletion(0)])
    database.objects.remove(database.pods[0])
    assert not gate(database.evidence(), [deletion(0)])
    database.claims["data-db-0"]["status"]["phase"] = "Pending"
    assert gate(database.evidence(), [deletion(0)])


def test_deletions_count_together() -> None:
    evidence = Database(ETCD).evidence()
    assert gate(evidence, [deletion(0)])
    assert not gate(evidence, [deletion(0), deletion(1)])


@pytest.mark.parametrize("line", [line for phrase in built_in() if phrase.ahead for line in phrase.examples])
def test_a_member_that_is_ahead_keeps_its_pod_and_its_volume(line: str) -> None:
    database = Database(GALERA)
    database.crash(database.pods[0], "Aborting")
    assert gate(database.evidence(), [deletion(0), Delete(pod(0))])
    database.crash(database.pods[0], f"{line}\nAborting")
    for action in (deletion(0), Delete(pod(0))):
        decision = gate(database.evidence(), [action])
        assert not decision and "db-0 is ahead" in decision.reason


@pytest.mark.parametrize(("position", "joined", "allowed"), [(90, False, True), (110, False, False), (110, True, True)])
def test_a_position_beyond_the_leader_counts_for_a_member_that_is_cut_off(
    position: int, joined: bool, allowed: bool
) -> None:
    leader = MemberState(role="primary", leads=True, writable=True, joined=True, position=100)
    replica = MemberState(role="replica", writable=False, joined=joined, position=position)
    answers = {("shop", "db-0"): [Answer(state=leader)], ("shop", "db-1"): [Answer(state=replica)]}
    assert gate(Database(PATRONI, 2).evidence(answers=answers), [deletion(1)]).allowed == allowed


def test_a_primary_on_a_newer_volume_is_no_source_unless_a_failover_explains_it() -> None:
    for spec, allowed in ((STREAMING, False), (PATRONI, True)):
        database = Database(spec, primary=0)
        assert gate(database.evidence(), [deletion(1)])
        database.claims["data-db-0"]["metadata"]["creationTimestamp"] = EARLIER
        assert gate(database.evidence(), [deletion(1)]).allowed == allowed


@pytest.mark.parametrize("spec", [ETCD, GALERA, runs("zookeeper:3.9")])
@pytest.mark.parametrize(
    ("ages", "allowed"),
    [
        pytest.param((90 * DAY, 20 * MINUTE, 20 * MINUTE), False, id="two volumes were lost"),
        pytest.param((15 * MINUTE, 5 * MINUTE, 5 * MINUTE), False, id="soon after the installation"),
        pytest.param((90 * DAY, 90 * DAY, 20 * MINUTE), True, id="one volume was lost"),
        pytest.param((90 * DAY, 30 * DAY, 30 * DAY), True, id="scaled up long ago"),
        pytest.param((DAY + 10 * MINUTE, DAY + 5 * MINUTE, DAY), True, id="started in turn"),
    ],
)
def test_a_majority_on_new_volumes_is_no_source(spec: dict, ages: tuple[Duration, ...], allowed: bool) -> None:
    database = Database(spec)
    database.crash(database.pods[0], "Aborting")
    for claim, age in zip(database.claims.values(), ages, strict=True):
        claim["metadata"]["creationTimestamp"] = time_text(parse_time(NOW) - age)
    decision = gate(database.evidence(), [deletion(0)])
    assert decision.allowed == allowed
    assert ("db-1 and db-2 may have started empty" in decision.reason) != allowed


def test_a_primary_without_space_is_not_failed_over() -> None:
    database = Database(PATRONI, primary=0)
    for member in database.pods[:2]:
        database.crash(member, "Detected low-disk space condition, avoid starting the instance")
    assert not gate(database.evidence(), [Delete(pod(0))])
    assert gate(database.evidence(), [Delete(pod(1))])


@pytest.mark.parametrize("policy", ["Delete", "Retain"])
def test_a_statefulset_does_not_take_its_volumes_with_it(policy: str) -> None:
    evidence = Database(ETCD, 1, persistentVolumeClaimRetentionPolicy={"whenDeleted": policy}).evidence()
    ref = ObjectRef("StatefulSet", "shop", "db")
    assert gate(evidence, [Delete(ref)]).allowed == (policy == "Retain")
    assert gate(evidence, [Delete(ref, orphan=True)])


def test_a_pod_stays_while_it_keeps_the_only_copy_from_being_deleted() -> None:
    database = Database(ETCD, 1)
    database.claims["data-db-0"]["metadata"]["deletionTimestamp"] = EARLIER
    assert not gate(database.evidence(), [Delete(pod(0))])
    (volume,) = [obj for obj in database.objects if obj["kind"] == "PersistentVolume"]
    volume["spec"]["persistentVolumeReclaimPolicy"] = "Retain"
    assert gate(database.evidence(), [Delete(pod(0))])


@pytest.mark.parametrize("source", ["emptyDir", "ephemeral"])
def test_the_last_member_without_a_lasting_volume_is_not_scaled_away(source: str) -> None:
    mounts = [{"name": "data", "mountPath": "/data"}]
    spec = runs("redis:7.2", pod={"volumes": [{"name": "data", source: {}}]}, volumeMounts=mounts)
    database = Database(spec, 1, volumes=())
    database.crash(database.pods[0])
    decision = gate(database.evidence(), [scale(DB, 0)])
    assert not decision and "a scale-down deletes it" in decision.reason
    assert "goes with the pod" in gate(database.evidence(), [Delete(pod(0))]).reason


def test_members_without_volumes_may_be_scaled_down_while_others_keep_the_data() -> None:
    database = Database(ETCD, 5, volumes=())
    database.crash(database.pods[4])
    assert gate(database.evidence(), [scale(DB, 4)])


@pytest.mark.parametrize("line", [NOT_SAVED, "Write error saving DB on disk: No space left on device\n"])
def test_a_running_server_that_cannot_save_keeps_its_pod(line: str) -> None:
    database = Database(runs("redis:7.2"), 1)
    database.logs["db-0", "main"] = line * 3
    for action in (Delete(pod(0)), scale(DB, 0)):
        decision = gate(database.evidence(), [action])
        assert not decision and "db-0 cannot save its data" in decision.reason
    database.crash(database.pods[0], line)
    assert gate(database.evidence(), [Delete(pod(0))])


def test_a_server_that_has_saved_again_may_be_restarted() -> None:
    database = Database(runs("redis:7.2"), 1)
    database.logs["db-0", "main"] = f"{NOT_SAVED}Background saving terminated with success\n"
    assert gate(database.evidence(), [Delete(pod(0))])


def test_a_replica_that_cannot_save_may_be_restarted_but_not_its_primary() -> None:
    database = Database(runs("redis:7.2", command=["redis-server", "--replicaof", "db-0.db", "6379"]), 2, primary=0)
    database.logs["db-0", "main"] = database.logs["db-1", "main"] = NOT_SAVED
    assert not gate(database.evidence(), [Delete(pod(0))])
    assert gate(database.evidence(), [Delete(pod(1))])


@pytest.mark.parametrize(
    ("spec", "replicas", "failing", "allowed"),
    [
        pytest.param(REDIS_CLUSTER, 3, [0], False, id="shards without replicas"),
        pytest.param(REDIS_CLUSTER, 6, [0], True, id="a shard with a replica"),
        pytest.param(REDIS_CLUSTER, 6, [0, 3], False, id="perhaps both members of a shard"),
        pytest.param(runs("prom/prometheus:v3.5.0"), 2, [0], False, id="independent replicas"),
        pytest.param(runs("prom/alertmanager:v0.28.1"), 2, [0], True, id="replicas that gossip"),
        pytest.param(ETCD, 2, [0], False, id="no quorum of two"),
        pytest.param(ETCD, 4, [0, 1], False, id="no quorum of four"),
        pytest.param(ETCD, 5, [0, 1], True, id="a quorum of five"),
        pytest.param(GALERA, 2, [0], True, id="a quorum that shrinks"),
    ],
)
def test_ready_peers_count_only_if_they_can_give_the_data_back(
    spec: dict, replicas: int, failing: list[int], allowed: bool
) -> None:
    database = Database(spec, replicas)
    for ordinal in failing:
        database.crash(database.pods[ordinal])
    assert gate(database.evidence(), [deletion(0)]).allowed == allowed
