from typing import Any

import pytest
from tests.simulator.apiserver.conftest import ApiClient, pod

PODS = "/api/v1/namespaces/default/pods"


def binding(name: str = "p", node: str = "n", **meta: Any) -> dict[str, Any]:
    target = {"kind": "Node", "name": node}
    return {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name, **meta}, "target": target}


@pytest.mark.parametrize("path", [f"{PODS}/p/binding", "/api/v1/namespaces/default/bindings"])
def test_a_pod_is_bound_once(api: ApiClient, path: str) -> None:
    api.post(PODS, pod())
    assert api.post(path, binding())["status"] == "Success"
    found = api.get(f"{PODS}/p")
    assert found["spec"]["nodeName"] == "n"
    assert [(c["type"], c["status"]) for c in found["status"]["conditions"]] == [("PodScheduled", "True")]
    code, _, message = api.error("POST", path, binding())
    assert code == 409
    assert message.endswith('pod p is already assigned to node "n"')


def test_a_binding_gives_its_annotations_and_labels(api: ApiClient) -> None:
    api.post(PODS, pod())
    api.post(f"{PODS}/p/binding", binding(annotations={"a": "b"}, labels={"c": "d"}))
    meta = api.get(f"{PODS}/p")["metadata"]
    assert (meta["annotations"], meta["labels"]["c"]) == ({"a": "b"}, "d")


@pytest.mark.parametrize(
    ("body", "code", "message"),
    [
        (binding("other"), 400, "name in URL does not match name in Binding object"),
        (binding(node=""), 500, "target.name: Required value"),
        ({**binding(), "target": {"kind": "Pod", "name": "n"}}, 500, 'target.kind: Unsupported value: "Pod"'),
        (binding(uid="u"), 409, "UID in precondition: u"),
        (binding(resourceVersion="1"), 409, "ResourceVersion in precondition: 1"),
        ({**binding(), "target": []}, 400, "json: cannot unmarshal array"),
    ],
)
def test_invalid_bindings_are_rejected(api: ApiClient, body: Any, code: int, message: str) -> None:
    api.post(PODS, pod())
    found, _, text = api.error("POST", f"{PODS}/p/binding", body)
    assert found == code
    assert message in text


def test_a_gated_pod_is_not_bound(api: ApiClient) -> None:
    api.post(PODS, pod(schedulingGates=[{"name": "example.com/g"}]))
    assert api.error("POST", f"{PODS}/p/binding", binding())[::2] == (
        409,
        'Operation cannot be fulfilled on pods/binding "p": pod p has non-empty .spec.schedulingGates',
    )
