"""When a request to the API server is sent again.

A request that the server has not executed may always be repeated: it was throttled, or found no connection. After any other
failure only a read or a dry run is repeated. The outcome of a write is then unknown, and its caller must read first.
"""

import logging
import re
import time
from collections.abc import Mapping

log = logging.getLogger(__name__)

MAX_RETRIES = 10
"""Retries for which the server asks with Retry-After, as in client-go."""
BACKOFF = (0.2, 0.5, 1.0)
"""Seconds before each retry for which the server names no delay."""
MAX_WAIT = 60.0
"""Seconds that one request waits for its retries, in total."""
MAX_WRITE_DELAY = 5.0
"""Seconds after which a write is not repeated: the checks that have allowed it are out of date."""
TOO_MANY_REQUESTS = 429
SERVER_ERRORS = (500, 502, 503, 504)
_KUBELET_PATH = re.compile(r"/pods/[^/]+/(?:log|exec|portforward)$|/nodes/[^/]+/proxy/")
"""The API server passes these on. Their errors are facts about a node, and an exec may have run."""
_EVICTION_REFUSED = re.compile(rb"(?i)disruption ?budget|admission webhook")


class Retries:
    """The retries of one request. Each method waits as long as is due, and returns whether to send the request again."""

    def __init__(self, method: str, path: str, *, is_dry_run: bool = False, max_wait: float = MAX_WAIT) -> None:
        path = path.partition("?")[0]
        self._is_write = method != "GET" and not is_dry_run
        self._is_repeatable = not self._is_write and not _KUBELET_PATH.search(path)
        self._is_eviction = method == "POST" and path.endswith("/eviction")
        self._max_wait = max_wait
        self._backoff = iter(BACKOFF)
        self._count = 0
        self._waited = 0.0

    def after_response(self, status: int, headers: Mapping[str, str], body: bytes) -> bool:
        """`headers` is looked up by names in lower case."""
        delay = _retry_after(headers)
        if status != TOO_MANY_REQUESTS:
            return status in SERVER_ERRORS and self._is_repeatable and self._wait(delay)
        # A PodDisruptionBudget or a webhook refuses an eviction with 429, too. That is an answer.
        if self._is_eviction and (delay is None or _EVICTION_REFUSED.search(body)):
            return False
        return self._wait(delay)

    def after_connection_error(self, *, was_sent: bool) -> bool:
        return (self._is_repeatable or not was_sent) and self._wait(None)

    def _wait(self, requested: float | None) -> bool:
        delay = next(self._backoff, None) if requested is None else requested
        if delay is None or self._count >= MAX_RETRIES or self._waited + delay > self._max_wait:
            return False
        log.debug("waiting %g s before the next attempt", delay)
        time.sleep(delay)  # also if the caller makes that attempt
        self._count += 1
        self._waited += delay
        return not self._is_write or self._waited <= MAX_WRITE_DELAY


def _retry_after(headers: Mapping[str, str]) -> float | None:
    """Return the header in seconds. The API server sends a number; a proxy may send a date (RFC 9110, 10.2.3)."""
    text = headers.get("retry-after", "").strip()
    if not text:
        return None
    if text.isdecimal():
        return float(text)
    from email.utils import parsedate_to_datetime

    try:
        now = parsedate_to_datetime(headers["date"]).timestamp() if "date" in headers else time.time()
        return max(0.0, parsedate_to_datetime(text).timestamp() - now)
    except ValueError:
        return None
