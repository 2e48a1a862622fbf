"""Claims that nobody uses: whose they were, what keeps them, and that deleting one loses nothing, wherever it is interrupted."""

from functools import partial
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, KilledError, MortalWriter, identities, statefulset, view

from quorate.change.claim_backup import ClaimBackup
from quorate.change.claims import (
    back_up,
    choose_class,
    decide_volume,
    delete,
    mark,
    read_inventory,
    read_volume,
    snapshot_class,
)
from quorate.engine import record
from quorate.engine.runner import run_steps, send
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.kube.claims import PROVISIONED_BY
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import CLASSES, CONTENTS, SNAPSHOTS, is_ready
from quorate.model.command import KubeconfigOptions
from quorate.model.evidence import Evidence
from quorate.model.fix import new_object
from quorate.model.storage.claim_deletion import reasons_to_keep
from quorate.model.storage.claim_usage import CLAIMS, VOLUMES, Claim, claims_of
from quorate.simulator.world import World, create_world, world_from_bytes
from quorate.simulator.world_config import WorldConfig

Obj = dict[str, Any]


def pod_spec(claim: str) -> Obj:
    volume = {"name": "v", "persistentVolumeClaim": {"claimName": claim}}
    return {"containers": [{"name": "c", "image": "c:1"}], "restartPolicy": "Never", "volumes": [volume]}


@pytest.fixture(scope="module")
def settled() -> bytes:
    """StatefulSet db was scaled from 3 to 2, and my-cache was deleted; a CronJob waits for its next run, another is suspended."""
    world = create_world(1, WorldConfig(managed_fields=True, volume_snapshots=True))
    client = world.client(manager="kubectl")
    client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    client.create("statefulsets.apps", statefulset(podManagementPolicy="Parallel"))
    cache = statefulset(replicas=1, selector={"matchLabels": {"app": "my-cache"}})
    cache["metadata"]["name"] = cache["spec"]["template"]["metadata"]["labels"]["app"] = "my-cache"
    client.create("statefulsets.apps", cache)
    for name, suspend in (("nightly", False), ("yearly", True)):
        resources = {"requests": {"storage": "2Gi"}}
        client.create(
            CLAIMS,
            {
                "apiVersion": "v1",
                "kind": "PersistentVolumeClaim",
                "metadata": {"name": name, "namespace": NAMESPACE},
                "spec": {"accessModes": ["ReadWriteOnce"], "resources": resources},
            },
        )
        spec = {
            "schedule": "0 3 1 1 *",
            "suspend": suspend,
            "jobTemplate": {"spec": {"template": {"spec": pod_spec(name)}}},
        }
        client.create(
            "cronjobs.batch",
            {
                "apiVersion": "batch/v1",
                "kind": "CronJob",
                "metadata": {"name": name, "namespace": NAMESPACE},
                "spec": spec,
            },
        )
    world.run_for(3 * MINUTE)
    client.patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"replicas": 2}})
    client.delete("statefulsets.apps", NAMESPACE, "my-cache")
    world.run_for(30 * MINUTE)
    return world.to_bytes()


def look(world: World) -> tuple[Evidence, dict[str, Claim]]:
    seen = read_inventory(MortalWriter(world), NAMESPACE)
    return seen, {c.obj["metadata"]["name"]: c for c in claims_of(seen)}


def test_whose_claims_nobody_uses_and_since_when(settled: bytes) -> None:
    world = world_from_bytes(settled)
    _, found = look(world)
    facts = {name: (c.users, c.owner, c.member, c.idle) for name, c in found.items()}
    assert facts == {
        "data-db-0": (("Pod/db-0",), "StatefulSet/db", "db-0", ""),
        "data-db-1": (("Pod/db-1",), "StatefulSet/db", "db-1", ""),
        "data-db-2": ((), "StatefulSet/db", "db-2", "scaled down"),
        "data-my-cache-0": ((), "StatefulSet/my-cache", "my-cache-0", "set deleted"),
        "nightly": (("CronJob/nightly",), "CronJob/nightly", "", ""),
        "yearly": ((), "CronJob/yearly", "", "stopped"),
    }
    for name in ("data-db-2", "data-my-cache-0"):
        since = found[name].since
        assert since is not None
        assert 29 * MINUTE <= world.now - since <= 31 * MINUTE
        assert not found[name].exact
    world.run_for(2 * HOUR)  # in which no claim changes
    seen, found = look(world)
    assert seen.now - (found["data-db-2"].since or 0) >= 2 * HOUR + 29 * MINUTE


