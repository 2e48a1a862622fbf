"""Deletes a claim that no workload uses. It is never suggested: the user has to name it and to give --yes."""

from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import Plan, PlanStep, RemedyError
from quorate.diagnose.workload import desired_pods
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.pod import claim_names
from quorate.model.evidence import ListRequest
from quorate.model.fix import Delete, ObjectRef

Obj = dict[str, Any]

ID = "remove-claim"
TITLE = "Delete an unused claim"
PARAMETERS = {"claim": "its name"}
NEEDS = (
    ListRequest("persistentvolumes", "cluster"),
    ListRequest("volumeattachments.storage.k8s.io", "cluster"),
    ListRequest("jobs.batch"),
    ListRequest("cronjobs.batch"),
)


def plan(context: RemedyContext) -> Plan:
    case = context.case
    claim = context.object("PersistentVolumeClaim", "persistentvolumeclaims", "claim")
    name = claim["metadata"]["name"]
    if claim["metadata"].get("deletionTimestamp"):
        raise RemedyError(f"claim {name} is being deleted already")
    for resource in ("pods", "persistentvolumes", *MOUNTING):
        if not case.evidence.was_read(resource, case.namespace):
            raise RemedyError(f"{resource} could not be read, so claim {name} may be in use")
    owners = claim["metadata"].get("ownerReferences") or ()
    if owners:
        raise RemedyError(
            f"claim {name} is in use: {owners[0]['kind']}/{owners[0].get('name')} owns it, and deletes it with itself"
        )
    user = _user(case, name)
    if user:
        raise RemedyError(f"claim {name} is in use: {user}")
    volume = case.evidence.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
    policy = (volume or {"spec": {}})["spec"].get("persistentVolumeReclaimPolicy")
    is_deleted = policy != "Retain"
    summary = f"delete claim {name}"
    risk = (
        f"its volume {claim['spec'].get('volumeName') or '(none)'} is deleted with it: the data is gone for good"
        if is_deleted
        else "its volume is kept (Retain), released and not bound to a claim"
    )
    return Plan(
        ID,
        summary,
        (PlanStep(summary, Delete(ObjectRef.of(claim)), claim),),
        (risk,),
        _holds(claim, volume),
        needs_yes=True,
    )


def _holds(claim: Obj, volume: Obj | None) -> tuple[str, ...]:
    meta, status = claim["metadata"], claim.get("status") or {}
    size = (status.get("capacity") or {}).get("storage") or requested_storage(claim)
    state = f"it was created {meta.get('creationTimestamp') or 'at an unknown time'}, and is {status.get('phase') or 'of unknown phase'}"
    out = [f"claim {meta['name']} holds {size} of class {storage_class_name(claim) or '(none)'}", state]
    if volume is not None:
        spec = volume["spec"]
        driver = (spec.get("csi") or {}).get("driver")
        source = (
            f"csi {driver}, handle {spec['csi'].get('volumeHandle')}"
            if driver
            else ", ".join(k for k in spec if k in SOURCES)
        )
        out.append(
            f"volume {volume['metadata']['name']} ({source or 'of unknown source'}), reclaim policy {spec.get('persistentVolumeReclaimPolicy')}"
        )
    else:
        out.append("its volume was not found, so its fate is not known")
    return tuple(out)


MOUNTING = (
    "statefulsets.apps",
    "deployments.apps",
    "daemonsets.apps",
    "replicasets.apps",
    "jobs.batch",
    "cronjobs.batch",
)
"""Workloads whose pod template may mount a claim."""
SOURCES = (
    "hostPath",
    "local",
    "nfs",
    "iscsi",
    "fc",
    "awsElasticBlockStore",
    "gcePersistentDisk",
    "azureDisk",
    "cephfs",
    "rbd",
)


def _user(case: Case, name: str) -> str | None:
    """Describe the user of a claim: a pod, a workload whose template mounts it, a replica of a StatefulSet, or a node; None if unused."""
    pods = case.evidence.objects.indexed("pods", "claim", f"{case.namespace}/{name}")
    if pods:
        return f"pod {pods[0]['metadata']['name']} mounts it"
    for resource in MOUNTING:
        for workload in case.evidence.list(resource, case.namespace):
            spec: Obj = workload["spec"]
            spec = (spec.get("jobTemplate") or {}).get("spec") or spec
            if name in claim_names({"spec": (spec.get("template") or {}).get("spec") or {}}):
                return f"{workload['kind']} {workload['metadata']['name']} mounts it"
    for stateful_set in case.evidence.list("statefulsets.apps", case.namespace):
        start = int((stateful_set["spec"].get("ordinals") or {}).get("start") or 0)
        for template in stateful_set["spec"].get("volumeClaimTemplates") or ():
            prefix = f"{template['metadata']['name']}-{stateful_set['metadata']['name']}-"
            ordinal = name.removeprefix(prefix)
            if ordinal != name and ordinal.isdecimal() and start <= int(ordinal) < start + desired_pods(stateful_set):
                return f"it belongs to replica {ordinal} of StatefulSet {stateful_set['metadata']['name']}"
    claim = case.evidence.get("persistentvolumeclaims", case.namespace, name)
    volume = ((claim or {}).get("spec") or {}).get("volumeName")
    for attached in case.evidence.list("volumeattachments.storage.k8s.io"):
        if volume and (attached["spec"].get("source") or {}).get("persistentVolumeName") == volume:
            return f"its volume is attached to node {attached['spec'].get('nodeName')}"
    return None
