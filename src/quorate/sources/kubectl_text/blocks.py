"""Split pasted text into blocks of one form each (a table, a description, a manifest, a log), and find when it was printed."""

import html
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Literal

from quorate.kube.api_resources import APIResource
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import parse_time
from quorate.sources.kubectl_text.commands import Command, is_prompt, parse_command
from quorate.sources.kubectl_text.descriptions import is_within_data
from quorate.sources.kubectl_text.events import parse_event_row
from quorate.sources.kubectl_text.fields import described_time, kind_named, parse_age, times_in
from quorate.sources.kubectl_text.tables import is_header, parse_bare_row

# Split pasted text into blocks of one form each: a table, a description, a manifest, or a log.

Form = Literal["manifest", "description", "table", "events", "rows", "log", "text"]

_ESCAPES = lazy_regex(r"\x1b\[[0-9;?]*[A-Za-z]|\x1b\][^\x07]*\x07|[\u200b\ufeff]")
MAX_GAP = 300
"""The longest run of spaces that is kept: no column is wider, and longer runs are slow to search."""
_LONG_GAP = lazy_regex(rf"[ \t]{{{MAX_GAP},}}")
_LINK = lazy_regex(r"\[(https?://[^\]\s]{1,500})\]\(https?://[^)\s]{1,500}\)")
"""A URL that an editor has turned into a link."""
_LOOKUP = ("Address", "Non-authoritative answer", "** server")
"""The prefix of nslookup's lines above a name."""
_TAGS = lazy_regex(r"</?(?:pre|code|p|div|span|details|summary|br|blockquote)\b[^>\n]{0,200}/?>", re.I)
_FENCE = lazy_regex(r"^\s*(?:`{3,}|\{code\b.*\}|\{noformat\})|^ {0,3}~{3,}[\w -]*$")
"""Tildes that are indented further underline a call in a traceback of Python."""
_FENCED_LINE = lazy_regex(r"^\s*`{3,}([^`]+)`{3,}\s*$")
_EMPHASISED = lazy_regex(r"\s*\*\*([a-z0-9][a-z0-9.-]+(?:\s+[^\s*]+){3,})\s*\*\*\s*$")
"""A table row in bold or italics."""
_BESIDE_FENCE = lazy_regex(r"^\s*`{3,}\s*(\S+\s+\S+\s+\S.*)$")
"""Text on the line of an opening fence: more than a language name and an option."""
_HEADING = lazy_regex(r"#{1,6} (?:\[[\w/ -]+\]:? )?[A-Z][\w'.]*[ :]|# \[[\w/ -]+\]:? ")
"""A heading or a comment, as opposed to a prompt with a command."""
_TITLE = lazy_regex(r"# \w\S*(?: [\w\"'`(]\S*){3}")
"""A title, not a command: several words without an option, above an empty line."""
_FRAME = lazy_regex(r"^\s*[│┃|║]\s?(.*?)\s*[│┃|║]?\s*$|^[\s┌┐└┘├┤─━═╔╗╚╝╭╮╰╯]*[─━═]{3}.*$")
_QUOTED = lazy_regex(r"^\s{0,3}(?:> ?)+")
_HELM_KIND = lazy_regex(r"==> (?:\S+/)?([A-Z]\w+)(?:\(\w+\))?\s*$")
"""The line above each table of `helm status`."""
LOG_MARK = lazy_regex(r"^==== START logs for container (\S+) of pod (\S+?)/(\S+) ====$")

