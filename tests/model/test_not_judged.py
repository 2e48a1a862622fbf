"""The exit code for what was not judged, and its acceptance."""

from dataclasses import replace

import pytest

from quorate.model.fix import Fix
from quorate.model.not_judged import Acceptance, NotJudged, exit_code, with_acceptances

RELEASE = NotJudged("HelmRelease/shop/db", "db.yaml:1", "its chart is missing", Fix(""), "yes", ("prod", "test"))


@pytest.mark.parametrize(("stateful", "codes"), [("yes", [2, 2]), ("maybe", [2, 1]), ("no", [0, 1])])
def test_the_exit_code_without_and_with_a_failure(stateful: str, codes: list[int]) -> None:
    entry = replace(RELEASE, stateful=stateful)
    assert [exit_code(has_failed, [entry]) for has_failed in (False, True)] == codes
    assert exit_code(False, [replace(entry, accepted="why")]) == 0


def test_an_acceptance_holds_only_in_its_environments() -> None:
    found = with_acceptances([RELEASE], [Acceptance(("*/web",), "other"), Acceptance(("*/shop/*",), "why", ("t*",))])
    assert [(entry.environments, entry.accepted) for entry in found] == [(("prod",), ""), (("test",), "why")]
