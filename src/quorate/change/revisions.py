"""Which template each pod of a StatefulSet has, which one it gets when it is deleted, and whether its data allows that."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from quorate.change.guards import check_versions
from quorate.engine.view import SetView, all_statuses, revision_of
from quorate.kube import Obj
from quorate.kube.objects import field_at, labels_of, name_of, status_of, with_spec, without
from quorate.kube.stateful_sets import REVISIONS, is_on_delete, ordinals, partition_of, template_names
from quorate.kube.times import without_null_times
from quorate.model.upgrades.versions import version_steps
from quorate.model.workload import Workload
from quorate.sources.cluster.writer import ClusterWriter


@dataclass(frozen=True, slots=True)
class Revisions:
    """The pod templates of the StatefulSet `obj`, by the name of their ControllerRevision."""

    obj: Obj
    templates: Mapping[str, Obj]

    @classmethod
    def read(cls, writer: ClusterWriter, view: SetView) -> "Revisions":
        """Read the ControllerRevisions. A pod stands in for one that is gone or forbidden. Raises RequestError."""
        assert view.obj is not None
        templates = {revision_of(pod): _template_from(pod, view.obj) for pod in view.pods.values()}
        for revision in writer.list_if_allowed(REVISIONS, view.namespace):
            if template := field_at(without_null_times(revision), "data", "spec", "template"):
                templates[name_of(revision)] = without(template, "$patch")
        return cls(view.obj, templates)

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

    def check(self, pods: Iterable[Obj], template: Obj, ignored: Collection[str]) -> list[str]:
        """Return notes on the version steps of these pods to a template. Raises RefusedError for an unsupported one."""
        new = with_spec(self.obj, template=template)
        notes = []
        for pod in pods:
            old = with_spec(self.obj, template=self.of_pod(pod))
            if any(has_started(pod, step.container) for step in version_steps(Workload(old), Workload(new))):
                notes += check_versions(old, new, ignored)
        return list(dict.fromkeys(notes))


def has_started(pod: Obj, container: str) -> bool:
    """Whether a container of this pod has ever run, so that it may have changed the data."""
    return any(
        status.get("restartCount") or status.get("lastState") or field_at(status, "state").keys() - {"waiting"}
        for status in all_statuses(pod)
        if status["name"] == container
    )


def _template_from(pod: Obj, obj: Obj) -> Obj:
    volumes = [volume for volume in pod["spec"].get("volumes") or () if volume["name"] not in template_names(obj)]
    return {"metadata": {"labels": labels_of(pod)}, "spec": {**pod["spec"], "volumes": volumes}}
