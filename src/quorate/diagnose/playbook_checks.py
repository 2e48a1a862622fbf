"""The checks that the steps and rules of playbooks name: each reads a case, and reports what it found."""

from collections.abc import Callable, Iterable, Sequence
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
class Observation:
    """What a check has read and found: `lines` for people, `signals` with times for the rules.

    If `known` is False, the data was incomplete and missing signals prove nothing; `message` says what is missing.
    """

    read: tuple[str, ...]
    lines: Sequence[str]
    signals: Sequence[Signal] = ()
    known: bool = True
    message: str = ""


def _unread(read: tuple[str, ...], what: str) -> Observation:
    return Observation(read, (f"{what} were not read",), known=False, message=f"{what} were not read")


def _signal(at: Instant | None, message: str, until: Instant | None = None) -> list[Signal]:
    """Return a signal if its time is known."""
    return [] if at is None else [Signal(at, message, until)]


def of_events(events: Iterable[Event], max_: int = 4) -> tuple[tuple[str, ...], tuple[Signal, ...]]:
    """Return lines for the newest events, and signals for all."""
    all_events = list(events)
    lines = tuple(
        f"{t.regarding}: {t.reason}: {t.message}" + (f" (x{t.count})" if t.count > 1 else "")
        for t in all_events[-max_:]
    )
    return lines, tuple(Signal(t.first, f"{t.reason} on {t.regarding}", t.last) for t in all_events)


Check = Callable[[Case], Observation]
CHECKS: dict[str, Check] = {}
"""By name: that of the function, with hyphens."""


def _check(observe: Check) -> Check:
    CHECKS[observe.__name__.lstrip("_").replace("_", "-")] = observe
    return observe


@_check
def _budgets(case: Case) -> Observation:
    """The PodDisruptionBudgets of the pods, and what they allow."""
    read = (f"poddisruptionbudgets in {case.namespace}",)
    if not case.was_read("poddisruptionbudgets.policy"):
        return _unread(read, "the PDBs")
    lines = [
        f"{b.name}: {b.summary}, allows {b.allowed} now{'; it never allows one' if b.never_allows else ''}"
        for b in case.budgets
    ]
    return Observation(read, lines or ("none selects its pods: a drain may evict them all at once",))


@_check
def _capacity(case: Case) -> Observation:
    """The free capacity of the nodes, and whether it is too small for a pod."""
    read = ("nodes: status.allocatable, spec.unschedulable, spec.taints", "pods on them: requests")
    if not case.all_nodes:
        return _unread(read, "the nodes")
    lines, signals = [], []
    for resource in ("cpu", "memory"):
        node = most_free_node(case.evidence, resource)
        if node is not None:
            free = "unknown" if node.free is None else format_quantity(resource, max(node.free, 0 * node.allocatable))
            lines.append(
                f"most {resource} left: {free} of {format_quantity(resource, node.allocatable)} on {node.node}"
            )
    cordoned = [name_of(n) for n in case.all_nodes if n["spec"].get("unschedulable")]
    if cordoned:
        lines.append(f"cordoned: {', '.join(cordoned[:5])}")
    if case.unreachable_nodes:
        lines.append(f"unreachable: {', '.join(sorted(case.unreachable_nodes)[:5])}")
    for pod in case.in_stage("unscheduled"):
        failure = scheduling_failure(case, pod)
        if failure is not None and failure.count("Insufficient", "Too many pods") and pod.since is not None:
            signals.append(Signal(pod.since, f"{pod.name} did not fit on any node", case.now))
    return Observation(read, lines, signals)


@_check
def _claims(case: Case) -> Observation:
    """The PVCs of the pods: bound, pending, lost or being deleted."""
    read = (f"persistentvolumeclaims of {case.resource}, and their events",)
    if not case.was_read("persistentvolumeclaims"):
        return _unread(read, "the PVCs")
    lines, signals = [], []
    pending_by_name = {p.name: p for p in pending_claims(case)}
    for claim in case.claims:
        name, phase = name_of(claim), status_of(claim).get("phase") or "Pending"
        if name in pending_by_name:
            pending = pending_by_name[name]
            normal = " (waits for its pod to be scheduled: normal for its class)" if waits_for_node(pending) else ""
            lines.append(f"{name} {phase}, class {pending.class_name or 'none'}{normal}")
            if pending.since is not None and not normal:
                signals.append(Signal(pending.since, f"PVC {name} was pending", case.now))
            lines += [f"{t.reason}: {t.message}" for t in pending.events[-2:] if t.warning]
            signals += [Signal(t.first, f"{t.reason} on {name}", t.last) for t in pending.events if t.warning]
        elif phase != "Bound" or is_terminating(claim):
            lines.append(f"{name} {phase}" + (", being deleted" if is_terminating(claim) else ""))
    bound = sum(1 for c in case.claims if status_of(c).get("phase") == "Bound")
    lines.append(f"{bound} of {len(case.claims)} bound" if case.claims else "it has no PVCs")
    return Observation(read, lines, signals)


