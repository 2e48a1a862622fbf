"""Which checks `quorate audit` runs: the options, and their completion."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.audit.result import AuditResult
    from quorate.checks import Check


def complete_check(incomplete: str) -> list[str]:
    from quorate.checks import load

    return [check.id for check in load() if check.id.startswith(incomplete)]


Only = Annotated[
    list[str] | None,
    Option("--check", help="Only this check (repeatable).", metavar="ID", autocompletion=complete_check),
]
Skip = Annotated[
    list[str] | None, Option("--skip", help="Not this check (repeatable).", metavar="ID", autocompletion=complete_check)
]
ListChecks = Annotated[bool, Option("--list", help="List the checks and exit.")]
Explain = Annotated[
    str | None,
    Option(help="Say what a check finds and how it proves it, and exit.", metavar="ID", autocompletion=complete_check),
]


def named_check(id: str) -> "Check":
    """Raises UsageError."""
    from quorate.checks import check_named, no_such_check

    try:
        return check_named(id)
    except KeyError:
        raise UsageError(no_such_check(id)) from None


def chosen_checks(only: Sequence[str], skip: Sequence[str]) -> "list[Check]":
    """Each value is an id, or several with commas between them. Raises UsageError."""
    from quorate.checks import load

    wanted, unwanted = (
        {named_check(id.strip()).id for ids in given for id in ids.split(",")} for given in (only, skip)
    )
    chosen = [check for check in load() if (check.id in wanted or not wanted) and check.id not in unwanted]
    if not chosen:
        raise UsageError("--skip leaves no check to run")
    return chosen


def check_some_ran(result: "AuditResult") -> None:
    """Raise UsageError if none of the chosen checks applies to the input: that would pass whatever it holds."""
    if result.skipped and not result.checks:
        id, why = next(iter(result.skipped.items()))
        raise UsageError(f"no check is left to run: {id} {why}")
