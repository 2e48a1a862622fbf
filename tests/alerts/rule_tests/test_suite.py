"""Rules are simulated by Prometheus' engine in drills: their verdicts, the gaps, the formats, and the unit tests."""

import json
import subprocess
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
from click.testing import CliRunner
from tests.programs import program

from quorate.alerts.rule_tests.deploying import deploy_sample
from quorate.alerts.rule_tests.report import report_data, result_formats
from quorate.alerts.rule_tests.suite import Result, Selection, check_folder, read_suite, run_suite, write_unit_tests
from quorate.alerts.rule_tests.verdicts import outages
from quorate.cli.main import app
from quorate.monitoring.alerting import prometheus_rule

PROMTOOL = program("promtool") or ""
pytestmark = pytest.mark.skipif(not PROMTOOL, reason="no promtool here: tools/prometheus.sh fetches it")
EXAMPLES = Path(__file__).parents[3] / "examples"
READY = "kube_statefulset_status_replicas_ready"


def alert(name: str, expr: str, hold: str = "0s", severity: str = "warning", **annotations: str) -> dict[str, Any]:
    return {"alert": name, "expr": expr, "for": hold, "labels": {"severity": severity}, "annotations": annotations}


RULES = [
    {
        "record": "kafka:ready",
        "expr": f'max without (job) ({READY}{{namespace="prod", statefulset=~"kafka.*", job="ksm"}})',
    },
    alert(
        "Lost",
        "kafka:ready < 2",
        "3m",
        "critical",
        quorate_drill="quorum-loss",
        quorate_within="5m",
        summary='"{{ $labels.statefulset }}" has\n{{ $value }} 🔥',
    ),
    alert("Late", f"{READY} < 2", "10m", quorate_drill="quorum-loss", quorate_within="5m"),
    alert("Noisy", f"{READY} < 3"),
    alert("Always", f"{READY} > 0"),
    alert("Watchdog", "vector(1)", severity="none"),
    alert("Patient", f"{READY} < 2", "2h"),
    alert("Misspelt", "kube_statefulset_status_replica_ready < 2"),
    alert("WrongValue", 'kube_node_status_condition{condition="ready", status="true"} == 0'),
    alert("WrongLabel", f'{READY}{{sts="db"}} < 2'),
    alert("OtherExporter", "pg_up == 0"),
    alert("OtherJob", 'absent(up{job="api"})'),
    alert("Ambiguous", f"{READY} * on (namespace) kube_pod_info"),
]


@pytest.fixture(scope="module")
def result(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Result]:
    file = tmp_path_factory.mktemp("rules") / "rules.json"
    file.write_text(json.dumps({"groups": [{"name": "g", "rules": RULES}]}, ensure_ascii=False))
    yield run_suite(
        read_suite(Selection([str(file)], drills=["rolling-update", "quorum-loss", "member-unready"])), deploy_sample()
    )


@pytest.mark.parametrize(
    ("name", "status", "fails", "text"),
    [
        ("Lost", "fires", False, ""),
        ("Late", "fires", True, "after 11m, not within 5m"),
        ("Noisy", "noisy", True, "in a normal operation: rolling-update after 30s"),
        ("Always", "always", True, "in a healthy cluster"),
        ("Watchdog", "always", False, ""),
        ("Patient", "silent", False, "holds for only 29m (in quorum-loss), and its `for` is 2h"),
        ("Misspelt", "silent", False, f"did you mean {READY}?"),
        ("WrongValue", "silent", False, 'has condition="ready" (did you mean Ready?)'),
        ("WrongLabel", "silent", False, "has no label sts here (found: namespace, statefulset)"),
        ("OtherExporter", "untestable", False, "pg_up (postgres-exporter)"),
        ("OtherJob", "untestable", False, 'up{job="api"}'),
        ("Ambiguous", "error", True, "many-to-many"),
    ],
)
def test_the_verdict_on_a_rule(result: Result, name: str, status: str, fails: bool, text: str) -> None:
    (verdict,) = (v for v in result.verdicts if v.rule.name == name)
    assert (verdict.status, bool(verdict.failures)) == (status, fails)
    assert text in " ".join((verdict.why, *verdict.failures))


def test_an_outage_must_page(result: Result) -> None:
    (outage,) = report_data(result)["outages"]
    assert (outage["application"], outage["page"]) == ("prod/kafka", {"alert": "Lost", "afterSeconds": 240})
    tickets = result.verdicts[1:]
    gaps = tuple(outages(tickets, result.drills, result.inputs))
    unpaged = replace(result, verdicts=(), outages=gaps)
    assert unpaged.exit_code == 1
    assert "quorum-loss: prod/kafka is down for 30m, and no alert pages" in result_formats(unpaged).render("text")


def test_the_formats_agree(result: Result) -> None:
    summary = report_data(result)["summary"]
    assert summary.startswith(
        "1 of 12 alerts fires in its drill and stays silent in 1 normal operation; 1 fires in a normal"
    )
    assert result_formats(result).render("text").splitlines()[0] == summary
    assert "| quorum-loss | Lost | 4m | by 5m |" in result_formats(result).render("markdown")
    failed = [
        case.get("name") for case in fromstring(result_formats(result).render("junit")).iterfind(".//testcase[failure]")
    ]
    assert failed == ["Late", "Noisy", "Always", "Ambiguous"]


