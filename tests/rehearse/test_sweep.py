"""The variants of a sweep, and the summary of their seeds."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from quorate.drills.verdict import Outcome, Verdict
from quorate.kube.clock import SECOND
from quorate.rehearse.engine import Part, Rehearsal
from quorate.rehearse.options import RehearsalOptions
from quorate.rehearse.report.sweep import Repeat, sweep_formats
from quorate.rehearse.sweep import Choice, Sweep, distribution, with_variant

VARIANT = (Choice("replicas", "kafka", 3), Choice("zones", "", 1), Choice("assume", "failover", "2s"))
SweepOf = Callable[..., Sweep]


def outcome(verdict: Verdict, seconds: int, lost: int = 0) -> Outcome:
    why = f"{verdict}: no writes for {seconds}s: etcd-{seconds} down"
    return Outcome("etcd", "chaos", verdict, 1.0, seconds * SECOND, None, 0, lost, why)


@pytest.fixture
def sweep_of(etcd: Any, rehearse: Any) -> SweepOf:
    """sweep_of(outcome, outcome or error, ...) has one seed for each."""
    report = rehearse(etcd, "pod-delete")

    def create(first: Outcome, *others: Outcome | str) -> Sweep:
        seeds = {seed: one if isinstance(one, str) else (one,) for seed, one in enumerate(others, 1)}
        part = Part(replace(report, outcomes=(first,), other_seeds=seeds), (), {})
        return Sweep(range(len(others) + 1), {VARIANT: Rehearsal("", (part,))})

    return create


def test_a_variant_sets_its_options() -> None:
    options = with_variant(RehearsalOptions(), VARIANT)
    assert (options.cluster.replicas, options.cluster.zones) == ({"kafka": 3}, 1)
    assert options.judgement.settings == {"failover": "2s"}
    assert [choice.label for choice in VARIANT] == ["kafka replicas", "zones", "failover"]


def test_percentiles_are_outages_that_occurred() -> None:
    found = distribution([n * SECOND for n in range(100, 0, -1)])
    assert [d // SECOND for d in (found.median, found.p95, found.worst)] == [50, 95, 100]
    assert distribution([]).worst == 0 and distribution([3]).median == 3


def test_the_worst_seeds_come_first_one_for_each_reason(sweep_of: SweepOf) -> None:
    failures = outcome("fail", 3), outcome("fail", 2, lost=9), outcome("fail", 3)
    (row,) = sweep_of(outcome("pass", 1), outcome("degraded", 50), *failures).rows
    assert [seed for seed, _ in row.worst] == [3, 1]  # other seconds or another member are no other reason
    assert row.verdicts == {"fail": 3, "degraded": 1, "pass": 1} and row.lost_writes == [9]


def test_errors_are_counted_by_message_and_are_no_pass(sweep_of: SweepOf) -> None:
    sweep = sweep_of(outcome("pass", 1), "a", "b", "a")
    assert [(error.message, error.seeds) for error in sweep.errors] == [("a", [1, 3]), ("b", [2])]
    formats = sweep_formats(sweep, Repeat(["etcd.yaml"]), ("fail",))
    assert formats.exit_code == 2 and "Nothing to do" not in formats.render("text")
    assert '"message": "b"' in formats.render("json")


def test_the_command_can_be_pasted() -> None:
    command = Repeat(["my manifests/"], ["chaos", "kill"])
    assert command(VARIANT, 7, "kill") == (
        "quorate rehearse 'my manifests/' --replicas kafka=3 --zones 1 --assume failover=2s --drill kill --seed 7"
    )
    assert "--drill chaos --drill kill" in command(VARIANT, 7)
