"""The Deployment's ReplicaSets and their numbers of pods."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.model.events import instant

ID = "replicasets"


def observe(case: Case) -> Observation:
    read = (f"replicasets of {case.resource}",)
    lines, signals = [], []
    for revision in case.revisions:
        desired = int(revision.obj["spec"].get("replicas") or 0)
        status = revision.obj.get("status") or {}
        newest = revision.hash == case.update_hash
        if desired or newest or status.get("replicas"):
            mark = " (newest)" if newest else ""
            lines.append(
                f"{revision.name}{mark}: wants {desired}, has {status.get('replicas', 0)}, ready "
                f"{status.get('readyReplicas', 0)}"
            )
        for condition in status.get("conditions") or ():
            if condition.get("type") == "ReplicaFailure" and condition.get("status") == "True":
                lines.append(f"{revision.name}: ReplicaFailure: {condition.get('message')}")
                at = instant(condition.get("lastTransitionTime"))
                if at is not None:
                    signals.append(Signal(at, f"ReplicaFailure of {revision.name}"))
    return Observation(
        read,
        tuple(lines) or ("there is none",),
        tuple(signals),
        case.evidence.was_read("replicasets.apps", case.namespace),
    )