_MANIFEST = lazy_regex(
    r"(?:- )?(?:apiVersion|kind): *['\"]?[\w./-]+['\"]?\s*$|(?:items|metadata|spec|status):\s*$|[{\[]\s*$|\{\s*\""
    r"|\"?(?:conditions|containerStatuses|state|lastState|containers)(?:\":\s*[{\[]|:\s*$)"
)
_DESCRIPTION = lazy_regex(r"Name:\s+\S")
_PART = lazy_regex(
    r"(?:Init )?Containers:$|(?:Last )?State:\s+(?:Running|Waiting|Terminated)$|Restart Count:\s+\d+$|Exit Code:\s+\d+$"
    r"|Controlled By:\s+[A-Z]\w+/\S+$|Status:\s+(?:Pending|Running|Failed|Succeeded|Terminating)\b"
    r"|Taints:\s+\S+:No[A-Z]|Conditions:$|Type\s+Status\s+LastHeartbeatTime\b"
    r"|(?:\w+Pressure|OutOfDisk|NetworkUnavailable|Ready)\s+(?:True|False|Unknown)\s+\w{3}, \d\d \w{3} \d{4} "
)
"""Lines of a description of which the beginning was not pasted."""
_EVENTS = lazy_regex(r"Events:|Type\s+Reason\s+Age\s+From\s+Message|FirstSeen\s+LastSeen\s+Count\s")
LOG_LINE = lazy_regex(
    r"\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d|[IWEF]\d{4} \d\d:\d\d|\{\"(?:@?timestamp|time|ts|t|level|severity|msg|message)\"|"
    r"\{\"[\w.@]{1,20}\": ?\"[^\"]{0,60}\", ?\"(?:@?timestamp|time|ts|level|severity|log\.level)\"|"
    r"(?:level|lvl|ts|time|t|logger|caller)=[\"\w]\S* \w+=|"
    r"\[?(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|CRITICAL|SEVERE)\b|panic: |Traceback \(most recent|Exception in thread|"
    r"\d+:[A-Z] \d\d \w{3} \d{4} |\[\d+\] \d{4}/\d\d/\d\d |(?:\w+ )?\d\d:\d\d:\d\d\.\d\d [A-Z]{4,5} +==> |"
    r"[A-Z][a-z]{2}, [A-Z][a-z]{2} \d+ \d{4} .{,15}\| "
    r"|[\da-f.:]+ - (?:\S+ - )?\S+ \[\d\d/\w{3}/\d{4}:"
)
"""The beginning of a line that a program logged. Redis, NATS, Bitnami's images and the pages of Rancher have forms of their own."""


@dataclass(slots=True)
class Block:
    """Lines of one form, below the command that printed them if the text has it. `fenced`: it is marked as output.

    `is_understood`: it has objects or events. The reader sets it.
    """

    form: Form
    command: Command | None = None
    lines: list[str] = field(default_factory=list)
    fenced: bool = False
    is_understood: bool = False

    @property
    def text(self) -> str:
        return "\n".join(self.lines)

    @property
    def requested_kind(self) -> APIResource | None:
        """The kind that its command names, if that names one."""
        return self.command.kinds[0] if self.command is not None and len(self.command.kinds) == 1 else None


def blocks(text: str) -> Iterator[Block]:
    """Yield the blocks of a text in their order."""
    for command, lines, fenced in _parts(_clean(text)):
        yield from _split(command, lines, fenced=fenced)


_FOLDED = lazy_regex(r"^( *(?:- )?message: )'((?:[^'\n]|''|\n +(?=\S)){1,4000})'$", re.M)
"""A message that YAML has put on several lines."""
_BREAK = lazy_regex(r"\n +")


def _clean(text: str) -> str:
    text = _ESCAPES.sub("", text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " "))
    text = text.replace("\u201c", '"').replace("\u201d", '"')  # as editors write quotes
    text = _LINK.sub(r"\1", _LONG_GAP.sub(" " * MAX_GAP, text))
    if "message: '" in text:
        text = _FOLDED.sub(lambda m: _BREAK.sub(" ", m[0]), text)
    if "&lt;" in text or "&quot;" in text or "&#" in text or "&gt;" in text:
        text = html.unescape(_TAGS.sub("\n", text) if "&lt;" in text else text)
    return text


