"""A simulated cluster: store, API server, controllers, scheduler and simulated nodes on one simulation loop.

    world = create_world(seed=1)
    world.client().create("statefulsets.apps", {...})
    world.run_for(5 * MINUTE)

The same seed and the same calls give the same cluster, byte for byte. A cluster can be pickled, and thereby forked.
"""

import pickle
from collections.abc import Callable, Iterable
from functools import cached_property
from typing import TYPE_CHECKING, Any

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, Clock, Duration, Instant
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.store import Change, Store
from quorate.simulator.bootstrap import create_bootstrap_objects, create_snapshot_class, create_snapshot_crds
from quorate.simulator.checkpoint import Checkpoint
from quorate.simulator.faults.fault import ActiveFault
from quorate.simulator.faults.injector import FaultInjector
from quorate.simulator.loop import RandomStreams, SimulationLoop
from quorate.simulator.nodes.simulated import KUBELET
from quorate.simulator.nodes.simulated.lifecycle import PodLifecycle
from quorate.simulator.nodes.simulated.logs import lines as log_lines
from quorate.simulator.nodes.simulated.logs import page as pod_response
from quorate.simulator.runtime.controller import Controller
from quorate.simulator.runtime.executor import EventRecorder
from quorate.simulator.runtime.informer import SharedInformer
from quorate.simulator.runtime.runner import Manager
from quorate.simulator.world_config import WorldConfig

if TYPE_CHECKING:
    from quorate.simulator.apiserver.handler import RequestHandler


class World:
    """A simulated cluster with its clock and random streams. Create it with `create_world()`."""

    client_type: type[LocalClient] = LocalClient
    """What `client` returns."""

    def __init__(self, seed: int, config: WorldConfig, store: Store | None = None) -> None:
        self.seed, self.config = seed, config
        self.rng = RandomStreams(seed)
        self.loop = SimulationLoop(Clock(config.start))
        self.store = store or Store(config.watch_cache_size)
        self.server = ApiServer(
            self.store,
            self.loop,
            self.rng,
            managed_fields=config.managed_fields,
            authorization=config.authorization,
            disabled_plugins=frozenset(config.disabled_admission_plugins),
            kubernetes=config.kubernetes,
        )
        if config.ignores_placement:
            from quorate.simulator.inferred_objects import IGNORE_PLACEMENT

            self.server.add_mutating_plugin(IGNORE_PLACEMENT)
        lag = self.rng.stream("lag") if config.lag else None
        self.informer = SharedInformer(self.loop, self.store.objects, config.lag, lag)
        self.store.subscribe(self.informer.on_commit)
        from quorate.simulator.controllers.registry import all_controllers  # an audit from the cache needs none

        controllers = all_controllers(
            config.node_monitor_grace_period,
            config.leader_election,
            config.heartbeats,
            config.observed,
            config.runs_pods,
            config.lean,
            config.kubernetes,
        )
        recorder = EventRecorder(normal=config.observed)
        self.manager = Manager(self.loop, self.informer, controllers, self._writer_for, recorder)
        self.faults = FaultInjector(self)

    @cached_property
    def handler(self) -> "RequestHandler":
        """What answers HTTP requests. A rehearsal makes none, and need not load it."""
        from quorate.simulator.apiserver.handler import RequestHandler

        return RequestHandler(self.server, self.read_log, pod_response)

    def _writer_for(self, controller: Controller) -> LocalClient:
        user = controller.user or f"system:serviceaccount:kube-system:{controller.account or controller.name}"
        return LocalClient(self.server, user, controller.field_manager)

    @property
    def now(self) -> Instant:
        return self.loop.clock.instant

    @property
    def revision(self) -> int:
        """The revision of the last commit."""
        return self.store.revision

    @property
    def reader(self) -> Reader:
        """The committed objects. Never change them in place."""
        return self.store.objects

    def client(self, user: str = "system:admin", manager: str = "quorate") -> LocalClient:
        return self.client_type(self.server, user, manager)

    def read_log(self, pod: Obj, container: str, query: dict[str, str], now: Instant) -> Iterable[str]:
        """Return the lines of a container's log, as the API server asks a kubelet for them. Raises StatusError (400)."""
        lifecycle = self.manager.runners[KUBELET.name].memory_of(key_of(pod))
        return log_lines(pod, container, query, now, lifecycle if isinstance(lifecycle, PodLifecycle) else None)

    def inject(self, fault: str, *, duration: Duration | None = None, **arguments: Any) -> ActiveFault:
        """Inject a fault, e.g. inject("node-down", node="node-0"). `duration` None: until undone. Raises FaultError."""
        return self.faults.inject(fault, arguments, duration)

    def undo(self, injected: ActiveFault) -> None:
        """End a fault that was injected here, or in the simulated cluster of which this is a fork. Raises FaultNotFoundError."""
        self.faults.undo(injected.id)

    def serve_volume_snapshots(self) -> None:
        """Serve VolumeSnapshots, as a cluster with external-snapshotter does. A class follows a moment later."""
        client = self.client(manager="kube-apiserver")
        create_snapshot_crds(client)
        self.loop.call_later(MILLISECOND, create_snapshot_class, client)

    def run_for(self, duration: Duration) -> None:
        self.loop.run(self.now + duration)

    def run_until(self, holds: Callable[[], bool], within: Duration) -> bool:
        """Run until `holds()`, for at most `within`. Return whether it holds."""
        return self.loop.run_until(holds, self.now + within)

    def settle(self, within: Duration = MILLISECOND) -> None:
        """Run what is due now and within a moment, so that controllers react to the last writes."""
        self.run_for(within)

    def fork(self) -> "World":
        """Return an independent copy of the simulated cluster in its current state."""
        return Checkpoint(self).load()

    def to_bytes(self) -> bytes:
        """Return the state as bytes, for `world_from_bytes` in any process."""
        return pickle.dumps(self, protocol=pickle.HIGHEST_PROTOCOL)

    def resource_of(self, obj: Obj) -> str | None:
        """Return the resource of an object's kind; None if the API server does not serve it."""
        resource = self.server.rest_mapper.by_kind(obj["apiVersion"], obj["kind"])
        return resource.group_resource if resource is not None else None

    def is_namespaced(self, resource: str) -> bool:
        found = self.server.rest_mapper.by_resource(resource)
        return found is not None and found.namespaced

    def subscribe(self, on_change: Callable[[Change], None]) -> None:
        """Call `on_change(change)` after each commit. It must be a bound method, because simulated clusters are pickled."""
        self.store.subscribe(on_change)

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return self.store.get(resource, namespace, name)


def world_from_bytes(raw: bytes) -> World:
    world: World = pickle.loads(raw)
    return world


def create_world(
    seed: int = 0, config: WorldConfig | None = None, store: Store | None = None, *, bootstrapped: bool = False
) -> World:
    """Create a simulated cluster with running controllers and the bootstrap objects: nodes, storage classes, namespaces.

    `store` may hold objects already. With `bootstrapped`, no bootstrap objects are created.
    """
    world = World(seed, config or WorldConfig(), store)
    world.server.event_ttl.adopt()
    if not bootstrapped:
        create_bootstrap_objects(world.client(manager="kube-apiserver"), world.config, world.now)
    world.manager.start()
    world.settle()
    if world.config.volume_snapshots and not bootstrapped:
        world.serve_volume_snapshots()
        world.settle()
    return world


__all__ = ["World", "WorldConfig", "create_world", "world_from_bytes"]
