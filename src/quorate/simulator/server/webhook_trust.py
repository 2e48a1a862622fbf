"""Verify the certificate of a webhook's server. Errors have Go's messages (crypto/x509, crypto/tls)."""

import base64
import binascii
import ssl
from collections.abc import Sequence
from datetime import UTC, datetime
from functools import lru_cache
from ipaddress import ip_address
from typing import Any

from quorate.simulator.apiserver.admission.webhook_client import WebhookCallError

FAILED = "tls: failed to verify certificate: x509: "
EXPIRED, NOT_YET = 10, 9
"""OpenSSL's numbers (X509_V_ERR_...)."""


@lru_cache(maxsize=256)
def trust(ca_bundle: str) -> ssl.SSLContext:
    """Create TLS settings that trust these CAs (PEM in base64), or the system's if there are none. Raises WebhookCallError.

    `check_name` checks the host name, not the handshake, because a server that replaces a Service may have either name.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    # As in Go: a certificate that is itself trusted needs no issuer.
    context.verify_flags = (context.verify_flags | ssl.VERIFY_X509_PARTIAL_CHAIN) & ~ssl.VERIFY_X509_STRICT
    if not ca_bundle:
        context.load_default_certs()
        return context
    try:
        context.load_verify_locations(cadata=base64.b64decode(ca_bundle).decode("latin-1"))
    except (binascii.Error, ValueError, ssl.SSLError):
        raise WebhookCallError("unable to load root certificates: unable to parse bytes as PEM block") from None
    return context


def verification_error(error: ssl.SSLCertVerificationError) -> str:
    if error.verify_code in (EXPIRED, NOT_YET):
        now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        problem = "is after its end" if error.verify_code == EXPIRED else "is before its beginning"
        return f"{FAILED}certificate has expired or is not yet valid: current time {now} {problem}"
    return f"{FAILED}certificate signed by unknown authority"


def check_name(certificate: dict[str, Any], hosts: Sequence[str]) -> None:
    """Check that the certificate is valid for one of these hosts. Errors name the first one. Raises WebhookCallError."""
    alt_names = certificate.get("subjectAltName") or ()
    names = [value for kind, value in alt_names if kind == "DNS"]
    addresses = [value for kind, value in alt_names if kind == "IP Address"]
    for host in hosts:
        if _is_address(host):
            if any(ip_address(a) == ip_address(host) for a in addresses):
                return
        elif any(_matches(name.lower(), host.lower()) for name in names):
            return
    host_ = hosts[0]
    if not alt_names:
        raise WebhookCallError(f"{FAILED}certificate relies on legacy Common Name field, use SANs instead")
    if _is_address(host_):
        if not addresses:
            reason = f"cannot validate certificate for {host_} because it doesn't contain any IP SANs"
            raise WebhookCallError(f"{FAILED}{reason}")
        raise WebhookCallError(f"{FAILED}certificate is valid for {', '.join(addresses)}, not {host_}")
    if not names:
        raise WebhookCallError(f"{FAILED}certificate is not valid for any names, but wanted to match {host_}")
    raise WebhookCallError(f"{FAILED}certificate is valid for {', '.join(names)}, not {host_}")


def _is_address(host: str) -> bool:
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def _matches(name: str, host: str) -> bool:
    """Whether a name of a certificate matches a host. "*" matches the first label."""
    if name.startswith("*."):
        return host.partition(".")[2] == name[2:] and bool(host.partition(".")[0])
    return name.rstrip(".") == host.rstrip(".")
