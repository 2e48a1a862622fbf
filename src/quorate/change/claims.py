"""Mark, back up and delete unused PVCs, and delete Released volumes. Every precondition is checked again before each write."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial

from quorate.change import permissions
from quorate.change.claim_backup import ClaimBackup, SnapshotView, UseWatch
from quorate.engine.runner import MANAGER, Show, run_steps
from quorate.engine.steps import Decision, Do, Done, RefusedError, Stop, Wait
from quorate.engine.view import CONFIG_MAPS, claim_ref
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube import pod as pods
from quorate.kube.claims import (
    PROVISIONED_BY,
    STORAGE_PROVISIONER,
    affinity_expressions,
    annotation,
    is_fully_bound,
    reclaim_policy,
)
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import field_at, labels_of, name_of, namespace_of, status_of, uid_of
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import CLAIMS, PODS, RECORD_LABEL
from quorate.kube.times import optional_time_text, time_text
from quorate.kube.volume_snapshots import CLASSES, CONTENTS, SNAPSHOTS, is_default
from quorate.model.command import NO_CLUSTER, KubeconfigOptions, describe, quorate
from quorate.model.evidence import FORBIDDEN, Evidence, UnreadResource
from quorate.model.evidence_time import latest_time
from quorate.model.fix import Delete
from quorate.model.redaction import sanitize
from quorate.model.storage.claim_deletion import reasons_to_keep
from quorate.model.storage.claim_usage import (
    DELETE_AFTER,
    DELETED,
    EVENTS,
    KEPT,
    VELERO,
    VOLUMES,
    WORKLOADS,
    Claim,
    claims_of,
)
from quorate.report.output import progress
from quorate.sources.cluster.reader import check_namespace
from quorate.sources.cluster.writer import ClusterWriter, live_writer

VOLUME = "PersistentVolume"
NO_COPY = "no copy of the data is made"

ELSEWHERE = "by other means, then delete it with --no-backup"
LOST_WITH_VOLUME = {
    ("driver.longhorn.io", "snap"): "longhorn/longhorn#4083",
    ("zfs.csi.openebs.io", ""): "openebs/zfs-localpv#594",
    ("local.csi.aliyun.com", ""): "alibaba/open-local#191",
    ("yodaplugin.csi.alibabacloud.com", ""): "alibaba/open-local#191",
    ("neonsan.csi.qingstor.com", ""): "yunify/qingstor-csi#50",
}
"""Drivers, and the parameter "type" of their classes, whose snapshots do not outlive the volume as CSI demands (DeleteVolume)."""


def read_inventory(writer: ClusterWriter, namespace: str) -> Evidence:
    """Read the PVCs of a namespace, or of all (""), and what may use them. Raises RequestError."""
    lists: dict[str, list[Obj]] = {}
    unread: list[UnreadResource] = []

    def read(*resources: str) -> Evidence:
        for resource in resources:
            passed = () if resource in (CLAIMS, PODS) else (403, 404)
            found = writer.list_or_code(resource, "" if resource in VELERO else namespace, passed)
            if isinstance(found, list):
                lists[resource] = found
            elif found == 403 and resource not in VELERO:
                unread.append(UnreadResource(resource, namespace, FORBIDDEN))
        now = writer.server_time or latest_time(obj for listed in lists.values() for obj in listed)
        return Evidence.of_lists(lists, now, unread=tuple(unread))

    seen = read(CLAIMS, PODS, *WORKLOADS, VOLUMES, SNAPSHOTS, *VELERO)
    # Only the events of its pods are left of a deleted StatefulSet, usually for an hour.
    return read(EVENTS) if any(c.idle == DELETED and c.since is None for c in claims_of(seen)) else seen


def read_claims(given: Input) -> tuple[Evidence, list[Claim]]:
    """Return what was read, and the PVCs that the user has selected. Raises QuorateError."""
    with progress() as report:
        report(f"reading {given.cluster.source}")
        seen = read_inventory(live_writer(given.cluster, MANAGER), given.scope or "")
        if given.is_live and given.scope:
            check_namespace(given.cluster, seen, given.scope)
    claims = claims_of(seen)
    chosen = set(map(key_of, given.select((claim.obj for claim in claims), "PVC")))
    return seen, [claim for claim in claims if key_of(claim.obj) in chosen]


def mark(claim: Claim, until: Instant | None) -> Do:
    """Return the write that annotates until when the PVC is kept; None removes the annotation."""
    meta = claim.obj["metadata"]
    notes = {DELETE_AFTER: optional_time_text(until)}
    return Do.patch(
        f"{'unmark' if until is None else 'mark'} PVC {meta['name']}", claim.obj, {"metadata": {"annotations": notes}}
    )


def set_mark(writer: ClusterWriter, claim: Claim, until: Instant | None, show: Show) -> Done | Stop:
    """Write the annotation of `mark`, unless the PVC is gone or replaced."""
    namespace, name = key_of(claim.obj)
    done = Done(f"unmarked: {name}" if until is None else f"marked to be kept until {time_text(until)[:10]}: {name}")

    def decide(present: Sequence[Obj]) -> Decision:
        obj = next((obj for obj in present if uid_of(obj) == uid_of(claim.obj)), None)
        if obj is None:
            return Stop(f"another client has deleted PVC {name}")
        return replace(mark(replace(claim, obj=obj), until), end=done)

    return run_steps(decide, lambda: writer.list(CLAIMS, namespace), writer, show)


def keeps_volume(claim: Claim) -> bool:
    """Whether the data outlives the PVC, as far as that is known."""
    return claim.volume is not None and reclaim_policy(claim.volume) == "Retain"


def snapshot_class(writer: ClusterWriter, claim: Claim) -> str:
    """Return the VolumeSnapshotClass for the PVC's volume. Raises RefusedError if it cannot be backed up, RequestError."""
    name = name_of(claim.obj)
    if not claim.obj["spec"].get("volumeName"):
        raise RefusedError(f"PVC {name} has no volume, so there is nothing to back up")
    if is_terminating(claim.obj):
        raise RefusedError(
            f"PVC {name} is Terminating, so Kubernetes takes no snapshot of it: copy its data by other means"
        )
    try:
        permissions.require(writer, "a backup that outlives its namespace", CONTENTS, "patch")
    except permissions.NotPermittedError as refusal:
        raise RefusedError(*refusal.reasons, f"Or back up PVC {name} {ELSEWHERE}.") from None
    if isinstance(classes := writer.list_or_code(CLASSES, "", (404,)), int):
        raise RefusedError(f"this cluster does not support VolumeSnapshots: back up PVC {name} {ELSEWHERE}")
    return choose_class(claim, classes)


