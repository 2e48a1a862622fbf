"""Decides which messages a subject causes now. All times are the cluster's."""

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

import msgspec

from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.model.finding import Finding
from quorate.model.wording import some
from quorate.watch.state import Alert, AlertSeverity, NodeFailure, Workload

# What is known now of one subject: a workload, or whatever else an alert is about.

QUORUM_LOST, LOST_NODE = "QuorateQuorumLost", "QuorateMemberOnLostNode"
SEVERITIES = ("critical", "warning", "info")


@dataclass(frozen=True, slots=True)
class FiringAlert:
    """An alert, however many sources and pods it fires for. `is_burn`: it is about an error budget, so it outlasts its outage."""

    name: str
    severity: AlertSeverity
    since: Instant
    summary: str = ""
    sources: tuple[str, ...] = ("quorate",)
    silenced: bool = False
    is_burn: bool = False


@dataclass(frozen=True, slots=True)
class Situation:
    """The input of the policy.

    subject        the id of a workload, or a name of the same form: "prod/Deployment/web", "Node/node-2"
    workload       None if the subject is not watched; for a node failure, the worst of `affected`
    affected       the workloads that share a node failure, the worst first
    is_diagnosing  whether a diagnosis of the present state is still to come
    is_uncertain   whether alerts may be missing only because the watcher has just started
    ending         why alerts have ended, if not by resolving
    """

    subject: str
    alerts: tuple[FiringAlert, ...] = ()
    workload: Workload | None = None
    finding: Finding | None = None
    is_diagnosing: bool = False
    is_uncertain: bool = False
    ending: str = ""
    affected: tuple[Workload, ...] = ()

    @property
    def workloads(self) -> tuple[Workload, ...]:
        """Without the placeholder for the cluster itself."""
        return self.affected or ((self.workload,) if self.workload and self.workload.namespace else ())

    @property
    def failure(self) -> NodeFailure | None:
        return NodeFailure.of(self.affected)

    @property
    def down(self) -> tuple[str, ...]:
        return tuple(workload.id for workload in self.workloads if workload.state == "down")

    @property
    def ready(self) -> int | None:
        return sum(workload.ready for workload in self.workloads) if self.workloads else None

    @property
    def down_since(self) -> Instant | None:
        """By the objects, which also know what happened while the watcher did not run."""
        if self.workload is None or not self.is_down:
            return None
        return failure.since if (failure := self.failure) else self.workload.since

    @property
    def is_down(self) -> bool:
        if self.workload is None:
            return any(alert.name == QUORUM_LOST for alert in self.alerts)
        return self.workload.state == "down"

    @property
    def is_unknown(self) -> bool:
        """Whether the workloads have not been read since the start, or their members have yet to confirm an outage."""
        workload = self.workload
        is_unconfirmed = workload is None or (workload.ready == workload.wanted and not self.is_down)
        return self.is_uncertain and is_unconfirmed

    @property
    def cause(self) -> str:
        return self.finding.check if self.finding else ""


def firing_of(alert: Alert, is_of_objective: bool = False) -> FiringAlert:
    is_burn = is_of_objective or "budgetburn" in alert.name.lower()
    return FiringAlert(alert.name, alert.severity, alert.since, alert.summary, (alert.source,), alert.silenced, is_burn)


def merged(alerts: Iterable[FiringAlert]) -> tuple[FiringAlert, ...]:
    """Return one alert for each name and severity, the worst first. A silence of one source holds for the other, too."""
    found: dict[tuple[int, str], FiringAlert] = {}
    for alert in alerts:
        first = found.setdefault(key := (SEVERITIES.index(alert.severity), alert.name), alert)
        if first is not alert:
            found[key] = replace(
                first,
                since=min(first.since, alert.since),
                sources=tuple(sorted({*first.sources, *alert.sources})),
                silenced=first.silenced or alert.silenced,
                is_burn=first.is_burn or alert.is_burn,
            )
    return tuple(found[key] for key in sorted(found))


# What the policy remembers of a subject. It is stored as JSON, so that a restart repeats nothing.

Route = Literal["page", "ticket"]
MessageKind = Literal["firing", "update", "resolved"]


