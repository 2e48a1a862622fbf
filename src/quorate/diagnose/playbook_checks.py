"""The checks that the steps and rules of playbooks name: each reads a case, and yields what it finds."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.cluster.controllers import MANAGER, SCHEDULER, leader_of
from quorate.diagnose.nodes.scheduling import scheduling_failure, volume_affinity_text
from quorate.diagnose.nodes.states import format_quantity, most_free_node
from quorate.diagnose.pods.crashes import crashes, describe_exit
from quorate.diagnose.pods.images import failing_pulls
from quorate.diagnose.pods.probes import probe_of
from quorate.diagnose.storage import pending_claims, pods_waiting_for_volumes, waits_for_node
from quorate.diagnose.symptoms import STAGE_WORDS, overdue, quorum_lost_at
from quorate.kube.claims import reclaim_policy, volume_name
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import field_at, finalizers_of, labels_of, name_of, status_of
from quorate.kube.pod import condition, container_statuses, grace_period, is_ready, is_terminating, phase
from quorate.kube.quantity import compare
from quorate.kube.selectors import of_labels
from quorate.kube.times import time_text
from quorate.model.events import Event, created_at, deleted_at, instant, transition_at
from quorate.model.external_owners import SYSTEM_MANAGERS, owner_of_object
from quorate.model.replication import quorum_word
from quorate.model.wording import plural


@dataclass(frozen=True, slots=True)
class Signal:
    """Something that happened at `at`, or lasted until `until`, and may be related to the problem."""

    at: Instant
    message: str
    until: Instant | None = None


@dataclass(frozen=True, slots=True)
class Unknown:
    """The data was incomplete, so missing signals prove nothing. `message` says what is missing."""

    message: str = ""


@dataclass(frozen=True, slots=True)
class Observation:
    """What a check has read and found: `lines` for people, `signals` with times for the rules."""

    read: tuple[str, ...]
    lines: Sequence[str]
    signals: Sequence[Signal]
    unknown: Unknown | None


Facts = Iterator[str | Signal | Unknown | None]
Check = Callable[[Case], Facts]
CHECKS: dict[str, Callable[[Case], Observation]] = {}
"""By name: that of the function, with hyphens."""


def _check(*read: str | Callable[[Case], str], empty: str = "", most: int | None = None) -> Callable[[Check], Check]:
    """Register a check. `read` may name fields of the case. It shows `most` lines, or `empty` if it yields none."""

    def register(check: Check) -> Check:
        def observe(case: Case) -> Observation:
            facts = list(check(case))
            return Observation(
                tuple(r(case) if callable(r) else r.format(case=case) for r in read),
                [f for f in facts if isinstance(f, str)][:most] or ([empty] if empty else []),
                [f for f in facts if isinstance(f, Signal)],
                next((f for f in facts if isinstance(f, Unknown)), None),
            )

        observe.__doc__ = check.__doc__
        CHECKS[check.__name__.lstrip("_").replace("_", "-")] = observe
        return check

    return register


def _unread(what: str) -> Facts:
    yield from (f"{what} were not read", Unknown(f"{what} were not read"))


def _signal(at: Instant | None, message: str, until: Instant | None = None) -> Signal | None:
    """Return a signal if its time is known."""
    return None if at is None else Signal(at, message, until)


def _of_events(events: Sequence[Event], newest: int) -> Facts:
    """Yield lines for the newest events, and signals for all."""
    yield from (f"{e.regarding}: {e.reason}: {e.message}" + f" (x{e.count})" * (e.count > 1) for e in events[-newest:])
    yield from (Signal(e.first, f"{e.reason} on {e.regarding}", e.last) for e in events)


@_check("poddisruptionbudgets in {case.namespace}", empty="none selects its pods: a drain may evict them all at once")
def _budgets(case: Case) -> Facts:
    """The PodDisruptionBudgets of the pods, and what they allow."""
    if not case.was_read("poddisruptionbudgets.policy"):
        yield from _unread("the PDBs")
        return
    for b in case.budgets:
        yield f"{b.name}: {b.summary}, allows {b.allowed} now{'; it never allows one' if b.never_allows else ''}"


@_check("nodes: status.allocatable, spec.unschedulable, spec.taints", "pods on them: requests")
def _capacity(case: Case) -> Facts:
    """The free capacity of the nodes, and whether it is too small for a pod."""
    if not case.all_nodes:
        yield from _unread("the nodes")
        return
    for resource in ("cpu", "memory"):
        if node := most_free_node(case.evidence, resource):
            free = "unknown" if node.free is None else format_quantity(resource, max(node.free, 0 * node.allocatable))
            yield f"most {resource} left: {free} of {format_quantity(resource, node.allocatable)} on {node.node}"
    if cordoned := [name_of(n) for n in case.all_nodes if n["spec"].get("unschedulable")]:
        yield f"cordoned: {', '.join(cordoned[:5])}"
    if case.unreachable_nodes:
        yield f"unreachable: {', '.join(sorted(case.unreachable_nodes)[:5])}"
    for pod in case.in_stage("unscheduled"):
        if (failure := scheduling_failure(case, pod)) and failure.count("Insufficient", "Too many pods"):
            yield _signal(pod.since, f"{pod.name} did not fit on any node", case.now)


@_check("persistentvolumeclaims of {case.resource}, and their events")
def _claims(case: Case) -> Facts:
    """The PVCs of the pods: bound, pending, lost or being deleted."""
    if not case.was_read("persistentvolumeclaims"):
        yield from _unread("the PVCs")
        return
    pending_by_name = {p.name: p for p in pending_claims(case)}
    for claim in case.claims:
        name, phase = name_of(claim), status_of(claim).get("phase") or "Pending"
        if pending := pending_by_name.get(name):
            normal = " (waits for its pod to be scheduled: normal for its class)" if waits_for_node(pending) else ""
            yield f"{name} {phase}, class {pending.class_name or 'none'}{normal}"
            if not normal:
                yield _signal(pending.since, f"PVC {name} was pending", case.now)
            yield from (f"{e.reason}: {e.message}" for e in pending.events[-2:] if e.warning)
            yield from (Signal(e.first, f"{e.reason} on {name}", e.last) for e in pending.events if e.warning)
        elif phase != "Bound" or is_terminating(claim):
            yield f"{name} {phase}" + (", being deleted" if is_terminating(claim) else "")
    bound = sum(status_of(c).get("phase") == "Bound" for c in case.claims)
    yield f"{bound} of {len(case.claims)} bound" if case.claims else "it has no PVCs"


COUNTS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas", "unavailableReplicas", "currentReplicas")


@_check("{case.resource}: status")
def _conditions(case: Case) -> Facts:
    """The workload's conditions and replica counts."""
    yield f"desired {case.desired}" + "".join(f", {name} {case.status[name]}" for name in COUNTS if name in case.status)
    for entry in case.status.get("conditions") or ():
        type, status, reason, message = map(entry.get, ("type", "status", "reason", "message"))
        yield f"{type} is {status} ({reason or 'no reason'})" + (f": {message}" if message else "")
        if status == "False":
            yield _signal(transition_at(entry), f"{type} became False ({reason})")
    if case.kind == "StatefulSet":
        yield "a StatefulSet has no conditions and no progress deadline"


