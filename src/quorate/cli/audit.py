"""quorate audit: find the known mistakes of stateful workloads, and prove each by simulating it."""

from __future__ import annotations

import shutil
from collections.abc import Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.cli.inputs import Source, monitoring_options, source_options, suggesting_this_command
from quorate.cli.options import (
    Typed,
    all_namespaces,
    cache_option,
    config_option,
    output_option,
    read_configuration,
    software_option,
    worker_options,
)
from quorate.cli.parsing import PATH, command, flag, option, refuse_if, repeatable
from quorate.errors import UsageError
from quorate.model.command import Command
from quorate.model.finding import SEVERITIES, Severity
from quorate.report.output import echo, print_data, print_diff, progress, show, warn_of_some
from quorate.report.terminal import UNLIMITED
from quorate.system.memory import loading_modules

if TYPE_CHECKING:
    from quorate.audit.baseline import Baseline
    from quorate.audit.fixing.combination import Combination
    from quorate.checks.check import Check

SUFFIXES = {".html": "html", ".md": "markdown", ".sarif": "sarif", ".xml": "junit", ".json": "json"}
"""The format of a file of --report. No suffix of YAML is among them, so that no manifest is overwritten."""
EPILOG = """\
"Simulated" means tried in a simulated cluster, without and with the fix; your cluster is only read. A finding is an error
only if its harm was simulated. To ignore one, annotate its object with
audit.quorate.dev/ignore.CHECK: REASON, or add a rule to .quorate.yaml.

Examples:
  quorate audit .                               a repository: every application in every environment
  quorate audit . --only production --offline   one environment; charts only from the cache
  quorate audit k8s/db.yaml                     manifests
  quorate audit -k k8s/overlays/prod            a kustomization
  quorate audit --chart my-kafka -f prod.yaml   a Helm chart with these values
  quorate audit -n prod                         a namespace of kubectl's current cluster; it is only read
  quorate audit -A                              the whole cluster
  quorate audit --dump ./dump                   a dump: folder, archive or file
  quorate audit --explain budget-missing        what a check finds, and how it proves it
  quorate audit k8s/ --fix --dry-run            the simulated fixes as a diff; without --dry-run they are written
  quorate audit k8s/ -o sarif > audit.sarif     for code scanning; -o junit for a CI server
  quorate audit -A --report audit.html          also a page to show
  quorate audit k8s/ --write-baseline known.json
  quorate audit k8s/ --baseline known.json      only new findings count
  quorate audit --policies > policies.yaml      apply these, and the cluster warns of some of these mistakes itself

Exit code: 0 nothing was found at or above --fail-on, 1 something was, 2 a stateful workload was not judged, or the input
cannot be used. What may hide a finding, such as a chart that was not rendered or a check that could not tell, makes it 2
unless it is 1. The report says how to accept in .quorate.yaml that something is not judged.
"""


def _check_ids(_: Typed) -> list[str]:
    from quorate.checks.registry import load

    return [check.id for check in load()]


