"""Executes a state machine on a cluster: read, decide, write or wait, until it is done or stops."""

from collections import Counter
from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Literal

from quorate.change.decision import Check, Decision, Do, Done, Stop, Wait, WhichNodes, WhoLeads
from quorate.change.leadership import KnownLeaders, Leads, read_leaders
from quorate.change.record import reason_to_leave
from quorate.change.view import SetView, read_view
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.times import human_duration
from quorate.model.fix import Create, Delete
from quorate.sources.cluster.api_connection import RequestError
from quorate.sources.cluster.api_writer import ClusterWriter

Obj = dict[str, Any]
Decide = Callable[[Any], Decision]
"""Takes what is seen now, usually a SetView."""
Judge = Callable[[str], str]
"""Asks the user's checks about a pod. Returns why it is not good; "" if it is."""

MANAGER = "quorate-change"
"""The field manager of every write."""
POLL_INTERVAL: Duration = 2 * SECOND
POLL_INTERVAL_WHILE_MISSING: Duration = SECOND // 5
MAX_REPEATS = 3
"""How often the same write is sent, if somebody undoes it."""
PATIENCE: Duration = 2 * MINUTE
"""How long a server that does not answer, or refuses because objects change at the same time, is asked again."""
PATIENCE_WHILE_MISSING: Duration = 60 * MINUTE
"""The same while the set does not exist."""
NOT_FOUND, CONFLICT = 404, 409
TEMPORARY = (0, CONFLICT, 429, 500, 502, 503, 504)
"""HTTP codes of failures that may pass; 0: no answer."""


@dataclass(frozen=True, slots=True)
class Event:
    """Something that the change does: "done" after a write, "noted" after one of its own record, "waiting" when a wait begins."""

    at: Instant
    state: Literal["done", "noted", "waiting"]
    text: str
    view: Any


Show = Callable[[Event], None]


def run(
    decide: Decide,
    writer: ClusterWriter,
    namespace: str,
    name: str,
    show: Show,
    judge: Judge = lambda _: "",
    planned: Collection[str] | None = None,
    read: Callable[[ClusterWriter, str, str], Any] = read_view,
    leads: Leads | None = None,
) -> Done | Stop:
    """Execute the steps that `decide` returns for what `read` sees, and return the result: a Stop if a write is refused.

    planned   the writes that were agreed to, by summary; another one is not sent, but ends the run with a Stop
    leads     tells who leads; by default the cluster does

    An interrupt, a signal or a closed terminal takes effect as soon as the set exists: between its deletion and its creation
    nothing may stop.
    """
    wait: Wait | None = None
    since = writer.now
    # By what was awaited, since the last write: a member that is ready now and then must not renew its time.
    waited: Counter[str] = Counter()
    leaders, records = KnownLeaders(leads or partial(read_leaders, writer)), _Records()
    failing_since: Instant | None = None
    interrupted, is_missing, has_failed = False, False, False
    view: Any = None
    counts: Counter[str] = Counter()

    def tell(event: Event) -> None:
        nonlocal interrupted
        try:
            show(event)
        except (OSError, SystemExit, KeyboardInterrupt):  # also when the terminal has gone
            interrupted = True

    while True:
        try:
            if has_failed:
                has_failed = False
                writer.wait(POLL_INTERVAL)
            view = read(writer, namespace, name)
            is_missing = isinstance(view, SetView) and view.is_missing
            if interrupted and not is_missing:
                raise KeyboardInterrupt
            if isinstance(view, SetView):
                if reason := records.reason_to_leave(view):
                    return Stop(reason)
                view = records.remembered(view)
            leaders.on_look(writer.now)
            decision = decide(view)
            if isinstance(decision, WhoLeads) and not leaders.is_current(view, decision.stated):
                leaders.ask(view, decision.stated)
                continue  # Meanwhile a member may have failed, or somebody may have paused the change.
            decision = _answered(decision, writer, judge, leaders)
            if isinstance(decision, Do):
                if not is_missing and (difference := _unexpected(decision, counts, planned)):
                    return Stop(difference)
                send(decision, writer)
                counts[decision.summary] += 1
                wait, failing_since = None, None
                waited.clear()
                tell(event_of(decision, writer.now, view))
                if decision.end is not None:
                    return decision.end
                continue
            failing_since = None
            if not isinstance(decision, Wait):
                return decision
            if wait is not None:
                waited[wait.until] += writer.now - since
            if wait is None or wait.until != decision.until:
                tell(Event(writer.now, "waiting", decision.until, view))
            wait, since = decision, writer.now
            if waited[wait.until] >= decision.within:
                hint = f": {decision.hint}" if decision.hint else ""
                return Stop(f"waited {human_duration(waited[wait.until])} {decision.until}{hint}")
            writer.wait(POLL_INTERVAL_WHILE_MISSING if is_missing else POLL_INTERVAL)
        except KeyboardInterrupt:
            if interrupted:
                raise
            interrupted = True
        except RequestError as error:
            # Without an answer the server may have executed the write: the next view tells. While the set does not exist, there is
            # nothing better to do than to try again, whatever the reason.
            if failing_since is None:
                failing_since = writer.now
                if is_missing:
                    tell(Event(failing_since, "waiting", f"until the server accepts {name}: {error}", view))
                elif error.code in TEMPORARY and error.code != CONFLICT:
                    tell(Event(failing_since, "waiting", f"until the server answers: {error}", view))
            patience = PATIENCE_WHILE_MISSING if is_missing else PATIENCE if error.code in TEMPORARY else 0
            if writer.now - failing_since >= patience:
                return Stop(str(error))
            has_failed = True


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
        # Somebody may delete the record while the set does not exist, and then only this process can create the set again.
        self.is_lost = view.record is None and (view.is_missing or self.is_lost)
        if view.record is not None:
            self.first, self.last = self.first or view.record, view.record
            return view
        return replace(view, record=self.last) if self.is_lost else replace(view, former=self.last)


