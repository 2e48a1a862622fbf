"""Simulations of placement: the loss of a node or a zone, and the scheduler alone."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from quorate.checks.placement.nodes import SCHEDULING, lasting_taints
from quorate.checks.placement.rules import labels_of_pods
from quorate.checks.resources import NODES, PODS
from quorate.checks.scope import AuditedWorkload
from quorate.checks.trial import (
    Simulator,
    Trial,
    again_with_others_fixed,
    built_in_drill,
    compared,
    consequence,
    supported_severity,
)
from quorate.drills.cluster import CPU, MEMORY
from quorate.drills.deploy import deploy
from quorate.drills.drill import Drill, Step
from quorate.drills.runner import DrillRunner
from quorate.drills.trial import NO_RECORDING, run_drill
from quorate.drills.verdict import LONG_OUTAGE, MAX_UNPLANNED_OUTAGE, Outcome, severity
from quorate.kube import Obj, quantity
from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import condition, totals
from quorate.kube.times import time_text
from quorate.model.application import Application
from quorate.model.finding import Simulated, refuted
from quorate.model.fix import Edit, apply_actions, edit_pod_spec
from quorate.model.manifests import Manifest
from quorate.model.workload import is_rehearsed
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
    """Whether the loss of these members together stops what survives the loss of any one of them."""
    if len(members) < 2:
        return False
    if len(members) == application.replicas and (application.has_copies_to_promote or not application.is_known):
        return True
    tests = (application.are_enough_without, application.can_decide_without) if application.is_known else ()
    return any(not survives(members) and all(survives([m]) for m in members) for survives in tests)


def crowded_domain(application: Application, domains: Mapping[str, str]) -> str | None:
    """Return a domain with too many members. `domains`: member -> its domain."""
    return next((d for d, members in by_domain(domains).items() if d and are_too_many(application, members)), None)


def is_less_harm(before: Outcome, after: Outcome) -> bool:
    """Whether the second outcome is better. Where a restarted member needs a person, as in Vault, only the outage tells."""
    return severity(after) < severity(before) or (
        before.longest_outage > LONG_OUTAGE and after.longest_outage <= MAX_UNPLANNED_OUTAGE and not after.lost_writes
    )


def harm(outcome: Outcome, application: Application) -> str:
    """Return e.g. "stops writes for 15m35s"."""
    if outcome.recovery is None and outcome.longest_outage > LONG_OUTAGE and not outcome.lost_writes:
        return f"stops {'writes' if application.holds_data else 'the service'} until a person steps in"
    return consequence(outcome, application) + (" and leaves no copy to promote" if outcome.no_copy_left else "")


def node_crash(first: Step | None = None) -> Drill:
    """Return the drill node-crash with another first step. By default it hits the worst node, as zone-loss does with zones."""
    drill = built_in_drill("node-crash")
    return replace(drill, steps=(first or Step("crash", _crash_worst_node, {}), *drill.steps[1:]))


def _crash_worst_node(run: DrillRunner) -> None:
    """Turn off the leader's node, unless only the loss of another one leaves too few members."""
    nodes = {name: pod["spec"]["nodeName"] for name, pod in run.member_pods().items()}
    leader_first = {name: nodes[name] for name in run.select("all")}
    power_off(run, crowded_domain(run.application.spec, leader_first) or run.nodes_of("leader")[0])


def power_off(run: DrillRunner, node: str) -> None:
    run.annotate("nodes", node, DOWN, "true")
    run.crashed_nodes.append(node)


@dataclass(frozen=True, slots=True)
class DomainLoss:
    """A Simulation: a drill with the worst placement that the rules allow, without and with a stricter rule.

    situation   what happens: "with all on one node, its loss"
    rule        the changes that are played; the fix lacks them where the live cluster could not schedule them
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
        return refuted(self.harmless or f"{drill.name} went no worse than with the rule", drill.name)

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
    return {f: [{k: v for k, v in c.items() if k != "resources"} | added for c in own] for f, own in lists.items()}


def _too_large(workloads: list[Obj]) -> set[str]:
    """Return the resources of which the pods together ask more than a simulated node is sure to have."""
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
    """Play a drill against the trial's application, whose StatefulSets start at these places. Raises RehearsalError."""
    world, prepared = trial.simulator.prepared(
        [_gated(o) for o in objects if o["kind"] != "StorageClass"], observed=False
    )
    world.subscribe(_GateRemover(world, _assign_nodes(world, places)).on_change)
    manifests = tuple(Manifest(f"{o['kind']} {name_of(o)}", o) for o in prepared)
    deployed = deploy(world, manifests, is_placed=True)
    index = next(i for i, a in enumerate(deployed.workloads) if any(w.title == trial.workload for w in a.workloads))
    return run_drill((deployed.checkpoint, index, drill, NO_RECORDING)).outcome


def _gated(obj: Obj) -> Obj:
    """Return a StatefulSet whose pods fit on any node, and wait to be told theirs."""
    if obj["kind"] != "StatefulSet":
        return obj
    containers = _containers_with(obj, {})
    return edit_pod_spec(obj, {**dict.fromkeys(SCHEDULING), **containers, "schedulingGates": [{"name": GATE}]}).new


def _assign_nodes(world: World, places: Places) -> dict[str, str]:
    """Let simulated nodes stand for those of the places, and divide the others among their zones. Return pod -> simulated node."""
    distinct, client = list(dict.fromkeys(places.values())), world.client()
    zones = list(dict.fromkeys(zone for _, zone in distinct))
    names = [name_of(n) for n in world.reader.list(NODES)]
    for number, name in enumerate(names):
        zone = zones.index(distinct[number][1]) if number < len(distinct) else number % len(zones)
        client.patch(NODES, "", name, {"metadata": {"labels": {ZONE: f"zone-{zone}"}}})
    return {pod: names[distinct.index(place) % len(names)] for pod, place in places.items()}


class _GateRemover:
    """Ties the first pod of each member to its node. Later ones may go anywhere."""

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


# Playing rules of placement with the simulated scheduler alone: pods without containers of their own, volumes or requests.


def bare_node(name: str, labels: dict[str, str], taints: Sequence[Obj] = (), cordoned: bool = False) -> Obj:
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
    return bare_node(name_of(node), labels_of(node), lasting_taints(node))


def bare_pods(workload: AuditedWorkload, pod_spec: Obj) -> tuple[Obj, ...]:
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
