"""Which build runs: a wheel has its hot modules compiled if there was a C compiler (docs/decisions/029)."""

from importlib.util import find_spec


def build_name() -> str:
    """Return "compiled" or "pure"."""
    return "compiled" if find_spec("quorate._cython") else "pure"
