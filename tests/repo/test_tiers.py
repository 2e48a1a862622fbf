"""What `make test` must keep, and the guard of tests/tiers.py."""

import shutil
import subprocess
from pathlib import Path

import pytest
from hypothesis import settings
from tests.tiers import SLOW, TESTS, is_listed

from quorate.monitoring.promtool import Promtool, PromtoolError

ALWAYS_FAST = (
    "change/**/test_*.py",
    "engine/**/test_*.py",
    "**/fixing/test_*.py",
    "**/test_gate*.py",
    "**/test_redaction*.py",
    "model/test_disruption*.py",
    "diagnose/advice/test_*.py",
    "diagnose/pods/test_full_volume.py",
    "model/storage/test_data_loss.py",
    "repo/test_advice.py",
    "software/test_queries_actions.py",
    "sources/dump/test_saved.py",
    "rehearse/live/test_game_day*.py",
    "cli/test_changes*.py",
    "cli/test_drain*.py",
    "cli/test_diagnose_fix*.py",
    "cli/test_main_commands.py",
)
"""The tests of all that writes to a cluster, advises to, or hides secrets; and the run of every command."""


@pytest.mark.parametrize("pattern", ALWAYS_FAST)
def test_no_safety_test_is_listed_as_slow(pattern: str) -> None:
    files = list(TESTS.glob(pattern))
    partly_listed = {TESTS / entry.partition("::")[0] for entry in SLOW}
    assert files
    assert [file for file in files if is_listed(file) or file in partly_listed] == []


def exists(entry: str) -> bool:
    path, _, function = entry.partition("::")
    return (TESTS / path).exists() and (not function or f"def {function}(" in (TESTS / path).read_text())


def test_all_that_is_listed_as_slow_exists() -> None:
    assert [entry for entry in SLOW if not exists(entry)] == []


def test_a_fast_test_finds_no_other_program() -> None:
    assert shutil.which("git")
    assert [name for name in ("kubectl", "helm", "tar") if shutil.which(name)] == []
    with pytest.raises(PromtoolError):
        Promtool()


def test_a_fast_test_cannot_start_another_program_by_its_path() -> None:
    with pytest.raises(pytest.fail.Exception, match="must not start"):
        subprocess.run([Path("/usr/bin/id")])


def test_hypothesis_repeats_its_examples() -> None:
    assert settings().derandomize
    assert settings().deadline is None
