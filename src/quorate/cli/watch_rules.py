"""quorate watch rules: everything that Prometheus needs."""

import re
import sys
from dataclasses import replace
from typing import Annotated

from quorate.cli import rules as options
from quorate.cli import slo_options
from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

EPILOG = """\
A StatefulSet that no file names has the default objective: a majority of its members is ready for 99.9 % of the period.

Examples:
  quorate watch rules > quorate.rules.yaml                   a rule file for Prometheus
  quorate watch rules --slo slos.yaml --period 28d           with your objectives
  quorate watch rules --slo slos.yaml --select quorate       if you have the kubernetes-mixin's alerts
  quorate watch rules --slo slos.yaml --objectives-only      if you have those of `quorate rules`
  quorate watch rules --slo slos.yaml -o operator -n monitoring \\
    --label release=prometheus | kubectl apply -f -          for the Prometheus operator

docs/slos.md explains the files and the rules.
"""
APPLY_LIMIT = 256 * 1024
"""The size of all annotations of an object, in one of which `kubectl apply` keeps a copy."""

Interval = Annotated[
    str, Option(help="How often the rules are evaluated, 5s to 2m; best the scrape interval.", metavar="DURATION")
]
ObjectivesOnly = Annotated[bool, Option("--objectives-only", help="Omit the alerts of `quorate rules`.")]
NoDefault = Annotated[bool, Option("--no-default", help="Give no objective to StatefulSets that no file names.")]
NoCheck = Annotated[bool, Option("--no-check", help="Do not let promtool check your queries, e.g. for MetricsQL.")]


def rules(
    slo: slo_options.Slo = None,
    period: slo_options.Period = "30d",
    no_default: NoDefault = False,
    interval: Interval = "30s",
    output: options.Output = "prometheus",
    objectives_only: ObjectivesOnly = False,
    select: options.Select = None,
    only: options.Only = None,
    plain: options.Plain = False,
    job: options.Job = "kube-state-metrics",
    runbooks: options.Runbooks = "",
    name: options.Name = "quorate",
    namespace: options.Namespace = "",
    label: options.Labels = None,
    no_check: NoCheck = False,
) -> None:
    """Print all rules for Prometheus, with those of error budgets."""
    from quorate.monitoring.objectives import check_queries
    from quorate.monitoring.slo.limits import warnings_about
    from quorate.monitoring.slo.objective import DEFAULT, ObjectiveError
    from quorate.monitoring.slo.rules import all_groups

    file = options.RuleFile(output, runbooks, name, namespace, label or [])
    if objectives_only and (select or only or plain):
        raise UsageError("--select, --only and --plain choose among the alerts that --objectives-only omits")
    if no_default and not slo:
        raise UsageError("--no-default leaves no objective: give --slo FILE, or use `quorate rules`")
    every = _interval(interval)
    alerts = () if objectives_only else options.selected_rules(select, only, plain, job)
    objectives = slo_options.objectives_of(slo, period)
    default = None if no_default else replace(DEFAULT, period=slo_options.period_of(period))
    text = file.text(all_groups(objectives, job, interval=every, runbooks=runbooks, alerts=alerts, default=default))
    warnings = warnings_about((*objectives, *([default] if default else [])), every)
    try:
        warnings += [] if no_check else check_queries(objectives)
    except ObjectiveError as error:
        raise UsageError(f"{error} (says promtool; --no-check leaves it out)") from None
    if objectives_only and any(o.availability and o.availability.needs == "one" for o in objectives):
        warnings.append(
            "QuorateQuorumLost of `quorate rules` pages sets that need only one member: replace those rules with these, "
            "without --objectives-only"
        )
    if output == "operator" and len(text) > APPLY_LIMIT:
        warnings.append(
            f"the PrometheusRule has {len(text) // 1024} KiB, which may be too much for kubectl apply and the operator: "
            "remove objectives that equal the default one"
        )
    print(text, end="")
    for warning in warnings:
        print(f"warning: {warning}", file=sys.stderr)


def _interval(text: str) -> int:
    from quorate.kube.clock import SECOND
    from quorate.monitoring.promql import duration
    from quorate.monitoring.slo.rules import PERIOD_INTERVAL

    if not re.fullmatch(r"(\d{1,4}m)?(\d{1,4}s)?", text) or not 5 * SECOND <= duration(text) <= PERIOD_INTERVAL:
        raise UsageError(
            f"--interval {text}: write 5s to 2m; the shortest window has 5 minutes and needs several samples"
        )
    return duration(text)
