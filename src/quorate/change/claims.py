"""Mark, back up and delete unused PVCs, and delete Released volumes. Every precondition is checked again before each write."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

from quorate.change.backups import content_ref
from quorate.change.restored_pod import new_object
from quorate.engine.report import ChangePrinter
from quorate.engine.runner import MANAGER, Show, run, send
from quorate.engine.steps import Decision, Do, Done, RefusedError, Stop, Wait
from quorate.engine.view import CONFIG_MAPS, claim_ref
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube import pod as pods
from quorate.kube.claims import (
    PROVISIONED_BY,
    STORAGE_PROVISIONER,
    affinity_expressions,
    annotation,
    capacity,
    is_fully_bound,
    reclaim_policy,
)
from quorate.kube.clock import HOUR, MINUTE, Duration, Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import field_at, labels_of, name_of, namespace_of, status_of, uid_of
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import CLAIMS, PODS, RECORD_LABEL
from quorate.kube.times import optional_time_text, time_text
from quorate.kube.volume_snapshots import CLASSES, GROUP, KIND, SNAPSHOTS, bound_content, is_default, is_ready
from quorate.model.claim_usage import DELETE_AFTER, DELETED, EVENTS, KEPT, VELERO, VOLUMES, WORKLOADS, Claim, claims_of
from quorate.model.command import NO_CLUSTER, KubeconfigOptions, describe, kubectl, quorate
from quorate.model.events import instant
from quorate.model.evidence import FORBIDDEN, Evidence, UnreadResource
from quorate.model.evidence_time import latest_time
from quorate.model.external_owners import helm_release, owner_of_object
from quorate.model.fix import Create, Delete, ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.not_judged import with_shown_names
from quorate.model.redaction import sanitize
from quorate.model.target import TargetError
from quorate.model.upgrades.renames import renames_among
from quorate.report.output import progress
from quorate.sources.cluster.reader import check_namespace
from quorate.sources.cluster.writer import ClusterWriter, live_writer

SAVED_CLAIM = "quorate.dev/claim"
"""Label of a VolumeSnapshot whose content is retained: the uid of the PVC."""
VOLUME = "PersistentVolume"
FRESH = 10 * MINUTE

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
    return Do.patch(f"mark PVC {meta['name']}", claim.obj, {"metadata": {"annotations": notes}})


def keeps_volume(claim: Claim) -> bool:
    """Whether the data outlives the PVC, as far as that is known."""
    return claim.volume is not None and reclaim_policy(claim.volume) == "Retain"


def _users(claim: Claim) -> str:
    return with_shown_names(", ".join(claim.users))


def reasons_to_keep(claim: Claim, seen: Evidence, kubeconfig: KubeconfigOptions = NO_CLUSTER) -> Iterator[str]:
    """Yield why the PVC must not be deleted, each with what to do."""
    namespace, name = key_of(claim.obj)
    kind, _, owner_name = claim.owner.partition("/")
    unmark = quorate("claims", "unmark", name, n=namespace).for_cluster(kubeconfig)
    if claim.users:
        yield f"{_users(claim)} uses PVC {name}"
    elif claim.idle == "stopped":
        (deletion,) = commands_for([Delete(ObjectRef(kind, namespace, owner_name))])
        yield (
            f"{with_shown_names(claim.owner)} is stopped, and needs PVC {name} when it runs again: if it never will, delete it "
            f"first ({deletion.for_cluster(kubeconfig)})"
        )
    if not claim.member and (owner := owner_of_object(claim.obj)) is not None:
        what = "would recreate it empty" if owner.gitops else "manages it"
        yield f"{owner.name} {what}: remove PVC {name} there ({owner.edit or 'in its repository'})"
    for rename in (r for r in renames_among(claims_of(seen, namespace)) if claim in r.old):
        yield (
            f"{with_shown_names(rename.owner)} began on empty volumes, and its data may be in PVC {name}: "
            f"{rename.likeness}. If it is not needed, mark it and wait ({rename.mark.for_cluster(kubeconfig)})"
        )
    if (until := claim.delete_after) is not None and until > seen.now:
        yield f"PVC {name} is marked to be kept until {time_text(until)}; to delete it sooner: {unmark}"
    if until is None and (text := annotation(claim.obj, DELETE_AFTER)):
        yield f"PVC {name} is marked to be kept until {text!r}, which is not a date: {unmark}"
    for resource in filter(seen.why_unread, WORKLOADS):
        check = kubectl("auth", "can-i", "list", resource, n=namespace).for_cluster(kubeconfig)
        yield f"{resource} could not be listed, and one may use PVC {name} ({check})"


def snapshot_class(writer: ClusterWriter, claim: Claim) -> str:
    """Return the VolumeSnapshotClass for the PVC's volume. Raises RefusedError if it cannot be backed up, RequestError."""
    name = name_of(claim.obj)
    if not claim.obj["spec"].get("volumeName"):
        raise RefusedError(f"PVC {name} has no volume, so there is nothing to back up")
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


