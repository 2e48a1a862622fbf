"""Checks of the number of members, and of where they run now."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from quorate.checks.check import check
from quorate.checks.placement.rules import (
    SCHEDULING,
    MemberGroup,
    are_volumes_known,
    domain_word,
    elsewhere,
    label_of,
    labels_of_pods,
    lasting_taints,
    member_groups,
    nodes_with_data,
    other_node,
    usable_nodes,
)
from quorate.checks.resources import NODES, PODS, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import (
    Simulator,
    Trial,
    again_with_others_fixed,
    built_in_drill,
    compared,
    consequence,
    supported_severity,
    voters_of,
)
from quorate.drills.cluster import CPU, MEMORY
from quorate.drills.conditions import UNKNOWN_CONDITIONS
from quorate.drills.deploy import deploy
from quorate.drills.drill import Drill, Step
from quorate.drills.runner import DrillRunner
from quorate.drills.trial import NO_RECORDING, run_drill
from quorate.drills.verdict import LONG_OUTAGE, MAX_UNPLANNED_OUTAGE, Outcome, severity
from quorate.kube import Obj, quantity
from quorate.kube.clock import EPOCH, MINUTE, SECOND
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import annotations_of, labels_of, name_of, spec_of, without
from quorate.kube.pod import condition, is_ready, is_terminating, totals
from quorate.kube.times import time_text
from quorate.model.application import Application, who_must_serve
from quorate.model.command import Command, Syntax, get, grep
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import (
    Action,
    Chain,
    Edit,
    Evict,
    Fix,
    Manual,
    ObjectRef,
    Wait,
    apply_actions,
    cordon,
    edit,
    edit_pod_spec,
)
from quorate.model.gate import gate
from quorate.model.manifests import Manifest
from quorate.model.replication import Member, majority
from quorate.model.wording import join_words
from quorate.model.workload import QUORUM, Workload, is_rehearsed, title_of
from quorate.simulator.nodes.simulated.annotations import DOWN
from quorate.simulator.nodes.simulated.node import healthy_conditions, machine_status
from quorate.simulator.world import World

# The loss of a node or a zone: whether an application survives it, and the drills that show it.

ROOM = {"cpu": CPU, "memory": MEMORY}


def by_domain(domains: Mapping[str, str]) -> dict[str, list[str]]:
    """Turn member -> domain into domain -> members."""
    out: dict[str, list[str]] = {}
    for member, domain in domains.items():
        out.setdefault(domain, []).append(member)
    return out


def are_too_many(application: Application, members: Collection[str]) -> bool:
    """Whether losing these members together causes an outage, although losing any one of them does not."""
    if len(members) < 2:
        return False
    if len(members) == application.replicas and (application.has_replicas_to_promote or not application.is_known):
        return True
    tests = (application.are_enough_without, application.can_decide_without) if application.is_known else ()
    return any(not survives(members) and all(survives([m]) for m in members) for survives in tests)


def crowded_domain(application: Application, domains: Mapping[str, str]) -> str | None:
    """Return a domain with too many members. `domains`: member -> its domain."""
    return next((d for d, members in by_domain(domains).items() if d and are_too_many(application, members)), None)


def is_less_harm(before: Outcome, after: Outcome) -> bool:
    """Whether the second outcome is better. If a restart needs manual intervention, as in Vault, only the outage counts."""
    return severity(after) < severity(before) or (
        before.longest_outage > LONG_OUTAGE and after.longest_outage <= MAX_UNPLANNED_OUTAGE and not after.lost_writes
    )


def harm(outcome: Outcome, application: Application) -> str:
    """Return e.g. "stops writes for 15m35s"."""
    if outcome.recovery is None and outcome.longest_outage > LONG_OUTAGE and not outcome.lost_writes:
        return f"stops {'writes' if application.holds_data else 'the service'} until manual intervention"
    return consequence(outcome, application) + (" and leaves no replica to promote" if outcome.no_replica_left else "")


def node_crash(first: Step | None = None) -> Drill:
    """Return the drill node-crash with another first step. By default it hits the worst node, as zone-loss does with zones."""
    drill = built_in_drill("node-crash")
    return replace(drill, steps=(first or Step("crash", _crash_worst_node, {}), *drill.steps[1:]))


def _crash_worst_node(run: DrillRunner) -> None:
    """Power off the leader's node, unless only the loss of another one leaves too few members."""
    nodes = {name: pod["spec"]["nodeName"] for name, pod in run.member_pods().items()}
    leader_first = {name: nodes[name] for name in run.select("all")}
    power_off(run, crowded_domain(run.application.spec, leader_first) or run.nodes_of("leader")[0])


