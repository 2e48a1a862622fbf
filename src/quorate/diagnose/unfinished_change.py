"""A change of a StatefulSet that `quorate resize` or `quorate rollout` has left unfinished. A ConfigMap records it."""

from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.kube.clock import Instant
from quorate.kube.objects import controller_of
from quorate.model.command import Command, command
from quorate.model.events import instant
from quorate.model.evidence import Evidence

LABEL = "quorate.dev/change"
"""On the record, a ConfigMap: the kind of the change."""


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
    """Return the change of a StatefulSet, or of the one that a pod has lost: a resize deletes the StatefulSet briefly, without its pods."""
    if case.kind == "Pod" and controller_of(case.obj) is None:
        return change_of_set(case.evidence, case.namespace, case.name.rpartition("-")[0])
    return change_of_set(case.evidence, case.namespace, case.name) if case.kind == "StatefulSet" else None


def change_of_set(evidence: Evidence, namespace: str, name: str) -> UnfinishedChange | None:
    record = evidence.get("configmaps", namespace, f"quorate-change-{name}")
    meta = record["metadata"] if record is not None else {}
    kind, target = (meta.get("labels") or {}).get(LABEL), f"statefulset/{name}"
    if kind not in ("resize", "rollout"):
        return None
    resume, abort = (command("quorate", kind, verb, target, n=namespace) for verb in ("resume", "abort"))
    since = instant(meta.get("creationTimestamp"))
    return UnfinishedChange(kind, f"StatefulSet/{name}", f"ConfigMap/{meta['name']}", since, resume, abort)
