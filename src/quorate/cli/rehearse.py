"""quorate rehearse: run drills against manifests."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.cli.inputs import RehearsalInput, rehearsal_input
from quorate.cli.options import (
    Typed,
    cache_option,
    config_option,
    output_option,
    read_configuration,
    software_option,
    worker_options,
)
from quorate.cli.parsing import (
    PATH,
    POSITIVE,
    Parsed,
    combined,
    command,
    flag,
    is_positive_quantity,
    option,
    pair,
    refuse_if,
    repeatable,
)
from quorate.errors import UsageError
from quorate.model.command import kubectl
from quorate.report.output import echo, print_data, progress, warn_of_some
from quorate.system.memory import loading_modules

if TYPE_CHECKING:
    from quorate.model.manifests import Manifest
    from quorate.rehearse.engine import Rehearsal

DEFAULT_WIDTH = 160
"""Columns of a report without a terminal: in a file, a pipe, a CI log."""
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
  quorate rehearse .                                 every application in every environment of a repository
  quorate rehearse . --only production -v            one environment, with the drills and fixes of each workload
  quorate rehearse k8s/ --drill node-drain --drill zone-loss
  quorate rehearse k8s/ --drills our-drills/         also your own
  quorate rehearse -k k8s/overlays/prod              a kustomization
  quorate rehearse --chart my-kafka -f prod.yaml     a Helm chart with these values
  quorate rehearse --from-cluster -n prod            what runs in a namespace
  quorate rehearse k8s/ --write-fixes fixed/         the manifests with all fixes, as a kustomization
  quorate rehearse k8s/ -o json > report.json
  quorate rehearse k8s/ --report report.html         a page to show, with a picture of each drill
  quorate rehearse k8s/ -o junit > rehearsal.xml     for a CI server; -o sarif for code scanning

Exit code: 0 no drill fails, 1 a drill fails (see --fail-on), 2 the drills could not run, or a stateful workload was not
judged. What may hide one, such as a chart that was not rendered, makes it 2 unless a drill fails. The report says how to
accept either in .quorate.yaml.
"""
FAIL_ON = {"fail": ("fail",), "degraded": ("fail", "degraded"), "never": ()}
"""The verdicts that make the exit code 1, by the value of --fail-on."""


def drill_names(_: Typed) -> list[str]:
    from quorate.drills.drill_file import drills

    return [*(drill.name for drill in drills()), "all"]


def _software_ids(_: Typed) -> list[str]:
    from quorate.software.entry import catalogue

    return sorted(catalogue())


def _failing_verdicts(text: str) -> tuple[str, ...]:
    if text not in FAIL_ON:
        raise ValueError(f"choose {', '.join(FAIL_ON)}")
    return FAIL_ON[text]


def _quantity(text: str) -> str:
    if text and not is_positive_quantity(text):
        raise ValueError("expected a quantity, e.g. --cpu 4 or --memory 16Gi")
    return text


def _replicas(text: str) -> tuple[str, int]:
    name, _, number = text.rpartition("=")
    if not number.isdecimal() or not int(number):
        raise ValueError("expected a number of members, e.g. --replicas 5 or --replicas kafka=5")
    return name, int(number)


QUANTITY = Parsed("quantity", _quantity)
REPLICAS = Parsed("[NAME=]N", _replicas)
SETTING = pair("NAME=VALUE", "failover=10s")
judging_options = combined(
    repeatable(
        "--drills",
        "own_drills",
        type=PATH,
        metavar="DIR",
        help="Add the drills and chaos experiments in this folder (repeatable).",
    ),
    option("--quorum", type=POSITIVE, help="Members that must serve; by default as the software requires."),
    option(
        "--as",
        "software",
        default="",
        metavar="SOFTWARE",
        complete=_software_ids,
        help="Judge by the rules of this software; by default as recognised.",
    ),
    option(
        "--fail-on",
        "failing",
        type=Parsed("verdict", _failing_verdicts),
        default="fail",
        complete=lambda _: FAIL_ON,
        help="Exit with 1 from this verdict on: fail or degraded; or never.",
    ),
)


