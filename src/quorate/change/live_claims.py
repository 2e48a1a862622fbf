"""`quorate claims mark`, `backup` and `delete`: what each proposes to the session."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from quorate.change import claims
from quorate.change.claim_backup import SAVED_CLAIM, ClaimBackup
from quorate.change.claims import VOLUME, keeps_volume
from quorate.engine.report import ChangePrinter, irreversible_mark
from quorate.engine.runner import MANAGER, Show, run_steps
from quorate.engine.session import Proposal, Session
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.engine.view import claim_ref
from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube.claims import capacity, volume_name
from quorate.kube.clock import Duration
from quorate.kube.objects import is_terminating, labels_of, name_of, namespace_of, uid_of
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.command import quorate
from quorate.model.external_owners import helm_release
from quorate.model.fix import Create, ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.not_judged import with_shown_names
from quorate.model.storage.claim_deletion import in_use, reasons_to_keep
from quorate.model.storage.claim_usage import Claim
from quorate.model.target import TargetError
from quorate.report.document import Paragraph, Span
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import live_writer


@dataclass(frozen=True, slots=True)
class _Item:
    """What is planned for one PVC or volume.

    title          the action: "Delete PVC data-db-2 in shop (1Gi)"
    effect         what that means for its data
    irreversible   why it cannot be undone; None if it can
    locks          what no other change may touch meanwhile
    """

    name: str
    title: str
    effect: str
    run: Callable[[Show], Done | Stop]
    irreversible: str | None = None
    notes: Sequence[str] = ()
    locks: Sequence[ObjectRef] = ()


class _ItemChange:
    """A change of several objects, one after the other, until one cannot be completed."""

    def __init__(self, verb: str, refs: Sequence[ObjectRef], given: Input, output: str, *, dry_run: bool) -> None:
        self.writer = live_writer(given.cluster, MANAGER)
        self.printer = ChangePrinter(verb, refs, given, output)
        # The way to continue after a kill is to repeat the command.
        self._session = Session(f"claims {verb}", refs, self.writer, self.printer, resumes=True, is_live=given.is_live)
        self._dry_run = dry_run
        self._plan_notes: list[str] = []
        self._results: list[Done] = []

    def _execute(self, plan: Callable[[], Sequence[_Item]], *, yes: bool) -> int:
        def propose() -> Proposal:
            items = plan()
            locks = list(dict.fromkeys(ref for item in items for ref in item.locks))
            return Proposal(partial(self._show, items), partial(self._run, items), locks)

        outcome = self._session.execute(propose, yes=yes, dry_run=self._dry_run)
        if outcome.state == "planned":
            return self.printer.planned(self._plan_notes)
        lines = [done.summary for done in self._results]
        notes = [note for done in self._results for note in done.notes]
        if outcome.state == "done":
            return self.printer.end("done", outcome.message, [*notes, *self._plan_notes])
        return self.printer.end(outcome.state, "\n".join((*lines, outcome.message)), notes)

    def _show(self, items: Sequence[_Item]) -> None:
        for item in items:
            mark = irreversible_mark(item.irreversible)
            self.printer.show(Paragraph((Span(f"{item.title}: {item.effect}", "strong"), mark)))
            self.printer.note(item.notes)
            summary = f"{item.name}: {item.effect}{mark.text}"
            self.printer.noted.add(summary)
            self._plan_notes += [summary, *item.notes]

    def _run(self, items: Sequence[_Item], show: Show) -> Done | Stop:
        for item in items:
            try:
                result = item.run(show)
            except RequestError as error:
                return Stop(str(error), is_refusal=True)
            if isinstance(result, Stop):
                return result
            self._results.append(result)
        return Done("\n".join(done.summary for done in self._results))


class VolumeDeletion(_ItemChange):
    """The deletion of the Released volumes that the user has named. Raises QuorateError."""

    def __init__(self, given: Input, output: str, *, dry_run: bool) -> None:
        if any(target.kind != VOLUME for target in given.targets):
            raise UsageError("name either PVCs or PersistentVolumes, not both")
        self.names = list(dict.fromkeys(target.name for target in given.targets))
        super().__init__("delete", [ObjectRef(VOLUME, "", name) for name in self.names], given, output, dry_run=dry_run)

    def delete(self, *, yes: bool) -> int:
        """Show what is lost, ask unless `yes`, and delete the volumes. Return the exit code."""
        return self._execute(lambda: [self._deletion(name) for name in self.names], yes=yes)

    def _deletion(self, name: str) -> _Item:
        view = claims.read_volume(self.writer, name)
        if view.volume is None:
            raise TargetError(f"pv/{name} not found ({quorate('claims', '-A')} lists the Released volumes)")
        if view.objections:
            raise RefusedError(*view.objections)
        effect, past = claims.fate_of_volume(view.volume, view.successor)
        return _Item(
            f"pv/{name}",
            f"Delete pv/{name} ({capacity(view.volume)})",
            effect,
            partial(
                run_steps,
                partial(claims.decide_volume, view.volume),
                partial(claims.read_volume, self.writer, name),
                self.writer,
            ),
            irreversible=claims.NO_COPY if claims.has_provisioner(view.volume) else None,
            notes=[past],
            locks=_locks(view.successor) if view.successor else (),
        )


class ClaimChange(_ItemChange):
    """A change of the PVCs that the user has named. The methods return the exit code."""

    def __init__(self, verb: str, given: Input, output: str, *, dry_run: bool) -> None:
        """Raises QuorateError, also if a name matches PVCs in several namespaces."""
        if not given.targets:
            raise UsageError(f"name the PVCs: {quorate('claims', verb, 'pvc/NAME...')}")
        self.seen, self.claims = claims.read_claims(given)
        self.kubeconfig = given.kubeconfig_options
        refs = [claim_ref(claim.obj) for claim in self.claims]
        if len(namespaces := sorted({ref.namespace for ref in refs})) > 1:
            raise UsageError(f"PVCs in several namespaces match ({', '.join(namespaces)}): choose one with -n")
        super().__init__(verb, refs, given, output, dry_run=dry_run)

    def mark(self, keep_for: Duration | None) -> int:
        """Annotate how long the PVCs are kept; None removes that. It takes no lock, so a mark can stop a running deletion."""
        return self._execute(lambda: [self._mark(claim, keep_for) for claim in self.claims], yes=True)

    def back_up(self) -> int:
        """Take a VolumeSnapshot of each PVC. It locks no workload: a paused change is a good time for a backup."""
        return self._execute(lambda: [self._backup(claim) for claim in self.claims], yes=True)

    def delete(self, *, yes: bool, with_backup: bool) -> int:
        """Show what is lost, ask unless `yes`, and delete the PVCs."""

        def plan() -> list[_Item]:
            if reasons := [r for c in self.claims for r in reasons_to_keep(c, self.seen, self.kubeconfig)]:
                raise RefusedError(*reasons)
            return [self._deletion(claim, with_backup=with_backup) for claim in self.claims]

        return self._execute(plan, yes=yes)

    def _mark(self, claim: Claim, keep_for: Duration | None) -> _Item:
        name = name_of(claim.obj)
        if keep_for is None:
            unmark = partial(claims.set_mark, self.writer, claim, None)
            return _Item(name, f"Unmark PVC {name}", "it may be deleted at any time", unmark)
        if claim.users:
            raise RefusedError(in_use(claim))
        until = self.seen.now + keep_for
        mark = partial(claims.set_mark, self.writer, claim, until)
        note = "a mark does not schedule the deletion, and only quorate respects it"
        return _Item(name, f"Mark PVC {name}", f"it is kept until {time_text(until)[:10]}", mark, notes=[note])

    def _new_backup(self, claim: Claim) -> ClaimBackup:
        return ClaimBackup.new(claim, self.seen, claims.snapshot_class(self.writer, claim))

    def _backup(self, claim: Claim) -> _Item:
        name = name_of(claim.obj)
        backup = self._new_backup(claim)
        take = partial(claims.back_up, self.writer, backup)
        return _Item(name, f"Back up PVC {name}", f"create {backup.label}", take, locks=[claim_ref(claim.obj)])

    def _deletion(self, claim: Claim, *, with_backup: bool) -> _Item:
        backup = None
        irreversible = None
        if is_terminating(claim.obj):
            effect = "it is already being deleted, and no snapshot can be taken any more"
        elif not volume_name(claim.obj):
            effect = "it has no volume"
        elif keeps_volume(claim):
            effect = "its volume is kept (reclaim policy Retain) and still costs money"
        elif with_backup:
            backup = self._new_backup(claim)
            effect = "its volume is deleted; the data is kept in a VolumeSnapshot"
            irreversible = "only a restore brings the data back"
        else:
            condition = "" if claim.volume else ", if its reclaim policy is Delete"
            effect = f"its volume and data are permanently deleted{condition}"
            irreversible = claims.NO_COPY
        return _Item(
            name_of(claim.obj),
            f"Delete PVC {name_of(claim.obj)} in {namespace_of(claim.obj)} ({claim.size})",
            effect,
            partial(self._delete, claim, backup),
            irreversible,
            list(self._notes_on_deletion(claim)),
            _locks(claim),
        )

    def _delete(self, claim: Claim, backup: ClaimBackup | None, show: Show) -> Done | Stop:
        result = claims.delete(self.writer, claim, show, self.kubeconfig, backup=backup)
        if backup is None or isinstance(result, Stop):
            return result
        snapshot = None
        with suppress(RequestError):  # The size of the volume will do.
            snapshot = self.writer.read(backup.ref)
        (command,) = commands_for([Create.of(backup.restored_claim(snapshot))], as_yaml=True)
        return Done(result.summary, (f"to restore the data:\n{command.for_cluster(self.kubeconfig)}",))

    def _notes_on_deletion(self, claim: Claim) -> Iterator[str]:
        name = name_of(claim.obj)
        if claim.member:
            yield f"if {with_shown_names(claim.owner)} recreates {claim.member}, the pod starts with an empty volume"
        if release := helm_release(claim.obj):
            yield f"if Helm release {release[0]} still has {name}, its next upgrade recreates it empty"
        earlier = [name_of(s) for s in self.seen.list(SNAPSHOTS) if labels_of(s).get(SAVED_CLAIM) == uid_of(claim.obj)]
        if earlier:
            yield f"earlier VolumeSnapshots of {name} are kept, but may lack its last writes: {', '.join(earlier)}"


def _locks(claim: Claim) -> list[ObjectRef]:
    """Return the PVC, and its StatefulSet: an unfinished change of that may need the PVC again."""
    ref = claim_ref(claim.obj)
    kind, _, name = claim.owner.partition("/")
    return [ref, ObjectRef(kind, ref.namespace, name)] if kind == "StatefulSet" and name != ref.name else [ref]
