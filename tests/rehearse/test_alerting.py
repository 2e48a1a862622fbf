"""Prometheus' engine on the drills of a group whose members share a node."""

from collections.abc import Callable
from typing import Any

import pytest
import yaml
from tests.programs import program
from tests.rehearse.formats import rehearsal_formats

from quorate.drills.trial import Recording
from quorate.kube.clock import MINUTE, SECOND
from quorate.rehearse.alerting import AlertJudge
from quorate.rehearse.engine import Report

pytestmark = pytest.mark.skipif(program("promtool") is None, reason="no promtool here: tools/prometheus.sh fetches it")
CRASH, DELETE = ("etcd", "node-crash"), ("etcd", "pod-delete")
READY = "kube_statefulset_status_replicas_ready"


@pytest.fixture
def judged(etcd: Any, rehearse: Callable[..., Any], tmp_path: Any) -> Callable[..., Report]:
    """judged(rule, ...) rehearses with these rules, without any with the default ones."""

    def call(*rules: dict[str, str]) -> Report:
        file = tmp_path / "rules.yaml"
        file.write_text(yaml.safe_dump({"groups": [{"name": "g", "rules": list(rules)}]}))
        judge = AlertJudge([str(file)] if rules else [])
        report: Report = judge(
            rehearse(etcd.without_spread(), "node-crash", "pod-delete", recording=Recording(scrape=judge.scrape))
        )
        assert report.outcomes[0].longest_outage > 10 * MINUTE
        return report

    return call


def test_the_default_rules(judged: Callable[..., Report]) -> None:
    report = judged()
    assert report.alerts is not None
    names = [alert.name for alert in report.alerts.firing[CRASH]]
    assert names[:2] == ["QuorateQuorumLost", "QuorateMemberOnLostNode"]
    first = report.alerts.firing[CRASH][0]
    assert 3 * MINUTE < first.after <= 5 * MINUTE, "the node is noticed within a minute, the alert waits for three"
    assert (report.alerts.firing[DELETE], report.alerts.always, report.alerts.unjudged) == ((), (), {})
    assert report.alerts.marks()[CRASH][0] == (first.after, "QuorateQuorumLost")
    assert not any(map(report.alerts.is_unnoticed, report.outcomes))


def test_a_drill_that_nobody_would_hear_of(judged: Callable[..., Report]) -> None:
    report = judged(
        {"alert": "Watchdog", "expr": "vector(1)"},
        {"alert": "Fyi", "expr": f"{READY} < 2", "labels": {"severity": "info"}},  # type: ignore[dict-item]
        {"alert": "NoLeader", "expr": "etcd_server_has_leader == 0"},
    )
    assert report.alerts is not None
    assert [report.alerts.is_unnoticed(outcome) for outcome in report.outcomes] == [True, False]
    text = rehearsal_formats(report).render("table").partition("Alerts that would fire in each drill\n")[2]
    crash, delete, *notes = text.partition("\n\n")[0].splitlines()
    assert crash.startswith("node-crash  Fyi after ") and ": nobody would hear that nothing was written for 1" in crash
    assert delete == "pod-delete  none"
    assert notes == [
        "Fires before anything happens: Watchdog.",
        "Cannot be judged here: NoLeader (the simulated cluster has no etcd_server_has_leader).",
    ]
    assert "❌ nobody would hear that nothing was written" in rehearsal_formats(report).render("markdown")


def test_recording_rules_and_rules_that_fail(judged: Callable[..., Report]) -> None:
    """A rule that the engine cannot evaluate is named, and hides no other."""
    report = judged(
        {"record": "lost", "expr": f"{READY} < bool 2"},
        {"record": "double", "expr": "kube_statefulset_replicas * on (namespace) kube_pod_info"},
        {"alert": "Lost", "expr": "avg_over_time(lost[5m]) > 0.5", "for": "1m"},
        {"alert": "Double", "expr": "double > 0"},
        {"alert": "Many", "expr": "kube_statefulset_replicas * on (namespace) kube_pod_info"},
        {"alert": "Created", "expr": "time() - kube_pod_created < 60"},
        {"alert": "Slow", "expr": f"{READY} < 2", "for": "1h"},
    )
    assert report.alerts is not None
    assert report.alerts.unjudged.keys() == {"Double", "Many"}
    assert "many-to-many matching not allowed" in report.alerts.unjudged["Double"]
    assert {alert.name for alert in report.alerts.firing[CRASH]} == {"Lost", "Created"}
    (created,) = report.alerts.firing[DELETE]
    assert (created.name, created.after) == ("Created", 30 * SECOND)
