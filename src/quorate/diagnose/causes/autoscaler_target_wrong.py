"""An autoscaler cannot scale its target: it does not exist, has no replicas to scale, or stands at 0."""

from quorate.diagnose.autoscaling import failing, made_by_keda, target_object, target_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.owners import WORKLOADS
from quorate.kube.suggestions import nearest
from quorate.model.command import describe, get
from quorate.model.fix import Fix, Patch, scale

ID = "autoscaler-target-wrong"
TITLE = "An autoscaler cannot scale its target"
NEEDS = ("horizontalpodautoscalers.autoscaling", "deployments.apps", "statefulsets.apps")
EXPLAINS = ("autoscaler-without-metrics",)


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "HorizontalPodAutoscaler":
        return None
    kind, name = target_of(case.obj)
    target, unable = target_object(case), failing(case, "AbleToScale", "FailedGetScale")
    resource = WORKLOADS.get(kind, "")
    is_absent = target is None and bool(resource) and case.evidence.was_read(resource, case.namespace)
    if is_absent or unable is not None:
        return _unreachable(case, kind, name, is_absent, unable[1] if unable is not None else "")
    disabled = failing(case, "ScalingActive", "ScalingDisabled")
    if disabled is None or made_by_keda(case.obj) or (target is not None and target["spec"].get("replicas")):
        return None
    replicas = int(case.spec.get("minReplicas") or 1)
    assessment = Assessment().supports(0.7, disabled[1], f"{case.label} condition ScalingActive", disabled[2])
    if target is not None:
        assessment.supports(0.3, f"{kind.lower()} {name} has replicas: 0", f"{kind}/{name} spec.replicas")
    advice = Fix(
        "If it was not meant to stand still, start it again: the autoscaler then takes over",
        (scale(case.ref_to(kind, name), replicas),),
    )
    sentence = f"{kind.lower()} {name} was scaled to 0, and autoscaler {case.name} does not scale what stands at 0"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"{kind}/{name}"], advice=advice)


def _unreachable(case: Case, kind: str, name: str, is_absent: bool, message: str) -> Hypothesis | None:
    assessment = Assessment()
    if message:
        assessment.supports(0.85, message, f"{case.label} condition AbleToScale")
    if is_absent:
        assessment.supports(
            0.85, f"there is no {kind.lower()} {name} in {case.namespace}", f"{case.label} spec.scaleTargetRef"
        )
    here = [
        (k, str(o["metadata"]["name"]))
        for k in ("Deployment", "StatefulSet")
        for o in case.evidence.list(WORKLOADS[k], case.namespace)
    ]
    of_name = [k for k, n in here if n == name]
    similar = nearest(name, (n for _, n in here), 1)
    found = (of_name[0], name) if of_name else next((h for h in here if similar and h[1] == similar[0]), None)
    if found is None:
        advice = Fix(
            f"Create {kind.lower()} {name}, or delete the autoscaler if its target is gone for good",
            (get("deployments,statefulsets", n=case.namespace), describe("hpa", case.name, n=case.namespace)),
        )
    else:
        ref = {"apiVersion": "apps/v1", "kind": found[0], "name": found[1]}
        advice = Fix(
            f"Let it scale {found[0].lower()} {found[1]}, if that is meant",
            (Patch(case.ref, {"spec": {"scaleTargetRef": ref}}),),
        )
    problem = "which does not exist" if is_absent or "not found" in message else "whose scale it cannot read"
    sentence = f"autoscaler {case.name} scales {kind.lower()} {name}, {problem}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"{kind}/{name}"], advice=advice)