def choose_class(claim: Claim, classes: Sequence[Obj]) -> str:
    """Return the VolumeSnapshotClass whose snapshots outlive the PVC's volume, the default one first. Raises RefusedError."""
    name, spec = name_of(claim.obj), claim.volume["spec"] if claim.volume is not None else {}
    driver = (spec.get("csi") or {}).get("driver") or annotation(claim.obj, STORAGE_PROVISIONER)
    fitting = [c for c in classes if c["driver"] == driver]
    lasting = [c for c in fitting if (driver, (c.get("parameters") or {}).get("type", "")) not in LOST_WITH_VOLUME]
    if not fitting:
        raise RefusedError(
            f"no VolumeSnapshotClass has the driver of PVC {name} ({driver}): create one, or back it up {ELSEWHERE}"
        )
    if not lasting:
        raise RefusedError(f"{driver} deletes snapshots with their volume: back up PVC {name} {ELSEWHERE}")
    return name_of(max(lasting, key=is_default))


def back_up(writer: ClusterWriter, backup: ClaimBackup, show: Show) -> Done | Stop:
    """Take the VolumeSnapshot, and wait until it is ready and retained."""
    name = name_of(backup.claim.obj)
    done = Done(f"the data of PVC {name} is in {backup.label}")
    return run_steps(lambda seen: backup.next_step(seen) or done, lambda: backup.read(writer), writer, show)


