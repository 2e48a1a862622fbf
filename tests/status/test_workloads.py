"""The verdict of a workload."""

from dataclasses import replace

import pytest
from tests.recorded_members import load, replay
from tests.status.reports import DUMP, evidence_of, report_of, running

from quorate.model.command import RequestOptions, naming_cluster
from quorate.model.evidence import UnreadResource
from quorate.model.measurements import VolumeStats
from quorate.model.status.answers import Answer
from quorate.software.queries import MemberState
from quorate.status.report import StatusReport
from quorate.status.screen import status_formats

CACHE = {"image": "memcached:1", "data": False}


@pytest.mark.parametrize(
    ("options", "verdict", "exit_code"),
    [
        (CACHE, "ready", 0),
        ({**CACHE, "ready": 1}, "degraded", 1),
        ({**CACHE, "ready": 0}, "down", 1),
        ({"image": "example.org/store", "data": False}, "ready", 0),
        ({"image": "example.org/store"}, "ready, members not asked", 2),
        ({"image": "etcd:3"}, "ready, members not asked", 2),
        ({"image": "etcd:3", "ready": 2}, "degraded", 1),
        ({"image": "etcd:3", "ready": 1}, "down", 1),
        ({"image": "etcd:3", "replicas": 0}, "stopped", 0),
    ],
)
def test_without_answers_readiness_can_show_a_problem_but_not_health(options, verdict, exit_code):
    report = report_of(evidence_of(running("db", **options)))
    assert (report.workloads[0].verdict, report.exit_code) == (verdict, exit_code)
    assert report.unknowns or exit_code != 2
    assert status_formats(report).render("text").startswith(f"In the dump: statefulset/db in prod: {verdict}\n")


def answers(*leaders: int) -> dict:
    states = (MemberState("member", leads=n in leaders, writable=True, joined=True) for n in range(3))
    return {("prod", f"db-{n}"): [Answer(state=state)] for n, state in enumerate(states)}


@pytest.mark.parametrize(
    ("leaders", "ready", "verdict"), [((0,), 3, "healthy"), ((0, 1), 3, "split brain"), ((0,), 0, "degraded")]
)
def test_the_members_count_before_readiness(leaders, ready, verdict):
    (found,) = report_of(evidence_of(running("db", "etcd:3", ready=ready), answers=answers(*leaders))).workloads
    assert found.verdict == verdict


def test_a_volume_is_full_by_its_bytes_or_its_inodes():
    stats = [VolumeStats(95, 5, 100), VolumeStats(1, 99, 100, inode_share=1), VolumeStats(80, 20, 100)]
    usage = {("prod", f"data-db-{n}"): one for n, one in enumerate(stats)}
    (found,) = report_of(evidence_of(running("db", "etcd:3"), answers=answers(0), volume_stats=usage)).workloads
    assert [issue.text for issue in found.issues] == [
        "volume almost full (db-0, db-1): PVC data-db-0 is 95% full, PVC data-db-1 is 100% full"
    ]


def test_a_group_whose_members_all_hang_is_down_although_they_are_ready():
    hanging = {key: [Answer("timeout")] for key in answers()}
    assert report_of(evidence_of(running("db", "etcd:3"), answers=hanging)).workloads[0].verdict == "down"


def test_servers_that_each_lead_are_not_healthy_while_their_config_maps_cannot_be_read():
    objects = running("db", "redis:7")
    objects[0]["spec"]["template"]["spec"]["volumes"] = [{"name": "settings", "configMap": {"name": "db"}}]
    assert report_of(evidence_of(objects, answers=answers(0, 1, 2))).exit_code == 0
    unread = (UnreadResource("configmaps", "prod", "forbidden"),)
    report = report_of(evidence_of(objects, answers=answers(0, 1, 2), unread=unread))
    assert (report.exit_code, [*report.unknowns.values()]) == (2, [["db"]])


def test_a_ready_pod_beyond_the_replicas_may_be_a_second_leader():
    objects = running("db", "etcd:3", 4)
    objects[0]["spec"]["replicas"] = 3
    report = report_of(evidence_of(objects, answers=answers(0)))
    assert (report.exit_code, next(iter(report.unknowns)).reason[-17:]) == (2, "not queried: db-3")


def test_a_group_whose_monitors_are_scaled_to_zero_cannot_lose_a_member():
    recording = load("valkey-watched/healthy")
    recording["replicas"]["sentinel"] = 0
    recording["pods"] = {name: pod for name, pod in recording["pods"].items() if name.startswith("valkey")}
    found = report_of(replay(recording)[0]).workloads[0]
    assert (found.can_lose, found.issues[0].text) == (0, "no automatic failover: statefulset/sentinel has 0 replicas")


@pytest.mark.parametrize(("capacity", "shown"), [(1 << 30, "50% of 1Gi"), (200 << 30, "50% (shared)")])
def test_the_use_of_a_node_s_disk_is_not_shown_as_that_of_the_pvc(capacity, shown):
    metadata, spec = {"name": "data-db-0", "namespace": "prod"}, {"resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec}
    usage = {("prod", "data-db-0"): VolumeStats(capacity / 2, capacity / 2, capacity)}
    report = report_of(evidence_of([*running("db", "etcd:3"), claim], volume_stats=usage))
    assert shown in status_formats(report).render("text")


@pytest.mark.parametrize("format", ["text", "json"])
def test_an_administrator_grants_the_queries_without_impersonation(format):
    refused = {key: [Answer("forbidden", detail='User "bob" cannot create resource')] for key in answers()}
    reading = report_of(evidence_of(running("db", "etcd:3"), answers=refused)).reading
    given = replace(DUMP, context="east", request_options=RequestOptions("bob", ("team",)))
    with naming_cluster(given.named_cluster):
        text = status_formats(StatusReport(given, reading)).render(format)
    assert "administrator" in text and "kubectl --context east create role " in text
    assert "--user=bob" in text and "--as" not in text
