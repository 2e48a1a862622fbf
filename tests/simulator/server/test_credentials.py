"""The cluster's authority, TLS with client certificates, and the keys of tokens."""

import ssl
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from quorate.simulator.server.credentials import (
    FILE,
    YEAR,
    Certificate,
    CertificateAuthority,
    TokenKeys,
    load_or_create_keys,
)
from quorate.simulator.server.persistence import DataError
from quorate.testing import Cluster


def test_the_ca_signs_for_servers_and_clients() -> None:
    made = CertificateAuthority()
    authority = x509.load_pem_x509_certificate(made.certificate)
    server = x509.load_pem_x509_certificate(made.server(("localhost", "127.0.0.1", "localhost")).certificate)
    client = x509.load_pem_x509_certificate(made.client("jane", ("a", "b")).certificate)
    for one in (server, client):
        one.verify_directly_issued_by(authority)
    names = server.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    assert names.get_values_for_type(x509.DNSName) == ["localhost"]
    assert [a.value for a in client.subject.get_attributes_for_oid(NameOID.ORGANIZATION_NAME)] == ["a", "b"]
    assert client.subject.get_attributes_for_oid(NameOID.COMMON_NAME)[0].value == "jane"


@pytest.mark.parametrize(
    ("seconds", "valid"), [(None, YEAR - timedelta(minutes=5)), (1, timedelta(minutes=10)), (3600, timedelta(hours=1))]
)
def test_the_ca_signs_requests(seconds: int | None, valid: timedelta) -> None:
    made, key = CertificateAuthority(), ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "jane")])
    names = x509.SubjectAlternativeName([x509.DNSName("a.example.com")])
    request = (
        x509.CertificateSigningRequestBuilder()
        .subject_name(subject)
        .add_extension(names, False)
        .sign(key, hashes.SHA256())
    )
    usages = ("client auth", "key agreement", "encipher only")
    signed = made.sign(request.public_bytes(serialization.Encoding.PEM), usages, seconds)
    certificate = x509.load_pem_x509_certificate(signed)
    certificate.verify_directly_issued_by(x509.load_pem_x509_certificate(made.certificate))
    assert certificate.subject == subject and certificate.public_key() == key.public_key()
    assert abs(certificate.not_valid_after_utc - datetime.now(UTC) - valid) < timedelta(minutes=1)
    extensions = certificate.extensions
    assert extensions.get_extension_for_class(x509.SubjectAlternativeName).value == names
    assert [*extensions.get_extension_for_class(x509.ExtendedKeyUsage).value] == [ExtendedKeyUsageOID.CLIENT_AUTH]
    usage = extensions.get_extension_for_class(x509.KeyUsage).value
    assert usage.key_agreement and usage.encipher_only and not usage.digital_signature


def review_user(
    cluster: Cluster, tmp_path: Path, certificate: Certificate | None, authority: bytes, **headers: str
) -> httpx.Response:
    context = ssl.create_default_context(cadata=authority.decode())
    if certificate is not None:
        (tmp_path / "crt").write_bytes(certificate.certificate)
        (tmp_path / "key").write_bytes(certificate.key)
        context.load_cert_chain(tmp_path / "crt", tmp_path / "key")
    with httpx.Client(verify=context, headers=headers) as client:
        return client.post(f"{cluster.url}/apis/authentication.k8s.io/v1/selfsubjectreviews", json={})


def test_a_client_certificate_authenticates(cluster: Cluster, tmp_path: Path) -> None:
    authority = cluster._server.secure_serving.authority
    assert authority is not None
    response = review_user(cluster, tmp_path, authority.client("jane", ("ops",)), authority.certificate)
    assert response.status_code == 201
    user = response.json()["status"]["userInfo"]
    assert (user["username"], user["groups"]) == ("jane", ["ops", "system:authenticated"])
    assert review_user(cluster, tmp_path, None, authority.certificate).status_code == 401
    # A certificate takes precedence over a token.
    both = review_user(
        cluster, tmp_path, authority.client("bob"), authority.certificate, Authorization=f"Bearer {cluster.token}"
    )
    assert both.json()["status"]["userInfo"]["username"] == "bob"
    with pytest.raises((httpx.HTTPError, ssl.SSLError)):
        review_user(cluster, tmp_path, CertificateAuthority().client("eve", ("system:masters",)), authority.certificate)


def test_keys_are_kept_in_the_data_folder(tmp_path: Path) -> None:
    token = load_or_create_keys(tmp_path).sign({"sub": "x"})
    assert load_or_create_keys(tmp_path).read(token) == {"sub": "x"}
    assert (tmp_path / FILE).stat().st_mode & 0o777 == 0o600
    assert TokenKeys().read(token) is None
    (tmp_path / FILE).write_text("nonsense")
    with pytest.raises(DataError, match=r"sa.key is not a valid quorate key"):
        load_or_create_keys(tmp_path)
    assert (tmp_path / FILE).read_text() == "nonsense"
