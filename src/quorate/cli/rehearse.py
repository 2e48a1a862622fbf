"""quorate rehearse: run drills against manifests."""

import sys
from dataclasses import replace
from pathlib import Path
from typing import Annotated

from quorate.cli import rehearse_cluster, rehearse_fixes, rehearse_input, rehearse_software
from quorate.cli.complete import one_of
from quorate.cli.errors import UsageError
from quorate.cli.output_format import check_format
from quorate.cli.parameters import Option
from quorate.cli.rehearse_alerts import with_alerts_value
from quorate.system.memory import loading_modules

EPILOG = """\
Columns:
  VERDICT   pass      no outage of more than 5s
            degraded  an accident costs 5s to 60s, or a manual step is needed
            fail      planned work costs more than 5s, an accident more than 60s, writes are lost, or the outage does not end
            skipped   the drill does not apply to this workload
  NO QUORUM time in which no quorum served, in all outages together
  OUTAGE    the longest of these outages
  RECOVERY  until every member served again, including the drill's own waiting times
  AT RISK   time in which one more lost volume would have lost writes

Examples:
  quorate rehearse examples/etcd.yaml                the default drills
  quorate rehearse k8s/ --drill node-drain --drill zone-loss
  quorate rehearse k8s/ --drills our-drills/         also your own
  quorate rehearse -k k8s/overlays/prod              a kustomization
  quorate rehearse --chart my-kafka -f prod.yaml     a Helm chart with these values
  quorate rehearse --from-cluster -n prod            what runs in a namespace
  quorate rehearse k8s/ --write-fixes fixed/         the manifests with all fixes, as a kustomization
  quorate rehearse k8s/ -o json > report.json
  quorate rehearse k8s/ --report report.html         a page to show, with a picture of each drill
  quorate rehearse k8s/ -o junit > rehearsal.xml     for a CI server; -o sarif for code scanning
  quorate rehearse k8s/ --alerts rules.yaml          which of your alerts would fire

Exit code: 0 no drill fails, 1 a drill fails (see --fail-on), 2 the drills could not run.
"""


REWRITE = with_alerts_value


def complete_drill(incomplete: str) -> list[str]:
    from quorate.drills.drill import drills

    return [name for name in (*(d.name for d in drills()), "all") if name.startswith(incomplete)]


