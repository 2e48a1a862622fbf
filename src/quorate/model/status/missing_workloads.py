"""Pods that hold data, and whose StatefulSet or Deployment is not in the evidence.

Only that object says how many members there should be, so they are not asked, and are never known to be healthy.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import controller_of, is_terminating, labels_of, name_of, with_spec
from quorate.kube.pod import is_finished
from quorate.model.application import Application
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import ObjectRef
from quorate.model.parts import part_alone, stand_in
from quorate.model.pod_owner import POD_NAME, owner_of
from quorate.model.status.unfinished import change_of_set
from quorate.model.unknown_fields import is_from_text
from quorate.model.workload import RESOURCES


@dataclass(frozen=True, slots=True)
class MissingWorkload:
    """A stand-in for the workload, made from its pods.

    doubt   why its health is unknown; "" if the input only leaves the workload out, as a dump of pods does
    """

    application: Application
    pods: tuple[Obj, ...]
    doubt: str

    @property
    def obj(self) -> Obj:
        return self.application.workloads[0].obj


@remembered
def missing_workloads(evidence: Evidence, namespace: str) -> Mapping[ObjectRef, MissingWorkload]:
    """Return those of a namespace."""
    pods = defaultdict(list)
    for pod in evidence.list("pods", namespace):
        owner = owner_of(pod)
        pods[ObjectRef(owner.kind, namespace, owner.name)].append(pod)
    return {ref: found for ref, own in pods.items() if (found := missing_workload(evidence, ref, own))}


def missing_workload(evidence: Evidence, ref: ObjectRef, pods: Sequence[Obj]) -> MissingWorkload | None:
    """Return the workload of these pods. None if it is there, if they hold no data, or if a resize has deleted it."""
    if ref.kind not in RESOURCES or evidence.get(RESOURCES[ref.kind], ref.namespace, ref.name):
        return None
    running = tuple(pod for pod in pods if _is_member(pod))
    if not running or (ref.kind == "StatefulSet" and change_of_set(evidence, ref.namespace, ref.name)):
        return None
    template = {"metadata": {"labels": labels_of(running[0])}, "spec": running[0]["spec"]}
    obj = with_spec(stand_in(ref.kind, ref.namespace, ref.name, len(running)), template=template)
    part = part_alone(obj)
    if not (part.workload.is_stateful and part.application.holds_data):
        return None
    return MissingWorkload(part.application, running, _doubt(evidence, ref, running))


def _is_member(pod: Obj) -> bool:
    """A copy of a member has its labels under another name. Pasted text does not show who owns a pod."""
    if is_terminating(pod) or is_finished(pod) or is_from_text(pod):
        return False
    return controller_of(pod) is not None or labels_of(pod).get(POD_NAME) == name_of(pod)


def _doubt(evidence: Evidence, ref: ObjectRef, pods: Sequence[Obj]) -> str:
    resource = RESOURCES[ref.kind]
    if not evidence.was_read(resource, ref.namespace):
        reason = evidence.why_unread(resource)
        return f"{ref.argument} was not read: {reason}" if reason else ""
    if any(map(controller_of, pods)):  # The garbage collector is about to delete them.
        return ""
    return f"{ref.argument} does not exist, so no lost pod is replaced: create it again"