COUNTS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas", "unavailableReplicas", "currentReplicas")


@_check
def _conditions(case: Case) -> Observation:
    """The workload's conditions and replica counts."""
    read = (f"{case.resource}: status",)
    counts = ", ".join(f"{name} {case.status[name]}" for name in COUNTS if name in case.status)
    lines = [f"desired {case.desired}" + (f", {counts}" if counts else "")]
    signals = []
    for entry in case.status.get("conditions") or ():
        message = f": {entry['message']}" if entry.get("message") else ""
        lines.append(f"{entry.get('type')} is {entry.get('status')} ({entry.get('reason') or 'no reason'}){message}")
        at = transition_at(entry)
        if at is not None and entry.get("status") == "False":
            signals.append(Signal(at, f"{entry.get('type')} became False ({entry.get('reason')})"))
    if case.kind == "StatefulSet":
        lines.append("a StatefulSet has no conditions and no progress deadline")
    return Observation(read, lines, signals)


@_check
def _control_plane(case: Case) -> Observation:
    """Whether the controller manager and the scheduler renew their Leases, and the state of the manager's pods."""
    read = (
        "leases kube-controller-manager and kube-scheduler in kube-system",
        "pods kube-controller-manager-... in kube-system",
    )
    lines, signals, has_lease = [], [], False
    for component in (MANAGER, SCHEDULER):
        leader = leader_of(case, component)
        if leader is None:
            lines.append(f"{component}: no Lease (some clusters hide their control plane)")
            continue
        has_lease = True
        if leader.is_healthy:
            lines.append(f"{component}: {leader.holder} leads")
        else:
            age = case.age(leader.renewed) if leader.renewed is not None else "an unknown time"
            lines.append(f"{component}: {leader.holder or 'no instance'} leads, not renewed for {age}")
            signals += _signal(leader.renewed, f"the last renewal of {component}", case.now)
    pods = case.evidence.list("pods", "kube-system")  # Managed clusters hide those of the controller manager.
    for pod in (p for p in pods if name_of(p).startswith(f"{MANAGER}-")):
        name, ready = name_of(pod), is_ready(pod)
        restarts = [c for c in container_statuses(pod) if c.get("restartCount")]
        restart_text = f", restarted {restarts[0]['restartCount']} times" if restarts else ""
        lines.append(f"{name}: {'ready' if ready else phase(pod) + ', not ready'}{restart_text}")
        if not ready or restarts:
            lines.append(f"its log: kubectl logs -n kube-system {name} --tail=100")
        for status in restarts:
            terminated = field_at(status, "lastState", "terminated")
            signals += _signal(
                instant(terminated.get("finishedAt")), f"{name} exited with code {terminated.get('exitCode')}"
            )
    return Observation(read, lines, signals, has_lease, "" if has_lease else "no Leases were read")


@_check
def _crashes(case: Case) -> Observation:
    """Containers that crash: exit codes, restarts, last log lines."""
    read = (f"pods of {case.resource}: containerStatuses, logs of the previous run",)
    lines, signals = [], []
    for crash in crashes(case):
        pod = crash.first
        words = f"; last log line: {crash.log_lines[-1]}" if crash.log_lines else ""
        lines.append(
            f"{pod.name} ({pod.container}): {describe_exit(crash.exit)}, restarted {pod.restarts} times{words}"
        )
        signals += [Signal(p.since, f"{p.name} crashes", case.now) for p in crash.pods if p.since is not None]
    return Observation(read, lines or ("no container crashes",), signals)