@_check(f"leases {MANAGER} and {SCHEDULER} in kube-system", f"pods {MANAGER}-... in kube-system")
def _control_plane(case: Case) -> Facts:
    """Whether the controller manager and the scheduler renew their Leases, and the state of the manager's pods."""
    leaders = {component: leader_of(case, component) for component in (MANAGER, SCHEDULER)}
    if not any(leaders.values()):
        yield Unknown("no Leases were read")
    for component, leader in leaders.items():
        if leader is None:
            yield f"{component}: no Lease (some clusters hide their control plane)"
        elif leader.is_healthy:
            yield f"{component}: {leader.holder} leads"
        else:
            age = case.age(leader.renewed) if leader.renewed is not None else "an unknown time"
            yield f"{component}: {leader.holder or 'no instance'} leads, not renewed for {age}"
            yield _signal(leader.renewed, f"the last renewal of {component}", case.now)
    for pod in (p for p in case.evidence.list("pods", "kube-system") if name_of(p).startswith(f"{MANAGER}-")):
        name, ready = name_of(pod), is_ready(pod)
        restarts = [c for c in container_statuses(pod) if c.get("restartCount")]
        restarted = f", restarted {restarts[0]['restartCount']} times" if restarts else ""
        yield f"{name}: {'ready' if ready else phase(pod) + ', not ready'}{restarted}"
        if not ready or restarts:
            yield f"its log: kubectl logs -n kube-system {name} --tail=100"
        for end in (field_at(status, "lastState", "terminated") for status in restarts):
            yield _signal(instant(end.get("finishedAt")), f"{name} exited with code {end.get('exitCode')}")


