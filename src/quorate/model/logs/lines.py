"""Parse container logs into messages, without runtime and logger prefixes, colours, stack frames and passwords.

Handles the prefixes of CRI runtimes, Docker and kubectl, JSON logs, logfmt, klog and plain text.
"""

import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, Literal, NamedTuple

from quorate.kube.clock import Instant
from quorate.kube.names import strings_in
from quorate.kube.regexes import lazy_regex
from quorate.model.command import without_placeholders
from quorate.model.events import instant
from quorate.model.logs.times import named_time
from quorate.model.redaction import redact
from quorate.software.literals import alternatives_of, may_match

Level = Literal["fatal", "error", "warning", "info", ""]


class LogLine(NamedTuple):
    """A message. `level` is "" if the line names none. `is_frame`: it is a stack frame. `took`: a duration that it states, in seconds.

    `details`: the other fields of a structured error, to quote it. Phrases are not looked for in them.
    """

    text: str
    level: Level = ""
    at: Instant | None = None
    is_frame: bool = False
    took: float | None = None
    details: str = ""

    @property
    def quoted(self) -> str:
        return f"{self.text} ({self.details})" if self.details else self.text


COLOUR = lazy_regex(r"\x1b\[[0-9;?]*[ -/]*[@-~]|\x1b\][^\x07]*\x07")
_TIME = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)"
RUNTIME = lazy_regex(rf"({_TIME}) (?:stdout|stderr) ([FP]) ?(.*)", re.S)
"""The CRI's log format; P marks a part of a longer line."""
KUBECTL = lazy_regex(rf"(?:\[pod/\S+\] )?(?:({_TIME}) )?(.*)", re.S)
"""`kubectl logs --prefix --timestamps`."""
JOURNAL = lazy_regex(r"[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \S+ [\w.@-]+\[\d+\]: ")
"""The prefix of journalctl: "Nov 02 21:31:04 node-1 k3s[849]: "."""
KLOG = lazy_regex(r"([IWEF])\d{4} \d\d:\d\d:\d\d\.\d+\s+\d+ [\w./-]+:\d+\] (.*)", re.S)
STAMP = lazy_regex(
    r"""(?:(?:[DIWEFA],\ )?\[?(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d)(?:[.,:]\d+)?\ ?(?:Z|(?!INFO?|WARN|WRN|ERR|CRIT|DBG|FTL|LOG|NOTE)[A-Z]{3,4}\b|[+-]\d\d:?\d\d|\#\d+)?\]?\ ?
    |\d+:[A-Z]\ \d\d\ \w{3}\ \d{4}\ [\d:.]+\ ([\#*.-])\ )(?:\[\d+\]:?\ )?""",
    re.X,
)
"""A timestamp with its zone (not a level) and a process id.

Redis writes "1:M 18 Dec 2026 02:40:11.101 # ", where # marks a warning, Ruby "W, [2026-12-18T02:40:11.101 #1]  WARN --
: ".
"""
LOGGER = lazy_regex(r"^\s*[A-Z]{4,5} +(?:\d+ --- (?:\[[^\]]*\] ?)+ *\S+ +|-- [^\s:]*): ")
"""Level, process id, threads and class of Spring Boot's loggers; level and program of Ruby's."""
PAIR = lazy_regex(r'(?<![\w.@-])([\w.@-]+)=("(?:[^"\\]|\\.)*(?:"|$)|\S*)(?:\s+|$)')
FRAME = lazy_regex(
    r"""\s+at\ |\s*\.\.\.\ \d+\ (?:more|common\ frames)|Traceback\ \(most|\s+File\ ".*",\ line\ \d+|\s+[~^]+\s*$
    |goroutine\ \d+|\s+/\S+:\d+(?:\ \+0x[0-9a-f]+)?$|[\w./*()-]+\((?:|\.\.\.|\{?0x.*)\)$|created\ by\ |exit\ status\ \d+$|\s+from\ .*:\d+:in\ 
    |\#\d+\ |\s+thrown\ in\ |Stack\ trace:|stack\ backtrace:|note:\ run\ with\ `RUST_BACKTRACE|\s+\d+:\s+(?:0x[0-9a-f]+|[\w<>:]+)""",
    re.X,
)
COLLECTED = lazy_regex(
    r'\s*"?(?:textPayload"?: *"(?P<text>.*?)"?,?|(?:severity|insertId|logName|receiveTimestamp)"?: *"[^"]*",?)\s*'
)
"""A field of a Google Cloud Logging record on its own line. That collector labels all of stderr as errors."""
GONE = lazy_regex(
    r"""unable\ to\ retrieve\ container\ logs|failed\ to\ try\ resolving\ symlinks|previous\ terminated\ container
    |Error\ from\ server\ \((?!ServiceUnavailable|NotFound\):\ (?!pods?\b|namespaces|the\ )|[^\n]{1,1500}\):\ error\ when)|is\ waiting\ to\ start:""",
    re.X,
)
"""The text that appears in place of a log that could not be retrieved."""

