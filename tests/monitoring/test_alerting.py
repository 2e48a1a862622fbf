"""Prometheus accepts the rules, each alert fires when it should, and each has a runbook page."""

import json
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from click.testing import CliRunner
from tests.monitoring.rule_cases import CASES, JOB, Case
from tests.programs import program

from quorate.cli.main import app
from quorate.diagnose.alerts import playbook_for, target_of, targets_of_alerts
from quorate.diagnose.telemetry import Alert
from quorate.kube.clock import SECOND
from quorate.monitoring.alerting import SETS, Rule, rule_groups, rules, select_rules
from quorate.monitoring.group_metrics import FAMILIES
from quorate.monitoring.kinds import all_metrics
from quorate.monitoring.metrics import JOINED, render
from quorate.monitoring.slo.rules import ALERTS
from quorate.simulator.world import create_world

PAGES = Path(__file__).parents[2] / "docs" / "alerts"
PROMTOOL = program("promtool")
NAMED = {
    "KubeStatefulSetGenerationMismatch",
    "KubeDeploymentGenerationMismatch",
    "KubernetesDeploymentGenerationMismatch",
    "KubeStatefulSetReplicasMismatch",
    "KubeStatefulSetUpdateNotRolledOut",
    "KubeDeploymentReplicasMismatch",
    "KubeDeploymentRolloutStuck",
    "KubePodCrashLooping",
    "KubePodNotReady",
    "KubeContainerWaiting",
    "KubePersistentVolumeErrors",
    "KubePdbNotEnoughHealthyPods",
}
METRIC = re.compile(r"\b((?:kube|quorate)_[a-z_]+)")


