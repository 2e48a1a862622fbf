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
    "kubernetes.io/pvc-protection": "Kubernetes removes it when no pod uses the claim any more",
    "kubernetes.io/pv-protection": "Kubernetes removes it when no claim is bound to the volume any more",
    "foregroundDeletion": "Kubernetes removes it when the objects that it owns are gone",
    "orphan": "the garbage collector removes it",
    "customresourcecleanup.apiextensions.k8s.io": "the API server removes it when all objects of this kind are gone",
    "batch.kubernetes.io/job-tracking": "the Job controller removes it",
}
"""Finalizers that Kubernetes removes itself, and when."""
RISK = "do not remove the finalizer by hand: that skips the clean-up, and leaves behind what it guards, such as a disk"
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
class Keeper:
    """Who has to remove a finalizer. `controller` is its workload if one was read."""

    finalizer: str
    text: str
    controller: Component | None = field(default=None, compare=False)

    @property
    def fix(self) -> Fix:
        """What lets the deletion end. It never removes the finalizer."""
        if self.finalizer in BUILT_IN:
            return Fix(self.text, risk=RISK)
        if self.controller is None:
            title = f"find the controller behind {self.finalizer}, and bring it back: it cleans up, and then lets the deletion end"
            return Fix(title, (get("deployments,statefulsets", A=True),), RISK)
        at = self.controller.subject
        if self.controller.desired == 0:
            return Fix(f"start {at.label} again: it cleans up, and removes the finalizer", (scale(at, 1),), RISK)
        do = "Get it to run" if self.down else "See in its log why it does not: its clean-up may fail"
        title = f"{at.label[0].lower()}{at.label[1:]} has to remove {self.finalizer}. {do}"
        return Fix(title, (logs(at.argument, at.namespace, tail=100),), RISK)

    @property
    def down(self) -> ObjectRef | None:
        """Its controller if that does not run."""
        return self.controller.subject if self.controller is not None and self.controller.is_down else None


def keeper_of(evidence: Evidence, finalizer: str) -> Keeper:
    """Return who has to remove the finalizer. Its controller is found by the words of the finalizer."""
    if finalizer in BUILT_IN:
        return Keeper(finalizer, BUILT_IN[finalizer])
    aliases = {a for key, names in ALIASES.items() if key in finalizer for a in names}
    found = find_component(evidence, aliases or words_of(finalizer))
    if found is not None:
        state = "does not run" if found.is_down else f"runs ({found.ready} of {found.desired} ready)"
        at = f"{found.subject.label} in {found.subject.namespace}"
        return Keeper(finalizer, f"{at}, which seems to be its controller, {state}", found)
    if evidence.was_read("deployments.apps"):
        return Keeper(finalizer, "no workload in the cluster seems to be its controller: it may have been removed")
    return Keeper(finalizer, "its controller is not among what was read")


def remaining_resources(namespace: Obj) -> list[str]:
    """Return the resources of which a namespace that is being deleted still has objects, by its conditions."""
    message = str((condition(namespace, "NamespaceContentRemaining") or {}).get("message") or "")
    return [r.rstrip(".") for r in re.findall(r"(\S+) has \d+ resource instances", message)]