DETAIL = lazy_regex(r"(?:[\w-]+: )?(?:detail|hint): +|Code: \d{3}\. Errors:", re.I)
"""The start of a continuation line in PostgreSQL and its tools, and in Vault below a request URL."""

CONTINUED = lazy_regex(r"\s+\| ?|\s+error=\s*$")
"""How Vault, Consul and Nomad write an error of several lines below their message."""

TOOK = lazy_regex(
    r"""(?:\b(?:in|took)\ |(?:duration|latency|elapsed|took|(?:response|request)_?time)_?(?P<named>ms|us|ns|s|sec|seconds)?"?\ ?[=:]\ ?"?)
    (?P<number>\d+(?:\.\d+)?)\ ?(?P<unit>ms|µs|us|ns|s|sec|seconds)?(?![\w.])""",
    re.X | re.I,
)
"""The duration of a request, in text or in a field. It needs a unit, after the number or in the name of the field."""
_SECONDS = {"ms": 1e-3, "µs": 1e-6, "us": 1e-6, "ns": 1e-9}

LONGEST = 2000
"""The maximum characters read of a message: some programs print whole files in one line, which is slow to search."""

LONGEST_RECORD = 100_000
"""The maximum characters of a line, which may be a JSON record with a stack trace."""

KNOWN_LINES = 1 << 12
"""The size of the cache of parsed lines: pods of one workload log the same lines, and many programs repeat themselves.
"""

MESSAGES = ("message", "msg", "@m", "@mt", "event", "text", "short_message", "body", "log")
ERRORS = lazy_regex(r"err|exception|cause|stack|trace|detail|reason|attr", re.I)
CONTROLLER = frozenset(("controller", "controllerKind", "reconciler kind", "reconcileID", "providerName"))
"""Fields that only controllers write."""
OBJECTS = ("ingress", "namespace", "name", "serviceName", "servicePort", "routerName")
"""Their fields with the names of objects."""
LEVELS = ("error_severity", "level", "severity", "lvl", "log.level", "levelname", "@l", "s", "loglevel")
TIMES = ("time", "ts", "@timestamp", "timestamp", "@t", "t")
STATUSES = ("status", "status_code", "statusCode", "response_code")
BOILERPLATE = lazy_regex(
    r"(?i)^(?:pid|v|c|ctx|id|hostname|service|app|version|caller|logger\w*|thread\w*|source|line|func\w*|\w*_?(?:request|span|trace)_?id)$"
)
"""Fields that every record of a program has."""
NAMED_LEVEL = lazy_regex(
    r"""\b(?:(FATAL|PANIC|CRITICAL|EMERG|SEVERE|CRIT)|(ERROR|ERR)|(WARN|WARNING)|(INFO|DEBUG|TRACE|NOTICE|LOG))\b
    |\[(?:(fatal|panic|critical|emerg|crit|alert)|(error|err)|([Ww]arn|[Ww]arning)|(info|debug|trace|notice|[Nn]ote|System))\]
    |^(?:(fatal|panic|critical)|(error)|(warn|warning)|(info|debug))\b
    |^(?:(C)|(E)|(W)|([NID]))\ \|\ """,
    re.X,
)
DEBUG = lazy_regex(r"""^[^a-z]*\b(?:DEBUG|TRACE)\b|level"?[=:] ?"?(?i:debug|trace)\b""")
"""Such lines go on whatever fails, and would bury the errors."""
SHORT_LEVELS: Mapping[str, Level] = {
    "F": "fatal",
    "E": "error",
    "W": "warning",
    "I": "info",
    "60": "fatal",
    "50": "error",
    "40": "warning",
    "30": "info",
}
"""As klog and MongoDB write them, and the numbers of pino and bunyan."""
_ORDER: tuple[Level, ...] = ("fatal", "error", "warning", "info")


def searcher(pattern: re.Pattern[str]) -> Callable[[str], re.Match[str] | None]:
    """Return a cached search function for a pattern (without re.X) in log lines."""

    def search(text: str) -> re.Match[str] | None:
        return pattern.search(text) if may_match(alternatives_of(pattern.pattern), text.lower()) else None

    return lru_cache(maxsize=KNOWN_LINES)(search)