@_check("pods of {case.resource}: containerStatuses, logs of the previous run", empty="no container crashes")
def _crashes(case: Case) -> Facts:
    """Containers that crash: exit codes, restarts, last log lines."""
    for crash in crashes(case):
        pod = crash.first
        words = f"; last log line: {crash.log_lines[-1]}" if crash.log_lines else ""
        yield f"{pod.name} ({pod.container}): {describe_exit(crash.exit)}, restarted {pod.restarts} times{words}"
        yield from (_signal(p.since, f"{p.name} crashes", case.now) for p in crash.pods)


@_check("FailedCreate events and ReplicaFailure conditions of {case.resource}", empty="no current failures", most=4)
def _creation_failures(case: Case) -> Facts:
    """Pods, PVCs and ReplicaSets that the API server rejected."""
    for failure in case.creation_failures:
        yield f"{failure.what} {failure.name} refused: {failure.message.strip()}".replace("  ", " ")
        yield _signal(failure.first, f"{failure.what} rejected", failure.last)
    if not case.was_read("events"):
        yield Unknown("events were not read")


def _service_name(case: Case) -> str:
    return str(case.spec.get("serviceName") or case.name)


@_check(
    lambda case: f"service {_service_name(case)}: clusterIP, selector, publishNotReadyAddresses",
    "pods k8s-app=kube-dns in kube-system",
)
def _dns(case: Case) -> Facts:
    """The governing Service, its selector, and the cluster's DNS."""
    if not case.was_read("services"):
        yield from _unread("the Services")
        return
    service = case.service_named(name := _service_name(case))
    since = created_at(service or case.obj)  # A state whose start is not known is at most as old as its object.
    if service is None:
        line = f"there is no Service {name}"
        yield from (line, _signal(since, line, case.now))
    else:
        spec = service["spec"]
        headless = spec.get("clusterIP") == "None"
        yield f"clusterIP {spec.get('clusterIP')}{'' if headless else ' (not headless)'}"
        if case.kind == "StatefulSet" and not headless:
            yield _signal(since, f"Service {name} is not headless", case.now)
        matches = of_labels(spec.get("selector")).matches(case.pod_labels)
        yield f"its selector {'selects' if matches else 'does not select'} the pods of {case.label}"
        if not matches:
            yield _signal(since, f"the selector of Service {name} does not select the pods", case.now)
        if spec.get("publishNotReadyAddresses"):
            yield "pods that are not ready are published too"
    servers = [p for p in case.evidence.list("pods", "kube-system") if labels_of(p).get("k8s-app") == "kube-dns"]
    yield plural(len(servers), "DNS pod") if servers else "no DNS pods were read"
    for server in servers:
        if not is_ready(server) and (at := transition_at(condition(server, "Ready"))) is not None:
            line = f"{name_of(server)} is not ready"
            yield from (line, Signal(at, line, case.now))


@_check("events about {case.resource}, type Warning", empty="none")
def _error_events(case: Case) -> Facts:
    """Warning events of the workload."""
    yield from _of_events([e for e in case.events if e.warning], 4) if case.was_read("events") else _unread("events")


@_check("events about {case.resource}, by time", empty="none is left: events expire after an hour")
def _event_sequence(case: Case) -> Facts:
    """All events of the workload, in order."""
    yield from _of_events(case.events, 8)
    if not case.was_read("events"):
        yield Unknown()


