"""quorate rehearse --alerts: with and without a value, and what it says when something is missing."""

import json
from pathlib import Path

import pytest
from tests.programs import program

from quorate.cli.main import main
from quorate.monitoring import promtool

ROOT = Path(__file__).parents[2]
ETCD = "examples/etcd.yaml"
needs_promtool = pytest.mark.skipif(
    program("promtool") is None, reason="no promtool here: tools/prometheus.sh fetches it"
)


def run(capsys: pytest.CaptureFixture[str], *arguments: str) -> tuple[object, str, str]:
    with pytest.raises(SystemExit) as end:
        main(["rehearse", *arguments])
    out, err = capsys.readouterr()
    return end.value.code, out, err


@pytest.fixture(autouse=True)
def in_checkout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)


@needs_promtool
@pytest.mark.parametrize("words", [(ETCD, "--alerts", "--no-fixes"), ("--no-fixes", ETCD, "--alerts")])
def test_without_a_value_the_default_rules_are_used(capsys: pytest.CaptureFixture[str], words: tuple[str, ...]) -> None:
    code, out, _ = run(capsys, *words, "--drill", "pod-delete")
    assert code == 0
    assert "Alerts that would fire in each drill\npod-delete  none\n" in out


@needs_promtool
def test_rules_of_ones_own(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    rules = tmp_path / "rules.yaml"
    rules.write_text('groups: [{name: g, rules: [{alert: Away, expr: "kube_statefulset_status_replicas_ready < 3"}]}]')
    words = (ETCD, "--alerts", str(rules), "--drill", "node-crash", "--no-fixes", "-o", "json")
    code, out, _ = run(capsys, *words, "--report", str(page := tmp_path / "report.html"))
    (drill,) = json.loads(out)["alerts"]["drills"]
    assert code == 0
    assert drill.pop("firing") == [{"alert": "Away", "severity": "", "afterSeconds": 60}]
    assert drill == {"workload": "etcd", "drill": "node-crash", "unnoticed": False}
    assert "Away" in page.read_text()


def test_without_promtool(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(promtool, "FOLDERS", ())
    monkeypatch.setenv("PATH", str(tmp_path))
    code, out, err = run(capsys, ETCD, "--alerts")
    assert (code, out) == (2, "")
    assert "--alerts: no promtool found: install Prometheus' promtool" in err


def test_manifests_given_as_rules(capsys: pytest.CaptureFixture[str]) -> None:
    code, _, err = run(capsys, "--alerts", ETCD)
    assert code == 2
    assert f"write: quorate rehearse {ETCD} --alerts" in err
