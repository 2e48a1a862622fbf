"""External owners of a workload that would revert a change: operators and GitOps tools."""

from dataclasses import dataclass
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.managed_fields import SYSTEM_MANAGERS, ManagedFieldsEntry, spec_writes
from quorate.kube.owners import WORKLOADS, controller_of
from quorate.model.evidence import Evidence

Obj = dict[str, Any]

GITOPS = {
    "argocd-controller": "Argo CD",
    "argocd-application-controller": "Argo CD",
    "kustomize-controller": "Flux",
    "helm-controller": "Flux",
    "flux": "Flux",
    "fleetagent": "Fleet",
    "fleet-agent": "Fleet",
    "configsync": "Config Sync",
    "kapp-controller": "kapp",
}
"""Field managers of GitOps tools."""
OWNER_LABELS = {
    "argocd.argoproj.io/tracking-id": "Argo CD",
    "argocd.argoproj.io/instance": "Argo CD",
    "kustomize.toolkit.fluxcd.io/name": "Flux",
    "helm.toolkit.fluxcd.io/name": "Flux",
    "configmanagement.gke.io/managed": "Config Sync",
}
INTERACTIVE_MANAGERS = ("kubectl", "k9s", "lens", "Mozilla", "headlamp", "rancher", "oc", "dashboard", "quorate-fix")


HELM_RELEASE, HELM_NAMESPACE = "meta.helm.sh/release-name", "meta.helm.sh/release-namespace"


@dataclass(frozen=True, slots=True)
class Owner:
    """An operator or GitOps tool. `name` is "Argo CD" or "Kafka/prod (an operator)"; `manager` is "" if not known.

    label      the custom resource from which an operator makes the object; "" for others
    resource   its name for kubectl: "kafka.kafka.strimzi.io/prod"; "" if it is not in the cluster
    namespace  that of the custom resource
    """

    name: str
    manager: str
    where: str
    gitops: bool
    label: str = ""
    resource: str = ""
    namespace: str = ""

    @property
    def edit(self) -> str:
        """The command that changes the custom resource; "" if there is none."""
        where = f" -n {self.namespace}" if self.namespace else ""
        return f"kubectl edit {self.resource}{where}" if self.resource else ""


def owner_of(case: Case) -> Owner | None:
    """Return the operator (by ownerReference) or the GitOps tool (by field manager, label or annotation); None if there is none."""
    return owner_of_object(case.obj, case.evidence)


def owner_of_object(obj: Obj, evidence: Evidence | None = None) -> Owner | None:
    """Return the external owner of any object, as `owner_of`. With `evidence` it is the first of a chain of custom resources."""
    ref, managed_fields_of = controller_of(obj), spec_writes(obj)
    label = f"{obj['kind']}/{obj['metadata']['name']}"
    if ref is not None and ref.get("kind") == "Node":
        return Owner(f"the kubelet of {ref.get('name')} (a static pod)", "", f"{label} metadata.ownerReferences", False)
    if ref is not None and ref.get("kind") not in (*WORKLOADS, "CronJob"):
        manager = next(
            (w.manager for w in managed_fields_of if not is_person(w) and w.manager not in SYSTEM_MANAGERS), ""
        )
        ref = _first(ref, obj, evidence)
        source, group = f"{ref['kind']}/{ref.get('name')}", str(ref.get("apiVersion") or "").rpartition("/")[0]
        resource = f"{ref['kind'].lower()}{f'.{group}' if group else ''}/{ref.get('name')}"
        where, namespace = f"{label} metadata.ownerReferences", obj["metadata"].get("namespace") or ""
        return Owner(f"{source} (an operator)", manager, where, False, source, resource, namespace)
    for write in managed_fields_of:
        for manager, tool in GITOPS.items():
            if write.manager == manager:
                return Owner(tool, manager, f"{label} metadata.managedFields", True)
    meta = obj["metadata"]
    marks = {**(meta.get("labels") or {}), **(meta.get("annotations") or {})}
    for mark, tool in OWNER_LABELS.items():
        if mark in marks:
            return Owner(tool, "", f"{label} metadata ({mark})", True)
    return None


def helm_release(obj: Obj) -> tuple[str, str] | None:
    """Return the name and namespace of the Helm release that installed an object; None if none did."""
    meta = obj["metadata"]
    notes = meta.get("annotations") or {}
    release = notes.get(HELM_RELEASE)
    return (release, notes.get(HELM_NAMESPACE) or meta.get("namespace", "default")) if release else None


def _first(ref: Obj, obj: Obj, evidence: Evidence | None) -> Obj:
    """Return the reference to the custom resource that people write: Kafka/prod, not the StrimziPodSet that is made from it."""
    for _ in range(4):
        found = evidence.objects.indexed("*", "uid", str(ref.get("uid"))) if evidence is not None else ()
        above = controller_of(found[0]) if found else None
        if above is None:
            break
        ref = above
    return ref


def is_person(write: ManagedFieldsEntry) -> bool:
    return write.manager.startswith(INTERACTIVE_MANAGERS) and write.manager not in GITOPS
