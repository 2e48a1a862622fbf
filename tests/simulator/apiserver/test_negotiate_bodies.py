import orjson
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.api_resources import by_resource
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.negotiate import (
    MAX_DEPTH,
    object_body,
    parse_json,
    parse_yaml,
    patch_body,
    syntax_error,
    too_deep,
)

CONFIG_MAP = by_resource("configmaps")
assert CONFIG_MAP is not None


@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("", "unexpected end of JSON input"),
        ("{", "unexpected end of JSON input"),
        ('{"a"}', "invalid character '}' after object key"),
        ('{"a":1,}', "invalid character '}' looking for beginning of object key string"),
        ('{"a":1 "b":2}', "invalid character '\"' after object key:value pair"),
        ("[1 2]", "invalid character '2' after array element"),
        ("nulx", "invalid character 'x' in literal null (expecting 'l')"),
        ('"\\x"', "invalid character 'x' in string escape code"),
        ('"\\u00g0"', "invalid character 'g' in \\u hexadecimal character escape"),
        ('{"a":01}', "invalid character '1' after object key:value pair"),
        ("{} x", "invalid character 'x' after top-level value"),
        ("-x", "invalid character 'x' in numeric literal"),
        ("1.x", "invalid character 'x' after decimal point in numeric literal"),
        ("1ex", "invalid character 'x' in exponent of numeric literal"),
        ("{'a':1}", "invalid character '\\'' looking for beginning of object key string"),
        ('{"a":"\n"}', "invalid character '\\n' in string literal"),
        ("hello", "invalid character 'h' looking for beginning of value"),
        ('{"a": [1, 2.5e-3, -0, "\\u00e9", true, null]}', ""),
    ],
)
def test_json_syntax_errors_have_gos_messages(text: str, wrong: str) -> None:
    assert syntax_error(text) == wrong


@given(st.text(alphabet='{}[]",:0123456789.-+eE\\utrfalsn \n', max_size=12))
def test_a_syntax_error_is_found_exactly_when_parsing_fails(text: str) -> None:
    try:
        orjson.loads(text)
    except orjson.JSONDecodeError:
        # Go takes escapes of half characters, which orjson refuses.
        assert syntax_error(text) or "\\u" in text
    else:
        assert not syntax_error(text)


def test_nesting_is_limited() -> None:
    assert not too_deep(b"[" * MAX_DEPTH + b"]" * MAX_DEPTH)
    assert too_deep(b"[" * (MAX_DEPTH + 1))
    assert not too_deep(b'["' + b"[" * 1000 + b'"]')
    with pytest.raises(ValueError, match="exceeded max depth"):
        parse_json(b'{"a":' * 1000)


def test_lone_surrogates_are_replaced_as_in_go() -> None:
    assert parse_json(b'{"a":"\\ud800"}') == {"a": "\ufffd"}
    assert parse_json(b'{"a":"\xff"}') == {"a": "\ufffd"}


def test_of_several_yaml_documents_the_first_is_read() -> None:
    assert parse_yaml(b"a: 1\n---\nb: 2\n") == {"a": 1}
    assert parse_yaml(b"") is None


@pytest.mark.parametrize("raw", [b"a: [", b"? [a]\n: b", b"a: .inf", b"a: &a [*a]", b"\xff"])
def test_invalid_yaml_is_rejected(raw: bytes) -> None:
    with pytest.raises(StatusError) as refused:
        parse_yaml(raw)
    assert refused.value.code == 400


def test_duplicate_keys_are_reported_unless_ignored() -> None:
    raw = b'{"data":{"a":"b","a":"c"},"data":{"d":"e"}}'
    assert object_body(raw, "", CONFIG_MAP, "Strict").duplicates == (
        'duplicate field "data.a"',
        'duplicate field "data"',
    )
    assert object_body(raw, "", CONFIG_MAP, "Ignore").duplicates == ()
    assert object_body(b'{"a":"x:y"}', "", CONFIG_MAP, "Strict").duplicates == ()
    assert patch_body(b'[{"op":"add","op":"test"}]', "json", "Warn").duplicates == (
        'json patch duplicate field "[0].op"',
    )


@pytest.mark.parametrize(
    ("raw", "content_type", "code", "message"),
    [
        (b"", "", 400, "json parse error: unexpected end of JSON input (<empty>)"),
        (b"{", "application/json", 400, "(must be of type ConfigMap): couldn't get version/kind; json parse error: "),
        (b'{"a":"' + b"x" * 40, "", 400, '({"a":"xxxxxxxxxxxxxxxxxxxxxxxx ...)'),
        (b"hello", "", 400, "(68656c6c6f)"),
        (b"{}", "text/plain", 415, "application/json, application/yaml, application/vnd.kubernetes.protobuf"),
        (b"{}", "application/vnd.kubernetes.protobuf", 400, "expected prefix [107 56 115 0]"),
    ],
)
def test_invalid_bodies_are_rejected(raw: bytes, content_type: str, code: int, message: str) -> None:
    with pytest.raises(StatusError) as refused:
        object_body(raw, content_type, CONFIG_MAP, "Warn")
    assert refused.value.code == code
    assert message in refused.value.message
