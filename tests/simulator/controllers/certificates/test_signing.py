"""Which requests the signers of kube-controller-manager sign, which fail, and when requests are deleted."""

from base64 import b64encode
from ipaddress import ip_address
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from quorate.kube.certificate_request import RESOURCE
from quorate.kube.clock import HOUR, SECOND
from quorate.simulator.server.credentials import CertificateAuthority
from quorate.simulator.world import World, WorldConfig, create_world

CLIENT, KUBELET, SERVING = (
    f"kubernetes.io/{name}" for name in ("kube-apiserver-client", "kube-apiserver-client-kubelet", "kubelet-serving")
)
IP, MAIL = x509.IPAddress(ip_address("10.0.0.1")), x509.RFC822Name("a@example.com")


def ask(
    world: World,
    signer: str = CLIENT,
    usages: tuple[str, ...] = ("client auth",),
    user: str = "jane",
    group: str = "devs",
    names: tuple[x509.GeneralName, ...] = (),
    answer: str = "Approved",
    **spec: Any,
) -> dict[str, Any]:
    """Create a request, answer it, and return it as it is a moment later."""
    subject = [x509.NameAttribute(NameOID.ORGANIZATION_NAME, group), x509.NameAttribute(NameOID.COMMON_NAME, user)]
    builder = x509.CertificateSigningRequestBuilder().subject_name(x509.Name(subject))
    if names:
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    pem = builder.sign(ec.generate_private_key(ec.SECP256R1()), hashes.SHA256()).public_bytes(
        serialization.Encoding.PEM
    )
    client, spec = (
        world.client(),
        {"request": b64encode(pem).decode(), "signerName": signer, "usages": [*usages], **spec},
    )
    body = {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "a"}}
    requested = client.create(RESOURCE, {**body, "spec": spec})
    if answer:
        conditions = [{"type": answer, "status": "True", "reason": "Tested"}]
        client.update(RESOURCE, {**requested, "status": {"conditions": conditions}}, "approval")
    world.run_for(SECOND)
    return client.get(RESOURCE, "", "a")


@pytest.fixture
def world() -> World:
    world = create_world(0, WorldConfig(nodes=0))
    world.server.authorizer.authority = CertificateAuthority()
    return world


@pytest.mark.parametrize(
    ("requested", "problem"),
    [
        ({}, ""),
        ({"usages": ("digital signature", "key encipherment", "client auth")}, ""),
        ({"usages": ("server auth",)}, "invalid usage for client certificate: server auth"),
        ({"usages": ("digital signature",)}, "missing required usage for client certificate: client auth"),
        ({"signer": KUBELET}, "subject organization is not system:nodes"),
        ({"signer": KUBELET, "group": "system:nodes"}, "subject common name does not begin with system:node:"),
        (
            {"signer": KUBELET, "group": "system:nodes", "user": "system:node:a"},
            "usages did not match [client auth digital signature key encipherment]",
        ),
        (
            {
                "signer": KUBELET,
                "group": "system:nodes",
                "user": "system:node:a",
                "usages": ("digital signature", "client auth"),
            },
            "",
        ),
        ({"signer": KUBELET, "group": "system:nodes", "names": (IP,)}, "IP subjectAltNames are not allowed"),
        ({"signer": SERVING, "group": "system:nodes"}, "DNS or IP subjectAltName is required"),
        ({"signer": SERVING, "group": "system:nodes", "names": (IP, MAIL)}, "Email subjectAltNames are not allowed"),
        (
            {
                "signer": SERVING,
                "group": "system:nodes",
                "user": "system:node:a",
                "names": (IP,),
                "usages": ("digital signature", "server auth"),
            },
            "",
        ),
    ],
)
def test_a_request_is_signed_or_fails(world: World, requested: dict[str, Any], problem: str) -> None:
    status = ask(world, **requested)["status"]
    failed = [(c["reason"], c["message"]) for c in status["conditions"] if c["type"] == "Failed"]
    assert failed == ([("SignerValidationFailure", problem)] if problem else [])
    assert ("certificate" in status) is not bool(problem)


def test_other_requests_stay_as_they_are(world: World) -> None:
    unanswered = ask(world, answer="")
    assert not unanswered.get("status")
    world.client().delete(RESOURCE, "", "a")
    assert "certificate" not in ask(world, answer="Denied")["status"]
    world.client().delete(RESOURCE, "", "a")
    assert "certificate" not in ask(world, signer="example.com/clients")["status"]


@pytest.mark.parametrize(("answer", "hours"), [("Approved", 1), ("Denied", 1), ("", 24)])
def test_old_requests_are_deleted(world: World, answer: str, hours: int) -> None:
    ask(world, answer=answer)
    world.run_for(hours * HOUR - 10 * SECOND)
    assert world.get(RESOURCE, "", "a") is not None
    world.run_for(20 * SECOND)
    assert world.get(RESOURCE, "", "a") is None


def test_a_request_for_another_signer_waits_for_it(world: World) -> None:
    ask(world, signer="example.com/clients")
    world.run_for(48 * HOUR)
    assert world.get(RESOURCE, "", "a") is not None
