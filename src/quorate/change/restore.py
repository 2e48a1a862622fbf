"""A restore test: start one pod of a StatefulSet from its newest backup, in a new, isolated namespace.

plan_drill lists the objects to create, in order; decide creates them one at a time. No existing object is changed.
restore_run.py removes everything again, also after a test that was killed.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from quorate.change.backups import RESTORES, Backup, content_ref, missing_data, read_contents, restore_of, unfinished
from quorate.change.restored_pod import (
    ACCOUNT,
    DRILL,
    LISTENER,
    TEST_IMAGE,
    TESTER,
    combined_terms,
    deny_all,
    failed_inspection,
    network_test,
    new_object,
    notes_on_pod,
    pod_problem,
    restored_pod,
    unfinished_test,
    with_address,
    with_inspection,
)
from quorate.engine.steps import Decision, Do, Done, RefusedError, Stop, Wait
from quorate.engine.view import CONFIG_MAPS, SetView
from quorate.kube import Obj
from quorate.kube.claims import (
    actual_storage,
    default_class,
    is_growing,
    requested_storage,
    volume_mode,
    volume_name,
    waits_for_consumer,
)
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import field_at, labels_of, name_of, status_of
from quorate.kube.pod import condition, config_references, container_statuses, is_terminating
from quorate.kube.pod import is_ready as is_pod_ready
from quorate.kube.quantity import compare, value
from quorate.kube.stateful_sets import CLAIMS, PODS, claim_name
from quorate.kube.times import parse_time
from quorate.kube.volume_snapshots import CONTENTS, GROUP, KIND, SNAPSHOTS, is_ready
from quorate.model.fix import Create, ObjectRef
from quorate.monitoring.restore_tests import restore_namespace
from quorate.sources.cluster.writer import ClusterWriter

MAX_RESTARTS = 5
MAX_PODS = 4
"""The restored pod, the two of the network test, and one that the user's check may start."""
POD_SECURITY = "pod-security.kubernetes.io/"


@dataclass(frozen=True, slots=True)
class Drill:
    """A planned test.

    namespace   the one that it creates
    objects     what it creates, in this order
    pod         the restored pod
    settled     how long the pod has to stay ready
    deadline    the timeout of each wait
    restored    the PVCs that Velero creates
    """

    namespace: str
    objects: tuple[tuple[ObjectRef, Obj], ...] = field(hash=False)
    pod: ObjectRef
    settled: Duration
    deadline: Duration
    notes: tuple[str, ...] = ()
    restored: frozenset[ObjectRef] = frozenset()


@dataclass(frozen=True, slots=True)
class DrillView:
    """The objects of a test that exist, up to the first one that does not."""

    objects: Mapping[ObjectRef, Obj]
    now: Instant


def plan_drill(
    writer: ClusterWriter,
    view: SetView,
    backup: Backup,
    *,
    secrets: Sequence[str] = (),
    test_image: str = TEST_IMAGE,
    settled: Duration = 10 * SECOND,
    deadline: Duration = HOUR,
) -> Drill:
    """Return what the test will do. Raises RefusedError, RequestError."""
    stateful_set = view.obj
    assert stateful_set is not None
    namespace = restore_namespace(view.namespace, view.name)
    if backup.velero is None:
        restored, terms = _from_volume_snapshots(writer, view, backup, namespace)
    else:
        restored, terms = _from_velero(view, backup, namespace), []
    pod = with_inspection(restored_pod(stateful_set, backup.ordinal, terms), test_image)
    pod["spec"]["serviceAccountName"] = ACCOUNT
    copies = list(_config_maps(writer, view.namespace, namespace, pod["spec"]))
    named, left_out = _secrets(writer, view, namespace, pod["spec"], secrets)
    if pulling := [{"name": name_of(s)} for _, s in named if s["type"] == "kubernetes.io/dockerconfigjson"]:
        pod["spec"]["imagePullSecrets"] = pulling
    notes = list(notes_on_pod(stateful_set))
    if left_out:
        notes.append(
            f"Secrets are not copied ({', '.join(left_out)}): add --secret NAME for each one that the pod needs to start"
        )
    member = new_object("Pod", PODS, namespace, name_of(pod), spec=pod["spec"])
    isolated = [
        _namespace(writer, view.namespace, namespace),
        deny_all(namespace),
        _quota(namespace, pod["spec"], restored if backup.velero is None else None),
        new_object("ServiceAccount", "serviceaccounts", namespace, ACCOUNT),
        *network_test(namespace, test_image),
    ]
    objects = (*isolated, *copies, *named, *restored, member)
    claims = frozenset(ref for ref, _ in restored if backup.velero is not None and ref.resource == CLAIMS)
    return Drill(namespace, objects, member[0], settled, deadline, tuple(notes), claims)


