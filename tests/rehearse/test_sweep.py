"""Which rehearsals a sweep has, and their summary."""

from collections.abc import Sequence

import orjson
import pytest
from quorate.rehearse.sweep.report import SweepReport, distribution, plot_file, summarise
from quorate.rehearse.sweep.sweeping import (
    Case,
    CaseResult,
    GridError,
    ReplayCommand,
    choices,
    combinations,
    from_data,
    seeds,
    to_data,
)

from quorate.drills.verdict import Outcome, Verdict
from quorate.kube.clock import SECOND

GRID = combinations([choices("--replicas", "kafka=3,5"), choices("--zones", "1")])


def outcome(verdict: Verdict, seconds: int, lost: int = 0) -> Outcome:
    why = f"{verdict}: no writes for {seconds}s: kafka-{seconds} down"
    return Outcome("kafka", "chaos", verdict, 1.0, seconds * SECOND, None, 0, lost, why, sets=("kafka",))


def report(outcomes: Sequence[Outcome], *errors: CaseResult) -> SweepReport:
    results = [*(CaseResult((o,), {"kafka": "Kafka"}) for o in outcomes), *errors]
    return summarise(GRID[:1], range(len(results)), {Case(GRID[0], seed): r for seed, r in enumerate(results)})


def test_seeds() -> None:
    assert seeds("3") == range(3) and seeds("100-199") == range(100, 200) and seeds("7-7") == range(7, 8)
    for text in ("", "0", "-3", "3-", "9-3", "x", "1.5"):
        with pytest.raises(GridError):
            seeds(text)


def test_every_value_meets_every_other() -> None:
    grid = combinations([choices("--set", "failover=1s,2s"), choices("--zones", "1,3")])
    assert [[c.argument for c in combination] for combination in grid] == [
        ["failover=1s", "1"],
        ["failover=1s", "3"],
        ["failover=2s", "1"],
        ["failover=2s", "3"],
    ]
    assert combinations([]) == ((),)
    assert [choice.label for choice in GRID[0]] == ["kafka replicas", "zones"]


def test_figures_are_outages_that_occurred() -> None:
    found = distribution([n * SECOND for n in range(100, 0, -1)])
    assert [d // SECOND for d in (found.median, found.p95, found.worst)] == [50, 95, 100]
    assert distribution([]).worst == 0 and distribution([3]).median == 3


def test_the_worst_seeds_come_first_one_for_each_reason() -> None:
    outcomes = [
        outcome("pass", 1),
        outcome("degraded", 50),
        outcome("fail", 3),
        outcome("fail", 2, lost=9),
        outcome("fail", 3),
    ]
    (row,) = report(outcomes).rows
    assert [seed for seed, _ in row.worst] == [3, 1, 0]  # other seconds or another member are no other reason
    assert row.verdicts == {"fail": 3, "degraded": 1, "pass": 1} and row.losses == (1, 9)


def test_the_page_separates_what_was_set_from_what_happened() -> None:
    found = plot_file(report([outcome("fail", 3)]), ReplayCommand(["kafka.yaml"], ["chaos"]), ".html")
    assert "<p>kafka replicas 3, zones 1; judged as" in found and "fail</span>: fail: no writes for 3s" in found


def test_errors_are_counted_by_message() -> None:
    found = report([outcome("pass", 1)], CaseResult(error="a"), CaseResult(error="b"), CaseResult(error="a"))
    assert [(e.message, e.seeds) for e in found.errors] == [("a", (1, 3)), ("b", (2,))]
    assert (found.played, found.total) == (4, 4)


def test_a_result_survives_its_journal() -> None:
    case, result = Case(GRID[1], 7), CaseResult((outcome("fail", 3, lost=2),), {"kafka": "Kafka"}, ("careful",))
    assert from_data(orjson.loads(orjson.dumps(to_data(case, result)))) == (case, result)


def test_the_command_can_be_pasted() -> None:
    command = ReplayCommand(["my manifests/"], ["chaos", "kill"])
    assert command(GRID[0], 7, "kill") == (
        "quorate rehearse 'my manifests/' --replicas kafka=3 --zones 1 --drill kill --seed 7 --no-fixes"
    )
    assert "--drill chaos --drill kill" in command(GRID[0], 7)
