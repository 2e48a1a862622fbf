"""Executes a state machine on a cluster: read, decide, write or wait, until it is done or stops."""

import logging
from collections import Counter
from collections.abc import Callable, Collection
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any, Generic, Literal, TypeVar

from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.ownership import hand_back_now
from quorate.engine.record import reason_to_leave
from quorate.engine.steps import Act, Ask, Check, Decision, Do, Done, Read, StepId, Stop, SwitchOver, Wait, WhichNodes
from quorate.engine.switchover import LiveGroup, switch_over
from quorate.engine.view import SetView, read_view
from quorate.engine.waits import WaitExplainer
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import uid_of
from quorate.kube.pod import is_ready
from quorate.kube.times import human_duration
from quorate.model.command import get
from quorate.model.fix import Create, Delete, ObjectRef
from quorate.model.status.answers import MAX_DETAIL
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

log = logging.getLogger(__name__)

V = TypeVar("V")
"""What a change sees of the cluster."""
Step = Do | Wait | Check | SwitchOver | Act | WhichNodes | Stop | Done
Judge = Callable[[str], str]
"""Runs the user's checks on a pod. Returns why they fail; "" if they pass."""

MANAGER = "quorate-change"
"""The field manager of every write."""
POLL_INTERVAL: Duration = 2 * SECOND
SHORT_POLL_INTERVAL: Duration = SECOND // 5
"""While the StatefulSet does not exist, and for the first BRIEF of a brief wait."""
BRIEF: Duration = 5 * SECOND
ANSWER_TTL: Duration = 5 * SECOND
"""How long what the group has answered is valid: for the few writes that replace one pod."""
DETAIL_INTERVAL: Duration = 15 * SECOND
"""The least time between two reports of the same wait."""
HINT_AFTER: Duration = MINUTE
"""When a wait for a known fault also says what can be done about it."""
MAX_REPEATS = 3
"""How often the same write is sent, if another client reverts it. The same holds for switchovers."""
RETRY_TIMEOUT: Duration = 2 * MINUTE
"""How long requests are retried after a timeout, a server error or a conflict."""
RETRY_TIMEOUT_WHILE_MISSING: Duration = 60 * MINUTE
"""The same while the StatefulSet does not exist."""
NOT_FOUND, CONFLICT = 404, 409
TEMPORARY = (0, CONFLICT, 429, 500, 502, 503, 504)
"""HTTP codes of transient failures; 0: no response."""


@dataclass(frozen=True, slots=True)
class Event:
    """Something that the change does: "done" after a write, "noted" after one of its own record, "waiting" when a wait begins."""

    at: Instant
    state: Literal["done", "noted", "waiting"]
    text: str
    view: Any
    step: StepId | None = None
    irreversible: str | None = None


Show = Callable[[Event], None]


def run_steps(
    decide: Callable[[V], Decision],
    read: Callable[[], V],
    writer: ClusterWriter,
    show: Show,
    groups: GroupReader | None = None,
) -> Done | Stop:
    """Execute the steps that `decide` returns for what `read` sees, and return the result: a Stop if a write is refused.

    `groups` carries out switchovers. Raises KeyboardInterrupt.
    """
    return _Run(decide, read, writer, show, _Answer(groups or GroupReader(writer))).to_the_end()


def run(
    decide: Callable[[SetView], Decision],
    writer: ClusterWriter,
    namespace: str,
    name: str,
    show: Show,
    judge: Judge = lambda _: "",
    planned: Collection[StepId] | None = None,
    groups: GroupReader | None = None,
) -> Done | Stop:
    """Execute a recorded change of a StatefulSet, as `run_steps` does.

    planned   the writes that were agreed to; another one is not sent, but ends the run with a Stop
    groups    also answers an Ask; by default no member can be queried

    An interrupt, a signal or a closed terminal takes effect only while the StatefulSet exists: the run must not stop
    between its deletion and its creation.
    """
    read = partial(read_view, writer, namespace, name)
    return _SetRun(decide, read, writer, show, _Answer(groups or GroupReader(writer)), judge, planned).to_the_end()


