"""Wall time until 5,000 nodes are created and Ready, on one core."""

import time

from quorate.kube.clock import SECOND
from quorate.kube.pod import condition
from quorate.simulator.world import WorldConfig, create_world

NODES = 5_000


def main() -> None:
    start = time.perf_counter()
    world = create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3))

    def ready() -> bool:
        found = (condition(node, "Ready") for node in world.reader.list("nodes"))
        leases = len(world.reader.list("leases.coordination.k8s.io", "kube-node-lease"))
        return leases >= NODES and all(c is not None and c["status"] == "True" for c in found)

    while not ready():
        world.run_for(SECOND)
    elapsed = time.perf_counter() - start
    print(f"{NODES:,} nodes Ready, with leases, in {elapsed:.1f} s: {NODES / elapsed:.0f} nodes/s")


if __name__ == "__main__":
    main()
