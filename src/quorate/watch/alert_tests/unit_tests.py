"""Unit tests for promtool, from the drills: a rule does not fire just before its time, fires then, and is silent in a rollout."""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from quorate.kube import Obj, go_yaml
from quorate.monitoring.rule_engine import Engine, EngineTask, FiringAlert
from quorate.watch.alert_tests.drills import ONE_UNREADY, ROLLOUT
from quorate.watch.alert_tests.inputs import Case, engine_task
from quorate.watch.alert_tests.rule import AlertRule, alert_rules, groups_of
from quorate.watch.alert_tests.series import last_change, notation
from quorate.watch.alert_tests.suite import Result
from quorate.watch.alert_tests.verdicts import seconds_text

HEADER = "# Written by quorate watch test."
RULES = "rules.yaml"
SUFFIX = ".test.yaml"


def unit_tests(result: Result, engine: Engine) -> dict[str, str]:
    """Return name of a file -> its text: the rules, and a test for each one that fires in a trouble.

    Each rule has its own file, as a file has one interval. The labels and annotations are those that the engine gives.
    """
    every = alert_rules(result.suite.definitions)
    shown = [v.main for v in result.verdicts if v.main is not None and v.status in ("fires", "noisy")]
    cases = [replace(f.case, length=f.after) for f in shown if not f.case.played.drill.is_good]
    # promtool compares all alerts of a name, whichever rule they are from.
    namesakes = [[rule for rule in every if rule.name == case.rule.name] for case in cases]
    tasks = [_task(case, rules) for case, rules in zip(cases, namesakes, strict=True)]
    files = {RULES: f"{HEADER}\n{go_yaml.dump({'groups': list(groups_of(result.suite.definitions))})}"}
    for case, rules, task, answer in zip(cases, namesakes, tasks, engine(tasks), strict=True):
        tests = [_fires(case, task, answer.alerts), *_stays_silent(case, result)]
        order = [group["name"] for group in task.groups]
        document = {
            "rule_files": [RULES],
            "evaluation_interval": seconds_text(case.step),
            **({"group_eval_order": order} if len(order) > 1 else {}),
            "tests": tests,
        }
        name = re.sub(r"[^\w.-]+", "-", case.rule.title if len(rules) > 1 else case.rule.name).strip("-.")
        while f"{name}{SUFFIX}" in files:
            name += "+"
        about = f"# {case.played.drill.about} It begins at {seconds_text(case.history)}."
        files[name + SUFFIX] = (
            f"{HEADER} Run: promtool test rules {name}{SUFFIX}\n{about}\n{go_yaml.dump(document, width=1000)}"
        )
    return files


def _task(case: Case, namesakes: Sequence[AlertRule]) -> EngineTask:
    task = engine_task([case], groups_of([d for rule in namesakes for d in rule.definitions]), ())
    # Series that begin later are of no use here.
    series = {name: values for name, values in task.series.items() if not re.fullmatch(r"_x\d+", values)}
    return replace(task, series=series, alerts=((case.rule.name, task.scrapes - 2), (case.rule.name, task.scrapes - 1)))


def _fires(case: Case, task: EngineTask, alerts: Sequence[Sequence[FiringAlert]]) -> Obj:
    played = case.played
    return {
        "name": f"fires after {seconds_text(case.length)} of {played.drill.name}{' (made-up series)' * bool(played.drill.make_up)}",
        "interval": seconds_text(case.step),
        "input_series": [{"series": name, "values": values} for name, values in task.series.items()],
        "alert_rule_test": [
            {
                "eval_time": seconds_text(scrape * case.step),
                "alertname": name,
                "exp_alerts": [_alert(a) for a in firing],
            }
            for (name, scrape), firing in zip(task.alerts, alerts, strict=True)
        ],
    }


def _alert(alert: FiringAlert) -> Obj:
    labels = {name: value for name, value in alert.labels.items() if name != "alertname"}
    return {"exp_labels": labels, **({"exp_annotations": dict(alert.annotations)} if alert.annotations else {})}


def _stays_silent(fired: Case, result: Result) -> Iterator[Obj]:
    """Yield the test of the rollout, which fails for a rule that fires there until the rule is repaired.

    A rule that sees one unready member and lets it pass gets a test of that too: it guards the threshold from the other side.
    """
    rule, step = fired.rule, fired.step
    expected = result.suite.expected.get(rule.position)
    fires = {f.case.played.drill.name for v in result.verdicts if v.rule is rule for f in v.firings}
    may_fire = rule.severity == "none" or (expected is not None and ROLLOUT in expected.drills)
    silent = {ROLLOUT: not may_fire, ONE_UNREADY: ONE_UNREADY not in fires}
    for played in result.drills:
        if not silent.get(played.drill.name) or played.workload != fired.played.workload or played.skipped:
            continue
        series = result.inputs.case(rule, played).series
        if played.drill.name == ONE_UNREADY and not last_change(series):
            continue
        length = min(played.length, last_change(series) + rule.hold + rule.lookback + 2 * step) // step * step or step
        # Of all the alerts of this name, those with the rule's own labels.
        own = {"alertname": rule.name, "alertstate": "firing"} | {
            k: v for k, v in rule.definition.labels.items() if "{{" not in v
        }
        matchers = ", ".join(f"{label}={json.dumps(value, ensure_ascii=False)}" for label, value in own.items())
        yield {
            "name": f"is silent in {played.drill.name}",
            "interval": seconds_text(step),
            "input_series": [
                {"series": n, "values": v} for n, v in notation(series, step, fired.history, length).items()
            ],
            "promql_expr_test": [
                {
                    "expr": f"count_over_time(ALERTS{{{matchers}}}[{seconds_text(length - 1)}])",
                    "eval_time": seconds_text(fired.history + length),
                    "exp_samples": [],
                }
            ],
        }
