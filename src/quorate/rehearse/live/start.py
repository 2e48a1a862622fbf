"""Sets a live rehearsal up from the user's input: the one application, the sources of faults, and its simulation."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from random import Random

from quorate.checks.resources import NODES
from quorate.checks.scope import scopes_of
from quorate.drills.cluster import DEFAULT_CLUSTER, ClusterOptions
from quorate.drills.conditions import Conditions
from quorate.drills.drill import Drill
from quorate.drills.members import zone_of
from quorate.drills.timeline import Timeline
from quorate.drills.trial import Recording
from quorate.drills.verdict import Outcome
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube.objects import spec_of
from quorate.model.application import Application
from quorate.model.command import naming_cluster
from quorate.model.evidence import Evidence
from quorate.rehearse.engine import Rehearsal
from quorate.rehearse.live.chaos_mesh import ChaosMesh
from quorate.rehearse.live.faults import FaultCommand, Faults
from quorate.rehearse.live.game_day import GameDay, LiveOptions, check_application, check_namespace
from quorate.rehearse.live.group import LiveGroup
from quorate.rehearse.live.journal import Journal
from quorate.rehearse.live.result import LiveError, LiveRehearsal
from quorate.rehearse.options import RehearsalOptions
from quorate.sources.cluster.writer import ClusterWriter, live_writer
from quorate.sources.members import Members

MANAGER = "quorate-rehearse"
QUERY_LIMIT = 15
"""Seconds. Members that have just started answer slowly."""
Simulate = Callable[[Sequence[Drill], RehearsalOptions], Rehearsal]


def journal_for(given: Input, options: LiveOptions, dry_run: bool = False) -> Journal:
    """Raises QuorateError unless the input is one live namespace, with the label if it is no dry run."""
    if not given.is_live or not given.scope:
        raise UsageError(
            "--live needs one namespace of a cluster, e.g. quorate rehearse statefulset/db -n staging --live"
        )
    writer = live_writer(given.cluster, MANAGER)
    if not dry_run:
        with naming_cluster(given.named_cluster):
            check_namespace(writer, given.scope)
    faults: list[Faults] = [FaultCommand(options.fault_command)] if options.fault_command else []
    faults.append(ChaosMesh(writer, given.scope, options.max_sleep + options.timeout))
    return Journal(writer, Members.of(given.cluster).send, given.scope, faults)


def game_day_for(
    given: Input, evidence: Evidence, journal: Journal, simulate: Simulate, options: RehearsalOptions, live: LiveOptions
) -> GameDay:
    """Return it for the only selected application. Nothing is changed. Raises QuorateError."""
    application, writer = _application(given, evidence), live_writer(given.cluster, MANAGER)
    check_application(application)
    if given.cluster.connection.is_simulated:
        raise LiveError("this cluster is simulated, and runs no probe: leave out --live")
    cluster = _cluster(writer, application) if options.cluster == DEFAULT_CLUSTER else options.cluster
    options = replace(options, cluster=cluster, fixes=False, recording=Recording(timeline=True))

    def predict(drills: Sequence[Drill], conditions: Conditions) -> list[tuple[Outcome, Timeline | None]]:
        rehearsal = simulate([replace(d, workloads=None) for d in drills], replace(options, conditions=conditions))
        pairs = (pair for p in rehearsal.parts for pair in zip(p.report.outcomes, p.report.timelines, strict=True))
        found = {outcome.drill: (outcome, timeline) for outcome, timeline in pairs if application.title in outcome.sets}
        if not found:
            reason = "".join(f": {entry.reason}" for entry in rehearsal.not_judged[:1])
            raise LiveError(f"{application.title} cannot be simulated, so it is not rehearsed live{reason}")
        return [found[drill.name] for drill in drills]

    versions = {"kubernetes": given.cluster.version()}
    begun = LiveRehearsal(
        application, evidence.source, (), live.max_sleep, live.timeout, cluster.nodes, cluster.zones, versions
    )
    group = LiveGroup(writer, Members.of(given.cluster, QUERY_LIMIT), application)
    return GameDay(begun, group, journal, journal.faults, predict, live, options.conditions, Random(options.seed))


def _application(given: Input, evidence: Evidence) -> Application:
    workloads = [workload for scope in scopes_of(evidence) for workload in scope.workloads if workload.application]
    given.select(workload.obj for workload in workloads)
    found = {w.application.title: w.application for w in workloads if w.application and given.selects(w.obj)}
    if len(found) != 1:
        names = ", ".join(f"statefulset/{application.name}" for application in found.values())
        raise UsageError(
            f"--live rehearses one application: name one of {names}" if found else "no StatefulSet has members"
        )
    return next(iter(found.values()))


def _cluster(writer: ClusterWriter, application: Application) -> ClusterOptions:
    """As many nodes as the real cluster has, if these are so few that moved pods may find none."""
    nodes = [node for node in writer.list_if_allowed(NODES, "") if not spec_of(node).get("unschedulable")]
    if not nodes:
        return DEFAULT_CLUSTER
    count = len(nodes) if len(nodes) < 2 * application.replicas else None
    return ClusterOptions(nodes=count, zones=len(set(map(zone_of, nodes))))