class _Answer:
    """What the group has answered last."""

    def __init__(self, groups: GroupReader) -> None:
        self.groups, self.group = groups, GroupView()
        self.about: tuple[object, ...] = ()
        self.since: Instant | None = None

    def on_read(self, now: Instant) -> None:
        """Its age counts from the first read after it, however slow the server is."""
        self.since = now if self.since is None else self.since
        if now - self.since >= ANSWER_TTL:
            self.forget()

    def is_valid(self, view: SetView, ask: Ask) -> bool:
        return self.about == self._subject(view, ask)

    def renew(self, view: SetView, ask: Ask) -> None:
        had_leader = self.group.had_leader or bool(self.group.leaders.ordinals)
        self.group = replace(self.groups.read(view, queries=ask.queries, template=ask.template), had_leader=had_leader)
        self.about, self.since = self._subject(view, ask), None

    def forget(self) -> None:
        self.about = ()

    @staticmethod
    def _subject(view: SetView, ask: Ask) -> tuple[object, ...]:
        return ask.queries, *((uid_of(pod), is_ready(pod)) for pod in view.pods.values())


class _Records:
    """The record of a change as this process saw it first and last."""

    def __init__(self) -> None:
        self.first: Obj | None = None
        self.last: Obj | None = None
        self.is_lost = False

    def reason_to_leave(self, view: SetView) -> str:
        if self.first is None or view.record is None or view.is_missing:
            return ""
        return reason_to_leave(self.first, view.record)

    def remembered(self, view: SetView) -> SetView:
        """Return the view with the record that has gone, if one has."""
        # If the record is deleted while the StatefulSet does not exist, only this process can recreate it.
        self.is_lost = view.record is None and (view.is_missing or self.is_lost)
        if view.record is not None:
            self.first, self.last = self.first or view.record, view.record
            return view
        return replace(view, record=self.last) if self.is_lost else replace(view, former=self.last)


