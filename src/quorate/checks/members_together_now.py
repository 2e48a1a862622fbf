"""So many members run on one node or in one zone that the application would not survive its loss, and there is room elsewhere.

The scheduler looks at the rules only when it places a pod. Members that came together while nodes were away stay together.
"""

import json
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.finding import AuditProof, Finding, Fix
from quorate.audit.placement.live_nodes import are_volumes_known, label_of, nodes_with_data, other_node, usable_nodes
from quorate.audit.placement.spread_rules import MemberGroup, domain_word, elsewhere, member_groups
from quorate.audit.resources import NODES, PODS, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial, built_in_drill
from quorate.checks._domain_loss import by_domain, crowded_domain, harm, is_less_harm, node_crash
from quorate.checks._given_placement import Places, outcome_at
from quorate.drills.severity import verdict_texts
from quorate.kube.node_labels import HOSTNAME, ZONE
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.application import Application, who_must_serve
from quorate.model.wording import join_words
from quorate.simulator.runtime.plan import Obj

ID = "members-together-now"
TITLE = "Too many members run on one node or in one zone"
SEVERITY = "warning"
SOURCES = ("r3",)
EVIDENCE = "the nodes of the pods, their zones, and where the volumes can be used"
PROOF = "the drill node-crash or zone-loss, from the live placement"
FIX = "evict one member, within its budget, while the nodes of the others are cordoned"
SILENT = "during a drain or while members are being replaced; too few nodes or zones for a better placement"
NEEDS = (SETS, PODS, NODES)
LIVE = True

MAX_CORDONED = 8
"""To cordon more nodes for one pod would disturb the other workloads of the cluster."""


def detect(scope: Scope) -> Iterator[Finding]:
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
        ID,
        group.first.ref,
        f"pods[{key}]",
        f"{how_many} run {where}",
        (f"{_names(together, pods)} run {where}", who_must_serve(group.application)),
        LivePlacement(group.application, key, places, better),
        _fix(group, key, pods, domains, together, sum(better[m] != places[m] for m in places)),
        group.first.ref,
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
            caveat="the volumes were not read: first see that its volume can be used there",
        )
    if movable is None:
        names = nodes_with_data(scope, pod)
        if names is None or not names <= excluded:
            return Fix(
                f"make room for {member} {elsewhere(key)}, then evict it",
                caveat="now it would stay Pending, or come back",
            )
        return Fix(
            f"rebuild {member} {elsewhere(key)}, on a new volume",
            caveat=f"an eviction does not help: its volume is bound to this {word}. Take a backup, and replace one member at a "
            "time as the manual of the software says, while all others are healthy",
        )
    title = f"evict {member} to another {word}"
    if blocker := _blocker(group, owner, pods):
        return Fix(title, caveat=blocker)
    if len(excluded) > MAX_CORDONED:
        return Fix(title, caveat=f"first require a spread over {word}s: without it the scheduler may put {member} back")
    again = f". Then audit again: {moves} members have to move, one at a time" if moves > 1 else ""
    by_hand = f" ({group.application.manual_step('restart')})" if group.application.restart_needs_a_person else ""
    caveat = f"{member} restarts{by_hand}; if it leads, another one must take over"
    others = [pods[m]["metadata"]["name"] for m in group.members if pods[m] is not pod]
    return Fix(title, commands=_eviction(pod, others, sorted(excluded)), caveat=caveat + again)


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


def _eviction(pod: Obj, others: list[str], nodes: list[str]) -> tuple[str, ...]:
    """Return commands that evict one pod, if the others are still ready, and keep it from these nodes.

    kubectl has no command for one eviction, and a drain with a selector would hit pods of all namespaces.
    """
    name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
    body = json.dumps(
        {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}, separators=(",", ":")
    )
    evict = f"echo '{body}' | kubectl create --raw /api/v1/namespaces/{namespace}/pods/{name}/eviction -f -"
    ready = f"kubectl wait --for=condition=Ready --timeout=0 pod {' '.join(others)} -n {namespace}"
    node = f"kubectl get pod {name} -n {namespace} --ignore-not-found -o jsonpath='{{.spec.nodeName}}'"
    return (
        f"kubectl cordon {' '.join(nodes)}",
        f"{ready} && {evict} && until {node} | grep -vxF {pod['spec']['nodeName']}; do sleep 5; done",
        f"kubectl uncordon {' '.join(nodes)}",
        f"kubectl wait --for=condition=Ready --timeout=30m pod {name} -n {namespace}",
    )


@dataclass(frozen=True, slots=True)
class LivePlacement:
    """A Play: the loss of the worst node or zone, with the members where they are, and where they could be."""

    application: Application
    key: str
    now: Places
    better: Places

    def __call__(self, trial: Trial) -> AuditProof:
        drill = node_crash() if self.key == HOSTNAME else built_in_drill("zone-loss")
        before, after = (outcome_at(trial, trial.objects, places, drill) for places in (self.now, self.better))
        if not is_less_harm(before, after):
            text = "its loss stops no writes while the leader is elsewhere, but then no member could take over"
            if before.longest_outage:
                return AuditProof("refuted", "other places would not shorten the outage", drill.name)
            return AuditProof("played", text, drill.name, at_most="note")
        text = f"its loss {harm(before, self.application)}"
        return AuditProof("played", text, drill.name, *verdict_texts(before, after), before.why)
