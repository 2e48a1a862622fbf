"""The values of Secrets, kept apart from the objects so that nothing prints or saves them with these."""

import base64
from contextlib import suppress

from quorate.kube import Obj

MAX_LENGTH = 20_000
"""Longer values are keys, bundles and releases of Helm, which name no server."""


class SecretValues:
    """A diagnosis compares the addresses in them with the Services. It has no text form, and no encoder knows it."""

    def __init__(self) -> None:
        self._values: dict[tuple[str, str], dict[str, str]] = {}

    def __bool__(self) -> bool:
        return bool(self._values)

    def add(self, secret: Obj) -> None:
        """Keep the texts of a Secret as it was read, however malformed it is."""
        meta, data, plain = secret["metadata"], secret.get("data"), secret.get("stringData")
        values = {str(k): str(v) for k, v in plain.items()} if isinstance(plain, dict) else {}
        for key, encoded in data.items() if isinstance(data, dict) else ():
            with suppress(ValueError):
                values.setdefault(str(key), base64.b64decode(str(encoded), validate=True).decode())
        if kept := {key: value for key, value in values.items() if 0 < len(value) <= MAX_LENGTH}:
            self._values[str(meta.get("namespace") or "default"), str(meta.get("name"))] = kept

    def of(self, namespace: str, name: str) -> dict[str, str]:
        """Return the values by key; empty if they were not read. Never show them."""
        return self._values.get((namespace, name), {})