@dataclass(frozen=True, slots=True)
class Report:
    """The state in the last message. `causes`, `alerts` and `down` accumulate, so each is reported only once."""

    at: Instant
    number: int
    is_down: bool
    ready: int | None
    title: str
    causes: tuple[str, ...]
    alerts: tuple[str, ...]
    down: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Thread:
    """The messages of an incident on one route.

    since          when the incident began
    alerts         all that have fired on this route
    report         None until it is announced
    repeats        how many threads of this route came shortly before it
    outages        how often the subject went down
    down_since     None while the subject is available
    serving_since  when the last outage ended
    calm_since     since when the subject is available and only burn alerts fire
    quiet_since    since when no alert of this route fires
    was_paged      of a ticket: a page has inherited its id
    failed         the name of its node failure, which is kept after the nodes have recovered
    covers         the workloads and nodes that were down in its first minute; any other one needs a new page
    recovered      those of `covers` that were up in a later message
    """

    id: str
    route: Route
    since: Instant
    opened_at: Instant
    alerts: tuple[FiringAlert, ...] = ()
    report: Report | None = None
    repeats: int = 0
    outages: int = 0
    down_since: Instant | None = None
    serving_since: Instant | None = None
    calm_since: Instant | None = None
    quiet_since: Instant | None = None
    ended_at: Instant | None = None
    was_paged: bool = False
    failed: str = ""
    covers: tuple[str, ...] = ()
    recovered: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Incident:
    """The latest thread of each route. One that has ended is kept for some hours, to detect flapping.

    grouped   of the node failure: the alerts that it has taken from other subjects, see grouping.py
    """

    page: Thread | None = None
    ticket: Thread | None = None
    grouped: Mapping[str, tuple[str, ...]] = field(default_factory=dict)

    @property
    def is_open(self) -> bool:
        return is_open(self.page) or is_open(self.ticket)

    @property
    def is_page_waiting(self) -> bool:
        return self.page is not None and self.page.report is None


@dataclass(frozen=True, slots=True)
class Message:
    """A decision to notify. `thread` is the state after it; `changes` are those since the message before."""

    kind: MessageKind
    thread: Thread
    changes: tuple[str, ...] = ()


def is_open(thread: Thread | None) -> bool:
    return thread is not None and thread.ended_at is None


def has_lasted(since: Instant | None, duration: Duration, now: Instant) -> bool:
    # The clock goes back when a simulated cluster is started again; no timer may wait for it to catch up.
    return since is not None and abs(now - since) >= duration


def load_incident(stored: bytes) -> Incident:
    """Raises ValueError for what another version has stored."""
    return msgspec.json.decode(stored, type=Incident)


# What has changed since the last message of a thread.


def report_of(thread: Thread, situation: Situation, now: Instant) -> Report:
    """Return what the thread's readers know after one more message."""
    last = thread.report or Report(now, 0, False, None, "", (), ())
    causes = tuple(dict.fromkeys(filter(None, (*last.causes, situation.cause))))
    title = situation.finding.title if situation.finding and situation.cause else last.title
    alerts, down = tuple(alert.name for alert in thread.alerts), tuple(dict.fromkeys((*last.down, *situation.down)))
    return Report(now, last.number + 1, situation.is_down, situation.ready, title, causes, alerts, down)


def new_alerts(thread: Thread, last: Report) -> list[str]:
    """The page of a node failure has already said what two of the alerts say."""
    implied = (QUORUM_LOST, LOST_NODE) if thread.failed else ()
    return [alert.name for alert in thread.alerts if alert.name not in (*last.alerts, *implied)]


def has_new_cause(situation: Situation, last: Report) -> bool:
    return bool(situation.cause) and situation.cause not in last.causes


def has_other_members(situation: Situation, last: Report) -> bool:
    return situation.ready is not None and last.ready not in (None, situation.ready)


def changes_since(last: Report, thread: Thread, situation: Situation) -> tuple[str, ...]:
    """Return a sentence for each change, the most important first."""
    changes, finding = [*_service_changes(last, thread, situation)], situation.finding
    if has_other_members(situation, last):
        wanted = sum(workload.wanted for workload in situation.workloads)
        changes.append(f"{situation.ready} of {wanted} pods are ready (was {last.ready}).")
    if finding is not None and finding.check and finding.title != last.title:
        changes.append(
            f"Cause changed: {finding.title} (was: {last.title})." if last.title else f"Cause found: {finding.title}."
        )
    changes += [f"{name} fired." for name in new_alerts(thread, last)]
    return tuple(changes)


