"""What quorate drill restore does: plan, ask, restore, check, note the result, remove everything."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from quorate.change.backups import Backup, read_newest_backup
from quorate.change.live import place_of
from quorate.change.machine import Done, RefusedError, Stop
from quorate.change.report import ChangePrinter
from quorate.change.restore import Drill, plan_drill, without_velero
from quorate.change.restore_run import Result, clean_up, note_result, past_results, perform, read_leftovers
from quorate.change.restored_pod import LISTENER
from quorate.change.run import MANAGER, Show
from quorate.change.trial import copy_of, rehearse
from quorate.change.user_checks import UserChecks
from quorate.change.view import SetView, read_view
from quorate.diagnose.api import DiagnosisRequest, Target, TargetError, diagnose_cluster
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.stateful_sets import template_names
from quorate.kube.times import human_duration
from quorate.model.command import describe, get, quorate
from quorate.model.fix import ObjectRef
from quorate.monitoring.restore_drills import HISTORY
from quorate.report.output import echo, print_data, progress
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import ClusterWriter, live_writer
from quorate.system.signals import interrupted_by_signals

GOOD = ("restorable", "starts", "planned", "declined", "removed")
"""The states with exit code 0."""


@dataclass(frozen=True, slots=True)
class DrillOptions:
    """The options of the command. `test_image` "": do not test the isolation."""

    check_command: str
    secrets: tuple[str, ...]
    deadline: Duration
    test_image: str
    keep: bool


class RestoreDrill:
    def __init__(self, cluster: ClusterClient, namespace: str, name: str, options: DrillOptions, output: str) -> None:
        self.cluster, self.namespace, self.name, self.options = cluster, namespace, name, options
        self.writer, self.printer = live_writer(cluster, MANAGER), ChangePrinter(output)
        self.document: Obj = {"drill": "restore", "namespace": namespace, "name": name}

    def clean_up(self) -> int:
        """Remove what earlier drills have left. Returns the exit code."""
        removed = self._remove()
        return (
            self._end("removed", removed.summary) if isinstance(removed, Done) else self._end("stopped", removed.reason)
        )

    def start(self, *, yes: bool, dry_run: bool) -> int:
        """Returns the exit code."""
        with progress() as tell:
            tell(f"reading {self.cluster.source}")
            view = read_view(self.writer, self.namespace, self.name)
            if view.obj is None:
                return self._end("refused", f"{view.ref.label} does not exist in namespace {self.namespace}")
            if not template_names(view.obj):
                return self._end("refused", f"{view.ref.label} has no claim templates, so its pods keep nothing")
            backup = read_newest_backup(self.writer, view)
            if backup is None:
                return self._without_backup(view, dry_run=dry_run)
            options = self.options
            try:
                drill = plan_drill(
                    self.writer,
                    view,
                    backup,
                    secrets=options.secrets,
                    test_image=options.test_image,
                    deadline=options.deadline,
                    settled=0 if options.check_command else 10 * SECOND,
                )
            except RefusedError as error:
                return self._end("refused", str(error))
            leftovers = read_leftovers(self.writer, self.namespace, self.name)
            tell("trying the drill in a copy of the cluster")
            world = copy_of(self.cluster, self.namespace)
            world.serve_volume_snapshots()
            world.settle()
            rehearsal = rehearse(
                world,
                self.namespace,
                self.name,
                lambda w, _, show: _rehearsed(without_velero(drill), backup, w, show, view),
            )
        self.document["plan"] = rehearsal.data()
        if isinstance(rehearsal.result, Stop):
            return self._end("refused", f"in a copy of the cluster this fails: {rehearsal.result.reason}")
        age = human_duration(view.now - backup.taken)
        notes = list(drill.notes)
        if leftovers:
            notes.append(f"an earlier drill is still there (namespace {drill.namespace}), and is removed first")
        if not options.check_command:
            notes.append("that it starts does not prove that the data is there: add --check-command")
        title = f"{view.ref.label} in {self.namespace}: {drill.pod.name} as it was {age} ago, in namespace {drill.namespace}"
        self.printer.plan(title, rehearsal, tuple(notes))
        if dry_run:
            return self._end("planned", "--dry-run: nothing was changed")
        if not yes and not self.printer.ask(place_of(self.cluster)):
            return self._end("declined", "Nothing was changed.")
        if leftovers and isinstance(left := self._remove(), Stop):
            return self._end("stopped", left.reason)
        with interrupted_by_signals():
            return self._perform(drill, backup)

    def _perform(self, drill: Drill, backup: Backup) -> int:
        options, show = self.options, self.printer.step
        command, timeout = options.check_command, int(options.deadline // SECOND)
        judge = UserChecks(self.cluster, drill.namespace, (), None, command, timeout) if command else None
        notes = []
        try:
            result = perform(drill, backup, self.writer, show, judge)
            if isinstance(result, Result):
                if result.ready is None and (causes := causes_of(self.cluster, drill.pod)):
                    notes.append(result.reason)
                    result = replace(result, reason=causes)
                notes += self._note(result)
            elif causes := causes_of(self.cluster, replace(drill.pod, name=LISTENER)):
                notes.append(causes)
            if not options.keep and (isinstance(result, Stop) or result.verdict == "failed"):
                notes.append(f"to look at it, add --keep; then: {describe('pods', n=drill.namespace)}")
        except KeyboardInterrupt:
            result = Stop("interrupted")
        finally:
            if options.keep:
                notes.append(f"look at it: {describe('pods', n=drill.namespace)}; then remove it: {self.abort}")
            else:
                left = self._remove()
                notes.append(left.reason if isinstance(left, Stop) else left.summary)
        if isinstance(result, Stop):
            return self._end("refused", result.reason, notes)
        return self._end(result.verdict, result.summary, notes, result)

    @property
    def abort(self) -> str:
        return str(quorate("drill", "restore", f"statefulset/{self.name}", n=self.namespace, abort=True))

    def _remove(self) -> Done | Stop:
        """Remove what is there of drills. A Stop says how to go on."""
        try:
            removed = clean_up(self.writer, self.namespace, self.name, self.printer.step)
        except KeyboardInterrupt:
            removed = Stop("interrupted")
        except RequestError as error:
            removed = Stop(str(error))
        if isinstance(removed, Done):
            return removed
        return Stop(f"{removed.reason}. Something of the drill may be left; remove it: {self.abort}")

    def _without_backup(self, view: SetView, *, dry_run: bool) -> int:
        result = Result(
            view.now,
            "failed",
            f"no member of {view.ref.label} has a VolumeSnapshot of all its claims that is ready to use, and no complete backup of "
            "Velero has them",
        )
        notes = [f"what there is: {get('volumesnapshots', n=self.namespace)}"]
        return self._end("failed", result.summary, notes + ([] if dry_run else self._note(result)), result)

    def _note(self, result: Result) -> list[str]:
        """Note the result in the cluster. Returns why that has failed."""
        try:
            note_result(self.writer, self.namespace, self.name, result, self.printer.step)
        except RequestError as error:
            return [f"the result is not noted in ConfigMap/{HISTORY}: {error}"]
        return []

    def _end(self, state: str, text: str, notes: Sequence[str] = (), result: Result | None = None) -> int:
        details = result.data() if result is not None else {}
        self.printer.end({**self.document, **details, "state": state, "result": text, "notes": list(notes)})
        return 0 if state in GOOD else 1


def causes_of(cluster: ClusterClient, pod: ObjectRef) -> str:
    """Return why a pod does not start, as far as a diagnosis finds it."""
    target = Target(pod.kind, pod.name, pod.namespace)
    try:
        found = diagnose_cluster(cluster, DiagnosisRequest(((target, None),), pod.namespace))
    except (ClusterError, TargetError):
        return ""
    return "; ".join(d.first.sentence for d in found.diagnoses if d.first is not None)


def _rehearsed(drill: Drill, backup: Backup, writer: ClusterWriter, show: Show, view: SetView) -> Done | Stop:
    """Restore and clean up in a copy of the cluster."""
    result = perform(drill, backup, writer, show)
    if isinstance(result, Stop) or result.verdict == "failed":
        return result if isinstance(result, Stop) else Stop(result.reason)
    return clean_up(writer, view.namespace, view.name, show)


def show_results(cluster: ClusterClient, namespace: str, name: str, output: str) -> int:
    """Print the results of earlier drills, of one StatefulSet or all. Returns the exit code."""
    results = past_results(live_writer(cluster, MANAGER), namespace)
    rows = [{"name": n, **line} for n, lines in results.items() if name in ("", n) for line in lines]
    if output != "text":
        print_data(rows, output)
        return 0
    for row in rows:
        echo(f"{row['at']}  statefulset/{row['name']}  {row['summary']}")
    if not rows:
        echo(f"no drill is noted in namespace {namespace}")
    return 0
