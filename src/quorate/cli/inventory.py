"""quorate inventory: every stateful workload on one page, and the commands for the rest of a seven-day plan."""

import sys
from typing import Annotated

from quorate.cli import audit_input, cluster_options
from quorate.cli.complete import one_of
from quorate.cli.output_format import check_format, print_data
from quorate.cli.parameters import Option

EPILOG = """\
Examples:
  quorate inventory -A                          the whole cluster; it is only read
  quorate inventory -n prod -o html > prod.html
  quorate inventory --dump ./dump               a dump: folder, archive or file
  quorate inventory k8s/                        as far as manifests show it

Exit code: 0 the inventory is complete, 2 workloads could not be read.
"""
FORMATS = ("table", "json", "yaml", "markdown", "html")


def inventory(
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
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="table, json, yaml, markdown or html.",
            metavar="FORMAT",
            autocompletion=one_of(*FORMATS),
        ),
    ] = "table",
) -> None:
    """List every stateful workload with software, volumes, budget, spread and newest backup, and what to do next."""
    from quorate.audit.inventory import report as formats
    from quorate.audit.inventory.days import further_days
    from quorate.audit.inventory.entries import inventory_of
    from quorate.audit.report.report import subject_of
    from quorate.cli import audit_output
    from quorate.cli.progress import shown_progress

    check_format(output, FORMATS)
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
        command="inventory",
    )
    with shown_progress() as tell:
        given = source.read(tell)
        found = inventory_of(given)
    audit_output.print_warnings(given.remarks)
    days = further_days(found.entries, audit_output.kubeconfig_options(source))
    report = formats.InventoryReport(found, days, subject_of(given.source, given.namespaces))
    if output in ("json", "yaml"):
        print_data(formats.inventory_data(report), output)
    elif output == "table":
        print(formats.inventory_text(report, audit_output.terminal_width()), end="")
    else:
        print(formats.inventory_markdown(report) if output == "markdown" else formats.inventory_html(report), end="")
    sys.exit(2 if found.gaps else 0)
