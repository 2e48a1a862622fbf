"""The indicators, from objects and from series."""

import json
import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from tests.e2e import troubles
from tests.programs import program

from quorate.alerts.indicators import (
    METHODS,
    QueryError,
    Series,
    Value,
    measure_objects,
    measure_series,
    measurements_data,
    number_text,
)
from quorate.cli.main import app
from quorate.inputs.cluster import read_cluster
from quorate.kube.claims import VOLUME_ATTACHMENTS
from quorate.model.evidence import UnreadResource
from quorate.model.fix import ObjectRef
from quorate.model.measurements import VolumeStats
from quorate.monitoring.indicators import INDICATORS
from quorate.monitoring.promql import selectors
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.restore_tests import HISTORY, NEWEST
from quorate.monitoring.rule_engine import EngineResult, EngineTask
from quorate.monitoring.slo.rules import all_groups
from quorate.sources.cluster.connect import connect
from quorate.testing.cluster import Cluster

# `quorate alerts indicators` on a simulated cluster: the values are what happened there.


def stateful_set(cluster: Cluster, namespace: str, storage_class: str, replicas: int, **annotations: str) -> None:
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    claim = {
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": storage_class,
        "resources": {"requests": {"storage": "1Gi"}},
    }
    templates = [{"metadata": {"name": "data", "annotations": troubles.sim(**annotations)}, "spec": claim}]
    troubles.stateful(cluster, namespace, troubles.template(), replicas=replicas, volumeClaimTemplates=templates)


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    """Half an hour old. `good` has a backup and a drill; `slow` had a rollout that was reverted; two sets never started."""
    with Cluster(nodes=2) as made:
        disks = {"provisioner": "disk.csi.sim.quorate.dev", "volumeBindingMode": "WaitForFirstConsumer"}
        made.apply({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "disks"}, **disks})
        stateful_set(made, "good", "standard", 1)
        stateful_set(made, "slow", "disks", 2, attach_after="42s")
        stateful_set(made, "broken", "disks", 1, fault="AttachFailed")
        stateful_set(made, "waiting", "missing", 1)
        for image in ("app:2", "app:3", "app:2"):
            made.advance("7m")
            troubles.reimaged(troubles.STS, image)(made, "slow")
        source = {"source": {"persistentVolumeClaimName": "data-db-0"}}
        snapshot = {"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": {"name": "s"}}
        drill = {f"{NEWEST}db": json.dumps({"verdict": "restorable", "readySeconds": 70, "verifiedSeconds": 80})}
        history = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": HISTORY, "annotations": drill}}
        made.apply([{**snapshot, "spec": source}, history], "good")
        made.advance("9m")
        made.world.client().delete("persistentvolumeclaims", "slow", "data-db-1")
        yield made


def run(cluster: Cluster, *words: str) -> Any:
    return CliRunner().invoke(
        app, ["alerts", "indicators", "--kubeconfig", str(cluster.kubeconfig), *words], env={"COLUMNS": None}
    )


def test_every_indicator_is_measured_or_says_by_what(cluster: Cluster) -> None:
    done = run(cluster, "-A", "-o", "json")
    rows = json.loads(done.stdout)["indicators"]
    assert done.exit_code == 1 and [row["id"] for row in rows] == list(BY_ID)
    assert all(row["values"] or (row["gaps"] and row["needs"]) for row in rows)
    found = {row["id"]: {value["subject"]: value["value"] for value in row["values"]} for row in rows if row["values"]}

    def since(minutes: int) -> Any:
        return pytest.approx(minutes * 60 + 140, abs=150)  # the world's clock runs on while the test does

    # Simulated kubelets have no file systems, and this software has no queries.
    assert found.keys() == METHODS.keys() - {"disk-usage", "replication-lag"}
    assert found["availability"] == {
        "statefulset/db in broken": 0,
        "statefulset/db in waiting": 0,
        "statefulset/db in good": 1,
        "statefulset/db in slow": 1,
    }
    assert found["attach-success"] == {"statefulset/db in broken": 0, "statefulset/db in slow": 1}
    assert found["backup-age"] == {
        "statefulset/db in broken": None,
        "statefulset/db in slow": None,
        "statefulset/db in waiting": None,
        "statefulset/db in good": since(9),
    }
    assert found["rollout-success"] == {"statefulset/db in slow": pytest.approx(2 / 3)}
    assert found["pvc-deletions"] == {
        f"namespace/{name}": int(name == "slow") for name in ("slow", "broken", "good", "waiting")
    }
    slow = {f"statefulset/db in slow (data-db-{ordinal})": pytest.approx(42, abs=1) for ordinal in (0, 1)}
    assert found["attach-latency"] == {"statefulset/db in broken (data-db-0)": since(30), **slow}
    assert next(iter(found["pending-time"].items())) == ("statefulset/db in waiting (db-0)", since(30))
    assert found["restore-time"] == {"statefulset/db in good": 80}


