"""What a check is, and how one is declared."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from inspect import getdoc
from typing import Any

from quorate.checks.resources import SETS
from quorate.checks.scope import Scope
from quorate.model.finding import Finding, Severity

Detect = Callable[[Scope], Iterable[Finding]]

MALFORMED = "an object is not as the API defines it"
MALFORMED_ERRORS = (AttributeError, IndexError, KeyError, TypeError, ValueError)
"""What an object with a wrong shape causes in a check. One such object must not end the audit of all others."""


@dataclass(frozen=True, slots=True)
class Check:
    """One known mistake. Its texts are what `quorate audit --explain` and docs/checks.md say.

    id              with hyphens; that of the diagnosis' cause if they are the same thing
    title           the mistake in a few words; `description` says what is wrong, and why that matters
    severity        the worst that its findings can have
    reads           its evidence; `proof`: how a finding is proven; `fix`: the safe fix; `silent`: when it finds nothing
    sources         the mistakes and checklist items of the guides that it covers (docs/audit.md): "b2", "r1"
    needs           resources without which it cannot tell anything about a cluster
    live            manifests cannot show the mistake
    only_manifests  only manifests can show it
    passes_live     manifests can show the mistake, but not that it is absent
    """

    id: str
    title: str
    description: str
    function: Detect
    severity: Severity
    reads: str
    proof: str
    fix: str
    silent: str
    sources: tuple[str, ...] = ()
    needs: tuple[str, ...] = (SETS,)
    live: bool = False
    only_manifests: bool = False
    passes_live: bool = False

    def detect(self, scope: Scope) -> Iterator[Finding]:
        """Yield its findings in a namespace, also the undecided ones. Nothing is simulated."""
        for finding in self.function(scope):
            workload = scope.workload(finding.workload or finding.subject)
            entry = workload.operator_entry if workload is not None else None
            if entry is None or self.id not in entry.behaviour.not_applicable:
                yield replace(finding, check=self.id, title=self.title)

    def run(self, scope: Scope) -> Iterator[Finding]:
        """Like `detect`, but it is undecided if what it needs was not read."""
        if scope.is_live and (unread := [r for r in self.needs if not scope.was_read(r)]):
            if scope.namespace and (scope.workloads or not scope.was_read(SETS)):
                yield replace(scope.unread(unread[0]), check=self.id)
            return
        yield from self.detect(scope)


def check(id: str, title: str, **declaration: Any) -> Callable[[Detect], Check]:
    """Make a check of a function from a scope to findings. Its docstring is the description; the rest is as in `Check`."""
    return lambda function: Check(id, title, getdoc(function) or "", function, **declaration)
