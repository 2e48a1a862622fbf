"""What the checks of updates share: the strategy, the revisions of the pods, and the advice to use `quorate rollout`."""

from quorate.audit.audited_workload import AuditedWorkload
from quorate.change import rollout_state
from quorate.change.view import ordinals
from quorate.diagnose.managed_fields import spec_writes
from quorate.diagnose.unfinished_change import change_of_set
from quorate.drills.members import revision_hash
from quorate.kube import Obj
from quorate.kube.clock import Duration
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.command import Command, Option, quorate
from quorate.model.events import instant
from quorate.model.wording import join_words

CONFIG_MAPS = "configmaps"
"""One of them tells that a change by Quorate is under way."""


def is_on_delete(workload: AuditedWorkload) -> bool:
    return rollout_state.is_on_delete(workload.obj)


def rolling_update(spec: Obj) -> Obj:
    return (spec.get("updateStrategy") or {}).get("rollingUpdate") or {}


def partition_of(workload: AuditedWorkload) -> int:
    return 0 if is_on_delete(workload) else rollout_state.partition_of(workload.obj)


def status_of(workload: AuditedWorkload) -> Obj:
    return workload.obj.get("status") or {}


def position_of(workload: AuditedWorkload, pod: Obj) -> int:
    """Return the number that a partition compares: the ordinal, counted from ordinals.start."""
    ordinal = pod["metadata"]["name"].rpartition("-")[2]
    return int(ordinal) - ordinals(workload.obj).start if ordinal.isdecimal() else -1


def member_pods(workload: AuditedWorkload) -> list[Obj]:
    """Return the pods that the set wants and that are not being deleted, the lowest ordinal first."""
    pods = (p for p in workload.pods if 0 <= position_of(workload, p) < workload.replicas and not is_terminating(p))
    return sorted(pods, key=lambda p: position_of(workload, p))


def outdated_pods(workload: AuditedWorkload) -> list[Obj]:
    """Return the members without the newest revision. status.currentRevision cannot tell: it stays behind under OnDelete."""
    newest = status_of(workload).get("updateRevision")
    return [p for p in member_pods(workload) if newest and revision_hash(p) not in ("", newest)]


def are_all_ready(workload: AuditedWorkload) -> bool:
    return sum(map(is_ready, member_pods(workload))) == workload.replicas


def least_age(workload: AuditedWorkload) -> Duration | None:
    """Return for how long, at least, the update has not moved; None if nothing tells.

    kubectl leaves managedFields out of a dump. Then the youngest pod of the newest revision tells.
    """
    writes = [
        w.at
        for w in spec_writes(workload.obj)
        if w.at and any(f.startswith(("template", "updateStrategy")) for f in w.fields)
    ]
    updated = (p for p in workload.pods if revision_hash(p) == status_of(workload).get("updateRevision"))
    times = writes or [at for p in updated if (at := instant(p["metadata"].get("creationTimestamp"))) is not None]
    return max(0, workload.scope.now - max(times)) if times else None


def is_being_changed(workload: AuditedWorkload) -> bool:
    """Whether `quorate rollout` or `quorate resize` has begun and not ended."""
    return change_of_set(workload.scope.evidence, workload.ref.namespace, workload.ref.name) is not None


def pod_names(pods: list[Obj]) -> str:
    return join_words(p["metadata"]["name"] for p in pods)


def revision_evidence(workload: AuditedWorkload, outdated: list[Obj]) -> str:
    newest = status_of(workload)["updateRevision"]
    return f"the newest revision is {newest}, which {pod_names(outdated)} lack{'s' * (len(outdated) == 1)}"


def rollout_command(workload: AuditedWorkload, *verb: str, **options: Option) -> Command:
    """Return `quorate rollout` for it; without a namespace if its manifest names none."""
    is_implicit = workload.ref in workload.scope.evidence.implicit
    return quorate("rollout", *verb, workload.ref.argument, n=not is_implicit and workload.ref.namespace, **options)


def restart_caveat(workload: AuditedWorkload) -> str:
    """Return what a change of the pod template costs, and the careful way."""
    if workload.ref.kind != "StatefulSet" or workload.replicas < 2 or workload.operator:
        return "the change restarts the pods"
    return f"the change restarts the members; `{rollout_command(workload, f='FILE')}` judges each before the next"


def container_field(container: Obj, field: str) -> str:
    return f"spec.template.spec.containers[{container['name']}].{field}"
