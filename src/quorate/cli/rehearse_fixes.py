"""The option --write-fixes of `quorate rehearse`."""

import os
import sys
from collections.abc import Sequence
from pathlib import Path
from shlex import quote
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.cli.rehearse_input import Input
    from quorate.model.manifests import Manifest
    from quorate.rehearse.engine import Report

WriteFixes = Annotated[
    Path | None, Option(help="Write the manifests with all fixes as a kustomization to this new folder.", metavar="DIR")
]


def check_folder(folder: Path | None, given: "Input", no_fixes: bool) -> None:
    """Raise UsageError if the fixes cannot be written there."""
    if folder is None:
        return
    if no_fixes:
        raise UsageError("--write-fixes needs the fixes: leave out --no-fixes")
    if given.from_cluster:
        raise UsageError("--write-fixes needs the manifests from which the objects were made, not --from-cluster")
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        raise UsageError(f"--write-fixes {folder}: it exists already, and nothing is overwritten")


def write_fixes(folder: Path | None, report: "Report", manifests: "Sequence[Manifest]", given: "Input") -> None:
    """Write the kustomization, and print what to do with it to stderr. Raises UsageError."""
    from quorate.rehearse.rehearsing import given_objects
    from quorate.rehearse.report.kustomization import kustomization, values_files

    if folder is None:
        return
    if report.fix_evaluation is None or not report.fix_evaluation.fixes:
        print(f"no fix improves a verdict, so {folder} is not written", file=sys.stderr)
        return
    is_overlay = len(given.kustomize) == 1 and not given.paths and not given.chart
    base = os.path.relpath(given.kustomize[0], folder) if is_overlay else ""
    values = values_files(report.fix_evaluation.fixes)
    changes = report.fix_evaluation.changes
    files = {**(kustomization(changes, given_objects(manifests), base) if changes else {}), **values}
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            (folder / name).write_text(text, "utf-8")
    except OSError as error:
        raise UsageError(f"cannot write the fixes to {folder}: {error.strerror}") from None
    for name in values:
        print(f"The fixes as values of a chart: {quote(str(folder / name))}", file=sys.stderr)
    if changes:
        print(f"The manifests with all fixes: kubectl diff -k {quote(str(folder))}", file=sys.stderr)
