"""Strategies for kinds with a pod template (Kubernetes: pkg/registry/apps, pkg/registry/batch)."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.objects import field_at
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.disabled_fields import drop_max_unavailable, drop_pod_fields
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.strategies.strategy import Strategy
from quorate.simulator.apiserver.warnings import name_warnings, template_warnings

if TYPE_CHECKING:
    from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"
CONTROLLER_UID = "batch.kubernetes.io/controller-uid"
_JOB_PODS_PRESERVED = (
    "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set "
    "propagationPolicy=Orphan to suppress this warning"
)


@dataclass(frozen=True, kw_only=True)
class WorkloadStrategy(Strategy):
    """A workload whose name is part of the names and hostnames of its pods."""

    has_generation: bool = True
    pod_template: tuple[str, ...] = ("spec", "template")

    def drop_disabled_fields(self, new: Obj, old: Obj | None) -> Obj:
        return drop_pod_fields(new, old, (*self.pod_template, "spec"))

    def warnings(self, obj: Obj, old: Obj | None) -> list[str]:
        name = name_warnings(obj, "Pod names and hostnames") if old is None else []
        return [*name, *super().warnings(obj, old), *self.pod_template_warnings(obj, old)]

    def pod_template_warnings(self, obj: Obj, old: Obj | None) -> list[str]:
        if old is not None and obj["metadata"].get("generation") == old["metadata"].get("generation"):
            return []
        return template_warnings(".".join(self.pod_template), field_at(obj, *self.pod_template))


class DeploymentStrategy(WorkloadStrategy):
    def changes_generation(self, new: Obj, old: Obj) -> bool:
        annotations, old_annotations = (obj["metadata"].get("annotations") for obj in (new, old))
        return annotations != old_annotations or super().changes_generation(new, old)


class StatefulSetStrategy(WorkloadStrategy):
    def drop_disabled_fields(self, new: Obj, old: Obj | None) -> Obj:
        return super().drop_disabled_fields(drop_max_unavailable(new, old), old)

    def warnings(self, obj: Obj, old: Obj | None) -> list[str]:
        """Return the warnings about the claims after those about the pods, unlike for a Job."""
        return [*self.pod_template_warnings(obj, old), *Strategy.warnings(self, obj, old)]


class DaemonSetStrategy(WorkloadStrategy):
    def warnings(self, obj: Obj, old: Obj | None) -> list[str]:
        return self.pod_template_warnings(obj, old)

    def complete(self, attributes: "AdmissionAttributes", obj: Obj, reader: Reader) -> Obj:
        """Set the generation of the template as an annotation. Clients cannot change it."""
        old = attributes.old
        if attributes.subresource:
            return obj
        meta = obj["metadata"]
        annotations = meta.get("annotations") or {}
        old_annotations = annotations if old is None else old["metadata"].get("annotations") or {}
        generation = _parse_generation(old_annotations.get(TEMPLATE_GENERATION))
        if old is not None and old["spec"].get("template") != obj["spec"].get("template"):
            generation += 1
        text = str(max(generation, 1))
        if annotations.get(TEMPLATE_GENERATION) == text:
            return obj
        return {**obj, "metadata": {**meta, "annotations": {**annotations, TEMPLATE_GENERATION: text}}}


def _parse_generation(text: str | None) -> int:
    digits = (text or "").removeprefix("-")
    return int(text or "") if digits.isascii() and digits.isdigit() else 0


class JobStrategy(WorkloadStrategy):
    def complete(self, attributes: "AdmissionAttributes", obj: Obj, reader: Reader) -> Obj:
        """Generate the selector and labels of a new Job (generateSelector). The client's labels are kept for validation."""
        meta, spec = obj["metadata"], obj["spec"]
        if attributes.old is not None or spec.get("manualSelector"):
            return obj
        template = spec["template"]
        template_meta = template.get("metadata") or {}
        uid, name = meta["uid"], meta["name"]
        own_labels = template_meta.get("labels") or {}
        labels = {
            "job-name": name,
            "batch.kubernetes.io/job-name": name,
            "controller-uid": uid,
            CONTROLLER_UID: uid,
            **own_labels,
        }
        selector = spec.get("selector") or {}
        selector = {**selector, "matchLabels": {CONTROLLER_UID: uid, **(selector.get("matchLabels") or {})}}
        spec = {**spec, "selector": selector, "template": {**template, "metadata": {**template_meta, "labels": labels}}}
        # A Job without labels of its own has those of its template.
        if not meta.get("labels") or meta["labels"] is template_meta.get("labels"):
            meta = {**meta, "labels": labels}
        return {**obj, "metadata": meta, "spec": spec}

    def delete_warnings(self, options: Options) -> tuple[str, ...]:
        """Return the warning for a Job whose pods stay because the client sets no propagation policy."""
        is_explicit = options.propagation is not None or options.orphan_dependents is not None
        return () if is_explicit else (_JOB_PODS_PRESERVED,)
