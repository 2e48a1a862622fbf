"""quorate audit: find the known mistakes of stateful workloads, and prove each by playing it."""

import sys
from typing import Annotated

import typer

from quorate.cli import audit_checks, audit_input
from quorate.cli.complete import one_of

EPILOG = """\
Examples:
  quorate audit k8s/                            manifests
  quorate audit -k k8s/overlays/prod            a kustomization
  quorate audit --chart my-kafka -f prod.yaml   a Helm chart with these values
  quorate audit -n prod                         a namespace of kubectl's current cluster; it is only read
  quorate audit -A                              the whole cluster
  quorate audit --dump ./dump                   a dump: folder, archive or file
  quorate audit --explain budget-missing        what a check finds, and how it proves it

Exit code: 0 nothing was found at or above --fail-on, 1 something was, 2 the audit could not tell.
"""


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
    kubeconfig: audit_input.Kubeconfig = None,
    context: audit_input.Context = None,
    kubernetes_version: audit_input.KubernetesVersion = "",
    only: audit_checks.Only = None,
    skip: audit_checks.Skip = None,
    list_checks: audit_checks.ListChecks = False,
    explain: audit_checks.Explain = None,
    output: Annotated[
        str,
        typer.Option("--output", "-o", help="table, json or yaml.", autocompletion=one_of("table", "json", "yaml")),
    ] = "table",
    fail_on: Annotated[
        str,
        typer.Option(
            help="Exit with 1 from this severity on: error, warning or note; or never.",
            metavar="SEVERITY",
            autocompletion=one_of("error", "warning", "note", "never"),
        ),
    ] = "error",
) -> None:
    """Find the known mistakes of stateful workloads in manifests, a cluster or a dump, and prove each by playing it."""
    from quorate.assemble.auditing import run_audit
    from quorate.cli import audit_output
    from quorate.cli.progress import shown_progress
    from quorate.cli.signals import exit_on_signals

    audit_output.check_format(output)
    threshold = audit_output.threshold(fail_on)
    checks = audit_checks.chosen_checks(only or (), skip or ())
    if explain is not None:
        return audit_output.print_explanation(audit_checks.named_check(explain), output)
    if list_checks:
        return audit_output.print_checks(checks, output)
    source = audit_input.Source(
        tuple(paths or ()), tuple(kustomize or ()), chart, tuple(values or ()), tuple(set_values or ()), release,
        namespace, everywhere, tuple(dump or ()), kubeconfig, context, kubernetes_version,
    )  # fmt: skip
    with exit_on_signals(), shown_progress() as tell, audit_input.usage_errors():
        given = source.read(tell)
        result = run_audit(given, checks, on_progress=tell)
    audit_output.print_result(result, output)
    sys.exit(result.exit_code(threshold))
