"""The errors that users can act on. The command line prints their message without a traceback, and exits with 2."""


class QuorateError(Exception):
    """The work cannot be done. The message says what is wrong and what to do, in one line."""


class UsageError(QuorateError):
    """The arguments cannot be used."""
