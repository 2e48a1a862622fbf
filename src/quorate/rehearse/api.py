"""The entry points of `rehearse`, for the command line, the Python API and other commands. Nothing here prints or writes."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import product
from typing import TYPE_CHECKING

from quorate.checks.registry import load
from quorate.drills.cluster import DEFAULT_CLUSTER, ClusterOptions
from quorate.drills.conditions import UNKNOWN_CONDITIONS, Conditions
from quorate.drills.dns_cache import dns_cache_of
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests, prepare
from quorate.drills.trial import NO_RECORDING, Recording
from quorate.errors import UsageError
from quorate.inputs.calibration import NO_CALIBRATION, Calibration
from quorate.inputs.configuration import Configuration, Ignores, annotation_warnings, unused_goals, with_goals
from quorate.inputs.given import Input, Progress, only_environment
from quorate.kube.config import suggestion
from quorate.model.command import naming_cluster
from quorate.model.evidence import Evidence, ListRequest
from quorate.model.fix import ObjectRef
from quorate.model.manifests import Manifest, latest
from quorate.model.not_judged import with_acceptances
from quorate.model.retired_versions import read_as_successors
from quorate.model.workload import NO_JUDGEMENT, Judgement
from quorate.rehearse.applications import groups_of, manifests_in
from quorate.rehearse.chart_values.offering import offer_replication, offer_values
from quorate.rehearse.choices import Choices, Tolerance
from quorate.rehearse.drill_sources import known_drills
from quorate.rehearse.engine import Rehearsal, Report, rehearse_prepared, rehearse_seeds
from quorate.rehearse.environments import Rehearser
from quorate.rehearse.options import DEFAULT_OPTIONS, FAIL_ON, RehearsalOptions
from quorate.rehearse.report.overview import rehearsal_formats
from quorate.rehearse.sweep import Choice, Sweep, Variant, with_variant
from quorate.rehearse.what_if.effects import what_if
from quorate.rehearse.what_if.placement import placement_after_drain
from quorate.rehearse.what_if.process import WhatIfProcess
from quorate.rehearse.what_if.reading import WHAT_IF_RESOURCES, read_state, refused_reads
from quorate.rehearse.what_if.report import what_if_formats
from quorate.rehearse.what_if.scenario import ACTIONS, Event, Scenario, WhatIfError, WhatIfResult, scenario_of
from quorate.system.workers import workers

if TYPE_CHECKING:
    from quorate.rehearse.live.game_day import GameDay, LiveOptions
    from quorate.rehearse.live.journal import Journal

__all__ = [
    "FAIL_ON",
    "WHAT_IF_RESOURCES",
    "Choice",
    "Event",
    "Rehearsal",
    "RehearsalOptions",
    "Rehearser",
    "Report",
    "Scenario",
    "Sweep",
    "Tolerance",
    "WhatIfError",
    "WhatIfProcess",
    "WhatIfResult",
    "given_objects",
    "groups_of",
    "known_drills",
    "placement_after_drain",
    "plan_live",
    "read_state",
    "rehearsal_formats",
    "rehearse_input",
    "rehearse_manifests",
    "sweep_input",
    "what_if",
    "what_if_formats",
    "what_if_input",
    "with_variant",
]


def rehearse_input(
    given: Input,
    options: RehearsalOptions = DEFAULT_OPTIONS,
    on_progress: Progress = lambda _: None,
    *,
    one_environment: bool = False,
) -> Rehearsal:
    """Run drills against the workloads of manifests, a cluster or a dump.

    Raises QuorateError; with `one_environment` also if a repository has several.
    """
    environments = _read(given, options, on_progress)
    return _rehearse(given, [only_environment(environments)] if one_environment else environments, options, on_progress)


def sweep_input(
    given: Input,
    options: RehearsalOptions,
    parameters: Sequence[Sequence[Choice]],
    on_progress: Progress = lambda _: None,
) -> Sweep:
    """Rehearse each combination of one value per parameter, without fixes. Raises QuorateError if none can be deployed."""
    environments, variants = _read(given, options, on_progress), list(product(*parameters))
    rehearsals, undeployable = dict[Variant, Rehearsal](), dict[Variant, str]()
    for number, variant in enumerate(variants, 1):
        step = f"variant {number} of {len(variants)}: " if variants[1:] else ""
        own = replace(with_variant(options, variant), fixes=False)
        try:
            rehearsals[variant] = _rehearse(given, environments, own, partial(_step, on_progress, step))
        except RehearsalError as error:
            undeployable[variant] = str(error)
    if not rehearsals:
        raise RehearsalError(undeployable[variants[0]])
    return Sweep(range(options.seed, options.seed + options.seeds), rehearsals, undeployable)


def plan_live(
    given: Input, journal: "Journal", options: RehearsalOptions, live: "LiveOptions", on_progress: Progress
) -> "GameDay":
    """Simulate the drills of a live rehearsal, and return it ready to `run`. Nothing is changed. Raises QuorateError."""
    from quorate.rehearse.live.start import game_day_for

    evidence = only_environment(_read(given, options, on_progress))
    drills = known_drills(options.drill_folders, manifests_in(evidence)).chosen(options.drills)

    options = replace(options, conditions=_with_dns_cache(options.conditions, given, evidence))

    def simulate(chosen: Sequence[Drill], own: RehearsalOptions) -> Rehearsal:
        rehearser = _rehearser(chosen, own, partial(_step, on_progress, "simulation: "))
        return replace(rehearser, accepts=False)([evidence], given)  # its verdicts are compared with real ones

    game_day = game_day_for(given, evidence, journal, simulate, options, live)
    game_day.plan([drill for drill in drills if drill.concerns(game_day.rehearsal.application.title)])
    return game_day


def what_if_input(given: Input, action: str, on_progress: Progress = lambda _: None) -> WhatIfResult:
    """Simulate "fail", "drain" or "delete" for the node, zone or pod that the input names. Raises QuorateError."""
    scenario = scenario_of(given.targets, action)
    on_progress("reading")
    evidence = read_state(given)
    on_progress("simulating")
    namespace = given.scope if scenario.event == "pod-delete" else given.namespace
    result = what_if(scenario, evidence, namespace or "", given.kubeconfig_options)
    refused = refused_reads(evidence, scenario, given.namespace) if given.is_live else ()
    return replace(result, warnings=evidence.remarks, not_judged=(*evidence.not_judged, *refused))


def _read(given: Input, options: RehearsalOptions, on_progress: Progress) -> list[Evidence]:
    for target in (target for target in given.targets if target.kind in ACTIONS):
        actions = "|".join(ACTIONS[target.kind])
        raise UsageError(
            f"{target.label} needs --what-if {actions}; drills run against workloads such as statefulset/db"
        )
    environments = given.read_manifests(on_progress) if given.has_manifests else given.read_environments(on_progress)
    return [with_goals(evidence, options.tolerance.configuration) for evidence in environments]


def _rehearse(
    given: Input, environments: Sequence[Evidence], options: RehearsalOptions, on_progress: Progress
) -> Rehearsal:
    known = known_drills(options.drill_folders, [m for evidence in environments for m in manifests_in(evidence)])
    drills = known.chosen(options.drills)
    options = replace(options, conditions=_with_dns_cache(options.conditions, given, environments[0]))
    with naming_cluster(given.named_cluster), given.images_of(environments) as read:
        result = _rehearser(drills, options, on_progress)(read, given)
    documents = known.manifests if given.has_manifests else ()
    configuration, names = options.tolerance.configuration, {drill.name for drill in known.drills}
    futile = (
        text for evidence in environments for text in annotation_warnings(Ignores(evidence, configuration), names)
    )
    return replace(
        result,
        not_judged=with_acceptances(result.not_judged, configuration.acceptances),
        warnings=(
            *known.warnings,
            *result.warnings,
            *dict.fromkeys(futile),
            *_unknown_drills(configuration, names),
            *unused_goals(environments, configuration),
        ),
        drills=drills,
        documents=documents,
        kubeconfig=given.named_cluster,
        is_brief=not options.drills and not options.drill_folders,
    )


def _unknown_drills(configuration: Configuration, names: Collection[str]) -> Iterator[str]:
    """An audit cannot check these names, as it does not know the user's own drills."""
    for rule in configuration.rules:
        for id in (id for id in rule.ids if id not in names and all(check.id != id for check in load())):
            yield f"{rule.place}: no such drill: {id} ({suggestion(id, names)})"


