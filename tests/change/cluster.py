"""A world with a StatefulSet that is changed, and a writer that stops working in the middle."""

from typing import Any

from quorate.change.trial import COPIED, CopyWriter, begin_and_run
from quorate.engine.runner import Event
from quorate.engine.steps import Begin, Done, Machine
from quorate.engine.view import SetView, read_view
from quorate.kube.clock import MINUTE
from quorate.model.evidence import is_namespaced
from quorate.model.fix import Create, Delete, Evict, Patch
from quorate.simulator.world import World, create_world, world_from_bytes
from quorate.simulator.world_config import WorldConfig
from quorate.sources.cluster.writer import ClusterWriter

Obj = dict[str, Any]
NAMESPACE, NAME = "shop", "db"


class KilledError(Exception):
    """The process that makes the change has died."""


class Writer(CopyWriter):
    """Writes to a world. `after_write` is called after each write that is none of a dry run."""

    def send(self, do: Patch | Delete | Evict | Create, uid: str, version: str, dry_run: bool) -> Obj:
        answer = super().send(do, uid, version, dry_run)
        if not dry_run:
            self.after_write(do)
        return answer

    def after_write(self, do: Patch | Delete | Evict | Create) -> None: ...


class MortalWriter(Writer):
    """A writer whose process dies at its n-th write: before the server gets it, or after it."""

    def __init__(self, world: World, writes: int = 10**6, *, before: bool = False) -> None:
        super().__init__(world)
        self.left, self.before = writes, before

    def send(self, do: Patch | Delete | Evict | Create, uid: str, version: str, dry_run: bool) -> Obj:
        self.left -= not dry_run
        if self.left == 0 and self.before:
            raise KilledError
        return super().send(do, uid, version, dry_run)

    def after_write(self, do: Patch | Delete | Evict | Create) -> None:
        if self.left == 0:
            raise KilledError


def killed_after_each_write(raw: bytes, begin: Begin, machine: Machine) -> list[bytes]:
    """Return the worlds that a change leaves if its process dies: one for each write but the last."""
    left: list[bytes] = []

    class Recorder(Writer):
        def after_write(self, do: Patch | Delete | Evict | Create) -> None:
            left.append(self.world.to_bytes())

    world = world_from_bytes(raw)
    assert isinstance(start(world, begin, machine, Recorder(world)), Done)
    return left[:-1]


def send(world: World, begin: Begin) -> None:
    """Send the write with which a change begins, or is aborted."""
    write = begin(view(world))
    Writer(world).send(write.action, write.uid, write.version, False)


def statefulset(**spec: Any) -> Obj:
    container = {"name": "db", "image": "db:1", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": NAME, "namespace": NAMESPACE},
        "spec": {
            "replicas": 3,
            "serviceName": NAME,
            "selector": {"matchLabels": {"app": NAME}},
            "template": {"metadata": {"labels": {"app": NAME}}, "spec": {"containers": [container]}},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
            **spec,
        },
    }


def world_with_set(**spec: Any) -> World:
    """Return a world in which the set runs with all its members."""
    world = create_world(1, WorldConfig(managed_fields=True))
    client = world.client(manager="kubectl")
    client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    client.create("statefulsets.apps", statefulset(**spec))
    world.run_for(3 * MINUTE)
    return world


def view(world: World) -> SetView:
    return read_view(Writer(world), NAMESPACE, NAME)


def start(world: World, begin: Begin, machine: Machine, writer: ClusterWriter | None = None) -> Any:
    """Begin a change and run it to its end."""
    writer = writer or Writer(world)
    first = begin(view(world))
    writer.send(first.action, first.uid, first.version, False)
    return go_on(world, machine, writer)


def go_on(world: World, machine: Machine, writer: ClusterWriter | None = None) -> Any:
    events: list[Event] = []
    return begin_and_run(writer or Writer(world), view(world), None, machine, events.append)


def identities(world: World, resource: str) -> dict[str, str]:
    """Return the uids of a namespace's objects by name."""
    return {o["metadata"]["name"]: o["metadata"]["uid"] for o in world.reader.list(resource, NAMESPACE)}


def copied_lists(world: World) -> dict[str, list[Obj]]:
    """Return what a change reads of a live cluster for its copy."""
    resources = [need.resource for need in COPIED]
    return {r: list(world.reader.list(r, NAMESPACE if is_namespaced(r) else None)) for r in resources}
