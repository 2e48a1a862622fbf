"""Rollouts that are blocked by a broken pod, a partition, a pause or a deadline, and healthy ones that look similar."""

from typing import Any

from quorate.kube.clock import HOUR, MINUTE, SECOND
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import (
    DAEMON,
    DEPLOY,
    FIRST_SECONDS,
    STS,
    daemonset,
    scale,
    well,
    well_daemonset,
    well_deployment,
)


def _wait(cluster: ScenarioCluster, name: str, kind: str = "statefulset", minutes: int = 0) -> str:
    cluster.run(minutes * MINUTE or FIRST_SECONDS)
    return f"{kind}/{name}"


def _image(template: Obj, version: str) -> None:
    template["spec"]["containers"][0]["image"] = f"registry.example.com/app:{version}"


def _bad(cluster: ScenarioCluster, name: str, **annotations: str) -> None:
    def change(template: Obj) -> None:
        values = {f"sim.quorate.dev/{k.replace('_', '-')}": v for k, v in annotations.items()}
        template["metadata"]["annotations"] = values
        _image(template, "2.0")

    cluster.patch_template(STS, name, change)


def _good(cluster: ScenarioCluster, name: str, version: str) -> None:
    def change(template: Obj) -> None:
        template["metadata"]["annotations"] = {}
        _image(template, version)

    cluster.patch_template(STS, name, change)


def rolled_forward(cluster: ScenarioCluster) -> str:
    """The third revision is correct, but a pod of the second one still blocks the rollout."""
    name = cluster.statefulset()
    _bad(cluster, name, fault="ImagePullBackOff")
    cluster.run(MINUTE)
    _good(cluster, name, "3.0")
    return _wait(cluster, name)


def back_by_undo(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=5)
    _bad(cluster, name, fault="NeverReady")
    cluster.run(MINUTE)
    _good(cluster, name, "1.0")
    return _wait(cluster, name)


def unschedulable_one(cluster: ScenarioCluster) -> str:
    """The broken revision requests too much CPU, so its pod was never scheduled."""
    name = cluster.statefulset()

    def greedy(template: Obj) -> None:
        template["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "64"}}

    cluster.patch_template(STS, name, greedy)
    cluster.run(MINUTE)
    cluster.patch_template(
        STS,
        name,
        lambda t: t["spec"]["containers"][0].update(resources={"requests": {"cpu": "100m", "memory": "128Mi"}}),
    )
    return _wait(cluster, name)


def with_a_partition(cluster: ScenarioCluster) -> str:
    """A canary update failed and was reverted. It affected only the ordinals from the partition on."""
    name = cluster.statefulset(replicas=4)

    def canary(obj: Obj) -> None:
        obj["spec"]["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}

    cluster.edit(STS, name, canary)
    _bad(cluster, name, fault="CrashLoopBackOff")
    cluster.run(MINUTE)
    _good(cluster, name, "1.0")
    return _wait(cluster, name)


def parallel(cluster: ScenarioCluster) -> str:
    """With podManagementPolicy Parallel the broken pod is replaced."""
    name = cluster.statefulset(podManagementPolicy="Parallel")
    _bad(cluster, name, fault="CrashLoopBackOff")
    cluster.run(MINUTE)
    _good(cluster, name, "1.0")
    return _wait(cluster, name, minutes=2)


def still_bad(cluster: ScenarioCluster) -> str:
    """The broken revision was not reverted, so there is no blocked rollback."""
    name = cluster.statefulset()
    _bad(cluster, name, fault="ImagePullBackOff")
    return _wait(cluster, name)


def old_pod_ill(cluster: ScenarioCluster) -> str:
    """A member of the old revision is not ready, so the update does not begin."""
    name = cluster.statefulset()
    cluster.run(MINUTE)
    patch = {"metadata": {"annotations": {"sim.quorate.dev/ready": "false"}}}
    cluster.client.patch("pods", NAMESPACE, f"{name}-0", patch)
    cluster.run(MINUTE)
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, minutes=2)


def above_all(cluster: ScenarioCluster) -> str:
    """The partition is greater than every ordinal, as before a staged rollout."""
    name = cluster.statefulset(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 10}})
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    return _wait(cluster, name)


