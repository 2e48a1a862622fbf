"""Horizontal and vertical autoscalers, and when a workload was scaled."""

import json

from quorate.diagnose.case import Case
from quorate.diagnose.kind_names import custom_objects
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import (
    WORKLOADS,
    annotations_of,
    controller_of,
    field_at,
    find_condition,
    labels_of,
    name_of,
    namespace_of,
    status_of,
)
from quorate.kube.regexes import lazy_regex
from quorate.model.command import without_placeholders
from quorate.model.events import created_at, transition_at
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef

# HorizontalPodAutoscalers: their targets and conditions.

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
KEDA_LABEL = "scaledobject.keda.sh/name"
SETTLING = 3 * MINUTE
"""So long an autoscaler may lack metrics after it or its target was created: they are collected every 15 to 60 s."""


def target_of(autoscaler: Obj) -> tuple[str, str]:
    """Return the kind and name of what the autoscaler scales."""
    ref = autoscaler["spec"].get("scaleTargetRef") or {}
    return str(ref.get("kind") or ""), str(ref.get("name") or "")


def target_object(case: Case) -> Obj | None:
    kind, name = target_of(case.obj)
    return case.find(WORKLOADS[kind], name) if kind in WORKLOADS else None


def target_subject(case: Case) -> ObjectRef:
    kind, name = target_of(case.obj)
    return case.ref_to(kind, name)


def failing(case: Case, kind: str, *reasons: str) -> tuple[str, str, Instant | None] | None:
    """Return (reason, message, since) of a condition that has been False for some minutes; None if it is not."""
    found = find_condition(_conditions(case.obj), kind) if case.kind == "HorizontalPodAutoscaler" else None
    if found is None or found.get("status") != "False" or (reasons and found.get("reason") not in reasons):
        return None
    changed = transition_at(found)
    since = changed or created_at(case.obj)
    # kubectl describe does not print when it changed. Who pastes that has waited.
    passes = "missing request for" not in str(found.get("message")) and changed is not None
    if passes and since is not None and case.now - since < SETTLING:
        return None
    return str(found.get("reason") or ""), str(found.get("message") or ""), since


def _conditions(autoscaler: Obj) -> list[Obj]:
    """Return the conditions. autoscaling/v1 has them in an annotation, as JSON."""
    text = annotations_of(autoscaler).get("autoscaling.alpha.kubernetes.io/conditions")
    return status_of(autoscaler).get("conditions") or (json.loads(without_placeholders(text)) if text else [])


def made_by_keda(autoscaler: Obj) -> bool:
    """Whether KEDA made it, which scales the target to 0 itself while there is nothing to do."""
    metrics = [field_at(m, "external", "metric") for m in autoscaler["spec"].get("metrics") or ()]
    labels = [labels_of(autoscaler), *(field_at(m, "selector", "matchLabels") for m in metrics)]
    return (controller_of(autoscaler) or {}).get("kind") == "ScaledObject" or any(
        KEDA_LABEL in found for found in labels
    )


# VerticalPodAutoscalers, which write the requests of the pods that they create: a request in the pod template has no effect.


def vertical_autoscaler(evidence: Evidence, workload: Obj) -> Obj | None:
    """Return the VerticalPodAutoscaler that sets the requests of the workload's pods; None if there is none, or it only recommends."""
    kind, name = workload["kind"], name_of(workload)
    for autoscaler in custom_objects(evidence, "verticalpodautoscaler", namespace=namespace_of(workload)):
        target = autoscaler["spec"].get("targetRef") or {}
        mode = field_at(autoscaler, "spec", "updatePolicy").get("updateMode")
        if (target.get("kind"), target.get("name")) == (kind, name) and mode != "Off":
            return autoscaler
    return None


# When a workload was scaled up, as the events of its controller tell.

_SCALED = lazy_regex(r"Scaled up replica set \S+ (?:to (\d+) from (\d+)|from (\d+) to (\d+))")


def scaled_up(case: Case) -> tuple[int, int, Instant] | None:
    """Return (pods before, pods after, when) of the last time; None if it is not known, or if it has been scaled down since.

    A new ReplicaSet begins at 0: that is an update.
    """
    for event in reversed(case.events):
        if match := _SCALED.search(event.message):
            few, many = int(match[2] or match[3]), int(match[1] or match[4])
            return (few, many, event.last) if 0 < few < many <= case.desired else None
    return None
