"""A scenario is simulated for a cluster, then the event really happens there, and both must agree."""

from contextlib import suppress
from copy import deepcopy

import pytest
from tests.rehearse.live_cluster import (
    CLAIM,
    add,
    apart_from,
    budget,
    cluster,
    node_of,
    objects_of,
    result_of,
    stateful_set,
    workload,
)

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.pod import is_ready, is_terminating
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.model.evidence import Evidence
from quorate.rehearse.what_if.effects import what_if
from quorate.rehearse.what_if.scenario import Effect, Event, Scenario, WhatIfError, WhatIfResult
from quorate.simulator.nodes.csi.driver import DISK_DRIVER, DRIVER
from quorate.simulator.nodes.simulated.annotations import is_unreachable
from quorate.simulator.world import World

STEP = 5 * SECOND
CRASH = {"sim.quorate.dev/fault": "CrashLoopBackOff"}


def serving(world: World, app: str) -> int:
    down = {node["metadata"]["name"] for node in world.reader.list("nodes") if is_unreachable(node)}
    pods = (pod for pod in world.reader.list("pods") if pod["metadata"]["labels"]["app"] == app)
    return sum(is_ready(p) and not is_terminating(p) and p["spec"]["nodeName"] not in down for p in pods)


def compared(world: World, event: Event, target: str) -> WhatIfResult:
    """Ask, let it happen, and check what was said of every workload that is named, and of every StatefulSet."""
    answer = result_of(world, event, target)
    effects = {effect.workload.rpartition("/")[2]: effect for effect in answer.effects}
    apps = {*effects, *(obj["metadata"]["name"] for obj in world.reader.list("statefulsets.apps"))}
    before, counts = {app: serving(world, app) for app in apps}, {app: list[int]() for app in apps}
    client = world.client()
    if event == "pod-delete":
        client.delete("pods", *target.split("/"))
    elif event == "node-drain":
        client.patch("nodes", "", target, {"spec": {"unschedulable": True}})
    else:
        world.inject("node-down", **{event.partition("-")[0]: target})
    for _ in range(answer.simulated // STEP):
        for pod in list(world.reader.indexed("pods", "node", target)) if event == "node-drain" else ():
            with suppress(StatusError):
                client.evict("default", pod["metadata"]["name"])
        world.settle()
        for app in apps:
            counts[app].append(serving(world, app))
        world.run_for(STEP - 1000)
    for app in apps - effects.keys():
        assert min(counts[app]) == before[app], app
    for app, effect in effects.items():
        assert (effect.before, effect.lowest) == (before[app], min(counts[app])), app
        outage = STEP * sum(count < effect.needed <= before[app] for count in counts[app])
        assert effect.outage == pytest.approx(outage, abs=2 * STEP), app
        recovers = STEP * sum(count < effect.desired for count in counts[app])
        assert effect.recovers == (pytest.approx(recovers, abs=2 * STEP) if counts[app][-1] == effect.desired else None)
    if event == "node-drain":
        assert bool(world.reader.indexed("pods", "node", target)) == any(e.verdict == "blocks" for e in answer.effects)
    return answer


def only(answer: WhatIfResult) -> Effect:
    (effect,) = answer.effects
    return effect


def crash(world: World, pod: str) -> None:
    world.client().patch("pods", "default", pod, {"metadata": {"annotations": CRASH}})
    world.run_for(MINUTE)


def test_a_member_stays_on_its_dead_node_until_the_remedy_is_applied() -> None:
    world = cluster(stateful_set())
    node = node_of(world, "db-1")
    effect = only(compared(world, "node-fail", node))
    assert (effect.workload, effect.verdict, effect.lowest, effect.recovers) == ("default/db", "degraded", 2, None)
    assert "db-1 stays on the failed node: needs manual intervention" in effect.summary
    assert "If db-1 is the leader, writes pause for up to 2.3s (etcd)" in effect.summary
    assert f"`kubectl taint nodes {node} {OUT_OF_SERVICE}=nodeshutdown:NoExecute`" in effect.remedy
    taint = {"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"}
    world.client().patch("nodes", "", node, {"spec": {"taints": [taint]}})
    world.run_for(2 * MINUTE)
    assert serving(world, "db") == 3 and f"db-1 then starts on {node_of(world, 'db-1')}" in effect.remedy


def test_the_taint_is_not_advised_where_it_does_not_help() -> None:
    remedy = only(result_of(cluster(stateful_set(), nodes=3), "node-fail", "node-0")).remedy
    assert "would not help" in remedy and "anti-affinity" in remedy and "kubectl" not in remedy


def test_a_degraded_set_goes_down_from_the_moment_the_node_dies() -> None:
    world = cluster(stateful_set())
    crash(world, "db-2")
    assert result_of(world, "node-fail", node_of(world, "db-2")).effects == ()
    answer = compared(world, "node-fail", node_of(world, "db-0"))
    assert (only(answer).verdict, only(answer).outage) == ("down", answer.simulated)
    assert any("db-2" in text for text in answer.assumptions)


def test_a_dead_node_stays_dead_and_an_old_outage_is_not_blamed_on_the_event() -> None:
    world = cluster(stateful_set())
    first, second, third = (node_of(world, f"db-{i}") for i in range(3))
    world.inject("node-down", node=first)
    world.run_for(MINUTE)
    objects = deepcopy(objects_of(world))
    for node in objects["nodes"]:  # as a real cluster has them
        node["metadata"].pop("annotations", None)
    assert only(what_if(Scenario("node-fail", second), Evidence.of_lists(objects, world.now))).verdict == "down"
    assert result_of(world, "node-fail", first).summary == f"{first} is already down: nothing changes."
    assert "is not ready" in only(result_of(world, "node-drain", first)).summary
    assert only(compared(world, "node-fail", second)).verdict == "down"
    last = only(compared(world, "node-fail", third))
    assert (last.verdict, last.outage) == ("degraded", 0) and "Already down" in last.summary


def test_a_zone_takes_its_volumes_with_it() -> None:
    world = cluster(stateful_set(), stateful_set("single", 1, "postgres:17"), nodes=3, zones=3)
    zone = f"zone-{'abc'[int(node_of(world, 'single-0')[-1])]}"
    single, db = compared(world, "zone-fail", zone).effects
    assert (single.workload, single.verdict, db.verdict) == ("default/single", "down", "degraded")
    assert "no other node can mount the volume of single-0" in single.remedy
    # One pod is simulated for both.
    assert [at for at, _ in db.timeline] == [at for at, text in single.timeline if "single-0" in text]
    assert "stays Terminating" in db.timeline[-1][1] and db.timeline[-1][0] / SECOND == pytest.approx(365, abs=5)


@pytest.mark.parametrize(("driver", "is_stuck"), [(DISK_DRIVER, True), (DRIVER, False)])
def test_a_deployment_leaves_a_dead_node_unless_its_disk_is_attached(driver: str, is_stuck: bool) -> None:
    meta = {"name": "disk", "namespace": "default"}
    disks = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": "disk"},
        "provisioner": driver,
    }
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": meta,
        "spec": {**CLAIM, "storageClassName": "disk"},
    }
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "disk"}}]
    world = cluster(disks, claim, workload("Deployment", "wiki", 1, "mysql:8", volumes=volumes))
    (pod,) = world.reader.list("pods")
    effect = only(compared(world, "node-fail", pod["spec"]["nodeName"]))
    assert (effect.workload, effect.verdict) == ("default/Deployment/wiki", "down")
    assert (
        (effect.recovers is None)
        == ("waits for the volume" in effect.summary)
        == ("kubectl taint" in effect.remedy)
        == is_stuck
    )