def delete(
    writer: ClusterWriter,
    claim: Claim,
    show: Show,
    kubeconfig: KubeconfigOptions = NO_CLUSTER,
    *,
    backup: ClaimBackup | None = None,
) -> Done | Stop:
    """Take the `backup`, and delete the PVC if it is unchanged and has stayed unused. Raises RequestError."""
    namespace = namespace_of(claim.obj)
    decide = partial(_decide_deletion, claim, kubeconfig)
    if backup is None:
        return run_steps(decide, lambda: read_inventory(writer, namespace), writer, show)
    if writer.read(backup.ref) is not None:
        return Stop(f"another client has created {backup.label} since the plan: run the command again")
    watch = UseWatch(writer, claim.obj)
    decide_both = partial(_decide_with_backup, backup, decide)
    return run_steps(decide_both, lambda: _read_with_backup(writer, backup, watch), writer, show)


@dataclass(frozen=True, slots=True)
class _DeletionView:
    """`use`: of the PVC since the start. `inventory` is not read while the snapshot is awaited, which may take hours."""

    snapshot: SnapshotView
    use: str | None
    inventory: Evidence | None


def _read_with_backup(writer: ClusterWriter, backup: ClaimBackup, watch: UseWatch) -> _DeletionView:
    snapshot = backup.read(writer)
    step = backup.next_step(snapshot)
    inventory = None if isinstance(step, Wait) else read_inventory(writer, backup.ref.namespace)
    watch.poll(with_events=step is None)
    return _DeletionView(snapshot, watch.use, inventory)


def _decide_with_backup(backup: ClaimBackup, decide: Callable[[Evidence], Decision], seen: _DeletionView) -> Decision:
    deletion = decide(seen.inventory) if seen.inventory is not None else None
    step = backup.next_step(seen.snapshot)
    if isinstance(deletion, Done | Wait) and step is not None:
        return Stop(f"another client has interfered: the PVC is deleted, but {backup.label} is not ready and retained")
    if isinstance(deletion, Done):
        return Done(f"{deletion.summary}; its data is in {backup.label}")
    if isinstance(deletion, Stop | Wait):
        return deletion
    if seen.use is not None:
        return Stop(
            f"{seen.use} meanwhile, so {backup.label} may lack its writes. The PVC stays: run the command again"
        )
    decision = step or deletion
    assert decision is not None
    return decision


def _decide_deletion(agreed: Claim, kubeconfig: KubeconfigOptions, seen: Evidence) -> Decision:
    name, uid = name_of(agreed.obj), uid_of(agreed.obj)
    claim = next((c for c in claims_of(seen) if uid_of(c.obj) == uid), None)
    if claim is None:
        return Done(f"PVC {name} is deleted")
    if is_terminating(claim.obj):
        hint = (
            f"a finished pod or an unready snapshot may still name it ({describe('pvc', name, n=key_of(claim.obj)[0])})"
        )
        return Wait(f"until PVC {name} is gone", 2 * MINUTE, hint, about=(claim.obj,))
    if reasons := list(reasons_to_keep(claim, seen, kubeconfig)):
        return Stop("\n".join(reasons))
    if claim.since and agreed.since and claim.since > agreed.since:
        return Stop(
            f"PVC {name} may have been used since the plan, so a backup would be incomplete: run the command again"
        )
    if keeps_volume(claim) != keeps_volume(agreed):
        return Stop(f"the reclaim policy of PVC {name} has changed since the plan")
    return Do(f"delete PVC {name}", Delete(claim_ref(claim.obj)), uid, claim.obj["metadata"]["resourceVersion"])


# Deleting a Released volume.


@dataclass(frozen=True, slots=True)
class VolumeView:
    """A PersistentVolume, None once it is gone, and why it must not be deleted."""

    volume: Obj | None
    objections: tuple[str, ...] = ()
    successor: Claim | None = None