def backup_name(claim: Claim, seen: Evidence) -> str:
    """Return the VolumeSnapshot of `back_up` that was begun since the PVC became unused; else a name for a new one.

    Without the condition Unused a pod that came and went leaves no trace, so only that of an interrupted command counts.
    """
    meta = claim.obj["metadata"]
    for snapshot in seen.list(SNAPSHOTS):
        labels, begun = (labels_of(snapshot), instant(snapshot["metadata"]["creationTimestamp"]) or 0)
        is_fresh = not is_ready(snapshot) or seen.now - begun < FRESH
        is_trusted = (claim.exact or is_fresh) and not is_terminating(snapshot)
        if labels.get(SAVED_CLAIM) == meta["uid"] and claim.since and begun > claim.since and is_trusted:
            return name_of(snapshot)
    return f"{meta['name'][:230]}-{re.sub('[^0-9]', '', time_text(seen.now))}"


def back_up(writer: ClusterWriter, claim: Claim, name: str, class_name: str, show: Show) -> Done | Stop:
    """Take this VolumeSnapshot, unless it exists, and let its data outlive PVC and namespace. Raises RequestError."""
    decide = partial(_decide_backup, claim, name, class_name)
    return run(decide, writer, claim.obj["metadata"]["namespace"], name, show, read=_read_backup)


def delete(writer: ClusterWriter, claim: Claim, show: Show, kubeconfig: KubeconfigOptions = NO_CLUSTER) -> Done | Stop:
    """Delete the PVC, if it is unchanged and still unused. Raises RequestError."""
    namespace, name = key_of(claim.obj)
    return run(
        partial(_decide_deletion, claim, kubeconfig),
        writer,
        namespace,
        name,
        show,
        read=lambda *_: read_inventory(writer, namespace),
    )


def _decide_deletion(agreed: Claim, kubeconfig: KubeconfigOptions, seen: Evidence) -> Decision:
    name, uid = name_of(agreed.obj), uid_of(agreed.obj)
    claim = next((c for c in claims_of(seen) if uid_of(c.obj) == uid), None)
    if claim is None:
        return Done(f"PVC {name} is deleted")
    if is_terminating(claim.obj):
        hint = f"a finished pod may still name it ({describe('pvc', name, n=key_of(claim.obj)[0])})"
        return Wait(f"until PVC {name} is gone", 2 * MINUTE, hint)
    if reasons := list(reasons_to_keep(claim, seen, kubeconfig)):
        return Stop("\n".join(reasons))
    if claim.since and agreed.since and claim.since > agreed.since:
        return Stop(
            f"PVC {name} may have been used since the plan, so a backup would be incomplete: run the command again"
        )
    if keeps_volume(claim) != keeps_volume(agreed):
        return Stop(f"the reclaim policy of PVC {name} has changed since the plan")
    return Do(f"delete PVC {name}", Delete(claim_ref(claim.obj)), uid, claim.obj["metadata"]["resourceVersion"])


def restored_claim(claim: Claim, snapshot: str) -> Obj:
    """Return the PVC as it has to be created to get the data of this VolumeSnapshot back."""
    meta, spec = claim.obj["metadata"], claim.obj["spec"]
    kept = {k: spec[k] for k in ("accessModes", "storageClassName", "volumeMode") if k in spec}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": meta["name"], "namespace": meta["namespace"]},
        "spec": {
            **kept,
            "resources": {"requests": {"storage": claim.size}},
            "dataSource": {"apiGroup": GROUP, "kind": KIND, "name": snapshot},
        },
    }


@dataclass(frozen=True, slots=True)
class _Backup:
    """A VolumeSnapshot and its content, as far as they exist."""

    snapshot: Obj | None
    content: Obj | None


def _read_backup(writer: ClusterWriter, namespace: str, name: str) -> _Backup:
    snapshot = writer.read(ObjectRef(KIND, namespace, name, SNAPSHOTS))
    content = bound_content(snapshot) if snapshot is not None else ""
    return _Backup(snapshot, writer.read(content_ref(content)) if content else None)


