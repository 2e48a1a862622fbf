"""Small clusters in which the cause lies one step behind what fails, with the advice that ends it, and their look-alikes."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from tests.diagnose.small_cluster import Cluster, Obj, after, runs, waits

from quorate.model.kubectl import shell_lines

SITUATIONS: dict[str, tuple[Callable[[Cluster], None], str, str, tuple[str, ...]]] = {}


def situation(ask: str, cause: str, *words: str) -> Callable[[Callable[[Cluster], None]], None]:
    """Name what to ask, the cause that must stand first ("" for none), and what the answer or its advice must say."""

    def register(build: Callable[[Cluster], None]) -> None:
        SITUATIONS[build.__name__] = build, ask, cause, words

    return register


@situation("sts/db", "bootstrap-deadlock", "Parallel")
def first_member_knows_its_peers_from_its_data(c: Cluster) -> None:
    c.fail(c.members("db", runs("rabbitmq:4"), 3, 1)[0], log="Waiting for Khepri leader for 30000 ms, 4 retries left")


@situation("sts/db", "group-needs-bootstrap", "each waits for another")
def members_wait_in_a_circle(c: Cluster) -> None:
    for i, pod in enumerate(c.members("db", runs("postgres:17"), 2, podManagementPolicy="Parallel")):
        c.crash(pod, f'connection to server at "db-{1 - i}.db" (10.1.0.9), port 5432 failed: Connection refused')


@situation("sts/db", "")
def ready_server_refuses_a_client(c: Cluster) -> None:
    c.members("db", runs("postgres:17"))
    c.logs["db-0", "main"] = 'FATAL:  password authentication failed for user "guest"\n' * 3


@situation("sts/db", "crash-out-of-memory", "-c prepare --limits=memory=32Mi")
def init_container_out_of_memory(c: Cluster) -> None:
    c.crash(
        c.members("db", after("unpack", resources={"limits": {"memory": "16Mi"}}))[0],
        init=True,
        exitCode=137,
        reason="OOMKilled",
    )


@situation("sts/db", "crash-command", "unpak is not in the image")
def init_container_without_its_program(c: Cluster) -> None:
    c.crash(
        c.members("db", after("unpak"))[0],
        init=True,
        exitCode=128,
        reason="StartError",
        message='exec: "unpak": executable file not found in $PATH',
    )


@situation("sts/desk", "crash-out-of-memory", "db-0 crashes")
def init_container_waits_for_a_server(c: Cluster) -> None:
    c.crash(c.members("db", runs())[0], exitCode=137, reason="OOMKilled")
    c.fail(c.members("desk", after("sh", "-c", "until nc -z -w 2 db 5432; do sleep 1; done"))[0], init=True)


@situation("sts/desk", "service-selector-mismatch", "no member of statefulset/db has that role")
def no_member_leads(c: Cluster) -> None:
    c.members("db", runs())
    c.add("Service", "db-rw", {"selector": {"app": "db", "role": "primary"}, "ports": [{"port": 5432}]})
    c.fail(c.members("desk", after("sh", "-c", "until pg_isready -h db-rw -p 5432; do sleep 1; done"))[0], init=True)


@situation("sts/desk", "logged-error", "Job (desk-schema) that does not exist")
def awaited_job_was_removed(c: Cluster) -> None:
    c.crash(
        c.members("desk", after("await"))[0],
        'Error from server (NotFound): jobs.batch "desk-schema" not found',
        init=True,
    )


@situation("", "")
def service_without_pods_that_nobody_needs(c: Cluster) -> None:
    c.members("db", runs())
    c.add("Service", "old", {"type": "LoadBalancer", "selector": {"app": "gone"}})


@situation("", "service-selector-mismatch", "Ingress door sends requests to it")
def service_without_pods_behind_an_ingress(c: Cluster) -> None:
    c.members("db", runs())
    c.add("Service", "old", {"selector": {"app": "gone"}, "ports": [{"port": 80}]})
    c.add("Ingress", "door", {"defaultBackend": {"service": {"name": "old", "port": {"number": 80}}}})


@situation("svc/door", "load-balancer-failed")
def load_balancer_that_is_asked_for(c: Cluster) -> None:
    c.members("db", runs())
    c.add("Service", "door", {"type": "LoadBalancer", "selector": {"app": "db"}})


@situation("", "target-port-unserved", "they listen on 8080")
def ingress_controller_is_refused_by_the_pods(c: Cluster) -> None:
    (pod,) = c.members("web", runs(ports=[{"containerPort": 8080}]))
    c.add("Service", "front", {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 80}]})
    c.members("ingress", runs("controller:1"))
    line = f'connect() failed (111: Connection refused) while connecting to upstream, upstream: "http://{pod["status"]["podIP"]}:80/"\n'
    c.logs["ingress-0", "main"] = line * 3


@situation("sts/copy", "volume-multi-attach", "db-0 of statefulset/db uses its volume", "podAffinity")
def another_workload_has_the_volume(c: Cluster) -> None:
    c.claim("files")
    c.members("db", runs(claim="files"))[0]["spec"]["nodeName"] = "n2"
    (pod,) = c.members("copy", runs(claim="files"))
    c.fail(pod, waits("ContainerCreating"))
    c.event(pod, "FailedAttachVolume", 'Multi-Attach error for volume "pv-files" Volume is already used by pod(s) db-0')


def mount_times_out(c: Cluster, spec: Obj) -> Obj:
    c.claim("files")
    (pod,) = c.members("db", spec)
    c.fail(pod, waits("ContainerCreating"))
    c.event(
        pod,
        "FailedMount",
        "Unable to attach or mount volumes: unmounted volumes=[data]: timed out waiting for the condition",
    )
    return pod


@situation("sts/db", "slow-ownership", "OnRootMismatch")
def ownership_without_its_event(c: Cluster) -> None:
    c.event(
        mount_times_out(c, runs(claim="files", pod={"securityContext": {"fsGroup": 7}})),
        "SuccessfulAttachVolume",
        "attached",
    )


@situation("sts/db", "volume-permission", "where fsGroup has no effect", "chown")
def export_belongs_to_root(c: Cluster) -> None:
    c.claim("files", nfs={"server": "nas", "path": "/db"})
    c.crash(c.members("db", runs(claim="files"))[0], "open /data/id: permission denied")


@situation("sts/db", "volume-permission", "fsGroup is 7 already")
def fs_group_does_not_help(c: Cluster) -> None:
    c.claim("files")
    spec = runs(claim="files", pod={"securityContext": {"fsGroup": 7, "runAsUser": 7}})
    c.crash(c.members("db", spec)[0], "open /data/id: permission denied")


@situation("sts/db", "volume-full", "patch pvc files-0", "patch pvc files-1")
def volumes_of_all_members_are_full(c: Cluster) -> None:
    for i, pod in enumerate(c.members("db", runs(claim="files"), 2)):
        c.claim(f"files-{i}")
        pod["spec"].update(runs(claim=f"files-{i}"))
        c.crash(pod, "write /data/log: no space left on device")


def pending_claim(c: Cluster, **spec: Any) -> Obj:
    wish = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "9Gi"}}, **spec}
    c.unscheduled(c.members("db", runs(claim="files"))[0], "pod has unbound immediate PersistentVolumeClaims")
    return c.add("PersistentVolumeClaim", "files", wish, {"phase": "Pending"})


@situation("sts/db", "no-matching-volume", "it has 5Gi")
def volume_made_by_hand_is_too_small(c: Cluster) -> None:
    c.event(
        pending_claim(c), "FailedBinding", "no persistent volumes available for this claim and no storage class is set"
    )
    c.add(
        "PersistentVolume",
        "spare",
        {"capacity": {"storage": "5Gi"}, "accessModes": ["ReadWriteOnce"]},
        {"phase": "Available"},
    )


def cannot_pull(c: Cluster, pod: Obj, why: str) -> None:
    c.fail(pod, waits("ImagePullBackOff"))
    c.event(pod, "Failed", f'Failed to pull image "shop:1": {why}')


@situation("node/n0", "mount-failed", "db-1 cannot start")
def drain_waits_for_another_member(c: Cluster) -> None:
    c.nodes[0]["spec"]["unschedulable"] = True
    # Why it does not start is less certain than that the budget is used up.
    other = c.members("db", runs(), 2)[1]
    c.fail(other, waits("ContainerCreating"))
    c.event(other, "FailedMount", "Unable to attach or mount volumes: timed out waiting for the condition")
    c.add(
        "PodDisruptionBudget",
        "db",
        {"minAvailable": 1, "selector": {"matchLabels": {"app": "db"}}},
        {"disruptionsAllowed": 0},
    )


@situation("node/n0", "budget-blocks", "the drain of n0 waits")
def autoscaler_drains_without_a_cordon(c: Cluster) -> None:
    c.nodes[0]["spec"]["taints"] = [{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]
    c.members("db", runs())
    c.add(
        "PodDisruptionBudget",
        "db",
        {"minAvailable": 1, "selector": {"matchLabels": {"app": "db"}}},
        {"disruptionsAllowed": 0},
    )


def stops(c: Cluster, *hook: str) -> None:
    spec = runs(pod={"terminationGracePeriodSeconds": 86400}, lifecycle={"preStop": {"exec": {"command": list(hook)}}})
    c.members("db", spec)[0]["metadata"].update(
        deletionTimestamp="2026-03-02T11:20:00Z", deletionGracePeriodSeconds=86400
    )


@situation("sts/db", "terminating-stuck", "preStop hook seems to wait")
def hook_waits_for_the_group(c: Cluster) -> None:
    stops(c, "await-quorum")


@situation("sts/db", "")
def hook_only_sleeps(c: Cluster) -> None:
    stops(c, "sleep", "3600")


@situation("sts/db", "change-refused", "guard.example")
def webhook_keeps_the_old_pod(c: Cluster) -> None:
    c.members("db", runs())
    owner = next(o for o in c.objects if o["kind"] == "StatefulSet")
    owner["status"]["updateRevision"] = "r2"
    c.event(
        owner,
        "FailedDelete",
        'delete Pod db-0 in StatefulSet db failed error: admission webhook "guard.example" denied the request',
    )


@situation("sts/db", "broken-rollback", "delete pod db-1")
def on_delete_keeps_a_pod_that_cannot_start(c: Cluster) -> None:
    new, old = c.members("db", runs(), 2, updateStrategy={"type": "OnDelete"})
    next(o for o in c.objects if o["kind"] == "StatefulSet")["status"]["updateRevision"] = "r2"
    new["metadata"]["labels"]["controller-revision-hash"] = "r2"
    cannot_pull(c, old, "shop:1: not found")


def operator_logs(c: Cluster, error: str, status: Obj) -> None:
    c.add("Ledger", "main-book", {}, status)
    c.members("books-operator", runs())
    line = {"level": "error", "msg": error, "kind": "Ledger", "namespace": "shop", "name": "main-book"}
    c.logs["books-operator-0", "main"] = json.dumps(line)


@situation("ledger/main-book", "custom-resource-failing", 'cannot create resource "services"')
def only_the_operator_says_why(c: Cluster) -> None:
    refusal = 'User "system:serviceaccount:shop:books" cannot create resource "services" in API group "" in the namespace "shop"'
    operator_logs(c, refusal, {"phase": "Failed"})


@situation("ledger/main-book", "")
def operator_tries_again(c: Cluster) -> None:
    operator_logs(c, "the object has been modified", {})


@situation("sts/db", "port-taken", "/data/control.sock")
def socket_of_an_earlier_run(c: Cluster) -> None:
    c.crash(c.members("db", runs())[0], "listen unix /data/control.sock: bind: address already in use")


@situation("sts/db", "not-ready", "let it finish")
def member_still_recovers(c: Cluster) -> None:
    c.fail(c.members("db", runs())[0], log="starting\nreplaying the journal")


@situation("sts/db", "")
def exception_at_the_start_has_the_time_of_its_line(c: Cluster) -> None:
    c.members("db", runs(), 2)
    c.logs["db-0", "main"] = (
        "2026-03-01 11:19:50,000 WARN no channel\njava.net.UnknownHostException: db-1.db.shop.svc.cluster.local\n" * 3
    )


@situation("sts/db", "lock-held", "--replicas=1")
def replicas_of_any_server_share_a_claim(c: Cluster) -> None:
    c.claim("files")
    c.crash(c.members("db", runs(claim="files"), 2)[1], "cannot lock the store: resource temporarily unavailable")


@situation("sts/db", "startup-probe-wrong", "the startup probe fails", "password")
def login_of_the_startup_probe_is_refused(c: Cluster) -> None:
    (pod,) = c.members("db", runs("mysql:8", startupProbe={"exec": {"command": ["mysqladmin", "status"]}}))
    c.crash(pod, exitCode=143)
    c.event(pod, "Unhealthy", "Startup probe failed: Access denied for user 'root'@'localhost' (using password: YES)")


@situation("sts/db", "logged-error", "podvolumerestores")
def files_are_not_restored(c: Cluster) -> None:
    c.fail(c.members("db", after("await"))[0], log="Not found: /restores/files/.velero/77ab", init=True)


@pytest.mark.parametrize("name", SITUATIONS)
def test_first_answer(name: str, tmp_path: Path) -> None:
    build, ask, cause, words = SITUATIONS[name]
    cluster = Cluster()
    build(cluster)
    first = cluster.first(tmp_path, ask)
    answer = (
        "\n".join((first.sentence, first.advice.title, *shell_lines(first.advice.steps))) if first is not None else ""
    )
    assert (first.cause if first is not None else "") == cause, answer
    assert all(word in answer for word in words), answer
