"""budget-selects-nothing"""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._budget_selectors import misdirected_budgets, selector_of, with_selector
from quorate.checks._budgets import PodGroup, one_at_a_time
from quorate.checks._evictions import Drains, HealthyPods, fewest_that_stop
from quorate.checks.check import check
from quorate.drills.ports import RehearsalError
from quorate.kube.budgets import allowed_evictions
from quorate.kube.selectors import matches, of_labels, selector
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, Patch


@check(
    "budget-selects-nothing",
    "A budget selects no pod",
    severity="error",
    sources=("b2", "r1"),
    reads="the selectors of the budgets; the labels of pods and templates",
    proof="the simulated controller expects 0 pods: a warning; an error only if the drill node-drain fails as without a budget",
    fix="correct the selector",
    silent="sets scaled to 0; budgets of operators; labels that pods get while they run, such as a role; a budget that resembles no set without one",
    needs=(SETS, BUDGETS),
)
def budget_selects_nothing(scope: Scope) -> Iterator[Finding]:
    """A PodDisruptionBudget has a misspelt label. It selects no pod, Kubernetes does not object, and the members have
    no budget at all.
    """
    misdirected = list(misdirected_budgets(scope))
    for budget, workload in misdirected:
        others = (peer for peer in workload.peers if peer is not workload)
        has_neighbour = any(peer.budgets or any(peer is w for _, w in misdirected) for peer in others)
        right, application = selector_of(workload, alone=has_neighbour), workload.application
        groups = tuple(
            PodGroup(p.ref, p.pod_labels, p.replicas) for p in workload.peers if matches(right, p.pod_labels)
        )
        members = sum(group.replicas for group in groups)
        stopping = fewest_that_stop(application) if application is not None else members
        new, title = (
            with_selector(budget.obj, right),
            f"select the pods of {workload.ref.name}: {selector(right).text()}",
        )
        if not 1 <= allowed_evictions(new, members) < max(2, stopping):
            new, title = (
                one_at_a_time(new).new,
                f"{title}; and write maxUnavailable: 1, as {budget.limit} does not suit them",
            )
        terms = selector(budget.obj["spec"].get("selector")).requirements
        unmet = ",".join(term.text() for term in terms if not term.matches(workload.pod_labels))
        wrong = f"with {unmet} it selects no pod" if unmet else "it has no selector"
        holds_data = application is not None and application.holds_data
        yield Finding(
            subject=budget.ref,
            field="spec.selector",
            message=f"{wrong}, so {workload.ref.name} has no budget",
            evidence=(f"the pods of {workload.ref.argument} have {of_labels(workload.pod_labels).text()}",),
            simulation=ExpectedPods(groups, stopping if holds_data and members > 1 else 0),
            fix=Fix(title, (Patch.between(budget.obj, new),)),
            workload=workload.ref,
            severity="error" if members > 1 else "note",
        )


@dataclass(frozen=True, slots=True)
class ExpectedPods:
    """A Simulation: how many pods the budget counts, and what a drain does then. `nodes`: at most so many are drained; 0: none."""

    groups: tuple[PodGroup, ...]
    nodes: int

    def __call__(self, trial: Trial) -> Simulated:
        (change,) = trial.changes
        assert change.old is not None
        before, after = (
            s["currentHealthy"] for s in HealthyPods(trial, self.groups).set_budgets((change.old, change.new))
        )
        if before:
            return refuted(f"it counts {before} pods", "budget-status")
        counted = Simulated(
            "it expects 0 pods, and holds back no eviction",
            "budget-status",
            "0 pods",
            f"{after} pods",
            fix_helps=after > 0,
            at_most="warning",
        )
        try:
            drained = Drains(self.nodes)(trial) if self.nodes else counted
        except RehearsalError as error:
            return replace(counted, detail=f"no drain was played: {error}")
        return drained if not drained.is_harmless else counted
