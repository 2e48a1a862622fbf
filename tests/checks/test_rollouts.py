"""The checks of update strategies: partitions, OnDelete, maxUnavailable and reverts."""

import json
from dataclasses import replace
from typing import Any

import pytest
from scenarios.cluster import ScenarioCluster
from tests.audit.auditing import audited, cluster, commands, detected, example, example_file, manifests

from quorate.kube import Obj, go_yaml
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.times import parse_time, time_text
from quorate.model.evidence import Evidence, collect

PARTITION, ON_DELETE, MAX_UNAVAILABLE, REVERT = (
    "partition-forgotten",
    "on-delete-drift",
    "max-unavailable-ignored",
    "revert-blocked",
)
SETS = "statefulsets.apps"
UPDATED = parse_time("2026-03-02T10:00:00Z")
"""When the canary of the examples was created."""
LATER = UPDATED + 48 * HOUR
OPERATOR = [{"apiVersion": "example.com/v1", "kind": "EtcdCluster", "name": "etcd", "uid": "x", "controller": True}]
RECORD = {
    "apiVersion": "v1",
    "kind": "ConfigMap",
    "metadata": {
        "name": "quorate-change-etcd",
        "namespace": "prod",
        "uid": "record",
        "labels": {"quorate.dev/change": "rollout"},
    },
}


def dumped(check: str) -> list[Obj]:
    """Return the set and its three pods, of which the last is updated."""
    return list(go_yaml.load(example_file(check, "found").read_text())["items"][:4])


def make_unready(pod: Obj) -> None:
    pod["status"]["conditions"][0]["status"] = "False"


@pytest.mark.parametrize("check", [PARTITION, ON_DELETE])
def test_old_pods_are_left_to_an_operator_and_to_a_rollout_of_ours(check: str) -> None:
    objects = dumped(check)
    assert detected(check, cluster(objects, LATER))
    assert not detected(check, cluster([*objects, RECORD], LATER))
    objects[0]["metadata"]["ownerReferences"] = OPERATOR
    assert not detected(check, cluster(objects, LATER))


@pytest.mark.parametrize("check", [PARTITION, ON_DELETE])
@pytest.mark.parametrize("unread", ["pods", "configmaps"])
def test_without_pods_or_the_record_of_a_rollout_it_cannot_tell(check: str, unread: str) -> None:
    evidence = Evidence(collect(dumped(check)), LATER, read=frozenset({SETS, "pods", "configmaps"} - {unread}))
    assert [u.proof.text for u in detected(check, replace(evidence, kind="dump"))] == [f"{unread}: not in the dump"]


@pytest.mark.parametrize("check", [PARTITION, ON_DELETE])
def test_no_member_is_restarted_while_another_is_not_ready(check: str) -> None:
    objects = dumped(check)
    make_unready(objects[3])
    (finding,) = detected(check, cluster(objects, LATER))
    assert commands(finding) == ("quorate diagnose statefulset/etcd -n prod",)


def test_a_partition_younger_than_a_day_is_a_canary() -> None:
    objects = dumped(PARTITION)
    assert not detected(PARTITION, cluster(objects, UPDATED + 23 * HOUR))
    fields = {"f:spec": {"f:updateStrategy": {"f:rollingUpdate": {"f:partition": {}}}}}
    objects[0]["metadata"]["managedFields"] = [
        {"manager": "kubectl-patch", "time": time_text(LATER - HOUR), "fieldsV1": fields}
    ]
    assert not detected(PARTITION, cluster(objects, LATER))


def test_a_partition_of_unknown_age_is_a_note() -> None:
    (finding,) = detected(PARTITION, cluster(dumped(PARTITION)[:3], LATER))
    assert finding.severity == "note"


def test_the_partition_counts_from_the_first_ordinal() -> None:
    objects = dumped(PARTITION)
    objects[0]["spec"] |= {"ordinals": {"start": 5}, "updateStrategy": {"rollingUpdate": {"partition": 1}}}
    for ordinal, pod in enumerate(objects[1:], 5):
        pod["metadata"]["name"] = f"etcd-{ordinal}"
    assert detected(PARTITION, cluster(objects, LATER))[0].message == "partition 1 keeps etcd-5 at an old revision"


@pytest.mark.parametrize("partition", [1, 3])
def test_a_partition_in_a_manifest_is_played(partition: int) -> None:
    (obj,) = example(PARTITION, "clean")
    obj["spec"]["updateStrategy"]["rollingUpdate"]["partition"] = partition
    (finding,) = audited(manifests([obj]), PARTITION).findings
    assert (finding.severity, finding.proof.before, finding.has_simulated_fix) == ("note", f"{partition} old", True)


def test_a_broken_pod_is_deleted_first_and_the_leader_last() -> None:
    def advice(kind: str) -> tuple[str, ...]:
        return commands(detected(ON_DELETE, replace(cluster(objects, LATER), kind=kind))[0])

    objects = dumped(ON_DELETE)
    objects[2]["metadata"]["labels"]["role"] = "leader"
    assert advice("cluster") == ("quorate rollout statefulset/etcd -n prod",)
    assert advice("dump") == ("kubectl delete pod etcd-0 -n prod",)
    make_unready(objects[2])
    assert advice("dump") == ("kubectl delete pod etcd-1 -n prod",)


