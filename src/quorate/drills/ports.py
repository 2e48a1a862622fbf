"""How rehearsals, drills and their steps end early."""

from quorate.errors import QuorateError


class RehearsalError(QuorateError):
    """The manifests cannot be rehearsed. The message says where, why and what to do, in one line."""
