"""Manifests of which only some name their namespace."""

from quorate.model.manifests import Manifest
from quorate.sources.manifests.reader import in_common_namespace

CONFIG = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
ROLE = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "reader"}}


def uses(name: str, namespace: str):
    volumes = [{"name": "a", "configMap": {"name": name}}]
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": "db", "namespace": namespace},
        "spec": {"template": {"spec": {"volumes": volumes}}},
    }


def namespaces(*objects):
    manifests, warnings = in_common_namespace([Manifest(f"a.yaml:{i + 1}", o) for i, o in enumerate(objects)])
    return [m.obj["metadata"].get("namespace") for m in manifests], warnings


def test_what_an_object_refers_to_is_in_its_namespace() -> None:
    assert namespaces(CONFIG, ROLE, uses("settings", "prod")) == (
        ["prod", None, "prod"],
        ("a.yaml:1: ConfigMap settings without a namespace: prod is assumed, as with kubectl apply -n prod",),
    )


def test_other_objects_stay() -> None:
    assert namespaces(CONFIG, uses("other", "prod")) == ([None, "prod"], ())
    assert namespaces(CONFIG, uses("settings", "default")) == ([None, "default"], ())
    there = {**CONFIG, "metadata": {"name": "settings", "namespace": "prod"}}
    assert namespaces(CONFIG, there, uses("settings", "prod")) == ([None, "prod", "prod"], ())
    assert namespaces(CONFIG, uses("settings", "prod"), uses("settings", "test")) == ([None, "prod", "test"], ())
