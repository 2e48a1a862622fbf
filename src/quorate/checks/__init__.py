"""The known mistakes of stateful workloads, by subject. `load()` finds them; there is no other list.

    a Scope (one namespace) -> a check -> findings, each observed or with a simulation that proves it (trial.py)

`check.py` says how to write one. examples/audit/ID has what it finds, and what it must not.
"""

from functools import cache
from importlib import import_module
from pkgutil import walk_packages

from quorate.checks.check import Check
from quorate.kube.suggestions import nearest


@cache
def load() -> tuple[Check, ...]:
    """Return all checks, sorted by id."""
    modules = (import_module(found.name) for found in walk_packages(__path__, f"{__name__}."))
    checks = {value.id: value for module in modules for value in vars(module).values() if isinstance(value, Check)}
    return tuple(checks[id] for id in sorted(checks))


@cache
def check_named(id: str) -> Check:
    """Raises KeyError."""
    return {check.id: check for check in load()}[id]


def no_such_check(id: str) -> str:
    """Return the message for an id that does not exist, with those that are similar."""
    similar = nearest(id, (check.id for check in load()))
    hint = f"did you mean {' or '.join(similar)}?" if similar else "quorate audit --list shows them"
    return f"no such check: {id} ({hint})"
