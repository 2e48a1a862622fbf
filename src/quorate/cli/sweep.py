"""quorate sweep: rehearse the same manifests with many seeds, and with several values of some parameters."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorate.cli.inputs import RehearsalInput, rehearsal_input
from quorate.cli.options import jobs_options, output_option, software_option
from quorate.cli.parsing import ARGUMENTS, PATH, command, gathered, option, refuse_if, repeatable
from quorate.cli.rehearse import QUANTITY, REPLICAS, SETTING, drill_names, judging_options
from quorate.errors import UsageError
from quorate.model.command import Syntax, quorate
from quorate.report.output import echo, progress_bar, warn
from quorate.version import __version__

if TYPE_CHECKING:
    from quorate.rehearse.sweep.report import SweepReport
    from quorate.rehearse.sweep.sweeping import Case, CaseResult, Combination, Variant

EPILOG = """\
Columns:
  PASS, DEGRADED, FAIL   seeds with this verdict
  MEDIAN, 95%, WORST     the longest outage without writes of each seed: half of the seeds, or 95 of 100, have none that is longer
  LOST WRITES            seeds that lost acknowledged writes, and the most that one lost

Examples:
  quorate sweep examples/etcd.yaml --seeds 20                a day of accidents, twenty times
  quorate sweep k8s/ --drill node-drain --drill zone-loss
  quorate sweep k8s/ --replicas 3,5 --set failover=10s,30s   four combinations
  quorate sweep k8s/ --journal sweep.jsonl                   can be interrupted, and goes on
  quorate sweep k8s/ --plot outages.html
  quorate sweep k8s/ --scheduler tcp://dask:8786             on a Dask cluster

