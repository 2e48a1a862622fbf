"""An autoscaler has reached its maximum, and the load is still above its target."""

from collections.abc import Iterable
from typing import Any

from quorate.diagnose.autoscaling import target_object, target_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import logged
from quorate.kube.pod import condition
from quorate.kube.quantity import parse
from quorate.model.events import instant
from quorate.model.fix import Fix, Patch

Obj = dict[str, Any]

ID = "autoscaler-at-maximum"
TITLE = "An autoscaler stands at its maximum"
NEEDS = ("horizontalpodautoscalers.autoscaling",)

EXHAUSTED = ("too-many-connections", "pool-empty", "too-many-requests", "full", "locked", "deadlock")
"""What pods log whose load comes from a server that has nothing left for them."""
TOLERANCE = 1.1
"""An autoscaler acts only if the load differs from its target by more than a tenth (--horizontal-pod-autoscaler-tolerance)."""


def detect(case: Case) -> Hypothesis | None:
    max_ = int(case.spec.get("maxReplicas") or 0)
    if case.kind != "HorizontalPodAutoscaler" or not max_ or int(case.status.get("currentReplicas") or 0) < max_:
        return None
    loads = [
        load
        for m in case.spec.get("metrics") or ()
        if (load := _load(m, case.status.get("currentMetrics") or ())) is not None
    ]
    metric, share = max(loads, key=lambda load: load[1], default=("", 0.0))
    if share <= TOLERANCE:
        return None
    target = target_object(case)
    if target is not None and logged(Case(case.evidence, target), *EXHAUSTED) is not None:
        return None  # More pods would take still more of what a server lacks.
    needed = -int(-max_ * share // 1)
    kind, name = target_of(case.obj)
    assessment = Assessment().supports(
        0.7,
        f"{metric} is at {share:.0%} of its target, with {max_} of at most {max_} pods",
        f"{case.label} status.currentMetrics",
    )
    limited = condition(case.obj, "ScalingLimited")
    if limited is not None and limited.get("status") == "True":
        since = instant(limited.get("lastTransitionTime"))
        assessment.supports(0.5, str(limited.get("message")), f"{case.label} condition ScalingLimited", since)
    advice = Fix(
        f"By its load {name} needs {needed} pods. Allow them if the nodes have room and what it calls can serve them; or find out why each request costs so much",
        (Patch(case.ref, {"spec": {"maxReplicas": needed}}),),
        "more pods open more connections to its database",
    )
    sentence = f"autoscaler {case.name} has {kind.lower()} {name} at its maximum of {max_} pods, and {metric} is still at {share:.0%} of the target"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"{kind}/{name}"], advice=advice)


def _load(metric: Obj, current: Iterable[Obj]) -> tuple[str, float] | None:
    """Return the name of a metric and its value as a share of its target; None if it is not known."""
    source = {
        "Resource": "resource",
        "ContainerResource": "containerResource",
        "Pods": "pods",
        "Object": "object",
        "External": "external",
    }
    field = source.get(str(metric.get("type")), "")
    spec = metric.get(field) or {}
    name = str(spec.get("name") or (spec.get("metric") or {}).get("name") or "")
    target = spec.get("target") or {}
    for found in current:
        status = found.get(field) or {}
        if name == (status.get("name") or (status.get("metric") or {}).get("name")):
            value = status.get("current") or {}
            for unit in ("averageUtilization", "averageValue", "value"):
                if target.get(unit) is not None and value.get(unit) is not None:
                    return name, float(parse(str(value[unit])) / parse(str(target[unit])))
    return None
