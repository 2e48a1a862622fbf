"""Take snapshots of worlds, and restore them."""

from dataclasses import replace

from quorate.simulator.apiserver.store import Store
from quorate.simulator.server.snapshot import WorldSnapshot
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig


def take_snapshot(world: World) -> WorldSnapshot:
    """Return a snapshot of the world. Objects are never changed in place, so it does not copy them."""
    store = world.store
    objects = tuple((r, store.json(r, obj)) for r in store.objects.resources() for obj in store.objects.list(r))
    return WorldSnapshot(store.revision, world.now, world.seed, objects)


def restore_world(snapshot: WorldSnapshot, config: WorldConfig) -> World:
    """Create a world from a snapshot: objects, nodes and time are the snapshot's, everything else is as in `config`.

    A snapshot always continues in the same way. Its seed changes, so that random uids do not repeat earlier ones.
    """
    store = Store(config.watch_cache_size)
    store.restore(snapshot.versions(), snapshot.revision, snapshot.revision)
    return create_world(snapshot.seed + (1 << 32), replace(config, start=snapshot.now), store, bootstrapped=True)