Exit code: 0 no drill fails, 1 a drill fails (see --fail-on), 2 some drills could not run.
"""
PLOTS = (".html", ".svg")


@dataclass(frozen=True)
class Options:
    """The options that say what is rehearsed, and where."""

    drill: tuple[str, ...]
    own_drills: Sequence[Path]
    seeds: str
    replicas: Sequence[str]
    settings: Sequence[str]
    nodes: str | None
    zones: str | None
    cpu: str | None
    memory: str | None
    quorum: int | None
    software: str
    jobs: int | None
    scheduler: str | None
    journal: Path | None

    def parameters(self) -> list[tuple[str, str]]:
        """Return (option, its values as they were given)."""
        cluster = {"--nodes": self.nodes, "--zones": self.zones, "--cpu": self.cpu, "--memory": self.memory}
        repeated = [("--replicas", text) for text in self.replicas] + [("--set", text) for text in self.settings]
        return repeated + [(name, text) for name, text in cluster.items() if text is not None]

    def arguments(self) -> list[str]:
        """Return the words that `quorate rehearse` needs for any combination."""
        words = [word for folder in self.own_drills for word in ("--drills", str(folder))]
        words += [] if self.quorum is None else ["--quorum", str(self.quorum)]
        return words + (["--as", self.software] if self.software else [])

    def variant(self, combination: Combination) -> Variant:
        """Raises UsageError."""
        from quorate.drills.cluster import ZONES, ClusterOptions
        from quorate.model.workload import Judgement
        from quorate.rehearse.sweep.sweeping import Variant

        one = {choice.option: choice.value for choice in combination if not choice.name}
        replicas, settings = (
            dict(kind.value_of(name, choice.argument) for choice in combination if choice.option == name)
            for name, kind in (("--replicas", REPLICAS), ("--set", SETTING))
        )
        nodes, zones = (_number(name, one[name]) if name in one else None for name in ("--nodes", "--zones"))
        cpu, memory = (QUANTITY.value_of(name, one.get(name, "")) for name in ("--cpu", "--memory"))
        cluster = ClusterOptions(nodes, zones or ZONES, cpu, memory, replicas)
        return Variant(cluster, Judgement(self.quorum, self.software, settings))


def _number(name: str, text: str) -> int:
    refuse_if(not text.isdecimal() or not int(text), f"{name} {text}: expected numbers, e.g. {name} 1,3")
    return int(text)


@command(EPILOG)
@rehearsal_input()
@repeatable(
    "--drill",
    metavar="NAME",
    complete=drill_names,
    help="The drill (repeatable); by default chaos, a day of accidents.",
)
@option("--seeds", default="1000", metavar="N|N-N", help="How many seeds, or the first and the last: 100-199.")
@repeatable(
    "--replicas", metavar="[NAME=]N,...", help="Numbers of replicas to try, such as 3,5 or kafka=3,5 (repeatable)."
)
@repeatable(
    "--set",
    "settings",
    metavar="NAME=VALUE,...",
    help="Values to try for a setting of the software, such as failover=10s,30s (repeatable).",
)
@option("--nodes", metavar="N,...", help="Numbers of nodes to try.")
@option("--zones", metavar="N,...", help="Numbers of zones to try.")
@option("--cpu", metavar="QUANTITY,...", help="CPUs of each node to try.")
@option("--memory", metavar="QUANTITY,...", help="Memory of each node to try.")
@judging_options
@jobs_options
@option(
    "--journal",
    type=PATH,
    metavar="FILE",
    help="Keep each result in this file. The same command goes on where it ended.",
)
@output_option(
    "table", "json", "yaml", "markdown", "csv", help="table, json, yaml, markdown, or csv with a line for each seed."
)
@option("--plot", type=PATH, metavar="FILE", help="Draw how long the outages are, to this file (.html or .svg).")
@gathered("options", Options)
@software_option
def sweep(given: RehearsalInput, options: Options, failing: Sequence[str], output: str, plot: Path | None) -> int:
    """Rehearse manifests with many seeds and several parameters, and report how long outages are and which seeds are the worst."""
    from quorate.rehearse.sweep.report import plot_file, sweep_formats
    from quorate.rehearse.sweep.sweeping import STDIN_FILE, ReplayCommand
    from quorate.system.files import OutputFile

    refuse_if(
        plot is not None and plot.suffix not in PLOTS, f"--plot {plot}: the name must end with {' or '.join(PLOTS)}"
    )
    given.check()
    options = replace(options, drill=options.drill or ("chaos",))
    with OutputFile(plot, "plot") as picture:
        report, stopped = _run(given, options)
        if not report.rows and not stopped:
            raise UsageError(report.errors[0].message)
        replay = ReplayCommand([*given.arguments(), *options.arguments()], options.drill, "-" in given.paths)
        if report.rows or report.errors:
            warn(*report.warnings)
            sweep_formats(report, replay).print(output)
            picture.write([plot_file(report, replay, plot.suffix).encode()] if plot is not None else ())
    if stopped and options.journal is None:
        echo("quorate: interrupted. With --journal FILE a sweep can go on where it ended.", err=True)
    elif stopped:
        again = quorate("sweep").followed_by(*click.get_current_context().meta[ARGUMENTS])
        again = again.followed_by(Syntax("<"), STDIN_FILE) if "-" in given.paths else again
        echo(f"quorate: interrupted. To go on:\n{again}", err=True)
    return stopped or (1 if report.verdicts & set(failing) else 2 if report.errors else 0)


def _run(given: RehearsalInput, options: Options) -> tuple[SweepReport, int]:
    """Rehearse what the journal does not have yet. Return the report, and the exit code if the sweep ended early, else 0."""
    from quorate.rehearse.drill_sources import known_drills
    from quorate.rehearse.sweep import sweeping
    from quorate.rehearse.sweep.report import summarise
    from quorate.software.entry import added
    from quorate.system.parallel import WorkerError
    from quorate.system.signals import exit_on_signals
    from quorate.system.workers import workers

    seeds = sweeping.seeds(options.seeds)
    combinations = sweeping.combinations([sweeping.choices(name, text) for name, text in options.parameters()])
    variants = {combination: options.variant(combination) for combination in combinations}
    known = known_drills(options.own_drills, given.read().documents)
    drills = known.chosen(options.drill)
    shared = sweeping.input_hash(
        [m.obj for m in known.manifests], drills, options.quorum, options.software, *map(repr, added())
    )
    results: dict[Case, CaseResult] = {}
    stopped = 0
    with ExitStack() as stack:
        journal = None
        if options.journal is not None:
            journal = stack.enter_context(sweeping.Journal(options.journal, {"quorate": __version__, "input": shared}))
            try:
                results.update(map(sweeping.from_data, journal.read()))
            except (AttributeError, KeyError, TypeError, ValueError):
                raise sweeping.JournalError(
                    f"{options.journal} is damaged: delete it to begin again, or name another file"
                ) from None
        try:
            with (
                exit_on_signals(),
                progress_bar(len(seeds) * len(combinations), "rehearsals") as advance,
                workers(options.jobs, options.scheduler) as opened,
            ):
                advance(sum(sweeping.Case(c, seed) in results for c in combinations for seed in seeds))
                for case, result in sweeping.sweep(
                    known.manifests, drills, variants, seeds, opened.as_completed, results
                ):
                    results[case] = result
                    if journal is not None:
                        journal.append(sweeping.to_data(case, result))
                    advance(1)
        except SystemExit as stop:  # a signal
            stopped = int(stop.code or 0)
        except WorkerError as error:
            echo(f"quorate: {error}", err=True)
            stopped = 2
    report = summarise(combinations, seeds, results)
    return replace(report, warnings=(*known.warnings, *report.warnings)), stopped
