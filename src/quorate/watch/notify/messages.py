"""The content of a notification: JSON for the webhook, and from that plain text, mail and Slack messages."""

import hashlib
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from urllib.parse import quote, urlsplit

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.times import human_duration, time_text
from quorate.model.finding import Finding
from quorate.model.fix import ObjectRef
from quorate.model.status.health import SERVING
from quorate.model.wording import some
from quorate.report.document import Code, Document, plain
from quorate.report.formats import Formats
from quorate.watch.notify.policy import ESCALATED, FiringAlert, Message, Report, Situation, Thread
from quorate.watch.notify.subjects import FOREIGN
from quorate.watch.report import diagnosis_data, failure_data, readiness_data
from quorate.watch.state import impact

# A notification as JSON: the body of the webhook, and the source of all other formats. See schemas/Notification.yaml.

MAX_LINE, MAX_ALERTS, MAX_WORKLOADS = 1000, 20, 200


def notification_of(message: Message, situation: Situation, now: Instant, cluster: str, page_url: str) -> Obj:
    thread, workloads = message.thread, situation.workloads
    assert thread.report is not None
    is_resolved = message.kind == "resolved"
    audible = [a for a in situation.alerts if not a.silenced and (thread.route == "page" or a.severity != "critical")]
    alerts = thread.alerts if is_resolved or (message.kind == "firing" and not audible) else audible
    duration = max(0, (_end(thread, situation, now) if is_resolved else now) - thread.since) // SECOND
    fields = {
        "id": f"{thread.id}-{thread.route}-{thread.report.number}",
        "status": message.kind,
        "route": thread.route,
        "incident": thread.id,
        "title": one_line(_title(message, situation, cluster, duration)),
        "cluster": one_line(cluster),
        "subject": one_line(_subject(thread, situation)),
        "at": time_text(now),
        "since": time_text(thread.since),
        "durationSeconds": duration,
        "down": situation.is_down,
        "nodeFailure": failure_data(situation.failure),
        "workloads": [readiness_data(workload) for workload in workloads[:MAX_WORKLOADS]],
        "alerts": [_alert(alert) for alert in alerts[:MAX_ALERTS]],
        "diagnosis": _diagnosis(situation.finding) if situation.finding and not is_resolved else None,
        "lastCause": one_line(thread.report.title),
        "changes": [one_line(change) for change in message.changes],
        "url": _link(page_url, workloads[0].id if len(workloads) == 1 else ""),
    }
    formats = Formats(
        kind="Notification", exit_code=int(not is_resolved), data=lambda: fields, document=lambda _: Document("", ())
    )
    return formats.envelope()


def one_line(text: str) -> str:
    """Return a text from logs or labels without secrets, line breaks and control characters."""
    line = plain([text]).strip()
    return line if len(line) <= MAX_LINE else line[: MAX_LINE - 1] + "…"


def _end(thread: Thread, situation: Situation, now: Instant) -> Instant:
    """Return when the workload recovered. Burn alerts keep firing for a while after that."""
    end = min(thread.quiet_since or now, (thread.calm_since if thread.outages else None) or now)
    w = situation.workload
    return w.since if w and w.state in SERVING and w.since and thread.outages and thread.since < w.since < end else end


def _subject(thread: Thread, situation: Situation) -> str:
    """Return its name for people. What is not watched may be an object, an SLO or just the name of an alert."""
    if thread.failed or situation.workloads:
        return thread.failed or situation.workloads[0].ref.full_name
    match situation.subject.rpartition(FOREIGN)[2].split("/"):
        case [namespace, kind, name]:
            return ObjectRef(kind, namespace, name).full_name
        case [kind, name] if kind[:1].isupper():
            return f"{kind.lower()}/{name}"
        case parts:
            return "/".join(parts)


