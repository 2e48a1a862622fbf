"""Workload: quorum, peer Service and disruption budgets of a StatefulSet."""

import pytest

from quorate.kube.clock import SECOND
from quorate.model.application import applications_of
from quorate.model.workload import AnnotationError, Judgement, Workload, budgets_for


@pytest.mark.parametrize(("replicas", "quorum"), [(None, 1), (1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (7, 4)])
def test_a_majority_is_the_quorum(etcd, replicas, quorum: int) -> None:
    etcd.spec["replicas"] = replicas
    assert applications_of([Workload(etcd.set)])[0].needed == quorum


@pytest.mark.parametrize(("annotation", "requested", "quorum"), [("3", None, 3), ("1", 2, 2), (None, 1, 1)])
def test_a_quorum_can_be_requested(etcd, annotation, requested, quorum: int) -> None:
    if annotation:
        etcd.set["metadata"]["annotations"] = {"quorate.dev/quorum": annotation}
    assert applications_of([Workload(etcd.set, (), Judgement(requested))])[0].needed == quorum


@pytest.mark.parametrize("value", ["0", "4", "-1", "two", ""])
def test_an_impossible_quorum_is_refused(etcd, value: str) -> None:
    etcd.set["metadata"]["annotations"] = {"quorate.dev/quorum": value}
    with pytest.raises(AnnotationError, match=r"StatefulSet etcd: "):
        Workload(etcd.set).check()
    assert Workload(etcd.set).quorum is None


def test_the_rest_of_it(etcd) -> None:
    etcd.set["metadata"] |= {"namespace": "prod", "annotations": {"quorate.dev/settings": "failover=90s"}}
    etcd.spec.update({"ordinals": {"start": 4}, "updateStrategy": {"rollingUpdate": {"partition": 1}}})
    made = Workload(etcd.set, context=etcd.docs())
    assert (made.title, made.has_readiness_probe, made.claim_templates, made.ordinals.start) == (
        "prod/etcd",
        True,
        ("data",),
        4,
    )
    assert (list(made.ordinals), made.updated_ordinals, made.stated_duration("failover")) == (
        [4, 5, 6],
        (5, 6),
        90 * SECOND,
    )
    assert made.service == "etcd" and not made.on_delete


@pytest.mark.parametrize(
    ("text", "by_name"),
    [
        ("http://etcd-1.etcd:2380", True),
        ("etcd-0.etcd.default.svc.cluster.local", True),
        ("$(POD_NAME).etcd", True),
        ("${HOSTNAME}.etcd:2380", True),
        ("etcd-0.etcd-headless:2380", False),
        ("http://other-1.etcd:2380", False),
        ("etcd.default.svc", False),
        ("etcd", False),
    ],
)
def test_peer_service(etcd, text: str, by_name: bool) -> None:
    etcd.container["command"] = ["etcd", text]
    assert Workload(etcd.set, []).service == ("etcd" if by_name else "")
    etcd.container["command"] = ["etcd"]
    config = {"kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"conf": f"peers={text}\n"}}
    assert Workload(etcd.set, [config]).service == ("etcd" if by_name else "")
    assert Workload(etcd.set, [{**config, "metadata": {"name": "c", "namespace": "other"}}]).service == ""


@pytest.mark.parametrize(
    ("volume", "keeps"),
    [
        ({"persistentVolumeClaim": {"claimName": "home"}}, True),
        ({"nfs": {"server": "files", "path": "/home"}}, True),
        ({"hostPath": {"path": "/mnt/disk"}}, True),
        ({"hostPath": {"path": "/etc/localtime"}}, False),
        ({"emptyDir": {}}, False),
        ({"configMap": {"name": "config"}}, False),
    ],
)
def test_volumes_that_outlive_a_pod(etcd, volume, keeps: bool) -> None:
    etcd.without_claims().pod["volumes"] = [{"name": "data", **volume}]
    assert Workload(etcd.set).has_volumes == keeps


def test_a_claim_of_the_pod_template_keeps_the_data(etcd, rehearse) -> None:
    etcd.without_claims().spec["replicas"] = 1
    assert rehearse(etcd, "pod-delete").outcomes[0].lost_writes
    etcd.pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "home"}}]
    kept, lost = rehearse(etcd, "pod-delete", "volume-loss").outcomes
    assert not kept.lost_writes and lost.lost_writes and lost.recovery is not None


@pytest.mark.parametrize("in_template", [True, False])
def test_a_lost_volume_that_was_made_by_hand_is_replaced(etcd, rehearse, in_template: bool) -> None:
    claim = {
        "storageClassName": "manual",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
    }
    disk = {"storageClassName": "manual", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"]}
    disk["hostPath"] = {"path": "/d"}
    etcd.more = [
        {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": disk},
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "home"}, "spec": claim},
    ]
    etcd.spec["replicas"] = 1
    if in_template:
        etcd.more.pop()
        etcd.spec["volumeClaimTemplates"][0]["spec"] = claim
    else:
        etcd.without_claims().pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "home"}}]
    (outcome,) = rehearse(etcd, "volume-loss").outcomes
    assert outcome.lost_writes and outcome.recovery is not None


def test_a_folder_of_a_node_stays_there(etcd, rehearse) -> None:
    etcd.without_claims().spec["replicas"] = 1
    etcd.pod["volumes"] = [{"name": "data", "hostPath": {"path": "/data/etcd"}}]
    (outcome,) = rehearse(etcd, "node-drain").outcomes
    assert outcome.why.endswith("were lost with the hostPath volumes of the nodes that the pods left")


def test_budgets_match_by_selector_and_namespace(etcd) -> None:
    elsewhere = {**etcd.budget, "metadata": {"name": "b", "namespace": "other"}}
    others = {**etcd.budget, "spec": {"selector": {"matchLabels": {"app": "x"}}}}
    every = {**etcd.budget, "spec": {"selector": {}}}
    assert budgets_for([elsewhere, others, every, etcd.budget, etcd.set], etcd.set) == [every, etcd.budget]
