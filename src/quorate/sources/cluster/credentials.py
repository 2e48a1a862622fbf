"""The credential of a client. One that expires is renewed before the next request."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

EXPIRY_MARGIN = 10.0
"""Seconds before its expiry at which a credential is renewed."""


@dataclass(frozen=True, slots=True)
class Credential:
    """What identifies the user.

    authorization   the header's value, "" for none
    certificate     (certificate, key) as PEM
    expires         Unix time; None: when the server rejects it
    """

    authorization: str = ""
    certificate: tuple[bytes, bytes] | None = None
    expires: float | None = None


class Credentials:
    """Calls `obtain` for a credential when there is none, it has expired, or the server has rejected it."""

    def __init__(self, obtain: Callable[[], Credential]) -> None:
        self._obtain = obtain
        self._credential: Credential | None = None
        self._lock = threading.Lock()

    def get(self) -> Credential:
        """Return a valid credential. Raises ClusterError."""
        with self._lock:
            held = self._credential
            if held is None or (held.expires is not None and time.time() > held.expires - EXPIRY_MARGIN):
                held = self._credential = self._obtain()
            return held

    def renew(self, rejected: Credential) -> bool:
        """Replace a credential that the server has answered with 401. Return whether the new one differs. Raises ClusterError."""
        with self._lock:
            if self._credential is rejected:  # else another thread has replaced it
                self._credential = None
        new = self.get()
        return new.authorization != rejected.authorization or new.certificate != rejected.certificate