def rehearse(
    paths: rehearse_input.Paths = None,
    kustomize: rehearse_input.Kustomize = None,
    chart: rehearse_input.ChartPath = None,
    values: rehearse_input.Values = None,
    set_values: rehearse_input.SetValues = None,
    release: rehearse_input.Release = None,
    from_cluster: rehearse_input.FromCluster = False,
    namespace: rehearse_input.Namespace = None,
    kubeconfig: rehearse_input.Kubeconfig = None,
    context: rehearse_input.Context = None,
    drill: Annotated[
        list[str] | None,
        Option(
            help="Only this drill (repeatable); all: also those that do not run by default.",
            metavar="NAME",
            autocompletion=complete_drill,
        ),
    ] = None,
    own_drills: Annotated[
        list[Path] | None,
        Option("--drills", help="Add the drills and chaos experiments in this folder (repeatable).", metavar="DIR"),
    ] = None,
    drill_schema: Annotated[
        bool, Option("--drill-schema", help="Print the JSON schema of drills for editors and exit.")
    ] = False,
    list_drills: Annotated[bool, Option("--list", help="List the drills and exit.")] = False,
    quorum: rehearse_software.Quorum = None,
    software: rehearse_software.SoftwareId = "",
    setting: rehearse_software.SettingPairs = None,
    seed: Annotated[
        int, Option(help="Seed of the random numbers; the same seed gives the same result.", metavar="N")
    ] = 0,
    nodes: rehearse_cluster.Nodes = None,
    zones: rehearse_cluster.Zones = 3,
    cpu: rehearse_cluster.Cpu = "",
    memory: rehearse_cluster.Memory = "",
    replicas: rehearse_cluster.Replicas = None,
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="table, json, yaml, markdown, junit or sarif.",
            metavar="FORMAT",
            autocompletion=one_of("table", "json", "yaml", "markdown", "junit", "sarif"),
        ),
    ] = "table",
    trace: Annotated[
        Path | None, Option(help="Write every event with its time to this file (JSON lines).", metavar="FILE")
    ] = None,
    page: Annotated[
        Path | None,
        Option("--report", help="Write a page with a picture of each drill to this file (HTML).", metavar="FILE"),
    ] = None,
    alerts: Annotated[
        list[str] | None,
        Option(
            help="Say which alerts of these Prometheus rules would fire; without a value, those of quorate rules. Repeatable.",
            metavar="[PATH]",
        ),
    ] = None,
    no_fixes: Annotated[bool, Option("--no-fixes", help="Do not look for fixes.")] = False,
    write_fixes: rehearse_fixes.WriteFixes = None,
    fail_on: Annotated[
        str,
        Option(
            help="Exit with 1 from this verdict on: fail or degraded; or never.",
            metavar="VERDICT",
            autocompletion=one_of("fail", "degraded", "never"),
        ),
    ] = "fail",
) -> None:
    """Run drills against manifests in a simulated cluster and report quorum, data loss and availability."""
    with loading_modules():
        from quorate.rehearse.drill_sources import DrillsError, known_drills
        from quorate.rehearse.rehearsing import rehearse_manifests
    from quorate.cli.output_file import OutputFile
    from quorate.cli.progress import shown_progress
    from quorate.cli.rehearse_alerts import alert_judge, taken_as_rules
    from quorate.cli.rehearse_drills import chosen_drills, print_schema
    from quorate.cli.rehearse_output import (
        FORMATS,
        failing_verdicts,
        page_content,
        print_drills,
        print_report,
        trace_lines,
    )
    from quorate.cli.signals import exit_on_signals
    from quorate.drills.ports import RehearsalError
    from quorate.drills.trial import Recording
    from quorate.sources.cluster.api_connection import ClusterError
    from quorate.sources.manifests.reader import ManifestError

    check_format(output, FORMATS)
    failing = failing_verdicts(fail_on)
    if drill_schema:
        print_schema()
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
    if not list_drills:
        given.check(taken_as_rules(alerts))
    rehearse_fixes.check_folder(write_fixes, given, no_fixes)
    if page is not None and page == trace:
        raise UsageError(f"--report and --trace are the same file: {page}")
    for option, file in (("--report", page), ("--trace", trace)):
        given.check_output(option, file)
    try:
        known = known_drills(own_drills or (), rehearse_input.read_input(given))
        if list_drills:
            print_drills(known.drills, output)
            return
        selected = chosen_drills(known, drill)
        judgement = rehearse_software.judgement(quorum, software, setting)
        cluster = rehearse_cluster.cluster_options(nodes, zones, cpu, memory, replicas)
        judge_alerts = alert_judge(alerts)
        with (
            exit_on_signals(),
            shown_progress() as tell,
            OutputFile(trace, "trace") as trace_file,
            OutputFile(page, "report") as page_file,
        ):
            tell("reading")
            report = rehearse_manifests(
                known.manifests,
                selected,
                seed=seed,
                judgement=judgement,
                cluster=cluster,
                prove=not no_fixes,
                recording=Recording(trace is not None, page is not None, judge_alerts.scrape if judge_alerts else None),
                on_progress=tell,
            )
            if judge_alerts is not None:
                tell("evaluating alerts")
                report = judge_alerts(report)
            report = replace(report, warnings=(*known.warnings, *report.warnings))
            trace_file.write(trace_lines(report))
            page_file.write(page_content(report) if page is not None else ())
    except (ClusterError, DrillsError, ManifestError, RehearsalError) as error:
        raise UsageError(str(error)) from None
    print_report(report, output, selected, failing)
    rehearse_fixes.write_fixes(write_fixes, report, known.manifests, given)
    sys.exit(1 if any(outcome.verdict in failing for outcome in report.outcomes) else 0)
