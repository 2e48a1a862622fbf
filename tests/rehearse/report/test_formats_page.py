"""The page of a report, in a real browser where there is one."""

import copy
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from tests.browser import CHROMIUM, Tab, browser
from tests.rehearse.formats import rehearsal_formats

from quorate.rehearse.engine import Report

in_a_browser = pytest.mark.skipif(CHROMIUM is None, reason="no Chromium")


def html(report: Report) -> str:
    return rehearsal_formats(report).render("html")


@pytest.fixture(scope="module")
def tab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Tab]:
    with browser(tmp_path_factory.mktemp("profile")) as tab:
        yield tab


@pytest.fixture
def page(recorded: Report, tmp_path: Path) -> str:
    path = tmp_path / "report.html"
    path.write_text(html(recorded))
    return path.as_uri()


def test_the_page_says_what_happened_and_what_to_do(recorded: Report) -> None:
    text = html(recorded)
    assert (
        text.index("To do: apply this fix. Then every drill passes.") < text.index("judged as") < text.index("<figure>")
    )
    assert text == html(recorded)


def test_text_from_manifests_is_no_markup(recorded: Report) -> None:
    evil = "<img src=x onerror=alert(1)>\"'&"
    outcomes = tuple(replace(o, why=evil, facts=(evil,)) for o in recorded.outcomes)
    timelines = tuple(
        replace(t, members={evil: next(iter(t.members.values()))}, steps=((0, evil),)) for t in recorded.timelines
    )
    workloads = copy.deepcopy(recorded.workloads)
    for application in workloads:
        application.workloads[0].name = application.workloads[0].title = application.judged_as = evil
    sources = (evil,) * len(recorded.sources)
    text = html(
        replace(
            recorded,
            outcomes=tuple(replace(o, workload=evil) for o in outcomes),
            workloads=workloads,
            timelines=timelines,
            sources=sources,
            warnings=(evil,),
        )
    )
    assert "<img" not in text and text.count("&lt;img src=x onerror=alert(1)&gt;&#34;&#39;&amp;") > 20


@in_a_browser
@pytest.mark.parametrize("dark", [False, True], ids=["light", "dark"])
@pytest.mark.parametrize("width", [360, 1200])
def test_the_page_fits_and_loads_nothing(tab: Tab, page: str, width: int, dark: bool) -> None:
    tab.open(page, width, dark)
    tab.evaluate("document.querySelectorAll('details').forEach(d => d.open = true)")
    assert tab.evaluate("document.documentElement.scrollWidth") == width
    assert tab.requests() == [page]
    assert [e for e in tab.events if e["method"] in ("Log.entryAdded", "Runtime.exceptionThrown")] == []
    light = tab.evaluate("getComputedStyle(document.body).backgroundColor.match(/\\d+/)[0] > 128")
    assert light != dark
    inside = """[...document.querySelectorAll('.picture text')].filter(t => t.getClientRects().length).every(t => {
        const box = t.getBoundingClientRect(); return box.left >= 0 && box.right <= innerWidth })"""
    assert tab.evaluate(inside)


@in_a_browser
@pytest.mark.parametrize("width", [360, 1200])
def test_texts_in_a_lane_do_not_leave_their_span(tab: Tab, page: str, width: int) -> None:
    tab.open(page, width)
    script = """(() => { document.querySelectorAll('details').forEach(d => d.open = true);
        return [...document.querySelectorAll('.picture .label')].filter(t => t.getClientRects().length).filter(t => {
            let bar = t.previousElementSibling; while (bar.tagName != 'rect') bar = bar.previousElementSibling;
            return t.getBoundingClientRect().right > bar.getBoundingClientRect().right + 1 }).map(t => t.textContent) })()"""
    assert tab.evaluate(script) == []
    assert tab.evaluate("[...document.querySelectorAll('.picture .label')].some(t => t.getClientRects().length)")


@in_a_browser
def test_the_page_works_by_keyboard(tab: Tab, page: str) -> None:
    tab.open(page)
    closed = "document.getElementById('etcd/node-crash').open"
    assert tab.evaluate(closed) is False
    for _ in range(5):  # the fixes, their YAML, its button, and two drills
        tab.press("Tab", 9)
    assert tab.evaluate("document.activeElement.textContent") == "node-crash"
    tab.press("Enter", 13)
    assert tab.evaluate(f"new Promise(done => setTimeout(() => done({closed}), 100))") is True


@in_a_browser
def test_a_fix_can_be_copied(tab: Tab, page: str) -> None:
    tab.open(page)
    script = """(async () => { let copied = ''; navigator.clipboard.writeText = async text => { copied = text };
        const button = document.querySelector('.code button'); button.click(); await null;
        return [button.hidden, copied, button.textContent] })()"""
    hidden, copied, label = tab.evaluate(script)
    assert not hidden and copied.startswith("apiVersion: policy/v1\nkind: PodDisruptionBudget\n") and label == "Copied"


@in_a_browser
def test_a_screen_reader_has_a_name_for_each_picture_and_a_table_behind_it(tab: Tab, page: str) -> None:
    tab.open(page)
    tab.evaluate("document.querySelectorAll('details').forEach(d => d.open = true)")
    nodes = tab.call("Accessibility.getFullAXTree")["nodes"]
    roles = [(n["role"]["value"], n.get("name", {}).get("value", "")) for n in nodes if not n["ignored"]]
    pictures = [name for role, name in roles if role in ("image", "img")]
    assert [p.split(":")[0] for p in pictures] == ["node-drain", "node-crash"]
    assert sum(role == "table" for role, _ in roles) == 3
    assert all(name for role, name in roles if role in ("button", "link", "heading"))
