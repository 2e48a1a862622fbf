"""quorate audit: find misconfigurations of stateful workloads, and verify each by simulation."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.cli.inputs import input_options
from quorate.cli.options import (
    Typed,
    baseline_options,
    cache_option,
    config_option,
    exec_option,
    images_option,
    kubernetes_option,
    output_option,
    prometheus_option,
    report_option,
    worker_options,
)
from quorate.cli.parsing import OneOf, command, flag, option, refuse_if, repeatable, section
from quorate.errors import UsageError
from quorate.model.command import Command
from quorate.model.finding import SEVERITIES, Severity
from quorate.report.output import echo, print_diff, progress, show
from quorate.system.memory import long_lived

if TYPE_CHECKING:
    from quorate.audit.fixing.combination import Combination
    from quorate.inputs.given import Input

CHECKLISTS = ("pre-production", "production", "incident")
EPILOG = """\
Findings and their fixes are verified in a simulated cluster. Your cluster is only read.

Examples:
  quorate audit .                        a repository, in every environment
  quorate audit . --fix --dry-run        preview the fixes as a diff
  quorate audit --chart ./db --values prod.yaml
  quorate audit . --base main            review a change: what does it do?
  quorate audit k8s/ --base cluster      the same, against what runs
  quorate audit new.yaml --base old.yaml
  quorate audit -n prod                  a namespace of the current cluster
  quorate audit statefulset/db -n prod   one workload
  quorate audit . -o sarif > audit.sarif

Exit codes: 0 no finding at or above --fail-on; 1 there is one, or a checklist item is not done; 2 an error, or the result is
incomplete: a workload was not judged or a check's result is unknown.
"""


def _check_ids(_: Typed) -> list[str]:
    from quorate.checks.registry import load

    return [check.id for check in load()]


@command(EPILOG)
@flag("--fix", help="Write the verified fixes to your files.")
@flag("--dry-run", help="With --fix: only show the diff.")
@option("--explain", metavar="NAME", complete=_check_ids, help="Describe a check.")
@flag("-v", "--verbose", help="Show all findings, also ignored ones, with evidence.")
@output_option
@section(
    "Checks",
    flag("--list", "list_checks", help="List the checks."),
    repeatable("--check", "checks", metavar="CHECK", complete=_check_ids, help="Run only this check."),
    repeatable("--skip", metavar="CHECK", complete=_check_ids, help="Skip this check."),
    config_option,
    kubernetes_option,
    images_option,
    exec_option("query_members", default=True),
    prometheus_option("for alerting rules and volume growth"),
    option("--alertmanager", metavar="URL", help="Alertmanager, for its routes. Token: $ALERTMANAGER_TOKEN."),
)
@section(
    "CI",
    option("--base", default="", metavar="REV|PATH|cluster", help="Report only what the change from this base does."),
    option(
        "--fail-on",
        default="error",
        metavar="LEVEL",
        complete=lambda _: (*SEVERITIES, "never"),
        help="Lowest severity that fails: error, warning, note or never.",
    ),
    report_option,
    baseline_options,
    flag("--changed", help="The paths are changed files: audit what uses them."),
)
@section(
    "Instead of findings",
    option(
        "--checklist",
        type=OneOf("checklist", *CHECKLISTS),
        metavar="NAME",
        help="Evaluate a checklist: pre-production, production or incident.",
    ),
    flag("--policies", help="Print checks as ValidatingAdmissionPolicies that warn."),
    flag("--enforce", help="With --policies: deny requests that have errors."),
)
@input_options(prefer_paths=True)
@section("Performance", cache_option, worker_options)
def audit(
    given: Input,
    fix: bool,
    dry_run: bool,
    explain: str | None,
    verbose: bool,
    output: str,
    list_checks: bool,
    checks: Sequence[str],
    skip: Sequence[str],
    config: Path | None,
    fail_on: str,
    reports: Sequence[Path],
    write_baseline: Path | None,
    baseline: Path | None,
    changed: bool,
    checklist: str | None,
    policies: bool,
    enforce: bool,
) -> int:
    """Find misconfigurations that cause outages or data loss, and how to fix them."""
    with long_lived():
        from quorate.audit import api
    from quorate.audit.report import explanation_formats, list_formats
    from quorate.checks.registry import chosen_checks, known_check
    from quorate.system.signals import exit_on_signals

    threshold, fixes = _threshold(fail_on), None
    refuse_if(dry_run and not fix, "--dry-run needs --fix: without it an audit changes nothing")
    refuse_if(enforce and not policies, "--enforce needs --policies")
    modes = {"--explain": explain, "--list": list_checks, "--policies": policies, "--checklist": checklist}
    _refuse_together(
        modes | {"--fix": fix, "--write-baseline": write_baseline, "--changed": changed, "--base": given.base}
    )
    _refuse_together(modes | {"--baseline": baseline, "--write-baseline": write_baseline})
    _refuse_together({"--checklist": checklist, "--skip" if skip else "--check": checks or skip})
    with exit_on_signals(), progress() as on_progress:
        if explain is not None:
            formats = explanation_formats(known_check(explain))
        elif list_checks:
            formats = list_formats(chosen_checks(checks, skip))
        elif policies:
            from quorate.audit.policies.admission import policy_formats

            refuse_if(
                not given.is_live or given.has_selection or given.context or given.kubeconfig,
                "--policies takes no input. Apply them with: quorate audit --policies | kubectl apply -f -",
            )
            formats = policy_formats(chosen_checks(checks, skip), bool(checks), enforce, given.namespace or "")
        elif checklist:
            from quorate.audit.checklist import checklist_formats, read_checklist

            formats = checklist_formats(read_checklist(checklist, given, config, on_progress))
        else:
            report = api.audit_input(
                given,
                checks=checks,
                skip=skip,
                config=config,
                baseline=baseline,
                write_baseline=write_baseline,
                fail_on=threshold,
                changed=changed,
                fix="preview" if dry_run else "write" if fix else None,
                verbose=verbose,
                on_progress=on_progress,
            )
            formats, fixes = report.formats(), report.fixes
    exit_code = formats.print(output, reports=reports, verbose=verbose)
    if write_baseline is not None:
        option = Command(("--baseline", str(write_baseline)))
        echo(f"Wrote {write_baseline}. Commit it, and run later audits with {option}", err=True)
    if fixes is not None:
        _print_fixes(fixes, dry_run, err=output != "text")
    return exit_code


def _refuse_together(options: dict[str, object]) -> None:
    """Raise UsageError if more than one of these options was given."""
    names = [name for name, value in options.items() if value]
    refuse_if(len(names) > 1, f"{' and '.join(names)} cannot be used together")


def _print_fixes(combination: Combination, dry_run: bool, err: bool) -> None:
    """Print the diff and its summary below the report; on stderr if stdout is for a program."""
    from quorate.audit.fixing.combination import diff, summary

    if changes := diff(combination):
        print_diff(f"\n{changes}", err=err)
    echo(err=err)
    show(*summary(combination, is_written=not dry_run), err=err)


def _threshold(fail_on: str) -> Severity | None:
    """Return the lowest severity that fails the command; None: never. Raises UsageError."""
    found = next((s for s in SEVERITIES if fail_on.lower() in (s, s[0])), None)
    if found is None and fail_on != "never":
        raise UsageError(f"--fail-on {fail_on}: choose {', '.join(SEVERITIES)} or never")
    return found
