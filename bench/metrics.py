"""/metrics of 10,000 pods: time of the first scrape and of the next ones, and size of the cache."""

import os
import time

from bench.startup import resident
from quorate.kube.clock import MINUTE, SECOND
from quorate.monitoring.metrics import Exposition
from quorate.simulator.world import WorldConfig, create_world

PODS, REPLICAS, NODES = 10_000, 100, 500


def main() -> None:
    world = create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3))
    for i in range(PODS // REPLICAS):
        labels = {"app": f"web-{i}"}
        container = {
            "name": "main",
            "image": "app:1",
            "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}, "limits": {"memory": "64Mi"}},
        }
        world.client().create(
            "deployments.apps",
            {
                "apiVersion": "apps/v1",
                "kind": "Deployment",
                "metadata": {"name": f"web-{i}", "namespace": "default"},
                "spec": {
                    "replicas": REPLICAS,
                    "selector": {"matchLabels": labels},
                    "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
                },
            },
        )
    world.run_for(2 * MINUTE)
    before = resident(os.getpid())
    exposition = Exposition()
    elapsed = []
    for _ in range(4):
        start = time.perf_counter()
        text = exposition.render(world.reader, world.now)
        elapsed.append(time.perf_counter() - start)
        world.run_for(15 * SECOND)
    size, lines = len(text) / 1e6, text.count(b"\n")
    del text
    print(
        f"{PODS:,} pods, {lines:,} lines, {size:.0f} MB: first scrape {elapsed[0]:.2f} s, then {min(elapsed[1:]) * 1000:.0f} to "
        f"{max(elapsed[1:]) * 1000:.0f} ms; {resident(os.getpid()) - before:.0f} MB kept for it"
    )


if __name__ == "__main__":
    main()
