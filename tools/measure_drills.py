"""Measure drills on a real cluster, store the results in tests/drills/measured, and compare the simulator with them.

python tools/measure_drills.py run LAB NAME [OPTION...]   deploy NAME in a lab that is up, rehearse it live, import that
python tools/measure_drills.py import FILE...             add `quorate rehearse --live -o json`, from files NAME-TIME.json
python tools/measure_drills.py compare [NAME...]          print the agreement, and each run that disagrees
python tools/measure_drills.py page                       write the page of the documentation, and the list of known misses

The manifest NAME is tests/drills/measured/NAME.yaml; example-NAME is examples/NAME.yaml.
"""

import hashlib
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

ROOT = Path(__file__).parents[1]
sys.path.insert(0, str(ROOT))

from quorate.drills.cluster import ClusterOptions
from quorate.drills.conditions import UNKNOWN_CONDITIONS, Conditions
from quorate.drills.deploy import DeployedWorld
from quorate.drills.drill_file import drill_named
from quorate.drills.preparation import prepare
from quorate.drills.trial import Trial, drill_tasks
from quorate.drills.verdict import WORST_FIRST, Outcome
from quorate.inputs.given import Input
from quorate.kube.clock import SECOND, Duration
from quorate.model.manifests import Manifest
from quorate.model.wording import short_duration
from quorate.model.workload import NO_JUDGEMENT
from quorate.rehearse.cached_drills import deploy_once, run_drills
from quorate.rehearse.live.game_day import ALLOWED, LABEL, shortened
from quorate.rehearse.live.probe import IMAGE
from quorate.rehearse.live.report import outages_agree

FOLDER = ROOT / "tests" / "drills" / "measured"
MISSES = FOLDER / "misses.txt"
PAGE = ROOT / "docs" / "concepts" / "predicted-and-observed.md"
LAB = ROOT / "tools" / "lab"
POD_START: Duration = 3 * SECOND
"""From the creation of a pod to its containers: roughly the median in the lab."""
SECOND_MANIFEST = "second-"
"""Manifests that were written after the model. What was predicted before their runs is counted apart."""


class Result(msgspec.Struct, frozen=True):
    """A prediction or an observation. Times are in seconds. `lost_writes` None: they could not be read back."""

    verdict: str
    longest_outage: float
    client_outage: float
    untimed_client_outage: float
    lost_writes: int | None
    recovery: float | None


class Run(msgspec.Struct, frozen=True):
    """One drill. `leader` and `dns_cache` were known before it began, and `predicted` was printed then. Times are in seconds.

    `call` is TIME in the name of the imported file. The other fields are those of the LiveRehearsalReport.
    """

    drill: str
    call: str
    leader: int | None
    dns_cache: float | None
    max_sleep: float
    timeout: float
    nodes: int | None
    zones: int
    predicted: Result
    observed: Result
    why: str
    acknowledged_writes: int
    pod_starts: tuple[float, ...]
    versions: dict[str, str]
    dns_fails: bool | None = None
    spread: bool | None = None
    primaries_together: bool | None = None


class Measured(msgspec.Struct, frozen=True):
    """The file NAME.json. `digest` is that of the manifest's objects."""

    manifest: str
    digest: str
    runs: tuple[Run, ...] = ()


# The stored results.


def manifest_of(name: str) -> Path:
    example = name.removeprefix("example-")
    return FOLDER / f"{name}.yaml" if example == name else ROOT / "examples" / f"{example}.yaml"


def objects_in(manifest: Path) -> Sequence[Manifest]:
    return Input.of([manifest], prefer_paths=True).read_manifests()[0].documents


def digest_of(manifest: Path) -> str:
    """Comments and formatting do not count."""
    return hashlib.sha256(json.dumps([m.obj for m in objects_in(manifest)], sort_keys=True).encode()).hexdigest()[:12]


def names() -> list[str]:
    return sorted(file.stem for file in FOLDER.glob("*.json"))


def stored(name: str) -> Measured:
    return msgspec.json.decode((FOLDER / f"{name}.json").read_bytes(), type=Measured)


def import_file(file: Path) -> None:
    """Add the drills that were completed. A file that was imported before adds nothing."""
    match = re.fullmatch(r"(.+?)-(\d{6}.*)", file.stem)
    if match is None or not manifest_of(name := match[1]).exists():
        sys.exit(f"{file}: name it NAME-TIME.json, after a manifest")
    manifest = manifest_of(name)
    new = Measured(manifest.relative_to(ROOT).as_posix(), digest_of(manifest))
    old = stored(name) if name in names() else new
    if old.digest != new.digest:
        sys.exit(f"{new.manifest} has changed since its stored runs: give the changed manifest a new name")
    runs = [*old.runs, *(run for run in _runs_in(json.loads(file.read_text()), match[2]) if run not in old.runs)]
    lines = ",\n".join(msgspec.json.encode(run).decode() for run in runs)
    if runs:
        (FOLDER / f"{name}.json").write_text(
            f'{{"manifest":"{new.manifest}","digest":"{new.digest}","runs":[\n{lines}\n]}}\n'
        )
    print(f"{file}: {len(runs) - len(old.runs)} new runs")


