"""Steps on nodes: drains, replacements and power failures."""

from quorate.drills.drill_runner import DrillRunner
from quorate.drills.not_ready_reason import shorten
from quorate.drills.steps.arguments import Members, Time
from quorate.drills.steps.errors import StepError
from quorate.drills.steps.members import begin_empty
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, budgets_selecting, has_failed_sync
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.errors import StatusError
from quorate.kube.names import HOSTNAME
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_terminating
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.kube.times import parse_duration
from quorate.model.wording import join_words, short_duration
from quorate.simulator.nodes.simulated.annotations import DOWN
from quorate.simulator.nodes.simulated.node import healthy_conditions, internal_ip

EVICTION_RETRY: Duration = 5 * SECOND
"""kubectl drain retries a refused eviction after five seconds."""
NEW_NODE_AFTER: Duration = MINUTE
"""How long a cloud takes to start a node in place of a reclaimed one."""

LOST_WITH_NODE = (
    "the volumes go with the nodes: somebody must delete the claim and the pod of each member, which then begins empty"
)


def drain(run: DrillRunner, nodes: Members, within: Time = "10m", maintenance: Time = "") -> None:
    """Drain the nodes of these members together, as kubectl drain does: budgets are respected, refused evictions retried.

    maintenance   each node is uncordoned this long after its last pod has left; "": the drill does it with `uncordon`
    """
    names = run.nodes_of(nodes)
    cordon(run, names)
    if maintenance:
        for name in names:
            _uncordon_after(run, name, parse_duration(maintenance))
    reason = evict_all(run, names, run.world.now + parse_duration(within))
    if reason is not None:
        raise StepError(f"the drain still waits for {reason}")


def uncordon(run: DrillRunner) -> None:
    """Let the scheduler use the drained nodes again."""
    for name in list(run.drained_nodes):
        _uncordon(run, name)


def _uncordon(run: DrillRunner, name: str) -> None:
    if name in run.drained_nodes:
        run.drained_nodes.remove(name)
        if run.world.reader.get("nodes", "", name) is not None:
            run.client.patch("nodes", "", name, {"spec": {"unschedulable": None}})


def _uncordon_after(run: DrillRunner, name: str, maintenance: Duration) -> None:
    """Uncordon the node this long after its last pod has left."""
    if _evictable(run, name):
        run.world.loop.call_later(EVICTION_RETRY, _uncordon_after, run, name, maintenance)
    else:
        run.world.loop.call_later(maintenance, _uncordon, run, name)


def replace_nodes(run: DrillRunner, of: Members = "all", within: Time = "10m") -> None:
    """Replace the nodes of these members one by one: drain, delete, wait for a new one in the same zone and for all members."""
    for name in run.nodes_of(of):
        drain_node(run, name, within)
        add_node(run, delete_node(run, name))
        replace_lost_volumes(run)
        run.wait_until_healthy(within)


def reclaim(run: DrillRunner, nodes: Members = "leader", notice: Time = "2m") -> None:
    """Take spot nodes away: they are drained for the time of the notice, then lose power; new ones come a minute later."""
    names = run.nodes_of(nodes)
    cordon(run, names)
    end = run.world.now + parse_duration(notice)
    evict_all(run, names, end)
    run.world.run_for(max(0, end - run.world.now))
    old = []
    for name in names:
        run.annotate("nodes", name, DOWN, "true")
        old.append(delete_node(run, name))
    run.world.run_for(NEW_NODE_AFTER)
    for node in old:
        add_node(run, node)
    replace_lost_volumes(run)


def replace_lost_volumes(run: DrillRunner) -> None:
    """Let members whose volumes were on deleted nodes begin with empty ones, as an operator does."""
    hosts = {"", *(n["metadata"]["labels"].get(HOSTNAME) for n in run.world.reader.list("nodes"))}
    run.world.run_for(EVICTION_RETRY)  # until the scheduler has tried to place them
    lost = [name for name, pod in run.member_pods().items() if run.application.awaits_node(pod) not in hosts]
    if lost:
        begin_empty(run, lost)
        if LOST_WITH_NODE not in run.log.manual_steps:
            run.log.manual_steps.append(LOST_WITH_NODE)


def crash(run: DrillRunner, nodes: Members = "leader", zone_of: Members = None) -> None:
    """Turn off the power of the nodes of these members, or of all nodes in their zones."""
    for name in run.nodes_of(nodes) if zone_of is None else run.nodes_in_zones_of(zone_of):
        run.annotate("nodes", name, DOWN, "true")
        run.crashed_nodes.append(name)


def out_of_service(run: DrillRunner) -> None:
    """Add the out-of-service taint, as an operator does once a node is known to be off: its pods and volumes are released."""
    for name in run.crashed_nodes:
        node = run.world.reader.get("nodes", "", name)
        if node is None:
            continue
        taint = {"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"}
        taints = [*(node["spec"].get("taints") or ()), taint]
        run.client.patch("nodes", "", name, {"spec": {"taints": taints}})