def from_a_start(cluster: ScenarioCluster) -> str:
    """Ordinals start at 5 and the partition is relative to that, so it holds back two pods."""
    name = cluster.statefulset(
        ordinals={"start": 5}, updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    )
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(35 * MINUTE)  # Until then it is a canary.
    return _wait(cluster, name)


def from_a_start_without(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(
        ordinals={"start": 5}, updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}
    )
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, minutes=2)


def canary_fails(cluster: ScenarioCluster) -> str:
    """The canary crashes. The partition rightly holds back the other pods."""
    name = cluster.statefulset(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 2}})
    _bad(cluster, name, fault="CrashLoopBackOff")
    return _wait(cluster, name)


def daemons_on_delete(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster)
    cluster.edit(DAEMON, name, lambda o: o["spec"].update(updateStrategy={"type": "OnDelete"}))
    cluster.patch_template(DAEMON, name, lambda t: _image(t, "2.0"))
    return _wait(cluster, name, "daemonset")


def daemons_updated(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster)
    cluster.patch_template(DAEMON, name, lambda t: _image(t, "2.0"))
    return _wait(cluster, name, "daemonset", 3)


def half_deleted(cluster: ScenarioCluster) -> str:
    """With OnDelete one pod was deleted and updated; the others keep the old revision."""
    name = cluster.statefulset(updateStrategy={"type": "OnDelete"})
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(10 * SECOND)
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    return _wait(cluster, name)


def paused_in_the_middle(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=4, annotations={"ready_after": "8s"})
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(5 * SECOND)
    cluster.edit(DEPLOY, name, lambda o: o["spec"].update(paused=True))
    return _wait(cluster, name, "deployment", 2)


def born_paused(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.deployment(paused=True, wait=False), "deployment")


def paused_and_scaled(cluster: ScenarioCluster) -> str:
    """A paused Deployment can still be scaled, and no other change is pending."""
    name = cluster.deployment()
    cluster.edit(DEPLOY, name, lambda o: o["spec"].update(paused=True))
    scale(cluster, DEPLOY, name, 5)
    return _wait(cluster, name, "deployment", 2)


