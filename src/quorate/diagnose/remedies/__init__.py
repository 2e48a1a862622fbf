"""One remedy per file. `Remedy.remedy` or --remedy names it. A file defines:

    ID           its own name, with hyphens
    TITLE        what it does, in a few words
    PARAMETERS   the names that --set accepts, with descriptions; "*" accepts any name
    NEEDS        lists to request in addition to those of the diagnosis
    plan         (context) -> Plan; raises RemedyError
    suggest      optional: (case, finding) -> Remedy | None, for findings whose cause does not name the remedy

Remedies only plan: fixing/executor.py executes. `load()` finds the files; there is no other list.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from importlib import import_module, resources

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan
from quorate.diagnose.hypothesis import Hypothesis as Hypothesis
from quorate.model.evidence import ListRequest
from quorate.model.fix import Remedy


def _suggest_nothing(case: Case, finding: Hypothesis) -> Remedy | None:
    return None


@dataclass(frozen=True, slots=True)
class RemedyModule:
    id: str
    title: str
    description: str
    parameters: dict[str, str]
    needs: tuple[ListRequest, ...]
    plan: Callable[[RemedyContext], Plan]
    suggest: Callable[[Case, Hypothesis], Remedy | None]


@lru_cache(maxsize=1)
def load() -> dict[str, RemedyModule]:
    """Return all remedies by id, sorted."""
    folder = resources.files(__name__)
    stems = sorted(f.name.removesuffix(".py") for f in folder.iterdir() if f.name.endswith(".py") and f.name[0] != "_")
    out = {}
    for stem in stems:
        module = import_module(f"{__name__}.{stem}")
        out[module.ID] = RemedyModule(
            module.ID,
            module.TITLE,
            (module.__doc__ or "").strip(),
            dict(module.PARAMETERS),
            tuple(module.NEEDS),
            module.plan,
            getattr(module, "suggest", _suggest_nothing),
        )
    return out
