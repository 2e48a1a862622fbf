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
from typing import Any, Generic, TypeVar
from zlib import crc32

T = TypeVar("T")

COMPILED = "compiled.pickle"
"""The file that a build adds to a folder."""


class CompiledFolder(Generic[T]):
    """The YAML files of a folder.

    parse        (name of the file, its content) -> its value, which can be pickled
    includes     the other data files that `parse` reads
    summary      value -> the little that is needed of all files, in order to find the few whose values are needed
    """

    def __init__(
        self,
        folder: Path,
        parse: Callable[[str, bytes], T],
        includes: Iterable[Path] = (),
        summary: Callable[[T], Any] = lambda _: None,
    ) -> None:
        self.folder = folder
        self.parse, self.summary = parse, summary
        self._includes = tuple(includes)

    @cached_property
    def names(self) -> list[str]:
        return sorted(name for name in os.listdir(self.folder) if name.endswith(".yaml"))

    @property
    def is_compiled(self) -> bool:
        """Whether a build has parsed the files with the present parser, as far as the first file tells."""
        return any(self._key(name, self.content(name)) in self._compiled for name in self.names[:1])

    def content(self, name: str) -> bytes:
        with open(os.path.join(self.folder, name), "rb", buffering=0) as file:
            return file.read()

    def value(self, name: str) -> T:
        """Return the value of a file. Raises what `parse` raises."""
        content = self.content(name)
        compiled = self._compiled.get(self._key(name, content))
        return self.parse(name, content) if compiled is None else pickle.loads(compiled[0])

    def values(self) -> list[T]:
        return [self.value(name) for name in self.names]

    def summary_of(self, name: str) -> Any:
        """Return the summary of a file's value. Raises what `parse` raises."""
        content = self.content(name)
        compiled = self._compiled.get(self._key(name, content))
        return self.summary(self.parse(name, content)) if compiled is None else compiled[1]

    def compile(self) -> bytes:
        """Return the content of the folder's file COMPILED."""
        files = [(name, self.content(name)) for name in self.names]
        values = {self._key(*file): self.parse(*file) for file in files}
        return pickle.dumps({key: (pickle.dumps(value), self.summary(value)) for key, value in values.items()})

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
    def _compiled(self) -> dict[tuple[str, int], tuple[bytes, Any]]:
        try:
            compiled: dict[tuple[str, int], tuple[bytes, Any]] = pickle.loads(self.content(COMPILED))
        except (OSError, EOFError, pickle.UnpicklingError):
            return {}
        return compiled
