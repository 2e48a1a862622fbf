"""Runs a restore test, times it, and records the result in a ConfigMap in the StatefulSet's namespace."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Literal

import orjson

from quorate.change import permissions, restore
from quorate.change.backups import OF_RESTORE, RESTORES, Backup, read_newest_backup
from quorate.change.live import raise_not_found
from quorate.change.restore import Drill, plan_drill, without_velero
from quorate.change.restored_pod import DRILL, EMPTY, LISTENER, inspection_of, new_object, unverified_volumes
from quorate.change.trial import causes_of, copy_of, rehearse
from quorate.engine.lock import LockLost
from quorate.engine.report import ChangePrinter, input_warnings
from quorate.engine.runner import MANAGER, Event, Judge, Show, run_steps
from quorate.engine.session import Proposal, Session
from quorate.engine.steps import Decision, Do, Done, RefusedError, Stop, Wait, until_all
from quorate.engine.user_checks import UserChecks
from quorate.engine.view import SetView, read_view, record_ref, statefulset_ref
from quorate.inputs.given import Input
from quorate.kube import Obj, quantity
from quorate.kube.claims import reclaim_policy, requested_storage
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import labels_of, name_of, namespace_of, without
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import CLAIMS, template_names
from quorate.kube.times import human_duration, optional_time_text, time_text
from quorate.kube.volume_snapshots import CONTENTS
from quorate.kube.volume_snapshots import content_ref as content_ref_of
from quorate.model.command import describe, get, quorate
from quorate.model.fix import Create, ObjectRef
from quorate.monitoring.restore_tests import HISTORY, NEWEST, newest_results, restore_namespace
from quorate.report.document import Document, Paragraph, table
from quorate.report.formats import Formats
from quorate.report.output import progress
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter, live_writer

# Removes what tests of restore.py have created, also those that were killed. What was there before is never deleted.
#
# The disks of a test are deleted with its namespace, whatever their class says; the data of VolumeSnapshots is not.


@dataclass(frozen=True, slots=True)
class Leftovers:
    """What exists of the tests of a StatefulSet.

    namespace   of the test; None if it is gone
    contents    its VolumeSnapshotContents
    restores    its Restores of Velero
    volumes     the PersistentVolumes that were made for its PVCs
    foreign     others that its PVCs have got: their disks are not the test's
    """

    namespace: Obj | None
    contents: tuple[Obj, ...] = ()
    restores: tuple[Obj, ...] = ()
    volumes: tuple[Obj, ...] = ()
    foreign: tuple[Obj, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.namespace or self.contents or self.restores or self.volumes)


def read_leftovers(writer: ClusterWriter, namespace: str, set_name: str) -> Leftovers:
    """Raises RequestError."""
    name = restore_namespace(namespace, set_name)
    found = writer.read(ObjectRef("Namespace", "", name))
    if found is not None and labels_of(found).get(DRILL) != name:
        return Leftovers(None)  # not created by a test
    all_volumes = writer.list("persistentvolumes", "")
    bound = [v for v in all_volumes if (v["spec"].get("claimRef") or {}).get("namespace") == name]
    disks = Counter(map(_disk, all_volumes))
    own = [v for v in bound if disks[_disk(v)] == 1 and _is_new(v, found)]
    contents = tuple(c for c in _listed(writer, CONTENTS) if _is_of(c, name))
    restores = tuple(r for r in _listed(writer, RESTORES) if name_of(r) == name)
    return Leftovers(found, contents, restores, tuple(own), tuple(v for v in bound if v not in own))


def decide(leftovers: Leftovers) -> Decision:
    """Return the next step. The reclaim and deletion policies are set first, so that only the test's own data is deleted."""
    if leftovers.namespace is not None:
        for volume in leftovers.foreign:
            if reclaim_policy(volume) != "Retain":
                return _patch(volume, "persistentVolumeReclaimPolicy", "Retain")
    for volume in leftovers.volumes:
        if reclaim_policy(volume) != "Delete":
            return _patch(volume, "persistentVolumeReclaimPolicy", "Delete")
    for content in leftovers.contents:
        if content["spec"]["deletionPolicy"] != "Retain":
            return _patch(content, "deletionPolicy", "Retain")
    going = [leftovers.namespace] if leftovers.namespace is not None else [*leftovers.restores, *leftovers.contents]
    for obj in going:
        if not is_terminating(obj):
            return Do.delete(f"delete {ObjectRef.of(obj).argument}", obj)
    if leftovers.namespace is not None:
        name = name_of(leftovers.namespace)
        return Wait(
            f"until namespace {name} is deleted", 10 * MINUTE, str(get("namespace", name, o="yaml")), about=going
        )
    if leftovers:
        return Wait(
            until_all([ObjectRef.of(obj).argument for obj in (*going, *leftovers.volumes)], "deleted"),
            10 * MINUTE,
            about=(*going, *leftovers.volumes),
        )
    return Done("all objects of the restore test are deleted")


