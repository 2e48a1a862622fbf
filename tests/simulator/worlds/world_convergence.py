"""After all faults are repaired, the world must converge to a healthy state."""

import contextlib
from typing import Any

from world_invariants import _cpu, _tolerated, healthy, reachable
from world_runner import BUDGETS, DEPLOYMENTS, GOOD, NAMESPACE, SETS, Simulation

from quorate.kube.clock import MINUTE
from quorate.kube.pod import condition, is_finished, is_terminating
from quorate.kube.quantity import milli

Obj = dict[str, Any]
EXPECTED_CHANGES = ("events", "leases.coordination.k8s.io", "nodes")
"""Resources that change in a settled world: heartbeats and expiring events."""


def repair(simulation: Simulation) -> None:
    """Repair all faults as an operator would, and finally delete pods that block a rollback with a broken revision."""
    world, user = simulation.world, simulation.user
    for runner in world.manager.runners.values():
        runner.resume()
    for node in range(simulation.world.config.nodes):
        simulation.do("up", node)
        simulation.do("uncordon", node)
    for found in world.reader.list(SETS, NAMESPACE):
        simulation.do("repair", found["metadata"]["name"])
        strategy = found["spec"]["updateStrategy"]
        if strategy["type"] == "OnDelete":
            simulation.do("strategy", found["metadata"]["name"], "RollingUpdate")
    simulation.do("pause", False)
    simulation.run_for(2 * MINUTE)
    for pod in world.reader.list("pods", NAMESPACE):
        name = pod["metadata"]["name"]
        if not pod["metadata"].get("generateName") or not pod["metadata"].get("ownerReferences"):
            # Not created by a controller. Even if a StatefulSet has adopted it, it does not match the template.
            _try(user.delete, "pods", NAMESPACE, name, grace_seconds=0)
        else:
            _try(user.patch, "pods", NAMESPACE, name, {"metadata": {"annotations": GOOD}})
    for _ in range(3):
        simulation.run_for(3 * MINUTE)
        for found in world.reader.list(SETS, NAMESPACE):
            # As in Kubernetes, the set is not enqueued when a stale claim is deleted, so update the set.
            _try(
                user.patch,
                SETS,
                NAMESPACE,
                found["metadata"]["name"],
                {"metadata": {"annotations": {"touched": str(world.now)}}},
            )
            for pod in world.reader.indexed("pods", "owner", found["metadata"]["uid"]):
                newest = pod["metadata"]["labels"].get("controller-revision-hash") == found["status"].get(
                    "updateRevision"
                )
                blocks = not healthy(pod) and not is_terminating(pod) and not newest
                if blocks or not _has_claims(pod, found):
                    _try(user.delete, "pods", NAMESPACE, pod["metadata"]["name"])
    simulation.run_for(15 * MINUTE)


def _try(call: Any, *args: Any, **more: Any) -> None:
    from quorate.kube.errors import StatusError

    with contextlib.suppress(StatusError):
        call(*args, **more)


def _has_claims(pod: Obj, found: Obj) -> bool:
    """Whether a pod has all claims of the set. An adopted pod may lack them, and volumes cannot be added to a pod."""
    volumes = {v["name"] for v in pod["spec"].get("volumes") or ()}
    return volumes >= {t["metadata"]["name"] for t in found["spec"].get("volumeClaimTemplates") or ()}


def check_convergence(simulation: Simulation) -> None:
    """Assert that nothing changes, workloads are complete, no garbage is left, and pods wait only for a reason."""
    world = simulation.world
    before = _resource_versions(simulation)
    steps = world.store.revision
    simulation.run_for(5 * MINUTE)
    assert _resource_versions(simulation) == before, "the world does not converge"
    assert world.store.revision - steps < 400, "something writes without end"
    assert world.manager.is_idle, [n for n, r in world.manager.runners.items() if not r.is_idle]
    for resource in list(world.reader.resources()):
        for obj in world.reader.list(resource):
            _no_garbage(simulation, resource, obj)
    if world.get("namespaces", "", NAMESPACE) is None:
        return
    excused = {p["metadata"]["name"] for p in world.reader.list("pods", NAMESPACE) if _may_stay_unready(simulation, p)}
    for found in world.reader.list(SETS, NAMESPACE):
        _check_stateful_set(simulation, found, excused)
    for found in world.reader.list(DEPLOYMENTS, NAMESPACE):
        _check_deployment(simulation, found, excused)
    for budget in world.reader.list(BUDGETS, NAMESPACE):
        assert budget["status"]["observedGeneration"] == budget["metadata"]["generation"]
        assert not budget["status"].get("disruptedPods")
    _check_endpoints(simulation)


def _resource_versions(simulation: Simulation) -> dict[str, list[tuple[str, str, str]]]:
    reader = simulation.world.reader
    return {
        r: [
            (o["metadata"].get("namespace", ""), o["metadata"]["name"], o["metadata"]["resourceVersion"])
            for o in reader.list(r)
        ]
        for r in sorted(reader.resources())
        if r not in EXPECTED_CHANGES
    }


def _no_garbage(simulation: Simulation, resource: str, obj: Obj) -> None:
    name = f"{resource} {obj['metadata']['name']}"
    refs = obj["metadata"].get("ownerReferences") or ()
    if refs:
        assert any(simulation.world.reader.indexed("*", "uid", r["uid"]) for r in refs), f"{name} has no owner left"
    if obj["metadata"].get("deletionTimestamp"):
        in_use = resource == "persistentvolumeclaims" or (
            resource == "persistentvolumes" and obj["spec"].get("claimRef")
        )
        assert in_use or _waits_for_own_claim(simulation, obj), f"{name} does not finish its end"