@_check
def _creation_failures(case: Case) -> Observation:
    """Pods, PVCs and ReplicaSets that the API server rejected."""
    read = (f"FailedCreate events and ReplicaFailure conditions of {case.resource}",)
    lines = tuple(
        f"{r.what} {r.name} refused: {r.message.strip()}".replace("  ", " ") for r in case.creation_failures[:4]
    )
    signals = tuple(
        Signal(r.first, f"{r.what} rejected", r.last) for r in case.creation_failures if r.first is not None
    )
    known = case.was_read("events")
    return Observation(read, lines or ("no current failures",), signals, known, "" if known else "events were not read")


@_check
def _dns(case: Case) -> Observation:
    """The governing Service, its selector, and the cluster's DNS."""
    name = str(case.spec.get("serviceName") or case.name)
    read = (f"service {name}: clusterIP, selector, publishNotReadyAddresses", "pods k8s-app=kube-dns in kube-system")
    if not case.was_read("services"):
        return _unread(read, "the Services")
    service = case.service_named(name)
    # A state whose start is not known is at most as old as its object.
    lines, signals = [], []
    if service is None:
        lines.append(f"there is no Service {name}")
        signals += _signal(created_at(case.obj), lines[-1], case.now)
    else:
        spec = service["spec"]
        headless = spec.get("clusterIP") == "None"
        lines.append(f"clusterIP {spec.get('clusterIP')}{'' if headless else ' (not headless)'}")
        if case.kind == "StatefulSet" and not headless:
            signals += _signal(created_at(service), f"Service {name} is not headless", case.now)
        matches = of_labels(spec.get("selector")).matches(case.pod_labels)
        lines.append(f"its selector {'selects' if matches else 'does not select'} the pods of {case.label}")
        if not matches:
            signals += _signal(
                created_at(service), f"the selector of Service {name} does not select the pods", case.now
            )
        if spec.get("publishNotReadyAddresses"):
            lines.append("pods that are not ready are published too")
    servers = [p for p in case.evidence.list("pods", "kube-system") if labels_of(p).get("k8s-app") == "kube-dns"]
    lines.append(plural(len(servers), "DNS pod") if servers else "no DNS pods were read")
    for server in servers:
        ready = condition(server, "Ready")
        at = transition_at(ready)
        if ready is not None and ready.get("status") != "True" and at is not None:
            lines.append(f"{name_of(server)} is not ready")
            signals.append(Signal(at, lines[-1], case.now))
    return Observation(read, lines, signals)


@_check
def _error_events(case: Case) -> Observation:
    """Warning events of the workload."""
    read = (f"events about {case.resource}, type Warning",)
    lines, signals = of_events(t for t in case.events if t.warning)
    if not case.was_read("events"):
        return _unread(read, "events")
    return Observation(read, lines or ("none",), signals)


@_check
def _event_sequence(case: Case) -> Observation:
    """All events of the workload, in order."""
    lines, signals = of_events(case.events, 8)
    read = (f"events about {case.resource}, by time",)
    return Observation(read, lines or ("none is left: events expire after an hour",), signals, case.was_read("events"))


@_check
def _finalizers(case: Case) -> Observation:
    """Pods and PVCs that are being deleted, with their finalizers."""
    read = (f"pods and PVCs of {case.resource}: deletionTimestamp, finalizers",)
    lines, signals = [], []
    for pod in case.in_stage("terminating"):
        finalizers = finalizers_of(pod.pod)
        late = "past its grace period" if overdue(case, pod) else f"within its {grace_period(pod.pod) // 1_000_000} s"
        lines.append(f"{pod.name} is Terminating, {late}; finalizers: {', '.join(finalizers) or 'none'}")
        signals += _signal(pod.since, f"{pod.name} started terminating", case.now)
    for claim in case.claims:
        at = deleted_at(claim)
        if at is not None:
            name = name_of(claim)
            lines.append(f"PVC {name} is Terminating; finalizers: {', '.join(finalizers_of(claim)) or 'none'}")
            signals.append(Signal(at, f"PVC {name} was deleted", case.now))
    return Observation(read, lines or ("nothing is being deleted",), signals)


