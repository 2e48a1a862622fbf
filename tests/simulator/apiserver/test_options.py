from typing import Any

import pytest

from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.apiserver.options import (
    delete_options,
    flag,
    list_query,
    manager_from_user_agent,
    number,
    write_options,
)
from quorate.simulator.apiserver.request import Options


def request(query: dict[str, str], body: bytes = b"", content_type: str = "") -> HttpRequest:
    return HttpRequest("POST", "/", query, {"user-agent": "kubectl/v1.33", "content-type": content_type}, body)


def refusal(query: dict[str, str], kind: str = "CreateOptions", patch: str = "") -> StatusError:
    with pytest.raises(StatusError) as refused:
        write_options(request(query), kind, patch)
    return refused.value


def test_the_default_manager_is_the_user_agent() -> None:
    assert write_options(request({}), "CreateOptions") == Options(field_manager="kubectl")
    assert write_options(request({"fieldManager": "me"}), "CreateOptions").field_manager == "me"


@pytest.mark.parametrize(
    ("user_agent", "manager"),
    [("kubectl/v1", "kubectl"), ("my agent", "my agent"), ("", "unknown"), ("a\tb/1", "ab"), ("é" * 100, "é" * 64)],
)
def test_manager_from_the_user_agent(user_agent: str, manager: str) -> None:
    assert manager_from_user_agent(user_agent) == manager


@pytest.mark.parametrize(
    ("query", "kind", "patch", "field", "message"),
    [
        (
            {"fieldValidation": "strict"},
            "UpdateOptions",
            "",
            "fieldValidation",
            'Unsupported value: "strict": supported values: "", "Ignore", "Strict", "Warn"',
        ),
        ({"dryRun": "Some"}, "CreateOptions", "", "dryRun", 'Unsupported value: ["Some"]: supported values: "All"'),
        (
            {"fieldManager": "a" * 129},
            "PatchOptions",
            "apply",
            "fieldManager",
            "Too long: may not be more than 128 bytes",
        ),
        (
            {"fieldManager": "a\u0001"},
            "CreateOptions",
            "",
            "fieldManager",
            'Invalid value: "a\\u0001": invalid character U+0001 (at position 1)',
        ),
        ({"force": "true"}, "PatchOptions", "merge", "force", "Forbidden: may not be specified for non-apply patch"),
        ({"force": "true"}, "PatchOptions", "apply", "fieldManager", "Required value: is required for apply patch"),
    ],
)
def test_options_are_checked(query: dict[str, str], kind: str, patch: str, field: str, message: str) -> None:
    error = refusal(query, kind, patch)
    assert error.code == 422
    assert error.message == f'{kind}.meta.k8s.io "" is invalid: {field}: {message}'
    assert error.details is not None
    assert error.details["group"] == "meta.k8s.io" and error.details["kind"] == kind
    assert [cause["field"] for cause in error.details["causes"]] == [field]


def test_an_apply_needs_a_manager() -> None:
    assert "is required for apply patch" in refusal({}, "PatchOptions", "apply").message


@pytest.mark.parametrize(
    ("text", "value"), [(None, None), ("", True), ("true", True), ("x", True), ("False", False), ("0", False)]
)
def test_flags(text: str | None, value: bool | None) -> None:
    assert flag(text) is value


@pytest.mark.parametrize("text", ["", "x", "1.5", "²", "--1", "9223372036854775808", "9" * 30])
def test_numbers_out_of_range_are_rejected(text: str) -> None:
    with pytest.raises(StatusError) as refused:
        number(text)
    assert refused.value.code == 400
    assert refused.value.message.startswith("strconv.ParseInt: parsing ")


def test_numbers() -> None:
    assert (number(None), number("5"), number("-1"), number("+7")) == (None, 5, -1, 7)


def test_delete_options_come_from_the_body_alone_when_there_is_one() -> None:
    body = b'{"gracePeriodSeconds":5,"preconditions":{"uid":"u","resourceVersion":"3"},"propagationPolicy":"Orphan"}'
    found = delete_options(request({"gracePeriodSeconds": "9", "dryRun": "All"}, body))
    assert (found.grace_seconds, found.uid, found.resource_version, found.propagation) == (5, "u", "3", "Orphan")
    assert not found.dry_run
    found = delete_options(request({"gracePeriodSeconds": "9", "dryRun": "All", "orphanDependents": "false"}))
    assert (found.grace_seconds, found.dry_run, found.orphan_dependents) == (9, True, False)
    assert delete_options(request({}, b"propagationPolicy: Foreground", "application/yaml")).propagation == "Foreground"
    assert delete_options(request({}, b"null")) == delete_options(request({}, b"null", "application/yaml"))


@pytest.mark.parametrize(
    ("body", "code", "message"),
    [
        (
            b'{"propagationPolicy":"Sideways"}',
            422,
            'propagationPolicy: Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"',
        ),
        (
            b'{"propagationPolicy":"Orphan","orphanDependents":true}',
            422,
            'Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set',
        ),
        (b'{"dryRun":["x"]}', 422, 'dryRun: Unsupported value: ["x"]: supported values: "All"'),
        (b'{"gracePeriodSeconds":"x"}', 400, "json: cannot unmarshal string into Go struct field"),
        (b"{", 400, "couldn't get version/kind; json parse error: unexpected end of JSON input"),
        (
            b"[]",
            400,
            "couldn't get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct",
        ),
    ],
)
def test_delete_options_are_checked(body: bytes, code: int, message: str) -> None:
    with pytest.raises(StatusError) as refused:
        delete_options(request({}, body))
    assert refused.value.code == code
    assert message in refused.value.message


def test_list_options() -> None:
    given: dict[str, Any] = {"limit": "2", "watch": "1", "allowWatchBookmarks": "true", "timeoutSeconds": "3"}
    found = list_query(request(given))
    assert (found.limit, found.watch, found.allow_bookmarks, found.timeout_seconds) == (2, True, True, 3)
    assert list_query(request({"sendInitialEvents": "false"})).send_initial_events is False
