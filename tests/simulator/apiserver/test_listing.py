from typing import Any

import pytest
from tests.simulator.apiserver.conftest import CONFIG_MAPS, ApiClient, config_map

from quorate.kube.clock import MINUTE

PODS = "/api/v1/namespaces/default/pods"


@pytest.fixture
def five(api: ApiClient) -> ApiClient:
    for name in "abcde":
        api.post(CONFIG_MAPS, {**config_map(name), "metadata": {"name": name, "labels": {"n": name}}})
    return api


def names(listed: Any) -> list[str]:
    return [item["metadata"]["name"] for item in listed["items"]]


def test_items_of_built_in_kinds_have_no_kind(five: ApiClient) -> None:
    listed = five.get(CONFIG_MAPS)
    assert (listed["kind"], listed["apiVersion"]) == ("ConfigMapList", "v1")
    assert not {"kind", "apiVersion"} & listed["items"][0].keys()


def test_all_pages_show_the_same_revision(five: ApiClient) -> None:
    first = five.get(CONFIG_MAPS, {"limit": "2"})
    assert (names(first), first["metadata"]["remainingItemCount"]) == (["a", "b"], 3)
    five.request("DELETE", f"{CONFIG_MAPS}/c")
    five.post(CONFIG_MAPS, config_map("c2"))
    token = first["metadata"]["continue"]
    second = five.get(CONFIG_MAPS, {"limit": "2", "continue": token})
    assert (names(second), second["metadata"]["remainingItemCount"]) == (["c", "d"], 1)
    last = five.get(CONFIG_MAPS, {"limit": "2", "continue": second["metadata"]["continue"]})
    assert names(last) == ["e"]
    assert not {"continue", "remainingItemCount"} & last["metadata"].keys()
    assert names(five.get(CONFIG_MAPS, {"continue": token})) == ["c", "d", "e"]
    # Version 0 means any version: such a list ignores `limit`.
    assert names(five.get(CONFIG_MAPS, {"limit": "2", "continue": token, "resourceVersion": "0"})) == ["c", "d", "e"]
    version = first["metadata"]["resourceVersion"]
    code, _, message = five.error("GET", CONFIG_MAPS, query={"continue": token, "resourceVersion": version})
    assert (code, message) == (400, "specifying resource version is not allowed when using continue")
    exact = {"resourceVersion": version, "resourceVersionMatch": "Exact"}
    assert names(five.get(CONFIG_MAPS, exact)) == ["a", "b", "c", "d", "e"]
    assert names(five.get(CONFIG_MAPS, {"resourceVersion": version})) == ["a", "b", "c2", "d", "e"]
    assert names(five.get(CONFIG_MAPS, {"resourceVersion": version, "limit": "10"})) == ["a", "b", "c", "d", "e"]


def test_selected_lists_have_no_remaining_count(five: ApiClient) -> None:
    listed = five.get(CONFIG_MAPS, {"limit": "1", "labelSelector": "n in (a,b)"})
    assert names(listed) == ["a"]
    assert "continue" in listed["metadata"] and "remainingItemCount" not in listed["metadata"]


def test_a_page_over_all_namespaces_goes_on_in_the_next(api: ApiClient) -> None:
    api.post("/api/v1/namespaces", {"metadata": {"name": "other"}})
    api.post(CONFIG_MAPS, config_map("z"))
    api.post("/api/v1/namespaces/other/configmaps", config_map("a"))
    first = api.get("/api/v1/configmaps", {"limit": "1"})
    assert names(first) == ["z"]
    assert names(api.get("/api/v1/configmaps", {"continue": first["metadata"]["continue"]})) == ["a"]


def test_an_expired_page_has_a_token_to_continue(five: ApiClient) -> None:
    first = five.get(CONFIG_MAPS, {"limit": "2"})
    for i in range(1001):
        five.patch(f"{CONFIG_MAPS}/e", {"data": {"k": str(i)}})
    code, status = five.request("GET", CONFIG_MAPS, query={"continue": first["metadata"]["continue"]})
    assert (code, status["reason"]) == (410, "Expired")
    assert names(five.get(CONFIG_MAPS, {"continue": status["metadata"]["continue"]})) == ["c", "d", "e"]
    past = {"resourceVersion": first["metadata"]["resourceVersion"], "resourceVersionMatch": "Exact"}
    assert five.error("GET", CONFIG_MAPS, query=past) == (
        410,
        "Expired",
        "The resourceVersion for the provided list is too old.",
    )


