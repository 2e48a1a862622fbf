"""A second rehearsal of the same manifests."""

from pathlib import Path

import pytest

from quorate.drills.drill_file import drill_named
from quorate.drills.trial import Recording
from quorate.rehearse import cached_drills
from quorate.rehearse.api import rehearse_manifests
from quorate.sources.manifests.reader import read_manifests

MANIFESTS = read_manifests([str(Path(__file__).parents[2] / "examples/spoiled/etcd-no-budget.yaml")])


def rehearsed(*drills: str, seed: int = 0, **options):
    return rehearse_manifests(MANIFESTS, [*map(drill_named, drills)], seed=seed, jobs=1, **options)


def test_it_simulates_nothing_and_has_the_same_report(monkeypatch: pytest.MonkeyPatch) -> None:
    first = rehearsed("node-drain")
    monkeypatch.setattr("quorate.simulator.checkpoint.Checkpoint.load", None)
    second = rehearsed("node-drain")
    assert first.fixes and (second.findings, second.warnings) == (first.findings, first.warnings)
    assert [a.judged_as for a in second.workloads] == [a.judged_as for a in first.workloads]


@pytest.mark.parametrize("other", [{"drills": ["node-crash"]}, {"seed": 1}, {"recording": Recording(timeline=True)}])
def test_what_is_not_known_is_simulated(other: dict, monkeypatch: pytest.MonkeyPatch) -> None:
    rehearsed("pod-delete", prove=False)
    ran, run, options = [], cached_drills.run_drill, dict(other)
    monkeypatch.setattr(cached_drills, "run_drill", lambda task: ran.append(task) or run(task))
    report = rehearsed(*options.pop("drills", ["pod-delete"]), prove=False, **options)
    assert len(ran) == len(report.outcomes) == 1
