"""The key that signs service account tokens. The data folder keeps it, so that tokens stay valid after a restart."""

from functools import lru_cache
from pathlib import Path
from typing import Any

import jwt
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

from quorate.simulator.server.certificates import private_pem
from quorate.simulator.server.persistence_file import DataError
from quorate.system.atomic_file import replace_file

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
        # Verify only the signature: times are in the world's clock, and the API server checks audiences and issuer.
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
            f"{path} is not a key of quorate; it is left as it is. Remove it to create a new one."
        ) from None
