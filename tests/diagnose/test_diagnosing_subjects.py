"""Any object can be diagnosed, and the cause stands above its consequences."""

from typing import Any

import pytest
from scenarios.targets import parse_target

from quorate.diagnose import detection
from quorate.diagnose.case import Case
from quorate.diagnose.causes import Cause, load
from quorate.diagnose.causes.autoscaling import autoscalers_conflict
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, diagnose_evidence
from quorate.diagnose.target import AmbiguousTargetError, resolve
from quorate.diagnose.workload import ALONE, OTHERS
from quorate.kube import api_resources
from quorate.kube.objects import WORKLOADS
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import ObjectRef
from quorate.model.target import Target, TargetError

Obj = dict[str, Any]
LABELS = {"app": "web"}


def obj(kind: str, name: str, version: str = "v1", *, owner: Obj | None = None, **fields: Any) -> Obj:
    meta: Obj = {"name": name, "namespace": "shop", "uid": f"{kind}-{name}", "labels": LABELS}
    if owner is not None:
        ref = {"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["metadata"]["name"]}
        meta["ownerReferences"] = [{**ref, "uid": owner["metadata"]["uid"], "controller": True}]
    return {"apiVersion": version, "kind": kind, "metadata": meta, **fields}


def deployment(name: str, app: str, owner: Obj | None = None) -> Obj:
    template = {"metadata": {"labels": {"app": app}}, "spec": {"containers": []}}
    spec = {"replicas": 0, "selector": {"matchLabels": {"app": app}}, "template": template}
    return obj("Deployment", name, "apps/v1", owner=owner, spec=spec)


GADGET = obj("Gadget", "spinner", "example.com/v1", spec={"size": 3})
OBJECTS = [
    GADGET,
    deployment("web", "web"),
    deployment("caller", "caller"),
    deployment("made", "made", GADGET),
    obj("Service", "front", spec={"selector": LABELS}),
    obj(
        "HorizontalPodAutoscaler",
        "scaler",
        "autoscaling/v2",
        spec={"scaleTargetRef": {"kind": "Deployment", "name": "web"}},
    ),
    obj("Ingress", "door", "networking.k8s.io/v1", spec={"defaultBackend": {"service": {"name": "front"}}}),
    obj("CronJob", "nightly", "batch/v1", spec={"schedule": "0 1 * * *"}),
    obj("ConfigMap", "settings", data={}),
]


@pytest.fixture
def evidence() -> Evidence:
    return Evidence(collect(OBJECTS), 0)


@pytest.mark.parametrize(
    ("word", "labels"),
    [
        ("svc/front", ["Service/front", "Deployment/web"]),
        ("hpa/scaler", ["HorizontalPodAutoscaler/scaler", "Deployment/web"]),
        ("ing/door", ["Ingress/door", "Service/front", "Deployment/web"]),
        ("cj/nightly", ["CronJob/nightly"]),
        ("gadget/spinner", ["Gadget/spinner", "Deployment/made"]),
        ("gadgets.example.com/spinner", ["Gadget/spinner", "Deployment/made"]),
        ("cm/settings", ["ConfigMap/settings"]),
        ("spinner", ["Gadget/spinner", "Deployment/made"]),
        ("nightly", ["CronJob/nightly"]),
    ],
)
def test_an_object_comes_before_what_it_concerns(evidence: Evidence, word: str, labels: list[str]) -> None:
    target = parse_target([word], "shop")
    assert target is not None
    assert [f"{o['kind']}/{o['metadata']['name']}" for o in resolve(evidence, target)] == labels


def test_a_kind_that_nothing_has(evidence: Evidence) -> None:
    with pytest.raises(TargetError, match=r"no such kind: widget \(neither built in nor among what was read\)"):
        resolve(evidence, Target("widget", "spinner"))


def test_no_cause_stumbles_over_any_kind() -> None:
    """Causes look at `case.kind`: one that is made for workloads finds nothing in other objects."""
    for resource in api_resources.built_in_resources():
        if resource.stored and resource.kind not in (*WORKLOADS, *ALONE):
            made = obj(resource.kind, "x", resource.api_version)
            case = Case(Evidence(collect([made, *OBJECTS]), 0), made)
            found = [f for c in load() if (f := c.detect(case)) is not None]
            assert not found or resource.kind in OTHERS, resource.kind


def test_healthy_objects_without_pods_are_not_listed(evidence: Evidence) -> None:
    workloads = {"Deployment/web", "Deployment/caller", "Deployment/made"}
    shown = diagnose_evidence(evidence, DiagnosisRequest(namespace="shop")).diagnoses
    assert {d.label for d in shown} == workloads
    everything = diagnose_evidence(evidence, DiagnosisRequest(namespace="shop", healthy=True)).diagnoses
    assert {d.label for d in everything} == workloads | {
        "Gadget/spinner",
        "Service/front",
        "HorizontalPodAutoscaler/scaler",
        "Ingress/door",
        "CronJob/nightly",
    }


def _detect(case: Case) -> Hypothesis | None:
    """The Service is at fault, "web" is not reached through it, and "caller" needs "web"."""
    causes = {
        "front": None,
        "web": ObjectRef("Service", "shop", "front"),
        "caller": ObjectRef("Deployment", "shop", "web"),
    }
    if case.name not in causes:
        return None
    found = Assessment().proves("it was seen")
    return found.finding(f"{case.name} does not work", caused_by=causes[case.name])


def test_the_cause_stands_above_its_consequences(evidence: Evidence, monkeypatch: pytest.MonkeyPatch) -> None:
    def fails(name: str) -> Cause:
        return Cause(
            f"{name}-fails",
            f"{name} fails",
            (),
            "run",
            "reason",
            lambda case: _detect(case) if case.name == name else None,
        )

    monkeypatch.setattr(detection, "load", lambda: tuple(map(fails, ("front", "web", "caller"))))
    service = ObjectRef("Service", "shop", "front")
    result = diagnose_evidence(evidence, DiagnosisRequest(namespace="shop"))
    assert [(d.label, d.caused_by) for d in result.diagnoses if d.verdict == "problem"] == [
        ("Service/front", None),
        ("Deployment/caller", service),
        ("Deployment/web", service),
    ]
    (caller,) = diagnose_evidence(
        evidence, DiagnosisRequest(((Target("Deployment", "caller", "shop"), None),))
    ).diagnoses
    assert [(f.cause, f.explained_by) for f in caller.findings] == [
        ("front-fails", ""),
        ("caller-fails", "front-fails"),
    ]
    assert diagnosis_formats(DiagnosisResult(evidence, (caller,))).envelope()["diagnoses"][0]["causedBy"] == {
        "kind": "Service",
        "namespace": "shop",
        "name": "front",
    }
    for output in ("markdown", "html"):
        assert "deployment/caller in shop: " in (
            text := diagnosis_formats(DiagnosisResult(evidence, (caller,))).render(output)
        )
        assert "problem, caused by service/front" in text


def test_two_objects_that_blame_each_other(evidence: Evidence, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each finding holds only if the other object has a problem, and only one has: that is the cause of both."""

    def detect(case: Case) -> Hypothesis | None:
        other = {"web": "caller", "caller": "web"}.get(case.name)
        found = Assessment().proves("it was seen")
        return found.finding("s", caused_by=ObjectRef("Deployment", "shop", other)) if other else None

    def detect_crash(case: Case) -> Hypothesis | None:
        return Assessment().suggests("it was seen").finding("s") if case.name == "web" else None

    causes = (
        Cause("other-fails", "t", (), "run", "reason", detect),
        Cause("crash", "t", (), "run", "reason", detect_crash),
    )
    monkeypatch.setattr(detection, "load", lambda: causes[:1])
    assert not any(d.findings for d in diagnose_evidence(evidence, DiagnosisRequest(namespace="shop")).diagnoses)
    monkeypatch.setattr(detection, "load", lambda: causes)
    result = diagnose_evidence(Evidence(collect(OBJECTS), 0), DiagnosisRequest(namespace="shop"))
    assert [(d.name, d.first.cause) for d in result.diagnoses if d.first is not None] == [
        ("web", "crash"),
        ("caller", "crash"),
    ]


def test_an_ambiguous_name() -> None:
    evidence = Evidence(collect([*OBJECTS, obj("Service", "nightly", spec={})]), 0)
    with pytest.raises(AmbiguousTargetError, match="service/nightly -n shop, cronjob/nightly -n shop"):
        resolve(evidence, Target("", "nightly"))


def test_two_autoscalers_are_named_as_in_the_controllers_message() -> None:
    """It prints Go's form of a key: {NAME NAMESPACE}."""
    message = "pods by selector app=web are controlled by multiple HPAs: [{one shop} {two shop}]"
    status = {
        "conditions": [{"type": "ScalingActive", "status": "False", "reason": "AmbiguousSelector", "message": message}]
    }
    spec = {"scaleTargetRef": {"kind": "Deployment", "name": "web"}}
    one, two = (obj("HorizontalPodAutoscaler", n, "autoscaling/v2", spec=spec, status=status) for n in ("one", "two"))
    for objects in ([one, two], [one]):
        finding = autoscalers_conflict.detect(Case(Evidence(collect(objects), 0), one))
        assert finding is not None and finding.sentence.startswith("autoscalers one and two ")
