import base64
import gzip
import json
from pathlib import Path

import pytest

from quorate.errors import QuorateError
from quorate.inputs.given import Input
from quorate.mcp import evidence
from quorate.mcp.limits import narrowed

CONTAINER = {"name": "db", "image": "db", "env": [{"name": "DB_PASSWORD", "value": "hunter2"}]}


def thing(kind: str, name: str, namespace: str = "shop", meta: dict | None = None, **fields: object) -> dict:
    return {
        "apiVersion": "v1",
        "kind": kind,
        "metadata": {"name": name, "namespace": namespace, **(meta or {})},
        **fields,
    }


@pytest.fixture
def dump(tmp_path: Path) -> Input:
    applied = {"annotations": {evidence.LAST_APPLIED: "hunter2"}, "managedFields": [{"manager": "kubectl"}]}
    objects = [
        thing("Pod", "db-0", meta=applied, spec={"containers": [CONTAINER]}, status={"phase": "Running"}),
        thing("Secret", "db", data={"x": "hunter2"}),
        thing("ConfigMap", "keystore", binaryData={"x": "hunter2"}),
        thing("ConfigMap", "release", meta={"labels": {"owner": "helm"}}, data={"release": "hunter2"}),
        thing("ConfigMap", "twice"),
        thing("ConfigMap", "twice", "bank"),
    ]
    (tmp_path / "shop/db-0").mkdir(parents=True)
    (tmp_path / "objects.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    (tmp_path / "shop/db-0/db.log").write_text("".join(f"line {number}\n" for number in range(240)))
    return Input(dump=(tmp_path,))


@pytest.mark.parametrize("target", ["pod/db-0", "cm/keystore", "cm/release"])
def test_an_object_is_shown_without_secrets(dump: Input, target: str) -> None:
    text = evidence.manifest(evidence.find(narrowed(dump, target=target)))
    assert "***" in text and "hunter2" not in text and "managedFields" not in text


def test_copies_in_annotations_and_suspect_variables_are_masked() -> None:
    env = [{"value": "hunter2", "name": "DB_PASSWORD_B64"}, {"name": "MODE", "value": "replica"}]
    packed = base64.b64encode(gzip.compress(json.dumps(env).encode())).decode()
    copies = {"annotations": {"example.com/original": json.dumps(env), "example.com/applied": packed}}
    text = evidence.manifest(thing("Pod", "db-0", meta=copies, spec={"containers": [{"env": env}]}))
    assert "hunter2" not in text and packed[:20] not in text and text.count("replica") == 2


@pytest.mark.parametrize(
    ("target", "reason"),
    [
        ("secret/db", "never shown"),
        ("Secrets.v1/db", "never shown"),
        ("db", "write KIND/NAME"),
        ("pod/db-1", "found: pod/db-0"),
        ("cm/twice", "give one of bank, shop"),
        ("sts/db", "not in the dump"),
    ],
)
def test_what_is_not_shown(dump: Input, target: str, reason: str) -> None:
    with pytest.raises(QuorateError, match=reason):
        evidence.find(narrowed(dump, target=target))


def test_logs_and_events_that_the_dump_lacks_are_not_empty(dump: Input) -> None:
    pod = evidence.find(given := narrowed(dump, target="pod/db-0"))
    assert evidence.logs(given, pod, False).splitlines()[1:] == [f"line {number}" for number in range(40, 240)]
    assert "(not in the input)" in evidence.logs(given, pod, True)
    with pytest.raises(QuorateError, match="not in the dump"):
        evidence.events(given, pod)
