"""The object of a diagnosis and the facts that follow from the evidence. Causes decide what they mean."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, wraps
from typing import TypeVar, cast

from quorate.checks.scope import Scope
from quorate.diagnose.logs.messages import Meaning, meaning_of
from quorate.diagnose.network.calls import Call, callers_of, calls_of, ready_behind, servers_of, service_of_host
from quorate.diagnose.network.settings import Setting, settings_of
from quorate.diagnose.nodes.states import node_states
from quorate.diagnose.pods.states import (
    awaited_job,
    crash_loop_start,
    fixed_since,
    has_recovered,
    is_at_work,
    is_standby,
)
from quorate.diagnose.selection import services_selecting
from quorate.diagnose.workload import Revision, desired_pods, made_from, pods_of, revisions_of
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget, budgets_selecting
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import (
    WORKLOADS,
    annotations_of,
    field_at,
    generation_of,
    has_condition,
    hash_label,
    labels_of,
    name_of,
    namespace_of,
    spec_of,
    status_of,
    uid_of,
    without,
)
from quorate.kube.pod import claim_names, condition, is_finished, node_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.stateful_sets import claim_name, partition_of, pod_name
from quorate.kube.times import human_duration
from quorate.model.application import Application
from quorate.model.command import Command, Option, describe, get, logs
from quorate.model.discovery import application_of
from quorate.model.events import Event, created_at, transition_at
from quorate.model.evidence import Evidence
from quorate.model.external_owners import ManagedFieldsEntry, managed_fields_of, spec_writes
from quorate.model.fix import Delete, ObjectRef
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, messages_of
from quorate.model.logs.recovery_messages import AILING, NOT
from quorate.model.pod_state import PodState, Stage, as_failed, held_up_by_other, state_of
from quorate.model.unknown_fields import UNNAMED_CONTAINER, is_from_text
from quorate.model.wording import some, verb

Result = TypeVar("Result")
ASKED_FOR = "objects that were asked for"
"""Where the cache of the evidence keeps their uids."""


class DiagnosedObject:
    """A workload, a pod or PVC without one, or any other object."""

    def __init__(self, evidence: Evidence, obj: Obj) -> None:
        self.evidence, self.obj, self.now = evidence, obj, evidence.now
        self.kind: str = obj["kind"]
        self.name: str = name_of(obj)
        self.namespace: str = namespace_of(obj)
        self.spec: Obj = spec_of(obj)
        self.status: Obj = status_of(obj)

    @property
    def label(self) -> str:
        return f"{self.kind}/{self.name}"

    @property
    def resource(self) -> str:
        """The name for kubectl: "statefulset/web"."""
        return f"{self.kind.lower()}/{self.name}"

    @cached_property
    def ref(self) -> ObjectRef:
        return ObjectRef.of(self.obj)

    def ref_to(self, kind: str, name: str) -> ObjectRef:
        """Return the reference to another object of its namespace."""
        return ObjectRef(kind, self.namespace, name)

    @property
    def is_asked_for(self) -> bool:
        """Whether the user named it. Then it is not ignored as a leftover."""
        return uid_of(self.obj) in self.evidence.cache.get(ASKED_FOR, ())

    def age(self, since: Instant) -> str:
        """Return the time from then until now: "5m"."""
        return human_duration(self.now - since)

    def lasting(self, since: Instant | None) -> str:
        """Return " for 5m"; "" if the beginning is not known."""
        return f" for {self.age(since)}" if since is not None else ""

    # Other objects. Those that belong to a namespace are looked for in its own.

    def listed(self, resource: str) -> Sequence[Obj]:
        return self.evidence.list(resource, self.namespace)

    def find(self, resource: str, name: str) -> Obj | None:
        return self.evidence.get(resource, self.namespace, name)

    def was_read(self, resource: str) -> bool:
        return self.evidence.was_read(resource, self.namespace)

    def claim_named(self, name: str) -> Obj | None:
        return self.find("persistentvolumeclaims", name)

    def config_map_named(self, name: str) -> Obj | None:
        return self.find("configmaps", name)

    def service_named(self, name: str) -> Obj | None:
        return self.find("services", name)

    def node_named(self, name: str) -> Obj | None:
        return self.evidence.get("nodes", "", name)

    def volume_named(self, name: str) -> Obj | None:
        return self.evidence.get("persistentvolumes", "", name)

    @property
    def all_nodes(self) -> Sequence[Obj]:
        return self.evidence.list("nodes")

    @property
    def all_volumes(self) -> Sequence[Obj]:
        return self.evidence.list("persistentvolumes")

    # Steps of advice, in its namespace

    def show(self, *arguments: str, **options: Option) -> Command:
        """Return `kubectl get`."""
        return get(*arguments, n=self.namespace, **options)

    def show_yaml(self) -> Command:
        """Return the command that prints the object itself."""
        return self.show(self.resource, o="yaml")

    def describe(self, *arguments: str) -> Command:
        return describe(*arguments, n=self.namespace)

    def show_logs(self, of: str, container: str = "", *, tail: int | None = 50, **options: Option) -> Command:
        return logs(of, self.namespace, container, tail=tail, **options)

    def delete_pod(self, name: str) -> Delete:
        return Delete(self.ref_to("Pod", name))

    # Generation and revisions

    @cached_property
    def generation(self) -> int:
        return generation_of(self.obj)

    @cached_property
    def observed(self) -> int:
        return int(self.status.get("observedGeneration") or 0)

    @property
    def has_generation(self) -> bool:
        return self.kind in ("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet")

    @property
    def unobserved(self) -> bool:
        """Whether its controller has not processed the newest spec."""
        return self.has_generation and self.generation > self.observed

    @cached_property
    def revisions(self) -> list[Revision]:
        return revisions_of(self.evidence, self.obj)

    @cached_property
    def update_hash(self) -> str:
        """The revision label of pods with the newest template; "" if it is not known yet."""
        if self.kind == "Deployment":
            return self._deployment_hash()
        if self.unobserved:
            return ""
        if self.kind == "StatefulSet":
            return str(self.status.get("updateRevision") or "")
        return self.revisions[-1].hash if self.revisions else ""

    def _deployment_hash(self) -> str:
        template = self.spec.get("template") or {}
        for revision in self.revisions:
            if _without_hash(field_at(revision.obj, "spec", "template")) == _without_hash(template):
                return revision.hash
        if self.unobserved:
            return ""
        if self.revisions:
            # A paused Deployment observes a changed template, but creates no ReplicaSet for it.
            return "" if self.spec.get("paused") else self.revisions[-1].hash
        # In a table all pods look alike, and one that has ended may be of any revision.
        same = sorted((p for p in pods_of(self.evidence, self.obj) if made_from(p, template)), key=is_finished)
        return str(labels_of(same[0]).get("pod-template-hash") or "") if same else ""

    def hash_of(self, pod: PodState) -> str:
        return str(labels_of(pod.pod).get(hash_label(self.kind)) or "")

    def updated(self, pod: PodState) -> bool:
        return bool(self.update_hash) and self.hash_of(pod) == self.update_hash

    @cached_property
    def condition_failed(self) -> Obj | None:
        """The Failed condition of a Job; None if it has not failed."""
        return condition(self.obj, "Failed") if self.kind == "Job" and has_condition(self.obj, "Failed") else None

    @cached_property
    def strategy(self) -> str:
        found = self.spec.get("updateStrategy") or self.spec.get("strategy") or {}
        return str(found.get("type") or "RollingUpdate")

    @cached_property
    def partition(self) -> int:
        return partition_of({"spec": self.spec})

    @property
    def has_pods(self) -> bool:
        """Whether it is a workload or a pod."""
        return self.kind in WORKLOADS or self.kind == "Pod"

    def held_back(self, pod: PodState) -> bool:
        """Whether the partition keeps the pod from being updated. It counts replicas from the first ordinal."""
        return (
            self.kind == "StatefulSet"
            and self.strategy == "RollingUpdate"
            and pod.ordinal - self.start < self.partition
        )

    @property
    def ordered(self) -> bool:
        return self.kind == "StatefulSet" and self.spec.get("podManagementPolicy", "OrderedReady") == "OrderedReady"

    @cached_property
    def start(self) -> int:
        return int((self.spec.get("ordinals") or {}).get("start") or 0)


def _without_hash(template: Obj) -> Obj:
    """Return the template without the label that the Deployment controller adds."""
    labels = without(labels_of(template), "pod-template-hash")
    return {"labels": labels, "annotations": annotations_of(template), "spec": template.get("spec")}


_NOT_CREATED = {
    "pod": lazy_regex(r"(?is)^create Pod (\S+) in StatefulSet \S+ failed error: (.*)"),
    "claim": lazy_regex(r"(?is)^create Claim (\S+) (?:for )?Pod \S+ in StatefulSet \S+ failed error: (.*)"),
    "job": lazy_regex(r"(?s)^Error creating job: ()(.*)"),
    "replicaset": lazy_regex(r'(?s)^Failed to create new replica set "?([^":]+)"?: (.*)'),
}
"""How controllers say what they could not create: its name, and why."""


@dataclass(frozen=True, slots=True)
class CreationFailure:
    """A `what` that could not be created, with the message of the API server. `last` is None for a condition."""

    what: str
    name: str
    message: str
    where: str
    first: Instant | None
    last: Instant | None = None


def _failure(reason: str, text: str, where: str, first: Instant | None, last: Instant | None = None) -> CreationFailure:
    text = text.removeprefix("(combined from similar events): ")
    for what, pattern in _NOT_CREATED.items():
        if match := pattern.match(text):
            return CreationFailure(what, match[1], match[2], where, first, last)
    what = "pod" if reason == "FailedCreate" else "replicaset"
    return CreationFailure(what, "", text.removeprefix("Error creating: "), where, first, last)


def _failures(case: "Case") -> Iterator[CreationFailure]:
    replica_sets = [r.obj for r in case.revisions if case.kind == "Deployment"]
    for obj in (case.obj, *replica_sets):
        found = condition(obj, "ReplicaFailure") or {}
        if found.get("status") == "True" and found.get("reason") == "FailedCreate":
            where = f"{obj.get('kind') or 'ReplicaSet'}/{name_of(obj)} condition ReplicaFailure"
            yield CreationFailure("pod", "", found.get("message") or "", where, transition_at(found))
    found = condition(case.obj, "Progressing") or {}
    if found.get("reason") == "ReplicaSetCreateError":
        where = f"{case.label} condition Progressing"
        yield _failure(found["reason"], found.get("message") or "", where, transition_at(found))
    for event in case.events:
        if event.reason in ("FailedCreate", "ReplicaSetCreateError"):
            yield _failure(event.reason, event.message, f"event on {event.regarding}", event.first, event.last)


def _matters(case: "Case", refusal: CreationFailure) -> bool:
    """Whether the object is still missing."""
    if refusal.what == "replicaset":
        return case.unobserved or not case.revisions
    if refusal.what == "job":
        made = (created_at(j) for j in case.evidence.owned("jobs.batch", case.obj))
        return (refusal.last or 0) >= max((at for at in made if at is not None), default=0)
    if refusal.what == "claim":
        return case.claim_named(refusal.name) is None
    if not case.pods_read and _may_be_missing(case, refusal.name):
        return True
    if case.kind == "StatefulSet" and refusal.name:
        return refusal.name in case.missing
    return case.missing_count > 0 or (case.kind == "Job" and not case.pods)


def _may_be_missing(case: "Case", pod: str) -> bool:
    """Whether a pod may not exist, when the pods were not read. A table of workloads has no count of all pods."""
    if "replicas" in case.status or case.observed:
        return case.missing_count > 0
    return case.ready < case.desired and all(p.name != pod for p in case.pods)


UNREADY_TOLERANCE: Duration = 20 * SECOND
"""How long a pod that was ready may be unready before that counts: it may have missed a probe."""
LONGEST_START: Duration = 30 * MINUTE
"""A peer that seems to have needed longer has lost its readiness in between."""
LONG_RUNNING_KINDS = ("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController")
"""Kinds whose pods run forever: a pod that has succeeded ended too early."""


class Case(DiagnosedObject):
    """A diagnosed object with its pods, PVCs, events and writes."""

    @cached_property
    def pods(self) -> list[PodState]:
        unreachable = self.unreachable_nodes - node_states(self.evidence).reporting
        pods = [state_of(p, self.now, unreachable, self.ready_nodes) for p in pods_of(self.evidence, self.obj)]
        if self.kind in LONG_RUNNING_KINDS:
            pods = [as_failed(p) if p.stage == "succeeded" else p for p in pods]
        pods = [self._by_first_to_fail(p) if p.stage == "crashing" else p for p in pods]
        for i, pod in enumerate(pods):
            if pod.stage == "crashing" and has_recovered(self.evidence, pod):
                pods[i] = replace(pod, stage="ready")
            elif pod.stage in ("crashing", "init"):
                started = crash_loop_start(pod, self.events_of(pod.pod, "BackOff"))
                pods[i] = pod if started is None else replace(pod, since=started)
            elif pod.reason == "Evicted" and (evictions := self.events_of(pod.pod, "Evicted")):
                pods[i] = replace(pod, since=evictions[0].first)
            elif pod.stage == "unready" and is_standby(self.evidence, pod.pod, pod.container):
                pods[i] = replace(pod, stage="standby")
        return sorted(pods, key=lambda s: (s.ordinal, s.name)) if self.kind == "StatefulSet" else pods

    def _by_first_to_fail(self, pod: PodState) -> PodState:
        """Of two failing containers, return the one that the other depends on: it does not start, or refuses connections."""
        other = held_up_by_other(pod, self.now)
        if other is pod or other.stage != "crashing":
            return other
        calls = (m for m in messages_of(self.evidence, pod.pod, pod.container) if m.kind == "refused")
        return other if any(m.named("host").strip("[]") in ("localhost", "127.0.0.1", "::1") for m in calls) else pod

    @cached_property
    def unreachable_nodes(self) -> frozenset[str]:
        """Nodes whose kubelet has stopped reporting, and missing nodes that pods are still bound to."""
        listed = self.all_nodes if self.evidence.was_read("nodes") else ()
        names = (node_of(pod) for pod in pods_of(self.evidence, self.obj) if listed)
        return frozenset({*node_states(self.evidence).unreachable, *(n for n in names if n and not self.node_named(n))})

    @cached_property
    def ready_nodes(self) -> frozenset[str]:
        """Nodes whose Ready condition is True."""
        return node_states(self.evidence).ready

    def awaited_job(self, pod: PodState) -> Obj | None:
        """Return the Job that runs as it should and for which a pod waits before it starts; None if there is none."""
        job = awaited_job(self.evidence, pod.pod, pod.container) if pod.stage == "init" else None
        return job if job is not None and is_at_work(self.evidence, job) else None

    def in_stage(self, *stages: Stage) -> list[PodState]:
        """Return the pods in these stages. Of a text, those come first of which it shows more than a row of a table."""
        found = [p for p in self.pods if p.stage in stages]
        return sorted(found, key=self._is_only_a_row) if self.evidence.text else found

    def _is_only_a_row(self, pod: PodState) -> bool:
        logs = (self.evidence.timed_log(pod.pod, UNNAMED_CONTAINER, previous) for previous in (False, True))
        is_described = any(c.get("image") for c in pod.containers)
        return not (is_described or any(logs) or self.events_of(pod.pod))

    @cached_property
    def outdated(self) -> list[PodState]:
        """Pods that do not run the newest template."""
        active = (p for p in self.pods if p.stage not in ("terminating", "failed"))
        return [p for p in active if self.update_hash and self.hash_of(p) not in ("", self.update_hash)]

    @cached_property
    def desired(self) -> int:
        return desired_pods(self.obj)

    @cached_property
    def pods_read(self) -> bool:
        """Whether the pods were read, so that a pod which is not among them does not exist."""
        return self.kind == "Pod" or self.was_read("pods") or 0 < self.desired <= len(self.pods)

    @cached_property
    def ready(self) -> int:
        """The number of ready pods. If the pods or their states were not read, it comes from the status of the object."""
        if not self.pods_read or (self.in_stage("unseen") and self.kind != "Pod"):
            return int(self.status.get("readyReplicas") or self.status.get("numberReady") or 0)
        return len(self.in_stage("ready"))

    @cached_property
    def is_ready_known(self) -> bool:
        """Whether the states of its pods were read, or their count in its status."""
        if self.kind == "StatefulSet" and not self.pods_read:
            # The API omits a count of 0. A description never has the count, and neither has a StatefulSet that was inferred from a pod.
            return "readyReplicas" in self.status or ("replicas" in self.status and not is_from_text(self.obj))
        return not self.in_stage("unseen") or any(
            k in self.status for k in ("readyReplicas", "numberReady", "replicas")
        )

    @cached_property
    def unhealthy_pods(self) -> list[PodState]:
        """Pods that are neither ready nor succeeded."""
        return [p for p in self.pods if not p.is_healthy]

    @cached_property
    def server_fixed(self) -> str:
        """What has changed since each of its unhealthy pods last failed for lack of a server, so that the next start may succeed; else ""."""
        change = ""
        for pod in self.unhealthy_pods:
            if not (change := fixed_since(self.evidence, pod)):
                break
        return change

    def was_replaced(self, pod: PodState) -> bool:
        """Whether a failed pod has been replaced by a healthy one, so that its failure no longer matters."""
        if pod.stage != "failed" or self.kind == "Pod":
            return False
        if self.kind == "Job":
            continues = self.in_stage("ready", "succeeded") and len(self.in_stage("failed")) < 2
            return self.condition_failed is None and (bool(continues) or bool(self.status.get("completionTime")))
        return self.ready >= self.desired and not self.missing_count

    @cached_property
    def missing(self) -> list[str]:
        """Names of a StatefulSet's missing pods, lowest ordinal first."""
        if self.kind != "StatefulSet" or not self.pods_read:
            return []
        existing = {p.name for p in self.pods}
        names = (pod_name(self.name, self.start + i) for i in range(self.desired))
        return [n for n in names if n not in existing]

    @cached_property
    def missing_count(self) -> int:
        """How many pods its controller has not created yet."""
        if not self.pods_read:
            # The status of a Deployment omits a count of zero.
            none = 0 if self.observed and not self.unobserved else self.desired
            present = self.status.get("replicas", self.status.get("currentNumberScheduled"))
            return max(0, self.desired - int(none if present is None else present))
        if self.kind == "StatefulSet":
            return len(self.missing)
        active = [p for p in self.pods if p.stage not in ("terminating", "failed", "succeeded")]
        if self.kind == "Deployment" and self.revisions:
            hashes = [self.hash_of(p) for p in active]
            return sum(max(0, int(r.obj["spec"].get("replicas") or 0) - hashes.count(r.hash)) for r in self.revisions)
        if self.kind in LONG_RUNNING_KINDS:
            return max(0, self.desired - len(active))
        is_open_job = self.kind == "Job" and not self.status.get("completionTime")
        return max(0, self.desired - len(self.pods)) if is_open_job else 0

    @property
    def waits_for_earlier_pod(self) -> bool:
        """Whether the missing pods are not created because an earlier pod is not ready."""
        if not self.ordered or not self.missing:
            return False
        first = int(self.missing[0].rpartition("-")[2])
        return any(not p.is_healthy or self.is_becoming_available(p) for p in self.pods if p.ordinal < first)

    @cached_property
    def min_ready(self) -> Duration:
        """How long a pod must be ready before it counts as available (minReadySeconds)."""
        return int(self.spec.get("minReadySeconds") or 0) * SECOND

    def is_becoming_available(self, pod: PodState) -> bool:
        """Whether a pod is ready, but for less than minReadySeconds."""
        return pod.stage == "ready" and pod.since is not None and self.now - pod.since < self.min_ready

    @cached_property
    def _usual_start(self) -> Duration | None:
        return median_start(self.in_stage("ready"))

    def startup_limit(self, pod: PodState) -> Duration:
        """Return how long the pod may stay unready before that counts as a problem."""
        usual = self._usual_start
        if pod.was_ready and not _is_too_soon(pod, usual):
            return UNREADY_TOLERANCE
        probes = (
            time_to_failure(c.get("startupProbe"))
            + int(field_at(c, "readinessProbe").get("initialDelaySeconds") or 0) * SECOND
            for c in pod.containers
        )
        return max([MINUTE if usual is None else max(30 * SECOND, min(3 * usual, LONGEST_START)), *probes])

    def is_late(self, pod: PodState) -> bool:
        """Whether the pod has been in its stage for longer than its start may take."""
        return pod.in_stage_for(self.now, self.startup_limit(pod)) and not (self.awaited_job(pod) or self.advances(pod))

    def advances(self, pod: PodState) -> bool:
        """Whether the first run of an init container logs new work, with no failure and no word of waiting."""
        if pod.stage != "init" or pod.exit is not None or pod.in_stage_for(self.now, LONGEST_START):
            return False
        last = self.log_of(pod)[-3:]
        is_well = all(w.level in ("", "info") and not NOT.search(w.text) and not AILING.search(w.text) for w in last)
        return is_well and len({w.text for w in last}) == 3 and self.now - (last[-1].at or 0) < MINUTE

    def log_of(self, pod: PodState, container: str | None = None) -> Sequence[LogLine]:
        """Return the log of a container that is most informative, by default of the one that blocks the pod."""
        return log_of(self.evidence, pod.pod, pod.container if container is None else container)

    # PVCs

    @cached_property
    def claims(self) -> list[Obj]:
        """The PVCs of its pods and volumeClaimTemplates, by name."""
        if self.kind == "PersistentVolumeClaim":
            return [self.obj]
        names = {n for p in self.pods for n in claim_names(p.pod)}
        for template in self.spec.get("volumeClaimTemplates") or ():
            names.update(claim_name(name_of(template), self.name, self.start + i) for i in range(self.desired))
        return list(filter(None, map(self.claim_named, sorted(names))))

    @cached_property
    def pending_claims(self) -> list[Obj]:
        return [c for c in self.claims if status_of(c).get("phase", "Pending") == "Pending"]

    def class_named(self, name: str) -> Obj | None:
        return self.evidence.get("storageclasses.storage.k8s.io", "", name) if name else None

    def pods_with_claim(self, name: str) -> Sequence[Obj]:
        """Return the pods of any workload that use a PVC."""
        return self.evidence.objects.indexed("pods", "claim", f"{self.namespace}/{name}")

    def pods_using(self, claim: Obj) -> list[PodState]:
        return [p for p in self.pods if name_of(claim) in claim_names(p.pod)]

    # Events and writes

    @cached_property
    def events(self) -> list[Event]:
        """Events about the object and its ReplicaSets, oldest first."""
        found = self.evidence.events_of(self.obj)
        for revision in self.revisions if self.kind == "Deployment" else ():
            found += self.evidence.events_of(revision.obj)
        return sorted(found, key=lambda t: t.last)

    def last_event(self, *reasons: str) -> Event | None:
        """Return the newest event about the object itself with one of these reasons."""
        return next(reversed(self.events_of(self.obj, *reasons)), None)

    def events_of(self, obj: Obj, *reasons: str) -> list[Event]:
        return self.evidence.events_of(obj, *reasons)

    @cached_property
    def creation_failures(self) -> list[CreationFailure]:
        """Failures to create pods, PVCs or revisions that still matter, latest first."""
        found = (f for f in _failures(self) if _matters(self, f))
        return sorted(found, key=lambda f: (f.last is not None, f.last or 0), reverse=True)

    @cached_property
    def spec_writes(self) -> list[ManagedFieldsEntry]:
        """Writes of the spec from managedFields, latest first."""
        return spec_writes(self.obj)

    @cached_property
    def spec_changed_at(self) -> Instant | None:
        """When the spec was last written; None without managedFields.

        A write that only removes fields leaves no entry there. If it changed the template, the controller has then created or
        renumbered a ControllerRevision, whose managedFields have the time.
        """
        if not self.spec_writes:
            return None
        newest = [r.obj for r in self.revisions if r.hash == self.update_hash and self.kind != "Deployment"]
        times = [
            w.at for w in (self.spec_writes[0], *(f for r in newest for f in managed_fields_of(r))) if w.at is not None
        ]
        return max(times, default=None)

    # Its settings, and the servers that it calls

    @property
    def settings(self) -> tuple[Setting, ...]:
        return settings_of(self.evidence, self.obj)

    @property
    def calls(self) -> tuple[Call, ...]:
        return calls_of(self.evidence, self.obj)

    @property
    def service_calls(self) -> list[Call]:
        """Its calls of Services that exist."""
        return [call for call in self.calls if call.service is not None]

    def setting_with(self, text: str) -> Setting | None:
        return next((s for s in self.settings if text in s.value), None)

    def service_of_host(self, host: str) -> Obj | None:
        """Return the Service that its pods reach by this name or address."""
        return service_of_host(self.evidence, host, self.namespace)

    def callers_of(self, service: Obj) -> list[tuple[Obj, Call]]:
        """Return the workloads whose configuration names a Service."""
        return callers_of(self.evidence, service)

    def ready_behind(self, service: Obj) -> list[Obj]:
        """Return the ready pods of a Service."""
        return ready_behind(self.evidence, service)

    def meaning_of(self, message: str) -> Meaning | None:
        """Return what a message means that a kubelet, a driver or a probe passes on; None if it is not known."""
        return meaning_of(self.evidence, message)

    def called_servers(self) -> list[Obj]:
        """Return the workloads behind the Services that it calls, once for each call."""
        return [server for c in self.calls if c.service is not None for server in self.servers_of(c.service)]

    def servers_of(self, service: Obj) -> list[Obj]:
        """Return the workloads behind a Service."""
        return servers_of(self.evidence, service)

    # Related objects

    def other(self, obj: Obj) -> "Case":
        """Return the case of another object in the same evidence."""
        return Case(self.evidence, obj)

    @cached_property
    def template(self) -> Obj:
        """The pod template, or the pod itself; empty for an object without pods of its own."""
        if self.kind == "Pod":
            return self.obj
        return self.spec.get("template") or {} if self.kind in WORKLOADS else {}

    @property
    def pod_spec(self) -> Obj:
        return spec_of(self.template)

    @cached_property
    def pod_labels(self) -> dict[str, str]:
        return dict(labels_of(self.template))

    @cached_property
    def services(self) -> list[Obj]:
        """Services that select its pods."""
        return services_selecting(self.evidence, self.namespace, self.pod_labels)

    @cached_property
    def budgets(self) -> list[Budget]:
        """PodDisruptionBudgets that select its pods."""
        if not self.has_pods:
            return []
        found = budgets_selecting(self.listed(BUDGETS), self.pod_labels)
        return [Budget(obj, self.desired, self.ready) for obj in found]

    @cached_property
    def scope(self) -> Scope:
        """Its namespace, as the checks see it."""
        return Scope(self.evidence, self.namespace)

    @cached_property
    def application(self) -> Application | None:
        """The application to which its pods belong; None if they are not stateful."""
        return application_of(self.evidence, self.obj)

    @cached_property
    def needed(self) -> int | None:
        """How many ready pods its application needs of a StatefulSet with several; None for other objects, and with standbys."""
        if self.kind != "StatefulSet" or self.desired < 2 or self.in_stage("standby") or self.application is None:
            return None
        own = next(w for w in self.application.workloads if w.name == self.name)
        return self.application.needed_in(own) or None


