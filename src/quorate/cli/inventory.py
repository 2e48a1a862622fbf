"""quorate inventory: every stateful workload on one page, and the commands for the rest of a seven-day plan."""

from pathlib import Path

from quorate.cli.inputs import Source, source_options
from quorate.cli.options import all_namespaces, config_option, output_option, read_configuration, software_option
from quorate.cli.parsing import command
from quorate.report.output import progress, warn
from quorate.report.terminal import UNLIMITED

EPILOG = """\
Examples:
  quorate inventory -A                          the whole cluster; it is only read
  quorate inventory -n prod -o html > prod.html
  quorate inventory --dump ./dump               a dump: folder, archive or file
  quorate inventory k8s/                        as far as manifests show it

Exit code: 0 the inventory is complete, 2 workloads could not be read, or what may hide one was not rendered.
"""


@command(EPILOG)
@source_options
@all_namespaces
@config_option
@output_option("table", "json", "yaml", "markdown", "html")
@software_option
def inventory(source: Source, config: Path | None, output: str) -> int:
    """List every stateful workload with software, volumes, budget, spread and newest backup, and what to do next."""
    from quorate.audit.inventory import InventoryReport, further_days, inventory_formats, inventory_of
    from quorate.audit.report import subject_of

    with progress() as tell:
        given = source.read(tell)
        found = inventory_of(given, read_configuration(config, source.paths).acceptances)
    warn(*given.remarks)
    days = further_days(found.entries, source.kubeconfig_options)
    inventory_formats(InventoryReport(found, days, subject_of(given.source, given.namespaces))).print(output, UNLIMITED)
    return 2 if found.gaps or any(entry.is_blocking for entry in found.not_judged) else 0
