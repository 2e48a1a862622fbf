"""What a person reads of one notification, or of a digest of many; and when a digest is due."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration

MAX_GROUPS, MAX_ALERTS = 6, 5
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
    lines = [": ".join(_some(f"{a['name']} ({a['severity']})", a["summary"])) for a in alerts[:MAX_ALERTS]]
    yield Section("Alerts", (*lines, *_some(f"and {len(alerts) - MAX_ALERTS} more" if alerts[MAX_ALERTS:] else "")))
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
