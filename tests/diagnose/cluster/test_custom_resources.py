"""What an object refers to: fields of its spec, names in its messages, and what is made from it."""

from typing import Any

import pytest

from quorate.diagnose.cluster.custom_resources import references
from quorate.diagnose.cluster.rbac import RefusedAccess, access_fault
from quorate.model.evidence import Evidence, collect

Obj = dict[str, Any]


def custom(kind: str, name: str, spec: Obj | None = None, message: str = "", namespace: str = "shop") -> Obj:
    conditions = [{"type": "Ready", "status": "False", "reason": "Failed", "message": message}] if message else []
    metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {
        "apiVersion": "example.io/v1",
        "kind": kind,
        "metadata": metadata,
        "spec": spec or {},
        "status": {"conditions": conditions},
    }


VAULT = custom("ClusterSecretStore", "vault", namespace="")
CHART = custom("HelmChart", "shop-web", namespace="flux")
INFRA = custom("Kustomization", "infra")


@pytest.mark.parametrize(
    ("obj", "expected"),
    [
        (
            custom("ExternalSecret", "db", {"secretStoreRef": {"kind": "ClusterSecretStore", "name": "vault"}}),
            ["vault"],
        ),
        (custom("Kustomization", "web", {"dependsOn": [{"name": "infra"}]}), ["infra"]),
        (
            custom(
                "Release",
                "web",
                {"chart": {"spec": {"helmChartName": "none"}}},
                "HelmChart 'flux/shop-web' is not ready",
            ),
            ["shop-web"],
        ),
        (custom("Restore", "web", {"backup": "infra"}, "it fails"), []),
    ],
)
def test_references(obj: Obj, expected: list[str]) -> None:
    evidence = Evidence(collect([obj, VAULT, CHART, INFRA]), 0)
    assert [o["metadata"]["name"] for o in references(evidence, obj)] == expected


GROUP = "rbac.authorization.k8s.io"


@pytest.mark.parametrize(
    ("account", "group", "verbs", "expected"),
    [
        ({"name": "app", "namespace": "shop"}, "apps", ["list"], "on pods of API groups ['apps']"),
        ({"name": "app"}, "", ["get"], "allows only get on pods"),
        ({"name": "app"}, "", ["list"], None),
        ({"name": "other", "namespace": "shop"}, "", ["list"], None),
    ],
)
def test_access_fault(account: Obj, group: str, verbs: list[str], expected: str | None) -> None:
    rules = [{"apiGroups": [group], "resources": ["pods"], "verbs": verbs}]
    role = {
        "apiVersion": f"{GROUP}/v1",
        "kind": "Role",
        "metadata": {"name": "reader", "namespace": "shop"},
        "rules": rules,
    }
    binding = {
        "apiVersion": f"{GROUP}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": "reader", "namespace": "shop"},
        "subjects": [{"kind": "ServiceAccount", **account}],
        "roleRef": {"kind": "Role", "name": "reader"},
    }
    others = [
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": n, "namespace": "shop"}}
        for n in ("app", "other")
    ]
    found = access_fault(
        Evidence(collect([role, binding, *others]), 0), RefusedAccess("app", "shop", "list", "pods", "", "shop")
    )
    assert found is None if expected is None else found is not None and found.text.endswith(expected)
