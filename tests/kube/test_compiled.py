"""What a build has parsed is used as long as it is what parsing would give."""

from pathlib import Path
from typing import Any

import pytest

from quorate.diagnose import playbook
from quorate.kube.compiled import COMPILED, CompiledFolder
from quorate.software import entry


def test_a_change_of_a_file_or_of_its_parser_is_noticed(tmp_path: Path) -> None:
    for name in ("a.yaml", "b.yaml", "parser.py"):
        (tmp_path / name).write_text("old")

    def folder(mark: str) -> CompiledFolder[str]:
        return CompiledFolder(tmp_path, lambda name, content: f"{mark} {content.decode()}", [tmp_path / "parser.py"])

    (tmp_path / COMPILED).write_bytes(folder("built").compile())
    (tmp_path / "b.yaml").write_text("new")
    assert folder("parsed").values() == ["built old", "parsed new"]
    (tmp_path / "parser.py").write_text("new")
    assert folder("parsed").values() == ["parsed old", "parsed new"]


@pytest.mark.parametrize("files", [playbook.FILES, entry.FILES], ids=["playbooks", "software"])
def test_built_files_are_valid_and_equal_to_parsed_ones(files: CompiledFolder[Any]) -> None:
    """A playbook that was compiled is not checked again when a cause that it names is renamed."""
    assert files.values() == [files.parse(name, files.content(name)) for name in files.names]


def test_the_catalogue_has_its_entries_by_rank() -> None:
    catalogue = entry.catalogue()
    assert list(catalogue.values()) == sorted(entry.FILES.values(), key=lambda one: (one.rank, one.id))
