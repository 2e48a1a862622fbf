"""`apply_patch` with each kind of patch."""

import pickle

import pytest

from quorate.kube.api_resources import by_kind
from quorate.kube.patch import PatchError, apply_patch, apply_plain_patch


def test_each_kind_of_patch() -> None:
    pod = by_kind("v1", "Pod")
    assert pod is not None
    obj = {"metadata": {"name": "p"}, "spec": {"containers": [{"name": "a"}, {"name": "b"}]}}
    item = {"name": "b", "image": "i"}
    body = {"spec": {"containers": [item]}}
    assert apply_patch(pod, obj, body, "strategic")["spec"]["containers"] == [{"name": "a"}, item]
    assert apply_patch(pod, obj, body, "merge")["spec"]["containers"] == [item]
    op = {"op": "replace", "path": "/spec/containers/1", "value": item}
    assert apply_patch(pod, obj, [op], "json")["spec"]["containers"] == [{"name": "a"}, item]


def test_a_scale() -> None:
    assert apply_plain_patch({"spec": {"replicas": 1}}, {"spec": {"replicas": 2}}, "strategic") == {
        "spec": {"replicas": 2}
    }


def test_errors_can_be_pickled() -> None:
    with pytest.raises(PatchError) as excinfo:
        apply_plain_patch({}, [{}], "json")
    again = pickle.loads(pickle.dumps(excinfo.value))
    assert (again.message, again.code, again.reason, again.details) == (
        "the server rejected our request due to an error in our request",
        422,
        "Invalid",
        {},
    )
