"""Translates Go's regular expressions (RE2) to Python's. Syntax that Go does not support is an error."""

import re
import sys
from functools import cache, lru_cache
from itertools import groupby
from unicodedata import category

from quorate.kube.lazy_regex import lazy_regex

_POSIX_CLASSES = {
    "alnum": "0-9A-Za-z",
    "alpha": "A-Za-z",
    "ascii": r"\x00-\x7F",
    "blank": r"\t ",
    "cntrl": r"\x00-\x1F\x7F",
    "digit": "0-9",
    "graph": "!-~",
    "lower": "a-z",
    "print": " -~",
    "punct": r"!-/:-@\[-`{-~",
    "space": r"\t\n\v\f\r ",
    "upper": "A-Z",
    "word": "0-9A-Za-z_",
    "xdigit": "0-9A-Fa-f",
}
_PLAIN = frozenset("abBdDfnrsStvwW")
_HEX = lazy_regex(r"\{([0-9a-fA-F]+)\}|([0-9a-fA-F]{2})")
_INVALID_HEX = lazy_regex(r"\{0*(?:10[0-9a-fA-F]{4}|[0-9a-fA-F]{0,5}).?|.{0,2}", re.DOTALL)
"""What Go's parser reads until it finds the error."""
_OCTAL = lazy_regex("0[0-7]{0,2}|[1-7][0-7]{1,2}")
MAX_REPEATS = 1000


@lru_cache(maxsize=1024)
def compile_regexp(pattern: str) -> re.Pattern[str]:
    """Compile a Go pattern. Raises ValueError with Go's message."""
    translated = _Translator(pattern).run()
    try:
        return re.compile(translated, re.ASCII)
    except (re.error, RecursionError, OverflowError) as error:
        raise ValueError(_go_error(pattern, error)) from None


