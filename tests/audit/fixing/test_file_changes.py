"""An edit changes what it must, in the style of the file, and nothing else."""

import json
from collections.abc import Sequence
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.audit.fixing.file_changes import ObjectEdit, edited_text
from quorate.kube import Obj, go_yaml
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.sources.manifests.reader import manifests_in
from quorate.sources.manifests.yaml_edits import EditError

HEAD = "apiVersion: v1\nkind: Set\nmetadata: {name: db}\n"
BUDGET = {"apiVersion": "policy/v1", "kind": "Budget", "metadata": {"name": "db"}, "spec": {"of": ["db"]}}


def edited(text: str, patch: Obj, added: Sequence[Obj] = ()) -> str:
    """Apply a merge patch to the object "db"."""
    manifest = next(m for m in manifests_in(text) if m.obj["metadata"]["name"] == "db")
    line = int(manifest.source.rpartition(":")[2])
    return edited_text(text, [ObjectEdit(line, manifest.obj, apply_merge_patch(manifest.obj, patch), tuple(added))])


CASES = {
    "a scalar keeps its comment": ("a:   2  # two\nb: 010\n", "a: 3", "a:   3  # two\nb: 010\n"),
    "text keeps its quotes": ("a: 'x'\nb: \"x\"\nc: x\n", "{a: z, b: z, c: z}", "a: 'z'\nb: \"z\"\nc: z\n"),
    "text that Go reads as something else": ("a: x\nb: 'x'\n", "{a: 'y', c: '08'}", "a: 'y'\nb: 'x'\nc: '08'\n"),
    "true is not 1": ("a: 1\n", "a: true", "a: true\n"),
    "an empty value": ("a:  # none\nb:\n", "{a: 1, b: {c: 1}}", "a: 1  # none\nb:\n  c: 1\n"),
    "empty braces": ("a: {}  # none\nb: 1\n", "a: {c: 1}", "a:  # none\n  c: 1\nb: 1\n"),
    "a key goes to the end of its map": (
        "a:\n  b:\n    c: 1 # c\n    # more about c\n\n# about d\nd: 1\n",
        "a: {e: 1}",
        "a:\n  b:\n    c: 1 # c\n    # more about c\n  e: 1\n\n# about d\nd: 1\n",
    ),
    "four blanks, and indented lists": (
        "a:\n    b:\n      -   x: 1\n",
        "c: {d: [{e: 1, f: 2}]}",
        "a:\n    b:\n      -   x: 1\nc:\n    d:\n      -   e: 1\n          f: 2\n",
    ),
    "after text of several lines": (
        "a: |\n  x\n  # y\n\nb: |+\n  z\n\n",
        "c: 1",
        "a: |\n  x\n  # y\n\nb: |+\n  z\n\nc: 1\n",
    ),
    "text of several lines": ("a: |\n  x\n  y\nb: 1\n", 'a: "x\\nz\\n"', "a: |\n  x\n  z\nb: 1\n"),
    "flow stays flow": (
        "a: { b: 1 }\nc: [x]\n",
        "{a: {d: {e: 'f,g'}}, c: [w, x]}",
        'a: { b: 1, d: {e: "f,g"} }\nc: [w, x]\n',
    ),
    "flow over several lines": ("a: {\n  b: 1  # b\n}\n", "a: {c: 2}", "a: {\n  b: 1,  # b\n  c: 2\n}\n"),
    "a key is removed with its comment": ("a:\n  # b\n  b: 1 # b\n  c: 2\n", "a: {b: null}", "a:\n  # b\n  c: 2\n"),
    "the only key is removed": ("a:\n  b: 1\nc: 2\n", "a: {b: null}", "a: {}\nc: 2\n"),
    "the first key of an item is removed": ("a:\n- b: 1\n  c: 2\n", "a: [{c: 2}]", "a:\n- c: 2\n"),
    "items are found by name": (
        "a:\n- name: p # p\n- name: q # q\n",
        "a: [{name: o}, {name: q, v: 1}, {name: r}]",
        "a:\n- name: o # p\n- name: q # q\n  v: 1\n- name: r\n",
    ),
    "the last of two equal keys counts": ("a: 1\na: 2\n", "a: 3", "a: 1\na: 3\n"),
    "no line break at the end": ("a: 1", "b: 2", "a: 1\nb: 2"),
    "letters of several bytes": ("a: 😀ü # é\nb: 1\n", "b: 2", "a: 😀ü # é\nb: 2\n"),
    "an alias is written out": ("a: &x {b: 1}\nc: *x\n", "c: {d: 2}", "a: &x {b: 1}\nc:\n  b: 1\n  d: 2\n"),
    "an anchor and its alias change alike": ("a: &x 1\nc: *x\n", "{a: 2, c: 2}", "a: &x 2\nc: *x\n"),
    "a merged key is overridden": ("a: &x {b: 1}\nc:\n  <<: *x\n", "c: {b: 2}", "a: &x {b: 1}\nc:\n  <<: *x\n  b: 2\n"),
}


