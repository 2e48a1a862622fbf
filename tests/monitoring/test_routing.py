"""The output of quorate alerts routes in a real Alertmanager, with the alerts that drills raise. Only the waits are shorter."""

import json
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest
import yaml
from click.testing import CliRunner
from tests.e2e.alertmanager import RunningAlertmanager, alertmanager_with, needs_alertmanager
from tests.e2e.prometheus import until, webhooks

from quorate.cli.main import app
from quorate.kube.clock import SECOND
from quorate.kube.times import parse_duration
from quorate.monitoring.routing import NEVER_SILENCED
from quorate.monitoring.slo.rules import all_groups

Labels = dict[str, str]
DRILLS = json.loads(Path(__file__).with_name("drill_alerts.json").read_text())
"""tools/record_drill_alerts.py renews the file."""
ALWAYS = "00:00-24:00"
BURN, QUORUM, NODE = "QuorateErrorBudgetBurn", "QuorateQuorumLost", "QuorateMemberOnLostNode"


def alerts_of(drill: str, **labels: str) -> list[Labels]:
    return [{**alert["labels"], **labels} for alert in DRILLS[drill]]


def alert(name: str, severity: str, **labels: str) -> Labels:
    return {"alertname": name, **({"severity": severity} if severity else {}), **labels}


def names(alerts: Iterable[Labels]) -> set[str]:
    return {labels["alertname"] for labels in alerts}


def routes(*words: str) -> Any:
    done = CliRunner().invoke(app, ["alerts", "routes", *words], catch_exceptions=False)
    return yaml.safe_load(done.stdout)


def hurried(route: dict[str, Any]) -> dict[str, Any]:
    waits = {
        key: f"{parse_duration(route[key]) // SECOND // 3}ms"
        for key in ("group_wait", "group_interval")
        if key in route
    }
    return {**route, **waits, "routes": [hurried(child) for child in route.get("routes", ())]}


@dataclass
class Routed:
    server: RunningAlertmanager
    posted: list[dict[str, Any]]

    def received(self, receiver: str, namespace: str) -> list[Labels]:
        alerts = (a["labels"] for post in self.posted if post["receiver"] == receiver for a in post["alerts"])
        return [labels for labels in alerts if labels.get("namespace") == namespace]

    def wait_for(self, receiver: str, alerts: list[Labels]) -> None:
        assert alerts
        until(lambda: all(a in self.received(receiver, a["namespace"]) for a in alerts), f"{receiver}: {alerts}")

    def groups(self, receiver: str, namespace: str) -> list[Labels]:
        """Return the labels of each group that was notified. PagerDuty opens one incident for each."""
        posts = (p for p in self.posted if p["receiver"] == receiver and p["groupLabels"].get("namespace") == namespace)
        return list({post["groupKey"]: post["groupLabels"] for post in posts}.values())

    def wait_until_muted(self, alerts: list[Labels]) -> None:
        """Wait until Alertmanager has come to notify of these alerts, and has found that their time is muted."""

        def muted() -> bool:
            groups = self.server.call(f"alerts/groups?receiver={quote('page|ticket')}")
            found = [a["labels"] for group in groups for a in group["alerts"] if a["status"]["mutedBy"]]
            return all(labels in found for labels in alerts)

        assert alerts
        until(muted, f"muted: {alerts}")


@contextmanager
def routed(folder: Path, *words: str) -> Iterator[Routed]:
    (folder / "token").write_text("secret")
    with webhooks() as (url, posted):
        watch = ("--watch", url, "--watch-token-file", str(folder / "token"))
        configuration = routes("--page", url, "--ticket", url, *watch, *words)
        with alertmanager_with(folder, {**configuration, "route": hurried(configuration["route"])}) as server:
            yield Routed(server, posted)


@pytest.fixture(scope="module")
def by_day(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Routed]:
    """It has mute times, but they are three days away."""
    day = f"{datetime.now(UTC) + timedelta(days=3):%a}"
    with routed(tmp_path_factory.mktemp("routes"), "--mute", day, "--quiet-nights", day) as running:
        yield running


