"""What a diagnosis says about a set that quorate is changing. The scenario `change-unfinished` covers a paused rollout."""

from scenarios.cluster import NAMESPACE, ScenarioCluster
from tests.diagnose.test_diagnosing_readers import diagnose_live

from quorate.diagnose.advice.following import advised
from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.request import DiagnosisRequest
from quorate.kube.clock import MINUTE
from quorate.kube.stateful_sets import RECORD_LABEL
from quorate.model.fix import Fix, Patch
from quorate.model.kubectl import shell_lines
from quorate.model.target import Target


def begun(kind: str, **annotations: str) -> Diagnosis:
    """Diagnose a set with a record, after its last member has got a template with these annotations."""
    cluster = ScenarioCluster(2)
    name = cluster.statefulset(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 2}})
    cluster.create(
        "configmaps",
        "v1",
        "ConfigMap",
        f"quorate-change-{name}",
        {},
        metadata={"labels": {RECORD_LABEL: kind}},
        data={},
    )
    if annotations:
        cluster.annotate_template("statefulsets.apps", name, **annotations)
    cluster.run(10 * MINUTE)
    evidence = cluster.evidence()
    obj = evidence.get("statefulsets.apps", NAMESPACE, name)
    assert obj is not None
    return diagnose(evidence, obj)


def test_a_resize_of_a_healthy_set_is_a_problem() -> None:
    found = begun("resize")
    assert found.exit_code == 1
    [finding] = found.findings
    assert "a resize of statefulset/db is in progress, paused or interrupted" in finding.sentence
    assert shell_lines(finding.advice.steps) == ("quorate resize resume statefulset/db -n prod",)


def test_a_bad_rollout_is_aborted_and_not_undone_by_hand() -> None:
    found = begun("rollout", fault="ImagePullBackOff")
    assert found.first is not None and found.first.cause == "image-not-found"
    assert shell_lines(found.first.advice.steps) == ("quorate rollout abort statefulset/db -n prod",)
    assert not any("rollout undo" in c or "partition" in c for f in found.findings for c in shell_lines(f.advice.steps))


def test_a_set_that_an_interrupted_resize_has_deleted() -> None:
    cluster = ScenarioCluster(2)
    name = cluster.statefulset()
    meta = {"labels": {RECORD_LABEL: "resize"}}
    cluster.create("configmaps", "v1", "ConfigMap", f"quorate-change-{name}", {}, metadata=meta, data={})
    cluster.client.delete("statefulsets.apps", NAMESPACE, name, propagation="Orphan")
    cluster.run(MINUTE)
    named = DiagnosisRequest(((Target("StatefulSet", name, NAMESPACE), None),), NAMESPACE)
    for request in (named, DiagnosisRequest((), NAMESPACE)):
        found = diagnose_live(cluster, request)
        assert found.exit_code == 1 and "no lost pod is replaced" in found.diagnoses[0].headline
        assert {f.cause for d in found.diagnoses for f in d.findings} == {"change-unfinished"}


def test_no_advice_patches_a_set_while_its_change_is_recorded() -> None:
    cluster = ScenarioCluster(2)
    name = cluster.statefulset()
    meta = {"labels": {RECORD_LABEL: "resize"}}
    cluster.create("configmaps", "v1", "ConfigMap", f"quorate-change-{name}", {}, metadata=meta, data={})
    evidence = cluster.evidence()
    case = Case(evidence, evidence.get("statefulsets.apps", NAMESPACE, name))
    patch = Patch(case.ref, {"spec": {"template": {"metadata": {"annotations": {"mode": "safe"}}}}})
    assessment = Assessment().proves("its log says so", "log")
    advice = advised(case, assessment.finding("it has the wrong mode", Fix("Set the mode", (patch,)))).advice
    assert shell_lines(advice.steps) == ("quorate resize abort statefulset/db -n prod",)
    assert "quorate resize resume" in advice.title