def without_velero(drill: Drill) -> Drill:
    """Return the test for a cluster without Velero, where the PVCs are created empty: for trying it."""
    return replace(drill, objects=tuple(o for o in drill.objects if o[0].resource != RESTORES), restored=frozenset())


def read_drill(drill: Drill, writer: ClusterWriter) -> DrillView:
    """Raises RequestError."""
    objects = {}
    for ref, _ in drill.objects:
        obj = writer.read(ref)
        if obj is None:
            break
        objects[ref] = obj
    return DrillView(objects, writer.server_time)


def decide(drill: Drill, view: DrillView) -> Decision:
    """Return the next step."""
    for ref, obj in drill.objects:
        present = view.objects.get(ref)
        if present is None and ref in drill.restored:
            return Stop(f"PVC {ref.name} is not in the backup")
        if present is None:
            if ref.kind == "Pod" and ref.name != LISTENER:
                obj = with_address(obj, view.objects[replace(ref, name=LISTENER)])
            return Do(f"create {ref.argument}", Create(ref, obj))
        unfinished = _unfinished(drill, ref, present, view)
        if isinstance(unfinished, Wait):
            return replace(unfinished, within=min(unfinished.within, drill.deadline))
        if unfinished is not None:
            return unfinished
    return Done(f"{drill.pod.name} runs on the restored data")


def began_at(drill: Drill, view: DrillView) -> Instant | None:
    """Return when the first data began to be restored; None if that has not begun."""
    data = (CONTENTS, RESTORES, CLAIMS)
    return next((_created(o) for r, o in view.objects.items() if r.resource in data), None)


def ready_since(pod: Obj) -> Instant | None:
    ready = condition(pod, "Ready")
    return parse_time(ready["lastTransitionTime"]) if ready is not None and is_pod_ready(pod) else None


def _created(obj: Obj) -> Instant:
    return parse_time(obj["metadata"]["creationTimestamp"])


def _unfinished(drill: Drill, ref: ObjectRef, obj: Obj, view: DrillView) -> Wait | Stop | None:
    """Return what has to happen before the next object is created."""
    if ref.kind == "Namespace" and labels_of(obj).get(DRILL) != drill.namespace:
        return Stop(f"namespace {ref.name} already exists, and was not created by a restore test")
    if is_terminating(obj):
        return Stop(f"another client is deleting {ref.argument}")
    if ref.kind == "ResourceQuota" and not status_of(obj).get("used"):
        return Wait(f"until {ref.argument} is enforced")  # Before that the server refuses what it limits.
    if ref.resource == RESTORES:
        return unfinished(obj)
    if ref in drill.restored:
        return missing_data(obj)
    if ref.kind == KIND and not is_ready(obj):
        return Wait(f"until {ref.argument} is ready to use", 5 * MINUTE, about=(obj,))
    if ref.kind == "Pod" and ref.name in (LISTENER, TESTER):
        return unfinished_test(obj)
    return _member(drill, obj, view) if ref == drill.pod else None


def _member(drill: Drill, pod: Obj, view: DrillView) -> Wait | Stop | None:
    if failure := failed_inspection(pod):
        return failure
    name = drill.pod.name
    restarts = sum(int(c.get("restartCount") or 0) for c in container_statuses(pod))
    if restarts >= MAX_RESTARTS:
        return Stop(f"{name} has restarted {restarts} times on the restored data: {pod_problem(pod)}")
    since = ready_since(pod)
    if since is None:
        claims = [obj for ref, obj in view.objects.items() if ref.resource == CLAIMS]
        return Wait(f"until {name} is ready", drill.deadline, about=(*claims, pod))
    return Wait(f"until {name} has stayed ready", drill.deadline) if view.now - since < drill.settled else None


