"""Dumps in all supported layouts give the same objects, logs and diagnosis."""

import gzip
import io
import sys
import tarfile
import tracemalloc
import zipfile
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import orjson
import pytest
from scenarios.record import FOLDER
from tests.sources.dump.layouts import LAYOUTS, get_json, get_yaml, support_bundle, tar, zipped

from quorate.model.unknown_fields import UNNAMED_CONTAINER
from quorate.sources.dump import files
from quorate.sources.dump import reader as dump_module
from quorate.sources.dump.files import DumpError
from quorate.sources.dump.reader import Dump

Obj = dict[str, Any]

LOGS = {("prod", "db-0", "app", False): "all is well\n", ("prod", "db-0", "app", True): "panic: no such table\n"}


@pytest.fixture(scope="session")
def objects() -> list[Obj]:
    return Dump([FOLDER / "crash-application.application.tar.xz"]).objects


def keyed(found: list[Obj]) -> dict[tuple[str, str, str], Obj]:
    return {(o["kind"], o["metadata"].get("namespace", ""), o["metadata"]["name"]): o for o in found}


@pytest.mark.parametrize("name", LAYOUTS)
def test_every_layout_is_read(tmp_path: Path, objects: list[Obj], name: str) -> None:
    path = LAYOUTS[name](tmp_path, objects, LOGS)
    dump = Dump([path])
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
    logs = Dump([LAYOUTS[name](tmp_path, objects, LOGS)]).logs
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
    logs = Dump([support_bundle(tmp_path, objects, refusals)]).logs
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
    dump = Dump([to])
    assert keyed(dump.objects) == keyed(objects)
    assert dump.logs.get(("prod", "db-0", "app", True)) == ["panic: no such table"]


def test_one_compressed_file(tmp_path: Path, objects: list[Obj]) -> None:
    (tmp_path / "all.json.gz").write_bytes(gzip.compress(get_json(tmp_path, objects, {}).read_bytes()))
    assert keyed(Dump([tmp_path / "all.json.gz"]).objects) == keyed(objects)


def test_several_at_once(tmp_path: Path, objects: list[Obj]) -> None:
    some, rest = objects[:50], objects[50:]
    paths = [get_json(tmp_path / "a", some, {}), get_yaml(tmp_path / "b", rest, {})]
    assert keyed(Dump(paths).objects) == keyed(objects)


def test_a_large_file_is_read_in_place(tmp_path: Path, objects: list[Obj], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.sources.dump.documents.LARGE", 1)
    assert keyed(Dump([get_yaml(tmp_path / "a", objects, {})]).objects) == keyed(objects)
    monkeypatch.setattr("quorate.sources.dump.reader.parse_documents", None)
    assert keyed(Dump([get_json(tmp_path / "b", objects, {})]).objects) == keyed(objects)


# -- bad input


def damaged(text: bytes) -> bytes:
    return text[: len(text) * 2 // 3]


def test_a_truncated_file(tmp_path: Path, objects: list[Obj]) -> None:
    path = get_json(tmp_path, objects, {})
    path.write_bytes(damaged(path.read_bytes()))
    with pytest.raises(DumpError, match=r"all\.json: unexpected end of JSON at line \d+: the file is cut off"):
        Dump([path])


@pytest.mark.parametrize("packed", ["dump.tar.gz", "dump.zip"])
def test_a_truncated_archive(tmp_path: Path, objects: list[Obj], packed: str) -> None:
    folder, to = support_bundle(tmp_path / "in", objects, LOGS), tmp_path / packed
    zipped(folder, to) if packed.endswith("zip") else tar(folder, to, "w:gz")
    to.write_bytes(damaged(to.read_bytes()))
    with pytest.raises(DumpError, match=f"{packed}: the archive is damaged or cut off: "):
        Dump([to])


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
        Dump([to])


def test_a_damaged_file_in_a_zip(tmp_path: Path, objects: list[Obj]) -> None:
    to = tmp_path / "dump.zip"
    zipped(support_bundle(tmp_path / "in", objects, LOGS), to)
    with zipfile.ZipFile(to) as archive:
        pods = next(info for info in archive.infolist() if info.filename.endswith("pods/prod.json"))
    flip(to, pods.header_offset + 30 + len(pods.filename) + pods.compress_size // 2, 8)
    dump = Dump([to])
    assert not any(o["kind"] == "Pod" and o["metadata"]["namespace"] == "prod" for o in dump.objects)
    (remark,) = dump.remarks
    assert "pods/prod.json: cannot be unpacked: " in remark


def test_damaged_files_are_named(tmp_path: Path, objects: list[Obj]) -> None:
    folder = support_bundle(tmp_path, objects, LOGS)
    (pods,) = folder.rglob("pods/prod.json")
    pods.write_bytes(damaged(pods.read_bytes()))
    dump = Dump([folder])
    assert not any(o["kind"] == "Pod" and o["metadata"]["namespace"] == "prod" for o in dump.objects)
    (remark,) = dump.remarks
    assert "pods/prod.json: unexpected end of JSON" in remark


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
        Dump([tmp_path / name])
    assert str(error.value).startswith(f"{tmp_path / name}: {message}") and "\n" not in str(error.value)


def test_missing_objects(tmp_path: Path) -> None:
    with pytest.raises(DumpError, match="nowhere: no such file or folder"):
        Dump([tmp_path / "nowhere"])
    with pytest.raises(DumpError, match="no file in it holds Kubernetes objects"):
        Dump([tmp_path])


def test_only_the_keys_of_secrets_are_kept(tmp_path: Path) -> None:
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "s", "namespace": "prod", "annotations": {"a": "hidden"}},
        "data": {"password": "aGlkZGVu"},
    }
    (tmp_path / "s.json").write_bytes(orjson.dumps(secret))
    (kept,) = Dump([tmp_path]).objects
    assert kept["data"] == {"password": ""} and "hidden" not in str(kept)


def test_of_a_long_log_the_end_is_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dump_module, "MAX_TEXT", 2000)
    monkeypatch.setattr(dump_module, "TEXT_TAIL", 500)
    log = tmp_path / "app.log"
    end = "2026-01-01T00:00:01Z FATAL disk quota exceeded"
    log.write_text("".join(f"2026-01-01T00:00:00Z INFO request {i} handled\n" for i in range(100)) + end)
    read = Dump([log])
    [pod] = [o["metadata"] for o in read.objects if o["kind"] == "Pod"]
    lines = read.logs.get((pod.get("namespace", ""), pod["name"], UNNAMED_CONTAINER, False))
    assert end in lines and len(lines) < 20
    assert read.remarks[0].startswith("only the end was read") and "app.log" in read.remarks[0]


