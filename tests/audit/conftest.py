"""No test of the audit sees the terminal, the working directory or the .quorate.yaml of the one who runs it."""

from pathlib import Path

import pytest


@pytest.fixture(scope="session")
def empty_repository(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("repository")
    (folder / ".git").mkdir()
    return folder


@pytest.fixture(autouse=True)
def _own_surroundings(empty_repository: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(empty_repository)
    monkeypatch.setenv("COLUMNS", "120")
    monkeypatch.delenv("FORCE_COLOR", raising=False)
