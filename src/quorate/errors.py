"""The errors that users can act on. The command line prints their message without a traceback, and exits with 2."""


class QuorateError(Exception):
    """The work cannot be done. The message says what is wrong and what to do, in one line."""


class UsageError(QuorateError):
    """The arguments cannot be used."""


class ConfigError(QuorateError, ValueError):
    """A file that a person wrote cannot be used. Each line of the message has a file, a line, a mistake, and what is allowed."""
