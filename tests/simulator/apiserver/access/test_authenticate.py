"""Authentication: the user of a request, by certificate or token."""

from base64 import b64decode
from typing import Any

import jwt
import pytest

from quorate.kube.clock import MINUTE
from quorate.simulator.apiserver.access.authenticate import ISSUER, Authenticator, Certificate, InvalidTokenError
from quorate.simulator.apiserver.access.user import ADMIN
from quorate.simulator.server.credentials import TokenKeys

TOKEN = "/api/v1/namespaces/default/serviceaccounts/default/token"


def issued(api: Any, **spec: Any) -> str:
    code, response = api("system:admin", "POST", TOKEN, {"spec": spec})
    assert code == 201, response
    return str(response["status"]["token"])


def test_the_servers_own_token(api: Any) -> None:
    authenticate = api.authenticator.authenticate
    assert authenticate("Bearer admin-token", None) == ADMIN
    assert authenticate("bearer  admin-token ", None) == ADMIN
    assert (
        authenticate("", None) is None
        and authenticate("Basic YTpi", None) is None
        and authenticate("Bearer ", None) is None
    )
    for wrong in ("Bearer admin-toke", "Bearer x", "Bearer a.b.c", "Bearer é", f"Bearer {'.' * 9}"):
        with pytest.raises(InvalidTokenError, match="invalid bearer token"):
            authenticate(wrong, None)
    open_to_all = Authenticator(api.world.reader, api.world.loop, "", api.keys)
    assert open_to_all.authenticate("", None) == ADMIN


def test_a_certificate_is_a_user_in_groups(api: Any) -> None:
    made = api.authenticator.authenticate("", Certificate("jane", ("ops", "dev"), "ab12"))
    assert (made.name, made.groups) == ("jane", ("ops", "dev", "system:authenticated"))
    assert made.user_info()["extra"] == {"authentication.kubernetes.io/credential-id": ["X509SHA256=ab12"]}


def test_a_token_of_a_service_account(api: Any) -> None:
    token = issued(api)
    made = api.authenticator.authenticate(f"Bearer {token}", None)
    account = api.world.get("serviceaccounts", "default", "default")
    claims = jwt.decode(token, options={"verify_signature": False})
    assert made.user_info() == {
        "username": "system:serviceaccount:default:default",
        "uid": account["metadata"]["uid"],
        "groups": ["system:serviceaccounts", "system:serviceaccounts:default", "system:authenticated"],
        "extra": {"authentication.kubernetes.io/credential-id": [f"JTI={claims['jti']}"]},
    }
    assert claims["exp"] - claims["iat"] == 3600 and claims["aud"] == [ISSUER]
    assert jwt.get_unverified_header(token)["alg"] == "ES256"


def test_tokens_expire_in_simulated_time(api: Any) -> None:
    token = issued(api, expirationSeconds=600)
    api.world.run_for(9 * MINUTE)
    assert api.authenticator.authenticate(f"Bearer {token}", None)
    api.world.run_for(1 * MINUTE)
    with pytest.raises(InvalidTokenError, match="service account token has expired"):
        api.authenticator.authenticate(f"Bearer {token}", None)


def test_a_token_is_invalid_without_its_account(api: Any) -> None:
    client = api.world.client()
    client.create("serviceaccounts", {"metadata": {"name": "robot", "namespace": "default"}})
    code, response = api("system:admin", "POST", TOKEN.replace("/default/token", "/robot/token"), {})
    token = response["status"]["token"]
    assert code == 201 and api.authenticator.authenticate(f"Bearer {token}", None)
    client.delete("serviceaccounts", "default", "robot")
    with pytest.raises(InvalidTokenError, match="invalidated"):
        api.authenticator.authenticate(f"Bearer {token}", None)
    client.create("serviceaccounts", {"metadata": {"name": "robot", "namespace": "default"}})
    with pytest.raises(InvalidTokenError, match="invalidated"):  # another account by that name
        api.authenticator.authenticate(f"Bearer {token}", None)


