"""Workloads with their pods and revisions."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import (
    WORKLOADS,
    annotations_of,
    containers_in,
    controller_of,
    created_at,
    has_condition,
    hash_label,
    labels_of,
    metadata_of,
    name_of,
    namespace_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import is_finished, is_terminating
from quorate.kube.selectors import selector
from quorate.kube.stateful_sets import claim_prefix, claim_templates, split_claim_name
from quorate.model.evidence import Evidence, remembered

ROLLED_OUT = ("Deployment", "StatefulSet", "DaemonSet")
"""The kinds that replace their pods when their template changes."""

ALONE = {"Pod": "pods", "PersistentVolumeClaim": "persistentvolumeclaims"}
OTHERS = {
    "Service": "services",
    "Ingress": "ingresses.networking.k8s.io",
    "NetworkPolicy": "networkpolicies.networking.k8s.io",
    "CronJob": "cronjobs.batch",
    "HorizontalPodAutoscaler": "horizontalpodautoscalers.autoscaling",
    "ResourceQuota": "resourcequotas",
    "Namespace": "namespaces",
    "PersistentVolume": "persistentvolumes",
    "APIService": "apiservices.apiregistration.k8s.io",
    "CertificateSigningRequest": "certificatesigningrequests.certificates.k8s.io",
    "ValidatingWebhookConfiguration": "validatingwebhookconfigurations.admissionregistration.k8s.io",
    "MutatingWebhookConfiguration": "mutatingwebhookconfigurations.admissionregistration.k8s.io",
}
"""Kinds without pods of their own. A diagnosis of everything shows them, and custom resources, only if they have a problem."""
KINDS = WORKLOADS | ALONE | OTHERS
"""Kinds that a diagnosis of everything covers, and their resources. Objects of other kinds can be diagnosed by name."""


@dataclass(frozen=True, slots=True)
class Revision:
    """A revision of the pod template: a ControllerRevision or a ReplicaSet.

    `hash` is the value of the revision label on its pods; `number` is its place in the history.
    """

    obj: Obj
    hash: str
    number: int

    @property
    def name(self) -> str:
        return name_of(self.obj)


REVISION_RESOURCES = {
    "StatefulSet": "controllerrevisions.apps",
    "DaemonSet": "controllerrevisions.apps",
    "Deployment": "replicasets.apps",
}
"""Where the controller of a workload stores its revisions. A quota limits them as "count/RESOURCE"."""


def revisions_of(evidence: Evidence, obj: Obj) -> list[Revision]:
    """Return the revisions of a workload, oldest first."""
    resource = REVISION_RESOURCES.get(obj["kind"])
    found = [_revision(owned, obj["kind"]) for owned in evidence.owned(resource, obj)] if resource else []
    return sorted(found, key=lambda r: r.number)


def _revision(obj: Obj, kind: str) -> Revision:
    # Pods of a StatefulSet carry the revision's name, others its hash.
    label = name_of(obj) if kind == "StatefulSet" else str(labels_of(obj).get(hash_label(kind)) or "")
    number = str(obj.get("revision") or annotations_of(obj).get("deployment.kubernetes.io/revision"))
    return Revision(obj, label, int(number) if number.isdecimal() else 0)


def pods_of(evidence: Evidence, obj: Obj) -> list[Obj]:
    """Return the pods that the workload controls, by name."""
    return [obj] if obj["kind"] == "Pod" else list(_pods_of(evidence, obj))


@remembered
def _pods_of(evidence: Evidence, obj: Obj) -> list[Obj]:
    if obj["kind"] not in KINDS or obj["kind"] in OTHERS:
        return []
    if obj["kind"] == "PersistentVolumeClaim":
        return list(evidence.objects.indexed("pods", "claim", f"{namespace_of(obj)}/{name_of(obj)}"))
    owners: Sequence[Obj] = [obj]
    if obj["kind"] == "Deployment":
        owners = evidence.owned("replicasets.apps", obj)
        if not owners and not evidence.was_read("replicasets.apps", namespace_of(obj)):
            return sorted(_by_name(evidence, obj), key=name_of)
    found = [pod for owner in owners for pod in evidence.owned("pods", owner)]
    return sorted(found, key=name_of)


def _by_name(evidence: Evidence, deployment: Obj) -> list[Obj]:
    """Return a Deployment's pods if its ReplicaSets were not read: these are named after it and the hash label of the pods."""
    meta, out = deployment["metadata"], []
    # A table shows no selector.
    picks = selector(deployment["spec"].get("selector") or {})
    for pod in evidence.list("pods", meta.get("namespace", "")):
        ref, labels = controller_of(pod), labels_of(pod)
        named = f"{meta['name']}-{labels.get('pod-template-hash')}"
        if ref is not None and ref.get("kind") == "ReplicaSet" and ref.get("name") == named and picks.matches(labels):
            out.append(pod)
    return out