def test_a_good_namespace_passes(cluster: Cluster) -> None:
    done = run(cluster, "-n", "good")
    assert done.exit_code == 0, done.output
    assert re.findall(r"^([a-z-]+)  ", done.stdout, re.M) == list(BY_ID)
    assert re.search(r"^restore-time +< 1h +80s +met\n.*: statefulset/db in good 80s$", done.stdout, re.M)
    assert done.stdout.endswith("namespace good: 5 met, 4 no data, 6 unknown.\n")


def test_the_members_are_asked_for_their_lag() -> None:
    with Cluster(tls=False) as served:
        served.apply(Path(__file__).parents[2] / "examples" / "etcd.yaml")
        served.wait_for("statefulset/etcd", "rollout", within="10m")
        queried, unasked = (json.loads(run(served, "-o", "json", *more).stdout) for more in ((), ("--no-exec",)))
    assert [value["value"] for value in queried["indicators"][2]["values"]] == [0, 0]
    assert (unasked["indicators"][2]["result"], unasked["indicators"][2]["gaps"][0]) == (
        "unknown",
        "etcd-0 was not queried",
    )


def test_a_name_selects_a_workload(cluster: Cluster) -> None:
    assert run(cluster, "sts/db", "-n", "good").exit_code == 0
    assert "found: statefulset/db" in str(run(cluster, "sts/other", "-n", "good").exception)


def test_manifests_are_measured_in_a_simulated_cluster() -> None:
    examples = Path(__file__).parents[2] / "examples"
    words = [
        "alerts",
        "indicators",
        str(examples / "etcd.yaml"),
        str(examples / "zookeeper.yaml"),
        "sts/etcd",
        "-o",
        "json",
    ]
    found = json.loads(CliRunner().invoke(app, words, catch_exceptions=False).stdout)
    assert [value["object"]["name"] for value in found["indicators"][0]["values"]] == ["etcd"] and found["warnings"]


def test_what_was_not_read_is_a_gap(cluster: Cluster) -> None:
    given = read_cluster(connect(cluster.kubeconfig, None), "slow")
    given = replace(given, volume_stats={("slow", "data-db-0"): VolumeStats(10, 90, 100, 0.9)}, unread_stats={})
    found = {
        m.indicator.id: m
        for m in measure_objects(replace(given, unread=[UnreadResource(VOLUME_ATTACHMENTS, "", "forbidden")]))
    }
    assert (found["attach-success"].result, found["attach-success"].gaps) == (
        "unknown",
        (f"{VOLUME_ATTACHMENTS}: forbidden",),
    )
    assert found["disk-usage"].missed == (
        Value("statefulset/db in slow (data-db-0)", 0.9, ObjectRef("StatefulSet", "slow", "db")),
    )
    assert found["disk-usage"].gaps == ("a kubelet reports no usage for a PVC",)


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("--query", "replication-lag=lag"), "needs --prometheus URL"),
        (("--prometheus", "http://127.0.0.1:1", "--query", "lag=lag"), "no such indicator: lag (availability, "),
        (("--prometheus", "http://127.0.0.1:1"), "no response"),
        (("--prometheus", "http://me:secret@127.0.0.1:1"), "not in the URL"),
        (("--prometheus", "http://127.0.0.1:1", "--context", "a"), "replaces the input"),
    ],
)
def test_bad_input_is_one_line(words: tuple[str, ...], message: str) -> None:
    error = str(CliRunner().invoke(app, ["alerts", "indicators", *words]).exception)
    assert message in error and "secret" not in error and "\n" not in error


