"""Go's regular expressions: syntax that differs from Python's, and errors."""

import pytest

from quorate.kube.regexes import compile_regexp


@pytest.mark.parametrize(
    ("pattern", "text", "found"),
    [
        ("^a$", "a\n", False),
        (r"^a\z", "a", True),
        ("^[[:alpha:]]+$", "abc", True),
        ("^[[:alpha:][:digit:]-]+$", "a-1", True),
        (r"^\d+$", "٣", False),
        (r"^\p{L}+$", "é", True),
        (r"^[\p{Lu}-]+$", "É-", True),
        (r"^[\p{Lu}-]+$", "é", False),
        (r"^[\P{L}a]+$", "a1", True),
        (r"^[\P{L}a]+$", "b", False),
        (r"^\pN\p{^N}$", "٣x", True),
        (r"^\x41\x{1F600}\101\0$", "A\U0001f600A\0", True),
        ("(?i)^ABC$", "abc", True),
        ("(?P<x>a)b", "ab", True),
        ("(?<x>a)b", "ab", True),
        (r"\Qa.b\E", "a.b", True),
        ("[]a]", "]", True),
        ("a{", "a{", True),
        ("[a&&b]", "&", True),
    ],
)
def test_matches(pattern: str, text: str, found: bool) -> None:
    assert bool(compile_regexp(pattern).search(text)) is found


@pytest.mark.parametrize(
    ("pattern", "message"),
    [
        ("[", "missing closing ]: `[`"),
        ("(a", "missing closing ): `(a`"),
        ("a)", "unexpected ): `a)`"),
        ("*a", "missing argument to repetition operator: `*`"),
        ("a**", "invalid nested repetition operator: `**`"),
        ("(?=a)", "invalid or unsupported Perl syntax: `(?=`"),
        (r"\1", r"invalid escape sequence: `\1`"),
        (r"a\p{L", r"invalid character class range: `\p{L`"),
        (r"[\P{L", r"invalid character class range: `\P{L`"),
        (r"\p{Lx}a", r"invalid character class range: `\p{Lx}`"),
        (r"\p", r"invalid character class range: `\p`"),
        (r"\x{41", r"invalid escape sequence: `\x{41`"),
        (r"\x{zz}", r"invalid escape sequence: `\x{z`"),
        (r"\x{110000}", r"invalid escape sequence: `\x{110000`"),
        (r"\xg1", r"invalid escape sequence: `\xg1`"),
        ("a{1001}", "invalid repeat count: `{1001}`"),
    ],
)
def test_invalid_patterns(pattern: str, message: str) -> None:
    with pytest.raises(ValueError) as excinfo:
        compile_regexp(pattern)
    assert str(excinfo.value) == f"error parsing regexp: {message}"
