"""grace-too-short"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import PODS
from quorate.audit.scope import Scope
from quorate.audit.trial import Simulation, Trial
from quorate.checks._drill_runs import drill_runner, last_member
from quorate.checks._slow_starts import declared_duration
from quorate.checks._updates import restart_caveat
from quorate.checks.check import check
from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.pod import condition, grace_period
from quorate.kube.times import duration_text
from quorate.model.events import instant
from quorate.model.finding import Finding, Observed, Severity, Simulated, Unknown, refuted
from quorate.model.fix import Fix, edit_pod_spec
from quorate.model.pod_state import exit_of
from quorate.simulator.nodes.simulated import hooks

STOP_AFTER = "sim.quorate.dev/stop-after"
FIELD = "spec.template.spec.terminationGracePeriodSeconds"
FEW_SECONDS = 5 * SECOND
LEAST_PROPOSED = 2 * MINUTE
REPLACED_WITHIN = 5 * SECOND
"""From the kill of a pod to the creation of its successor. After a longer time something else has held that up."""
BEGINS_WITH_SLEEP = r"(?:\S*sh -\w*c\s+)?(?:\S*/)?sleep\s+\d+[smh]?"
"""A sleep later in a command may follow the signal to stop, or stand in a branch."""


@check(
    "grace-too-short",
    "Members are killed before they have stopped cleanly",
    severity="warning",
    sources=("b5",),
    reads="the grace period; sim.quorate.dev/stop-after; the sleep of a preStop hook; exit code 137 after a deletion; stops that took the whole period",
    proof="a member is deleted, as by an update, and its stop is timed; or a stop in the cluster",
    fix="a longer terminationGracePeriodSeconds; preStop counts within it",
    silent="no stop is declared or was seen, unless a database has 5 s or less, or other software with volumes 0 s: a note; hooks of sidecars",
)
def grace_too_short(scope: Scope) -> Iterator[Finding]:
    """The grace period ends before a member has stopped cleanly. The kubelet then kills it, and its next start is a
    crash recovery. A preStop hook runs within that period.
    """
    for workload in scope.workloads:
        application = workload.application
        if application is None:
            continue
        found = _declared(workload)
        if found is None and workload.keeps_data:
            found = _seen(workload) or (
                _few_seconds(workload) if application.is_known or not _grace_of(workload) else None
            )
        if found is not None:
            yield found
        elif workload.keeps_data:
            yield from (scope.unread(resource) for resource in (PODS, "events") if not scope.was_read(resource))


def _grace_of(workload: AuditedWorkload) -> Duration:
    return grace_period({"metadata": {}, "spec": workload.pod_spec})


def _finding(
    workload: AuditedWorkload,
    message: str,
    evidence: Sequence[str],
    proof: Observed | Unknown | Simulation,
    needed: Duration,
    severity: Severity = "warning",
    caveat: str = "",
) -> Finding:
    seconds = max(LEAST_PROPOSED, 2 * needed) // SECOND
    change = edit_pod_spec(workload.obj, {"terminationGracePeriodSeconds": seconds})
    caveat = f"{caveat}{restart_caveat(workload)}. The present pods still stop within the old period"
    fix = Fix(f"set terminationGracePeriodSeconds to {seconds}", (change,), risk=caveat)
    finding = Finding(
        subject=workload.ref,
        field=FIELD,
        message=message,
        evidence=tuple(evidence),
        fix=fix,
        workload=workload.ref,
        severity=severity,
    )
    return replace(finding, simulation=proof) if callable(proof) else replace(finding, proof=proof)


def _declared(workload: AuditedWorkload) -> Finding | None:
    container, grace = main_container(workload.obj), _grace_of(workload)
    sleep, stop = _first_sleep(container), declared_duration(workload, STOP_AFTER)
    if not (sleep + stop > grace if stop else workload.keeps_data and 0 < grace <= sleep):
        return None
    evidence = [f"the preStop hook of container {container['name']} sleeps for {duration_text(sleep)}"] if sleep else []
    evidence += [f"the server takes {duration_text(stop)} to stop, by {STOP_AFTER}"] if stop else []
    message = (
        f"its grace period of {duration_text(grace)} is shorter than its stop"
        if stop
        else f"its preStop hook sleeps through the grace period of {duration_text(grace)}"
    )
    return _finding(workload, message, evidence, partial(_play, grace), sleep + stop)


def _first_sleep(container: Obj) -> Duration:
    """Return how long the preStop hook waits before anything asks the server to stop."""
    hook = (container.get("lifecycle") or {}).get("preStop") or {}
    if hook.get("exec"):
        found = re.match(BEGINS_WITH_SLEEP, " ".join(hook["exec"].get("command") or ()))
        hook = {"exec": {"command": [found[0]]}} if found else {}
    return hooks.duration({"lifecycle": {"preStop": hook}}, "preStop")


def _play(grace: Duration, trial: Trial) -> Simulated:
    member, before, _ = _time_stop(trial, trial.objects)
    _, after, is_clean = _time_stop(trial, trial.fixed)
    if after <= before:
        return refuted(f"{member} has stopped after {duration_text(before)}", "pod-delete")
    took = f"takes {duration_text(after)}" if is_clean else f"takes more than {duration_text(after)}"
    text = f"{member} is killed {duration_text(grace)} after its deletion; a clean stop {took}"
    return Simulated(text, "pod-delete", "killed", "stops cleanly" if is_clean else "killed", fix_helps=is_clean)


def _time_stop(trial: Trial, objects: Sequence[Obj]) -> tuple[str, Duration, bool]:
    """Delete a member. Return (its name, the time until its pod is gone, whether that was before the end of the grace period)."""
    run = drill_runner(trial, objects)
    member, world, start = last_member(run), run.world, run.world.now
    pod = run.member_pods()[member]
    meta = pod["metadata"]

    def is_gone() -> bool:
        present = world.reader.get("pods", meta["namespace"], meta["name"])
        return present is None or present["metadata"]["uid"] != meta["uid"]

    run.delete_pod(member)
    world.run_until(is_gone, grace_period(pod) + MINUTE)
    took = round((world.now - start) / SECOND) * SECOND
    return member, took, took < grace_period(pod)


def _seen(workload: AuditedWorkload) -> Finding | None:
    """How much longer such a stop would have taken is not known, so that no fix can be played."""
    grace, name = _grace_of(workload), main_container(workload.obj)["name"]
    pods = (p for p in workload.pods if grace and grace_period(p) == grace)
    kill = next((text for p in pods if (text := _killed(p, name) or _predecessor_killed(workload, p, name))), "")
    if not kill:
        return None
    message = f"its grace period of {duration_text(grace)} was too short for a stop"
    caveat = (
        "see first in its log that the server begins to stop: no period helps if a shell or a sidecar ignores SIGTERM; "
    )
    return _finding(workload, message, (kill,), Observed(kill), 2 * grace, caveat=caveat)


def _killed(pod: Obj, container: str) -> str:
    """The deletionTimestamp is the end of the grace period."""
    deadline = instant(pod["metadata"].get("deletionTimestamp"))
    for status in (pod.get("status") or {}).get("containerStatuses") or ():
        state = (status.get("state") or {}).get("terminated") or {}
        ended, at = exit_of(state), instant(state.get("finishedAt"))
        is_killed = status["name"] == container and ended is not None and ended.code == 137 and ended.reason == "Error"
        if is_killed and deadline is not None and at is not None and at >= deadline - SECOND:
            return f"{pod['metadata']['name']} ended with exit code 137 after its deletion"
    return ""


def _predecessor_killed(workload: AuditedWorkload, pod: Obj, container: str) -> str:
    """A StatefulSet creates a pod as soon as the one before is gone, whose events remain for an hour."""
    meta, grace = pod["metadata"], grace_period(pod)
    created = instant(meta.get("creationTimestamp")) or 0
    earlier = [
        e for e in workload.scope.evidence.events_named("Pod", meta["namespace"], meta["name"]) if e.uid != meta["uid"]
    ]
    stops = (e.first for e in earlier if e.uid == earlier[-1].uid and e.message == f"Stopping container {container}")
    stopped = next(stops, None)
    if stopped is None or not grace <= created - stopped <= grace + REPLACED_WITHIN:
        return ""
    # With OrderedReady the new pod may have waited for another one instead.
    changes = (
        instant((condition(p, "Ready") or {}).get("lastTransitionTime")) or 0 for p in workload.pods if p is not pod
    )
    if any(stopped + grace - SECOND <= at <= created for at in changes):
        return ""
    return f"the last stop of {meta['name']} took all of it, until the kill"


def _few_seconds(workload: AuditedWorkload) -> Finding | None:
    grace = _grace_of(workload)
    if grace > FEW_SECONDS or declared_duration(workload, STOP_AFTER) or workload.application is None:
        return None
    message = f"{workload.application.software.name if workload.application.is_known else 'it'} has only {duration_text(grace)} to stop cleanly"
    proof = Unknown(f"no stop was measured; annotate the pod template with {STOP_AFTER}")
    return _finding(
        workload,
        message,
        (f"terminationGracePeriodSeconds is {grace // SECOND}, and it keeps data in volumes",),
        proof,
        0,
        "note",
    )
