"""Members whose volumes are on the disks of the nodes: they wait for their node, and a replaced node takes the data with it."""

import pytest
from tests.rehearse.conftest import Etcd, Rehearse


def on_local_disks(etcd: Etcd, storage_class: str = "local-path") -> Etcd:
    etcd.spec["volumeClaimTemplates"][0]["spec"]["storageClassName"] = storage_class
    return etcd


@pytest.mark.parametrize(
    "storage_class",
    [{"name": "local-path"}, {"name": "fast", "provisioner": "rancher.io/local-path"}, {"name": "openebs-hostpath"}],
    ids=str,
)
def test_a_group_goes_on_while_a_drained_node_has_the_volume(etcd: Etcd, rehearse: Rehearse, storage_class) -> None:
    on_local_disks(etcd, storage_class["name"])
    if "provisioner" in storage_class:
        meta = {"name": storage_class["name"]}
        kind = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": meta}
        etcd.more.append({**kind, "provisioner": storage_class["provisioner"]})
    (outcome,) = rehearse(etcd, "node-drain").outcomes
    assert outcome.verdict == "pass", outcome.why
    assert (
        outcome.recovery is not None and 10 * 60e6 < outcome.recovery < 13 * 60e6
    )  # two maintenances, one after the other


def test_the_budget_keeps_two_members_from_waiting_for_their_nodes(etcd: Etcd, rehearse: Rehearse) -> None:
    report = rehearse(on_local_disks(etcd).without_budget(), "node-drain", prove=True)
    (outcome,) = report.outcomes
    assert outcome.verdict == "fail" and 5 * 60e6 < outcome.longest_outage < 6 * 60e6
    assert "etcd-0 and etcd-1 down (volume on a node that is away)" in outcome.why
    assert [f.fix.id for f in report.fix_evaluation.fixes] == ["budget"]


def test_a_member_returns_with_its_crashed_node(etcd: Etcd, rehearse: Rehearse) -> None:
    (outcome,) = rehearse(on_local_disks(etcd), "node-crash").outcomes
    assert outcome.verdict == "pass" and outcome.recovery is not None


@pytest.mark.parametrize(("replicas", "verdict"), [(3, "degraded"), (1, "fail")])
def test_a_replaced_node_takes_the_volume_with_it(etcd: Etcd, rehearse: Rehearse, replicas: int, verdict: str) -> None:
    etcd.spec["replicas"] = replicas
    (outcome,) = rehearse(on_local_disks(etcd).without_budget(), "replace-nodes").outcomes
    assert outcome.verdict == verdict, outcome.why
    assert (outcome.lost_writes > 0) == (replicas == 1)