def power_off(run: DrillRunner, node: str) -> None:
    run.annotate("nodes", node, DOWN, "true")
    run.crashed_nodes.append(node)


@dataclass(frozen=True, slots=True)
class DomainLoss:
    """A Simulation: a drill with the worst placement that the rules allow, without and with a stricter rule.

    situation   what happens: "with all pods on one node, losing that node"
    rule        the changes that are simulated; the fix lacks them where the live cluster could not schedule them
    harmless    the text of the proof if the rule changes nothing
    """

    drill: Drill | str
    situation: str
    rule: tuple[Edit, ...]
    harmless: str = ""
    setup: tuple[Edit, ...] = ()

    def __call__(self, trial: Trial) -> Simulated:
        drill = built_in_drill(self.drill) if isinstance(self.drill, str) else self.drill
        objects = apply_actions(trial.objects, self.setup)
        workloads = [o for o in objects if is_rehearsed(o)]
        too_large = _too_large(workloads)
        # Requests keep pods apart on the small simulated nodes, but real nodes may have room for all of them.
        smaller = [edit_pod_spec(w, _containers_with(w, None)) for w in workloads] if too_large else []
        proof = again_with_others_fixed(partial(self._compare, drill), trial, apply_actions(objects, smaller))
        if not proof.is_harmless:
            return (
                replace(proof, text=f"{proof.text} (if their requests fit there)") if too_large & ROOM.keys() else proof
            )
        return refuted(self.harmless or f"the rule does not improve the drill {drill.name}", drill.name)

    def _compare(self, drill: Drill, trial: Trial, objects: Sequence[Obj]) -> Simulated:
        before = trial.outcome(objects, drill)
        if not severity(before):
            return refuted("", before="pass")
        after = trial.outcome(apply_actions(objects, self.rule), drill)
        if not is_less_harm(before, after):
            return refuted("")
        application = trial.application(objects)
        return compared(
            f"{self.situation} {harm(before, application)}",
            before,
            after,
            fix_helps=bool(trial.changes),
            at_most=supported_severity(before, application),
        )


def _containers_with(workload: Obj, resources: Obj | None) -> Obj:
    """Return the merge patch of a pod's spec that gives all containers these resources; None: no such field."""
    spec, added = workload["spec"]["template"]["spec"], {} if resources is None else {"resources": resources}
    lists = {field: spec[field] for field in ("containers", "initContainers") if spec.get(field)}
    return {f: [without(c, "resources") | added for c in own] for f, own in lists.items()}


def _too_large(workloads: list[Obj]) -> set[str]:
    """Return the resources for which the pods together request more than a simulated node is sure to have."""
    specs = [(w, w["spec"]["template"]["spec"]) for w in workloads]
    amounts = [
        (w["spec"].get("replicas") or 1, {**totals(spec, "limits"), **totals(spec, "requests")}) for w, spec in specs
    ]
    names = {name for _, own in amounts for name in own}
    needs = {name: sum(n * quantity.milli(own.get(name, "0")) for n, own in amounts) for name in names}
    return {name for name, need in needs.items() if need > quantity.milli(ROOM.get(name, "0"))}


# A drill with the members on given nodes and in given zones, in place of the worst placement that their rules allow.

Places = Mapping[str, tuple[str, str]]
"""The name of a pod -> (node, zone). Only which pods share one matters, not its name."""
GATE = "audit.quorate.dev/placement"