def _is_new(volume: Obj, namespace: Obj | None) -> bool:
    """Whether the volume was made for a PVC of the test."""
    if namespace is not None:
        return bool(volume["metadata"]["creationTimestamp"] >= namespace["metadata"]["creationTimestamp"])
    return bool(name_of(volume).endswith(volume["spec"]["claimRef"].get("uid") or " "))


def _listed(writer: ClusterWriter, resource: str) -> list[Obj]:
    """Return the objects of a resource that the cluster may not know."""
    return writer.list_if_allowed(resource, "", (403, 404) if resource == RESTORES else (404,))


def _is_of(content: Obj, name: str) -> bool:
    """Whether the test has created the VolumeSnapshotContent, or Velero for it."""
    labels = labels_of(content)
    return name in (labels.get(DRILL), labels.get(OF_RESTORE), content_ref_of(content).get("namespace"))


def _disk(volume: Obj) -> tuple[str, str] | str:
    csi = volume["spec"].get("csi")
    return (csi["driver"], csi["volumeHandle"]) if csi else name_of(volume)


def _patch(obj: Obj, field: str, value: str) -> Do:
    return Do.patch(f"set {field}: {value} on {ObjectRef.of(obj).argument}", obj, {"spec": {field: value}})


MAX_RESULTS = 50
"""Results that are kept of each StatefulSet."""
CHECK_RETRY_TIMEOUT: Duration = MINUTE
"""How long a check may fail: without a readiness probe, a pod is ready before it responds."""