def _is_too_soon(pod: PodState, usual: Duration | None) -> bool:
    """Whether Ready became False within a probe's period of the start, long before its peers were ready: it has not served yet."""
    lasted = (pod.since or 0) - (pod.running_since or 0)
    # A peer that seems to have taken longer has lost its readiness in between.
    return usual is not None and lasted < 10 * SECOND and 3 * lasted < usual < 10 * MINUTE


def time_to_failure(probe: Obj | None) -> Duration:
    """Return how long after its start a container can fail the probe before the kubelet acts."""
    if not probe:
        return 0
    tries = int(probe.get("failureThreshold") or 3) * int(probe.get("periodSeconds") or 10)
    return (int(probe.get("initialDelaySeconds") or 0) + tries) * SECOND


def names(pods: Sequence[PodState], max_: int = 3) -> str:
    """Return "web-0, web-1 and 3 more"."""
    words = [p.name for p in pods]
    return f"{', '.join(words[:-1])} and {words[-1]}" if 1 < len(words) <= max_ else some(words, max_)


def clause(pods: Sequence[PodState], singular: str) -> str:
    """Return the pods as the subject of a verb: "web-0 is", "web-0 and web-1 are"."""
    return f"{names(pods)} {verb(pods, singular)}"


def per_case(function: Callable[[Case], Result]) -> Callable[[Case], Result]:
    """Keep the result of a function for all cases of the same object, as `remembered` does."""

    @wraps(function)
    def from_cache(case: Case) -> Result:
        key, cache = (function, uid_of(case.obj)), case.evidence.cache
        if key not in cache:
            cache[key] = function(case)
        return cast(Result, cache[key])

    return from_cache


def median_start(pods: Sequence[PodState]) -> Duration | None:
    """Return the median time from creation to ready of those ready pods that have not restarted; None if there are none."""
    made = ((created_at(p.pod), p.since) for p in pods if p.restarts == 0)
    times = sorted(max(0, ready - at) for at, ready in made if at is not None and ready is not None)
    return times[len(times) // 2] if times else None
