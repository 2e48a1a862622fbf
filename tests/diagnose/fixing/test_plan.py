"""Changes of an object since its diagnosis."""

from typing import Any

import pytest

from quorate.diagnose.fixing.plan import find_drift

Obj = dict[str, Any]

SET: Obj = {
    "kind": "StatefulSet",
    "metadata": {"name": "db", "uid": "a", "resourceVersion": "1", "labels": {"x": "y"}},
    "spec": {"replicas": 3, "template": {"spec": {}}},
    "status": {"readyReplicas": 3},
}


def with_meta(obj: Obj, **meta: Any) -> Obj:
    return {**obj, "metadata": {**obj["metadata"], **meta}}


@pytest.mark.parametrize(
    "now",
    [
        SET,
        {**SET, "status": {"readyReplicas": 0}},
        with_meta(SET, resourceVersion="9", labels={}, managedFields=[{}], annotations={"a": "b"}),
    ],
)
def test_status_and_metadata_may_change(now: Obj) -> None:
    assert find_drift(SET, now) is None


@pytest.mark.parametrize(
    ("now", "message"),
    [
        (None, "was deleted"),
        (with_meta(SET, uid="b"), "re-created"),
        (with_meta(SET, deletionTimestamp="2026-01-01T00:00:00Z"), "terminating"),
        (with_meta(SET, ownerReferences=[{"uid": "k"}]), "changed owners"),
        ({**SET, "spec": {**SET["spec"], "replicas": 5}}, "spec: replicas"),
        ({**SET, "spec": {"replicas": 3}}, "spec: template"),
    ],
)
def test_other_changes_are_found(now: Obj | None, message: str) -> None:
    assert message in (find_drift(SET, now) or "")


def test_fields_that_controllers_set_may_change() -> None:
    node = {"kind": "Node", "metadata": {"name": "n", "uid": "a"}, "spec": {}}
    assert find_drift(node, {**node, "spec": {"taints": [{"key": "unreachable"}]}}) is None
    assert find_drift(node, {**node, "spec": {"unschedulable": True}}) is not None
