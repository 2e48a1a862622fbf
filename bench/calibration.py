"""How often the answers of a diagnosis are right, by their grade: over recorded clusters with an expert's answer."""

import json
from collections.abc import Iterable, Iterator
from concurrent.futures import Executor
from pathlib import Path
from typing import get_args

from click.testing import CliRunner
from scenarios.catalogue import SCENARIOS
from scenarios.record import recorded

from quorate.cli.main import app
from quorate.diagnose.hypothesis import Grade

CASES = Path(__file__).parents[1] / "tests" / "diagnose" / "cases"
PROGRESS = ("rollout-in-progress", "grace-period-running")
"""Causes that mean that nothing is wrong."""
GRADES = (*get_args(Grade), "")

Answer = tuple[str, bool, str]
"""The grade of a first answer, "" if none was given; whether it is right; and what it was, to look it up."""
Question = tuple[str, list[str], frozenset[str], str | None]
"""The name of a case, the arguments of `quorate diagnose`, the causes that are right (none if nothing is wrong), and alerts."""


def answer_to(question: Question) -> Answer:
    """Ask as a user does, and return the first answer."""
    name, words, accepted, alerts = question
    result = CliRunner().invoke(app, ["diagnose", *words, "-o", "json"], input=alerts)
    diagnoses = json.loads(result.stdout)["diagnoses"] if result.stdout.startswith("{") else []
    found = [f for d in diagnoses if d["verdict"] == "problem" for f in d["findings"] if f["severity"] == "error"]
    if not found:
        return "", not accepted, f"{name}: nothing"
    return found[0]["assessment"]["grade"], found[0]["check"] in accepted, f"{name}: {found[0]['check']}"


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
    """Yield the lines of a table: of the answers with each grade, how many were right."""
    given = list(answers)
    for grade in GRADES:
        if within := [a for a in given if a[0] == grade]:
            wrong = "; ".join(a[2] for a in within if not a[1])
            yield f"{grade or 'no problem':>14} {sum(a[1] for a in within):4} of {len(within):4}   {wrong[:200]}".rstrip()
