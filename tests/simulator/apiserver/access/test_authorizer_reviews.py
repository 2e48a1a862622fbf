"""Reviews of access, users and tokens: requests that store nothing."""

from typing import Any

import pytest

from quorate.simulator.apiserver.access.user import User
from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig

AUTHORIZATION = "/apis/authorization.k8s.io/v1"
SELF, OTHER = f"{AUTHORIZATION}/selfsubjectaccessreviews", f"{AUTHORIZATION}/subjectaccessreviews"
LOCAL = f"{AUTHORIZATION}/namespaces/default/localsubjectaccessreviews"
RULES = f"{AUTHORIZATION}/selfsubjectrulesreviews"
TOKEN = "/apis/authentication.k8s.io/v1/tokenreviews"
PODS = {"verb": "list", "resource": "pods", "namespace": "default"}


def test_self_subject_review(api: Any) -> None:
    jane = User("jane", ("staff", "system:authenticated"), "7", (("team", ("x",)),))
    code, review = api(jane, "POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {})
    assert code == 201
    assert review["status"]["userInfo"] == {
        "username": "jane",
        "uid": "7",
        "groups": ["staff", "system:authenticated"],
        "extra": {"team": ["x"]},
    }


def test_self_subject_access_review(api: Any, jane: User) -> None:
    assert api(jane, "POST", SELF, {"spec": {"resourceAttributes": PODS}})[1]["status"] == {"allowed": False}
    api.bind("view", "@staff", "default", name="them")
    assert api(jane, "POST", SELF, {"spec": {"resourceAttributes": PODS}})[1]["status"] == {
        "allowed": True,
        "reason": 'RBAC: allowed by RoleBinding "them/default" of ClusterRole "view" to Group "staff"',
    }
    path = {"spec": {"nonResourceAttributes": {"path": "/healthz", "verb": "get"}}}
    assert api(jane, "POST", SELF, path)[1]["status"]["reason"] == (
        'RBAC: allowed by ClusterRoleBinding "system:discovery" of ClusterRole "system:discovery" to Group "system:authenticated"'
    )
    assert api("system:admin", "POST", SELF, {"spec": {"resourceAttributes": PODS}})[1]["status"] == {"allowed": True}


def test_subject_access_review(api: Any, jane: User) -> None:
    api.bind("view", "jane", "default")
    review = {"spec": {"user": "jane", "resourceAttributes": PODS}}
    assert 'resource "subjectaccessreviews"' in api.message(jane, "POST", OTHER, review)
    assert api("system:admin", "POST", OTHER, review)[1]["status"]["allowed"] is True
    assert (
        api("system:admin", "POST", LOCAL, {**review, "metadata": {"namespace": "default"}})[1]["status"]["allowed"]
        is True
    )
    bob = {"spec": {"user": "bob", "groups": ["system:masters"], "resourceAttributes": PODS}}
    assert api("system:admin", "POST", OTHER, bob)[1]["status"]["allowed"] is True
    api.bind("gone", "bob", name="b")
    review["spec"]["user"] = "bob"
    assert api("system:admin", "POST", OTHER, review)[1]["status"] == {
        "allowed": False,
        "reason": 'RBAC: clusterrole.rbac.authorization.k8s.io "gone" not found',
    }


@pytest.mark.parametrize(
    ("path", "spec", "message"),
    [
        (SELF, {}, "exactly one of nonResourceAttributes or resourceAttributes must be specified"),
        (
            SELF,
            {"resourceAttributes": PODS, "nonResourceAttributes": {"path": "/"}},
            "cannot be specified in combination",
        ),
        (OTHER, {"resourceAttributes": PODS}, "at least one of user or group must be specified"),
        (LOCAL, {"user": "x", "resourceAttributes": {**PODS, "namespace": "other"}}, "must match metadata.namespace"),
        (LOCAL, {"user": "x", "nonResourceAttributes": {"path": "/"}}, "disallowed on this kind of request"),
        (RULES, {}, "no namespace on request"),
        (TOKEN, {}, "token is required for TokenReview in authentication"),
    ],
)
def test_what_cannot_be_asked(api: Any, path: str, spec: dict[str, Any], message: str) -> None:
    assert message in api.message("system:admin", "POST", path, {"spec": spec})


def test_self_subject_rules_review(api: Any, jane: User) -> None:
    api.role(
        "one", {"verbs": ["get"], "apiGroups": [""], "resources": ["pods"], "resourceNames": ["a"]}, namespace="default"
    )
    api.bind("one", "jane", "default", "Role")
    status = api(jane, "POST", RULES, {"spec": {"namespace": "default"}})[1]["status"]
    assert {"verbs": ["get"], "apiGroups": [""], "resources": ["pods"], "resourceNames": ["a"]} in status[
        "resourceRules"
    ]
    assert status["incomplete"] is False and all("nonResourceURLs" in r for r in status["nonResourceRules"])
    api.bind("gone", "jane", "default")
    status = api(jane, "POST", RULES, {"spec": {"namespace": "default"}})[1]["status"]
    assert status["incomplete"] is True and '"gone" not found' in status["evaluationError"]
    everything = api("system:admin", "POST", RULES, {"spec": {"namespace": "default"}})[1]["status"]
    assert everything["resourceRules"] == [{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}]


def test_token_review(api: Any) -> None:
    where = "/api/v1/namespaces/default/serviceaccounts/default/token"
    token = api("system:admin", "POST", where, {"spec": {"audiences": ["vault"]}})[1]["status"]["token"]
    review = {"spec": {"token": token, "audiences": ["vault", "other"]}}
    status = api("system:admin", "POST", TOKEN, review)[1]["status"]
    assert status["authenticated"] is True and status["audiences"] == ["vault"]
    assert status["user"]["username"] == "system:serviceaccount:default:default"
    status = api("system:admin", "POST", TOKEN, {"spec": {"token": token}})[1]["status"]
    assert status["user"] == {} and "is invalid for the target audiences" in status["error"]
    assert api("system:admin", "POST", TOKEN, {"spec": {"token": "x"}})[1]["status"] == {
        "user": {},
        "error": "invalid bearer token",
    }


@pytest.mark.parametrize(
    ("spec", "code", "message"),
    [
        ({"expirationSeconds": 599}, 422, "may not specify a duration less than 10 minutes"),
        ({"expirationSeconds": (1 << 32) + 1}, 422, "may not specify a duration larger than 2^32 seconds"),
        ({"boundObjectRef": {"kind": "Pod", "apiVersion": "v1", "name": "gone"}}, 404, 'pods "gone" not found'),
        ({"boundObjectRef": {"kind": "Service", "apiVersion": "v1", "name": "x"}}, 400, "cannot bind token"),
        (
            {"boundObjectRef": {"kind": "Node", "apiVersion": "v1", "name": "node-0", "uid": "x"}},
            409,
            "does not match the UID",
        ),
    ],
)
def test_token_requests_that_are_rejected(api: Any, spec: dict[str, Any], code: int, message: str) -> None:
    made, response = api(
        "system:admin", "POST", "/api/v1/namespaces/default/serviceaccounts/default/token", {"spec": spec}
    )
    assert made == code and message in response["message"]


def test_without_an_authenticator_tokens_are_unsigned(api: Any) -> None:
    api.world = create_world(1, WorldConfig(nodes=0))
    where = "/api/v1/namespaces/default/serviceaccounts/default/token"
    token = api("system:admin", "POST", where, {})[1]["status"]["token"]
    assert token.endswith(".")
    assert (
        api("system:admin", "POST", TOKEN, {"spec": {"token": token}})[1]["status"]["error"] == "invalid bearer token"
    )
