"""RBAC decisions on HTTP requests."""

from typing import Any

import pytest

from quorate.simulator.apiserver.access.user import ANONYMOUS, User
from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig

PODS, NODES = "/api/v1/namespaces/default/pods", "/api/v1/nodes"
LIST = 'pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default"'
READ = {"verbs": ["get", "list"], "apiGroups": [""], "resources": ["pods"]}


def test_requests_without_a_rule_are_forbidden(api: Any, jane: User) -> None:
    assert api.message(jane, "GET", PODS) == LIST
    assert api.message("system:admin", "GET", PODS) == ""
    assert api.message(jane, "GET", "/apis/made.up/v1/things").startswith("things.made.up is forbidden")
    assert api.message(jane, "GET", "/apis") == ""  # system:discovery
    assert api.message(jane, "GET", "/metrics") == 'forbidden: User "jane" cannot get path "/metrics"'
    assert api.message(ANONYMOUS, "GET", "/version") == ""
    assert api.message(ANONYMOUS, "GET", "/api") == 'forbidden: User "system:anonymous" cannot get path "/api"'


def test_a_role_binding_grants_in_its_namespace(api: Any, jane: User) -> None:
    api.bind("view", "jane", "default")
    assert api.message(jane, "GET", PODS) == ""
    assert api.message(jane, "GET", f"{PODS}?watch=1") == ""
    assert api.message(jane, "GET", "/api/v1/namespaces/default/pods/x") == 'pods "x" not found'
    assert api.message(jane, "GET", "/api/v1/pods").endswith(
        'cannot list resource "pods" in API group "" at the cluster scope'
    )
    assert 'in the namespace "kube-system"' in api.message(jane, "GET", "/api/v1/namespaces/kube-system/pods")
    assert 'resource "secrets"' in api.message(jane, "GET", "/api/v1/namespaces/default/secrets")
    assert 'cannot delete resource "pods"' in api.message(jane, "DELETE", f"{PODS}/x")


def test_a_cluster_role_binding_grants_everywhere(api: Any, jane: User) -> None:
    api.role("readers", READ)
    api.bind("readers", "@staff")
    for path in (PODS, "/api/v1/pods", "/api/v1/namespaces/kube-system/pods"):
        assert api.message(jane, "GET", path) == ""
    assert api.message("bob", "GET", PODS) == LIST.replace("jane", "bob")


def test_changed_bindings_apply_at_once(api: Any, jane: User) -> None:
    api.role("readers", READ, namespace="default")
    api.bind("readers", "jane", "default", "Role", "b")
    assert api.message(jane, "GET", PODS) == ""
    client = api.world.client()
    client.patch("roles.rbac.authorization.k8s.io", "default", "readers", {"rules": []})
    assert api.message(jane, "GET", PODS) == LIST
    client.patch("roles.rbac.authorization.k8s.io", "default", "readers", {"rules": [READ]})
    assert api.message(jane, "GET", PODS) == ""
    client.delete("rolebindings.rbac.authorization.k8s.io", "default", "b")
    assert api.message(jane, "GET", PODS) == LIST


def test_a_binding_without_its_role_is_reported(api: Any, jane: User) -> None:
    api.bind("gone", "jane", "default", name="b")
    assert api.message(jane, "GET", PODS) == f'{LIST}: RBAC: clusterrole.rbac.authorization.k8s.io "gone" not found'
    api.bind("lost", "jane", "default", "Role", "a")
    assert api.message(jane, "GET", PODS) == (
        f'{LIST}: RBAC: [role.rbac.authorization.k8s.io "lost" not found, clusterrole.rbac.authorization.k8s.io "gone" not found]'
    )


def test_names_and_service_accounts(api: Any) -> None:
    api.role("one", {"verbs": ["get"], "apiGroups": [""], "resources": ["configmaps"], "resourceNames": ["a"]})
    body = {
        "metadata": {"name": "b"},
        "roleRef": {"kind": "ClusterRole", "name": "one"},
        "subjects": [{"kind": "ServiceAccount", "name": "robot"}],
    }
    where = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings"
    assert api("system:admin", "POST", where, body)[0] == 201
    robot = "system:serviceaccount:default:robot"
    assert api.message(robot, "GET", "/api/v1/namespaces/default/configmaps/a") == 'configmaps "a" not found'
    assert "is forbidden" in api.message(robot, "GET", "/api/v1/namespaces/default/configmaps/b")
    assert "is forbidden" in api.message(
        "system:serviceaccount:other:robot", "GET", "/api/v1/namespaces/default/configmaps/a"
    )


def test_impersonation_needs_its_verb(api: Any, jane: User) -> None:
    as_bob = {"impersonate_user": "bob", "impersonate_group": "ops"}
    assert api.message(jane, "GET", PODS, **as_bob) == (
        'users "bob" is forbidden: User "jane" cannot impersonate resource "users" in API group "" at the cluster scope'
    )
    api.role("be", {"verbs": ["impersonate"], "apiGroups": [""], "resources": ["users"], "resourceNames": ["bob"]})
    api.bind("be", "jane")
    assert 'groups "ops" is forbidden: User "jane" cannot impersonate' in api.message(jane, "GET", PODS, **as_bob)
    assert api.message(jane, "GET", PODS, impersonate_user="bob") == LIST.replace("jane", "bob")
    assert api.message("system:admin", "GET", PODS, impersonate_user="bob") == LIST.replace("jane", "bob")
    assert api.message("system:admin", "GET", PODS, impersonate_user="eve", impersonate_group="system:masters") == ""


@pytest.mark.parametrize(
    ("role", "may", "may_not"),
    [
        (
            "view",
            ["list pods", "get pods/log", "list statefulsets.apps"],
            ["list secrets", "create pods", "list roles.rbac.authorization.k8s.io"],
        ),
        (
            "edit",
            ["list pods", "list secrets", "create pods/eviction", "update statefulsets.apps"],
            ["create roles.rbac.authorization.k8s.io", "update resourcequotas", "create namespaces"],
        ),
        (
            "admin",
            ["list pods", "list secrets", "create roles.rbac.authorization.k8s.io"],
            ["update resourcequotas", "list nodes"],
        ),
        ("cluster-admin", ["list nodes", "escalate clusterroles.rbac.authorization.k8s.io"], []),
    ],
)
def test_default_roles(api: Any, jane: User, role: str, may: list, may_not: list) -> None:
    api.bind(role, "jane", "default")
    for wanted in (*may, *may_not):
        verb, _, what = wanted.partition(" ")
        resource, _, group = what.partition(".")
        plural, _, subresource = resource.partition("/")
        attributes = {
            "verb": verb,
            "group": group,
            "resource": plural,
            "subresource": subresource,
            "namespace": "default",
        }
        body = {"spec": {"resourceAttributes": attributes}}
        code, review = api(jane, "POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", body)
        assert (code, review["status"]["allowed"]) == (201, wanted in may), wanted


def test_without_rbac_everything_is_allowed(api: Any, jane: User) -> None:
    api.world = create_world(4, WorldConfig(nodes=1))
    assert api.message(jane, "GET", NODES) == ""
    assert api.message(jane, "GET", PODS, impersonate_user="bob") == ""
