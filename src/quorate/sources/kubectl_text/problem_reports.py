"""Match a user's description of a problem, and the settings shown with it, to a cause that no message names.

Reads the files of problems/:

problems  [{name, all: [...], none: [...], title, text, advice, command, risk, example}]

`all` are regular expressions that must each be found in a pasted text, whatever their case, `none` those that must not be.
`text` says what is wrong, `example` is a text that describes it.
"""

import re
from functools import lru_cache
from pathlib import Path

from quorate.kube.config import Section, Text, Texts, document, listed
from quorate.kube.regexes import lazy_regex

FOLDER = Path(__file__).with_name("problems")
LONGEST = 20_000
"""The number of characters searched: users describe the problem before they paste whole logs."""
SHORT = 4000
"""In a text up to this many characters, everything shown is related."""
_SENTENCE = lazy_regex(r"(?:[#>*-]+ )?[A-Za-z][A-Za-z']*,?(?: [^\s=]+){4}")


class ReportedProblem(Section):
    name: Text
    all: Texts
    none: Texts = ()
    title: str = ""
    text: str = ""
    advice: str = ""
    command: str = ""
    risk: str = ""
    example: str = ""

    def matches_in(self, text: str) -> tuple[str, ...]:
        """Return the matching parts of a text, one for each expression; none if it does not match."""
        found = []
        for pattern in listed(self.all):
            match = _search(pattern, text)
            if match is None:
                return ()
            found.append(" ".join(match[0].split()))
        if any(_search(pattern, text) for pattern in listed(self.none)):
            return ()
        # Pages of output contain every common word somewhere.
        is_related = (
            len(found) == 1 or len(text) <= SHORT or any(_search(p, _sentences(text)) for p in listed(self.all))
        )
        return tuple(found) if is_related else ()


@lru_cache(maxsize=1)
def _sentences(text: str) -> str:
    return "\n".join(line for line in text.splitlines() if _SENTENCE.match(line) and "  " not in line.strip())


@lru_cache(maxsize=1)
def problems() -> tuple[ReportedProblem, ...]:
    files = (document(file.read_bytes(), str(file)) for file in sorted(FOLDER.glob("*.yaml")))
    return tuple(problem for file in files for problem in file["problems"].read(list[ReportedProblem]))


def _search(pattern: str, text: str) -> re.Match[str] | None:
    return re.search(pattern.strip(), text, re.I | re.M)


@lru_cache(maxsize=4)
def reported_problem(text: str) -> tuple[ReportedProblem, tuple[str, ...]] | None:
    """Return the first problem that a text describes, with the matching parts; None if there is none."""
    if not text:
        return None
    beginning = text[:LONGEST]
    return next(((t, parts) for t in problems() if (parts := t.matches_in(beginning))), None)
