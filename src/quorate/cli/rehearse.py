"""quorate rehearse: simulate failures against manifests, a cluster or a dump."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from quorate.cli.inputs import input_options
from quorate.cli.options import (
    Typed,
    baseline_options,
    cache_option,
    check_consent,
    config_option,
    images_option,
    kubernetes_option,
    output_option,
    report_option,
    worker_options,
)
from quorate.cli.parsing import (
    DURATION,
    PATH,
    POSITIVE,
    OneOf,
    Parsed,
    command,
    flag,
    is_positive_quantity,
    option,
    refuse_if,
    repeatable,
    section,
)
from quorate.errors import UsageError
from quorate.model.command import Command, kubectl
from quorate.report.output import echo, progress
from quorate.system.memory import long_lived

if TYPE_CHECKING:
    from quorate.inputs.given import Input
    from quorate.rehearse.api import Choice, Rehearsal, RehearsalOptions
    from quorate.rehearse.live.result import LiveRehearsal
    from quorate.report.formats import Formats

EPILOG = """\
Examples:
  quorate rehearse k8s/                          the default drills
  quorate rehearse sts/db -n shop                a workload in the cluster
  quorate rehearse node/node-2 --what-if drain   what would break right now
  quorate rehearse sts/db -n staging --live      for real, beside the prediction
  quorate rehearse k8s/ --drill chaos --seeds 50
  quorate rehearse k8s/ --replicas 3,5 --assume failover=10s,30s
  quorate rehearse k8s/ -o html > report.html

Columns:
  VERDICT   pass      no write outage is longer than 5s
            degraded  up to 60s after a failure, or manual steps
            fail      a longer outage, lost writes, or a missed RTO or RPO
            accepted  you chose it: a single server, an ignore, the baseline
            skipped   the drill does not apply
  DOWNTIME  total time without writes
  LONGEST   the longest outage
  RECOVERY  time until all members serve again, with the drill's own waits
  AT RISK   time in which one more lost volume would lose writes

