"""A change of a StatefulSet that `quorate resize` or `quorate rollout` has left unfinished. A ConfigMap records it."""

from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.kube.clock import Instant
from quorate.kube.objects import controller_of, finalizers_of, labels_of
from quorate.kube.stateful_sets import HELD, RECORD_LABEL, RECORD_PREFIX
from quorate.model.command import Command, command
from quorate.model.events import instant
from quorate.model.evidence import Evidence


@dataclass(frozen=True, slots=True)
class UnfinishedChange:
    """`kind` is "resize" or "rollout", `label` the StatefulSet; `go_on` and `go_back` are the commands that end it."""

    kind: str
    label: str
    record: str
    since: Instant | None
    go_on: Command
    go_back: Command


def unfinished_change(case: Case) -> UnfinishedChange | None:
    """Return the change of a StatefulSet, or the one that has orphaned or stopped a pod."""
    if case.kind == "Pod" and (controller_of(case.obj) is None or HELD in finalizers_of(case.obj)):
        return change_of_set(case.evidence, case.namespace, case.name.rpartition("-")[0])
    return change_of_set(case.evidence, case.namespace, case.name) if case.kind == "StatefulSet" else None


def change_of_set(evidence: Evidence, namespace: str, name: str) -> UnfinishedChange | None:
    record = evidence.get("configmaps", namespace, RECORD_PREFIX + name)
    meta = record["metadata"] if record is not None else {}
    kind, target = labels_of(record or {}).get(RECORD_LABEL), f"statefulset/{name}"
    if not kind:
        return None
    kind = kind if kind == "rollout" else "resize"  # its command
    resume, abort = (command("quorate", kind, verb, target, n=namespace) for verb in ("resume", "abort"))
    since = instant(meta.get("creationTimestamp"))
    return UnfinishedChange(kind, f"StatefulSet/{name}", f"ConfigMap/{meta['name']}", since, resume, abort)
