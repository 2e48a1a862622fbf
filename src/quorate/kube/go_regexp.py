"""Go's regular expressions. RE2 has the same syntax and the same linear running time; only its messages are worded differently."""

from functools import lru_cache
from typing import Any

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
