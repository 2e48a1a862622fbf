"""Regular expressions: Python's, compiled when they are first used, and Go's."""

import re
from functools import lru_cache
from typing import Any, AnyStr, cast

# Regular expressions that are compiled when they are first used.
#
# A command loads hundreds of them, and needs a few: to compile all takes longer than to diagnose a small dump.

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
    return cast("re.Pattern[AnyStr]", LazyRegex(pattern, flags))


# Go's regular expressions. RE2 has the same syntax and the same linear running time; only its messages are worded differently.

_GO_WORDING = {
    "missing ]": "missing closing ]",
    "missing )": "missing closing )",
    "no argument for repetition operator": "missing argument to repetition operator",
    "bad repetition operator": "invalid nested repetition operator",
    "invalid perl operator": "invalid or unsupported Perl syntax",
    "invalid repetition size": "invalid repeat count",
    "invalid named capture group": "invalid named capture",
    "trailing \\": "trailing backslash at end of expression",
    "pattern too large - compile failed": "expression too large",
}
"""regexp/syntax/parse.go."""
MAX_MEMORY = 128 << 20
"""Bytes of a compiled pattern, as in Go."""


@lru_cache(maxsize=1024)
def compile_regexp(pattern: str) -> Any:
    """Compile a Go pattern to an object with the methods of `re.Pattern`. Raises ValueError with Go's message."""
    import re2

    options = re2.Options()
    options.log_errors, options.max_mem = False, MAX_MEMORY
    try:
        return re2.compile(pattern, options)
    except re2.error as error:
        problem, _, part = error.args[0].decode(errors="replace").partition(": ")
        raise ValueError(f"error parsing regexp: {_GO_WORDING.get(problem, problem)}: `{part}`") from None
