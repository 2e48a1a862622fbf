"""Every served kind can be created, applied, listed, and read in every format."""

from typing import Any

import orjson
import pytest
from tests.simulator.apiserver import wire
from tests.simulator.apiserver.conftest import APPLY, TABLE, ApiClient
from tests.simulator.apiserver.minimal import KINDS, MINIMAL, path_of

from quorate.kube.api_resources import APIResource

Obj = dict[str, Any]
PROTOBUF = "application/vnd.kubernetes.protobuf"


def name_of(kind: APIResource) -> str:
    return f"{kind.kind}.{kind.api_version}"


each = pytest.mark.parametrize("kind", KINDS, ids=name_of)


def named(kind: APIResource) -> str:
    return str(MINIMAL[kind]["metadata"]["name"])


def applied(api: ApiClient, kind: APIResource, body: Obj, manager: str, **query: str) -> tuple[int, Obj]:
    made = api.raw(
        "PATCH", path_of(kind, named(kind)), body, {"fieldManager": manager, **query}, {"content-type": APPLY}
    )
    answer: Obj = orjson.loads(made.body)
    return made.code, answer


@each
def test_create_and_read(api: ApiClient, kind: APIResource) -> None:
    made = api.post(path_of(kind), MINIMAL[kind])
    assert (made["apiVersion"], made["kind"]) == (kind.api_version, kind.kind)
    assert api.get(path_of(kind, named(kind))) == made
    listed = api.get(path_of(kind))
    assert listed["kind"] == f"{kind.kind}List"
    assert {**made} in [{"apiVersion": kind.api_version, "kind": kind.kind, **one} for one in listed["items"]]


@each
def test_an_unchanged_put_writes_nothing(api: ApiClient, kind: APIResource) -> None:
    made = api.post(path_of(kind), MINIMAL[kind])
    code, again = api.request("PUT", path_of(kind, named(kind)), made)
    assert (code, again) == (200, made)


@each
def test_applied_twice_it_changes_nothing(api: ApiClient, kind: APIResource) -> None:
    code, made = applied(api, kind, MINIMAL[kind], "one")
    assert code == 201, made
    code, again = applied(api, kind, MINIMAL[kind], "one")
    assert (code, again) == (200, made)
    (entry,) = [e for e in made["metadata"]["managedFields"] if e["manager"] == "one"]
    assert entry["operation"] == "Apply" and "f:l" in entry["fieldsV1"]["f:metadata"]["f:labels"]


@each
def test_applying_a_created_object_changes_only_managers(api: ApiClient, kind: APIResource) -> None:
    made = api.post(path_of(kind), MINIMAL[kind])
    # By force, since lists that are owned whole differ until they have their defaults.
    code, again = applied(api, kind, MINIMAL[kind], "one", force="true")
    assert code == 200, again
    for one in (made, again):
        for field in ("managedFields", "resourceVersion"):
            del one["metadata"][field]
    assert again == made


@each
def test_another_manager_gets_a_conflict(api: ApiClient, kind: APIResource) -> None:
    applied(api, kind, MINIMAL[kind], "one")
    meta = {**MINIMAL[kind]["metadata"], "labels": {"l": "other"}}
    other = {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": meta}
    code, response = applied(api, kind, other, "two")
    assert (code, response["reason"]) == (409, "Conflict")
    assert response["message"] == 'Apply failed with 1 conflict: conflict with "one": .metadata.labels.l'
    code, made = applied(api, kind, other, "two", force="true")
    assert (code, made["metadata"]["labels"]["l"]) == (200, "other")


@each
def test_it_has_columns(api: ApiClient, kind: APIResource) -> None:
    api.post(path_of(kind), MINIMAL[kind])
    shown = api.get(path_of(kind, named(kind)), accept=TABLE)
    (row,) = shown["rows"]
    assert len(row["cells"]) == len(shown["columnDefinitions"])
    assert row["object"]["kind"] == "PartialObjectMetadata" and row["object"]["metadata"]["name"] == named(kind)


@each
def test_a_field_that_is_not_its_own_is_refused_when_one_is_strict(api: ApiClient, kind: APIResource) -> None:
    body = {**MINIMAL[kind], "nothing": 1}
    code, response = api.request("POST", path_of(kind), body, {"fieldValidation": "Strict"})
    assert code == 400 and response["message"].endswith('strict decoding error: unknown field "nothing"'), response
    code, made = api.request("POST", path_of(kind), body)
    assert code == 201 and "nothing" not in made


@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind.type in wire.NUMBERS], ids=name_of)
def test_protobuf_bodies(api: ApiClient, kind: APIResource) -> None:
    sent = wire.envelope(kind, MINIMAL[kind])
    made = api.raw(
        "POST", path_of(kind), sent, {"dryRun": "All"}, {"content-type": PROTOBUF, "accept": f"{PROTOBUF},*/*"}
    )
    assert made.code == 201, made.body
    created, expected = orjson.loads(made.body), api.post(path_of(kind), MINIMAL[kind])
    for one in (created, expected):
        for field in ("uid", "resourceVersion"):
            one["metadata"].pop(field, None)
    assert without(created, "clusterIP", "clusterIPs", "uid", "controller-uid") == without(
        expected, "clusterIP", "clusterIPs", "uid", "controller-uid"
    )
    for method, code in (("PUT", 200), ("DELETE", 200)):
        now = api.get(path_of(kind, named(kind)))
        body = wire.envelope(kind, now) if method == "PUT" else b""
        made = api.raw(method, path_of(kind, named(kind)), body, None, {"content-type": PROTOBUF})
        assert made.code == code, made.body
        assert method == "DELETE" or orjson.loads(made.body) == now


def without(value: Any, *names: str) -> Any:
    """Return the value without these fields, at any depth."""
    if isinstance(value, dict):
        return {k: without(v, *names) for k, v in value.items() if not k.endswith(names)}
    return [without(v, *names) for v in value] if isinstance(value, list) else value


def test_all_kinds_are_covered() -> None:
    assert set(MINIMAL) == set(KINDS)
