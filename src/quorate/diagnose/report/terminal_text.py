"""Print indented text. Lines are wrapped only in a terminal, not in a file or pipe."""

from typing import TYPE_CHECKING, cast

from quorate.kube.ages import human_duration
from quorate.kube.clock import SECOND, Instant
from quorate.report.styled_text import AnyConsole, PlainConsole, StyledText

if TYPE_CHECKING:
    from rich.console import Console
    from rich.text import Text

NARROWEST = 40


class Page:
    def __init__(self, console: AnyConsole) -> None:
        self.console = console
        self.width = max(NARROWEST, console.width) if console.is_terminal else None

    def blank(self) -> None:
        self.console.print(StyledText(), soft_wrap=True)

    def line(
        self,
        text: str | StyledText,
        *,
        indent: int = 0,
        hang: int | None = None,
        mark: str = "",
        mark_style: str = "",
        style: str = "",
    ) -> None:
        """Print a line. Wrapped lines are indented by `hang` more columns; None: aligned with the text after the mark."""
        text = StyledText(" ".join(text.split()), style=style) if isinstance(text, str) else text
        if self._print_plain(" " * indent + mark + text.plain):
            return
        from rich.text import Text

        styled = text.__rich__()
        first = Text(" " * indent)
        first.append(mark, style=mark_style)
        rest = Text(" " * (indent + (hang if hang is not None else len(mark))))
        lines = [styled] if self.width is None else self._wrapped(styled, self.width, len(first), len(rest))
        for number, part in enumerate(lines):
            self._print((rest if number else first) + part)

    def command(self, text: str, indent: int) -> None:
        """Print a command without wrapping, so that it can be copied."""
        if not self._print_plain(" " * indent + text):
            self._print(StyledText(" " * indent + text, style="cyan").__rich__())

    def _print_plain(self, line: str) -> bool:
        """Print the line if that needs no rich, and return whether it was printed."""
        is_plain = isinstance(self.console, PlainConsole) and line.isprintable()
        if is_plain:
            self.console.print(StyledText(line.rstrip()), soft_wrap=True)
        return is_plain

    def _wrapped(self, text: "Text", width: int, first: int, rest: int) -> "list[Text]":
        """Wrap text whose first line has another indentation than the rest."""
        from rich.text import Text

        console = cast("Console", self.console)  # it is a terminal
        lines = text.wrap(console, width - max(first, rest))
        if first < rest and len(lines) > 1:
            head = text.wrap(console, width - first)[0]
            body = text[len(head.plain.rstrip()) :]
            if not body.plain.strip():
                return [head]
            return [head, *Text(body.plain.lstrip(), style=body.style).wrap(console, width - rest)]
        return list(lines)

    def _print(self, text: "Text") -> None:
        text.rstrip()
        self.console.print(text, soft_wrap=True, highlight=False)


def ago(now: Instant, then: Instant) -> str:
    return f"{human_duration(max(0, (now - then) // SECOND * SECOND))} ago"