def test_pages_expire_with_time(five: ApiClient) -> None:
    first = five.get(CONFIG_MAPS, {"limit": "2"})
    page = {"continue": first["metadata"]["continue"]}
    five.server.loop.run(five.server.loop.now() + 9 * MINUTE)
    five.patch(f"{CONFIG_MAPS}/e", {"data": {"k": "v"}})
    assert names(five.get(CONFIG_MAPS, page)) == ["c", "d", "e"]
    five.server.loop.run(five.server.loop.now() + 6 * MINUTE)
    assert five.error("GET", CONFIG_MAPS, query=page)[:2] == (410, "Expired")


@pytest.mark.parametrize(
    ("query", "code", "message"),
    [
        (
            {"resourceVersion": "abc"},
            400,
            'invalid resource version: resourceVersion: Invalid value: "abc": strconv.ParseUint: '
            'parsing "abc": invalid syntax',
        ),
        (
            {"resourceVersion": "0", "resourceVersionMatch": "Exact"},
            422,
            'resourceVersionMatch "exact" is forbidden for resourceVersion "0"',
        ),
        (
            {"resourceVersionMatch": "NotOlderThan"},
            422,
            "resourceVersionMatch is forbidden unless resourceVersion is provided",
        ),
        (
            {"resourceVersion": "1", "resourceVersionMatch": "Newest"},
            422,
            'Unsupported value: "Newest": supported values: "Exact", "NotOlderThan", ""',
        ),
        ({"sendInitialEvents": "true"}, 422, "sendInitialEvents is forbidden for list"),
        (
            {"watch": "1", "resourceVersionMatch": "NotOlderThan"},
            422,
            "forbidden for watch unless sendInitialEvents is provided",
        ),
        (
            {"watch": "1", "sendInitialEvents": "true"},
            422,
            "sendInitialEvents requires setting resourceVersionMatch to Not",
        ),
        ({"resourceVersion": "999999"}, 504, "Timeout: Too large resource version: 999999, current: "),
        (
            {"continue": "a%"},
            400,
            "invalid continue token: continue key is not valid: illegal base64 data at input byte 1",
        ),
        ({"continue": "e30"}, 400, "continue key is not valid: server does not recognize this encoded version "),
        ({"continue": "W10"}, 400, "json: cannot unmarshal array into Go value of type storage.continueToken"),
        ({"continue": "abc"}, 400, "continue key is not valid: invalid character 'i' looking for beginning of value"),
        ({"labelSelector": "a in b"}, 400, "unable to parse requirement: found 'b' expected: '('"),
        (
            {"fieldSelector": "metadata.name"},
            400,
            "invalid selector: 'metadata.name'; can't understand 'metadata.name'",
        ),
        (
            {"fieldSelector": "data.a=b"},
            400,
            '"data.a" is not a known field selector: only "metadata.name", "metadata.namespace"',
        ),
        ({"limit": "x"}, 400, 'strconv.ParseInt: parsing "x": invalid syntax'),
    ],
)
def test_invalid_list_options_are_rejected(five: ApiClient, query: dict[str, str], code: int, message: str) -> None:
    found, _, text = five.error("GET", CONFIG_MAPS, query=query)
    assert found == code
    assert message in text


@pytest.mark.parametrize(
    ("path", "selector", "message"),
    [
        (PODS, "spec.nodeSelector=x", "field label not supported: spec.nodeSelector"),
        ("/api/v1/nodes", "metadata.namespace=x", "field label not supported: metadata.namespace"),
        ("/api/v1/namespaces/default/secrets", "data=x", "field label not supported: data"),
        ("/apis/batch/v1/namespaces/default/jobs", "x=y", 'field label "x" not supported for Job'),
        (
            "/apis/events.k8s.io/v1/namespaces/default/events",
            "involvedObject.name=x",
            "field label not supported: involvedObject.name",
        ),
    ],
)
def test_errors_for_unknown_fields_differ_by_kind(api: ApiClient, path: str, selector: str, message: str) -> None:
    assert api.error("GET", path, query={"fieldSelector": selector})[2] == message


def test_field_selectors(api: ApiClient) -> None:
    spec = {"schedulerName": "x", "containers": [{"name": "c", "image": "i"}]}
    for name, more in (("a", {}), ("b", {"restartPolicy": "Never"}), ("c", {"nodeName": "n"})):
        api.post(PODS, {"metadata": {"name": name}, "spec": {**spec, **more}})

    def found(selector: str) -> list[str]:
        return names(api.get(PODS, {"fieldSelector": selector}))

    assert found("metadata.name=a") == ["a"]
    assert found("metadata.name!=a") == ["b", "c"]
    assert found("spec.nodeName=") == ["a", "b"]
    assert found("spec.host=n") == ["c"]
    assert found("spec.restartPolicy=Never,status.phase=Pending") == ["b"]
    assert found("spec.hostNetwork=false") == ["a", "b", "c"]
    assert found("metadata.namespace=other") == []