def parse_lines(lines: Iterable[str]) -> list[LogLine]:
    """Return the messages of a log in order. Empty if the lines only say that there is no log."""
    out: list[LogLine] = []
    for at, text in _whole_lines(lines):
        for line in _known_messages(text) if len(text) <= LONGEST else _messages(text):
            if line.level == "info" and DEBUG.search(text, 0, 120):
                continue
            # The source line below a Python stack frame belongs to it.
            below = text[:1].isspace() and bool(out) and out[-1].text.startswith('File "')
            if out and text[:1].isspace() and (more := CONTINUED.match(text)):
                out[-1] = out[-1]._replace(text=f"{out[-1].text} {_clean(text[more.end() :])}".rstrip()[:LONGEST])
            elif out and DETAIL.match(line.text):
                out[-1] = out[-1]._replace(text=f"{out[-1].text}. {line.text}"[:LONGEST])
            elif out and text[:1].isspace() and _continues(out[-1], line):
                out[-1] = out[-1]._replace(text=f"{out[-1].text}; {line.text}")
            elif below or (at and not line.at):
                out.append(line._replace(at=line.at or at, is_frame=below or line.is_frame))
            else:
                out.append(line)
    return out


def _continues(error: LogLine, line: LogLine) -> bool:
    """Whether an indented line belongs to the error above it."""
    is_plain = not (line.level or line.is_frame or line.at or error.is_frame)
    return is_plain and error.level in ("error", "fatal") and len(error.text) + len(line.text) < LONGEST // 4


def _whole_lines(lines: Iterable[str]) -> Iterator[tuple[Instant | None, str]]:
    """Yield each line with its time, as the container wrote it."""
    part = ""
    for line in lines:
        at, text, ends = _known_line(line) if len(line) <= LONGEST else _line(line)
        if ends is None:
            yield at, text
            continue
        part += text
        if ends:
            yield at, part
            part = ""


def _line(raw: str) -> tuple[Instant | None, str, bool | None]:
    """Return the time and the text of a line, and whether it ends a message; None if it is one alone."""
    line = (COLOUR.sub("", raw) if "\x1b" in raw else raw).rstrip("\r\n")
    if line.startswith('{"log":') and isinstance(entry := _json(line), dict) and "stream" in entry:
        return instant(entry.get("time")), str(entry["log"]).rstrip("\n"), None
    if found := RUNTIME.fullmatch(line):
        return instant(found[1]), found[3], found[2] == "F"
    if found := COLLECTED.fullmatch(line):
        return None, found["text"] or "", None
    found = KUBECTL.fullmatch(line)
    assert found is not None  # it matches any text
    return instant(found[1]), found[2], None


_known_line = lru_cache(maxsize=KNOWN_LINES)(_line)


@lru_cache(maxsize=KNOWN_LINES)
def _known_messages(text: str) -> tuple[LogLine, ...]:
    return tuple(_messages(text))


def _messages(text: str) -> Iterator[LogLine]:
    """Yield the messages of a line, with the time if the line itself names it."""
    if found := JOURNAL.match(text):
        text = text[found.end() :]
    if not text.strip() or GONE.match(text):
        return
    text = redact(text[:LONGEST_RECORD])  # redact now, while values still have their keys and nothing is truncated
    fields = _passed_on(_fields(text if text.startswith("{") else text[:LONGEST]))
    if isinstance(fields.get("textPayload"), str):
        yield from _messages(fields["textPayload"])
        return
    if fields:
        level = _level(str(_first(fields, LEVELS) or ""))
        time = _first(fields, TIMES)
        at = instant(time.get("$date") if isinstance(time, dict) else time if isinstance(time, str) else None)
        texts = _texts(fields)
        about = _about(fields) if level in ("fatal", "error", "warning") else ""
        has_failed = level in ("fatal", "error") or any(str(fields.get(key)).startswith("50") for key in STATUSES)
        message = _clean(": ".join(t for t in texts if "\n" not in t) + about)
        is_frame = bool(len(texts) == 1 and texts[0][:1].isspace() and FRAME.match(texts[0][:LONGEST]))
        yield LogLine(message, level, at, is_frame, _took(text), _details(fields) if has_failed else "")
        # A stack trace in a field has several lines.
        lines = [w for t in texts if "\n" in t for w in t.split("\n") if w.strip()]
        yield from (LogLine(_clean(w), level, at, bool(FRAME.match(w))) for w in lines)
        return
    text = text[:LONGEST]
    if found := KLOG.match(text):
        yield LogLine(_clean(found[2]), SHORT_LEVELS[found[1]])
        return
    logged_at: Instant | None = None
    mark: Level = ""
    line = text
    if found := STAMP.match(text):
        logged_at = instant(re.sub(r"[/ ]", "-", found[1][:10]) + "T" + found[1][11:] + "Z") if found[1] else None
        mark = "info" if found[2] and found[2] != "#" else ""
        text = text[found.end() :]
    logged_at = logged_at or named_time(line)
    yield LogLine(
        _clean(LOGGER.sub("", text)), mark or _level(text[:60]), logged_at, bool(FRAME.match(text)), _took(text)
    )


