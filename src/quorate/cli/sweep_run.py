"""What `quorate sweep` does: reads the input, plays what the journal does not have yet, and prints the report."""

import shlex
import sys
from collections.abc import Collection
from contextlib import ExitStack
from dataclasses import dataclass, replace
from pathlib import Path

from quorate import __version__
from quorate.cli import rehearse_cluster, rehearse_input, rehearse_software
from quorate.cli.errors import UsageError
from quorate.cli.output_file import OutputFile
from quorate.cli.rehearse_drills import chosen_drills
from quorate.cli.sweep_output import SweepProgress, plot_content, print_report
from quorate.drills.cluster_options import ZONES
from quorate.rehearse.drill_sources import DrillsError, known_drills
from quorate.rehearse.sweep import grid
from quorate.rehearse.sweep.dask_cluster import DaskCluster, DaskError
from quorate.rehearse.sweep.grid import Case, Combination, GridError
from quorate.rehearse.sweep.journal import Journal, JournalError
from quorate.rehearse.sweep.replay_command import STDIN_FILE, ReplayCommand
from quorate.rehearse.sweep.results import CaseResult, from_data, input_hash, to_data
from quorate.rehearse.sweep.summary import SweepReport, summarise
from quorate.rehearse.sweep.sweeping import Variant, sweep
from quorate.sources.cluster.api_connection import ClusterError
from quorate.sources.manifests.reader import ManifestError
from quorate.system.parallel import ParallelMap, WorkerError


@dataclass(frozen=True, slots=True)
class SweepOptions:
    """The options of `quorate sweep` that are not about its output.

    parameters   (option, its values as they were given)
    arguments    the whole command line after "quorate sweep"
    """

    given: rehearse_input.Input
    drills: tuple[str, ...]
    own_drills: tuple[Path, ...]
    seeds: str
    parameters: tuple[tuple[str, str], ...]
    quorum: int | None
    software: str
    jobs: int | None
    scheduler: str | None
    journal: Path | None
    arguments: tuple[str, ...]

    def replay_command(self) -> ReplayCommand:
        words = [*rehearse_input.arguments(self.given), *(w for d in self.own_drills for w in ("--drills", str(d)))]
        words += [] if self.quorum is None else ["--quorum", str(self.quorum)]
        words += ["--as", self.software] if self.software else []
        return ReplayCommand(words, self.drills, "-" in self.given.paths)

    def variant(self, combination: Combination) -> Variant:
        """Raises UsageError."""
        one = {choice.option: choice.value for choice in combination if not choice.name}
        replicas, settings = ([c.argument for c in combination if c.option == o] for o in ("--replicas", "--set"))
        nodes, zones = (_number(option, one[option]) if option in one else None for option in ("--nodes", "--zones"))
        cluster = rehearse_cluster.cluster_options(
            nodes, zones or ZONES, one.get("--cpu", ""), one.get("--memory", ""), replicas
        )
        return Variant(cluster, rehearse_software.judgement(self.quorum, self.software, settings))


def _number(option: str, text: str) -> int:
    if not text.isdecimal() or not int(text):
        raise UsageError(f"{option} {text}: expected numbers, e.g. {option} 1,3")
    return int(text)


def run_sweep(options: SweepOptions, output: str, plot: Path | None, failing: Collection[str]) -> int:
    """Return the exit code. Raises UsageError."""
    try:
        with OutputFile(plot, "plot") as plot_file:
            report, stopped = _play(options)
            if not report.rows and not stopped:
                raise UsageError(report.errors[0].message)
            replay = options.replay_command()
            if report.rows or report.errors:
                print_report(report, replay, output)
                plot_file.write(plot_content(report, replay, plot) if plot is not None else ())
    except (ClusterError, DaskError, DrillsError, GridError, JournalError, ManifestError) as error:
        raise UsageError(str(error)) from None
    if stopped:
        print(_how_to_go_on(options), file=sys.stderr)
        return stopped
    return 1 if report.verdicts & set(failing) else 2 if report.errors else 0


def _play(options: SweepOptions) -> tuple[SweepReport, int]:
    """Return the report, and the exit code if the sweep ended early, else 0."""
    seeds = grid.seeds(options.seeds)
    combinations = grid.combinations([grid.choices(option, text) for option, text in options.parameters])
    variants = {combination: options.variant(combination) for combination in combinations}
    known = known_drills(options.own_drills, rehearse_input.read_input(options.given))
    drills = chosen_drills(known, options.drills)
    shared = input_hash([m.obj for m in known.manifests], drills, options.quorum, options.software)
    results: dict[Case, CaseResult] = {}
    stopped = 0
    with ExitStack() as stack:
        journal = None
        if options.journal is not None:
            journal = stack.enter_context(Journal(options.journal, {"quorate": __version__, "input": shared}))
            try:
                results.update(map(from_data, journal.read()))
            except (AttributeError, KeyError, TypeError, ValueError):
                raise JournalError(
                    f"{options.journal} is damaged: delete it to begin again, or name another file"
                ) from None
        try:
            with SweepProgress(len(seeds) * len(combinations)) as progress, _workers(options) as workers:
                progress.add(sum(Case(c, seed) in results for c in combinations for seed in seeds))
                for case, result in sweep(known.manifests, drills, variants, seeds, workers.as_completed, results):
                    results[case] = result
                    if journal is not None:
                        journal.append(to_data(case, result))
                    progress.add(1)
        except SystemExit as stop:  # a signal
            stopped = int(stop.code or 0)
        except WorkerError as error:
            print(f"quorate: {error}", file=sys.stderr)
            stopped = 2
    report = summarise(combinations, seeds, results)
    return replace(report, warnings=(*known.warnings, *report.warnings)), stopped


def _workers(options: SweepOptions) -> ParallelMap | DaskCluster:
    return ParallelMap(options.jobs) if options.scheduler is None else DaskCluster(options.scheduler)


def _how_to_go_on(options: SweepOptions) -> str:
    command = shlex.join(("quorate", "sweep", *options.arguments))
    if options.journal is None:
        return "quorate: interrupted. With --journal FILE a sweep can go on where it ended."
    stdin = f" < {STDIN_FILE}" if "-" in options.given.paths else ""
    return f"quorate: interrupted. To go on:\n{command}{stdin}"
