"""The output of quorate audit: the report, and what it says about its checks."""

import sys
from collections.abc import Sequence

from quorate.audit.checks import Check
from quorate.audit.finding import SEVERITIES, Severity
from quorate.audit.report.check_texts import check_data, check_list, explanation
from quorate.audit.report.data import result_data
from quorate.audit.result import AuditResult
from quorate.cli.errors import UsageError
from quorate.cli.rehearse_output import print_data

FORMATS = ("table", "json", "yaml")


def check_format(output: str) -> None:
    """Raises UsageError if the format does not exist."""
    if output not in FORMATS:
        raise UsageError(f"no such output format: {output} (there are {', '.join(FORMATS)})")


def threshold(fail_on: str) -> Severity | None:
    """Return the severity from which the command fails; None: never. Raises UsageError."""
    found = next((s for s in SEVERITIES if fail_on.lower() in (s, s[0])), None)
    if found is None and fail_on != "never":
        raise UsageError(f"--fail-on {fail_on}: choose {', '.join(SEVERITIES)} or never")
    return found


def print_checks(checks: Sequence[Check], output: str) -> None:
    if output in ("json", "yaml"):
        print_data([check_data(check) for check in checks], output)
    else:
        print(check_list(checks))


def print_explanation(check: Check, output: str) -> None:
    if output in ("json", "yaml"):
        print_data(check_data(check), output)
    else:
        print(explanation(check, 80))


def print_result(result: AuditResult, output: str) -> None:
    """Print the report on stdout and warnings on stderr, so that they are visible if stdout is a file."""
    for warning in result.warnings:
        print(f"warning: {warning}", file=sys.stderr)
    if output != "table":
        return print_data(result_data(result), output)
    for f in result.findings:
        print(f"{f.severity}  {f.check}  {f.object}: {f.message}; {f.proven.line}\n  fix: {f.fix.title}")
    for u in result.undecided:
        print(f"could not tell  {u.check}  {u.object or u.namespace}: {u.reason}")