def test_a_deleted_pod_takes_as_long_as_it_did_before() -> None:
    effect = only(compared(cluster(stateful_set(replicas=1)), "pod-delete", "default/db-0"))
    assert (effect.verdict, effect.outage, effect.recovers) == ("down", 20 * SECOND, 20 * SECOND)


def test_a_deleted_pod_is_not_created_behind_a_broken_one() -> None:
    world = cluster(stateful_set())
    crash(world, "db-0")
    effect = only(compared(world, "pod-delete", "default/db-2"))
    assert effect.verdict == "down" and "db-2 is not recreated while db-0 is not ready" in effect.summary


def test_a_deleted_pod_comes_back_on_the_revision_of_a_stuck_update() -> None:
    world = cluster(stateful_set())
    world.client().patch(
        "statefulsets.apps", "default", "db", {"spec": {"template": {"metadata": {"annotations": CRASH}}}}
    )
    world.run_for(2 * MINUTE)
    effect = only(compared(world, "pod-delete", "default/db-0"))
    assert (effect.verdict, effect.recovers) == ("down", None) and "revision" in effect.summary


def test_a_drain_moves_a_member() -> None:
    world = cluster(stateful_set(), budget("db", maxUnavailable=1))
    answer = compared(world, "node-drain", node_of(world, "db-1"))
    assert (only(answer).verdict, only(answer).recovers) == ("degraded", 20 * SECOND)
    assert "the drain completes" in answer.summary


def test_budgets_block_a_drain_also_those_of_stateless_pods() -> None:
    web = workload("Deployment", "web", 4, "nginx", affinity=apart_from("web"))
    world = cluster(stateful_set(), budget("db", maxUnavailable=1), web, budget("web", minAvailable="100%"))
    crash(world, "db-2")
    effects = compared(world, "node-drain", node_of(world, "db-0")).effects
    assert [(e.workload, e.verdict) for e in effects] == [
        ("default/db", "blocks"),
        ("default/Deployment/web", "blocks"),
    ]
    assert "budget db needs 2 healthy pods and has 2" in effects[0].summary