def _runs_in(report: dict[str, Any], call: str) -> Iterator[Run]:
    """Fields that a Run lacks, such as the timelines, are left out."""
    for drill in (drill for drill in report.get("drills", ()) if drill["observed"]):
        seen = _fields(drill["observed"])
        own = {"predicted": _fields(drill["predicted"]), "observed": seen, "pod_starts": seen["pod_start"]}
        known = {"drill": drill["drill"], "call": call, "why": seen["reason"], **_fields(drill["conditions"])}
        yield msgspec.convert(_fields(report) | seen | known | own, Run)


def _fields(data: dict[str, Any]) -> dict[str, Any]:
    """`longestOutageSeconds` becomes `longest_outage`."""
    return {re.sub("(?=[A-Z])", "_", key.removesuffix("Seconds")).lower(): value for key, value in data.items()}


def run_in_lab(lab: str, name: str, options: Sequence[str]) -> None:
    """Later options replace those that are given here."""
    from tests.cluster.cluster import Cluster

    cluster = Cluster(f"lab-{lab}", lab)
    with cluster.namespace("drills") as namespace:
        cluster.kubectl("label", "namespace", namespace, f"{LABEL}={ALLOWED}")
        cluster.apply(namespace, manifest_of(name))
        cluster.need_images(f"containers: [{{image: '{IMAGE}'}}]")
        cluster.wait_for_rollout(namespace)
        file = Path(tempfile.mkdtemp()) / f"{name}-{time.strftime('%Y%m%d%H%M%S')}.json"
        consent = ("--yes", "--allow-data-loss", "--keep-going", "--fault-command", str(LAB / "fault.sh"))
        limits = ("--max-sleep", "70s", "--timeout", "150s")
        command = ["rehearse", "-n", namespace, "--live", *consent, *limits, "--report", str(file), *options]
        subprocess.run([sys.executable, "-m", "quorate", *command], check=False)
    if not file.exists():
        sys.exit("the rehearsal has written no report")
    import_file(file)


# The comparison.


@dataclass(frozen=True)
class Comparison:
    """A run, and the worst result that is predicted for it. `is_group` False: a single server."""

    name: str
    system: str
    run: Run
    worst: Result
    is_group: bool

    @property
    def verdict_agrees(self) -> bool:
        return self.worst.verdict == self.run.observed.verdict

    @property
    def outage_agrees(self) -> bool:
        return _agree(self.worst.longest_outage, self.run.observed.longest_outage)

    @property
    def is_too_kind(self) -> bool:
        return WORST_FIRST.index(self.run.observed.verdict) < WORST_FIRST.index(self.worst.verdict)

    @property
    def misses_loss(self) -> bool:
        return bool(self.run.observed.lost_writes) and not self.worst.lost_writes

    @property
    def misses(self) -> list[str]:
        wrong = {"verdict": not self.verdict_agrees, "outage": not self.outage_agrees, "loss": self.misses_loss}
        return [what for what, is_wrong in wrong.items() if is_wrong]


def _agree(predicted: float, observed: float) -> bool:
    return outages_agree(round(predicted * SECOND), round(observed * SECOND))


@cache
def compare(name: str) -> list[Comparison]:
    """Simulate each stored run as it was shortened, under the conditions that were known before it."""
    measured = stored(name)
    return [_compare(name, measured.manifest, run) for run in measured.runs]


def without_conditions(one: Comparison) -> Outcome:
    """Return what a rehearsal of the manifest predicts, which knows nothing of the cluster but its size."""
    run = one.run
    return _simulated(stored(one.name).manifest, run.nodes, run.zones, run.drill, _limits(run), UNKNOWN_CONDITIONS)


def _limits(run: Run) -> tuple[Duration, Duration]:
    return round(run.max_sleep * SECOND), round(run.timeout * SECOND)


def _compare(name: str, manifest: str, run: Run) -> Comparison:
    deployed = _deployed(manifest, run.nodes, run.zones, run.spread)
    dns_cache = None if run.dns_cache is None else round(run.dns_cache * SECOND)
    known = {"dns_fails": run.dns_fails, "spread": run.spread, "primaries_together": run.primaries_together}
    conditions = replace(Conditions(run.leader, POD_START, dns_cache), **known)
    outcome = _simulated(manifest, run.nodes, run.zones, run.drill, _limits(run), conditions)
    application = deployed.workloads[0]
    return Comparison(name, application.software.name, run, _of(outcome), application.has_failover)


