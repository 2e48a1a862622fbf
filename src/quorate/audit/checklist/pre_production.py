"""The checklist before production: storage, names, metrics and backups work where the application was tried."""

from collections.abc import Iterator

from quorate.audit.checklist.items import ItemEntry, ItemRule, unread
from quorate.checks.alerts.rules import covering_alerts
from quorate.checks.backups.status import (
    can_be_drilled,
    drill_command,
    list_command,
    newest_backup,
    newest_restore_test,
)
from quorate.checks.resources import CLAIMS, CLASSES, PODS, SERVICES, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope, diagnose_command
from quorate.checks.storage.claims import MemberVolume, member_volumes
from quorate.checks.trial import Simulator
from quorate.kube import volume_snapshots as snapshots
from quorate.kube.claims import is_growing, storage_class_name
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import is_ready
from quorate.model.command import Syntax, quorate
from quorate.model.kubectl import commands_for

NO_VOLUMES = ItemEntry("does not apply", "it has no claims")
RESIZED = ("VolumeResizeSuccessful", "FileSystemResizeSuccessful")


def storage_class(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    volumes = member_volumes(workload)
    if not volumes:
        yield NO_VOLUMES
    elif unknown := unread(workload, CLAIMS):
        yield unknown
    elif unbound := [v.name for v in volumes if not v.is_bound]:
        yield ItemEntry("not done", f"not bound: {', '.join(unbound)}", (diagnose_command(workload.ref),))
    else:
        classes = " and ".join(sorted({f"class {v.class_name}" if v.class_name else "no class" for v in volumes}))
        yield ItemEntry("done", f"its claims are bound ({len(volumes)} of {len(volumes)}), with {classes}")


def driver_support(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    """A class may allow what its driver cannot do. Only a VolumeSnapshot and a claim that has grown show that it can."""
    volumes = member_volumes(workload)
    if not volumes:
        yield NO_VOLUMES
    elif unknown := unread(workload, CLAIMS, VOLUMES, CLASSES, snapshots.CLASSES):
        yield unknown
    elif not (bound := {v.class_name: v for v in reversed(volumes) if v.volume is not None}):
        yield ItemEntry("could not tell", "none of its claims has a volume yet")
    else:
        for volume in bound.values():
            yield _snapshots(workload.scope, volume)
            yield _expansion(workload, volume)


def _snapshots(scope: Scope, volume: MemberVolume) -> ItemEntry:
    if not volume.driver:
        return ItemEntry("not done", f"the volume of {volume.name} has no CSI driver, so it can have no VolumeSnapshot")
    if not volume.snapshot_classes:
        return ItemEntry("not done", f"no VolumeSnapshotClass has the driver {volume.driver}")
    for ready in filter(snapshots.is_ready, scope.list(snapshots.SNAPSHOTS)):
        claim = scope.get(CLAIMS, snapshots.source_claim(ready))
        if claim is not None and storage_class_name(claim) == volume.class_name:
            return ItemEntry("done", f"{volume.driver} has taken VolumeSnapshot {name_of(ready)}")
    command = quorate("claims", "backup", volume.name, n=scope.namespace)
    return ItemEntry(
        "needs a person", f"{volume.driver} has a VolumeSnapshotClass; take a first VolumeSnapshot", (command,)
    )


def _expansion(workload: AuditedWorkload, volume: MemberVolume) -> ItemEntry:
    scope, name = workload.scope, volume.class_name
    if not (volume.storage_class or {}).get("allowVolumeExpansion"):
        return ItemEntry(
            "not done",
            f"class {name} does not allow expansion" if name else f"{volume.name} has no class, so it cannot grow",
        )
    for claim in (c for c in scope.list(CLAIMS) if storage_class_name(c) == name and not is_growing(c)):
        if status_of(claim).get("allocatedResources") or scope.evidence.events_of(claim, *RESIZED):
            return ItemEntry("done", f"claim {name_of(claim)} of class {name} has grown")
    command = quorate("resize", workload.ref.argument, n=scope.namespace).followed_by("--storage", Syntax('"$SIZE"'))
    text = f"class {name} allows expansion; enlarge a volume once, to $SIZE (it cannot shrink again)"
    return ItemEntry("needs a person", text, (command,) if _is_plain_set(workload) else ())


def _is_plain_set(workload: AuditedWorkload) -> bool:
    return workload.is_stateful_set and not workload.operator


def headless_service(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    sets = [w for w in workload.peers if w.is_stateful_set]
    if not sets:
        yield ItemEntry("does not apply", "it has no StatefulSet")
    elif workload.scope.is_live and (unknown := unread(workload, SERVICES, PODS)):
        yield unknown
    else:
        yield from map(_names_of, sets)


def _names_of(workload: AuditedWorkload) -> ItemEntry:
    service, name = workload.governing_service, workload.obj["spec"].get("serviceName")
    if service is None:
        return ItemEntry(
            "not done", f"there is no Service {name}" if name else f"{workload.ref.argument} has no serviceName"
        )
    if service["spec"].get("clusterIP") != "None":
        return ItemEntry("not done", f"Service {name} is not headless")
    if service not in workload.services:
        return ItemEntry("not done", f"Service {name} does not select the pods of {workload.ref.argument}")
    if not workload.scope.is_live:
        return ItemEntry(
            "could not tell", f"Service {name} is headless and selects its pods; only a cluster shows their names"
        )
    with_address = [p for p in workload.pods if status_of(p).get("podIP")]
    published = [p for p in with_address if is_ready(p) or service["spec"].get("publishNotReadyAddresses")]
    if len(published) < workload.replicas:
        command = diagnose_command(workload.ref)
        return ItemEntry(
            "not done",
            f"only {len(published)} of {workload.replicas} members have a name, as the others are not ready",
            (command,),
        )
    return ItemEntry("done", f"headless Service {name} publishes all members, such as {name_of(published[0])}.{name}")


def metrics(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    """No object shows that a dashboard has the right figures."""
    names = sorted({alert.name for alert in covering_alerts(workload)})
    seen = f"{names[0]} reads its metrics; " if names else ""
    command = quorate("watch", "indicators", n=workload.ref.namespace)
    yield ItemEntry(
        "needs a person", f"{seen}see that a dashboard shows ready members, replication lag and latency", (command,)
    )


def backup_and_restore(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    if not workload.keeps_data:
        yield ItemEntry("does not apply", "it keeps no data in volumes")
        return
    status = newest_backup(workload)
    schedule = next((s for s in status.schedules if not s.is_suspended), None)
    if status.state == "unknown":
        yield ItemEntry("could not tell", status.reason, commands_for(status.advice.steps))
    elif schedule is not None and status.state in ("fresh", "scheduled"):
        last = f"the newest is {status.text}" if status.state == "fresh" else "no run is seen yet"
        yield ItemEntry("done", f"{schedule.label} backs it up ({schedule.cron}); {last}")
    elif status.state == "fresh":
        yield ItemEntry("needs a person", f"there is {status.text}, but no schedule is seen: make sure that one exists")
    else:
        yield ItemEntry("not done", status.text)
    yield unread(workload, "configmaps") or _restore_test(workload)


def _restore_test(workload: AuditedWorkload) -> ItemEntry:
    test, drill = newest_restore_test(workload), drill_command(workload)
    if test is None:
        if can_be_drilled(workload):
            return ItemEntry("not done", "no restore drill is on record", (drill,))
        return ItemEntry(
            "needs a person",
            "restore a backup apart and look at the data: a drill can do so only for the volumes of a StatefulSet",
        )
    if test.problem:
        return ItemEntry("not done", test.problem, (list_command(workload) if test.has_failed else drill,))
    if test.verdict == "starts":
        text = f"a restored member started {test.ago}, but its data was not checked: set $CHECK to a query of it"
        return ItemEntry("needs a person", text, (drill.followed_by("--check-command", Syntax('"$CHECK"')),))
    return ItemEntry("done", f"a restore drill passed {test.ago}, with a check of the data")


ITEMS = (
    ItemRule("p1", "StorageClass validated", storage_class, ("volume-zone",)),
    ItemRule("p2", "CSI driver supports snapshots and expansion", driver_support),
    ItemRule("p3", "Headless Service created, and DNS resolves", headless_service, ("service-not-headless",)),
    ItemRule("p4", "Metrics instrumented, and dashboards in place", metrics),
    ItemRule("p5", "Backups scheduled, and a test restore passed", backup_and_restore),
)
