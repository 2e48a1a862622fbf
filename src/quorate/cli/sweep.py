"""quorate sweep: rehearse the same manifests with many seeds, and with several values of some parameters."""

import sys
from pathlib import Path
from typing import Annotated, Any

import typer

from quorate.cli import rehearse_input, rehearse_software
from quorate.cli.complete import one_of
from quorate.cli.help import Command
from quorate.cli.parameters import Option
from quorate.cli.rehearse import complete_drill

EPILOG = """\
Columns:
  PASS, DEGRADED, FAIL   seeds with this verdict
  MEDIAN, 95%, WORST     the longest outage without writes of each seed: half of the seeds, or 95 of 100, have none that is longer
  LOST WRITES            seeds that lost acknowledged writes, and the most that one lost

Examples:
  quorate sweep examples/etcd.yaml --seeds 20                a day of accidents, twenty times
  quorate sweep k8s/ --drill node-drain --drill zone-loss
  quorate sweep k8s/ --replicas 3,5 --set takeover=10s,30s   four combinations
  quorate sweep k8s/ --journal sweep.jsonl                   can be interrupted, and goes on
  quorate sweep k8s/ --plot outages.html
  quorate sweep k8s/ --scheduler tcp://dask:8786             on a Dask cluster

Exit code: 0 no drill fails, 1 a drill fails (see --fail-on), 2 some drills could not run.
"""
ARGUMENTS = "quorate.sweep.arguments"


class CommandWithArguments(Command):
    """Keeps the arguments as they were typed, for the command that goes on."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        ctx.meta[ARGUMENTS] = tuple(args)
        return super().parse_args(ctx, args)


COMMAND_CLASS = CommandWithArguments


def sweep(
    ctx: typer.Context,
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
            help="The drill (repeatable); by default chaos, a day of accidents.",
            metavar="NAME",
            autocompletion=complete_drill,
        ),
    ] = None,
    own_drills: Annotated[
        list[Path] | None,
        Option("--drills", help="Add the drills and chaos experiments in this folder (repeatable).", metavar="DIR"),
    ] = None,
    seeds: Annotated[str, Option(help="How many seeds, or the first and the last: 100-199.", metavar="N|N-N")] = "1000",
    replicas: Annotated[
        list[str] | None,
        Option(help="Numbers of replicas to try, such as 3,5 or kafka=3,5 (repeatable).", metavar="[NAME=]N,..."),
    ] = None,
    setting: Annotated[
        list[str] | None,
        Option(
            "--set",
            help="Values to try for a setting of the software, such as takeover=10s,30s (repeatable).",
            metavar="NAME=VALUE,...",
        ),
    ] = None,
    nodes: Annotated[str | None, Option(help="Numbers of nodes to try.", metavar="N,...")] = None,
    zones: Annotated[str | None, Option(help="Numbers of zones to try.", metavar="N,...")] = None,
    cpu: Annotated[str | None, Option(help="CPUs of each node to try.", metavar="QUANTITY,...")] = None,
    memory: Annotated[str | None, Option(help="Memory of each node to try.", metavar="QUANTITY,...")] = None,
    quorum: rehearse_software.Quorum = None,
    software: rehearse_software.SoftwareId = "",
    jobs: Annotated[int | None, Option(help="Processes; by default one for each core.", metavar="N", min=1)] = None,
    scheduler: Annotated[
        str | None, Option(help="Play on the Dask cluster of this scheduler.", metavar="ADDRESS")
    ] = None,
    journal: Annotated[
        Path | None,
        Option(help="Keep each result in this file. The same command goes on where it ended.", metavar="FILE"),
    ] = None,
    output: Annotated[
        str,
        Option(
            "--output",
            "-o",
            help="table, json, yaml, markdown, or csv with a line for each seed.",
            metavar="FORMAT",
            autocompletion=one_of("table", "json", "yaml", "markdown", "csv"),
        ),
    ] = "table",
    plot: Annotated[
        Path | None, Option(help="Draw how long the outages are, to this file (.html or .svg).", metavar="FILE")
    ] = None,
    fail_on: Annotated[
        str,
        Option(
            help="Exit with 1 from this verdict on: fail or degraded; or never.",
            metavar="VERDICT",
            autocompletion=one_of("fail", "degraded", "never"),
        ),
    ] = "fail",
) -> None:
    """Rehearse manifests with many seeds and several parameters, and report how long outages are and which seeds are the worst."""
    from quorate.cli.rehearse_output import failing_verdicts
    from quorate.cli.sweep_output import check_output
    from quorate.cli.sweep_run import SweepOptions, run_sweep

    check_output(output, plot)
    failing = failing_verdicts(fail_on)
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
    given.check()
    cluster = {"--nodes": nodes, "--zones": zones, "--cpu": cpu, "--memory": memory}
    parameters = [("--replicas", text) for text in replicas or ()] + [("--set", text) for text in setting or ()]
    parameters += [(option, text) for option, text in cluster.items() if text is not None]
    options = SweepOptions(
        given,
        tuple(drill or ("chaos",)),
        tuple(own_drills or ()),
        seeds,
        tuple(parameters),
        quorum,
        software,
        jobs,
        scheduler,
        journal,
        ctx.meta[ARGUMENTS],
    )
    sys.exit(run_sweep(options, output, plot, failing))