def power_on(run: DrillRunner) -> None:
    """Turn on the power of all nodes again, and remove the out-of-service taint."""
    for name in run.crashed_nodes:
        node = run.world.reader.get("nodes", "", name)
        if node is None:
            continue
        taints = [t for t in node["spec"].get("taints") or () if t["key"] != OUT_OF_SERVICE]
        body = {"metadata": {"annotations": {DOWN: None}}, "spec": {"taints": taints or None}}
        run.client.patch("nodes", "", name, body)
    run.crashed_nodes.clear()


def cordon(run: DrillRunner, names: list[str]) -> None:
    for name in names:
        run.client.patch("nodes", "", name, {"spec": {"unschedulable": True}})
        run.drained_nodes.append(name)


def drain_node(run: DrillRunner, name: str, within: str) -> None:
    cordon(run, [name])
    reason = evict_all(run, [name], run.world.now + parse_duration(within))
    if reason is not None:
        raise StepError(f"the drain of {name} still waits for {reason}")


def evict_all(run: DrillRunner, nodes: list[str], deadline: Instant) -> str | None:
    """Evict the pods of the nodes until none is left. Return the remaining ones with the reason if some are at the deadline."""
    started = run.world.now
    refusals: dict[str, str] = {}
    # Pods that come back to a node after it was empty stay there.
    while nodes := [name for name in nodes if _evictable(run, name)]:
        remaining = [p for name in nodes for p in _evictable(run, name)]
        for pod in remaining:
            if not is_terminating(pod):
                _evict(run, pod, refusals)
        if run.world.now >= deadline:
            pods = join_words(sorted(p["metadata"]["name"] for p in remaining))
            reason = next((refusals[k] for p in remaining if (k := p["metadata"]["name"]) in refusals), "")
            waited = short_duration(run.world.now - started)
            if budget := _prohibitive_budget(run, remaining):
                number = f"all {budget.pods} pods" if budget.pods > 1 else "its only pod"
                return f"{pods} after {waited}, and would forever: PodDisruptionBudget {budget.name} requires {number}"
            return f"{pods} after {waited}{': ' + reason if reason else ''}"
        run.world.run_for(EVICTION_RETRY)
    return None


def _prohibitive_budget(run: DrillRunner, pods: list[Obj]) -> Budget | None:
    """The budget that lets none of these pods be evicted, even if all are healthy."""
    for meta in (pod["metadata"] for pod in pods):
        for obj in budgets_selecting(run.world.reader.list(BUDGETS, meta["namespace"]), meta.get("labels")):
            budget = Budget(obj, run.workload.replicas)
            if budget.never_allows and not has_failed_sync(obj):
                return budget
    return None


def _evictable(run: DrillRunner, node: str) -> list[Obj]:
    """The pods that a drain evicts: all except those of DaemonSets."""
    pods = run.world.reader.indexed("pods", "node", node)
    return [p for p in pods if (controller_of(p) or {}).get("kind") != "DaemonSet"]


def _evict(run: DrillRunner, pod: Obj, refusals: dict[str, str]) -> None:
    """Evict a pod. `refusals`: pod name -> message of its last refused eviction."""
    meta = pod["metadata"]
    try:
        run.client.evict(meta["namespace"], meta["name"])
        refusals.pop(meta["name"], None)
    except StatusError as error:
        if error.reason in ("NotFound", "Conflict"):
            return
        message = f"{meta['name']} cannot be evicted: {refusal_text(error)}"
        refusals[meta["name"]] = message
        if message not in run.log.refused_evictions:
            run.log.refused_evictions.append(message)


def refusal_text(error: StatusError) -> str:
    """Return why an eviction was refused."""
    causes = (error.details or {}).get("causes") or ()
    return shorten("; ".join(c["message"] for c in causes if c.get("message")) or error.message)


def delete_node(run: DrillRunner, name: str) -> Obj:
    """Delete the Node object and return it."""
    node = run.world.reader.get("nodes", "", name)
    assert node is not None
    run.client.delete("nodes", "", name)
    return node


def add_node(run: DrillRunner, old: Obj) -> None:
    """Register a new node of the same size, with the same labels."""
    numbers = [int(n["metadata"]["name"].rpartition("-")[2]) for n in run.world.reader.list("nodes")]
    run.last_node = max([run.last_node, int(old["metadata"]["name"].rpartition("-")[2]), *numbers]) + 1
    name = f"node-{run.last_node}"
    labels = {**old["metadata"]["labels"], HOSTNAME: name}
    addresses = [{"type": "InternalIP", "address": internal_ip(name)}, {"type": "Hostname", "address": name}]
    status = {**old["status"], "addresses": addresses, "conditions": healthy_conditions((), run.world.now)}
    for field in ("volumesAttached", "volumesInUse"):
        status.pop(field, None)
    node = {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels},
        "spec": {},
        "status": status,
    }
    run.client.create("nodes", node)