@_check
def _generation(case: Case) -> Observation:
    """Whether the controller has processed the newest spec."""
    read = (f"{case.resource}: metadata.generation, status.observedGeneration",)
    if not case.has_generation:
        return Observation(
            read, (f"a {case.kind} has no observed generation",), known=False, message="there is nothing to compare"
        )
    lines = [
        f"generation {case.generation}, observed {case.observed}: {'not processed yet' if case.unobserved else 'equal'}"
    ]
    signals: tuple[Signal, ...] = ()
    if case.unobserved and case.spec_changed_at is not None:
        lines.append(f"written {case.age(case.spec_changed_at)} ago")
        signals = (Signal(case.spec_changed_at, "the newest spec was written", case.now),)
    return Observation(read, lines, signals)


@_check
def _history(case: Case) -> Observation:
    """Recent updates and rollbacks: revisions, and who wrote the spec."""
    kind = "ReplicaSets" if case.kind == "Deployment" else "ControllerRevisions"
    read = (f"{kind} of {case.resource}", f"{case.resource}: metadata.managedFields")
    lines, signals = [], []
    created = created_at(case.obj)
    for revision in case.revisions[-5:]:
        at = created_at(revision.obj)
        mark = " (newest)" if revision.hash == case.update_hash else ""
        lines.append(
            f"revision {revision.number}: {revision.name}{mark}" + (f", created {time_text(at)}" if at else "")
        )
        if at is not None and revision.number > 1:  # the first revision belongs to the creation of the workload
            signals.append(Signal(at, f"revision {revision.number} was created"))
    for write in case.spec_writes[:4]:
        if write.at is not None and write.manager not in SYSTEM_MANAGERS:
            lines.append(f"{write.manager} wrote {write.what} at {time_text(write.at)}")
            if created is None or write.at > created + SECOND:
                signals.append(Signal(write.at, f"{write.manager} wrote the spec"))
    # A rollback reuses the old revision with its creation time, so only managedFields show when it happened.
    known = bool(case.spec_writes)
    message = "" if known else "no managedFields: when the spec was last written, or rolled back, is unknown"
    return Observation(read, lines or ("no history",), signals, known or bool(signals), message)


@_check
def _images(case: Case) -> Observation:
    """Images that pods wait for, with the errors of the pulls."""
    read = (f"pods of {case.resource}: containers that wait for an image; Failed events",)
    pulls = failing_pulls(case)
    lines = tuple(
        f"{pull.first.name}: {pull.image}: {pull.first.reason} {pull.first.message[:200]}".rstrip() for pull in pulls
    )
    signals = tuple(
        Signal(pod.since, f"{pod.name} waits for {pull.image}", case.now)
        for pull in pulls
        for pod in pull.pods
        if pod.since is not None
    )
    return Observation(read, lines or ("no pod waits for an image",), signals)


@_check
def _nodes(case: Case) -> Observation:
    """The nodes of the pods: unreachable or cordoned."""
    read = ("nodes of its pods: conditions, spec.unschedulable",)
    if not case.all_nodes:
        return _unread(read, "the nodes")
    lines, signals = [], []
    for name in sorted({p.node for p in case.pods if p.node} | set(case.unreachable_nodes)):
        node = case.node_named(name)
        if node is None:
            lines.append(f"{name} no longer exists")
            continue
        ready = condition(node, "Ready") or {}
        at = transition_at(ready)
        if ready.get("status") != "True":
            lines.append(f"{name} is not ready: {ready.get('reason')}")
            signals += _signal(at, f"{name} became unreachable", case.now)
        if node["spec"].get("unschedulable"):
            lines.append(f"{name} is cordoned")
    return Observation(read, lines or ("all are ready",), signals)


@_check
def _owners(case: Case) -> Observation:
    """The external owner of the workload: an operator or a GitOps tool."""
    owner = owner_of_object(case.obj, case.evidence)
    read = (f"{case.resource}: ownerReferences, managedFields, labels and annotations",)
    lines = (
        (f"{owner.name} owns it, and will revert direct changes",)
        if owner is not None
        else ("no operator and no GitOps tool",)
    )
    return Observation(read, lines)


@_check
def _pods(case: Case) -> Observation:
    """The workload's pods and their states."""
    read = (f"pods of {case.resource}",)
    lines, signals = [], []
    healthy = [p for p in case.pods if p.is_healthy]
    for pod in case.unhealthy_pods:
        reason = f": {pod.reason}{f' ({pod.message[:160]})' if pod.message else ''}" if pod.reason else ""
        lines.append(f"{pod.name} {STAGE_WORDS.get(pod.stage, pod.stage)}{reason}")
        signals += _signal(pod.since, f"{pod.name} {STAGE_WORDS.get(pod.stage, pod.stage)}")
    lines.append(
        f"{len(healthy)} of {case.desired} ready"
        + (f"; missing: {', '.join(case.missing[:4])}" if case.missing else "")
    )
    known = case.was_read("pods")
    return Observation(read, lines, signals, known, "" if known else "the pods were not read")


