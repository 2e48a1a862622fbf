"""What a notification says: as JSON for the webhook, and from that as text, mail and Slack message. See docs/notify.md."""

import hashlib
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from urllib.parse import quote, urlsplit

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.times import human_duration, time_text
from quorate.model.finding import Finding
from quorate.report.document import Code, plain
from quorate.watch.notify.policy import FiringAlert, Message, Report, Situation, Thread
from quorate.watch.notify.subjects import FOREIGN
from quorate.watch.state import problem_data

# A notification as JSON: the body of the webhook, and the source of all other formats. docs/notify.md describes the fields.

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


def _finding(problem: Finding) -> Obj:
    data = problem_data(problem)
    texts = {name: one_line(data[name]) for name in ("cause", "title", "headline", "remedy", "risk", "diagnose")}
    lists = {name: [*map(one_line, data[name])] for name in ("evidence", "others")}
    # A command is never cut: half of one may do something else.
    commands = ["\n".join(Code(command).lines) for command in data["commands"]]
    return {**texts, **lists, "commands": commands, "since": time_text(data["since"])}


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
    return 3 * MINUTE if after_digest and all(n["kind"] != "firing" for n in waiting) else 30 * SECOND


def layout_of(notifications: Sequence[Obj]) -> Layout:
    """The notifications are of one route, the oldest first."""
    # Only the latest state of each workload is shown. One whose first message is among them is still new.
    latest: dict[str, Obj] = {}
    for n in notifications:
        is_new = n["kind"] == "update" and latest.get(n["workload"], n)["kind"] == "firing"
        latest[n["workload"]] = (
            {**n, "kind": "firing", "title": f"{n['route'].upper()} {_untitled(n)}"} if is_new else n
        )
    if len(latest) > 1:
        return _digest(list(latest.values()))
    (one,) = latest.values()
    sections = (Section("Changed", tuple(one["changes"])), *_details(one))
    return Layout(one["title"], tuple(s for s in sections if s.lines or s.commands), one["url"])


def _details(notification: Obj) -> Iterator[Section]:
    finding, alerts = notification["finding"], notification["alerts"]
    if notification["kind"] == "resolved":
        yield Section("The cause was", _some(notification["lastCause"]))
        yield Section("The alerts were", _some(", ".join(alert["name"] for alert in alerts)))
        return
    if finding is not None:
        yield Section("Cause" if finding["cause"] else "No cause was found", (finding["headline"],))
        yield Section("Evidence", tuple(finding["evidence"]))
        yield Section(
            "Remedy" if finding["cause"] else "To learn more", _some(finding["remedy"]), tuple(finding["commands"])
        )
        yield Section("Risk", _some(finding["risk"]))
        yield Section("Also wrong", tuple(finding["others"]))
    elif notification["down"]:
        yield Section("Cause", ("Not known yet. An update follows if the diagnosis finds one.",))
    lines = [": ".join(_some(f"{a['name']} ({a['severity']})", a["summary"])) for a in alerts[:MAX_SHOWN_ALERTS]]
    yield Section(
        "Alerts", (*lines, *_some(f"and {len(alerts) - MAX_SHOWN_ALERTS} more" if alerts[MAX_SHOWN_ALERTS:] else ""))
    )
    yield Section("The whole diagnosis", commands=_some(finding["diagnose"] if finding else ""))


def _some(*texts: str) -> tuple[str, ...]:
    return tuple(filter(None, texts))


def _untitled(notification: Obj) -> str:
    """Return the title without its first word, which says the kind."""
    return str(notification["title"].partition(" ")[2])


def _digest(latest: Sequence[Obj]) -> Layout:
    groups: dict[tuple[str, str], list[Obj]] = {}
    for n in sorted(latest, key=lambda n: (not n["down"], n["workload"])):
        cause = "" if n["kind"] == "resolved" or not n["finding"] else n["finding"]["title"]
        groups.setdefault((n["kind"], cause), []).append(n)
    order = sorted(groups, key=lambda key: (list(KINDS).index(key[0]), -len(groups[key]), not key[1]))
    sections = []
    for number, (kind, cause) in enumerate(order):
        group = groups[kind, cause]
        lines = tuple(". ".join(_some(_untitled(n), " ".join(n["changes"]))) for n in group)
        sections.append(Section(": ".join(_some(f"{len(group)} {KINDS[kind]}", cause)), lines))
        if number < MAX_GROUPS and kind != "resolved" and (cause or len(group) == 1):
            details = (s for s in _details(group[0]) if s.lines or s.commands)
            sections += (Section(f"{s.heading} ({group[0]['workload']})", s.lines, s.commands) for s in details)
    title = _digest_title(latest, order[0][1], len(groups[order[0]]))
    return Layout(title, tuple(sections), latest[0]["url"].partition("#")[0])


def _digest_title(latest: Sequence[Obj], cause: str, sharing: int) -> str:
    counts = Counter(n["kind"] for n in latest)
    word = latest[0]["route"] if counts["firing"] else "update" if counts["update"] else "resolved"
    down = sum(n["down"] and n["kind"] != "resolved" for n in latest)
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
            texts.append("_The rest is on the page._")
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
        return f"{text}\n_The commands are on the page: they cannot be shown here as they are._"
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


# A made-up incident, for trying a destination.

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
