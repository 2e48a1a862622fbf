"""The status of what the user has selected: once, or again and again."""

from collections.abc import Iterator
from time import monotonic, sleep

from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.status.reading import read
from quorate.status.report import StatusReport
from quorate.system.memory import collect_now


def status_of_input(given: Input, limit: float | None = None) -> StatusReport:
    """Return the status of the selected workloads. `limit`: seconds for each query. Raises QuorateError."""
    if limit is not None and limit < 1:
        raise UsageError("--timeout must be at least 1s")
    if given.prometheus and not given.is_live:
        raise UsageError("--prometheus needs a live cluster, not a dump or manifests")
    return StatusReport(given, read(given, limit))


def follow(given: Input, every: float, limit: float | None = None) -> Iterator[StatusReport]:
    """Yield a status, with a pause of `every` seconds, without end. Raises QuorateError if the first one fails.

    After a later error it yields the last status again, marked as outdated.
    """
    report, collect_at = status_of_input(given, limit), monotonic() + 60
    while True:
        yield report
        sleep(every)
        if monotonic() > collect_at:  # a group and its members refer to each other, and to all that was read
            collect_at = monotonic() + collect_now()
        try:
            report = status_of_input(given, limit)
        except QuorateError as error:
            report = StatusReport(given, report.reading, outdated=str(error))
