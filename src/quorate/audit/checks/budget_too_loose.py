"""A PodDisruptionBudget lets so many members be evicted at the same time that the others have no quorum."""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.changes import Change
from quorate.audit.checks._budgets import Budget, budgets_of, one_at_a_time
from quorate.audit.checks._evictions import Drains
from quorate.audit.finding import Finding, Fix
from quorate.audit.resources import BUDGETS, DEPLOYMENTS, SETS
from quorate.audit.scope import Scope
from quorate.rehearsal.application_spec import ApplicationSpec
from quorate.rehearsal.judged_as import who_must_serve
from quorate.rehearsal.live_objects import without_server_fields

ID = "budget-too-loose"
TITLE = "A budget allows the loss of the quorum"
SEVERITY = "error"
SOURCES = ("b2",)
EVIDENCE = (
    "the budget, the replicas of all workloads that it selects, the software or the annotation quorate.dev/quorum"
)
PROOF = "the drill node-drain, with as many nodes as it takes"
FIX = "maxUnavailable: 1, which keeps the quorum at any size"
SILENT = "caches, sharded stores and other software without a quorum; a budget that allows one eviction"
NEEDS = (SETS, BUDGETS)


def detect(scope: Scope) -> Iterator[Finding]:
    for budget in budgets_of(scope):
        if budget.allowed < 2 or budget.is_of_operator:
            continue
        for workload in budget.workloads(scope):
            if workload.application is not None and (away := _too_many(budget, workload, workload.application)):
                yield _finding(budget, workload, workload.application, away)
                break


def _too_many(budget: Budget, workload: AuditedWorkload, application: ApplicationSpec) -> int:
    """Return the fewest members that the budget lets go and the others cannot do without; 0 if there is no such number."""
    if len(workload.budgets) > 1 or not _has_quorum(application):
        return 0
    titles = {peer.title for peer in workload.peers if budget.obj in peer.budgets}
    names = [member.name for member in application.members if member.workload.title in titles]
    software = application.software
    counts_copies = not software.copies or software.needed != "one" or software.needed_setting
    is_told = application.workloads[0].has_quorum
    are_enough = application.are_enough_without if counts_copies or is_told else application.can_decide_without
    return next((n for n in range(2, min(budget.allowed, len(names)) + 1) if not are_enough(names[:n])), 0)


def _has_quorum(application: ApplicationSpec) -> bool:
    if application.workloads[0].has_quorum:
        return True
    is_group = application.is_known and application.can_take_over and not application.rules.shards
    return is_group and application.holds_data


def _finding(budget: Budget, workload: AuditedWorkload, application: ApplicationSpec, away: int) -> Finding:
    scope = workload.scope
    # The pods of stateless workloads count for the budget, too.
    stateless = (scope.get(DEPLOYMENTS, g.ref.name) for g in budget.groups if scope.workload(g.ref) is None)
    setup = tuple(Change(None, without_server_fields(obj)) for obj in stateless if obj is not None)
    evidence = [f"it selects {g.ref.label} with replicas: {g.replicas}" for g in budget.groups]
    if "%" in budget.limit and budget.field == "spec.maxUnavailable":
        evidence.append(f"percentages are rounded up: of {budget.pods} that is {budget.allowed}")
    return Finding(
        ID, budget.ref, budget.field, f"{budget.limit} lets {budget.allowed} pods go at once, but {who_must_serve(application)}",
        tuple(evidence), Drains(away, is_far_fetched=False, setup=setup),
        Fix("allow one eviction at a time: maxUnavailable: 1", (one_at_a_time(budget.obj),)), workload.ref,
    )  # fmt: skip
