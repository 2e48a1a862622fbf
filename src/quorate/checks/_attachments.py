"""How many more volumes the nodes of a cluster can attach, and the loss of a node as a play."""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from quorate.audit.placement.spread_rules import REQUIRED
from quorate.audit.resources import CLAIMS, NODES, PODS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._storage_trial import (
    CONTAINERS,
    NAMESPACE,
    new_class,
    plain_claim,
    scheduler_message,
    with_classes,
    with_nodes,
)
from quorate.diagnose.placement import matches_affinity, matches_selector, required_affinity
from quorate.drills.ports import RehearsalError, World
from quorate.kube import Obj
from quorate.kube.attachments import driver_of, unique_volume_name
from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError
from quorate.kube.pod import claim_names, is_finished, is_ready
from quorate.kube.selectors import node_selector_matches
from quorate.kube.taints import untolerated
from quorate.model.finding import Simulated, refuted
from quorate.simulator.nodes.csi.driver import DRIVER
from quorate.simulator.scheduler.reasons import TOO_MANY_VOLUMES

CSI_NODES = "csinodes.storage.k8s.io"


class Attachments:
    """`limits` and `used` are numbers of volumes by (node, driver)."""

    def __init__(self, scope: Scope) -> None:
        self.scope = scope
        self.limits = {
            (n["metadata"]["name"], d["name"]): int(count)
            for n in scope.list(CSI_NODES)
            for d in (n.get("spec") or {}).get("drivers") or ()
            if (count := (d.get("allocatable") or {}).get("count")) is not None
        }
        self._limited = {driver for _, driver in self.limits}
        # The status of a node also has the volumes of namespaces that were not read.
        attached = {
            (n["metadata"]["name"], v["name"])
            for n in scope.list(NODES)
            for v in (n.get("status") or {}).get("volumesAttached") or ()
        }
        pods = (
            p for p in scope.evidence.list(PODS) if self.limits and p["spec"].get("nodeName") and not is_finished(p)
        )
        attached |= {
            (p["spec"]["nodeName"], unique_volume_name(v)) for p in pods for v in self._volumes(p) if driver_of(v)
        }
        self.used = Counter(
            (node, name.removeprefix("kubernetes.io/csi/").partition("^")[0]) for node, name in attached
        )

    @classmethod
    def of(cls, scope: Scope) -> "Attachments":
        """Return those of the cluster, which are counted once."""
        return scope.cached("attachments", lambda: cls(scope))

    def _volumes(self, pod: Obj) -> list[Obj]:
        claims = (self.scope.evidence.get(CLAIMS, pod["metadata"]["namespace"], name) for name in claim_names(pod))
        volumes = map(self.scope.volume_of, claims)
        return [v for v in volumes if v is not None]

    def volumes(self, pod: Obj, driver: str) -> list[Obj]:
        return [v for v in self._volumes(pod) if driver_of(v) == driver]

    def drivers(self, pod: Obj) -> list[str]:
        """Return the drivers of the pod's volumes that have a limit."""
        return sorted(self._limited.intersection(map(driver_of, self._volumes(pod))))

    def free(self, node: str, driver: str) -> int | None:
        """Return how many more volumes the node can attach; None if it has no limit."""
        limit = self.limits.get((node, driver))
        return None if limit is None else max(0, limit - self.used[node, driver])

    def nodes_for(self, pod: Obj) -> Iterator[Obj]:
        """Yield the other nodes that the pod and its volumes allow, and that accept new pods."""
        rules = [r for v in self._volumes(pod) if (r := (v["spec"].get("nodeAffinity") or {}).get("required"))]
        for node in self.scope.list(NODES):
            spec = node.get("spec") or {}
            if (
                node["metadata"]["name"] != pod["spec"].get("nodeName")
                and not spec.get("unschedulable")
                and is_ready(node)
                and all(node_selector_matches(r, node) for r in rules)
                and matches_selector(pod, node)
                and matches_affinity(pod, node)
                and not untolerated(spec.get("taints") or (), pod["spec"].get("tolerations"))
            ):
                yield node


@dataclass(frozen=True, slots=True)
class NodeLoss:
    """A Simulation: the pods of a lost node look for another one, the member last. Only their volumes take room.

    node    the lost node; "" if the member has none
    pods    (pod, its volumes of the driver)
    nodes   (a node that the member may use, how many more volumes it can attach)
    """

    member: str
    node: str
    driver: str
    pods: tuple[tuple[Obj, tuple[Obj, ...]], ...]
    nodes: tuple[tuple[Obj, int], ...]

    def __call__(self, trial: Trial) -> Simulated:
        # Nodes without room are all alike.
        nodes = [*(n for n in self.nodes if n[1]), *[n for n in self.nodes if not n[1]][:3]]
        world = with_classes(with_nodes(trial, (node for node, _ in nodes)), [new_class("disks", as_default=True)])
        for node, free in nodes:
            name = node["metadata"]["name"]
            with suppress(StatusError):  # its kubelet has registered none
                world.client().delete(CSI_NODES, "", name)
            world.client().create(CSI_NODES, _csi_node(name, free))
        for number, (pod, volumes) in enumerate(self.pods):
            _create(world, f"pod-{number}", pod, len(volumes))
        member = world.client().get(PODS, NAMESPACE, f"pod-{len(self.pods) - 1}")
        if member["spec"].get("nodeName"):
            return refuted(f"{self.member} finds another node", "node-crash", "pass", "pass")
        if TOO_MANY_VOLUMES not in scheduler_message(member):
            raise RehearsalError(f"{self.member} finds no node for another reason: {scheduler_message(member)}")
        text = f"{f'after the loss of {self.node}' if self.node else 'on these nodes'} it stays Pending"
        return Simulated(text, "node-crash", "fail", detail=scheduler_message(member))


def _csi_node(name: str, free: int) -> Obj:
    spec = {"drivers": [{"name": DRIVER, "nodeID": name, "allocatable": {"count": free}}]}
    return {"apiVersion": "storage.k8s.io/v1", "kind": "CSINode", "metadata": {"name": name}, "spec": spec}


def _create(world: World, name: str, like: Obj, volumes: int) -> None:
    """Create a pod with so many volumes that may run where `like` may, and let the scheduler try it."""
    client, claims = world.client(), [f"{name}-{i}" for i in range(volumes)]
    for claim in claims:
        client.create(CLAIMS, plain_claim(claim))
    spec = {
        "containers": CONTAINERS,
        "volumes": [{"name": c, "persistentVolumeClaim": {"claimName": c}} for c in claims],
        **{k: like["spec"][k] for k in ("nodeSelector", "tolerations") if like["spec"].get(k)},
    }
    if (required := required_affinity(like)) is not None:
        spec["affinity"] = {"nodeAffinity": {REQUIRED: required}}
    world.run_for(SECOND)
    client.create(
        PODS, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec}
    )
    world.run_for(SECOND)
