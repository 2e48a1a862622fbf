"""Lines with styles, and a console that prints them to a file or pipe without rich, which takes long to import."""

import os
import sys
from functools import cached_property
from typing import TYPE_CHECKING, Any, TypeAlias

if TYPE_CHECKING:
    from rich.console import Console
    from rich.text import Text

AnyConsole: TypeAlias = "Console | PlainConsole"
FORCING = ("FORCE_COLOR", "TTY_COMPATIBLE")
"""With these variables rich may take any file for a terminal."""


class StyledText:
    """As much of rich's Text as it takes to put a line together. Rich prints it as that Text."""

    def __init__(self, text: str = "", style: str = "") -> None:
        self._style = style
        self._parts = [(text, "")]

    @classmethod
    def assemble(cls, *parts: str | tuple[str, str]) -> "StyledText":
        """Join texts, and texts with their styles."""
        whole = cls()
        whole._parts += [(part, "") if isinstance(part, str) else part for part in parts]
        return whole

    def append(self, text: str, style: str = "") -> "StyledText":
        self._parts.append((text, style))
        return self

    @property
    def plain(self) -> str:
        return "".join(text for text, _ in self._parts)

    def __rich__(self) -> "Text":
        from rich.text import Text

        return Text.assemble(*self._parts, style=self._style)


class PlainConsole:
    """Stands for rich's console of a stdout that is no terminal, and leaves to it all that it would not print as it is."""

    is_terminal = False

    def __init__(self, width: int | None = None) -> None:
        columns = os.environ.get("COLUMNS", "")
        self._width = int(columns) if width is None and columns.isdecimal() else width

    @property
    def width(self) -> int:
        return self._width or self._console.width

    def print(self, text: "StyledText | Text | str", **options: Any) -> None:
        line = _unchanged(text, options.get("markup", True)) if options.get("soft_wrap") else None
        if line is None:
            self._console.print(text, **options)
        else:
            sys.stdout.write(f"{line}\n")
            sys.stdout.flush()

    @cached_property
    def _console(self) -> "Console":
        return _rich_console(self._width)


def stdout_console(width: int | None = None) -> AnyConsole:
    if sys.stdout.isatty() or os.name == "nt" or any(name in os.environ for name in FORCING):
        return _rich_console(width)
    return PlainConsole(width)


def _rich_console(width: int | None) -> "Console":
    from rich.console import Console

    return Console(width=width, highlight=False)


def _unchanged(text: object, has_markup: bool) -> str | None:
    """Return the line unless rich may change it: markup, names of emojis (:cd:), tabs, control codes, spaces at the end."""
    if isinstance(text, StyledText):
        line = text.plain
    elif isinstance(text, str) and not has_markup and all(word.count(":") < 2 for word in text.split()):
        line = text
    else:
        return None
    return line if line.isprintable() and not line.endswith(" ") else None