def outcome_at(trial: Trial, objects: Sequence[Obj], places: Places, drill: Drill) -> Outcome:
    """Simulate a drill against the trial's application, whose StatefulSets start at these places. Raises RehearsalError."""
    world, prepared = trial.simulator.prepared(
        [_gated(o) for o in objects if o["kind"] != "StorageClass"], observed=False
    )
    world.subscribe(_GateRemover(world, _assign_nodes(world, places)).on_change)
    manifests = tuple(Manifest(f"{o['kind']} {name_of(o)}", o) for o in prepared)
    deployed = deploy(world, manifests, is_placed=True)
    index = next(i for i, a in enumerate(deployed.workloads) if any(w.title == trial.workload for w in a.workloads))
    return run_drill((deployed.checkpoint, index, drill, NO_RECORDING, UNKNOWN_CONDITIONS)).outcome


def _gated(obj: Obj) -> Obj:
    """Return a StatefulSet whose pods fit on any node, and wait for a scheduling gate."""
    if obj["kind"] != "StatefulSet":
        return obj
    containers = _containers_with(obj, {})
    return edit_pod_spec(obj, {**dict.fromkeys(SCHEDULING), **containers, "schedulingGates": [{"name": GATE}]}).new


def _assign_nodes(world: World, places: Places) -> dict[str, str]:
    """Map the given nodes to simulated ones, and divide the others among their zones. Return pod -> simulated node."""
    distinct, client = list(dict.fromkeys(places.values())), world.client()
    zones = list(dict.fromkeys(zone for _, zone in distinct))
    names = [name_of(n) for n in world.reader.list(NODES)]
    for number, name in enumerate(names):
        zone = zones.index(distinct[number][1]) if number < len(distinct) else number % len(zones)
        client.patch(NODES, "", name, {"metadata": {"labels": {ZONE: f"zone-{zone}"}}})
    return {pod: names[distinct.index(place) % len(names)] for pod, place in places.items()}


class _GateRemover:
    """Pins the first pod of each member to its node. Later ones may go anywhere."""

    def __init__(self, world: World, nodes: dict[str, str]) -> None:
        self.world, self.nodes = world, nodes

    def on_change(self, change: Any) -> None:
        if change.resource == PODS and change.old is None:
            self.world.loop.call_soon(self._release, change.new["metadata"])

    def _release(self, meta: Obj) -> None:
        node = self.nodes.pop(meta["name"], None)
        spec = {"schedulingGates": None, **({"nodeSelector": {HOSTNAME: node}} if node else {})}
        if self.world.reader.get(PODS, meta["namespace"], meta["name"]) is not None:
            self.world.client().patch(PODS, meta["namespace"], meta["name"], {"spec": spec})


# Simulate placement rules with the scheduler alone: the pods have no volumes or resource requests.


def empty_node(name: str, labels: dict[str, str], taints: Sequence[Obj] = (), cordoned: bool = False) -> Obj:
    """Return a healthy, empty node."""
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels, "creationTimestamp": time_text(EPOCH)},
        "spec": {"taints": list(taints), "unschedulable": cordoned},
        "status": {**machine_status(name, pods=1000), "conditions": healthy_conditions((), EPOCH)},
    }


def copy_of_node(node: Obj) -> Obj:
    """Return a live node as it is when it is healthy, empty and not cordoned."""
    return empty_node(name_of(node), labels_of(node), lasting_taints(node))


def minimal_pods(workload: AuditedWorkload, pod_spec: Obj) -> tuple[Obj, ...]:
    """Return the pods of a workload with nothing but their labels and what `pod_spec` says about their nodes."""
    spec = {k: pod_spec[k] for k in (*SCHEDULING, "tolerations") if pod_spec.get(k)}
    spec["containers"] = [{"name": "member", "image": "registry.k8s.io/pause:3.10"}]
    meta = {"namespace": workload.namespace, "labels": labels_of_pods(workload)}
    ordinals = workload.ordinals
    return tuple(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {**meta, "name": f"{workload.name}-{i}"}, "spec": spec}
        for i in ordinals
    )


