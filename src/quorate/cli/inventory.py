"""quorate inventory: every stateful workload on one page, and the commands for the rest of a seven-day plan."""

from quorate.cli.inputs import Source, source_options
from quorate.cli.options import all_namespaces, output_option
from quorate.cli.parsing import command
from quorate.report.output import echo, print_data, progress

EPILOG = """\
Examples:
  quorate inventory -A                          the whole cluster; it is only read
  quorate inventory -n prod -o html > prod.html
  quorate inventory --dump ./dump               a dump: folder, archive or file
  quorate inventory k8s/                        as far as manifests show it

Exit code: 0 the inventory is complete, 2 workloads could not be read.
"""


@command(EPILOG)
@source_options
@all_namespaces
@output_option("table", "json", "yaml", "markdown", "html")
def inventory(source: Source, output: str) -> int:
    """List every stateful workload with software, volumes, budget, spread and newest backup, and what to do next."""
    from quorate.audit.inventory import report as formats
    from quorate.audit.inventory.days import further_days
    from quorate.audit.inventory.entries import inventory_of
    from quorate.audit.report.report import subject_of
    from quorate.cli import audit_output

    with progress() as tell:
        given = source.read(tell)
        found = inventory_of(given)
    audit_output.print_warnings(given.remarks)
    days = further_days(found.entries, audit_output.kubeconfig_options(source))
    report = formats.InventoryReport(found, days, subject_of(given.source, given.namespaces))
    if output in ("json", "yaml"):
        print_data(formats.inventory_data(report), output)
    elif output == "table":
        echo(formats.inventory_text(report, audit_output.terminal_width()), end="")
    else:
        echo(formats.inventory_markdown(report) if output == "markdown" else formats.inventory_html(report), end="")
    return 2 if found.gaps else 0
