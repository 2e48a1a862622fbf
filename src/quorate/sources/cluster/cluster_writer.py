"""The interface to the API server that a fix needs, with a clock."""

from typing import Any, Protocol

from quorate.errors import QuorateError
from quorate.kube.clock import Duration, Instant
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch

Obj = dict[str, Any]


class RequestError(QuorateError):
    """A request failed. `code` is the HTTP status; 0 without a response."""

    def __init__(self, message: str, code: int = 0) -> None:
        super().__init__(message)
        self.code = code


class ClusterWriter(Protocol):
    """Reads and writes objects. Methods raise RequestError if a request fails."""

    @property
    def now(self) -> Instant:
        """The present time of a clock that never goes back."""
        ...

    @property
    def server_time(self) -> Instant:
        """The time of the API server at its last response, which objects' times can be compared with."""
        ...

    def wait(self, by: Duration) -> None: ...

    def read(self, ref: ObjectRef) -> Obj | None:
        """Return the object; None if it does not exist."""
        ...

    def list(self, resource: str, namespace: str) -> list[Obj]: ...

    def send(self, do: Patch | Delete | Evict | Create, uid: str, version: str, dry_run: bool) -> Obj:
        """Send the action and return the resulting object. `uid` and `version` are preconditions unless ""."""
        ...


def listed_if_allowed(writer: ClusterWriter, resource: str, namespace: str) -> list[Obj]:
    """Return none if the user may not list them, or the cluster does not serve them. Raises RequestError."""
    try:
        return writer.list(resource, namespace)
    except RequestError as error:
        if error.code not in (403, 404):
            raise
        return []
