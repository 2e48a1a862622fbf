"""budget-keeps-broken-pods"""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._budgets import Budget, budgets_of
from quorate.checks._evictions import drill_with
from quorate.checks.check import check
from quorate.drills.ports import RehearsalError
from quorate.drills.severity import verdict_texts
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.pod import condition, is_ready, is_terminating, phase
from quorate.kube.times import parse_time
from quorate.kube.versions import minor_version
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, edit

POLICY = "unhealthyPodEvictionPolicy"
FIRST_VERSION = (1, 31)
BROKEN_AFTER = 15 * MINUTE
"""A member that is not ready for less may be starting."""


@check(
    "budget-keeps-broken-pods",
    "A broken member blocks the drain of its node",
    severity="note",
    sources=("b2",),
    reads="unhealthyPodEvictionPolicy; what the readiness probe tells; in a cluster, the members that are not ready",
    proof="the drill drain-broken: the drain waits, and with AlwaysAllow it ends without a loss of data",
    fix="unhealthyPodEvictionPolicy: AlwaysAllow (from Kubernetes 1.31)",
    silent="without the proof, as with one broken member of three; a single member unless it is broken now; a policy that is set; standbys that are never ready",
    needs=(SETS, BUDGETS),
)
def budget_keeps_broken_pods(scope: Scope) -> Iterator[Finding]:
    """A broken member blocks the drain of its node.

    By default a budget lets a pod go that is not ready only while it has as many healthy pods as it asks for, and asks
    for at least one.
    """
    if (minor_version(scope.evidence.version) or FIRST_VERSION) < FIRST_VERSION:
        return
    for budget in budgets_of(scope):
        if POLICY in budget.obj["spec"] or not budget.allowed or budget.is_of_operator:
            continue
        for workload in budget.workloads(scope):
            if len(workload.budgets) == 1 and (finding := _finding(budget, workload)) is not None:
                yield finding
                break


def _finding(budget: Budget, workload: AuditedWorkload) -> Finding | None:
    application, rehearsed = workload.application, workload.rehearsed
    if application is None or rehearsed is None or rehearsed.probe_tells in (None, "leader"):
        return None  # a standby is never ready, and only the budget protects it
    broken = [pod["metadata"]["name"] for pod in workload.pods if _is_broken(pod, workload.scope.now)]
    is_shared = rehearsed.probe_tells in ("member", "group") and not application.is_single
    if len(broken) > budget.allowed or len(broken) == budget.pods:
        reason = f"{', '.join(broken)}: not ready for more than {BROKEN_AFTER // MINUTE} minutes"
    elif is_shared and not application.are_enough_without([rehearsed.pod_name(rehearsed.ordinals.start)]):
        reason = "without one member the others are not ready either"
    else:
        return None
    fix = Fix(
        f"set {POLICY}: AlwaysAllow",
        (edit(budget.obj, {"spec": {POLICY: "AlwaysAllow"}}),),
        risk="a drain then also evicts members that are not ready because they start or catch up",
    )
    return Finding(
        subject=budget.ref,
        field=f"spec.{POLICY}",
        message=f"it keeps broken members of {workload.ref.name} on their nodes",
        evidence=(f"{budget.limit}, and {POLICY} is IfHealthyBudget by default", reason),
        simulation=BrokenDrain(len(broken) or 1),
        fix=fix,
        workload=workload.ref,
    )


def _is_broken(pod: Obj, now: Instant) -> bool:
    """A budget never keeps a pod that is pending."""
    since = (condition(pod, "Ready") or {}).get("lastTransitionTime")
    is_unready = phase(pod) == "Running" and not is_ready(pod) and not is_terminating(pod)
    return is_unready and since is not None and now - parse_time(since) > BROKEN_AFTER


@dataclass(frozen=True, slots=True)
class BrokenDrain:
    """A Simulation: the drill drain-broken with this many broken members."""

    broken: int

    def __call__(self, trial: Trial) -> Simulated:
        drill = drill_with("drain-broken", "break", of="follower" if self.broken == 1 else self.broken)
        try:
            before = trial.simulator.outcome(trial.objects, trial.workload, drill)
            after = trial.simulator.outcome(trial.fixed, trial.workload, drill) if _waits(before) else before
        except RehearsalError as error:
            return refuted(f"nothing shows it: {error}", drill.name)
        is_harmless = after.recovery is not None and not after.lost_writes and after.lost_newest <= before.lost_newest
        if not _waits(before) or _waits(after) or not is_harmless:
            return refuted("AlwaysAllow ends no drain without harm", drill.name, before.verdict, after.verdict)
        members = "a broken member" if self.broken == 1 else f"{self.broken} broken members"
        return Simulated(
            f"with {members} the drain still waits after 10m; with AlwaysAllow it ends",
            drill.name,
            *verdict_texts(before, after),
            before.why,
            fix_helps=True,
        )


def _waits(outcome: Outcome) -> bool:
    return any(fact.startswith("the drain still waits") for fact in outcome.facts)