def read_volume(writer: ClusterWriter, name: str) -> VolumeView:
    """Read a volume, and the namespace of its former PVC. Raises RequestError."""
    volumes = writer.list(VOLUMES, "")
    if (volume := next((v for v in volumes if name_of(v) == name), None)) is None:
        return VolumeView(None)
    ref, status = field_at(volume, "spec", "claimRef"), status_of(volume)
    if status.get("phase") != "Released" or not ref.get("namespace"):
        why = sanitize(status.get("message") or "") or describe("pv", name)
        return VolumeView(volume, (f"pv/{name} is {status.get('phase')}, not Released ({why})",))
    namespace, seen = ref["namespace"], read_inventory(writer, ref["namespace"])
    successor = next((c for c in claims_of(seen) if name_of(c.obj) == ref["name"]), None)
    disk = _disk(volume)
    objections = [
        *(
            f"pv/{name_of(v)} has the same disk ({disk})"
            for v in volumes
            if v is not volume and disk and _disk(v) == disk
        ),
        *(
            f"a {kind} is in progress, and may need it to go back: finish that first (ConfigMap {name_of(c)} in {namespace})"
            for c in writer.list(CONFIG_MAPS, namespace)
            if (kind := labels_of(c).get(RECORD_LABEL))
        ),
        *_doubts(successor, seen, namespace, ref["name"]),
    ]
    return VolumeView(volume, tuple(f"pv/{name} is not deleted: {text}" for text in objections), successor)


def _doubts(successor: Claim | None, seen: Evidence, namespace: str, name: str) -> Iterator[str]:
    """Yield why the PVC that now has the name has not shown that it has the data."""
    users = [p for p in seen.list(PODS) if name in pods.claim_names(p) and not pods.is_finished(p)]
    look = quorate("diagnose", n=namespace)
    if successor is not None and not is_fully_bound(successor.obj):
        yield f"PVC {name}, which replaces it, is not Bound ({look})"
    elif unready := [name_of(p) for p in users if not pods.is_ready(p) or is_terminating(p)]:
        yield f"{unready[0]}, which uses PVC {name} in its place, is not ready ({look})"
    elif successor is not None and successor.member and not users and successor.idle in ("", "stopped"):
        yield f"{successor.member}, which uses PVC {name} in its place, does not run ({look})"


def _disk(volume: Obj) -> str:
    """Return what identifies its storage outside Kubernetes; "" if that is not known."""
    spec = volume["spec"]
    source: Obj = next((spec[kind] for kind in ("csi", "local", "hostPath", "nfs") if kind in spec), {})
    places = (value for e in affinity_expressions(volume) for value in e.get("values") or () if "path" in source)
    words = (*places, *(source.get(key) for key in ("driver", "volumeHandle", "server", "path")))
    return sanitize(" ".join(filter(None, words)))


def has_provisioner(volume: Obj) -> bool:
    """Whether a provisioner has created the volume, and can delete its disk."""
    return bool(annotation(volume, PROVISIONED_BY))


def decide_volume(agreed: Obj, seen: VolumeView) -> Decision:
    """Return the next step to delete a volume. A provisioner deletes the disk only of one whose reclaim policy is Delete."""
    volume, label = seen.volume, f"pv/{name_of(agreed)}"
    if volume is None or uid_of(volume) != uid_of(agreed):
        return Done(f"{label} is deleted")
    is_due = reclaim_policy(volume) == "Delete" if has_provisioner(volume) else is_terminating(volume)
    if is_due and status_of(volume).get("phase") == "Released":
        return Wait(
            f"until {label} is gone", hint=f"see its events ({describe('pv', name_of(volume))})", about=(volume,)
        )
    if seen.objections:
        return Stop("\n".join(seen.objections))
    if not has_provisioner(volume):
        return Do.delete(f"delete {label}", volume, version=volume["metadata"]["resourceVersion"])
    policy = {"spec": {"persistentVolumeReclaimPolicy": "Delete"}}
    return Do.patch(f"set the reclaim policy of {label} to Delete", volume, policy, irreversible=NO_COPY)


def fate_of_volume(volume: Obj, successor: Claim | None) -> Iterator[str]:
    """Yield what the deletion of a volume means, the most important first."""
    ref = volume["spec"]["claimRef"]
    if has_provisioner(volume):
        yield "its disk and data are permanently deleted, without a VolumeSnapshot"
    else:
        yield f"it has no provisioner, so its disk and data remain: delete them yourself ({_disk(volume) or 'see its spec first'})"
    was = f"it belonged to PVC {ref['name']} in {ref['namespace']}"
    if successor is None:
        yield f"{was}, which no longer exists: it may have the only copy of the data"
    elif reason := annotation(volume, KEPT):
        yield f"{was}, and was kept: {sanitize(reason)}"
    else:
        yield f"{was}, which now has another volume: that one may have begun empty"