@_check
def _probes(case: Case) -> Observation:
    """The probes of pods that are not ready, with their targets and results."""
    read = (f"pods of {case.resource}: probes, Unhealthy events",)
    lines, signals = [], []
    for pod in case.in_stage("unready", "crashing"):
        for which in ("readiness", "liveness", "startup"):
            probe = probe_of(case, pod, which)
            if probe is None:
                continue
            lines.append(f"{pod.name} {which}: {probe.target}: {probe.message or 'no result reported'}")
            if probe.event is not None:
                signals.append(Signal(probe.event.first, f"{which} probe of {pod.name} failed", probe.event.last))
        if not any(line.startswith(f"{pod.name} ") for line in lines):
            # The spec that is read now may have no probe, or another one than the kubelet has reported on.
            for event in case.events_of(pod.pod, "Unhealthy"):
                lines.append(f"{pod.name}: {event.message.strip()}")
                signals.append(Signal(event.first, f"a probe of {pod.name} failed", event.last))
    return Observation(read, lines[:6] or ("no pod fails a probe",), signals)


@_check
def _quorum(case: Case) -> Observation:
    """Whether as many replicas are ready as the application needs."""
    read = (f"pods of {case.resource}: condition Ready",)
    if case.needed is None:
        return Observation(read, ("it has no quorum to lose",))
    if not case.is_ready_known:
        return Observation(read, ("the number of ready pods is unknown",))
    word = quorum_word(case.needed, case.desired)
    lost, since = case.ready < case.needed, quorum_lost_at(case)
    signals = (Signal(since, f"the {word} was lost", case.now),) if lost and since is not None else ()
    return Observation(
        read,
        (f"{case.ready} of {case.desired} ready, a {word} is {case.needed}: {'lost' if lost else 'it holds'}",),
        signals,
    )


@_check
def _quota(case: Case) -> Observation:
    """The quotas of the namespace, and which are exhausted."""
    read = (f"resourcequotas in {case.namespace}",)
    if not case.was_read("resourcequotas"):
        return _unread(read, "the quotas")
    lines = []
    for quota in case.listed("resourcequotas"):
        status = status_of(quota)
        used = status.get("used") or {}
        for name, hard in (status.get("hard") or {}).items():
            is_full = compare(used.get(name, "0"), hard) >= 0
            lines.append(f"{name_of(quota)}: {name} {used.get(name, '0')} of {hard}{': exhausted' if is_full else ''}")
    refused = [r for r in case.creation_failures if "quota" in r.message]
    signals = [
        Signal(r.first, f"rejected by quota: {r.message.strip()[:120]}", r.last) for r in refused if r.first is not None
    ]
    return Observation(read, lines[:8] or ("there is none",), signals)


@_check
def _replicasets(case: Case) -> Observation:
    """The Deployment's ReplicaSets and their numbers of pods."""
    read = (f"replicasets of {case.resource}",)
    lines, signals = [], []
    for revision in case.revisions:
        desired = int(revision.obj["spec"].get("replicas") or 0)
        status = status_of(revision.obj)
        newest = revision.hash == case.update_hash
        if desired or newest or status.get("replicas"):
            mark = " (newest)" if newest else ""
            lines.append(
                f"{revision.name}{mark}: desired {desired}, current {status.get('replicas', 0)}, ready "
                f"{status.get('readyReplicas', 0)}"
            )
        for entry in status.get("conditions") or ():
            if entry.get("type") == "ReplicaFailure" and entry.get("status") == "True":
                lines.append(f"{revision.name}: ReplicaFailure: {entry.get('message')}")
                signals += _signal(transition_at(entry), f"ReplicaFailure of {revision.name}")
    return Observation(read, lines or ("there is none",), signals, case.was_read("replicasets.apps"))


