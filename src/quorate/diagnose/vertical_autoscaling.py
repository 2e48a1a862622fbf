"""VerticalPodAutoscalers, which write the requests of the pods that they create: a request in the pod template has no effect."""

from quorate.diagnose.kind_names import kinds_of_custom_resources
from quorate.kube import Obj
from quorate.model.evidence import Evidence


def vertical_autoscaler(evidence: Evidence, workload: Obj) -> Obj | None:
    """Return the VerticalPodAutoscaler that sets the requests of the workload's pods; None if there is none, or it only recommends."""
    kind, name = workload["kind"], workload["metadata"]["name"]
    for resource in kinds_of_custom_resources(evidence).get("verticalpodautoscaler", ()):
        for autoscaler in evidence.list(resource, workload["metadata"].get("namespace", "")):
            target = autoscaler["spec"].get("targetRef") or {}
            mode = (autoscaler["spec"].get("updatePolicy") or {}).get("updateMode") or "Auto"
            if (target.get("kind"), target.get("name")) == (kind, name) and mode != "Off":
                return autoscaler
    return None