@pytest.mark.parametrize(("replicas", "users", "idle"), [(0, (), "stopped"), (1, ("Deployment/web",), "")])
def test_of_several_workloads_the_one_that_needs_the_claim_counts(
    replicas: int, users: tuple[str, ...], idle: str
) -> None:
    def workload(kind: str, name: str, **more: Any) -> Obj:
        return {
            "kind": kind,
            "metadata": {"name": name},
            "spec": {"template": {"spec": pod_spec("a")}, "replicas": replicas},
            **more,
        }

    done = {"conditions": [{"type": "Complete", "status": "True"}]}
    claim = {"metadata": {"name": "a", "uid": "a"}, "spec": {}}
    workloads = {
        "deployments.apps": [workload("Deployment", "web")],
        "jobs.batch": [workload("Job", "migrate", status=done)],
    }
    (found,) = claims_of(Evidence.of_lists({CLAIMS: [claim], **workloads}, HOUR))
    assert (found.users, found.owner, found.idle) == (users, "Deployment/web", idle)


def test_the_condition_unused_and_the_backups_of_velero_are_believed() -> None:
    def claim(uid: str, **status: Any) -> Obj:
        meta = {"name": uid, "namespace": NAMESPACE, "uid": uid, "creationTimestamp": time_text(HOUR)}
        return {"kind": "PersistentVolumeClaim", "metadata": meta, "spec": {}, "status": status}

    unused = {"type": "Unused", "status": "True", "lastTransitionTime": time_text(5 * HOUR)}
    uploads = [
        {
            "metadata": {
                "name": phase,
                "creationTimestamp": time_text(at * HOUR),
                "labels": {"velero.io/pvc-uid": "a"},
            },
            "status": {"phase": phase},
        }
        for at, phase in ((6, "Completed"), (7, "Failed"))
    ]
    seen = Evidence.of_lists(
        {CLAIMS: [claim("a", conditions=[unused]), claim("b")], "datauploads.velero.io": uploads}, 9 * HOUR
    )
    a, b = claims_of(seen)
    assert (a.since, a.exact, a.backup) == (5 * HOUR, True, 6 * HOUR)
    assert (b.since, b.exact, b.backup) == (None, False, None)


@pytest.mark.parametrize(
    ("name", "labels", "owner", "idle"),
    [
        ("data-my-db-0", {"app": "my-db"}, "StatefulSet/my-db", "set deleted"),
        ("redis-data-shop-master-0", {"app.kubernetes.io/instance": "shop"}, "StatefulSet/shop-master", "set deleted"),
        ("data-db-0", {}, "StatefulSet/db", "set deleted"),
        ("log-web-0", {"app": "web"}, "StatefulSet/web", "template gone"),
        ("reports", {}, "", ""),
    ],
)
def test_the_set_of_a_claim_that_no_template_names(name: str, labels: dict[str, str], owner: str, idle: str) -> None:
    written = {"manager": "kube-controller-manager", "operation": "Update", "fieldsV1": {"f:spec": {"f:resources": {}}}}
    meta = {"name": name, "namespace": NAMESPACE, "uid": "a", "labels": labels, "managedFields": [written]}
    web = {
        "kind": "StatefulSet",
        "metadata": {"name": "web", "namespace": NAMESPACE},
        "spec": {"template": {"spec": {}}},
    }
    (claim,) = claims_of(
        Evidence.of_lists({CLAIMS: [{"metadata": meta, "spec": {}}], "statefulsets.apps": [web]}, HOUR)
    )
    assert (claim.owner, claim.idle) == (owner, idle)


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("data-db-1", "pod/db-1 uses PVC data-db-1"),
        ("nightly", "cronjob/nightly uses PVC nightly"),
        ("yearly", "cronjob/yearly is stopped, and needs PVC yearly when it runs again"),
        ("data-db-2", "PVC data-db-2 is marked to be kept until"),
    ],
)
def test_what_may_be_needed_is_not_deleted(settled: bytes, name: str, reason: str) -> None:
    world = world_from_bytes(settled)
    send(mark(look(world)[1]["data-db-2"], world.now + HOUR), MortalWriter(world))
    claims, (seen, found) = identities(world, CLAIMS), look(world)
    assert reason in "".join(reasons_to_keep(found[name], seen))
    result = delete(MortalWriter(world), found[name], lambda _: None)
    assert isinstance(result, Stop)
    assert reason in result.reason
    assert identities(world, CLAIMS) == claims


