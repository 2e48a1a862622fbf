"""For every cause there is a fault that produces it, a recorded dump, and a similar healthy cluster without a finding.

The faults are those of `python -m bench diagnosis` (scenarios); the dumps are renewed by `python -m scenarios.record`.
"""

import json
import re
import shlex
import tarfile
from collections.abc import Callable
from functools import cache
from itertools import pairwise
from pathlib import Path

import pytest
from scenarios.catalogue import SCENARIOS, VARIANTS
from scenarios.cluster import NAMESPACE, ScenarioCluster, new_cluster
from scenarios.record import FOLDER, recorded
from scenarios.scenario import Scenario
from scenarios.targets import parse_target

from quorate.diagnose.causes import load
from quorate.diagnose.causes.members import ENTRIES
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.target import resolve
from quorate.model.evidence import Evidence
from quorate.model.kubectl import shell_lines
from quorate.sources.dump.reader import Dump

CASES, PASTED = Path(__file__).parent / "cases", Path(__file__).parent / "pasted"
PASSING = ("rollout-in-progress", "grace-period-running")
"""Causes that mean progress, not a problem."""


def answer(evidence: Evidence, target: str) -> Diagnosis:
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    return diagnose(evidence, resolve(evidence, parsed)[0])


def blamed(found: Diagnosis) -> list[str]:
    """Return the causes that are not only consequences of another one."""
    return [f.cause for f in found.findings if f.severity != "progress" and f.counts and not f.explained_by]


PLACEHOLDER = re.compile(r"<[^<>]+>")


def check_command(command: str) -> None:
    """Check that it is a command of kubectl or quorate without prose or comment, and that its patches are JSON.

    Text in <> is a placeholder: outside of quotes, so that a shell refuses to run it.
    """
    assert not PLACEHOLDER.search("".join(re.findall(r"'[^']*'", command))), command
    words = shlex.split(PLACEHOLDER.sub("X", command))
    if words[:2] == ["printf", "%s"]:  # a new object for kubectl create
        assert json.loads(words[2])["metadata"]["name"] and words[3] == "|", command
        words = words[4:]
    assert "#" not in words and "--watch" not in words, command
    assert words[1] in {"kubectl": VERBS, "quorate": ("resize", "rollout")}[words[0]], command
    assert not PROSE & set(words), command
    for flag, value in pairwise(words):
        if flag == "-p":
            assert isinstance(json.loads(value), dict | list), command


PROSE = {"", "?", "None", "a", "an", "the", "its", "some", "no", "not", "unknown"}
"""Words that stand in for a name that is not known, and belong in sentences only."""
VERBS = (
    "annotate",
    "cordon",
    "create",
    "debug",
    "delete",
    "describe",
    "drain",
    "exec",
    "get",
    "label",
    "logs",
    "patch",
    "replace",
    "rollout",
    "scale",
    "set",
    "taint",
    "uncordon",
)

by_id = pytest.mark.parametrize("case", SCENARIOS, ids=lambda c: c.id)
each_scenario = pytest.mark.parametrize("case", (*SCENARIOS, *VARIANTS), ids=lambda c: c.id)


@each_scenario
def test_the_cause_is_found_in_the_world(case: Scenario) -> None:
    cluster = new_cluster(2, case.leases)
    target = case.faulty_variant(cluster)
    diagnosis = answer(cluster.evidence(), target)
    assert diagnosis.findings and diagnosis.findings[0].cause in (case.cause, *case.also_correct), diagnosis.headline
    assert (diagnosis.verdict == "problem") is (case.cause not in PASSING), diagnosis.headline
    assert not diagnosis.unexamined
    for command in (c for f in diagnosis.findings for c in shell_lines(f.advice.steps)):
        check_command(command)


@cache
def diagnosis_of(variant: Callable[[ScenarioCluster], str], leases: bool) -> Diagnosis:
    """Many cases have the same healthy variant."""
    cluster = new_cluster(2, leases)
    target = variant(cluster)
    return answer(cluster.evidence(), target)


@each_scenario
def test_the_healthy_variant_has_no_finding(case: Scenario) -> None:
    diagnosis = diagnosis_of(case.healthy_variant, case.leases)
    assert diagnosis.exit_code == 0, diagnosis.headline
    assert not diagnosis.unexamined


@by_id
def test_the_cause_is_found_in_the_dump(case: Scenario) -> None:
    path, target = recorded(case)
    diagnosis = answer(Dump([path]).evidence(), target)
    correct = {case.cause, *case.also_correct}
    assert diagnosis.findings and diagnosis.findings[0].cause in correct, diagnosis.headline
    assert not diagnosis.unexamined
    # No other cause may be found in the dump.
    assert set(blamed(diagnosis)) <= correct, diagnosis.headline


def test_every_cause_has_a_case() -> None:
    """Each has a fault, a healthy variant and a dump, or is the first answer to a recorded cluster or a pasted text, or a
    consequence of it. Those that only members can show are in causes/test_members.py.
    """
    recorded = [json.loads(p.read_text()) for p in CASES.glob("*.json")]
    recorded_causes = {c for r in recorded for c in (*r["accepted"][:1], *r.get("consequences", ()))}
    pasted = [re.match(r"<!-- .*?: ?([\w-]+)", p.read_text()) for p in PASTED.glob("*.md")]
    pasted_causes = {found[1] for found in pasted if found is not None}
    assert {c.id for c in load()} - {c.cause for c in SCENARIOS} - recorded_causes - pasted_causes <= set(ENTRIES)
    assert {c.cause for c in SCENARIOS} - {c.id for c in load()} == set()


def test_every_case_has_a_name_of_its_own() -> None:
    ids = [c.id for c in (*SCENARIOS, *VARIANTS)]
    assert len(ids) == len(set(ids))


def test_every_dump_belongs_to_a_case() -> None:
    assert {p.name.removesuffix(".tar.xz") for p in FOLDER.glob("*.tar.xz")} == {c.id for c in SCENARIOS}


def test_dumps_are_as_kubectl_writes_them() -> None:
    """Without managedFields, unless the cause cannot be seen without them."""
    for case in SCENARIOS:
        if not case.needs_managed_fields:
            with tarfile.open(recorded(case)[0]) as archive:
                for member in archive:
                    held = archive.extractfile(member)
                    assert held is not None and b"managedFields" not in held.read(), f"{case.id}: {member.name}"
