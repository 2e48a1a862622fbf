"""The plan and the report of a live rehearsal."""

import json
import re
from dataclasses import replace

import pytest
from tests.envelopes import validated
from tests.rehearse.live.results import plan, result

from quorate.kube.clock import SECOND
from quorate.rehearse.live.report import live_formats, outages_agree, plan_document
from quorate.rehearse.live.result import LiveRehearsal
from quorate.report import terminal

WORSE = {"verdict": "fail", "why": "12 acknowledged writes were lost", "longest_outage": 21 * SECOND, "lost_writes": 12}


def render(rehearsal: LiveRehearsal, format: str = "text") -> str:
    return live_formats(rehearsal, ["fail"]).render(format, 80)


def test_the_text_has_predicted_beside_observed_in_80_columns() -> None:
    text = render(result(**WORSE))
    assert re.search(r"^leader-hangs\n  predicted +pass .*\n  observed +fail +21s +3s +1m +12 +1m10s$", text, re.M)
    assert "observed: 12 acknowledged writes were lost" in text
    assert "- volume-loss: it needs --allow-data-loss" in text and "- pod/quorate-probe and its data" in text
    assert "0 of 1 verdict, and 0 of 1 outage" in text and "1 of 1 verdict, and 1 of 1" in render(result())
    assert max(map(len, text.splitlines())) <= 80


@pytest.mark.parametrize(
    "rehearsal",
    [lambda: result(lost_writes=None), lambda: replace(result(), left=("the cordon of node a: forbidden",))],
    ids=["not read back", "not restored"],
)
def test_what_is_unknown_or_left_is_no_pass(rehearsal) -> None:
    assert "etcd: pass</title>" in render(result(), "html")
    assert "etcd: unknown</title>" in render(rehearsal(), "html")
    assert all(left in render(rehearsal()) for left in rehearsal().left)


def test_the_page_has_both_timelines() -> None:
    assert re.findall(r'aria-label="leader-hangs, (\w+):', render(result(), "html")) == ["predicted", "observed"]


def test_the_data_of_a_plan_and_of_a_result_have_the_schema() -> None:
    planned, done = (validated(json.loads(render(one, "json"))) for one in (plan(), result(**WORSE)))
    assert (planned["drills"][0]["observed"], done["drills"][0]["observed"]["longestOutageSeconds"]) == (None, 21)


def test_the_plan_warns_of_what_its_drills_do() -> None:
    whole, harmless = (terminal.render(plan_document(one), 200) for one in (plan(), result()))
    assert "1. leader-hangs: hang leader; sleep 1m; resume" in whole and "The outages are real." in whole
    assert "its data is gone" in whole and "its data is gone" not in harmless


@pytest.mark.parametrize(("one", "other", "agree"), [(0, 1, True), (0.1, 1.2, False), (20, 10, True), (10, 21, False)])
def test_outages_agree_within_a_factor_of_two_or_a_second(one: float, other: float, agree: bool) -> None:
    assert outages_agree(round(one * SECOND), round(other * SECOND)) is agree