def left_pending(simulator: Simulator, nodes: Sequence[Obj], pods: Sequence[Obj]) -> dict[str, str]:
    """Create the pods one after the other. Return those that get no node, each with the scheduler's message."""
    namespace = pods[0]["metadata"]["namespace"]
    world = simulator.copy_of({NODES: nodes}, namespace, EPOCH)
    world.run_for(SECOND)
    client = world.client()
    for pod in pods:
        client.create(PODS, pod)
        world.run_for(SECOND // 10)
    world.run_for(SECOND)
    pending = (p for p in world.reader.list(PODS, namespace) if not p["spec"].get("nodeName"))
    messages = {name_of(p): (condition(p, "PodScheduled") or {}).get("message") or "" for p in pending}
    return {name: message.partition(". ")[0] for name, message in messages.items()}


# members-even

MAX_VOTERS = 6
"""In larger groups usually only some of the members vote."""


@check(
    "members-even",
    "Even number of voting members",
    severity="note",
    reads="the software, its voting members and its arbiters",
    proof="simulates the drill node-crash on half of the voting members, and again with one member fewer and one more",
    fix="run an odd number of voting members",
    not_reported="software without majority quorum, such as a primary and a replica with an external witness; "
    "software where more members add capacity, unless it needs both of two; more than six voting members",
)
def members_even(scope: Scope) -> Iterator[Finding]:
    """A cluster with majority quorum has an even number of voting members. It tolerates no more failures than one with
    a member fewer.
    """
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
            f"needs a majority: {application.rules.votes} of {count}"
            if votes
            else "writes to a majority of replicas: 2 of 2"
        )
        survives = {2: "no failure", 4: "one failure"}.get(count, "two failures")
        yield workload.finding(
            "spec.replicas",
            f"{count} {'voting members' if votes else 'replicas'} tolerate {survives}, the same as {count - 1}",
            f"{application.software.name} {why}",
            simulation=_lose_half_of_the_voters,
            fix=_odd_number_fix(workload, application, count),
        )


def _votes_by_majority(application: Application, voters: list[Member]) -> bool:
    """Whether the number of these members is chosen for their votes. A Deployment beside the StatefulSets may be a mere gateway."""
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
    """Whether two members are too few for the replication factor set in the manifests."""
    replication, settings = application.software.replication, application.software.settings
    if (
        not replication.factor_setting
        or not settings[replication.factor_setting].read
        or replication.needed != "majority"
    ):
        return False
    if (
        settings[replication.factor_setting].in_clients
        and not application.recognised.settings[replication.factor_setting].where
    ):
        return False  # its clients set the factor, so the default is only assumed
    is_pair = len(application.members) == 2 and all(m.workload.kind == "StatefulSet" for m in application.members)
    return (
        is_pair and not replication.needed_setting and not application.are_enough_without([application.members[0].name])
    )


def _odd_number_fix(workload: AuditedWorkload, application: Application, count: int) -> Fix:
    """No object is changed: most software needs a membership change first, or it loses quorum."""
    replicas = workload.replicas
    title = f"run {replicas + 1} members" + (f", or {replicas - 1}" if count > 2 and replicas > 1 else "")
    joins = "" if application.grows else "; raising spec.replicas is not enough"
    return Fix(title, risk=f"follow the {application.software.name} documentation to add or remove a member{joins}")


