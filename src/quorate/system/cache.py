"""The user's cache: bytes, keyed by the content that they were computed from.

    key = cache_key("render", chart, values)
    if (text := load(key)) is None:
        store(key, text := render(chart, values))

Nothing here raises: an entry that is missing, damaged or cannot be written is computed again. Entries are data. Never unpickle one.
"""

import os
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import cache
from hashlib import sha256
from pathlib import Path
from types import FunctionType
from typing import Any, TypeVar

import msgspec
import orjson

MAX_CACHE_BYTES = 512 * 2**20
"""Above this size, the least recently used entries are removed."""
BLOCK = 4096
"""What a small file takes on disk."""
PRUNE_SECONDS = 3600

SMALL = 65_536
"""Without the cache, a process still remembers entries up to this size, such as the results of simulations."""

T = TypeVar("T")
R = TypeVar("R")
_disabled: list[dict[str, bytes]] = []


@contextmanager
def cache_disabled() -> Iterator[None]:
    """Within the block, no thread of this process reads or writes cache files."""
    _disabled.append({})
    try:
        yield
    finally:
        _disabled.pop()


def call_without_cache(call: Callable[[T], R], task: T) -> R:
    """Run a task in a worker that knows nothing of this process."""
    with cache_disabled():
        return call(task)


def cache_folder() -> Path:
    """Return $QUORATE_CACHE_DIR, else the platform's folder, such as ~/.cache/quorate. It may not exist."""
    if given := os.environ.get("QUORATE_CACHE_DIR"):
        return Path(given)
    from platformdirs import user_cache_path

    return user_cache_path("quorate", appauthor=False)


@cache
def code_version() -> str:
    """Return a hash of this package's code and data files, and of Python's version. They are read only if one was touched."""
    package, paths, stamps = os.path.dirname(os.path.dirname(__file__)), list[str](), list[object]()
    for folder, folders, files in os.walk(package):
        folders[:] = sorted(set(folders) - {"__pycache__"})
        for name in sorted(name for name in files if not name.endswith(".pickle")):  # compiled from the others
            with suppress(OSError):
                status = os.stat(path := f"{folder}/{name}")
                stamps.append((path, status.st_size, status.st_ctime_ns))
                paths.append(path)
    if (version := load(key := cache_key(sys.version, repr(stamps), versioned=False))) is None:
        contents = (part for path in paths for part in (path.removeprefix(package), Path(path).read_bytes()))
        store(key, version := cache_key(sys.version, *contents, versioned=False).encode())
    return version.decode()


def cache_key(*parts: str | bytes, versioned: bool = True) -> str:
    """Return the key of what is computed from these parts. `versioned` is false if our code does not affect it."""
    digest = sha256()
    for part in (code_version() if versioned else "", *parts):
        digest.update(sha256(part.encode(errors="surrogatepass") if isinstance(part, str) else part).digest())
    return digest.hexdigest()


def content_key(*values: object) -> str | None:
    """Return the key of what is computed from anything that can be sent to a worker; None for what cannot, like a closure."""
    options = orjson.OPT_NON_STR_KEYS | orjson.OPT_PASSTHROUGH_DATACLASS | orjson.OPT_PASSTHROUGH_SUBCLASS
    try:
        return cache_key(orjson.dumps(values, default=_state, option=options))
    except orjson.JSONEncodeError:
        return None


def _state(value: Any) -> object:
    """Return what pickle would keep. Its own bytes would not do: they depend on the identity of objects and the order of sets."""
    if isinstance(value, set | frozenset):
        return sorted(value, key=repr)
    if isinstance(value, bytes):
        return value.hex()
    if isinstance(value, type | FunctionType):
        if "<" in value.__qualname__:
            raise TypeError(value)
        return value.__module__, value.__qualname__
    return [list(part) if isinstance(part, Iterator) else part for part in value.__reduce_ex__(4)]


def load_as(kind: Any, key: str | None) -> Any:
    """Return the value of this type that `store_value` has kept; None if there is none."""
    with suppress(msgspec.DecodeError):
        if key is not None and (content := load(key)) is not None:
            return msgspec.json.decode(content, type=kind)
    return None


def store_value(key: str | None, value: object) -> None:
    """Keep dataclasses and plain data as JSON."""
    with suppress(UnicodeError):
        if key is not None:
            store(key, msgspec.json.encode(value))


def load(key: str) -> bytes | None:
    """Return what was stored under this key; None if there is nothing, or if it is damaged."""
    for memory in _disabled[:1]:
        return memory.get(key)
    with suppress(OSError):
        if (
            (folder := _entries()) is None
            or (path := folder / key).stat().st_size > MAX_CACHE_BYTES
            or not path.is_file()
        ):
            return None
        stored = path.read_bytes()
        if stored[:32] == _checksum(key, content := stored[32:]):
            with suppress(OSError):
                os.utime(path)
            return content
    return None


def store(key: str, content: bytes) -> None:
    """Keep the content, readable by this user alone. Other runs see all of it or nothing."""
    for memory in _disabled[:1]:
        if len(content) <= SMALL:
            memory[key] = content
        return
    with suppress(OSError):
        if (folder := _entries(create=True)) is None:
            return
        # No fsync: the checksum detects entries that a crash damaged.
        descriptor, temporary = tempfile.mkstemp(dir=folder)
        try:
            with os.fdopen(descriptor, "wb") as file:
                file.write(_checksum(key, content) + content)
            os.replace(temporary, folder / key)
        except BaseException:
            os.unlink(temporary)
            raise
        _prune(folder)


def _checksum(key: str, content: bytes) -> bytes:
    return sha256(key.encode() + content).digest()


def _entries(create: bool = False) -> Path | None:
    """Return the folder of the entries; None if it is not to be used. Write access to it controls verdicts. Raises OSError."""
    folder = cache_folder() / "entries"
    if create:
        folder.mkdir(0o700, parents=True, exist_ok=True)
    status = folder.lstat()
    return folder if os.name != "posix" or (status.st_uid == os.getuid() and not status.st_mode & 0o022) else None


def _prune(folder: Path) -> None:
    """Keep the most recently used entries, up to MAX_CACHE_BYTES. This scans every file, so it runs only occasionally."""
    stamp = folder / "pruned"
    if stamp.exists() and abs(time.time() - stamp.stat().st_mtime) < PRUNE_SECONDS:
        return
    stamp.touch(0o600)
    total = 0
    for entry in sorted(os.scandir(folder), key=lambda entry: -entry.stat().st_mtime_ns):
        total += max(entry.stat().st_size, BLOCK)
        if total > MAX_CACHE_BYTES and entry.name != stamp.name:
            os.unlink(entry.path)
