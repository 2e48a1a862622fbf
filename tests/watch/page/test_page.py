"""The live page in Chromium: with a real watcher, and with states that a test sets."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest
from tests.browser import CHROMIUM, Tab, browser
from tests.watch.page.scripted import NOW, ScriptedOverview, workload
from tests.watch.page.watched import VERDICT, watched

from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.command import Command, Syntax, quorate
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.rehearse.what_if.scenario import Effect, Scenario, WhatIfError, WhatIfResult
from quorate.testing.cluster import Cluster
from quorate.watch.page_routes import PageServer
from quorate.watch.state import Alert, Entry, MemberRole, NodeFailure, Replication, Workload

pytestmark = pytest.mark.skipif(CHROMIUM is None, reason="no Chromium")
ETCD = Path(__file__).parents[3] / "examples" / "etcd.yaml"
FOCUSED = "document.activeElement.textContent"
HOSTILE = "<img/src=x/onerror=alert(1)></script>" + "W" * 120


@pytest.fixture(scope="module")
def tab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Tab]:
    with browser(tmp_path_factory.mktemp("profile")) as tab:
        tab.call("Emulation.setTimezoneOverride", timezoneId="Europe/Berlin")
        tab.call("Emulation.setFocusEmulationEnabled", enabled=True)
        tab.call("Browser.grantPermissions", permissions=["clipboardReadWrite", "clipboardSanitizedWrite"])
        yield tab


def answer(scenario: Scenario) -> WhatIfResult:
    if scenario.event == "node-fail":
        raise WhatIfError("the copy is too large")
    effect = Effect("prod/db", "down", HOSTILE, 3, 1, 0, None, remedy="If need be: `kubectl uncordon node-1`.")
    return WhatIfResult(scenario, f"Without {scenario.target}", MINUTE, (effect,), 0)


@contextmanager
def served(overview: ScriptedOverview, port: int = 0, token: str = "a+b") -> Iterator[PageServer]:
    server = PageServer(overview, "127.0.0.1", port, token, what_if=answer)
    server.start()
    try:
        yield server
    finally:
        server.stop()


def visit(tab: Tab, url: str, width: int = 1200) -> None:
    if tab.evaluate("location.origin + '/'") == url.partition("#")[0]:
        tab.open("about:blank")  # otherwise only the fragment would change
    tab.open(url, width)
    tab.wait_for("!!document.getElementById('workloads')")


def texts(tab: Tab, selector: str) -> list[str]:
    return tab.evaluate(f"[...document.querySelectorAll({json.dumps(selector)})].map(e => e.textContent)")


def until(tab: Tab, selector: str, text: str) -> None:
    found = f"[...document.querySelectorAll({json.dumps(selector)})]"
    tab.wait_for(f"{found}.some(e => e.textContent.replaceAll('\u00a0', ' ').includes({json.dumps(text)}))")


def click(tab: Tab, selector: str, text: str) -> None:
    until(tab, selector, text)
    found = f"[...document.querySelectorAll({json.dumps(selector)})]"
    tab.evaluate(f"{found}.find(e => e.textContent.includes({json.dumps(text)})).click()")


def tab_to(tab: Tab, text: str) -> None:
    for _ in range(12):
        tab.press("Tab", 9)
        if text in tab.evaluate(FOCUSED):
            return
    pytest.fail(f"the keyboard does not reach {text}")


def test_a_ready_group_that_is_split_or_unknown_is_not_available(tab: Tab) -> None:
    roles = (MemberRole("primary", True), MemberRole(HOSTILE, True), MemberRole("replica", False, 4096, False))
    members = tuple(replace(member, role=role) for member, role in zip(workload("db").members, roles, strict=True))
    group = Replication(
        ("members",), "the members", "bytes", True, 0, ("split brain (db-0, db-1)",), outage="split brain"
    )
    overview = ScriptedOverview([replace(workload("db"), state="down", members=members, replication=group)])
    with served(overview) as server:
        visit(tab, server.login_url, 375)
        for text in (
            "3 of 3 ready, but split brain",
            "db-2 replica, lag 4 KiB not in sync",
            "split brain (db-0, db-1)",
        ):
            until(tab, "#problems", text)
        click(tab, "#workloads a", "db")
        until(tab, "dialog td[data-label=Lag]", "4 KiB")
        assert tab.evaluate("document.documentElement.scrollWidth") <= 375
    unknown = replace(workload("db"), state="unknown", replication=Replication(unknowns=("db-0: refused the login",)))
    with served(ScriptedOverview([unknown, workload("other")])) as server:
        visit(tab, server.login_url)
        until(tab, "h1", "The status of statefulset/db in prod is unknown")
        assert texts(tab, ".verdict p") == ["2 workloads: 1 unknown, 1 healthy"]


def test_a_fault_is_shown_and_its_remedy_is_copied_by_keyboard(tab: Tab, tmp_path: Path) -> None:
    with Cluster(tls=False) as cluster:
        cluster.apply(ETCD)
        cluster.wait_for("statefulset/etcd", "rollout", within="10m")
        with watched(cluster, tmp_path) as url:
            visit(tab, url)
            until(tab, "h1", "statefulset/etcd in default is available")
            icon = tab.evaluate("document.getElementById('icon').href")
            cluster.faults.inject("pod-crashing", pod="etcd-[01]", exit_code=137)
            cluster.advance("4m")
            tab.wait_for(f"/^statefulset.etcd in default is down since .*out of memory/.test({VERDICT})")
            assert tab.evaluate("document.title").startswith("✗ statefulset/etcd in default is down since")
            assert tab.evaluate("document.getElementById('icon').href") != icon
            tab_to(tab, "set resources")
            tab.press("Enter", 13)
            tab.wait_for(f"{FOCUSED}.startsWith('Copied')")
            assert "set resources statefulset/etcd -n default -c etcd --limits=memory=2Gi" in tab.evaluate(
                "navigator.clipboard.readText()"
            )
            click(tab, "#timeline li:has(.badge.stopped) button", "Show as it was")
            until(tab, "h1", ": statefulset/etcd in default is available")
            assert tab.errors() == []
            assert all(r.startswith((url.partition("#")[0], "data:")) for r in tab.requests())


def test_the_token_leaves_the_address_and_links_work_without_it(tab: Tab) -> None:
    with served(ScriptedOverview([workload("db", 1)])) as server:
        tab.open(server.url)
        until(tab, "h1", "token required")
        visit(tab, f"{server.login_url}&workload=prod/db")
        assert tab.evaluate("location.hash + document.cookie") == "#workload=prod/db"
        visit(tab, f"{server.url}/#token=old&workload=prod%2Fdb")
        until(tab, "dialog[open]", "down 2 times, for 10 min in total")
        assert tab.evaluate("document.querySelectorAll('dialog canvas').length") == 2
        tab.press("Escape", 27)
        tab.wait_for("!location.hash")
        assert texts(tab, "h1") == ["statefulset/db in prod is down since 04:12 (4\u00a0min): A container crashes"]
        assert tab.evaluate("document.querySelector('h1 time').title") == "2026-01-01 03:12:00 UTC"


def test_old_data_never_looks_well_and_the_page_reconnects(tab: Tab) -> None:
    overview = ScriptedOverview([workload("a"), workload("b")])

    def assert_stale(reason: str) -> None:
        until(tab, "h1", reason)
        assert tab.evaluate("document.title").startswith("? No live data since") and texts(tab, ".notice.stale")
        assert tab.evaluate("getComputedStyle(document.querySelector('.data')).filter") == "grayscale(1)"

    with served(overview) as first:
        visit(tab, first.login_url)
        overview.change(stale_since=NOW - MINUTE)
        assert_stale("the cluster cannot be read")
        overview.change(stale_since=None)
        until(tab, "h1", "All 2 workloads are available")
        port = int(first.url.rpartition(":")[2])
    assert_stale("quorate watch is not responding")
    with served(ScriptedOverview([workload("b")]), port, "new") as second:
        assert_stale("invalid token")
        tab.evaluate(f"document.forms[0].token.value = '{second.login_url}'; document.forms[0].requestSubmit()")
        until(tab, "h1", "statefulset/b in prod is available")
        assert not texts(tab, ".notice")


def test_updates_leave_focus_selection_and_details_alone(tab: Tab) -> None:
    overview = ScriptedOverview([workload("x", 2), workload("y", 2), *(workload(f"ok{i}") for i in range(120))])
    with served(overview) as server:
        visit(tab, server.login_url)
        tab.evaluate("document.querySelector('.card').open = false")
        tab_to(tab, "Copy: kubectl rollout undo statefulset/y")
        tab.evaluate("getSelection().selectAllChildren(document.querySelectorAll('.card .remedy')[1])")
        # The card in use passes the other one, and then becomes one of many with its cause.
        overview.change(workload("y", 1))
        until(tab, "h1", "statefulset/y in prod is down")
        assert tab.evaluate("[...document.querySelectorAll('.card')].map(card => card.open)") == [True, False]
        overview.change(*(workload(f"ok{i}", 1) for i in range(100)), removed=["prod/x"])
        until(tab, "h1", "statefulset/ok0 in prod and 100 more are down")
        assert texts(tab, ".card h3") == ["statefulset/ok0 in prod and 100 more", "statefulset/y in prod"]
        assert "statefulset/y" in tab.evaluate(FOCUSED) and tab.evaluate("document.activeElement.tagName") == "BUTTON"
        assert tab.evaluate("String(getSelection())") == "Go back to the last revision."
        announced = texts(tab, "[role=status]")
        overview.change(now=NOW + HOUR)
        until(tab, "h1", "(1 h 4 min)")
        assert texts(tab, "[role=status]") == announced and "are down" in announced[0]
        tab.press("/", 191)
        tab.call("Input.insertText", text="OK11 node-2")
        until(tab, "#workloads", "11 of 121 workloads")
        assert texts(tab, "#workloads tbody a")[:2] == ["statefulset/ok11 in prod", "statefulset/ok110 in prod"]
        assert tab.errors() == []


def test_the_worst_card_opens_when_it_becomes_the_worst(tab: Tab) -> None:
    overview = ScriptedOverview(workload(name, 2) for name in "abc")
    with served(overview) as server:
        visit(tab, server.login_url)
        assert texts(tab, ".card[open] h3") == ["statefulset/a in prod", "statefulset/b in prod"]
        overview.change(workload("c", 1))
        until(tab, "h1", "statefulset/c in prod is down")
        assert texts(tab, ".card[open] h3") == [
            "statefulset/c in prod",
            "statefulset/a in prod",
            "statefulset/b in prod",
        ]


def test_the_past_is_marked_and_the_tab_keeps_the_present(tab: Tab) -> None:
    overview = ScriptedOverview([workload("db", 1)])
    overview.past = [workload("db")]
    overview.entries = [Entry(NOW - (i + 1) * MINUTE, "prod/db", "member", f"entry {i}.") for i in range(30)]
    with served(overview) as server:
        visit(tab, server.login_url)
        click(tab, "button", "Load older")
        until(tab, "#timeline", "entry 29.")
        overview.entries += [Entry(NOW - i * SECOND, "", "watch", f"new {i}.") for i in range(25)]
        overview.change(workload("db", 0))
        until(tab, "#timeline", "new 0.")
        assert len(texts(tab, "#timeline li")) == 55
        click(tab, "#timeline button", "04:06:00")
        until(tab, "h1", "At 04:06:00: statefulset/db in prod is available")
        tab.press("Home", 36)
        until(tab, ".notice.past", "History: 01:16:00, 3 h ago")
        assert (
            "statefulset/db in prod is down" in tab.evaluate("document.title")
            and "statefulset/db in prod is down" in texts(tab, ".notice")[0]
        )
        tab_to(tab, "Back to live")
        tab.press("Enter", 13)
        until(tab, "h1", "statefulset/db in prod is down")
        click(tab, "#timeline button", "04:06:00")
        until(tab, "h1", "At 04:06:00")
        tab.press("Escape", 27)
        tab.wait_for("document.body.dataset.shows === 'live'")


def test_a_failed_test_stands_out_and_enter_opens_what_was_found(tab: Tab) -> None:
    overview = ScriptedOverview([workload("db"), workload("queue")])
    overview.change(tested="All 2 alerts fire")
    with served(overview) as server:
        visit(tab, server.login_url)
        assert texts(tab, ".tested.soft") == ["All 2 alerts fire"]
        overview.change(tested="1 fires in a good change", test_failed=True)
        until(tab, ".tested .badge", "failed")
        tab.press("/", 191)
        tab.call("Input.insertText", text="que")
        tab.press("Enter", 13)
        until(tab, "dialog h2", "statefulset/queue in prod")


def test_hostile_text_stays_text_and_fits_a_phone(tab: Tab) -> None:
    plain = workload("db", 1)
    member = replace(plain.members[2], reason=HOSTILE, node=HOSTILE, zone=HOSTILE)
    problem = Finding(
        check="x",
        subject=ObjectRef("StatefulSet", "prod", "db"),
        message=HOSTILE,
        evidence=(HOSTILE,),
        fix=Fix(HOSTILE, (Command((Syntax(HOSTILE),)), quorate("diagnose", "statefulset/db", n=HOSTILE)), HOSTILE),
        title=HOSTILE,
        since=NOW,
        related=(HOSTILE,),
    )
    alert = Alert(HOSTILE, "critical", NOW, HOSTILE, silenced=True)
    hostile = replace(plain, members=(member,), problem=problem, alerts=(alert,), planned=HOSTILE, software=HOSTILE)
    overview = ScriptedOverview([hostile, workload("w" * 63)])
    overview.change(name=HOSTILE, warnings=(HOSTILE,), tested=HOSTILE)
    overview.entries = [Entry(NOW, "prod/db", "down", HOSTILE)]
    with served(overview) as server:
        visit(tab, f"{server.login_url}&workload=prod/db", width=360)
        until(tab, "dialog", "Ready pods")
        assert tab.evaluate("(d => d.scrollWidth - d.clientWidth)(document.querySelector('dialog'))") == 0
        click(tab, "dialog button", "pod is deleted")
        until(tab, ".answer", "Without prod/db-2")
        assert tab.evaluate("document.querySelector('.answer code').textContent") == "kubectl uncordon node-1"
        assert tab.evaluate(FOCUSED) == "What if prod/db-2 is deleted?"
        assert HOSTILE in texts(tab, "h1")[0] and "silenced" in texts(tab, ".card")[0] and not texts(tab, "img")
        for width in (360, 1060):
            tab.emulate(width)
            assert tab.evaluate("document.documentElement.scrollWidth") == width
        assert tab.errors() == []
        click(tab, "#workloads a", "statefulset/db in prod")
        click(tab, "dialog button", "node fails")
        until(tab, ".answer", "the copy is too large")


def test_a_failed_zone_is_one_card_and_another_outage_is_not_hidden_by_it(tab: Tab) -> None:
    def on(node: str, name: str, ready: int) -> Workload:
        return workload(name, ready, node_failure=NodeFailure((node,), NOW - 9 * MINUTE, "zone-c"))

    overview = ScriptedOverview([on("node-2", "a", 2), on("node-5", "b", 1), on("node-2", "c", 2)])
    with served(overview) as server:
        visit(tab, server.login_url)
        until(tab, "h1", "Failure of zone/zone-c since 04:07 (9 min): statefulset/b in prod is down, 2 more affected")
        assert texts(tab, ".card h3") == ["zone/zone-c"] and len(texts(tab, ".card .plain a")) == 3
        overview.change(workload("other", 0), origin="dump")
        until(tab, "h1", "In the dump: statefulset/b in prod and 1 more are down")
        assert texts(tab, ".card[open] h3") == ["zone/zone-c", "statefulset/other in prod"]
        assert texts(tab, ".notice")[0].startswith("Not a live cluster.")
