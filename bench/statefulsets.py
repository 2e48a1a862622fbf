"""Creates 100 StatefulSets with 10 pods and claims each on 100 nodes, on virtual time and one core.

The time includes claims, volumes, scheduling, kubelets, events and statuses. It prints pods per second of wall time.
"""

import time

from scenarios.plain_workloads import PODS, stateful_set

from quorate.kube.clock import SECOND
from quorate.simulator.world import WorldConfig, create_world

SETS, NODES = 100, 100


def main() -> None:
    world = create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3))
    client = world.client()
    before, start, virtual = world.store.revision, time.perf_counter(), world.now
    for i in range(SETS):
        client.create("statefulsets.apps", stateful_set(f"web-{i}"))

    def ready() -> int:
        return sum(s["status"].get("readyReplicas", 0) for s in world.reader.list("statefulsets.apps"))

    while ready() < SETS * PODS:
        world.run_for(SECOND)
    elapsed = time.perf_counter() - start
    writes = world.store.revision - before
    print(
        f"{SETS * PODS} pods Ready in {elapsed:.2f} s: {SETS * PODS / elapsed:.0f} pods/s; {writes} writes, "
        f"{elapsed / writes * 1e6:.0f} us each; {(world.now - virtual) / SECOND:.0f} s of the world's time"
    )


if __name__ == "__main__":
    main()
