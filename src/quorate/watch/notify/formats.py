"""Notifications as plain text, as the headers of a mail, and as a message of Slack (Block Kit)."""

import hashlib
from collections.abc import Sequence

from quorate.kube import Obj
from quorate.watch.notify.layout import Section, layout_of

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