Exit codes: 0 no drill fails, 1 a drill fails (--what-if: a workload goes down
or blocks the drain), 2 an error, or a stateful workload was not judged.
"""
Values = tuple[str, tuple[int | str, ...]]
"""(NAME or "", the values) of an option such as --replicas kafka=3,5."""


def drill_names(_: Typed) -> list[str]:
    from quorate.drills.drill_file import drills

    return [*(drill.name for drill in drills()), "all"]


def _software_ids(_: Typed) -> list[str]:
    from quorate.software.entry import catalogue

    return sorted(catalogue())


def _is_count(text: str) -> bool:
    return text.isdecimal() and int(text) > 0


def _values(form: str, is_valid: Callable[[str], bool], example: str) -> Parsed:
    """Return the type of values with commas between them. `form` says whether NAME= may or must come first."""

    def parse(text: str) -> Values:
        name, _, listed = (part.strip() for part in text.rpartition("="))
        values = dict.fromkeys(value.strip() for value in listed.split(","))
        has_right_name = "NAME=" in form if name else not form.startswith("NAME=")
        if not (has_right_name and all(map(is_valid, values))):
            raise ValueError(f"write it as {form}, e.g. {example}")
        return name, tuple(int(value) if is_valid is _is_count else value for value in values)

    return Parsed(form, parse)


COUNTS = _values("N", _is_count, "3 or 3,5")
QUANTITIES = _values("QUANTITY", is_positive_quantity, "4, 16Gi or 8Gi,16Gi")
REPLICAS = _values("[NAME=]N", _is_count, "5, 3,5 or kafka=5")
SETTINGS = _values("NAME=VALUE", bool, "failover=10s or failover=10s,30s")
PARAMETERS = ("replicas", "assume", "nodes", "zones", "cpu", "memory")
"""The options that take several values."""
ONE_RUN_ONLY = ("trace", "write_fixes", "write_baseline")
LIVE_ONLY = ("yes", "dry_run", "allow_data_loss", "keep_going", "max_sleep", "timeout", "fault_command", "probe_image")
SIMULATION_ONLY = (
    *ONE_RUN_ONLY,
    "baseline",
    "replicas",
    "seeds",
    "action",
    "list_drills",
    "explain",
    "drill_schema",
    "software",
    "quorum",
)
DRILLS_ONLY = (
    *PARAMETERS,
    *ONE_RUN_ONLY,
    "drills",
    "folders",
    "seed",
    "seeds",
    "quorum",
    "software",
    "no_fixes",
    "fail_on",
    "config",
    "baseline",
)


@command(EPILOG)
@input_options(prefer_paths=True)
@section(
    "What to simulate",
    repeatable("--drill", "drills", metavar="NAME", complete=drill_names, help="Run this drill, or all (repeatable)."),
    repeatable(
        "--drills", "folders", type=PATH, metavar="DIR", help="Add the drills and chaos experiments in this folder."
    ),
    option(
        "--what-if",
        "action",
        type=OneOf("action", "fail", "drain", "delete"),
        help="Instead of drills: fail node/NAME or zone/NAME, drain node/NAME, or delete pod/NAME, from the current state.",
    ),
    option("--seed", default=0, help="Random seed; the same seed gives the same result."),
    option("--seeds", type=POSITIVE, help="Run this many seeds, from --seed on, and report the distribution."),
    flag("--list", "list_drills", help="List the drills."),
    option("--explain", metavar="NAME", complete=drill_names, help="Describe a drill and its steps."),
    flag("--drill-schema", help="Print the JSON Schema of drill files."),
)
@section(
    "On the real cluster",
    flag(
        "--live",
        help="Also run the drills for real, and compare. This causes outages: label the namespace quorate.dev/rehearse=allowed.",
    ),
    flag("-y", "--yes", help="Do not ask for confirmation."),
    flag("--dry-run", help="Show the plan, and change nothing."),
    flag("--allow-data-loss", help="Also run drills that delete volumes, or can lose writes."),
    flag("--keep-going", help="Do not stop when the group is worse off than predicted."),
    flag("--calibrate", help="Store the observed timings in .quorate.yaml, for later simulations."),
    option("--max-sleep", type=DURATION, default="2m", help="Shorten the pauses of drills to this."),
    option("--timeout", type=DURATION, default="10m", help="How long to wait for each recovery, drain or rollout."),
    option("--fault-command", default="", metavar="COMMAND", help="Program that powers off, cuts off and freezes."),
    option("--probe-image", metavar="IMAGE", help="An image with Python 3.11 or later; by default python:3.11-slim."),
)
@section(
    "Assumptions (values separated by commas are compared)",
    repeatable("--replicas", type=REPLICAS, help="Replicas of the StatefulSet (repeatable)."),
    repeatable(
        "--assume", type=SETTINGS, help="A setting or condition, e.g. failover=10s or dns-cache=0s (repeatable)."
    ),
    option("--nodes", type=COUNTS, help="Nodes; by default as many as needed."),
    option("--zones", type=COUNTS, help="Zones; by default 3."),
    option("--cpu", type=QUANTITIES, help="CPUs per node; by default 4 or as needed."),
    option("--memory", type=QUANTITIES, help="Memory per node; by default 16Gi or as needed."),
    kubernetes_option,
    images_option,
)
@section(
    "Verdicts",
    option(
        "--software", default="", metavar="ID", complete=_software_ids, help="Treat the workloads as this software."
    ),
    option("--quorum", type=POSITIVE, help="Members that must serve; by default as the software requires."),
    option(
        "--fail-on",
        type=OneOf("verdict", "fail", "degraded", "never"),
        metavar="LEVEL",
        default="fail",
        help="Exit with 1 from this verdict on: fail, degraded or never.",
    ),
    config_option,
    baseline_options,
)
@output_option
@report_option
@flag("-v", "--verbose", help="Show every workload, seed or timeline in detail.")
@flag("--no-fixes", help="Do not search for fixes.")
@option("--write-fixes", type=PATH, metavar="DIR", help="Write the fixes as a kustomization to this new folder.")
@option("--trace", type=PATH, metavar="FILE", help="Write every simulated event to this file, as JSON lines.")
@cache_option
@worker_options
def rehearse(given: Input, output: str, reports: Sequence[Path], verbose: bool, **chosen: Any) -> int:
    """Simulate drains, crashes and updates, and report outages and data loss."""
    with long_lived():
        from quorate.rehearse import api
    from quorate.drills.trial import Recording
    from quorate.inputs.baseline import read_baseline
    from quorate.inputs.calibration import calibration_file
    from quorate.inputs.configuration import NO_CONFIGURATION, read_configuration
    from quorate.model.workload import Judgement
    from quorate.system.signals import exit_on_signals

    refuse_if(
        chosen["baseline"] and chosen["write_baseline"], "--baseline and --write-baseline cannot be used together"
    )
    has_page = output == "html" or any(file.suffix == ".html" for file in reports)
    options = api.RehearsalOptions(
        drills=chosen["drills"],
        drill_folders=chosen["folders"],
        seed=chosen["seed"],
        seeds=chosen["seeds"] or 1,
        fixes=not chosen["no_fixes"],
        tolerance=api.Tolerance(
            NO_CONFIGURATION if chosen["calibrate"] else read_configuration(chosen["config"], given.paths),
            read_baseline(chosen["baseline"], chosen["write_baseline"]),
            accepts_all=chosen["write_baseline"] is not None,
        ),
        judgement=Judgement(chosen["quorum"], chosen["software"]),
    )
    parameters, result = _parameters(chosen), None
    if chosen["live"]:
        _refuse(SIMULATION_ONLY, "--live")
        refuse_if(any(values[1:] for values in parameters), "several values cannot be used with --live")
        options = api.with_variant(options, tuple(values[0] for values in parameters))
        from quorate.rehearse.live.timings import calibrate

        file = calibration_file(chosen["config"]) if chosen["calibrate"] else None
        formats, observed = _live(given, options, chosen)
        code = formats.print(output, reports=reports, verbose=verbose)
        if file is not None and observed is not None:
            echo(calibrate(observed, file), err=True)
        return code
    _refuse((*LIVE_ONLY, "calibrate"), "a simulation: add --live")
    with exit_on_signals(), progress() as on_progress:
        if chosen["list_drills"] or chosen["explain"] or chosen["drill_schema"]:
            formats = _description(given, chosen)
        elif chosen["action"]:
            _refuse(DRILLS_ONLY, "--what-if")
            formats = api.what_if_formats(api.what_if_input(given, chosen["action"], on_progress), verbose)
        elif chosen["seeds"] or any(values[1:] for values in parameters):
            _refuse(ONE_RUN_ONLY, "--seeds or several values")
            formats = _sweep(given, options, parameters, chosen, verbose, on_progress)
        else:
            options = api.with_variant(options, tuple(values[0] for values in parameters))
            options = replace(options, recording=Recording(chosen["trace"] is not None, has_page))
            result = _rehearse(given, options, chosen, on_progress)
            formats = api.rehearsal_formats(result, api.FAIL_ON[chosen["fail_on"]], verbose)
    code = formats.print(output, reports=reports, verbose=verbose)
    if result is not None and chosen["write_fixes"] is not None:
        _write_fixes(chosen["write_fixes"], result, given)
    if result is not None and (written := chosen["write_baseline"]) is not None:
        echo(f"Wrote {written}. Commit it, and rehearse with {Command(('--baseline', str(written)))}", err=True)
    return code


def _parameters(chosen: dict[str, Any]) -> list[list[Choice]]:
    """Return the values of each parameter. Of one that is given twice, the last counts."""
    from quorate.rehearse.api import Choice

    given = {option: chosen[option] if option in ("replicas", "assume") else [chosen[option]] for option in PARAMETERS}
    last = {(option, name): values for option in PARAMETERS for name, values in filter(None, given[option])}
    return [[Choice(option, name, value) for value in values] for (option, name), values in last.items()]


def _refuse(names: Sequence[str], mode: str) -> None:
    """Raise UsageError if one of these options is on the command line."""
    ctx = click.get_current_context()
    for param in (param for param in ctx.command.params if param.name in names):
        is_given = ctx.get_parameter_source(param.name or "") == click.core.ParameterSource.COMMANDLINE
        refuse_if(is_given, f"{param.opts[-1]} cannot be used with {mode}")


def _live(given: Input, options: RehearsalOptions, chosen: dict[str, Any]) -> tuple[Formats, LiveRehearsal | None]:
    """Restore what a killed call has left; then show the plan, ask, and run it. The result is None if nothing was run."""
    from quorate.rehearse.api import FAIL_ON, plan_live
    from quorate.rehearse.live.game_day import LiveOptions
    from quorate.rehearse.live.report import live_formats, plan_document
    from quorate.rehearse.live.session import restore_leftovers, run_game_day
    from quorate.rehearse.live.start import journal_for

    check_consent(yes=chosen["yes"], dry_run=chosen["dry_run"])
    refuse_if(min(chosen["max_sleep"], chosen["timeout"]) < 1_000_000, "--max-sleep and --timeout must be at least 1s")
    live = LiveOptions(**{name: chosen[name] for name in LIVE_ONLY[2:] if chosen[name]})
    journal = journal_for(given, live, chosen["dry_run"])
    if journal.exists:
        restore_leftovers(journal, yes=chosen["yes"], dry_run=chosen["dry_run"])
    with progress() as on_progress:
        game_day = plan_live(given, journal, options, live, on_progress)
    plan = game_day.rehearsal
    if chosen["dry_run"]:
        return replace(live_formats(plan, ()), exit_code=0, document=lambda _: plan_document(plan)), None
    if all(one.skipped for one in plan.drills):
        return live_formats(plan, ()), None
    result = run_game_day(game_day, yes=chosen["yes"])
    return live_formats(result, FAIL_ON[chosen["fail_on"]]), result


def _description(given: Input, chosen: dict[str, Any]) -> Formats:
    """Return the result of --list, --explain or --drill-schema. No cluster is read."""
    from quorate.drills.drill_file import drill_schema
    from quorate.rehearse.api import known_drills
    from quorate.rehearse.report.formats import drill_formats, drill_list_formats
    from quorate.report.data import json_text
    from quorate.report.formats import file_formats

    if chosen["drill_schema"]:
        return file_formats({"drill.schema.json": json_text(drill_schema())})
    environments = given.read_manifests() if given.has_manifests else ()
    known = known_drills(chosen["folders"], [m for evidence in environments for m in evidence.documents])
    if chosen["explain"] in (None, "", "all"):
        return drill_list_formats(known.drills)
    return drill_formats(known.chosen([chosen["explain"]])[0])


def _sweep(
    given: Input,
    options: RehearsalOptions,
    parameters: Sequence[Sequence[Choice]],
    chosen: dict[str, Any],
    verbose: bool,
    on_progress: Callable[[str], None],
) -> Formats:
    from quorate.rehearse.api import FAIL_ON, sweep_input
    from quorate.rehearse.report.sweep import Repeat, sweep_formats

    sweep = sweep_input(given, options, parameters, on_progress)
    shared: list[tuple[str, object]] = [("--drills", folder) for folder in options.drill_folders]
    shared += [("--software-dir", folder) for folder in click.get_current_context().params["software_dir"]]
    shared += [(f"--{name}", chosen[name]) for name in ("software", "quorum", "config", "baseline") if chosen[name]]
    shared += [("--kubernetes-version", given.kubernetes_version)] * bool(given.kubernetes_version)
    repeat = Repeat([*given.arguments(), *(str(word) for pair in shared for word in pair)], options.drills)
    return sweep_formats(sweep, repeat, FAIL_ON[chosen["fail_on"]], verbose)


def _rehearse(
    given: Input, options: RehearsalOptions, chosen: dict[str, Any], on_progress: Callable[[str], None]
) -> Rehearsal:
    """Run the drills once; write the trace and baseline. Raises UsageError first if an output would replace a file of the user."""
    from quorate.inputs.baseline import baseline_text
    from quorate.rehearse.api import rehearse_input
    from quorate.report.data import json_bytes
    from quorate.system.files import OutputFile

    trace, folder = chosen["trace"], chosen["write_fixes"]
    if trace is not None and trace.is_file():
        is_input = trace.suffix in (".yaml", ".yml") or any(
            trace.resolve() == Path(p).resolve() for p in (*given.paths, *map(str, given.dump))
        )
        refuse_if(is_input, f"--trace {trace}: the file exists and is not an earlier trace")
    if folder is not None:
        refuse_if(not options.fixes, "--write-fixes cannot be used with --no-fixes")
        refuse_if(not given.has_manifests, "--write-fixes needs manifests, not a cluster or a dump")
        is_used = folder.exists() and (not folder.is_dir() or any(folder.iterdir()))
        refuse_if(is_used, f"--write-fixes {folder}: it already exists, and is not overwritten")
    with OutputFile(trace, "trace") as file, OutputFile(chosen["write_baseline"], "baseline") as baseline:
        result = rehearse_input(given, options, on_progress, one_environment=folder is not None)
        file.write(json_bytes(line) + b"\n" for part in result.parts for line in part.trace)
        baseline.write([baseline_text(result.as_baseline(options.tolerance.baseline)).encode()])
    return result


def _write_fixes(folder: Path, result: Rehearsal, given: Input) -> None:
    """Write the kustomization, and print what to do with it to stderr. Raises UsageError."""
    from quorate.rehearse.api import given_objects
    from quorate.rehearse.report.kustomization import kustomization, values_files

    evaluations = [part.report.fix_evaluation for part in result.parts if part.report.fix_evaluation is not None]
    fixes = [fix for evaluation in evaluations for fix in evaluation.fixes]
    if not fixes:
        echo(f"no fix improves a verdict, so {folder} is not written", err=True)
        return
    is_overlay = len(given.kustomize) == 1 and not given.paths and not given.chart
    base = os.path.relpath(given.kustomize[0], folder) if is_overlay else ""
    values = values_files(fixes)
    changes = [change for evaluation in evaluations for change in evaluation.changes]
    files = {**(kustomization(changes, given_objects(result.documents), base) if changes else {}), **values}
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            (folder / name).write_text(text, "utf-8")
    except OSError as error:
        raise UsageError(f"cannot write the fixes to {folder}: {error.strerror}") from None
    for name in values:
        echo(f"The fixes as values of a chart: {folder / name}", err=True)
    if changes:
        echo(f"The manifests with all fixes: {kubectl('diff', k=str(folder))}", err=True)
