"""A journal of results: JSON lines, the first of which says to what the others belong. It outlives an interruption at any time."""

from collections.abc import Iterator
from pathlib import Path
from types import TracebackType
from typing import IO, Any

import orjson

from quorate.errors import QuorateError
from quorate.system.files import try_lock


class JournalError(QuorateError):
    """The journal cannot be used. The message says why and what to do, in one line."""


class Journal:
    """Appends results to a file that perhaps has some already. `header` must be the same as when the file was begun.

    A line that was not written completely, and what follows it, is dropped.
    """

    def __init__(self, path: Path, header: dict[str, Any]) -> None:
        self.path, self._header = path, orjson.dumps(header) + b"\n"
        self._file: IO[bytes] | None = None

    def __enter__(self) -> "Journal":
        """Raises JournalError."""
        try:
            self._file = self.path.open("a+b")
        except OSError as error:
            raise JournalError(f"cannot write the journal {self.path}: {error.strerror}") from None
        try:
            self._check(self._file)
        except BaseException:
            self._file.close()
            raise
        return self

    def _check(self, file: IO[bytes]) -> None:
        if not try_lock(file.fileno()):
            raise JournalError(f"{self.path}: another process writes this journal")
        file.seek(0)
        first = file.readline()
        if self._header.startswith(first) and first != self._header:  # new, or interrupted at once
            file.truncate(0)
            file.write(self._header)
            file.flush()
        elif first != self._header:
            raise JournalError(
                f"{self.path} is the journal of other manifests, drills or options, or no journal: name another file"
            )

    def read(self) -> Iterator[Any]:
        """Yield the results that are there."""
        assert self._file is not None
        self._file.seek(len(self._header))
        end = len(self._header)
        for line in self._file:
            try:
                result = orjson.loads(line) if line.endswith(b"\n") else None
            except orjson.JSONDecodeError:
                result = None
            if result is None:
                break
            end += len(line)
            yield result
        self._file.truncate(end)

    def append(self, result: Any) -> None:
        """Raises JournalError."""
        assert self._file is not None
        try:
            self._file.write(orjson.dumps(result) + b"\n")
            self._file.flush()
        except OSError as error:
            raise JournalError(f"cannot write the journal {self.path}: {error.strerror}") from None

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if self._file is not None:
            self._file.close()
