"""The state on which a change decides: a StatefulSet, its pods and its PVCs."""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, budgets_selecting
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import controller_of, field_at, labels_of, metadata_of, name_of, status_of
from quorate.kube.pod import condition, container_statuses, is_ready, is_terminating
from quorate.kube.selectors import selector
from quorate.kube.stateful_sets import (
    CLAIMS,
    LOCK_LABEL,
    PODS,
    RECORD_PREFIX,
    claim_name,
    is_on_delete,
    is_unobserved,
    ordinals,
    parse_pod_name,
    partition_of,
    pod_name,
)
from quorate.kube.times import parse_time
from quorate.model.command import Command, kubectl, quorate
from quorate.model.fix import ObjectRef
from quorate.model.upgrades.revisions import revision_of
from quorate.model.wording import verb
from quorate.sources.cluster.writer import ClusterWriter

CONFIG_MAPS = "configmaps"


@dataclass(frozen=True, slots=True)
class SetView:
    """A StatefulSet as it is now. `obj` is None while it does not exist.

    pods     by ordinal, those of its name that no other controller has
    claims   by name, all of the namespace
    record   the ConfigMap of a running change; None if there is none
    now      the time of the API server
    budgets  the PodDisruptionBudgets of the namespace
    former   the record as this process last saw it, if it has been deleted since
    other_pods   the rest of the namespace
    """

    namespace: str
    name: str
    obj: Obj | None
    pods: dict[int, Obj]
    claims: dict[str, Obj]
    record: Obj | None
    now: Instant = 0
    budgets: tuple[Obj, ...] = ()
    former: Obj | None = None
    other_pods: tuple[Obj, ...] = ()

    @property
    def ref(self) -> ObjectRef:
        return statefulset_ref(self.namespace, self.name) if self.obj is None else ObjectRef.of(self.obj)

    def claim(self, template: str, ordinal: int) -> Obj | None:
        return self.claims.get(claim_name(template, self.name, ordinal))

    @property
    def is_missing(self) -> bool:
        """Whether nothing replaces a lost pod now."""
        return self.obj is None or is_terminating(self.obj)

    def unready(self, members: Iterable[int]) -> list[str]:
        """Return the names of those that do not exist, are being deleted, or are not ready."""
        pods = ((i, self.pods.get(i)) for i in members)
        return [pod_name(self.name, i) for i, pod in pods if pod is None or is_terminating(pod) or not is_ready(pod)]

    def pods_named(self, names: Collection[str]) -> list[Obj]:
        """Return those of these pods of the StatefulSet that exist."""
        return [pod for pod in self.pods.values() if name_of(pod) in names]

    def time_until_ready_for(self, ordinal: int, seconds: int) -> Duration:
        """Return how long it takes until a ready pod has been so for these seconds; 0 if it has."""
        since = (condition(self.pods[ordinal], "Ready") or {}).get("lastTransitionTime") if seconds else None
        return max(0, parse_time(since) + seconds * SECOND - self.now) if since else 0

    def away(self, members: Iterable[int]) -> list[int]:
        """Return those that do not exist or are being deleted: the controller has yet to choose their revision."""
        return [i for i in members if i not in self.pods or is_terminating(self.pods[i])]

    @property
    def members(self) -> dict[int, str]:
        """The names of the desired pods, by ordinal."""
        return {i: pod_name(self.name, i) for i in (ordinals(self.obj) if self.obj is not None else ())}

    @property
    def down(self) -> list[int]:
        """The desired pods with a container that crashes or cannot start. One that runs may be recovering its data."""
        return [
            i for i in self.members if i in self.pods and not is_terminating(self.pods[i]) and why_down(self.pods[i])
        ]

    @property
    def outdated(self) -> list[int]:
        """The desired pods that exist and do not have the newest template."""
        newest = status_of(self.obj or {}).get("updateRevision")
        return [i for i in self.members if i in self.pods and revision_of(self.pods[i]) != newest]

    @property
    def is_rolling(self) -> bool:
        """Whether the controller has yet to replace a pod on its own."""
        if self.obj is None or is_on_delete(self.obj):
            return False
        return any(i in ordinals(self.obj)[partition_of(self.obj) :] for i in self.outdated)

    @property
    def created_since_record(self) -> list[int]:
        """The desired pods that were created during the change."""
        began = metadata_of(self.record or {}).get("creationTimestamp") or ""
        return [i for i in self.members if metadata_of(self.pods.get(i, {})).get("creationTimestamp", "") >= began]

    def budgets_of(self, pod: Obj) -> list[Obj]:
        return budgets_selecting(self.budgets, pod["metadata"].get("labels"))

    def diagnose_hint(self, ordinal: int | None = None) -> str:
        """Return the hint to diagnose the StatefulSet, or one of its pods if that exists."""
        target = (
            f"pod/{pod_name(self.name, ordinal)}" if ordinal is not None and ordinal in self.pods else self.ref.argument
        )
        return f"run: {quorate('diagnose', target, n=self.namespace)}"

    def rollout_command(self, action: str) -> Command:
        return kubectl("rollout", action, self.ref.argument, n=self.namespace)

    def dying_claims(self, members: Iterable[int]) -> Iterator[str]:
        """Yield a message for each PVC that is deleted as soon as its pod is: a restart would lose its data."""
        templates = (self.obj or {}).get("spec", {}).get("volumeClaimTemplates") or ()
        for ordinal in members:
            for template in templates:
                claim, pod = self.claim(name_of(template), ordinal), pod_name(self.name, ordinal)
                if claim is not None and is_terminating(claim):
                    yield (
                        f"PVC {name_of(claim)} is Terminating, so restarting {pod} would delete its data: back up "
                        "the data first, or replicate it to a new pod"
                    )