def _took(text: str) -> float | None:
    found = TOOK.search(text[:LONGEST])
    if found is None or not (unit := found["unit"] or found["named"]):
        return None
    return float(found["number"]) * _SECONDS.get(unit.lower(), 1)


def _json(text: str) -> Any:
    try:
        return json.loads(without_placeholders(text))
    except (ValueError, RecursionError):
        return None


def _fields(text: str) -> Mapping[str, Any]:
    """Return the fields of a JSON or logfmt line; empty for other lines."""
    if text.startswith("{"):
        found = _json(text)
        return found if isinstance(found, dict) else {}
    if not PAIR.match(text):
        return {}
    # A value that was cut off has no quote at its end.
    fields = {k: _json(v) or v.strip('"') if v.startswith('"') else v for k, v in PAIR.findall(text)}
    return fields if any(k.lower() in ("msg", "message", "err", "error") for k in fields) else {}


def _passed_on(fields: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the fields of a PostgreSQL message in its plain form ("FATAL:  ..."), also from a collector's record.

    CloudNativePG logs it as {"level": "info", "msg": "record", "record": {"error_severity": "FATAL", "message": ...}}.
    """
    if isinstance(payload := fields.get("jsonPayload"), dict):
        fields = payload
    inner = fields.get("record") if fields.get("msg") == "record" else fields
    if not isinstance(inner, dict) or "error_severity" not in inner:
        return fields
    return {
        **fields,
        **inner,
        "msg": "",
        "message": f"{inner['error_severity']}:  {inner.get('message', '')}",
        "record": "",
    }


def _first(fields: Mapping[str, Any], keys: Iterable[str]) -> Any:
    return next((fields[k] for k in keys if fields.get(k)), None)


def _texts(fields: Mapping[str, Any]) -> list[str]:
    """Return the message, and then what the fields say about an error."""
    found = _first(fields, MESSAGES)
    out = _texts(found) if isinstance(found, dict) else [str(found)] if found else []
    for key, value in fields.items():
        if key in MESSAGES or key in LEVELS or not ERRORS.search(key) or (key == "stacktrace" and ".go:" in str(value)):
            continue  # Go's loggers add where they were called, not what was wrong
        out += filter(None, strings_in(value))
    return list(dict.fromkeys(out)) or [str(v) for v in fields.values() if isinstance(v, str)]


def _details(fields: Mapping[str, Any]) -> str:
    others = {
        k: v
        for k, v in fields.items()
        if k not in (*MESSAGES, *LEVELS, *TIMES) and not (ERRORS.search(k) or BOILERPLATE.search(k))
    }
    return _clean(" ".join(f"{k}={v if isinstance(v, str) else json.dumps(v)}" for k, v in others.items() if v))[:200]


def _about(fields: Mapping[str, Any]) -> str:
    """Return the objects that a controller names beside its message: " [Pod shop/web-0]"; "" for other programs."""
    if not CONTROLLER & fields.keys():
        return ""
    found = [
        f"{key} {'/'.join(filter(None, (value.get('namespace'), value['name'])))}"
        for key, value in fields.items()
        if isinstance(value, dict)
        and isinstance(value.get("name"), str)
        and isinstance(value.get("namespace", ""), str)
    ]
    found = found or [f"{key} {fields[key]}" for key in OBJECTS if isinstance(fields.get(key), str) and fields[key]]
    return f" [{', '.join(found)}]" if found else ""


def _level(text: str) -> Level:
    found = NAMED_LEVEL.search(text)
    return SHORT_LEVELS.get(text, "") if found is None else _ORDER[((found.lastindex or 1) - 1) % 4]


def _clean(text: str) -> str:
    """Return the text without passwords and escaped quotes."""
    return redact(text.strip()[: 2 * LONGEST].replace('\\"', '"'))[:LONGEST]


LASTING, LAST_LINES = 3, 12


def lasting_lines(lines: Sequence[LogLine], pattern: re.Pattern[str]) -> list[LogLine]:
    """Return the matching lines if the log ends with one or they recur up to its end; else none."""
    messages = [w for w in lines if not w.is_frame]
    found = [w for w in messages if pattern.search(w.text)]
    if not found or found[-1] not in messages[-LAST_LINES:]:
        return []
    return found if len(found) >= LASTING or (found[-1] is messages[-1] and found[-1].level == "fatal") else []