@cache
def _deployed(manifest: str, nodes: int | None, zones: int, spread: bool | None) -> DeployedWorld:
    prepared = prepare(objects_in(ROOT / manifest), ClusterOptions(nodes=nodes, zones=zones))
    return deploy_once(Trial(prepared.factory, NO_JUDGEMENT, Conditions(spread=spread)), prepared.manifests)


@cache
def _simulated(
    manifest: str, nodes: int | None, zones: int, name: str, limits: tuple[Duration, Duration], conditions: Conditions
) -> Outcome:
    drill = drill_named(name)
    assert drill is not None, f"{manifest} was measured with {name}, which is no built-in drill"
    tasks = drill_tasks(
        _deployed(manifest, nodes, zones, conditions.spread), [shortened(drill, *limits)], conditions=conditions
    )
    return next(run_drills(tasks[:1], map)).outcome


def _of(outcome: Outcome) -> Result:
    outages = (
        outage / SECOND for outage in (outcome.longest_outage, outcome.client_outage, outcome.untimed_client_outage)
    )
    recovery = None if outcome.recovery is None else outcome.recovery / SECOND
    return Result(outcome.verdict, *outages, outcome.lost_writes + outcome.lost_newest, recovery)


def compare_all(chosen: Sequence[str] = ()) -> list[Comparison]:
    return [one for name in chosen or names() for one in compare(name)]


def as_predicted_before(comparisons: Iterable[Comparison]) -> list[Comparison]:
    """Return them with the prediction that was printed before the run."""
    return [replace(one, worst=one.run.predicted) for one in comparisons]


def cases_of(comparisons: Iterable[Comparison]) -> list[Comparison]:
    """Return for each manifest, drill and cluster its worst run, with the worst prediction for any of its runs."""

    def harm(result: Result) -> tuple[int, float]:
        return -WORST_FIRST.index(result.verdict), result.longest_outage

    def case(one: Comparison) -> str:
        run = one.run
        return f"{one.name} {run.drill} {run.nodes} {run.dns_cache} {bool(run.dns_fails)} {run.primaries_together}"

    cases = _grouped(comparisons, case)
    return [
        replace(max(runs, key=lambda one: harm(one.run.observed)), worst=max((one.worst for one in runs), key=harm))
        for runs in cases.values()
    ]


def parts_of(comparisons: Sequence[Comparison]) -> tuple[list[Comparison], list[Comparison], list[Comparison]]:
    """Return those of groups with which the model was written, of second manifests, and of single servers."""
    second = [one for one in comparisons if one.name.startswith(SECOND_MANIFEST)]
    first = [one for one in comparisons if one.is_group and one not in second]
    return first, second, [one for one in comparisons if not one.is_group]


def known_misses(comparisons: Iterable[Comparison]) -> list[str]:
    """Return the lines of MISSES: manifest, drill, call, and what disagrees."""
    return [f"{one.name} {one.run.drill} {one.run.call}: {', '.join(one.misses)}" for one in comparisons if one.misses]


# The page.


def _grouped(comparisons: Iterable[Comparison], key: Callable[[Comparison], str]) -> dict[str, list[Comparison]]:
    groups = defaultdict(list)
    for one in comparisons:
        groups[key(one)].append(one)
    return dict(sorted(groups.items(), key=lambda item: item[0].lower()))


def _table(header: str, rows: Iterable[Iterable[object]]) -> str:
    titles = header.split(" | ")
    return "\n".join(f"| {' | '.join(map(str, row))} |" for row in (titles, ["---"] * len(titles), *rows))


def agreement_table(comparisons: Sequence[Comparison]) -> str:
    def row(title: str, runs: Sequence[Comparison]) -> Iterator[object]:
        yield title
        for group in (cases_of(runs), runs):
            counts = sum(one.verdict_agrees for one in group), sum(one.outage_agrees for one in group)
            yield from (len(group), *(f"{count} ({count * 100 // len(group)} %)" for count in counts))
        losses = [one for one in runs if one.run.observed.lost_writes]
        yield sum(one.is_too_kind for one in runs)
        yield f"{sum(not one.misses_loss for one in losses)} of {len(losses)}" if losses else "no loss"

    groups = _grouped(comparisons, lambda one: one.system) | {"**All**": list(comparisons)}
    header = "System | Cases | Verdict | Outage | Runs | Verdict | Outage | Too kind | Losses predicted"
    return _table(header, (row(*item) for item in groups.items() if item[1]))


