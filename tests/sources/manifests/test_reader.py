"""Manifests are read with their places, and what is wrong is named with file and line."""

from pathlib import Path

import pytest

from quorate.sources.manifests.reader import ManifestError, manifests_in, read_manifests

POD = "{apiVersion: v1, kind: Pod, metadata: {name: a}}"
GOOD = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
---
# nothing here
---
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Secret, metadata: {name: b, annotations: {made: 2026-01-01}}}
"""


def test_documents_have_their_line_and_dates_stay_text(tmp_path: Path) -> None:
    file = tmp_path / "all.yaml"
    file.write_text(GOOD)
    read = read_manifests([str(file)])
    assert [(m.source, m.obj["metadata"]["name"]) for m in read] == [(f"{file}:1", "a"), (f"{file}:7", "b")]
    assert read[1].obj["metadata"]["annotations"]["made"] == "2026-01-01"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("kind: [", "bad.yaml:2: "),
        ("apiVersion: v1\nkind: Pod\nmetadata:\n\tname: x\n", "bad.yaml:4: "),
        ("- a\n- b\n", "bad.yaml:1: expected a Kubernetes object, found a list"),
        ("\n\nkind: Pod\n", "bad.yaml:3: apiVersion is missing: not a Kubernetes object"),
        ("apiVersion: v1\nkind: Pod\n", "bad.yaml:1: Pod without metadata.name"),
    ],
)
def test_errors_name_file_and_line(tmp_path: Path, text: str, message: str) -> None:
    file = tmp_path / "bad.yaml"
    file.write_text(text)
    with pytest.raises(ManifestError) as error:
        read_manifests([str(file)])
    assert message in str(error.value)
    assert "\n" not in str(error.value)


def test_a_missing_path_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(ManifestError, match="no such file or folder"):
        read_manifests([str(tmp_path / "none")])


def test_of_a_key_that_is_written_twice_the_last_one_counts() -> None:
    first, second = manifests_in(f"{POD}\n---\n{POD[:-1]}, spec: {{a: 1,\na: 2}}}}\n", "a.yaml")
    assert first.warnings == () and second.obj["spec"] == {"a": 2}
    assert second.warnings == ('a.yaml:4: key "a" is written twice; the last one counts, as for kubectl',)


def test_items_of_a_list_have_its_kind() -> None:
    text = "apiVersion: v1\nkind: PodList\nitems: [{metadata: {name: a}}, {metadata: {name: b}}]\n"
    assert [m.obj for m in manifests_in(text)] == [
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}} for name in "ab"
    ]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_files_of_other_systems_are_read(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "a.yaml"
    file.write_bytes(f"{POD[:-1]},\r\nspec: {{a: é}}}}\r\n---\r\n{POD}\r\n".encode(encoding))
    assert [m.source for m in read_manifests([str(file)])] == [f"{file}:1", f"{file}:4"]
    assert read_manifests([str(file)])[0].obj["spec"] == {"a": "é"}


def test_anchors_and_merges_are_read(tmp_path: Path) -> None:
    file = tmp_path / "a.yaml"
    file.write_text("apiVersion: v1\nkind: Pod\nmetadata: {name: a, labels: &l {a: b}}\nspec: {<<: *l, c: d}\n")
    assert read_manifests([str(file)])[0].obj["spec"] == {"a": "b", "c": "d"}


def test_an_empty_list_has_no_objects() -> None:
    assert manifests_in("apiVersion: v1\nkind: List\nitems:\n") == []
    with pytest.raises(ManifestError, match="expected a Kubernetes object, found nothing"):
        manifests_in("apiVersion: v1\nkind: List\nitems: [null]\n")
