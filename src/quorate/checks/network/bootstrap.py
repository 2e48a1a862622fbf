"""Checks of the order in which members start and find each other."""

import re
from collections.abc import Iterator
from functools import partial

from quorate.checks import mistakes
from quorate.checks.check import check
from quorate.checks.network.names import (
    NameUse,
    discovery_in_use,
    is_running_well,
    member,
    member_name_in_use,
    own_texts,
    running_sets,
)
from quorate.checks.resources import SERVICES, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import START_TIMEOUT, NewCluster, Simulation, Trial, built_in_drill, compared
from quorate.kube import Obj
from quorate.kube.objects import name_of
from quorate.kube.pod import condition
from quorate.kube.times import parse_time
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix
from quorate.model.wording import short_duration

# bootstrap-deadlock


@check(
    "bootstrap-deadlock",
    "The first member waits for the others",
    severity="error",
    reads="podManagementPolicy, what the readiness probe tells, the names in use, publishNotReadyAddresses",
    proof="the first start never ends; if the first member may start alone, the drill restart-all",
    fix="publishNotReadyAddresses on the governing Service, and podManagementPolicy: Parallel",
    silent="a probe that passes without the peers; members that do not use their names; OrderedReady where the configuration does not "
    "list the later members; sets of an operator. For a set that is running well it is a warning",
    needs=(SETS, SERVICES),
)
def bootstrap_deadlock(scope: Scope) -> Iterator[Finding]:
    """A member becomes ready only with its peers, but Kubernetes creates or names them only after a member is ready.

    OrderedReady creates the second member when the first is ready. A headless Service publishes only ready members,
    unless it has publishNotReadyAddresses. A group that runs meets the same deadlock when all its members restart.
    """
    for workload in running_sets(scope):
        service = workload.governing_service
        if workload.application is None or not workload.needs_peers or workload.replicas < 2 or service is None:
            continue
        fix = mistakes.bootstrap_deadlock(scope, workload.obj)
        if fix is None or not any(s is service for s in workload.services):
            continue
        name = name_of(service)
        if (together := _formed_together(workload, name)) is not None:
            quorum = max(2, workload.application.needed_for_writes)
            yield _deadlock(workload, service, fix, together, partial(_first_start, quorum))
        elif not workload.ordered and workload.service and (use := member_name_in_use(workload, name)) is not None:
            yield _deadlock(workload, service, fix, use, _restart_all)


def _formed_together(workload: AuditedWorkload, service: str) -> NameUse | None:
    """Find the list of peers with which the first member starts, if it cannot become ready without them."""
    application = workload.application
    assert application is not None
    if len(workload.peers) > 1 or application.software.members.starts_in_order:
        return None
    if workload.probe_tells == "member":
        # The first member of such software often founds the group alone.
        return None if workload.ordered else discovery_in_use(workload, service)
    second = member(workload, 1)
    listed = re.compile(
        rf"(?<![-\w])(?:{re.escape(second)}|{re.escape(workload.name)}-\{{\d+\.+\d+\}})\.{re.escape(service)}(?![-\w])"
    )
    return next((NameUse(f"{second}.{service}", t.where) for t in own_texts(workload) if listed.search(t.text)), None)


def _deadlock(workload: AuditedWorkload, service: Obj, fix: Fix, use: NameUse, play: Simulation) -> Finding:
    assert workload.application is not None
    name, is_ordered = name_of(service), workload.ordered
    evidence = [
        f"its readiness probe passes only when this member of {workload.application.software.name} has peers",
        use.evidence,
    ]
    if not service["spec"].get("publishNotReadyAddresses"):
        evidence.append(f"Service {name} lacks publishNotReadyAddresses")
    message = f"members need each other to become ready, but Service {name} names only ready ones"
    if is_ordered:
        message = f"{member(workload)} needs its peers to become ready, but OrderedReady creates them only then"
        evidence.append("podManagementPolicy is OrderedReady")
    is_running = is_running_well(workload.obj)
    if is_running:
        evidence.append("it runs now, but may not come back after all members were down")
    return workload.finding(
        "spec.podManagementPolicy" if is_ordered else "spec.serviceName",
        message,
        *evidence,
        simulation=play,
        fix=fix,
        severity="warning" if is_running else "error",
    )


def _first_start(quorum: int, trial: Trial) -> Simulated:
    behaviour = {"needs-peers": str(quorum)}
    before = NewCluster(trial, trial.objects, behaviour)
    if before.ready == before.replicas:
        return refuted("all members become ready", "first-start", "pass", "pass")
    NewCluster(trial, trial.fixed, behaviour).require_ready()
    text = f"{before.ready} of {before.replicas} are ready {short_duration(START_TIMEOUT)} after the first start"
    return Simulated(text, "first-start", "never ends", "pass", fix_helps=True)


def _restart_all(trial: Trial) -> Simulated:
    drill = built_in_drill("restart-all")
    before = trial.outcome(trial.objects, drill)
    after = before if before.recovery is not None else trial.outcome(trial.fixed, drill)
    if before.recovery is not None or after.recovery is None:
        return refuted("restart-all went no worse than with the fix", drill.name, before.verdict, after.verdict)
    text = "after a restart of all, none comes back"
    return compared(text, before, after, fix_helps=True)


# parallel-start

ORDERS_ITSELF = r"\b(?:until|while|sleep|ordinal)\b|##\*-|pod[-_]index|peer-finder"
"""In a start script: it waits, or it knows which member it starts."""
JOINS_AFTER = "30s"


@check(
    "parallel-start",
    "All members start at once",
    severity="note",
    sources=("a25",),
    reads="podManagementPolicy, the software, and the scripts that start it",
    proof="the first start: several members start before the first one is ready",
    fix="none: Parallel may be on purpose, as some groups need it to come back after a full stop",
    silent="all software but that whose members must start in order; start scripts that wait, or that treat members by their ordinal; "
    "settings that allow it; sets of an operator",
)
def parallel_start(scope: Scope) -> Iterator[Finding]:
    """With podManagementPolicy: Parallel all members start at once. Most software wants or tolerates that, but some
    must join one by one.
    """
    for workload in running_sets(scope):
        application = workload.application
        if application is None or workload.replicas < 2 or workload.ordered:
            continue
        software, found = application.software, application.recognised.found
        if not software.members.starts_in_order or found(software.members.starts_together_if) or found(ORDERS_ITSELF):
            continue
        yield workload.finding(
            "spec.podManagementPolicy",
            f"Parallel starts all members at once, but {software.name} must join one by one",
            "podManagementPolicy is Parallel",
            "no start script waits for the member before",
            simulation=_start_at_once,
            fix=Fix(
                "for a new group use OrderedReady, or add members one at a time",
                risk="a group that exists may need Parallel to come back after all members were down",
            ),
        )


def _start_at_once(trial: Trial) -> Simulated:
    pods = NewCluster(trial, trial.objects, {"ready-after": JOINS_AFTER}).require_ready().pods
    first_ready = min(_since(p, "Ready") for p in pods)
    early = sum(_since(p, "PodScheduled") < first_ready for p in pods)
    if early < 2:
        return refuted("the members start one after the other", "first-start")
    return Simulated(f"{early} members start before any is ready", "first-start")


def _since(pod: Obj, type: str) -> int:
    found = condition(pod, type)
    assert found is not None
    return parse_time(found["lastTransitionTime"])
