"""Two autoscalers have the same pods: two HorizontalPodAutoscalers, or one and a VerticalPodAutoscaler on the same resource."""

from typing import Any

from quorate.diagnose.autoscaling import AUTOSCALERS, failing, target_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Delete, Fix, ObjectRef, Patch

Obj = dict[str, Any]

ID = "autoscalers-conflict"
TITLE = "Two autoscalers scale the same pods"
NEEDS = ("horizontalpodautoscalers.autoscaling", "verticalpodautoscalers.autoscaling.k8s.io")
EXPLAINS = ("autoscaler-without-metrics", "autoscaler-at-maximum", "replicas-overwritten")

VERTICAL = "verticalpodautoscalers.autoscaling.k8s.io"
_NAMED = lazy_regex(r"controlled by multiple HPAs: \[([^\]]+)\]")
_KEY = lazy_regex(r"\{(\S+) [^\s}]+\}|[^\s/{}]+/([^\s/{}]+)")
"""One of them in that message: "{web shop}", or "shop/web"."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "HorizontalPodAutoscaler":
        return None
    kind, name = target_of(case.obj)
    same = [
        a for a in case.evidence.list(AUTOSCALERS, case.namespace) if a is not case.obj and target_of(a) == (kind, name)
    ]
    ambiguous = failing(case, "ScalingActive", "AmbiguousSelector")
    named = _NAMED.search(ambiguous[1]) if ambiguous is not None else None
    others = [str(a["metadata"]["name"]) for a in same]
    names = [go or path for go, path in _KEY.findall(named[1] if named else "")]
    others += [n for n in names if n not in (*others, case.name)]
    if not others:
        return _vertical(case, kind, name)
    assessment = Assessment()
    if same:
        assessment.supports(
            0.8,
            f"{others[0]} has the same target, {kind.lower()} {name}",
            f"HorizontalPodAutoscaler/{others[0]} spec.scaleTargetRef",
        )
    if ambiguous is not None:
        assessment.supports(0.8, ambiguous[1], f"{case.label} condition ScalingActive", ambiguous[2])
    pair = sorted((case.name, *others))
    if not same:
        advice = Fix(
            "Their targets are different, but the selector of one also matches the pods of the other: give each workload a label of its own "
            "in its selector and template. A selector cannot be changed: the workload has to be created again",
            (get("hpa", *pair, n=case.namespace), get("deployments", n=case.namespace, o="wide")),
        )
        sentence = f"autoscalers {' and '.join(pair)} find the same pods, so neither scales"
        return assessment.finding(
            ID, TITLE, sentence, objects=[f"HorizontalPodAutoscaler/{n}" for n in pair], advice=advice
        )
    newest = max(
        (case.obj, *same), key=lambda a: (str(a["metadata"].get("creationTimestamp") or ""), a["metadata"]["name"])
    )
    extra = str(newest["metadata"]["name"])
    advice = Fix(
        f"Keep the one that is meant, with the metrics and limits of both if they are needed, and delete the other. {extra} is the newer one",
        (get("hpa", *pair, n=case.namespace, o="yaml"), Delete(case.ref_to("HorizontalPodAutoscaler", extra))),
        "without any autoscaler the number of pods stays as it is",
    )
    effect = "so neither does" if ambiguous is not None else "and each undoes what the other does"
    sentence = f"autoscalers {' and '.join(pair)} both scale {kind.lower()} {name}, {effect}"
    return assessment.finding(
        ID, TITLE, sentence, objects=[f"HorizontalPodAutoscaler/{n}" for n in (extra, *pair)], advice=advice
    )


def _vertical(case: Case, kind: str, name: str) -> Hypothesis | None:
    """Find a VerticalPodAutoscaler that changes the requests by which this one measures the load."""
    by = {(m.get("resource") or {}).get("name") for m in case.spec.get("metrics") or () if m.get("type") == "Resource"}
    for vertical in case.evidence.list(VERTICAL, case.namespace):
        spec: Obj = vertical["spec"]
        ref = spec.get("targetRef") or {}
        policies = (spec.get("resourcePolicy") or {}).get("containerPolicies") or [{}]
        controlled = {
            r for p in policies if p.get("mode") != "Off" for r in p.get("controlledResources") or ("cpu", "memory")
        }
        if (
            (ref.get("kind"), ref.get("name")) != (kind, name)
            or (spec.get("updatePolicy") or {}).get("updateMode") == "Off"
            or not by & controlled
        ):
            continue
        other, shared = vertical["metadata"]["name"], " and ".join(sorted(map(str, by & controlled)))
        assessment = Assessment().supports(
            0.85,
            f"it changes the requests for {shared}, by which {case.name} measures the load",
            f"VerticalPodAutoscaler/{other} spec",
        )
        advice = Fix(
            f"Let {other} only recommend, or let {case.name} scale by another metric",
            (Patch(ObjectRef.of(vertical), {"spec": {"updatePolicy": {"updateMode": "Off"}}}),),
        )
        sentence = f"autoscalers {case.name} (number of pods) and {other} (their size) both react to {shared} of {kind.lower()} {name}"
        return assessment.finding(
            ID, TITLE, sentence, objects=[case.label, f"VerticalPodAutoscaler/{other}"], advice=advice
        )
    return None
