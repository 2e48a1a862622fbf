"""Chooses the modules that a wheel compiles and writes compiled_modules.txt: python -m tools.hot_modules

It profiles two rollouts and a rehearsal, which count equally, and takes the modules with the most time per line.
Run it on an idle machine and with a pure build: a profile does not show compiled functions.
"""

import cProfile
from collections import Counter
from collections.abc import Callable
from functools import partial
from pathlib import Path

from bench.instructions import MAKERS, NODES, WORKLOADS, roll_out
from tools.extension_modules import LISTED, SOURCE, is_suited

from quorate.assemble.rehearsing import rehearse_manifests
from quorate.assemble.world import WorldConfig, create_world
from quorate.edge.manifests import read_manifests
from quorate.edge.memory import collect_seldom
from quorate.rehearsal.drill import default_drills

PACKAGE = SOURCE / "quorate"
LINES = 8_000
"""What two cores compile in about a minute."""
LINES_OF_A_MODULE = 40
"""An empty module takes as long to compile as so many lines."""


def rollout(kind: str) -> None:
    roll_out(create_world(seed=1, config=WorldConfig(nodes=NODES, zones=3)), kind, range(WORKLOADS))


def shares(work: Callable[[], object]) -> Counter[Path]:
    """Return the share of each file in the time of `work`, without what it calls elsewhere."""
    work()  # imports, and what is made on first use
    with cProfile.Profile() as profile:
        work()
    entries = profile.getstats()
    total = sum(entry.inlinetime for entry in entries)
    found: Counter[Path] = Counter()
    for entry in entries:
        if not isinstance(entry.code, str):
            found[Path(entry.code.co_filename)] += entry.inlinetime / total
    return found


def main() -> None:
    collect_seldom()
    manifests = read_manifests([str(SOURCE.parent / "examples" / "etcd.yaml")])
    works = [partial(rollout, kind) for kind in MAKERS]
    works.append(partial(rehearse_manifests, manifests, default_drills(), seed=0, jobs=1))
    time = sum(map(shares, works), Counter())
    cost = {
        file: file.read_text().count("\n") + LINES_OF_A_MODULE
        for file in time
        if file.is_relative_to(PACKAGE) and is_suited(file)
    }
    chosen, lines = [], 0
    for file in sorted(cost, key=lambda file: time[file] / cost[file], reverse=True):
        lines += cost[file]
        if lines > LINES:
            break
        chosen.append(file)
    names = sorted(file.relative_to(PACKAGE).as_posix() for file in chosen)
    LISTED.write_text(
        "\n".join(["# The modules that a wheel compiles. python -m tools.hot_modules chooses them.", *names, ""])
    )
    print(f"{len(chosen)} modules with {sum(time[file] for file in chosen) / len(works):.0%} of the time")


if __name__ == "__main__":
    main()
