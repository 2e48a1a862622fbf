"""The log of --debug: the records of the logger "quorate" on stderr, sanitized like all output.

Modules log with `logging.getLogger(__name__)` at DEBUG or INFO. Python prints higher levels even without a handler.
"""

import logging
import sys
import time

from quorate.model.redaction import sanitize
from quorate.report.output import LossyOutput
from quorate.version import __version__

log = logging.getLogger("quorate")


class _Handler(logging.Handler):
    """A change goes on if nobody reads its log."""

    def __init__(self) -> None:
        super().__init__()
        self._write = LossyOutput(err=True)

    def emit(self, record: logging.LogRecord) -> None:
        try:
            message = self.format(record)
        except (TypeError, ValueError):  # logging's own report would print the arguments unmasked
            message = str(record.msg)
        moment = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(record.created))
        # Further lines are indented, so that text from a cluster cannot pass for a record.
        text = sanitize(message).replace("\n", "\n    ")
        self._write(f"{moment}.{int(record.msecs):03}Z {record.levelname} {record.name}: {text}", redact=False)


def is_started() -> bool:
    """Whether this process prints the log."""
    return any(isinstance(handler, _Handler) for handler in log.handlers)


def start() -> None:
    """Print the log from now on. A second call changes nothing."""
    if not is_started():
        log.addHandler(_Handler())
        log.setLevel(logging.DEBUG)
        log.debug("version %s, Python %s on %s", __version__, sys.version.split()[0], sys.platform)


def stop() -> None:
    """Undo `start`."""
    if is_started():
        log.handlers = [handler for handler in log.handlers if not isinstance(handler, _Handler)]
        log.setLevel(logging.NOTSET)
