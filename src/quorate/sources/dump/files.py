"""The files of a dump: on disk, in a tar or in a zip archive. Logs are opened only when needed."""

import gzip
import io
import lzma
import sys
import tarfile
import zlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import IO, Any

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import UNNAMED_CONTAINER, is_unnamed

MANIFEST_SUFFIXES = (".json", ".yaml", ".yml")
TEXT_SUFFIXES = (".txt", ".md", ".out")
TAIL_BYTES = 16_384
"""Bytes read from the end of a log."""
DAMAGED = (tarfile.TarError, EOFError, gzip.BadGzipFile, lzma.LZMAError, zlib.error)
"""What the readers of archives raise for damaged ones, but for that of zip, which is imported when it is needed."""


@dataclass(frozen=True, slots=True)
class Member:
    """A file or a member of an archive. `modified` is in seconds since the epoch, `size` in bytes."""

    path: str
    modified: float
    size: int
    open: Callable[[], IO[bytes]]

    @property
    def is_manifest(self) -> bool:
        return self.path.endswith(MANIFEST_SUFFIXES)

    @property
    def is_text(self) -> bool:
        """Whether the file may hold what somebody pasted."""
        return self.path.endswith(TEXT_SUFFIXES)

    @property
    def is_markdown(self) -> bool:
        """Whether it is text with manifests in it, although its last part alone may be valid YAML."""
        return self.path.endswith(".md")

    def read(self) -> bytes:
        with self.open() as stream:
            return stream.read()

    def tail(self, max_bytes: int) -> bytes:
        with self.open() as stream:
            if stream.seekable() and self.size > max_bytes:
                stream.seek(self.size - max_bytes)
            return stream.read()[-max_bytes:]


def members(path: Path) -> Iterator[Member]:
    """Return the files of a folder or archive, or the file itself; "-" is standard input. Raises OSError, ValueError."""
    if str(path) == "-":
        yield from _standard_input()
    elif path.is_dir():
        for file in sorted(path.rglob("*")):
            if file.is_file():
                yield _on_disk(file)
    elif not path.exists():
        raise ValueError("no such file or folder")
    elif path.suffix in MANIFEST_SUFFIXES:
        yield _on_disk(path)
    else:
        with path.open("rb") as stream:
            yield from _archive(stream, str(path), _on_disk(path))


def _on_disk(path: Path) -> Member:
    stat = path.stat()
    return Member(str(path), stat.st_mtime, stat.st_size, partial(_open, path))


def _open(path: Path) -> IO[bytes]:
    return path.open("rb")


def _standard_input() -> Iterator[Member]:
    """Standard input may also be an archive. It is kept in memory, because it can be read only once."""
    data = sys.stdin.buffer.read()
    yield from _archive(io.BytesIO(data), "<stdin>", Member("<stdin>", 0.0, len(data), partial(io.BytesIO, data)))


def _archive(stream: IO[bytes], path: str, plain: Member) -> Iterator[Member]:
    """Return the members of a zip, a tar (compressed or not) or a gzip; `plain` if it is neither."""
    start = stream.read(4)
    stream.seek(0)
    try:
        if start == b"PK\x03\x04":
            yield from _zip(stream, path, plain)
            return
        try:
            archive = tarfile.open(fileobj=stream)  # noqa: SIM115  # closed below
        except tarfile.ReadError:
            stream.seek(0)
            if start[:2] == b"\x1f\x8b":
                data = gzip.decompress(stream.read())
                yield Member(path.removesuffix(".gz"), plain.modified, len(data), partial(io.BytesIO, data))
            else:
                yield plain
            return
        with archive:
            yield from _tar(archive, path)
    except DAMAGED as error:
        raise _damaged(error) from None


def _damaged(error: Exception) -> ValueError:
    return ValueError(f"the archive is damaged or cut off: {error}")


def _zip(stream: IO[bytes], path: str, plain: Member) -> Iterator[Member]:
    import zipfile

    try:
        archive = zipfile.ZipFile(stream)
    except zipfile.BadZipFile as error:
        raise _damaged(error) from None
    with archive:
        for info in archive.infolist():
            if not info.is_dir():
                yield Member(
                    f"{path}/{info.filename}", plain.modified, info.file_size, partial(_from_zip, plain, info.filename)
                )


def _from_zip(whole: Member, name: str) -> IO[bytes]:
    return io.BytesIO(_unzipped(whole, name))


def _unzipped(whole: Member, name: str) -> bytes:
    """Raises OSError if the member is damaged, or encrypted (RuntimeError), or its compression unknown (its subclass)."""
    import zipfile

    try:
        with whole.open() as stream, zipfile.ZipFile(stream) as archive:
            return archive.read(name)
    except (*DAMAGED, zipfile.BadZipFile, RuntimeError) as error:
        raise OSError(f"cannot be unpacked: {error}") from None


def _tar(archive: tarfile.TarFile, path: str) -> Iterator[Member]:
    """Copy the members into an unnamed temporary file, because a compressed archive allows no random access."""
    spool = _Spool()
    for info in archive:
        found = archive.extractfile(info) if info.isfile() else None
        if found is None:
            continue
        at = spool.file.tell()
        while block := found.read(1 << 20):
            spool.write(block)
        yield Member(f"{path}/{info.name}", info.mtime, info.size, partial(_open_section, spool, at, info.size))
    # tarfile takes a damaged header for the end, which is a block of zeros. Checksums of compressed files come last.
    rest = archive.fileobj
    assert rest is not None
    if rest.read(tarfile.BLOCKSIZE).strip(b"\0"):
        raise tarfile.ReadError("a file in it does not begin where it should")
    while rest.read(1 << 20):
        pass


