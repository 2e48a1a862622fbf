"""Where the evidence tells the right value, the advice is the whole command; else it says in words what to correct."""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorate.cli.main import app

CASES = Path(__file__).parents[1] / "cases"


@pytest.mark.parametrize(
    ("name", "command"),
    [
        ("log-too-many-connections", "kubectl set env deployment/booth -n tollgate -c app DB_POOL=3"),
        ("database-set-read-only", "| kubectl replace -f -"),
        ("cookie-opened-by-fsgroup", '"command":["chmod","go-rwx","/var/lib/rabbitmq/.erlang.cookie"]'),
        ("tokens-of-a-ring-changed", """configmap ring -n orbit -p '{"data":{"CASSANDRA_NUM_TOKENS":"256"}}'"""),
        (
            "members-named-under-another-service",
            """'{"spec":{"serviceName":"blocks-headless"}}' -o yaml | kubectl replace --force --cascade=orphan""",
        ),
        ("app-ingress-port", '"/spec/rules/0/http/paths/0/backend/service/port","value":{"number":8080}'),
        ("app-database-name", '{"SPRING_DATASOURCE_URL":"jdbc:postgresql://ledger-db:5432/postgresdb"}'),
        ("app-alias-of-nothing", '{"type":"ClusterIP","externalName":null}'),
        ("app-advertised-localhost", "KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092"),
        ("app-dns-zone", "kubernetes cluster.local|"),
        ("app-cache-full", '/spec/template/spec/containers/0/command/2","value":"4mb"'),
        ("setting-unknown-flag", "kubectl logs plinth-"),
        ("setting-missing-spring", ""),
        ("file-missing-module", ""),
    ],
)
def test_commands(name: str, command: str) -> None:
    case = json.loads((CASES / f"{name}.json").read_text())
    words = [*case["target"].split(), "--now", case["now"], "--dump", str(CASES / f"{name}.tar.xz"), "-o", "json"]
    output = CliRunner().invoke(app, ["diagnose", *words]).stdout
    assert "Gull-Rock" not in output, "passwords are not printed"
    answer = json.loads(output)
    remedy = answer["diagnoses"][0]["findings"][0]["fix"]
    assert remedy["title"]
    assert command in "\n".join(remedy["commands"]) if command else not remedy["commands"], remedy


Obj = dict[str, Any]


def _advised(tmp_path: Path, *others: Obj, template: Obj, status: Obj, owner: Obj | None = None) -> list[str]:
    """Return the commands for a StatefulSet with one pod, which has this status."""
    dump, meta = (
        tmp_path / "objects.json",
        {"name": "ledger", "namespace": "books", "uid": "1", "labels": {"app": "ledger"}},
    )
    set_ = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger", "uid": "1", "controller": True}
    spec = {"replicas": 1, "selector": {"matchLabels": {"app": "ledger"}}}
    items = [
        *others,
        {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "status": {"replicas": 1},
            "metadata": meta | ({"ownerReferences": [owner | {"controller": True}]} if owner else {}),
            "spec": spec | {"template": {"metadata": {"labels": {"app": "ledger"}}, "spec": template}},
        },
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "spec": template,
            "status": status,
            "metadata": meta | {"name": "ledger-0", "uid": "2", "ownerReferences": [set_]},
        },
    ]
    dump.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    answer = json.loads(CliRunner().invoke(app, ["diagnose", "-n", "books", "--dump", str(dump), "-o", "json"]).stdout)
    commands: list[str] = answer["diagnoses"][0]["findings"][0]["fix"]["commands"]
    return commands


NODE = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"pool": "databases"}}}
MISSPELT = {"nodeSelector": {"pool": "databses"}, "containers": [{"name": "a"}]}
MESSAGE = "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector."
UNSCHEDULED = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": MESSAGE}
PENDING = {"phase": "Pending", "conditions": [UNSCHEDULED]}


def test_a_misspelt_node_label_is_patched(tmp_path: Path) -> None:
    patch = '{"spec":{"template":{"spec":{"nodeSelector":{"pool":"databases"}}}}}'
    commands = _advised(tmp_path, NODE, template=MISSPELT, status=PENDING)
    assert f"kubectl patch statefulset/ledger -n books -p '{patch}'" in commands


def test_a_setting_that_an_operator_passes_on_is_patched_in_its_custom_resource(tmp_path: Path) -> None:
    owner = {"apiVersion": "db.example.com/v1", "kind": "Ledger", "name": "main", "uid": "9"}
    ledger = {
        "apiVersion": "db.example.com/v1",
        "kind": "Ledger",
        "metadata": {"name": "main", "namespace": "books", "uid": "9"},
        "spec": {"pods": [{"nodeSelector": MISSPELT["nodeSelector"]}]},
    }
    commands = _advised(tmp_path, NODE, ledger, template=MISSPELT, status=PENDING, owner=owner)
    patch = '[{"op":"replace","path":"/spec/pods/0/nodeSelector","value":{"pool":"databases"}}]'
    assert f"kubectl patch ledger.db.example.com/main -n books --type=json -p '{patch}'" in commands


def test_a_vertical_autoscaler_is_changed_instead_of_the_requests(tmp_path: Path) -> None:
    memory = {"memory": "256Mi"}
    template = {"nodeName": "n1", "containers": [{"name": "a", "resources": {"limits": memory, "requests": memory}}]}
    scaler = {
        "apiVersion": "autoscaling.k8s.io/v1",
        "kind": "VerticalPodAutoscaler",
        "metadata": {"name": "v", "namespace": "books", "uid": "8"},
        "spec": {"targetRef": {"kind": "StatefulSet", "name": "ledger"}},
    }
    killed = {"terminated": {"reason": "OOMKilled", "exitCode": 137}}
    waiting = {"waiting": {"reason": "CrashLoopBackOff"}}
    container = {"name": "a", "ready": False, "restartCount": 9, "state": waiting, "lastState": killed}
    status = {"phase": "Running", "containerStatuses": [container]}
    commands = _advised(tmp_path, NODE, scaler, template=template, status=status)
    assert any("kubectl edit verticalpodautoscaler" in c for c in commands), commands
    assert not any("set resources" in c for c in commands)
