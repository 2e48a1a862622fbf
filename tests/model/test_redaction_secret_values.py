"""Addresses in Secrets are compared with the Services, and no value of a Secret is ever printed or saved."""

import base64
import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.diagnose import small_cluster

from quorate.cli.main import main
from quorate.testing import Cluster

PORT, HOST, PASSWORD = "43917", "zq-nowhere", "xk7-open-sesame"
HIDDEN = [text for value in (PORT, HOST, PASSWORD) for text in (value, base64.b64encode(value.encode()).decode())]
WRONG_PORT = "the port in key DB_PORT of secret/keeper-db is not one of Service hive-db, which has 3306"
FROM_SECRET = {"envFrom": [{"secretRef": {"name": "keeper-db"}}]}


def diagnose(capsys: pytest.CaptureFixture[str], *words: str) -> str:
    with pytest.raises(SystemExit):
        main(["diagnose", *words])
    return " ".join("".join(capsys.readouterr()).split())


@pytest.mark.parametrize("form", ["text", "json", "markdown"])
@pytest.mark.parametrize(
    ("values", "error", "expected"),
    [
        ({"DB_HOST": "hive-db", "DB_PORT": PORT}, "Connection refused", WRONG_PORT),
        ({"URL": f"mysql://app:{PASSWORD}@hive-db:{PORT}/a"}, "Connection refused", "the port in key URL of"),
        ({"DB_HOST": HOST, "DB_PORT": PORT}, "Name or service not known", "the host in key DB_HOST of"),
    ],
)
def test_in_a_dump(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], form: str, values: dict[str, str], error: str, expected: str
) -> None:
    cluster = small_cluster.Cluster()
    cluster.members("hive", small_cluster.runs("mysql:8"))
    cluster.add(
        "Service", "hive-db", {"selector": {"app": "hive"}, "clusterIP": "10.96.0.5", "ports": [{"port": 3306}]}
    )
    data = {key: base64.b64encode(v.encode()).decode() for key, v in {**values, "PASSWORD": PASSWORD}.items()}
    cluster.add("Secret", "keeper-db", {})["data"] = data
    cluster.crash(cluster.members("keeper", small_cluster.runs(**FROM_SECRET))[0], f"FATAL connect: {error}")
    cluster.first(tmp_path, "sts/keeper")
    out = diagnose(capsys, "sts/keeper", "-n", "shop", "--dump", str(tmp_path), "-v", "-o", form)
    assert expected in out.replace("\\", "")
    assert not [text for text in HIDDEN if text in out]


def test_a_live_cluster_only_with_permission(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    def made(kind: str, name: str, **fields: Any) -> dict[str, Any]:
        return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "labels": {"app": name}}, **fields}

    objects = [
        made("Secret", "keeper-db", stringData={"DB_HOST": "hive-db", "DB_PORT": PORT, "PASSWORD": PASSWORD}),
        made("Service", "hive-db", spec={"selector": {"app": "hive"}, "ports": [{"port": 3306}]}),
        made("Pod", "hive", spec=small_cluster.runs("mysql:8")),
        made("Pod", "keeper", spec=small_cluster.runs(**FROM_SECRET)),
    ]
    with Cluster(nodes=1) as cluster:
        cluster.apply(yaml.safe_dump_all(objects))
        cluster.advance("5m")
        words = "pod/keeper", "--kubeconfig", str(cluster.kubeconfig)
        assert "DB_PORT" not in diagnose(capsys, *words)
        out = diagnose(capsys, *words, "--read-secrets", "--save", str(tmp_path / "dump"))
    saved = json.dumps([file.read_text() for file in (tmp_path / "dump").iterdir()])
    assert WRONG_PORT in out and "keeper-db" in saved
    assert not [text for text in HIDDEN if text in out + saved]
