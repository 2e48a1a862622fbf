from base64 import urlsafe_b64decode
from typing import Any

import orjson
import pytest
from tests.simulator.apiserver.conftest import ApiClient

AUTHORIZATION = "/apis/authorization.k8s.io/v1"
ACCESS = {"spec": {"resourceAttributes": {"verb": "create", "resource": "pods"}}}


@pytest.mark.parametrize(
    ("path", "body"),
    [
        (f"{AUTHORIZATION}/selfsubjectaccessreviews", ACCESS),
        (f"{AUTHORIZATION}/subjectaccessreviews", {"spec": {**ACCESS["spec"], "user": "jane"}}),
        (
            f"{AUTHORIZATION}/namespaces/default/localsubjectaccessreviews",
            {
                "metadata": {"namespace": "default"},
                "spec": {
                    "groups": ["dev"],
                    "resourceAttributes": {**ACCESS["spec"]["resourceAttributes"], "namespace": "default"},
                },
            },
        ),
    ],
)
def test_access_reviews_allow_everything_without_rbac(api: ApiClient, path: str, body: Any) -> None:
    before = api.server.store.revision
    made = api.post(path, body)
    assert made["status"] == {"allowed": True}
    assert made["spec"]["resourceAttributes"]["verb"] == "create"
    assert api.server.store.revision == before


def test_rules_reviews_allow_everything_without_rbac(api: ApiClient) -> None:
    status = api.post(f"{AUTHORIZATION}/selfsubjectrulesreviews", {"spec": {"namespace": "default"}})["status"]
    assert status["resourceRules"] == [{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}]
    assert status["incomplete"] is False


def test_self_subject_review(api: ApiClient) -> None:
    made = api.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", {})
    assert made["status"]["userInfo"] == {
        "username": "system:admin",
        "groups": ["system:masters", "system:authenticated"],
    }


@pytest.mark.parametrize(
    ("kind", "spec", "message"),
    [
        (
            "selfsubjectaccessreviews",
            {},
            "exactly one of nonResourceAttributes or resourceAttributes must be specified",
        ),
        (
            "selfsubjectaccessreviews",
            {"resourceAttributes": {}, "nonResourceAttributes": {}},
            "cannot be specified in combination with resourceAttributes",
        ),
        ("subjectaccessreviews", {"resourceAttributes": {}}, "at least one of user or group must be specified"),
    ],
)
def test_a_review_needs_exactly_one_kind_of_attributes(api: ApiClient, kind: str, spec: Any, message: str) -> None:
    code, _, text = api.error("POST", f"{AUTHORIZATION}/{kind}", {"spec": spec})
    assert code == 422
    assert message in text


def test_a_token_names_its_account(api: ApiClient) -> None:
    path = "/api/v1/namespaces/default/serviceaccounts"
    api.post(path, {"metadata": {"name": "robot"}})
    made = api.post(f"{path}/robot/token", {"spec": {"expirationSeconds": 600}})
    _, claims, _ = made["status"]["token"].split(".")
    payload = orjson.loads(urlsafe_b64decode(claims + "=" * (-len(claims) % 4)))
    assert payload["sub"] == "system:serviceaccount:default:robot"
    assert (made["status"]["expirationTimestamp"], payload["exp"] - payload["iat"]) == ("2026-01-01T00:10:00Z", 600)
    assert api.error("POST", f"{path}/none/token", {})[2] == 'serviceaccounts "none" not found'
    message = api.error("POST", f"{path}/robot/token", {"spec": {"expirationSeconds": 5}})[2]
    assert message.endswith("may not specify a duration less than 10 minutes")


@pytest.mark.parametrize("subresource", ["exec", "attach", "portforward", "proxy"])
def test_exec_and_port_forward_are_unsupported(api: ApiClient, subresource: str) -> None:
    pods = "/api/v1/namespaces/default/pods"
    spec = {"nodeName": "n", "containers": [{"name": "c", "image": "i"}]}
    api.post(pods, {"metadata": {"name": "p"}, "spec": spec})
    code, reason, message = api.error("GET", f"{pods}/p/{subresource}")
    assert (code, reason) == (400, "BadRequest")
    assert message.startswith(f"{subresource} is not possible here: the nodes of this cluster are simulated")
    assert api.error("GET", f"{pods}/none/{subresource}")[0] == 404
    assert api.error("POST", f"{pods}/p/log")[0] == 405