@_check
def _scheduling_failures(case: Case) -> Observation:
    """Pods without a node, with the scheduler's messages."""
    read = (f"pods of {case.resource}: condition PodScheduled; FailedScheduling events",)
    lines, signals = [], []
    for pod in case.in_stage("unscheduled", "gated"):
        failure = scheduling_failure(case, pod)
        lines.append(
            f"{pod.name}: {failure.text if failure is not None else pod.message or 'no scheduler has reported on it'}"
        )
        signals += _signal(pod.since, f"{pod.name} was unschedulable", case.now)
    return Observation(read, lines or ("every pod has a node",), signals)


SNAPSHOTS = "volumesnapshots.snapshot.storage.k8s.io"


@_check
def _snapshots(case: Case) -> Observation:
    """VolumeSnapshots of its PVCs, if the cluster has them."""
    read = (f"volumesnapshots in {case.namespace}",)
    snapshots = case.listed(SNAPSHOTS)
    own_claims = {name_of(c) for c in case.claims}
    lines, signals = [], []
    for snapshot in snapshots:
        source = (snapshot["spec"].get("source") or {}).get("persistentVolumeClaimName")
        error = status_of(snapshot).get("error") or {}
        if source in own_claims and error:
            lines.append(f"{name_of(snapshot)} of {source}: {error.get('message')}")
            signals += _signal(instant(error.get("time")), f"snapshot of {source} failed")
    if not snapshots:
        return Observation(read, ("none was read",), known=False, message="no VolumeSnapshots were read")
    return Observation(read, lines or ("none of its PVCs' snapshots has failed",), signals)


@_check
def _strategy(case: Case) -> Observation:
    """The update strategy, and whether a partition, OnDelete or a pause holds the rollout."""
    read = (f"{case.resource}: spec.{'strategy' if case.kind == 'Deployment' else 'updateStrategy'}, spec.paused",)
    rolling = (case.spec.get("strategy") or case.spec.get("updateStrategy") or {}).get("rollingUpdate") or {}
    detail = ", ".join(f"{k} {v}" for k, v in rolling.items())
    lines = [f"{case.strategy}" + (f": {detail}" if detail else "")]
    signals = []
    reason = ""
    if case.kind == "StatefulSet":
        lines.append(
            f"podManagementPolicy {case.spec.get('podManagementPolicy') or 'OrderedReady'}; a StatefulSet cannot "
            "be paused"
        )
        if case.partition and case.outdated:
            reason = f"partition {case.partition} holds the pods below it"
    if case.strategy == "OnDelete" and case.outdated:
        reason = "OnDelete: pods are updated only when they are deleted"
    if case.spec.get("paused"):
        reason = "paused: nothing is rolled out, but the generation is still observed"
    if reason:
        lines.append(reason)
        signals += _signal(case.spec_changed_at, reason)
    return Observation(read, lines, signals)


@_check
def _unseen(case: Case) -> Observation:
    """Latency, throughput and network packets, which the API does not show. They need metrics."""
    return Observation(
        ("nothing: the API has no such data",),
        ("check the metrics of storage, network and application",),
        known=False,
        message="metrics are needed",
    )


@_check
def _volumes(case: Case) -> Observation:
    """The volumes of the PVCs: where they can be used, and errors of attaching and mounting."""
    read = (
        "persistentvolumes and volumeattachments of its PVCs",
        "FailedAttachVolume and FailedMount events of its pods",
    )
    lines, signals = [], []
    for claim in case.claims:
        volume = case.volume_named(volume_name(claim))
        if volume is not None:
            where = volume_affinity_text(volume)
            policy = reclaim_policy(volume)
            modes = "/".join(volume["spec"].get("accessModes") or ())
            lines.append(f"{name_of(claim)}: {modes}, {policy}" + (f", pinned to {where}" if where else ""))
    for waiting_pod in pods_waiting_for_volumes(case):
        newest = waiting_pod.newest
        if newest is not None:
            lines.append(f"{waiting_pod.pod.name}: {newest.reason}: {newest.message}")
            signals.append(Signal(newest.first, f"{newest.reason} on {waiting_pod.pod.name}", newest.last))
    known = case.evidence.was_read("persistentvolumes")
    if not lines:
        none = (
            "it has no PVCs"
            if not case.claims
            else "its PVCs have no volumes"
            if known
            else "the volumes were not read"
        )
        lines = [f"{none}, and there are no events about attaching or mounting"]
    return Observation(read, lines[:8], signals, known or bool(signals), "" if known else "the volumes were not read")
