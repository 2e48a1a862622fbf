"""The formats of `-o`: which description of a result each is rendered from. A new format is a branch of `Formats.render`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NoReturn

from quorate.report import data, output, terminal
from quorate.report.document import Document

if TYPE_CHECKING:
    from quorate.report.junit import Suites
    from quorate.report.sarif import Run

TERMINAL_FORMATS = ("text", "table")


def _missing() -> NoReturn:
    raise ValueError("the command does not have this format")


@dataclass(frozen=True, slots=True)
class Formats:
    """The descriptions of one result. Only the one for the format that is asked for is made.

    data       for JSON and YAML
    document   for the terminal, Markdown and HTML. It gets the format, in case they are to differ in content
    rows       for CSV
    """

    data: Callable[[], Any]
    document: Callable[[str], Document]
    suites: "Callable[[], Suites]" = _missing
    run: "Callable[[], Run]" = _missing
    rows: Callable[[], Sequence[Mapping[str, Any]]] = _missing

    def render(self, format: str, width: int | None = None) -> str:
        """Return sanitized text. `width`: the columns of a terminal. Raises ValueError for an unknown format."""
        match format:
            case "json":
                return data.json_text(self.data())
            case "yaml":
                return data.yaml_text(self.data())
            case "csv":
                return data.csv_text(self.rows())
            case "text" | "table":
                return terminal.render(self.document(format), width)
            case "markdown":
                from quorate.report import markdown

                return markdown.render(self.document(format))
            case "html":
                from quorate.report import html

                return html.render(self.document(format))
            case "junit":
                from quorate.report import junit

                return junit.render(self.suites())
            case "sarif":
                from quorate.report import sarif

                return data.json_text(sarif.log(self.run()))
        raise ValueError(f"no such format: {format}")

    def print(self, format: str, width: int | None = None) -> None:
        """Print on stdout. `width`: where text is wrapped if that is no terminal; None: nowhere."""
        if format in TERMINAL_FORMATS:
            output.print_document(self.document(format), width)
        else:
            output.print_rendered(self.render(format))