def _decide_backup(claim: Claim, name: str, class_name: str, seen: _Backup) -> Decision:
    meta = claim.obj["metadata"]
    ref, what = ObjectRef(KIND, meta["namespace"], name, SNAPSHOTS), f"volumesnapshot/{name}"
    if seen.snapshot is None:
        labels = {"app.kubernetes.io/managed-by": "quorate", SAVED_CLAIM: meta["uid"]}
        spec = {"source": {"persistentVolumeClaimName": meta["name"]}, "volumeSnapshotClassName": class_name}
        own = {"apiVersion": f"{GROUP}/v1", "metadata": {"labels": labels}, "spec": spec}
        return Do(f"create {what}", Create(*new_object(KIND, SNAPSHOTS, ref.namespace, name, **own)))
    if seen.content is not None and seen.content["spec"]["deletionPolicy"] != "Retain":
        return Do.patch(f"set deletionPolicy: Retain for {what}", seen.content, {"spec": {"deletionPolicy": "Retain"}})
    if seen.content is None or not is_ready(seen.snapshot):
        error = (status_of(seen.snapshot).get("error") or {}).get("message")
        hint = f"{error or 'see its events'} ({describe('volumesnapshot', name, n=ref.namespace)})"
        return Wait(f"until {what} is ready to use", 2 * MINUTE if error or seen.content is None else 6 * HOUR, hint)
    return Done(f"the data of PVC {meta['name']} is in {what}")


# Deleting a Released volume.


@dataclass(frozen=True, slots=True)
class VolumeView:
    """A PersistentVolume, None once it is gone, and why it must not be deleted."""

    volume: Obj | None
    objections: tuple[str, ...] = ()
    successor: Claim | None = None


def read_volume(writer: ClusterWriter, _: str, name: str) -> VolumeView:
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


def decide_volume(agreed: Obj, seen: VolumeView) -> Decision:
    """Return the next step to delete a volume. A provisioner deletes the disk only of one whose reclaim policy is Delete."""
    volume, label = seen.volume, f"pv/{name_of(agreed)}"
    if volume is None or uid_of(volume) != uid_of(agreed):
        return Done(f"{label} is deleted")
    has_provisioner = bool(annotation(volume, PROVISIONED_BY))
    is_due = reclaim_policy(volume) == "Delete" if has_provisioner else is_terminating(volume)
    if is_due and status_of(volume).get("phase") == "Released":
        return Wait(f"until {label} is gone", hint=f"see its events ({describe('pv', name_of(volume))})")
    if seen.objections:
        return Stop("\n".join(seen.objections))
    if not has_provisioner:
        return Do.delete(f"delete {label}", volume, version=volume["metadata"]["resourceVersion"])
    policy = {"spec": {"persistentVolumeReclaimPolicy": "Delete"}}
    return Do.patch(f"set the reclaim policy of {label} to Delete", volume, policy)


def _fate(volume: Obj, successor: Claim | None) -> Iterator[str]:
    """Yield what the deletion of a volume means, the most important first."""
    ref = volume["spec"]["claimRef"]
    if annotation(volume, PROVISIONED_BY):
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


def delete_volumes(given: Input, output: str, *, yes: bool, dry_run: bool) -> int:
    """Show what is lost, ask unless `yes`, and delete the named volumes. Returns the exit code. Raises QuorateError."""
    if any(target.kind != VOLUME for target in given.targets):
        raise UsageError("name either PVCs or PersistentVolumes, not both")
    writer = live_writer(given.cluster, MANAGER)
    views = {target.name: read_volume(writer, "", target.name) for target in given.targets}
    printer = ChangePrinter("delete", [ObjectRef(VOLUME, "", name) for name in views], given, output)
    if objections := [text for view in views.values() for text in view.objections]:
        return printer.end("refused", "\n".join(objections))
    steps: list[Step] = []
    notes: list[str] = []
    for name, view in views.items():
        if view.volume is None:
            raise TargetError(f"pv/{name} not found ({quorate('claims', '-A')} lists the Released volumes)")
        fate, past = _fate(view.volume, view.successor)
        printer.say(f"Delete pv/{name} ({capacity(view.volume)}): {fate}", "strong")
        printer.say(f"  {past}")
        notes.append(f"pv/{name}: {fate}; {past}")
        steps.append(partial(run, partial(decide_volume, view.volume), writer, "", name, read=read_volume))
    printer.noted.update(notes)
    if dry_run:
        return printer.planned(notes)
    if not (yes or printer.ask()):
        return printer.end("declined", "Nothing was changed.")
    return _take(steps, printer, notes)


# Marking, backing up and deleting PVCs, one after the other, with the user's consent.

Step = Callable[[Show], Done | Stop]


def _take(steps: Sequence[Step], printer: ChangePrinter, notes: Sequence[str] = ()) -> int:
    """Take the steps, until one cannot be completed. `notes` are shown if all are."""
    summaries: list[str] = []
    for step in steps:
        result = step(printer.step)
        if isinstance(result, Stop):
            return printer.end("stopped", "\n".join((*summaries, result.reason)))
        summaries.append(result.summary)
    return printer.end("done", "\n".join(summaries), notes)


