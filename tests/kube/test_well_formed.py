"""Objects with values that no API server returns."""

from typing import Any

from quorate.kube.well_formed import well_formed


def test_wrong_values_are_left_out() -> None:
    pod: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "web", "namespace": None, "labels": {"app": "web", "size": 3}},
        "spec": {
            "containers": [{"name": "c", "ports": "80", "image": "nginx"}, {"image": "no name"}, None],
            "nodeName": ["n"],
        },
        "status": 1.5,
    }
    wrong: list[str] = []
    assert well_formed(pod, wrong.append) == {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "web", "labels": {"app": "web"}},
        "spec": {"containers": [{"name": "c", "image": "nginx"}]},
    }
    assert wrong == ["metadata.labels.size", "spec.containers[0].ports", "spec.nodeName", "status"]


def test_custom_resources_keep_what_is_not_known() -> None:
    found = well_formed(
        {
            "apiVersion": "x.io/v1",
            "kind": "X",
            "metadata": {"name": "x"},
            "spec": {"a": [1]},
            "status": {"conditions": [2], "b": 3},
        },
        lambda path: None,
    )
    assert found["spec"] == {"a": [1]}
    assert found["status"] == {"conditions": [], "b": 3}
