"""Traces of many worlds, with their digests as an earlier build wrote them. Work on speed must not change them.

recorded_traces.py check [PATTERN ...]   compare all traces, or those whose names match, with recorded_traces.json
recorded_traces.py show NAME             print one trace, for `diff` with that of another checkout
recorded_traces.py record                write the digests again, after behaviour has changed on purpose
"""

# ruff: noqa: E402
import hashlib
import sys
from collections.abc import Callable
from fnmatch import fnmatch
from functools import partial
from pathlib import Path

import orjson

HERE = Path(__file__).parent
ROOT = HERE.parents[2]
sys.path[:0] = [str(HERE), str(ROOT)]
from scenarios import scenario
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import ScenarioCluster
from scenarios.plain_workloads import deployment, stateful_set
from trace_scenario import BUSY, trace
from world_convergence import repair
from world_runner import Simulation
from world_scenarios import Scenario

from quorate.drills.drill_file import default_drills
from quorate.drills.trial import Recording
from quorate.kube.clock import MINUTE, SECOND
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.report.formats import report_data
from quorate.simulator.apiserver.store import Change
from quorate.simulator.world import World, WorldConfig, create_world
from quorate.sources.manifests.reader import read_manifests
from quorate.system.memory import collect_seldom

DIGESTS = HERE / "recorded_traces.json"
MOVES = HERE / "recorded_moves.jsonl"
"""Scenarios that hypothesis once drew from `world_scenarios.scenarios`."""


class Tracer:
    """Writes a line for each commit of a world from now on."""

    def __init__(self, world: World) -> None:
        self.world, self.lines = world, list[bytes]()
        world.subscribe(self.on_commit)

    def on_commit(self, change: Change) -> None:
        self.lines.append(b"%d %s %s\n" % (self.world.now, change.type.encode(), orjson.dumps(change.new)))

    def text(self) -> bytes:
        return b"".join(self.lines)


def simulate(moves: Scenario, managed: bool = False) -> bytes:
    simulation = Simulation(moves, managed=managed, watched=False)
    simulation.run_moves(moves.moves)
    repair(simulation)
    return trace(simulation)


def crowd(resource: str, make: Callable[[str], dict]) -> bytes:
    """Many equal workloads, on more nodes than the scheduler looks at for one pod."""
    world = create_world(seed=1, config=WorldConfig(nodes=130, zones=3))
    tracer, client = Tracer(world), world.client()
    for i in range(8):
        client.create(resource, make(f"web-{i}"))
    world.run_for(3 * SECOND)
    client.patch(resource, "default", "web-0", {"spec": {"template": {"metadata": {"labels": {"new": "yes"}}}}})
    client.patch(resource, "default", "web-1", {"spec": {"replicas": 4}})
    client.delete(resource, "default", "web-2", propagation="Background")
    client.delete(resource, "default", "web-3", propagation="Foreground")
    client.delete("nodes", "", world.reader.list("pods")[-1]["spec"]["nodeName"])
    world.run_for(70 * SECOND)
    return tracer.text()


def faulty(case: scenario.Scenario) -> bytes:
    cluster = ScenarioCluster(1, leases=case.leases)
    tracer = Tracer(cluster.world)
    case.faulty_variant(cluster)
    cluster.world.run_for(SECOND if case.busy else MINUTE)
    return tracer.text()


def rehearsed(path: Path, traced: bool) -> bytes:
    """The report of the default drills: with their commits, or with fixes in a world that nobody observes."""
    manifests = read_manifests([str(path)])
    report = rehearse_manifests(
        manifests, default_drills(), seed=1, jobs=1, prove=not traced, recording=Recording(trace=traced)
    )
    lines = [orjson.dumps(report_data(report), option=orjson.OPT_INDENT_2), *map(orjson.dumps, report.trace)]
    return b"\n".join(lines).replace(str(ROOT).encode(), b"")


def traces() -> dict[str, Callable[[], bytes]]:
    """Return the functions that produce the traces, by name."""
    found: dict[str, Callable[[], bytes]] = {
        "busy/lagging": partial(simulate, BUSY, managed=True),
        "busy/prompt": partial(simulate, BUSY._replace(lag=0)),
        "crowd/statefulsets": partial(crowd, "statefulsets.apps", stateful_set),
        "crowd/deployments": partial(crowd, "deployments.apps", deployment),
    }
    for number, line in enumerate(MOVES.read_bytes().splitlines()):
        found[f"random/{number:02}"] = partial(simulate, Scenario(*orjson.loads(line)))
    for case in SCENARIOS:
        found[f"fault/{case.id}"] = partial(faulty, case)
    for path in sorted((ROOT / "examples").glob("*.yaml")):
        found[f"drills/{path.stem}"] = partial(rehearsed, path, traced=True)
    for path in sorted((ROOT / "examples" / "spoiled").glob("*.yaml")):
        found[f"fixes/{path.stem}"] = partial(rehearsed, path, traced=False)
    return found


def digest(text: bytes) -> str:
    return hashlib.sha256(text).hexdigest()[:16]


def main(verb: str, *words: str) -> None:
    collect_seldom()
    known = traces()
    if verb == "show":
        sys.stdout.buffer.write(known[words[0]]())
    elif verb == "record":
        digests = {name: digest(simulation()) for name, simulation in known.items()}
        DIGESTS.write_bytes(orjson.dumps(digests, option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE))
    else:
        recorded = orjson.loads(DIGESTS.read_bytes())
        names = [name for name in recorded if any(fnmatch(name, pattern) for pattern in words or "*")]
        changed = [name for name in names if digest(known[name]()) != recorded[name]]
        print(f"{len(names) - len(changed)} of {len(names)} traces are as recorded", *changed, sep="\n")
        sys.exit(1 if changed or not names else 0)


if __name__ == "__main__":
    main(*sys.argv[1:])