@dataclass(frozen=True, slots=True)
class Result:
    """How a test ended. Durations count from the first request for data; None: it did not get that far.

    verdict    "restorable": each volume had data, and the user's check passed; "starts": the data was not verified
    taken      when the data was as it was restored: `loss` before the test
    size       of the pod's PVCs, in bytes
    """

    at: Instant
    verdict: Literal["restorable", "starts", "failed"]
    reason: str = ""
    member: str = ""
    backup: str = ""
    taken: Instant | None = None
    ready: Duration | None = None
    verified: Duration | None = None
    size: int | None = None

    @property
    def loss(self) -> Duration | None:
        return None if self.taken is None else self.at - self.taken

    @property
    def summary(self) -> str:
        parts = []
        if self.taken is not None:
            age = human_duration(self.at - self.taken)
            parts.append(f"{self.member} has the data of {time_text(self.taken)}, {age} before the test")
        parts += [
            f"{what} after {human_duration(time)}"
            for what, time in (("ready", self.ready), ("verified", self.verified))
            if time is not None
        ]
        return f"{self.verdict}: {', '.join(parts)}{': ' if parts and self.reason else ''}{self.reason}"

    def data(self) -> Obj:
        """Return it for -o json, which is also its line in the ConfigMap."""
        seconds = {"dataAgeSeconds": self.loss, "readySeconds": self.ready, "verifiedSeconds": self.verified}
        return {
            "at": time_text(self.at),
            "verdict": self.verdict,
            "member": self.member,
            "backup": self.backup,
            "dataOf": optional_time_text(self.taken),
            **{k: None if v is None else v // SECOND for k, v in seconds.items()},
            "sizeBytes": self.size,
            "summary": self.summary,
        }


def perform(
    drill: restore.Drill, backup: Backup, writer: ClusterWriter, show: Show, judge: Judge | None = None
) -> Result | Stop:
    """Restore the backup and return the result; a Stop if nothing was restored, which says nothing about the backup."""

    def read() -> restore.DrillView:
        return restore.read_drill(drill, writer)

    try:
        ended = run_steps(partial(restore.decide, drill), read, writer, show)
    except RequestError as error:
        ended = Stop(str(error))
    view = read()
    began = restore.began_at(drill, view)
    removed = Stop(
        f"another process is deleting namespace {drill.namespace}, possibly another restore test of the same StatefulSet"
    )
    if _is_removed(view):
        return removed
    pod = view.objects.get(drill.pod) or {}
    if isinstance(ended, Stop) and inspection_of(pod).get("exitCode", 0) not in (0, EMPTY):
        return ended
    if began is None:
        assert isinstance(ended, Stop)
        return ended
    size = sum(quantity.value(requested_storage(obj)) for ref, obj in drill.objects if ref.resource == CLAIMS)
    result = partial(Result, began, member=drill.pod.name, backup=backup.label, taken=backup.taken, size=size)
    since = restore.ready_since(pod)
    if isinstance(ended, Stop) or since is None:
        return result("failed", ended.reason if isinstance(ended, Stop) else f"{drill.pod.name} is no longer ready")
    unverified = ", ".join(unverified_volumes(pod))
    if judge is None:
        return result("starts", unverified, ready=since - began)
    show(Event(writer.now, "waiting", f"until --check-command succeeds for {drill.pod.name}", view))
    if objection := _objection(judge, drill.pod.name, writer):
        if _is_removed(read()):
            return removed
        return result("failed", objection, ready=since - began)
    if unverified:
        return result("starts", f"the check passed, but {unverified}", ready=since - began)
    return result("restorable", ready=since - began, verified=read().now - began)


def _is_removed(view: restore.DrillView) -> bool:
    """Whether the test's namespace is being deleted, which says nothing about the backup."""
    return any(ref.kind == "Namespace" and is_terminating(obj) for ref, obj in view.objects.items())


def _objection(judge: Judge, pod: str, writer: ClusterWriter) -> str:
    until = writer.now + CHECK_RETRY_TIMEOUT
    while (objection := judge(pod)) and writer.now < until:
        writer.wait(5 * SECOND)
    return objection


def clean_up(writer: ClusterWriter, namespace: str, set_name: str, show: Show) -> Done | Stop:
    """Remove everything that tests of the StatefulSet have left. Raises RequestError."""
    return run_steps(decide, partial(read_leftovers, writer, namespace, set_name), writer, show)


def history_ref(namespace: str) -> ObjectRef:
    return ObjectRef("ConfigMap", namespace, HISTORY)


def record_result(writer: ClusterWriter, namespace: str, set_name: str, result: Result, show: Show) -> None:
    """Add the result to the ConfigMap. Raises RequestError."""
    line = orjson.dumps(result.data()).decode()

    def read() -> Obj | None:
        return writer.read(history_ref(namespace))

    def decide(history: Obj | None) -> Decision:
        ref, noted = history_ref(namespace), Done("the result is recorded")
        if history is None:
            meta = {"labels": {"app.kubernetes.io/managed-by": "quorate"}, **_newest(None, set_name, result)}
            _, obj = new_object("ConfigMap", "configmaps", namespace, HISTORY, metadata=meta, data={set_name: line})
            return Do(f"create {ref.argument}", Create(ref, obj), end=noted)
        lines = str((history.get("data") or {}).get(set_name) or "").splitlines()
        if line in lines:
            return noted
        text = "\n".join([*lines, line][-MAX_RESULTS:])
        return Do.patch(
            f"update {ref.argument}",
            history,
            {"metadata": _newest(history, set_name, result), "data": {set_name: text}},
            end=noted,
        )

    if isinstance(ended := run_steps(decide, read, writer, show), Stop):
        raise RequestError(ended.reason)


def _newest(history: Obj | None, set_name: str, result: Result) -> Obj:
    """Return the metadata from which the metrics of this result are made."""
    before = dict(newest_results(history)).get(set_name, {}) if history is not None else {}
    restored = before.get("restoredAt") if result.verdict == "failed" else time_text(result.at)
    figures = without(result.data(), "summary", "backup")
    return {"annotations": {NEWEST + set_name: orjson.dumps({**figures, "restoredAt": restored}).decode()}}


def past_results(writer: ClusterWriter, namespace: str) -> dict[str, list[Obj]]:
    """Return the results that are recorded in a namespace by StatefulSet, the newest first. Raises RequestError."""
    data = (writer.read(history_ref(namespace)) or {}).get("data") or {}
    return {name: list(filter(None, map(_parsed, reversed(text.splitlines())))) for name, text in sorted(data.items())}


def _parsed(line: str) -> Obj | None:
    """Return None for an invalid line: the ConfigMap may have been edited."""
    try:
        result = orjson.loads(line)
    except ValueError:
        return None
    return result if isinstance(result, dict) and {"at", "summary"} <= result.keys() else None


# quorate claims restore-test: plan, ask, restore, check, record the result, remove everything.


@dataclass(frozen=True, slots=True)
class RestoreTestOptions:
    """The options of the command."""

    check_command: str
    secrets: tuple[str, ...]
    deadline: Duration
    test_image: str
    keep: bool


class RestoreTestRun:
    def __init__(self, given: Input, options: RestoreTestOptions, output: str) -> None:
        """Raises QuorateError."""
        self.given, self.cluster, self.options = given, given.cluster, options
        self.namespace, self.name = given.statefulset()
        self.writer = live_writer(self.cluster, MANAGER)
        self.printer = ChangePrinter("restore-test", [statefulset_ref(self.namespace, self.name)], given, output)
        self._notes: list[str] = []
        self._result: Result | None = None

    def clean_up(self, *, dry_run: bool) -> int:
        """Delete what earlier tests have left, also of one that still runs. Returns the exit code."""
        is_locked = self.given.is_live and self.writer.read(record_ref(self.namespace, self._lock.name))
        if not (is_locked or read_leftovers(self.writer, self.namespace, self.name)):
            return self.printer.end("unneeded", "no restore test has left anything")
        self._notes.append(f"this deletes namespace {self._lock.name} and the volumes that the test created")
        # The lock would be in the StatefulSet's namespace, which the leftovers may have outlived.
        locks = [self._lock] if is_locked or self.writer.read(statefulset_ref(self.namespace, self.name)) else []
        proposal = Proposal(partial(self.printer.note, self._notes), self._remove, locks)
        return self._execute(lambda: proposal, yes=True, dry_run=dry_run, takes_over=True)

    def start(self, *, yes: bool, dry_run: bool) -> int:
        """Test the newest backup. Returns the exit code."""
        if not dry_run:
            permissions.require(self.writer, "a restore test", "namespaces", "create")
        with progress() as report:
            report(f"reading {self.cluster.source}")
            view = read_view(self.writer, self.namespace, self.name)
            if view.obj is None:
                raise_not_found(self.given, view.ref)
            backup = read_newest_backup(self.writer, view)
        if not template_names(view.obj):
            return self.printer.end(
                "refused", f"{view.ref.argument} has no volumeClaimTemplates, so there is nothing to restore"
            )
        if backup is None:
            return self._execute(partial(self._without_backup, view), yes=True, dry_run=dry_run)
        return self._execute(partial(self._simulate, view, backup), yes=yes, dry_run=dry_run)

    @property
    def _lock(self) -> ObjectRef:
        """Tests of a StatefulSet exclude each other. They only read it, so they keep no change of it waiting."""
        return ObjectRef("Namespace", self.namespace, restore_namespace(self.namespace, self.name))

    def _execute(self, simulate: Callable[[], Proposal], *, yes: bool, dry_run: bool, takes_over: bool = False) -> int:
        subjects = [statefulset_ref(self.namespace, self.name)]
        session = Session(
            "restore-test", subjects, self.writer, self.printer, resumes=takes_over, is_live=self.given.is_live
        )
        outcome = session.execute(simulate, yes=yes, dry_run=dry_run)
        if self._result is not None:
            self.printer.data["restoreTest"] = self._result.data()
            return self.printer.end(self._result.verdict, self._result.summary, self._notes)
        if outcome.state == "planned":
            return self.printer.planned(self._notes)
        return self.printer.end(outcome.state, outcome.message, self._notes)

    def _simulate(self, view: SetView, backup: Backup) -> Proposal:
        options = self.options
        with progress() as report:
            report("simulating the restore")
            drill = plan_drill(
                self.writer,
                view,
                backup,
                secrets=options.secrets,
                test_image=options.test_image,
                deadline=options.deadline,
                settled=0 if options.check_command else 10 * SECOND,
            )
            world = copy_of(self.cluster, self.namespace)
            world.serve_volume_snapshots()
            world.settle()
            rehearsal = rehearse(
                world,
                self.namespace,
                self.name,
                lambda w, _, show: _rehearsed(without_velero(drill), backup, w, show, view),
            )
        self.printer.data["plan"] = rehearsal.data()
        if isinstance(rehearsal.result, Stop):
            raise RefusedError(f"the simulation failed: {rehearsal.result.reason}")
        self._notes += drill.notes
        if read_leftovers(self.writer, self.namespace, self.name):
            self._notes.append(f"namespace {drill.namespace} is left from an earlier test, and is deleted first")
        if not options.check_command:
            self._notes.append("a pod that starts does not prove that its data is intact: add --check-command")
        age = human_duration(view.now - backup.taken)
        title = f"Restore test of {view.ref.full_name}: {drill.pod.name} from a backup {age} old, in namespace {drill.namespace}"
        return Proposal(
            partial(self.printer.plan, title, rehearsal, self._notes), partial(self._run, drill, backup), [self._lock]
        )

    def _run(self, drill: Drill, backup: Backup, show: Show) -> Done | Stop:
        if isinstance(left := self._remove(show), Stop):
            return left
        is_own = True
        try:
            return self._perform(drill, backup, show)
        except LockLost:
            is_own = False  # The namespace may be that of the next test by now.
            raise
        finally:
            if self.options.keep:
                self._notes.append(
                    f"to inspect it: {describe('pods', n=drill.namespace)}; to delete it: {self.clean_up_command}"
                )
            elif is_own:
                left = self._remove(show)
                self._notes.append(left.reason if isinstance(left, Stop) else left.summary)

    def _perform(self, drill: Drill, backup: Backup, show: Show) -> Done | Stop:
        command = self.options.check_command
        timeout = int(self.options.deadline // SECOND)
        judge = UserChecks(self.cluster, drill.namespace, (), None, command, timeout) if command else None
        result = perform(drill, backup, self.writer, show, judge)
        if isinstance(result, Stop) or result.ready is None:
            pod = replace(drill.pod, name=LISTENER) if isinstance(result, Stop) else drill.pod
            self._notes += filter(None, [causes_of(self.cluster, pod)])
        ended = result if isinstance(result, Stop) else self._record(result, show)
        if isinstance(ended, Stop) and not self.options.keep:
            self._notes.append(f"to inspect the pod, add --keep, then run: {describe('pods', n=drill.namespace)}")
        return ended

    @property
    def clean_up_command(self) -> str:
        command = quorate("claims", "restore-test", f"statefulset/{self.name}", n=self.namespace, clean_up=True)
        return str(command.for_cluster(self.given.kubeconfig_options))

    def _remove(self, show: Show) -> Done | Stop:
        """Delete the objects of restore tests. A Stop says how to retry."""
        try:
            removed = clean_up(self.writer, self.namespace, self.name, show)
        except KeyboardInterrupt:
            removed = Stop("interrupted")
        except RequestError as error:
            removed = Stop(str(error))
        if isinstance(removed, Done):
            return removed
        return Stop(f"{removed.reason}. Objects of the test may be left; to delete them: {self.clean_up_command}")

    def _without_backup(self, view: SetView) -> Proposal:
        self._result = Result(
            view.now,
            "failed",
            f"no backup found: no pod of {view.ref.argument} has a ready VolumeSnapshot of each of its PVCs, and "
            "no completed Velero backup includes them",
        )
        self._notes.append(f"to list snapshots: {get('volumesnapshots', n=self.namespace)}")
        return Proposal(lambda: None, partial(self._record, self._result))

    def _record(self, result: Result, show: Show) -> Done | Stop:
        """Keep the result for the report, and in the cluster."""
        self._result = result
        try:
            record_result(self.writer, self.namespace, self.name, result, show)
        except RequestError as error:
            self._notes.append(f"the result could not be recorded in configmap/{HISTORY}: {error}")
        return Stop(result.summary) if result.verdict == "failed" else Done(result.summary)


def _rehearsed(drill: Drill, backup: Backup, writer: ClusterWriter, show: Show, view: SetView) -> Done | Stop:
    """Restore and clean up in a copy of the cluster."""
    result = perform(drill, backup, writer, show)
    if isinstance(result, Stop) or result.verdict == "failed":
        return result if isinstance(result, Stop) else Stop(result.reason)
    return clean_up(writer, view.namespace, view.name, show)


def history_formats(given: Input) -> Formats:
    """Return the results of earlier tests, of the selected StatefulSet or all. Raises QuorateError."""
    writer = live_writer(given.cluster, MANAGER)
    namespace, name = given.statefulset() if given.has_selection else (given.scope, "")
    namespaces = (
        [namespace] if namespace else [namespace_of(c) for c in writer.list("configmaps", "") if name_of(c) == HISTORY]
    )
    results = [
        (statefulset_ref(namespace, set_name), result)
        for namespace in namespaces
        for set_name, lines in past_results(writer, namespace).items()
        for result in lines
        if name in ("", set_name)
    ]
    rows = [(str(result["at"]), ref.full_name, str(result["summary"])) for ref, result in results]
    block = table(("TIME", "STATEFULSET", "RESULT"), rows, prose=30) if rows else Paragraph("No restore tests found.")
    return Formats(
        kind="RestoreTestList",
        data=lambda: {"items": [{"object": ref.data, "restoreTest": result} for ref, result in results]},
        document=lambda format: Document("" if format == "text" else "Restore tests", [block]),
        warnings=input_warnings(given),
    )