@command(EPILOG)
@source_options
@all_namespaces
@option(
    "--kubernetes-version",
    default="",
    metavar="X.Y",
    help="The version of Kubernetes to judge by, e.g. 1.36; by default the cluster's.",
)
@monitoring_options
@flag("--changed", help="The paths are changed files, as a pre-commit hook gets them: audit what they belong to.")
@repeatable("--check", "only", metavar="ID", complete=_check_ids, help="Only this check (repeatable).")
@repeatable("--skip", metavar="ID", complete=_check_ids, help="Not this check (repeatable).")
@flag("--list", "list_checks", help="List the checks and exit.")
@option("--explain", metavar="ID", complete=_check_ids, help="Say what a check finds and how it proves it, and exit.")
@output_option("table", "json", "yaml", "sarif", "junit", "markdown", "html")
@repeatable(
    "--report",
    "reports",
    type=PATH,
    metavar="FILE",
    help="Also write the report to this .html, .md, .sarif, .xml or .json file (repeatable).",
)
@flag("-v", "--verbose", help="Show every finding with its evidence and fix, and every warning.")
@config_option
@option("--baseline", type=PATH, metavar="FILE", help="Count only findings that this baseline does not have.")
@option("--write-baseline", type=PATH, metavar="FILE", help="Accept the present findings: write them to this baseline.")
@flag("--show-ignored", help="List what is ignored or in the baseline, too.")
@flag("--fix", help="Write the fixes that were simulated into the files, and show the diff.")
@flag("--dry-run", help="With --fix: show the diff, and write nothing.")
@flag("--policies", help="Print ValidatingAdmissionPolicies that warn of these mistakes, and exit.")
@flag("--enforce", help="With --policies: those for errors deny the request.")
@option(
    "--fail-on",
    default="error",
    metavar="SEVERITY",
    complete=lambda _: ("error", "warning", "note", "never"),
    help="Exit with 1 from this severity on: error, warning or note; or never.",
)
@software_option
@cache_option
@worker_options
def audit(
    source: Source,
    changed: bool,
    only: Sequence[str],
    skip: Sequence[str],
    list_checks: bool,
    explain: str | None,
    output: str,
    reports: Sequence[Path],
    verbose: bool,
    config: Path | None,
    baseline: Path | None,
    write_baseline: Path | None,
    show_ignored: bool,
    fix: bool,
    dry_run: bool,
    policies: bool,
    enforce: bool,
    fail_on: str,
) -> int:
    """Find the known mistakes of stateful workloads in manifests, a cluster or a dump, and prove each by playing it."""
    with loading_modules():
        from quorate.audit.api import audit_each
    from quorate.audit.baseline import baseline_of, baseline_text, with_baseline
    from quorate.audit.engine import combined
    from quorate.audit.report import Report, audit_formats, check_formats, list_formats, writers_of
    from quorate.system.files import OutputFile
    from quorate.system.repository import folders_up_to_root, refuse_links_out
    from quorate.system.signals import exit_on_signals

    threshold, checks = _threshold(fail_on), _chosen_checks(only, skip)
    if explain is not None:
        check_formats(_named_check(explain)).print(output if output in ("json", "yaml") else "table", width=100)
        return 0
    if list_checks:
        list_formats(checks).print(output if output in ("json", "yaml") else "table", UNLIMITED)
        return 0
    source.check()
    namespace = source.namespace or ""
    refuse_if(enforce and not policies, "--enforce belongs to --policies")
    if policies:
        refuse_if(
            not source.is_cluster or source.context or source.kubeconfig or fix,
            "--policies reads and changes nothing: quorate audit --policies | kubectl apply -f -",
        )
        _print_policies(checks, bool(only), enforce, namespace, output)
        return 0
    has_other_input = source.kustomize or source.chart or source.prometheus or source.alertmanager
    refuse_if(
        changed and (not source.paths or has_other_input or write_baseline),
        "--changed takes the changed files: no other input, and no --write-baseline",
    )
    refuse_if(dry_run and not fix, "--dry-run belongs to --fix; without that an audit changes nothing")
    refuse_if(
        fix and (changed or write_baseline),
        "--fix goes with neither --changed nor --write-baseline: run it first, by itself",
    )
    refuse_links_out(baseline, write_baseline)
    _check_files(reports, [*source.paths, *source.dump, config, baseline, write_baseline])
    configuration, known = read_configuration(config, source.paths), _read_baseline(baseline, write_baseline)
    with exit_on_signals(), progress() as tell, suggesting_this_command(), ExitStack() as opened:
        baseline_file = opened.enter_context(OutputFile(write_baseline, "baseline"))
        report_files = {file: opened.enter_context(OutputFile(file, "report")) for file in reports}
        fixes = None
        environments = source.read_changed(tell) if changed else source.read_environments(tell)
        given = environments[0]
        audit_all = partial(audit_each, checks=checks, configuration=configuration, on_progress=tell, baseline=known)
        result = combined(results := audit_all(environments))
        if result.skipped and not result.checks:  # that would pass whatever the input holds
            raise UsageError(f"no check is left to run: {' '.join(next(iter(result.skipped.items())))}")
        if fix:
            from quorate.audit.fixing.combination import AuditedTexts, Input, Selection, fix_files

            selection = Selection(known, with_notes=bool(only) or threshold == "note", are_named=bool(only))
            again = Input(partial(source.read_environments, tell), source.read_others, audit_all, source.roots)
            start = AuditedTexts({}, environments, results)
            fixes = fix_files(start, again, selection, dry_run=dry_run, on_progress=tell)
            result = result if dry_run else combined(fixes.after.results)
        namespaces, is_partial = given.namespaces, changed or bool(source.patterns)
        if write_baseline is not None:
            known = baseline_of(result, known, namespaces, is_partial)
            baseline_file.write([baseline_text(known).encode()])
        result = with_baseline(result, known, namespaces, is_partial)
        report = Report(
            result,
            threshold,
            namespaces,
            writers_of(result.findings, given),
            source.kubeconfig_options,
            show_ignored,
            verbose,
            is_fixed=fixes is not None and bool(fixes.fixed) and not dry_run,
        )
        formats = audit_formats(report, Path.cwd(), folders_up_to_root()[-1])
        for file, opened_file in report_files.items():
            opened_file.write([formats.render(SUFFIXES[file.suffix]).encode()])
    warn_of_some(result.warnings, verbose)
    formats.print(output, UNLIMITED)
    if write_baseline is not None:
        echo(
            f"Wrote {write_baseline}. Commit it, and give later audits {Command(('--baseline', str(write_baseline)))}",
            err=True,
        )
    if fixes is not None:
        _print_fixes(fixes, dry_run, output)
    return result.exit_code(threshold)


