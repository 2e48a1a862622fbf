"""The only module that writes to stdout and stderr. All that it writes has been sanitized."""

import io
import os
import re
import select
import sys
import textwrap
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from typing import TYPE_CHECKING, Any, TextIO

from quorate.model.redaction import printable, redact, sanitize
from quorate.report import terminal
from quorate.report.document import Block, Document, Paragraph, Span, Style
from quorate.system.program import as_called

if TYPE_CHECKING:
    from rich.console import Console

MAX_WARNINGS = 12
DEFAULT_WIDTH = 80


def echo(text: str = "", *, err: bool = False, end: str = "\n", style: Style = "", redact: bool = True) -> None:
    """Print text on stdout or with `err` on stderr, and flush. Its lines are wrapped for a terminal.

    `redact` False is for text that has no untrusted part and must stay exact: a generated file, the login URL of the page.
    """
    _write([[Span(_shown(text, err) if redact else printable(text), style)]], err, end)


def _shown(text: str, err: bool) -> str:
    return terminal.wrap(as_called(sanitize(text)), _width(err))


def warn(*warnings: str) -> None:
    """Print each on stderr, where it is seen if stdout is a file."""
    show(*(Paragraph((Span("warning:", "warning"), f" {text}"), hang=2) for text in warnings), err=True)


def warn_of_some(warnings: Sequence[str], verbose: bool | None) -> None:
    """A repository may have hundreds, which would bury the report. Then only one of those with the same ending is printed."""
    shown = warnings
    if len(warnings) > MAX_WARNINGS and not verbose:
        shown = [*{tuple(text.split()[-5:]): text for text in warnings}.values()][:MAX_WARNINGS]
    option = "-o json" if verbose is None else "-v"
    warn(*shown, *[f"and {len(warnings) - len(shown)} more: add {option}"] * (len(shown) < len(warnings)))


def show(*blocks: Block, err: bool = False) -> None:
    print_document(Document("", blocks), err)


def confirm(question: str, *, err: bool = False) -> bool:
    """Ask for yes or no. The end of the input is no."""
    echo(f"{question} [y/N]", err=err, end=" ", style="strong")
    try:
        return input().strip().lower() in ("y", "yes")
    except EOFError:
        echo(err=err)
        return False
    except KeyboardInterrupt:
        echo(err=err)
        raise


def print_document(document: Document, err: bool = False) -> None:
    if lines := terminal.lines(document, _width(err)):
        _write(lines, err)


