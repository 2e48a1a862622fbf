"""quorate watch indicators: the indicators M1 to M15 against their targets."""

import re
import sys
from collections.abc import Sequence
from typing import Annotated

from quorate.cli import cluster_options, diagnose_complete
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format, print_data
from quorate.cli.parameters import Option

EPILOG = """\
Examples:
  quorate watch indicators                                     what the Kubernetes API tells now
  quorate watch indicators -n prod -o json                     one namespace, with all values
  quorate watch indicators --prometheus http://localhost:9090  with their history
  quorate watch indicators --prometheus http://localhost:9090 --query M3=pg_replication_lag_seconds

It only reads. Exit code: 0 no target is missed, 1 one is, 2 nothing could be read. docs/indicators.md has more.
"""
FORMATS = ("table", "json", "yaml")


def indicators(
    namespace: Annotated[
        str,
        Option(
            "--namespace", "-n", help="Only this namespace; by default all.", autocompletion=diagnose_complete.namespace
        ),
    ] = "",
    prometheus: Annotated[
        str | None,
        Option(
            help="Ask this Prometheus instead of the cluster. For a login set PROMETHEUS_TOKEN, or PROMETHEUS_USER and "
            "PROMETHEUS_PASSWORD.",
            metavar="URL",
        ),
    ] = None,
    query: Annotated[
        list[str] | None,
        Option(help="Your own PromQL for an indicator; times in seconds. Repeatable.", metavar="ID=EXPR"),
    ] = None,
    kubeconfig: cluster_options.Kubeconfig = None,
    context: cluster_options.Context = None,
    output: Annotated[
        str, Option("--output", "-o", help="table, json or yaml.", metavar="FORMAT", autocompletion=one_of(*FORMATS))
    ] = "table",
) -> None:
    """Measure the indicators M1 to M15 against their targets."""
    from quorate.cli.audit_output import terminal_width
    from quorate.kube.names import dns1123_label_errors
    from quorate.sources.alerts import InputError
    from quorate.sources.cluster.client import ClusterError
    from quorate.sources.cluster.connect import connect
    from quorate.watch.indicators.measuring import measure_cluster, measure_prometheus
    from quorate.watch.indicators.report import measurements_data, measurements_text

    check_format(output, FORMATS)
    own = _own_queries(query or ())
    if namespace and dns1123_label_errors(namespace):
        raise UsageError(f"-n {namespace}: that is no name of a namespace")
    if own and prometheus is None:
        raise UsageError("--query is PromQL: say where to run it, with --prometheus URL")
    if prometheus is not None and (kubeconfig or context):
        raise UsageError("--context and --kubeconfig are for a cluster; with --prometheus only Prometheus is asked")
    if prometheus is not None and re.match(r"[^/]*(//)?[^/]*@", prometheus):
        raise UsageError("--prometheus: give the login in PROMETHEUS_USER and PROMETHEUS_PASSWORD, not in the address")
    try:
        if prometheus is not None:
            source, found = prometheus, measure_prometheus(prometheus, namespace, own)
        else:
            cluster = connect(kubeconfig, context)
            source, found = cluster.source, measure_cluster(cluster, namespace)
    except (ClusterError, InputError) as error:
        raise UsageError(str(error)) from None
    source += f", namespace {namespace}" if namespace else ""
    if output == "table":
        print(measurements_text(found, source, terminal_width()), end="")
    else:
        print_data(measurements_data(found, source), output)
    sys.exit(1 if any(measurement.missed for measurement in found) else 0)


def _own_queries(words: Sequence[str]) -> dict[str, str]:
    """Raises UsageError."""
    from quorate.monitoring.indicators import INDICATORS

    own = {}
    for word in words:
        id, _, expr = word.partition("=")
        if id.upper() not in {indicator.id for indicator in INDICATORS} or not expr.strip():
            raise UsageError(
                f"--query {word}: write one of M1 to M15 and its PromQL, e.g. M3=pg_replication_lag_seconds"
            )
        if id.upper() in own:
            raise UsageError(f"--query {id.upper()} is given twice: join the expressions with `or`")
        own[id.upper()] = expr
    return own
