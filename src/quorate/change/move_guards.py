"""Whether members can be moved to new volumes, and what the plan says about that."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from quorate.change.claims import LOST_WITH_VOLUME
from quorate.change.copy_jobs import FULL
from quorate.change.move import CLONE, REBUILD, RSYNC, SNAPSHOT, Move
from quorate.change.rebind import is_tied, volume_ref
from quorate.engine.group_view import GroupView
from quorate.engine.restarts import can_switch_over
from quorate.engine.steps import RefusedError
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.claims import (
    NO_PROVISIONER,
    STORAGE_CLASSES,
    driver_of,
    is_fully_bound,
    requested_storage,
    storage_class_name,
    volume_mode,
    volume_name,
    waits_for_consumer,
)
from quorate.kube.clock import SECOND
from quorate.kube.names import ZONE
from quorate.kube.objects import annotations_of, field_at, labels_of, name_of, namespace_of, uid_of
from quorate.kube.pod import claim_names, node_of
from quorate.kube.quantity import compare, value
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import CLASSES, is_default
from quorate.model.command import get
from quorate.model.external_owners import LAST_APPLIED, owner_of_object
from quorate.model.measurements import ClaimKey, VolumeStats, stats_of_summary
from quorate.model.status.calls import Exec
from quorate.model.wording import amount_text, join_words
from quorate.model.workload import Workload
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.members import Members

READ_SPEED = 100 * 2**20
"""Bytes per second, assumed for the checksums: a little less than the smallest disks of the large clouds give."""
RESTART = 30 * SECOND
"""Assumed: to stop the member, to start the Job, to replace the PVC, and to start the member."""


def choose_zones(view: SetView, wanted: Sequence[str], nodes: Sequence[Obj]) -> dict[str, str]:
    """Return the zone of each pod that has to change it, for "b" or "db-1=b". Raises RefusedError."""
    zones = {name_of(node): labels_of(node).get(ZONE, "") for node in nodes}
    chosen: dict[str, str] = {}
    for text in sorted(wanted, key=lambda text: "=" in text):
        pod, _, zone = text.removeprefix("pod/").rpartition("=")
        if pod and pod not in view.members.values():
            raise RefusedError(f"--zone {text}: {pod} is not a pod of {view.ref.argument}")
        if not zone or zone not in zones.values():
            known = join_words(sorted(set(filter(None, zones.values())))) or f"none: no node has the label {ZONE}"
            raise RefusedError(f"--zone {text}: no node is in that zone. The zones are {known}")
        chosen |= dict.fromkeys([pod] if pod else view.members.values(), zone)
    present = {name_of(pod): zones.get(node_of(pod)) for pod in view.pods.values()}
    return {pod: zone for pod, zone in chosen.items() if present.get(pod) != zone}


@dataclass(frozen=True)
class Moved:
    """A PVC that moves: that of `pod` for `template`.

    target      the manifest of its successor
    new_class   the StorageClass of that; None if there is none, or it cannot be read
    used        bytes; None if unknown
    """

    pod: Obj
    template: str
    claim: Obj
    volume: Obj
    target: Obj
    new_class: Obj | None
    used: int | None = None

    @property
    def is_smaller(self) -> bool:
        return compare(requested_storage(self.target), requested_storage(self.claim)) < 0

    @property
    def can_be_cloned(self) -> bool:
        return not self.is_smaller and driver_of(self.volume) == (self.new_class or {}).get("provisioner")


def read_moved(writer: ClusterWriter, view: SetView, move: Move) -> list[Moved]:
    """Return the PVCs that move. Raises RefusedError, RequestError."""
    classes, found = {name_of(one): one for one in writer.list(STORAGE_CLASSES, "")}, []
    for ordinal, claims in move.pending(view).items():
        for template, claim in claims.items():
            volume = writer.read(volume_ref(volume_name(claim))) if is_fully_bound(claim) else None
            if volume is None:
                raise RefusedError(
                    f"PVC {name_of(claim)} has no volume: {get('pvc', name_of(claim), n=view.namespace)}"
                )
            target = move.target_of(template, claim)
            found.append(
                Moved(view.pods[ordinal], template, claim, volume, target, classes.get(storage_class_name(target)))
            )
    return found


def measure(cluster: ClusterClient, members: Members | None, moved: Sequence[Moved]) -> list[Moved]:
    """Add how much data there is, from the kubelets, else from `du` in the pods if `members` may be queried."""
    stats: dict[ClaimKey, VolumeStats] = {}
    for node in dict.fromkeys(node_of(one.pod) for one in moved):
        with suppress(ClusterError, RequestError):
            stats |= dict(stats_of_summary(cluster.kubelet_summary(node)))

    def used(one: Moved) -> int | None:
        own = stats.get((namespace_of(one.claim), name_of(one.claim)))
        # For a folder on a node, the kubelet reports the node's disk.
        if own and own.capacity <= 1.1 * value(field_at(one.claim, "status", "capacity").get("storage") or "0"):
            return int(own.used)
        mounts = ((c["name"], m) for c in one.pod["spec"]["containers"] for m in c.get("volumeMounts") or ())
        for container, mount in mounts if members and not members.simulator() else ():
            if members and mount["name"] == one.template and not (mount.get("subPath") or mount.get("subPathExpr")):
                reply = members.send(
                    namespace_of(one.pod),
                    name_of(one.pod),
                    Exec(container, ("du", "-sk", "--", mount["mountPath"])),
                    20,
                )
                if (size := "".join(reply.text.split()[:1])).isdecimal():
                    return int(size) * 1024
        return None

    return [replace(one, used=used(one)) for one in moved]


def check_move(view: SetView, move: Move, moved: Sequence[Moved], group: GroupView) -> None:
    """Raise RefusedError with all reasons why these PVCs cannot move so."""
    reasons = [reason for one in moved for reason in _objections(view, move, one)]
    if move.method == REBUILD:
        reasons += _against_rebuild(view, moved, group)
    if move.method == SNAPSHOT and not (reasons or move.snapshot_class):
        reasons.append(
            "no VolumeSnapshotClass of the driver has snapshots that outlive their volume: use --method rsync"
        )
    if reasons:
        raise RefusedError(*dict.fromkeys(reasons))


def _objections(view: SetView, move: Move, one: Moved) -> Iterator[str]:
    name, size, class_name = name_of(one.claim), requested_storage(one.target), storage_class_name(one.target)
    if one.is_smaller and one.used is not None and one.used > FULL * value(size):
        least = -(-int(one.used / FULL) // 2**20)
        yield (
            f"PVC {name} holds {amount_text(one.used, 'bytes')}, which does not fit into {size} with a tenth to spare: delete "
            f"data first, or choose well over {least}Mi"
        )
    if volume_mode(one.claim) == "Block":
        yield f"PVC {name} is a raw block device, and only files can be copied and compared"
    if users := [name_of(pod) for pod in view.other_pods if name in claim_names(pod)]:
        yield f"PVC {name} is also used by {join_words(users)}, which could write to it after the copy: delete that first"
    if (owner := owner_of_object(one.claim)) is not None and _is_applied(one.claim):
        yield f"{owner.name} applies PVC {name} itself, and could create it empty meanwhile: remove it there, without pruning"
    if one.new_class is None:
        yield f"PVC {name} has no StorageClass that could create its new volume: add --storage-class"
    elif name_of(one.pod) in move.zones and not waits_for_consumer(one.new_class):
        yield f"StorageClass {class_name} chooses the zone itself: add --storage-class with one that has WaitForFirstConsumer"
    elif name_of(one.pod) in move.zones and class_name == storage_class_name(one.claim) and not is_tied(one.volume):
        yield f"the volume of PVC {name} is not tied to a zone or a node: to move the pod, give it a nodeSelector"
    if move.method in (CLONE, SNAPSHOT) and not one.can_be_cloned:
        yield f"--method {move.method} cannot give PVC {name} another driver or a smaller size: use --method rsync"


def _is_applied(claim: Obj) -> bool:
    """A PVC also gets the marks of a GitOps tool from its claim template."""
    return any(
        entry.get("operation") == "Apply" for entry in claim["metadata"].get("managedFields") or ()
    ) or LAST_APPLIED in annotations_of(claim)


def _against_rebuild(view: SetView, moved: Sequence[Moved], group: GroupView) -> Iterator[str]:
    assert view.obj is not None
    status, software = group.status, Workload(view.obj).recognised.software
    if not software.storage.rebuilds:
        yield f"a member of {software.name} is not known to rebuild itself safely on an empty volume: use --method rsync"
    elif status is None or not status.can_lose or not all(map(can_switch_over, status.leaders)):
        yield "--method rebuild needs members that can be queried, can switch over and can lose one: use --method rsync"
    elif any(one.is_smaller and one.used is None for one in moved):
        yield "it is not known whether the data fits: use --method rsync, which measures it before it stops a member"


def snapshot_class(writer: ClusterWriter, moved: Sequence[Moved]) -> str:
    """Return the VolumeSnapshotClass from whose snapshots all new volumes can be restored; "" if there is none."""
    drivers = {driver_of(one.volume) if one.can_be_cloned else "" for one in moved}
    fitting = [one for one in writer.list_if_allowed(CLASSES, "") if {one["driver"]} == drivers] if all(drivers) else []
    # Where a snapshot is a part of its volume, so is what is restored from it.
    apart = [
        one for one in fitting if (one["driver"], field_at(one, "parameters").get("type", "")) not in LOST_WITH_VOLUME
    ]
    return name_of(max(apart, key=is_default)) if apart else ""


def notes_on_move(view: SetView, move: Move, moved: Sequence[Moved], nodes: Sequence[Obj]) -> Iterator[str]:
    """Yield what the user has to know before the first member moves."""
    yield from dict.fromkeys(_note_on_shrink(one) for one in moved if one.is_smaller)
    yield _note_on_downtime(view, move, moved)
    if any(one.is_smaller and one.used is None for one in moved):
        yield "how much data there is could not be read. If it does not fit, the first copy fails, before a pod is stopped"
    if move.method == RSYNC and move.snapshot_class:
        yield "the driver has snapshots: --method snapshot would make the first copy from one, without load on the members' disks"
    if move.zones and move.method != REBUILD:
        yield "between zones the data passes the pod network with a password, but unencrypted; NetworkPolicies must allow that"
    if move.zones and len(view.members) > 1:
        zones = {name_of(node): labels_of(node).get(ZONE, "") for node in nodes}
        after = Counter(move.zones.get(name_of(pod)) or zones.get(node_of(pod)) for pod in view.pods.values())
        if (most := after.most_common(1)[0])[1] * 2 > len(view.members):
            yield f"afterwards {most[1]} of {len(view.members)} members are in zone {most[0]}: if it fails, so does their quorum"
    if any((one.new_class or {}).get("provisioner") == NO_PROVISIONER for one in moved):
        yield "the new class has no provisioner: each member needs an available PersistentVolume of it"


def _note_on_shrink(one: Moved) -> str:
    sizes = f"from {requested_storage(one.claim)} to {requested_storage(one.target)}"
    return f"the {one.template} volumes shrink {sizes}, so their data moves to new ones"


def _note_on_downtime(view: SetView, move: Move, moved: Sequence[Moved]) -> str:
    by_pod: Counter[str] = Counter()
    for one in moved:
        by_pod[uid_of(one.pod)] += value(requested_storage(one.claim)) if one.used is None else one.used
    most, is_known = max(by_pod.values()), all(one.used is not None for one in moved)
    if move.method == REBUILD:
        return "each member starts on an empty volume, and the group has one copy less until it has replicated all data"
    is_exclusive = any("ReadWriteOncePod" in one.claim["spec"]["accessModes"] for one in moved)
    took = human_duration(RESTART + most * SECOND * (1 + is_exclusive) // READ_SPEED)
    subject = f"{view.ref.argument} is down" if len(view.members) == 1 else "each member is down"
    leads = ", during which writes may fail" if len(view.members) > 1 and not move.is_redundant else ""
    data = f"{amount_text(most, 'bytes')}{'' if is_known else ' if the volume is full'}"
    what = "copy and compare" if is_exclusive else "compare"
    return (
        f"{subject} for {'about' if is_known else 'up to about'} {took}{leads}: "
        f"an assumed {human_duration(RESTART)} to restart, and the time to {what} {data} at an assumed {READ_SPEED >> 20} MiB/s"
    )