@_check("pods and PVCs of {case.resource}: deletionTimestamp, finalizers", empty="nothing is being deleted")
def _finalizers(case: Case) -> Facts:
    """Pods and PVCs that are being deleted, with their finalizers."""
    for pod in case.in_stage("terminating"):
        late = "past its grace period" if overdue(case, pod) else f"within its {grace_period(pod.pod) // SECOND} s"
        yield f"{pod.name} is Terminating, {late}; finalizers: {', '.join(finalizers_of(pod.pod)) or 'none'}"
        yield _signal(pod.since, f"{pod.name} started terminating", case.now)
    for claim in case.claims:
        if (at := deleted_at(claim)) is not None:
            yield f"PVC {name_of(claim)} is Terminating; finalizers: {', '.join(finalizers_of(claim)) or 'none'}"
            yield Signal(at, f"PVC {name_of(claim)} was deleted", case.now)


@_check("{case.resource}: metadata.generation, status.observedGeneration")
def _generation(case: Case) -> Facts:
    """Whether the controller has processed the newest spec."""
    if not case.has_generation:
        yield from (f"a {case.kind} has no observed generation", Unknown("there is nothing to compare"))
        return
    yield f"generation {case.generation}, observed {case.observed}: {'not processed yet' if case.unobserved else 'equal'}"
    if case.unobserved and (at := case.spec_changed_at) is not None:
        yield from (f"written {case.age(at)} ago", Signal(at, "the newest spec was written", case.now))


@_check(
    lambda case: f"{'ReplicaSets' if case.kind == 'Deployment' else 'ControllerRevisions'} of {case.resource}",
    "{case.resource}: metadata.managedFields",
    empty="no history",
)
def _history(case: Case) -> Facts:
    """Recent updates and rollbacks: revisions, and who wrote the spec."""
    created, is_known = created_at(case.obj), bool(case.spec_writes)
    for revision in case.revisions[-5:]:
        at = created_at(revision.obj)
        mark = " (newest)" if revision.hash == case.update_hash else ""
        yield f"revision {revision.number}: {revision.name}{mark}" + (f", created {time_text(at)}" if at else "")
        if at is not None and revision.number > 1:  # the first revision belongs to the creation of the workload
            is_known = True
            yield Signal(at, f"revision {revision.number} was created")
    for write in case.spec_writes[:4]:
        if write.at is not None and write.manager not in SYSTEM_MANAGERS:
            yield f"{write.manager} wrote {write.what} at {time_text(write.at)}"
            if created is None or write.at > created + SECOND:
                yield Signal(write.at, f"{write.manager} wrote the spec")
    if not is_known:  # A rollback reuses the old revision with its creation time.
        yield Unknown("no managedFields: when the spec was last written, or rolled back, is unknown")


@_check("pods of {case.resource}: containers that wait for an image; Failed events", empty="no pod waits for an image")
def _images(case: Case) -> Facts:
    """Images that pods wait for, with the errors of the pulls."""
    for pull in failing_pulls(case):
        yield f"{pull.first.name}: {pull.image}: {pull.first.reason} {pull.first.message[:200]}".rstrip()
        yield from (_signal(p.since, f"{p.name} waits for {pull.image}", case.now) for p in pull.pods)


@_check("nodes of its pods: conditions, spec.unschedulable", empty="all are ready")
def _nodes(case: Case) -> Facts:
    """The nodes of the pods: unreachable or cordoned."""
    if not case.all_nodes:
        yield from _unread("the nodes")
        return
    for name in sorted({p.node for p in case.pods if p.node} | set(case.unreachable_nodes)):
        if (node := case.node_named(name)) is None:
            yield f"{name} no longer exists"
            continue
        ready = condition(node, "Ready") or {}
        if ready.get("status") != "True":
            yield f"{name} is not ready: {ready.get('reason')}"
            yield _signal(transition_at(ready), f"{name} became unreachable", case.now)
        if node["spec"].get("unschedulable"):
            yield f"{name} is cordoned"


