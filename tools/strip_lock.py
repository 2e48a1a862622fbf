"""Remove the addresses of the package index from uv.lock. Versions, markers, file names and hashes stay.

`make lock` runs this. docs/decisions/060-test-tiers-and-the-lock.md gives the reason.
"""

import re
from pathlib import Path

LOCK = Path(__file__).parents[1] / "uv.lock"


def without_addresses(lock: str) -> str:
    """Return the text of a uv.lock in the form that uv writes for an index in a folder."""
    lock = re.sub(r'registry = "[^"]*"', 'registry = "index"', lock)
    lock = re.sub(r'url = "[^"]*/', 'path = "', lock)
    lock = re.sub(r', (size = \d+|upload-time = "[^"]*")', "", lock)
    # With this copy of pyproject.toml's requirements, `uv sync` would look for that folder.
    # Without it, uv finds the locked versions in the user's index.
    return re.sub(r"^\[package\.metadata[^\n]*\n(.+\n)*\n", "", lock, flags=re.MULTILINE)


if __name__ == "__main__":
    LOCK.write_text(without_addresses(LOCK.read_text()))
