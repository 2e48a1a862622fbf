"""The simulator against the runs on a real cluster in measured/. `python tools/measure_drills.py compare` shows the details."""

from dataclasses import replace

import pytest
from msgspec import structs
from tools import measure_drills as tool

REGENERATE = "if that is intended, run: python tools/measure_drills.py page"


@pytest.mark.parametrize("name", tool.names())
def test_a_manifest_is_as_it_was_measured(name: str) -> None:
    measured = tool.stored(name)
    assert tool.digest_of(tool.ROOT / measured.manifest) == measured.digest, "measure it again, or keep a copy"


def test_no_real_loss_is_predicted_as_safe() -> None:
    assert not [(one.name, one.run.drill) for one in tool.compare_all() if one.misses_loss]


def test_nor_is_it_if_only_the_manifest_is_known() -> None:
    losses = [one for one in tool.compare_all() if one.run.observed.lost_writes]
    assert losses
    assert not [(one.name, one.run.drill) for one in losses if not tool.without_conditions(one).loses_writes]


def test_the_cases_of_eight_systems_agree_in_verdict_and_outage() -> None:
    cases = tool.cases_of(tool.parts_of(tool.compare_all())[0])
    assert len({case.system for case in cases}) >= 8
    assert sum(case.verdict_agrees for case in cases) >= 0.95 * len(cases)
    assert sum(case.outage_agrees for case in cases) >= 0.9 * len(cases)


def test_the_misses_are_the_known_ones() -> None:
    assert tool.names()
    assert tool.known_misses(tool.compare_all()) == tool.MISSES.read_text().splitlines(), REGENERATE


def test_the_page_is_current() -> None:
    assert tool.page_text(tool.compare_all()) == tool.PAGE.read_text(), REGENERATE


def test_a_run_that_is_worse_than_predicted_is_a_miss() -> None:
    one = tool.compare_all()[0]
    safe = structs.replace(one.run.observed, verdict="pass", longest_outage=1, lost_writes=0)
    worse = structs.replace(safe, verdict="fail", longest_outage=2.5, lost_writes=1)
    missed = replace(one, worst=safe, run=structs.replace(one.run, observed=worse))
    assert missed.misses == ["verdict", "outage", "loss"] and missed.is_too_kind
    lucky = replace(one, worst=worse, run=structs.replace(one.run, observed=safe))
    assert lucky.misses == ["verdict", "outage"] and not lucky.is_too_kind
    unlucky = replace(lucky, run=missed.run)
    assert [case.misses for case in tool.cases_of([lucky, unlucky])] == [[]]
    assert [case.misses for case in tool.cases_of([replace(lucky, worst=safe), missed])] == [missed.misses]