def statefulset_ref(namespace: str, name: str) -> ObjectRef:
    return ObjectRef("StatefulSet", namespace, name)


def claim_ref(claim: Obj) -> ObjectRef:
    return ObjectRef("PersistentVolumeClaim", claim["metadata"]["namespace"], name_of(claim))


def read_view(writer: ClusterWriter, namespace: str, name: str) -> SetView:
    """Read the present state: five requests. Raises RequestError."""
    # The record first: a change that another process ends meanwhile leaves a StatefulSet that is complete.
    record = writer.read(record_ref(namespace, name))
    if record is not None and LOCK_LABEL in labels_of(record):
        record = None
    obj = writer.read(statefulset_ref(namespace, name))
    pods, others = {}, []
    for pod in writer.list(PODS, namespace):
        set_name, ordinal = parse_pod_name(name_of(pod))
        if set_name == name and ordinal >= 0 and _may_belong(pod, obj, name):
            pods[ordinal] = pod
        else:
            others.append(pod)
    claims = {name_of(c): c for c in writer.list(CLAIMS, namespace)}
    budgets = tuple(writer.list_if_allowed(BUDGETS, namespace))
    return SetView(namespace, name, obj, pods, claims, record, writer.server_time, budgets, other_pods=tuple(others))


def open_rollout(view: SetView) -> str:
    """Describe an incomplete rollout; "" if all pods have the newest template.

    With OnDelete only the pods show this: the status keeps its first revision.
    """
    assert view.obj is not None
    status = status_of(view.obj)
    current, new = status.get("currentRevision"), status.get("updateRevision")
    if is_unobserved(view.obj):
        return "the controller has not observed its latest generation"
    if is_on_delete(view.obj):
        old = [view.members[i] for i in view.outdated]
        return f"{', '.join(old)} {verb(old, 'has')} an older template" if old else ""
    return f"{current} -> {new}" if current and new and current != new else ""


def all_statuses(pod: Obj) -> list[Obj]:
    """Return those of its init containers, sidecars and containers."""
    return [*(status_of(pod).get("initContainerStatuses") or ()), *container_statuses(pod)]


def why_down(pod: Obj) -> str:
    """Return e.g. "container db: ImagePullBackOff"; "" unless a container has crashed or cannot start."""
    for status in all_statuses(pod):
        waiting, ended = (field_at(status, "state", state) for state in ("waiting", "terminated"))
        if ended.get("exitCode") or re.search("BackOff|Err|Invalid", waiting.get("reason") or ""):
            return f"container {status['name']}: {(waiting or ended).get('reason') or 'Error'}"
    return ""


def _may_belong(pod: Obj, obj: Obj | None, set_name: str) -> bool:
    owner = controller_of(pod)
    if owner is not None:
        return owner.get("kind") == "StatefulSet" and owner.get("name") == set_name
    return obj is None or selector(obj["spec"]["selector"]).matches(labels_of(pod))


def record_ref(namespace: str, set_name: str) -> ObjectRef:
    return ObjectRef("ConfigMap", namespace, RECORD_PREFIX + set_name)
