"""Finalizers: which controller has to remove one, and whether it runs."""

import re
from dataclasses import dataclass, field

from quorate.kube import Obj
from quorate.kube.pod import condition
from quorate.model.command import get, logs
from quorate.model.components import Component, find_component, words_of
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, scale

BUILT_IN = {
    "kubernetes.io/pvc-protection": "Kubernetes removes it when no pod uses the PVC",
    "kubernetes.io/pv-protection": "Kubernetes removes it when no PVC is bound to the volume",
    "foregroundDeletion": "Kubernetes removes it when the objects that it owns are gone",
    "orphan": "the garbage collector removes it",
    "customresourcecleanup.apiextensions.k8s.io": "the API server removes it when all objects of this kind are gone",
    "batch.kubernetes.io/job-tracking": "the Job controller removes it",
}
"""Finalizers that Kubernetes removes itself, and when."""
RISK = "do not remove the finalizer manually: that skips the cleanup and orphans what it protects, such as a disk"
ALIASES = {
    "cattle": ("rancher",),
    "fluxcd": ("kustomize-controller", "helm-controller", "source-controller"),
    "k8s.aws": ("aws-load-balancer",),
    "load-balancer-cleanup": ("cloud-controller",),
    "snapshot.storage": ("snapshot-controller",),
    "external-": ("csi",),
}
"""Words in finalizers whose controllers have other names."""


@dataclass(frozen=True, slots=True)
class FinalizerOwner:
    """The controller that must remove a finalizer. `controller` is its workload, if one was read."""

    finalizer: str
    text: str
    controller: Component | None = field(default=None, compare=False)

    @property
    def fix(self) -> Fix:
        """How to let the deletion finish. It never removes the finalizer."""
        if self.finalizer in BUILT_IN:
            return Fix(self.text, risk=RISK)
        if self.controller is None:
            title = f"find the controller of {self.finalizer} and restore it, so that it cleans up and the deletion finishes"
            return Fix(title, (get("deployments,statefulsets", A=True),), RISK)
        at = self.controller.subject
        if self.controller.desired == 0:
            return Fix(f"scale {at.argument} up again: it cleans up and removes the finalizer", (scale(at, 1),), RISK)
        do = "Get it running" if self.down else "Check its log for a failing cleanup"
        title = f"{at.argument} must remove {self.finalizer}. {do}"
        return Fix(title, (logs(at.argument, at.namespace, tail=100),), RISK)

    @property
    def down(self) -> ObjectRef | None:
        """Its controller, if that is not running."""
        return self.controller.subject if self.controller is not None and self.controller.is_down else None


def finalizer_owner(evidence: Evidence, finalizer: str) -> FinalizerOwner:
    """Return the owner of the finalizer. Its controller is found by the words in the finalizer's name."""
    if finalizer in BUILT_IN:
        return FinalizerOwner(finalizer, BUILT_IN[finalizer])
    aliases = {a for key, names in ALIASES.items() if key in finalizer for a in names}
    found = find_component(evidence, aliases or words_of(finalizer))
    if found is not None:
        state = "is not running" if found.is_down else f"is running ({found.ready} of {found.desired} ready)"
        at = found.subject.full_name
        return FinalizerOwner(finalizer, f"its likely controller, {at}, {state}", found)
    if evidence.was_read("deployments.apps"):
        return FinalizerOwner(finalizer, "no controller for it was found in the cluster: it may have been uninstalled")
    return FinalizerOwner(finalizer, "its controller was not read")


def remaining_resources(namespace: Obj) -> list[str]:
    """Return the resources of which a namespace that is being deleted still has objects, by its conditions."""
    message = str((condition(namespace, "NamespaceContentRemaining") or {}).get("message") or "")
    return [r.rstrip(".") for r in re.findall(r"(\S+) has \d+ resource instances", message)]
