"""The diagnosed object alone: its generation, revisions and update strategy."""

from functools import cached_property

from quorate.diagnose.workload import Revision, made_from, pods_of, revisions_of
from quorate.kube import Obj
from quorate.kube.owners import hash_label
from quorate.kube.pod import condition, is_finished
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.pod_state import PodState

ASKED_FOR = "objects that were asked for"
"""Where the cache of the evidence keeps their uids."""


class DiagnosedObject:
    """A workload, a pod or claim without one, or any other object."""

    def __init__(self, evidence: Evidence, obj: Obj) -> None:
        self.evidence, self.obj, self.now = evidence, obj, evidence.now
        self.kind: str = obj["kind"]
        self.name: str = obj["metadata"]["name"]
        self.namespace: str = obj["metadata"].get("namespace", "")
        self.spec: Obj = obj.get("spec") or {}
        self.status: Obj = obj.get("status") or {}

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
        """Whether somebody has named it: then it is not one of the leftovers that each cluster has."""
        return self.obj["metadata"]["uid"] in self.evidence.cache.get(ASKED_FOR, ())

    # Generation and revisions

    @cached_property
    def generation(self) -> int:
        return int(self.obj["metadata"].get("generation") or 0)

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
        if self.kind == "StatefulSet":
            return "" if self.unobserved else str(self.status.get("updateRevision") or "")
        if self.kind == "Deployment":
            found = self.new_replica_set
            return found.hash if found is not None else self._newest_hash
        if self.kind == "DaemonSet" and self.revisions and not self.unobserved:
            return self.revisions[-1].hash
        return ""

    @cached_property
    def _newest_hash(self) -> str:
        """The hash of a pod with the present template. Used if the ReplicaSets were not read."""
        if self.revisions or self.unobserved:
            return ""
        template = self.spec.get("template") or {}
        # In a table all pods look alike, and one that has ended may be of any revision.
        same = sorted((p for p in pods_of(self.evidence, self.obj) if made_from(p, template)), key=is_finished)
        return str((same[0]["metadata"].get("labels") or {}).get("pod-template-hash") or "") if same else ""

    @cached_property
    def new_replica_set(self) -> Revision | None:
        """The ReplicaSet with the Deployment's newest template; None if there is none."""
        if self.kind != "Deployment":
            return None
        template = _without_hash(self.spec.get("template") or {})
        same = [r for r in self.revisions if _without_hash(r.obj["spec"].get("template") or {}) == template]
        if same:
            return same[0]
        # A paused Deployment observes a changed template, but creates no ReplicaSet for it.
        if self.unobserved or self.spec.get("paused") or not self.revisions:
            return None
        return self.revisions[-1]

    def hash_of(self, pod: PodState) -> str:
        return str((pod.pod["metadata"].get("labels") or {}).get(hash_label(self.kind)) or "")

    def updated(self, pod: PodState) -> bool:
        return bool(self.update_hash) and self.hash_of(pod) == self.update_hash

    @cached_property
    def condition_failed(self) -> Obj | None:
        """The Failed condition of a Job; None if it has not failed."""
        found = condition(self.obj, "Failed") if self.kind == "Job" else None
        return found if found is not None and found.get("status") == "True" else None

    @cached_property
    def strategy(self) -> str:
        found = self.spec.get("updateStrategy") or self.spec.get("strategy") or {}
        return str(found.get("type") or "RollingUpdate")

    @cached_property
    def partition(self) -> int:
        rolling = (self.spec.get("updateStrategy") or {}).get("rollingUpdate") or {}
        return int(rolling.get("partition") or 0)

    def held_back(self, pod: PodState) -> bool:
        """Whether the partition keeps the pod from being updated. It counts replicas from the first ordinal."""
        if self.kind != "StatefulSet" or self.strategy != "RollingUpdate":
            return False
        return pod.ordinal - self.start < self.partition

    @property
    def ordered(self) -> bool:
        return self.kind == "StatefulSet" and self.spec.get("podManagementPolicy", "OrderedReady") == "OrderedReady"

    @cached_property
    def start(self) -> int:
        return int((self.spec.get("ordinals") or {}).get("start") or 0)


def _without_hash(template: Obj) -> Obj:
    """Return the template without the label that the Deployment controller adds."""
    meta = template.get("metadata") or {}
    labels = {k: v for k, v in (meta.get("labels") or {}).items() if k != "pod-template-hash"}
    annotations = meta.get("annotations") or {}
    return {"labels": labels, "annotations": annotations, "spec": template.get("spec")}
