"""quorate alerts slos and quorate alerts rules, up to a real Prometheus that loads what they write."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.e2e.prometheus import PROMETHEUS, prometheus, until
from tests.programs import program

from quorate.cli.main import main
from quorate.diagnose.alerts import targets_of_alerts
from quorate.diagnose.telemetry import Alert
from quorate.model.target import Target
from quorate.monitoring.alerting import rules
from quorate.monitoring.objectives import read_objectives
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.slo.objective import BURN_ALERT, DAY
from quorate.monitoring.slo.rules import ALERTS

ROOT = Path(__file__).parents[2]
EXAMPLES = str(ROOT / "examples" / "slos")
Run = Callable[..., tuple[int, str, str]]
needs_promtool = pytest.mark.skipif(program("promtool") is None, reason="no promtool here")
SETS = [  # namespace, name, image, replicas; what it needs, its target
    ("a", "b-c", "etcd:3", 3, "majority", 99.9),
    ("a-b", "c", "etcd:3", 2, "majority", 99.5),
    ("a-b", "d", "app:1", 2, "one", 99.9),
    ("no", "pg", "postgres:16", 2, "one", 99.9),
    ("no", "x" * 52, "postgres:16", 1, "one", 99.5),
    ("no", "z", "app:1", 0, "majority", 99.9),
]


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Run:
    """Run `quorate alerts` in a folder that has sets.json and service.yaml."""
    monkeypatch.chdir(tmp_path)
    Path("sets.json").write_text("\n".join(json.dumps(stateful_set(*row[:4])) for row in reversed(SETS)))
    Path("service.yaml").write_text("{apiVersion: v1, kind: Service, metadata: {name: a}}\n")

    def run(*words: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main(["alerts", *words])
        out, err = capsys.readouterr()
        return int(ended.value.code or 0), out, err

    return run


def stateful_set(namespace: str, name: str, image: str, replicas: int) -> dict[str, Any]:
    template = {"spec": {"containers": [{"name": "main", "image": image}]}}
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": replicas, "template": template},
    }


@pytest.mark.parametrize("form", ["sloth", "openslo"])
def test_what_slos_writes_is_read_back(run: Run, form: str) -> None:
    code, text, _ = run("slos", "sets.json", "--format", form, "--period", "14d")
    assert code == 0 and text.count("# Each restart is an outage.") == 2
    Path("slos.yaml").write_text(text)
    Path("rewritten.json").write_text(json.dumps(list(yaml.safe_load_all(text))))
    objectives = read_objectives(["slos.yaml"], 14 * DAY if form == "sloth" else None)
    found = [(a.namespace, a.statefulset, a.needs, o.target) for o in objectives if (a := o.availability)]
    assert found == [(*row[:2], *row[4:]) for row in SETS]
    assert {(o.period, o.warnings) for o in objectives} == {(14 * DAY, ())}
    assert read_objectives(["rewritten.json"], 14 * DAY) == objectives
    assert form == "sloth" or max(len(o.name) for o in objectives) <= 63


def test_a_name_selects_and_the_target_can_be_set(run: Run) -> None:
    code, out, err = run("slos", "sets.json", "sts/pg", "--target", "99.99", "-o", "json")
    (file,) = json.loads(out)["files"]
    Path(file["name"]).write_text(file["content"])
    assert [(o.name, o.target) for o in read_objectives(["slos.yaml"])] == [("no-pg-availability", 99.99)]
    assert code == 0 and "a single sample" in err


def test_slos_says_when_it_guesses_the_namespace(run: Run) -> None:
    etcd = str(ROOT / "examples" / "etcd.yaml")
    assert "default is assumed: set it with -n" in run("slos", etcd)[2]
    _, text, warnings = run("slos", etcd, "-n", "prod")
    assert 'namespace="prod"' in text and not warnings


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("slos service.yaml", "no StatefulSet in service.yaml"),
        ("slos sets.json --target 90", "can never fire: write 93.1 % or more"),
        ("slos sets.json --format nobl9", "no such format"),
        ("rules --slo none.yaml", "none.yaml: no such file"),
        ("rules --slo sets.json", "is neither Sloth's"),
        ("rules --period 30", "write days or weeks"),
        ("rules --period 6d", "use 7d to 90d"),
        ("rules --interval 5m", "write 5s to 2m"),
        ("rules --interval 30", "write 5s to 2m"),
        ("slos sets.json sts/none", "no StatefulSet statefulset/none"),
        ("rules -n monitoring", "need --format operator"),
    ],
)
def test_unusable_input(run: Run, words: str, message: str) -> None:
    code, out, err = run(*words.split())
    assert (code, out, err.count("\n")) == (2, "", 1) and message in err


@needs_promtool
def test_promtool_checks_the_queries_of_a_file(run: Run) -> None:
    Path("slos.yaml").write_text(Path(EXAMPLES, "sloth.yaml").read_text().replace("sum(rate(", "sum(rat("))
    code, out, err = run("rules", "--slo", "slos.yaml")
    assert (code, out) == (2, "") and err.startswith("quorate: SLO default-etcd-requests: could not parse")
    assert err.count('unknown function with name "rat"') == 1
    assert run("rules", "--slo", "slos.yaml", "--no-validate")[0] == 0


@needs_promtool
def test_the_options_reach_every_rule(run: Run) -> None:
    Path("slos.yaml").write_text(run("slos", "sets.json")[1])
    options = "--period 7d --interval 1m --runbooks https://wiki --format operator -n monitoring --alertname QuorateE* --alertname QuorateMet*"
    code, text, warnings = run("rules", "--slo", "slos.yaml", "--job", 'odd"one', *options.split())
    groups = yaml.safe_load(text)["spec"]["groups"]
    Promtool().check([("rules", groups)])
    alerts = [rule for group in groups for rule in group["rules"] if "alert" in rule]
    assert code == 0 and {rule["alert"] for rule in alerts} == set(ALERTS)
    assert all(rule["annotations"]["runbook_url"] == f"https://wiki/{rule['alert']}.md" for rule in alerts)
    assert {group["interval"] for group in groups} == {"1m", "2m"}
    assert "* 60 / 3600" in text and "30d" not in text and 'job="kube-state-metrics"' not in text
    assert "a single sample" in warnings


@pytest.mark.skipif(PROMETHEUS is None, reason="no Prometheus here")
def test_prometheus_loads_and_evaluates_the_rules(run: Run, tmp_path: Path) -> None:
    Path("slos.yaml").write_text(run("slos", "sets.json")[1])
    code, text, _ = run("rules", "--slo", "slos.yaml", "--slo", EXAMPLES)
    groups = yaml.safe_load(text)["groups"]
    assert code == 0 and {r.alert for r in rules()} < {r.get("alert") for group in groups for r in group["rules"]}
    with prometheus(
        tmp_path, [], text.replace("interval: 30s", "interval: 1s").replace("interval: 2m", "interval: 1s")
    ) as server:

        def evaluated() -> list[dict[str, Any]]:
            loaded = [rule for group in server.get("rules")["groups"] for rule in group["rules"]]
            return [] if any(rule["health"] == "unknown" for rule in loaded) else loaded

        loaded = until(evaluated, "each rule is evaluated")
    assert len(loaded) == sum(len(group["rules"]) for group in groups)
    assert not [(rule["name"], rule["lastError"]) for rule in loaded if rule["health"] != "ok"]


@pytest.mark.parametrize("alert", ALERTS)
def test_each_alert_has_a_page_and_is_diagnosed(alert: str) -> None:
    page = (ROOT / "docs" / "alerts" / f"{alert}.md").read_text()
    assert page.startswith(f"# {alert}\n") and "quorate diagnose" in page and len(page.splitlines()) <= 60
    assert targets_of_alerts([Alert(alert, {}, None)]).everywhere


def test_a_burning_budget_leads_to_its_set() -> None:
    alert = Alert(BURN_ALERT, {"namespace": "prod", "statefulset": "db", "slo": "prod-db"}, None)
    ((target, playbook),) = targets_of_alerts([alert]).targets
    assert target == Target("StatefulSet", "db", "prod") and playbook is not None
