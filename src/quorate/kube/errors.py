"""API errors.

StatusError    carries a metav1.Status: code, reason, message, details
"""

from collections.abc import Sequence
from typing import Any

from quorate.kube import Obj

CODES = {
    "BadRequest": 400,
    "Unauthorized": 401,
    "Forbidden": 403,
    "NotFound": 404,
    "MethodNotAllowed": 405,
    "NotAcceptable": 406,
    "AlreadyExists": 409,
    "Conflict": 409,
    "Expired": 410,
    "Gone": 410,
    "RequestEntityTooLarge": 413,
    "UnsupportedMediaType": 415,
    "Invalid": 422,
    "TooManyRequests": 429,
    "InternalError": 500,
    "NotImplemented": 501,
    "ServiceUnavailable": 503,
    "Timeout": 504,
}


class StatusError(Exception):
    """A failed API request; `status()` returns the response body.

    reason           one of CODES, or "" for the Kubernetes responses that have none
    details          metav1.StatusDetails; None for none, which is not the same as {}
    continue_token   a new token for a list request whose own token has expired
    warnings         API warnings to send with the response
    """

    warnings: tuple[str, ...] = ()

    def __init__(
        self, reason: str, message: str, details: Obj | None = None, code: int | None = None, continue_token: str = ""
    ) -> None:
        super().__init__(message)
        self.reason, self.message, self.details = reason, message, details
        self.code = code if code is not None else CODES[reason]
        self.continue_token = continue_token

    def __reduce__(self) -> tuple[Any, ...]:
        return StatusError, (self.reason, self.message, self.details, self.code, self.continue_token)

    def status(self) -> Obj:
        meta = {"continue": self.continue_token} if self.continue_token else {}
        out: Obj = {
            "kind": "Status",
            "apiVersion": "v1",
            "metadata": meta,
            "status": "Failure",
            "message": self.message,
        }
        if self.reason:
            out["reason"] = self.reason
        if self.details is not None:
            out["details"] = self.details
        out["code"] = self.code
        return out


def _plural(resource: str, group: str) -> str:
    return f"{resource}.{group}" if group else resource


def _details(name: str, group: str, kind: str) -> Obj:
    """Build StatusDetails, with the fields in Kubernetes' order and without empty ones."""
    return {k: v for k, v in (("name", name), ("group", group), ("kind", kind)) if v}


def not_found(plural: str, group: str, name: str) -> StatusError:
    return StatusError("NotFound", f'{_plural(plural, group)} "{name}" not found', _details(name, group, plural))


def already_exists(plural: str, group: str, name: str) -> StatusError:
    return StatusError(
        "AlreadyExists", f'{_plural(plural, group)} "{name}" already exists', _details(name, group, plural)
    )


def conflict(plural: str, group: str, name: str, cause: str) -> StatusError:
    """`cause` is e.g. "the object has been modified; please apply your changes to the latest version ..."."""
    message = f'Operation cannot be fulfilled on {_plural(plural, group)} "{name}": {cause}'
    return StatusError("Conflict", message, _details(name, group, plural))


def forbidden(plural: str, group: str, name: str, cause: str) -> StatusError:
    target = f'{_plural(plural, group)} "{name}"' if name else _plural(plural, group)
    return StatusError("Forbidden", f"{target} is forbidden: {cause}", _details(name, group, plural))


def bad_request(message: str) -> StatusError:
    return StatusError("BadRequest", message)


def aggregate(errors: Sequence[str]) -> str:
    """Return several errors as one, as Go's utilerrors.Aggregate writes them; "" for none."""
    return f"[{', '.join(errors)}]" if len(errors) > 1 else "".join(errors)
