"""The formats of `-o`. A command describes its result once, as `Formats`, and every format is rendered from that."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate.model.redaction import sanitize_data
from quorate.report import data, output, terminal
from quorate.report.document import Code, Document, Paragraph, Section
from quorate.system.files import OutputFile
from quorate.version import __version__

if TYPE_CHECKING:
    from quorate.model.finding import Finding
    from quorate.model.not_judged import NotJudged
    from quorate.report.junit import Suites
    from quorate.report.sarif import Run

API_VERSION = "quorate.dev/v1"
SUFFIXES = {".html": "html", ".md": "markdown", ".sarif": "sarif", ".xml": "junit", ".json": "json"}
"""The format of a file of --report. YAML is not among them, so that no manifest is overwritten."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Formats:
    """The descriptions of one result. Only the one for the requested format is built.

    kind        that of the envelope, e.g. "AuditReport"
    data        the kind's own fields, for JSON and YAML; schemas/KIND.yaml describes them
    document    for the terminal, Markdown and HTML. It gets the format, in case their content differs
    warnings    printed on stderr, and part of the envelope
    suites      for JUnit; by default made from `findings`, else from the exit code and the text
    run         for SARIF; likewise
    text        exact content for `-o text`, in place of the document: a generated file
    """

    kind: str
    exit_code: int = 0
    data: Callable[[], Mapping[str, Any]]
    document: Callable[[str], Document]
    warnings: Sequence[str] = ()
    findings: "Sequence[Finding]" = ()
    suites: "Callable[[], Suites] | None" = None
    run: "Callable[[], Run] | None" = None
    text: str | None = None

    def lacking(self, not_judged: "Sequence[NotJudged]") -> "Formats":
        """Return the result of an input that was read only in part. It cannot pass."""
        gaps = [f"not read: {entry.title}: {entry.reason}" for entry in not_judged if entry.is_blocking]
        return replace(self, exit_code=self.exit_code or 2, warnings=[*gaps, *self.warnings]) if gaps else self

    def envelope(self) -> dict[str, Any]:
        """Return the result as `-o json` prints it. It is sanitized, except for the content of generated files."""
        head = {"apiVersion": API_VERSION, "kind": self.kind, "quorateVersion": __version__, "exitCode": self.exit_code}
        own = self.data()
        return {
            **head,
            "warnings": sanitize_data(list(self.warnings)),
            **(sanitize_data(own) if self.text is None else own),
        }

    def render(self, format: str, width: int | None = None) -> str:
        """Return sanitized text. `width`: the columns of a terminal. Raises ValueError for an unknown format."""
        match format:
            case "json":
                return data.json_text(self.envelope(), is_sanitized=True)
            case "yaml":
                return data.yaml_text(self.envelope(), is_sanitized=True)
            case "text":
                return terminal.render(self.document("text"), width) if self.text is None else self.text
            case "markdown":
                from quorate.report import markdown

                return markdown.render(self.document(format))
            case "html":
                from quorate.report import html

                document = self.document(format)
                return html.render(replace(document, title=document.title or self.kind))
            case "junit":
                from quorate.report import junit

                general = self.kind, self.exit_code, self.findings, self.warnings
                return junit.render(self.suites() if self.suites else junit.general(*general, self.render("text")))
            case "sarif":
                from quorate.report import sarif

                general = self.kind, self.exit_code, self.findings, self.warnings
                return data.json_text(
                    sarif.log(self.run() if self.run else sarif.general(*general, self.render("text")))
                )
        raise ValueError(f"no such format: {format}")

    def print(self, format: str, *, reports: Sequence[Path] = (), verbose: bool | None = None) -> int:
        """Print the warnings on stderr and the result on stdout, and return the exit code.

        `reports`: files to write too, in the format of their suffix. Unless `verbose`, a long list of warnings is shortened;
        it is None for a command without -v.
        Raises UsageError if a file cannot be written.
        """
        for path in reports:
            with OutputFile(path, "report") as file:
                file.write([self.render(SUFFIXES[path.suffix]).encode()])
        output.warn_of_some(self.warnings, verbose)
        if format == "text" and self.text is None:
            output.print_document(self.document("text"))
        else:
            output.print_rendered(self.render(format))
        return self.exit_code


def file_formats(files: Mapping[str, str], warnings: Sequence[str] = (), text: str | None = None) -> Formats:
    """Return the formats of files generated for another program, by name.

    `-o text` prints `text`, by default their content, as one YAML stream if there are several.
    Secrets are not masked in text, JSON and YAML, because that would change what the files do.
    """

    def document(_: str) -> Document:
        blocks = [Section(name, [Code(content, name.rpartition(".")[2])]) for name, content in files.items()]
        return Document("Generated files", blocks)

    return Formats(
        kind="GeneratedFiles",
        data=lambda: {"files": [{"name": name, "content": content} for name, content in files.items()]},
        document=document,
        warnings=warnings,
        text="---\n".join(files.values()) if text is None else text,
    )


def error_formats(message: str) -> Formats:
    """Return the formats of an error that has ended a command."""
    document = Document("Error", [Paragraph(message)], "error")
    return Formats(kind="Error", exit_code=2, data=lambda: {"message": message}, document=lambda _: document)