def _service_changes(last: Report, thread: Thread, situation: Situation) -> Iterator[str]:
    workload = situation.workload
    if situation.affected:
        new = [w.ref.full_name for w in situation.affected if w.state == "down" and w.id not in last.down]
        yield from [f"Now down: {some(new)}."] if new else ()
    elif situation.is_down and not last.is_down:
        lost = "Quorum lost" if workload is None or workload.needed > 1 else "No pod is ready"
        lost = f"Down ({workload.outage})" if workload and workload.outage else lost
        yield f"{lost}{' again' if thread.outages > 1 else ''}."
    elif last.is_down and not situation.is_down and workload is not None:
        back = "Quorum restored." if workload.needed > 1 else "Available again."
        yield back if workload.wanted else "Scaled to 0."


DIAGNOSIS_WAIT = 5 * SECOND
"""How long a page waits for its cause."""
TICKET_WAIT = 2 * MINUTE
"""In an outage the slow burn may fire before the fast one. The ticket waits, so that a page can replace it."""
SETTLE = MINUTE
"""How long a recovery, or an outage after a recovery, must last to count."""
LASTING = 3 * MINUTE
"""After a recovery was reported, an outage of this length pages again, however often the subject has flapped."""
RECOVERY = {"page": 5 * MINUTE, "ticket": 15 * MINUTE}
"""How long no alert may fire for a thread to be resolved."""
UPDATE_INTERVAL = {"page": 5 * MINUTE, "ticket": 30 * MINUTE}
FLAPPING = HOUR
"""A thread that opens so soon after the last one needs twice as long to recover."""
TRAIL = 7 * HOUR
"""The slowest burn alert outlasts an outage by its short window, 6 hours."""
MAX_ALERTS = 50
RELAPSED, ESCALATED = "Recovered, then failed again. A new page follows.", "Escalated. A new page replaces this one."

Step = tuple[Thread | None, list[Message]]


def decide(incident: Incident, situation: Situation, now: Instant) -> tuple[Incident, tuple[Message, ...]]:
    """Return the next state and the messages to send. An empty `Incident()` need not be kept."""
    page, ticket = (None if t and has_lasted(t.ended_at, TRAIL, now) else t for t in (incident.page, incident.ticket))
    page, pages = _page(page, ticket, situation, now)
    if page and ticket and page.id == ticket.id:
        ticket = replace(ticket, was_paged=True)
    ticket, tickets = _ticket(ticket, page, situation, now)
    return replace(incident, page=page, ticket=ticket), (*pages, *tickets)


def _page(page: Thread | None, ticket: Thread | None, situation: Situation, now: Instant) -> Step:
    firing = [alert for alert in situation.alerts if alert.severity == "critical"]
    audible = [alert for alert in firing if not alert.silenced]
    messages: list[Message] = []
    repeats = page.repeats + 1 if page and not has_lasted(page.ended_at, FLAPPING, now) else 0
    if page is not None and is_open(page):
        is_relapse = page.report is not None and _is_relapse(page, situation, audible, now)
        is_confirmed = is_relapse and _is_confirmed(page, situation, audible, now)
        if audible and (is_confirmed or _has_failed_again(page, situation, now)):
            ended, reason = replace(page, quiet_since=page.serving_since or page.calm_since), RELAPSED
        elif audible and _has_escalated(page, situation, now):
            ended, reason, repeats = page, ESCALATED, page.repeats
        elif is_relapse:
            return replace(page, down_since=page.down_since or now), []
        else:
            return _advance_page(_observed(page, situation, firing, now), situation, bool(firing and not audible), now)
        page, messages = _send("resolved", replace(ended, ended_at=now), situation, now, (reason,))
        situation = replace(situation, is_diagnosing=False)  # A resolution must not stand alone during an outage.
    if not audible:
        return page, messages
    opened = _opened("page", repeats, situation, audible, now)
    if ticket is not None and is_open(ticket) and ticket.report and not ticket.was_paged:
        opened = replace(opened, id=ticket.id)
    page, first = _advance_page(_observed(opened, situation, firing, now), situation, False, now)
    return page, messages + first