def test_the_advice_to_delete_an_owner_names_the_context(settled: bytes) -> None:
    world = world_from_bytes(settled)
    result = delete(MortalWriter(world), look(world)[1]["yearly"], lambda _: None, KubeconfigOptions("eu"))
    assert isinstance(result, Stop) and "(kubectl --context eu delete cronjob" in result.reason


def test_a_claim_in_git_is_not_deleted(settled: bytes) -> None:
    world = world_from_bytes(settled)
    world.client(manager="kubectl").delete("cronjobs.batch", NAMESPACE, "yearly")
    note = {"metadata": {"annotations": {"argocd.argoproj.io/tracking-id": "shop:/PersistentVolumeClaim:shop/yearly"}}}
    world.client(manager="argocd-controller").patch(CLAIMS, NAMESPACE, "yearly", note)
    seen, found = look(world)
    assert ["Argo CD would recreate it empty" in reason for reason in reasons_to_keep(found["yearly"], seen)] == [True]


@pytest.mark.parametrize(
    ("driver", "types", "chosen"),
    [
        ("ebs.csi.aws.com", ["", ""], "class-0"),
        ("driver.longhorn.io", ["snap", "bak"], "class-1"),
        ("driver.longhorn.io", ["snap"], "deletes snapshots with their volume"),
        ("zfs.csi.openebs.io", ["", ""], "deletes snapshots with their volume"),
        ("ebs.csi.aws.com", [], "create one"),
    ],
)
def test_only_snapshots_that_outlive_the_volume_are_backups(driver: str, types: list[str], chosen: str) -> None:
    meta = {"name": "a", "uid": "a", "annotations": {"volume.kubernetes.io/storage-provisioner": driver}}
    (claim,) = claims_of(Evidence.of_lists({CLAIMS: [{"metadata": meta, "spec": {}}]}, HOUR))
    classes = [
        {"metadata": {"name": f"class-{n}"}, "driver": driver, "parameters": {"type": t} if t else None}
        for n, t in enumerate(types)
    ]
    try:
        assert choose_class(claim, classes) == chosen
    except RefusedError as error:
        assert chosen in str(error)


def remove(world: World, writer: MortalWriter) -> Any:
    seen, found = look(world)
    if (claim := found.get("data-db-2")) is None:
        return Done("")
    return delete(writer, claim, lambda _: None, backup=ClaimBackup.new(claim, seen, snapshot_class(writer, claim)))


@pytest.mark.parametrize("before", [False, True], ids=["after the write", "before it"])
def test_the_data_is_in_a_retained_snapshot_wherever_the_process_is_killed(settled: bytes, before: bool) -> None:
    killed_at = 0
    while True:
        killed_at += 1
        world = world_from_bytes(settled)
        others = {name: uid for name, uid in identities(world, CLAIMS).items() if name != "data-db-2"}
        writer = MortalWriter(world, killed_at, before=before)
        try:
            remove(world, writer)
        except KilledError:
            world.run_for(MINUTE)
            assert isinstance(remove(world, MortalWriter(world)), Done)
        assert identities(world, CLAIMS) == others
        newest = max(world.reader.list(CONTENTS), key=lambda content: content["status"]["creationTime"])
        assert is_ready(newest)
        assert newest["spec"]["deletionPolicy"] == "Retain"
        if writer.left > 0:
            break
    assert killed_at == 5  # create, retain, restore the field managers, delete; and once undisturbed


def test_a_mark_that_is_no_date_keeps_the_claim(settled: bytes) -> None:
    world = world_from_bytes(settled)
    notes = {"quorate.dev/delete-after": "end of March"}
    world.client().patch(CLAIMS, NAMESPACE, "data-db-2", {"metadata": {"annotations": notes}})
    seen, found = look(world)
    assert "which is not a date" in next(reasons_to_keep(found["data-db-2"], seen))


