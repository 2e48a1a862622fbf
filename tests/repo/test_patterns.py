"""Regular expressions mean the same on all supported Pythons."""

import re
from pathlib import Path

PACKAGE = Path(__file__).parents[2] / "src" / "quorate"
POSSESSIVE = re.compile(r"\)(?:[*+?]|\{[\d,]+\})\+")
TOKEN = re.compile(r"\\.|\[(?:\\.|[^\]\\])*\]|\(\?>|\(\)|[()]")
"""An escape, a character class or a parenthesis."""


def has_plain_possessive_group(line: str) -> bool:
    opened = []
    for token in TOKEN.finditer(line):
        if token[0] in ("(", "(?>"):
            opened.append(token[0])
        elif token[0] == ")":
            opening = opened.pop() if opened else None
            if opening != "(?>" and POSSESSIVE.match(line, token.start()):
                return True
    return False


def test_a_group_that_is_repeated_possessively_is_atomic() -> None:
    """In Debian 12's Python 3.11.2, `(?:X)*+` also takes what its last, failed repetition has read. `(?>X)*+` does not."""
    assert has_plain_possessive_group(r"(?:[^)]|a(?!b))*+")
    texts = (file.read_text() for file in PACKAGE.rglob("*") if file.suffix in (".py", ".yaml"))
    lines = (line for text in texts if POSSESSIVE.search(text) for line in text.splitlines())
    assert list(filter(has_plain_possessive_group, lines)) == []