# Prometheus' engine evaluates each expression on series with a trap, and an absent metric never becomes a number.

BY_ID = {indicator.id: indicator for indicator in INDICATORS}
MINUTE, HOUR, DAY = 60, 3600, 86400
DB, CLAIM = {"namespace": "ns", "statefulset": "db"}, {"namespace": "ns", "persistentvolumeclaim": "data-db-0"}
POD = {"namespace": "ns", "pod": "db-0"}
MANAGER = {"job": "kube-controller-manager", "instance": "m"}
ATTACH = {**MANAGER, "operation_name": "volume_attach", "volume_plugin": "csi"}
InputSeries = dict[str, Any]
"""A series -> its values in promtool's notation, or a number for a constant."""


def series(metric: str, values: Any, *labels: dict[str, str], **more: str) -> InputSeries:
    inside = ",".join(f'{name}="{value}"' for some in (*labels, more) for name, value in some.items())
    return {f"{metric}{{{inside}}}": values}


def twice(metric: str, values: Any, *labels: dict[str, str], **more: str) -> InputSeries:
    """As two kube-state-metrics export it."""
    return series(metric, values, *labels, **more, instance="a") | series(metric, values, *labels, **more, instance="b")


def owned(ordinal: int = 0, uid: str = "1", values: Any = 1) -> InputSeries:
    return twice(
        "kube_pod_owner",
        values,
        namespace="ns",
        pod=f"db-{ordinal}",
        uid=uid,
        owner_kind="StatefulSet",
        owner_name="db",
    )


def members(wanted: str, ready: str) -> InputSeries:
    job = "kube-state-metrics"
    return twice("kube_statefulset_replicas", wanted, DB, job=job) | twice(
        "kube_statefulset_status_replicas_ready", ready, DB, job=job
    )


def buckets(metric: str, counts: dict[str, int], *labels: dict[str, str]) -> InputSeries:
    return {
        k: v for le, n in counts.items() for k, v in series(f"{metric}_bucket", f"0+{n}x99", *labels, le=le).items()
    }


def elections(values: str) -> InputSeries:
    counted = (series("etcd_server_leader_changes_seen_total", values, namespace="ns", pod=f"db-{i}") for i in range(3))
    return {k: v for one in counted for k, v in one.items()} | owned(1) | owned(2)


def attempts(status: str, values: str) -> InputSeries:
    return series("storage_operation_duration_seconds_count", values, ATTACH, status=status) | series("up", 1, MANAGER)


def requests(code: str, values: str) -> InputSeries:
    return series("rest_client_requests_total", values, MANAGER, code=code) | series("up", 1, MANAGER)


def rollouts(**results: str) -> InputSeries:
    return {
        k: v for result, n in results.items() for k, v in series("quorate_rollout_total", n, DB, result=result).items()
    }


def disk(**values: int) -> InputSeries:
    return {k: v for name, n in values.items() for k, v in series(f"kubelet_volume_stats_{name}", n, CLAIM).items()}


MOUNTED = owned() | twice(
    "kube_pod_spec_volumes_persistentvolumeclaims_info", 1, POD, persistentvolumeclaim="data-db-0"
)
SNAPSHOTTED = (
    MOUNTED | twice("kube_persistentvolumeclaim_info", 1, CLAIM) | twice("quorate_world_time_seconds", 9 * DAY)
)
GROUP = {"namespace": "ns", "statefulset": "db", "workload": "db"}
OF_CLAIM, OF_POD = "statefulset/db in ns (data-db-0)", "statefulset/db in ns (db-0)"

