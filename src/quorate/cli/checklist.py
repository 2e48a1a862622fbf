"""quorate checklist: the checklists before production, for production and in an incident, ticked by evidence."""

import sys
from collections.abc import Callable
from typing import TYPE_CHECKING, Annotated

from quorate.cli import audit_accepted, audit_input, cluster_options
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format, print_data
from quorate.cli.parameters import Argument, Option

if TYPE_CHECKING:
    from quorate.model.evidence import Evidence

EPILOG = """\
Examples:
  quorate checklist pre-production -n staging   storage, names, metrics, backups
  quorate checklist production -n prod          budgets, reclaim policy, spread, alerts, runbooks
  quorate checklist production k8s/             as far as manifests show it
  quorate checklist incident -n prod            symptoms, events, volumes, quorum, what to do
  quorate checklist incident --dump ./dump -o markdown

The cluster is only read. An item is done, not done, could not be told, needs a person, or does not apply.

Exit code: 0 all is done but what needs a person, 1 an item is not done (incident: there is a problem), 2 an item could not be told.
"""
NAMES = ("pre-production", "production", "incident")
FORMATS = ("table", "json", "yaml", "markdown")


def checklist(
    name: Annotated[
        str,
        Argument(
            help="pre-production, production or incident.", metavar="|".join(NAMES), autocompletion=one_of(*NAMES)
        ),
    ],
    paths: audit_input.Paths = None,
    kustomize: audit_input.Kustomize = None,
    chart: audit_input.ChartPath = None,
    values: audit_input.Values = None,
    set_values: audit_input.SetValues = None,
    release: audit_input.Release = None,
    namespace: audit_input.Namespace = None,
    dump: audit_input.Dump = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    prometheus: audit_input.Prometheus = None,
    alertmanager: audit_input.Alertmanager = None,
    config: audit_accepted.ConfigFile = None,
    output: Annotated[
        str,
        Option(
            "--output", "-o", help="table, json, yaml or markdown.", metavar="FORMAT", autocompletion=one_of(*FORMATS)
        ),
    ] = "table",
) -> None:
    """Go through a checklist for stateful workloads: each item is ticked by evidence, or says what is missing."""
    from quorate.audit.checklist.report import ChecklistReport, checklist_data, checklist_markdown, checklist_text
    from quorate.audit.checklists import fill_in
    from quorate.audit.report.report import subject_of
    from quorate.cli import audit_output
    from quorate.cli.progress import shown_progress
    from quorate.cli.signals import exit_on_signals

    if name not in NAMES:
        raise UsageError(f"no such checklist: {name} (there are {', '.join(NAMES)})")
    check_format(output, FORMATS)
    source = audit_input.Source(
        tuple(paths or ()),
        tuple(kustomize or ()),
        chart,
        tuple(values or ()),
        tuple(set_values or ()),
        release,
        namespace,
        dump=tuple(dump or ()),
        kubeconfig=kubeconfig,
        context=context,
        command=f"checklist {name}",
        prometheus=prometheus,
        alertmanager=alertmanager,
    )
    configuration = audit_accepted.read_configuration(config)
    with exit_on_signals(), shown_progress() as tell, audit_input.usage_errors(source.command):
        given = _read_incident(source, tell) if name == "incident" else source.read(tell)
        filled = fill_in(name, given, configuration, on_progress=tell)
    audit_output.print_warnings(given.remarks)
    subject = subject_of(given.source, given.namespaces)
    if not any(item.entries for item in filled.items):
        raise UsageError(f"{subject}: no stateful workload with members was found")
    report = ChecklistReport(filled, subject, audit_output.kubeconfig_options(source))
    if output in ("json", "yaml"):
        print_data(checklist_data(report), output)
    else:
        print(
            checklist_text(report, audit_output.terminal_width()) if output == "table" else checklist_markdown(report),
            end="",
        )
    sys.exit(filled.exit_code)


def _read_incident(source: audit_input.Source, tell: Callable[[str], None]) -> "Evidence":
    from quorate.audit.checklists import input_of_incident
    from quorate.diagnose.target import TargetError

    source.check()
    if source.has_manifests:
        raise UsageError("manifests show no incident: give -n NAMESPACE, or --dump")
    if source.prometheus or source.alertmanager:
        raise UsageError("the list for incidents reads no alerts: quorate diagnose --prometheus URL does")
    if source.dump:
        return source.read(tell)
    try:
        return input_of_incident(source.cluster, source.namespace or source.cluster.namespace, tell)
    except TargetError as error:
        raise UsageError(str(error)) from None
