"""Lines for a terminal or a log, from a process whose work matters more than its output."""

import os
import select
from contextlib import suppress
from typing import TextIO

PATIENCE = 1.0
"""Seconds for which the first line waits for a reader that has stopped."""
PIECE = 512
"""Characters that fit into a pipe that has room at all."""


class LossyOutput:
    """Drops what nobody reads (`| less`, Ctrl-S) or what does not fit on the disk, and says later how much that was.

    When the reader has ended it raises BrokenPipeError, unless it `outlives` that.
    """

    def __init__(self, stream: TextIO, *, outlives: bool = True) -> None:
        self._stream, self._outlives, self._dropped = stream, outlives, 0

    def __call__(self, line: str) -> None:
        text = f"({self._dropped} lines could not be written)\n" * bool(self._dropped) + f"{line}\n"
        try:
            for start in range(0, len(text), PIECE):
                self._write(text[start : start + PIECE])
            self._dropped = 0
        except OSError as error:
            if isinstance(error, BrokenPipeError) and not self._outlives:
                raise
            self._dropped += 1

    def _write(self, text: str) -> None:
        try:
            descriptor = self._stream.fileno()
        except ValueError:  # It is no file.
            self._stream.write(text)
            return
        has_room = True
        with suppress(OSError):  # Windows can wait for sockets only.
            has_room = bool(select.select((), (descriptor,), (), 0 if self._dropped else PATIENCE)[1])
        if not has_room:
            raise BlockingIOError
        # Not through the stream's buffer: what stays there would fail again at the exit.
        os.write(descriptor, text.encode(self._stream.encoding, "replace"))
