"""NodeRestriction: a kubelet writes only its own node, and the pods on it."""

from typing import Any

import pytest
from tests.simulator.apiserver.access.conftest import ApiClient

from quorate.simulator.apiserver.access.user import User

KUBELET = User("system:node:node-0", ("system:nodes", "system:authenticated"))
PODS, NODES = "/api/v1/namespaces/default/pods", "/api/v1/nodes"
Obj = dict[str, Any]


@pytest.fixture
def api(api: ApiClient) -> ApiClient:
    """RBAC allows kubelets everything, so that each rejection is NodeRestriction's."""
    api.role("kubelet", {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]})
    api.bind("kubelet", "@system:nodes")
    for name in ("node-0", "node-1"):
        api("system:admin", "POST", NODES, {"metadata": {"name": name}})
    return api


def mirror_pod(api: ApiClient, name: str = "static", node: str = "node-0", **spec: Any) -> Obj:
    uid = api("system:admin", "GET", f"{NODES}/{node}")[1]["metadata"]["uid"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": node, "uid": uid, "controller": True}
    return {
        "metadata": {"name": name, "annotations": {"kubernetes.io/config.mirror": "x"}, "ownerReferences": [owner]},
        "spec": {"nodeName": node, "containers": [{"name": "c", "image": "i"}], **spec},
    }


def test_mirror_pods(api: ApiClient) -> None:
    assert api(KUBELET, "POST", PODS, mirror_pod(api))[0] == 201
    other = mirror_pod(api, "other", "node-1")
    message = 'pods "other" is forbidden: node "node-0" can only create pods with spec.nodeName set to itself'
    assert api.message(KUBELET, "POST", PODS, other) == message
    plain = {**mirror_pod(api, "plain"), "metadata": {"name": "plain"}}
    assert 'pod does not have "kubernetes.io/config.mirror" annotation' in api.message(KUBELET, "POST", PODS, plain)
    assert api("system:admin", "POST", PODS, other)[0] == 201
    for method, path, body, verb in (
        ("DELETE", f"{PODS}/other", None, '"node-0" can only delete'),
        ("POST", f"{PODS}/other/eviction", {"metadata": {"name": "other"}}, "node-0 can only evict"),
        ("PATCH", f"{PODS}/other/status", {"status": {"phase": "Failed"}}, '"node-0" can only update pod status for'),
    ):
        content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        message = api.message(KUBELET, method, path, body, content_type=content_type)
        assert message == f'pods "other" is forbidden: node {verb} pods with spec.nodeName set to itself'
    assert api(KUBELET, "POST", f"{PODS}/static/eviction", {"metadata": {"name": "static"}})[0] == 201


@pytest.mark.parametrize(
    ("spec", "kind"),
    [
        ({"serviceAccountName": "default"}, "a service account"),
        ({"volumes": [{"name": "v", "secret": {"secretName": "s"}}]}, "secrets"),
        ({"volumes": [{"name": "v", "projected": {"sources": [{"configMap": {"name": "c"}}]}}]}, "configmaps"),
        ({"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}]}, "persistentvolumeclaims"),
        ({"containers": [{"name": "c", "image": "i", "envFrom": [{"secretRef": {"name": "s"}}]}]}, "secrets"),
    ],
)
def test_mirror_pods_refer_to_nothing(api: ApiClient, spec: Obj, kind: str) -> None:
    message = api.message(KUBELET, "POST", PODS, mirror_pod(api, **spec))
    assert message == f'pods "static" is forbidden: node "node-0" can not create pods that reference {kind}'


@pytest.mark.parametrize(
    ("node", "change", "message"),
    [
        ("node-0", {"metadata": {"labels": {"a": "b", "kubernetes.io/os": "linux", "x.node.kubernetes.io/y": ""}}}, ""),
        ("node-1", {"metadata": {"labels": {"a": "b"}}}, 'node "node-0" is not allowed to modify node "node-1"'),
        (
            "node-0",
            {"spec": {"taints": [{"key": "a", "effect": "NoSchedule"}]}},
            'node "node-0" is not allowed to modify taints',
        ),
        (
            "node-0",
            {"metadata": {"labels": {"node-restriction.kubernetes.io/db": "", "node-role.kubernetes.io/x": ""}}},
            "is not allowed to modify labels: node-restriction.kubernetes.io/db, node-role.kubernetes.io/x",
        ),
    ],
)
def test_nodes(api: ApiClient, node: str, change: Obj, message: str) -> None:
    expected = message and f'nodes "{node}" is forbidden: {message}'
    answer = api.message(KUBELET, "PATCH", f"{NODES}/{node}", change, content_type="application/merge-patch+json")
    assert answer == expected
    assert not api.message(
        "system:admin", "PATCH", f"{NODES}/{node}", change, content_type="application/merge-patch+json"
    )


def test_tokens_are_for_pods_on_the_node(api: ApiClient) -> None:
    api("system:admin", "POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})
    tokens = "/api/v1/namespaces/default/serviceaccounts/default/token"
    assert "node requested token not bound to a pod" in api.message(KUBELET, "POST", tokens, {"spec": {}})
    for node, code in (("node-0", 201), ("node-1", 403)):
        spec = {"nodeName": node, "serviceAccountName": "default", "containers": [{"name": "c", "image": "i"}]}
        pod = api("system:admin", "POST", PODS, {"metadata": {"name": f"on-{node}"}, "spec": spec})[1]
        bound = {"apiVersion": "v1", "kind": "Pod", "name": f"on-{node}", "uid": pod["metadata"]["uid"]}
        assert api(KUBELET, "POST", tokens, {"spec": {"boundObjectRef": bound}})[0] == code


def test_leases_and_claims(api: ApiClient) -> None:
    leases = "/apis/coordination.k8s.io/v1/namespaces/{}/leases"
    lease = {"metadata": {"name": "node-1"}}
    message = api.message(KUBELET, "POST", leases.format("default"), lease)
    assert message.endswith('can only access leases in the "kube-node-lease" system namespace')
    message = api.message(KUBELET, "POST", leases.format("kube-node-lease"), lease)
    assert message.endswith("can only access node lease with the same name as the requesting node")
    claims = "/api/v1/namespaces/default/persistentvolumeclaims"
    claim = {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
    assert api("system:admin", "POST", claims, {"metadata": {"name": "c"}, **claim})[0] == 201
    merge = {"content_type": "application/merge-patch+json"}
    assert api.message(KUBELET, "PATCH", f"{claims}/c", {"metadata": {"labels": {"a": "b"}}}, **merge).endswith(
        "may only update PVC status"
    )
    assert not api.message(
        KUBELET, "PATCH", f"{claims}/c/status", {"status": {"capacity": {"storage": "1Gi"}}}, **merge
    )
    assert "other than status.quantity" in api.message(
        KUBELET, "PATCH", f"{claims}/c/status", {"status": {"phase": "Lost"}}, **merge
    )