class _Translator:
    def __init__(self, pattern: str) -> None:
        self.pattern, self.i = pattern, 0
        self.out: list[str] = []

    def run(self) -> str:
        text = self.pattern
        multiline = bool(re.match(r"\(\?[a-zA-Z]*m", text))
        while self.i < len(text):
            letter = text[self.i]
            if letter == "\\":
                self.out.append(self._escape())
            elif letter == "[":
                self.out.append(self._class())
            elif letter == "(":
                self._group()
            elif letter == "$":
                self.out.append("$" if multiline else r"\Z")
                self.i += 1
            elif letter in "*+?{":
                self._repeat()
            else:
                self.out.append(letter)
                self.i += 1
        return "".join(self.out)

    def _escape(self, *, in_class: bool = False) -> str:
        text, i = self.pattern, self.i
        if i + 1 >= len(text):
            raise ValueError("error parsing regexp: trailing backslash at end of expression: ``")
        letter = text[i + 1]
        self.i += 2
        if letter == "z":
            return r"\Z"
        if letter == "A":
            return r"\A"
        if letter == "Q":
            end = text.find("\\E", self.i)
            quoted = text[self.i :] if end < 0 else text[self.i : end]
            self.i = len(text) if end < 0 else end + 2
            return re.escape(quoted)
        if letter in "pP":
            members = self._category()
            return members if in_class else f"[{members}]"
        if letter == "x":
            return self._hexadecimal()
        octal = _OCTAL.match(text, i + 1)
        if octal is not None:
            self.i = octal.end()
            return _code_point(int(octal.group(), 8))
        if letter in _PLAIN or not letter.isalnum():
            return "\\" + letter
        raise _error("invalid escape sequence", "\\" + letter)

    def _hexadecimal(self) -> str:
        """Translate what follows "\\x": two digits, or any number of them in braces."""
        match = _HEX.match(self.pattern, self.i)
        code = int(match[1] or match[2], 16) if match else -1
        if match is None or code > sys.maxunicode:
            read = _INVALID_HEX.match(self.pattern, self.i)
            raise _error("invalid escape sequence", "\\x" + (read.group() if read else ""))
        self.i = match.end()
        return _code_point(code)

    def _category(self) -> str:
        """Translate what follows "\\p" or "\\P": the letter of a category, or its name in braces."""
        text, start = self.pattern, self.i
        end = text.find("}", start) if text.startswith("{", start) else start
        name = text[start : end + 1].strip("{}")
        self.i = end + 1
        members = _members(name.removeprefix("^"), (text[start - 1] == "P") != name.startswith("^")) if end >= 0 else ""
        if not members:
            raise _error("invalid character class range", text[start - 2 : end + 1] if end >= 0 else text[start - 2 :])
        return members

    def _class(self) -> str:
        text, start = self.pattern, self.i
        i = start + 1
        out = ["["]
        if text[i : i + 1] == "^":
            out.append("^")
            i += 1
        first = True
        while True:
            if i >= len(text):
                raise _error("missing closing ]", text[start:])
            letter = text[i]
            if letter == "]" and not first:
                self.i = i + 1
                return "".join([*out, "]"])
            first = False
            if text.startswith("[:", i):
                end = text.find(":]", i)
                name = text[i + 2 : end] if end > 0 else ""
                if name not in _POSIX_CLASSES:
                    raise _error("invalid character class range", text[i : end + 2] if end > 0 else text[i:])
                out.append(_POSIX_CLASSES[name])
                i = end + 2
            elif letter == "\\":
                self.i = i
                out.append(self._escape(in_class=True))
                i = self.i
            else:
                out.append("\\" + letter if letter in "[&~|" else letter)
                i += 1

    def _group(self) -> None:
        text, i = self.pattern, self.i
        if text.startswith("(?", i):
            for opening in ("(?=", "(?!", "(?<=", "(?<!", "(?>"):
                if text.startswith(opening, i):
                    raise _error("invalid or unsupported Perl syntax", opening)
            opened = re.match(r"\(\?(?:P?<\w+>|[a-zA-Z]*(?:-[a-zA-Z]+)?:)", text[i:])
            if opened is not None:
                self.out.append(opened.group().replace("(?<", "(?P<").replace("U", ""))
                self.i += opened.end()
                return
            flags = re.match(r"\(\?([a-zA-Z]*)(-[a-zA-Z]+)?\)", text[i:])
            if flags is not None:
                # Python allows such flags only at the start, where they nearly always are.
                kept = "".join(f for f in flags[1] if f in "ims")
                self.out.insert(0, f"(?{kept})" if kept else "")
                self.i += flags.end()
                return
        self.out.append("(")
        self.i += 1

    def _repeat(self) -> None:
        text, i = self.pattern, self.i
        match = re.match(r"\{(\d+)(,(\d*))?\}", text[i:])
        if match is not None:
            if int(match[1]) > MAX_REPEATS or int(match[3] or 0) > MAX_REPEATS:
                raise _error("invalid repeat count", match.group())
            operator = match.group()
        elif text[i] == "{":
            self.out.append("\\{")
            self.i += 1
            return
        else:
            operator = text[i]
        before = "".join(self.out)
        if not before or (before[-1] in "(|" and not before.endswith(("\\(", "\\|"))):
            raise _error("missing argument to repetition operator", operator)
        after = text[i + len(operator) :]
        lazy = after[:1] == "?"
        rest = after[1:] if lazy else after
        if rest[:1] in ("*", "+", "?"):
            raise _error("invalid nested repetition operator", operator + ("?" if lazy else "") + rest[0])
        self.out.append(operator + ("?" if lazy else ""))
        self.i += len(operator) + lazy


def _error(message: str, part: str) -> ValueError:
    return ValueError(f"error parsing regexp: {message}: `{part}`")


def _code_point(code: int) -> str:
    return f"\\U{code:08x}"


@cache
def _members(name: str, negated: bool) -> str:
    """Return the letters of a Unicode category ("L", "Lu", ...) as ranges for a class; "" if there is no such category."""
    if not name or not any(known.startswith(name) for known, _, _ in _category_ranges()):
        return ""
    return "".join(
        f"{_code_point(first)}-{_code_point(last)}"
        for known, first, last in _category_ranges()
        if known.startswith(name) != negated
    )


@cache
def _category_ranges() -> tuple[tuple[str, int, int], ...]:
    """Return (category, first, last) of all code points. Python's `re` does not know Unicode's categories."""
    groups = (
        (name, list(codes)) for name, codes in groupby(range(sys.maxunicode + 1), lambda code: category(chr(code)))
    )
    return tuple((name, codes[0], codes[-1]) for name, codes in groups)


def _go_error(pattern: str, error: BaseException) -> str:
    text = str(error)
    if "missing )" in text or "unterminated subpattern" in text:
        return f"error parsing regexp: missing closing ): `{pattern}`"
    if "unbalanced parenthesis" in text:
        return f"error parsing regexp: unexpected ): `{pattern}`"
    if "bad character range" in text:
        return f"error parsing regexp: invalid character class range: `{text.split()[3]}`"
    return f"error parsing regexp: {text}: `{pattern}`"