def _namespace(writer: ClusterWriter, source: str, name: str) -> tuple[ObjectRef, Obj]:
    """The new namespace admits the same pods as the original one."""
    original = writer.read(ObjectRef("Namespace", "", source)) or {"metadata": {}}
    admitted = {k: v for k, v in labels_of(original).items() if k.startswith(POD_SECURITY)}
    labels = {**admitted, "app.kubernetes.io/managed-by": "quorate", DRILL: name}
    return new_object("Namespace", "namespaces", "", name, metadata={"labels": labels})


def _quota(namespace: str, pod_spec: Obj, restored: Sequence[tuple[ObjectRef, Obj]] | None) -> tuple[ObjectRef, Obj]:
    """Return a quota for what the test creates. `restored` None: only Velero knows which PVCs its backup has.

    It leaves out CPU and memory, as the server would then refuse containers without requests.
    """
    hard = {"pods": str(MAX_PODS), "services": "0"}
    if restored is not None:
        claims = [obj for ref, obj in restored if ref.resource == CLAIMS]
        claims += [v["ephemeral"]["volumeClaimTemplate"] for v in pod_spec["volumes"] if "ephemeral" in v]
        size = sum(value(requested_storage(claim)) for claim in claims)
        hard |= {"persistentvolumeclaims": str(len(claims)), "requests.storage": str(size)}
    return new_object("ResourceQuota", "resourcequotas", namespace, "restore-drill", spec={"hard": hard})


def _from_volume_snapshots(
    writer: ClusterWriter, view: SetView, backup: Backup, namespace: str
) -> tuple[list[tuple[ObjectRef, Obj]], list[Obj]]:
    """Return the objects that restore the PVCs, and the nodes that can have them."""
    assert view.obj is not None
    contents = read_contents(writer, backup)
    volumes = {name_of(v): v for v in writer.list("persistentvolumes", "")}
    classes = writer.list("storageclasses.storage.k8s.io", "")
    restored, terms = list[tuple[ObjectRef, Obj]](), list[Obj]()
    for template in view.obj["spec"]["volumeClaimTemplates"]:
        name = name_of(template)
        content, source = contents[name], view.claim(name, backup.ordinal) or template
        storage_class = _class_for(source, classes, content["spec"]["driver"])
        volume = volumes.get(volume_name(source))
        if volume is not None and waits_for_consumer(storage_class):
            # Not every driver can restore in another zone, and local ones only on the same node.
            required = field_at(volume, "spec", "nodeAffinity", "required")
            terms = combined_terms(terms, required.get("nodeSelectorTerms") or [])
        claim = claim_name(name, view.name, backup.ordinal)
        volume_snapshot = backup.volume_snapshots[name]
        restored += _volume_snapshot(namespace, claim, content)
        restored.append(_claim(namespace, claim, source, storage_class, volume_snapshot))
    return restored, terms


def _from_velero(view: SetView, backup: Backup, namespace: str) -> list[tuple[ObjectRef, Obj]]:
    """Return the Restore and the PVCs for which the pod has to wait."""
    assert view.obj is not None
    assert backup.velero is not None
    labels = view.obj["spec"]["selector"].get("matchLabels") or {}  # which PVCs of a StatefulSet have, too
    out = [restore_of(backup.velero, view.namespace, namespace, labels)]
    for template in view.obj["spec"]["volumeClaimTemplates"]:
        name = claim_name(name_of(template), view.name, backup.ordinal)
        out.append(new_object("PersistentVolumeClaim", CLAIMS, namespace, name, spec=template["spec"]))
    return out


