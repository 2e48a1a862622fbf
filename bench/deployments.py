"""Creates and deletes 1,000 Deployments with 10 pods each on 1,000 nodes, and measures the cost of a pod as the world grows.

It runs on virtual time and one core. It prints pods per second of wall time and the memory of the process. The cost of a pod is CPU time,
so other processes on the machine do not affect it.
"""

import os
import time
from pathlib import Path

from scenarios.plain_workloads import PODS, deployment

from quorate.kube.clock import SECOND
from quorate.simulator.world import World, WorldConfig, create_world

DEPLOYMENTS, NODES = 1_000, 1_000
STEPS = (1_000, 5_000, 10_000, 20_000)
"""Numbers of pods in the world for which the cost of another pod is measured."""


def resident() -> float:
    """Resident memory of this process in MB."""
    pages = int(Path("/proc/self/statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


def ready(world: World) -> int:
    return sum(d["status"].get("readyReplicas", 0) for d in world.reader.list("deployments.apps"))


def roll_out(world: World, first: int, count: int) -> float:
    """Create `count` Deployments and return the seconds until their pods are ready."""
    client, expected = world.client(), ready(world) + count * PODS
    start = time.perf_counter()
    for i in range(first, first + count):
        client.create("deployments.apps", deployment(f"web-{i}"))
    while ready(world) < expected:
        world.run_for(SECOND)
    return time.perf_counter() - start


def main() -> None:
    world = create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3))
    elapsed = roll_out(world, 0, DEPLOYMENTS)
    pods = DEPLOYMENTS * PODS
    print(
        f"{pods:,} pods of {DEPLOYMENTS:,} Deployments Ready on {NODES:,} nodes in {elapsed:.1f} s: {pods / elapsed:.0f} pods/s, {resident():.0f} MB"
    )
    start = time.perf_counter()
    client = world.client()
    for pod in list(world.reader.list("deployments.apps")):
        client.delete("deployments.apps", "default", pod["metadata"]["name"], propagation="Background")
    while world.reader.list("pods"):
        world.run_for(SECOND)
    elapsed = time.perf_counter() - start
    print(f"{pods:,} pods deleted in {elapsed:.1f} s: {pods / elapsed:.0f} pods/s")
    world = create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3))
    done, costs = 0, []
    for step in STEPS:
        if step - 1_000 > done:
            roll_out(world, done // PODS, (step - 1_000 - done) // PODS)
            done = step - 1_000
        before = time.process_time()
        roll_out(world, done // PODS, 1_000 // PODS)
        costs.append((time.process_time() - before) / 1_000)
        done = step
    shown = ", ".join(f"{step:,}: {cost * 1e3:.2f} ms" for step, cost in zip(STEPS, costs, strict=True))
    print(f"cost of a pod in a world of N pods: {shown}; {max(costs) / costs[0]:.2f}x")


if __name__ == "__main__":
    main()