def print_rendered(text: str) -> None:
    """Print the result of a renderer of this package, which is sanitized already, as UTF-8 whatever the locale."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8")
    echo(text, end="", redact=False)


def print_diff(diff: str, *, err: bool = False) -> None:
    """Print a unified diff. Outside a terminal it keeps what `patch` needs: CRLF, and file names that are not UTF-8."""
    stream = _stream(err)
    if stream.isatty():
        return echo(sanitize(diff), err=err, end="", redact=False)
    if isinstance(stream, io.TextIOWrapper):
        stream.reconfigure(errors="surrogateescape")
    parts = re.split(r"(\r(?=\n)|[\udca0-\udcff]+)", diff)
    exact = "".join(part if number % 2 else printable(part) for number, part in enumerate(parts))
    stream.write(masked := redact(exact))
    if masked != exact:
        warn("secrets in this diff are masked, so it may not apply as a patch. The files keep their secrets")


def is_terminal(err: bool = False) -> bool:
    return _stream(err).isatty()


def _width(err: bool) -> int | None:
    """Return $COLUMNS, else the columns of the terminal. None for a file or a pipe, where lines are not wrapped."""
    if (columns := os.environ.get("COLUMNS", "")).isdecimal() and int(columns):
        return int(columns)
    with suppress(OSError, ValueError):
        return os.get_terminal_size(_stream(err).fileno()).columns or DEFAULT_WIDTH
    return DEFAULT_WIDTH if is_terminal(err) else None


def _stream(err: bool) -> TextIO:
    return sys.stderr if err else sys.stdout


def _console(err: bool = False) -> "Console":
    from rich.console import Console

    return Console(stderr=err, highlight=False, markup=False, emoji=False, soft_wrap=True)


def _rich_text(lines: Sequence[terminal.Line]) -> Any:
    """Return the lines as a Text of rich."""
    from rich.text import Text

    return Text("\n").join(Text.assemble(*((s.text, terminal.STYLES.get(s.style, "")) for s in line)) for line in lines)


def _write(lines: Sequence[terminal.Line], err: bool, end: str = "\n") -> None:
    stream = _stream(err)
    has_colours = stream.isatty() or "FORCE_COLOR" in os.environ or "TTY_COMPATIBLE" in os.environ
    if has_colours and any(span.style for line in lines for span in line):
        _console(err).print(_rich_text(lines), end=end)
    else:
        stream.write("\n".join("".join(span.text for span in line) for line in lines) + end)
        stream.flush()


# -- progress, on stderr if that is a terminal


@contextmanager
def progress() -> Iterator[Callable[[str], None]]:
    """Yield a function that shows a text in place of the one before. The last one disappears at the end."""
    with ExitStack() as cleanup:
        spinner: Any = None

        def update(text: str) -> None:
            nonlocal spinner
            if is_terminal(err=True):
                room = max(terminal.MIN_WIDTH, _width(err=True) or DEFAULT_WIDTH) - 3  # beside the spinner
                shown = _rich_text([[Span(textwrap.shorten(sanitize(text), room, placeholder=" …"))]])
                spinner = spinner or cleanup.enter_context(_console(err=True).status(shown))
                spinner.update(shown)

        yield update


def fitted(lines: Sequence[terminal.Line], height: int) -> Sequence[terminal.Line]:
    """Return as many lines as a terminal has rows. The last one says how many are left out."""
    if len(lines) <= height:
        return lines
    return [*lines[: height - 1], [Span(f"... {len(lines) - height + 1} more lines. Ctrl-C prints all.", "warning")]]


@contextmanager
def refreshed() -> Iterator[Callable[[Document], None]]:
    """Yield a function that fills the terminal with as much of a document as fits. At the end the last one is printed whole."""
    from rich.live import Live

    last = Document("", ())

    def update(document: Document) -> None:
        nonlocal last
        last = document
        live.update(_rich_text(fitted(terminal.lines(document, _width(err=False)), live.console.height)), refresh=True)

    try:
        with Live("Reading ...", console=_console(), screen=True, auto_refresh=False) as live:
            live.refresh()
            yield update
    finally:
        print_document(last)


class LossyOutput:
    """Lines for a terminal or a log, from a process whose work matters more than its output.

    Drops what is not read (`| less`, Ctrl-S) or what does not fit on the disk, and later reports how much.
    When the reader has ended it raises BrokenPipeError, unless it `outlives` that.
    """

    PATIENCE = 1.0
    """Seconds for which the first line waits for a reader that has stopped."""
    PIECE = 512
    """Characters that fit into a pipe that has room at all."""

    def __init__(self, *, err: bool = False, outlives: bool = True) -> None:
        self._stream, self._outlives, self._dropped = _stream(err), outlives, 0

    def __call__(self, line: str, *, redact: bool = True) -> None:
        """`redact`: as for `echo`."""
        line = _shown(line, self._stream is sys.stderr) if redact else printable(line)
        text = f"({self._dropped} lines could not be written)\n" * bool(self._dropped) + f"{line}\n"
        try:
            for start in range(0, len(text), self.PIECE):
                self._write(text[start : start + self.PIECE])
            self._dropped = 0
        except OSError as error:
            if isinstance(error, BrokenPipeError) and not self._outlives:
                raise
            self._dropped += 1

    def _write(self, text: str) -> None:
        try:
            descriptor = self._stream.fileno()
        except ValueError:  # not a file
            self._stream.write(text)
            return
        has_room = True
        with suppress(OSError):  # Windows can wait for sockets only.
            has_room = bool(select.select((), (descriptor,), (), 0 if self._dropped else self.PATIENCE)[1])
        if not has_room:
            raise BlockingIOError
        # Not through the stream's buffer: what stays there would fail again at the exit.
        os.write(descriptor, text.encode(self._stream.encoding, "replace"))
