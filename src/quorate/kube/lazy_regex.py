"""Regular expressions that are compiled when they are first used.

A command loads hundreds of them, and needs a few: to compile all takes longer than to diagnose a small dump.
"""

import re
from typing import Any, AnyStr

METHODS = ("search", "match", "fullmatch", "sub", "subn", "split", "findall", "finditer")


class LazyRegex:
    """Has the attributes of the compiled expression, which take no longer to call."""

    def __init__(self, pattern: str | bytes, flags: int) -> None:
        self._arguments: tuple[Any, int] = pattern, flags
        self.pattern = pattern

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        compiled = re.compile(*self._arguments)
        self.__dict__.update((method, getattr(compiled, method)) for method in METHODS)
        return getattr(compiled, name)


def lazy_regex(pattern: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """Return what re.compile returns, to be compiled later. An error in the pattern is raised then, too."""
    lazy: Any = LazyRegex(pattern, flags)
    return lazy
