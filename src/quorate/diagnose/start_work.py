"""What databases do before they answer, which can take long: they recover, upgrade or load their data."""

import re
from collections.abc import Sequence

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.lines import LogLine

_BEGINS = lazy_regex(
    r"upgrade .{0,60}\bstarted|upgrading (?:the )?(?:data|system tables|schema)|initiali[sz]ing database"
    r"|\brecovery (?:is )?(?:in progress|starting|started)|starting (?:crash |log |xa crash )?recovery|redo starts at"
    r"|not (?:properly |cleanly )?shut ?down|applying a batch of|recovering (?:data|unflushed)|detected unclean shutdown"
    r"|replaying (?:the )?(?:wal|on-disk|commit ?log|journal|/)|wal segment loaded"
    r"|loading (?:the )?(?:rdb|dataset|logs from)|the database system is starting up"
    r"|JOINING: Starting to bootstrap|streaming plan for Bootstrap",
    re.I,
)
"""MySQL, MariaDB, PostgreSQL, MongoDB, Kafka, Prometheus, Cassandra and Redis say that such work begins or goes on,"""
_ENDS = lazy_regex(
    r"\b(?:upgrade|recovery|replay|loading|redo)\b.{0,80}\b(?:complete\w*|finished|done|ended)\b|ready (?:for|to accept) connections\b(?!.*mysqlx)"
    r"|\bredo done\b|server is ready|\bDB loaded from\b|waiting for connections|startup complete|Starting listening for CQL",
    re.I,
)
"""and that it is done."""


def unfinished_work(lines: Sequence[LogLine]) -> str:
    """Return the line with which such work began or went on last, if the log does not say that it ended; else ""."""
    for line in reversed(lines):
        if _ENDS.search(line.text):
            return ""
        if _BEGINS.search(line.text):
            return line.text
    return ""
