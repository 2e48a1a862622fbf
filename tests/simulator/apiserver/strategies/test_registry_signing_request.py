"""A CertificateSigningRequest names the user that created it."""

from base64 import b64encode
from dataclasses import replace
from typing import Any

import pytest

from quorate.simulator.apiserver.access.user import User
from quorate.simulator.world import WorldConfig, create_world

CSR: dict[str, Any] = {
    "apiVersion": "certificates.k8s.io/v1",
    "kind": "CertificateSigningRequest",
    "metadata": {"name": "jane"},
    "spec": {
        "request": b64encode(b"-----BEGIN CERTIFICATE REQUEST-----").decode(),
        "usages": ["client auth"],
        "signerName": "kubernetes.io/kube-apiserver-client",
        "username": "somebody else",
        "groups": ["system:masters"],
    },
    "status": {"certificate": "eA=="},
}


@pytest.mark.parametrize(
    ("user", "expected"),
    [
        (
            User("jane", ("devs",), "u1", (("k", ("v",)),)),
            {"username": "jane", "uid": "u1", "groups": ["devs"], "extra": {"k": ["v"]}},
        ),
        (User("plain"), {"username": "plain"}),
    ],
)
def test_the_spec_names_the_requesting_user(user: User, expected: dict[str, Any]) -> None:
    made = create_world(0, WorldConfig(nodes=0))
    client = made.client()
    client.options = replace(client.options, user=user)
    born = client.create("certificatesigningrequests.certificates.k8s.io", CSR)
    spec = {k: v for k, v in born["spec"].items() if k in ("username", "uid", "groups", "extra")}
    assert spec == expected and not born.get("status")
    changed = {
        **born,
        "spec": {**born["spec"], "username": "other"},
        "metadata": {**born["metadata"], "labels": {"a": "b"}},
    }
    after = client.update("certificatesigningrequests.certificates.k8s.io", changed)
    assert after["spec"] == born["spec"] and after["metadata"]["labels"] == {"a": "b"}