def test_an_earlier_snapshot_is_never_used_however_new_it_is(settled: bytes) -> None:
    world = world_from_bytes(settled)
    seen, found = look(world)
    earlier = ClaimBackup.new(found["data-db-2"], seen, "standard")
    assert isinstance(back_up(MortalWriter(world), earlier, lambda _: None), Done)
    assert isinstance(delete(MortalWriter(world), earlier.claim, lambda _: None, backup=earlier), Stop)
    assert isinstance(remove(world, MortalWriter(world)), Done)
    assert len(identities(world, SNAPSHOTS)) == 2


def with_snapshots(settled: bytes, annotation: str, value: str) -> World:
    world = world_from_bytes(settled)
    world.client().patch(
        CLASSES, "", "standard", {"metadata": {"annotations": {f"sim.quorate.dev/{annotation}": value}}}
    )
    return world


@pytest.mark.parametrize("slow", ["snapshot-after", "upload-after"])
def test_no_pvc_is_deleted_before_its_snapshot_is_ready(settled: bytes, slow: str) -> None:
    world = with_snapshots(settled, slow, "3m")
    ready_at_deletion = []

    class Observer(MortalWriter):
        def after_write(self, do: Any) -> None:
            if do.ref.resource == CLAIMS:
                ready_at_deletion.extend(map(is_ready, world.reader.list(SNAPSHOTS)))

    assert isinstance(remove(world, Observer(world)), Done)
    assert ready_at_deletion == [True]


def check_stays(world: World) -> None:
    assert "deletionTimestamp" not in world.client().get(CLAIMS, NAMESPACE, "data-db-2")["metadata"]


def test_a_pvc_stays_if_its_snapshot_fails(settled: bytes) -> None:
    world = with_snapshots(settled, "fault", "SnapshotCreationFailed")
    assert "simulated fault SnapshotCreationFailed" in remove(world, MortalWriter(world)).reason
    check_stays(world)


def test_a_pvc_stays_if_its_snapshot_is_ready_but_terminating(settled: bytes) -> None:
    world = world_from_bytes(settled)

    class Pruned(MortalWriter):
        def after_write(self, do: Any) -> None:
            for name in identities(world, SNAPSHOTS) if do.ref.resource == CONTENTS else ():
                world.client().patch(SNAPSHOTS, NAMESPACE, name, {"metadata": {"finalizers": ["example.com/slow"]}})
                world.client().delete(SNAPSHOTS, NAMESPACE, name)

    assert "cannot be restored" in remove(world, Pruned(world)).reason
    check_stays(world)


@pytest.mark.parametrize("pod", ["running", "finished", "gone", "unrelated"])
def test_a_pod_that_uses_the_pvc_after_its_snapshot_stops_the_deletion(settled: bytes, pod: str) -> None:
    world = with_snapshots(settled, "upload-after", "3m")

    class Disturbed(MortalWriter):
        def after_write(self, do: Any) -> None:
            if do.ref.resource != CONTENTS or "spec" not in do.body:
                return
            repair = new_object(
                "v1", "Pod", "repair", NAMESPACE, spec=pod_spec("yearly" if pod == "unrelated" else "data-db-2")
            )
            if pod == "finished":
                repair["metadata"]["annotations"] = {"sim.quorate.dev/fault": "Succeeded"}
            world.client().create("pods", repair)
            world.run_for(MINUTE)
            if pod == "gone":
                world.client().delete("pods", NAMESPACE, "repair")
                world.run_for(MINUTE)

    result = remove(world, Disturbed(world))
    if pod == "unrelated":
        assert isinstance(result, Done)
    else:
        assert "pod/repair" in result.reason
        check_stays(world)


def test_the_printed_manifest_restores_a_pvc_that_was_expanded_without_a_pod(settled: bytes) -> None:
    world = world_from_bytes(settled)
    world.client().patch(CLAIMS, NAMESPACE, "data-db-2", {"spec": {"resources": {"requests": {"storage": "8Gi"}}}})
    seen, found = look(world)
    world.run_for(MINUTE)
    backup = ClaimBackup.new(found["data-db-2"], seen, "standard")
    assert isinstance(delete(MortalWriter(world), backup.claim, lambda _: None, backup=backup), Done)
    world.client().create(CLAIMS, backup.restored_claim(world.get(SNAPSHOTS, NAMESPACE, backup.name)))
    world.run_for(MINUTE)
    assert world.client().get(CLAIMS, NAMESPACE, "data-db-2")["status"]["capacity"] == {"storage": "8Gi"}


