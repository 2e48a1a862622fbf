"""docs/causes.md is up to date, and every statement of the documents has a cause or check."""

import importlib.util
from pathlib import Path
from types import ModuleType

import pytest

from quorate.diagnose.causes import load
from quorate.diagnose.playbook import built_in, built_in_names
from quorate.diagnose.playbook_checks import CHECKS

ROOT = Path(__file__).parents[2]


@pytest.fixture(scope="module")
def maker() -> ModuleType:
    spec = importlib.util.spec_from_file_location("make_causes", ROOT / "tools" / "make_causes.py")
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def test_the_page_is_up_to_date(maker: ModuleType) -> None:
    assert (ROOT / "docs" / "causes.md").read_text() == maker.page(), "run python tools/make_causes.py"


def test_statements_name_causes_and_checks_that_exist(maker: ModuleType) -> None:
    causes, checks = {c.id for c in load()}, set(CHECKS)
    for document, row in maker.statements():
        assert row.get("causes") or row.get("checks"), f"{document}: {row['statement']} has no cause or check"
        assert set(row.get("causes", ())) <= causes, row["statement"]
        assert set(row.get("checks", ())) <= checks, row["statement"]


def test_rules_name_causes_that_exist() -> None:
    causes = {c.id for c in load()}
    for name in built_in_names():
        for rule in built_in(name).rules:
            assert set(rule.causes) <= causes, f"{name}: {rule.id}"
            assert rule.checks or rule.pattern, f"{name}: {rule.id} has no checks"


def test_all_failure_modes_have_a_rule() -> None:
    rules = {r.id for r in built_in("stateful-failure-modes").rules}
    assert rules == {f"F{i}" for i in range(1, 11)}
