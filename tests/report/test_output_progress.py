"""Progress is shown on a terminal only, and leaves nothing behind."""

import io
import sys

import pytest

from quorate.report.output import progress


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.mark.parametrize("stream", [Terminal(), io.StringIO()], ids=["terminal", "pipe"])
def test_progress(monkeypatch: pytest.MonkeyPatch, stream: io.StringIO) -> None:
    monkeypatch.setattr(sys, "stderr", stream)
    monkeypatch.setenv("TERM", "xterm")
    with progress() as tell:
        tell("reading the dump")
        tell("diagnosing 1 of 2")
    assert ("diagnosing 1 of 2" in stream.getvalue()) == stream.isatty()
