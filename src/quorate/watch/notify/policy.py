"""Decide which messages a subject causes now. All times are the cluster's. docs/notify.md has the rules in words."""

import hashlib
from collections.abc import Sequence
from dataclasses import replace

from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.watch.notify.changes import changes_since, has_new_cause, has_other_members, new_alerts, report_of
from quorate.watch.notify.incident import Incident, Message, MessageKind, Report, Route, Thread, has_lasted, is_open
from quorate.watch.notify.situation import FiringAlert, Situation

DIAGNOSIS_WAIT = 5 * SECOND
"""How long a page waits for its cause."""
TICKET_WAIT = 2 * MINUTE
"""In an outage the slow burn may fire before the fast one. The ticket waits, so that the page can replace it."""
SETTLE = MINUTE
"""How long service must be back, or lost again after a recovery, to count."""
RECOVERY = {"page": 5 * MINUTE, "ticket": 15 * MINUTE}
"""How long all must be well for a thread to end."""
UPDATE_INTERVAL = {"page": 5 * MINUTE, "ticket": 30 * MINUTE}
FLAPPING = HOUR
"""A thread that opens so soon after the last one needs twice as long to recover."""
TRAIL = 7 * HOUR
"""The slowest burn alert outlasts an outage by its short window, 6 hours."""
MAX_ALERTS = 50

Step = tuple[Thread | None, list[Message]]


def decide(incident: Incident, situation: Situation, now: Instant) -> tuple[Incident, tuple[Message, ...]]:
    """Return the next state and the messages to send. An empty `Incident()` need not be kept."""
    page, ticket = (None if t and has_lasted(t.ended_at, TRAIL, now) else t for t in (incident.page, incident.ticket))
    page, pages = _page(page, ticket, situation, now)
    if page and ticket and page.id == ticket.id:
        ticket = replace(ticket, was_paged=True)
    ticket, tickets = _ticket(ticket, page, situation, now)
    return Incident(page, ticket), (*pages, *tickets)


def _page(page: Thread | None, ticket: Thread | None, situation: Situation, now: Instant) -> Step:
    firing = [alert for alert in situation.alerts if alert.severity == "critical"]
    audible = [alert for alert in firing if not alert.silenced]
    messages: list[Message] = []
    if page is not None and is_open(page):
        if page.report is None or not _is_relapse(page, situation, audible, now):
            return _advance_page(_observed(page, situation, firing, now), situation, bool(firing and not audible), now)
        if not audible or not _is_confirmed(page, situation, audible, now):
            return replace(page, down_since=page.down_since or now), []
        ended = replace(page, ended_at=now, quiet_since=page.serving_since or page.calm_since)
        page, messages = _send("resolved", ended, situation, now, ("It had recovered. A new page follows.",))
    if not audible:
        return page, messages
    opened = _opened("page", page, situation, audible, now)
    if ticket is not None and is_open(ticket) and ticket.report and not ticket.was_paged:
        opened = replace(opened, id=ticket.id)
    page, first = _advance_page(_observed(opened, situation, firing, now), situation, False, now)
    return page, messages + first


def _is_relapse(page: Thread, situation: Situation, audible: Sequence[FiringAlert], now: Instant) -> bool:
    """Whether there is new trouble after a recovery, before the page of the old trouble has ended."""
    until, recovery = page.down_since or now, _recovery(page)
    if has_lasted(page.calm_since, recovery, until) and (situation.is_down or not all(a.is_burn for a in audible)):
        return True
    return situation.is_down and has_lasted(page.serving_since, recovery, until)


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
        waits = situation.is_diagnosing and not situation.cause and not has_lasted(page.opened_at, DIAGNOSIS_WAIT, now)
        return (page, []) if waits else _send("firing", page, situation, now)
    if has_lasted(page.quiet_since, _recovery(page), now) and not situation.is_down:
        return _send("resolved", replace(page, ended_at=now), situation, now)
    if not is_silenced and not situation.is_unknown and _needs_update(page, last, situation, now):
        return _send("update", page, situation, now)
    return page, []


def _needs_update(page: Thread, last: Report, situation: Situation, now: Instant) -> bool:
    if situation.is_down and not last.is_down:
        return page.quiet_since is None
    if last.is_down and not situation.is_down:
        # The more often service was lost, the longer it must be back: so flapping causes ever fewer messages.
        return situation.workload is not None and has_lasted(
            page.serving_since, _doubled(SETTLE, page.outages - 1, 3), now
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
        ticket = _opened("ticket", ticket, situation, firing, now)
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


def _opened(
    route: Route, before: Thread | None, situation: Situation, alerts: Sequence[FiringAlert], now: Instant
) -> Thread:
    lost_at = situation.workload.since if situation.workload and situation.is_down else None
    fresh = [alert for alert in alerts if not alert.is_burn] or alerts
    repeats = before.repeats + 1 if before and not has_lasted(before.ended_at, FLAPPING, now) else 0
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
    thread = replace(thread, report=report)
    return thread, [Message(kind, thread, changes)]


def _recovery(thread: Thread) -> Duration:
    return _doubled(RECOVERY[thread.route], thread.repeats, 3)


def _doubled(duration: Duration, times: int, at_most: int) -> Duration:
    return duration << max(0, min(times, at_most))
