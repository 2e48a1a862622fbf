"""quorate audit: find the known mistakes of stateful workloads, and prove each by playing it."""

import sys
from contextlib import ExitStack
from pathlib import Path
from typing import Annotated

from quorate.cli import audit_accepted, audit_checks, audit_fix, audit_input, audit_policies, cluster_options
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Option

EPILOG = """\
"Played" means tried in a simulated cluster, without and with the fix; your cluster is only read. A finding is an error
only if its harm was played. To ignore one, annotate its object with
audit.quorate.dev/ignore.CHECK: REASON, or add a rule to .quorate.yaml.

Examples:
  quorate audit k8s/                            manifests
  quorate audit -k k8s/overlays/prod            a kustomization
  quorate audit --chart my-kafka -f prod.yaml   a Helm chart with these values
  quorate audit -n prod                         a namespace of kubectl's current cluster; it is only read
  quorate audit -A                              the whole cluster
  quorate audit --dump ./dump                   a dump: folder, archive or file
  quorate audit --explain budget-missing        what a check finds, and how it proves it
  quorate audit k8s/ --fix --dry-run            the played fixes as a diff; without --dry-run they are written
  quorate audit k8s/ -o sarif > audit.sarif     for code scanning; -o junit for a CI server
  quorate audit -A --report audit.html          also a page to show
  quorate audit k8s/ --write-baseline known.json
  quorate audit k8s/ --baseline known.json      only new findings count
  quorate audit --policies > policies.yaml      apply these, and the cluster warns of some of these mistakes itself

Exit code: 0 nothing was found at or above --fail-on, 1 something was, 2 a check that could have found it could not tell,
or the input cannot be used.
"""

Changed = Annotated[
    bool,
    Option("--changed", help="The paths are changed files, as a pre-commit hook gets them: audit what they belong to."),
]
Output = Annotated[
    str,
    Option(
        "--output",
        "-o",
        help="table, json, yaml, sarif, junit, markdown or html.",
        autocompletion=one_of("table", "json", "yaml", "sarif", "junit", "markdown", "html"),
    ),
]
Reports = Annotated[
    list[Path] | None,
    Option(
        "--report",
        help="Also write the report to this .html, .md, .sarif, .xml or .json file (repeatable).",
        metavar="FILE",
    ),
]
FailOn = Annotated[
    str,
    Option(
        help="Exit with 1 from this severity on: error, warning or note; or never.",
        metavar="SEVERITY",
        autocompletion=one_of("error", "warning", "note", "never"),
    ),
]
Verbose = Annotated[bool, Option("--verbose", "-v", help="Show the evidence, and every fix.")]


def audit(
    paths: audit_input.Paths = None,
    kustomize: audit_input.Kustomize = None,
    chart: audit_input.ChartPath = None,
    values: audit_input.Values = None,
    set_values: audit_input.SetValues = None,
    release: audit_input.Release = None,
    namespace: audit_input.Namespace = None,
    everywhere: audit_input.Everywhere = False,
    dump: audit_input.Dump = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    kubernetes_version: audit_input.KubernetesVersion = "",
    prometheus: audit_input.Prometheus = None,
    alertmanager: audit_input.Alertmanager = None,
    changed: Changed = False,
    only: audit_checks.Only = None,
    skip: audit_checks.Skip = None,
    list_checks: audit_checks.ListChecks = False,
    explain: audit_checks.Explain = None,
    output: Output = "table",
    reports: Reports = None,
    verbose: Verbose = False,
    config: audit_accepted.ConfigFile = None,
    baseline: audit_accepted.BaselineFile = None,
    write_baseline: audit_accepted.WriteBaseline = None,
    show_ignored: audit_accepted.ShowIgnored = False,
    fix: audit_fix.Fix = False,
    dry_run: audit_fix.DryRun = False,
    policies: audit_policies.Policies = False,
    enforce: audit_policies.Enforce = False,
    fail_on: FailOn = "error",
) -> None:
    """Find the known mistakes of stateful workloads in manifests, a cluster or a dump, and prove each by playing it."""
    from quorate.audit.auditing import run_audit
    from quorate.audit.changed import audit_changed
    from quorate.audit.fixing.combination import Selection
    from quorate.audit.ignoring import configured
    from quorate.audit.report.owners import writers_of
    from quorate.audit.report.report import Report
    from quorate.cli import audit_output
    from quorate.cli.output_file import OutputFile
    from quorate.cli.progress import shown_progress
    from quorate.cli.signals import exit_on_signals

    check_format(output, audit_output.FORMATS)
    threshold = audit_output.threshold(fail_on)
    checks = audit_checks.chosen_checks(only or (), skip or ())
    if explain is not None:
        return audit_output.print_explanation(audit_checks.named_check(explain), output)
    if list_checks:
        return audit_output.print_checks(checks, output)
    source = audit_input.Source(
        tuple(paths or ()),
        tuple(kustomize or ()),
        chart,
        tuple(values or ()),
        tuple(set_values or ()),
        release,
        namespace,
        everywhere,
        tuple(dump or ()),
        kubeconfig,
        context,
        kubernetes_version,
        prometheus=prometheus,
        alertmanager=alertmanager,
    )
    source.check()
    audit_policies.check_options(policies, enforce, source, fix, output)
    if policies:
        return audit_policies.print_policies(checks, bool(only), enforce, namespace or "", output)
    if changed and (not paths or kustomize or chart or write_baseline or prometheus or alertmanager):
        raise UsageError("--changed takes the changed files: no other input, and no --write-baseline")
    audit_fix.check_options(fix, dry_run, changed or write_baseline is not None)
    audit_output.check_files(reports or (), [*source.paths, *source.dump, config, baseline, write_baseline])
    configuration = audit_accepted.read_configuration(config)
    known = audit_accepted.read_baseline(baseline, write_baseline)
    with exit_on_signals(), shown_progress() as tell, audit_input.usage_errors(), ExitStack() as opened:
        baseline_file = opened.enter_context(OutputFile(write_baseline, "baseline"))
        report_files = {file: opened.enter_context(OutputFile(file, "report")) for file in reports or ()}
        fixes = None
        if changed:
            given = None
            result = audit_changed(
                source.paths,
                checks,
                configuration,
                namespace=namespace or "",
                version=kubernetes_version.removeprefix("v"),
                on_progress=tell,
            )
        else:
            given = source.read(tell)
            result = configured(run_audit(given, checks, on_progress=tell), given, configuration)
            audit_checks.check_some_ran(result)
            if fix:
                selection = Selection(known, with_notes=bool(only) or threshold == "note", are_named=bool(only))
                fixes = audit_fix.fix_files(
                    given, result, checks, configuration, selection, namespace or "", dry_run, tell
                )
                given, result = (given, result) if dry_run else (fixes.after.given, fixes.after.result)
        namespaces = given.namespaces if given is not None else ()
        result = audit_accepted.compared(result, known, namespaces, baseline_file)
        report = Report(
            result,
            threshold,
            namespaces,
            writers_of(result.findings, given) if given is not None else {},
            audit_output.kubeconfig_options(source),
            show_ignored,
            verbose,
            is_fixed=fixes is not None and bool(fixes.fixed) and not dry_run,
        )
        for file, opened_file in report_files.items():
            opened_file.write(audit_output.file_content(report, file))
    audit_output.print_report(report, output)
    if write_baseline is not None:
        audit_accepted.print_written(write_baseline)
    if fixes is not None:
        audit_fix.print_fixes(fixes, dry_run, output)
    sys.exit(result.exit_code(threshold))
