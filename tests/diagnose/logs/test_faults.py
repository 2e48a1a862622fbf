"""A known message leads to its server, to the setting that decides it, and to the last change."""

from pathlib import Path

import pytest
from tests.diagnose.causes.test_causes_reasons_in_other_objects import found
from tests.diagnose.causes.test_causes_running_applications import PLACE, ago, case_of, pod, service
from tests.diagnose.small_cluster import Cluster, runs

from quorate.diagnose.causes.authentication import certificate_refused, login_refused
from quorate.diagnose.causes.connections import connection_settings_differ, connection_stale
from quorate.diagnose.pods.configuration import changes_of
from quorate.kube import Obj

CALLS = ({"name": "DATABASE_URL", "value": "postgresql://db:5432/shop"},)


def again(line: str) -> list[str]:
    return [f"{ago(minutes)} {line}" for minutes in range(9, 0, -1)]


def database(**files: str) -> tuple[Obj, Obj, Obj]:
    server = pod("db", "postgres:16")
    server["spec"]["volumes"] = [{"name": "rules", "configMap": {"name": "rules"}}]
    meta = {"name": "rules", "namespace": PLACE, "creationTimestamp": ago(950)}
    return server, service("db", 5432), {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": files}


@pytest.mark.parametrize(("rule", "wants_tls"), [("host", False), ("hostssl", True)])
def test_only_a_server_with_tls_demands_it(rule: str, wants_tls: bool) -> None:
    lines = again('FATAL:  no pg_hba.conf entry for host "10.244.2.10", user "app", database "shop", no encryption')
    server = database(**{"pg_hba.conf": f"{rule} all all 10.42.0.0/16 scram-sha-256"})
    case = case_of("web", {"web": lines, "db": lines}, pod("web", env=CALLS), *server)
    tls, login = connection_settings_differ.detect(case), login_refused.detect(case)
    assert (tls is not None, login is None) == (wants_tls, wants_tls)
    if login is not None:
        assert login.objects[0] == "ConfigMap/rules" and "sslmode" not in login.advice.title
        assert any(item.message.startswith("db says") for item in login.evidence_for)


@pytest.mark.parametrize(("alert", "reason"), [("certificate expired", "has expired"), ("", "is not accepted")])
def test_the_server_says_why_its_certificate_is_refused(alert: str, reason: str) -> None:
    logs = {
        "web": again('ERROR connection to server at "db", port 5432 failed: SSL error: certificate verify failed'),
        "db": again(f"LOG:  could not accept SSL connection: ssl/tls alert {alert}") if alert else [],
    }
    finding = certificate_refused.detect(case_of("web", logs, pod("web", env=CALLS), *database()))
    assert finding is not None and reason in finding.sentence


@pytest.mark.parametrize("is_stale", [True, False])
def test_a_connection_is_cut_only_once(is_stale: bool) -> None:
    cut = "ERROR psycopg2.OperationalError: server closed the connection unexpectedly"
    lines = [
        f"{ago(10)} {cut}",
        *again("ERROR psycopg2.InterfaceError: connection already closed" if is_stale else cut),
    ]
    case = case_of("web", {"web": lines}, pod("web", env=CALLS), *database())
    assert (connection_stale.detect(case) is not None) is is_stale


@pytest.mark.parametrize(("version", "holders"), [("90", []), ("110", ["ConfigMap/rules"])])
def test_a_change_shows_in_the_resource_version(version: str, holders: list[str]) -> None:
    server, _, rules = database()
    server["metadata"]["resourceVersion"], rules["metadata"]["resourceVersion"] = "100", version
    assert [change.holder for change in changes_of(case_of("db", {}, server, rules))] == holders


@pytest.mark.parametrize(("env", "is_missing"), [([], True), ([{"name": "SHOP_ID", "value": "7"}], False)])
def test_a_variable_beside_the_message(tmp_path: Path, env: list[Obj], is_missing: bool) -> None:
    cluster = Cluster()
    line = '{"level":60,"issues":[{"path":"SHOP_ID","received":"undefined"}],"msg":"settings did not pass"}'
    cluster.crash(cluster.members("db", runs(env=env))[0], line)
    assert ("needs the setting SHOP_ID" in found(cluster, tmp_path).sentence) is is_missing
