"""What is parsed without orjson is what orjson would return."""

import json

import orjson
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.sources.dump.json_text import loads_plain

VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(),
    lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner),
    max_leaves=5,
)
ODD = (
    b"",
    b"-0",
    b"01",
    b"1e999",
    b"NaN",
    b"18446744073709551616",
    b'"\\ud800"',
    b'"\\uDC00"',
    b'"\xed\xa0\x80"',
    b'"\xff"',
    b"\xef\xbb\xbf{}",
    b'"\t"',
    b'"\\u0000"',
    b'"\\u+123"',
    b'"\\u1_23"',
    b'{"a":1,"b":2,"a":3}',
    b"[1,]",
    b"{} {}",
    b"\x0c1",
    b" 1\r\n",
    b"1\0",
    b"[" * 1025 + b"]" * 1025,
    "{}".encode("utf-16"),
    "1\u0661".encode(),
)


def check(data: bytes) -> None:
    try:
        value = loads_plain(data)
    except (ValueError, RecursionError):
        return
    assert repr(value) == repr(orjson.loads(data))


@given(VALUES, st.booleans())
def test_any_value(value: object, is_ascii: bool) -> None:
    check(json.dumps(value, ensure_ascii=is_ascii).encode())


@pytest.mark.parametrize("data", ODD, ids=range(len(ODD)))
def test_odd_documents(data: bytes) -> None:
    check(data)