def _title(message: Message, situation: Situation, cluster: str, seconds: int) -> str:
    thread = message.thread
    word = (thread.route if message.kind == "firing" else message.kind).upper()
    start = " ".join(_some(word, cluster and f"[{cluster}]", _subject(thread, situation)))
    if ESCALATED in message.changes:
        return f"{start}: replaced by a new page"
    if message.kind == "resolved":
        return f"{start}: {thread.route} ended after {human_duration(seconds * SECOND)}"
    since = time_text(thread.since)[:16].replace("T", " ") + " UTC"
    if thread.failed:
        failing = [workload for workload in situation.affected if workload.node_failure]
        return f"{start} failed at {since}: {impact(failing) if failing else 'no workload is affected any more'}"
    workload = next(iter(situation.workloads), None)
    ready = f" ({workload.readiness})" if workload else ""
    if message.kind == "update" and thread.serving_since is not None and workload is not None and workload.wanted:
        return f"{start} is available again{ready}; paged at {since}"
    firing = {alert.name for alert in situation.alerts}
    name = next((alert.name for alert in thread.alerts if alert.name in firing), thread.alerts[0].name)
    what = " is down" if situation.is_down else " is firing" if situation.subject.endswith(name) else f": {name}"
    return f"{start}{what}{ready} since {since}"


def _alert(alert: FiringAlert) -> Obj:
    return {
        "name": one_line(alert.name),
        "severity": alert.severity,
        "since": time_text(alert.since),
        "summary": one_line(alert.summary),
        "sources": list(alert.sources),
    }


def _diagnosis(problem: Finding) -> Obj:
    fix = replace(problem.fix, title=one_line(problem.fix.title), risk=one_line(problem.fix.risk))
    texts = {name: one_line(getattr(problem, name)) for name in ("title", "message")}
    lists = {name: tuple(map(one_line, getattr(problem, name))) for name in ("evidence", "related")}
    data = diagnosis_data(replace(problem, fix=fix, **texts, **lists))  # type: ignore[arg-type]
    # A command is never truncated: half of one may do something else.
    commands = data["finding"]["fix"]["commands"]
    commands[:] = ["\n".join(Code(command).lines) for command in commands]
    return data | {"command": one_line(data["command"])}


def _link(page_url: str, workload: str) -> str:
    """The token of the page may be in any part of its address but the path."""
    url = urlsplit(page_url)
    fragment = f"workload={quote(workload, safe='/')}" if workload else ""
    bare = url._replace(netloc=url.netloc.rpartition("@")[2], path=url.path or "/", query="", fragment=fragment)
    return bare.geturl() if page_url else ""


# What a person reads of one notification, or of a digest of many; and when a digest is due.

MAX_GROUPS, MAX_SHOWN_ALERTS = 6, 5
"""Of a digest, the groups that have details; of a notification, the alerts that are listed."""
KINDS = {"firing": "firing", "update": "updated", "resolved": "resolved"}


@dataclass(frozen=True, slots=True)
class Section:
    heading: str
    lines: tuple[str, ...] = ()
    commands: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Layout:
    title: str
    sections: tuple[Section, ...]
    url: str


def pause_before(waiting: Sequence[Obj], after_digest: bool) -> Duration:
    """Return how long after the last message of their route people get these notifications. More may join them until then."""
    if waiting[0]["route"] == "ticket":
        return 5 * MINUTE
    return 3 * MINUTE if after_digest and all(n["status"] != "firing" for n in waiting) else 30 * SECOND


def layout_of(notifications: Sequence[Obj]) -> Layout:
    """The notifications are of one route, the oldest first."""
    # Only the latest state of each subject is shown. One whose first message is among them is still new.
    latest: dict[str, Obj] = {}
    for n in [n for n in notifications if ESCALATED not in n["changes"]] or notifications:
        key = f"{n['cluster']} {n['subject']}"
        is_new = n["status"] == "update" and latest.get(key, n)["status"] == "firing"
        latest[key] = {**n, "status": "firing", "title": f"{n['route'].upper()} {_untitled(n)}"} if is_new else n
    if len(latest) > 1:
        return _digest(list(latest.values()))
    (one,) = latest.values()
    sections = (Section("Changed", tuple(one["changes"])), *_details(one))
    return Layout(one["title"], tuple(s for s in sections if s.lines or s.commands), one["url"])


