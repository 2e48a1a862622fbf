"""Three days of a cluster: ten incidents between planned work and harmless accidents. It knows nothing of who watches."""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.store import Change
from quorate.simulator.faults.injector import FaultInjector
from quorate.simulator.world import World

NAMESPACE, SETS, NODES, LENGTH = "prod", "statefulsets.apps", 6, 72 * HOUR
MEMBERS = {"etcd": 3, "zk": 3, "queue": 5, "search": 3, "wiki": 1}
"""zk has the first three nodes to itself."""
COMMANDS = (
    (20 * HOUR, ("rollout", "statefulset/wiki", "--image", "app:2")),
    (33 * HOUR, ("resize", "statefulset/queue", "--storage", "2Gi")),
    (62 * HOUR, ("rollout", "statefulset/etcd", "--image", "app:2")),
)
"""Planned changes that `quorate` makes from outside: when, and its arguments."""


@dataclass(frozen=True)
class Incident:
    """`within`: after how long it must have been announced: the wait of its alert, and what Kubernetes takes to notice."""

    at: Duration
    workload: str
    what: str
    route: str
    within: Duration
    lasts: Duration


@dataclass
class ThreeDays:
    """Schedules everything on construction. `outage`: by set, the time without a majority by the sets' own status."""

    world: World
    incidents: list[Incident] = field(default_factory=list)
    planned: list[tuple[Duration, str]] = field(default_factory=list)
    outage: dict[str, Duration] = field(default_factory=lambda: dict.fromkeys((*MEMBERS, "new"), 0))

    def __post_init__(self) -> None:
        self._client, self._faults = self.world.client(manager="kubectl"), FaultInjector(self.world)
        self.start: Instant = self.world.now
        self._down: dict[str, Instant] = {}
        self._has_served: set[tuple[str, int]] = set()
        self._client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        for number in range(NODES):
            self._client.patch(
                "nodes", "", f"node-{number}", {"metadata": {"labels": {"pool": "zk" if number < 3 else "all"}}}
            )
        for name, replicas in MEMBERS.items():
            self._create(name, replicas, "3m" if name == "wiki" else "20s")
        self.world.store.watch(SETS, self._on_set)
        self._schedule_incidents()
        self._schedule_planned_work()

    def _schedule_incidents(self) -> None:
        def incident(
            hour: int,
            workload: str,
            what: str,
            route: str,
            within: int,
            lasts: Duration,
            *faults: tuple[str, dict[str, Any]],
        ) -> None:
            self.incidents.append(Incident(hour * HOUR, workload, what, route, within * MINUTE, lasts))
            for name, arguments in faults:
                self._at(hour * HOUR, partial(self._faults.inject, name, arguments, lasts))

        def of_pods(fault: str, pod: str, **more: Any) -> tuple[str, dict[str, Any]]:
            return fault, {"pod": pod, "namespace": NAMESPACE, **more}

        first, second, third = (("node-down", {"node": f"node-{number}"}) for number in range(3))
        incident(3, "etcd", "two members crash", "page", 3, 10 * MINUTE, of_pods("pod-crashing", "etcd-[01]"))
        incident(9, "zk", "a node loses power", "page", 8, 18 * MINUTE, first)
        incident(15, "queue", "one member crashes", "ticket", 22, 45 * MINUTE, of_pods("pod-crashing", "queue-3"))
        incident(24, "wiki", "its only member hangs", "page", 3, 8 * MINUTE, of_pods("probe-failing", "wiki-0"))
        incident(30, "search", "an update that never gets ready", "ticket", 22, 40 * MINUTE)
        self._at(30 * HOUR, partial(self._update, "search", "false"))
        self._at(30 * HOUR + 40 * MINUTE, partial(self._update, "search", None))
        self._at(30 * HOUR + 41 * MINUTE, partial(self._client.delete, "pods", NAMESPACE, "search-2"))
        incident(
            37,
            "queue",
            "a volume is deleted",
            "page",
            3,
            15 * MINUTE,
            ("volume-lost", {"claim": "data-queue-1", "namespace": NAMESPACE}),
        )
        incident(44, "zk", "two nodes lose power", "page", 4, 20 * MINUTE, second, third)
        incident(
            51, "search", "no quorum for two minutes", "page", 3, 2 * MINUTE, of_pods("probe-failing", "search-[12]")
        )
        incident(
            57,
            "queue",
            "the registry is down during an update",
            "ticket",
            22,
            50 * MINUTE,
            ("registry-down", {"registry": "*"}),
        )
        self._at(57 * HOUR + SECOND, partial(self._set_image, "queue", "app:3"))
        incident(
            66,
            "etcd",
            "all members run out of memory",
            "page",
            3,
            25 * MINUTE,
            of_pods("pod-crashing", "etcd-*", exit_code=137),
        )

    def _schedule_planned_work(self) -> None:
        work: list[tuple[float, str, Callable[[], object]]] = [
            (1, "an update of queue", partial(self._set_image, "queue", "app:2")),
            (6, "node-3 is drained", partial(self._drain, "node-3")),
            (7, "node-4 is drained", partial(self._drain, "node-4")),
            (8, "node-5 is drained", partial(self._drain, "node-5")),
            (12, "a pod of etcd is deleted", partial(self._client.delete, "pods", NAMESPACE, "etcd-0")),
            (13, "a new set starts slowly", partial(self._create, "new", 3, "4m")),
            (18, "it grows to 7", partial(self._scale, "new", 7)),
            (27, "it is scaled to 0", partial(self._scale, "new", 0)),
            (28, "it wakes up", partial(self._scale, "new", 3)),
            (41, "node-0 is drained; zk-0 waits for it", partial(self._drain, "node-0")),
            (48, "an update of zk", partial(self._set_image, "zk", "app:2")),
            (54, "the new set is deleted", partial(self._client.delete, SETS, NAMESPACE, "new")),
        ]
        for hour, what, action in work:
            self.planned.append((int(hour * HOUR), what))
            self._at(int(hour * HOUR), action)

    def _at(self, after: Duration, action: Callable[[], object]) -> None:
        self.world.loop.call_later(after, action)

    def _on_set(self, change: Change) -> None:
        """A size at which the set has never had a majority is a start or a growth, which is no outage."""
        name, wanted = change.new["metadata"]["name"], change.new["spec"]["replicas"]
        serves = (change.new.get("status") or {}).get("readyReplicas", 0) > wanted // 2
        if not wanted:
            self._has_served = {size for size in self._has_served if size[0] != name}
        if serves:
            self._has_served.add((name, wanted))
            self.outage[name] += self.world.now - self._down.pop(name, self.world.now)
        elif (name, wanted) in self._has_served:
            self._down.setdefault(name, self.world.now)

    # -- what people do

    def _create(self, name: str, replicas: int, start_takes: str) -> None:
        labels, meta = {"app": name}, {"name": name, "namespace": NAMESPACE}
        apart = [{"labelSelector": {"matchLabels": labels}, "topologyKey": "kubernetes.io/hostname"}]
        pod = {
            "containers": [{"name": "app", "image": "app:1", "readinessProbe": {"tcpSocket": {"port": 80}}}],
            "nodeSelector": {"pool": "zk" if name == "zk" else "all"},
            "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart * (name == "zk")}},
        }
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        spec = {
            "replicas": replicas,
            "serviceName": name,
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": labels, "annotations": {"sim.quorate.dev/ready-after": start_takes}},
                "spec": pod,
            },
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
        }
        service = {"clusterIP": "None", "selector": labels, "ports": [{"port": 80}]}
        budget = {"maxUnavailable": 1, "selector": {"matchLabels": labels}}
        self._client.create("services", {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": service})
        self._client.create(
            "poddisruptionbudgets.policy",
            {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": meta, "spec": budget},
        )
        self._client.create(SETS, {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": spec})

    def _scale(self, name: str, replicas: int) -> None:
        self._client.patch(SETS, NAMESPACE, name, {"spec": {"replicas": replicas}})

    def _update(self, name: str, ready: str | None) -> None:
        self._client.patch(
            SETS,
            NAMESPACE,
            name,
            {"spec": {"template": {"metadata": {"annotations": {"sim.quorate.dev/ready": ready}}}}},
        )

    def _set_image(self, name: str, image: str) -> None:
        self._client.patch(
            SETS,
            NAMESPACE,
            name,
            {"spec": {"template": {"spec": {"containers": [{"name": "app", "image": image}]}}}},
            "strategic",
        )

    def _drain(self, node: str) -> None:
        """As kubectl does it; a quarter of an hour later the node is back."""
        self._client.patch("nodes", "", node, {"spec": {"unschedulable": True}})
        self._evict(node)

    def _evict(self, node: str) -> None:
        pods = self.world.store.objects.indexed("pods", "node", node)
        for pod in pods:
            try:
                self._client.evict(NAMESPACE, pod["metadata"]["name"])
            except StatusError as error:
                if error.code != 429:
                    raise
        uncordon = partial(self._client.patch, "nodes", "", node, {"spec": {"unschedulable": False}})
        self._at(*((5 * SECOND, partial(self._evict, node)) if pods else (15 * MINUTE, uncordon)))