@_check("{case.resource}: ownerReferences, managedFields, labels and annotations")
def _owners(case: Case) -> Facts:
    """The external owner of the workload: an operator or a GitOps tool."""
    owner = owner_of_object(case.obj, case.evidence)
    yield f"{owner.name} owns it, and will revert direct changes" if owner else "no operator and no GitOps tool"


@_check("pods of {case.resource}")
def _pods(case: Case) -> Facts:
    """The workload's pods and their states."""
    for pod in case.unhealthy_pods:
        state = f"{pod.name} {STAGE_WORDS.get(pod.stage, pod.stage)}"
        reason = f": {pod.reason}{f' ({pod.message[:160]})' if pod.message else ''}" if pod.reason else ""
        yield from (state + reason, _signal(pod.since, state))
    missing = f"; missing: {', '.join(case.missing[:4])}" if case.missing else ""
    yield f"{sum(p.is_healthy for p in case.pods)} of {case.desired} ready{missing}"
    if not case.was_read("pods"):
        yield Unknown("the pods were not read")


@_check("pods of {case.resource}: probes, Unhealthy events", empty="no pod fails a probe", most=6)
def _probes(case: Case) -> Facts:
    """The probes of pods that are not ready, with their targets and results."""
    for pod in case.in_stage("unready", "crashing"):
        probes = {which: p for which in ("readiness", "liveness", "startup") if (p := probe_of(case, pod, which))}
        for which, probe in probes.items():
            yield f"{pod.name} {which}: {probe.target}: {probe.message or 'no result reported'}"
            if probe.event is not None:
                yield Signal(probe.event.first, f"{which} probe of {pod.name} failed", probe.event.last)
        # The spec that is read now may have no probe, or another one than the kubelet has reported on.
        for event in () if probes else case.events_of(pod.pod, "Unhealthy"):
            yield f"{pod.name}: {event.message.strip()}"
            yield Signal(event.first, f"a probe of {pod.name} failed", event.last)


@_check("pods of {case.resource}: condition Ready")
def _quorum(case: Case) -> Facts:
    """Whether as many replicas are ready as the application needs."""
    if case.needed is None:
        yield "it has no quorum to lose"
    elif not case.is_ready_known:
        yield "the number of ready pods is unknown"
    else:
        word, lost = quorum_word(case.needed, case.desired), case.ready < case.needed
        yield f"{case.ready} of {case.desired} ready, a {word} is {case.needed}: {'lost' if lost else 'it holds'}"
        if lost:
            yield _signal(quorum_lost_at(case), f"the {word} was lost", case.now)


@_check("resourcequotas in {case.namespace}", empty="there is none", most=8)
def _quota(case: Case) -> Facts:
    """The quotas of the namespace, and which are exhausted."""
    if not case.was_read("resourcequotas"):
        yield from _unread("the quotas")
        return
    for quota in case.listed("resourcequotas"):
        for name, hard in field_at(quota, "status", "hard").items():
            used = field_at(quota, "status", "used").get(name, "0")
            yield f"{name_of(quota)}: {name} {used} of {hard}{': exhausted' if compare(used, hard) >= 0 else ''}"
    for failure in case.creation_failures:
        if "quota" in failure.message:
            yield _signal(failure.first, f"rejected by quota: {failure.message.strip()[:120]}", failure.last)


@_check("replicasets of {case.resource}", empty="there is none")
def _replicasets(case: Case) -> Facts:
    """The Deployment's ReplicaSets and their numbers of pods."""
    for revision in case.revisions:
        name, status = revision.name, status_of(revision.obj)
        desired, current = int(revision.obj["spec"].get("replicas") or 0), status.get("replicas", 0)
        mark = " (newest)" if revision.hash == case.update_hash else ""
        if desired or mark or current:
            yield f"{name}{mark}: desired {desired}, current {current}, ready {status.get('readyReplicas', 0)}"
        if (failure := condition(revision.obj, "ReplicaFailure")) and failure.get("status") == "True":
            yield f"{name}: ReplicaFailure: {failure.get('message')}"
            yield _signal(transition_at(failure), f"ReplicaFailure of {name}")
    if not case.was_read("replicasets.apps"):
        yield Unknown()


