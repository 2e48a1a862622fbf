"""runbook-missing"""

from collections.abc import Iterator

from quorate.audit.alerts.rules import covering_alerts, unread_rules
from quorate.audit.scope import Scope
from quorate.checks.check import check
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix, ObjectRef


@check(
    "runbook-missing",
    "An alert says nothing about what to do",
    severity="note",
    sources=("r5",),
    reads="the annotations of the alerts that cover a stateful workload",
    proof="the rules show it; links are not followed",
    fix="the annotation runbook_url; docs/alerts has pages for the alerts of quorate rules",
    silent="alerts about other things, and those of severity info; a link in the description counts",
)
def runbook_missing(scope: Scope) -> Iterator[Finding]:
    """An alert about a stateful workload has no annotation that says what to do, so the person whom it wakes has to
    find out.
    """
    bare: dict[ObjectRef, set[str]] = {}
    for workload in scope.applications:
        yield from unread_rules(scope)
        for alert in (a for a in covering_alerts(workload) if not a.runbook):
            bare.setdefault(alert.source, set()).add(alert.name)
    for source, names in bare.items():
        first, *others = sorted(names)
        subject = f"{first} and {len(others)} more have" if others else f"{first} has"
        yield Finding(
            subject=source,
            field="spec.groups",
            message=f"alert {subject} no runbook",
            evidence=(f"without a runbook: {', '.join(sorted(names))}",),
            proof=Observed("no annotation links to one, or says what to do"),
            fix=Fix("add the annotation runbook_url to each"),
        )
