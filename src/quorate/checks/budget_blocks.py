"""budget-blocks"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.checks._budgets import Budget, budgets_of, one_at_a_time
from quorate.checks._evictions import Eviction
from quorate.checks.check import check
from quorate.model.finding import Finding
from quorate.model.fix import Fix


@check(
    "budget-blocks",
    "A budget blocks every drain",
    severity="warning",
    sources=("b2",),
    reads="the budget, the replicas of all workloads that it selects, the minimum of their autoscalers",
    proof="an eviction in the simulated API server while all pods are ready: 429",
    fix="maxUnavailable: 1; with one or two members a drain then costs an outage",
    silent="a budget that allows nothing only while a member is not ready; budgets of operators, which move the primary first",
    needs=(SETS, BUDGETS),
)
def budget_blocks(scope: Scope) -> Iterator[Finding]:
    """A PodDisruptionBudget allows no eviction even while all members are ready, so the drain of their nodes, and with
    it an upgrade, never ends.

    Percentages are rounded up: minAvailable: 75% of 3 is 3. A majority, floor(n/2)+1, is all members if there are one
    or two.
    """
    for budget in budgets_of(scope, at_minimum=True):
        workloads = budget.workloads(scope)
        if not workloads or budget.allowed or budget.is_of_operator:
            continue
        change = one_at_a_time(budget.obj)
        groups = tuple(group for group in budget.groups if group.replicas)
        pods = f"any of its {budget.pods} pods" if budget.pods > 1 else "its only pod"
        when = " at the autoscaler's minimum" if any(group.autoscaler for group in groups) else ""
        yield Finding(
            subject=budget.ref,
            field=budget.field,
            message=f"{budget.limit} allows no eviction of {pods}{when}",
            evidence=tuple(_evidence(budget)),
            simulation=Eviction(groups, (budget.obj,), (change.new,)),
            fix=Fix("allow one eviction at a time: maxUnavailable: 1", (change,), risk=_cost(budget, workloads[0])),
            workload=workloads[0].ref,
        )


def _evidence(budget: Budget) -> Iterator[str]:
    for group in budget.groups:
        source = f", the minimum of autoscaler {group.autoscaler}" if group.autoscaler else ""
        yield f"it selects {group.ref.argument} with replicas: {group.replicas}{source}"
    wanted = budget.obj["spec"].get("minAvailable")
    if isinstance(wanted, str) and wanted != "100%":
        yield f"percentages are rounded up: {wanted} of {budget.pods} is {budget.pods}"
    if budget.pods <= 2 and wanted == budget.pods:
        yield f"a majority, floor(n/2)+1, is all members if n is {budget.pods}: that formula for minAvailable needs at least 3"


def _cost(budget: Budget, workload: AuditedWorkload) -> str:
    """Say what an eviction costs that is allowed from then on."""
    application = workload.application
    if application is None or application.software.without_it:
        return ""
    if application.is_single and budget.pods == 1:
        return (
            "with one member each drain then costs an outage until it has started again; only more members avoid that"
        )
    if not application.is_known or application.is_single:
        return "check that it works while one member is away" if budget.pods <= 2 else ""
    if application.has_copies_to_promote:
        is_primary = workload.title == application.title
        return "no member takes over from the primary, so the drain of its node then stops writes" if is_primary else ""
    if all(application.are_enough_without([member.name]) for member in application.members):
        return ""
    remedy = "a third member avoids that" if application.rules.has_leader else "only more copies of the data avoid that"
    return f"it needs all {application.replicas} members, so each drain then costs an outage; {remedy}"
