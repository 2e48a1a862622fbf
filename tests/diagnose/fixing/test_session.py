"""Faults of a world are diagnosed, fixed and verified; and the reasons for which a fix is refused."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE, ScenarioCluster

from quorate.diagnose.fixing.executor import FixResult, Plan
from quorate.diagnose.fixing.session import FixRequest, FixTarget, fix, fix_each, world_target
from quorate.diagnose.report.fixing import FixPrinter, fix_formats
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.diagnose.target import parse_target
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.fix import Delete
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.simulated import WorldTransport

Obj = dict[str, Any]
STS, DEPLOY, CLAIMS = "statefulsets.apps", "deployments.apps", "persistentvolumeclaims"


@pytest.fixture
def play() -> ScenarioCluster:
    return ScenarioCluster(5)


def question(target: str) -> DiagnosisRequest:
    return DiagnosisRequest(((parse_target([target], NAMESPACE), None),), NAMESPACE)  # type: ignore[arg-type]


def repair(
    play: ScenarioCluster,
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
        world_target(play.world), FixRequest(request, remedy, given, yes=yes, dry_run=dry_run, within=within), agree
    )


def report(result: FixResult) -> Any:
    return fix_formats([result]).envelope()["fixes"][0]


def verbs(result: FixResult) -> list[str]:
    return [s["verb"] for s in report(result)["steps"]]


def bad_update(play: ScenarioCluster, **spec: Any) -> str:
    """A revision that never gets ready has stopped the rollout of a set."""
    name = play.statefulset(**spec)
    play.annotate_template(STS, name, fault="CrashLoopBackOff")
    play.run(3 * MINUTE)
    return f"sts/{name}"


def bad_parallel(play: ScenarioCluster) -> str:
    return bad_update(play, podManagementPolicy="Parallel")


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


def paused(play: ScenarioCluster) -> str:
    name = play.deployment()
    play.edit(DEPLOY, name, lambda o: o["spec"].update(paused=True))
    play.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    play.run(10 * MINUTE)
    return f"deployment/{name}"


def bad_deployment(play: ScenarioCluster) -> str:
    name = play.deployment()
    play.annotate_template(DEPLOY, name, fault="ImagePullBackOff")
    play.run(3 * MINUTE)
    return f"deployment/{name}"


def full_of_revisions(play: ScenarioCluster) -> str:
    name = play.statefulset()
    play.create("resourcequotas", "v1", "ResourceQuota", "history", {"hard": {"count/controllerrevisions.apps": "1"}})
    play.run(5 * SECOND)
    play.set_image(STS, name, "registry.example.com/app:2.0")
    play.run(10 * MINUTE)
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
def test_the_workload_is_healthy_afterwards(play: ScenarioCluster, case: FixCase) -> None:
    target = case.fault(play)
    result = repair(play, target)
    assert result.state == "fixed", (result.message, result.headline)
    assert (result.cause, result.fix and result.fix.remedy, result.after) == (case.cause, case.remedy, "healthy")
    assert verbs(result) == case.verbs
    assert result.exit_code == 0 and not result.left


# -- remedies that the user names


def test_drain(play: ScenarioCluster) -> None:
    name = play.statefulset(claims=False)
    play.create(
        "poddisruptionbudgets.policy",
        "policy/v1",
        "PodDisruptionBudget",
        name,
        {"maxUnavailable": 1, "selector": {"matchLabels": {"app": name}}},
    )
    play.run(5 * SECOND)
    node = play.pods(name)[0]["spec"]["nodeName"]
    result = repair(play, f"node/{node}", "drain")
    assert result.state == "fixed", result.message
    assert verbs(result)[0] == "patch" and "evict" in verbs(result)
    assert all(p["spec"]["nodeName"] != node for p in play.pods(name))
    back = repair(play, f"sts/{name}", "uncordon", node=node)
    assert back.state == "fixed" and not play.get("nodes", node, "")["spec"].get("unschedulable")


def test_a_drain_waits_for_the_majority(play: ScenarioCluster) -> None:
    """Two of three members on one node without a budget: the second is evicted after the first is ready again."""
    name = play.statefulset(claims=False, annotations={"ready_after": "40s"}, wait=False)
    play.run(4 * MINUTE)
    nodes = [p["spec"]["nodeName"] for p in play.pods(name)]
    for node in {n["metadata"]["name"] for n in play.client.list("nodes")} - {nodes[0]}:
        play.edit("nodes", node, lambda o: o["spec"].update(unschedulable=True), "")
    for pod in play.pods(name)[1:]:
        play.client.delete("pods", NAMESPACE, pod["metadata"]["name"])
        play.run(4 * MINUTE)
    assert {p["spec"]["nodeName"] for p in play.pods(name)} == {nodes[0]}
    for node in {n["metadata"]["name"] for n in play.client.list("nodes")} - {nodes[0]}:
        play.edit("nodes", node, lambda o: o["spec"].update(unschedulable=None), "")
    watcher = Majority(play, name)
    result = repair(play, f"node/{nodes[0]}", "drain", within=HOUR)
    assert result.state == "fixed", result.message
    assert watcher.least == 2
    assert all(p["spec"]["nodeName"] != nodes[0] for p in play.pods(name))


class Majority:
    """Records the smallest number of ready pods."""

    def __init__(self, play: ScenarioCluster, name: str) -> None:
        self.play, self.name, self.least = play, name, 99
        play.world.subscribe(self.on_change)

    def on_change(self, change: Any) -> None:
        ready = [
            p
            for p in self.play.pods(self.name)
            if not p["metadata"].get("deletionTimestamp")
            and any(c["type"] == "Ready" and c["status"] == "True" for c in p["status"].get("conditions") or ())
        ]
        self.least = min(self.least, len(ready))


def test_resources(play: ScenarioCluster) -> None:
    target = of_cause("crash-out-of-memory")(play)
    assert "specify the resources of app" in repair(play, target).message
    result = repair(play, target, memory="512Mi")
    assert result.fix is not None and result.fix.remedy == "resources", result.message
    name = target.partition("/")[2]
    resource = STS if "stateful" in target else DEPLOY
    main = play.get(resource, name)["spec"]["template"]["spec"]["containers"][0]
    assert main["resources"]["limits"]["memory"] == "512Mi"
    assert "+" in report(result)["steps"][0]["diff"]


def test_recreate_keeps_pods_and_claims(play: ScenarioCluster) -> None:
    name = play.statefulset()
    before = {p["metadata"]["uid"] for p in play.pods(name)}
    result = repair(play, f"sts/{name}", "recreate", spec__podManagementPolicy="Parallel")
    assert result.state == "fixed", result.message
    assert verbs(result) == ["delete", "watch", "create"]
    assert play.get(STS, name)["spec"]["podManagementPolicy"] == "Parallel"
    assert {p["metadata"]["uid"] for p in play.pods(name)} == before


def test_expand(play: ScenarioCluster) -> None:
    name = play.statefulset()
    for found in play.client.list("storageclasses.storage.k8s.io"):
        play.edit(
            "storageclasses.storage.k8s.io",
            found["metadata"]["name"],
            lambda o: o.update(allowVolumeExpansion=True),
            "",
        )
    claim = f"data-{name}-0"
    assert repair(play, f"pvc/{claim}", "expand").message.startswith("specify the size")
    result = repair(play, f"pvc/{claim}", "expand", size="2Gi")
    assert result.state == "fixed", result.message
    assert play.get(CLAIMS, claim)["spec"]["resources"]["requests"]["storage"] == "2Gi"
    assert "cannot shrink" in repair(play, f"pvc/{claim}", "expand", size="1Gi").message


def test_what_a_new_replica_claims_is_changed_by_recreating(play: ScenarioCluster) -> None:
    """As the remedy `expand` advises."""
    name = play.statefulset()
    shown = repair(play, f"sts/{name}", "expand", dry_run=True, claim=f"data-{name}-0", size="2Gi")
    advice = next(risk for risk in report(shown)["plan"]["risks"] if "--remedy recreate" in risk)
    field, _, size = advice.partition("--param ")[2].partition("=")
    place = world_target(play.world)
    result = fix(place, FixRequest(question(f"sts/{name}"), "recreate", {field: size}, yes=True), lambda _: True)
    assert result.state == "fixed", result.message
    assert repair(play, f"sts/{name}", "scale", to="4").state == "fixed"
    sizes = [play.get(CLAIMS, f"data-{name}-{i}")["spec"]["resources"]["requests"]["storage"] for i in (0, 3)]
    assert sizes == ["1Gi", "2Gi"]


def test_a_partition_is_raised(play: ScenarioCluster) -> None:
    """It stops an update before it reaches more pods; those that have it keep it."""
    name = play.statefulset(annotations={"ready_after": "60s"}, wait=False)
    play.run(5 * MINUTE)
    play.set_image(STS, name, "registry.example.com/app:2.0")
    play.run(20 * SECOND)
    result = repair(play, f"sts/{name}", "partition", to="2")
    assert verbs(result) == ["patch"] and "partition of 2 keeps" in result.headline, "which is what was asked for"
    play.run(10 * MINUTE)
    images = [p["spec"]["containers"][0]["image"].rpartition(":")[2] for p in play.pods(name)]
    assert images == ["1.0", "1.0", "2.0"]
    assert repair(play, f"sts/{name}", "partition", to="0").state == "fixed"
    assert all(p["spec"]["containers"][0]["image"].endswith("2.0") for p in play.pods(name))


def test_pause_and_scale(play: ScenarioCluster) -> None:
    name = play.deployment()
    assert repair(play, f"deploy/{name}", "pause").state == "fixed"
    assert play.get(DEPLOY, name)["spec"]["paused"] is True
    assert "already paused" in repair(play, f"deploy/{name}", "pause").message
    assert repair(play, f"deploy/{name}", "scale", to="5").state == "fixed"
    assert len(play.pods(name)) == 5


def test_evict_and_cordon(play: ScenarioCluster) -> None:
    name = play.statefulset()
    uid = play.get("pods", f"{name}-0")["metadata"]["uid"]
    assert repair(play, f"pod/{name}-0", "evict-pod").state == "fixed"
    assert play.get("pods", f"{name}-0")["metadata"]["uid"] != uid
    assert repair(play, "node/node-0", "cordon").state in ("fixed", "refused")
    assert repair(play, f"sts/{name}", "cordon", node="node-1").state == "fixed"
    assert play.get("nodes", "node-1", "")["spec"]["unschedulable"] is True


# -- orphan claims


def scaled_down(play: ScenarioCluster) -> str:
    name = play.statefulset()
    play.edit(STS, name, lambda o: o["spec"].update(replicas=2))
    play.run(MINUTE)
    return name


def test_deleting_an_orphan_claim_requires_yes(play: ScenarioCluster) -> None:
    name = scaled_down(play)
    claim = f"data-{name}-2"
    fixes: list[Plan] = []

    def agree(shown: FixResult) -> bool:
        assert shown.fix is not None
        fixes.append(shown.fix)
        return True

    request = question(f"sts/{name}")
    result = fix(world_target(play.world), FixRequest(request, "remove-claim", {"claim": claim}), agree)
    assert result.state == "refused" and "--yes" in result.message, "agreeing at the prompt is not enough"
    assert any("holds 1Gi" in fact for fact in fixes[0].facts)
    assert play.get(CLAIMS, claim)
    result = repair(play, f"sts/{name}", "remove-claim", claim=claim)
    assert result.state == "fixed", result.message
    assert all(c["metadata"]["name"] != claim for c in play.client.list(CLAIMS, NAMESPACE))


@pytest.mark.parametrize("number", [0, 1])
def test_a_claim_in_use_is_kept(play: ScenarioCluster, number: int) -> None:
    name = scaled_down(play)
    result = repair(play, f"sts/{name}", "remove-claim", claim=f"data-{name}-{number}")
    assert result.state == "refused" and "is in use" in result.message


def test_a_claim_of_a_missing_replica_is_kept(play: ScenarioCluster) -> None:
    """No pod mounts it at present, but its pod will be recreated."""
    name = play.statefulset()
    play.inject("controller-stopped", controller="statefulset")
    play.client.delete("pods", NAMESPACE, f"{name}-1")
    play.run(MINUTE)
    result = repair(play, f"sts/{name}", "remove-claim", claim=f"data-{name}-1")
    assert "belongs to replica 1" in result.message


def test_a_claim_of_a_cron_job_is_kept(play: ScenarioCluster) -> None:
    name = scaled_down(play)
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{name}-2"}}
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "backup"}], "volumes": [volume]}
    play.create(
        "cronjobs.batch",
        "batch/v1",
        "CronJob",
        "backup",
        {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": pod}}}},
    )
    assert "CronJob backup mounts it" in repair(play, f"sts/{name}", "remove-claim", claim=f"data-{name}-2").message


def test_a_claim_with_an_owner_is_kept(play: ScenarioCluster) -> None:
    name = scaled_down(play)
    claim = f"data-{name}-2"
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "scratch", "uid": play.pods(name)[0]["metadata"]["uid"]}
    play.edit(CLAIMS, claim, lambda o: o["metadata"].update(ownerReferences=[owner]))
    assert "Pod/scratch owns it" in repair(play, f"sts/{name}", "remove-claim", claim=claim).message


def test_other_remedies_delete_no_claims(play: ScenarioCluster) -> None:
    name = play.statefulset(
        persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete", "whenDeleted": "Delete"}, replicas=5
    )
    assert "their data would be lost" in repair(play, f"sts/{name}", "scale", to="4").message
    assert "whenDeleted" in repair(play, f"sts/{name}", "recreate", spec__podManagementPolicy="Parallel").message


# -- what keeps a machine from acting


def stopped(result: FixResult, message: str) -> None:
    assert result.state == "refused", result
    assert message in result.message
    assert result.exit_code == 2


def test_a_refusal_is_a_few_short_lines(play: ScenarioCluster, capsys: pytest.CaptureFixture[str]) -> None:
    result = repair(play, of_cause("node-lost")(play))
    FixPrinter("", asks_user=False, err=False).end(result)
    left, reason, by_hand, *commands = capsys.readouterr().out.splitlines()
    assert left == f"{result.label} was not changed: {result.headline}"
    assert reason == "  no remedy for node-lost can be run automatically"
    assert by_hand.startswith("  manual fix: ") and any(c.startswith("    kubectl ") for c in commands)
    assert "automatically; manual fix: " in report(result)["message"]


@pytest.mark.parametrize(("remedy", "values"), [("resources", {"memory": "2Gi"}), ("undo", {"to": "1"})])
def test_a_new_template_does_not_restart_a_needed_member_before_the_broken_one(
    play: ScenarioCluster, remedy: str, values: dict[str, str]
) -> None:
    name = play.statefulset(podManagementPolicy="Parallel", container={"resources": {"limits": {"memory": "1Gi"}}})
    play.set_image(STS, name, "registry.example.com/app:2.0")
    play.run(5 * MINUTE)
    play.inject("pod-crashing", pod=f"{name}-0", namespace=NAMESPACE, exit_code=137)
    play.run(3 * MINUTE)
    before = {pod["metadata"]["uid"] for pod in play.pods(name)}
    result = repair(play, f"sts/{name}", remedy, **values)
    assert {pod["metadata"]["uid"] for pod in play.pods(name)} == before
    stopped(result, "would not reach its broken pods first")


def test_the_majority(play: ScenarioCluster) -> None:
    name = play.statefulset()
    ill = play.get("pods", f"{name}-1")
    meta = {
        **ill["metadata"],
        "annotations": {**(ill["metadata"].get("annotations") or {}), "sim.quorate.dev/ready": "false"},
    }
    play.client.update("pods", {**ill, "metadata": meta})
    play.run(MINUTE)
    stopped(repair(play, f"sts/{name}", "delete-pod", pod=f"{name}-0"), "majority is 2")
    stopped(repair(play, f"sts/{name}", "scale", to="1"), "majority is 2")


def test_the_budget(play: ScenarioCluster) -> None:
    name = play.statefulset(replicas=5)
    play.create(
        "poddisruptionbudgets.policy",
        "policy/v1",
        "PodDisruptionBudget",
        name,
        {"minAvailable": 5, "selector": {"matchLabels": {"app": name}}},
    )
    play.run(5 * SECOND)
    for remedy in ("delete-pod", "evict-pod"):
        stopped(
            repair(play, f"sts/{name}", remedy, pod=f"{name}-0"), f"PodDisruptionBudget {name} allows no disruption now"
        )
    node = play.pods(name)[0]["spec"]["nodeName"]
    stopped(repair(play, f"node/{node}", "drain"), "never allows")


def test_an_operator(play: ScenarioCluster) -> None:
    name = bad_update(play).partition("/")[2]
    kafka = {"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "name": "prod", "uid": "k", "controller": True}
    play.edit(STS, name, lambda o: o["metadata"].update(ownerReferences=[kafka]))
    play.run(SECOND)
    stopped(repair(play, f"sts/{name}"), "Kafka/prod (an operator) owns")
    stopped(repair(play, f"sts/{name}", "delete-pod", pod=f"{name}-2"), "an operator")


def test_a_gitops_tool(play: ScenarioCluster) -> None:
    name = bad_update(play).partition("/")[2]
    play.edit(STS, name, lambda o: o["metadata"].update(labels={"argocd.argoproj.io/instance": "shop"}))
    stopped(repair(play, f"sts/{name}"), "Argo CD owns")
    # Pods are not in the Git repository, so deleting one does not conflict with it.
    assert repair(play, f"sts/{name}", "delete-pod", pod=f"{name}-2", within=10 * SECOND).state == "done"


def test_pods_without_dns_names_are_not_started_together(play: ScenarioCluster) -> None:
    target = of_cause("bootstrap-deadlock")(play)
    name = target.partition("/")[2]
    service = play.get("services", name)
    play.edit("services", name, lambda o: o["metadata"].update(labels={"argocd.argoproj.io/instance": "shop"}))
    stopped(repair(play, target), "Argo CD owns")
    play.client.delete("services", NAMESPACE, name)
    stopped(repair(play, target, "start-together"), f"service/{name} does not exist")
    assert play.get(STS, name)["spec"]["podManagementPolicy"] == "OrderedReady"
    fresh = {k: v for k, v in service["metadata"].items() if k in ("name", "namespace")}
    play.client.create("services", {"metadata": fresh, "spec": {**service["spec"], "publishNotReadyAddresses": True}})
    result = repair(play, target, "start-together")
    assert (result.state, verbs(result)) == ("fixed", ["delete", "watch", "create"]), result.message
    stopped(repair(play, target, "start-together"), "already starts its pods in parallel")


def test_an_autoscaler(play: ScenarioCluster) -> None:
    name = play.deployment()
    scale = play.world.client(manager="kube-controller-manager")
    scale.patch(DEPLOY, NAMESPACE, name, {"spec": {"replicas": 4}}, "merge", "scale")
    play.run(20 * SECOND)
    stopped(repair(play, f"deploy/{name}", "scale", to="6"), "an autoscaler sets")
    other = play.deployment()
    play.create(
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
    stopped(repair(play, f"deploy/{other}", "scale", to="6"), "autoscaler scaler sets")


def test_a_concurrent_change(play: ScenarioCluster) -> None:
    target = bad_update(play)
    name = target.partition("/")[2]
    result = repair(play, target, meanwhile=lambda: play.set_image(STS, name, "registry.example.com/app:3.0"))
    assert result.state == "failed" and "has changed since it was diagnosed" in result.message
    assert result.exit_code == 2 and len(result.left) == 3
    assert play.get(STS, name)["spec"]["template"]["spec"]["containers"][0]["image"].endswith("3.0")


def test_a_recreated_pod_of_the_same_name(play: ScenarioCluster) -> None:
    target = of_cause("broken-rollback")(play)
    name = target.partition("/")[2]

    def again() -> None:
        play.client.delete("pods", NAMESPACE, f"{name}-2")
        play.run(MINUTE)

    uid_before = play.get("pods", f"{name}-2")["metadata"]["uid"]
    result = repair(play, target, meanwhile=again)
    assert result.state == "failed" and "deleted and re-created" in result.message
    assert play.get("pods", f"{name}-2")["metadata"]["uid"] != uid_before


def test_concurrent_status_changes_are_allowed(play: ScenarioCluster) -> None:
    """A crash loop changes the status all the time; only changes of the spec matter."""
    target = bad_update(play)
    assert repair(play, target, meanwhile=lambda: play.run(10 * MINUTE)).state == "fixed"


def test_partly_done(play: ScenarioCluster) -> None:
    """The controller stops after the template was reverted: the result lists completed and remaining steps."""
    target = bad_update(play)
    name = target.partition("/")[2]
    result = repair(
        play, target, meanwhile=lambda: play.inject("controller-stopped", controller="statefulset"), within=MINUTE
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
        if isinstance(do, Delete) and not dry_run:
            raise self.error
        return answer


@pytest.mark.parametrize(
    "error", [KeyboardInterrupt(), RequestError("it connection timed out")], ids=["Ctrl-C", "lost"]
)
def test_the_manifest_of_a_deleted_set_is_never_lost(
    play: ScenarioCluster, capsys: pytest.CaptureFixture[str], error: BaseException
) -> None:
    name = play.statefulset()
    world = world_target(play.world)
    assert isinstance(world.writer, ClusterWriter)
    target = FixTarget(world.diagnose, DeletesThen(world.writer, error))
    request = FixRequest(question(f"sts/{name}"), "recreate", {"spec.podManagementPolicy": "Parallel"}, yes=True)
    result = fix(target, request, lambda _: True)
    assert result.state == "partly" and "(the server may have done it)" in result.message
    assert report(result)["steps"][-1]["manifest"]["metadata"]["name"] == name
    FixPrinter("", asks_user=False, err=False).end(result)
    out = capsys.readouterr().out
    assert "Nothing was changed" not in out and "podManagementPolicy: Parallel" in out


def test_a_problem_that_stays(play: ScenarioCluster) -> None:
    """All steps succeed, but another problem remains."""
    name = play.statefulset()
    play.annotate_template(STS, name, fault="CrashLoopBackOff")
    play.run(3 * MINUTE)
    result = repair(play, f"sts/{name}", "delete-pod", pod=f"{name}-2", within=30 * SECOND)
    assert result.state == "done" and result.exit_code == 1
    assert result.after != "healthy" and result.headline


def test_nothing_is_wrong(play: ScenarioCluster) -> None:
    name = play.statefulset()
    result = repair(play, f"sts/{name}")
    assert (result.state, result.exit_code, result.steps) == ("needless", 0, ())


def test_one_at_a_time(play: ScenarioCluster) -> None:
    bad_update(play)
    bad_deployment(play)
    request = DiagnosisRequest((), NAMESPACE)
    result = fix(world_target(play.world), FixRequest(request, yes=True), lambda shown: True)
    stopped(result, "one workload at a time")


def test_independent_causes_are_fixed_one_after_the_other(play: ScenarioCluster) -> None:
    """Each has a plan of its own, and a no to one leaves the others."""
    bad_update(play)
    bad_deployment(play)
    offered: list[str] = []

    def agree(shown: FixResult) -> bool:
        offered.append(shown.kind)
        return len(offered) > 1

    results = list(fix_each(world_target(play.world), FixRequest(DiagnosisRequest((), NAMESPACE)), agree))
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
        ("drain", {}, "specify the Node"),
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
    play: ScenarioCluster, remedy: str, values: dict[str, str], message: str
) -> None:
    name = play.statefulset()
    before = play.world.store.revision
    request = question(f"sts/{name}")
    result = fix(world_target(play.world), FixRequest(request, remedy, values, yes=True), lambda shown: True)
    stopped(result, message)
    assert play.world.store.revision == before


# -- only what was agreed to


class RecordingTransport(WorldTransport):
    """Records every request."""

    def __init__(self, play: ScenarioCluster) -> None:
        super().__init__(play.world)
        self.requests: list[tuple[str, str, bool]] = []

    def request(
        self, method: str, path: str, query: dict[str, str], content_type: str, body: bytes
    ) -> tuple[int, bytes]:
        dry = query.get("dryRun") == "All" or b'"dryRun":["All"]' in body
        self.requests.append((method, path, dry))
        return super().request(method, path, query, content_type, body)


@pytest.mark.parametrize("dry_run", [True, False], ids=["dry run", "declined"])
def test_nothing_is_written_without_consent(play: ScenarioCluster, dry_run: bool) -> None:
    target = bad_update(play)
    line = RecordingTransport(play)
    request = question(target)
    place = FixTarget(world_target(play.world).diagnose, ClusterWriter(line))
    before = play.world.store.revision
    result = fix(place, FixRequest(request, dry_run=dry_run), lambda shown: False)
    assert result.state == ("planned" if dry_run else "declined") and result.exit_code == 1
    written = [h for h in line.requests if h[0] != "GET"]
    assert written and all(dry for _, _, dry in written)
    assert play.world.store.revision == before
    steps = report(result)["steps"]
    assert "+" in steps[0]["diff"] and "CrashLoopBackOff" in steps[0]["diff"]
    assert steps[2]["diff"].startswith("- pod/")


def test_a_server_that_does_not_answer_for_a_while_is_asked_again(play: ScenarioCluster) -> None:
    target, calls = world_target(play.world), 0

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        nonlocal calls
        calls += 1
        if calls == 2:  # the first diagnosis after the changes
            raise RequestError("connection refused")
        return target.diagnose(request)

    request = FixRequest(question(bad_parallel(play)), yes=True)
    result = fix(FixTarget(diagnose, target.writer), request, lambda _: True)
    assert result.state == "fixed" and calls > 2


def test_it_waits_no_longer_once_another_cause_is_certain(play: ScenarioCluster) -> None:
    name = play.deployment(paused=True)
    play.set_image("deployments.apps", name, "registry.example.com/App:2")
    play.run(HOUR)
    begun = play.world.now
    result = repair(play, f"deployment/{name}", "resume")
    assert result.state == "done" and "image-name-invalid" in result.message
    assert play.world.now - begun < 2 * MINUTE


def test_a_value_must_follow_the_equals_sign(play: ScenarioCluster) -> None:
    stopped(repair(play, of_cause("crash-out-of-memory")(play), memory=""), "--param memory=: the value is missing")
