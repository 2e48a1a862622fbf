"""Who may approve and sign requests for certificates; no request makes its user a member of system:masters."""

from base64 import b64encode
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID
from tests.simulator.apiserver.access.conftest import ApiClient

from quorate.simulator.apiserver.access.user import User
from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig

CSRS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
MERGE = {"content_type": "application/merge-patch+json"}
Obj = dict[str, Any]


def request(name: str, signer: str, user: str = "jane", group: str = "devs") -> Obj:
    subject = x509.Name(
        [x509.NameAttribute(NameOID.COMMON_NAME, user), x509.NameAttribute(NameOID.ORGANIZATION_NAME, group)]
    )
    signed = (
        x509.CertificateSigningRequestBuilder()
        .subject_name(subject)
        .sign(ec.generate_private_key(ec.SECP256R1()), hashes.SHA256())
    )
    pem = b64encode(signed.public_bytes(serialization.Encoding.PEM)).decode()
    return {"metadata": {"name": name}, "spec": {"request": pem, "signerName": signer, "usages": ["client auth"]}}


def condition(type: str) -> Obj:
    return {"status": {"conditions": [{"type": type, "status": "True", "reason": "Tested"}]}}


@pytest.fixture
def api(api: ApiClient) -> ApiClient:
    resources = [f"certificatesigningrequests{part}" for part in ("", "/approval", "/status")]
    api.role("csr", {"apiGroups": ["certificates.k8s.io"], "resources": resources, "verbs": ["*"]})
    api.bind("csr", "jane")
    api.bind("csr", "signer")
    api.role(
        "signs",
        {
            "apiGroups": ["certificates.k8s.io"],
            "resources": ["signers"],
            "resourceNames": ["example.com/*"],
            "verbs": ["approve", "sign"],
        },
    )
    api.bind("signs", "signer")
    return api


def test_approval_and_signing_need_the_signer(api: ApiClient) -> None:
    assert api("jane", "POST", CSRS, request("a", "example.com/clients"))[0] == 201
    what = 'certificatesigningrequests.certificates.k8s.io "a" is forbidden: user not permitted to'
    for verb, path, change in (
        ("approve", f"{CSRS}/a/approval", condition("Approved")),
        ("sign", f"{CSRS}/a/status", {"status": {"certificate": "eA=="}}),
    ):
        assert (
            api.message("jane", "PATCH", path, change, **MERGE)
            == f'{what} {verb} requests with signerName "example.com/clients"'
        )
        assert api.message("signer", "PATCH", path, change, **MERGE) == ""
    status = api("jane", "GET", f"{CSRS}/a")[1]["status"]
    assert status["certificate"] == "eA=="
    approved = status["conditions"][0]
    assert approved["type"] == "Approved" and approved["lastTransitionTime"] == approved["lastUpdateTime"]


def test_nobody_gets_a_certificate_of_a_superuser(api: ApiClient) -> None:
    masters = request("a", "kubernetes.io/kube-apiserver-client", group="system:masters")
    message = api.message("system:admin", "POST", CSRS, masters)
    assert message.endswith(
        "use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed"
    )
    assert api("system:admin", "POST", CSRS, request("a", "example.com/clients", group="system:masters"))[0] == 201


def test_kubelets_request_certificates_for_themselves(api: ApiClient) -> None:
    kubelet = User("system:node:n", ("system:nodes", "system:authenticated"))
    api.bind("csr", "@system:nodes")
    signer = "kubernetes.io/kube-apiserver-client-kubelet"
    assert api(kubelet, "POST", CSRS, request("a", signer, "system:node:n", "system:nodes"))[0] == 201
    message = api.message(kubelet, "POST", CSRS, request("b", signer, "system:node:m", "system:nodes"))
    assert message.endswith("can only create a node CSR with CN=system:node:n")


@pytest.mark.parametrize(
    "config",
    [
        WorldConfig(nodes=0),
        WorldConfig(nodes=0, authorization="rbac", disabled_admission_plugins=("CertificateSubjectRestriction",)),
    ],
)
def test_plugins_can_be_off(config: WorldConfig) -> None:
    client = create_world(0, config).client()
    masters = request("a", "kubernetes.io/kube-apiserver-client", group="system:masters")
    assert client.create("certificatesigningrequests.certificates.k8s.io", masters)