@dataclass
class _Run(Generic[V]):
    """What a run remembers from one step to the next."""

    decide: Callable[[V], Decision]
    read: Callable[[], V]
    writer: ClusterWriter
    show: Show
    answer: _Answer
    judge: Judge = field(default=lambda _: "")
    planned: Collection[StepId] | None = None
    view: V | None = None
    sent: Counter[StepId] = field(default_factory=Counter)
    waited: Counter[str] = field(default_factory=Counter)
    """By what was awaited, since the last write: a flapping pod must not restart its timeout."""
    waiting: tuple[str, Instant] | None = None
    """What was awaited at the last step, and when that was."""
    shown: tuple[str, Instant] = ("", 0)
    """The last wait that was reported, and when."""
    failing_since: Instant | None = None
    retries: bool = False
    """Whether the write that has failed is sent again whatever the reason."""
    interrupt: KeyboardInterrupt | None = None

    @property
    def is_missing(self) -> bool:
        """Whether the workload is deleted, and only this run will create it again."""
        return False

    @cached_property
    def explainer(self) -> WaitExplainer:
        return WaitExplainer(self.writer)

    def to_the_end(self) -> Done | Stop:
        has_failed = False
        while True:
            try:
                if has_failed:
                    has_failed = False
                    self.writer.wait(POLL_INTERVAL)
                if (result := self._step()) is not None:
                    return result
            except KeyboardInterrupt as interrupt:
                if self.interrupt:
                    raise
                self.interrupt = interrupt
            except RequestError as error:
                self.answer.forget()  # The retries may take minutes.
                if self._gives_up(error):
                    return Stop(str(error), is_refusal=True)
                has_failed = True

    def _step(self) -> Done | Stop | None:
        """Read once, and write or wait."""
        self.view = self.read()
        if self.interrupt and not self.is_missing:
            raise self.interrupt
        decision = self._decision(self.view)
        if decision is None:
            return None
        if isinstance(decision, Act):
            return self._act(decision)
        answered = _answered(decision, self.writer, self.judge)
        if isinstance(answered, Do):
            return self._write(answered)
        self.failing_since = None
        if isinstance(answered, SwitchOver):
            return self._switch_over(answered)
        return self._wait(answered) if isinstance(answered, Wait) else answered

    def _decision(self, view: V) -> Step | None:
        """Return the next step; None if the cluster has to be read again first."""
        decision = after_reading(self.decide(view), self.writer)
        assert not isinstance(decision, Ask), "only the change of a StatefulSet has a group to ask"
        return decision

    def _switch_over(self, step: SwitchOver) -> Stop | None:
        leader, members = step.leader, self.answer.groups.members
        remediation = (
            step.remediation or f"{leader} was not restarted. To restart it without a switchover, add --no-switchover"
        )
        id = StepId("SwitchOver", ObjectRef("Pod", step.application.namespace, leader))
        if self.sent[id] >= MAX_REPEATS:
            return Stop(f"the leadership keeps returning to {leader}, e.g. because of its priority\n{remediation}")
        assert members is not None
        until = f"until {step.target} has taken over from {leader}{step.where}"
        if self.waiting is None or self.waiting[0] != until:
            self._report(Event(self.writer.now, "waiting", until, self.view))
        if self.interrupt:
            return None
        self.answer.forget()
        result = switch_over(LiveGroup(members, step.application), self.writer, leader, step.target)
        if not result.has_begun:
            return self._wait(Wait(until, hint=remediation, detail=result.failure))
        if result.failure:
            return Stop(f"the switchover from {leader} to {step.target} has failed: {result.failure}\n{remediation}")
        self.sent[id] += 1
        summary = f"switch over from {leader} to {result.leader}{step.where}"
        self._done(Event(self.writer.now, "done", summary, self.view, id))
        return None

    def _act(self, act: Act) -> Done | Stop | None:
        """An error does not show that nothing has happened, so the members are asked again before any repetition."""
        members = self.answer.groups.members
        assert members is not None
        id = StepId(f"{act.step.title()}Member", ObjectRef.of(act.pod), act.variables["target"]["pod"])
        if self.sent[id] >= MAX_REPEATS:
            return Stop(f"this step is accepted, but has no lasting effect: {act.summary}")
        self.answer.forget()
        if refusal := members.act(act.software, act.step, act.pod, act.variables):
            until = f"until the members accept the step to {act.summary}"
            return self._wait(Wait(until, RETRY_TIMEOUT, detail=refusal[-MAX_DETAIL:]))
        self.sent[id] += 1
        self._done(Event(self.writer.now, "done", act.summary, self.view, id, act.irreversible))
        return self._write(act.accepted) if act.accepted else None

    def _done(self, event: Event) -> None:
        self.waiting = self.failing_since = None
        self.waited.clear()
        self._report(event)

    def _write(self, do: Do) -> Done | Stop | None:
        if not self.is_missing and (difference := _unexpected(do, self.sent, self.planned)):
            return Stop(difference)
        log.debug("decision: %s", do.summary)
        self.retries = do.is_retried
        if isinstance(self.view, SetView) and self.view.record is not None and do.action.ref.namespace:
            do = replace(do, before=None)  # record.delete restores the field managers.
        try:
            send(do, self.writer)
        except RequestError as error:
            if do.on_error is None or not error.code:
                raise
            do.on_error(error.code, str(error))
            return None
        self.retries = False
        self.sent[_attempt(do)] += 1
        self._done(event_of(do, self.writer.now, self.view))
        return do.end

    def _wait(self, wait: Wait) -> Stop | None:
        if self.waiting is not None:
            self.waited[self.waiting[0]] += self.writer.now - self.waiting[1]
        waited = self.waited[wait.until]
        if waited >= min(BRIEF, wait.within):  # Right after a write, the status is still about the state before it.
            explained = self.explainer.explain(wait)
            if isinstance(explained, Stop):
                return explained
            wait = explained
        log.debug("decision: wait %s", wait.text)
        text = wait.with_hint if wait.detail and waited >= HINT_AFTER else wait.text
        has_news = text != self.shown[0] and self.writer.now - self.shown[1] >= DETAIL_INTERVAL
        is_new = self.waiting is None or self.waiting[0] != wait.until
        if (has_news and waited >= BRIEF) if wait.is_brief else (is_new or has_news):
            self.shown = text, self.writer.now
            self._report(Event(self.writer.now, "waiting", text, self.view))
        self.waiting = wait.until, self.writer.now
        if waited >= wait.within:
            return Stop(f"timed out after {human_duration(waited)} waiting {wait.with_hint}")
        self.writer.wait(
            SHORT_POLL_INTERVAL if self.is_missing or (wait.is_brief and waited < BRIEF) else POLL_INTERVAL
        )
        return None

    def _gives_up(self, error: RequestError) -> bool:
        """Without a response the server may have executed the write: the next read shows that.

        While the StatefulSet does not exist, there is nothing better to do than to try again, whatever the reason.
        """
        if self.failing_since is None:
            self.failing_since = self.writer.now
            if self.is_missing or (error.code in TEMPORARY and error.code != CONFLICT):
                until = "accepts the StatefulSet" if self.is_missing else "responds"
                self._report(Event(self.failing_since, "waiting", f"until the API server {until}: {error}", self.view))
        may_pass = error.code in TEMPORARY or self.retries
        timeout = RETRY_TIMEOUT_WHILE_MISSING if self.is_missing else RETRY_TIMEOUT if may_pass else 0
        return self.writer.now - self.failing_since >= timeout

    def _report(self, event: Event) -> None:
        try:
            self.show(event)
        except KeyboardInterrupt as interrupt:
            self.interrupt = interrupt
        except (OSError, SystemExit):  # the terminal has gone
            self.interrupt = KeyboardInterrupt()