# (indicator, trap, seconds between two scrapes, scrapes, series, subject -> value)
CASES: list[tuple[str, str, int, int, InputSeries, dict[str, float]]] = [
    (
        "availability",
        "a slow first start is no outage; 3 of 30 minutes later are",
        MINUTE,
        45,
        members("3+0x44", "0+0x9 3+0x19 1+0x2 3+0x11"),
        {"statefulset/db in ns": 0.9},
    ),
    ("availability", "a set that wants no members is not down", MINUTE, 20, members("0+0x19", "0+0x19"), {}),
    (
        "attach-success",
        "a status that is born with its only failure",
        HOUR,
        31,
        attempts("success", "0+0x20 9+0x9") | attempts("fail-unknown", "_x25 1+0x5"),
        {"volume_plugin=csi": 0.9},
    ),
    (
        "attach-success",
        "no failure ever, so no series of them",
        HOUR,
        31,
        attempts("success", "0+1x30"),
        {"volume_plugin=csi": 1},
    ),
    ("attach-success", "no attempt is not 0 %", HOUR, 31, attempts("success", "5+0x30"), {}),
    (
        "commit-latency",
        "one slow member among fast ones, and an idle one",
        MINUTE,
        10,
        owned()
        | buckets("etcd_disk_wal_fsync_duration_seconds", {"0.1": 0, "0.2": 100, "+Inf": 100}, POD)
        | buckets("etcd_disk_wal_fsync_duration_seconds", {"0.01": 9000, "+Inf": 9000}, {**POD, "pod": "x"})
        | buckets("etcd_disk_wal_fsync_duration_seconds", {"0.01": 0, "+Inf": 0}, {**POD, "pod": "idle"}),
        {OF_POD: 0.199, "pod/x in ns": 0.0099},
    ),
    (
        "backup-age",
        "a schedule that never succeeded has no time",
        HOUR,
        3,
        series("velero_backup_last_successful_timestamp", HOUR, schedule="good")
        | series("velero_backup_failure_total", 1, schedule="good")
        | series("velero_backup_failure_total", 2, schedule="bad"),
        {"schedule=bad": math.inf, "schedule=good": HOUR},
    ),
    (
        "backup-age",
        "a failed VolumeSnapshot does not make the backup younger",
        HOUR,
        1,
        SNAPSHOTTED
        | twice("quorate_volumesnapshot_ready", 0, CLAIM)
        | twice("quorate_claim_last_volumesnapshot_time_seconds", 7 * DAY, CLAIM),
        {OF_CLAIM: 2 * DAY},
    ),
    (
        "backup-age",
        "only failed ones",
        HOUR,
        1,
        SNAPSHOTTED | twice("quorate_volumesnapshot_ready", 0, CLAIM),
        {OF_CLAIM: math.inf},
    ),
    (
        "rollout-success",
        "the first revert counts, across a restart of the exporter",
        DAY,
        6,
        rollouts(completed="0 1 2 0 1 1", reverted="0 0 1 0 0 0", superseded="0 5 5 0 0 0"),
        {"statefulset/db in ns": 0.75},
    ),
    ("rollout-success", "no rollout is not 0 %", DAY, 6, rollouts(completed="0+0x5", reverted="0+0x5"), {}),
    (
        "pvc-deletions",
        "two exporters see one deletion; series that vanish are none, nor are the claims of drills",
        DAY,
        31,
        twice("quorate_claims_deleted_total", "0+0x9 _x3 0 1+0x16", namespace="ns")
        | series("quorate_claims_deleted_total", "0+1x30", namespace="restore-drill-db-1"),
        {"namespace/ns": 1},
    ),
    (
        "storage-iops",
        "reads and writes",
        MINUTE,
        10,
        series("node_disk_reads_completed_total", "0+60x9", instance="n", device="sda")
        | series("node_disk_writes_completed_total", "0+120x9", instance="n", device="sda"),
        {"device=sda, instance=n": 3},
    ),
    (
        "attach-latency",
        "failed attempts end quickly, and must not improve it",
        MINUTE,
        10,
        buckets("storage_operation_duration_seconds", {"25": 0, "45": 1, "+Inf": 1}, ATTACH, {"status": "success"})
        | buckets(
            "storage_operation_duration_seconds", {"25": 99, "45": 99, "+Inf": 99}, ATTACH, {"status": "fail-unknown"}
        )
        | MOUNTED
        | twice("quorate_volume_attach_seconds", 7, CLAIM),
        {"volume_plugin=csi": 44, OF_CLAIM: 7},
    ),
    (
        "leader-elections",
        "three members count the same two elections",
        DAY,
        8,
        elections("1 1 2 2 3 3 3 3") | owned(),
        {"statefulset/db in ns": 2},
    ),
    (
        "leader-elections",
        "the first leader after a restart is no election",
        DAY,
        8,
        elections("4 4 4 1 1 1 1 1") | owned(),
        {"statefulset/db in ns": 0},
    ),
    (
        "leader-elections",
        "nor is that of a replaced pod",
        DAY,
        8,
        elections("1 1 1 2 2 2 2 2") | owned(0, "old", "1 1 1 stale") | owned(0, "new", "_x3 1+0x4"),
        {"statefulset/db in ns": 0},
    ),
    (
        "leader-elections",
        "other software, without the planned switchovers",
        DAY,
        8,
        twice("quorate_group_leader_changes_total", "0 0 1 1 2 2 2 2", GROUP, planned="false")
        | twice("quorate_group_leader_changes_total", "0+1x7", GROUP, planned="true"),
        {"statefulset/db in ns": 2},
    ),
    (
        "leader-elections",
        "etcd's own count is finer, and a group is listed once",
        DAY,
        8,
        elections("1 1 2 2 3 3 3 3") | owned() | twice("quorate_group_leader_changes_total", 0, GROUP, planned="false"),
        {"statefulset/db in ns": 2},
    ),
    (
        "replication-lag",
        "the leader has no series",
        MINUTE,
        2,
        twice("quorate_member_lag_seconds", 30, GROUP, pod="db-0"),
        {OF_POD: 30},
    ),
    ("leader-elections", "sets without etcd have no value", DAY, 8, owned(), {}),
    (
        "pending-time",
        "a pod that still waits",
        MINUTE,
        11,
        owned()
        | twice("kube_pod_created", 60, POD, uid="1")
        | twice("kube_pod_status_scheduled", 1, POD, uid="1", condition="false")
        | owned(1)
        | twice("kube_pod_created", 60, {**POD, "pod": "db-1"}, uid="1")
        | twice("kube_pod_status_scheduled_time", 65, {**POD, "pod": "db-1"}, uid="1"),
        {OF_POD: 540, "statefulset/db in ns (db-1)": 5},
    ),
    (
        "controller-errors",
        "no response counts, also the first time; a conflict does not",
        DAY,
        10,
        requests("200", "0+99x9") | requests("409", "0+9x9") | requests("<error>", "_x6 1+0x3"),
        {"the cluster": 1},
    ),
    ("controller-errors", "requests, and no error", DAY, 10, requests("200", "0+99x9"), {"the cluster": 0}),
    (
        "disk-usage",
        "few bytes, many inodes",
        MINUTE,
        1,
        MOUNTED | disk(available_bytes=90, capacity_bytes=100, inodes_used=85, inodes=100),
        {OF_CLAIM: 0.85},
    ),
    (
        "disk-usage",
        "no limit of inodes, and no set",
        MINUTE,
        1,
        disk(available_bytes=25, capacity_bytes=100, inodes_used=9, inodes=0),
        {"persistentvolumeclaim/data-db-0 in ns": 0.75},
    ),
    (
        "restore-time",
        "verified counts, not ready",
        MINUTE,
        1,
        twice("quorate_restore_drill_seconds", 60, DB, until="ready")
        | twice("quorate_restore_drill_seconds", 90, DB, until="verified")
        | twice("quorate_restore_drill_verdict", 0, DB, verdict="failed"),
        {"statefulset/db in ns": 90},
    ),
    (
        "restore-time",
        "a member that was ready quickly, with wrong data",
        MINUTE,
        1,
        twice("quorate_restore_drill_seconds", 60, DB, until="ready")
        | twice("quorate_restore_drill_verdict", 1, DB, verdict="failed"),
        {"statefulset/db in ns": math.inf},
    ),
    (
        "burn-rate",
        "three minutes of an hour without a majority",
        MINUTE,
        80,
        members("3+0x79", "3+0x59 1+0x2 3+0x16"),
        {"statefulset/db in ns": 50},
    ),
]


