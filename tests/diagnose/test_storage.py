"""Advice that gives a claim another class never leads to an empty volume where data was meant."""

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.targets import parse_target
from scenarios.workloads import claim, mounts

from quorate.diagnose.engine import diagnose
from quorate.diagnose.target import resolve
from quorate.kube.clock import MINUTE
from quorate.model.evidence import Evidence, UnreadResource
from quorate.model.fix import Fix
from quorate.model.kubectl import shell_lines

CLASS_NAMES = ["", "fast-ssd"]
SNAPSHOT = {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "nightly"}


def _advice(cluster: ScenarioCluster, *unread: UnreadResource) -> Fix:
    cluster.run(2 * MINUTE)
    evidence = Evidence(cluster.world.store.objects, cluster.world.now, unread=unread)
    target = parse_target(["statefulset/db"], NAMESPACE)
    assert target is not None
    first = diagnose(evidence, resolve(evidence, target)[0]).findings[0]
    assert first.cause.startswith("storage-class-")
    return first.advice


@pytest.mark.parametrize("class_name", CLASS_NAMES)
def test_it_says_that_the_set_is_created_again(class_name: str) -> None:
    cluster = ScenarioCluster(2)
    cluster.statefulset(claim={"storageClassName": class_name})
    advice = _advice(cluster)
    assert any("--cascade=orphan" in command for command in shell_lines(advice.steps))
    assert "the StatefulSet is deleted and created again" in advice.risk


@pytest.mark.parametrize("class_name", CLASS_NAMES)
def test_a_members_claim_that_restores_a_backup_is_not_left_to_the_template(class_name: str) -> None:
    cluster = ScenarioCluster(2)
    claim(cluster, "data-db-0", storageClassName=class_name, dataSource=SNAPSHOT)
    cluster.statefulset(claim={"storageClassName": class_name})
    advice = _advice(cluster)
    assert shell_lines(advice.steps) == ("kubectl get storageclass",)
    assert "empty" in advice.risk and "nightly" in advice.risk


def test_a_claim_that_is_only_named_like_a_members_is_not_just_deleted() -> None:
    cluster = ScenarioCluster(2)
    cluster.statefulset(replicas=1, claims=False, pod=mounts(claim(cluster, "data-db-0", storageClassName="fast-ssd")))
    assert shell_lines(_advice(cluster).steps)[-1].endswith("| kubectl replace --force -f -")


def test_no_new_volume_is_offered_while_the_one_that_is_meant_may_exist() -> None:
    cluster = ScenarioCluster(2)
    cluster.statefulset(claim={"storageClassName": ""})
    advice = _advice(cluster, UnreadResource(resource="persistentvolumes", namespace="", message="forbidden"))
    assert shell_lines(advice.steps) == ("kubectl get storageclass", "kubectl get pv")
