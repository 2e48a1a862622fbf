"""Files are replaced as a whole or not at all."""

import os
from pathlib import Path

import pytest

from quorate.system.files import OutputFile, replace_file


def test_a_file_is_replaced_and_a_link_stays(tmp_path: Path) -> None:
    target, link = tmp_path / "real", tmp_path / "link"
    target.write_bytes(b"old")
    target.chmod(0o644)
    link.symlink_to(target)
    replace_file(link, b"new")
    assert link.is_symlink() and target.read_bytes() == b"new"
    assert target.stat().st_mode & 0o777 == 0o600, "it may contain secrets"


def test_a_report_is_not_written_through_a_link(tmp_path: Path) -> None:
    (other := tmp_path / "other").write_bytes(b"old")
    (tmp_path / ".report.partial").symlink_to(other)
    with OutputFile(tmp_path / "report", "report") as file:
        file.write([b"new"])
    assert (other.read_bytes(), (tmp_path / "report").read_bytes()) == (b"old", b"new")


def test_a_failure_changes_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(descriptor: int) -> None:
        raise OSError(28, "No space left on device")

    (tmp_path / "file").write_bytes(b"old")
    monkeypatch.setattr(os, "fsync", full)
    with pytest.raises(OSError, match="No space left"):
        replace_file(tmp_path / "file", b"new")
    assert [p.name for p in tmp_path.iterdir()] == ["file"] and (tmp_path / "file").read_bytes() == b"old"
