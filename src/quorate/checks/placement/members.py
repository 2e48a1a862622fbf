"""Checks of how many members there are, and where they run now."""

from collections import Counter
from collections.abc import Iterator
from functools import partial

from quorate.checks.check import check
from quorate.checks.placement.nodes import are_volumes_known, label_of, nodes_with_data, other_node, usable_nodes
from quorate.checks.placement.rules import MemberGroup, domain_word, elsewhere, member_groups
from quorate.checks.placement.simulations import (
    Places,
    by_domain,
    crowded_domain,
    harm,
    is_less_harm,
    node_crash,
    outcome_at,
    power_off,
)
from quorate.checks.resources import NODES, PODS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import Trial, built_in_drill, compared, voters_of
from quorate.drills.drill import Step
from quorate.drills.runner import DrillRunner
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import annotations_of, name_of, spec_of
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.application import Application, who_must_serve
from quorate.model.command import Command, Syntax, get, grep
from quorate.model.disruption import gate
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Action, Chain, Evict, Fix, Manual, ObjectRef, Wait, apply_actions, cordon, edit
from quorate.model.replication import Member, majority
from quorate.model.wording import join_words
from quorate.model.workload import QUORUM, Workload, title_of

# members-even

MAX_VOTERS = 6
"""In larger groups usually only some of the members vote."""


@check(
    "members-even",
    "An even number of voters",
    severity="note",
    sources=("a16",),
    reads="the software, its voters and its arbiters",
    proof="the drill node-crash on the nodes of half of the voters, compared with one voter fewer and one more",
    fix="an odd number",
    silent="software that does not vote by majority, such as a primary and a replica with an outside witness; software in which "
    "further members are room for data, unless it needs both of two; more than six voters",
)
def members_even(scope: Scope) -> Iterator[Finding]:
    """A group that decides by majority has an even number of voters. It survives no more losses than with one fewer."""
    for first in scope.applications:
        application = first.application
        assert application is not None
        voters = voters_of(application)
        count = len(voters)
        if count % 2 or not 0 < count <= MAX_VOTERS:
            continue
        votes = _votes_by_majority(application, voters)
        if not votes and not _needs_both_copies(application):
            continue
        titles = [m.workload.title for m in voters]
        workload = max(first.peers, key=lambda w: titles.count(w.title))
        why = (
            f"decides by majority: {application.rules.votes} of {count}"
            if votes
            else "writes to a majority of the copies: 2 of 2"
        )
        survives = {2: "no loss", 4: "one loss"}.get(count, "two losses")
        yield workload.finding(
            "spec.replicas",
            f"{count} {'voters' if votes else 'members'} survive {survives}, no more than {count - 1}",
            f"{application.software.name} {why}",
            simulation=partial(_lose_half_of_the_voters, application),
            fix=_odd_number_fix(workload, application, count),
        )


def _votes_by_majority(application: Application, voters: list[Member]) -> bool:
    """Whether the number of these members is chosen for their votes. A Deployment beside the sets may be a mere gateway."""
    software = application.software
    if not software.known or application.rules.votes != majority(len(voters)):
        return False
    if any(m.workload.kind != "StatefulSet" for m in voters):
        return False
    only_vote = all(m.arbiter for m in voters)
    return only_vote or (
        software.failover.votes == "majority" and (software.leadership == "elected" or software.failover.all_vote)
    )


def _needs_both_copies(application: Application) -> bool:
    """Whether two members are too few for the number of copies, of software that has this number in its manifests."""
    replication, settings = application.software.replication, application.software.settings
    if (
        not replication.factor_setting
        or not settings[replication.factor_setting].read
        or replication.needed != "majority"
    ):
        return False
    is_pair = len(application.members) == 2 and all(m.workload.kind == "StatefulSet" for m in application.members)
    return (
        is_pair and not replication.needed_setting and not application.are_enough_without([application.members[0].name])
    )


def _odd_number_fix(workload: AuditedWorkload, application: Application, count: int) -> Fix:
    """No object is changed: most software must be told of a new member, or the majority is lost."""
    replicas = workload.replicas
    title = f"run {replicas + 1} members" + (f", or {replicas - 1}" if count > 2 and replicas > 1 else "")
    joins = "" if application.grows else "; a higher number of replicas alone does not do it"
    return Fix(title, risk=f"add or remove the member as the manual of {application.software.name} says{joins}")


