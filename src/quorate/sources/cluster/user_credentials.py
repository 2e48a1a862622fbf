"""Which credentials a kubeconfig's user has."""

import base64
import time
from pathlib import Path

from quorate.sources.cluster.credentials import EXPIRY_MARGIN, Credential, Credentials
from quorate.sources.cluster.exec_plugin import ExecPlugin
from quorate.sources.cluster.kubeconfig_loader import Entry
from quorate.sources.cluster.oidc import OidcProvider

TOKEN_FILE_SECONDS = 60.0
"""Seconds between two reads of a token file: the kubelet rotates the tokens of pods (client-go: cachingTokenSource)."""


def user_credentials(user: Entry, cluster: Entry) -> Credentials:
    """Return the credentials of a kubeconfig's user. Raises ClusterError."""
    certificate = user.content("client-certificate"), user.content("client-key")
    fixed = Credential(certificate=certificate if all(certificate) else None)
    if any(certificate) and not all(certificate):
        raise user.error("it needs both client-certificate and client-key: fetch a new kubeconfig")
    token_file = user.path("tokenFile")
    if token_file is not None:
        return Credentials(lambda: _read_token(user, token_file, fixed.certificate))
    if token := user.text("token"):
        return Credentials(lambda: Credential(f"Bearer {token}", fixed.certificate))
    if name := user.text("username"):
        encoded = base64.b64encode(f"{name}:{user.text('password')}".encode()).decode()
        return Credentials(lambda: Credential(f"Basic {encoded}", fixed.certificate))
    if user.fields.get("exec"):
        plugin = ExecPlugin(user, cluster)
        return Credentials(lambda: _with_certificate(plugin.run(), fixed))
    if user.fields.get("auth-provider"):
        provider = OidcProvider(user)
        return Credentials(lambda: _with_certificate(provider.credential(), fixed))
    return Credentials(lambda: fixed)


def _with_certificate(credential: Credential, fixed: Credential) -> Credential:
    return Credential(credential.authorization, credential.certificate or fixed.certificate, credential.expires)


def _read_token(user: Entry, file: Path, certificate: tuple[bytes, bytes] | None) -> Credential:
    try:
        token = file.read_text(encoding="utf-8").strip()
    except (OSError, ValueError) as error:
        if not (token := user.text("token")):
            raise user.error(f"cannot read its tokenFile {file}: {getattr(error, 'strerror', error)}") from None
    return Credential(f"Bearer {token}", certificate, time.time() + TOKEN_FILE_SECONDS + EXPIRY_MARGIN)
