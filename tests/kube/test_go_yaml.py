"""YAML is read and written as kubectl does. The expected values were printed by `kubectl annotate --local -o json` 1.33."""

from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from quorate.kube.go_yaml import YamlError, decode, documents, dump, load, load_document

SCALARS: dict[str, Any] = {
    "y": True,
    "N": False,
    "yes": True,
    "Off": False,
    "tRue": "tRue",
    "~": None,
    "Null": None,
    "": None,
    "=": "=",
    "<<": "<<",
    "22:30": "22:30",
    "1:2:3": "1:2:3",
    "2001-01-01": "2001-01-01",
    "2001-01-01T00:00:00Z": "2001-01-01T00:00:00Z",
    "08": 8,
    "010": 8,
    "0o17": 15,
    "0b11": 3,
    "-0b1": -1,
    "0x1F": 31,
    "0X1f": 31,
    "0b2": "0b2",
    "0x": "0x",
    "1_000": 1000,
    "1_": 1,
    "_1": "_1",
    ".5": 0.5,
    ".5_0": 0.5,
    "._5": "._5",
    "5.": 5,
    "+1": 1,
    "-.5": -0.5,
    "+": "+",
    ".": ".",
    "1e3": 1000,
    "12e03": 12000,
    "1e400": "1e400",
    "1e-7": 1e-7,
    "1.27": 1.27,
    "1.30": 1.3,
    "1.2.3": "1.2.3",
    "1Gi": "1Gi",
    "0777777777777777777777777777": 7.77777777777777777e26,
    "123456789012345678901": 123456789012345678901.0,
    "'08'": "08",
    '"y"': "y",
    "!!str 1": "1",
    "!!int '3'": 3,
    "!!float 3": 3,
    "!!binary aGk=": "hi",
    "!own 3": "3",
}


@pytest.mark.parametrize(("text", "value"), SCALARS.items(), ids=str)
def test_scalars(text: str, value: Any) -> None:
    read = load(f"a: {text}")["a"]
    assert (read, type(read)) == (value, type(value))


def test_keys_become_text_one_by_one() -> None:
    assert load(b"y: a\n1: b\n1.5: c\n08: d") == {"true": "a", "1": "b", "1.5": "c", "8": "d"}


def test_a_merge_replaces_the_keys_before_it() -> None:
    text = "a: &x {b: 1, c: 2}\nd: {<<: *x, b: 3}\ne: {b: 3, <<: *x}\nf: {<<: [{b: 5}, *x]}\ng: {'<<': 1}\n"
    read = load_document(text)
    assert read.value["d"] == {"b": 3, "c": 2} and read.value["e"] == {"b": 1, "c": 2}
    assert read.value["f"] == {"b": 5, "c": 2} and read.value["g"] == {"<<": 1}
    assert read.duplicates == ()


@pytest.mark.parametrize(
    ("text", "line", "problem"),
    [
        ("a: [", 2, "did not find expected node content"),
        ("a:\n\tb: 1", 2, "found character that cannot start any token"),
        ("a: 1\n? [a]\n: b", 2, "invalid map key"),
        ("a: .inf", 1, r"json: unsupported value: \+Inf"),
        ("a: &a [*a]", 1, "contains itself"),
        ("a: {<<: 1}", 1, "map merge requires map"),
        ("a: !!int x", 1, "cannot decode !!str `x` as a !!int"),
        ("a: \x01", 0, "control characters are not allowed"),
        ("a: 1\n--- {b: 2}", 2, "invalid document separator"),
        ("a: 1\n---\nb: ]", 3, "did not find expected"),
    ],
)
def test_errors_have_the_line_of_the_file(text: str, line: int, problem: str) -> None:
    with pytest.raises(YamlError, match=problem) as error:
        list(documents(text))
    assert error.value.line == line


@pytest.mark.parametrize(
    "text", ['{"a": [1, "2", null, true]}', '{"a": 1, "a": 2}', '{"a": 1.0}', '{"a": NaN}', "{a: 1}"]
)
def test_json_between_separators_is_read_as_yaml(text: str) -> None:
    quick, slow = (list(documents(f"a: 1\n---\n{start}{text}\n"))[1] for start in ("", " "))
    assert repr((quick.value, quick.line, quick.duplicates)) == repr((slow.value, slow.line, slow.duplicates))


