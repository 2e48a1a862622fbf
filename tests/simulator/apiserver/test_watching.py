from typing import Any

import orjson
import pytest
from tests.simulator.apiserver.conftest import CONFIG_MAPS, TABLE, ApiClient, config_map

from quorate.kube.errors import StatusError

INITIAL = {
    "watch": "1",
    "sendInitialEvents": "true",
    "resourceVersionMatch": "NotOlderThan",
    "allowWatchBookmarks": "true",
}


class Stream:
    """The events of a watch, as objects or as (type, name)."""

    def __init__(self, api: ApiClient, query: dict[str, str], path: str = CONFIG_MAPS) -> None:
        self.raw: list[bytes] = []
        self.watcher = api.stream(path, query, self.raw.append)

    def events(self) -> list[Any]:
        return [orjson.loads(line) for raw in self.raw for line in raw.splitlines()]

    def changes(self) -> list[tuple[str, str]]:
        return [(e["type"], e["object"]["metadata"].get("name", "")) for e in self.events()]


def test_without_a_version_it_starts_with_existing_objects(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, config_map("a"))
    for version in ("", "0"):
        stream = Stream(api, {"watch": "1", "resourceVersion": version, "fieldSelector": "metadata.name=a"})
        assert stream.changes() == [("ADDED", "a")]
        assert stream.events()[0]["object"]["kind"] == "ConfigMap"


def test_with_a_version_it_sends_later_changes(api: ApiClient) -> None:
    made = api.post(CONFIG_MAPS, config_map("a"))
    api.patch(f"{CONFIG_MAPS}/a", {"data": {"k": "v"}})
    stream = Stream(api, {"watch": "1", "resourceVersion": made["metadata"]["resourceVersion"]})
    api.request("DELETE", f"{CONFIG_MAPS}/a")
    assert stream.changes() == [("MODIFIED", "a"), ("DELETED", "a")]
    versions = [int(e["object"]["metadata"]["resourceVersion"]) for e in stream.events()]
    assert versions == sorted(versions)
    stream.watcher.close()
    api.post(CONFIG_MAPS, config_map("b"))
    assert len(stream.events()) == 2


def test_with_a_future_version_it_waits(api: ApiClient) -> None:
    stream = Stream(api, {"watch": "1", "resourceVersion": str(api.server.store.revision + 1)})
    api.post(CONFIG_MAPS, config_map("a"))
    api.post(CONFIG_MAPS, config_map("b"))
    assert stream.changes() == [("ADDED", "b")]


def test_a_compacted_version_ends_the_stream_with_410(api: ApiClient) -> None:
    for i in range(1002):
        api.patch("/api/v1/namespaces/default", {"metadata": {"labels": {"l": str(i)}}})
    stream = Stream(api, {"watch": "1", "resourceVersion": "1"})
    event = stream.events()[0]
    assert (event["type"], event["object"]["code"], event["object"]["reason"]) == ("ERROR", 410, "Expired")
    assert event["object"]["message"].startswith("too old resource version: 1 (")
    assert not stream.watcher.is_open


def test_selectors_turn_changes_into_added_and_deleted(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, {**config_map("a"), "metadata": {"name": "a", "labels": {"l": "1"}}})
    stream = Stream(api, {"watch": "1", "labelSelector": "l=1"})
    api.post(CONFIG_MAPS, config_map("b"))
    api.patch(f"{CONFIG_MAPS}/b", {"metadata": {"labels": {"l": "1"}}})
    changed = api.patch(f"{CONFIG_MAPS}/a", {"metadata": {"labels": {"l": "2"}}})
    assert stream.changes() == [("ADDED", "a"), ("ADDED", "b"), ("DELETED", "a")]
    last = stream.events()[-1]["object"]["metadata"]
    # The event has the old object with the resource version of the change.
    assert (last["labels"], last["resourceVersion"]) == ({"l": "1"}, changed["metadata"]["resourceVersion"])


def test_initial_events_end_with_a_marked_bookmark(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, config_map("a"))
    stream = Stream(api, INITIAL)
    assert [t for t, _ in stream.changes()] == ["ADDED", "BOOKMARK"]
    bookmark = stream.events()[-1]["object"]
    assert bookmark["metadata"]["annotations"] == {"k8s.io/initial-events-end": "true"}
    assert bookmark["metadata"]["resourceVersion"] == str(api.server.store.revision)
    assert (bookmark["kind"], bookmark["apiVersion"]) == ("ConfigMap", "v1")
    stream.watcher.bookmark()
    assert "annotations" not in stream.events()[-1]["object"]["metadata"]


def test_without_initial_events_it_starts_now(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, config_map("a"))
    stream = Stream(api, {**INITIAL, "sendInitialEvents": "false"})
    assert stream.events() == []


def test_initial_events_are_not_of_the_future(api: ApiClient) -> None:
    with pytest.raises(StatusError) as refused:
        Stream(api, {**INITIAL, "resourceVersion": "999999"})
    assert refused.value.code == 504


def test_the_old_path_of_one_object(api: ApiClient) -> None:
    for name in "ab":
        api.post(CONFIG_MAPS, config_map(name))
    path = "/api/v1/watch/namespaces/default/configmaps/a"
    assert Stream(api, {"resourceVersion": "0"}, path).changes() == [("ADDED", "a")]
    query = {"fieldSelector": "metadata.name=b"}
    assert api.error("GET", path, query=query)[2] == "fieldSelector metadata.name doesn't match requested name"


def test_a_bad_version_is_refused_before_the_stream(api: ApiClient) -> None:
    with pytest.raises(StatusError) as refused:
        Stream(api, {"watch": "1", "resourceVersion": "abc"})
    assert (refused.value.code, refused.value.reason) == (500, "")


def test_yaml_does_not_stream(api: ApiClient) -> None:
    made = api.raw("GET", CONFIG_MAPS, query={"watch": "1"}, headers={"accept": "application/yaml"})
    assert made.code == 406
    assert b"application/json;stream=watch" in made.body


def shaped(api: ApiClient, accept: str) -> list[Any]:
    from quorate.simulator.apiserver.http import HttpRequest

    lines: list[bytes] = []
    request: Any = api.handler.handle(HttpRequest("GET", CONFIG_MAPS, {"watch": "1"}, {"accept": accept}))
    watching = request.open(api.server.store, lines.append)
    api.patch(f"{CONFIG_MAPS}/a", {"data": {"k": "v"}})
    watching.bookmark()
    return [orjson.loads(line) for line in lines]


def test_tables_carry_their_columns_once(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, config_map("a"))
    first, second, bookmark = (event["object"] for event in shaped(api, TABLE))
    assert first["columnDefinitions"][0]["name"] == "Name" and second["columnDefinitions"] is None
    assert [row["cells"][0] for row in second["rows"]] == ["a"]
    assert bookmark["rows"][0]["object"]["metadata"]["resourceVersion"]


def test_metadata_alone_can_be_watched_bookmarks_too(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, config_map("a", k="old"))
    events = shaped(api, "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io")
    assert [e["type"] for e in events] == ["ADDED", "MODIFIED", "BOOKMARK"]
    assert {e["object"]["kind"] for e in events} == {"PartialObjectMetadata"}
    assert not any("data" in e["object"] for e in events)