@pytest.fixture(scope="module")
def results() -> list[EngineResult]:
    """One for each case, and a last one of all expressions without any series."""
    if program("promtool") is None:
        pytest.skip("no promtool here")
    recorded = {"quorate:members_wanted:min15m", "quorate:without_quorum:bool", "quorate:slo_burn:rate_1h"}
    recorded |= {"quorate:slo_error:ratio_1h"}
    rules = [
        rule
        for group in all_groups((), interval=MINUTE * 10**6)
        for rule in group["rules"]
        if rule.get("record") in recorded
    ]
    tasks = [
        EngineTask(
            ({"name": "g", "rules": rules},) if id in ("availability", "burn-rate") else (),
            {name: values if isinstance(values, str) else f"{values}+0x{scrapes}" for name, values in given.items()},
            scrapes,
            interval,
            (BY_ID[id].expr,),
        )
        for id, _, interval, scrapes, given, _ in CASES
    ]
    return Promtool()([*tasks, EngineTask((), {}, 1, MINUTE, tuple(i.expr for i in INDICATORS if i.expr))])


@pytest.mark.parametrize("number", range(len(CASES)), ids=[f"{case[0]}: {case[1]}" for case in CASES])
def test_an_expression_avoids_its_trap(results: list[EngineResult], number: int) -> None:
    id, *_, expected = CASES[number]
    (answer,) = results[number].answers
    assert not isinstance(answer, str), answer
    found = measure_series(lambda expr: answer if expr == BY_ID[id].expr else [], "", {})
    (values,) = [measurement.values for measurement in found if measurement.indicator.id == id]
    assert {value.subject: value.number for value in values} == pytest.approx(expected, rel=0.02)
    assert [value.subject for value in values] == list(expected), "the worst first"


