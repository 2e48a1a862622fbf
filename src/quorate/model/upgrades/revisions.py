"""Which template each pod of a StatefulSet has, and which one it gets when it is deleted."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import (
    controller_of,
    field_at,
    labels_of,
    name_of,
    namespace_of,
    status_of,
    with_spec,
    without,
)
from quorate.kube.pod import is_ready
from quorate.kube.stateful_sets import REVISIONS, is_on_delete, ordinals, parse_pod_name, partition_of, template_names
from quorate.kube.times import without_null_times
from quorate.model.evidence import Evidence
from quorate.model.upgrades.versions import VersionStep, version_steps
from quorate.model.workload import Workload


@dataclass(frozen=True, slots=True)
class Revisions:
    """The pod templates of the StatefulSet `obj`, by the name of their ControllerRevision."""

    obj: Obj
    templates: Mapping[str, Obj]

    @classmethod
    def of(cls, obj: Obj, pods: Iterable[Obj], revisions: Iterable[Obj]) -> "Revisions":
        """Return the templates of these ControllerRevisions. A pod stands in for one that is gone or forbidden."""
        templates = {revision_of(pod): _template_from(pod, obj) for pod in pods}
        for revision in revisions:
            if template := field_at(without_null_times(revision), "data", "spec", "template"):
                templates[name_of(revision)] = without(template, "$patch")
        return cls(obj, templates)

    def of_pod(self, pod: Obj) -> Obj:
        """Return the template from which a pod was created."""
        if revision_of(pod) == status_of(self.obj).get("updateRevision"):
            return self.newest
        return self.templates.get(revision_of(pod)) or _template_from(pod, self.obj)

    @property
    def newest(self) -> Obj:
        return field_at(self.obj, "spec", "template")

    def after_deletion(self, ordinal: int) -> Obj:
        """Return the template of a pod's successor. Below the partition that is the one of status.currentRevision."""
        status = status_of(self.obj)
        current = status.get("currentRevision") or ""
        is_held = not is_on_delete(self.obj) and ordinal in ordinals(self.obj)[: partition_of(self.obj)]
        if not is_held or current == status.get("updateRevision"):
            return self.newest
        return self.templates.get(current, self.newest)


def revision_of(pod: Obj) -> str:
    return str(labels_of(pod).get("controller-revision-hash") or "")


def successor_steps(evidence: Evidence, pod: Obj, *, is_released: bool = False) -> list[VersionStep]:
    """Return how the versions of a ready pod change if it is deleted.

    OnDelete or a partition may hold back a version that was applied. `is_released`: the partition is lowered for this pod.
    """
    owner = controller_of(pod) or {}
    if owner.get("kind") != "StatefulSet" or not is_ready(pod):
        return []
    obj = evidence.get("statefulsets.apps", namespace_of(pod), owner["name"])
    if obj is None or not status_of(obj).get("updateRevision"):
        return []
    revisions = Revisions.of(obj, evidence.owned("pods", obj), evidence.owned(REVISIONS, obj))
    old = revisions.of_pod(pod)
    new = revisions.newest if is_released else revisions.after_deletion(parse_pod_name(name_of(pod))[1])
    if old == new:
        return []
    return list(version_steps(Workload(with_spec(obj, template=old)), Workload(with_spec(obj, template=new))))


def unsupported_successor(evidence: Evidence, pod: Obj, *, is_released: bool = False) -> str | None:
    """Return why the successor of a ready pod could not start on its data; None if nothing is known against that."""
    for step in successor_steps(evidence, pod, is_released=is_released):
        if step.verdict == "unsupported":
            return f"{name_of(pod)} would come back with {step.new}. {step.reason}"
    return None


def _template_from(pod: Obj, obj: Obj) -> Obj:
    volumes = [volume for volume in pod["spec"].get("volumes") or () if volume["name"] not in template_names(obj)]
    return {"metadata": {"labels": labels_of(pod)}, "spec": {**pod["spec"], "volumes": volumes}}