class _Spool:
    """Bytes in memory, or if they are many in an unnamed temporary file, deleted with its last reference."""

    IN_MEMORY = 1 << 24

    def __init__(self) -> None:
        self.file: IO[bytes] = io.BytesIO()

    def write(self, block: bytes) -> None:
        if isinstance(memory := self.file, io.BytesIO) and memory.tell() + len(block) > self.IN_MEMORY:
            import tempfile

            self.file = tempfile.TemporaryFile()  # noqa: SIM115  # closed in __del__
            self.file.write(memory.getbuffer())
        self.file.write(block)

    def __del__(self) -> None:
        self.file.close()


def _open_section(whole: _Spool, start: int, size: int) -> IO[bytes]:
    return io.BufferedReader(_Section(whole, start, size), min(size + 1, 1 << 20))


class _Section(io.RawIOBase):
    """A section of a file, as a file."""

    def __init__(self, whole: _Spool, start: int, size: int) -> None:
        self._files_of_pods, self._start, self._size, self._at = whole, start, size, 0

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def seek(self, to: int, whence: int = 0) -> int:
        self._at = to + (self._at if whence == 1 else self._size if whence == 2 else 0)
        return self._at

    def readinto(self, into: Any) -> int:
        self._files_of_pods.file.seek(self._start + self._at)
        found = self._files_of_pods.file.read(min(len(into), max(0, self._size - self._at)))
        into[: len(found)] = found
        self._at += len(found)
        return len(found)


_REFUSAL = lazy_regex(
    r"Request log error: |unable to retrieve container logs for |failed to try resolving symlinks in path |"
    r"Error from server(?: \(\w+\))?: (?:previous terminated container|container \S+ in pod|Get \"https://\S+/containerLogs/)"
)
"""What kubectl and the kubelet print in place of a log that cannot be read."""


class Logs:
    """The logs of a dump by (namespace, pod, container, previous). `get` opens the file."""

    def __init__(self) -> None:
        self._files: dict[tuple[str, str, str, bool], Member] = {}
        self._texts: dict[tuple[str, str, str, bool], list[str]] = {}
        self._files_of_pods: dict[tuple[str, str], Member] = {}

    def __bool__(self) -> bool:
        """Whether there is a log at all."""
        return bool(self._files or self._texts or self._files_of_pods)

    def take(self, member: Member) -> bool:
        """Register the file if it is a log. Return whether it is one."""
        parts = member.path.split("/")
        last = parts[-1]
        if last == "logs.txt" and len(parts) >= 3:
            self._files_of_pods[parts[-3], parts[-2]] = member
            return True
        if not last.endswith(".log"):
            return False
        if len(parts) >= 7 and parts[-2] == "logs" and "pods" in parts:
            # must-gather: namespaces/NS/pods/POD/CONTAINER/CONTAINER/logs/current.log
            at = len(parts) - 1 - parts[::-1].index("pods")
            if at >= 1 and len(parts) > at + 2:
                self._files[parts[at - 1], parts[at + 1], parts[at + 2], last.startswith("previous")] = member
            return True
        stem = last.removesuffix(".log")
        previous = stem.endswith("-previous")
        container = stem.removesuffix("-previous")
        if len(parts) >= 3:
            # support bundle: .../NS/POD/CONTAINER.log; collectors with a name write .../NAME/POD/CONTAINER.log
            self._files[parts[-3], parts[-2], container, previous] = member
        return True

    def put(
        self, namespace: str, pod: str, container: str, text: str, *, previous: bool = False, lines: int = 100
    ) -> None:
        """Add the last lines of a log. The container "" is the only one of its pod."""
        self._texts[namespace, pod, container, previous] = text.splitlines()[-lines:]

    def get(self, key: tuple[str, str, str, bool], default: Sequence[str] = ()) -> Sequence[str]:
        lines = self._get(key, default)
        # What kubectl itself was pasted to have said is no log that is missing.
        is_refusal = not is_unnamed(key[1]) and len(lines) <= 3 and any(map(_REFUSAL.match, lines))
        return default if is_refusal else lines

    def _get(self, key: tuple[str, str, str, bool], default: Sequence[str]) -> Sequence[str]:
        text = self._texts.get(key) or self._texts.get((key[0], key[1], "", key[3]))
        if text is None and key[2] == UNNAMED_CONTAINER:
            text = next((t for k, t in self._texts.items() if (k[0], k[1], k[3]) == (key[0], key[1], key[3])), None)
        if text is not None:
            return text
        file = self._files.get(key)
        if file is not None:
            return _lines(file)
        if not key[3] and (key[0], key[1]) in self._files_of_pods:
            return _of_container(_lines(self._files_of_pods[key[0], key[1]], 4 * TAIL_BYTES), key[2])
        return default


def _lines(file: Member, max_bytes: int = TAIL_BYTES) -> list[str]:
    try:
        return file.tail(max_bytes).decode("utf-8", "replace").splitlines()
    except OSError:
        return []


def _of_container(lines: list[str], container: str) -> list[str]:
    """Return this container's section of a pod's logs.txt; all lines if there are no section marks."""
    out: list[str] = []
    inside, marked = False, False
    for line in lines:
        if line.startswith("==== START logs for container "):
            marked, inside = True, f"container {container} of" in line
        elif line.startswith("==== END logs"):
            inside = False
        elif inside:
            out.append(line)
    return out if marked else lines
