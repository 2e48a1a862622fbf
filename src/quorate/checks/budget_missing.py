"""budget-missing"""

from collections.abc import Iterator, Sequence

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.spread_rules import rules_of
from quorate.audit.resources import BUDGETS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Simulation
from quorate.checks._assumptions import THIRD_VOTER, Assuming, separate_servers, third_voter
from quorate.checks._budget_selectors import misdirected_budgets, selector_of, with_selector
from quorate.checks._budgets import is_covered, one_at_a_time
from quorate.checks._evictions import Drains, fewest_that_stop
from quorate.checks.check import check
from quorate.kube.selectors import matches
from quorate.model.application import Application, who_must_serve
from quorate.model.finding import Finding
from quorate.model.fix import Create, Edit, Fix, ObjectRef, Patch
from quorate.rehearse.fixes.budget import API_VERSION

SEPARATE = "with a budget, too, a drain stops writes to each in turn"


@check(
    "budget-missing",
    "Nothing limits evictions of the members",
    severity="error",
    sources=("b2", "r1"),
    reads="the members, the budgets and their selectors",
    proof="the drill node-drain; a warning if it takes more than two nodes at once, if a budget only shortens the outage, or if the software holds no data; a note if a budget changes nothing for a group with data, or for separate servers",
    fix="a budget with maxUnavailable: 1; if other sets of the application have one, that one for all",
    silent="one member, also if replicas is absent; an operator makes the budget; caches; a misspelt budget (budget-selects-nothing)",
    needs=(SETS, BUDGETS),
)
def budget_missing(scope: Scope) -> Iterator[Finding]:
    """No PodDisruptionBudget selects the members, so the drains of a node upgrade may evict several of them at the same
    time.
    """
    misspelt = {peer.ref for _, workload in misdirected_budgets(scope) for peer in workload.peers}
    for first in scope.applications:
        application = first.application
        if application is None or first.ref in misspelt or any(peer.operator for peer in first.peers):
            continue
        # A Deployment beside the sets, such as a gateway with the image of the server, has no share in their quorum.
        peers = [p for p in first.peers if p.ref.kind == "StatefulSet"] or first.peers
        uncovered = [p for p in peers if not is_covered(p)]
        is_cache = application.software.without_it or application.recognised.cache_by
        if not uncovered or sum(p.replicas for p in peers) < 2 or is_cache:
            continue
        fix = _widen(peers, uncovered) or _add(uncovered)
        if fix is None:
            continue
        members, total = sum(p.replicas for p in uncovered), sum(p.replicas for p in peers)
        which = f"its {total} members" if members == total else f"{members} of the {total} members of its application"
        evidence = [f"no budget selects the labels of its pods; {who_must_serve(application)}"]
        if application.holds_data and not application.has_volumes:
            evidence.append("it has no volumes: what is evicted begins empty, and only the other members have the data")
        is_separate = application.are_separate_servers
        yield Finding(
            subject=uncovered[0].ref,
            field="spec.replicas",
            message=f"no PodDisruptionBudget covers {which}",
            evidence=tuple(evidence),
            simulation=_drains(peers, application),
            fix=fix,
            workload=uncovered[0].ref,
            severity="error" if application.holds_data else "warning",
            if_refuted="note" if is_separate or (application.holds_data and application.can_take_over) else None,
        )


def _drains(peers: Sequence[AuditedWorkload], application: Application) -> Simulation:
    harmless = f"{separate_servers(application)}: {SEPARATE}" if application.are_separate_servers else ""
    voter = third_voter(peers, application)
    drains = Drains(fewest_that_stop(application), setup=voter, harmless=harmless)
    if voter:
        return Assuming(THIRD_VOTER, drains)
    # Without volumes, members that stop cleanly can hand their data to one that stays.
    is_in_memory = application.holds_data and not application.has_volumes and application.replicas > 2
    may_gather = not any(r.is_required for peer in peers for r in rules_of(peer.pod_spec))
    return Assuming("if no member runs elsewhere" if is_in_memory and may_gather else "", drains)


def _widen(peers: Sequence[AuditedWorkload], uncovered: Sequence[AuditedWorkload]) -> Fix | None:
    """Let the one budget of the other sets count all members: a second one would allow a second eviction."""
    budgets = list({id(b): b for peer in peers for b in peer.budgets}.values())
    others = (w for w in uncovered[0].scope.workloads if w not in peers)
    if len(budgets) != 1 or any(budgets[0] in w.budgets for w in others):
        return None
    common = selector_of(uncovered[0])
    if not all(matches(common, peer.pod_labels) for peer in peers):
        return None
    new = with_selector(one_at_a_time(budgets[0]).new, common)
    change = Patch.between(budgets[0], new)
    return Fix(
        f"let PodDisruptionBudget {ObjectRef.of(new).name} select all members, and allow one eviction at a time",
        (change,),
    )


def _add(uncovered: Sequence[AuditedWorkload]) -> Fix | None:
    """Add a budget for each group of sets that one selector can cover, unless that is a single pod."""
    scope, changes = uncovered[0].scope, list[Edit]()
    covered = [w for w in scope.workloads if w.budgets]
    for workload in uncovered:
        if workload in covered:
            continue
        candidates = (selector_of(workload), selector_of(workload, alone=True))
        own = next((s for s in candidates if not any(matches(s, w.pod_labels) for w in covered)), None)
        selected = [w for w in uncovered if matches(own, w.pod_labels)]
        if sum(w.replicas for w in selected) < 2:
            continue
        covered += selected
        name = workload.ref.name + ("-members" if scope.get(BUDGETS, workload.ref.name) is not None else "")
        budget = {
            "apiVersion": API_VERSION,
            "kind": "PodDisruptionBudget",
            "metadata": {"namespace": scope.namespace, "name": name},
            "spec": {"maxUnavailable": 1, "selector": own},
        }
        changes.append(Create.of(budget))
    return Fix("add a PodDisruptionBudget that allows one eviction at a time", tuple(changes)) if changes else None
