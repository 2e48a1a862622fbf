"""Read manifest files, and replace their texts, all or none. Their encoding, mode, owner and symbolic links stay."""

import codecs
import os
import stat
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import BinaryIO

from quorate.errors import QuorateError
from quorate.system.files import move_into_place

ENCODINGS = {codecs.BOM_UTF8: "utf-8", codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be", b"": "utf-8"}
"""By byte-order mark."""


_edited: dict[str, bytes] = {}
"""By real path."""


def read_bytes(path: Path, limit: int = -1) -> bytes:
    """Return the content of a file of manifests or values, or what `as_if_written` has for it. Raises OSError."""
    if _edited and (edited := _edited.get(os.path.realpath(path))) is not None:
        return edited
    with path.open("rb") as file:
        return file.read(limit)


@cache
def read_once(stream: BinaryIO) -> bytes:
    """Return all of standard input; it is cached for later reads."""
    return stream.read()


@contextmanager
def as_if_written(contents: Mapping[Path, bytes]) -> Iterator[None]:
    """Make all threads read these contents instead of the files, so that edits are tested before any file is touched."""
    _edited.update((os.path.realpath(path), content) for path, content in contents.items())
    try:
        yield
    finally:
        _edited.clear()


class ManifestFileError(QuorateError):
    """A file cannot be written. The message gives its path and the reason."""


@dataclass(frozen=True, slots=True)
class ManifestFile:
    """A file as it was read. `mark` is its byte-order mark."""

    path: Path
    text: str
    mark: bytes

    def encoded(self, text: str) -> bytes:
        return self.mark + text.encode(ENCODINGS[self.mark])


def read_for_writing(path: Path) -> ManifestFile:
    """Raises ManifestFileError if it could not be written back as it is."""
    try:
        status = path.stat()
        if not stat.S_ISREG(status.st_mode):
            raise ManifestFileError(f"{path} is not a regular file")
        if not (status.st_mode & 0o222 and os.access(path, os.W_OK) and os.access(path.resolve().parent, os.W_OK)):
            raise ManifestFileError(f"{path} or its folder is read-only")
        raw = path.read_bytes()
        mark = next(mark for mark in ENCODINGS if raw.startswith(mark))
        return ManifestFile(path, raw[len(mark) :].decode(ENCODINGS[mark]), mark)
    except OSError as error:
        raise ManifestFileError(f"{path}: {error.strerror}") from None
    except UnicodeDecodeError as error:
        raise ManifestFileError(f"{path} is not valid {error.encoding}") from None


def replace_texts(files: Sequence[tuple[ManifestFile, str]], others: Sequence[ManifestFile] = ()) -> None:
    """Give the files these texts, unless one of them or of the others has changed. Raises ManifestFileError.

    All texts are on disk before the first file is replaced, so a full disk changes nothing.
    """
    temporaries: list[Path] = []
    written: list[str] = []
    try:
        for file, text in files:
            target = file.path.resolve()
            descriptor, name = tempfile.mkstemp(prefix=f".{target.name}.", dir=target.parent)
            temporaries.append(Path(name))
            with os.fdopen(descriptor, "wb") as out:
                out.write(file.encoded(text))
            _copy_rights(target, temporaries[-1])
        for file in (*others, *(file for file, _ in files)):
            if file.path.read_bytes() != file.encoded(file.text):
                raise ManifestFileError(f"{file.path} has changed since it was read; nothing was written")
        for (file, _), temporary in zip(files, temporaries, strict=True):
            move_into_place(temporary, file.path.resolve())
            written.append(str(file.path))
    except OSError as error:
        done = f"only {', '.join(written)} was" if written else "nothing was"
        raise ManifestFileError(f"{file.path}: {error.strerror}; {done} written") from None
    finally:
        for temporary in temporaries:
            temporary.unlink(missing_ok=True)


def _copy_rights(source: Path, target: Path) -> None:
    status = source.stat()
    if os.name == "posix":
        with suppress(PermissionError):  # only root may change a file's owner
            os.chown(target, status.st_uid, status.st_gid)
    target.chmod(stat.S_IMODE(status.st_mode))
