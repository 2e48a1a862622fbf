"""Find the checks in the modules of this package: there is no other list."""

from collections.abc import Sequence
from functools import cache
from importlib import import_module
from pkgutil import walk_packages

from quorate import checks
from quorate.checks.check import Check
from quorate.errors import UsageError
from quorate.kube.suggestions import nearest


@cache
def load() -> tuple[Check, ...]:
    """Return all checks, sorted by id."""
    modules = (import_module(module.name) for module in walk_packages(checks.__path__, f"{checks.__name__}."))
    found = {value.id: value for module in modules for value in vars(module).values() if isinstance(value, Check)}
    return tuple(found[id] for id in sorted(found))


@cache
def check_named(id: str) -> Check:
    """Raises KeyError."""
    return {check.id: check for check in load()}[id]


def known_check(id: str) -> Check:
    """Return the check that the user has named. Raises UsageError."""
    try:
        return check_named(id)
    except KeyError:
        raise UsageError(no_such_check(id)) from None


def chosen_checks(only: Sequence[str] = (), skip: Sequence[str] = ()) -> list[Check]:
    """Return these checks, by default all, without `skip`. A value may be a list with commas. Raises UsageError."""
    wanted, unwanted = (
        {known_check(id.strip()).id for ids in given for id in ids.split(",")} for given in (only, skip)
    )
    if chosen := [check for check in load() if (check.id in wanted or not wanted) and check.id not in unwanted]:
        return chosen
    raise UsageError("--skip leaves no check to run")


def no_such_check(id: str) -> str:
    """Return the message for an id that does not exist, with those that are similar."""
    similar = nearest(id, (check.id for check in load()))
    hint = f"did you mean {' or '.join(similar)}?" if similar else "see quorate audit --list"
    return f"no such check: {id} ({hint})"