def test_a_claim_stays_if_its_member_has_come_and_gone_since_the_backup(settled: bytes) -> None:
    world = world_from_bytes(settled)
    agreed = look(world)[1]["data-db-2"]
    for replicas in (3, 2):
        world.client(manager="kubectl").patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"replicas": replicas}})
        world.run_for(2 * MINUTE)
    assert isinstance(delete(MortalWriter(world), agreed, lambda _: None), Stop)
    assert "data-db-2" in identities(world, CLAIMS)


@pytest.mark.parametrize("after", [1, 2], ids=["the VolumeSnapshot", "its retention"])
def test_a_claim_stays_if_git_or_helm_brings_its_member_back_meanwhile(settled: bytes, after: int) -> None:
    world = world_from_bytes(settled)
    claims = identities(world, CLAIMS)

    class Healed(MortalWriter):
        def after_write(self, do: Any) -> None:
            if self.left == 0:
                world.client(manager="helm").patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"replicas": 3}})

    assert "uses PVC data-db-2" in remove(world, Healed(world, after)).reason
    assert identities(world, CLAIMS) == claims


@pytest.fixture(scope="module")
def released(settled: bytes) -> tuple[bytes, str]:
    """db-1 has got another volume, and its first one is Released."""
    world = world_from_bytes(settled)
    client, name = world.client(), look(world)[1]["data-db-1"].obj["spec"]["volumeName"]
    client.patch(VOLUMES, "", name, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}})
    client.delete(CLAIMS, NAMESPACE, "data-db-1")
    client.delete("pods", NAMESPACE, "db-1")
    world.run_for(3 * MINUTE)
    return world.to_bytes(), name


def delete_volume(world: World, name: str) -> tuple[Done | Stop, list[str]]:
    steps: list[str] = []
    decide = partial(decide_volume, world.client().get(VOLUMES, "", name))
    writer = MortalWriter(world)
    result = run_steps(decide, lambda: read_volume(writer, name), writer, lambda event: steps.append(event.text))
    return result, steps


@pytest.mark.parametrize("is_static", [False, True])
def test_only_a_provisioner_is_asked_to_delete_the_disk(released: tuple[bytes, str], is_static: bool) -> None:
    world, name = world_from_bytes(released[0]), released[1]
    others = identities(world, CLAIMS), len(world.reader.list(VOLUMES)) - 1
    if is_static:
        world.client().patch(VOLUMES, "", name, {"metadata": {"annotations": {PROVISIONED_BY: None}}})
    result, steps = delete_volume(world, name)
    assert isinstance(result, Done) and world.get(VOLUMES, "", name) is None
    assert steps[0] == (f"delete pv/{name}" if is_static else f"set the reclaim policy of pv/{name} to Delete")
    assert (identities(world, CLAIMS), len(world.reader.list(VOLUMES))) == others


@pytest.mark.parametrize(
    "reason", ["not Released", "same disk", "in progress", "is not ready", "does not run", "not Bound"]
)
def test_a_volume_that_may_be_needed_stays(released: tuple[bytes, str], reason: str) -> None:
    world, name = world_from_bytes(released[0]), released[1]
    client = world.client()
    match reason:
        case "not Released":
            name = look(world)[1]["data-db-2"].obj["spec"]["volumeName"]
        case "same disk":
            spec = {**client.get(VOLUMES, "", name)["spec"], "claimRef": None}
            client.create(VOLUMES, new_object("v1", "PersistentVolume", "imported", spec=spec))
        case "in progress":
            begun = record.create(view(world), "resize", {})
            send(begun, MortalWriter(world))
        case "is not ready":
            client.delete("pods", NAMESPACE, "db-1")
        case _:
            client.patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"replicas": 0}})
            world.run_for(MINUTE)
    if reason == "not Bound":
        client.delete(CLAIMS, NAMESPACE, "data-db-1")
        world.run_for(MINUTE)
        spec = statefulset()["spec"]["volumeClaimTemplates"][0]["spec"] | {"storageClassName": "missing"}
        client.create(CLAIMS, new_object("v1", "PersistentVolumeClaim", "data-db-1", NAMESPACE, spec=spec))
    result, steps = delete_volume(world, name)
    assert isinstance(result, Stop) and reason in result.reason and not steps