@_check("pods of {case.resource}: condition PodScheduled; FailedScheduling events", empty="every pod has a node")
def _scheduling_failures(case: Case) -> Facts:
    """Pods without a node, with the scheduler's messages."""
    for pod in case.in_stage("unscheduled", "gated"):
        failure = scheduling_failure(case, pod)
        yield f"{pod.name}: {failure.text if failure else pod.message or 'no scheduler has reported on it'}"
        yield _signal(pod.since, f"{pod.name} was unschedulable", case.now)


@_check("volumesnapshots in {case.namespace}", empty="none of its PVCs' snapshots has failed")
def _snapshots(case: Case) -> Facts:
    """VolumeSnapshots of its PVCs, if the cluster has them."""
    if not (snapshots := case.listed("volumesnapshots.snapshot.storage.k8s.io")):
        yield from ("none was read", Unknown("no VolumeSnapshots were read"))
    for snapshot in snapshots:
        source = field_at(snapshot, "spec", "source").get("persistentVolumeClaimName")
        if (error := field_at(snapshot, "status", "error")) and any(name_of(c) == source for c in case.claims):
            yield f"{name_of(snapshot)} of {source}: {error.get('message')}"
            yield _signal(instant(error.get("time")), f"snapshot of {source} failed")


@_check(lambda c: f"{c.resource}: spec.{'strategy' if c.kind == 'Deployment' else 'updateStrategy'}, spec.paused")
def _strategy(case: Case) -> Facts:
    """The update strategy, and whether a partition, OnDelete or a pause holds the rollout."""
    rolling = field_at(case.spec.get("strategy") or case.spec.get("updateStrategy"), "rollingUpdate")
    detail = ", ".join(f"{k} {v}" for k, v in rolling.items())
    yield case.strategy + (f": {detail}" if detail else "")
    reason = ""
    if case.kind == "StatefulSet":
        yield f"podManagementPolicy {case.spec.get('podManagementPolicy') or 'OrderedReady'}; a StatefulSet cannot be paused"
        if case.partition and case.outdated:
            reason = f"partition {case.partition} holds the pods below it"
    if case.strategy == "OnDelete" and case.outdated:
        reason = "OnDelete: pods are updated only when they are deleted"
    if case.spec.get("paused"):
        reason = "paused: nothing is rolled out, but the generation is still observed"
    if reason:
        yield from (reason, _signal(case.spec_changed_at, reason))


@_check("nothing: the API has no such data")
def _unseen(case: Case) -> Facts:
    """Latency, throughput and network packets, which the API does not show. They need metrics."""
    yield from ("check the metrics of storage, network and application", Unknown("metrics are needed"))


@_check(
    "persistentvolumes and volumeattachments of its PVCs",
    "FailedAttachVolume and FailedMount events of its pods",
    most=8,
)
def _volumes(case: Case) -> Facts:
    """The volumes of the PVCs: where they can be used, and errors of attaching and mounting."""
    volumes = [(c, volume) for c in case.claims if (volume := case.volume_named(volume_name(c)))]
    errors = [(w.pod.name, w.newest) for w in pods_waiting_for_volumes(case) if w.newest]
    for claim, volume in volumes:
        where, modes = volume_affinity_text(volume), "/".join(volume["spec"].get("accessModes") or ())
        yield f"{name_of(claim)}: {modes}, {reclaim_policy(volume)}" + (f", pinned to {where}" if where else "")
    for pod, event in errors:
        yield f"{pod}: {event.reason}: {event.message}"
        yield Signal(event.first, f"{event.reason} on {pod}", event.last)
    unread = "" if case.evidence.was_read("persistentvolumes") else "the volumes were not read"
    if unread and not errors:
        yield Unknown(unread)
    if not volumes and not errors:
        none = (unread or "its PVCs have no volumes") if case.claims else "it has no PVCs"
        yield f"{none}, and there are no events about attaching or mounting"
