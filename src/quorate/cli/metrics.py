"""quorate metrics: a live cluster's metrics for Prometheus."""

from quorate.cli.options import KubeOptions, kube_options, listen_options
from quorate.cli.parsing import command, flag
from quorate.report.output import echo

EPILOG = """\
Examples:
  quorate metrics --port 8080                      kubectl's current cluster, for Prometheus
  quorate metrics --listen 0.0.0.0 --port 8080     in a pod, with its ServiceAccount
  quorate metrics -n prod                          if only one namespace may be read
  quorate metrics --once | grep kube_statefulset   print the current values

It lists and watches, and never writes. Forbidden resources are reported and skipped. /livez and /readyz report its health.
"""


@command(EPILOG)
@kube_options("Only this namespace; by default all.")
@listen_options(port=0)
@flag("--once", help="Print the metrics once and exit.")
def metrics(kube: KubeOptions, port: int, listen: str, once: bool) -> None:
    """Serve a live cluster's metrics under kube-state-metrics' names, and Quorate's own."""
    from quorate.watch.exporting import ExportOptions, export, export_once

    options = ExportOptions(kube.kubeconfig, kube.context, kube.namespace or "", listen, port)
    try:
        if once:
            echo(export_once(options, _log).decode(), end="")
        else:
            export(options, _ready, _log)
    except KeyboardInterrupt:
        _log("Stopped.")


def _ready(source: str, url: str) -> None:
    echo(f"Serving metrics of {source} at {url}. Ctrl-C stops it.")


def _log(line: str) -> None:
    echo(line, err=True)
