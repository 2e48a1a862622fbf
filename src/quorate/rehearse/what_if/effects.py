"""Simulates a scenario, and describes its effect on each workload."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Literal

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS
from quorate.kube.clock import SECOND, Duration
from quorate.kube.pod import is_terminating, node_of
from quorate.kube.taints import OUT_OF_SERVICE, tolerated
from quorate.model.command import NO_CLUSTER, KubeconfigOptions, kubectl
from quorate.model.evidence import Evidence
from quorate.model.manifests import name_of
from quorate.model.pod_owner import REPLICATED
from quorate.model.replication import replicas_needed
from quorate.model.wording import join_words, short_duration, verb
from quorate.rehearse.what_if.cluster import LiveCluster, Target, key_of, target_of
from quorate.rehearse.what_if.reduction import ASSUMED_START, Selection, Volumes, moves_roles
from quorate.rehearse.what_if.scenario import Effect, Scenario, WhatIfResult
from quorate.rehearse.what_if.simulation import SIMULATED, History, Record, Simulation, simulate
from quorate.software.entry import Loss

# What the catalogue knows about the loss of members, beyond their number.


def cautions(record: Record, loss: Loss) -> list[str]:
    """Return sentences about a workload that has enough members without the lost ones."""
    owner, application, lost = record.owner, record.part.application, record.lost
    found, software, names = application.recognised, application.software, join_words(lost)
    if not software.known:
        enough = "a majority" if application.needed > 1 else "one member"
        return [f"Unknown software: assuming that {enough} is enough."]
    if software.leadership == "separate" and found.holds_data and owner.kind != "Deployment":
        return [f"{software.name} does not replicate: the data of {names} is unavailable."]
    out = []
    if software.replication.factor_setting:
        factor = found.settings[software.replication.factor_setting]
        number = round(factor.number) or application.replicas
        if len(lost) > min(number, application.replicas) - replicas_needed(found, application.replicas):
            kept = f"replication factor {number} ({factor.where or 'the default'})"
            out.append(f"{software.name} data with {kept} may reject writes without {names}.")
    if loss in software.failover.takes:
        low, high = (
            short_duration(round(seconds * SECOND)) for seconds in found.seconds(software.failover.takes[loss])
        )
        time = high if low == high else f"up to {high}"
        if software.leadership == "elected":
            out.append(
                f"If {names if len(lost) == 1 else 'one of them'} is the leader, writes pause for {time} ({software.name})."
            )
        else:
            out.append(f"Some writes pause for {time} during failover ({software.name}).")
    return out


# The effect on one workload.

Span = tuple[Duration, Duration]


def effect_of(record: Record, simulation: Simulation, target: Target) -> Effect | None:
    """Return None if the event has stopped no member that served, and the workload does not block a drain."""
    owner = record.owner
    blocking = _blocking(record, simulation, target)
    if not blocking and not (record.lost and owner.is_stateful):
        return None
    part, history = record.part, simulation.history_with_others(record)
    leader = part.application.leader or ""
    primary = leader if leader in owner.ordinals else None

    def needed_beside(members: frozenset[str]) -> int:
        if not owner.is_stateful:
            return min(1, owner.desired)
        return part.needed(part.workload.size, members)

    def serves(members: frozenset[str]) -> bool:
        return sum(map(owner.is_member, members)) >= needed_beside(members) and (not primary or primary in members)

    needed = max(needed_beside(members) for _, members in history)
    before, lowest = len(record.history[0][1]), min(len(members) for _, members in record.history)
    was_down = not serves(history[0][1])
    outages = [] if was_down or not owner.is_stateful else list(_spans(history, lambda members: not serves(members)))
    fewer = list(_spans(record.history, lambda members: len(members) < before))
    back = None if fewer and fewer[-1][1] == SIMULATED else fewer[-1][1] if fewer else 0
    count = f"{lowest} of {owner.desired} ready"
    sentences = []
    if outages:
        length = short_duration(sum(end - start for start, end in outages))
        time = "and does not recover by itself" if outages[-1][1] == SIMULATED else f"for {length}"
        why = (
            f"{count}, needs {needed}"
            if lowest < needed
            else f"{primary} is the primary, and there is no automatic failover"
        )
        sentences.append(
            f"{'Down' if lowest < needed else 'Rejects writes'}{',' if time[0] == 'a' else ''} {time}: {why}."
        )
    elif was_down and record.lost:
        sentences.append(f"Already down with {before} of {owner.desired} ready; also loses {join_words(record.lost)}.")
    elif record.lost and owner.is_stateful:
        spare = ", and none to spare" if 0 < lowest == needed else ""
        sentences.append(
            f"Available with {count}{spare}" + (f"; recovers after {short_duration(back)}." if back else ".")
        )
        sentences += cautions(record, "hung" if target.is_failure else "stopped")
    if before < owner.desired and not was_down:
        sentences.append(f"Only {before} of {owner.desired} {verb(before, 'is')} ready now.")
    if blocking:
        sentences.insert(len(sentences) if outages else 0, blocking)
    if back is None and owner.is_stateful:
        sentences += _still_missing(record, simulation, target)
    verdict: Literal["down", "blocks", "degraded"] = "down" if outages else "blocks" if blocking else "degraded"
    return Effect(
        owner.id,
        verdict,
        " ".join(sentences),
        owner.desired,
        lowest,
        sum(end - start for start, end in outages),
        back if len(record.serving) >= owner.desired else None,
        _timeline(record, outages),
        before,
        needed,
        " ".join(_remedies(record, target)),
    )


def stuck_pods(record: Record, simulation: Simulation, target: Target) -> list[Obj]:
    """Return the lost members that stay on a dead node. They keep their names and disks, which a new pod would need."""
    if not target.is_failure or (record.owner.kind in REPLICATED and len(record.serving) >= len(record.history[0][1])):
        return []
    return [pod for name in record.lost if (pod := record.pods.get(name)) and node_of(pod) in simulation.dead]


def _blocking(record: Record, simulation: Simulation, target: Target) -> str:
    if target.scenario.event != "node-drain" or simulation.drained is not None:
        return ""
    for name, refusal in record.refusals.items():
        return f"Blocks the drain: {name} cannot be evicted. {refusal}."
    node = target.scenario.target
    if waiting := [name for name, pod in record.pods.items() if node_of(pod) == node and is_terminating(pod)]:
        why = f", as {node} is not ready" if node in simulation.dead else ""
        return f"Blocks the drain: {join_words(waiting)} stays Terminating{why}."
    return ""


def _spans(history: History, holds: Callable[[frozenset[str]], bool]) -> Iterator[Span]:
    """Yield the times in which something holds of the members that serve."""
    since = None
    for at, members in history:
        if since is None and holds(members):
            since = at
        elif since is not None and not holds(members):
            yield since, at
            since = None
    if since is not None:
        yield since, SIMULATED


def _still_missing(record: Record, simulation: Simulation, target: Target) -> Iterator[str]:
    owner = record.owner
    stuck = [name_of(pod) for pod in stuck_pods(record, simulation, target)]
    if stuck and owner.kind in REPLICATED and not record.unschedulable and len(record.pods) > len(record.history[0][1]):
        yield f"Its new pod waits for the volume of {join_words(stuck)} on the failed node: needs manual intervention."
    elif stuck and not record.unschedulable:
        where = "the failed node" if len(stuck) == 1 else target.scenario.target
        where = f"{'in' if target.scenario.event == 'zone-fail' and len(stuck) > 1 else 'on'} {where}"
        yield f"{join_words(stuck)} {verb(stuck, 'stays')} {where}: needs manual intervention."
    elif record.unschedulable:
        name, message = next(iter(record.unschedulable.items()))
        yield f"{'Its new pod' if owner.kind in REPLICATED else name} is unschedulable: {message}."
    elif failing := [name for name in record.lost if name in record.broken]:
        yield f"{join_words(failing)} is recreated with a revision that has no ready pod."
    elif owner.is_set and (gone := [name for name in record.lost if name not in record.pods]):
        first = next(name for name in owner.ordinals if name not in record.serving)
        yield f"{join_words(gone)} is not recreated while {first} is not ready (OrderedReady)."
    else:
        yield f"No pod has replaced {join_words(record.lost)} after {short_duration(SIMULATED)}."


def _remedies(record: Record, target: Target) -> Iterator[str]:
    """Yield the manual steps, except those for pods that stay on a failed node."""
    if record.refusals:
        if len(record.serving) < record.owner.desired:
            yield "Wait until all pods are ready before the drain."
        else:
            yield "Change its PDB to allow one disruption, or delete the pod at a safe time: deletion bypasses PDBs."
    if record.unschedulable and target.scenario.event == "node-drain":
        uncordon = kubectl("uncordon", target.scenario.target).for_cluster(target.kubeconfig)
        yield f"It needs capacity on a node that can mount its volumes, or: `{uncordon}`."
    elif record.unschedulable and not target.is_failure:
        yield "It needs capacity on a node that can mount its volumes."
    if record.lost and (step := record.part.application.recognised.manual_step("restart")):
        yield f"Unless its ConfigMaps say otherwise, a restart needs manual intervention: {step.do}."


def _timeline(record: Record, outages: list[Span]) -> tuple[tuple[Duration, str], ...]:
    entries = list(record.timeline)
    for start, end in outages:
        entries.append((start, "the outage begins"))
        if end < SIMULATED:
            entries.append((end, f"available again after {short_duration(end - start)}"))
    return tuple(sorted(entries, key=lambda entry: entry[0]))


# The remedy for members that stay on a failed node. The out-of-service taint is simulated before it is advised.

TAINT = {"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"}


def with_remedies(
    found: list[tuple[Record, Effect]],
    cluster: LiveCluster,
    selection: Selection,
    simulation: Simulation,
    target: Target,
    volumes: Volumes,
) -> Iterator[Effect]:
    """Yield the effects with their remedies. The simulation continues, so the records change."""
    stuck = {record.owner.id: stuck_pods(record, simulation, target) for record, _ in found}
    movable = {
        key_of(p) for pods in stuck.values() for p in pods if volumes.can_use(cluster.pods[key_of(p)], simulation.dead)
    }
    untried = {owner.id for owner in selection.stranded}
    simulation.release(
        [pod for id, pods in stuck.items() if id not in untried for pod in pods if key_of(pod) in movable]
    )
    for record, effect in found:
        pods = stuck[record.owner.id]
        if bound := [pod for pod in pods if key_of(pod) not in movable]:
            remedy = _for_bound_volumes(bound, target)
        else:
            remedy = _for_movable(record, pods, record.owner.id not in untried, target.kubeconfig) if pods else ""
        yield replace(effect, remedy=f"{remedy} {effect.remedy}".strip())


def _for_bound_volumes(pods: list[Obj], target: Target) -> str:
    return (
        f"Bring {target.scenario.target} back: no other node can mount the volume of {join_words(map(name_of, pods))}. "
        "If it is lost permanently, restore that data from a replica or a backup."
    )


def _for_movable(record: Record, pods: list[Obj], was_tried: bool, kubeconfig: KubeconfigOptions) -> str:
    nodes = sorted({node_of(pod) for pod in pods})
    sentences = [f"Bring {join_words(nodes)} back."]
    if was_tried and len(record.serving) < len(record.history[0][1]):
        why = next(
            (f"is unschedulable: {message}" for message in record.unschedulable.values()), "does not become ready"
        )
        return f"{sentences[0]} The out-of-service taint alone would not help, as a new pod {why}."
    taint = kubectl("taint", "nodes", *nodes, f"{TAINT['key']}={TAINT['value']}:{TAINT['effect']}")
    sentences.append(
        "Only after confirming that the machine is powered off (a partitioned node still writes to its volumes): "
        f"`{taint.for_cluster(kubeconfig)}`."
    )
    if tolerant := [name_of(pod) for pod in pods if tolerated(TAINT, pod["spec"].get("tolerations") or ())]:
        delete = kubectl("delete", "pod", *tolerant, n=record.owner.namespace).for_cluster(kubeconfig)
        sentences.append(f"Its pods tolerate that, so also: `{delete}`.")
    if was_tried:
        new = sorted(record.serving - (record.history[0][1] - set(record.lost)))
        moved = "a new pod" if record.owner.kind in REPLICATED else join_words(new)
        places = join_words(sorted({node_of(record.pods[name]) for name in new}))
        sentences.append(f"In the simulation {moved} then {'start' if ' and ' in moved else 'starts'} on {places}.")
    return " ".join([*sentences, "Remove the taint once the node is back."])


VERDICTS = {
    "down": ("goes down", "go down"),
    "blocks": ("blocks the drain", "block the drain"),
    "degraded": ("is degraded", "are degraded"),
}
"""The worst first, each with its singular and plural phrase."""
PHRASES = {"node-fail": "fails", "node-drain": "is drained", "zone-fail": "fails", "pod-delete": "is deleted"}


def what_if(
    scenario: Scenario, evidence: Evidence, namespace: str = "", kubeconfig: KubeconfigOptions = NO_CLUSTER
) -> WhatIfResult:
    """Simulate the scenario against these objects. Raises WhatIfError.

    With `namespace` the result covers its workloads, and others only if they block a drain.
    """
    cluster = LiveCluster(evidence)
    target, volumes = replace(target_of(scenario, cluster, namespace), kubeconfig=kubeconfig), Volumes(cluster)

    selection, simulation = simulate(cluster, target, volumes)
    found = [
        (record, effect)
        for record in simulation.records.values()
        if (effect := effect_of(record, simulation, target))
        and (namespace in ("", record.owner.namespace) or record.refusals or effect.verdict == "blocks")
    ]
    assumed = tuple(_assumptions(cluster, selection, target, volumes, [record for record, _ in found]))
    effects = sorted(with_remedies(found, cluster, selection, simulation, target, volumes), key=_worst_first)
    stateful = {id for id, owner in cluster.owners.items() if owner.is_stateful and namespace in ("", owner.namespace)}
    unaffected = len(stateful - {effect.workload for effect in effects})
    return WhatIfResult(
        target.scenario, _summary(cluster, target, simulation, effects), SIMULATED, tuple(effects), unaffected, assumed
    )


def _worst_first(effect: Effect) -> tuple[int, int, int, str]:
    return list(VERDICTS).index(effect.verdict), -effect.outage, effect.lowest - effect.needed, effect.workload


def _summary(cluster: LiveCluster, target: Target, simulation: Simulation, effects: list[Effect]) -> str:
    scenario = target.scenario
    if target.is_failure and target.nodes <= cluster.dead:
        return f"{scenario.target} is already down: nothing changes."
    counts, parts = Counter(effect.verdict for effect in effects), []
    for verdict, (one, many) in VERDICTS.items():
        names = [effect.ref.full_name for effect in effects if effect.verdict == verdict]
        if names:
            subject = join_words(names) if len(names) <= 2 else f"{len(names)} workloads"
            parts.append(f"{subject} {one if len(names) == 1 else many}")
    if not counts["down"]:
        parts.append("nothing goes down" if effects else "no stateful workload loses a ready pod")
    if simulation.drained is not None:
        parts.append(
            f"the drain completes after {short_duration(simulation.drained)}"
            if simulation.drained
            else "there is nothing to evict"
        )
    return f"If {scenario.target} {PHRASES[scenario.event]} now, {'; '.join(parts)}."


def _assumptions(
    cluster: LiveCluster, selection: Selection, target: Target, volumes: Volumes, records: list[Record]
) -> Iterator[str]:
    owners = [record.owner for record in records]
    yield "No node is added, repaired or removed (no autoscaler), and no rollout continues."
    if target.is_failure:
        yield "The control plane survives, and marks a failed node NotReady after about 50s."
    if target.scenario.event == "node-drain":
        yield "The drain is kubectl drain --ignore-daemonsets --delete-emptydir-data --force, and the node stays cordoned."
        if not (cluster.evidence.list(BUDGETS) or cluster.evidence.was_read(BUDGETS)):
            yield "PodDisruptionBudgets were not read: none blocks the simulated drain."
    hit = [cluster.pods[key] for key in sorted(target.pods) if cluster.owner_of[key].is_stateful]
    if broken := dict.fromkeys(
        name_of(p) for p in (*hit, *(p for o in owners for p in o.pods)) if cluster.is_broken(p)
    ):
        yield f"These pods stay not ready, even if recreated: {join_words(broken)}."
    if cluster.dead:
        yield f"These nodes stay NotReady: {join_words(sorted(cluster.dead))}."
    if owners:
        unknown = [owner.title for owner in owners if cluster.start_time(owner) is None]
        rest = (
            f"; {short_duration(ASSUMED_START)} for {join_words(unknown)}, whose startup time is unknown"
            if unknown
            else ""
        )
        yield f"New pods start as fast as the current ones did{rest}. Workloads do not depend on each other."
    if operated := [owner.title for owner in owners if owner.is_operator]:
        yield (
            f"Operators are not simulated. The operator of {join_words(operated)} is assumed to keep the current pods, "
            "and to recreate each one that is deleted."
        )
    if roles := [name_of(b) for b, pods in selection.budgets if moves_roles(cluster.owner_of[key_of(pods[0])], pods)]:
        yield f"The operator switches over in time, so these PDBs allow one eviction: {join_words(roles)}."
    if unread := [owner.title for owner in owners if not all(volumes.are_known(pod) for pod in owner.pods)]:
        yield f"The volumes of {join_words(unread)} were not read: each is assumed to be a zonal disk."
    for only in cluster.evidence.namespaces or ():
        yield f"Only namespace {only} was read: pods in other namespaces use no capacity and block no drain."