@pytest.mark.parametrize(
    ("other", "reason"), [({"cpu": "3950m"}, "Insufficient cpu"), ({"affinity": apart_from("db")}, "anti-affinity")]
)
def test_other_pods_keep_a_member_from_the_free_node(other: Obj, reason: str) -> None:
    world = cluster(stateful_set())
    add(world, workload("Deployment", "other", 1, "nginx", **other))
    effect = only(compared(world, "node-drain", node_of(world, "db-1")))
    assert effect.recovers is None and reason in effect.summary


def test_a_moved_member_preempts_another_workload() -> None:
    high = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 10}
    world = cluster(high, stateful_set(priorityClassName="high"))
    add(world, stateful_set("big", 1, cpu="3950m"))
    big, db = compared(world, "node-drain", node_of(world, "db-1")).effects
    assert (big.workload, big.verdict, db.verdict) == ("default/big", "down", "degraded")
    assert (0, "big-0 is preempted") in big.timeline


def test_a_pod_without_volumes_preempts_a_member_when_its_node_dies() -> None:
    high = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 10}
    world = cluster(high, stateful_set(replicas=1, cpu="3"), nodes=2)
    add(world, workload("Deployment", "web", 1, "nginx", cpu="3", priorityClassName="high"))
    (other,) = {"node-0", "node-1"} - {node_of(world, "db-0")}
    effect = only(compared(world, "node-fail", other))
    assert (effect.workload, effect.verdict) == ("default/db", "down") and "Insufficient cpu" in effect.summary


@pytest.mark.parametrize(
    ("image", "mode", "pod", "verdict", "text"),
    [
        ("postgres", "master", "db-0", "down", "db-0 is the primary, and there is no automatic failover"),
        ("postgres", "master", "db-1", "degraded", "Available with 2 of 3"),
        ("postgres", "slave", "db-0", "degraded", "Available with 2 of 3"),
        ("postgres", "", "db-1", "degraded", "does not replicate: the data of db-1 is unavailable"),
        ("kafka", "", "db-1", "degraded", "replication factor 1 (the default) may reject writes"),
        ("ours", "", "db-1", "degraded", "Unknown software"),
    ],
)
def test_the_catalogue_tells_more_than_the_number(image: str, mode: str, pod: str, verdict: str, text: str) -> None:
    obj = stateful_set(image=image)
    if mode:
        obj["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "POSTGRES_REPLICATION_MODE", "value": mode}]
    effect = only(result_of(cluster(obj), "pod-delete", pod))
    assert effect.verdict == verdict and text in effect.summary


def test_pods_of_an_operator_come_back_without_what_they_refer_to() -> None:
    world = cluster(stateful_set(image="postgresql"), budget("db", minAvailable=1))
    objects = deepcopy(objects_of(world))
    objects["statefulsets.apps"] = []
    owner = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "db", "uid": "1", "controller": True}
    for pod in objects["pods"]:
        pod["metadata"]["ownerReferences"] = [owner]
        pod["metadata"]["labels"]["role"] = "primary" if pod["metadata"]["name"] == "db-0" else "replica"
        pod["spec"] |= {"serviceAccountName": "db", "priorityClassName": "high", "runtimeClassName": "kata"}
        pod["spec"]["volumes"].append({"name": "keys", "secret": {"secretName": "keys"}})
        pod["spec"]["containers"][0] |= {
            "command": ["/controller/manager", "instance"],
            "envFrom": [{"configMapRef": {"name": "c"}}],
        }
    for volume in objects["persistentvolumes"]:
        volume["spec"]["csi"]["driver"] = "ebs.csi.aws.com"
    objects["poddisruptionbudgets.policy"][0]["spec"]["selector"]["matchLabels"]["role"] = "primary"
    answer = what_if(Scenario("node-drain", node_of(world, "db-0")), Evidence.of_lists(objects, world.now))
    effect = only(answer)
    assert (effect.workload, effect.verdict, effect.needed) == ("default/Cluster/db", "degraded", 1)
    assert effect.recovers == 21 * SECOND
    assert any(text.startswith("Operators are not simulated") for text in answer.assumptions)


def test_a_target_may_be_written_as_kubectl_prints_it() -> None:
    world = cluster(stateful_set(replicas=1))
    assert result_of(world, "node-fail", "node/node-2").scenario.target == "node-2"
    assert result_of(world, "pod-delete", "pod/db-0").scenario.target == "default/db-0"


@pytest.mark.parametrize(
    ("event", "target", "message"),
    [
        ("node-fail", "node2", 'there is no node "node2": did you mean node-2 or'),
        ("zone-fail", "europe", 'there is no zone "europe": choose from zone-a$'),
        ("pod-delete", "default/db0", "did you mean default/db-0"),
    ],
)
def test_an_unknown_target_gets_suggestions(event: Event, target: str, message: str) -> None:
    with pytest.raises(WhatIfError, match=message):
        result_of(cluster(stateful_set(replicas=1)), event, target)