@command(EPILOG)
@rehearsal_input()
@repeatable(
    "--drill",
    metavar="NAME",
    complete=drill_names,
    help="Only this drill (repeatable); all: also those that do not run by default.",
)
@flag("--drill-schema", "print_schema", help="Print the JSON schema of drills for editors and exit.")
@flag("--list", "list_drills", help="List the drills and exit.")
@judging_options
@repeatable("--set", "settings", type=SETTING, help="A setting of the software, such as failover=10s (repeatable).")
@option("--seed", default=0, help="Seed of the random numbers; the same seed gives the same result.")
@option("--nodes", type=POSITIVE, help="Nodes of the cluster; by default as many as needed.")
@option("--zones", type=POSITIVE, default=3, help="Zones of the cluster.")
@option("--cpu", type=QUANTITY, default="", help="CPUs of each node; by default at least 4, and as many as needed.")
@option(
    "--memory", type=QUANTITY, default="", help="Memory of each node; by default at least 16Gi, and as much as needed."
)
@repeatable("--replicas", type=REPLICAS, help="Replicas of the StatefulSet, in place of the manifest's (repeatable).")
@output_option("table", "json", "yaml", "markdown", "junit", "sarif")
@option("--trace", type=PATH, metavar="FILE", help="Write every event with its time to this file (JSON lines).")
@option(
    "--report", "page", type=PATH, metavar="FILE", help="Write a page with a picture of each drill to this file (HTML)."
)
@flag("-v", "--verbose", help="Of a repository, show the drills and fixes of every workload.")
@config_option
@flag("--no-fixes", help="Do not look for fixes.")
@option(
    "--write-fixes",
    type=PATH,
    metavar="DIR",
    help="Write the manifests with all fixes as a kustomization to this new folder.",
)
@software_option
@cache_option
@worker_options
def rehearse(
    given: RehearsalInput,
    drill: Sequence[str],
    print_schema: bool,
    list_drills: bool,
    own_drills: Sequence[Path],
    quorum: int | None,
    software: str,
    failing: Sequence[str],
    settings: Sequence[tuple[str, str]],
    seed: int,
    nodes: int | None,
    zones: int,
    cpu: str,
    memory: str,
    replicas: Sequence[tuple[str, int]],
    output: str,
    trace: Path | None,
    page: Path | None,
    verbose: bool,
    config: Path | None,
    no_fixes: bool,
    write_fixes: Path | None,
) -> int:
    """Run drills against manifests in a simulated cluster and report quorum, data loss and availability."""
    with loading_modules():
        from quorate.rehearse.api import Rehearser, known_drills, rehearse_manifests
    from quorate.drills.cluster import ClusterOptions
    from quorate.drills.trial import Recording
    from quorate.model.not_judged import with_acceptances
    from quorate.model.workload import Judgement
    from quorate.rehearse.report.formats import drill_formats
    from quorate.rehearse.report.overview import rehearsal_formats
    from quorate.report.data import json_bytes
    from quorate.system.files import OutputFile
    from quorate.system.repository import folders_up_to_root
    from quorate.system.signals import exit_on_signals

    if print_schema:
        from quorate.drills.drill_file import drill_schema

        print_data(drill_schema(), "json")
        return 0
    if not list_drills:
        given.check()
    _check_outputs(given, page, trace, write_fixes, no_fixes)
    with exit_on_signals(), progress() as tell:
        environments = given.read_environments(tell)
    refuse_if(
        write_fixes is not None and len(environments) > 1,
        f"--write-fixes writes one environment: choose it, e.g. --only {environments[-1].environment}",
    )
    known = known_drills(own_drills, [m for own in environments for m in own.documents])
    if list_drills:
        drill_formats(known.drills).print(output if output in ("json", "yaml") else "table")
        return 0
    selected = known.chosen(drill)
    with (
        exit_on_signals(),
        progress() as tell,
        OutputFile(trace, "trace") as trace_file,
        OutputFile(page, "report") as page_file,
    ):
        recording = Recording(trace is not None, page is not None)
        rehearser = Rehearser(
            partial(rehearse_manifests, drills=selected, seed=seed, prove=not no_fixes, recording=recording),
            Judgement(quorum, software, dict(settings)),
            ClusterOptions(nodes, zones, cpu, memory, dict(replicas)),
            tell,
        )
        result = rehearser(environments, given.paths)
        if result.not_judged or config:  # the configuration loads all checks
            result = replace(
                result,
                not_judged=with_acceptances(result.not_judged, read_configuration(config, given.paths).acceptances),
            )
        result = replace(result, warnings=(*known.warnings, *result.warnings))
        formats = rehearsal_formats(result, selected, failing, (Path.cwd(), folders_up_to_root()[-1]), verbose)
        trace_file.write(json_bytes(line) + b"\n" for part in result.parts for line in part.trace)
        page_file.write([formats.render("html").encode()] if page is not None else ())
    warn_of_some(result.warnings, verbose)
    formats.print(output, DEFAULT_WIDTH)
    _write_fixes(write_fixes, result, known.manifests, given)
    return result.exit_code(failing)


def _check_outputs(
    given: RehearsalInput, page: Path | None, trace: Path | None, fixes: Path | None, no_fixes: bool
) -> None:
    """Raise UsageError if an output cannot be made, or would replace a file of the user: manifests, values, rules or drills."""
    if fixes is not None:
        refuse_if(no_fixes, "--write-fixes needs the fixes: leave out --no-fixes")
        refuse_if(
            given.from_cluster, "--write-fixes needs the manifests from which the objects were made, not --from-cluster"
        )
        refuse_if(
            fixes.exists() and (not fixes.is_dir() or any(fixes.iterdir())),
            f"--write-fixes {fixes}: it exists already, and nothing is overwritten",
        )
    refuse_if(page is not None and page == trace, f"--report and --trace are the same file: {page}")
    inputs = {Path(path).resolve() for path in given.paths}
    for name, file in (("--report", page), ("--trace", trace)):
        if file is not None and file.is_file() and (file.suffix in (".yaml", ".yml") or file.resolve() in inputs):
            raise UsageError(f"{name} {file}: it exists already and is no earlier output, so it is not overwritten")


def _write_fixes(folder: Path | None, result: Rehearsal, manifests: Sequence[Manifest], given: RehearsalInput) -> None:
    """Write the kustomization, and print what to do with it to stderr. Raises UsageError."""
    from quorate.rehearse.api import given_objects
    from quorate.rehearse.report.kustomization import kustomization, values_files

    if folder is None:
        return
    evaluations = [part.report.fix_evaluation for part in result.parts if part.report.fix_evaluation is not None]
    fixes = [fix for evaluation in evaluations for fix in evaluation.fixes]
    if not fixes:
        echo(f"no fix improves a verdict, so {folder} is not written", err=True)
        return
    is_overlay = len(given.kustomize) == 1 and not given.paths and not given.chart
    base = os.path.relpath(given.kustomize[0], folder) if is_overlay else ""
    values = values_files(fixes)
    changes = [change for evaluation in evaluations for change in evaluation.changes]
    files = {**(kustomization(changes, given_objects(manifests), base) if changes else {}), **values}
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
