"""Data files of the package that a build has parsed already (tools/build_hook.py). This only saves time.

A file that has changed since, or whose parser has, is parsed again. Contents are compared, as installers change the times of files.
"""

import inspect
import os
import pickle
import sys
from collections.abc import Callable, Iterable
from functools import cached_property
from pathlib import Path
from typing import Generic, TypeVar
from zlib import crc32

T = TypeVar("T")

COMPILED = "compiled.pickle"
"""The file that a build adds to a folder."""


class CompiledFolder(Generic[T]):
    """The YAML files of a folder.

    parse        (name of the file, its content) -> its value, which can be pickled
    includes     the other data files that `parse` reads
    """

    def __init__(self, folder: Path, parse: Callable[[str, bytes], T], includes: Iterable[Path] = ()) -> None:
        self.folder = folder
        self.parse = parse
        self._includes = tuple(includes)

    @cached_property
    def names(self) -> list[str]:
        return sorted(name for name in os.listdir(self.folder) if name.endswith(".yaml"))

    def content(self, name: str) -> bytes:
        with open(os.path.join(self.folder, name), "rb", buffering=0) as file:
            return file.read()

    def value(self, name: str) -> T:
        """Return the value of a file. Raises what `parse` raises."""
        content = self.content(name)
        compiled = self._compiled.get(self._key(name, content))
        return self.parse(name, content) if compiled is None else pickle.loads(compiled)

    def values(self) -> list[T]:
        return [self.value(name) for name in self.names]

    def compile(self) -> bytes:
        """Return the content of the folder's file COMPILED."""
        files = [(name, self.content(name)) for name in self.names]
        values = {self._key(*file): self.parse(*file) for file in files}
        return pickle.dumps({key: pickle.dumps(value) for key, value in values.items()})

    def _key(self, name: str, content: bytes) -> tuple[str, int]:
        return name, crc32(content, self._of_dependencies)

    @cached_property
    def _of_dependencies(self) -> int:
        """A checksum of the parser's module, of our modules that it imports, and of the included files."""
        parser = sys.modules[self.parse.__module__]
        used = {parser, *map(inspect.getmodule, vars(parser).values())}
        ours = [Path(str(m.__file__)) for m in used if m is parser or (m and m.__name__.startswith("quorate."))]
        return crc32(b"".join(file.read_bytes() for file in sorted([*ours, *self._includes])))

    @cached_property
    def _compiled(self) -> dict[tuple[str, int], bytes]:
        try:
            compiled: dict[tuple[str, int], bytes] = pickle.loads(self.content(COMPILED))
        except (OSError, EOFError, AttributeError, pickle.UnpicklingError):  # missing, or of another version
            return {}
        return compiled
