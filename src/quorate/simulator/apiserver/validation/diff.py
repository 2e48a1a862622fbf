"""Unified diffs of two values, which Kubernetes appends to errors about immutable fields."""

from typing import Any

import orjson


def diff_text(old: Any, new: Any) -> str:
    """Return the hunks, without file names (apimachinery/pkg/util/diff)."""
    from difflib import unified_diff

    lines = unified_diff(_lines(old), _lines(new), lineterm="")
    return "\n".join(list(lines)[2:])


def _lines(value: Any) -> list[str]:
    return orjson.dumps(value, option=orjson.OPT_INDENT_2).decode().splitlines()
