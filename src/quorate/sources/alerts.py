"""Read alert files and folders of playbooks."""

import sys
from pathlib import Path
from typing import Any

from quorate.errors import QuorateError


class InputError(QuorateError):
    """A file cannot be read. The message names it and gives the reason, in one line."""


def read_alert(path: Path) -> Any:
    """Return the JSON of a file, or of standard input for "-". Raises InputError."""
    import orjson

    name = "<stdin>" if str(path) == "-" else str(path)
    try:
        data = sys.stdin.buffer.read() if str(path) == "-" else path.read_bytes()
    except OSError as error:
        raise InputError(f"{name}: {error.strerror}") from None
    try:
        return orjson.loads(data)
    except orjson.JSONDecodeError as error:
        message = (
            "it is empty" if not data.strip() else f"not JSON at line {error.lineno}, column {error.colno}: {error.msg}"
        )
        raise InputError(f"{name}: {message}") from None


def read_playbooks(folder: Path) -> list[tuple[str, bytes]]:
    """Return (path, text) of the folder's YAML files, sorted by path. Raises InputError."""
    if not folder.is_dir():
        raise InputError(f"{folder}: no such folder")
    try:
        found = [(str(f), f.read_bytes()) for f in sorted(folder.iterdir()) if f.suffix in (".yaml", ".yml")]
    except OSError as error:
        raise InputError(f"{folder}: {error.strerror}") from None
    if not found:
        raise InputError(f"{folder}: no .yaml file in this folder")
    return found
