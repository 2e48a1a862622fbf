"""quorate metrics: a live cluster's metrics for Prometheus."""

import sys
from pathlib import Path
from typing import Annotated

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

EPILOG = """\
Examples:
  quorate metrics --port 8080                      kubectl's current cluster, for Prometheus
  quorate metrics --listen 0.0.0.0 --port 8080     in a pod, with its ServiceAccount
  quorate metrics -n prod                          if only one namespace may be read
  quorate metrics --once | grep kube_statefulset   print the current values

It lists and watches, and never writes. Forbidden resources are reported and skipped. /livez and /readyz report its health.
"""


def metrics(
    kubeconfig: Annotated[
        Path | None, Option(help="Kubeconfig; by default $KUBECONFIG, ~/.kube/config or the pod's ServiceAccount.")
    ] = None,
    context: cluster_options.Context = None,
    namespace: Annotated[
        str,
        Option(
            "--namespace", "-n", help="Only this namespace; by default all.", autocompletion=diagnose_complete.namespace
        ),
    ] = "",
    port: Annotated[int, Option(help="Port to listen on; 0 takes a free one.", min=0, max=65535)] = 0,
    listen: Annotated[str, Option(help="Address to listen on.", metavar="ADDRESS")] = "127.0.0.1",
    once: Annotated[bool, Option("--once", help="Print the metrics once and exit.")] = False,
) -> None:
    """Serve a live cluster's metrics under kube-state-metrics' names, and Quorate's own."""
    from quorate.watch.exporting import ClusterError, ExportOptions, ListenError, export, export_once

    options = ExportOptions(kubeconfig, context, namespace, listen, port)
    try:
        if once:
            sys.stdout.buffer.write(export_once(options, _log))
            return
        export(options, _ready, _log)
    except (ClusterError, ListenError) as error:
        raise UsageError(str(error)) from None
    except KeyboardInterrupt:
        print("Stopped.", file=sys.stderr)


def _ready(source: str, url: str) -> None:
    print(f"Serving metrics of {source} at {url}. Ctrl-C stops it.", flush=True)


def _log(line: str) -> None:
    print(line, file=sys.stderr, flush=True)
