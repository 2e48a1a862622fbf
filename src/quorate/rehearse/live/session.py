"""A live rehearsal as a session of the engine. It takes the lock, and skips the gate: breaking members is its purpose."""

from collections.abc import Iterable
from functools import partial

from quorate.drills.drill import Drill
from quorate.engine.runner import Event, Show
from quorate.engine.session import Proposal, Session
from quorate.engine.steps import Done, StepId, Stop
from quorate.errors import UsageError
from quorate.model.fix import ObjectRef
from quorate.rehearse.live.game_day import GameDay
from quorate.rehearse.live.journal import Journal
from quorate.rehearse.live.report import plan_document
from quorate.rehearse.live.result import LiveRehearsal
from quorate.report.output import confirm, echo, print_document, progress, warn


class _Console:
    def ask(self) -> bool:
        return confirm("Run these drills for real?", err=True)

    def step(self, event: Event) -> None:
        """The progress line shows the steps."""

    def note(self, notes: Iterable[str]) -> None:
        warn(*notes)


def run_game_day(game_day: GameDay, *, yes: bool) -> LiveRehearsal:
    """Show the plan, ask unless `yes`, and run the drills. Raises UsageError if the user declines or a workload is locked."""
    writer = game_day.group.writer
    workloads = [ObjectRef.of(workload.obj) for workload in game_day.group.spec.workloads]
    result: LiveRehearsal | None = None

    def announce(show: Show, drill: Drill) -> None:
        show(Event(writer.now, "done", f"start the drill {drill.name}", None, StepId("StartDrill", workloads[0])))

    def run(show: Show) -> Done | Stop:
        nonlocal result
        with progress() as game_day.on_progress:
            result = game_day.run(partial(announce, show))
        return Stop(result.stopped) if result.stopped else Done("all drills have run")

    proposal = Proposal(partial(print_document, plan_document(game_day.rehearsal), err=True), run, workloads)
    # The journal tells whether an earlier rehearsal still runs, so the locks of a killed one need not expire first.
    session = Session("rehearse", workloads[:1], writer, _Console(), resumes=True)
    outcome = session.execute(lambda: proposal, yes=yes, dry_run=False)
    if result is not None:
        return result
    if outcome.state == "interrupted":
        raise KeyboardInterrupt
    raise UsageError("nothing was changed" if outcome.state == "declined" else outcome.message)


def restore_leftovers(journal: Journal, *, yes: bool, dry_run: bool) -> None:
    """Undo what a killed rehearsal has left, under the lock of its journal. Raises UsageError unless all is restored."""
    if dry_run:
        raise UsageError("another rehearsal is running. If it was killed, a call without --dry-run undoes its changes")
    with progress() as on_progress, journal.held(on_progress):
        for change in journal.changes:
            echo(f"An earlier rehearsal has left {change.text}.", err=True)
        if journal.changes and not (yes or confirm("Undo that?", err=True)):
            raise UsageError("that is still in place")
        journal.restore()
    warn(*journal.warnings)
    if journal.left:
        raise UsageError(f"cannot undo {'; '.join(journal.left)}")