def _parts(text: str) -> Iterator[tuple[Command | None, list[str], bool]]:
    """Yield the text between fences and prompts, without its common indentation, quote marks and frames."""
    command: Command | None = None
    lines: list[str] = []
    is_fenced = False
    raws = text.split("\n")
    for raw, below in zip(raws, [*raws[1:], ""], strict=True):
        line = raw
        if line[:4].lstrip().startswith(">") and not line.startswith(
            ">>> '"
        ):  # Redis quotes its configuration this way
            line = _QUOTED.sub("", line)
        if line[:40].lstrip()[:1] in "│┃║┌└├╔╚╭╰" and line.strip():
            framed = _FRAME.match(line)
            line = (framed[1] or "") if framed is not None else line
        if (whole := _FENCED_LINE.match(line)) is not None:
            lines.append(whole[1].strip())
            continue
        if (marked := _EMPHASISED.match(line)) is not None:
            line = marked[1]
        beside = _BESIDE_FENCE.match(line)
        if is_fenced and len(line) > 3 and line.endswith("```"):
            lines, line = [*lines, line.rstrip("`")], "```"
        if _FENCE.match(line):
            yield command, _dedented(lines), is_fenced
            # "```console" only opens. Text after a command's output is prose, not more of its log.
            is_fenced = not is_fenced or line.strip(" `~") not in ("", "{code}", "{noformat}")
            if any(map(LOG_LINE.match, lines)) if is_fenced else any(lines):
                command = None
            lines = [beside[1]] if beside is not None and is_fenced else []
            continue
        is_title = (
            not is_fenced and not below.strip() and _TITLE.match(line) is not None and parse_command(line) is None
        )
        is_comment = line.startswith("#") and is_within_data(lines)
        if is_comment:
            lines.append(line)
            continue
        if is_title or _HEADING.match(line):
            if not is_fenced:
                yield command, _dedented(lines), is_fenced
                command, lines = None, []
            lines.append(line)
            continue
        found = parse_command(line) if "k" in line or "c" in line else None
        listed = _HELM_KIND.match(line)
        if listed is not None:
            found = Command("helm", "get", kind_named(listed[1]))
        if found is not None or (
            is_prompt(line) and not line.startswith((" ", "<", ">>> '")) and not LOG_LINE.match(line)
        ):
            yield command, _dedented(lines), is_fenced
            lines, command = quoted_answer(line) if found is not None else [], found
            continue
        lines.append(line.rstrip())
    yield command, _dedented(lines), is_fenced


_TOOLS = ("kubectl ", "oc ", "k ", "docker ", "crictl ", "helm ", "sudo ", "journalctl ")


def quoted_answer(sentence: str) -> list[str]:
    """Return what a command has printed if a sentence quotes both: "`kubectl logs web` says `no route to host ...`"."""
    quoted = sentence.split("`")[1::2]
    at = next((i for i, part in enumerate(quoted) if part.startswith(_TOOLS)), len(quoted))
    return [part for part in quoted[at + 1 : at + 2] if part.count(" ") > 1 and not part.startswith(_TOOLS)]


def _dedented(lines: list[str]) -> list[str]:
    lines = [line.replace("\t", "    ") if line[:1] == "\t" else line for line in lines]
    margin = min((len(line) - len(line.lstrip()) for line in lines if line.strip()), default=0)
    return [line[margin:] for line in lines] if margin else lines


def _split(command: Command | None, lines: list[str], *, fenced: bool) -> Iterator[Block]:
    if command is not None and command.verb == "log":
        # Below an empty line another output may follow whose command was not pasted.
        pairs = pairwise(lines)
        end = next((i for i, (line, below) in enumerate(pairs, 1) if not line.strip() and _is_row(below)), len(lines))
        yield Block("log", command, lines[:end], fenced)
        if lines[end:]:
            yield from _split(None, lines[end:], fenced=fenced)
        return
    block = Block("text", command, fenced=fenced)
    for line in lines:
        form = _form_of(line, block)
        if form is not None:
            yield block
            block = Block(form, command, fenced=fenced)
        block.lines.append(line)
    yield block


