"""The output of quorate alerts routes in a real Alertmanager, with the alerts that drills raise. Only the waits are shorter."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import groupby
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest
import yaml
from click.testing import CliRunner
from tests.e2e.alertmanager import RunningAlertmanager, alertmanager_with, needs_alertmanager
from tests.e2e.prometheus import until, webhooks
from tests.monitoring.slo.evaluation import members, needs_promtool

from quorate.cli.main import app
from quorate.kube.clock import SECOND
from quorate.kube.objects import without
from quorate.kube.times import parse_duration
from quorate.monitoring.alerting import only_alerts
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.routing import NEVER_SILENCED
from quorate.monitoring.rule_engine import EngineTask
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
        posts = (
            p for p in self.posted if p["receiver"] == receiver and p["commonLabels"].get("namespace") == namespace
        )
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
        watch = ("--watch-url", url, "--watch-token-file", str(folder / "token"))
        configuration = routes("--page", url, "--ticket", url, *watch, *words)
        with alertmanager_with(folder, {**configuration, "route": hurried(configuration["route"])}) as server:
            yield Routed(server, posted)


@pytest.fixture(scope="module")
def by_day(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Routed]:
    """It has mute times, but they are three days away."""
    day = f"{datetime.now(UTC) + timedelta(days=3):%a}"
    with routed(tmp_path_factory.mktemp("routes"), "--mute", day, "--mute-tickets", day) as running:
        yield running


def test_the_recorded_alerts_are_those_of_the_rules() -> None:
    rules = {(r["alert"], r["labels"]["severity"]) for group in all_groups() for r in group["rules"] if "alert" in r}
    assert {(a["alertname"], a["severity"]) for drill in DRILLS for a in alerts_of(drill)} <= rules


def test_a_crash_pages_within_three_minutes() -> None:
    page, ticket = (route for route in routes()["route"]["routes"] if route["receiver"] != "null")
    wait = parse_duration(page["group_wait"]) // SECOND
    pages = [a["after"] for a in DRILLS["node-crash"] if a["labels"]["severity"] == "critical"]
    assert pages[0] + wait <= 180
    # A member that goes with its node leaves a bare majority: the ticket for that waits until the node is known to be lost.
    after = {a["labels"]["alertname"]: a["after"] for a in DRILLS["crash-during-drain"]}
    assert after[NODE] < after["QuorateQuorumAtRisk"] + parse_duration(ticket["group_wait"]) // SECOND


@needs_alertmanager
@pytest.mark.parametrize(("drill", "paging"), [("node-crash", {BURN, QUORUM, NODE}), ("crash-during-drain", {NODE})])
def test_a_lost_node_and_a_lost_quorum_are_one_group_each_and_no_ticket(
    by_day: Routed, drill: str, paging: set[str]
) -> None:
    # An earlier slow burn, as the rules raise none after a page.
    own = {"cluster": drill, "namespace": drill}
    alerts = [*alerts_of(drill, **own), alert(BURN, "warning", **own, statefulset="etcd")]
    pages = [labels for labels in alerts if labels["severity"] == "critical"]
    for labels in alerts:  # in their order; each page is sent before the next alert fires
        by_day.server.fire([labels])
        if labels in pages:
            by_day.wait_for("page", [labels])
    assert names(by_day.received("page", drill)) == paging
    assert not any(by_day.server.status(labels)["inhibitedBy"] for labels in pages), "not even by each other"
    node = {"cluster": drill, "lost_node": pages[-1]["node"]}
    assert by_day.groups("page", drill) == [*[{**own, "statefulset": "etcd"}] * (QUORUM in paging), node]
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
        planned += [alert(BURN, "critical", namespace="planned", statefulset="single", lost_node="rebooted")]
        more += [alert("KubeAPIDown", "critical", namespace="more")]
        muted.server.fire([*planned, *crash, *more])
        muted.wait_for("page", urgent + more)
        muted.wait_until_muted(planned)
        assert muted.received("page", "planned") == muted.received("ticket", "planned") == []
        assert len(muted.groups("page", "crash")) == 2 and names(muted.received("page", "crash")) == {QUORUM, NODE}


@needs_alertmanager
def test_quiet_nights_hold_back_tickets_only(tmp_path: Path) -> None:
    with routed(tmp_path, "--mute-tickets", "12:00-11:00", "--mute-tickets", "11:00-12:00") as night:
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
            server.fire([alert(NODE, "critical", cluster="eu", namespace="prod", statefulset="db", lost_node="n1")])
            of_node = until(lambda: next((p for p in posted if "routing_key" in p and p != duty), None), "the node")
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
    assert of_node["payload"]["summary"] == "eu Node n1 is NotReady"
    assert of_node["payload"]["custom_details"]["diagnose"] == "quorate diagnose node/n1"


# From the metrics to the pages: promtool says when each alert fires, and Alertmanager gets these changes in order.


def pages_over_time(series: dict[str, str], minutes: int) -> list[tuple[int, list[Labels]]]:
    """Return (seconds for which it lasts, the critical alerts that fire) for each state, in order."""
    rules = [rule for group in only_alerts(all_groups(), [BURN, QUORUM, NODE]) for rule in group["rules"]]
    queries = tuple(f'ALERTS{{alertstate="firing", severity="critical"}} @ {30 * n}' for n in range(2 * minutes))
    (result,) = Promtool()([EngineTask(({"name": "all", "rules": rules},), series, 2 * minutes, 30, queries)])
    assert not result.failed_rules
    states = (
        [without(labels, "__name__", "alertstate") for labels, _ in answer]
        for answer in result.answers
        if not isinstance(answer, str)
    )
    return [(30 * len(list(same)), alerts) for alerts, same in groupby(states)]


def incidents(running: Routed, name: str, series: dict[str, str], minutes: int) -> list[str]:
    """Return the StatefulSet or node of each incident that is opened. A state shorter than group_interval may never be sent."""
    page = next(route for route in routes()["route"]["routes"] if route["receiver"] == "page")
    before: list[Labels] = []

    def posts() -> list[dict[str, Any]]:
        return [
            post for post in running.posted if post["receiver"] == "page" and post["groupLabels"].get("cluster") == name
        ]

    def is_sent() -> bool:
        latest = {post["groupKey"]: post["alerts"] for post in posts()}.values()
        firing = [alert["labels"] for alerts in latest for alert in alerts if alert["status"] == "firing"]
        return len(firing) == len(before) and all(labels in firing for labels in before)

    for seconds, state in pages_over_time(series, minutes):
        if seconds * SECOND > parse_duration(page["group_interval"]):
            alerts, now = [{**labels, "cluster": name} for labels in state], datetime.now(UTC).isoformat()
            running.server.call(
                "alerts", [{"labels": labels, "endsAt": now} for labels in before if labels not in alerts]
            )
            running.server.fire(before := alerts)
            until(is_sent, f"notified of {alerts}")
    opened, status = [], {}
    for post in posts():
        if status.get(post["groupKey"]) != "firing":
            opened.append(post["groupLabels"].get("lost_node") or post["groupLabels"]["statefulset"])
        status[post["groupKey"]] = post["status"]
    return opened


def on_node(*names: str, ready: str) -> dict[str, str]:
    """Return the series of a node with the first pod of these StatefulSets."""
    job = 'job="kube-state-metrics", node="n1"'
    pods = (
        f'namespace="prod", pod="{name}-0", created_by_kind="StatefulSet", created_by_name="{name}"' for name in names
    )
    node = {f'kube_node_status_condition{{{job}, condition="Ready", status="true"}}': ready}
    return node | {f"kube_pod_info{{{job}, {pod}}}": "1x200" for pod in pods}


@needs_alertmanager
@needs_promtool
def test_a_second_outage_pages_again(by_day: Routed) -> None:
    """Five minutes down, four up, five down. A recovery of one minute is part of the same incident."""
    twice = "{0}x39 0x9 {0}x7 0x9 {0}x60"
    series = members("flaps", "1x200", "1x39 0x9 1 1 0x15 1x60")
    for replicas in (1, 2, 3):
        series |= members(f"of-{replicas}", f"{replicas}x200", twice.format(replicas))
    assert Counter(incidents(by_day, "twice", series, 40)) == {"of-1": 2, "of-2": 2, "of-3": 2, "flaps": 1}


@needs_alertmanager
@needs_promtool
def test_a_dead_node_is_one_incident_and_hides_no_other(by_day: Routed) -> None:
    """The node is down from minute 20 to 45."""
    series = on_node("slow", "moved", "earlier", "a", "b", ready="1x39 0x49 1x60")
    series |= members("slow", "1x200", "1x39 0x59 1x60")  # starts five minutes after the node is back
    series |= members("moved", "1x200", "1x39 0x9 1x9 0x5 1x90")  # recovers, and fails again
    series |= members("earlier", "1x200", "1x33 0x55 1x60")  # was down before the node
    series |= members("a", "3x200", "3x39 2x49 3x60") | members(
        "b", "3x200", "3x39 2x29 1x19 3x60"
    )  # b loses quorum later
    series = {name: "1x49 stale" if "moved-0" in name else values for name, values in series.items()}
    assert incidents(by_day, "node", series, 55) == ["earlier", "n1", "moved", "b"]
