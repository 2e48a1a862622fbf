"""Texts that each match of a regular expression contains."""

import pytest

from quorate.software.literals import alternatives_of, literals_of
from quorate.software.log_phrases import PhraseIndex, built_in


@pytest.mark.parametrize(
    ("pattern", "alternatives"),
    [
        ("Door (?:is )?shut", ((("door ",), ("shut",)),)),
        ("doors? (?:red|blue).*shut|lid", (((" ",), ("door",), ("shut",), ("red", "blue")), (("lid",),))),
        (r"(?i)door(?! open)(?: \w+){0,3}[^\]x]+ no\.(1)\)?", ((("door",), (" no.",), ("1",)),)),
        (r"\d+", ((),)),
    ],
)
def test_the_ways_of_a_pattern(pattern: str, alternatives: object) -> None:
    found = alternatives_of(pattern)
    assert [set(alternative) for alternative in found] == [set(alternative) for alternative in alternatives]  # type: ignore[attr-defined]
    assert all(literals_of(found)) == all(found)


def test_the_index_finds_the_phrases_of_a_text() -> None:
    index = PhraseIndex(built_in())
    for phrase in built_in():
        text = "\n".join(phrase.examples).lower()
        assert index.phrases_in(text) == [p for p in built_in() if p.may_be_in(text)]
