"""The options of quorate diagnose --fix, which every diagnosis checks."""

import sys
from dataclasses import dataclass

from quorate.cli.errors import UsageError

FORMATS = ("text", "json", "yaml")


@dataclass(frozen=True, slots=True)
class FixOptions:
    """The options of --fix."""

    fix: bool
    yes: bool
    dry_run: bool
    remedy: str | None
    values: tuple[str, ...]
    timeout: str


def check(options: FixOptions, *, watch: bool, dump: bool, output: str) -> None:
    """Raises UsageError if the options cannot be combined."""
    if not options.fix:
        is_set = {
            "--yes": options.yes,
            "--dry-run": options.dry_run,
            "--remedy": bool(options.remedy),
            "--set": bool(options.values),
        }
        alone = next((name for name, is_set in is_set.items() if is_set), None)
        if alone:
            raise UsageError(f"{alone} requires --fix")
        return
    if dump:
        raise UsageError("--fix changes a cluster, not a dump: remove --dump")
    if watch:
        raise UsageError("--fix checks again by itself until everything is healthy: remove --watch")
    if output not in FORMATS:
        raise UsageError(f"--fix prints {', '.join(FORMATS)}, not {output}")
    if options.yes and options.dry_run:
        raise UsageError("--yes and --dry-run exclude each other")
    if not options.yes and not options.dry_run and not sys.stdin.isatty():
        raise UsageError("--fix asks before it changes anything, but there is no terminal: use --yes or --dry-run")
