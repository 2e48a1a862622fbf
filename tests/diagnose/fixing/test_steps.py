"""`--fix` passes the same gate and lock as every other change."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, identities, view
from tests.change.group import NEW, fails, reports
from tests.change.group import Group as BareGroup
from tests.diagnose.fixing.test_session import User

from quorate.change import rollout
from quorate.diagnose.diagnosing import diagnose_world
from quorate.diagnose.fixing.plan import FixResult
from quorate.diagnose.fixing.session import FixRequest, FixTarget, fix
from quorate.diagnose.request import DiagnosisRequest
from quorate.kube.clock import HOUR
from quorate.kube.objects import with_spec
from quorate.model.target import Target

PODS = ("db-0", "db-1", "db-2")
ON_DELETE = {"type": "OnDelete", "rollingUpdate": None}


class Group(BareGroup):
    """With the headless Service, without which no diagnosis ends well."""

    def __post_init__(self) -> None:
        super().__post_init__()
        spec = {"clusterIP": "None", "selector": {"app": NAME}}
        self.world.client().create("services", {"metadata": {"name": NAME, "namespace": NAMESPACE}, "spec": spec})


def repair(group: Group, remedy: str = "", *, ask: bool = True, user: User | None = None, **values: str) -> FixResult:
    request = replace(DiagnosisRequest(((Target("StatefulSet", NAME, NAMESPACE), None),), NAMESPACE), ask=ask)
    target = FixTarget(partial(diagnose_world, group.world), group.writer, group.members)
    return fix(target, FixRequest(request, remedy, values, yes=True), user or User())


def new_template(group: Group, **annotations: str) -> Any:
    template = view(group.world).obj["spec"]["template"]
    template = {**template, "metadata": {**template["metadata"], "annotations": {"new": "yes", **annotations}}}
    return with_spec(template, containers=[{**template["spec"]["containers"][0], "image": NEW}])


def updated(strategy: Any, **annotations: str) -> Group:
    group = Group()
    spec = {"updateStrategy": strategy, "template": new_template(group, **annotations)}
    group.world.client().patch("statefulsets.apps", NAMESPACE, NAME, {"spec": spec})
    group.world.run_for(2 * HOUR)
    return group


def reasons(group: Group) -> list[str]:
    events = sorted(group.world.reader.list("events", NAMESPACE), key=lambda event: event["metadata"]["name"])
    return [event["reason"] for event in events if event.get("reportingComponent") == "quorate"]


@pytest.mark.parametrize("fault", [fails("timeout"), fails("denied"), reports(joined=False)], ids=range(3))
def test_no_working_member_goes_while_a_ready_one_is_not_in_sync(fault: Any) -> None:
    group = updated(ON_DELETE)
    group.false["db-0"] = fault
    before = identities(group.world, "pods")
    result = repair(group, "delete-pod", pod="db-2")
    assert result.state == "refused" and "db-0" in result.message
    assert identities(group.world, "pods") == before


def test_the_members_are_asked_again_after_the_confirmation() -> None:
    group = Group()
    before = identities(group.world, "pods")
    user = User(lambda _: group.false.update({"db-0": fails("timeout")}))
    assert repair(group, "evict-pod", user=user, pod="db-2").state == "failed"
    assert identities(group.world, "pods") == before


def test_a_healthy_group_is_updated_with_a_switchover() -> None:
    group = updated(ON_DELETE)
    assert repair(group, "delete-pod", pod="db-2").state == "fixed"
    assert reasons(group) == ["EvictPod", "SwitchOver", "EvictPod", "EvictPod", "ChangeDone"]
    assert "quorate-change-db" not in identities(group.world, "configmaps")


def test_a_hung_replica_may_be_restarted() -> None:
    group = Group(false={"db-0": fails("timeout")})
    assert repair(group, "delete-pod", pod="db-0").state == "fixed"


def test_members_that_cannot_be_asked_need_no_exec() -> None:
    group = Group(false=dict.fromkeys(PODS, fails("forbidden")))
    refused = repair(group, "evict-pod", pod="db-2")
    assert refused.state == "refused" and "--no-exec" in refused.message
    accepted = repair(group, "evict-pod", ask=False, pod="db-2")
    assert accepted.state == "fixed" and "were not asked" in accepted.fix.risks[-1]


def test_the_controller_is_not_let_loose_on_working_members() -> None:
    group = updated({"rollingUpdate": {"partition": 2}})
    assert "use quorate rollout statefulset/db -n shop;" in repair(group, "partition", to="0").message
    assert "quorate resize" in repair(group, "scale", to="2").message
    assert view(group.world).obj["metadata"]["generation"] == 2


def test_a_bad_update_is_rolled_back_since_only_the_broken_pod_restarts() -> None:
    group = updated({"type": "RollingUpdate"}, **{"sim.quorate.dev/fault": "CrashLoopBackOff"})
    result = repair(group, "fix-then-delete")
    assert result.state == "fixed", result.message


@pytest.mark.parametrize(("remedy", "values"), [("partition", {"to": "0"}), ("evict-pod", {"pod": "db-0"})])
def test_a_paused_rollout_holds_the_lock(remedy: str, values: Any) -> None:
    group = Group()
    assert group.run(partial(rollout.begin, template=new_template(group), plan=rollout.Plan(stop_at=1))).wanted
    result = repair(group, remedy, ask=False, **values)
    assert result.state == "refused" and "a rollout of statefulset/db is in progress" in result.message


def test_a_crashed_member_whose_log_says_that_it_is_ahead_is_not_deleted() -> None:
    group = Group()
    group.world.inject("pod-crashing", pod="db-2", namespace=NAMESPACE)
    group.world.run_for(HOUR)
    container = view(group.world).obj["spec"]["template"]["spec"]["containers"][0]["name"]
    logs = {(NAMESPACE, "db-2", container, True): ["Leaders epoch, 1 is less than accepted epoch, 2"]}

    def with_log(*arguments: Any, **options: Any) -> Any:
        result = diagnose_world(group.world, *arguments, **options)
        return replace(result, evidence=replace(result.evidence, logs=logs))

    request = DiagnosisRequest(((Target("StatefulSet", NAME, NAMESPACE), None),), NAMESPACE)
    target = FixTarget(with_log, group.writer, group.members)
    result = fix(target, FixRequest(request, "delete-pod", {"pod": "db-2"}, yes=True), User())
    assert result.state == "refused" and "db-2 is ahead" in result.message
    assert repair(group, "delete-pod", pod="db-2").state != "refused"