def test_a_big_document_may_have_an_alias() -> None:
    read = load("a: &a [1]\nb: *a\nc: [" + "1," * 5000 + "]\n")
    assert read["b"] == [1] and len(read["c"]) == 5000


def test_excessive_aliases_are_rejected() -> None:
    lines = ["a0: &a0 [1,1,1,1,1,1,1,1,1,1]"]
    lines += [f"a{i}: &a{i} [{','.join([f'*a{i - 1}'] * 10)}]" for i in range(1, 9)]
    with pytest.raises(YamlError, match="excessive aliasing"):
        load("\n".join(lines))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", []),
        ("# nothing\n---\n\n--- # here\n", []),
        ("a: 1\n---\nb: 2\n--- \nc: 3", [(1, {"a": 1}), (3, {"b": 2}), (5, {"c": 3})]),
        ("--- # first\r\n\r\na: 1\r\n---\r\nb: 2\r\n", [(3, {"a": 1}), (5, {"b": 2})]),
        ("a: 1\n...\nb: 2\n", [(1, {"a": 1})]),
        ('{"a": 1}{"b": "y"}\n\n{"c":\n3}\n', [(1, {"a": 1}), (1, {"b": "y"}), (3, {"c": 3})]),
        ('{"a": 1}\n---\n{"b": 2}\n---\nc: 08\n', [(1, {"a": 1}), (3, {"b": 2}), (5, {"c": 8})]),
        ("{a: 1}\n---\n{b: 2}\n", [(1, {"a": 1}), (3, {"b": 2})]),
    ],
)
def test_documents_are_separated_as_kubectl_does(text: str, expected: list[tuple[int, Any]]) -> None:
    assert [(d.line, d.value) for d in documents(text)] == expected


def test_duplicate_keys_are_reported_with_their_lines() -> None:
    read = next(documents("---\na: 1\nb: {c: 1,\nc: 2}\na: 2\n"))
    assert read.value == {"a": 2, "b": {"c": 2}} and read.duplicates == ((4, "c"), (5, "a"))


def test_text_is_decoded_by_its_mark() -> None:
    assert [decode("é".encode(e)) for e in ("utf-8", "utf-8-sig", "utf-16")] == ["é"] * 3
    assert decode(b"caf\xe9") == "caf\ufffd"


@pytest.mark.parametrize(
    "text",
    ["08", "y", "1e3", "22:30", "0x1F", "0o17", "~", "=", "<<", "2026-01-01", "", " a", "a: b", "#", "1_0", ".5"],
)
def test_text_that_would_read_as_something_else_is_quoted(text: str) -> None:
    assert dump({"a": text}) in (f"a: '{text}'\n", f'a: "{text}"\n')


@given(
    st.recursive(
        st.none()
        | st.booleans()
        | st.integers(-(1 << 63), (1 << 63) - 1)
        | st.floats(allow_nan=False, allow_infinity=False)
        | st.text(st.characters(exclude_categories=["Cs"]))
        | st.sampled_from([k for k in SCALARS if k]),
        lambda inner: (
            st.lists(inner, max_size=3)
            | st.dictionaries(st.sampled_from([*SCALARS]) | st.text("abc"), inner, max_size=3)
        ),
        max_leaves=8,
    ),
    st.booleans(),
)
def test_what_is_written_reads_the_same(value: Any, short: bool) -> None:
    assert load(dump([value], short=short)) == [value]


def test_shared_values_are_written_out_and_lines_stay_readable() -> None:
    shared = {"a": [1]}
    assert dump({"b": shared, "c": shared}, short=True) == "b:\n  a: [1]\nc:\n  a: [1]\n"


def test_a_short_text_can_be_added_to_a_file() -> None:
    assert dump({"a": 1, "b": 2}, short=True) == "a: 1\nb: 2\n"
    assert dump({"script": "a\nb\n"}) == "script: |\n  a\n  b\n"
    assert yaml.safe_load(dump({"a": "on", "b": "22:30"})) == {"a": "on", "b": "22:30"}


def test_an_anchor_may_be_defined_again() -> None:
    assert load("[&a 1, *a, &a [2], *a]") == [1, 1, [2], [2]]
