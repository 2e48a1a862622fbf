"""What an update changed, told in words."""

from typing import Any

import pytest

from quorate.diagnose.case import Case
from quorate.diagnose.rollouts import latest_changes
from quorate.model.evidence import Evidence, collect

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