def agreement_blocks(comparisons: Sequence[Comparison]) -> list[str]:
    first, second, single = parts_of(comparisons)
    return [
        "## Agreement",
        "The model was corrected with these runs in view, so expect less of other manifests.\n"
        "Systems that are not listed were not measured.",
        agreement_table(first),
        "- **Case**: a manifest and a drill on one kind of cluster: its size, its DNS cache, whether a DNS server fails. "
        "A prediction is a worst case, so the worst run counts.\n"
        "- **Verdict**: it is the predicted one.\n"
        "- **Outage**: the longest outage of the group is within a factor of two, or one second.\n"
        "- **Too kind**: runs whose verdict was worse than predicted.\n"
        "- **Losses predicted**: of the runs that lost acknowledged writes.",
        "## Second manifests",
        "These were written after the model, and the prediction counts that was printed before each run. "
        "The model was corrected afterwards, and the tables of all runs show the present prediction.",
        agreement_table(as_predicted_before(second)),
        "## Before the corrections",
        "The runs of the first table, each with the prediction that was printed before it. The start of pods was not given.\n"
        "Nine more runs are not stored, and five of them had a worse verdict than predicted. Eight showed a flaw of `--live` "
        "that has been repaired, or lack a condition that it now records. In one the probe with `mongosh` got no CPU time. "
        "All nine were repeated.",
        agreement_table(as_predicted_before(first)),
        "## Single servers",
        "They were run to try the probes that Quorate proposes. The model assumes 10s for the start of a server with real data. "
        "These were empty and faster, so their restarts are predicted too long.",
        agreement_table(single),
    ]


def _seconds(seconds: float) -> str:
    return short_duration(round(seconds * SECOND)) if seconds else "0s"


def _result_text(result: Result, lost: str) -> str:
    return f"{result.verdict}, {_seconds(result.longest_outage)}{f', {lost} lost' if result.lost_writes != 0 else ''}"


def runs_table(comparisons: Iterable[Comparison], with_names: bool = False) -> str:
    def row(one: Comparison) -> Iterator[object]:
        run, seen = one.run, one.run.observed
        yield f"{one.name} {run.drill}" if with_names else run.drill
        yield "-" if run.leader is None else run.leader
        cache = "unknown" if run.dns_cache is None else _seconds(run.dns_cache)
        yield cache + ", a server fails" * bool(run.dns_fails)
        yield _result_text(one.worst, "writes")
        yield _result_text(seen, "perhaps writes" if seen.lost_writes is None else f"{seen.lost_writes} writes")
        yield f"{_seconds(one.worst.client_outage)} / {_seconds(seen.client_outage)}"
        yield ", ".join(one.misses)

    return _table(
        "Drill | Leader | DNS cache | Predicted | Observed | Client: predicted / observed | Miss", map(row, comparisons)
    )


def page_text(comparisons: Sequence[Comparison]) -> str:
    def versions(group: Iterable[Comparison], key: str) -> str:
        return ", ".join(sorted({one.run.versions.get(key) or "unknown" for one in group}))

    blocks = [
        "<!-- Written by tools/measure_drills.py page. -->\n# Predicted and observed",
        f"We ran drills with [`--live`](../guides/game-day.md) in a lab: Kubernetes {versions(comparisons, 'kubernetes')} on one "
        "busy machine, little data, no disks to attach, no images to pull.\n"
        "Each run is simulated again with this version of Quorate, "
        f"given its leader, its DNS, whether the members were spread, "
        f"and a pod start of {short_duration(POD_START)}. `make test-all` repeats that.",
        *agreement_blocks(comparisons),
        "## All runs",
    ]
    for name, group in _grouped(comparisons, lambda one: one.name).items():
        about = f"{group[0].system} {versions(group, 'software')}, `{stored(name).manifest}`"
        blocks += [f"### {name}", about, runs_table(sorted(group, key=lambda one: one.run.drill))]
    return "\n\n".join(blocks) + "\n"


def main(arguments: Sequence[str]) -> None:
    match arguments:
        case ["run", lab, name, *options] if os.environ.get("QUORATE_LAB_NAME") == lab:
            run_in_lab(lab, name, options)
        case ["run", lab, _, *_]:
            sys.exit(subprocess.call([LAB / "lab.sh", "run", lab, sys.executable, __file__, *arguments]))
        case ["import", *files]:
            for file in (file for file in map(Path, files) if file.stat().st_size):  # a rehearsal that still runs
                import_file(file)
        case ["compare", *chosen]:
            comparisons = compare_all(chosen)
            print(runs_table((one for one in comparisons if one.misses), with_names=True), end="\n\n")
            print(*(block for block in agreement_blocks(comparisons) if block[0] in "#|"), sep="\n\n")
        case ["page"]:
            PAGE.write_text(page_text(compare_all()))
            MISSES.write_text("".join(f"{line}\n" for line in known_misses(compare_all())))
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
