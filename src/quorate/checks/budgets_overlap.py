"""budgets-overlap"""

from collections.abc import Iterator, Sequence

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.checks._budget_selectors import with_selector
from quorate.checks._budgets import Budget, PodGroup, budgets_of, one_at_a_time
from quorate.checks._evictions import Eviction
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.budgets import allowed_evictions
from quorate.kube.selectors import matches, selector
from quorate.model.finding import Finding
from quorate.model.fix import Delete, Edit, Fix, ObjectRef, Patch
from quorate.model.wording import join_words


@check(
    "budgets-overlap",
    "Two budgets select the same pods",
    severity="error",
    sources=("b2", "r1"),
    reads="the selectors of the budgets; the labels of templates and pods",
    proof="an eviction in the simulated API server: 500",
    fix="narrow the wider selector; if that would split a quorum, or both select the same pods, delete one budget",
    silent="sets scaled to 0",
    needs=(SETS, BUDGETS),
)
def budgets_overlap(scope: Scope) -> Iterator[Finding]:
    """Two PodDisruptionBudgets select the same pod. The API server then refuses each eviction of it with an error,
    whatever the budgets allow.
    """
    valid, reported = {id(b.obj): b for b in budgets_of(scope)}, set()
    for workload in scope.workloads if len(valid) > 1 else ():
        for labels in (workload.pod_labels, *(pod["metadata"].get("labels") or {} for pod in workload.pods)):
            budgets = [valid[id(b)] for b in scope.model.budget_index.matching(labels) if id(b) in valid]
            names = tuple(b.ref.name for b in budgets)
            if workload.replicas and len(budgets) > 1 and names not in reported:
                reported.add(names)
                yield _finding(workload, PodGroup(workload.ref, labels, workload.replicas), budgets)
                break


def _finding(workload: AuditedWorkload, own: PodGroup, budgets: Sequence[Budget]) -> Finding:
    kept, *others = sorted(budgets, key=lambda budget: _unsuitability(budget, workload))
    changes = [_narrowed(other, kept) for other in others]
    narrowed = [change for change in changes if change is not None]
    deleted = [other.ref for other, change in zip(others, changes, strict=True) if change is None]
    steps = [f"let budget {ObjectRef.of(c.new).name} leave out these pods" for c in narrowed]
    steps += [f"delete budget {ref.name}" for ref in deleted]
    is_written = not deleted and not any(other.is_of_operator for other in others)
    fix = Fix(
        f"keep budget {kept.ref.name} for them, and {join_words(steps)}",
        tuple(narrowed) if is_written else tuple(Delete(ref) for ref in deleted if workload.scope.is_live),
        risk="" if is_written else "do it where the budgets are written: a chart or an operator brings them back",
    )
    groups = (own, *(group for group in kept.groups if group.ref != own.ref))
    # A budget that blocks is another mistake.
    remaining = kept.obj if kept.allowed else one_at_a_time(kept.obj).new
    return Finding(
        subject=others[0].ref,
        field="spec.selector",
        message=f"it selects the pods of {workload.ref.argument}, as budget {kept.ref.name} does",
        evidence=tuple(
            f"{b.ref.name} ({b.limit}) selects {selector(b.obj['spec'].get('selector')).text() or 'all pods'}"
            for b in budgets
        ),
        simulation=Eviction(groups, tuple(b.obj for b in budgets), (remaining, *(c.new for c in narrowed))),
        fix=fix,
        workload=workload.ref,
    )


def _unsuitability(budget: Budget, workload: AuditedWorkload) -> tuple[int, ...]:
    """The best budget was written for the application, counts all its members and no other pods, and allows few evictions."""
    selected, peers = {group.ref for group in budget.groups}, {peer.ref for peer in workload.peers}
    terms = len(selector(budget.obj["spec"].get("selector")).requirements)
    return (
        not budget.is_of_operator,
        not terms,
        len(peers - selected),
        len(selected - peers),
        not budget.allowed,
        budget.allowed,
        -terms,
    )


def _narrowed(wide: Budget, kept: Budget) -> Edit | None:
    """Take the pods of `kept` out of `wide` by a label; None if it has no other pods, or no label tells them apart."""
    shared = [group for group in wide.groups if group in kept.groups]
    rest = [group for group in wide.groups if group not in kept.groups]
    if not shared or not rest:
        return None
    old: Obj = wide.obj["spec"]["selector"]
    # The labels of a selector do not change with the version.
    for key in ((kept.obj["spec"].get("selector") or {}).get("matchLabels") or {}) | dict(shared[0].labels):
        values = sorted({group.labels.get(key, "") for group in shared})
        expression = {"key": key, "operator": "NotIn", "values": values}
        new = {**old, "matchExpressions": [*(old.get("matchExpressions") or ()), expression]}
        if all(matches(new, group.labels) == (group in rest) for group in wide.groups):
            budget = with_selector(wide.obj, new)
            blocks = not allowed_evictions(budget, sum(group.replicas for group in rest))
            return Patch.between(wide.obj, one_at_a_time(budget).new if blocks else budget)
    return None
