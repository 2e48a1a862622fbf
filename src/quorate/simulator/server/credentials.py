"""The credentials of a served cluster: its certificate authority, certificates, tokens and their keys."""

import contextlib
import datetime
import ipaddress
import secrets
import tempfile
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any

import jwt
from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from quorate.simulator.server.persistence import DataError
from quorate.system.files import replace_file

# The cluster's certificate authority. Each start creates a new one; clients trust it through the kubeconfig.
#
# It signs the server's certificate and those of clients: the subject's CN is the user, its Os are the groups.

YEAR = datetime.timedelta(days=365)
BACKDATED, SHORTEST, SHORT = (datetime.timedelta(minutes=minutes) for minutes in (5, 10, 8 * 60))
"""Certificates for requests begin a little earlier, as clocks differ. Only long ones also end earlier."""

KEY_USAGES = {
    "signing": "digital_signature",
    "digital signature": "digital_signature",
    "content commitment": "content_commitment",
    "key encipherment": "key_encipherment",
    "key agreement": "key_agreement",
    "data encipherment": "data_encipherment",
    "cert sign": "key_cert_sign",
    "crl sign": "crl_sign",
    "encipher only": "encipher_only",
    "decipher only": "decipher_only",
}
"""The bits of X.509's key usage, by their names in a CertificateSigningRequest. Its other usages are `EXTENDED_USAGES`."""
EXTENDED_USAGES = {
    "any": "2.5.29.37.0",
    "server auth": "1.3.6.1.5.5.7.3.1",
    "client auth": "1.3.6.1.5.5.7.3.2",
    "code signing": "1.3.6.1.5.5.7.3.3",
    "email protection": "1.3.6.1.5.5.7.3.4",
    "s/mime": "1.3.6.1.5.5.7.3.4",
    "ipsec end system": "1.3.6.1.5.5.7.3.5",
    "ipsec tunnel": "1.3.6.1.5.5.7.3.6",
    "ipsec user": "1.3.6.1.5.5.7.3.7",
    "timestamping": "1.3.6.1.5.5.7.3.8",
    "ocsp signing": "1.3.6.1.5.5.7.3.9",
    "microsoft sgc": "1.3.6.1.4.1.311.10.3.3",
    "netscape sgc": "2.16.840.1.113730.4.1",
}


@dataclass(frozen=True, slots=True)
class Certificate:
    """A certificate and its private key, as PEM."""

    certificate: bytes
    key: bytes


class CertificateAuthority:
    """A certificate authority. `certificate` is its own certificate as PEM, which clients and the server trust."""

    def __init__(self) -> None:
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._name = _subject("quorate-ca")
        public = self._key.public_key()
        identifier = x509.SubjectKeyIdentifier.from_public_key(public)
        self._issuer = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(identifier)
        certificate = (
            self._builder(self._name, public)
            .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
            .add_extension(_usage({"digital_signature", "key_cert_sign", "crl_sign"}), critical=True)
            .add_extension(identifier, critical=False)
            .sign(self._key, hashes.SHA256())
        )
        self._end = certificate.not_valid_after_utc
        self.certificate = certificate.public_bytes(serialization.Encoding.PEM)

    def server(self, hosts: tuple[str, ...]) -> Certificate:
        """Issue a server certificate for these host names and IP addresses."""
        names = x509.SubjectAlternativeName([_host(host) for host in dict.fromkeys(hosts)])
        return self._issue(_subject("kube-apiserver"), ExtendedKeyUsageOID.SERVER_AUTH, names)

    def client(self, user: str, groups: tuple[str, ...] = ()) -> Certificate:
        return self._issue(_subject(user, groups), ExtendedKeyUsageOID.CLIENT_AUTH, None)

    def sign(self, request: bytes, usages: tuple[str, ...], seconds: int | None) -> bytes:
        """Sign a request with its subject and alternative names (Kubernetes: pkg/controller/certificates/authority)."""
        requested = x509.load_pem_x509_csr(request)
        now = datetime.datetime.now(datetime.UTC)
        valid = YEAR if seconds is None else max(min(datetime.timedelta(seconds=seconds), YEAR), SHORTEST)
        builder = (
            x509.CertificateBuilder(self._name, requested.subject, requested.public_key(), x509.random_serial_number())
            .not_valid_before(now - BACKDATED)
            .not_valid_after(min(now + valid - (BACKDATED if valid >= SHORT else datetime.timedelta()), self._end))
            .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
            .add_extension(self._issuer, critical=False)
        )
        if bits := {KEY_USAGES[usage] for usage in usages if usage in KEY_USAGES}:
            builder = builder.add_extension(_usage(bits), critical=True)
        if extended := sorted({EXTENDED_USAGES[usage] for usage in usages if usage in EXTENDED_USAGES}):
            builder = builder.add_extension(x509.ExtendedKeyUsage(map(x509.ObjectIdentifier, extended)), critical=False)
        with contextlib.suppress(x509.ExtensionNotFound):
            names = requested.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
            builder = builder.add_extension(names, critical=not requested.subject)
        return builder.sign(self._key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)

    def _issue(
        self, subject: x509.Name, use: x509.ObjectIdentifier, names: x509.SubjectAlternativeName | None
    ) -> Certificate:
        key = ec.generate_private_key(ec.SECP256R1())
        builder = (
            self._builder(subject, key.public_key())
            .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
            .add_extension(_usage({"digital_signature"}), critical=True)
            .add_extension(x509.ExtendedKeyUsage([use]), critical=False)
            .add_extension(self._issuer, critical=False)
        )
        if names is not None:
            builder = builder.add_extension(names, critical=False)
        return Certificate(
            builder.sign(self._key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM), private_pem(key)
        )

    def _builder(self, subject: x509.Name, public: ec.EllipticCurvePublicKey) -> x509.CertificateBuilder:
        now = datetime.datetime.now(datetime.UTC)
        return (
            x509.CertificateBuilder(self._name, subject, public, x509.random_serial_number())
            .not_valid_before(now - datetime.timedelta(hours=1))
            .not_valid_after(now + YEAR)
        )