@dataclass
class _SetRun(_Run[SetView]):
    """A run that also guards the record of its change, and asks the members of its StatefulSet."""

    records: _Records = field(default_factory=_Records)

    @property
    def is_missing(self) -> bool:
        return self.view is not None and self.view.is_missing

    def _decision(self, view: SetView) -> Step | None:
        if reason := self.records.reason_to_leave(view):
            return Stop(reason)
        self.view = view = self.records.remembered(view)
        self.answer.on_read(self.writer.now)
        decision = after_reading(self.decide(view), self.writer)
        if not isinstance(decision, Ask):
            return decision
        if not self.answer.is_valid(view, decision):
            self.answer.renew(view, decision)
            return None  # Meanwhile a pod may have failed, or the change may have been paused.
        if decision.is_single_use:
            self.answer.forget()
        return decision.then(self.answer.group)


def _attempt(do: Do) -> StepId:
    """Return what counts as the same write again. A minor one is also due for each successor of its object."""
    return replace(do.id, detail=f"{do.uid} {do.id.detail}") if do.is_minor else do.id


def _unexpected(do: Do, counts: Counter[StepId], planned: Collection[StepId] | None) -> str | None:
    """Return why this write must not be sent now; None if it may."""
    if counts[_attempt(do)] >= MAX_REPEATS:
        ref = do.action.ref
        who = get(ref.argument, n=ref.namespace, o="yaml", show_managed_fields=True)
        return f"another client keeps reverting this step: {do.summary}. To see which: {who}"
    if planned is not None and not do.urgent and not _is_silent(do) and do.id not in planned:
        return f"the cluster differs from the simulation. The next step was not in the plan: {do.summary}"
    return None


def after_reading(
    decision: Decision, writer: ClusterWriter
) -> Do | Wait | Check | SwitchOver | Act | Ask | WhichNodes | Stop | Done:
    """Return the decision; in place of a Read, what follows from its objects. Raises RequestError."""
    while isinstance(decision, Read):
        decision = decision.then({ref: obj for ref in decision.refs if (obj := writer.read(ref)) is not None})
    return decision


def _answered(
    decision: Do | Wait | Check | SwitchOver | WhichNodes | Stop | Done, writer: ClusterWriter, judge: Judge
) -> Do | Wait | SwitchOver | Stop | Done:
    """Return the decision; in place of a question, what follows from its answer."""
    if isinstance(decision, WhichNodes):
        return decision.then(writer.list_if_allowed("nodes", ""))
    if not isinstance(decision, Check):
        return decision
    objection = next((f"{pod}: {reason}" for pod in decision.pods if (reason := judge(pod))), "")
    if objection and decision.retry is not None:
        return replace(decision.retry, detail=objection)
    return Stop(f"a check failed on the new revision: {objection}") if objection else decision.passed


def event_of(do: Do, now: Instant, view: Any) -> Event:
    return Event(now, "noted" if _is_silent(do) else "done", do.summary, view, do.id, do.irreversible)


def _is_silent(do: Do) -> bool:
    return do.is_minor or do.action.ref.kind == "ConfigMap"


def send(do: Do, writer: ClusterWriter) -> None:
    """Write, if the object is still the one that was seen. Raises RequestError."""
    action = do.action
    if do.tried is not None:
        _try(do.tried, writer)
    try:
        written = writer.send(action, do.uid, do.version, False)
    except RequestError as error:
        if not isinstance(action, Delete) or error.code != NOT_FOUND:  # another process was faster
            raise
    else:
        if do.before is not None:
            hand_back_now(writer, do.before, written)


def _try(creation: Create, writer: ClusterWriter) -> None:
    """Let the server check an object that will be created in place of the present one. Raises RequestError if it refuses it."""
    try:
        writer.send(creation, "", "", True)
    except RequestError as error:
        # The present one still has the name, and counts in a quota.
        if error.code != CONFLICT and "exceeded quota" not in str(error):
            raise
