"""Options and results of write requests."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube import Obj
from quorate.simulator.apiserver.access.user import ADMIN, User

FieldValidation = Literal["Ignore", "Warn", "Strict"]


@dataclass(frozen=True)
class Options:
    """Create-, Update-, Patch- and DeleteOptions in one.

    field_manager           the manager in managedFields
    grace_seconds           grace period of a DELETE; None for the pod's own
    uid, resource_version   preconditions of a DELETE; None for any
    internal                whether a component in this process sends the request
    """

    user: User = ADMIN
    field_manager: str = "unknown"
    dry_run: bool = False
    force: bool = False
    field_validation: FieldValidation = "Warn"
    grace_seconds: int | None = None
    propagation: str | None = None
    orphan_dependents: bool | None = None
    uid: str | None = None
    resource_version: str | None = None
    internal: bool = False


@dataclass(slots=True)
class WriteResult:
    """`obj` is an API object or a Status. `warnings` become Warning headers."""

    code: int
    obj: Obj
    warnings: tuple[str, ...] = ()
