"""The options that name objectives, for every command of `quorate watch`."""

import re
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.monitoring.slo.objective import Objective

Slo = Annotated[
    list[Path] | None,
    Option(
        "--slo",
        metavar="FILE",
        help="Objectives, in Sloth's format or OpenSLO; `quorate watch init` writes such a file. Also a folder. Repeatable.",
    ),
]
Period = Annotated[
    str,
    Option(
        "--period",
        metavar="DAYS",
        autocompletion=one_of("7d", "28d", "30d", "90d"),
        help="The period of objectives whose file names none, as Sloth's does not: 7d to 90d.",
    ),
]


def objectives_of(slo: list[Path] | None, period: str = "30d") -> tuple["Objective", ...]:
    """Read the files. Raises UsageError."""
    from quorate.monitoring.objectives import read_objectives
    from quorate.monitoring.slo.objective import ObjectiveError

    try:
        return read_objectives(slo or (), period_of(period))
    except ObjectiveError as error:
        raise UsageError(str(error)) from None


def period_of(text: str) -> int:
    """Return the Duration of --period. Raises UsageError."""
    from quorate.monitoring.promql import duration
    from quorate.monitoring.slo.limits import period_problem

    if not re.fullmatch(r"\d{1,4}[dw]", text):
        raise UsageError(f"--period {text}: write days or weeks, like 30d or 4w")
    if problem := period_problem(duration(text)):
        raise UsageError(f"--period: {problem}")
    return duration(text)