@pytest.mark.parametrize("newline", ["\n", "\r\n"], ids=["LF", "CRLF"])
@pytest.mark.parametrize(("before", "patch", "after"), CASES.values(), ids=CASES)
def test_an_edit(before: str, patch: str, after: str, newline: str) -> None:
    text = (HEAD + before).replace("\n", newline)
    assert edited(text, go_yaml.load(patch)) == (HEAD + after).replace("\n", newline)


@pytest.mark.parametrize(
    ("text", "patch", "reason"),
    [
        ("a: &x {b: 1}\nc: *x\n", "a: {b: 2}", "inside the anchor &x"),
        ("a: &x {b: 1}\nc: {<<: *x, d: 1}\n", "{a: {b: 2}, c: {d: 2}}", "inside the anchor &x"),
        ("a: &x {b: 1}\nc: {<<: *x, d: 1}\n", "c: {b: null}", "comes from another place"),
        ("a: &x {b: 1}\nc: *x\n", "a: null", "not read the edited file as intended"),
        ("a: |\n  without a line break", "b: 1", "add one"),
    ],
)
def test_an_edit_that_would_change_another_place_is_refused(text: str, patch: str, reason: str) -> None:
    with pytest.raises(EditError, match=reason):
        edited(HEAD + text, go_yaml.load(patch))


def test_other_documents_stay_and_a_new_object_goes_to_the_end() -> None:
    other = "apiVersion:   v1\nkind: 'Other'\nmetadata:\n name: x\n"
    before = f"# head\n---\n{other}--- # next\n\n{HEAD}a:\n    b:\n        - 1\n---\n---\n{other}...\n"
    new = "---\napiVersion: policy/v1\nkind: Budget\nmetadata:\n    name: db\nspec:\n    of:\n        - db\n"
    assert edited(before, {"a": {"b": [2]}}, [BUDGET]) == before.replace("- 1", "- 2") + new
    assert edited(f"{HEAD}---\n", {}, [BUDGET]).count("---") == 1


def test_a_list_gets_the_new_object_as_an_item() -> None:
    before = "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Set\n  metadata: {name: db}\nkind: List\n"
    new = "  a: 1\n- apiVersion: policy/v1\n  kind: Budget\n  metadata:\n    name: db\n  spec:\n    of:\n    - db\n"
    assert edited(before, {"a": 1}, [BUDGET]) == before.replace("kind: List", f"{new}kind: List")


def test_an_item_without_a_kind_gets_none() -> None:
    before = "apiVersion: v1\nkind: SetList\nitems:\n- metadata: {name: db}\n"
    assert edited(before, {"a": 1}, [BUDGET]).startswith(f"{before}  a: 1\n---\n")


@pytest.mark.parametrize("indent", [None, 4, "\t"])
def test_json_stays_json(indent: int | str | None) -> None:
    obj = {**go_yaml.load(HEAD), "a": {"b": "😀", "c": [], "d": 1}}
    patch = {"a": {"c": [{"e": "f"}], "d": None, "g": {"h": True}}}

    def written(*objects: Obj) -> str:
        return "".join(json.dumps(o, indent=indent) + "\n" for o in objects)

    assert edited(written(obj), patch, [BUDGET]) == written(apply_merge_patch(obj, patch), BUDGET)
    before, after = ({"kind": "List", "items": items} for items in ([obj], [obj, BUDGET]))
    assert edited(written(before), {}, [BUDGET]) == written(after)


TEXTS = st.sampled_from(
    ["a", "b", "", "y", "1", "- a", "a: b", "a #b", "it's", "a\nb\n", "a\n\n", " a\nb", "{", "ü", "a " * 50]
)
KEYS = st.sampled_from(["a", "b", "c", "name", "on", "a/b"])
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers(0, 2) | TEXTS,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(KEYS, inner, max_size=3),
    max_leaves=8,
)


@settings(max_examples=30, deadline=None, derandomize=True)
@given(old=VALUES, new=VALUES, layout=st.sampled_from(["block", "short", "flow", "json"]), is_crlf=st.booleans())
def test_any_value_can_become_any_other(old: Any, new: Any, layout: str, is_crlf: bool) -> None:
    before, after = ({**go_yaml.load(HEAD), "spec": value, "status": 1} for value in (old, new))
    if layout == "flow":
        text = HEAD + f"spec: {json.dumps(old, indent=1)}\nstatus: 1\n"
    else:
        text = (
            json.dumps(before, indent=2)
            if layout == "json"
            else go_yaml.dump(before, short=layout == "short", width=40)
        )
    text = text.replace("\n", "\r\n") if is_crlf else text
    result = edited_text(text, [ObjectEdit(1, before, after)])
    assert yaml.safe_load(result) == after
    assert result.count("\r\n") == (result.count("\n") if is_crlf else 0)
