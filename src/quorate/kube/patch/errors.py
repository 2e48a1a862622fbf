"""Errors of patches. They carry what the API server needs for a Status, which `objects` does not know.

PatchError
    Conflict    server-side apply would change what another manager owns
"""

from typing import Any

Cause = dict[str, str]
"""One metav1.StatusCause: reason, message, field."""


class PatchError(ValueError):
    """A patch that Kubernetes refuses, with its message.

    `reason`, `code` and `details` are those of the Status. `reason` is "" and `details` None if Kubernetes sends none.
    """

    def __init__(self, message: str, reason: str = "", code: int = 500, details: dict[str, Any] | None = None) -> None:
        super().__init__(message)
        self.message, self.reason, self.code, self.details = message, reason, code, details

    def __reduce__(self) -> tuple[Any, ...]:
        return PatchError, (self.message, self.reason, self.code, self.details)


class ApplyConflictError(PatchError):
    """Other managers own fields that server-side apply would change (409). `causes` has each field and its manager."""

    def __init__(self, message: str, causes: list[Cause]) -> None:
        super().__init__(message, "Conflict", 409, {"causes": causes})
        self.causes = causes

    def __reduce__(self) -> tuple[Any, ...]:
        return ApplyConflictError, (self.message, self.causes)


def bad_request(message: str) -> PatchError:
    """400: the patch is malformed."""
    return PatchError(message, "BadRequest", 400)


def unprocessable() -> PatchError:
    """422: the patch is well-formed but does not fit the object. Kubernetes gives no more details."""
    return PatchError("the server rejected our request due to an error in our request", "Invalid", 422, {})
