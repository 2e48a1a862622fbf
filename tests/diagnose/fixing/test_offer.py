"""The advice for an update that is held back agrees with `--fix` and with `quorate rollout`."""

from dataclasses import replace
from typing import Any

import pytest
from scenarios.catalogue import SCENARIOS
from tests.change.cluster import NAME, NAMESPACE, view
from tests.change.group import fails
from tests.diagnose.fixing.test_steps import ON_DELETE, PODS, Group, repair
from tests.diagnose.test_diagnosing_readers import create_scenario, diagnose_live

from quorate.diagnose.advice.checking import with_checked_fixes
from quorate.diagnose.case import Case
from quorate.diagnose.fixing.offer import with_checked_offers
from quorate.diagnose.fixing.session import choose
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.kube.claims import STORAGE_CLASSES, VOLUMES
from quorate.kube.clock import HOUR
from quorate.model.evidence import FORBIDDEN, Evidence, UnreadResource
from quorate.model.fix import Fix, patch_pod_spec
from quorate.model.kubectl import shell_lines
from quorate.model.target import Target
from quorate.sources.simulated import evidence_of_world

PARTITION = {"rollingUpdate": {"partition": 3}}
ROLLOUT = "quorate rollout statefulset/db -n shop"
REQUEST = DiagnosisRequest(((Target("StatefulSet", NAME, NAMESPACE), None),), NAMESPACE)
HELM = {
    "labels": {"app.kubernetes.io/managed-by": "Helm"},
    "annotations": {"meta.helm.sh/release-name": NAME, "meta.helm.sh/release-namespace": NAMESPACE},
}


def held_back(strategy: Any, metadata: Any = None, **fields: Any) -> Group:
    group = Group(**fields)
    spec = {"updateStrategy": strategy, "template": {"metadata": {"annotations": {"new": "yes"}}}}
    group.world.client().patch("statefulsets.apps", NAMESPACE, NAME, {"metadata": metadata or {}, "spec": spec})
    group.world.run_for(HOUR)
    return group


def with_answers(group: Group, **fields: Any) -> Evidence:
    return replace(evidence_of_world(group.world), answers=group.members.ask([group.application]), **fields)


def finding_in(evidence: Evidence) -> Hypothesis:
    return with_checked_offers(with_checked_fixes(diagnose_evidence(evidence, REQUEST), None)).diagnoses[0].first


def offers_fix(advice: Fix) -> bool:
    return any(remedy.to_set is not None for remedy in advice.remedies)


@pytest.mark.parametrize("metadata", [None, HELM], ids=["kubectl", "helm"])
@pytest.mark.parametrize("strategy", [ON_DELETE, PARTITION], ids=["on-delete", "partition"])
def test_replicated_software_gets_a_rollout_and_fix_only_if_that_works(strategy: Any, metadata: Any) -> None:
    group = held_back(strategy, metadata)
    advice = finding_in(with_answers(group)).advice
    assert shell_lines(advice.steps) == (ROLLOUT,)
    result = repair(group)
    assert offers_fix(advice) == (result.state == "fixed")
    assert result.state == "fixed" or ROLLOUT in result.message


def test_members_that_cannot_be_asked_need_a_check() -> None:
    group = held_back(ON_DELETE, false=dict.fromkeys(PODS, fails("forbidden")))
    advice = finding_in(with_answers(group)).advice
    assert shell_lines(advice.steps) == (f"{ROLLOUT} --check-command <command>",)
    assert "--no-exec" in advice.title and not offers_fix(advice)


def test_members_that_were_only_not_asked_need_none() -> None:
    advice = finding_in(evidence_of_world(held_back(ON_DELETE).world)).advice
    assert shell_lines(advice.steps) == (ROLLOUT,) and offers_fix(advice)


@pytest.mark.parametrize("strategy", [ON_DELETE, PARTITION], ids=["on-delete", "partition"])
def test_no_rollout_is_advised_while_a_member_hangs(strategy: Any) -> None:
    evidence = with_answers(held_back(strategy, false={"db-0": fails("timeout")}))
    findings = diagnose_evidence(evidence, REQUEST).diagnoses[0].findings
    assert [finding.advice.withheld for finding in findings if finding.phase == "rollout"] == [True]


def test_fix_is_offered_if_it_only_has_to_read_more() -> None:
    cluster, request, _ = create_scenario(next(one for one in SCENARIOS if one.id == "volume-full.full"))
    assert offers_fix(with_checked_offers(diagnose_live(cluster, request)).diagnoses[0].first.advice)


def test_the_leader_goes_last() -> None:
    group = held_back(ON_DELETE, leaders=("db-2",))
    evidence = with_answers(group, kind="dump")
    finding = finding_in(evidence)
    assert shell_lines(finding.advice.steps)[0] == "kubectl delete pod db-1 -n shop"
    plan = choose(Case(evidence, view(group.world).obj), finding, {})
    assert [step.action.ref.name for step in plan.steps[::2]] == ["db-1", "db-0", "db-2"]


def test_a_change_of_helm_values_is_not_called_useless() -> None:
    advice = finding_in(with_answers(held_back(PARTITION, HELM), kind="dump")).advice
    assert "values of Helm release" in advice.title and not advice.withheld


def test_a_patch_that_restarts_working_members_names_the_safer_command() -> None:
    result = diagnose_evidence(with_answers(held_back({"rollingUpdate": {"partition": 1}})), REQUEST)
    (diagnosis,) = result.diagnoses
    advice = Fix("Move it", (patch_pod_spec(diagnosis.ref, nodeSelector={"disk": "ssd"}),))
    diagnosis = replace(diagnosis, findings=(replace(diagnosis.first, advice=advice),))
    checked = with_checked_offers(replace(result, diagnoses=(diagnosis,)))
    assert f"{ROLLOUT} --template FILE" in checked.diagnoses[0].first.advice.risk


@pytest.mark.parametrize("unread", [(), (UnreadResource(VOLUMES, "", FORBIDDEN),)], ids=["skipped", "forbidden"])
def test_volumes_that_were_not_read_are_not_lost_in_the_copy(unread: Any) -> None:
    whole = evidence_of_world(held_back(PARTITION).world)
    lists = {name: whole.list(name) for name in whole.objects.resources() if name not in (VOLUMES, STORAGE_CLASSES)}
    check = finding_in(Evidence.of_lists(lists, whole.now, kind="dump", unread=unread)).check
    assert check.helps and "its volumes were not read" in check.text