def _unexpected(do: Do, counts: Counter[str], planned: Collection[str] | None) -> str:
    """Return why this write must not be sent now, "" if it may."""
    if counts[do.summary] >= MAX_REPEATS:
        ref = do.action.ref
        who = f"kubectl get {ref.label.lower()} -n {ref.namespace} -o yaml --show-managed-fields"
        return f"somebody undoes this each time: {do.summary} (who: {who})"
    if planned is not None and not do.urgent and do.action.ref.kind != "ConfigMap" and do.summary not in planned:
        return (
            f"the cluster does not behave as its copy did. This would follow now, and was not in the plan: {do.summary}"
        )
    return ""


def _answered(
    decision: Decision, writer: ClusterWriter, judge: Judge, leaders: KnownLeaders
) -> Do | Wait | Stop | Done:
    """Return the decision; in place of a question, what follows from its answer."""
    if isinstance(decision, WhoLeads):
        if decision.leaderless is not None and leaders.had_any and not leaders.ordinals:
            return decision.leaderless
        return decision.then(leaders.ordinals)
    if isinstance(decision, WhichNodes):
        return decision.then(writer.list_if_allowed("nodes", ""))
    if not isinstance(decision, Check):
        return decision
    objection = next((f"{pod}: {reason}" for pod in decision.pods if (reason := judge(pod))), "")
    return Stop(f"a check does not agree with the new revision: {objection}") if objection else decision.passed


def event_of(do: Do, now: Instant, view: Any) -> Event:
    return Event(now, "noted" if do.action.ref.kind == "ConfigMap" else "done", do.summary, view)


def send(do: Do, writer: ClusterWriter) -> None:
    """Write, if the object is still the one that was seen. Raises RequestError."""
    action = do.action
    if do.tried is not None:
        _try(do.tried, writer)
    try:
        writer.send(action, do.uid, do.version, False)
    except RequestError as error:
        if not isinstance(action, Delete) or error.code != NOT_FOUND:  # another process was faster
            raise


def _try(creation: Create, writer: ClusterWriter) -> None:
    """Let the server check an object that will be created in place of the present one. Raises RequestError if it refuses it."""
    try:
        writer.send(creation, "", "", True)
    except RequestError as error:
        # The present one still has the name, and counts in a quota.
        if error.code != CONFLICT and "exceeded quota" not in str(error):
            raise
