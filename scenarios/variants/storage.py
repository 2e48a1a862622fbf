"""Claims and volumes: several claim templates, claims of Deployments, static volumes and deleted claims."""

from typing import Any

from quorate.kube.clock import HOUR, MINUTE, SECOND
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import DEPLOY, FIRST_SECONDS, STS, bare_pod, claim, job, mounts, well, well_deployment

CLASSES = "storageclasses.storage.k8s.io"
CLAIMS, VOLUMES = "persistentvolumeclaims", "persistentvolumes"


def _class(cluster: ScenarioCluster, base: str, **more: Any) -> str:
    name = cluster.name(base)
    body = {"provisioner": "csi.sim.quorate.dev", "volumeBindingMode": "Immediate", "reclaimPolicy": "Delete", **more}
    cluster.create(CLASSES, "storage.k8s.io/v1", "StorageClass", name, {}, **body)
    return name


def _volume(cluster: ScenarioCluster, of_class: str, **more: Any) -> str:
    name = cluster.name("disk")
    metadata = more.pop("metadata", {})
    spec = {
        "capacity": {"storage": "1Gi"},
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": of_class,
        "persistentVolumeReclaimPolicy": "Retain",
        "hostPath": {"path": "/srv"},
        **more,
    }
    cluster.create(VOLUMES, "v1", "PersistentVolume", name, spec, metadata=metadata)
    return name


def _templates(*claims: tuple[str, Obj]) -> list[Obj]:
    plain = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return [{"metadata": {"name": name}, "spec": {**plain, **spec}} for name, spec in claims]


def _wait(cluster: ScenarioCluster, name: str, kind: str = "statefulset", minutes: int = 0) -> str:
    cluster.run(minutes * MINUTE or FIRST_SECONDS)
    return f"{kind}/{name}"


def second_template(cluster: ScenarioCluster) -> str:
    """One claim of each pod is bound; the other one names a class that does not exist."""
    templates = _templates(("data", {}), ("wal", {"storageClassName": "nvme"}))
    return _wait(cluster, cluster.statefulset(claims=False, volumeClaimTemplates=templates, wait=False))


def two_templates(cluster: ScenarioCluster) -> str:
    templates = _templates(("data", {}), ("wal", {"storageClassName": "retained"}))
    return _wait(cluster, cluster.statefulset(claims=False, volumeClaimTemplates=templates, wait=False))


def class_of_a_deployment(cluster: ScenarioCluster) -> str:
    claim(cluster, "media", storageClassName="efs")
    return _wait(cluster, cluster.deployment(replicas=1, pod=mounts("media"), wait=False), "deployment")


def class_of_a_job(cluster: ScenarioCluster) -> str:
    claim(cluster, "scratch", storageClassName="scratch-ssd")
    return _wait(cluster, job(cluster, **mounts("scratch")), "job")


def class_asked_by_claim(cluster: ScenarioCluster) -> str:
    claim(cluster, "alone", storageClassName="gp9")
    cluster.run(FIRST_SECONDS)
    return "pvc/alone"


def claim_that_waits(cluster: ScenarioCluster) -> str:
    claim(cluster, "idle", storageClassName="topology-aware")
    cluster.run(10 * MINUTE)
    return "pvc/idle"


def fails_once_a_node_is_chosen(cluster: ScenarioCluster) -> str:
    """The class binds on first use. The pod could be scheduled, but the provisioner fails."""
    name = cluster.statefulset(
        claim={"storageClassName": "topology-aware"},
        claim_annotations={"sim.quorate.dev/fault": "ProvisioningFailed"},
        wait=False,
    )
    return _wait(cluster, name, minutes=2)


def fails_for_one(cluster: ScenarioCluster) -> str:
    """The claims of the first two pods are bound; that of the third cannot be."""
    name = cluster.statefulset(replicas=2)

    def third(obj: Obj) -> None:
        obj["spec"]["replicas"] = 3

    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    meta = {"annotations": {"sim.quorate.dev/fault": "ProvisioningFailed"}, "labels": {"app": name}}
    cluster.create(CLAIMS, "v1", "PersistentVolumeClaim", f"data-{name}-2", spec, metadata=meta)
    cluster.edit(STS, name, third)
    return _wait(cluster, name, minutes=2)