def made_from(pod: Obj, template: Obj) -> bool:
    """Whether a pod matches this template in the fields that admission does not usually change."""
    meta, template_meta = pod["metadata"], metadata_of(template)
    for field in ("labels", "annotations"):
        present = meta.get(field) or {}
        if any(present.get(k) != v for k, v in (template_meta.get(field) or {}).items()):
            return False
    running = {c.get("name"): c for c in containers_in(pod["spec"])}
    for container in containers_in(spec_of(template)):
        running_container = running.get(container.get("name")) or {}
        if any(running_container.get(field) != container.get(field) for field in ("image", "command", "args")):
            return False
    return True


def desired_pods(obj: Obj) -> int:
    """Return the desired number of pods; 0 for an object that has none of its own."""
    spec, status = spec_of(obj), status_of(obj)
    match obj["kind"]:
        case "DaemonSet":
            return int(status.get("desiredNumberScheduled") or 0)
        case "Job":
            return 0 if spec.get("suspend") or outcome(obj) else int(spec.get("parallelism", 1))
        case "Pod":
            return 0 if is_finished(obj) or is_terminating(obj) else 1
        case "StatefulSet" | "Deployment" | "ReplicaSet" | "ReplicationController":
            replicas = spec.get("replicas")
            return 1 if replicas is None else int(replicas)
        case _:
            return 0


def has_succeeded_since(evidence: Evidence, job: Obj) -> bool:
    """Whether the Job is a failed run of a CronJob, and a later run has succeeded: then its failure no longer matters."""
    ref, created = controller_of(job), created_at(job)
    if ref is None or ref.get("kind") != "CronJob":
        return False
    runs = evidence.objects.indexed("jobs.batch", "owner", str(ref.get("uid")))
    later = [r for r in runs if created_at(r) > created]
    return any(status_of(r).get("completionTime") for r in later)


def workload_of(evidence: Evidence, obj: Obj) -> Obj:
    """Return the top-level workload that controls an object; the object itself if there is none."""
    for _ in range(4):
        ref = controller_of(obj)
        if ref is None or ref.get("kind") not in WORKLOADS:
            return obj
        owner = evidence.get(WORKLOADS[ref["kind"]], namespace_of(obj), ref.get("name") or "")
        if owner is None and ref["kind"] == "ReplicaSet":
            return _deployment_by_name(evidence, obj, str(ref.get("name") or "")) or obj
        if owner is None or (ref.get("uid") and uid_of(owner) != ref["uid"]):
            return obj
        obj = owner
    return obj


def _deployment_by_name(evidence: Evidence, pod: Obj, replica_set: str) -> Obj | None:
    """Return the Deployment of a ReplicaSet that was not read, by the name of the ReplicaSet."""
    hashed = labels_of(pod).get("pod-template-hash")
    space = namespace_of(pod)
    if not hashed or not replica_set.endswith(f"-{hashed}") or evidence.was_read("replicasets.apps", space):
        return None
    return evidence.get("deployments.apps", space, replica_set.removesuffix(f"-{hashed}"))


def claim_owner(evidence: Evidence, claim: Obj) -> Obj:
    """Return the workload of a pod that mounts the PVC, or the StatefulSet whose template created it; else the PVC."""
    for pod in evidence.objects.indexed("pods", "claim", f"{namespace_of(claim)}/{name_of(claim)}"):
        return workload_of(evidence, pod)
    prefix, ordinal = split_claim_name(name_of(claim))
    for owner in evidence.list("statefulsets.apps", namespace_of(claim)) if ordinal.isdecimal() else ():
        if any(claim_prefix(name_of(t), name_of(owner)) == prefix for t in claim_templates(owner)):
            return owner
    return claim


def outcome(job: Obj) -> str | None:
    """Return "Complete" or "Failed"; None while the Job runs."""
    return next((end for end in ("Complete", "Failed") if has_condition(job, end)), None)


def container_named(containers: Iterable[Obj], name: object) -> Obj:
    """Return the container of this name; empty if there is none."""
    return next((c for c in containers if c.get("name") == name), {})


def pods_on(evidence: Evidence, node: str) -> Sequence[Obj]:
    return evidence.objects.indexed("pods", "node", node)