def _details(notification: Obj) -> Iterator[Section]:
    diagnosis, alerts = notification["diagnosis"], notification["alerts"]
    if notification["nodeFailure"] or len(notification["workloads"]) > 1:
        yield Section("Workloads", tuple(map(_workload_line, notification["workloads"])))
    if notification["status"] == "resolved":
        yield Section("Cause", _some(notification["lastCause"]))
        yield Section("Alerts", _some(", ".join(alert["name"] for alert in alerts)))
        return
    if diagnosis is not None:
        finding, fix = diagnosis["finding"], diagnosis["finding"]["fix"]
        yield Section("Cause" if finding["check"] else "No cause found", (finding["message"],))
        yield Section("Evidence", tuple(finding["evidence"]))
        yield Section("Fix" if finding["check"] else "Next steps", _some(fix["title"]), tuple(fix["commands"]))
        yield Section("Risk", _some(fix["risk"]))
        yield Section("Other problems", tuple(diagnosis["otherCauses"]))
    elif failure := notification["nodeFailure"]:
        yield Section("Cause", (f"NotReady: {some(failure['nodes'], 10)}. An update with the fix follows.",))
    elif notification["down"]:
        yield Section("Cause", ("Unknown. An update follows if the diagnosis finds one.",))
    lines = [": ".join(_some(f"{a['name']} ({a['severity']})", a["summary"])) for a in alerts[:MAX_SHOWN_ALERTS]]
    yield Section(
        "Alerts", (*lines, *_some(f"and {len(alerts) - MAX_SHOWN_ALERTS} more" if alerts[MAX_SHOWN_ALERTS:] else ""))
    )
    yield Section("Full diagnosis", commands=_some(diagnosis["command"] if diagnosis else ""))


def _workload_line(workload: Obj) -> str:
    name = ObjectRef(workload["kind"], workload["namespace"], workload["name"]).full_name
    down = "down, " if workload["state"] == "down" else ""
    return one_line(f"{name}: {down}{workload['ready']} of {workload['desired']} ready, needs {workload['needed']}")


def _some(*texts: str) -> tuple[str, ...]:
    return tuple(filter(None, texts))


def _untitled(notification: Obj) -> str:
    """Return the title without its first word, which says the kind."""
    return str(notification["title"].partition(" ")[2])


def _digest(latest: Sequence[Obj]) -> Layout:
    groups: dict[tuple[str, str], list[Obj]] = {}
    for n in sorted(latest, key=lambda n: (not n["down"], n["subject"])):
        cause = "" if n["status"] == "resolved" or not n["diagnosis"] else n["diagnosis"]["finding"]["title"]
        groups.setdefault((n["status"], cause), []).append(n)
    order = sorted(groups, key=lambda key: (list(KINDS).index(key[0]), -len(groups[key]), not key[1]))
    sections = []
    for number, (kind, cause) in enumerate(order):
        group = groups[kind, cause]
        lines = tuple(". ".join(_some(_untitled(n), " ".join(n["changes"]))) for n in group)
        sections.append(Section(": ".join(_some(f"{len(group)} {KINDS[kind]}", cause)), lines))
        if number < MAX_GROUPS and kind != "resolved" and (cause or len(group) == 1):
            details = (s for s in _details(group[0]) if s.lines or s.commands)
            sections += (Section(f"{s.heading} ({group[0]['subject']})", s.lines, s.commands) for s in details)
    title = _digest_title(latest, order[0][1], len(groups[order[0]]))
    return Layout(title, tuple(sections), latest[0]["url"].partition("#")[0])


def _digest_title(latest: Sequence[Obj], cause: str, sharing: int) -> str:
    counts = Counter(n["status"] for n in latest)
    word = latest[0]["route"] if counts["firing"] else "update" if counts["update"] else "resolved"
    down = sum(n["down"] and n["status"] != "resolved" for n in latest)
    parts = [f"{counts[kind]} {name}" for kind, name in KINDS.items() if counts[kind]] + [f"{down} down"] * bool(down)
    since = min(n["since"] for n in latest)[:16].replace("T", " ")
    clusters = ", ".join(sorted({n["cluster"] for n in latest})[:3])
    title = f"{word.upper()} {len(latest)} incidents in {clusters} ({', '.join(parts)}) since {since} UTC"
    return f"{title}; {sharing} with one cause: {cause}" if cause and sharing > 1 else title


# Notifications as plain text, as the headers of a mail, and as a message of Slack (Block Kit).