@pytest.mark.parametrize(
    ("version", "value", "is_found"),
    [
        ("1.34.2", 3, True),
        ("1.35.0", 3, False),
        ("v1.35.3-gke.1", 3, False),
        ("1.35.4", 3, True),
        ("1.35", 3, True),
        ("1.38", 3, False),
        ("1.36", 1, False),
        ("1.36", "25%", False),
        ("1.36", "50%", True),
    ],
)
def test_which_versions_drop_max_unavailable(version: str, value: int | str, is_found: bool) -> None:
    (obj,) = example(MAX_UNAVAILABLE)
    obj["spec"]["updateStrategy"]["rollingUpdate"]["maxUnavailable"] = value
    assert bool(detected(MAX_UNAVAILABLE, manifests([obj], version))) == is_found


def test_in_a_cluster_what_was_applied_tells_that_max_unavailable_was_dropped() -> None:
    (obj,) = example(MAX_UNAVAILABLE)
    applied = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(obj)}
    obj["metadata"] |= {"namespace": "prod", "uid": "set", "annotations": applied}
    assert not detected(MAX_UNAVAILABLE, cluster([obj], version="1.36"))
    obj["spec"]["updateStrategy"] = {"rollingUpdate": {"partition": 0}}
    assert detected(MAX_UNAVAILABLE, cluster([obj]))[0].proof.kind == "observed"


@pytest.mark.parametrize(
    ("image", "spec"),
    [
        ("etcd:3.6", {"podManagementPolicy": "Parallel"}),
        ("etcd:3.6", {"updateStrategy": {"type": "OnDelete"}}),
        ("etcd:3.6", {"replicas": 1}),
        ("example/store:1", {}),
        ("postgres:17", {}),
    ],
)
def test_a_revert_that_may_be_blocked_is_not_worth_telling(image: str, spec: Obj) -> None:
    (obj,) = example(REVERT)
    obj["spec"] |= spec
    obj["spec"]["template"]["spec"]["containers"][0]["image"] = image
    assert not detected(REVERT, manifests([obj]))


def test_the_pod_that_blocks_a_revert_is_named_and_its_deletion_ends_that() -> None:
    live = ScenarioCluster(1)
    name = live.statefulset(container={"readinessProbe": {"tcpSocket": {"port": 80}}})
    good = live.get(SETS, name)["spec"]["template"]

    def found_after(minutes: int) -> list[Any]:
        live.run(minutes * MINUTE)
        return list(audited(cluster(live.objects(), live.world.now), REVERT).findings)

    live.annotate_template(SETS, name, fault="NeverReady")
    assert not found_after(6)  # deleted now, it would come back as bad
    live.edit(SETS, name, lambda obj: obj["spec"].update(template=good))
    (finding,) = found_after(1)
    _, _, _, pod, _, namespace = commands(finding)[0].split()
    live.client.delete("pods", namespace, pod)
    assert not found_after(1) and live.get(SETS, name)["status"]["readyReplicas"] == 3


def test_an_unready_pod_of_the_current_revision_blocks_no_revert() -> None:
    objects = dumped(PARTITION)
    objects[0]["spec"]["updateStrategy"] = {}
    make_unready(objects[1])
    assert not detected(REVERT, cluster(objects, LATER))


@pytest.mark.parametrize(("operation", "severities"), [("Apply", ["note"]), ("Update", [])])
def test_managed_fields_of_an_apply_tell_that_max_unavailable_was_dropped(
    operation: str, severities: list[str]
) -> None:
    (obj,) = example(MAX_UNAVAILABLE)
    fields = {"f:spec": {"f:updateStrategy": {"f:rollingUpdate": {"f:maxUnavailable": {}}}}}
    entry = {"manager": "helm", "operation": operation, "fieldsV1": fields}
    obj["metadata"] |= {"namespace": "prod", "uid": "set", "managedFields": [entry]}
    obj["spec"]["updateStrategy"] = {"rollingUpdate": {"partition": 0}}
    assert [f.severity for f in detected(MAX_UNAVAILABLE, cluster([obj]))] == severities


TOO_HIGH = "max-unavailable-too-high"


def test_max_unavailable_is_an_error_where_it_works_and_else_a_warning_about_the_upgrade() -> None:
    for version, expected in (("1.37", (TOO_HIGH, "error")), ("", (MAX_UNAVAILABLE, "warning"))):
        (finding,) = audited(manifests(example(TOO_HIGH), version), TOO_HIGH, MAX_UNAVAILABLE).findings
        assert (finding.check, finding.severity) == expected
        assert "stops writes" in finding.proof.text and ("Kubernetes 1.37" in finding.proof.text) == (not version)


def test_a_harmless_max_unavailable_is_not_reported_for_an_unknown_version() -> None:
    assert not audited(manifests(example(MAX_UNAVAILABLE)), MAX_UNAVAILABLE).findings