def _waits_for_own_claim(simulation: Simulation, obj: Obj) -> bool:
    """Whether an object in foreground deletion waits for a claim, which is protected while its pod exists.

    Kubernetes has this deadlock, too: a pod that owns its claims (retention policy Delete) is deleted in the foreground.
    """
    if obj["kind"] == "Namespace":
        return any(
            _waits_for_own_claim(simulation, p) for p in simulation.world.reader.list("pods", obj["metadata"]["name"])
        )
    if "foregroundDeletion" not in (obj["metadata"].get("finalizers") or ()):
        return False
    for dependent in simulation.world.reader.indexed("*", "owners", obj["metadata"]["uid"]):
        if dependent["kind"] == "PersistentVolumeClaim" or _waits_for_own_claim(simulation, dependent):
            return True
    return False


def _may_stay_unready(simulation: Simulation, pod: Obj) -> bool:
    """Whether a pod has a reason to stay unready. Raises AssertionError if an unready pod has none."""
    if healthy(pod) or is_finished(pod):
        return False
    name = pod["metadata"]["name"]
    if is_terminating(pod):
        assert _waits_for_own_claim(simulation, pod), f"{name} never goes"
        return True
    claims = [
        simulation.world.get("persistentvolumeclaims", NAMESPACE, v["persistentVolumeClaim"]["claimName"])
        for v in pod["spec"].get("volumes") or ()
        if "persistentVolumeClaim" in v
    ]
    if any(c is not None and c["metadata"].get("deletionTimestamp") for c in claims):
        return True
    if any(c is not None and c["status"]["phase"] == "Lost" for c in claims):
        return True
    assert not pod["spec"].get("nodeName"), f"{name} is on a node and never gets ready: {pod['status']}"
    scheduled = condition(pod, "PodScheduled")
    assert scheduled is not None and scheduled.get("message"), f"{name} waits without a message that says why"
    fits = [n["metadata"]["name"] for n in simulation.world.reader.list("nodes") if _fits(simulation, pod, n, claims)]
    assert not fits, f"{name} waits ({scheduled['message']}) although it fits on {fits}"
    return True


def _fits(simulation: Simulation, pod: Obj, node: Obj, claims: list[Any]) -> bool:
    if node["spec"].get("unschedulable") or any(not _tolerated(pod, t) for t in node["spec"].get("taints") or ()):
        return False
    there = [p for p in simulation.world.reader.indexed("pods", "node", node["metadata"]["name"]) if not is_finished(p)]
    if sum(map(_cpu, there)) + _cpu(pod) > milli(node["status"]["allocatable"]["cpu"]):
        return False
    app = pod["metadata"]["labels"].get("app")
    if pod["spec"].get("affinity") and any(p["metadata"].get("labels", {}).get("app") == app for p in there):
        return False
    for claim in claims:
        volume = (
            simulation.world.get("persistentvolumes", "", claim["spec"].get("volumeName", ""))
            if claim is not None
            else None
        )
        if volume is not None and not reachable(volume, node):
            return False
    return True


def _check_stateful_set(simulation: Simulation, found: Obj, excused: set[str]) -> None:
    name, spec, status = found["metadata"]["name"], found["spec"], found["status"]
    assert status["observedGeneration"] == found["metadata"]["generation"], f"{name} is not observed"
    pods = simulation.world.reader.indexed("pods", "owner", found["metadata"]["uid"])
    if excused & {p["metadata"]["name"] for p in pods}:
        return
    start = (spec.get("ordinals") or {}).get("start", 0)
    wanted = [f"{name}-{n}" for n in range(start, start + spec["replicas"])]
    assert [p["metadata"]["name"] for p in pods] == wanted, f"{name} is not whole"
    assert all(map(healthy, pods))
    counts = [status.get(k, 0) for k in ("replicas", "readyReplicas", "availableReplicas")]
    assert counts == [spec["replicas"]] * 3, f"{name} counts {counts}"
    partition = (spec["updateStrategy"].get("rollingUpdate") or {}).get("partition", 0)
    for pod in pods[partition:]:
        assert pod["metadata"]["labels"]["controller-revision-hash"] == status["updateRevision"]
    for pod in pods:
        assert pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] == pod["metadata"]["name"]


def _check_deployment(simulation: Simulation, found: Obj, excused: set[str]) -> None:
    status = found["status"]
    assert status["observedGeneration"] == found["metadata"]["generation"]
    if any(n.startswith("app-") for n in excused):
        return
    counts = [status.get(k, 0) for k in ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas")]
    assert counts == [found["spec"]["replicas"]] * 4


def _check_endpoints(simulation: Simulation) -> None:
    """Assert that each Service has exactly its ready pods as endpoints."""
    for service in simulation.world.reader.list("services", NAMESPACE):
        name = service["metadata"]["name"]
        slices = [
            s
            for s in simulation.world.reader.list("endpointslices.discovery.k8s.io", NAMESPACE)
            if s["metadata"]["labels"].get("kubernetes.io/service-name") == name
        ]
        endpoints = sorted(
            e["targetRef"]["name"] for s in slices for e in s.get("endpoints") or () if e["conditions"]["ready"]
        )
        app = service["spec"]["selector"]["app"]
        pods = [
            p
            for p in simulation.world.reader.list("pods", NAMESPACE)
            if p["metadata"].get("labels", {}).get("app") == app
        ]
        assert endpoints == sorted(p["metadata"]["name"] for p in pods if healthy(p)), (
            f"{name} is served by {endpoints}"
        )
