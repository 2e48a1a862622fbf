"""Prometheus' rule engine: its answers, its errors, and what to do without it."""

import os
from pathlib import Path

import pytest
from tests.programs import program

from quorate.monitoring import promtool
from quorate.monitoring.promtool import Promtool, PromtoolError
from quorate.monitoring.rule_engine import EngineTask

needs_promtool = pytest.mark.skipif(
    program("promtool") is None, reason="no promtool here: tools/prometheus.sh fetches it"
)


def group(*rules: dict[str, str]) -> dict[str, object]:
    return {"name": "g", "rules": list(rules)}


@needs_promtool
def test_answers_of_several_tasks() -> None:
    series = {'a{x="1, \\"}"}': "1+0x3", 'a{x="2"}': "2+0x3", "b": "1+1x3"}
    queries = ("c", "a < 2 # the first", "a > 5", "a * on () b")
    rising = EngineTask((group({"record": "c", "expr": "b * 2"}),), series, 4, 30, queries)
    silent = EngineTask((), {"b": "1+0x1"}, 2, 30, ("b > 1",))
    first, second = Promtool()([rising, silent])
    assert first.answers[:3] == ([({"__name__": "c"}, 8)], [({"__name__": "a", "x": '1, "}'}, 1)], [])
    assert str(first.answers[3]).startswith("multiple matches for labels")
    assert second.answers == ([],)


@needs_promtool
def test_a_rule_that_fails_is_named() -> None:
    task = EngineTask(
        (group({"record": "c", "expr": "b * on () a"}),), {'a{x="1"}': "1", 'a{x="2"}': "1", "b": "1"}, 1, 30, ("c",)
    )
    (result,) = Promtool()([task])
    assert result.failed_rules["c"].startswith("found duplicate series for the match group {}")
    assert "[" not in result.failed_rules["c"]


@needs_promtool
def test_rules_that_prometheus_would_not_load() -> None:
    good, bad = group({"alert": "A", "expr": "up"}), group({"alert": "A", "expr": "up >> 1"})
    Promtool().check([("a.yaml:1", [good])])
    with pytest.raises(PromtoolError, match=r'^b\.yaml:3: group "g", rule 1, "A": could not parse expression'):
        Promtool().check([("a.yaml:1", [good]), ("b.yaml:3", [bad])])


def test_without_promtool(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(promtool, "FOLDERS", ())
    monkeypatch.setitem(os.environ, "PATH", str(tmp_path))
    with pytest.raises(PromtoolError, match="promtool not found: install"):
        Promtool()