def driver_gone(cluster: ScenarioCluster) -> str:
    """The class binds on first use, and its driver does not run."""
    name = _class(cluster, "cloud", provisioner="disk.csi.example.com", volumeBindingMode="WaitForFirstConsumer")
    return _wait(cluster, cluster.statefulset(claim={"storageClassName": name}, wait=False), minutes=2)


def block(cluster: ScenarioCluster) -> str:
    of_class = _class(cluster, "local", provisioner="kubernetes.io/no-provisioner")
    _volume(cluster, of_class)
    return _wait(
        cluster,
        cluster.statefulset(replicas=1, claim={"storageClassName": of_class, "volumeMode": "Block"}, wait=False),
    )


def released(cluster: ScenarioCluster) -> str:
    """The volume of the old claim is Released. It still refers to that claim, so a new one cannot use it."""
    of_class = _class(cluster, "local", provisioner="kubernetes.io/no-provisioner")
    _volume(cluster, of_class)
    name = cluster.statefulset(replicas=1, claim={"storageClassName": of_class})
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=0))
    cluster.run(20 * SECOND)
    cluster.client.delete(CLAIMS, NAMESPACE, f"data-{name}-0")
    cluster.run(10 * SECOND)
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=1))
    return _wait(cluster, name)


def named_volume_missing(cluster: ScenarioCluster) -> str:
    """The claim names a volume that does not exist."""
    claim(cluster, "restored", storageClassName="", volumeName="pv-restored")
    return _wait(cluster, cluster.deployment(replicas=1, pod=mounts("restored"), wait=False), "deployment", 2)


def named_volume_taken(cluster: ScenarioCluster) -> str:
    volume = _volume(cluster, "")
    claim(cluster, "first", storageClassName="", volumeName=volume)
    cluster.run(10 * SECOND)
    claim(cluster, "second", storageClassName="", volumeName=volume)
    return _wait(cluster, cluster.deployment(replicas=1, pod=mounts("second"), wait=False), "deployment", 2)


def named_volume(cluster: ScenarioCluster) -> str:
    volume = _volume(cluster, "")
    claim(cluster, "restored", storageClassName="", volumeName=volume)
    return _wait(cluster, cluster.deployment(replicas=1, pod=mounts("restored"), wait=False), "deployment", 2)


def no_class_wanted(cluster: ScenarioCluster) -> str:
    """storageClassName "" disables provisioning, and no existing volume matches."""
    claim(cluster, "static", storageClassName="")
    return _wait(cluster, cluster.deployment(replicas=1, pod=mounts("static"), wait=False), "deployment", 2)


def volumes_too_few(cluster: ScenarioCluster) -> str:
    """There are two volumes for three pods."""
    of_class = _class(cluster, "local", provisioner="kubernetes.io/no-provisioner")
    for _ in range(2):
        _volume(cluster, of_class)
    return _wait(cluster, cluster.statefulset(replicas=3, claim={"storageClassName": of_class}, wait=False))


def local_volumes_elsewhere(cluster: ScenarioCluster) -> str:
    """The class binds on first use, and the existing local volumes are too small."""
    of_class = _class(
        cluster, "local", provisioner="kubernetes.io/no-provisioner", volumeBindingMode="WaitForFirstConsumer"
    )
    for _ in range(3):
        _volume(cluster, of_class, capacity={"storage": "10Mi"})
    return _wait(cluster, cluster.statefulset(claim={"storageClassName": of_class}, wait=False))


def many_readers(cluster: ScenarioCluster) -> str:
    """The claim requires ReadWriteMany, but the existing volumes support only ReadWriteOnce."""
    of_class = _class(cluster, "nfs", provisioner="kubernetes.io/no-provisioner")
    _volume(cluster, of_class)
    claim(cluster, "shared", modes=("ReadWriteMany",), storageClassName=of_class)
    return _wait(cluster, cluster.deployment(pod=mounts("shared"), wait=False), "deployment")


def claim_of_a_bare_pod(cluster: ScenarioCluster) -> str:
    return _wait(cluster, bare_pod(cluster, **mounts("gone")), "pod")


def claim_deleted_with_its_pod(cluster: ScenarioCluster) -> str:
    """The claim was deleted while its pod ran. It terminates with the pod, which is terminating."""
    name = cluster.statefulset(pod={"terminationGracePeriodSeconds": 60}, annotations={"stop_after": "50s"})
    cluster.client.delete(CLAIMS, NAMESPACE, f"data-{name}-2")
    cluster.run(5 * SECOND)
    cluster.client.delete("pods", NAMESPACE, f"{name}-2")
    cluster.run(30 * SECOND)
    return f"statefulset/{name}"


