"""How often the answers of a diagnosis are right, by the certainty that they state: over recorded clusters with an expert's answer."""

import itertools
import json
from collections.abc import Iterable, Iterator
from concurrent.futures import Executor
from pathlib import Path

from click.testing import CliRunner
from scenarios.catalogue import SCENARIOS
from scenarios.record import recorded

from quorate.cli.main import app

CASES = Path(__file__).parents[1] / "tests" / "diagnose" / "cases"
PROGRESS = ("rollout-in-progress", "grace-period-running")
"""Causes that mean that nothing is wrong."""
EDGES = (0.5, 0.6, 0.7, 0.8, 0.85, 0.9, 0.95, 1.01)

Answer = tuple[float, bool, str]
"""The stated certainty of a first answer, 0 if none was given; whether it is right; and what it was, to look it up."""
Question = tuple[str, list[str], frozenset[str], str | None]
"""The name of a case, the arguments of `quorate diagnose`, the causes that are right (none if nothing is wrong), and alerts."""


def answer_to(question: Question) -> Answer:
    """Ask as a user does, and return the first answer."""
    name, words, accepted, alerts = question
    result = CliRunner().invoke(app, ["diagnose", *words, "-o", "json"], input=alerts)
    diagnoses = json.loads(result.stdout)["diagnoses"] if result.stdout.startswith("{") else []
    found = [f for d in diagnoses if d["verdict"] == "problem" for f in d["findings"] if f["severity"] == "error"]
    if not found:
        return 0.0, not accepted, f"{name}: nothing"
    return found[0]["proof"]["confidence"], found[0]["check"] in accepted, f"{name}: {found[0]['check']}"


def questions(folder: Path | None) -> Iterator[Question]:
    """Yield the cases and dumps of the tests, or those of a folder with NAME/dump and NAME/expected.json.

    Which causes are right there, the tests' cases of the same names say; others are left out.
    """
    known = {f.stem: json.loads(f.read_text()) for f in sorted(CASES.glob("*.json"))}
    for name, case in known.items():
        dump = CASES / f"{name}.tar.xz" if folder is None else folder / name / "dump"
        if dump.exists():
            words = [*case["target"].split(), "--now", case["now"], "--dump", str(dump)]
            alerts = json.dumps(case["alerts"]) if "alerts" in case else None
            yield name, [*words, *(["--alert", "-"] if alerts else [])], frozenset(case["accepted"]), alerts
    for scenario in SCENARIOS if folder is None else ():
        dump, target = recorded(scenario)
        accepted = {scenario.cause, *scenario.also_correct}.difference(PROGRESS)
        yield scenario.id, [target, "--dump", str(dump)], frozenset(accepted), None


def answers(folder: Path | None, pool: Executor) -> list[Answer]:
    """Return the first answer to each question."""
    return list(pool.map(answer_to, questions(folder), chunksize=8))


def table(answers: Iterable[Answer]) -> Iterator[str]:
    """Yield the lines of a table: of what was said with this certainty, how much was right."""
    all_answers = list(answers)
    given = [a for a in all_answers if a[0] >= EDGES[0]]
    yield f"{'stated':>10} {'answers':>8} {'mean':>6} {'right':>6}"
    for low, high in itertools.pairwise(EDGES):
        within = [a for a in given if low <= a[0] < high]
        if not within:
            continue
        mean, right = sum(a[0] for a in within) / len(within), sum(a[1] for a in within) / len(within)
        wrong = "; ".join(a[2] for a in within if not a[1])
        yield f"{low:>5.0%}-{min(high, 1):<4.0%} {len(within):8} {mean:6.1%} {right:6.1%}{f'   ({wrong[:200]})' if wrong else ''}"
    silent = [a for a in all_answers if a[0] < EDGES[0]]
    if silent:
        wrong = "; ".join(a[2] for a in silent if not a[1])
        yield f"{'no cause':>10} {len(silent):8} {'':6} {sum(a[1] for a in silent) / len(silent):6.1%}{f'   ({wrong[:200]})' if wrong else ''}"
