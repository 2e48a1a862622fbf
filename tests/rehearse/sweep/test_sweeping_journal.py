"""A journal keeps what was written completely, and belongs to one input."""

from pathlib import Path

import pytest

from quorate.rehearse.sweep.sweeping import Journal, JournalError


def written(path: Path, *results: int, header: str = "a") -> list[int]:
    """Append the results; return those that were there before."""
    with Journal(path, {"input": header}) as journal:
        old = list(journal.read())
        for result in results:
            journal.append(result)
        return old


@pytest.mark.parametrize("tail", [b"", b"3", b'{"a', b"\0\0\n4\n", b'{"a\n5\n'])
def test_what_follows_a_damaged_line_is_dropped(tmp_path: Path, tail: bytes) -> None:
    path = tmp_path / "journal"
    assert written(path, 1, 2) == []
    with path.open("ab") as file:
        file.write(tail)
    assert written(path, 6) == [1, 2]
    assert written(path) == [1, 2, 6]


def test_a_journal_that_was_interrupted_at_its_beginning(tmp_path: Path) -> None:
    path = tmp_path / "journal"
    path.write_bytes(b'{"inp')
    assert written(path, 1) == [] and written(path) == [1]


def test_other_files_stay_as_they_are(tmp_path: Path) -> None:
    path = tmp_path / "journal"
    written(path, 1)
    before = path.read_bytes()
    with pytest.raises(JournalError, match="other manifests"):
        written(path, 2, header="b")
    with Journal(path, {"input": "a"}), pytest.raises(JournalError, match="another process"):
        written(path, 2)
    assert path.read_bytes() == before
