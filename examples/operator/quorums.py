"""An operator, written with kopf: it creates a StatefulSet and a PodDisruptionBudget for each Quorum."""

import kopf
import kubernetes


@kopf.on.login()
def login(**kwargs):
    kubernetes.config.load_kube_config()  # KUBECONFIG says where
    return kopf.login_via_client(**kwargs)


@kopf.on.create("example.com", "v1", "quorums")
@kopf.on.update("example.com", "v1", "quorums", field="spec")
def ensure(spec, name, namespace, **_):
    labels = {"app": name}
    members = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name},
        "spec": {
            "serviceName": name,
            "replicas": spec["members"],
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": labels},
                "spec": {"containers": [{"name": "member", "image": spec["image"]}]},
            },
        },
    }
    budget = {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name},
        "spec": {"minAvailable": spec["members"] // 2 + 1, "selector": {"matchLabels": labels}},
    }
    client = kubernetes.dynamic.DynamicClient(kubernetes.client.ApiClient())
    for made in (members, budget):
        kopf.adopt(made)
        client.resources.get(api_version=made["apiVersion"], kind=made["kind"]).server_side_apply(
            made, namespace=namespace, field_manager="quorums", force_conflicts=True
        )
