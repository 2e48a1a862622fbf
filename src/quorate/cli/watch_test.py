"""quorate watch test: play alerting rules in drills and in good changes."""

import sys
from pathlib import Path
from shlex import quote
from typing import Annotated

from quorate.cli import rehearse_input
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format, print_data
from quorate.cli.parameters import Option

FORMATS = ("table", "json", "yaml", "markdown", "junit")
EPILOG = """\
Prometheus' own engine (promtool) plays each rule on the metrics of simulated clusters.
A rule can say what it must do, in its annotations:
  quorate_drill: node-crash
  quorate_within: 10m

Examples:
  quorate watch test                          Quorate's own rules
  quorate watch test --rules alerts.yaml      yours, on a built-in set of three members
  quorate watch test k8s/ --rules alerts/     yours, on your manifests
  quorate watch test --slo slo.yaml           with the burn alerts of your objectives
  quorate watch test --rules alerts.yaml --unit-tests tests/
  quorate watch test --list                   the drills

Exit code: 0 passed; 1 a rule fires in a good change, always, or not as expected,
or a long outage pages nobody; 2 the test could not run.
"""


def complete_drill(incomplete: str) -> list[str]:
    from quorate.watch.alert_tests.drills import alert_drills

    return [drill.name for drill in alert_drills() if drill.name.startswith(incomplete)]


def test(
    paths: rehearse_input.Paths = None,
    rules: Annotated[
        list[str] | None,
        Option(help="Rule file, PrometheusRules or a folder (repeatable); by default Quorate's.", metavar="PATH"),
    ] = None,
    with_ours: Annotated[bool, Option("--with-ours", help="With --rules: Quorate's own rules, too.")] = False,
    slo: Annotated[
        list[Path] | None, Option(help="Objectives (repeatable): their rules, with Quorate's own.", metavar="FILE")
    ] = None,
    expect: Annotated[
        Path | None, Option(help="What alerts must do, as lines 'NAME: {drill: DRILL, within: 10m}'.", metavar="FILE")
    ] = None,
    only: Annotated[
        list[str] | None, Option(help="Only this alert, or a pattern: 'Kube*' (repeatable).", metavar="NAME")
    ] = None,
    drill: Annotated[
        list[str] | None, Option(help="Only this drill (repeatable).", metavar="NAME", autocompletion=complete_drill)
    ] = None,
    list_drills: Annotated[bool, Option("--list", help="List the drills and exit.")] = False,
    strict: Annotated[bool, Option("--strict", help="Also fail for an alert that fires in no drill.")] = False,
    unit_tests: Annotated[
        Path | None, Option(help="Write the rules, and unit tests for promtool, to this folder.", metavar="DIR")
    ] = None,
    workload: Annotated[
        list[str] | None, Option(help="Only this workload of the manifests (repeatable).", metavar="NAME")
    ] = None,
    kustomize: rehearse_input.Kustomize = None,
    chart: rehearse_input.ChartPath = None,
    values: rehearse_input.Values = None,
    set_values: rehearse_input.SetValues = None,
    release: rehearse_input.Release = None,
    from_cluster: rehearse_input.FromCluster = False,
    namespace: rehearse_input.Namespace = None,
    kubeconfig: rehearse_input.Kubeconfig = None,
    context: rehearse_input.Context = None,
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="table, json, yaml, markdown or junit.",
            metavar="FORMAT",
            autocompletion=one_of(*FORMATS),
        ),
    ] = "table",
) -> None:
    """Test alerts: each must fire in its drill, and stay silent in good changes."""
    from quorate.cli.progress import shown_progress
    from quorate.cli.signals import exit_on_signals
    from quorate.sources.cluster.api_connection import ClusterError
    from quorate.sources.manifests.reader import ManifestError
    from quorate.watch.alert_tests import formats, running
    from quorate.watch.alert_tests.expectations import AlertTestError
    from quorate.watch.alert_tests.report import count, report_data

    check_format(output, FORMATS)
    if list_drills:
        _print_drills(output)
        return
    given = rehearse_input.Input(
        paths or [],
        kustomize or [],
        chart,
        tuple(values or ()),
        tuple(set_values or ()),
        release,
        from_cluster,
        namespace,
        kubeconfig,
        context,
    )
    is_built_in = given == rehearse_input.Input([], [])
    if not is_built_in:
        given.check("--namespace, --context and --kubeconfig belong to --from-cluster")
    selection = running.Selection(rules or (), with_ours, slo or (), expect, only or (), drill or (), strict)
    try:
        if unit_tests is not None:
            running.check_folder(unit_tests)
        running.check_manifests(given.paths, selection)
        with exit_on_signals(), shown_progress() as tell:
            tell("reading")
            suite = running.read_suite(selection, is_built_in=is_built_in)
            manifests = None if is_built_in else rehearse_input.read_input(given)
            untested = running.untested_rules(manifests or (), selection)
            result = running.play_suite(suite, manifests, workload or (), tell)
            tell("writing unit tests")
            written = running.write_unit_tests(result, unit_tests) if unit_tests is not None else None
    except (AlertTestError, ClusterError, ManifestError) as error:
        raise UsageError(str(error)) from None
    if output in ("json", "yaml"):
        print_data(report_data(result), output)
    else:
        print({"table": formats.text, "markdown": formats.markdown, "junit": formats.junit}[output](result), end="")
    if untested:
        print(f"warning: {untested}", file=sys.stderr)
    if written is not None:
        run = f": promtool test rules {quote(str(unit_tests))}/*.test.yaml" if written else ", as no alert fires"
        print(f"Wrote {count(written, 'unit test')}{run}", file=sys.stderr)
    sys.exit(1 if result.has_failed else 0)


def _print_drills(output: str) -> None:
    from quorate.watch.alert_tests.drills import alert_drills
    from quorate.watch.alert_tests.formats import drill_list
    from quorate.watch.alert_tests.report import drill_data

    if output in ("json", "yaml"):
        print_data([drill_data(drill) for drill in alert_drills()], output)
    else:
        print(drill_list(alert_drills()))
