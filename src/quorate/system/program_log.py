"""Log records for the external programs that Quorate runs. Their input, output and environment are never logged."""

import logging
import time
from collections.abc import Callable

log = logging.getLogger(__name__)


def log_start(program: str, *arguments: str) -> Callable[[int], None]:
    """Log that a program starts. Return the function that logs its exit code and its duration."""
    log.debug("running %s", " ".join((program, *arguments)))
    started = time.monotonic()
    return lambda code: log.debug("%s exited with code %d after %.3f s", program, code, time.monotonic() - started)