def test_a_bound_token_is_invalid_without_its_pod(api: Any) -> None:
    client = api.world.client()
    client.create(
        "pods",
        {"metadata": {"name": "p", "namespace": "default"}, "spec": {"containers": [{"name": "c", "image": "i"}]}},
    )
    api.world.run_for(MINUTE)
    token = issued(api, boundObjectRef={"kind": "Pod", "apiVersion": "v1", "name": "p"})
    extra = api.authenticator.authenticate(f"Bearer {token}", None).user_info()["extra"]
    assert extra["authentication.kubernetes.io/pod-name"] == ["p"]
    assert extra["authentication.kubernetes.io/node-name"] == ["node-0"]
    client.delete("pods", "default", "p", grace_seconds=0)
    with pytest.raises(InvalidTokenError, match="invalidated"):
        api.authenticator.authenticate(f"Bearer {token}", None)


def test_forged_tokens(api: Any) -> None:
    token = issued(api)
    claims = jwt.decode(token, options={"verify_signature": False})
    account = claims["kubernetes.io"]
    head, body, signature = token.split(".")
    forged = [
        TokenKeys().sign(claims),
        f"{head}.{body}.",
        f"{head}.{body}.{signature[:-4]}AAAA",
        jwt.encode(claims, "", "none"),
        jwt.encode(claims, "k" * 32, "HS256"),
        api.keys.sign({**claims, "iss": "https://elsewhere"}),
    ]
    for one in forged:
        with pytest.raises(InvalidTokenError):
            api.authenticator.authenticate(f"Bearer {one}", None)
    with pytest.raises(InvalidTokenError, match="is invalid for the target audiences"):
        api.authenticator.authenticate(f"Bearer {issued(api, audiences=['vault'])}", None)
    with pytest.raises(InvalidTokenError, match="not valid yet"):
        api.authenticator.authenticate(f"Bearer {api.keys.sign({**claims, 'nbf': claims['exp'] - 1})}", None)
    assert account["serviceaccount"]["name"] == "default"


def kept(api: Any, name: str = "t") -> str:
    """The token of a Secret that names the account robot."""
    noted = {"kubernetes.io/service-account.name": "robot"}
    secret = {"metadata": {"name": name, "namespace": "default", "annotations": noted}}
    api.world.client().create("secrets", {**secret, "type": "kubernetes.io/service-account-token"})
    api.world.settle()
    return b64decode(api.world.get("secrets", "default", name)["data"]["token"]).decode()


def test_a_secrets_token_needs_the_secret_and_the_account(api: Any) -> None:
    client, authenticate = api.world.client(), api.authenticator.authenticate
    robot = {"metadata": {"name": "robot", "namespace": "default"}}
    account = client.create("serviceaccounts", robot)
    token = kept(api)
    assert authenticate(f"Bearer {token}", None).user_info() == {
        "username": "system:serviceaccount:default:robot",
        "uid": account["metadata"]["uid"],
        "groups": ["system:serviceaccounts", "system:serviceaccounts:default", "system:authenticated"],
    }
    api.world.run_for(3 * 60 * MINUTE)  # a requested token would have expired after one hour
    assert authenticate(f"Bearer {token}", None)
    assert api.authenticator.authenticate_token(token, (ISSUER, "other"))[1] == [ISSUER]
    with pytest.raises(InvalidTokenError, match="is invalid for the target audiences"):
        api.authenticator.authenticate_token(token, ("other",))
    client.patch("secrets", "default", "t", {"data": {"token": "eA=="}})
    with pytest.raises(InvalidTokenError, match="does not match server's copy"):
        authenticate(f"Bearer {token}", None)
    client.delete("secrets", "default", "t")
    with pytest.raises(InvalidTokenError, match="invalidated"):
        authenticate(f"Bearer {token}", None)
    token = kept(api)
    client.delete("serviceaccounts", "default", "robot")
    with pytest.raises(InvalidTokenError, match='serviceaccounts "robot" not found'):
        authenticate(f"Bearer {token}", None)