def claim_kept_by_another_finalizer(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=1, wait=False, pod=mounts(claim(cluster, "uploads")))
    cluster.run(20 * SECOND)
    held = cluster.get(CLAIMS, "uploads")
    finalizers = [*held["metadata"]["finalizers"], "snapshot.example.com/in-progress"]
    cluster.client.update(CLAIMS, {**held, "metadata": {**held["metadata"], "finalizers": finalizers}})
    cluster.client.delete(CLAIMS, NAMESPACE, "uploads")
    cluster.run(MINUTE)
    return f"deployment/{name}"


def all_lost(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    for i in range(2):
        cluster.inject("volume-lost", claim=f"data-{name}-{i}", namespace=NAMESPACE)
    cluster.run(MINUTE)
    return f"statefulset/{name}"


def lost_of_a_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=1, pod=mounts(claim(cluster, "uploads")), wait=False)
    cluster.run(20 * SECOND)
    cluster.inject("volume-lost", claim="uploads", namespace=NAMESPACE)
    cluster.run(MINUTE)
    return f"deployment/{name}"


def grown(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    for i in range(3):
        cluster.client.patch(
            CLAIMS, NAMESPACE, f"data-{name}-{i}", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}
        )
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def scaled_down(cluster: ScenarioCluster) -> str:
    """The claims of removed pods still exist, as they should."""
    name = cluster.statefulset(replicas=3)
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=1))
    cluster.run(HOUR)
    return f"statefulset/{name}"


def claim_shared(cluster: ScenarioCluster) -> str:
    return _wait(
        cluster, cluster.deployment(replicas=2, pod=mounts(claim(cluster, "shared")), wait=False), "deployment"
    )


def one_pod_only_in_a_rollout(cluster: ScenarioCluster) -> str:
    """The new pod waits for the volume of the old pod, which is deleted only when the new one is ready."""
    claim(cluster, "only", modes=("ReadWriteOncePod",))
    name = cluster.deployment(
        replicas=1,
        pod=mounts("only"),
        strategy={"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}},
    )
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment")


def recreated(cluster: ScenarioCluster) -> str:
    claim(cluster, "only", modes=("ReadWriteOncePod",))
    name = cluster.deployment(replicas=1, pod=mounts("only"), strategy={"type": "Recreate"})
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment")


def class_default_lost(cluster: ScenarioCluster) -> str:
    """The default class was removed, so new claims have no class. Old claims are bound."""
    name = cluster.statefulset(replicas=2)

    def plain(obj: Obj) -> None:
        obj["metadata"]["annotations"] = {}

    cluster.edit(CLASSES, "standard", plain, namespace="")
    cluster.run(SECOND)
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=3))
    return _wait(cluster, name)


SCENARIOS = (
    Scenario("storage-class-missing", second_template, two_templates),
    Scenario("storage-class-missing", class_of_a_deployment, claim_shared),
    Scenario("storage-class-missing", class_of_a_job, claim_shared),
    Scenario("storage-class-missing", class_asked_by_claim, claim_that_waits),
    Scenario("provisioning-failed", fails_once_a_node_is_chosen, well),
    Scenario("provisioning-failed", fails_for_one, well),
    Scenario("provisioner-silent", driver_gone, well),
    Scenario("no-matching-volume", block, well),
    Scenario("no-matching-volume", released, scaled_down),
    Scenario("no-matching-volume", named_volume_missing, named_volume),
    Scenario("no-matching-volume", named_volume_taken, named_volume),
    Scenario("no-matching-volume", no_class_wanted, named_volume, also_correct=("storage-class-unset",)),
    Scenario("no-matching-volume", volumes_too_few, well),
    Scenario("no-matching-volume", local_volumes_elsewhere, well),
    Scenario("no-matching-volume", many_readers, claim_shared),
    Scenario("claim-missing", claim_of_a_bare_pod, claim_shared),
    Scenario("claim-terminating", claim_deleted_with_its_pod, well, transient=True),
    Scenario("claim-terminating", claim_kept_by_another_finalizer, well_deployment),
    Scenario("claim-lost", all_lost, grown),
    Scenario("claim-lost", lost_of_a_deployment, claim_shared),
    Scenario("volume-in-use", one_pod_only_in_a_rollout, recreated),
    Scenario("storage-class-unset", class_default_lost, well, reach="wide"),
)
