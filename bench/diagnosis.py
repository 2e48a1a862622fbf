"""How often a diagnosis names the right cause first, and finds nothing wrong with healthy workloads.

Each seed gives a cluster with up to three faults and unrelated noise.

python -m bench diagnosis            300 clusters
WORLDS=50 python -m bench diagnosis  fewer
FIRST=1000 python -m bench diagnosis other seeds: from this one on
CASES=DIR python -m bench diagnosis  also recorded clusters in this folder: NAME/dump and NAME/expected.json

The last tables show how often the answers of each grade are right. Of the confirmed ones 98 % should be.
"""

import os
import time
from collections import defaultdict
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from scenarios.catalogue import SCENARIOS, VARIANTS
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.noise import add_noise, expire_events, start_rollout
from scenarios.scenario import Scenario
from scenarios.style import PLAIN, random_style
from scenarios.targets import parse_target

from bench.calibration import Answer, answers, table
from quorate.diagnose.engine import diagnose
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.target import resolve
from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.kube.errors import StatusError
from quorate.model.events import EVENT_TTL
from quorate.simulator.faults.fault import FaultError

WORLDS = 300
ALL = (*SCENARIOS, *VARIANTS)
TRANSIENT = ("grace-period-running", "rollout-in-progress", "volume-resize-pending")
"""Causes that disappear within minutes. Their scenarios run alone and are diagnosed at once."""


@dataclass
class Score:
    """Results for one cause.

    simulated   number of scenarios
    first    how often the cause was named first
    third    how often it was among the first three
    instead  what was named first in the other cases
    """

    runs: int = 0
    first: int = 0
    third: int = 0
    instead: list[str] = field(default_factory=list)


@dataclass
class Result:
    """Results for one cluster.

    faults    (cause, its rank or 0, "seed: cause named first") for each faulty workload
    healthy   (scenario, problem that was reported or "") for each healthy workload
    answers   the first answer for each faulty workload
    """

    faults: list[tuple[str, int, str]] = field(default_factory=list)
    healthy: list[tuple[str, str]] = field(default_factory=list)
    answers: list[Answer] = field(default_factory=list)


def run_world(seed: int) -> Result:
    rng = Random(seed)
    scenarios = _choose_scenarios(rng)
    style = random_style(rng) if rng.random() < 0.8 else PLAIN
    cluster = ScenarioCluster(seed, leases=any(s.leases for s in scenarios), style=style)
    result = Result()
    wide = [s for s in scenarios if s.reach == "wide"]
    faulty: list[tuple[Scenario, str]] = []
    healthy: list[tuple[Scenario, str]] = []
    for scenario in rng.sample(ALL, 2):
        if not wide and scenario.reach == "own" and all(s.cause != scenario.cause for s in scenarios):
            healthy.append((scenario, scenario.healthy_variant(cluster)))
    if rng.random() < 0.7:
        add_noise(cluster, rng)
    for scenario in scenarios:
        try:
            faulty.append((scenario, scenario.faulty_variant(cluster)))
        except (StatusError, FaultError):
            continue  # another fault in this cluster makes the scenario impossible
    age = _choose_age(rng, scenarios, any(s.busy for s in (*scenarios, *(s for s, _ in healthy))))
    cluster.run(age)
    if rng.random() < 0.3 and age:
        start_rollout(cluster)
    events_expired = age > EVENT_TTL
    if events_expired:
        expire_events(cluster)
    for scenario, target in faulty:
        findings = _findings(cluster, target)
        causes = [f.cause for f in findings]
        correct = {scenario.cause, *scenario.also_correct, *(scenario.correct_later if events_expired else ())}
        correct.update(cause for s in wide for cause in (s.cause, *s.also_correct))
        rank = next((i for i, cause in enumerate(causes, 1) if cause in correct), 0)
        named = f"{seed}: {causes[0] if causes else 'nothing'}"
        result.faults.append((scenario.cause, rank, named))
        result.answers.append((findings[0].grade if findings else "", rank == 1, named))
    for scenario, target in healthy:
        if not wide:
            result.healthy.append((scenario.healthy_variant.__name__, _reported_problem(cluster, target)))
    return result


def _is_transient(scenario: Scenario) -> bool:
    return scenario.transient or scenario.cause in TRANSIENT


