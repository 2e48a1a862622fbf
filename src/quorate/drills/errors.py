"""How rehearsals, drills and their steps end early."""

from quorate.errors import QuorateError


class RehearsalError(QuorateError):
    """The manifests cannot be rehearsed. The message says where, why and what to do, in one line."""


# How steps end a drill.


class StepError(Exception):
    """A step failed, mostly by reaching its time limit. The drill ends."""


class NotApplicableError(Exception):
    """The drill does not apply to this workload. Raised before the drill changes anything."""
