"""Checks that exactly one PodDisruptionBudget selects the members."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.checks import mistakes
from quorate.checks.budgets.limits import Drains, HealthyPods, fewest_that_stop, simulate_eviction, stateful_sets
from quorate.checks.budgets.selection import (
    WITH_TEMPLATES,
    PodGroup,
    is_covered,
    misdirected_budgets,
    new_budget,
    one_at_a_time,
    with_selector,
)
from quorate.checks.check import check
from quorate.checks.placement.rules import rules_of
from quorate.checks.resources import BUDGETS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import THIRD_VOTER, Assuming, Simulation, Trial, separate_servers, third_voter
from quorate.drills.errors import RehearsalError
from quorate.drills.member_sets import selector_of_members
from quorate.kube import Obj
from quorate.kube.budgets import allowed_evictions
from quorate.kube.objects import labels_of
from quorate.kube.selectors import matches, of_labels, selector
from quorate.model.application import Application, who_must_serve
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Edit, Fix, ObjectRef, Patch
from quorate.model.workload import as_rehearsed

# budget-missing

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
        if application is None or first.ref in misspelt or any(p.operator and not p.made_from for p in first.peers):
            continue
        # A Deployment beside the sets, such as a gateway with the image of the server, has no share in their quorum.
        peers = [p for p in first.peers if p.kind == "StatefulSet"] or first.peers
        uncovered = [p for p in peers if not is_covered(p)]
        is_cache = application.software.clients.without_it or application.recognised.cache_by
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
        yield uncovered[0].finding(
            "spec.replicas",
            f"no PodDisruptionBudget covers {which}",
            *evidence,
            simulation=_drains(peers, application),
            fix=fix,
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
        assert own is not None
        changes.append(new_budget(workload.obj, workload.name, own, scope.list(BUDGETS)))
    return Fix("add a PodDisruptionBudget that allows one eviction at a time", tuple(changes)) if changes else None


# budget-selects-nothing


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
        new, title = with_selector(budget.obj, right), f"select the pods of {workload.name}: {selector(right).text()}"
        if not 1 <= allowed_evictions(new, members) < max(2, stopping):
            new = one_at_a_time(new).new
            title += f"; and write maxUnavailable: 1, as {budget.limit} does not suit them"
        terms = budget.selector.requirements
        unmet = ",".join(term.text() for term in terms if not term.matches(workload.pod_labels))
        wrong = f"with {unmet} it selects no pod" if unmet else "it has no selector"
        holds_data = application is not None and application.holds_data
        yield workload.finding(
            "spec.selector",
            f"{wrong}, so {workload.name} has no budget",
            f"the pods of {workload.ref.argument} have {of_labels(workload.pod_labels).text()}",
            subject=budget.ref,
            simulation=partial(_count_pods, groups, stopping if holds_data and members > 1 else 0),
            fix=Fix(title, (Patch.between(budget.obj, new),)),
            severity="error" if members > 1 else "note",
        )


def _count_pods(groups: tuple[PodGroup, ...], nodes: int, trial: Trial) -> Simulated:
    """How many pods the budget counts, and what a drain does then. `nodes`: at most so many are drained; 0: none."""
    (change,) = trial.changes
    assert change.old is not None
    before, after = (
        s["currentHealthy"] for s in HealthyPods(trial, stateful_sets(groups)).set_budgets((change.old, change.new))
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
        drained = Drains(nodes)(trial) if nodes else counted
    except RehearsalError as error:
        return replace(counted, detail=f"no drain was simulated: {error}")
    return drained if not drained.is_harmless else counted


# budgets-overlap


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
    reported = set()
    for workload in (w for w in scope.workloads if w.replicas and len(scope.list(BUDGETS)) > 1):
        for labels in (workload.pod_labels, *map(labels_of, workload.pods)):
            overlap = mistakes.budgets_overlap(scope, labels, {peer.ref for peer in workload.peers})
            if overlap is not None and (names := tuple(b.ref.name for b in overlap.budgets)) not in reported:
                reported.add(names)
                yield _overlap(workload, PodGroup(workload.ref, labels, workload.replicas), overlap)
                break


def _overlap(workload: AuditedWorkload, own: PodGroup, overlap: mistakes.Overlap) -> Finding:
    budgets, kept = overlap.budgets, overlap.kept
    groups = (own, *(group for group in kept.groups if group.ref != own.ref))
    # A budget that blocks is another mistake.
    remaining = kept.obj if kept.allowed else one_at_a_time(kept.obj).new
    return workload.finding(
        "spec.selector",
        f"it selects the pods of {workload.ref.argument}, as budget {kept.ref.name} does",
        *(f"{b.ref.name} ({b.limit}) selects {b.selector.text() or 'all pods'}" for b in budgets),
        subject=overlap.subject,
        simulation=partial(
            simulate_eviction, groups, tuple(b.obj for b in budgets), (remaining, *(c.new for c in overlap.narrowed))
        ),
        fix=overlap.fix,
    )


def selector_of(workload: AuditedWorkload, *, alone: bool = False) -> Obj:
    """Return a selector of the members that share a quorum with the workload's; of its own if `alone`, or if labels allow none."""
    own: Obj = workload.spec["selector"]
    if workload.application is None:
        return own
    peers = [workload] if alone else [p for p in workload.peers if p.kind == workload.kind]
    members = {id(peer.obj) for peer in peers}
    others = (o for resource in WITH_TEMPLATES for o in workload.scope.list(resource) if id(o) not in members)
    # As ReplicaSets the others have their labels, but are no members. Those of Deployments have the same labels again.
    objects = [
        *(as_rehearsed(peer.obj) for peer in peers),
        *({**o, "kind": "ReplicaSet"} for o in others if o["kind"] != "ReplicaSet"),
    ]
    common = selector_of_members(objects, workload.application, workload.obj)
    return common or (own if alone else selector_of(workload, alone=True))
