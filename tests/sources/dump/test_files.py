from pathlib import Path

import pytest

from quorate.sources.dump.files import files_in


def test_a_link_is_followed_only_within_the_dump(tmp_path: Path) -> None:
    (dump := tmp_path / "dump").mkdir()
    (tmp_path / "private").write_text("not of the dump")
    (dump / "a.log").write_text("started")
    (dump / "b.log").symlink_to("a.log")
    (dump / "c.log").symlink_to("../private")
    _, inside, outside = files_in(dump)
    assert inside.read() == b"started"
    with pytest.raises(OSError, match="a link out of the dump"):
        outside.read()
