"""The simulated cluster of a rehearsal: options, size and local disks."""

import copy
import json
from typing import Any

import pytest
from tests.rehearse.conftest import Etcd, Rehearse

from quorate.drills.cluster import ClusterOptions
from quorate.drills.errors import RehearsalError
from quorate.kube.clock import MINUTE
from quorate.kube.names import HOSTNAME

# The number of members and the size of the nodes can differ from what the manifests say.


def test_replicas_replace_those_of_the_manifest(etcd, rehearse) -> None:
    report = rehearse(etcd, "pod-delete", cluster=ClusterOptions(replicas={"": 5}))
    assert report.workloads[0].replicas == 5 and report.workloads[0].needed == 3
    assert etcd.spec["replicas"] == 3


def test_replicas_of_one_of_several_stateful_sets(etcd, rehearse) -> None:
    other = copy.deepcopy(etcd.set)
    other["metadata"] = {"name": "other", "namespace": "prod"}
    etcd.more = [other]
    report = rehearse(etcd, "pod-delete", cluster=ClusterOptions(replicas={"prod/other": 1}))
    assert {w.title: w.replicas for w in report.workloads} == {"etcd": 3, "prod/other": 1}
    for replicas, message in (({"": 5}, "name the StatefulSet, e.g. prod/other=5"), ({"x": 5}, "no StatefulSet x")):
        with pytest.raises(RehearsalError, match=message):
            rehearse(etcd, "pod-delete", cluster=ClusterOptions(replicas=replicas))


def test_small_nodes_have_no_room(etcd, rehearse) -> None:
    """Each member requests 500m and 1Gi."""
    assert rehearse(etcd, "pod-delete", cluster=ClusterOptions(cpu="600m", memory="2Gi")).outcomes[0].verdict == "pass"
    with pytest.raises(RehearsalError, match="Insufficient cpu"):
        rehearse(etcd, "pod-delete", cluster=ClusterOptions(cpu="400m"))


# The simulated cluster has room for all pods at once, disks included.

Obj = dict[str, Any]
LOCAL = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "disks"},
    "provisioner": "kubernetes.io/no-provisioner",
    "volumeBindingMode": "WaitForFirstConsumer",
}


def workload(kind: str, requests: Obj, **spec: Any) -> Obj:
    labels = {"app": kind.lower()}
    container = {"name": "main", "image": "example.org/a:1", "resources": {"requests": requests}}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec = {"selector": {"matchLabels": labels}, "template": template, **spec}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": kind.lower()}, "spec": spec}


def named(etcd, name: str) -> list[Obj]:
    """The example once more, under another name."""
    documents: list[Obj] = json.loads(json.dumps(etcd.docs()).replace("etcd", name))
    return documents


def recovers(report) -> list[bool]:
    return [o.recovery is not None for o in report.outcomes]


def test_many_sets_of_large_pods(etcd, rehearse) -> None:
    etcd.container["resources"] = {"requests": {"cpu": "3", "memory": "12Gi"}}
    report = rehearse([d for i in range(5) for d in named(etcd, f"db{i}")], "node-crash")
    assert recovers(report) == [True] * 5


@pytest.mark.parametrize("kind", ["Deployment", "DaemonSet"])
def test_other_workloads_need_room_too(etcd, rehearse, kind: str) -> None:
    other = workload(kind, {"cpu": "3"}, **({"replicas": 12} if kind == "Deployment" else {}))
    etcd.container["resources"] = {"requests": {"cpu": "3"}}
    assert recovers(rehearse([other, *etcd.docs()], "node-crash")) == [True]


@pytest.mark.parametrize("on_host", [{"hostNetwork": True}, {}])
def test_pods_with_the_same_port_of_the_node(etcd, rehearse, on_host: Obj) -> None:
    etcd.pod.update(on_host)
    etcd.container["ports"] = [{"containerPort": 2379, **({} if on_host else {"hostPort": 2379})}]
    assert recovers(rehearse([*named(etcd, "elm"), *named(etcd, "oak")], "node-crash")) == [True, True]


def test_a_rule_that_spreads_one_set_does_not_spread_another(etcd, rehearse) -> None:
    spread = named(etcd, "elm")
    etcd.without_spread().without_probe().spec["podManagementPolicy"] = "OrderedReady"
    report = rehearse([*spread, *named(etcd, "oak")], "node-crash")
    assert "oak-0, oak-1 and oak-2 down" in next(o.why for o in report.outcomes if o.workload == "oak")


def test_as_many_zones_as_anti_affinity_requires(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 5
    (term,) = etcd.pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    term["topologyKey"] = "topology.kubernetes.io/zone"
    report = rehearse(etcd, "pod-delete")
    assert report.warnings == ("the cluster is assumed to have 5 zones, as anti-affinity keeps 5 pods apart",)


def test_local_disks_stay_on_their_node(etcd, rehearse) -> None:
    """Each node has disks, but a member finds its data only on its own."""
    etcd.spec["volumeClaimTemplates"][0]["spec"]["storageClassName"] = "disks"
    report = rehearse([LOCAL, *etcd.docs()], "node-drain", "pod-delete")
    drained, deleted = (o.recovery for o in report.outcomes)
    assert deleted < MINUTE < 5 * MINUTE < drained, "a member waits for the end of its node's maintenance"
    assert report.warnings == ("each node is assumed to have disks of StorageClass disks for 2 members",)


def test_volumes_of_the_manifests_are_used(etcd, rehearse) -> None:
    def volume(number: int, **source: Any) -> Obj:
        spec = {"capacity": {"storage": "8Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "disks", **source}
        return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": f"disk-{number}"}, "spec": spec}

    def on(host: str) -> Obj:
        expression = {"key": HOSTNAME, "operator": "In", "values": [host]}
        return {"required": {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}}

    etcd.spec["volumeClaimTemplates"][0]["spec"]["storageClassName"] = "disks"
    local = [volume(i, local={"path": "/d"}, nodeAffinity=on(f"metal-{i}")) for i in range(3)]
    assert rehearse([LOCAL, *local, *copy.deepcopy(etcd).docs()], "pod-delete").warnings == ()
    report = rehearse([*(volume(i, hostPath={"path": "/d"}) for i in range(3)), *etcd.docs()], "pod-delete")
    (warning,) = report.warnings
    assert "persistentvolume/disk-0: it is a hostPath on any node" in warning
    assert "likewise 2 more" in warning


# Members whose volumes are on the disks of the nodes: they wait for their node, and a replaced node takes the data with it.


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
    assert "etcd-0 and etcd-1 down (volume on an unavailable node)" in outcome.why
    assert [f.proposal.id for f in report.fix_evaluation.fixes] == ["budget"]


def test_a_member_returns_with_its_crashed_node(etcd: Etcd, rehearse: Rehearse) -> None:
    (outcome,) = rehearse(on_local_disks(etcd), "node-crash").outcomes
    assert outcome.verdict == "pass" and outcome.recovery is not None


@pytest.mark.parametrize(("replicas", "verdict"), [(3, "degraded"), (1, "fail")])
def test_a_replaced_node_takes_the_volume_with_it(etcd: Etcd, rehearse: Rehearse, replicas: int, verdict: str) -> None:
    etcd.spec["replicas"] = replicas
    (outcome,) = rehearse(on_local_disks(etcd).without_budget(), "replace-nodes").outcomes
    assert outcome.verdict == verdict, outcome.why
    assert (outcome.lost_writes > 0) == (replicas == 1)