def _choose_age(rng: Random, scenarios: list[Scenario], is_busy: bool) -> Duration:
    """How long after the fault the diagnosis runs."""
    if any(map(_is_transient, scenarios)):
        return 0
    if any(s.cause == "owner-fights" for s in scenarios):
        return rng.choice((0, 5 * MINUTE))  # later the conflict is over
    if is_busy:
        return rng.choice((0, 2 * MINUTE, 7 * MINUTE))
    slow = any(s.leases or s.cause == "spec-rewritten" for s in scenarios)
    ages = (0, 0, 7 * MINUTE, 25 * MINUTE, 65 * MINUTE, 2 * HOUR, 0 if slow else 3 * 24 * HOUR)
    return rng.choices(ages, (20, 20, 20, 10, 15, 10, 5))[0]


def _choose_scenarios(rng: Random) -> list[Scenario]:
    """Up to three with different causes; one that affects other workloads, or is transient, stays alone."""
    if rng.random() < 0.15:
        return []
    wide = [s for s in ALL if s.reach == "wide"]
    own = [s for s in ALL if s.reach == "own" and not _is_transient(s)]
    first = rng.choice(ALL)
    if first in wide or _is_transient(first):
        return [first]
    chosen = [first]
    for scenario in rng.sample(own, rng.randint(0, 2)):
        if scenario.cause not in {s.cause for s in chosen}:
            chosen.append(scenario)
    return chosen


def _findings(cluster: ScenarioCluster, target: str) -> tuple[Hypothesis, ...]:
    evidence = cluster.evidence()
    obj = resolve(evidence, parse_target([target], NAMESPACE))[0]  # type: ignore[arg-type]
    return diagnose(evidence, obj).findings


def _reported_problem(cluster: ScenarioCluster, target: str) -> str:
    """What the diagnosis reports about a healthy workload; "" if it finds nothing wrong."""
    evidence = cluster.evidence()
    diagnosis = diagnose(evidence, resolve(evidence, parse_target([target], NAMESPACE))[0])  # type: ignore[arg-type]
    return "" if diagnosis.exit_code == 0 else f"{diagnosis.verdict}: {diagnosis.headline}"


def main() -> None:
    count, start = int(os.environ.get("WORLDS", WORLDS)), int(os.environ.get("FIRST", "1"))
    began = time.perf_counter()
    with ProcessPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        results = list(pool.map(run_world, range(start, start + count), chunksize=4))
        recorded = {"recorded clusters of the tests": answers(None, pool)}
        if folder := os.environ.get("CASES"):
            recorded[folder] = answers(Path(folder), pool)
    scores: dict[str, Score] = defaultdict(Score)
    for result in results:
        for cause, rank, instead in result.faults:
            score = scores[cause]
            score.runs += 1
            score.first += rank == 1
            score.third += 1 <= rank <= 3
            if rank != 1:
                score.instead.append(instead)
    print(f"{'cause':28} {'faults':>6} {'first':>6} {'in 3':>6}")
    for cause, score in sorted(scores.items()):
        missed = f"   ({'; '.join(score.instead[:3])})" if score.instead else ""
        print(f"{cause:28} {score.runs:6} {score.first / score.runs:6.0%} {score.third / score.runs:6.0%}{missed}")
    total = sum(s.runs for s in scores.values())
    healthy = [h for result in results for h in result.healthy]
    wrong = [h for h in healthy if h[1]]
    first = sum(s.first for s in scores.values()) / max(1, total)
    third = sum(s.third for s in scores.values()) / max(1, total)
    print(
        f"{count} worlds (seeds {start} to {start + count - 1}), {total} faults: right cause first {first:.1%}, among the first three {third:.1%}"
    )
    print(
        f"{len(healthy)} healthy workloads: no problem reported for {1 - len(wrong) / max(1, len(healthy)):.1%} "
        f"({time.perf_counter() - began:.0f} s)"
    )
    for name, problem in wrong[:10]:
        print(f"   wrong: {name}: {problem}")
    for source, given in {"these worlds": [a for r in results for a in r.answers], **recorded}.items():
        print(f"\nRight answers by grade, {source}:", *table(given), sep="\n")


if __name__ == "__main__":
    main()
