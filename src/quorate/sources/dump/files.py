"""The files of a dump, on disk or in an archive, and the logs among them.

A dump is untrusted, and a small archive can expand to any size. So an archive is read once, as a stream. Only the tail
of a log is kept, nested archives are not opened, and the total has a size limit.
"""

import bz2
import gzip
import io
import lzma
import sys
import tarfile
import zipfile
import zlib
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import IO, Any

from quorate.errors import QuorateError
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import LogKey
from quorate.model.unknown_fields import UNNAMED_CONTAINER, is_unnamed

MANIFEST_SUFFIXES = (".json", ".yaml", ".yml")
TEXT_SUFFIXES = (".txt", ".md", ".out")
ARCHIVE_SUFFIXES = (".zip", ".tar", ".tgz", ".gz", ".xz", ".bz2", ".zst")

# All limits are in bytes.
BLOCK = 1 << 20
LOG_TAIL = 16 << 10
"""The size of the tail that is read of a container's log."""
MAX_LINE = 16 << 10
"""The maximum characters read of a log line."""
MAX_TEXT = 8 << 20
"""Up to this size a whole file is searched for pasted output."""
MAX_UNPACKED = 16 << 30
"""All files of an archive together. Most of that is not kept, but it takes time."""
MIN_BUDGET, MAX_EXPANSION = 64 << 20, 200
"""The kept content may be this many times as large as the archive; a cluster's JSON compresses 20 to 50 times."""
FILE_COST = 1 << 10
"""The cost of each file against that limit, so that empty files are limited too."""
VALUE_COST = 16
"""The cost of each line, comma and opening bracket: once parsed, tiny values take many times their size."""

DECOMPRESSORS: dict[bytes, Callable[[IO[bytes]], Any]] = {
    b"\x1f\x8b": gzip.open,
    b"\xfd7zXZ": lzma.open,
    b"BZh": bz2.open,
}
"""By the first bytes of a file."""
DAMAGED = (tarfile.TarError, zipfile.BadZipFile, EOFError, gzip.BadGzipFile, lzma.LZMAError, zlib.error)


class DumpError(QuorateError):
    """The dump cannot be read. The message gives the file, the place and the problem, in one line."""


@dataclass(frozen=True, slots=True)
class DumpFile:
    """A file on disk or in an archive. `modified` is in seconds since the epoch, `size` in bytes.

    tail   returns its last bytes, at most so many. Raises OSError
    """

    path: str
    modified: float
    size: int
    tail: Callable[[int], bytes]
    on_disk: Path | None = None

    def read(self) -> bytes:
        return self.tail(self.size)


def is_log(path: str) -> bool:
    return path.endswith((".log", "/logs.txt"))


def files_in(path: Path) -> Iterator[DumpFile]:
    """Yield the files of a folder or an archive, or the file itself; "-" is standard input. Raises DumpError."""
    name = "<stdin>" if str(path) == "-" else str(path)
    try:
        if path.is_dir() and str(path) != "-":
            yield from (_in_folder(file, path) for file in sorted(path.rglob("*")) if file.is_file())
        elif path.is_file() and str(path) != "-":
            with path.open("rb") as stream:
                yield from _Unpacker(_on_disk(path)).files(stream)
        else:  # a pipe can be read only once
            data = sys.stdin.buffer.read() if str(path) == "-" else path.read_bytes()
            yield from _Unpacker(DumpFile(name, 0.0, len(data), partial(_end_of, data))).files(io.BytesIO(data))
    except FileNotFoundError:
        raise DumpError(f"{name}: no such file or folder") from None
    except DAMAGED as error:
        raise DumpError(f"{name}: the archive is damaged or cut off: {error}") from None
    except OSError as error:
        raise DumpError(f"{name}: {error.strerror or error}") from None


def _in_folder(file: Path, folder: Path) -> DumpFile:
    if file.is_symlink() and not file.resolve().is_relative_to(folder.resolve()):
        return DumpFile(str(file), 0.0, 0, partial(_refuse, "it is a link out of the dump"))
    return _on_disk(file)