def _is_relapse(page: Thread, situation: Situation, audible: Sequence[FiringAlert], now: Instant) -> bool:
    """Whether there is a new problem after a recovery, while the old page is still open."""
    until, recovery = page.down_since or now, _recovery(page)
    if has_lasted(page.calm_since, recovery, until) and (situation.is_down or not all(a.is_burn for a in audible)):
        return True
    if not situation.is_down:
        return False
    if (
        page.serving_since is None and page.down_since is not None
    ):  # It may have recovered while the watcher did not run.
        is_dated = not (situation.workload and situation.workload.outage)  # Members do not say since when.
        return is_dated and (situation.down_since or 0) > page.down_since + SETTLE
    # A second outage pages after 1 minute of service, a third after 4, a fourth after 16; see also LASTING.
    return has_lasted(page.serving_since, min(_doubled(SETTLE, 2 * page.repeats, 6), recovery), until)


def _has_failed_again(page: Thread, situation: Situation, now: Instant) -> bool:
    """Whether a workload or a node whose recovery was reported has been down again for LASTING."""
    for workload in situation.workloads:
        failure = workload.node_failure if situation.affected else None
        names, since = (failure.nodes, failure.since) if failure else ((), None)
        if workload.state == "down":
            names, since = (workload.id,), workload.since
        is_audible = any(alert.severity == "critical" and not alert.silenced for alert in workload.alerts)
        if is_audible and set(names) & set(page.recovered) and has_lasted(since, LASTING, now):
            return True
    return False


def _has_escalated(page: Thread, situation: Situation, now: Instant) -> bool:
    """Whether a workload or a node is down that the page does not cover. An update would not ring an acknowledged pager."""
    if page.report is None or not has_lasted(page.opened_at, SETTLE, now):
        return False
    for workload in situation.workloads:
        began = [alert.since for alert in workload.alerts if alert.severity == "critical" and not alert.silenced]
        if not began:
            continue
        since, failure = workload.since or now, workload.node_failure if situation.affected else None
        is_down = workload.state == "down" and (max(began) >= since or has_lasted(since, SETTLE, now))
        nodes = failure.nodes if failure and (is_down or max(began) >= failure.since) else ()
        if (is_down and workload.id not in page.covers) or not set(nodes) <= set(page.covers):
            return True
    return False


def _is_confirmed(page: Thread, situation: Situation, audible: Sequence[FiringAlert], now: Instant) -> bool:
    """Whether a relapse is more than a restart: it lasts, or an alert that had ended says so."""
    has_new_alert = page.quiet_since is not None or (
        page.calm_since is not None and not all(a.is_burn for a in audible)
    )
    began = situation.workload.since if situation.workload and situation.is_down else None
    return has_new_alert or has_lasted(began or page.down_since, SETTLE, now)


def _advance_page(page: Thread, situation: Situation, is_silenced: bool, now: Instant) -> Step:
    last = page.report
    if last is None:
        # What the members report has a cause, but only its diagnosis has a fix.
        has_fix = situation.cause and situation.finding and situation.finding.fix.title
        waits = situation.is_diagnosing and not has_fix and not has_lasted(page.opened_at, DIAGNOSIS_WAIT, now)
        return (page, []) if waits else _send("firing", page, situation, now)
    if has_lasted(page.quiet_since, _recovery(page), now) and not situation.is_down:
        return _send("resolved", replace(page, ended_at=now), situation, now)
    if not is_silenced and not situation.is_unknown and _needs_update(page, last, situation, now):
        return _send("update", page, situation, now)
    return page, []


