"""alert-missing and runbook-missing: which rules cover a workload, and where their alerts go."""

from dataclasses import replace

import pytest
from tests.audit.auditing import audited, cluster, detected, manifests
from tests.audit.backup_objects import alert, database, prometheus_rule, routes
from tests.programs import program

from quorate.audit.report import advice_text
from quorate.checks.alerts import delivery
from quorate.kube import Obj
from quorate.model.measurements import Monitoring
from quorate.monitoring.alerting import rule_groups, rules

READY = "kube_statefulset_status_replicas_ready"
COVERS = {
    f"{READY} == 0": True,
    f'{READY}{{namespace!~"kube-.*", statefulset="db"}} == 0': True,
    f'{READY}{{statefulset="dbb"}} == 0': False,
    f'{READY}{{namespace="web"}} == 0': False,
    'kube_pod_status_ready{pod=~"db-.*", condition="false"} == 1': True,
    "kube_deployment_status_replicas_available == 0": False,
    "kube_statefulset_metadata_generation != kube_statefulset_status_observed_generation": False,
    'sum(kube_pod_container_resource_requests * kube_pod_status_phase{phase="Running"}) > 9': False,
    "pg_up == 0": True,
    "redis_up == 0": False,
    'up{job="db-metrics"} == 0': True,
    'up{job=~".+"} == 0': False,
    "sum(": False,
}


@pytest.mark.parametrize(("expr", "covers"), COVERS.items())
def test_which_rules_cover_a_workload(expr: str, covers: bool) -> None:
    assert bool(detected("alert-missing", cluster([database(), prometheus_rule(alert(expr))]))) != covers


def test_recording_rules_are_followed() -> None:
    recording = {"record": "sets:ready", "expr": READY}
    for namespace, findings in (("shop", 0), ("web", 1)):
        rule = prometheus_rule(recording, alert(f'sets:ready{{namespace="{namespace}"}} == 0'))
        assert len(detected("alert-missing", cluster([database(), rule]))) == findings


def test_an_alert_of_severity_info_covers_nothing() -> None:
    given = cluster([database(), prometheus_rule(alert(severity="info"))])
    assert detected("alert-missing", given) and not detected("runbook-missing", given)


def test_the_rules_of_quorate_end_both_findings() -> None:
    given = replace(manifests([database()]), monitoring=Monitoring(tuple(rule_groups(rules())["groups"])))
    assert not detected("alert-missing", given) and not detected("runbook-missing", given)


def test_what_prometheus_has_not_loaded_does_not_count() -> None:
    assert detected(
        "alert-missing", replace(cluster([database(), prometheus_rule(alert())]), monitoring=Monitoring(()))
    )


def test_monitoring_out_of_reach_is_said_once() -> None:
    elsewhere = database()
    elsewhere["metadata"]["namespace"] = "web"
    result = audited(cluster([database(), database(name="db-b"), elsewhere]), "alert-missing")
    assert not result.findings and [advice_text(u.fix) for u in result.undecided] == ["add --prometheus URL"]
    assert not detected("alert-missing", manifests([database(), prometheus_rule(alert("redis_up == 0"))]))


@pytest.mark.skipif(program("promtool") is None, reason="needs promtool: tools/prometheus.sh")
def test_a_rule_that_fires_in_the_drill_refutes_the_finding() -> None:
    given = cluster([database(), prometheus_rule(alert("kube_pod_container_status_waiting_reason > 0"))])
    assert detected("alert-missing", given) and not audited(given, "alert-missing").findings


PAGER = {"receiver": "pager"}
ROUTES = {
    "the default": (routes(), "no"),
    "by severity": (routes({**PAGER, "matchers": ['severity=~"warning|critical"']}), "yes"),
    "another severity": (routes({**PAGER, "match": {"severity": "page"}}), "no"),
    "the first match ends it": (routes({"matchers": ["{namespace = shop, severity != info}"]}, PAGER), "no"),
    "continue": (routes({"match_re": {"alertname": "D.*"}, "continue": True}, PAGER), "yes"),
    "a child overrides": (routes({**PAGER, "routes": [{"receiver": "null"}]}), "no"),
    "a label of the series": (routes({**PAGER, "matchers": ['team="data"']}), "perhaps"),
    "either way": (routes(*({"match": {f"l{i}": "x"}, "continue": True} for i in range(30)), default="pager"), "yes"),
}


@pytest.mark.parametrize(("configuration", "sends"), ROUTES.values(), ids=ROUTES)
def test_where_an_alert_goes(configuration: Obj, sends: str) -> None:
    assert delivery(configuration, {"alertname": "Down", "severity": "critical", "namespace": "shop"}).sends == sends
    given = replace(cluster([database(), prometheus_rule(alert())]), monitoring=Monitoring(None, configuration))
    assert [f.field for f in detected("alert-missing", given)] == (["alerts.route"] if sends == "no" else [])


def test_a_link_in_the_description_is_a_runbook_and_other_alerts_need_none() -> None:
    rule = prometheus_rule(alert(description="See https://wiki.example.org/db"), alert("node_load1 > 9"))
    assert not detected("runbook-missing", manifests([database(), rule]))
