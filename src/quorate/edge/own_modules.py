"""Finds and reads the modules of this package in fewer steps than Python, which has to reckon with any layout.

A command imports some 500 small modules, and looking for them takes longer than running them. They are Python's own cached files
that are read, checked in the same way. Whatever is missing, stale or elsewhere is left to Python.
"""

import marshal
import os
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, SourceFileLoader
from importlib.util import MAGIC_NUMBER
from types import CodeType

_CHECKED_BY_TIME = MAGIC_NUMBER + bytes(4)
"""How a cached file begins that goes on with the time and the size of its source (PEP 552)."""
_NEEDED_BY_ORJSON = ("dataclasses", "datetime", "enum", "json", "uuid")
"""orjson has crashed while it imported these itself, so they are loaded first."""


class _Loader(SourceFileLoader):
    def __init__(self, name: str, path: str, code: CodeType) -> None:
        super().__init__(name, path)
        self._code: CodeType | None = code

    def get_code(self, fullname: str) -> CodeType | None:
        code, self._code = self._code, None
        return code or super().get_code(fullname)


class OwnModules:
    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, target: object = None) -> ModuleSpec | None:
        if name == "orjson":
            for needed in _NEEDED_BY_ORJSON:
                __import__(needed)
        if not path or not name.startswith("quorate."):
            return None
        stem = name.rpartition(".")[2]
        source = f"{path[0]}{os.sep}{stem}.py"
        cached = f"{path[0]}{os.sep}__pycache__{os.sep}{stem}.{sys.implementation.cache_tag}.pyc"
        code = _cached_code(source, cached)
        if code is None:
            return None
        spec = ModuleSpec(name, _Loader(name, source, code), origin=source)
        spec.has_location, spec.cached = True, cached
        return spec


def _cached_code(source: str, cached: str) -> CodeType | None:
    try:
        status = os.stat(source)
        with open(cached, "rb", buffering=0) as file:
            content = file.read()
    except OSError:
        return None
    stamp = (int(status.st_mtime) & 0xFFFFFFFF | status.st_size << 32).to_bytes(8, "little")
    if not content.startswith(_CHECKED_BY_TIME + stamp):
        return None
    code: CodeType = marshal.loads(memoryview(content)[16:])
    return code if code.co_filename == source else None  # else the folder was moved, and Python corrects the name


def find_own_modules() -> None:
    if OwnModules not in sys.meta_path and not sys.flags.optimize and sys.pycache_prefix is None:
        sys.meta_path.insert(0, OwnModules)