class ClaimChange:
    """A change of the PVCs that the user has named. The methods return the exit code."""

    def __init__(self, verb: str, given: Input, output: str, *, dry_run: bool) -> None:
        """Raises QuorateError, also if a name matches PVCs in several namespaces."""
        if not given.targets:
            raise UsageError(f"name the PVCs: {quorate('claims', verb, 'pvc/NAME...')}")
        self.seen, self.claims = read_claims(given)
        self.writer, self.dry_run = live_writer(given.cluster, MANAGER), dry_run
        refs = [claim_ref(claim.obj) for claim in self.claims]
        if len(namespaces := sorted({ref.namespace for ref in refs})) > 1:
            raise UsageError(f"PVCs in several namespaces match ({', '.join(namespaces)}): choose one with -n")
        self.printer = ChangePrinter(verb, refs, given, output)

    def mark(self, keep_for: Duration | None) -> int:
        """Annotate how long the PVCs are kept; None removes the annotations."""
        names = ", ".join(name_of(c.obj) for c in self.claims)
        until = None if keep_for is None else self.seen.now + keep_for
        if until is not None and (used := [c for c in self.claims if c.users]):
            return self.end("refused", *(f"{_users(c)} uses PVC {name_of(c.obj)}" for c in used))
        what = f"unmarked: {names}" if until is None else f"marked to be kept until {time_text(until)[:10]}: {names}"
        if self.dry_run:
            return self.printer.planned([f"would be {what}"])
        for claim in self.claims:
            send(mark(claim, until), self.writer)
        return self.end(
            "done",
            what,
            notes=["a mark does not schedule the deletion, and only quorate respects it"] * (until is not None),
        )

    def back_up(self) -> int:
        try:
            steps = [self._backup_of(claim) for claim in self.claims]
        except RefusedError as error:
            return self.end("refused", str(error))
        if self.dry_run:
            return self.printer.planned(
                [f"would create volumesnapshot/{backup_name(c, self.seen)}" for c in self.claims]
            )
        return _take(steps, self.printer)

    def _backup_of(self, claim: Claim) -> Step:
        name, class_name = backup_name(claim, self.seen), snapshot_class(self.writer, claim)
        return partial(back_up, self.writer, claim, name, class_name)

    def delete(self, *, yes: bool, with_backup: bool) -> int:
        """Show what is lost, ask unless `yes`, and delete the PVCs."""
        kubeconfig = self.printer.given.kubeconfig_options
        if reasons := [reason for claim in self.claims for reason in reasons_to_keep(claim, self.seen, kubeconfig)]:
            return self.end("refused", *reasons)
        steps: list[Step] = []
        restored: list[Create] = []
        notes: list[str] = []
        for claim in self.claims:
            name = name_of(claim.obj)
            if not claim.obj["spec"].get("volumeName"):
                fate = "it has no volume"
            elif keeps_volume(claim):
                fate = "its volume is kept (reclaim policy Retain) and still costs money"
            elif with_backup:
                fate = "its volume is deleted; the data is kept in a VolumeSnapshot"
                try:
                    steps.append(self._backup_of(claim))
                except RefusedError as error:
                    return self.end("refused", str(error))
                restored.append(Create.of(restored_claim(claim, backup_name(claim, self.seen))))
            else:
                fate = "its volume and data are permanently deleted"
                fate += "" if claim.volume else ", if its reclaim policy is Delete"
            steps.append(partial(delete, self.writer, claim, kubeconfig=kubeconfig))
            notes.append(f"{name}: {fate}")
            self.printer.noted.add(notes[-1])
            self.printer.say(f"Delete PVC {name} in {namespace_of(claim.obj)} ({claim.size}): {fate}", "strong")
            notes += _notes_on_deletion(claim)
            self.printer.note(notes)
        if self.dry_run:
            return self.printer.planned(notes)
        if not (yes or self.printer.ask()):
            return self.end("declined", "Nothing was changed.")
        commands = (str(command.for_cluster(kubeconfig)) for command in commands_for(restored, as_yaml=True))
        again = "\n".join(("to restore the data:", *commands))
        return _take(steps, self.printer, [again] if restored else [])

    def end(self, state: str, *results: str, notes: Sequence[str] = ()) -> int:
        return self.printer.end(state, "\n".join(results), notes)


def _notes_on_deletion(claim: Claim) -> Iterator[str]:
    if claim.member:
        yield f"if {with_shown_names(claim.owner)} recreates {claim.member}, the pod starts with an empty volume"
    if release := helm_release(claim.obj):
        yield f"if Helm release {release[0]} still has {name_of(claim.obj)}, its next upgrade recreates it empty"
