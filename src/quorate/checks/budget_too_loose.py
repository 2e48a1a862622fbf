"""budget-too-loose"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import BUDGETS, DEPLOYMENTS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Comparison, Trial
from quorate.checks._budgets import Budget, budgets_of, one_at_a_time
from quorate.checks._evictions import Drains, drill_with
from quorate.checks.check import check
from quorate.drills.live_objects import without_server_fields
from quorate.drills.member_sets import selector_of_members
from quorate.kube import Obj
from quorate.kube.selectors import matches
from quorate.model.application import Application, who_must_serve
from quorate.model.finding import Finding, Simulated
from quorate.model.fix import Create, Edit, Fix, Patch, edit
from quorate.model.wording import join_words


@check(
    "budget-too-loose",
    "A budget allows the loss of the quorum",
    severity="error",
    sources=("b2",),
    reads="the budget, the replicas of all workloads that it selects, the software or the annotation quorate.dev/quorum",
    proof="the drill node-drain, with as many nodes as it takes",
    fix="maxUnavailable: 1, which keeps the quorum at any size; one budget for all sets of an application",
    silent="caches, sharded stores and other software without a quorum, unless all members with data may go at once; budgets that together leave the quorum",
    needs=(SETS, BUDGETS),
)
def budget_too_loose(scope: Scope) -> Iterator[Finding]:
    """A PodDisruptionBudget lets so many members be evicted at the same time that the others have no quorum.

    So can several budgets of one application, such as one for the set of each zone: each counts only its own pods.
    """
    budgets = budgets_of(scope)
    reported: set[AuditedWorkload] = set()
    for budget in budgets:
        if budget.allowed < 2 or budget.is_of_operator:
            continue
        for workload in budget.workloads(scope):
            if workload.application is not None and (away := _too_many(budget, workload, workload.application)):
                yield _finding(budget, workload, workload.application, away)
                reported.update(workload.peers)
                break
    for first in (w for w in scope.applications if len(w.peers) > 1 and w not in reported):
        own = [b for b in budgets if any(list(peer.budgets) == [b.obj] for peer in first.peers)]
        if first.application is not None and len(own) > 1 and not any(b.is_of_operator for b in own):
            yield from _together(own, first, first.application)


def _too_many(budget: Budget, workload: AuditedWorkload, application: Application) -> int:
    """Return the fewest members that the budget lets go and the others cannot do without; 0 if there is no such number."""
    if len(workload.budgets) > 1:
        return 0
    if not _has_quorum(application):
        is_open = budget.allowed >= application.replicas > 1 and all(budget.obj in p.budgets for p in workload.peers)
        return application.replicas if is_open and application.holds_data and not application.recognised.cache_by else 0
    names, are_enough = _members(budget, workload, application), _are_enough_without(application)
    return next((n for n in range(2, min(budget.allowed, len(names)) + 1) if not are_enough(names[:n])), 0)


def _members(budget: Budget, workload: AuditedWorkload, application: Application) -> list[str]:
    titles = {peer.title for peer in workload.peers if budget.obj in peer.budgets}
    return [member.name for member in application.members if member.workload.title in titles]


def _are_enough_without(application: Application) -> Callable[[Sequence[str]], bool]:
    software = application.software
    counts_copies = not software.copies or software.needed != "one" or software.needed_setting
    is_told = application.workloads[0].quorum is not None
    return application.are_enough_without if counts_copies or is_told else application.can_decide_without


def _has_quorum(application: Application) -> bool:
    if application.workloads[0].quorum:
        return True
    is_group = application.is_known and application.can_take_over and not application.rules.shards
    return is_group and application.holds_data


def _finding(budget: Budget, workload: AuditedWorkload, application: Application, away: int) -> Finding:
    scope = workload.scope
    # The pods of stateless workloads count for the budget, too.
    stateless = (scope.get(DEPLOYMENTS, g.ref.name) for g in budget.groups if scope.workload(g.ref) is None)
    setup = tuple(Create.of(without_server_fields(obj)) for obj in stateless if obj is not None)
    evidence = [f"it selects {g.ref.argument} with replicas: {g.replicas}" for g in budget.groups]
    if "%" in budget.limit and budget.field == "spec.maxUnavailable":
        evidence.append(f"percentages are rounded up: of {budget.pods} that is {budget.allowed}")
    has_quorum = _has_quorum(application)
    but = f"but {who_must_serve(application)}" if has_quorum else "which is all its members"
    return Finding(
        subject=budget.ref,
        field=budget.field,
        message=f"{budget.limit} lets {budget.allowed} pods go at once, {but}",
        evidence=tuple(evidence),
        simulation=Drains(away, is_far_fetched=not has_quorum, setup=setup),
        fix=Fix("allow one eviction at a time: maxUnavailable: 1", (one_at_a_time(budget.obj),)),
        workload=workload.ref,
    )


def _together(budgets: list[Budget], first: AuditedWorkload, application: Application) -> Iterator[Finding]:
    """Yield a finding if the budgets together let more members go than the others can do without."""
    if not _has_quorum(application) or any(len(w.budgets) > 1 or w.ref.kind != "StatefulSet" for w in first.peers):
        return
    are_enough, away = _are_enough_without(application), []
    for budget in budgets:
        away += [name for name in _members(budget, first, application)[: budget.allowed] if are_enough([name])]
    if are_enough(away):
        return
    for name in reversed(away.copy()):
        if not are_enough(fewer := [other for other in away if other != name]):
            away = fewer
    guilty = [b for b in budgets if not set(away).isdisjoint(_members(b, first, application))]
    if len(guilty) < 2:
        return
    sets = [w for w in first.peers if any(b.obj in w.budgets for b in guilty)]
    objects = [o for resource in (SETS, DEPLOYMENTS) for o in first.scope.list(resource)]
    selector = selector_of_members(objects, application, sets[0].obj)
    is_usable = selector is not None and all(matches(selector, w.pod_labels) for w in sets)
    merged = [b for b in budgets if any(matches(selector, g.labels) for g in b.groups)] if is_usable else budgets
    names, old = join_words(b.ref.name for b in guilty), join_words(b.ref.name for b in merged)
    title = f"replace the budgets {old} by one with maxUnavailable: 1 for {join_words(g.ref.name for b in merged for g in b.groups)}"
    caveat = "do it while no node is drained: a pod under two budgets cannot be evicted at all"
    yield Finding(
        subject=guilty[0].ref,
        field="spec.selector",
        message=f"budgets {names} together let {len(away)} members go, but {who_must_serve(application)}",
        evidence=tuple(
            f"{b.ref.name} has {b.limit}, and counts only {join_words(g.ref.argument for g in b.groups)}"
            for b in guilty
        ),
        simulation=partial(_drain_together, tuple(away), _as_one(merged, selector if is_usable else None)),
        fix=Fix(
            title, risk=caveat if is_usable else f"their pods need a label in common that no others have; {caveat}"
        ),
        workload=first.ref,
    )


def _as_one(budgets: list[Budget], selector: Obj | None) -> tuple[Edit, ...]:
    """A change cannot delete an object, so it is only played: the first budget selects all, the others nothing."""
    first, *others = (b.obj for b in budgets)
    spec = {"maxUnavailable": 1, "selector": selector or {}}
    return (Patch.between(first, {**first, "spec": spec}), *(edit(b, {"spec": {"selector": None}}) for b in others))


def _drain_together(members: tuple[str, ...], as_one: tuple[Edit, ...], trial: Trial) -> Simulated:
    drill = drill_with("node-drain", "drain", nodes=list(members))
    return Comparison(((drill, f"a drain of {len(members)} nodes at once"),))(replace(trial, changes=as_one))
