"""The options --fix and --dry-run of `quorate audit`."""

import io
import shutil
import sys
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.audit.configuration import Configuration
    from quorate.audit.fixing.combination import Combination, Selection
    from quorate.audit.result import AuditResult
    from quorate.checks import Check
    from quorate.model.evidence import Evidence

Fix = Annotated[bool, Option("--fix", help="Write the fixes that were played into the files, and show the diff.")]
DryRun = Annotated[bool, Option("--dry-run", help="With --fix: show the diff, and write nothing.")]


def check_options(fix: bool, dry_run: bool, has_other_mode: bool) -> None:
    """Raises UsageError."""
    if dry_run and not fix:
        raise UsageError("--dry-run belongs to --fix; without that an audit changes nothing")
    if fix and has_other_mode:
        raise UsageError("--fix goes with neither --changed nor --write-baseline: run it first, by itself")


def fix_files(
    given: "Evidence",
    result: "AuditResult",
    checks: "Sequence[Check]",
    configuration: "Configuration",
    selection: "Selection",
    namespace: str,
    dry_run: bool,
    on_progress: Callable[[str], None],
) -> "Combination":
    """Raises UsageError if a file has changed meanwhile, or cannot be replaced."""
    from quorate.audit.fixing import writing
    from quorate.sources.manifests.files import ManifestFileError

    try:
        return writing.fix_files(
            given,
            result,
            checks,
            configuration,
            selection,
            namespace=namespace,
            dry_run=dry_run,
            on_progress=on_progress,
        )
    except ManifestFileError as error:
        raise UsageError(str(error)) from None


def print_fixes(combination: "Combination", dry_run: bool, output: str) -> None:
    """Print the diff and what it means, below the report; on stderr if stdout is for a program."""
    from quorate.audit.fixing.summary import diff, summary
    from quorate.audit.report.terminal import printable

    words = summary(combination, is_written=not dry_run, width=min(shutil.get_terminal_size().columns, 120))
    stream = sys.stdout if output == "table" else sys.stderr
    if isinstance(stream, io.TextIOWrapper):  # patch needs the bytes of a file's name, also if they are not UTF-8
        stream.reconfigure(errors="surrogateescape")
    for text in filter(None, (diff(combination).removesuffix("\n"), words)):
        lines = (printable(line.removesuffix("\r")) if stream.isatty() else line for line in text.split("\n"))
        print("", *lines, sep="\n", file=stream)
