"""members-together-now"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import are_volumes_known, label_of, nodes_with_data, other_node, usable_nodes
from quorate.audit.placement.spread_rules import MemberGroup, domain_word, elsewhere, member_groups
from quorate.audit.resources import NODES, PODS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial, built_in_drill
from quorate.checks._domain_loss import by_domain, crowded_domain, harm, is_less_harm, node_crash
from quorate.checks._given_placement import Places, outcome_at
from quorate.checks.check import check
from quorate.drills.severity import verdict_texts
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.node_labels import HOSTNAME, ZONE
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.application import Application, who_must_serve
from quorate.model.command import Command, Syntax, get, grep
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Action, Chain, Evict, Fix, Manual, ObjectRef, Wait, cordon
from quorate.model.wording import join_words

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
                yield _finding(group, key, pods, places, better)
                break


def _is_cordoned(node: Obj) -> bool:
    return bool((node.get("spec") or {}).get("unschedulable"))


def _place(node: Obj) -> tuple[str, str]:
    return node["metadata"]["name"], label_of(node, ZONE)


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


def _finding(group: MemberGroup, key: str, pods: dict[str, Obj], places: Places, better: Places) -> Finding:
    domains = _domains(group, places, key)
    crowded = crowded_domain(group.application, domains) or ""
    together = by_domain(domains)[crowded]
    where = f"on {crowded}" if key == HOSTNAME else f"in zone {crowded}"
    how_many = f"all of {group.text}" if len(together) == group.size else f"{len(together)} of {group.text}"
    return Finding(
        subject=group.first.ref,
        field=f"pods[{key}]",
        message=f"{how_many} run {where}",
        evidence=(f"{_names(together, pods)} run {where}", who_must_serve(group.application)),
        simulation=LivePlacement(group.application, key, places, better),
        fix=_fix(group, key, pods, domains, together, sum(better[m] != places[m] for m in places)),
        workload=group.first.ref,
    )


def _names(members: list[str], pods: dict[str, Obj]) -> str:
    return join_words([pods[member]["metadata"]["name"] for member in members])


def _fix(
    group: MemberGroup, key: str, pods: dict[str, Obj], domains: dict[str, str], together: list[str], moves: int
) -> Fix:
    scope, word = group.first.scope, domain_word(key)
    counts = Counter(domains.values())
    full = {d for d, count in counts.items() if count >= len(together) - 1}
    in_full = (n for n in scope.list(NODES) if _place(n)[key == ZONE] in full)
    excluded = {n["metadata"]["name"] for n in in_full if not _is_cordoned(n)}
    owners = {member: w for w in group.workloads for member in w.pods_by_member}
    movable = next((m for m in reversed(together) if other_node(owners[m], pods[m], excluded) is not None), None)
    pod, owner = pods[movable or together[-1]], owners[movable or together[-1]]
    member = pod["metadata"]["name"]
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
    if blocker := _blocker(group, owner, pods):
        return Fix(title, risk=blocker)
    if len(excluded) > MAX_CORDONED:
        return Fix(title, risk=f"first require a spread over {word}s: without it the scheduler may put {member} back")
    again = f". Then audit again: {moves} members have to move, one at a time" if moves > 1 else ""
    by_hand = f" ({group.application.manual_step('restart')})" if group.application.restart_needs_a_person else ""
    caveat = f"{member} restarts{by_hand}; if it leads, another one must take over"
    others = [pods[m] for m in group.members if pods[m] is not pod]
    return Fix(title, _eviction(pod, others, sorted(excluded)), risk=caveat + again)


def _blocker(group: MemberGroup, owner: AuditedWorkload, pods: dict[str, Obj]) -> str:
    """Return why no member may be evicted now; "" if one may."""
    application = group.application
    if ill := [member for member in group.members if not is_ready(pods[member])]:
        return f"not now: {_names(ill, pods)} must be ready first"
    if application.holds_data and owner.rehearsed is not None and not owner.rehearsed.has_volumes:
        return "it has no volume, so it loses its data: first see that the others have all of them"
    if (
        application.is_known
        and not application.has_copies_to_promote
        and not application.are_enough_without(group.members[-1:])
    ):
        return f"that stops writes until it is back, as {who_must_serve(application)}: choose a time for it"
    strict = next((b for b in owner.budgets if not (b.get("status") or {}).get("disruptionsAllowed")), None)
    return f"not now: PodDisruptionBudget {strict['metadata']['name']} allows no eviction" if strict is not None else ""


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


@dataclass(frozen=True, slots=True)
class LivePlacement:
    """A Simulation: the loss of the worst node or zone, with the members where they are, and where they could be."""

    application: Application
    key: str
    now: Places
    better: Places

    def __call__(self, trial: Trial) -> Simulated:
        drill = node_crash() if self.key == HOSTNAME else built_in_drill("zone-loss")
        before, after = (outcome_at(trial, trial.objects, places, drill) for places in (self.now, self.better))
        if not is_less_harm(before, after):
            text = "its loss stops no writes while the leader is elsewhere, but then no member could take over"
            if before.longest_outage:
                return refuted("other places would not shorten the outage", drill.name)
            return Simulated(text, drill.name, at_most="note")
        text = f"its loss {harm(before, self.application)}"
        return Simulated(text, drill.name, *verdict_texts(before, after), before.why)
