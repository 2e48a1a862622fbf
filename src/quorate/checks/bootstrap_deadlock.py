"""bootstrap-deadlock"""

import re
from collections.abc import Iterator
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import SERVICES, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Simulation, Trial, built_in_drill
from quorate.checks._member_names import (
    NameUse,
    discovery_in_use,
    is_running_well,
    member,
    member_name_in_use,
    own_texts,
    running_sets,
    set_immutable,
)
from quorate.checks._new_cluster import START_TIMEOUT, NewCluster
from quorate.checks.check import check
from quorate.drills.severity import verdict_texts
from quorate.kube import Obj
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, edit
from quorate.model.wording import short_duration

PUBLISH = {"spec": {"publishNotReadyAddresses": True}}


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
        rehearsed, service = workload.rehearsed, workload.governing_service
        if rehearsed is None or not rehearsed.needs_peers or workload.replicas < 2 or service is None:
            continue
        is_published = bool(service["spec"].get("publishNotReadyAddresses"))
        if not any(s is service for s in workload.services) or (is_published and not rehearsed.ordered):
            continue
        name = service["metadata"]["name"]
        if (together := _formed_together(workload, name)) is not None:
            assert workload.application is not None
            yield _finding(
                workload, service, together, partial(_first_start, max(2, workload.application.needed_for_writes))
            )
        elif not rehearsed.ordered and rehearsed.service and (use := member_name_in_use(workload, name)) is not None:
            yield _finding(workload, service, use, _restart_all)


def _formed_together(workload: AuditedWorkload, service: str) -> NameUse | None:
    """Find the list of peers with which the first member starts, if it cannot become ready without them."""
    application, rehearsed = workload.application, workload.rehearsed
    assert application is not None and rehearsed is not None
    if len(workload.peers) > 1 or application.software.starts_in_order:
        return None
    if rehearsed.probe_tells == "member":
        # The first member of such software often founds the group alone.
        return None if rehearsed.ordered else discovery_in_use(workload, service)
    second = member(workload, 1)
    listed = re.compile(
        rf"(?<![-\w])(?:{re.escape(second)}|{re.escape(workload.ref.name)}-\{{\d+\.+\d+\}})\.{re.escape(service)}(?![-\w])"
    )
    return next((NameUse(f"{second}.{service}", t.where) for t in own_texts(workload) if listed.search(t.text)), None)


def _finding(workload: AuditedWorkload, service: Obj, use: NameUse, play: Simulation) -> Finding:
    assert workload.application is not None and workload.rehearsed is not None
    name, is_ordered = service["metadata"]["name"], workload.rehearsed.ordered
    evidence = [
        f"its readiness probe passes only when this member of {workload.application.software.name} has peers",
        use.evidence,
    ]
    steps, changes = [], []
    if not service["spec"].get("publishNotReadyAddresses"):
        evidence.append(f"Service {name} lacks publishNotReadyAddresses")
        steps.append(f"publishNotReadyAddresses: true on Service {name}")
        changes.append(edit(service, PUBLISH))
    caveat = (
        f"clients of Service {name} then reach unready members, too: give them a Service of their own" if steps else ""
    )
    message = f"members need each other to become ready, but Service {name} names only ready ones"
    if is_ordered:
        message = f"{member(workload)} needs its peers to become ready, but OrderedReady creates them only then"
        evidence.append("podManagementPolicy is OrderedReady")
        steps.append("podManagementPolicy: Parallel")
        changes.append(set_immutable(workload, "podManagementPolicy", "Parallel"))
    is_running = is_running_well(workload)
    if is_running:
        evidence.append("it runs now, but may not come back after all members were down")
    fix = Fix(
        f"set {', and '.join(steps)}",
        tuple(changes),
        risk=caveat,
        immutable="spec.podManagementPolicy" if is_ordered else "",
    )
    return Finding(
        subject=workload.ref,
        field="spec.podManagementPolicy" if is_ordered else "spec.serviceName",
        message=message,
        evidence=tuple(evidence),
        simulation=play,
        fix=fix,
        workload=workload.ref,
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
    before = trial.simulator.outcome(trial.objects, trial.workload, drill)
    after = before if before.recovery is not None else trial.simulator.outcome(trial.fixed, trial.workload, drill)
    if before.recovery is not None or after.recovery is None:
        return refuted("restart-all went no worse than with the fix", drill.name, before.verdict, after.verdict)
    text = "after a restart of all, none comes back"
    return Simulated(text, drill.name, *verdict_texts(before, after), before.why, fix_helps=True)
