"""`--fix` passes the same gate and lock as every other change."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, identities, statefulset, view
from tests.change.group import NEW, fails, reports
from tests.change.group import Group as BareGroup
from tests.diagnose.fixing.test_session import User

from quorate.change import drain, rollout
from quorate.diagnose.diagnosing import diagnose_world
from quorate.diagnose.fixing.plan import FixResult
from quorate.diagnose.fixing.session import FixRequest, FixTarget, fix
from quorate.diagnose.request import DiagnosisRequest
from quorate.engine.ownership import managers_of
from quorate.engine.runner import send
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.objects import with_metadata, with_spec
from quorate.model.storage.claim_usage import DELETE_AFTER
from quorate.model.target import Target

PODS = ("db-0", "db-1", "db-2")
PARALLEL = {"spec.podManagementPolicy": "Parallel"}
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


def test_the_plan_shows_the_switchover_of_a_later_step() -> None:
    steps = [result.step for result in repair(updated(ON_DELETE), "delete-pod", pod="db-2").steps]
    assert [step.action.ref.name for step in steps if "after a switchover" in step.summary] == ["db-1"]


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


def with_image(old: str, new: str, strategy: Any) -> Group:
    group = Group(image=old)
    template = view(group.world).obj["spec"]["template"]
    template = with_spec(template, containers=[{**template["spec"]["containers"][0], "image": new}])
    spec = {"updateStrategy": strategy, "template": template}
    group.world.client().patch("statefulsets.apps", NAMESPACE, NAME, {"spec": spec})
    group.world.run_for(5 * MINUTE)
    return group


@pytest.mark.parametrize(
    ("strategy", "remedy", "values"),
    [
        (ON_DELETE, "delete-pod", {"pod": "db-2"}),
        (ON_DELETE, "evict-pod", {"pod": "db-2"}),
        ({"rollingUpdate": {"partition": 3}}, "partition", {"to": "0"}),
    ],
)
def test_no_pod_gets_a_version_that_refuses_its_data(strategy: Any, remedy: str, values: Any) -> None:
    result = repair(with_image("redis:8.0", "redis:6.2", strategy), remedy, ask=False, **values)
    assert result.state == "refused" and "8.0 to 6.2" in result.message


def test_a_pod_below_the_partition_keeps_its_version_and_may_go() -> None:
    group = with_image("redis:8.0", "redis:6.2", {"rollingUpdate": {"partition": 3}})
    assert repair(group, "evict-pod", ask=False, pod="db-2").steps[0].state == "done"


def test_no_rollback_to_a_version_that_refuses_the_data() -> None:
    result = repair(with_image("redis:6.2", "redis:8.0", {}), "undo", ask=False, to="1")
    assert result.state == "refused" and "do not roll back" in result.message


@pytest.mark.parametrize(
    ("field", "value"),
    [("spec.replicas", "1"), ("spec.ordinals.start", "2"), ("spec.template.spec.containers.db.image", NEW)],
)
def test_a_recreation_takes_no_pod_down(field: str, value: str) -> None:
    result = repair(Group(), "recreate", **{field: value})
    assert result.state == "refused" and "restart or remove pods" in result.message


def test_a_recreation_does_not_forget_a_rollout() -> None:
    result = repair(updated({"rollingUpdate": {"partition": 2}}), "recreate", **PARALLEL)
    assert result.state == "refused" and "finish the rollout" in result.message


def test_a_recreation_keeps_the_field_managers() -> None:
    group = Group()
    assert repair(group, "recreate", **PARALLEL).state == "fixed"
    assert [entry["manager"] for entry in managers_of(view(group.world).obj)] == ["kubectl"]


def test_the_node_of_a_drain_is_not_uncordoned() -> None:
    group = Group()
    record = drain.Record(("node-0",), "", drain.DrainOptions())
    send(drain.cordon(group.world.get("nodes", "", "node-0"), record), group.writer)
    result = repair(group, "uncordon", node="node-0")
    assert result.state == "refused" and "quorate drain abort node-0" in result.message


def scaled(replicas: int) -> Group:
    group = Group(image="db:1", leaders=())
    group.world.client().patch("statefulsets.apps", NAMESPACE, NAME, {"spec": {"replicas": replicas}})
    group.world.run_for(3 * MINUTE)
    return group


def test_the_pvc_of_a_stopped_database_is_not_removed() -> None:
    assert "is stopped" in repair(scaled(0), "remove-claim", claim="data-db-0").message


def test_a_marked_pvc_is_not_removed() -> None:
    group = scaled(2)
    mark = {"metadata": {"annotations": {DELETE_AFTER: "2200-01-01"}}}
    group.world.client().patch("persistentvolumeclaims", NAMESPACE, "data-db-2", mark)
    assert "marked to be kept" in repair(group, "remove-claim", claim="data-db-2").message


def test_a_pvc_without_a_pod_is_under_the_lock_of_its_statefulset() -> None:
    group = scaled(2)
    send(rollout.begin(view(group.world), new_template(group), rollout.Plan()), group.writer)
    assert "is in progress" in repair(group, "remove-claim", claim="data-db-2").message


def test_a_pvc_that_may_have_the_data_of_a_renamed_statefulset_is_not_removed() -> None:
    group = scaled(3)
    client = group.world.client()
    client.create("statefulsets.apps", with_metadata(statefulset(replicas=1), name="old"))
    group.world.run_for(HOUR)
    client.delete("statefulsets.apps", NAMESPACE, "old")
    client.delete("statefulsets.apps", NAMESPACE, NAME)
    for name in PODS:
        client.delete("persistentvolumeclaims", NAMESPACE, f"data-{name}")
    group.world.run_for(3 * MINUTE)
    client.create("statefulsets.apps", statefulset(replicas=1))
    group.world.run_for(3 * MINUTE)
    assert "its data may be in PVC data-old-0" in repair(group, "remove-claim", claim="data-old-0").message
    assert "data-old-0" in identities(group.world, "persistentvolumeclaims")