def test_unit_tests_pass_until_the_rule_changes(result: Result, tmp_path: Path) -> None:
    assert write_unit_tests(result, tmp_path) == 3
    check_folder(tmp_path)
    rules = (tmp_path / "rules.yaml").read_text()

    def passes(name: str, old: str = "", new: str = "") -> bool:
        assert old in rules
        (tmp_path / "rules.yaml").write_text(rules.replace(old, new))
        command = [PROMTOOL, "test", "rules", str(tmp_path / f"{name}.test.yaml")]
        return subprocess.run(command, capture_output=True, check=False).returncode == 0

    assert passes("Lost")
    assert not passes("Noisy")
    for old, new in (("ready < 2", "ready < 1"), ("ready < 2", "ready < 3"), (": 3m", ": 2m"), (": 3m", ": 4m")):
        assert not passes("Lost", old, new), new


def test_our_rules_on_a_day_and_on_made_up_series() -> None:
    names = ["QuorateDeploymentPausedForgotten", "QuorateLeaderChurn", "QuorateQuorumLost"]
    drills = ["slow-first-start", "deployment-paused", "leader-churn"]
    simulated = run_suite(read_suite(Selection(alerts=names, drills=drills)), deploy_sample())
    found = {v.rule.name: (v.main and v.main.after // 3600, v.is_synthetic) for v in simulated.verdicts}
    assert found == dict(zip(names, [(24, False), (0, True), (None, False)], strict=True))
    assert simulated.exit_code == 0 and not any(drill.skipped for drill in simulated.drills)


def run(*words: str) -> Any:
    done = CliRunner().invoke(app, ["alerts", "test", *words, "-o", "json"], catch_exceptions=False)
    return json.loads(done.stdout)


def test_manifests_keep_their_names_and_their_faults() -> None:
    manifests = str(EXAMPLES / "spoiled" / "etcd-no-anti-affinity.yaml")
    assert run(manifests, "--alertname", "QuorateQuorumLost", "--drill", "node-crash")["rules"][0]["fires"] == [
        {"drill": "node-crash", "application": "etcd", "afterSeconds": 240, "stepSeconds": 30}
    ]


@pytest.mark.parametrize(("rule", "code"), [(alert("Down", f"{READY} < 2", "2m", "critical"), 0), (RULES[-3], 2)])
def test_the_rules_in_the_manifests_are_tested(rule: Any, code: int, tmp_path: Path) -> None:
    resource = prometheus_rule([{"name": "g", "rules": [rule]}], "own", "", {})
    (tmp_path / "rules.json").write_text(json.dumps(resource))
    found = run(str(EXAMPLES / "etcd.yaml"), str(tmp_path / "rules.json"), "sts/etcd", "--drill", "quorum-loss")
    assert ([one["alert"] for one in found["rules"]], found["exitCode"]) == ([rule["alert"]], code)


def test_an_application_that_cannot_be_simulated_is_not_a_pass(tmp_path: Path) -> None:
    """The other one is still tested, in the namespace of -n."""
    broken = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "broken"}, "spec": {}}
    rules = prometheus_rule(
        [{"name": "g", "rules": [alert("Down", f'{READY}{{namespace="shop"}} < 2', "2m", "page")]}], "r", "", {}
    )
    (tmp_path / "more.json").write_text(json.dumps(broken) + json.dumps(rules))
    found = run(str(EXAMPLES / "etcd.yaml"), str(tmp_path / "more.json"), "-n", "shop", "--drill", "quorum-loss")
    assert (found["exitCode"], found["passed"], found["rules"][0]["status"]) == (2, False, "fires")
    assert len(found["untested"]) == 1 and "statefulset/broken in shop" in found["untested"][0]


def test_the_drills_are_listed_without_a_cluster() -> None:
    assert run("--list")["drills"][0] == {
        "drill": "healthy",
        "about": "Nothing happens.",
        "normal": True,
        "synthetic": False,
    }


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (["--sample", "--alertname", "QuorateQuorumLots"], "did you mean QuorateQuorumLost?"),
        (["--sample", "--drill", "node-crush"], "did you mean node-crash?"),
        (["--sample", "--expect", "{}/rules.yaml"], "unknown drill"),
        (["--unit-tests", "{}"], "was not generated"),
        ([str(EXAMPLES / "rules" / "alerts.yaml")], "use --rules"),
        (["--sample", "-n", "prod"], "--sample replaces"),
        ([str(EXAMPLES / "etcd.yaml"), "sts/db"], "found: statefulset/etcd"),
    ],
)
def test_unusable_input(words: list[str], message: str, tmp_path: Path) -> None:
    (tmp_path / "rules.yaml").write_text("QuorateQuorumLost: fire\n")
    done = CliRunner().invoke(app, ["alerts", "test", *(word.replace("{}", str(tmp_path)) for word in words)])
    assert done.exit_code != 0 and message in f"{done.output} {done.exception}"