def _rehearser(drills: Sequence[Drill], options: RehearsalOptions, on_progress: Progress) -> Rehearser:
    run = partial(
        rehearse_manifests,
        drills=drills,
        seed=options.seed,
        seeds=options.seeds,
        prove=options.fixes,
        calibration=options.tolerance.configuration.calibration,
        recording=options.recording,
        conditions=options.conditions,
    )
    return Rehearser(run, options.judgement, options.cluster, on_progress, options.tolerance)


def _with_dns_cache(known: Conditions, given: Input, evidence: Evidence) -> Conditions:
    """Add what the CoreDNS of a cluster or a dump says, unless it is known already. What cannot be read stays unknown."""
    if known.dns_cache is not None or given.has_manifests:
        return known
    config_maps = evidence.list("configmaps")
    if given.is_live and given.scope is not None:
        from quorate.sources.cluster.reader import read

        config_maps = read(given.cluster, [ListRequest("configmaps", "kube-system")]).list("configmaps")
    return replace(known, dns_cache=dns_cache_of(config_maps))


def _step(on_progress: Progress, step: str, text: str) -> None:
    on_progress(step + text)


def given_objects(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Return the objects as they were given, each once and at a version that is served."""
    return latest(read_as_successors(manifests)[0])[0]


def rehearse_manifests(
    manifests: Sequence[Manifest],
    drills: Sequence[Drill],
    *,
    seed: int,
    seeds: int = 1,
    judgement: Judgement = NO_JUDGEMENT,
    conditions: Conditions = UNKNOWN_CONDITIONS,
    cluster: ClusterOptions = DEFAULT_CLUSTER,
    calibration: Calibration = NO_CALIBRATION,
    choices: Choices | None = None,
    recording: Recording = NO_RECORDING,
    prove: bool = True,
    narrow: Callable[[Sequence[Manifest]], Sequence[Manifest]] = list,
    jobs: int | None = None,
    on_progress: Callable[[str], None] = lambda _: None,
) -> Report:
    """Rehearse on `jobs` cores (default: all), and offer the fixes as values of charts.

    `narrow` chooses what is deployed, also of charts that are rendered again. Raises RehearsalError if that fails, and WorkerError.
    """

    def prepared(given: Sequence[Manifest]) -> PreparedManifests:
        own = prepare(narrow(given), cluster)
        manifests = tuple(replace(m, obj=calibration.applied(m.obj)) for m in own.manifests)
        remarks = calibration.remarks(ObjectRef.of(m.obj) for m in manifests)
        return replace(own, manifests=manifests, warnings=(*own.warnings, *remarks))

    with workers(jobs) as mapper:
        run = partial(
            rehearse_prepared,
            drills=drills,
            seed=seed,
            judgement=judgement,
            conditions=conditions,
            mapper=mapper,
            choices=choices,
        )
        first = prepared(manifests)
        report = run(first, recording=recording, prove=prove, on_progress=on_progress)
        if seeds > 1:
            others = rehearse_seeds(
                first, drills, range(seed + 1, seed + seeds), judgement, conditions, mapper, choices, on_progress
            )
            report = replace(report, other_seeds=dict(others))
        if report.fix_evaluation is not None and any(m.chart is not None for m in manifests):
            on_progress("trying the fixes as values of the chart")
        again = prepared, partial(run, prove=False)
        return offer_replication(offer_values(report, manifests, *again), manifests, *again)