def _subject(name: str, groups: tuple[str, ...] = ()) -> x509.Name:
    parts = [x509.NameAttribute(NameOID.ORGANIZATION_NAME, group) for group in groups]
    return x509.Name([*parts, x509.NameAttribute(NameOID.COMMON_NAME, name)])


def _usage(bits: set[str]) -> x509.KeyUsage:
    if "key_agreement" not in bits:
        bits = bits - {"encipher_only", "decipher_only"}  # they say for what the agreed key serves
    return x509.KeyUsage(**{bit: bit in bits for bit in KEY_USAGES.values()})


def _host(host: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(host))
    except ValueError:
        return x509.DNSName(host)


def private_pem(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )


class CertificateFiles:
    """A certificate, its key and its CA as temporary files, because Python's ssl module reads files."""

    def __init__(self, certificate: Certificate, authority: bytes) -> None:
        self._folder = tempfile.TemporaryDirectory(prefix="quorate-")
        self.certificate = Path(self._folder.name, "tls.crt")
        self.key = Path(self._folder.name, "tls.key")
        self.authority = Path(self._folder.name, "ca.crt")
        self.certificate.write_bytes(certificate.certificate)
        self.authority.write_bytes(authority)
        self.key.touch(mode=0o600)
        self.key.write_bytes(certificate.key)

    def close(self) -> None:
        self._folder.cleanup()


def new_token() -> str:
    """Return a random bearer token."""
    return secrets.token_urlsafe(32)


# The key that signs service account tokens. The data folder keeps it, so that tokens stay valid after a restart.

ALGORITHM = "ES256"
FILE = "sa.key"
CACHED_TOKENS = 1024
"""Tokens whose verified signature is cached. Their claims are checked at each use."""


class TokenKeys:
    """Signs and verifies tokens (implements apiserver.access.authenticate.Keys)."""

    def __init__(self, key: ec.EllipticCurvePrivateKey | None = None) -> None:
        self._key = key or ec.generate_private_key(ec.SECP256R1())
        self._public = self._key.public_key()
        self._read = lru_cache(CACHED_TOKENS)(self._claims)

    def sign(self, claims: dict[str, Any]) -> str:
        return jwt.encode(claims, self._key, ALGORITHM)

    def read(self, token: str) -> dict[str, Any] | None:
        try:
            return self._read(token)
        except (jwt.PyJWTError, ValueError):
            return None

    def _claims(self, token: str) -> dict[str, Any]:
        # Verify only the signature: times are in the simulated clock, and the API server checks audiences and issuer.
        unchecked = {f"verify_{claim}": False for claim in ("exp", "nbf", "iat", "aud", "iss", "sub", "jti")}
        claims: dict[str, Any] = jwt.decode(token, self._public, [ALGORITHM], options=unchecked)  # type: ignore[arg-type]
        return claims


def load_or_create_keys(folder: Path) -> TokenKeys:
    """Return the key of a data folder; create it at the first start (mode 0600). Raises DataError."""
    path = folder / FILE
    try:
        if path.exists():
            key = serialization.load_pem_private_key(path.read_bytes(), None)
            if not isinstance(key, ec.EllipticCurvePrivateKey):
                raise ValueError("not an elliptic-curve key")
            return TokenKeys(key)
        key = ec.generate_private_key(ec.SECP256R1())
        replace_file(path, private_pem(key))
        return TokenKeys(key)
    except OSError as error:
        raise DataError(f"cannot use {path}: {error.strerror}") from None
    except (ValueError, TypeError, UnsupportedAlgorithm):
        raise DataError(
            f"{path} is not a valid quorate key; it was not changed. Remove it to create a new one."
        ) from None
