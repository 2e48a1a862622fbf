"""What people tell of a trouble, and the settings that they show with it: together these name a cause that no message names.

Reads the files of told/:

troubles  [{name, all: [...], none: [...], title, text, advice, command, risk, example}]

`all` are regular expressions that must each be found in a pasted text, whatever their case, `none` those that must not be.
`text` says what is wrong, `example` is a text that tells it.
"""

import re
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.kube.lazy_regex import lazy_regex

if TYPE_CHECKING:
    from quorate.diagnose.yaml_map import YamlMap

FOLDER = Path(__file__).with_name("told")
LONGEST = 20_000
"""Characters of a text in which it is looked for: people tell what is wrong before they paste whole logs."""
SHORT = 4000
"""Characters of a text in which all that is shown belongs together."""
_SENTENCE = lazy_regex(r"(?:[#>*-]+ )?[A-Za-z][A-Za-z']*,?(?: [^\s=]+){4}")
KEYS = ("name", "all", "none", "title", "text", "advice", "command", "risk", "example")


@dataclass(frozen=True, slots=True)
class ToldTrouble:
    name: str
    all: tuple[re.Pattern[str], ...]
    none: tuple[re.Pattern[str], ...]
    title: str
    text: str
    advice: str
    command: str
    risk: str
    example: str

    def told_in(self, text: str) -> tuple[str, ...]:
        """Return the parts of a text that tell it, one for each expression; none if the text does not."""
        found = []
        for pattern in self.all:
            match = pattern.search(text)
            if match is None:
                return ()
            found.append(" ".join(match[0].split()))
        if any(pattern.search(text) for pattern in self.none):
            return ()
        # In pages of output each common word stands somewhere.
        is_told = len(found) == 1 or len(text) <= SHORT or any(p.search(_sentences(text)) for p in self.all)
        return tuple(found) if is_told else ()


@lru_cache(maxsize=1)
def _sentences(text: str) -> str:
    return "\n".join(line for line in text.splitlines() if _SENTENCE.match(line) and "  " not in line.strip())


@lru_cache(maxsize=1)
def troubles() -> tuple[ToldTrouble, ...]:
    from quorate.diagnose.yaml_map import read_map

    files = sorted(FOLDER.glob("*.yaml"))
    tops = [read_map(f.read_bytes(), str(f), "a file of troubles", ("troubles",)) for f in files]
    return tuple(_trouble(entry) for top in tops for entry in top.each("troubles", "a trouble", KEYS))


def _trouble(entry: "YamlMap") -> ToldTrouble:
    wanted, unwanted = (tuple(lazy_regex(p, re.I | re.M) for p in entry.texts(key)) for key in ("all", "none"))
    title, text, advice, command, risk, example = (entry.text(key) for key in KEYS[3:])
    return ToldTrouble(entry.text("name", needed=True), wanted, unwanted, title, text, advice, command, risk, example)


@lru_cache(maxsize=4)
def told_trouble(text: str) -> tuple[ToldTrouble, tuple[str, ...]] | None:
    """Return the first trouble that a text tells, with the parts that do; None if it tells none."""
    if not text:
        return None
    beginning = text[:LONGEST]
    return next(((t, parts) for t in troubles() if (parts := t.told_in(beginning))), None)
