"""HorizontalPodAutoscalers: their targets and conditions."""

import json

from quorate.diagnose.case import Case
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.conditions import find_condition
from quorate.kube.owners import WORKLOADS, controller_of
from quorate.model.events import instant
from quorate.model.fix import ObjectRef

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
    return case.evidence.get(WORKLOADS[kind], case.namespace, name) if kind in WORKLOADS else None


def target_subject(case: Case) -> ObjectRef:
    kind, name = target_of(case.obj)
    return ObjectRef(kind, case.namespace, name)


def failing(case: Case, kind: str, *reasons: str) -> tuple[str, str, Instant | None] | None:
    """Return (reason, message, since) of a condition that has been False for some minutes; None if it is not."""
    found = find_condition(_conditions(case.obj), kind) if case.kind == "HorizontalPodAutoscaler" else None
    if found is None or found.get("status") != "False" or (reasons and found.get("reason") not in reasons):
        return None
    changed = instant(found.get("lastTransitionTime"))
    since = changed or instant(case.obj["metadata"].get("creationTimestamp"))
    # kubectl describe does not print when it changed. Who pastes that has waited.
    passes = "missing request for" not in str(found.get("message")) and changed is not None
    if passes and since is not None and case.now - since < SETTLING:
        return None
    return str(found.get("reason") or ""), str(found.get("message") or ""), since


def _conditions(autoscaler: Obj) -> list[Obj]:
    """Return the conditions. autoscaling/v1 has them in an annotation, as JSON."""
    text = (autoscaler["metadata"].get("annotations") or {}).get("autoscaling.alpha.kubernetes.io/conditions")
    return (autoscaler.get("status") or {}).get("conditions") or (json.loads(text) if text else [])


def made_by_keda(autoscaler: Obj) -> bool:
    """Whether KEDA made it, which scales the target to 0 itself while there is nothing to do."""
    metrics = [(m.get("external") or {}).get("metric") or {} for m in autoscaler["spec"].get("metrics") or ()]
    labels = [
        (autoscaler["metadata"].get("labels") or {}),
        *((m.get("selector") or {}).get("matchLabels") or {} for m in metrics),
    ]
    return (controller_of(autoscaler) or {}).get("kind") == "ScaledObject" or any(
        KEDA_LABEL in found for found in labels
    )