def _volume_snapshot(namespace: str, claim: str, content: Obj) -> Iterator[tuple[ObjectRef, Obj]]:
    """The same data once more, for this namespace. `Retain`: whatever deletes these objects, the data stays."""
    name, original = f"{namespace}-{claim}"[:253], content["spec"]
    handle = status_of(content).get("snapshotHandle") or (original.get("source") or {}).get("snapshotHandle")
    kept = {f: original[f] for f in ("driver", "sourceVolumeMode", "volumeSnapshotClassName") if original.get(f)}
    spec = {
        **kept,
        "deletionPolicy": "Retain",
        "source": {"snapshotHandle": handle},
        "volumeSnapshotRef": {"name": claim, "namespace": namespace},
    }
    ref, obj = content_ref(name), {"apiVersion": f"{GROUP}/v1", "kind": "VolumeSnapshotContent", "spec": spec}
    yield ref, {**obj, "metadata": {"name": name, "labels": {DRILL: namespace}}}
    source = {"source": {"volumeSnapshotContentName": name}}
    yield new_object(KIND, SNAPSHOTS, namespace, claim, apiVersion=f"{GROUP}/v1", spec=source)


def _class_for(source: Obj, classes: Sequence[Obj], driver: str) -> Obj:
    """Return the class of the PVC, or another of the driver that has the data. Raises RefusedError."""
    name = source["spec"].get("storageClassName") or field_at(default_class(classes), "metadata").get("name")
    fitting = sorted((c for c in classes if c["provisioner"] == driver), key=lambda c: name_of(c) != name)
    if not fitting:
        raise RefusedError(f"no StorageClass has the driver of the VolumeSnapshot, {driver}: create one")
    return fitting[0]


def _claim(namespace: str, name: str, source: Obj, storage_class: Obj, volume_snapshot: Obj) -> tuple[ObjectRef, Obj]:
    # The driver may have refused what the PVC requests.
    size = actual_storage(source) if is_growing(source) else requested_storage(source)
    sizes = size, str(status_of(volume_snapshot).get("restoreSize") or "0")
    spec = {
        "accessModes": source["spec"]["accessModes"],
        "volumeMode": volume_mode(source),
        "storageClassName": name_of(storage_class),
        "resources": {"requests": {"storage": sizes[0] if compare(*sizes) > 0 else sizes[1]}},
        "dataSource": {"apiGroup": GROUP, "kind": KIND, "name": name},
    }
    return new_object("PersistentVolumeClaim", CLAIMS, namespace, name, spec=spec)


def _config_maps(writer: ClusterWriter, source: str, namespace: str, spec: Obj) -> Iterator[tuple[ObjectRef, Obj]]:
    for name in sorted({name for kind, name, *_ in config_references(spec) if kind == "ConfigMap"}):
        original = writer.read(ObjectRef("ConfigMap", source, name))
        if original is not None and name != "kube-root-ca.crt":  # which every namespace has
            content = {f: original[f] for f in ("data", "binaryData") if f in original}
            yield new_object("ConfigMap", CONFIG_MAPS, namespace, name, **content)


def _secrets(
    writer: ClusterWriter, view: SetView, namespace: str, spec: Obj, names: Sequence[str]
) -> tuple[list[tuple[ObjectRef, Obj]], list[str]]:
    """Return copies of the named Secrets and empty ones for the others that the pod reads; and the names of those left out."""
    assert view.obj is not None
    out = []
    for name in dict.fromkeys(names):
        original = writer.read(ObjectRef("Secret", view.namespace, name))
        if original is None:
            raise RefusedError(f"Secret {name} not found in namespace {view.namespace}")
        kept = {"data": original.get("data") or {}, "type": original.get("type") or "Opaque"}
        out.append(new_object("Secret", "secrets", namespace, name, **kept))
    missing: dict[str, dict[str, str]] = {}
    for kind, name, keys, _ in config_references(spec):
        if kind == "Secret" and name not in names:
            missing.setdefault(name, {}).update(dict.fromkeys(keys, "not-copied"))
    out += [new_object("Secret", "secrets", namespace, n, stringData=d, type="Opaque") for n, d in missing.items()]
    pulling = [s["name"] for s in view.obj["spec"]["template"]["spec"].get("imagePullSecrets") or ()]
    return out, sorted({*missing, *pulling}.difference(names))
