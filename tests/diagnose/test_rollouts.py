"""What an update has changed, when a diagnosis advises to go back, and to which revision."""

from typing import Any

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster

from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.rollouts import latest_changes
from quorate.kube.clock import HOUR, MINUTE
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines

# When a diagnosis advises to go back to an earlier revision, and to which one.

STS = "statefulsets.apps"


@pytest.fixture
def cluster() -> ScenarioCluster:
    return ScenarioCluster(3)


def diagnosis_of(cluster: ScenarioCluster, name: str) -> Diagnosis:
    return diagnose(cluster.evidence(), cluster.get(STS, name))


def undo_commands(diagnosis: Diagnosis) -> set[str]:
    return {c for f in diagnosis.findings for c in shell_lines(f.advice.steps) if "rollout undo" in c}


def test_after_a_rollback_the_abandoned_revision_is_not_advised(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    good = cluster.get(STS, name)["spec"]["template"]
    cluster.set_image(STS, name, "registry.example.com/app:slow")
    cluster.run(10 * MINUTE)
    cluster.edit(STS, name, lambda o: o["spec"].update(template=good))
    cluster.run(10 * MINUTE)
    cluster.inject("pod-crashing", pod=f"{name}-1", namespace=NAMESPACE)
    cluster.run(10 * MINUTE)
    diagnosis = diagnosis_of(cluster, name)
    assert diagnosis.first is not None and diagnosis.first.cause == "crash-application"
    assert not undo_commands(diagnosis)
    assert not any(f.advice.remedies for f in diagnosis.findings), "--fix would refuse"


def test_the_last_healthy_revision_is_advised_not_the_one_before_the_newest(cluster: ScenarioCluster) -> None:
    """After a second bad update, `kubectl rollout undo` alone would go back to the first one."""
    name = cluster.statefulset()
    cluster.run(HOUR)
    for fault in ("ImagePullBackOff", "CrashLoopBackOff"):
        cluster.annotate_template(STS, name, fault=fault)
        cluster.run(5 * MINUTE)
        cluster.client.delete("pods", NAMESPACE, f"{name}-2")
        cluster.run(5 * MINUTE)
    diagnosis = diagnosis_of(cluster, name)
    assert undo_commands(diagnosis) == {f"kubectl rollout undo statefulset/{name} -n {NAMESPACE} --to-revision=1"}


def test_a_rollback_that_only_removes_a_field_has_its_time(cluster: ScenarioCluster) -> None:
    """The writer that removes the field owns none afterwards, so the managedFields of the StatefulSet do not have the time."""
    name = cluster.statefulset()
    cluster.run(3 * HOUR)
    patched = cluster.world.client(manager="kubectl-patch")
    for value, duration in (("NeverReady", 10 * MINUTE), (None, 5 * MINUTE)):
        template = {"metadata": {"annotations": {"sim.quorate.dev/fault": value}}}
        patched.patch(STS, NAMESPACE, name, {"spec": {"template": template}})
        patched = cluster.world.client(manager="kubectl-rollout")
        cluster.run(duration)
    diagnosis = diagnosis_of(cluster, name)
    assert diagnosis.first is not None and diagnosis.first.cause == "broken-rollback"
    assert diagnosis.first.grade == "confirmed" and not diagnosis.first.evidence_against
    assert diagnosis.onset is not None and 14 * MINUTE < diagnosis.at - diagnosis.onset < 16 * MINUTE
    assert not undo_commands(diagnosis)


def test_a_first_revision_that_was_never_healthy_is_not_advised(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset(annotations={"fault": "ImagePullBackOff"})
    cluster.annotate_template(STS, name, fault="CrashLoopBackOff")
    cluster.run(MINUTE)
    cluster.client.delete("pods", NAMESPACE, f"{name}-0")
    cluster.run(5 * MINUTE)
    diagnosis = diagnosis_of(cluster, name)
    assert diagnosis.first is not None and diagnosis.first.cause == "crash-application"
    assert not undo_commands(diagnosis)


def test_an_update_is_not_blamed_if_pods_that_it_did_not_touch_fail_too(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    cluster.run(HOUR)
    cluster.annotate_template(STS, name, fault="CrashLoopBackOff")
    cluster.run(5 * MINUTE)

    def update_rule() -> tuple[str, str]:
        book = diagnosis_of(cluster, name).playbook
        assert book is not None
        return next((r.result, r.message) for r in book.rules if r.rule.summary == "It began with an update")

    assert update_rule()[0] == "correlated"
    cluster.inject("pod-crashing", pod=f"{name}-0", namespace=NAMESPACE)
    cluster.run(5 * MINUTE)
    result, message = update_rule()
    assert result == "not correlated" and f"{name}-0 is not of the newest revision" in message
    crash = diagnosis_of(cluster, name).first
    assert crash is not None and not any("newest revision" in e.message for e in crash.evidence_for)


# What an update changed, told in words.

Obj = dict[str, Any]


def texts(old: Obj, new: Obj) -> list[str]:
    """Return what changed between two revisions of a container of a Deployment."""

    def template(container: Obj) -> Obj:
        return {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "web", **container}]}}

    meta = {"name": "web", "namespace": "shop", "uid": "d"}
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": {"template": template(new)}}
    owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "d", "controller": True}
    sets = [
        {
            "apiVersion": "apps/v1",
            "kind": "ReplicaSet",
            "spec": {"template": template(container)},
            "metadata": {
                "name": f"web-{i}",
                "namespace": "shop",
                "uid": f"r{i}",
                "labels": {"pod-template-hash": str(i)},
                "ownerReferences": [owner],
                "annotations": {"deployment.kubernetes.io/revision": str(i)},
            },
        }
        for i, container in enumerate((old, new), 1)
    ]
    return [c.text for c in latest_changes(Case(Evidence(collect([deployment, *sets]), 0), deployment))]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ({"env": [{"name": "A", "value": "1"}]}, {"env": [{"name": "A", "value": "1"}]}, []),
        (
            {"env": [{"name": "A", "value": "1"}]},
            {"env": [{"name": "A", "value": "2"}]},
            ["changed variable A from 1 to 2"],
        ),
        ({"volumeMounts": [{"name": "t", "mountPath": "/tmp"}]}, {}, ["removed the mount at /tmp (volume t)"]),
        ({}, {"resources": {"limits": {"cpu": "1"}}}, ["added resources.limits.cpu (1)"]),
        (
            {"env": [{"name": "PASSWD", "value": "x"}]},
            {"env": [{"name": "PASSWD", "value": "y"}]},
            ["changed variable PASSWD"],
        ),
    ],
)
def test_changes(old: Obj, new: Obj, expected: list[str]) -> None:
    assert texts(old, new) == expected


def test_another_order_of_keys_is_no_change() -> None:
    old, new = {"name": "http", "containerPort": 80}, {"containerPort": 80, "name": "http"}
    assert texts({"ports": [old]}, {"ports": [new]}) == []


@pytest.mark.parametrize(("image", "is_advised"), [("mongo:7.0.2", False), ("mongo:6.0.9", True)])
def test_no_rollback_of_data_that_a_new_version_has_opened(
    cluster: ScenarioCluster, image: str, is_advised: bool
) -> None:
    name = cluster.statefulset(container={"image": "mongo:6.0.1"})
    cluster.run(HOUR)
    cluster.set_image(STS, name, image)
    cluster.annotate_template(STS, name, fault="NeverReady")
    cluster.run(15 * MINUTE)
    diagnosis = diagnosis_of(cluster, name)
    assert diagnosis.first is not None and bool(undo_commands(diagnosis)) == is_advised
    assert (
        bool(diagnosis.first.advice.remedies) == is_advised == ("do not roll back" not in diagnosis.first.advice.risk)
    )
