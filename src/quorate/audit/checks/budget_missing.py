"""No PodDisruptionBudget selects the members, so the drains of a node upgrade may evict several of them at the same time."""

from collections.abc import Iterator

from quorate.audit.finding import Finding, Fix
from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Comparison
from quorate.audit.trial_objects import proposed_changes
from quorate.rehearsal.fixes import budget
from quorate.rehearsal.judged_as import who_must_serve

ID = "budget-missing"
TITLE = "Nothing limits evictions of the members"
SEVERITY = "error"
SOURCES = ("b2", "r1")
EVIDENCE = "the members, the budgets and their selectors"
PROOF = "the drill node-drain"
FIX = "a budget with maxUnavailable: 1"
SILENT = "one member, also if replicas is absent; an operator makes the budget"
NEEDS = (SETS, BUDGETS)


def detect(scope: Scope) -> Iterator[Finding]:
    for workload in scope.applications:
        application = workload.application
        if application is None or application.replicas < 2 or workload.budgets or workload.operator:
            continue
        changes = proposed_changes(budget.propose, workload)
        if changes:
            yield Finding(
                ID, workload.ref, "spec.replicas", f"no PodDisruptionBudget covers its {application.replicas} members",
                (f"no budget selects the labels of its pods; {who_must_serve(application)}",),
                Comparison((("node-drain", "a drain of two nodes at once"),)),
                Fix("add a PodDisruptionBudget that allows one eviction at a time", changes), workload.ref,
            )  # fmt: skip
