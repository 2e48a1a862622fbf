"""A notification as JSON: the body of the webhook, and the source of all other formats. docs/notify.md describes the fields."""

from urllib.parse import quote, urlsplit

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import human_duration, time_text
from quorate.model.redaction import sanitize_code
from quorate.report.document import plain
from quorate.watch.notify.incident import Message, Thread
from quorate.watch.notify.situation import FiringAlert, Situation
from quorate.watch.notify.subjects import FOREIGN
from quorate.watch.workload import Problem

VERSION = 1
MAX_LINE, MAX_ALERTS = 1000, 20


def notification_of(message: Message, situation: Situation, now: Instant, cluster: str, page_url: str) -> Obj:
    thread, w = message.thread, situation.with_members
    assert thread.report is not None
    is_resolved = message.kind == "resolved"
    audible = [a for a in situation.alerts if not a.silenced and (thread.route == "page" or a.severity != "critical")]
    alerts = thread.alerts if is_resolved or (message.kind == "firing" and not audible) else audible
    duration = max(0, (_end(thread, situation, now) if is_resolved else now) - thread.since) // SECOND
    return {
        "version": VERSION,
        "id": f"{thread.id}-{thread.route}-{thread.report.number}",
        "kind": message.kind,
        "route": thread.route,
        "incident": thread.id,
        "title": one_line(_title(message, situation, cluster, duration)),
        "cluster": one_line(cluster),
        "workload": one_line(situation.subject),
        "at": time_text(now),
        "since": time_text(thread.since),
        "durationSeconds": duration,
        "members": w and {"ready": w.ready, "wanted": w.wanted, "needed": w.needed},
        "down": situation.is_down,
        "alerts": [_alert(alert) for alert in alerts[:MAX_ALERTS]],
        "finding": _finding(situation.finding) if situation.finding and not is_resolved else None,
        "lastCause": one_line(thread.report.title),
        "changes": [one_line(change) for change in message.changes],
        "url": _link(page_url, w.id if w else ""),
    }


def one_line(text: str) -> str:
    """Return a text from logs or labels without secrets, line breaks and control characters."""
    line = plain([text]).strip()
    return line if len(line) <= MAX_LINE else line[: MAX_LINE - 1] + "…"


def _end(thread: Thread, situation: Situation, now: Instant) -> Instant:
    """Return when the trouble ended. Burn alerts go on for a while after that."""
    end = min(thread.quiet_since or now, (thread.calm_since if thread.outages else None) or now)
    w = situation.workload
    return (
        w.since if w and w.state == "healthy" and w.since and thread.outages and thread.since < w.since < end else end
    )


def _title(message: Message, situation: Situation, cluster: str, seconds: int) -> str:
    thread, w = message.thread, situation.with_members
    where = situation.subject
    if cluster and not where.startswith(cluster + FOREIGN):
        where += f" in {cluster}"
    if message.kind == "resolved":
        return f"RESOLVED {where}: the {thread.route} has ended after {human_duration(seconds * SECOND)}"
    since = time_text(thread.since)[:16].replace("T", " ") + " UTC"
    needs = f", needs {w.needed}" if w and situation.is_down else ""
    members = f" ({w.ready} of {w.wanted} ready{needs})" if w else ""
    if message.kind == "update" and thread.serving_since is not None and w is not None and w.wanted:
        return f"UPDATE {where} serves again{members}; the page is from {since}"
    firing = {alert.name for alert in situation.alerts}
    name = next((alert.name for alert in thread.alerts if alert.name in firing), thread.alerts[0].name)
    what = " is down" if situation.is_down else " fires" if situation.subject.endswith(name) else f": {name}"
    return f"{(thread.route if message.kind == 'firing' else 'update').upper()} {where}{what}{members} since {since}"


def _alert(alert: FiringAlert) -> Obj:
    return {
        "name": one_line(alert.name),
        "severity": alert.severity,
        "since": time_text(alert.since),
        "summary": one_line(alert.summary),
        "sources": list(alert.sources),
    }


def _finding(problem: Problem) -> Obj:
    texts = {
        name: one_line(getattr(problem, name)) for name in ("cause", "title", "headline", "remedy", "risk", "diagnose")
    }
    # A command is never cut: half of one may do something else.
    commands = [sanitize_code(command) for command in problem.commands]
    lists = {"evidence": [*map(one_line, problem.evidence)], "others": [*map(one_line, problem.others)]}
    return {**texts, **lists, "commands": commands, "since": time_text(problem.since)}


def _link(page_url: str, workload: str) -> str:
    """The token of the page may be in any part of its address but the path."""
    url = urlsplit(page_url)
    fragment = f"workload={quote(workload, safe='/')}" if workload else ""
    bare = url._replace(netloc=url.netloc.rpartition("@")[2], path=url.path or "/", query="", fragment=fragment)
    return bare.geturl() if page_url else ""
