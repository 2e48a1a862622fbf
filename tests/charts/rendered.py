"""The Helm chart in charts/quorate, rendered with helm."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml

ROOT = Path(__file__).parents[2]
CHART = ROOT / "charts" / "quorate"
HELM = shutil.which("helm") or shutil.which("helm", path=ROOT / ".tools" / "charts" / "bin")
IMAGE = {"image": {"repository": "quorate"}}
PEERS = [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "monitoring"}}}]
SLOS = """\
version: prometheus/v1
service: shop
slos:
  - name: orders
    objective: 99.5
    sli: {raw: {error_ratio_query: "avg_over_time(failed[{{.window}}])"}}
    alerting: {name: OrdersFail}
"""
INGRESS = {"enabled": True, "host": "quorate.example.com", "tlsSecretName": "tls", "className": "traefik"}
PROXY = {
    "image": "oauth2-proxy:7",
    "issuerUrl": "https://login.example.com",
    "clientId": "quorate",
    "existingSecret": "login",
    "emailDomains": ["example.com"],
}
VARIANTS: dict[str, Obj] = {
    "default": {},
    "one namespace": {"watchNamespace": "default", "persistence": {"enabled": False}},
    "forward auth": {
        "ingress": INGRESS | {"login": "forward-auth", "annotations": {"example.com/auth": "sso"}},
        "networkPolicy": {"ingressController": PEERS},
    },
    "everything": {
        "clusterName": "prod: east",
        "token": {"existingSecret": "own", "key": "the.token"},
        "notify": [
            {"secretName": "oncall", "key": "slack"},
            {"secretName": "oncall", "key": "pager", "route": "page"},
            {"secretName": "oncall", "key": "pager", "route": "ticket"},
        ],
        "smtp": {"secretName": "mail"},
        "alertmanager": {"url": "http://alertmanager.monitoring:9093", "clusterLabel": "east"},
        "slos": {"shop.yaml": SLOS},
        "exec": {"enabled": True, "namespaces": ["orders", "123"], "interval": "1m"},
        "software": {"own.yaml": (ROOT / "src/quorate/software/catalogue/memcached.yaml").read_text()},
        "rbac": {"customResources": [{"apiGroup": "postgresql.cnpg.io", "resources": ["clusters"]}]},
        "ingress": INGRESS,
        "oauth2Proxy": PROXY,
        "networkPolicy": {"monitoring": PEERS},
        "serviceMonitor": {"enabled": True, "labels": {"release": "prometheus"}},
        "priorityClassName": "system-cluster-critical",
        "tolerations": [{"key": "dedicated", "operator": "Exists"}],
        "podLabels": {"team": "data"},
    },
}


def helm(*words: Any, values: Obj | None = None) -> subprocess.CompletedProcess[str]:
    """`values` are given with the image's."""
    assert HELM is not None
    command = [HELM, *map(str, words), *(() if values is None else ("--values", "-"))]
    return subprocess.run(command, input=json.dumps(IMAGE | (values or {})), capture_output=True, text=True)


def objects_of(values: Obj, namespace: str = "quorate") -> list[Obj]:
    """Return the objects of the release quorate."""
    done = helm("template", "quorate", CHART, "--namespace", namespace, values=values)
    assert done.returncode == 0, done.stderr
    return [obj for obj in map(go_yaml.load, done.stdout.encode().split(b"---\n")) if obj]


def render(values: Obj) -> dict[str, Obj]:
    """Return the last object of each kind."""
    return {obj["kind"]: obj for obj in objects_of(values)}
