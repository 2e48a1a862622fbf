"""Texts that each match of a regular expression contains: to look for them first is much faster than to search for the expression."""

import re
from collections.abc import Iterable
from functools import lru_cache

from quorate.kube.regexes import lazy_regex

Alternatives = tuple[tuple[tuple[str, ...], ...], ...]
"""What a match contains, in lower case: for one of these alternatives, of each of its parts one text."""

_TOKEN = lazy_regex(
    r"([^\\()\[{|?*+.^$]+)|\\[a-zA-Z0-9]|\\(.)|\[\^?\]?(?:\\.|[^\]\\])*\]|\{[^}]*\}|\((?:\?(?:[:=!]|<[=!]|P<\w+>|-?[a-z]+:))?|.",
    re.S,
)


@lru_cache(maxsize=64)
def alternatives_of(pattern: str) -> Alternatives:
    """Return what each match contains. The pattern has no flag re.X."""
    alternatives, _ = _group(pattern, 0)
    return tuple(
        tuple(sorted((p for p in dict.fromkeys(alternative) if all(p)), key=_length, reverse=True))
        for alternative in alternatives
    )


def literals_of(alternatives: Alternatives) -> tuple[str, ...]:
    """Return texts of which each match contains one: the longest that there are."""
    return tuple(text for alternative in alternatives for text in (alternative[0] if alternative else ("",)))


def may_match(alternatives: Alternatives, text: str) -> bool:
    """Whether the expression can match in a text in lower case."""
    # This is called for each line and phrase, and any() and all() take twice as long.
    for alternative in alternatives:
        for part in alternative:
            for literal in part:
                if literal in text:
                    break
            else:
                break
        else:
            return True
    return False


def _length(part: Iterable[str]) -> int:
    return min(map(len, part))


def _group(pattern: str, at: int) -> tuple[list[list[tuple[str, ...]]], int]:
    """Return the alternatives of the group that begins at `at`, each with the parts that follow each other, and where it ends."""
    alternatives: list[list[tuple[str, ...]]] = [[]]
    run = ""
    while at < len(pattern):
        token = _TOKEN.match(pattern, at)
        assert token is not None
        at, text = token.end(), token[1] or token[2]
        if text:
            run += text.lower()
            continue
        if token[0][0] in "?*{":
            run = run[:-1]  # The character before it is optional.
        alternatives[-1].append((run,))
        run = ""
        if token[0][0] == "(":
            # A flag, a condition, or what must not follow.
            is_other = pattern.startswith("?", at) or re.search("[=!]", token[0])
            inner, at = _group(pattern, at)
            if is_other or pattern.startswith(("?", "*", "{0", "{,"), at):
                continue
            if len(inner) == 1:
                alternatives[-1] += inner[0]
            else:
                alternatives[-1].append(
                    tuple(text for alternative in inner for text in max(alternative or [("",)], key=_length))
                )
        elif token[0] == "|":
            alternatives.append([])
        elif token[0] == ")":
            return alternatives, at
    alternatives[-1].append((run,))
    return alternatives, at