def _on_disk(path: Path) -> DumpFile:
    status = path.stat()

    def tail(size: int) -> bytes:
        with path.open("rb") as stream:
            stream.seek(max(0, status.st_size - size))
            return stream.read(size)

    return DumpFile(str(path), status.st_mtime, status.st_size, tail, path)


def _end_of(data: bytes, size: int) -> bytes:
    return data[-size:]


def _refuse(message: str, size: int) -> bytes:
    raise OSError(message)


class _BlockReader(io.BufferedReader):
    """tarfile reads a long name or an extended header at once, whatever size it claims."""

    def read(self, size: int | None = -1) -> bytes:
        if size is not None and size > 2 * BLOCK:
            raise tarfile.ReadError("a header in it is too long")
        return super().read(size)


class _Unpacker:
    """Unpacks one file within the limits: a zip, a tar, or a single file, the last two compressed or not."""

    def __init__(self, packed: DumpFile) -> None:
        self.packed = packed
        self.budget = max(MIN_BUDGET, MAX_EXPANSION * packed.size)
        self.unpacked = self.kept = self.count = 0

    def files(self, stream: IO[bytes]) -> Iterator[DumpFile]:
        """Yield its files; itself if it is not packed. Raises DumpError, OSError and DAMAGED."""
        start = stream.read(8)
        stream.seek(0)
        if start.startswith(b"PK\x03\x04"):
            yield from self._zip(stream)
            return
        decompress = next((opened for mark, opened in DECOMPRESSORS.items() if start.startswith(mark)), None)
        with _BlockReader(decompress(stream) if decompress else stream) as content:  # type: ignore[arg-type]
            if _is_tar(content.peek(tarfile.BLOCKSIZE)[: tarfile.BLOCKSIZE]):
                yield from self._tar(content)
            elif decompress is None:
                yield self.packed
            else:
                name = self.packed.path
                yield self._file(
                    name.rpartition(".")[0] if name.endswith(ARCHIVE_SUFFIXES) else name, self.packed.modified, content
                )

    def _zip(self, stream: IO[bytes]) -> Iterator[DumpFile]:
        with zipfile.ZipFile(stream) as archive:
            for info in (info for info in archive.infolist() if not info.is_dir()):
                path = f"{self.packed.path}/{info.filename}"
                try:
                    # zipfile expands a block of the other methods without any limit.
                    if info.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                        raise RuntimeError("only deflate compression is supported")
                    with archive.open(info) as content:
                        yield self._file(path, self.packed.modified, content)
                except (*DAMAGED, RuntimeError) as error:  # the last also if it is encrypted
                    yield DumpFile(
                        path, self.packed.modified, info.file_size, partial(_refuse, f"cannot be unpacked: {error}")
                    )

    def _tar(self, stream: IO[bytes]) -> Iterator[DumpFile]:
        with tarfile.open(fileobj=stream, mode="r:") as archive:
            for info in archive:
                self._spend(kept=len(info.name) + FILE_COST)
                if info.isfile() and (content := archive.extractfile(info)) is not None:
                    yield self._file(f"{self.packed.path}/{info.name}", info.mtime, content)
        # tarfile mistakes a damaged header for the end marker, a block of zeros. Checksums of compressed files come
        # last.
        if stream.read(tarfile.BLOCKSIZE).strip(b"\0"):
            raise tarfile.ReadError("a file in it does not begin where it should")
        while block := stream.read(BLOCK):
            self._spend(unpacked=len(block))

    def _file(self, path: str, modified: float, content: IO[bytes]) -> DumpFile:
        """Keep a whole file if it may hold objects or is the only one; of others, the last MAX_TEXT bytes."""
        self.count += 1
        keeps_all = path.endswith(MANIFEST_SUFFIXES) or (self.count == 1 and not is_log(path))
        blocks: deque[bytes] = deque(maxlen=None if keeps_all else MAX_TEXT // BLOCK + 1)
        size = 0
        while block := content.read(BLOCK):
            cost = len(block) + VALUE_COST * sum(map(block.count, b"\n,[{")) if keeps_all else 0
            self._spend(unpacked=len(block), kept=cost)
            blocks.append(block)
            size += len(block)
        if not keeps_all and (is_log(path) or path.endswith(TEXT_SUFFIXES)):
            self._spend(kept=min(size, LOG_TAIL if is_log(path) else MAX_TEXT))
        return DumpFile(path, modified, size, partial(_end_of, b"".join(blocks)))

    def _spend(self, *, unpacked: int = 0, kept: int = 0) -> None:
        """Raise DumpError beyond a limit: a partial archive must not look like a complete, healthy one."""
        self.unpacked += unpacked
        self.kept += kept
        if self.kept > self.budget or self.unpacked > MAX_UNPACKED:
            limit = self.budget if self.kept > self.budget else MAX_UNPACKED
            raise DumpError(
                f"{self.packed.path}: it expands to more than {limit >> 20} MB; if you trust it, unpack it and give the folder"
            )


def _is_tar(first_block: bytes) -> bool:
    try:
        tarfile.TarInfo.frombuf(first_block, "utf-8", "replace")
    except tarfile.HeaderError:
        return False
    return True


_REFUSAL = lazy_regex(
    r"Request log error: |unable to retrieve container logs for |failed to try resolving symlinks in path |"
    r"Error from server(?: \(\w+\))?: (?:previous terminated container|container \S+ in pod|Get \"https://\S+/containerLogs/)"
)
"""What kubectl and the kubelet print in place of a log that cannot be read."""


class Logs:
    """The last lines of the logs of a dump (a model.evidence.LogSource). The container "" is the only one of its pod."""

    def __init__(self) -> None:
        self._lines: dict[LogKey, list[str]] = {}
        self._of_pods: dict[tuple[str, str], list[str]] = {}
        """The logs.txt of `kubectl cluster-info dump`, which has all containers of a pod."""

    def __bool__(self) -> bool:
        return bool(self._lines or self._of_pods)

    def add_file(self, file: DumpFile) -> None:
        """Add a log whose path names its container. Raises OSError."""
        *folders, name = file.path.split("/")
        if len(folders) < 2:
            return
        is_of_pod = name == "logs.txt"
        lines = file.tail(4 * LOG_TAIL if is_of_pod else LOG_TAIL).decode("utf-8", "replace").splitlines()
        if is_of_pod:
            self._of_pods[folders[-2], folders[-1]] = _cut(lines)
        elif len(folders) >= 6 and folders[-1] == "logs" and "pods" in folders:
            # must-gather: namespaces/NS/pods/POD/CONTAINER/CONTAINER/logs/current.log
            at = len(folders) - 1 - folders[::-1].index("pods")
            if at >= 1 and len(folders) > at + 2:
                self._lines[folders[at - 1], folders[at + 1], folders[at + 2], name.startswith("previous")] = lines
        else:
            # support bundle: .../NS/POD/CONTAINER.log; collectors with a name write .../NAME/POD/CONTAINER.log
            stem = name.removesuffix(".log")
            self._lines[folders[-2], folders[-1], stem.removesuffix("-previous"), stem.endswith("-previous")] = lines

    def add_text(self, key: LogKey, text: str, lines: int = 100) -> None:
        self._lines[key] = _cut(text.splitlines()[-lines:])

    def get(self, key: LogKey, default: Sequence[str] = ()) -> Sequence[str]:
        namespace, pod, container, previous = key
        lines = self._lines.get(key) or self._lines.get((namespace, pod, "", previous))
        if lines is None and container == UNNAMED_CONTAINER:
            lines = next((own for k, own in self._lines.items() if (*k[:2], k[3]) == (namespace, pod, previous)), None)
        if lines is None and not previous and (namespace, pod) in self._of_pods:
            lines = _of_container(self._of_pods[namespace, pod], container)
        # Pasted kubectl errors are not a missing log.
        if lines is None or (not is_unnamed(pod) and len(lines) <= 3 and any(map(_REFUSAL.match, lines))):
            return default
        return lines


def _cut(lines: list[str]) -> list[str]:
    return [
        line if len(line) <= MAX_LINE else f"{line[:MAX_LINE]} [{len(line) - MAX_LINE} characters cut]"
        for line in lines
    ]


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
