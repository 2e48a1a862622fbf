"""The status of what the user has selected: once, or again and again."""

import time
from collections.abc import Iterator

from quorate.errors import QuorateError
from quorate.inputs.given import Input
from quorate.status.reading import read
from quorate.status.report import StatusReport


def status_of_input(given: Input, *, ask: bool = True, limit: float | None = None) -> StatusReport:
    """Return the status of the selected workloads. `limit`: seconds for each query. Raises QuorateError."""
    return StatusReport(given, read(given, ask=ask, limit=limit))


def follow(given: Input, every: float, *, ask: bool = True, limit: float | None = None) -> Iterator[StatusReport]:
    """Yield a status, with a pause of `every` seconds, without end. Raises QuorateError if the first one fails.

    After a later error it yields the last status again, marked as outdated.
    """
    report = status_of_input(given, ask=ask, limit=limit)
    while True:
        yield report
        time.sleep(every)
        try:
            report = status_of_input(given, ask=ask, limit=limit)
        except QuorateError as error:
            report = StatusReport(given, report.reading, outdated=str(error))
