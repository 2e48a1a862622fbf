"""Machine instructions for one pod of a StatefulSet and of a Deployment, counted by valgrind: the same on a busy machine.

Instructions leave out what waits for memory cost, so confirm a gain with `python -m bench.compare`. One of the two alone:
`python -m bench.instructions statefulsets`.
"""

import os
import re
import shutil
import subprocess
import sys

from scenarios.plain_workloads import PODS, deployment, stateful_set

from quorate.kube.clock import SECOND
from quorate.simulator.world import World, WorldConfig, create_world
from quorate.system.memory import collect_seldom

WORKLOADS, NODES = 10, 100
MAKERS = {"statefulsets": stateful_set, "deployments": deployment}


def roll_out(world: World, kind: str, names: range) -> None:
    resource, client = f"{kind}.apps", world.client()
    for i in names:
        client.create(resource, MAKERS[kind](f"web-{i}"))
    while sum(w["status"].get("readyReplicas", 0) for w in world.reader.list(resource)) < names.stop * PODS:
        world.run_for(SECOND)


def counted(kind: str) -> None:
    """Run under valgrind, which prints a count when a process ends: that of the child is the count before the work."""
    collect_seldom()
    world = create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3))
    roll_out(world, kind, range(1))  # what is compiled on first use
    if not os.fork():
        os._exit(0)
    os.wait()
    roll_out(world, kind, range(1, 1 + WORKLOADS))
    os._exit(0)


def main(*kinds: str) -> None:
    if not shutil.which("valgrind"):
        print("needs valgrind")
        return
    for kind in kinds or MAKERS:
        valgrind = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"]
        command = [*valgrind, sys.executable, "-c", f"from bench.instructions import counted; counted({kind!r})"]
        message = subprocess.run(
            command, env={**os.environ, "PYTHONHASHSEED": "0"}, capture_output=True, text=True
        ).stderr
        counts = [int(count.replace(",", "")) for count in re.findall(r"I\s+refs:\s+([\d,]+)", message)]
        if len(counts) != 2:
            sys.exit(message)
        print(
            f"a pod of {kind}: {(counts[1] - counts[0]) / WORKLOADS / PODS / 1e6:.2f} million instructions", flush=True
        )


if __name__ == "__main__":
    main(*sys.argv[1:])