# -- limits

POD = orjson.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-0", "namespace": "prod"}})


def packed(to: Path, contents: dict[str, bytes], method: int = zipfile.ZIP_DEFLATED) -> Path:
    if to.suffix == ".zip":
        with zipfile.ZipFile(to, "w", method) as zip_file:
            for name, content in contents.items():
                zip_file.writestr(name, content)
        return to
    with tarfile.open(to, "w:gz") as archive:
        for name, content in contents.items():
            info = tarfile.TarInfo(name)
            info.size = len(content)
            archive.addfile(info, io.BytesIO(content))
    return to


@pytest.mark.parametrize("name", ["dump.zip", "dump.tar.gz"])
def test_of_a_packed_log_only_the_end_is_kept(tmp_path: Path, name: str) -> None:
    path = packed(tmp_path / name, {"prod/db-0/app.log": b"waiting\n" * (5 << 20) + b"the end", "pod.json": POD})
    tracemalloc.start()
    try:
        dump = Dump([path])
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert dump.logs.get(("prod", "db-0", "app", False))[-1] == "the end" and peak < 30 << 20
    assert dump.remarks == [f"only the end was read of files larger than 8 MB: {path}/prod/db-0/app.log"]


@pytest.mark.parametrize("name", ["dump.zip", "dump.tar.gz", "pod.json.gz"])
@pytest.mark.parametrize("limit", ["MIN_BUDGET", "MAX_UNPACKED"])
def test_an_archive_that_expands_too_much(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, limit: str
) -> None:
    monkeypatch.setattr(files, limit, 1 << 20)
    path, content = tmp_path / name, POD + b" " * (2 << 20)
    path.write_bytes(gzip.compress(content)) if name == "pod.json.gz" else packed(path, {"pod.json": content})
    with pytest.raises(DumpError, match=f"{name}: it expands to more than 1 MB; if you trust it, unpack it"):
        Dump([path])


def test_what_is_not_unpacked_is_named(tmp_path: Path) -> None:
    inner = packed(tmp_path / "inner.zip", {"pod.json": POD}, zipfile.ZIP_BZIP2)
    with pytest.raises(DumpError, match="json: cannot be unpacked: only deflate compression is supported"):
        Dump([inner])
    outer = packed(tmp_path / "outer.zip", {"pod.json": POD, "inner.zip": inner.read_bytes()})
    assert Dump([outer]).remarks == [f"archives within the dump are not opened: {outer}/inner.zip"]


def test_a_header_of_any_length_is_not_read(tmp_path: Path) -> None:
    with pytest.raises(DumpError, match="a header in it is too long"):
        Dump([packed(tmp_path / "dump.tar.gz", {"pod.json": POD, "n" * (3 << 20): b""})])


def test_a_long_line_of_a_log_is_cut() -> None:
    logs, key = files.Logs(), ("prod", "db-0", "app", False)
    logs.add_text(key, "x" * (files.MAX_LINE + 5))
    assert logs.get(key) == ["x" * files.MAX_LINE + " [5 characters cut]"]


@pytest.mark.parametrize(("first", "second"), [("{namespace: a}", "{namespace: a}"), ("&same {namespace: a}", "*same")])
def test_the_items_of_a_yaml_list_may_refer_to_each_other(tmp_path: Path, first: str, second: str) -> None:
    items = (f"- metadata:\n    name: p{i}\n    labels: {labels}\n" for i, labels in enumerate((first, second)))
    (tmp_path / "list.yaml").write_text(f"apiVersion: v1\nitems:\n{''.join(items)}kind: PodList\n")
    found = Dump([tmp_path]).objects
    assert [(o["kind"], o["metadata"]["labels"]) for o in found] == [("Pod", {"namespace": "a"})] * 2


def test_many_tiny_values_count_for_the_memory_that_they_take(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(files, "MIN_BUDGET", 1 << 20)
    path = packed(tmp_path / "dump.zip", {"pod.json": POD, "more.json": b"[" + b"[]," * 50_000 + b"[]]"})
    with pytest.raises(DumpError, match="it expands to more than 1 MB"):
        Dump([path])
