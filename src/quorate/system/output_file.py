"""Files that a command writes beside its output. An old file stays until the new one is complete."""

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import IO

from quorate.errors import UsageError


class OutputFile:
    """A file that is opened before the work begins, so that a wrong path is an error at once. `what` names it in errors."""

    def __init__(self, path: Path | None, what: str) -> None:
        self.path, self.what = path, what
        self._file: IO[bytes] | None = None
        self._partial: Path | None = None

    def __enter__(self) -> "OutputFile":
        """Open the file, if there is a path. Raises UsageError if it cannot be written."""
        if self.path is None:
            return self
        # Write directly to a pipe or device. An existing file stays until the new one is complete.
        is_plain = not self.path.exists() or self.path.is_file()
        self._partial = self.path.with_name(f".{self.path.name}.partial") if is_plain else None
        try:
            if self.path.is_file() and not os.access(self.path, os.W_OK):
                raise PermissionError(13, "Permission denied")
            self._file = (self._partial or self.path).open("wb")
        except OSError as error:
            raise self._write_error(error) from None
        return self

    def write(self, parts: Iterable[bytes]) -> None:
        """Write the whole content. Raises UsageError."""
        if self._file is None or self.path is None:
            return
        try:
            for part in parts:
                self._file.write(part)
            self._file.close()
            if self._partial is not None:
                self._partial.replace(self.path)
        except OSError as error:
            raise self._write_error(error) from None
        self._file = self._partial = None

    def _write_error(self, error: OSError) -> UsageError:
        return UsageError(f"cannot write the {self.what} {self.path}: {error.strerror}")

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if self._file is not None:
            with suppress(OSError):
                self._file.close()
        if self._partial is not None:
            self._partial.unlink(missing_ok=True)