def promtool(*words: str) -> str:
    if PROMTOOL is None:
        pytest.skip("no promtool here")
    done = subprocess.run([PROMTOOL, *words], capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.parametrize("job", ["kube-state-metrics", "quorate", 'odd"one', ""])
def test_prometheus_takes_them(tmp_path: Path, job: str) -> None:
    file = tmp_path / "rules.yaml"
    file.write_text(yaml.safe_dump(rule_groups(select_rules(job=job))))
    assert f"{len(rules())} rules found" in promtool("check", "rules", str(file))


def values(given: Any, minutes: int) -> str:
    if isinstance(given, str):
        return given
    if isinstance(given, tuple):
        first, second = given
        return f"{first}+0x{minutes // 2} {second}+0x{minutes}"
    return f"{given}+0x{minutes + 1}"


def promtool_test(case: Case) -> dict[str, Any]:
    alert, _, minutes, series, fires = case
    made = []
    for name, labels, value in series:
        inside = ",".join(f"{k}={json.dumps(v)}" for k, v in {**labels, **JOB}.items())
        made.append({"series": f"{name}{{{inside}}}", "values": values(value, minutes).strip()})
    (rule,) = [rule for rule in rules() if rule.alert == alert]
    expected = [{"exp_labels": {**labels, "severity": rule.severity}} for labels in fires]
    return {
        "interval": "1m",
        "input_series": made,
        "alert_rule_test": [{"eval_time": f"{minutes}m", "alertname": alert, "exp_alerts": expected}],
    }


def with_two_exporters(case: Case) -> Case:
    """The same case in a named cluster, and with every series twice."""
    alert, about, minutes, series, fires = case
    twice = [(name, {"cluster": "a", **labels, "instance": i}, value) for name, labels, value in series for i in "xy"]
    return alert, about, minutes, twice, [{"cluster": "a", **labels} for labels in fires]


@pytest.mark.parametrize("alert", sorted({case[0] for case in CASES}))
def test_each_fires_when_it_should(tmp_path: Path, alert: str) -> None:
    bare = rule_groups([rule for rule in rules() if rule.alert == alert])
    for group in bare["groups"]:
        for rule in group["rules"]:
            del rule["annotations"]  # promtool compares them word for word
    (tmp_path / "rules.yaml").write_text(yaml.safe_dump(bare))
    given = [case for case in CASES if case[0] == alert]
    if alert.startswith("Quorate"):  # those of a day take too long to be simulated in both ways
        given = [*(case for case in given if case[2] <= 30), *map(with_two_exporters, given)]
    cases = [{"name": case[1], **promtool_test(case)} for case in given]
    file = tmp_path / "test.yaml"
    file.write_text(yaml.safe_dump({"rule_files": ["rules.yaml"], "evaluation_interval": "1m", "tests": cases}))
    promtool("test", "rules", str(file))


def test_our_rules_never_mix_clusters() -> None:
    lists = [found for rule in select_rules(["quorate"]) for found in re.findall(r"\b(?:by|on) \((.*?)\)", rule.expr)]
    assert lists and all(found.startswith("cluster") for found in lists)


@pytest.mark.parametrize(
    ("updated", "fires"),
    [("3+0x200", True), ("3 0 1 " * 30, True), ("0+1x200", False)],
    ids=["same", "reverted", "rollout"],
)
def test_what_it_says_of_a_rewritten_spec(tmp_path: Path, updated: str, fires: bool) -> None:
    """With a scrape interval of 30 s. The text fits StatefulSets and Deployments."""
    series = {
        'kube_statefulset_metadata_generation{namespace="ns",statefulset="db",job="kube-state-metrics"}': "0+1x200",
        'kube_statefulset_status_replicas_updated{namespace="ns",statefulset="db",job="kube-state-metrics"}': updated.strip(),
    }
    (rule,) = [rule for rule in rules() if rule.alert == "QuorateSpecRewritten"]
    (tmp_path / "rules.yaml").write_text(yaml.safe_dump(rule_groups([rule], "https://here")))
    description = (
        "The spec of StatefulSet ns/db changed 20 times in ten minutes. Several clients change the same fields, such as an "
        "operator, a GitOps tool or an autoscaler."
    )
    expected = {
        "exp_labels": {"namespace": "ns", "statefulset": "db", "severity": "warning"},
        "exp_annotations": {
            "summary": rule.summary,
            "description": description,
            "runbook_url": "https://here/QuorateSpecRewritten.md",
        },
    }
    one = {
        "interval": "30s",
        "input_series": [{"series": s, "values": v} for s, v in series.items()],
        "alert_rule_test": [{"eval_time": "25m", "alertname": rule.alert, "exp_alerts": [expected] if fires else []}],
    }
    file = tmp_path / "test.yaml"
    file.write_text(yaml.safe_dump({"rule_files": ["rules.yaml"], "evaluation_interval": "30s", "tests": [one]}))
    promtool("test", "rules", str(file))


def test_prometheus_finds_nothing_odd_in_the_metrics(tmp_path: Path) -> None:
    """Except for two names that come from kube-state-metrics."""
    if PROMTOOL is None:
        pytest.skip("no promtool here")
    made = create_world()
    made.run_for(5 * SECOND)
    done = subprocess.run(
        [PROMTOOL, "check", "metrics"], input=render(made.reader, made.now), capture_output=True, timeout=600
    )
    lines = (done.stdout + done.stderr).decode().splitlines()
    assert {line.split()[0] for line in lines} <= {"kube_node_volumes_attached_count", "kube_node_volumes_in_use_count"}


def test_every_alert_has_a_case_that_fires() -> None:
    fired = {alert for alert, _, _, _, fires in CASES if fires} | {"QuorateSpecRewritten"}
    assert fired == {rule.alert for rule in rules()}


def test_the_alerts_of_the_playbooks_are_among_them() -> None:
    names = [rule.alert for rule in rules()]
    assert len(names) == len(set(names))
    assert set(names) >= NAMED
    assert all(name in NAMED or name.startswith("Quorate") for name in names)


@pytest.mark.parametrize("rule", rules(), ids=lambda rule: rule.alert)
def test_what_a_rule_reads_is_served(rule: Rule) -> None:
    served = {family.name for kind in all_metrics() for family in kind.families} | {"quorate_world_time_seconds"}
    served |= {name for name, *_ in JOINED} | FAMILIES.keys()
    read = set(METRIC.findall(rule.expr))
    assert read <= served


@pytest.mark.parametrize("rule", rules(), ids=lambda rule: rule.alert)
def test_each_has_a_page_and_a_playbook(rule: Rule) -> None:
    page = (PAGES / f"{rule.alert}.md").read_text(encoding="utf-8")
    assert page.startswith(f"# {rule.alert}\n")
    assert "quorate diagnose" in page
    assert len(page.splitlines()) <= 60, "who is called at night does not read long pages"
    # That of a CronJob follows from its symptoms. An unknown alert raises.
    assert playbook_for(Alert(rule.alert, {}, None)) or "cronjob" in rule.description


def test_an_alert_of_the_control_plane_is_about_no_object() -> None:
    alert = Alert("QuorateControllerNotRenewing", {"lease": "kube-scheduler"}, None)
    assert target_of(alert, playbook_for(alert)) is None
    assert targets_of_alerts([alert]).everywhere


def test_no_page_is_left_over() -> None:
    assert {page.stem for page in PAGES.glob("[A-Z]*.md")} == {rule.alert for rule in rules()} | set(ALERTS)


# -- the command


def run(*words: str) -> Any:
    return CliRunner().invoke(app, ["alerts", "rules", *words])


def alerts_in(file: Any) -> list[Any]:
    return [rule for group in file["groups"] for rule in group["rules"] if "alert" in rule]


def test_the_shortcut_prints_all_sets_and_the_default_slo() -> None:
    text = CliRunner().invoke(app, ["rules"]).stdout
    assert text == run(*(f"--select={name}" for name in SETS)).stdout
    assert {rule["alert"] for rule in alerts_in(yaml.safe_load(text))} == {rule.alert for rule in rules()} | set(ALERTS)
    assert "quorate:slo_" not in run("--no-default-slo").stdout


def test_a_rule_file() -> None:
    (rule,) = alerts_in(yaml.safe_load(run("--select", SETS[0], "--alertname", "Kube*").stdout))
    assert rule["alert"] == "KubernetesDeploymentGenerationMismatch"
    assert (rule["for"], rule["labels"]) == ("10m", {"severity": "critical"})
    assert rule["expr"] == "kube_deployment_status_observed_generation != kube_deployment_metadata_generation"
    assert "runbook_url" not in rule["annotations"] and rule["annotations"]["runbook"].startswith("quorate diagnose")


def test_for_the_operator() -> None:
    done = run("--format", "operator", "-n", "monitoring", "--label", "release=prometheus", "--alertname", "KubePod*")
    found = yaml.safe_load(done.stdout)
    assert (found["apiVersion"], found["kind"]) == ("monitoring.coreos.com/v1", "PrometheusRule")
    assert found["metadata"] == {"name": "quorate", "namespace": "monitoring", "labels": {"release": "prometheus"}}
    assert [rule["alert"] for rule in alerts_in(found["spec"])] == ["KubePodCrashLooping", "KubePodNotReady"]


def test_the_job_and_the_runbooks() -> None:
    found = yaml.safe_load(run("--job", "ksm", "--runbooks", "https://wiki/alerts/").stdout)
    held = [rule for group in found["groups"] for rule in group["rules"]]
    assert all('job="kube-state-metrics"' not in rule["expr"] for rule in held)
    assert alerts_in(found)[0]["annotations"]["runbook_url"].startswith("https://wiki/alerts/Kube")


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("--alertname", "KubeNothing"), "no alert is named KubeNothing"),
        (("--select", "mine"), "no such rule set: mine"),
        (("--runbooks", "wiki/alerts"), "write a URL, https://..., not 'wiki/alerts'"),
        (("--format", "json"), "no such format: json"),
        (("--label", "a=b"), "need --format operator"),
        (("--format", "operator", "--label", "ab"), "write it as KEY=VALUE"),
    ],
)
def test_bad_input_is_one_line(words: tuple[str, ...], message: str) -> None:
    done = run(*words)
    assert done.exit_code != 0
    assert message in str(done.exception)