def _lose_half_of_the_voters(trial: Trial) -> Simulated:
    """Each member has its own node, and the nodes of half of the voters lose power."""
    application = trial.application(trial.objects)
    count = len(voters_of(application))
    as_it_is = _outcome(trial, 0, count // 2)
    larger = _outcome(trial, 1, count // 2)
    if not is_less_harm(as_it_is, larger):
        return refuted("one more member does not help", "node-crash")
    is_no_better = Workload(_own_set(trial)).replicas > 1 and not is_less_harm(
        _outcome(trial, -1, count // 2), as_it_is
    )
    nodes = "one node" if count == 2 else f"{count // 2} nodes"
    text = f"losing {nodes} {harm(as_it_is, application)}"
    text += f"{f', as with {count - 1} members' if is_no_better else ''}; {count + 1} members survive it"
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
    """Power off the nodes of this many voters, the leader's first. If voters only monitor a primary, its node too."""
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
    "Too many pods run on one node or in one zone",
    severity="warning",
    reads="the nodes and zones of the pods, and the node affinity of their volumes",
    proof="simulates the drill node-crash or zone-loss with the current placement",
    fix="cordon the nodes of the other pods, and evict one pod within its PDB",
    not_reported="during a drain or while pods are being replaced; too few nodes or zones for a better placement",
    reference="concepts/scheduling-eviction/topology-spread-constraints/",
    needs=(SETS, PODS, NODES),
    live=True,
)
def members_together_now(scope: Scope) -> Iterator[Finding]:
    """So many pods run on one node or in one zone that losing it would cause an outage, although other nodes have
    capacity.

    The scheduler applies placement rules only when it schedules a pod. Pods that landed together while nodes were
    unavailable stay together.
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
    """Return a placement in which no domain has too many; None if the current one already is, or if there is none."""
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
            risk="the volumes were not read: first check that its volume can be attached there",
        )
    if movable is None:
        names = nodes_with_data(scope, pod)
        if names is None or not names <= excluded:
            return Fix(
                f"provide capacity for {member} {elsewhere(key)}, then evict it",
                (Manual(effects=(Evict(ObjectRef.of(pod)),)),),
                risk="now it would stay Pending or return to the same place",
            )
        return Fix(
            f"rebuild {member} {elsewhere(key)}, on a new volume",
            (Manual(ref=ObjectRef.of(pod), wipes=True, effects=(Evict(ObjectRef.of(pod)),)),),
            risk=f"an eviction does not help: its volume is bound to this {word}. Take a backup, then replace one member at a time as the software's documentation describes, while all others are healthy",
        )
    title = f"evict {member} to another {word}"
    if blocker := _blocker(group, pod, pods):
        return Fix(title, risk=blocker)
    if len(excluded) > MAX_CORDONED:
        return Fix(title, risk=f"first require spreading across {word}s, or the scheduler may put {member} back")
    again = f". Then audit again: {moves} pods must move, one at a time" if moves > 1 else ""
    manual_step = f" ({group.application.manual_step('restart')})" if group.application.restart_is_manual else ""
    caveat = f"{member} restarts{manual_step}; if it is the leader, that causes a failover"
    others = [pods[m] for m in group.members if pods[m] is not pod]
    return Fix(title, _eviction(pod, others, sorted(excluded)), risk=caveat + again)


def _blocker(group: MemberGroup, pod: Obj, pods: dict[str, Obj]) -> str:
    """Return why the pod may not be evicted now; "" if it may. Moving it is never worth an outage."""
    if ill := [member for member in group.members if not is_ready(pods[member])]:
        return f"not now: {_names(ill, pods)} must be ready first"
    if group.application.holds_data and not all(workload.has_volumes for workload in group.workloads):
        return "it has no volume and loses its data: first check that the other pods have all of it"
    decision = gate(group.first.scope.evidence, [Evict(ObjectRef.of(pod))])
    # A yes also notes that the members were not asked, which is no outage.
    reason = group.application.can_lose([name_of(pod)], budgets=False).reason if decision else decision.reason
    return reason and f"not now: {reason}"


def _eviction(pod: Obj, others: list[Obj], nodes: list[str]) -> tuple[Action | Chain, ...]:
    """Return the steps that evict one pod, if the others are still ready, and keep it off these nodes."""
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
        text = "losing it stops no writes while the leader is elsewhere, but failover is then impossible"
        if before.longest_outage:
            return refuted("another placement would not shorten the outage", drill.name)
        return Simulated(text, drill.name, at_most="note")
    text = f"losing that {domain_word(key)} {harm(before, application)}"
    return compared(text, before, after)
