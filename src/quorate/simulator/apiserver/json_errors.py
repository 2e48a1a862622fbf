"""Finds JSON syntax errors with the messages of Go's decoder, which clients see for a malformed body."""

import re

_SPACE = " \t\r\n"
_DIGITS = "0123456789"
_ESCAPES = '"\\/bfnrtu'
_CONTROL = re.compile(r"[\x00-\x1f]")
MAX_DEPTH = 200
"""Maximum nesting depth of a body. (Go's decoder allows 10,000; no API object comes near either.)"""


class _SyntaxError(Exception):
    """The first syntax error, with Go's message."""


def syntax_error(text: str) -> str:
    """Return Go's message, e.g. "unexpected end of JSON input"; "" for valid JSON."""
    scanner = _Scanner(text)
    try:
        scanner.value(0)
        scanner.space()
        if scanner.position < len(text):
            raise scanner.error("after top-level value")
    except _SyntaxError as error:
        return str(error)
    return ""


def too_deep(raw: bytes) -> bool:
    """Whether a body exceeds MAX_DEPTH. Fast for bodies with few brackets."""
    if raw.count(b"{") + raw.count(b"[") <= MAX_DEPTH:
        return False
    depth = 0
    in_string = escaped = False
    for byte in raw:
        if in_string:
            if escaped:
                escaped = False
            elif byte == 0x5C:
                escaped = True
            elif byte == 0x22:
                in_string = False
        elif byte == 0x22:
            in_string = True
        elif byte in b"{[":
            depth += 1
            if depth > MAX_DEPTH:
                return True
        elif byte in b"}]":
            depth -= 1
    return False


class _Scanner:
    def __init__(self, text: str) -> None:
        self.text, self.position = text, 0

    def error(self, where: str) -> _SyntaxError:
        """Return the error for an unexpected next character."""
        if self.position >= len(self.text):
            return _SyntaxError("unexpected end of JSON input")
        return _SyntaxError(f"invalid character {_quoted(self.text[self.position])} {where}")

    def space(self) -> None:
        while self.position < len(self.text) and self.text[self.position] in _SPACE:
            self.position += 1

    def peek(self) -> str:
        return self.text[self.position : self.position + 1]

    def value(self, depth: int) -> None:
        if depth > MAX_DEPTH:
            raise _SyntaxError("exceeded max depth")
        self.space()
        letter = self.peek()
        if letter == "{":
            self.object(depth)
        elif letter == "[":
            self.array(depth)
        elif letter == '"':
            self.string()
        elif letter == "-" or (letter and letter in _DIGITS):
            self.number()
        elif letter in ("t", "f", "n"):
            self.literal({"t": "true", "f": "false", "n": "null"}[letter])
        else:
            raise self.error("looking for beginning of value")

    def object(self, depth: int) -> None:
        self.position += 1
        self.space()
        if self.peek() == "}":
            self.position += 1
            return
        while True:
            self.space()
            if self.peek() != '"':
                raise self.error("looking for beginning of object key string")
            self.string()
            self.space()
            if self.peek() != ":":
                raise self.error("after object key")
            self.position += 1
            self.value(depth + 1)
            if self._ends("}", "after object key:value pair"):
                return

    def array(self, depth: int) -> None:
        self.position += 1
        self.space()
        if self.peek() == "]":
            self.position += 1
            return
        while True:
            self.value(depth + 1)
            if self._ends("]", "after array element"):
                return

    def _ends(self, end: str, where: str) -> bool:
        self.space()
        letter = self.peek()
        if letter not in (end, ","):
            raise self.error(where)
        self.position += 1
        return letter == end

    def string(self) -> None:
        self.position += 1
        while True:
            letter = self.peek()
            if letter == '"':
                self.position += 1
                return
            if letter == "\\":
                self.position += 1
                self._escape()
            elif not letter or _CONTROL.match(letter):
                raise self.error("in string literal")
            else:
                self.position += 1

    def _escape(self) -> None:
        letter = self.peek()
        if not letter or letter not in _ESCAPES:
            raise self.error("in string escape code")
        self.position += 1
        if letter == "u":
            for _ in range(4):
                if not self.peek() or self.peek() not in "0123456789abcdefABCDEF":
                    raise self.error("in \\u hexadecimal character escape")
                self.position += 1

    def number(self) -> None:
        if self.peek() == "-":
            self.position += 1
        if self.peek() == "0":
            self.position += 1
        else:
            self._digits("in numeric literal")
        if self.peek() == ".":
            self.position += 1
            self._digits("after decimal point in numeric literal")
        if self.peek() in ("e", "E"):
            self.position += 1
            if self.peek() in ("+", "-"):
                self.position += 1
            self._digits("in exponent of numeric literal")

    def _digits(self, where: str) -> None:
        if not self.peek() or self.peek() not in _DIGITS:
            raise self.error(where)
        while self.peek() and self.peek() in _DIGITS:
            self.position += 1

    def literal(self, word: str) -> None:
        for letter in word:
            if self.peek() != letter:
                raise self.error(f"in literal {word} (expecting {_quoted(letter)})")
            self.position += 1


def _quoted(letter: str) -> str:
    """Quote a character like Go's quoteChar."""
    special = {"'": "'\\''", '"': "'\"'", "\n": "'\\n'", "\t": "'\\t'", "\r": "'\\r'", "\\": "'\\\\'"}
    if letter in special:
        return special[letter]
    return f"'{letter}'" if letter.isprintable() else f"'\\x{ord(letter):02x}'"