def test_the_recorded_alerts_are_those_of_the_rules() -> None:
    rules = {(r["alert"], r["labels"]["severity"]) for group in all_groups() for r in group["rules"] if "alert" in r}
    assert {(a["alertname"], a["severity"]) for drill in DRILLS for a in alerts_of(drill)} <= rules


def test_the_waits_make_a_crash_one_page_and_one_update() -> None:
    page, ticket = (route for route in routes()["route"]["routes"] if route["receiver"] != "nobody")
    wait, interval = (parse_duration(page[key]) // SECOND for key in ("group_wait", "group_interval"))
    pages = [a["after"] for a in DRILLS["node-crash"] if a["labels"]["severity"] == "critical"]
    assert len(set(pages)) >= 3 and pages[0] + wait <= 180 and pages[-1] <= pages[0] + wait + interval
    # A member that goes with its node leaves a bare majority: the ticket for that waits until the node is known to be lost.
    after = {a["labels"]["alertname"]: a["after"] for a in DRILLS["crash-during-drain"]}
    assert after[NODE] < after["QuorateQuorumAtRisk"] + parse_duration(ticket["group_wait"]) // SECOND


@needs_alertmanager
@pytest.mark.parametrize(("drill", "paging"), [("node-crash", {BURN, QUORUM, NODE}), ("crash-during-drain", {NODE})])
def test_an_incident_is_one_group_of_pages_and_no_ticket(by_day: Routed, drill: str, paging: set[str]) -> None:
    # An earlier slow burn, as the rules raise none after a page.
    alerts = [*alerts_of(drill, namespace=drill), alert(BURN, "warning", namespace=drill, statefulset="etcd")]
    pages = [labels for labels in alerts if labels["severity"] == "critical"]
    for labels in alerts:  # in their order; each page is sent before the next alert fires
        by_day.server.fire([labels])
        if labels in pages:
            by_day.wait_for("page", [labels])
    assert names(by_day.received("page", drill)) == paging
    assert not any(by_day.server.status(labels)["inhibitedBy"] for labels in pages), "not even by each other"
    assert by_day.groups("page", drill) == [{"namespace": drill, "statefulset": "etcd"}]
    tickets = [labels for labels in alerts if labels not in pages and "statefulset" in labels]
    assert tickets and all(by_day.server.status(labels)["inhibitedBy"] for labels in tickets)
    by_day.server.fire([later := alert("Later", "warning", namespace=drill, statefulset="other")])
    by_day.wait_for("ticket", [later])
    assert [labels for labels in by_day.received("ticket", drill) if labels in tickets] == []
    by_day.wait_for("watch", pages)


@needs_alertmanager
def test_a_member_that_is_missing_is_one_ticket_and_no_page(by_day: Routed) -> None:
    by_day.server.fire(alerts := alerts_of("disk-full", namespace="disk"))
    by_day.wait_for("ticket", alerts)
    assert by_day.groups("ticket", "disk") == [{"namespace": "disk", "statefulset": "etcd"}]
    assert by_day.received("page", "disk") == []


@needs_alertmanager
def test_a_lost_quorum_inhibits_nothing_of_others(by_day: Routed) -> None:
    own = {"cluster": "eu", "namespace": "others", "statefulset": "db"}
    others = [alert("Warning", "warning", **{**own, label: "other"}) for label in own]
    others += [alert("Warning", "warning", cluster="eu", namespace="others")]
    # The second source lacks the label, as the last of the others does.
    sources = [alert(QUORUM, "critical", **own), alert(NODE, "critical", cluster="eu", namespace="others")]
    by_day.server.fire([*sources, *others, inhibited := alert("Warning", "info", **own)])
    until(lambda: by_day.server.status(inhibited)["inhibitedBy"], "the inhibition")
    assert [labels for labels in others if by_day.server.status(labels)["inhibitedBy"]] == []
    by_day.wait_for("ticket", others)


@needs_alertmanager
def test_alerts_of_others_are_grouped_by_name_and_none_is_lost(by_day: Routed) -> None:
    tickets = [alert(f"Is{severity.title()}", severity, namespace="rest") for severity in ("", "high", "none", "info")]
    pages = [alert(name, "critical", namespace="rest", pod=pod) for name in ("Down", "Slow") for pod in "ab"]
    by_day.server.fire([alert("Watchdog", "none", namespace="rest"), *tickets, *pages])
    by_day.wait_for("ticket", tickets)
    by_day.wait_for("page", pages)
    assert sorted(group["alertname"] for group in by_day.groups("page", "rest")) == ["Down", "Slow"]
    assert names(by_day.groups("ticket", "rest")) == names(tickets)


@needs_alertmanager
def test_maintenance_mutes_all_but_what_no_plan_includes(tmp_path: Path) -> None:
    with routed(tmp_path, "--mute", f"{ALWAYS} Europe/Berlin") as muted:
        planned = [alert(BURN, "critical", namespace="planned", statefulset="db")]
        planned += [*alerts_of("disk-full", namespace="planned"), alert("Other", "warning", namespace="planned")]
        crash = alerts_of("node-crash", namespace="crash")
        urgent = [labels for labels in crash if labels["alertname"] in (QUORUM, NODE)]
        more = [alert(name, "critical", namespace="more", statefulset="db") for name in NEVER_SILENCED]
        more += [alert("KubeAPIDown", "critical", namespace="more")]
        muted.server.fire([*planned, *crash, *more])
        muted.wait_for("page", urgent + more)
        muted.wait_until_muted(planned)
        assert muted.received("page", "planned") == muted.received("ticket", "planned") == []
        assert len(muted.groups("page", "crash")) == 1 and names(muted.received("page", "crash")) == {QUORUM, NODE}


@needs_alertmanager
def test_quiet_nights_hold_back_tickets_only(tmp_path: Path) -> None:
    with routed(tmp_path, "--quiet-nights", "12:00-11:00", "--quiet-nights", "11:00-12:00") as night:
        tickets = [*alerts_of("disk-full"), alert("Other", "warning", namespace="default")]
        night.server.fire([*tickets, burn := alert(BURN, "critical", namespace="default", statefulset="db")])
        night.wait_for("page", [burn])
        night.wait_until_muted(tickets)
        assert night.received("ticket", "default") == []


@needs_alertmanager
def test_slack_and_pagerduty_say_what_is_wrong_and_what_to_run(tmp_path: Path) -> None:
    with webhooks() as (url, posted):
        (tmp_path / "hook").write_text(url)
        (tmp_path / "key").write_text("the-key")
        configuration = routes("--page", f"slack:{tmp_path}/hook#ops", "--page", f"pagerduty:{tmp_path}/key")
        configuration |= {"route": hurried(configuration["route"]), "global": {"pagerduty_url": url}}
        with alertmanager_with(tmp_path, configuration) as server:
            labels = alert(QUORUM, "critical", cluster="eu", namespace="prod", statefulset="db")
            server.call("alerts", [{"labels": labels, "annotations": {"description": "It has 1 ready member."}}])
            slack = until(lambda: next((post for post in posted if "attachments" in post), None), "Slack")
            duty = until(lambda: next((post for post in posted if "routing_key" in post), None), "PagerDuty")
    title, command = "eu prod/db: QuorateQuorumLost", "quorate diagnose statefulset/db -n prod"
    [message] = slack["attachments"]
    assert (slack["channel"], message["title"], message["text"]) == (
        "#ops",
        title,
        f"It has 1 ready member.\n{command}",
    )
    assert (duty["routing_key"], duty["payload"]["summary"], duty["payload"]["severity"]) == (
        "the-key",
        title,
        "critical",
    )
    assert duty["payload"]["custom_details"]["diagnose"] == command
