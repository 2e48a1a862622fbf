"""A world made of a live cluster's objects."""

from functools import partial
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, copied_lists, world_with_set

from quorate.change import resize
from quorate.change.trial import rehearse_change
from quorate.engine.steps import Done
from quorate.kube.claims import MIGRATED_TO, PROVISIONED_BY
from quorate.kube.objects import without
from quorate.model.evidence import Evidence
from quorate.simulator.cluster_copy import copy_cluster

ANY_NODE = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}
LOCAL = {"local": {"path": "/disk"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [ANY_NODE]}}}


def as_before_1_34(obj: dict[str, Any]) -> dict[str, Any]:
    """Return a set or a revision as older API servers write its template."""
    inside = obj["spec"] if "spec" in obj else obj["data"]["spec"]
    template = {**inside["template"], "metadata": {"creationTimestamp": None, **inside["template"]["metadata"]}}
    if "spec" in obj:
        return {**obj, "spec": {**inside, "template": template}}
    return {**obj, "data": {"spec": {"template": template}}}


def test_templates_of_older_servers_are_those_of_their_pods() -> None:
    live = world_with_set()
    objects = copied_lists(live)
    for resource in ("statefulsets.apps", "controllerrevisions.apps"):
        objects[resource] = [as_before_1_34(obj) for obj in objects[resource]]
    world = copy_cluster(Evidence.of_lists(objects, live.now))
    begin = partial(resize.begin, sizes={"data": "2Gi"}, fields={})
    rehearsal = rehearse_change(world, NAMESPACE, NAME, begin, resize.MACHINE)
    assert isinstance(rehearsal.result, Done), rehearsal.result
    assert rehearsal.restarted == ()


@pytest.mark.parametrize(
    ("source", "annotations", "expands"),
    [
        ({"awsElasticBlockStore": {"volumeID": "vol-1"}}, {MIGRATED_TO: "ebs.csi.aws.com"}, True),
        ({"gcePersistentDisk": {"pdName": "disk"}}, {PROVISIONED_BY: "kubernetes.io/gce-pd"}, True),
        (LOCAL, {PROVISIONED_BY: "example.com/disks"}, True),
        (LOCAL, {PROVISIONED_BY: "rancher.io/local-path"}, False),
        (LOCAL, {}, False),
        ({"nfs": {"server": "files", "path": "/a"}}, {PROVISIONED_BY: "example.com/folders"}, False),
    ],
)
def test_expansion_of_volumes_without_a_csi_source(source: dict, annotations: dict, expands: bool) -> None:
    live = world_with_set()
    objects = copied_lists(live)
    objects["persistentvolumes"] = [
        {**pv, "metadata": {**pv["metadata"], "annotations": annotations}, "spec": without(pv["spec"], "csi") | source}
        for pv in objects["persistentvolumes"]
    ]
    world = copy_cluster(Evidence.of_lists(objects, live.now))
    begin = partial(resize.begin, sizes={"data": "2Gi"}, fields={})
    result = rehearse_change(world, NAMESPACE, NAME, begin, resize.MACHINE).result
    assert isinstance(result, Done) == expands, result
