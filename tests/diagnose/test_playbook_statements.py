"""Every failure that statements.yaml or a playbook names has a cause or a check."""

from pathlib import Path

import yaml

from quorate.diagnose.causes import load
from quorate.diagnose.playbook import built_in, built_in_names
from quorate.diagnose.playbook_checks import CHECKS

STATEMENTS = yaml.safe_load(Path(__file__).with_name("statements.yaml").read_text())


def test_statements_name_causes_and_checks_that_exist() -> None:
    causes, checks = {c.id for c in load()}, set(CHECKS)
    for document, row in ((group["from"], row) for group in STATEMENTS for row in group["statements"]):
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
    assert rules == {
        *("pvc-unbound", "attach-error", "quorum-loss", "dns", "bad-update"),
        *("pvc-deleted", "scheduling", "performance", "partition", "snapshot"),
    }
