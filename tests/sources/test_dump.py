"""Dumps in all supported layouts give the same objects, logs and diagnosis."""

import gzip
import io
import sys
import tarfile
import zipfile
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import orjson
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from scenarios.record import FOLDER
from tests.sources.dump_layouts import (
    LAYOUTS,
    cluster_info,
    get_json,
    get_raw,
    get_yaml,
    must_gather,
    support_bundle,
    tar,
    zipped,
)

from quorate.diagnose.dump_evidence import evidence_for_targets
from quorate.diagnose.target import parse_target
from quorate.model.unseen import UNNAMED_CONTAINER
from quorate.sources.dump import reader as dump_module
from quorate.sources.dump import slices
from quorate.sources.dump import text as dump_text
from quorate.sources.dump.reader import DumpError, DumpFiles, read_deferred
from quorate.sources.dump.scope import Scope

Obj = dict[str, Any]

LOGS = {("prod", "db-0", "app", False): "all is well\n", ("prod", "db-0", "app", True): "panic: no such table\n"}


@pytest.fixture(scope="session")
def objects() -> list[Obj]:
    return DumpFiles([FOLDER / "crash-application.application.tar.xz"]).read().objects


def keyed(found: list[Obj]) -> dict[tuple[str, str, str], Obj]:
    return {(o["kind"], o["metadata"].get("namespace", ""), o["metadata"]["name"]): o for o in found}


@pytest.mark.parametrize("name", LAYOUTS)
def test_every_layout_is_read(tmp_path: Path, objects: list[Obj], name: str) -> None:
    path = LAYOUTS[name](tmp_path, objects, LOGS)
    dump = DumpFiles([path]).read()
    expected = keyed(objects)
    found = keyed(dump.objects)
    if name.startswith("cluster-info"):
        kinds = {"Node", "Event", "Service", "DaemonSet", "Deployment", "ReplicaSet", "Pod"}
        expected = {k: o for k, o in expected.items() if k[0] in kinds}
    assert found == expected
    assert {"pods", "events", "nodes"} <= dump.listed
    assert dump.remarks == []


@pytest.mark.parametrize("name", ["cluster-info dump", "cluster-info dump, printed", "must-gather", "support bundle"])
def test_logs_are_found(tmp_path: Path, objects: list[Obj], name: str) -> None:
    logs = DumpFiles([LAYOUTS[name](tmp_path, objects, LOGS)]).read().logs
    assert logs.get(("prod", "db-0", "app", False)) == ["all is well"]
    if not name.startswith("cluster-info"):  # which has no logs of earlier runs
        assert logs.get(("prod", "db-0", "app", True)) == ["panic: no such table"]
    assert logs.get(("prod", "db-1", "app", False)) == ()


def test_a_refusal_is_no_log(tmp_path: Path, objects: list[Obj]) -> None:
    refusals = {
        (
            "prod",
            "db-0",
            "app",
            False,
        ): 'Request log error: an error on the server ("unknown") has prevented the request from succeeding',
        (
            "prod",
            "db-0",
            "app",
            True,
        ): 'Error from server (BadRequest): previous terminated container "app" in pod "db-0" not found',
    }
    logs = DumpFiles([support_bundle(tmp_path, objects, refusals)]).read().logs
    assert [logs.get(key) for key in refusals] == [(), ()]