def _named_check(id: str) -> Check:
    """Raises UsageError."""
    from quorate.checks.registry import check_named, no_such_check

    try:
        return check_named(id)
    except KeyError:
        raise UsageError(no_such_check(id)) from None


def _chosen_checks(only: Sequence[str], skip: Sequence[str]) -> list[Check]:
    """Each value is an id, or several with commas between them. Raises UsageError."""
    from quorate.checks.registry import load

    wanted, unwanted = (
        {_named_check(id.strip()).id for ids in given for id in ids.split(",")} for given in (only, skip)
    )
    chosen = [check for check in load() if (check.id in wanted or not wanted) and check.id not in unwanted]
    refuse_if(not chosen, "--skip leaves no check to run")
    return chosen


def _read_baseline(file: Path | None, to_write: Path | None) -> Baseline:
    """Return the baseline to compare with, or the one that is to be replaced; empty if there is none. Raises UsageError."""
    from quorate.audit.baseline import parse_baseline
    from quorate.audit.configuration import read_text
    from quorate.errors import ConfigError

    refuse_if(file is not None and to_write is not None, "give --baseline or --write-baseline, not both")
    if file is not None and not file.exists():
        raise UsageError(f"{file}: no such baseline; write it first, with {Command(('--write-baseline', str(file)))}")
    file = file or (to_write if to_write is not None and to_write.is_file() and to_write.stat().st_size else None)
    try:
        return {} if file is None else parse_baseline(read_text(file), str(file))
    except ConfigError as error:
        raise UsageError(str(error) + ("; it is not overwritten" if to_write is not None else "")) from None


def _print_fixes(combination: Combination, dry_run: bool, output: str) -> None:
    """Print the diff and what it means, below the report; on stderr if stdout is for a program."""
    from quorate.audit.fixing.combination import diff, summary

    err = output != "table"
    if changes := diff(combination):
        print_diff(f"\n{changes}", err=err)
    echo(err=err)
    show(*summary(combination, is_written=not dry_run), err=err, width=min(shutil.get_terminal_size().columns, 120))


def _print_policies(checks: Sequence[Check], are_named: bool, enforce: bool, namespace: str, output: str) -> None:
    """Print them with their bindings. Raises UsageError if a check that the user has named has none."""
    from quorate.audit.policies.admission import admission_objects, has_policy
    from quorate.checks.registry import load
    from quorate.kube import go_yaml

    refuse_if(output not in ("table", "yaml", "json"), f"--policies are printed as yaml or json, not as {output}")
    objects = admission_objects(checks, enforce=enforce, namespace=namespace)
    without = [check.id for check in checks if not has_policy(check, namespace)]
    if not objects or (are_named and without):
        others = ", ".join(check.id for check in load() if has_policy(check, namespace))
        lacking = f" for {', '.join(without)}" if are_named else " left"
        raise UsageError(f"no policy{lacking}{' in one namespace' if namespace else ''} (there are {others})")
    if output == "json":
        print_data({"apiVersion": "v1", "kind": "List", "items": objects}, output)
    else:
        echo("---\n".join(map(go_yaml.dump, objects)), end="", redact=False)


def _check_files(reports: Sequence[Path], others: Sequence[Path | str | None]) -> None:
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


def _threshold(fail_on: str) -> Severity | None:
    """Return the severity from which the command fails; None: never. Raises UsageError."""
    found = next((s for s in SEVERITIES if fail_on.lower() in (s, s[0])), None)
    if found is None and fail_on != "never":
        raise UsageError(f"--fail-on {fail_on}: choose {', '.join(SEVERITIES)} or never")
    return found
