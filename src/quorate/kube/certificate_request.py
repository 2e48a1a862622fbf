"""The X.509 request inside a CertificateSigningRequest (Kubernetes: pkg/apis/certificates/helpers.go)."""

from base64 import b64decode
from typing import Any, NamedTuple

RESOURCE = "certificatesigningrequests.certificates.k8s.io"


class CertificateRequest(NamedTuple):
    """What the certificate shall say: a user (CN), its groups (Os), and which kinds of alternative names it has.

    `signed`: whether the requester has the private key.
    """

    common_name: str
    organizations: tuple[str, ...]
    alternative_names: frozenset[str] = frozenset()
    """Of "DNS", "Email", "IP" and "URI"."""
    signed: bool = True


def request_of(obj: dict[str, Any]) -> CertificateRequest:
    """Read spec.request of a CertificateSigningRequest. Raises ValueError."""
    from cryptography import x509  # large, and few clusters have requests
    from cryptography.x509.oid import NameOID

    request = x509.load_pem_x509_csr(b64decode(obj["spec"].get("request") or ""))
    names, groups = (
        tuple(str(part.value) for part in request.subject.get_attributes_for_oid(oid))
        for oid in (NameOID.COMMON_NAME, NameOID.ORGANIZATION_NAME)
    )
    try:
        extension = request.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        alternative = frozenset[str]()
    else:
        kinds = {
            x509.DNSName: "DNS",
            x509.RFC822Name: "Email",
            x509.IPAddress: "IP",
            x509.UniformResourceIdentifier: "URI",
        }
        alternative = frozenset(
            kind for type, kind in kinds.items() if any(isinstance(name, type) for name in extension)
        )
    return CertificateRequest(names[-1] if names else "", groups, alternative, request.is_signature_valid)
