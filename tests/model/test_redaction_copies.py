"""A password that is masked in an object is masked in every copy of that object, too."""

import base64
import gzip
import io
import json
import zipfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from quorate.kube import Obj, go_yaml
from quorate.mcp.evidence import manifest
from quorate.model.evidence import Evidence
from quorate.model.redaction import sanitize, sanitize_data
from quorate.sources.dump.saved import OBJECTS_FILE, save

PASSWORD = "Zt4hidden9"
FILES = {
    "acl": f"user default off\nuser shop on >{PASSWORD} +@read",
    "config.xml": f"<users><password>{PASSWORD}</password></users>",
    "redis.conf": f"port 6379\nrequirepass {PASSWORD}\n",
    "userlist.txt": f'"shop" "{PASSWORD}"\n',
    "pgpass": f"db:5432:shop:shop:{PASSWORD}\n",
    "app.yaml": f"db:\n  password: |\n    {PASSWORD}\n",
}


def config_map(**fields: Any) -> Obj:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "b"}, **fields}


def annotated(copy: str) -> Obj:
    return config_map(metadata={"name": "a", "namespace": "b", "annotations": {"example.com/original": copy}})


def go_json(data: Any) -> str:
    return json.dumps(data, separators=(",", ":")).replace("<", r"\u003c").replace(">", r"\u003e")


def zipped(data: bytes) -> bytes:
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        archive.writestr("original", data)
    return buffer.getvalue()


def outputs(obj: Obj, folder: Path) -> str:
    save(Evidence.of_lists({"configmaps": [obj]}, 0), folder)
    return (folder / OBJECTS_FILE).read_text() + manifest(obj)


@pytest.mark.parametrize("encode", [go_json, json.dumps, go_yaml.dump])
@pytest.mark.parametrize(
    "original",
    [
        config_map(data=FILES),
        {"kind": "Secret", "stringData": {"shop": PASSWORD}},
        {"kind": "Pod", "spec": {"containers": [{"env": [{"name": "DB_PASSWORD", "value": PASSWORD}]}]}},
    ],
)
def test_a_copy_in_an_annotation_or_a_record(original: Obj, encode: Callable[[Obj], str], tmp_path: Path) -> None:
    holder = annotated(encode(original))
    assert PASSWORD not in outputs(holder, tmp_path)
    assert PASSWORD not in outputs(config_map(data={"change.json": go_json({"before": holder})}), tmp_path / "record")


@pytest.mark.parametrize("pack", [bytes, gzip.compress, zipped])
def test_an_encoded_copy(pack: Callable[[bytes], bytes], tmp_path: Path) -> None:
    encoded = base64.b64encode(pack(go_json(config_map(data=FILES)).encode())).decode()
    assert encoded[40:60] not in outputs(annotated(encoded), tmp_path) + sanitize(f"invalid value: {encoded}")


def test_binary_data(tmp_path: Path) -> None:
    shown = outputs(config_map(binaryData={"keystore": "AAECAwQF"}), tmp_path)
    assert "keystore" in shown
    assert "AAECAwQF" not in shown


@pytest.mark.parametrize("name", FILES)
def test_a_copy_in_a_message(name: str) -> None:
    patch = go_json(annotated(go_json(config_map(data={name: FILES[name]}))))
    assert PASSWORD not in sanitize(f"cannot apply the patch {patch} to a")


def test_the_rest_of_a_copy_can_still_be_read() -> None:
    original = config_map(data=FILES)
    assert json.loads(sanitize_data(go_json(original))) == sanitize_data(original)
    harmless = json.dumps({"spec": {"replicas": 3}}, indent=2)
    assert sanitize_data(harmless) == harmless


def test_a_copy_that_is_too_deep_to_search() -> None:
    assert PASSWORD not in sanitize_data("[" * 900 + go_json(FILES) + "]" * 900)
