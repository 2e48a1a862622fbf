"""Finds the checks in the modules of this package: there is no other list."""

from functools import cache
from importlib import import_module
from pkgutil import walk_packages

from quorate import checks
from quorate.checks.check import Check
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


def no_such_check(id: str) -> str:
    """Return the message for an id that does not exist, with those that are similar."""
    similar = nearest(id, (check.id for check in load()))
    hint = f"did you mean {' or '.join(similar)}?" if similar else "see quorate audit --list"
    return f"no such check: {id} ({hint})"
