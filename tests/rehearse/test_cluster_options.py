"""The number of members and the size of the nodes can differ from what the manifests say."""

import copy

import pytest

from quorate.drills.cluster import ClusterOptions
from quorate.drills.errors import RehearsalError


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
    for replicas, message in (({"": 5}, "say of which StatefulSet, e.g. prod/other=5"), ({"x": 5}, "no StatefulSet x")):
        with pytest.raises(RehearsalError, match=message):
            rehearse(etcd, "pod-delete", cluster=ClusterOptions(replicas=replicas))


def test_small_nodes_have_no_room(etcd, rehearse) -> None:
    """Each member requests 500m and 1Gi."""
    assert rehearse(etcd, "pod-delete", cluster=ClusterOptions(cpu="600m", memory="2Gi")).outcomes[0].verdict == "pass"
    with pytest.raises(RehearsalError, match="Insufficient cpu"):
        rehearse(etcd, "pod-delete", cluster=ClusterOptions(cpu="400m"))
