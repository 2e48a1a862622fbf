"""quorate checklist: the checklists before production, for production and in an incident, ticked by evidence."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.cli.inputs import Source, monitoring_options, source_options
from quorate.cli.options import config_option, output_option, read_configuration, software_option
from quorate.cli.parsing import OneOf, argument, command, refuse_if
from quorate.report.output import progress, warn
from quorate.report.terminal import UNLIMITED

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


@command(EPILOG)
@argument(
    "list_name", type=OneOf("checklist", *NAMES), metavar="CHECKLIST", help="pre-production, production or incident."
)
@source_options
@monitoring_options
@config_option
@output_option("table", "json", "yaml", "markdown")
@software_option
def checklist(list_name: str, source: Source, config: Path | None, output: str) -> int:
    """Go through a checklist for stateful workloads: each item is ticked by evidence, or says what is missing."""
    from quorate.audit.checklist import ChecklistReport, checklist_formats, fill_in
    from quorate.audit.report import subject_of
    from quorate.system.signals import exit_on_signals

    configuration = read_configuration(config, source.paths)
    with exit_on_signals(), progress() as tell:
        given = _read_incident(source, tell) if list_name == "incident" else source.read(tell)
        filled = fill_in(list_name, given, configuration, on_progress=tell)
    warn(*given.remarks)
    subject = subject_of(given.source, given.namespaces)
    refuse_if(not any(item.entries for item in filled.items), f"{subject}: no stateful workload with members was found")
    report = ChecklistReport(filled, subject, source.kubeconfig_options)
    checklist_formats(report).print(output, UNLIMITED)
    return filled.exit_code


def _read_incident(source: Source, tell: Callable[[str], None]) -> Evidence:
    from quorate.audit.checklist import input_of_incident

    source.check()
    refuse_if(source.has_manifests, "manifests show no incident: give -n NAMESPACE, or --dump")
    refuse_if(
        source.prometheus or source.alertmanager,
        "the list for incidents reads no alerts: quorate diagnose --prometheus URL does",
    )
    return source.read(tell) if source.dump else input_of_incident(source.cluster, source.current_namespace, tell)
