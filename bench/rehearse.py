"""Rehearsals: one node-drain of a three-member set, all drills of one manifest, and all drills with fixes evaluated."""

import subprocess
import sys
import time
from pathlib import Path
from statistics import median

from quorate.drills.cluster import ZONES
from quorate.drills.conditions import UNKNOWN_CONDITIONS
from quorate.drills.deploy import deploy
from quorate.drills.drill_file import drill_named
from quorate.drills.preparation import WorldFactory
from quorate.drills.requirements import cluster_requirements
from quorate.drills.trial import NO_RECORDING, run_drill
from quorate.model.manifests import Manifest
from quorate.sources.manifests.reader import read_manifests

ROOT = Path(__file__).parent.parent
GOOD, FAILING = "examples/etcd.yaml", "examples/spoiled/etcd-no-readiness-probe.yaml"
RUNS = 9


def one_drain() -> tuple[float, float]:
    """Return the median seconds of (the deployment, one node-drain in a copy of that world)."""
    manifests = tuple(Manifest(m.source, m.obj) for m in read_manifests([str(ROOT / GOOD)]))
    requirements = cluster_requirements(manifests)
    drill = drill_named("node-drain")
    assert drill is not None
    deployments, drains = [], []
    for _ in range(RUNS):
        start = time.perf_counter()
        world = WorldFactory(0, None, ZONES, requirements)(requirements.manifests)
        deployed = deploy(world, requirements.manifests)
        ready = time.perf_counter()
        run_drill((deployed.checkpoint, 0, drill, NO_RECORDING, UNKNOWN_CONDITIONS))
        deployments.append(ready - start)
        drains.append(time.perf_counter() - ready)
    return median(deployments), median(drains)


def command(manifest: str) -> str:
    """Return the median and the shortest time of `quorate rehearse`, from the start of the process to its end."""
    times = []
    for _ in range(RUNS // 2):
        start = time.perf_counter()
        subprocess.run(
            [sys.executable, "-m", "quorate.cli.main", "rehearse", manifest], cwd=ROOT, capture_output=True, check=False
        )
        times.append(time.perf_counter() - start)
    return f"{median(times):.2f} s (best {min(times):.2f})"


def main() -> None:
    deployment, drain = one_drain()
    print(f"three members with volumes to Ready: {deployment:.3f} s; one node-drain from there: {drain:.3f} s")
    print(f"quorate rehearse {GOOD}: all drills in {command(GOOD)}, process start included")
    print(f"quorate rehearse {FAILING}: all drills and the evaluation of fixes in {command(FAILING)}")


if __name__ == "__main__":
    main()
