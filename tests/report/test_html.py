"""A page on a phone."""

from pathlib import Path

import pytest
from tests.browser import CHROMIUM, browser

from quorate.report import html
from quorate.report.document import Code, Document, Item, Paragraph, Section, table

LONG = "cluster.postgresql.cnpg.io/" + "invoices" * 8


@pytest.mark.skipif(CHROMIUM is None, reason="needs Chromium")
def test_only_yaml_scrolls_sideways(tmp_path: Path) -> None:
    rows = [[LONG, *"abcdefg"]] * 2
    headings = [f"Heading{number}" for number in range(8)]
    blocks = [Paragraph(LONG), Item(LONG, [Code(f"kubectl get {LONG}")]), Code(f"name: {LONG}", "yaml")]
    section = Section(LONG, [*blocks, table(headings, rows), table(headings, rows, prose=20)], "open", "id")
    (page := tmp_path / "page.html").write_text(html.render(Document(LONG, [section], "fail")))
    scrolling = "[...document.querySelectorAll('html, .wide, pre')].filter(e => e.scrollWidth > e.clientWidth)"
    with browser(tmp_path / "profile") as tab:
        tab.open(page.as_uri(), width=375)
        assert tab.evaluate(f"[innerWidth, ...{scrolling}.map(e => e.className)]") == [375, "yaml"]
