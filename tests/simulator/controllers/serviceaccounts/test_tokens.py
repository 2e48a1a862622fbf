"""Secrets with tokens of ServiceAccounts, in whole worlds."""

from base64 import b64decode, urlsafe_b64decode
from typing import Any

import orjson
import pytest

from quorate.simulator.world import World, WorldConfig, create_world

Obj = dict[str, Any]
NAME, UID = "kubernetes.io/service-account.name", "kubernetes.io/service-account.uid"
CERTIFICATES = ("kube-system", "extension-apiserver-authentication")


@pytest.fixture
def sim() -> World:
    made = create_world(seed=1, config=WorldConfig(nodes=0))
    made.client().create("serviceaccounts", named("robot"))
    return made


def named(name: str, **more: Any) -> Obj:
    return {"metadata": {"name": name, "namespace": "default", **more}}


def token(made: World, name: str = "t", account: str = "robot", **annotations: str) -> Obj:
    noted = {NAME: account, **annotations}
    secret = {**named(name, annotations=noted), "type": "kubernetes.io/service-account-token"}
    made.client().create("secrets", secret)
    made.settle()
    return made.get("secrets", "default", name) or {}


def uid(made: World, account: str = "robot") -> str:
    found = made.get("serviceaccounts", "default", account)
    assert found is not None
    return str(found["metadata"]["uid"])


def test_a_token_secret_is_filled(sim: World) -> None:
    made = token(sim)
    data = {key: b64decode(value).decode() for key, value in made["data"].items()}
    assert set(data) == {"namespace", "token"} and data["namespace"] == "default"
    assert made["metadata"]["annotations"] == {NAME: "robot", UID: uid(sim)}
    payload = data["token"].split(".")[1]
    assert orjson.loads(urlsafe_b64decode(payload + "=" * (-len(payload) % 4))) == {
        "iss": "kubernetes/serviceaccount",
        "sub": "system:serviceaccount:default:robot",
        "kubernetes.io/serviceaccount/namespace": "default",
        "kubernetes.io/serviceaccount/secret.name": "t",
        "kubernetes.io/serviceaccount/service-account.name": "robot",
        "kubernetes.io/serviceaccount/service-account.uid": uid(sim),
    }


def test_removed_data_is_restored(sim: World) -> None:
    before = token(sim)
    sim.client().patch("secrets", "default", "t", {"data": {"token": None, "more": "eA=="}})
    sim.settle()
    after = sim.get("secrets", "default", "t")
    assert after is not None and after["data"] == {**before["data"], "more": "eA=="}


@pytest.mark.parametrize("annotations", [{}, {UID: "another"}])
def test_a_token_without_account_is_deleted(sim: World, annotations: dict[str, str]) -> None:
    assert token(sim, account="robot" if annotations else "nobody", **annotations) == {}
    kept = {**named("plain", annotations={NAME: "nobody"}), "type": "Opaque"}
    sim.client().create("secrets", kept)
    sim.settle()
    assert sim.get("secrets", "default", "plain") is not None


def test_a_token_is_deleted_with_its_account(sim: World) -> None:
    token(sim), token(sim, "other", "default")
    sim.client().delete("serviceaccounts", "default", "robot")
    sim.settle()
    assert sim.get("secrets", "default", "t") is None
    assert sim.get("secrets", "default", "other") is not None


def test_a_deleted_token_is_removed_from_its_account(sim: World) -> None:
    token(sim), token(sim, "u")
    sim.client().create("secrets", named("plain"))
    refs = [{"name": "t"}, {"name": "plain"}, {"name": "u"}]
    sim.client().patch("serviceaccounts", "default", "robot", {"secrets": refs})
    for name, left in (("t", refs[1:]), ("plain", refs[1:]), ("u", refs[1:2])):
        sim.client().delete("secrets", "default", name)
        sim.settle()
        account = sim.get("serviceaccounts", "default", "robot")
        assert account is not None and account["secrets"] == left


def test_a_changed_root_ca_reaches_tokens_and_namespaces(sim: World) -> None:
    token(sim)
    for certificates in ("ONE", "TWO"):
        body = {
            "metadata": {"namespace": CERTIFICATES[0], "name": CERTIFICATES[1]},
            "data": {"client-ca-file": certificates},
        }
        if certificates == "ONE":
            sim.client().create("configmaps", body)
        else:
            sim.client().update("configmaps", body)
        sim.settle()
        secret = sim.get("secrets", "default", "t")
        published = sim.get("configmaps", "default", "kube-root-ca.crt")
        assert secret is not None and b64decode(secret["data"]["ca.crt"]).decode() == certificates
        assert published is not None and published["data"] == {"ca.crt": certificates}
