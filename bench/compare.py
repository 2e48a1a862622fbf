"""This checkout beside the first build: in turns, on one core, the median of several runs.

    python -m bench.compare                   all figures but `tests`; about ten minutes
    python -m bench.compare help diagnose     only these
    python -m bench.compare --record          also append the gains to history.csv
    python -m bench.compare --base main       beside another commit

A machine is not always equally fast, so only the gains mean something: 2.00 is twice as fast, or half the memory. The other commit
is installed into .tools/builds once.
"""

import argparse
import csv
import datetime
import os
import re
import resource
import subprocess
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median
from typing import NamedTuple

ROOT = Path(__file__).parent.parent
HISTORY = ROOT / "bench" / "history.csv"
FIRST, THIS = "d40e99f", "this one"
LOSS = 0.9
"""A gain below this share of the last recorded one is reported as a loss."""
ENVIRONMENT = {
    name: value for name, value in os.environ.items() if name not in ("PYTHONPATH", "PYTHONDONTWRITEBYTECODE")
}

Costs = dict[str, float]
"""Figure -> its cost. Less is better."""


class Build(NamedTuple):
    name: str
    checkout: Path
    programs: Path


def one_core() -> None:
    os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})


def first_line(build: Build, name: str) -> str:
    """Return the first result of a benchmark, as that build has it."""
    command = [build.programs / "python", "-u", "-m", "bench", name]
    with subprocess.Popen(
        command, cwd=build.checkout, env=ENVIRONMENT, stdout=subprocess.PIPE, text=True, preexec_fn=one_core
    ) as process:
        line = next((line for line in process.stdout or () if not line.startswith("#")), "")
        process.kill()
    return line or sys.exit(f"bench {name} has failed in the build {build.name}")


def number(line: str, unit: str) -> float:
    return float(re.findall(rf"([\d.]+) {unit}", line)[0])


def statefulsets(build: Build) -> Costs:
    return {"statefulsets": 1000 / number(first_line(build, "statefulsets"), "pods/s")}


def deployments(build: Build) -> Costs:
    line = first_line(build, "deployments")
    return {"deployments": 1000 / number(line, "pods/s"), "memory": number(line, "MB")}


def command(figure: str, words: str, exit_code: int, build: Build) -> Costs:
    """The time of a command from the start of its process to the end. All builds read the same files."""
    start = time.perf_counter()
    done = subprocess.run(
        [build.programs / "quorate", *words.split()],
        cwd=ROOT,
        env=ENVIRONMENT,
        capture_output=True,
        preexec_fn=one_core,
    )
    if done.returncode != exit_code or not done.stdout:
        sys.exit(f"quorate {words} has failed in the build {build.name}: {done.stderr.decode()}")
    return {figure: time.perf_counter() - start}


def tests(build: Build) -> Costs:
    """The processor time of that build's own tests, on all cores."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(["make", "test"], cwd=build.checkout, env=ENVIRONMENT, capture_output=True, text=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(f"{build.name}: {done.stdout.splitlines()[-1]}", file=sys.stderr)
    return {"tests": after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime}


COMMANDS = {
    "rehearse": ("rehearse examples/etcd.yaml", 0),
    "fixes": ("rehearse examples/spoiled/etcd-no-readiness-probe.yaml", 1),
    "help": ("--help", 0),
    "diagnose": ("diagnose --dump examples/broken-rollback.tar.xz", 1),
}
MEASURES: dict[str, Callable[[Build], Costs]] = {
    "statefulsets": statefulsets,
    "deployments": deployments,
    **{figure: partial(command, figure, *how) for figure, how in COMMANDS.items()},
    "tests": tests,
}
UNITS = {"statefulsets": "ms/pod", "deployments": "ms/pod", "memory": "MB", **dict.fromkeys((*COMMANDS, "tests"), "s")}


def git(*words: str) -> str:
    return subprocess.run(["git", *words], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def checkout_of(commit: str) -> Path:
    checkout = ROOT / ".tools" / "builds" / git("rev-parse", "--short=8", f"{commit}^{{commit}}")
    if not checkout.exists():
        git("clone", "--quiet", "--no-checkout", ".", str(checkout))
        git("-C", str(checkout), "checkout", "--quiet", checkout.name)
    return checkout


def installed(name: str, checkout: Path) -> Build:
    """Return the build of a checkout, with the versions of libraries that it names."""
    subprocess.run(["make", "--silent", "install"], cwd=checkout, env=ENVIRONMENT, stdout=sys.stderr, check=True)
    if checkout == ROOT:  # what the installation has prepared may be older than the sources
        subprocess.run(
            [checkout / ".venv/bin/python", "tools/build_hook.py"], cwd=checkout, env=ENVIRONMENT, check=True
        )
    return Build(name, checkout, checkout / ".venv" / "bin")


def measure(builds: list[Build], names: list[str], runs: int) -> dict[str, dict[str, list[float]]]:
    """Return figure -> build -> the cost in each run."""
    costs: dict[str, dict[str, list[float]]] = {}
    for name in names:
        for build in builds if name in COMMANDS else ():
            MEASURES[name](build)  # writes bytecode and fills the disk cache
        for run in range(runs):
            print(f"{name}: run {run + 1} of {runs}", file=sys.stderr)
            for build in builds[:: -1 if run % 2 else 1]:
                for figure, cost in MEASURES[name](build).items():
                    costs.setdefault(figure, {}).setdefault(build.name, []).append(cost)
    return costs


def report(costs: dict[str, dict[str, list[float]]], base: str) -> Costs:
    """Print the figures. Return figure -> gain."""
    gains: Costs = {}
    rows = csv.DictReader(HISTORY.read_text().splitlines()) if base == FIRST else ()
    recorded = {figure: float(row[figure]) for row in rows for figure in UNITS if row[figure]}
    print(f"{'':13} {base:>9} {THIS:>9} {'':6}  gain (least to most)")
    for figure, by_build in costs.items():
        pairs = [theirs / ours for theirs, ours in zip(by_build[base], by_build[THIS], strict=True)]
        gain = gains[figure] = median(pairs)
        loss = f"  A LOSS: it was {recorded[figure]:.2f}" if gain < recorded.get(figure, 0) * LOSS else ""
        medians = f"{median(by_build[base]):9.3f} {median(by_build[THIS]):9.3f} {UNITS[figure]:6}"
        print(f"{figure:13} {medians} {gain:5.2f} ({min(pairs):.2f} to {max(pairs):.2f}){loss}")
    return gains


def record(gains: Costs, runs: int) -> None:
    figures = (f"{gains[figure]:.2f}" if figure in gains else "" for figure in UNITS)
    row = (datetime.date.today(), git("describe", "--always", "--dirty", "--abbrev=8"), runs, *figures)
    with HISTORY.open("a", newline="") as file:
        csv.writer(file, lineterminator="\n").writerow(row)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("figures", nargs="*", help=", ".join(MEASURES))
    parser.add_argument("--base", default=FIRST, help="the commit to compare with")
    parser.add_argument("--runs", type=int, default=7)
    parser.add_argument("--record", action="store_true")
    options = parser.parse_args()
    if unknown := set(options.figures) - set(MEASURES):
        parser.error(f"no such figure: {', '.join(sorted(unknown))}")
    if options.runs < 1 or (options.record and options.base != FIRST):
        parser.error(f"--runs is at least 1, and the history is relative to {FIRST}")
    builds = [installed(options.base, checkout_of(options.base)), installed(THIS, ROOT)]
    gains = report(measure(builds, options.figures or list(MEASURES)[:-1], options.runs), options.base)
    if options.record:
        record(gains, options.runs)
