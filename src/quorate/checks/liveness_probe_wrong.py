"""liveness-probe-wrong"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import PODS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._drill_runs import drill_runner, last_member, restarts
from quorate.checks._slow_starts import (
    KILLING_PROBES,
    READY_AFTER,
    SlowStart,
    earliest_kill,
    first_killing_probe,
    handler_of,
    period_of,
    slow_start,
)
from quorate.checks._updates import container_field, restart_caveat
from quorate.checks.check import check
from quorate.diagnose.case import plural
from quorate.drills.member_sets import main_container
from quorate.drills.steps import conditions
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.patch.merge import apply_merge_patch
from quorate.kube.times import duration_text
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, apply_actions, edit_container
from quorate.model.wording import short_duration
from quorate.model.workload import is_rehearsed, title_of
from quorate.rehearse.fixes import startup
from quorate.software.configuration import configuration_of
from quorate.software.entry import Tells

LIVE_ANNOTATION = "sim.quorate.dev/live"


@check(
    "liveness-probe-wrong",
    "A probe kills members that would recover",
    severity="warning",
    sources=("a13", "a24"),
    reads=f"the probes; a start that is declared ({READY_AFTER}, the setting start) or was cut short; what the software's health checks ask",
    proof="a restart with that slow start; or the loss of the quorum, and who is killed meanwhile",
    fix="a startup probe that waits for the slowest start; no liveness probe that asks the group",
    silent="no liveness probe; no startup probe, but no reason to believe in a slow start; a probe that only looks for the process",
)
def liveness_probe_wrong(scope: Scope) -> Iterator[Finding]:
    """A probe kills members that would recover: it gives up before a slow start ends, or it asks the group, so that the
    members that are left restart when the quorum is lost.
    """
    for workload in (w for w in scope.workloads if w.application is not None):
        container = main_container(workload.obj)
        if _liveness_tells(workload, container) in ("group", "leader"):
            yield _asks_the_group(workload, container)
        elif (start := slow_start(workload, container)) is not None:
            yield _gives_up_early(workload, container, start)
        elif first_killing_probe(container) and not scope.was_read(PODS):
            yield scope.unread(PODS)


# -- a slow start


def _gives_up_early(workload: AuditedWorkload, container: Obj, start: SlowStart) -> Finding:
    field = first_killing_probe(container)
    probe, kind = container[field], field.removesuffix("Probe")
    patience = duration_text(earliest_kill(probe))
    allowed = max(startup.PERIOD * startup.FAILURES * SECOND, 3 * start.takes)
    timeout = {k: v for k, v in probe.items() if k == "timeoutSeconds"}
    new = probe if field == "startupProbe" else {**handler_of(probe), **timeout, "periodSeconds": startup.PERIOD}
    change = edit_container(
        workload.obj, container["name"], {"startupProbe": {**new, "failureThreshold": allowed // period_of(new)}}
    )
    doubt = () if start.is_certain else ("whether the probe passes during such a start is not known",)
    return Finding(
        subject=workload.ref,
        field=container_field(container, field),
        message=f"its {kind} probe has killed a start after {patience}"
        if start.was_seen
        else f"its {kind} probe may give up on a start after {patience}",
        evidence=(
            start.source,
            f"the {kind} probe of container {container['name']} may kill it {patience} after its start",
            *doubt,
        ),
        simulation=partial(_play_slow_start, container["name"], start.takes),
        fix=Fix(
            f"give container {container['name']} a startup probe that waits {short_duration(allowed)}",
            (change,),
            risk=restart_caveat(workload),
        ),
        workload=workload.ref,
        severity="warning" if start.is_certain else "note",
    )


def _play_slow_start(container: str, takes: Duration, trial: Trial) -> Simulated:
    objects, within = [_for_slow_start(o, trial.workload, container) for o in trial.objects], takes + 3 * MINUTE
    member, kills, serves = _restart_slowly(trial, objects, takes, within)
    if not kills or serves:
        return refuted(f"a member that takes {short_duration(takes)} to start came back", "slow-start")
    _, kills_after, _ = _restart_slowly(trial, apply_actions(objects, trial.changes), takes, within)
    before = f"killed {plural(kills, 'time')}"
    text = f"with a start of {short_duration(takes)}, {member} is {before} in {short_duration(within)} and never serves"
    return Simulated(text, "slow-start", before, f"killed {plural(kills_after, 'time')}", fix_helps=not kills_after)


def _for_slow_start(obj: Obj, workload: str, container: str) -> Obj:
    """Shorten the first start, so that the members can be deployed; and take the probes from sidecars, which a drill slows down, too.

    With no time at all, a container would pass its startup probe before the drill has slowed it down.
    """
    if not is_rehearsed(obj):
        return obj
    containers = obj["spec"]["template"]["spec"]["containers"]
    if title_of(obj) == workload:
        containers = [
            c if c["name"] == container else {k: v for k, v in c.items() if k not in KILLING_PROBES} for c in containers
        ]
    template = {"metadata": {"annotations": {READY_AFTER: "1s"}}, "spec": {"containers": containers}}
    return apply_merge_patch(obj, {"spec": {"template": template}})


def _restart_slowly(trial: Trial, objects: Sequence[Obj], takes: Duration, within: Duration) -> tuple[str, int, bool]:
    """Return (the member that was restarted, how often it was killed, whether it serves in the end)."""
    run = drill_runner(trial, objects)
    member = last_member(run)
    conditions.slow_start(run, duration_text(takes))
    run.delete_pod(member)
    run.world.run_for(within)
    return member, restarts(run, member), run.application.serves(member)


# -- a probe of the group


def _liveness_tells(workload: AuditedWorkload, container: Obj) -> Tells | None:
    """Return what the liveness probe asks, by what the catalogue knows about the health checks of this software."""
    application = workload.application
    if (
        application is None
        or application.is_single
        or not application.software.probes
        or not container.get("livenessProbe")
    ):
        return None
    as_readiness = {**container, "readinessProbe": container["livenessProbe"]}
    template = {"spec": {**workload.pod_spec, "containers": [as_readiness]}}
    probe = configuration_of({**workload.obj, "spec": {"template": template}}, workload.configuration).probe
    recognised = application.recognised
    return replace(recognised, configuration=replace(recognised.configuration, probe=probe)).probe_tells()


def _asks_the_group(workload: AuditedWorkload, container: Obj) -> Finding:
    assert workload.application is not None
    probe, only_leader = container["livenessProbe"], _liveness_tells(workload, container) == "leader"
    with_others = (
        "only while the primary answers" if workload.application.has_copies_to_promote else "only with a quorum"
    )
    passes = "only on the leader" if only_leader else with_others
    asks = " ".join(" ".join((probe.get("exec") or {}).get("command") or ()).split()) or (
        probe.get("httpGet") or {}
    ).get("path")
    what = f"asks {asks}, which" if len(str(asks)) <= 80 else "runs a script that"
    return Finding(
        subject=workload.ref,
        field=container_field(container, "livenessProbe"),
        message=f"its liveness probe passes {passes}",
        evidence=(
            f"the liveness probe of container {container['name']} {what} {workload.application.software.name} passes {passes}",
        ),
        simulation=partial(_play_failing_group, only_leader, earliest_kill(probe) + period_of(probe) + MINUTE),
        fix=Fix(
            "remove the liveness probe, or let it ask only the member's own process",
            (edit_container(workload.obj, container["name"], {"livenessProbe": None}),),
            risk=f"without one, nothing restarts a member that hangs; {restart_caveat(workload)}",
        ),
        workload=workload.ref,
    )


def _play_failing_group(only_leader: bool, lasting: Duration, trial: Trial) -> Simulated:
    killed = _killed_bystander(trial, trial.objects, only_leader, lasting)
    if not killed:
        return refuted("no member that was left was killed", "quorum-loss")
    after = _killed_bystander(trial, trial.fixed, only_leader, lasting)
    text = (
        f"{killed} is killed because it does not lead"
        if only_leader
        else f"while the others are away for {short_duration(lasting)}, the healthy {killed} is killed, too"
    )
    return Simulated(text, "quorum-loss", "killed", "killed" if after else "runs on", fix_helps=not after)


def _killed_bystander(trial: Trial, objects: Sequence[Obj], only_leader: bool, lasting: Duration) -> str:
    """Keep all members but one away, or none if the probe asks for the leader. Return that one if it is killed meanwhile."""
    run = drill_runner(trial, objects)
    application, own = run.application, [run.workload.pod_name(o) for o in run.workload.ordinals]
    member = next((name for name in own if name != application.leader), own[0])
    if not only_leader:
        for node in list(run.world.reader.list("nodes")):
            run.client.patch("nodes", "", node["metadata"]["name"], {"spec": {"unschedulable": True}})
        for other in sorted(set(application.members) - {member}):
            run.delete_pod(other)
    if not run.wait(lambda: application.leader != member if only_leader else not application.model.available, "5m"):
        return ""
    run.annotate_pod(member, LIVE_ANNOTATION, "false")
    run.world.run_for(lasting)
    return member if restarts(run, member) else ""