def test_all_fifteen_are_there_and_each_expression_has_a_case() -> None:
    assert len(BY_ID) == 15
    assert {case[0] for case in CASES if case[-1]} == {i.id for i in INDICATORS if i.expr}
    for indicator in INDICATORS:
        assert {selectors(need)[0].metric for need in indicator.needs} <= {s.metric for s in selectors(indicator.expr)}


def test_an_absent_metric_is_missing_and_never_0(results: list[EngineResult]) -> None:
    assert not any(results[-1].answers)
    for measurement in measure_series(lambda _: [], "", {"replication-lag": "max(pg_lag)"}):
        needs = ", ".join(measurement.indicator.needs) or "pg_lag"
        assert (measurement.result, measurement.gaps) == ("unknown", (f"missing: {needs}",))


def test_a_namespace_keeps_what_concerns_the_whole_cluster() -> None:
    answer: list[Series] = [
        ({"namespace": "a"}, 9),
        ({"namespace": "b", "cluster": "eu"}, math.inf),
        ({}, 0),
        ({}, math.nan),
    ]
    data = measurements_data(measure_series(lambda _: answer, "b", {}), "")["indicators"][4]
    assert json.loads(json.dumps(data, allow_nan=False))["values"] == [
        {"subject": "eu: namespace/b", "object": None, "value": None, "met": False},
        {"subject": "the cluster", "object": None, "value": 0, "met": True},
    ]


def test_one_slow_expression_does_not_stop_the_others() -> None:
    def query(expr: str) -> Sequence[Series]:
        if "30d" in expr:
            raise QueryError("timed out")
        return [({}, 1)]

    first, second, *_ = measure_series(query, "", {})
    assert (first.gaps, second.result) == (("timed out",), "met")
    with pytest.raises(QueryError, match="--query replication-lag: timed out"):
        measure_series(query, "", {"replication-lag": "max_over_time(lag[30d])"})


def test_a_near_miss_is_not_rounded_to_the_target() -> None:
    assert [number_text(n, "ratio") for n in (0.998999, 0.999, 0.57)] == ["99.89%", "99.9%", "57%"]
