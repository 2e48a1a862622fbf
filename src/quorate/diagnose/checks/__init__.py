"""One check per file, for the steps and rules of playbooks. A file defines `ID`, its own name with hyphens, and

    observe   (case) -> Observation

`names()` finds the files; there is no other list.
"""

from collections.abc import Callable
from functools import lru_cache
from importlib import import_module
from pathlib import Path

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation

Check = Callable[[Case], Observation]


@lru_cache(maxsize=1)
def names() -> tuple[str, ...]:
    """Return the names of all checks without importing them."""
    folder = Path(__file__).parent
    stems = sorted(f.name.removesuffix(".py") for f in folder.iterdir() if f.name.endswith(".py") and f.name[0] != "_")
    return tuple(s.replace("_", "-") for s in stems)


def check_named(name: str) -> Check:
    """Return the check. Raises KeyError if there is none of that name."""
    if name not in names():
        raise KeyError(name)
    found: Check = import_module(f"{__name__}.{name.replace('-', '_')}").observe
    return found


def describe(name: str) -> str:
    """Return the description of a check. Raises KeyError if there is none of that name."""
    module = import_module(check_named(name).__module__)
    return " ".join((module.__doc__ or "").split())
