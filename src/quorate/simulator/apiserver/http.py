"""HTTP requests and responses as data. `simulator.server` reads and writes the sockets."""

import re
from dataclasses import dataclass
from typing import Any

import orjson

from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.access.user import ADMIN, User

JSON = "application/json"
_CONTROL = re.compile(r"[\x00-\x1f\x7f]")


@dataclass(slots=True)
class HttpRequest:
    """One HTTP request.

    path      percent-decoded
    query     each parameter with one value
    headers   by lower-case name
    user      the authenticated user
    """

    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]
    body: bytes = b""
    user: User = ADMIN


@dataclass(slots=True)
class HttpResponse:
    code: int
    body: bytes
    content_type: str = JSON
    headers: tuple[tuple[str, str], ...] = ()


def json_response(code: int, obj: Any, warnings: tuple[str, ...] = ()) -> HttpResponse:
    return HttpResponse(code, orjson.dumps(obj), headers=warning_headers(warnings))


def warning_headers(warnings: tuple[str, ...]) -> tuple[tuple[str, str], ...]:
    """Return Warning headers (RFC 7234, code 299) without duplicates. kubectl prints them."""
    out = []
    for text in dict.fromkeys(warnings):
        if _CONTROL.search(text):
            continue  # as Kubernetes does: the text is not valid in a header
        quoted = text.replace("\\", "\\\\").replace('"', '\\"')
        out.append(("Warning", f'299 - "{quoted}"'))
    return tuple(out)


def error_response(status: StatusError) -> HttpResponse:
    return HttpResponse(status.code, orjson.dumps(status.status()), headers=retry_after(status))


def retry_after(status: StatusError) -> tuple[tuple[str, str], ...]:
    seconds = (status.details or {}).get("retryAfterSeconds")
    return () if seconds is None else (("Retry-After", str(seconds)),)


def not_served() -> StatusError:
    return StatusError("NotFound", "the server could not find the requested resource", {})


def not_allowed() -> StatusError:
    return StatusError("MethodNotAllowed", "the server does not allow this method on the requested resource", {})