def deadline_at_birth(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(progressDeadlineSeconds=20, annotations={"fault": "NeverReady"}, wait=False)
    return _wait(cluster, name, "deployment", 2)


def deadline_long_past(cluster: ScenarioCluster) -> str:
    """The rollout exceeded its deadline, but has completed since."""
    name = cluster.deployment(progressDeadlineSeconds=20)
    cluster.annotate_template(DEPLOY, name, ready_after="40s")
    return _wait(cluster, name, "deployment", 6)


def recreate(cluster: ScenarioCluster) -> str:
    """All old pods are deleted, and the new ones crash."""
    name = cluster.deployment(strategy={"type": "Recreate"})
    cluster.annotate_template(DEPLOY, name, fault="CrashLoopBackOff")
    return _wait(cluster, name, "deployment")


def surge_of_a_quarter(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=8)
    cluster.annotate_template(DEPLOY, name, ready="false")
    return _wait(cluster, name, "deployment", 2)


def available_late(cluster: ScenarioCluster) -> str:
    """Ready pods become available only after minReadySeconds, so the rollout is slow."""
    name = cluster.deployment(replicas=2, minReadySeconds=90)
    cluster.run(3 * MINUTE)
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment")


def available_late_in_a_set(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(minReadySeconds=90, wait=False)
    return _wait(cluster, name, minutes=2)


def large_and_slow(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=10, annotations={"ready_after": "15s"})
    cluster.run(MINUTE)
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(20 * SECOND)
    return f"deployment/{name}"


def restarted(cluster: ScenarioCluster) -> str:
    """`kubectl rollout restart` is in progress."""
    name = cluster.statefulset(replicas=5, annotations={"ready_after": "12s"}, wait=False)
    cluster.run(3 * MINUTE)
    cluster.patch_template(
        STS, name, lambda t: t["metadata"]["annotations"].update({"kubectl.kubernetes.io/restartedAt": "now"})
    )
    cluster.run(30 * SECOND)
    return f"statefulset/{name}"


def daemons_under_way(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster, annotations={"ready_after": "20s"})
    cluster.run(2 * MINUTE)
    cluster.patch_template(DAEMON, name, lambda t: _image(t, "2.0"))
    cluster.run(30 * SECOND)
    return f"daemonset/{name}"


def daemons_crash(cluster: ScenarioCluster) -> str:
    """The first updated pod crashes; the others keep running."""
    name = daemonset(cluster)

    def change(template: Obj) -> None:
        template["metadata"]["annotations"] = {"sim.quorate.dev/fault": "CrashLoopBackOff"}

    cluster.patch_template(DAEMON, name, change)
    return _wait(cluster, name, "daemonset")


def scaled_down_stuck(cluster: ScenarioCluster) -> str:
    """An ordered scale-down is blocked while two of the pods that it removes are not ready."""
    name = cluster.statefulset(replicas=4)
    patch = {"metadata": {"annotations": {"sim.quorate.dev/ready": "false"}}}
    for i in (2, 3):
        cluster.client.patch("pods", NAMESPACE, f"{name}-{i}", patch)
    cluster.run(30 * SECOND)
    scale(cluster, STS, name, 2)
    return _wait(cluster, name, minutes=2)


def deadlock_by_crash(cluster: ScenarioCluster) -> str:
    """The first member exits because it cannot find its peers."""
    name = cluster.name("db")
    cluster.count -= 1
    env = [{"name": "PEERS", "value": ",".join(f"{name}-{i}.{name}" for i in range(3))}]
    cluster.statefulset(container={"env": env}, annotations={"fault": "CrashLoopBackOff"}, wait=False)
    cluster.set_previous_log(f"{name}-0", "app", f"FATAL: lookup {name}-1.{name}: no such host")
    return _wait(cluster, name, minutes=2)


def scaled_up(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=1, annotations={"ready_after": "10s"})
    scale(cluster, STS, name, 6)
    cluster.run(25 * SECOND)
    return f"statefulset/{name}"


def deleting(cluster: ScenarioCluster) -> str:
    """A pod uses four minutes of its grace period of ten minutes."""
    name = cluster.statefulset(pod={"terminationGracePeriodSeconds": 600}, annotations={"stop_after": "4m"})
    cluster.client.delete("pods", NAMESPACE, f"{name}-2")
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def canary_decided(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 2}})
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(2 * HOUR)
    strategy: dict[str, Any] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}
    cluster.edit(STS, name, lambda o: o["spec"].update(updateStrategy=strategy))
    return _wait(cluster, name, minutes=2)


SCENARIOS = (
    Scenario("broken-rollback", rolled_forward, parallel),
    Scenario("broken-rollback", back_by_undo, parallel),
    Scenario("broken-rollback", unschedulable_one, well),
    Scenario("broken-rollback", with_a_partition, canary_decided),
    Scenario("image-not-found", still_bad, parallel),
    Scenario("not-ready", old_pod_ill, parallel),
    Scenario("partition-forgotten", above_all, canary_decided),
    Scenario("partition-forgotten", from_a_start, from_a_start_without),
    Scenario("crash-application", canary_fails, canary_decided),
    Scenario("on-delete-drift", daemons_on_delete, daemons_updated),
    Scenario("on-delete-drift", half_deleted, well),
    Scenario("deployment-paused", paused_in_the_middle, paused_and_scaled),
    Scenario("deployment-paused", born_paused, paused_and_scaled),
    Scenario("not-ready", deadline_at_birth, deadline_long_past, also_correct=("progress-deadline",)),
    Scenario("crash-application", recreate, well_deployment),
    Scenario("not-ready", surge_of_a_quarter, deadline_long_past, also_correct=("unhealthy-surge",)),
    Scenario("rollout-in-progress", available_late, deadline_long_past),
    Scenario("rollout-in-progress", available_late_in_a_set, well),
    Scenario("rollout-in-progress", large_and_slow, well_deployment),
    Scenario("rollout-in-progress", restarted, well),
    Scenario("rollout-in-progress", daemons_under_way, well_daemonset),
    Scenario("crash-application", daemons_crash, daemons_updated),
    Scenario("not-ready", scaled_down_stuck, well),
    Scenario("bootstrap-deadlock", deadlock_by_crash, well, also_correct=("dns-not-ready",)),
    Scenario("rollout-in-progress", scaled_up, well),
    Scenario("grace-period-running", deleting, well),
)