def _lose_half_of_the_voters(application: Application, trial: Trial) -> Simulated:
    """Each member has its own node, and the nodes of half of the voters lose power."""
    count = len(voters_of(application))
    as_it_is = _outcome(trial, 0, count // 2)
    larger = _outcome(trial, 1, count // 2)
    if not is_less_harm(as_it_is, larger):
        return refuted("one more member does not help", "node-crash")
    is_no_better = Workload(_own_set(trial)).replicas > 1 and not is_less_harm(
        _outcome(trial, -1, count // 2), as_it_is
    )
    nodes = "one node" if count == 2 else f"{count // 2} nodes"
    text = f"the loss of {nodes} {harm(as_it_is, application)}"
    text += f"{f', as with {count - 1}' if is_no_better else ''}; {count + 1} survive it"
    return compared(text, as_it_is, larger)


def _own_set(trial: Trial) -> Obj:
    return next(o for o in trial.objects if o["kind"] == "StatefulSet" and title_of(o) == trial.workload)


def _outcome(trial: Trial, more: int, lost: int) -> Outcome:
    own = _own_set(trial)
    replicas = Workload(own).replicas + more
    patch: Obj = {"spec": {"replicas": replicas}}
    if QUORUM in annotations_of(own):
        patch["metadata"] = {"annotations": {QUORUM: str(majority(replicas))}}
    objects = apply_actions(trial.objects, [edit(own, patch)])
    sets = [Workload(o) for o in objects if o["kind"] == "StatefulSet"]
    places = {w.pod_name(o): (w.pod_name(o), "") for w in sets for o in w.ordinals}
    return outcome_at(trial, objects, places, node_crash(Step("crash", _crash_voters, {"count": lost})))


def _crash_voters(run: DrillRunner, count: int) -> None:
    """Turn off the nodes of so many voters, the leader's first. If voters only watch a primary, its node goes too."""
    application, pods, ranked = run.application.spec, run.member_pods(), run.select("all")
    voters = {m.name for m in voters_of(application)}
    lost = [name for name in ranked if name in voters][:count]
    for name in dict.fromkeys((*lost, *(ranked[:1] if application.software.failover.watchers else ()))):
        power_off(run, pods[name]["spec"]["nodeName"])


# members-together-now

MAX_CORDONED = 8
"""To cordon more nodes for one pod would disturb the other workloads of the cluster."""


@check(
    "members-together-now",
    "Too many members run on one node or in one zone",
    severity="warning",
    sources=("r3",),
    reads="the nodes of the pods, their zones, and where the volumes can be used",
    proof="the drill node-crash or zone-loss, from the live placement",
    fix="evict one member, within its budget, while the nodes of the others are cordoned",
    silent="during a drain or while members are being replaced; too few nodes or zones for a better placement",
    needs=(SETS, PODS, NODES),
    live=True,
)
def members_together_now(scope: Scope) -> Iterator[Finding]:
    """So many members run on one node or in one zone that the application would not survive its loss, and there is room
    elsewhere.

    The scheduler looks at the rules only when it places a pod. Members that came together while nodes were away stay
    together.
    """
    for group in (g for g in member_groups(scope) if g.first.ref.kind == "StatefulSet"):
        members = (member for w in group.first.peers for member in w.pods_by_member.items())
        pods = {name: p for name, p in members if p["spec"].get("nodeName") and not is_terminating(p)}
        nodes = {name: node for name, p in pods.items() if (node := scope.get(NODES, p["spec"]["nodeName"]))}
        if not set(group.members) <= set(nodes):
            continue
        usable = [n for w in group.workloads for n in usable_nodes(scope, w.pod_spec)]
        if any(_is_cordoned(nodes[member]) for member in group.members):
            continue
        places = {name: _place(node) for name, node in nodes.items()}
        free = sorted({_place(n) for n in usable if not _is_cordoned(n)})
        for key in (HOSTNAME, ZONE):
            if (better := _better(group, places, free, key)) is not None:
                yield _together(group, key, pods, places, better)
                break


def _is_cordoned(node: Obj) -> bool:
    return bool(spec_of(node).get("unschedulable"))


def _place(node: Obj) -> tuple[str, str]:
    return name_of(node), label_of(node, ZONE)


def _domains(group: MemberGroup, places: Places, key: str) -> dict[str, str]:
    return {member: places[member][key == ZONE] for member in group.members}


def _better(group: MemberGroup, places: Places, free: list[tuple[str, str]], key: str) -> Places | None:
    """Return a placement in which no domain has too many; None if the present one is such, or if there is none."""
    out, free = dict(places), [place for place in free if place[key == ZONE]]
    for _ in group.members:
        domains = _domains(group, out, key)
        crowded = crowded_domain(group.application, domains)
        if crowded is None or not free:
            return out if crowded is None and out != places else None
        in_domain, on_node = Counter(domains.values()), Counter(out.values())
        out[by_domain(domains)[crowded][-1]] = min(free, key=lambda p: (in_domain[p[key == ZONE]], on_node[p]))
    return None


def _together(group: MemberGroup, key: str, pods: dict[str, Obj], places: Places, better: Places) -> Finding:
    domains = _domains(group, places, key)
    crowded = crowded_domain(group.application, domains) or ""
    together = by_domain(domains)[crowded]
    where = f"on {crowded}" if key == HOSTNAME else f"in zone {crowded}"
    how_many = f"all of {group.text}" if len(together) == group.size else f"{len(together)} of {group.text}"
    return group.first.finding(
        f"pods[{key}]",
        f"{how_many} run {where}",
        f"{_names(together, pods)} run {where}",
        who_must_serve(group.application),
        simulation=partial(_lose_from_live_placement, group.application, key, places, better),
        fix=_move_fix(group, key, pods, domains, together, sum(better[m] != places[m] for m in places)),
    )


def _names(members: list[str], pods: dict[str, Obj]) -> str:
    return join_words([name_of(pods[member]) for member in members])


def _move_fix(
    group: MemberGroup, key: str, pods: dict[str, Obj], domains: dict[str, str], together: list[str], moves: int
) -> Fix:
    scope, word = group.first.scope, domain_word(key)
    counts = Counter(domains.values())
    full = {d for d, count in counts.items() if count >= len(together) - 1}
    in_full = (n for n in scope.list(NODES) if _place(n)[key == ZONE] in full)
    excluded = {name_of(n) for n in in_full if not _is_cordoned(n)}
    owners = {member: w for w in group.workloads for member in w.pods_by_member}
    movable = next((m for m in reversed(together) if other_node(owners[m], pods[m], excluded) is not None), None)
    pod = pods[movable or together[-1]]
    member = name_of(pod)
    if movable is None and not are_volumes_known(scope, [pod]):
        return Fix(
            f"move {member} to another {word}",
            risk="the volumes were not read: first see that its volume can be used there",
        )
    if movable is None:
        names = nodes_with_data(scope, pod)
        if names is None or not names <= excluded:
            return Fix(
                f"make room for {member} {elsewhere(key)}, then evict it",
                risk="now it would stay Pending, or come back",
            )
        return Fix(
            f"rebuild {member} {elsewhere(key)}, on a new volume",
            risk=f"an eviction does not help: its volume is bound to this {word}. Take a backup, and replace one member at a "
            "time as the manual of the software says, while all others are healthy",
        )
    title = f"evict {member} to another {word}"
    if blocker := _blocker(group, pod, pods):
        return Fix(title, risk=blocker)
    if len(excluded) > MAX_CORDONED:
        return Fix(title, risk=f"first require a spread over {word}s: without it the scheduler may put {member} back")
    again = f". Then audit again: {moves} members have to move, one at a time" if moves > 1 else ""
    by_hand = f" ({group.application.manual_step('restart')})" if group.application.restart_needs_a_person else ""
    caveat = f"{member} restarts{by_hand}; if it leads, another one must take over"
    others = [pods[m] for m in group.members if pods[m] is not pod]
    return Fix(title, _eviction(pod, others, sorted(excluded)), risk=caveat + again)


def _blocker(group: MemberGroup, pod: Obj, pods: dict[str, Obj]) -> str:
    """Return why the pod may not be evicted now; "" if it may. To move it is never urgent, so it is worth no outage."""
    if ill := [member for member in group.members if not is_ready(pods[member])]:
        return f"not now: {_names(ill, pods)} must be ready first"
    if group.application.holds_data and not all(workload.has_volumes for workload in group.workloads):
        return "it has no volume, so it loses its data: first see that the others have all of them"
    reason = gate(group.first.scope.evidence, [Evict(ObjectRef.of(pod))]).reason
    return reason and f"not now: {reason}"


def _eviction(pod: Obj, others: list[Obj], nodes: list[str]) -> tuple[Action | Chain, ...]:
    """Return the steps that evict one pod, if the others are still ready, and keep it from these nodes."""
    ref = ObjectRef.of(pod)
    still_ready = (Wait(ObjectRef.of(other), "replaced", within=0) for other in others)
    node = get("pod", ref.name, n=ref.namespace, ignore_not_found=True, o="jsonpath={.spec.nodeName}")
    has_moved = node | grep(pod["spec"]["nodeName"], v=True, x=True, F=True)
    until_moved = Command((Syntax("until"), *has_moved.words, Syntax("; do sleep 5; done")))
    return (
        *map(cordon, nodes),
        Chain((*still_ready, Evict(ref), Manual(until_moved))),
        *(cordon(name, False) for name in nodes),
        Wait(ref, "replaced", within=30 * MINUTE),
    )


def _lose_from_live_placement(
    application: Application, key: str, now: Places, better: Places, trial: Trial
) -> Simulated:
    """The loss of the worst node or zone, with the members where they are, and where they could be."""
    drill = node_crash() if key == HOSTNAME else built_in_drill("zone-loss")
    before, after = (outcome_at(trial, trial.objects, places, drill) for places in (now, better))
    if not is_less_harm(before, after):
        text = "its loss stops no writes while the leader is elsewhere, but then no member could take over"
        if before.longest_outage:
            return refuted("other places would not shorten the outage", drill.name)
        return Simulated(text, drill.name, at_most="note")
    text = f"its loss {harm(before, application)}"
    return compared(text, before, after)
