"""An alert about a stateful workload has no annotation that says what to do, so the person whom it wakes has to find out."""

from collections.abc import Iterator

from quorate.audit.alerts.rules import covering_alerts, unread_rules
from quorate.audit.changes import ObjectRef
from quorate.audit.finding import AuditProof, Finding, Fix, Undecided
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope

ID = "runbook-missing"
TITLE = "An alert says nothing about what to do"
SEVERITY = "note"
SOURCES = ("r5",)
EVIDENCE = "the annotations of the alerts that cover a stateful workload"
PROOF = "the rules show it; links are not followed"
FIX = "the annotation runbook_url; docs/alerts has pages for the alerts of quorate rules"
SILENT = "alerts about other things, and those of severity info; a link in the description counts"
NEEDS = (SETS,)


def detect(scope: Scope) -> Iterator[Finding | Undecided]:
    bare: dict[ObjectRef, set[str]] = {}
    for workload in scope.applications:
        yield from unread_rules(ID, scope)
        for alert in (a for a in covering_alerts(workload) if not a.runbook):
            bare.setdefault(alert.source, set()).add(alert.name)
    for source, names in bare.items():
        first, *others = sorted(names)
        subject = f"{first} and {len(others)} more have" if others else f"{first} has"
        yield Finding(
            ID,
            source,
            "spec.groups",
            f"alert {subject} no runbook",
            (f"without a runbook: {', '.join(sorted(names))}",),
            AuditProof("observed", "no annotation links to one, or says what to do"),
            Fix("add the annotation runbook_url to each"),
        )
