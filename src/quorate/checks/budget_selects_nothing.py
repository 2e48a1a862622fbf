"""A PodDisruptionBudget has a misspelt label. It selects no pod, Kubernetes does not object, and the members have no budget at all."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.audit.changes import Change
from quorate.audit.finding import AuditProof, Finding, Fix
from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._budget_selectors import misdirected_budgets, selector_of, with_selector
from quorate.checks._budgets import PodGroup, one_at_a_time
from quorate.checks._evictions import Drains, HealthyPods, fewest_that_stop
from quorate.drills.ports import RehearsalError
from quorate.kube.budgets import allowed_evictions
from quorate.kube.selectors import matches, of_labels, selector

ID = "budget-selects-nothing"
TITLE = "A budget selects no pod"
SEVERITY = "error"
SOURCES = ("b2", "r1")
EVIDENCE = "the selectors of the budgets; the labels of pods and templates"
PROOF = "the simulated controller expects 0 pods: a warning; an error only if the drill node-drain fails as without a budget"
FIX = "correct the selector"
SILENT = "sets scaled to 0; budgets of operators; labels that pods get while they run, such as a role; a budget that resembles no set without one"
NEEDS = (SETS, BUDGETS)


def detect(scope: Scope) -> Iterator[Finding]:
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
            ID,
            budget.ref,
            "spec.selector",
            f"{wrong}, so {workload.ref.name} has no budget",
            (f"the pods of {workload.ref.label} have {of_labels(workload.pod_labels).text()}",),
            ExpectedPods(groups, stopping if holds_data and members > 1 else 0),
            Fix(title, (Change(budget.obj, new),)),
            workload.ref,
            "error" if members > 1 else "note",
        )


@dataclass(frozen=True, slots=True)
class ExpectedPods:
    """A Play: how many pods the budget counts, and what a drain does then. `nodes`: at most so many are drained; 0: none."""

    groups: tuple[PodGroup, ...]
    nodes: int

    def __call__(self, trial: Trial) -> AuditProof:
        (change,) = trial.changes
        assert change.old is not None
        before, after = (
            s["currentHealthy"] for s in HealthyPods(trial, self.groups).set_budgets((change.old, change.new))
        )
        if before:
            return AuditProof("refuted", f"it counts {before} pods", "budget-status")
        counted = AuditProof(
            "played",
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
        return drained if drained.kind == "played" else counted
