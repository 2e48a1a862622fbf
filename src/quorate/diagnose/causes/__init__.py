"""One cause per file. A file defines:

    ID        its own name, with hyphens
    TITLE     the cause in a few words
    NEEDS     resources that it reads
    EXPLAINS  causes that are its consequences: they rank after it
    TELLS_WHY  False if it only says what happens: then it is stated with less certainty
    detect    (case) -> Hypothesis | None

`load()` finds the files; there is no other list.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from importlib import import_module
from pathlib import Path

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis as Hypothesis


@dataclass(frozen=True, slots=True)
class Cause:
    id: str
    title: str
    description: str
    needs: tuple[str, ...]
    explains: frozenset[str]
    tells_why: bool
    detect: Callable[[Case], Hypothesis | None]


@lru_cache(maxsize=1)
def load() -> tuple[Cause, ...]:
    """Return all causes, sorted by id."""
    folder = Path(__file__).parent
    stems = sorted(f.name.removesuffix(".py") for f in folder.iterdir() if f.name.endswith(".py") and f.name[0] != "_")
    out = []
    for stem in stems:
        module = import_module(f"{__name__}.{stem}")
        out.append(
            Cause(
                module.ID,
                module.TITLE,
                (module.__doc__ or "").strip(),
                tuple(module.NEEDS),
                frozenset(getattr(module, "EXPLAINS", ())),
                getattr(module, "TELLS_WHY", True),
                module.detect,
            )
        )
    return tuple(out)


@lru_cache(maxsize=1)
def explanations() -> Mapping[str, frozenset[str]]:
    """Return the consequences of each cause, by id."""
    return {cause.id: cause.explains for cause in load()}