def _is_row(line: str) -> bool:
    """Whether a line belongs to a table of kubectl."""
    return is_header(line.strip()) or "READY" in (parse_bare_row(line) or {})


def _form_of(line: str, block: Block) -> Form | None:
    """Return the form of the block that a line begins; None if it continues the present one."""
    stripped = line.strip()
    if not stripped:
        return "text" if block.form in ("table", "rows") else None
    indent = len(line) - len(line.lstrip())
    if LOG_MARK.match(stripped):
        return "log"
    if block.form == "log" or (block.form == "description" and is_within_data(block.lines)):
        return None
    if is_header(stripped):
        # The conditions of a description have a header of their own, in ordinary letters.
        return "table"
    is_answer = any(earlier.startswith(_LOOKUP) for earlier in block.lines[-3:])
    if (
        _DESCRIPTION.match(stripped)
        and not is_answer
        and (indent == 0 or block.form not in ("description", "manifest"))
    ):
        return "description"
    if block.form in ("description", "manifest"):
        return _form_after_object(line, block)
    if block.form in ("text", "table", "rows") and _PART.match(stripped):
        return "description"
    if block.form == "text" and LOG_LINE.match(stripped):
        return None
    if _MANIFEST.match(stripped):
        return "manifest"
    is_event = _EVENTS.match(stripped) is not None or parse_event_row(stripped) is not None
    if block.form == "events":
        # A message may have line breaks, and empty lines among its own.
        return None if is_event or indent or block.lines[-1].strip() else "text"
    if is_event:
        return "events"
    if block.form in ("text", "rows"):
        is_row = parse_bare_row(stripped) is not None
        return "rows" if is_row and block.form == "text" else "text" if block.form == "rows" and not is_row else None
    return None


def _form_after_object(line: str, block: Block) -> Form | None:
    """As `_form_of`, within a description or a manifest, whose indented lines may hold anything."""
    stripped, at_margin = line.strip(), not line[:1].isspace()
    if at_margin and LOG_LINE.match(stripped):
        return None if block.form == "manifest" and stripped.startswith("{") else "text"
    if block.form == "description":
        return "manifest" if at_margin and _MANIFEST.match(stripped) and "piVersion" in stripped else None
    if _EVENTS.match(stripped):
        return "events"
    return "manifest" if stripped == "---" or _begins_again(line, block) else None


def _begins_again(line: str, block: Block) -> bool:
    """Whether a manifest follows another without a separator: a top-level key repeats."""
    if not line.startswith(("apiVersion:", "kind:")):
        return False
    key = line[: line.index(":") + 1]
    return any(earlier.startswith(key) for earlier in block.lines)


# When a text was printed.

_STARTED = lazy_regex(r"^Start Time:\s+(.*)$", re.M)
_SCHEDULED = lazy_regex(r"^\s+Normal\s+Scheduled\s+(\S+)\s+default-scheduler", re.M)


def printing_time(text: str, found: Iterable[Block], written: Instant) -> Instant:
    """Return when the text was printed: from a moment given both as a time and as an age, else the latest time in it."""
    latest = max((at for at in times_in(text) if at <= written + 24 * HOUR), default=0)
    by_age, precision = max((_by_age(block) for block in found if block.form == "description"), default=(0, 0))
    if by_age and not by_age <= written <= by_age + precision:
        return max(by_age, latest)
    return written if not latest or latest <= written <= latest + HOUR else latest


def _by_age(block: Block) -> tuple[Instant, Duration]:
    """Return the time of a pod's description and its precision: it was scheduled about when the kubelet started it."""
    text = block.text
    start, scheduled = _STARTED.search(text), _SCHEDULED.search(text)
    begun = described_time(start[1]) if start is not None else None
    age = parse_age(scheduled[1]) if scheduled is not None else None
    if begun is None or age is None:
        return 0, 0
    return parse_time(begun) + age, HOUR if age >= 8 * HOUR else MINUTE if age >= 10 * MINUTE else 2 * SECOND