def _needs_update(page: Thread, last: Report, situation: Situation, now: Instant) -> bool:
    if situation.is_down and not last.is_down:
        return page.quiet_since is None
    if not set(situation.down) <= set(last.down):  # A zone fails pod by pod.
        return has_lasted(last.at, DIAGNOSIS_WAIT, now)
    if last.is_down and not situation.is_down:
        # Each outage doubles the time that a recovery must last, so flapping causes ever fewer messages.
        return situation.workload is not None and has_lasted(
            page.serving_since, _doubled(SETTLE, page.outages - 1 + page.repeats, 3), now
        )
    if situation.cause and not last.causes:
        return True
    is_news = has_new_cause(situation, last) or new_alerts(page, last) or has_other_members(situation, last)
    interval = _doubled(UPDATE_INTERVAL["page"], (last.number - 1) // 3, 4)
    return bool(is_news) and page.quiet_since is None and has_lasted(last.at, interval, now)


def _ticket(ticket: Thread | None, page: Thread | None, situation: Situation, now: Instant) -> Step:
    # A page, also one that has ended, has already said what the slow burn says.
    firing = [a for a in situation.alerts if a.severity != "critical" and not (a.is_burn and page is not None)]
    may_send = any(not alert.silenced for alert in firing) and not is_open(page)
    if ticket is None or not is_open(ticket):
        if not may_send:
            return ticket, []
        repeats = ticket.repeats + 1 if ticket and not has_lasted(ticket.ended_at, FLAPPING, now) else 0
        ticket = _opened("ticket", repeats, situation, firing, now)
    ticket = _observed(ticket, situation, firing, now)
    last = ticket.report
    if last is None:
        if not may_send:
            return None, []
        return (
            _send("firing", ticket, situation, now) if has_lasted(ticket.opened_at, TICKET_WAIT, now) else (ticket, [])
        )
    if has_lasted(ticket.quiet_since, _recovery(ticket), now) and not is_open(page):
        return _send("resolved", replace(ticket, ended_at=now), situation, now)
    # The members are left out: each rolling update would add to a ticket that stays open for weeks.
    is_news = has_new_cause(situation, last) or new_alerts(ticket, last)
    if may_send and is_news and has_lasted(last.at, UPDATE_INTERVAL["ticket"] if last.causes else TICKET_WAIT, now):
        return _send("update", ticket, situation, now)
    return ticket, []


def _opened(route: Route, repeats: int, situation: Situation, alerts: Sequence[FiringAlert], now: Instant) -> Thread:
    lost_at = failure.since if (failure := situation.failure) else situation.down_since
    fresh = [alert for alert in alerts if not alert.is_burn] or alerts
    name = hashlib.sha256(f"{situation.subject} {route} {now}".encode()).hexdigest()[:12]
    return Thread(name, route, lost_at or min(alert.since for alert in fresh), now, repeats=repeats)


def _observed(thread: Thread, situation: Situation, firing: Sequence[FiringAlert], now: Instant) -> Thread:
    """Return the thread with its timers started or stopped."""
    names = {alert.name for alert in thread.alerts}
    added = (alert for alert in firing if alert.name not in names and not alert.silenced)
    is_quiet = not firing and not situation.is_uncertain
    thread = replace(
        thread,
        alerts=(*thread.alerts, *added)[:MAX_ALERTS],
        quiet_since=(thread.quiet_since or now) if is_quiet else None,
        failed=failure.name if (failure := situation.failure) else thread.failed,
    )
    if thread.route == "ticket" or situation.is_unknown:
        return thread
    if situation.is_down:
        is_new = thread.down_since is None or thread.serving_since is not None
        return replace(
            thread,
            outages=thread.outages + is_new,
            down_since=thread.down_since or now,
            serving_since=None,
            calm_since=None,
        )
    is_calm = all(alert.is_burn for alert in firing) and not situation.is_uncertain
    calm_since = (thread.calm_since or now) if is_calm else None
    serving_since = (thread.serving_since or now) if thread.outages else None
    return replace(thread, down_since=None, serving_since=serving_since, calm_since=calm_since)


def _send(
    kind: MessageKind, thread: Thread, situation: Situation, now: Instant, changes: tuple[str, ...] = ()
) -> tuple[Thread, list[Message]]:
    report = report_of(thread, situation, now)
    if thread.report is not None and changes:
        report = replace(report, title=thread.report.title)
    elif thread.report is not None:
        ending = (situation.ending,) if kind == "resolved" and situation.ending else ()
        changes = (*changes_since(thread.report, thread, situation), *ending)
    failed = (*situation.down, *(failure.nodes if (failure := situation.failure) else ()))
    if thread.report is None or not has_lasted(thread.opened_at, SETTLE, now):
        thread = replace(thread, covers=tuple(dict.fromkeys((*thread.covers, *failed))))
    recovered = tuple(name for name in thread.covers if name in thread.recovered or name not in failed)
    thread = replace(thread, report=report, recovered=recovered)
    return thread, [Message(kind, thread, changes)]


def _recovery(thread: Thread) -> Duration:
    return _doubled(RECOVERY[thread.route], thread.repeats, 3)


def _doubled(duration: Duration, times: int, limit: int) -> Duration:
    return duration << max(0, min(times, limit))
