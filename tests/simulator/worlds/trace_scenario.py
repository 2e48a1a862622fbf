"""Run a scenario in this process and write its trace, to compare processes.

trace_scenario.py whole      print the trace of BUSY
trace_scenario.py save FILE  run the first half of BUSY and pickle the world to FILE
trace_scenario.py load FILE  continue the world in FILE and print the whole trace
"""

import pickle
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))
from world_convergence import repair
from world_runner import Simulation
from world_scenarios import Scenario

LAYOUT = {
    "replicas": 4,
    "policy": "OrderedReady",
    "storage": "topology-aware",
    "apart": True,
    "min_ready": 5,
    "probe": True,
    "ready_after": 300,
    "stop_after": 2000,
    "retention": "Delete/Delete",
    "cpu": "100m",
}
OTHER = {**LAYOUT, "policy": "Parallel", "storage": "standard", "apart": False, "retention": "Retain/Retain"}
BUSY = Scenario(
    seed=7,
    lag=150,
    nodes=4,
    zones=3,
    moves=(
        (0, "create", "web", LAYOUT),
        (0, "create", "db", OTHER),
        (50, "deploy", 3),
        (20000, "budget", "web", "min 2", False),
        (20000, "image", "web", 2),
        (1500, "evict", "web", 1),
        (200, "drain", 1),
        (5000, "down", 2),
        (200, "break_template", "db", "Failed"),
        (7, "scale", "db", 2),
        (60000, "break_pod", "web", 0, "NeverReady"),
        (130000, "repair", "db"),
        (200, "delete_node", 3),
        (400000, "up", 2),
        (600, "stop", "statefulset-controller"),
        (600, "delete_pod", "web", 0, 0),
        (1500, "scale", "web", 1),
        (5000, "resume", "statefulset-controller"),
        (200, "redeploy", 2),
        (5000, "delete_claim", "db", 1),
        (20000, "delete_set", "db", "Foreground"),
        (1500, "undeploy", "Background"),
    ),
)
HALF = 9


def trace(simulation: Simulation) -> bytes:
    """Return one line for each commit, with its time."""
    lines = (
        b"%d %d %s %s %s\n" % (at, n, t.encode(), r.encode(), raw) for at, n, t, r, raw in simulation.invariants.trace
    )
    return b"".join(lines)


def begin(moves: int) -> Simulation:
    simulation = Simulation(BUSY, managed=True)
    simulation.run_moves(BUSY.moves[:moves])
    return simulation


def end(simulation: Simulation, moves: int) -> bytes:
    simulation.run_moves(BUSY.moves[moves:])
    repair(simulation)
    return trace(simulation)


def main(verb: str, file: str = "") -> None:
    if verb == "save":
        Path(file).write_bytes(pickle.dumps(begin(HALF)))
    else:
        simulation = pickle.loads(Path(file).read_bytes()) if verb == "load" else begin(HALF)
        sys.stdout.buffer.write(end(simulation, HALF))


if __name__ == "__main__":
    main(*sys.argv[1:])
