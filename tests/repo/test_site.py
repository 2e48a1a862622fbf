"""The site in a browser, opened from a disk: its search answers everyday questions, and it asks no other host."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from tests.browser import CHROMIUM, Tab, browser
from tools import make_reference

ROOT = Path(__file__).parents[2]
QUESTIONS = {
    "ignore a finding": "guides/ignore-a-finding",
    "fail CI only on new findings": "guides/ci",
    "resize a PVC": "guides/resize",
    "can I drain this node": "guides/drain-a-node",
    "Slack alerts": "guides/notifications",
    "which permissions": "concepts/permissions",
    "private Helm chart": "guides/audit-a-repository",
    "unknown database": "guides/unknown-software",
    "exit codes": "concepts/results",
    "install in the cluster": "guides/watch",
    "assistants": "guides/python-and-assistants",
    "how do I get rid of a false positive": "guides/ignore-a-finding",
    "fail the pipeline only on new findings": "guides/ci",
    "which operators are supported": "reference/software",
    "my disk is full": "guides/resize",
    "is it safe to run against production": "concepts/permissions",
}
SEARCH = "[...document.querySelectorAll('*')].find(e => e.shadowRoot)?.shadowRoot"


def first_results(tab: Tab, query: str) -> list[str]:
    """Type the query, and return the addresses of the first three results."""
    tab.evaluate(f"{SEARCH}.querySelector('input').select()")
    tab.call("Input.insertText", text=query)
    links = f"[...{SEARCH}.querySelectorAll('a[role=option]')].slice(0, 3).map(a => a.href)"
    return tab.wait_for(f"{links}.filter(href => new URL(href).searchParams.get('h') === {json.dumps(query)})")


@pytest.mark.skipif(CHROMIUM is None, reason="needs Chromium")
def test_the_search_answers_everyday_questions_offline(tmp_path: Path) -> None:
    shutil.copytree(ROOT / "docs", tmp_path / "docs", ignore=shutil.ignore_patterns("reference"))
    shutil.copy(ROOT / "mkdocs.yml", tmp_path)
    make_reference.write(tmp_path / "docs" / "reference")
    (tmp_path / "docs" / "reference" / "python.md").write_text("# Python API\n")  # slow; `make docs` builds it
    subprocess.run([sys.executable, "-m", "zensical", "build", "--strict"], cwd=tmp_path, check=True)
    with browser(tmp_path / "profile") as tab:
        tab.open((tmp_path / "site" / "index.html").as_uri())
        tab.wait_for(f"!!{SEARCH}?.querySelector('input')")
        tab.evaluate("document.querySelector('.md-search__button').click()")
        tab.wait_for(f"{SEARCH}.activeElement?.tagName === 'INPUT'")
        for query, page in QUESTIONS.items():
            assert any(f"/{page}.html" in address for address in first_results(tab, query)), query
        assert not [address for address in tab.requests() if address.startswith("http")]
        assert not tab.errors()
