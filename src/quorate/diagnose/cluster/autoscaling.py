"""Horizontal and vertical autoscalers, and when a workload was scaled."""

from quorate.diagnose.case import Case
from quorate.diagnose.kind_names import custom_objects
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import field_at, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
_SCALED = lazy_regex(r"Scaled \w+ replica set \S+ (?:to (\d+) from (\d+)|from (\d+) to (\d+))")


def target_of(autoscaler: Obj) -> tuple[str, str]:
    """Return the kind and name of what an autoscaler of any sort scales."""
    ref = autoscaler["spec"].get("scaleTargetRef") or autoscaler["spec"].get("targetRef") or {}
    return str(ref.get("kind") or ""), str(ref.get("name") or "")


def vertical_autoscaler(evidence: Evidence, workload: Obj) -> Obj | None:
    """Return the VerticalPodAutoscaler that overwrites the requests of the workload's pods; None if none does."""
    for scaler in custom_objects(evidence, "verticalpodautoscaler", namespace=namespace_of(workload)):
        is_on = field_at(scaler, "spec", "updatePolicy").get("updateMode") != "Off"
        if is_on and target_of(scaler) == (workload["kind"], name_of(workload)):
            return scaler
    return None


def scalings(case: Case) -> list[tuple[int, int, Instant]]:
    """Return (pods before, pods after, when) for each scaling of a ReplicaSet that events tell, oldest first."""
    return [(int(m[2] or m[3]), int(m[1] or m[4]), e.last) for e in case.events if (m := _SCALED.search(e.message))]


def scaled_up(case: Case) -> tuple[int, int, Instant] | None:
    """Return the last scaling up that still holds. A new ReplicaSet begins at 0: that is an update."""
    last = next((s for s in reversed(scalings(case)) if s[0] < s[1]), None)
    return last if last is not None and last[0] > 0 and last[1] <= case.desired else None