@pytest.mark.parametrize("packed", ["dump.tar", "dump.tar.gz", "dump.tgz", "dump.tar.xz", "dump.zip", "dump"])
@pytest.mark.parametrize("piped", [False, True])
def test_archives(
    tmp_path: Path, objects: list[Obj], packed: str, piped: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder, to = support_bundle(tmp_path / "in", objects, LOGS), tmp_path / packed
    if packed.endswith("zip"):
        zipped(folder, to)
    else:
        tar(folder, to, {"gz": "w:gz", "tgz": "w:gz", "xz": "w:xz"}.get(packed.rpartition(".")[2], "w"))
    if piped:
        monkeypatch.setattr(sys, "stdin", SimpleNamespace(buffer=io.BytesIO(to.read_bytes())))
        to = Path("-")
    dump = DumpFiles([to]).read()
    assert keyed(dump.objects) == keyed(objects)
    assert dump.logs.get(("prod", "db-0", "app", True)) == ["panic: no such table"]


def test_one_compressed_file(tmp_path: Path, objects: list[Obj]) -> None:
    (tmp_path / "all.json.gz").write_bytes(gzip.compress(get_json(tmp_path, objects, {}).read_bytes()))
    assert keyed(DumpFiles([tmp_path / "all.json.gz"]).read().objects) == keyed(objects)


def test_several_at_once(tmp_path: Path, objects: list[Obj]) -> None:
    some, rest = objects[:50], objects[50:]
    paths = [get_json(tmp_path / "a", some, {}), get_yaml(tmp_path / "b", rest, {})]
    assert keyed(DumpFiles(paths).read().objects) == keyed(objects)


# -- cutting


@pytest.fixture
def cut_all(monkeypatch: pytest.MonkeyPatch) -> None:
    """Split small files, too, at unusual places."""
    monkeypatch.setattr(slices, "MIN_FILE_BYTES", {"json": 0, "yaml": 0})
    monkeypatch.setattr(slices, "BLOCK", 70_001)
    monkeypatch.setattr(dump_module, "SMALL_BYTES", 0)


CUT = {"get -o json": get_json, "get --raw": get_raw, "get -o yaml": get_yaml, "cluster-info dump": cluster_info}


@pytest.mark.usefixtures("cut_all")
@pytest.mark.parametrize("name", CUT)
@pytest.mark.parametrize("raw_events", [False, True])
def test_split_files_give_the_same_objects(tmp_path: Path, objects: list[Obj], name: str, raw_events: bool) -> None:
    path = CUT[name](tmp_path, objects, {})
    dump = DumpFiles([path]).read(raw_events=raw_events)
    events = dump.events.within(None) if dump.events is not None else []
    expected = keyed(objects)
    if name == "cluster-info dump":
        expected = {k: o for k, o in expected.items() if k in keyed([*dump.objects, *events])}
        assert {k[0] for k in expected} == {"Node", "Event", "Service", "Deployment", "ReplicaSet", "Pod"} - {
            kind for kind in ("Deployment", "ReplicaSet") if not any(o["kind"] == kind for o in objects)
        }
    assert keyed([*dump.objects, *events]) == expected


@pytest.mark.usefixtures("cut_all")
@pytest.mark.parametrize("name", CUT)
def test_a_scope_limits_the_objects(tmp_path: Path, objects: list[Obj], name: str) -> None:
    elsewhere = [
        {**o, "metadata": {**o["metadata"], "namespace": "other", "uid": o["metadata"]["uid"] + "x"}}
        for o in objects
        if o["metadata"].get("namespace") == "prod"
    ]
    files = DumpFiles([CUT[name](tmp_path, [*objects, *elsewhere], {})])
    everything = files.read()
    some = files.read(Scope(frozenset({"prod"})))
    spaces = {o["metadata"].get("namespace", "") for o in some.objects}
    assert "prod" in spaces and "other" not in spaces
    assert keyed(some.objects) == {
        k: o for k, o in keyed(everything.objects).items() if k[1] not in ("other", "default", "kube-public")
    }
    assert some.listed == everything.listed
    pods = files.read(Scope(frozenset({"prod"}), everywhere=frozenset({"pods"})))
    assert {o["metadata"]["namespace"] for o in pods.objects if o["kind"] == "Pod"} >= {"prod", "other"}


@pytest.mark.usefixtures("cut_all")
@pytest.mark.parametrize("layout", [get_json, get_yaml])
def test_nothing_of_other_namespaces_is_parsed(
    tmp_path: Path, objects: list[Obj], layout: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    inside = [o for o in objects if o["metadata"].get("namespace") == "prod"]
    inside.append(
        {
            "addressType": "IPv4",
            "apiVersion": "discovery.k8s.io/v1",
            "kind": "EndpointSlice",
            "metadata": inside[0]["metadata"],
        }
    )
    assert {"Event", "ControllerRevision", "Pod"} <= {o["kind"] for o in inside}
    parsed: list[slices.Piece] = []
    documents = slices.Piece.documents
    monkeypatch.setattr(slices.Piece, "documents", lambda piece: parsed.append(piece) or documents(piece))
    DumpFiles([layout(tmp_path, inside, {})]).read(Scope(frozenset({"elsewhere"})))
    assert [piece.frame for piece in parsed] == [True]


@pytest.mark.usefixtures("cut_all")
@pytest.mark.parametrize(("phase", "is_read"), [("Bound", False), ("Pending", True)])
def test_volumes_of_other_namespaces_are_read_if_a_claim_waits(
    tmp_path: Path, objects: list[Obj], phase: str, is_read: bool
) -> None:
    volume = next(o for o in objects if o["kind"] == "PersistentVolume")
    theirs = {
        **volume,
        "metadata": {"name": "theirs"},
        "spec": {**volume["spec"], "claimRef": {"namespace": "other", "name": "a"}},
    }
    changed = [{**o, "status": {"phase": phase}} if o["kind"] == "PersistentVolumeClaim" else o for o in objects]
    files = DumpFiles([get_json(tmp_path, [*changed, theirs], {})])
    evidence = evidence_for_targets(files, [parse_target(["sts/db"], "prod")])
    assert evidence is not None and evidence.get("persistentvolumes", "", volume["metadata"]["name"]) is not None
    assert (evidence.get("persistentvolumes", "", "theirs") is not None) == is_read


@pytest.mark.usefixtures("cut_all")
def test_blocks_of_other_namespaces_are_not_split(
    tmp_path: Path, objects: list[Obj], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(slices, "BLOCK", 9_001)
    pod, node = (next(o for o in objects if o["kind"] == kind) for kind in ("Pod", "Node"))
    theirs = [{**pod, "metadata": {"name": f"p{i}", "namespace": "other"}} for i in range(60)]
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q", "namespace": "other"}}
    files = DumpFiles(
        [get_json(tmp_path, [*theirs[:15], pod, *theirs[15:30], node, *theirs[30:45], quota, *theirs[45:]], {})]
    )
    looked_at: list[slices.Piece] = []
    monkeypatch.setattr(dump_module, "kind_of", lambda piece: looked_at.append(piece) or slices.kind_of(piece))
    dump = files.read(Scope(frozenset({"prod"})))
    assert keyed(dump.objects) == keyed([pod, node]) and dump.complete == {"pods", "nodes", "resourcequotas"}
    assert len(looked_at) < 30


@pytest.mark.usefixtures("cut_all")
def test_blocks_of_a_compact_list_are_skipped_too(
    tmp_path: Path, objects: list[Obj], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(slices, "BLOCK", 9_001)
    owners = [{"apiVersion": "v1", "kind": "Node", "name": name} for name in "ab"]
    spaces = ["prod" if i % 250 == 249 else "other" for i in range(1000)]
    pods = [
        {"metadata": {"name": f"p{i}", "namespace": n, "ownerReferences": owners[: i % 3]}}
        for i, n in enumerate(spaces)
    ]
    (tmp_path / "a.json").write_bytes(orjson.dumps({"kind": "PodList", "apiVersion": "v1", "items": pods}))
    looked_at: list[slices.Piece] = []
    monkeypatch.setattr(dump_module, "kind_of", lambda piece: looked_at.append(piece) or slices.kind_of(piece))
    dump = DumpFiles([tmp_path / "a.json"]).read(Scope(frozenset({"prod"})))
    assert [o["metadata"]["name"] for o in dump.objects] == ["p249", "p499", "p749", "p999"] and len(looked_at) < 800


def test_only_needed_files_are_parsed(tmp_path: Path, objects: list[Obj], monkeypatch: pytest.MonkeyPatch) -> None:
    folder = must_gather(tmp_path, objects, {})
    for file in folder.rglob("core/*.yaml"):
        file.unlink()
    parsed: list[bytes] = []
    real = dump_text.parse_yaml

    def counted(data: bytes) -> Any:
        parsed.append(data)
        return real(data)

    monkeypatch.setattr(dump_module, "parse_yaml", counted)
    monkeypatch.setattr(slices, "parse_yaml", counted)
    files = DumpFiles([folder])
    everything, pods = files.read(), {o["metadata"]["name"] for o in objects if o["kind"] == "Pod"}
    assert len(pods) > 1 and pods == {o["metadata"]["name"] for o in everything.objects if o["kind"] == "Pod"}
    parsed.clear()
    one = files.read(Scope(frozenset({"prod"}), frozenset({"db-1"})))
    assert [o["metadata"]["name"] for o in one.objects if o["kind"] == "Pod"] == ["db-1"]
    assert sum(b"\nkind: Pod\n" in text for text in parsed) == 1
    assert one.listed == everything.listed
    read_deferred(one, "pods")
    assert {o["metadata"]["name"] for o in one.objects if o["kind"] == "Pod"} == pods
    assert not [o for o in files.read(Scope(frozenset({"elsewhere"}))).objects if o["kind"] == "Pod"]


WORDS = st.text(alphabet='ab{}[]",:\\ \n-éitemskind', max_size=20)
VALUES = st.recursive(
    st.one_of(st.none(), st.integers(-9, 9), WORDS),
    lambda of: st.one_of(st.lists(of, max_size=3), st.dictionaries(WORDS, of, max_size=3)),
    max_leaves=6,
)
POD = st.builds(
    lambda name, spec: {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "prod"},
        "spec": spec,
    },
    st.sampled_from(["a", "b", "c", "d", "e"]),
    st.dictionaries(WORDS, VALUES, max_size=3),
)


@given(st.lists(POD, min_size=1, max_size=5, unique_by=lambda p: p["metadata"]["name"]), st.sampled_from([0, 2, None]))
@settings(max_examples=150, deadline=None)
def test_any_strings_in_a_list(tmp_path_factory: pytest.TempPathFactory, pods: list[Obj], indent: int | None) -> None:
    """Braces, quotes and line breaks in strings do not affect the split."""
    import json

    path = tmp_path_factory.mktemp("dump") / "pods.json"
    path.write_text(
        json.dumps({"apiVersion": "v1", "kind": "List", "items": pods}, indent=indent or None, separators=None)
    )
    least, block = slices.MIN_FILE_BYTES, slices.BLOCK
    slices.MIN_FILE_BYTES, slices.BLOCK = {"json": 0, "yaml": 0}, 97
    try:
        assert keyed(DumpFiles([path]).read().objects) == keyed(pods)
    finally:
        slices.MIN_FILE_BYTES, slices.BLOCK = least, block


# -- bad input


def damaged(text: bytes) -> bytes:
    return text[: len(text) * 2 // 3]


@pytest.mark.usefixtures("cut_all")
def test_a_truncated_file(tmp_path: Path, objects: list[Obj]) -> None:
    path = get_json(tmp_path, objects, {})
    path.write_bytes(damaged(path.read_bytes()))
    with pytest.raises(DumpError, match=r"all\.json: the JSON ends in the middle, at line \d+: the file is cut off"):
        DumpFiles([path]).read()


@pytest.mark.parametrize("packed", ["dump.tar.gz", "dump.zip"])
def test_a_truncated_archive(tmp_path: Path, objects: list[Obj], packed: str) -> None:
    folder, to = support_bundle(tmp_path / "in", objects, LOGS), tmp_path / packed
    zipped(folder, to) if packed.endswith("zip") else tar(folder, to, "w:gz")
    to.write_bytes(damaged(to.read_bytes()))
    with pytest.raises(DumpError, match=f"{packed}: the archive is damaged or cut off: "):
        DumpFiles([to]).read()


def flip(path: Path, at: int, size: int) -> None:
    """Invert some bytes of a file."""
    data = bytearray(path.read_bytes())
    data[at : at + size] = bytes(b ^ 255 for b in data[at : at + size])
    path.write_bytes(data)


@pytest.mark.parametrize("packed", ["dump.tar", "dump.tar.gz", "dump.tar.xz", "all.json.gz"])
def test_a_damaged_archive(tmp_path: Path, objects: list[Obj], packed: str) -> None:
    """Half of an archive must not look like a whole one, in which nothing is wrong."""
    to = tmp_path / packed
    if packed == "all.json.gz":
        to.write_bytes(gzip.compress(get_json(tmp_path, objects, {}).read_bytes()))
    else:
        tar(support_bundle(tmp_path / "in", objects, LOGS), to, {"gz": "w:gz", "xz": "w:xz"}.get(packed[9:], "w"))
    if packed == "dump.tar":
        with tarfile.open(to) as archive:
            at = archive.getmembers()[-1].offset
    else:
        at = to.stat().st_size // 2
    flip(to, at, 8)
    with pytest.raises(DumpError, match=f"{packed}: the archive is damaged or cut off: "):
        DumpFiles([to]).read()


def test_a_damaged_file_in_a_zip(tmp_path: Path, objects: list[Obj]) -> None:
    to = tmp_path / "dump.zip"
    zipped(support_bundle(tmp_path / "in", objects, LOGS), to)
    with zipfile.ZipFile(to) as archive:
        pods = next(info for info in archive.infolist() if info.filename.endswith("pods/prod.json"))
    flip(to, pods.header_offset + 30 + len(pods.filename) + pods.compress_size // 2, 8)
    dump = DumpFiles([to]).read()
    assert not any(o["kind"] == "Pod" and o["metadata"]["namespace"] == "prod" for o in dump.objects)
    (remark,) = dump.remarks
    assert "pods/prod.json: cannot be unpacked: " in remark


def test_damaged_files_are_named(tmp_path: Path, objects: list[Obj]) -> None:
    folder = support_bundle(tmp_path, objects, LOGS)
    (pods,) = folder.rglob("pods/prod.json")
    pods.write_bytes(damaged(pods.read_bytes()))
    dump = DumpFiles([folder]).read()
    assert not any(o["kind"] == "Pod" and o["metadata"]["namespace"] == "prod" for o in dump.objects)
    (remark,) = dump.remarks
    assert "pods/prod.json: the JSON ends in the middle" in remark


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("a.json", b"", "no file in it holds Kubernetes objects"),
        ("a.json", b'{"a": 1}', "no file in it holds Kubernetes objects"),
        ("a.json", b'{"items": [,]}', "not JSON at line 1, column 12: "),
        ("a.yaml", b"a: [1\nb: {", "not YAML at line 2: "),
        ("a.yaml", b"a: \x01", "not YAML: "),
        ("a.log", b"\n", "no file in it holds Kubernetes objects"),
    ],
)
def test_files_that_are_not_dumps(tmp_path: Path, name: str, content: bytes, message: str) -> None:
    (tmp_path / name).write_bytes(content)
    with pytest.raises(DumpError) as error:
        DumpFiles([tmp_path / name]).read()
    assert str(error.value).startswith(f"{tmp_path / name}: {message}") and "\n" not in str(error.value)


def test_missing_objects(tmp_path: Path) -> None:
    with pytest.raises(DumpError, match="nowhere: no such file or folder"):
        DumpFiles([tmp_path / "nowhere"]).read()
    with pytest.raises(DumpError, match="no file in it holds Kubernetes objects"):
        DumpFiles([tmp_path]).read()


def test_only_the_keys_of_secrets_are_kept(tmp_path: Path) -> None:
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "s", "namespace": "prod", "annotations": {"a": "hidden"}},
        "data": {"password": "aGlkZGVu"},
    }
    (tmp_path / "s.json").write_bytes(orjson.dumps(secret))
    (kept,) = DumpFiles([tmp_path]).read().objects
    assert kept["data"] == {"password": ""} and "hidden" not in str(kept)


def test_of_a_long_log_the_end_is_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dump_module, "MAX_TEXT_BYTES", 2000)
    monkeypatch.setattr(dump_module, "TEXT_TAIL_BYTES", 500)
    log = tmp_path / "app.log"
    end = "2026-01-01T00:00:01Z FATAL disk quota exceeded"
    log.write_text("".join(f"2026-01-01T00:00:00Z INFO request {i} handled\n" for i in range(100)) + end)
    read = DumpFiles([log]).read()
    [pod] = [o["metadata"] for o in read.objects if o["kind"] == "Pod"]
    lines = read.logs.get((pod.get("namespace", ""), pod["name"], UNNAMED_CONTAINER, False))
    assert end in lines and len(lines) < 20
