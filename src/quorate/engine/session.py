"""The sequence that every change of a cluster goes through: simulate, show, confirm, lock, run, report."""

import logging
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Literal, Protocol

from quorate.engine.events import EventRecorder
from quorate.engine.lock import Locks
from quorate.engine.runner import Event, Show
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.model.fix import ObjectRef
from quorate.sources.cluster.writer import ClusterWriter
from quorate.system.signals import interrupted_by_signals

log = logging.getLogger(__name__)

State = Literal["refused", "planned", "declined", "done", "paused", "stopped", "interrupted"]
"""The first three mean that nothing was changed."""


class Console(Protocol):
    """Where the user follows a change."""

    def ask(self) -> bool:
        """Return whether the user agrees to the plan that was shown."""

    def step(self, event: Event) -> None: ...

    def note(self, notes: Iterable[str]) -> None: ...


@dataclass(frozen=True, slots=True)
class Proposal:
    """A change that was simulated, and waits for the user's consent.

    show        prints the plan
    run         makes the change with the session's writer, and reports each step to its argument. It may raise
                RefusedError before its first write
    locks       the workloads that no other change may touch meanwhile
    record_of   the StatefulSet that `run` locks itself, by creating the record of the change
    """

    show: Callable[[], None]
    run: Callable[[Show], Done | Stop]
    locks: Sequence[ObjectRef] = ()
    record_of: ObjectRef | None = None


@dataclass(frozen=True, slots=True)
class Outcome:
    """How a change has ended. `result` is None if it did not run."""

    state: State
    message: str = ""
    result: Done | Stop | None = None


class Session:
    """One command that changes a cluster.

    kind       names the change in Events and locks, e.g. "rollout"
    subjects   the objects that the user has named, which get the Events
    resumes    whether it continues or aborts an earlier change of these subjects, whose locks it takes over
    is_live    False for manifests and dumps, which have no locks
    """

    def __init__(
        self,
        kind: str,
        subjects: Sequence[ObjectRef],
        writer: ClusterWriter,
        console: Console,
        *,
        resumes: bool = False,
        is_live: bool = True,
    ) -> None:
        holder = " ".join((kind, *sorted(ref.argument for ref in subjects)))
        self.locks = Locks(writer, holder, resumes=resumes)
        self._events = EventRecorder(writer, kind)
        self._subjects = subjects
        self._console = console
        self._is_live = is_live
        self._has_steps = False

    def execute(self, simulate: Callable[[], Proposal], *, yes: bool, dry_run: bool) -> Outcome:
        """Take a change through the sequence. `simulate` raises RefusedError if it must not begin. Raises RequestError."""
        try:
            proposal = simulate()
            self._check_locks(proposal)
            proposal.show()
            if dry_run or not self._is_live:
                return Outcome("planned")
            if not yes and not self._console.ask():
                return Outcome("declined", "Nothing was changed.")
            outcome = self._run_locked(proposal)
        except RefusedError as refusal:
            log.info("%s is refused: %s", self.locks.holder, refusal)
            return Outcome("refused", str(refusal))
        self._report(outcome)
        return outcome

    def _check_locks(self, proposal: Proposal) -> None:
        """Nobody is asked to agree to a plan that cannot run."""
        if self._is_live:
            for workload in filter(None, (proposal.record_of, *proposal.locks)):
                self.locks.check(workload)

    def _run_locked(self, proposal: Proposal) -> Outcome:
        try:
            with interrupted_by_signals(), self.locks.held(proposal.locks):
                if proposal.record_of is not None:
                    self.locks.clear(proposal.record_of)
                self._console.note(self.locks.warnings)
                result = proposal.run(self._on_event)
        except KeyboardInterrupt as interrupt:
            reason = f"interrupted\n{interrupt}".rstrip()
            return Outcome("interrupted", reason, Stop(reason))
        if isinstance(result, Done):
            return Outcome("done", result.summary, result)
        return Outcome("paused" if result.wanted else "stopped", result.reason, result)

    def _on_event(self, event: Event) -> None:
        self._has_steps |= event.state != "waiting"
        try:
            self._console.step(event)
        finally:  # also if the terminal has gone
            if event.state == "done" and event.step is not None:
                subject = event.step.ref if event.step.ref in self._subjects else self._subjects[0]
                self._events.record(subject, event.step.verb, event.text)
            else:
                log.info("%s: %s", event.state, event.text)

    def _report(self, outcome: Outcome) -> None:
        if self._has_steps:
            for subject in self._subjects:
                self._events.record(subject, f"Change{outcome.state.title()}", outcome.message)
        if self._events.failure:
            self._console.note([self._events.failure])