MAX_SUBJECT, MAX_REFERENCES = 200, 20
MAX_BLOCKS, MAX_BLOCK_TEXT = 50, 3000
"""The limits of Slack. It refuses a message that exceeds one."""
MAX_SLACK_TEXT, MAX_SLACK_LINE = 12_000, 1200


def text_of(notifications: Sequence[Obj]) -> str:
    layout = layout_of(notifications)
    # Commands are not indented, so that one of several lines can be pasted.
    sections = ("\n".join((f"{s.heading}:", *(f"  {line}" for line in s.lines), *s.commands)) for s in layout.sections)
    return "\n\n".join(filter(None, (layout.title, *sections, layout.url))) + "\n"


def key_of(notifications: Sequence[Obj]) -> str:
    """Return a name that is the same in each attempt to deliver them."""
    ids = [notification["id"] for notification in notifications]
    return ids[0] if len(ids) == 1 else "digest-" + hashlib.sha256(" ".join(ids).encode()).hexdigest()[:16]


def mail_headers(notifications: Sequence[Obj], domain: str) -> dict[str, str]:
    """Each mail refers to the first one of its incident and route, so that mail programs show them as a thread (RFC 5322)."""
    own = f"<{key_of(notifications)}@{domain}>"
    firsts = dict.fromkeys(f"<{n['incident']}-{n['route']}-1@{domain}>" for n in notifications)
    references = [first for first in firsts if first != own][:MAX_REFERENCES]
    # An encoded word in a label would be decoded, with any line breaks in it.
    subject = layout_of(notifications).title.replace("=?", "= ?")[:MAX_SUBJECT]
    headers = {"Subject": subject, "Message-ID": own, "Auto-Submitted": "auto-generated"}
    return headers | ({"In-Reply-To": references[-1], "References": " ".join(references)} if references else {})


def slack_message(notifications: Sequence[Obj]) -> Obj:
    layout = layout_of(notifications)
    title = _escaped(layout.title)
    texts, room = [f"*{title}*"], MAX_SLACK_TEXT
    for section in layout.sections:
        text = _slack_section(section)
        room -= len(text)
        if room < 0 or len(texts) == MAX_BLOCKS - 2:
            texts.append("_See the page for more._")
            break
        texts.append(text)
    if layout.url:
        texts.append(f"<{_escaped(layout.url)}|Open in Quorate>")
    # Unless a text is verbatim, Slack makes a mention of "@channel" in a log line.
    blocks = [{"type": "section", "text": {"type": "mrkdwn", "text": text, "verbatim": True}} for text in texts]
    return {"text": title, "blocks": blocks, "unfurl_links": False}


def _slack_section(section: Section) -> str:
    text = f"*{_escaped(section.heading)}*"
    room = MAX_BLOCK_TEXT - 100
    for number, line in enumerate(map(_escaped, section.lines)):
        if len(text) + len(line) > room:
            return f"{text}\n_and {len(section.lines) - number} more_"
        text += f"\n{line}"
    if not section.commands:
        return text
    commands = _entities("\n".join(section.commands))
    if len(text) + len(commands) > room or "```" in commands:
        return f"{text}\n_See the page for the commands: Slack cannot show them unchanged._"
    return f"{text}\n```\n{commands}\n```"


def _escaped(text: str) -> str:
    escaped = _entities(text)
    if len(escaped) <= MAX_SLACK_LINE:
        return escaped
    cut = escaped[:MAX_SLACK_LINE]
    return (cut.rpartition("&")[0] if "&" in cut[-4:] else cut) + "…"


def _entities(text: str) -> str:
    """Mentions and links are written in angle brackets."""
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")


# A test incident, for checking a destination.

NAME = "QuorateTestNotification"


def trial_notifications(is_page: bool, now: Instant) -> list[Obj]:
    """Return its first message and its last, so that nothing stays open at the receiver."""
    alert = FiringAlert(
        NAME, "critical" if is_page else "info", now, "Nothing is wrong. `quorate alerts notify` has sent this."
    )
    first, last = (
        Thread(
            f"test{now:x}",
            "page" if is_page else "ticket",
            now,
            now,
            (alert,),
            Report(now, number, False, None, "", (), ()),
        )
        for number in (1, 2)
    )
    messages = (Message("firing", first), Message("resolved", last))
    return [notification_of(message, Situation(NAME, (alert,)), now, "", "") for message in messages]
