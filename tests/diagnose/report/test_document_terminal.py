"""The terminal output: the first screen has the problem, its start, cause and grade, and the commands."""

import re
from dataclasses import replace
from typing import Any

import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE
from scenarios.record import recorded
from scenarios.scenario import Scenario
from scenarios.targets import parse_target

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.report.document import View, notes, overview
from quorate.diagnose.target import resolve
from quorate.kube.times import time_text
from quorate.model.evidence import UnreadResource
from quorate.model.fix import ObjectRef
from quorate.model.kubectl import shell_lines
from quorate.report import terminal
from quorate.report.document import Document
from quorate.sources.dump.reader import Dump

SCREEN = 24
DO = 22
"""The last line on which the first command may start."""


def answer(case: Scenario) -> Diagnosis:
    path, target = recorded(case)
    evidence = Dump([path]).evidence()
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    return diagnose(evidence, resolve(evidence, parsed)[0])


def shown(
    found: list[Diagnosis], *, width: int | None = 80, one: bool = True, verbose: bool = False, **view: Any
) -> list[str]:
    return terminal.render(Document("", [*overview(found, View(one, verbose, **view))]), width).splitlines()


@pytest.mark.parametrize("case", SCENARIOS, ids=lambda c: c.id)
def test_the_first_screen(case: Scenario) -> None:
    found = answer(case)
    lines = shown([found])
    assert all(len(line) <= 80 or " " not in line.removesuffix(" \\") for line in lines), lines
    assert lines[0].startswith(f"{found.title} in {found.namespace}: {found.verdict}")
    if found.first is None:
        return
    screen = lines[:SCREEN]
    if found.onset is not None:
        assert f"since {time_text(found.onset)}" in lines[0]
    whole = " ".join(" ".join(screen).split())
    assert f"1. {found.first.title} ({found.first.cause}, {found.first.grade}" in whole
    assert found.first.sentence.split(":")[0][:60] in whole
    if found.first.advice.title:
        assert f"Do: {found.first.advice.title[:60]}" in whole
    for command in shell_lines(found.first.advice.steps)[:1]:
        start = next(n for n, line in enumerate(lines[:DO]) if line.split()[:2] == command.split()[:2])
        assert re.sub(r"[\s'\\]", "", "".join(lines[start:])).startswith(re.sub(r"[\s'\\]", "", command))


@pytest.mark.parametrize("case", SCENARIOS[::7], ids=lambda c: c.id)
def test_without_a_terminal_lines_are_not_wrapped(case: Scenario) -> None:
    """So that grep works."""
    found = answer(case)
    lines = shown([found], width=None, verbose=True)
    for finding in found.findings:
        assert f"   {finding.sentence}" in lines
        for proof in finding.evidence_for:
            assert any(" ".join(proof.message.split()) in line and proof.where in line for line in lines)
    assert found.playbook is None or any(found.playbook.steps[0].instruction in line for line in lines)


def test_what_playbooks_correct_is_shown_with_all_details_only() -> None:
    found = answer(next(c for c in SCENARIOS if c.cause == "image-not-found"))
    assert found.playbook is not None and found.playbook.dismissed
    line = next(line for line in shown([found], width=None, verbose=True) if "detached by force" in line)
    assert line.startswith(
        '  Often assumed: "After five to six minutes the volume is detached by force". The time starts only'
    )
    assert not any("detached by force" in line for line in shown([found], width=None))


def test_many_problems_are_a_table_with_the_worst_first() -> None:
    found = answer(next(c for c in SCENARIOS if c.cause == "crash-application"))
    lost = replace(found, name="lost", blast_radius=replace(found.blast_radius, ready=0, has_quorum=False))
    others = [replace(found, name=f"other-{n}") for n in range(3)]
    well = replace(found, name="well", verdict="healthy", findings=(), symptoms=())
    lines = shown([*others, well, lost], width=120, one=False)
    assert lines[0] == "4 workloads: 4 with a problem"
    assert lines[1].startswith("statefulset/lost ") and found.findings[0].title in lines[1]
    assert "1 other workload healthy" in lines and sum("Do:" in line for line in lines) == 1
    assert lines[6].startswith("statefulset/lost in prod: problem"), "the worst is shown in full"
    assert lines[-2:] == ["Diagnose the next one (-v shows all):", "  quorate diagnose statefulset/other-0 -n prod"]
    dumped = shown([*others, well, lost], width=120, one=False, arguments=("--dump", "a b"))
    assert dumped[-1] == "  quorate diagnose statefulset/other-0 -n prod --dump 'a b'"
    few = shown([*others[:2], well], width=120, one=False)
    assert sum("Do:" in line for line in few) == 2


def test_the_object_at_fault_stands_above_what_it_affects() -> None:
    """The group with the worst consequence comes first, also if its cause has no pods that could be missing."""
    found = answer(next(c for c in SCENARIOS if c.cause == "crash-application"))
    bare = replace(found.blast_radius, desired=0, ready=0, has_quorum=None, claims_at_risk=())
    policy = replace(found, kind="NetworkPolicy", name="closed", blast_radius=bare, onset=None)
    first = replace(found.findings[0], caused_by=ObjectRef("NetworkPolicy", found.namespace, "closed"))
    caller = replace(found, name="caller", findings=(first,), blast_radius=replace(found.blast_radius, ready=0))
    other = replace(found, kind="CronJob", name="backup", blast_radius=bare)
    lines = shown([other, policy, caller], width=None, one=False)
    assert [line.split()[0] for line in lines[1:4]] == ["networkpolicy/closed", "statefulset/caller", "cronjob/backup"]
    assert lines[2].endswith("  caused by networkpolicy/closed")


def test_healthy_objects_are_not_repeated_below_the_table() -> None:
    found = answer(next(c for c in SCENARIOS if c.cause == "crash-application"))
    well = replace(found, name="well", verdict="healthy", findings=(), symptoms=(), playbook=None)
    assert len([line for line in shown([found, well]) if "statefulset/well" in line]) == 1


def test_progress_is_shown_too() -> None:
    head, line = shown([answer(next(c for c in SCENARIOS if c.cause == "rollout-in-progress"))], width=None, one=False)
    assert head == "1 workload: 1 in progress" and "progressing: " in line


def test_fix_is_offered_where_it_can_act() -> None:
    found = answer(next(c for c in SCENARIOS if c.cause == "broken-rollback"))
    offer = f"quorate diagnose statefulset/{found.name} -n prod --fix"
    assert any(offer in line for line in shown([found], live=True))
    assert not any("--fix" in line for line in shown([found]))


def test_markup_in_objects_is_escaped() -> None:
    found = answer(next(c for c in SCENARIOS if c.cause == "crash-application"))
    evil = replace(
        found, headline="[red]x[/]", findings=(replace(found.findings[0], sentence="[bold]gone[/bold] [/]"),)
    )
    assert any("[bold]gone[/bold] [/]" in line for line in shown([evil]))


def test_what_was_not_read_is_a_line_for_each_reason() -> None:
    unread = [
        UnreadResource("events", "prod", "forbidden"),
        UnreadResource("nodes", "", "forbidden"),
        UnreadResource("jobs.batch", "", "not served"),
    ]
    assert terminal.render(Document("", notes(["a remark"], unread))).splitlines() == [
        "a remark",
        "not read (forbidden): events in prod, nodes",
        "not read (not served): jobs.batch",
    ]
