"""The report fits every width, has colours only in a terminal, and contains valid YAML."""

import re

import pytest
import yaml
from tests.rehearse.conftest import Etcd
from tests.rehearse.formats import rehearsal_formats

from quorate.kube.clock import MILLISECOND, MINUTE, SECOND
from quorate.rehearse.report.formats import duration_cell


def shown(report, width: int) -> str:
    return rehearsal_formats(report).render("text", width)


@pytest.fixture(scope="module")
def ill(rehearse):
    return rehearse(Etcd().without_budget(), "node-drain", "pod-delete", prove=True)


@pytest.mark.parametrize("width", [60, 80, 100, 120, 200])
def test_lines_fit_the_width_without_trailing_spaces(ill, width: int) -> None:
    text = shown(ill, width)
    table = text.split("Fixes, most effective first")[0]
    assert max(map(len, table.splitlines())) <= max(width, 64)
    assert not re.search(r"[ \t]+$", text, re.MULTILINE)
    assert "\x1b" not in text


def test_columns_line_up(ill) -> None:
    head, *rows = shown(ill, 120).splitlines()[3:6]
    at = head.index("REASON")
    assert [head.index(c) for c in ("VERDICT", "DOWNTIME")] == [12, 21]
    assert rows[0][at:].startswith("no writes for 8") and rows[0][at - 2 : at] == "  "
    assert all(row[: head.index("DOWNTIME")].split() for row in (rows[0],))


def test_long_reasons_move_below_in_a_narrow_terminal(ill) -> None:
    lines = shown(ill, 80).splitlines()
    assert lines[6].startswith("  no writes for 8.5s: etcd-0 and etcd-1 down (evicted);")
    assert any(line.startswith("pod-delete ") and line.endswith("  failover in 100ms") for line in lines)


def test_colour_is_for_terminals(ill, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("NO_COLOR", raising=False)
    for name, value in {"FORCE_COLOR": "1", "TERM": "xterm", "COLUMNS": "120"}.items():
        monkeypatch.setenv(name, value)
    rehearsal_formats(ill).print("text")
    text = capsys.readouterr().out
    assert "\x1b[1;31mfail" in text and "\x1b[32mpass" in text
    assert re.sub(r"\x1b\[[0-9;]*m", "", text) == shown(ill, 120)


def test_the_yaml_of_a_fix_is_valid(ill) -> None:
    text = shown(ill, 60)
    block = re.search(r"a new object:\n((?:     .*\n)+)", text)
    assert block is not None
    assert yaml.safe_load(block[1]) == ill.fix_evaluation.fixes[0].proposal.fix.edits[0].new
    assert "To do: apply this fix. Then every drill passes." in text


def test_no_fixes_section_without_an_evaluation(etcd, rehearse) -> None:
    report = rehearse(etcd.without_budget(), "node-drain")
    assert report.fix_evaluation is None and "Fixes" not in shown(report, 160)
    assert shown(report, 160).endswith("\n\nTo do: run without --no-fixes to see what helps.\n")


def test_the_last_line_says_when_there_is_nothing_to_do(etcd, rehearse) -> None:
    assert shown(rehearse(etcd, "pod-delete", prove=True), 120).endswith("\n\nNothing to do: every drill passes.\n")


def test_a_manual_step_that_no_manifest_avoids_is_nothing_to_do(etcd, rehearse) -> None:
    report = rehearse(etcd, "volume-loss", prove=True)
    assert [o.verdict for o in report.outcomes] == ["degraded"]
    assert shown(report, 120).endswith("Nothing to do: every drill passes, except for a manual step in volume-loss.\n")


def test_the_model_and_the_clients_are_named(recorded) -> None:
    text = " ".join(shown(recorded, 120).split())
    assert "model: measured with etcd" in text and "These are the group's outages." in text
    assert "one without a timeout can hang for 15m in node-crash." in text


def test_no_effective_fix(etcd, rehearse) -> None:
    etcd.set["metadata"]["annotations"] = {"quorate.dev/settings": "failover=10m"}
    text = shown(rehearse(etcd, "node-crash", prove=True), 120)
    assert text.endswith("To do: read each drill's reason; no known fix improves a verdict.\n")


def test_what_else_helps(etcd, rehearse) -> None:
    etcd.set["metadata"]["annotations"] = {"quorate.dev/judged-as": "vault-single"}
    etcd.spec["replicas"] = 1
    text = " ".join(shown(rehearse(etcd, "node-crash"), 120).split())
    assert 'etcd-0 has no failover, so each of its restarts is an outage. To change that: storage "raft".' in text
    assert "Each restart of a member of etcd needs manual intervention. To avoid that: auto-unseal" in text
    assert text.endswith("kubectl taint nodes NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.")


def test_remaining_problems(etcd, rehearse) -> None:
    etcd.set["metadata"]["annotations"] = {"quorate.dev/settings": "failover=31s"}
    text = shown(rehearse(etcd.without_budget(), "node-drain", "node-crash", prove=True), 120)
    assert text.endswith("To do: apply this fix. These problems remain: node-crash degraded.\n")


def test_skipped_drills_have_no_figures(etcd, rehearse) -> None:
    etcd.spec["replicas"] = 1
    text = shown(rehearse(etcd, "scale-down-up"), 160)
    row = text.splitlines()[4].split()
    assert row[:6] == ["scale-down-up", "skipped", "-", "-", "-", "-"]
    assert text.startswith("statefulset/etcd in default: 1 member; seed 0\n")


@pytest.mark.parametrize(
    ("span", "text"),
    [
        (0, "-"),
        (1, "100ms"),
        (1427 * MILLISECOND, "1.4s"),
        (59 * SECOND, "59s"),
        (MINUTE, "1m"),
        (15 * MINUTE + 38 * SECOND + 400 * MILLISECOND, "15m38s"),
        (20 * MINUTE, "20m"),
        (90 * MINUTE, "1h30m"),
    ],
)
def test_spans(span: int, text: str) -> None:
    assert duration_cell(span) == text
