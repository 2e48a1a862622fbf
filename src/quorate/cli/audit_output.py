"""The output of quorate audit: the report in each format, and what it says about its checks."""

import io
import os
import re
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path

import orjson

from quorate.audit.report.check_texts import check_data, check_list, explanation
from quorate.audit.report.report import Report
from quorate.checks.check import Check
from quorate.cli.inputs import Source
from quorate.cli.output_format import as_unicode, print_data
from quorate.errors import UsageError
from quorate.model.command import KubeconfigOptions
from quorate.model.finding import SEVERITIES, Severity

SUFFIXES = {".html": "html", ".md": "markdown", ".sarif": "sarif", ".xml": "junit", ".json": "json"}
"""The format of a file of --report. No suffix of YAML is among them, so that no manifest is overwritten."""


def check_files(reports: Sequence[Path], others: Sequence[Path | str | None]) -> None:
    """Raise UsageError if the format of a report is not known, or if it would replace one of the other files."""
    taken = {Path(other).resolve() for other in others if other is not None}
    for file in reports:
        if file.suffix not in SUFFIXES:
            raise UsageError(f"--report {file}: its name must end in one of {', '.join(SUFFIXES)}")
        if file.resolve() in taken:
            raise UsageError(f"--report {file}: the command has this file twice")
        if file.suffix == ".json" and _has_manifests(file):
            raise UsageError(f"--report {file}: it holds Kubernetes objects, and is not overwritten")
        taken.add(file.resolve())


def _has_manifests(file: Path) -> bool:
    from quorate.sources.manifests.reader import ManifestError, read_manifests

    try:
        return file.is_file() and bool(read_manifests([str(file)]))
    except ManifestError:
        return False


def threshold(fail_on: str) -> Severity | None:
    """Return the severity from which the command fails; None: never. Raises UsageError."""
    found = next((s for s in SEVERITIES if fail_on.lower() in (s, s[0])), None)
    if found is None and fail_on != "never":
        raise UsageError(f"--fail-on {fail_on}: choose {', '.join(SEVERITIES)} or never")
    return found


def kubeconfig_options(source: Source) -> KubeconfigOptions:
    return (
        KubeconfigOptions(source.cluster.context, str(source.kubeconfig or ""))
        if source.is_cluster
        else KubeconfigOptions()
    )


def terminal_width() -> int | None:
    """Return the columns of the terminal; None in a file, a pipe or the log of a CI server."""
    return shutil.get_terminal_size().columns if sys.stdout.isatty() or "COLUMNS" in os.environ else None


def print_checks(checks: Sequence[Check], output: str) -> None:
    if output in ("json", "yaml"):
        print_data([check_data(check) for check in checks], output)
    else:
        print(check_list(checks, terminal_width()))


def print_explanation(check: Check, output: str) -> None:
    if output in ("json", "yaml"):
        print_data(check_data(check), output)
    else:
        print(explanation(check, max(40, min(terminal_width() or 100, 100))))


def print_warnings(warnings: Sequence[str]) -> None:
    from rich.console import Console
    from rich.text import Text

    from quorate.audit.report.terminal import printable

    errors = Console(stderr=True, highlight=False)
    for warning in warnings:
        errors.print(Text.assemble(("warning:", "yellow"), " ", printable(warning)), soft_wrap=True)


def print_report(report: Report, output: str) -> None:
    """Print the report on stdout and warnings on stderr, so that they are visible if stdout is a file."""
    from rich.console import Console

    from quorate.audit.report.terminal import terminal_text

    print_warnings(report.result.warnings)
    if output == "table":
        Console(highlight=False).print(terminal_text(report, terminal_width()), soft_wrap=True)
    else:
        if isinstance(sys.stdout, io.TextIOWrapper):  # these formats are UTF-8, whatever the locale
            sys.stdout.reconfigure(encoding="utf-8")
        print(formatted(report, output), end="")


def file_content(report: Report, file: Path) -> list[bytes]:
    return [formatted(report, SUFFIXES[file.suffix]).encode()]


def formatted(report: Report, output: str) -> str:
    """Return the report in any format but the table."""
    from quorate.audit.report import data, junit, markdown, page, sarif
    from quorate.audit.report.terminal import printable
    from quorate.kube import go_yaml
    from quorate.system.repository import folders_up_to_root

    if output in ("json", "sarif"):
        value = (
            data.report_data(report) if output == "json" else sarif.sarif(report, Path.cwd(), folders_up_to_root()[-1])
        )
        return orjson.dumps(as_unicode(value), option=orjson.OPT_INDENT_2).decode() + "\n"
    if output == "yaml":
        return go_yaml.dump(as_unicode(data.report_data(report)))
    text = {"junit": junit.junit, "markdown": markdown.markdown, "html": page.html}[output](report)
    return re.sub(r"[^\t\n]+", lambda part: printable(part[0]), text)
