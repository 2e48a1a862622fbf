"""What `quorate audit` does not count: the options for the configuration file and the baseline, and their files."""

import sys
from pathlib import Path
from shlex import quote
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.output_file import OutputFile
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.audit.baseline import Baseline
    from quorate.audit.configuration import Configuration
    from quorate.audit.result import AuditResult

ConfigFile = Annotated[
    Path | None,
    Option("--config", help="What to ignore, and severities; by default .quorate.yaml, here or above.", metavar="FILE"),
]
BaselineFile = Annotated[
    Path | None, Option("--baseline", help="Count only findings that this baseline does not have.", metavar="FILE")
]
WriteBaseline = Annotated[
    Path | None, Option(help="Accept the present findings: write them to this baseline.", metavar="FILE")
]
ShowIgnored = Annotated[bool, Option("--show-ignored", help="List what is ignored or in the baseline, too.")]


def read_configuration(file: Path | None) -> "Configuration":
    """Read this file, else the one of the repository if there is one. Raises UsageError."""
    from quorate.audit.configuration import FILE_NAME, Configuration, ConfigurationError, parse_configuration
    from quorate.system.repository import find_upwards

    file = file or find_upwards(FILE_NAME)
    try:
        return Configuration() if file is None else parse_configuration(_text(file), str(file))
    except ConfigurationError as error:
        raise UsageError(str(error)) from None


def read_baseline(file: Path | None, to_write: Path | None) -> "Baseline":
    """Return the baseline to compare with, or the one that is to be replaced; empty if there is none. Raises UsageError."""
    from quorate.audit.baseline import BaselineError, parse_baseline

    if file is not None and to_write is not None:
        raise UsageError("give --baseline or --write-baseline, not both")
    if file is not None and not file.exists():
        raise UsageError(f"{file}: no such baseline; write it first, with --write-baseline {quote(str(file))}")
    file = file or (to_write if to_write is not None and to_write.is_file() and to_write.stat().st_size else None)
    try:
        return {} if file is None else parse_baseline(_text(file), str(file))
    except BaselineError as error:
        raise UsageError(str(error) + ("; it is not overwritten" if to_write is not None else "")) from None


def compared(
    result: "AuditResult", baseline: "Baseline", namespaces: tuple[str, ...] | None, new_file: OutputFile
) -> "AuditResult":
    """Return the result without the findings of the baseline. If there is a new one to write, that has all of them."""
    from quorate.audit.baseline import baseline_of, baseline_text, with_baseline

    if new_file.path is not None:
        baseline = baseline_of(result, baseline, namespaces)
        new_file.write([baseline_text(baseline).encode()])
    return with_baseline(result, baseline, namespaces)


def print_written(baseline: Path) -> None:
    print(f"Wrote {baseline}. Commit it, and give later audits --baseline {quote(str(baseline))}", file=sys.stderr)


def _text(file: Path) -> str:
    from quorate.kube.yaml_documents import decode

    try:
        return decode(file.read_bytes())
    except OSError as error:
        raise UsageError(f"{file}: {error.strerror}") from None
