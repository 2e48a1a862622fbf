"""Faults of a world are diagnosed, fixed and verified; and the reasons for which a fix is refused."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.targets import parse_target

from quorate.diagnose.diagnosing import diagnose_world
from quorate.diagnose.fixing.plan import FixResult
from quorate.diagnose.fixing.session import FixRequest, FixTarget, fix, fix_each
from quorate.diagnose.report.fixing import FixPrinter, fix_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.inputs.simulation import simulated_members
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.fix import Delete
from quorate.model.status.health import NO_PROBLEM
from quorate.simulator.world import World
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.simulated import WorldTransport

Obj = dict[str, Any]
STS, DEPLOY, CLAIMS = "statefulsets.apps", "deployments.apps", "persistentvolumeclaims"


def world_target(world: World) -> FixTarget:
    return FixTarget(partial(diagnose_world, world), ClusterWriter(WorldTransport(world)), simulated_members(world))


@dataclass
class User:
    """A console whose `agree` sees each plan."""

    agree: Callable[[FixResult], bool] = lambda _: True
    answer: bool = False

    def show_plan(self, result: FixResult) -> None:
        self.answer = self.agree(result)

    def ask(self) -> bool:
        return self.answer

    def step(self, event: Any) -> None: ...

    def note(self, notes: Any) -> None: ...


@pytest.fixture
def cluster() -> ScenarioCluster:
    return ScenarioCluster(5)


def question(target: str) -> DiagnosisRequest:
    return DiagnosisRequest(((parse_target([target], NAMESPACE), None),), NAMESPACE)  # type: ignore[arg-type]


def repair(
    cluster: ScenarioCluster,
    target: str,
    remedy: str = "",
    *,
    yes: bool = True,
    within: int = 5 * MINUTE,
    dry_run: bool = False,
    meanwhile: Callable[[], object] | None = None,
    **values: str,
) -> FixResult:
    """`meanwhile` runs between the plan and its execution."""

    def agree(shown: FixResult) -> bool:
        if meanwhile is not None:
            meanwhile()
        return yes

    request = question(target)
    given = {k.replace("__", ".").replace("_", "-"): v for k, v in values.items()}
    return fix(
        world_target(cluster.world),
        FixRequest(request, remedy, given, yes=yes, dry_run=dry_run, within=within),
        User(agree),
    )


def report(result: FixResult) -> Any:
    return fix_formats([result]).envelope()["fixes"][0]


def verbs(result: FixResult) -> list[str]:
    return [s["verb"] for s in report(result)["steps"]]


def bad_update(cluster: ScenarioCluster, **spec: Any) -> str:
    """A revision that never gets ready has stopped the rollout of a set."""
    name = cluster.statefulset(**spec)
    cluster.annotate_template(STS, name, fault="CrashLoopBackOff")
    cluster.run(3 * MINUTE)
    return f"sts/{name}"


def bad_parallel(cluster: ScenarioCluster) -> str:
    return bad_update(cluster, podManagementPolicy="Parallel")


def of_cause(cause: str) -> Callable[[ScenarioCluster], str]:
    """Return the first fault of the catalogue with this cause."""
    return next(c.faulty_variant for c in SCENARIOS if c.cause == cause)


# -- what is repaired


@dataclass
class FixCase:
    id: str
    fault: Callable[[ScenarioCluster], str]
    remedy: str
    cause: str
    verbs: list[str]


def paused(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.edit(DEPLOY, name, lambda o: o["spec"].update(paused=True))
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(10 * MINUTE)
    return f"deployment/{name}"


def bad_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.annotate_template(DEPLOY, name, fault="ImagePullBackOff")
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def full_of_revisions(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.create(
        "resourcequotas", "v1", "ResourceQuota", "history", {"hard": {"count/controllerrevisions.apps": "1"}}
    )
    cluster.run(5 * SECOND)
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(10 * MINUTE)
    return f"sts/{name}"


REPAIRED = [
    FixCase("broken rollback", of_cause("broken-rollback"), "delete-pod", "broken-rollback", ["delete"]),
    FixCase(
        "bad update of an ordered set", bad_update, "fix-then-delete", "crash-application", ["patch", "watch", "delete"]
    ),
    FixCase("bad update of a parallel set", bad_parallel, "undo", "crash-application", ["patch"]),
    FixCase("bad update of a Deployment", bad_deployment, "undo", "image-not-found", ["patch"]),
    FixCase("forgotten partition", of_cause("partition-forgotten"), "partition", "partition-forgotten", ["patch"]),
    FixCase("OnDelete", of_cause("on-delete-drift"), "delete-pod", "on-delete-drift", ["evict", "watch"] * 3),
    FixCase("paused", paused, "resume", "deployment-paused", ["patch"]),
    FixCase("quota", of_cause("quota-exceeded"), "quota", "quota-exceeded", ["patch"]),
    FixCase("quota of revisions", full_of_revisions, "quota", "writes-rejected", ["patch"]),
    FixCase("budget", of_cause("budget-blocks"), "budget", "budget-blocks", ["patch"]),
    FixCase("cordoned", of_cause("nodes-cordoned"), "uncordon", "nodes-cordoned", ["patch"]),
    FixCase(
        "bootstrap deadlock",
        of_cause("bootstrap-deadlock"),
        "start-together",
        "bootstrap-deadlock",
        ["patch", "delete", "watch", "create"],
    ),
    FixCase("anti-affinity", of_cause("anti-affinity"), "scale", "anti-affinity", ["patch"]),
]


@pytest.mark.parametrize("case", REPAIRED, ids=lambda c: c.id)
def test_the_workload_is_healthy_afterwards(cluster: ScenarioCluster, case: FixCase) -> None:
    target = case.fault(cluster)
    result = repair(cluster, target)
    assert result.state == "fixed", (result.message, result.headline)
    assert (result.cause, result.fix and result.fix.remedy) == (case.cause, case.remedy)
    assert result.after in NO_PROBLEM
    assert verbs(result) == case.verbs
    assert result.exit_code == 0 and not result.left


# -- remedies that the user names


def test_resources(cluster: ScenarioCluster) -> None:
    target = of_cause("crash-out-of-memory")(cluster)
    assert "specify the resources of app" in repair(cluster, target).message
    result = repair(cluster, target, memory="512Mi")
    assert result.fix is not None and result.fix.remedy == "resources", result.message
    name = target.partition("/")[2]
    resource = STS if "stateful" in target else DEPLOY
    main = cluster.get(resource, name)["spec"]["template"]["spec"]["containers"][0]
    assert main["resources"]["limits"]["memory"] == "512Mi"
    assert "+" in report(result)["steps"][0]["diff"]


def test_recreate_keeps_pods_and_claims(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    before = {p["metadata"]["uid"] for p in cluster.pods(name)}
    result = repair(cluster, f"sts/{name}", "recreate", spec__podManagementPolicy="Parallel")
    assert result.state == "fixed", result.message
    assert verbs(result) == ["delete", "watch", "create"]
    assert cluster.get(STS, name)["spec"]["podManagementPolicy"] == "Parallel"
    assert {p["metadata"]["uid"] for p in cluster.pods(name)} == before


def test_expand(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    for found in cluster.client.list("storageclasses.storage.k8s.io"):
        cluster.edit(
            "storageclasses.storage.k8s.io",
            found["metadata"]["name"],
            lambda o: o.update(allowVolumeExpansion=True),
            "",
        )
    claim = f"data-{name}-0"
    assert repair(cluster, f"pvc/{claim}", "expand").message.startswith("specify the size")
    result = repair(cluster, f"pvc/{claim}", "expand", size="2Gi")
    assert result.state == "fixed", result.message
    assert cluster.get(CLAIMS, claim)["spec"]["resources"]["requests"]["storage"] == "2Gi"
    assert "cannot shrink" in repair(cluster, f"pvc/{claim}", "expand", size="1Gi").message


def test_what_a_new_replica_claims_is_changed_by_recreating(cluster: ScenarioCluster) -> None:
    """As the remedy `expand` advises."""
    name = cluster.statefulset()
    shown = repair(cluster, f"sts/{name}", "expand", dry_run=True, claim=f"data-{name}-0", size="2Gi")
    advice = next(risk for risk in report(shown)["plan"]["risks"] if "--remedy recreate" in risk)
    field, _, size = advice.partition("--param ")[2].partition("=")
    place = world_target(cluster.world)
    result = fix(place, FixRequest(question(f"sts/{name}"), "recreate", {field: size}, yes=True), User())
    assert result.state == "fixed", result.message
    assert repair(cluster, f"sts/{name}", "scale", to="4").state == "fixed"
    sizes = [cluster.get(CLAIMS, f"data-{name}-{i}")["spec"]["resources"]["requests"]["storage"] for i in (0, 3)]
    assert sizes == ["1Gi", "2Gi"]


def test_a_partition_is_raised(cluster: ScenarioCluster) -> None:
    """It stops an update before it reaches more pods; those that have it keep it."""
    name = cluster.statefulset(annotations={"ready_after": "60s"}, wait=False)
    cluster.run(5 * MINUTE)
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(20 * SECOND)
    result = repair(cluster, f"sts/{name}", "partition", to="2")
    assert verbs(result) == ["patch"] and "partition of 2 keeps" in result.headline, "which is what was asked for"
    cluster.run(10 * MINUTE)
    images = [p["spec"]["containers"][0]["image"].rpartition(":")[2] for p in cluster.pods(name)]
    assert images == ["1.0", "1.0", "2.0"]
    assert repair(cluster, f"sts/{name}", "partition", to="0").state == "fixed"
    assert all(p["spec"]["containers"][0]["image"].endswith("2.0") for p in cluster.pods(name))


def test_pause_and_scale(cluster: ScenarioCluster) -> None:
    name = cluster.deployment()
    assert repair(cluster, f"deploy/{name}", "pause").state == "fixed"
    assert cluster.get(DEPLOY, name)["spec"]["paused"] is True
    assert "already paused" in repair(cluster, f"deploy/{name}", "pause").message
    assert repair(cluster, f"deploy/{name}", "scale", to="5").state == "fixed"
    assert len(cluster.pods(name)) == 5


def test_evict_and_cordon(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    uid = cluster.get("pods", f"{name}-0")["metadata"]["uid"]
    assert repair(cluster, f"pod/{name}-0", "evict-pod").state == "fixed"
    assert cluster.get("pods", f"{name}-0")["metadata"]["uid"] != uid
    assert repair(cluster, "node/node-0", "cordon").state in ("fixed", "refused")
    assert repair(cluster, f"sts/{name}", "cordon", node="node-1").state == "fixed"
    assert cluster.get("nodes", "node-1", "")["spec"]["unschedulable"] is True
    assert repair(cluster, f"sts/{name}", "uncordon", node="node-1").state == "fixed"
    assert not cluster.get("nodes", "node-1", "")["spec"].get("unschedulable")


# -- orphan claims


def scaled_down(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=2))
    cluster.run(MINUTE)
    return name


def test_deleting_an_orphan_claim_requires_yes(cluster: ScenarioCluster) -> None:
    name = scaled_down(cluster)
    claim = f"data-{name}-2"
    request = question(f"sts/{name}")
    result = fix(world_target(cluster.world), FixRequest(request, "remove-claim", {"claim": claim}), User())
    assert result.state == "refused" and "--yes" in result.message, "agreeing at the prompt is not enough"
    assert any("holds 1Gi" in fact for fact in result.fix.facts)
    assert cluster.get(CLAIMS, claim)
    result = repair(cluster, f"sts/{name}", "remove-claim", claim=claim)
    assert result.state == "fixed", result.message
    assert all(c["metadata"]["name"] != claim for c in cluster.client.list(CLAIMS, NAMESPACE))


@pytest.mark.parametrize("number", [0, 1])
def test_a_claim_in_use_is_kept(cluster: ScenarioCluster, number: int) -> None:
    name = scaled_down(cluster)
    result = repair(cluster, f"sts/{name}", "remove-claim", claim=f"data-{name}-{number}")
    assert result.state == "refused" and "is in use" in result.message


def test_a_claim_of_a_missing_replica_is_kept(cluster: ScenarioCluster) -> None:
    """No pod mounts it at present, but its pod will be recreated."""
    name = cluster.statefulset()
    cluster.inject("controller-stopped", controller="statefulset")
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    cluster.run(MINUTE)
    result = repair(cluster, f"sts/{name}", "remove-claim", claim=f"data-{name}-1")
    assert "belongs to replica 1" in result.message


def test_a_claim_of_a_cron_job_is_kept(cluster: ScenarioCluster) -> None:
    name = scaled_down(cluster)
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{name}-2"}}
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "backup"}], "volumes": [volume]}
    cluster.create(
        "cronjobs.batch",
        "batch/v1",
        "CronJob",
        "backup",
        {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": pod}}}},
    )
    assert "CronJob backup mounts it" in repair(cluster, f"sts/{name}", "remove-claim", claim=f"data-{name}-2").message


def test_a_claim_with_an_owner_is_kept(cluster: ScenarioCluster) -> None:
    name = scaled_down(cluster)
    claim = f"data-{name}-2"
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "scratch", "uid": cluster.pods(name)[0]["metadata"]["uid"]}
    cluster.edit(CLAIMS, claim, lambda o: o["metadata"].update(ownerReferences=[owner]))
    assert "pod/scratch owns it" in repair(cluster, f"sts/{name}", "remove-claim", claim=claim).message


def test_other_remedies_delete_no_claims(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset(
        persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete", "whenDeleted": "Delete"}, replicas=5
    )
    assert "their data would be lost" in repair(cluster, f"sts/{name}", "scale", to="4").message
    assert "whenDeleted" in repair(cluster, f"sts/{name}", "recreate", spec__podManagementPolicy="Parallel").message


# -- what keeps a machine from acting


def stopped(result: FixResult, message: str) -> None:
    assert result.state == "refused", result
    assert message in result.message
    assert result.exit_code == 2


def test_a_refusal_is_a_few_short_lines(cluster: ScenarioCluster, capsys: pytest.CaptureFixture[str]) -> None:
    result = repair(cluster, of_cause("node-lost")(cluster))
    FixPrinter(None, err=False).end(result)
    left, reason, by_hand, *commands = capsys.readouterr().out.splitlines()
    assert left == f"{result.label} was not changed: {result.headline}"
    assert reason == "  no remedy for node-lost can be run automatically"
    assert by_hand.startswith("  manual fix: ") and any(c.startswith("    kubectl ") for c in commands)
    assert "automatically; manual fix: " in report(result)["message"]


@pytest.mark.parametrize(("remedy", "values"), [("resources", {"memory": "2Gi"}), ("undo", {"to": "1"})])
def test_a_new_template_does_not_restart_a_needed_member_before_the_broken_one(
    cluster: ScenarioCluster, remedy: str, values: dict[str, str]
) -> None:
    name = cluster.statefulset(podManagementPolicy="Parallel", container={"resources": {"limits": {"memory": "1Gi"}}})
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(5 * MINUTE)
    cluster.inject("pod-crashing", pod=f"{name}-0", namespace=NAMESPACE, exit_code=137)
    cluster.run(3 * MINUTE)
    before = {pod["metadata"]["uid"] for pod in cluster.pods(name)}
    result = repair(cluster, f"sts/{name}", remedy, **values)
    assert {pod["metadata"]["uid"] for pod in cluster.pods(name)} == before
    stopped(result, "would not reach its broken pods first")


def test_the_majority(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    ill = cluster.get("pods", f"{name}-1")
    meta = {
        **ill["metadata"],
        "annotations": {**(ill["metadata"].get("annotations") or {}), "sim.quorate.dev/ready": "false"},
    }
    cluster.client.update("pods", {**ill, "metadata": meta})
    cluster.run(MINUTE)
    stopped(repair(cluster, f"sts/{name}", "delete-pod", pod=f"{name}-0"), "majority is 2")
    stopped(repair(cluster, f"sts/{name}", "scale", to="1"), "majority is 2")


def test_the_budget(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset(replicas=5)
    cluster.create(
        "poddisruptionbudgets.policy",
        "policy/v1",
        "PodDisruptionBudget",
        name,
        {"minAvailable": 5, "selector": {"matchLabels": {"app": name}}},
    )
    cluster.run(5 * SECOND)
    for remedy in ("delete-pod", "evict-pod"):
        stopped(
            repair(cluster, f"sts/{name}", remedy, pod=f"{name}-0"),
            f"PodDisruptionBudget {name} allows no disruption now",
        )


def test_an_operator(cluster: ScenarioCluster) -> None:
    name = bad_update(cluster).partition("/")[2]
    kafka = {"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "name": "prod", "uid": "k", "controller": True}
    cluster.edit(STS, name, lambda o: o["metadata"].update(ownerReferences=[kafka]))
    cluster.run(SECOND)
    stopped(repair(cluster, f"sts/{name}"), "kafka.kafka.strimzi.io/prod (an operator) owns")
    stopped(repair(cluster, f"sts/{name}", "delete-pod", pod=f"{name}-2"), "an operator")


def test_a_gitops_tool(cluster: ScenarioCluster) -> None:
    name = bad_update(cluster).partition("/")[2]
    cluster.edit(STS, name, lambda o: o["metadata"].update(labels={"argocd.argoproj.io/instance": "shop"}))
    stopped(repair(cluster, f"sts/{name}"), "Argo CD owns")
    # Pods are not in the Git repository, so deleting one does not conflict with it.
    assert repair(cluster, f"sts/{name}", "delete-pod", pod=f"{name}-2", within=10 * SECOND).state == "done"


def test_pods_without_dns_names_are_not_started_together(cluster: ScenarioCluster) -> None:
    target = of_cause("bootstrap-deadlock")(cluster)
    name = target.partition("/")[2]
    service = cluster.get("services", name)
    cluster.edit("services", name, lambda o: o["metadata"].update(labels={"argocd.argoproj.io/instance": "shop"}))
    stopped(repair(cluster, target), "Argo CD owns")
    cluster.client.delete("services", NAMESPACE, name)
    stopped(repair(cluster, target, "start-together"), f"service/{name} does not exist")
    assert cluster.get(STS, name)["spec"]["podManagementPolicy"] == "OrderedReady"
    fresh = {k: v for k, v in service["metadata"].items() if k in ("name", "namespace")}
    cluster.client.create(
        "services", {"metadata": fresh, "spec": {**service["spec"], "publishNotReadyAddresses": True}}
    )
    result = repair(cluster, target, "start-together")
    assert (result.state, verbs(result)) == ("fixed", ["delete", "watch", "create"]), result.message
    stopped(repair(cluster, target, "start-together"), "already starts its pods in parallel")


def test_an_autoscaler(cluster: ScenarioCluster) -> None:
    name = cluster.deployment()
    scale = cluster.world.client(manager="kube-controller-manager")
    scale.patch(DEPLOY, NAMESPACE, name, {"spec": {"replicas": 4}}, "merge", "scale")
    cluster.run(20 * SECOND)
    stopped(repair(cluster, f"deploy/{name}", "scale", to="6"), "an autoscaler sets")
    other = cluster.deployment()
    cluster.create(
        "horizontalpodautoscalers.autoscaling",
        "autoscaling/v2",
        "HorizontalPodAutoscaler",
        "scaler",
        {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": other},
            "minReplicas": 2,
            "maxReplicas": 6,
        },
    )
    stopped(repair(cluster, f"deploy/{other}", "scale", to="6"), "autoscaler scaler sets")


def test_a_concurrent_change(cluster: ScenarioCluster) -> None:
    target = bad_update(cluster)
    name = target.partition("/")[2]
    result = repair(cluster, target, meanwhile=lambda: cluster.set_image(STS, name, "registry.example.com/app:3.0"))
    assert result.state == "failed" and "has changed since it was diagnosed" in result.message
    assert result.exit_code == 2 and len(result.left) == 3
    assert cluster.get(STS, name)["spec"]["template"]["spec"]["containers"][0]["image"].endswith("3.0")


def test_a_recreated_pod_of_the_same_name(cluster: ScenarioCluster) -> None:
    target = of_cause("broken-rollback")(cluster)
    name = target.partition("/")[2]

    def again() -> None:
        cluster.client.delete("pods", NAMESPACE, f"{name}-2")
        cluster.run(MINUTE)

    uid_before = cluster.get("pods", f"{name}-2")["metadata"]["uid"]
    result = repair(cluster, target, meanwhile=again)
    assert result.state == "failed" and "deleted and re-created" in result.message
    assert cluster.get("pods", f"{name}-2")["metadata"]["uid"] != uid_before


def test_concurrent_status_changes_are_allowed(cluster: ScenarioCluster) -> None:
    """A crash loop changes the status all the time; only changes of the spec matter."""
    target = bad_update(cluster)
    assert repair(cluster, target, meanwhile=lambda: cluster.run(10 * MINUTE)).state == "fixed"


def test_partly_done(cluster: ScenarioCluster) -> None:
    """The controller stops after the template was reverted: the result lists completed and remaining steps."""
    target = bad_update(cluster)
    name = target.partition("/")[2]
    result = repair(
        cluster, target, meanwhile=lambda: cluster.inject("controller-stopped", controller="statefulset"), within=MINUTE
    )
    assert result.state == "partly" and result.exit_code == 2
    assert [s["state"] for s in report(result)["steps"]] == ["done", "failed", "left"]
    assert report(result)["left"][-1].startswith(f"delete {name}-2")
    assert "timed out after" in result.message


class DeletesThen(ClusterWriter):
    """A writer whose first deletion is executed, but ends with an error."""

    def __init__(self, writer: ClusterWriter, error: BaseException) -> None:
        super().__init__(writer.transport)
        self.error = error

    def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Obj:
        answer = super().send(do, uid, version, dry_run)
        if isinstance(do, Delete) and do.ref.kind == "StatefulSet" and not dry_run:
            raise self.error
        return answer


def test_a_set_is_recreated_although_the_response_to_its_deletion_is_lost(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    world = world_target(cluster.world)
    target = replace(world, writer=DeletesThen(world.writer, RequestError("the connection timed out")))
    request = FixRequest(question(f"sts/{name}"), "recreate", {"spec.podManagementPolicy": "Parallel"}, yes=True)
    assert fix(target, request, User()).state == "fixed"
    assert cluster.get(STS, name)["spec"]["podManagementPolicy"] == "Parallel"


def test_the_manifest_of_a_deleted_set_is_never_lost(
    cluster: ScenarioCluster, capsys: pytest.CaptureFixture[str]
) -> None:
    name = cluster.statefulset()
    world = world_target(cluster.world)
    assert isinstance(world.writer, ClusterWriter)
    target = replace(world, writer=DeletesThen(world.writer, KeyboardInterrupt()))
    request = FixRequest(question(f"sts/{name}"), "recreate", {"spec.podManagementPolicy": "Parallel"}, yes=True)
    result = fix(target, request, User())
    assert result.state == "partly" and "(the server may have done it)" in result.message
    assert report(result)["steps"][-1]["manifest"]["metadata"]["name"] == name
    FixPrinter(None, err=False).end(result)
    out = capsys.readouterr().out
    assert "Nothing was changed" not in out and "podManagementPolicy: Parallel" in out


def test_a_problem_that_stays(cluster: ScenarioCluster) -> None:
    """All steps succeed, but another problem remains."""
    name = cluster.statefulset()
    cluster.annotate_template(STS, name, fault="CrashLoopBackOff")
    cluster.run(3 * MINUTE)
    result = repair(cluster, f"sts/{name}", "delete-pod", pod=f"{name}-2", within=30 * SECOND)
    assert result.state == "done" and result.exit_code == 1
    assert result.after not in NO_PROBLEM and result.headline


def test_nothing_is_wrong(cluster: ScenarioCluster) -> None:
    name = cluster.statefulset()
    result = repair(cluster, f"sts/{name}")
    assert (result.state, result.exit_code, result.steps) == ("needless", 0, ())


def test_one_at_a_time(cluster: ScenarioCluster) -> None:
    bad_update(cluster)
    bad_deployment(cluster)
    request = DiagnosisRequest((), NAMESPACE)
    result = fix(world_target(cluster.world), FixRequest(request, yes=True), User())
    stopped(result, "one workload at a time")


def test_independent_causes_are_fixed_one_after_the_other(cluster: ScenarioCluster) -> None:
    """Each has a plan of its own, and a no to one leaves the others."""
    bad_update(cluster)
    bad_deployment(cluster)
    offered: list[str] = []

    def agree(shown: FixResult) -> bool:
        offered.append(shown.kind)
        return len(offered) > 1

    results = list(fix_each(world_target(cluster.world), FixRequest(DiagnosisRequest((), NAMESPACE)), User(agree)))
    assert [r.kind for r in results] == offered and {*offered} == {"StatefulSet", "Deployment"}
    assert [r.state for r in results] == ["declined", "fixed"]
    assert [r["state"] for r in fix_formats(results).envelope()["fixes"]] == ["declined", "fixed"]


@pytest.mark.parametrize(
    ("remedy", "values", "message"),
    [
        ("delet-pod", {}, "no such remedy: delet-pod (delete-pod"),
        ("scale", {"to": "many"}, "not a whole number"),
        ("scale", {"to": "-1"}, "must not be negative"),
        ("scale", {"replicas": "4"}, "scale has no such parameter"),
        ("scale", {"to": "3"}, "already has 3 replicas"),
        ("resources", {"memory": "lots"}, "not a quantity"),
        ("resources", {"memory": "1Mi"}, "more than its limit"),
        ("partition", {"to": "0"}, "is already 0"),
        ("undo", {"to": "7"}, "has no revision 7"),
        ("undo", {}, "no earlier revision"),
        ("resume", {}, "this is for a Deployment"),
        ("delete-pod", {"pod": "db-9"}, "has no pod db-9"),
        ("delete-pod", {}, "specify the Pod"),
        ("uncordon", {"node": "node-9"}, "does not exist"),
        ("drain", {}, "quorate drain NODE"),
        ("expand", {"claim": "data-db-0", "size": "1Gi"}, "cannot shrink"),
        ("recreate", {}, "specify the change"),
        ("recreate", {"spec.selector.matchLabels.app": "x"}, "would be orphaned"),
        ("recreate", {"metadata.name": "x"}, "only fields under spec can be changed"),
        ("recreate", {"spec.volumeClaimTemplates.logs.spec": "x"}, "volumeClaimTemplates holds data"),
        ("recreate", {"spec.volumeClaimTemplates.data": "x"}, "write volumeClaimTemplates.NAME.FIELD"),
        ("remove-claim", {}, "specify the PersistentVolumeClaim"),
        ("budget", {"budget": "x"}, "no PDB x selects"),
        ("quota", {"quota": "x"}, "does not exist"),
        ("fix-then-delete", {}, "no earlier revision"),
    ],
)
def test_impossible_remedies_are_explained(
    cluster: ScenarioCluster, remedy: str, values: dict[str, str], message: str
) -> None:
    name = cluster.statefulset()
    before = cluster.world.store.revision
    request = question(f"sts/{name}")
    result = fix(world_target(cluster.world), FixRequest(request, remedy, values, yes=True), User())
    stopped(result, message)
    assert cluster.world.store.revision == before


# -- only what was agreed to


class RecordingTransport(WorldTransport):
    """Records every request."""

    def __init__(self, cluster: ScenarioCluster) -> None:
        super().__init__(cluster.world)
        self.requests: list[tuple[str, str, bool]] = []

    def request(
        self, method: str, path: str, query: dict[str, str], content_type: str, body: bytes
    ) -> tuple[int, bytes]:
        dry = query.get("dryRun") == "All" or b'"dryRun":["All"]' in body
        self.requests.append((method, path, dry))
        return super().request(method, path, query, content_type, body)


@pytest.mark.parametrize("dry_run", [True, False], ids=["dry run", "declined"])
def test_nothing_is_written_without_consent(cluster: ScenarioCluster, dry_run: bool) -> None:
    target = bad_update(cluster)
    line = RecordingTransport(cluster)
    request = question(target)
    place = replace(world_target(cluster.world), writer=ClusterWriter(line))
    before = cluster.world.store.revision
    result = fix(place, FixRequest(request, dry_run=dry_run), User(lambda _: False))
    assert result.state == ("planned" if dry_run else "declined") and result.exit_code == 1
    written = [h for h in line.requests if h[0] != "GET"]
    assert written and all(dry for _, _, dry in written)
    assert cluster.world.store.revision == before
    steps = report(result)["steps"]
    assert "+" in steps[0]["diff"] and "CrashLoopBackOff" in steps[0]["diff"]
    assert steps[2]["diff"].startswith("- pod/")


def test_a_server_that_does_not_answer_for_a_while_is_asked_again(cluster: ScenarioCluster) -> None:
    target, calls = world_target(cluster.world), 0

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        nonlocal calls
        calls += 1
        if calls == 2:  # the first diagnosis after the changes
            raise RequestError("connection refused")
        return target.diagnose(request)

    request = FixRequest(question(bad_parallel(cluster)), yes=True)
    result = fix(replace(target, diagnose=diagnose), request, User())
    assert result.state == "fixed" and calls > 2


def test_it_waits_no_longer_once_another_cause_is_certain(cluster: ScenarioCluster) -> None:
    name = cluster.deployment(paused=True)
    cluster.set_image("deployments.apps", name, "registry.example.com/App:2")
    cluster.run(HOUR)
    begun = cluster.world.now
    result = repair(cluster, f"deployment/{name}", "resume")
    assert result.state == "done" and "image-name-invalid" in result.message
    assert cluster.world.now - begun < 2 * MINUTE


def test_a_value_must_follow_the_equals_sign(cluster: ScenarioCluster) -> None:
    stopped(
        repair(cluster, of_cause("crash-out-of-memory")(cluster), memory=""), "--param memory=: the value is missing"
    )
