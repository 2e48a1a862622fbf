"""YAML with CEL expressions."""

from typing import Any

import pytest

from quorate.software.templates import TemplateError, render

SPEC = {"spec": {"size": 3, "zones": ["a", "b"], "note": "${spec.size}"}}


@pytest.mark.parametrize(
    ("template", "value"),
    [
        ("${spec.size - 1}", 2),
        ("${spec.size} of ${spec.size > 1}", "3 of true"),
        ("${ {'a': {'b': 1}}.a }", {"b": 1}),
        ("${spec.note}", "${spec.size}"),
        ({"a": "${spec.?absent}", "b": {"c": "${spec.?absent}"}, "emptyDir": {}}, {"emptyDir": {}}),
        (["${spec.zones}", "${spec.?absent}", "c"], ["a", "b", "c"]),
        ([{"if": "${spec.size > 3}", "a": 1}], None),
        ({"variables": {"n": "${spec.size}", "m": "${n * 2}"}, "if": "${m == 6}", "k${n}": "${m}"}, {"k3": 6}),
        (
            [{"for-each": {"zone": "${spec.zones}", "n": "${zone_index + 1}"}, "name": "${zone}${n}"}],
            [{"name": "a0"}, {"name": "b0"}, {"name": "b1"}],
        ),
    ],
)
def test_values(template: Any, value: Any) -> None:
    assert render(template, SPEC) == value


@pytest.mark.parametrize(
    ("template", "message"),
    [
        ("${spec.absent}", "no such key: absent"),
        ("${spec.size +}", "not CEL"),
        ("zones ${spec.zones}", "neither a text nor a number"),
        ([{"for-each": {"n": "${spec.size * 1000000000}"}, "a": 1}], "at most 200"),
        ([{"for-each": {"n": "${spec.note}"}, "a": 1}], "not a list"),
    ],
)
def test_errors(template: Any, message: str) -> None:
    with pytest.raises(TemplateError, match=message):
        render(template, SPEC)
