"""Files: atomic replacement, locking, and reading folders."""

import os
import sys
import tempfile
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import IO

from quorate.errors import ConfigError, UsageError


def replace_file(path: Path, content: bytes) -> None:
    """Write `content` to `path`, readable by its owner alone. A symbolic link is preserved. Raises OSError."""
    path = path.resolve()
    descriptor, name = tempfile.mkstemp(prefix=f".{path.name}.", dir=path.parent)  # mode 0600
    temporary = Path(name)
    try:
        with os.fdopen(descriptor, "wb") as out:
            out.write(content)
        move_into_place(temporary, path)
    except BaseException:
        temporary.unlink(missing_ok=True)
        raise


def move_into_place(temporary: Path, path: Path) -> None:
    """Rename a complete file in the same folder to `path`, and wait until both are on disk. Raises OSError."""
    _sync(temporary, os.O_RDWR)
    os.replace(temporary, path)
    if os.name == "posix":  # Windows cannot open a folder
        _sync(path.parent, os.O_RDONLY)


def _sync(path: Path, mode: int) -> None:
    descriptor = os.open(path, mode)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def try_lock(descriptor: int) -> bool:
    """Lock an open file until it is closed. Return False if another process holds the lock."""
    try:
        if sys.platform == "win32":
            import msvcrt

            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        else:
            import fcntl

            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        return False
    return True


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
            if self._partial:  # it may be a link that came with a repository
                self._partial.unlink(missing_ok=True)
            self._file = self._partial.open("xb") if self._partial else self.path.open("wb")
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


def read_documents(path: Path) -> list[tuple[Path, bytes]]:
    """Return the YAML and JSON files of a folder and the folders in it, sorted, or the file at `path`. Raises ConfigError."""
    if not path.exists():
        raise ConfigError(f"{path}: no such file or folder")
    files = (
        sorted(f for f in path.rglob("*") if f.suffix in (".yaml", ".yml", ".json") and f.is_file())
        if path.is_dir()
        else [path]
    )
    if not files:
        raise ConfigError(f"{path}: no .yaml, .yml or .json file in this folder")
    try:
        return [(file, file.read_bytes()) for file in files]
    except OSError as error:
        raise ConfigError(f"{error.filename}: {error.strerror}") from None
