"""One check per file. Its docstring says what is wrong, and why that matters. A file defines:

    ID         its own name, with hyphens; that of the diagnosis' cause if they are the same thing
    TITLE      the mistake in a few words
    SEVERITY   the worst that its findings can have
    SOURCES    the mistakes and checklist items of the guides that it covers: "b2", "r1"
    EVIDENCE   what it reads, in words
    PROOF      how a finding is proven
    FIX        the safe fix
    SILENT     when it keeps silent
    NEEDS      resources without which it cannot tell anything about a cluster
    LIVE       True if manifests cannot show the mistake
    MANIFESTS  True if only manifests can show it
    PASSES_LIVE  True if manifests can show the mistake, but not that it is absent
    detect     (scope) -> findings, and what it could not tell

`load()` finds the files; there is no other list. examples/audit/ID has what it finds, and what it must not.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import lru_cache
from importlib import import_module, resources

from quorate.audit.finding import Finding, Severity, Undecided
from quorate.audit.scope import Scope
from quorate.kube.suggestions import nearest


@dataclass(frozen=True, slots=True)
class Check:
    id: str
    title: str
    description: str
    severity: Severity
    sources: tuple[str, ...]
    evidence: str
    proof: str
    fix: str
    silent: str
    needs: tuple[str, ...]
    live: bool
    detect: Callable[[Scope], Iterable[Finding | Undecided]]
    only_manifests: bool = False
    passes_live: bool = False


@lru_cache(maxsize=1)
def load() -> tuple[Check, ...]:
    """Return all checks, sorted by id."""
    folder = resources.files(__name__)
    stems = sorted(f.name.removesuffix(".py") for f in folder.iterdir() if f.name.endswith(".py") and f.name[0] != "_")
    modules = (import_module(f"{__name__}.{stem}") for stem in stems)
    return tuple(
        Check(
            m.ID,
            m.TITLE,
            (m.__doc__ or "").strip(),
            m.SEVERITY,
            tuple(m.SOURCES),
            m.EVIDENCE,
            m.PROOF,
            m.FIX,
            m.SILENT,
            tuple(m.NEEDS),
            getattr(m, "LIVE", False),
            m.detect,
            getattr(m, "MANIFESTS", False),
            getattr(m, "PASSES_LIVE", False),
        )
        for m in modules
    )


@lru_cache(maxsize=128)
def check_named(id: str) -> Check:
    """Raises KeyError."""
    return {check.id: check for check in load()}[id]


def no_such_check(id: str) -> str:
    """Return the message for an id that does not exist, with those that are similar."""
    similar = nearest(id, (check.id for check in load()))
    hint = f"did you mean {' or '.join(similar)}?" if similar else "quorate audit --list shows them"
    return f"no such check: {id} ({hint})"
