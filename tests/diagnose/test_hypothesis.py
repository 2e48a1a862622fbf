"""How certain answers are, and in which order they come."""

from scenarios.cluster import ScenarioCluster

from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.engine import diagnose
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef


def test_an_exit_code_is_no_certain_reason() -> None:
    """That the application exits is certain. Why it does, this answer does not say."""
    cluster = ScenarioCluster(3)
    name = cluster.deployment(annotations={"fault": "CrashLoopBackOff"}, wait=False)
    cluster.run(10 * MINUTE)
    diagnosis = diagnose(cluster.evidence(), cluster.get("deployments.apps", name))
    assert diagnosis.first is not None and diagnosis.first.cause == "crash-application"
    assert diagnosis.first.grade == "cause unknown"


WEB: Obj = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web", "namespace": "shop", "uid": "1"}}


def test_objects_become_labels_each_once() -> None:
    objects = [WEB, None, ObjectRef("Node", "", "a"), "Service/web"]
    found = Assessment("Pod/web-0").suggests("seen").finding("It fails", Fix("Wait"), objects)
    assert found is not None and found.objects == ("Service/web", "Node/a")


def test_a_finding_is_about_the_objects_of_its_assessment() -> None:
    found = Assessment("Pod/web-0").suggests("seen").finding("It fails")
    assert found is not None and found.objects == ("Pod/web-0",)


def test_a_cause_adds_its_id_its_title_and_the_diagnosed_object() -> None:
    @cause("It does not answer", "requests")
    def service_silent(case: Case) -> Hypothesis | None:
        return Assessment().suggests("seen").finding("It fails")

    found = service_silent.detect(Case(Evidence.of_lists({}, 0), WEB))
    assert found is not None
    assert (found.cause, found.title, found.objects) == ("service-silent", "It does not answer", ("Service/web",))


def test_a_result_is_remembered_for_each_evidence_and_object() -> None:
    @remembered
    def result(evidence: Evidence, obj: Obj) -> object:
        return object()

    one, other = Evidence.of_lists({}, 0), Evidence.of_lists({}, 0)
    assert result(one, WEB) is result(one, dict(WEB))
    assert result(one, WEB) is not result(other, WEB)
    assert result(one, WEB) is not result(one, {"metadata": {"uid": "2"}})
