from typing import Any

import pytest

from quorate.kube import caches
from quorate.kube.caches import skipping_unchanged, skipping_valid
from quorate.kube.decode import DecodeError, decode_type
from quorate.kube.schema import type_named

POD_SPEC = type_named("io.k8s.api.core.v1.PodSpec")


def test_a_valid_content_is_validated_once_and_an_invalid_one_every_time() -> None:
    calls = []

    @skipping_valid
    def validate(value: dict[str, int]) -> list[str]:
        calls.append(value["n"])
        return ["negative"] if value["n"] < 0 else []

    found = [validate({"n": n}) for n in (1, -1, 1, -1, 1 << 70, 1 << 70)]
    assert found == [[], ["negative"], [], ["negative"], [], []]
    assert calls == [1, -1, -1, 1 << 70, 1 << 70]  # JSON has no text for the last ones


def test_a_cache_is_bounded() -> None:
    valid = caches._Contents()
    for size in (*range(1000, 1500), caches.MAX_BYTES):
        valid.add(b"x" * size, None)
        assert 0 < sum(map(len, valid.entries)) <= caches.MAX_BYTES


def test_an_unchanged_content_is_skipped_and_returned_itself() -> None:
    calls = []

    @skipping_unchanged
    def with_name(value: dict[str, Any]) -> dict[str, Any]:
        calls.append(value)
        return value if "name" in value else {**value, "name": "x"}

    first, second = {"name": "a"}, {"name": "a"}
    assert with_name(first) is first
    assert with_name(second) is second
    assert len(calls) == 1
    del first["name"]
    assert with_name(first) == with_name(first) == {"name": "x"}


def test_values_with_the_same_json_are_told_apart() -> None:
    as_list = skipping_unchanged(lambda value: value if isinstance(value, list) else list(value))
    assert as_list(["a"]) == as_list(("a",)) == ["a"]


@pytest.mark.parametrize(("field", "value"), [("stdin", 1), ("args", [1]), ("ports", [{"containerPort": 80.0}])])
def test_a_container_that_its_owner_changes_after_decoding_is_decoded_again(field: str, value: Any) -> None:
    container = {"name": "c", "resources": {}, "stdin": True, "args": ["a"], "ports": [{"containerPort": 80}]}
    spec = {"containers": [container]}
    assert decode_type(POD_SPEC, spec).obj is spec
    container[field] = value
    with pytest.raises(DecodeError):
        decode_type(POD_SPEC, spec)
