"""Find known error phrases in a container's log, with the values that they name, the most decisive first."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import takewhile

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import status_of, uid_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import LogLine, parse_lines, searcher
from quorate.model.logs.recovery_messages import AILING, CONNECTED, NOT, SERVING, THERE, WAITS, WORKS
from quorate.model.logs.wrapped_errors import innermost
from quorate.model.pod_state import has_outlived_crash
from quorate.software.log_phrases import GENERAL, KINDS, Phrase, PhraseIndex, built_in_files, built_in_index


@dataclass(frozen=True, slots=True)
class LogMessage:
    """Something that is wrong according to a log.

    kind       one of log_phrases.KINDS
    text       the line, without passwords
    names      what it names: host, port, user, file, variable, version ... (log_phrases.NAMES)
    count      how many lines match
    lines_after  how many other messages followed the last of them
    share      of all messages, 0 to 1
    at, first_at  when the last and the first of them were logged
    since      when its current run of repeats began
    gap        the longest recent pause between two of them
    """

    kind: str
    text: str
    phrase: Phrase
    names: Mapping[str, str] = field(default_factory=dict)
    count: int = 1
    lines_after: int = 0
    share: float = 1.0
    at: Instant | None = None
    first_at: Instant | None = None
    since: Instant | None = None
    gap: Duration = 0

    def named(self, what: str) -> str:
        """Return the host, port, user ... that the line names; "" if it names none."""
        return self.names.get(what, "")

    @property
    def subject(self) -> str:
        """Its subject: a host, or a record that is retried repeatedly. Another record is another problem."""
        return self.named("host") or self.named("offset")

    @property
    def meaning(self) -> str:
        """What is wrong, as exactly as is known."""
        return self.phrase.with_names(self.phrase.meaning, self.names) or KINDS[self.kind]


ADDRESS = lazy_regex(
    r"""(?<![\w./@-])(?:[a-z][\w+.-]*://(?:[^\s/@]*@)?|\w+@)?
    (?P<host>\[[0-9a-f:]+\]|(?=[\w.-]*[a-z.])[a-z0-9_](?:[\w.-]*[a-z0-9])?):(?P<port>\d{2,5})(?!\w|\.\w|:\d|->)""",
    re.X | re.I,
)
ERLANG = lazy_regex(r"\{to_address,\{\\?\"(?P<host>[\w.-]*\w)\.?\\?\",(?P<port>\d+)\}")
"""An address as Erlang programs write it: RabbitMQ, EMQX, CouchDB."""
LIBPQ = lazy_regex(r'server at "(?P<host>[^"]+)"(?: \([^)]*\))?, port (?P<port>\d+)')
"""An address as libpq writes it."""
SOURCE = lazy_regex(r"\.(java|go|py|js|ts|rb|php|cs|kt|scala|rs|cc?|cpp|h)$|^\d+\.\d+$", re.I)
"""File names before a line number look like hosts before a port."""
CLIENT_PORTS = 32768
"""The start of Linux's ephemeral port range. No server listens there: the NodePort range ends below it."""
LOOPBACK = ("localhost", "127.0.0.1", "[::1]", "::1")
PEER_KINDS = frozenset(
    {
        "refused",
        "unresolved",
        "login-denied",
        "too-many-connections",
        "read-only",
        "certificate",
        "tls-mismatch",
        "auth-method",
        "no-leader",
        "connection-gone",
        "gave-up",
        "server-error",
        "unknown-host",
    }
)
"""Kinds of errors about a server that the program calls."""
OF_REQUESTS = PEER_KINDS - {"gave-up"} | {
    "no-privilege",
    "missing-data",
    "migration",
    "key-refused",
    "signature",
    "too-many-files",
    "locked",
    "pool-empty",
    "too-slow",
    "too-many-requests",
    "forbidden",
    "full",
    "disk-full",
}
"""Kinds that a program logs for each request that fails, as long as they do."""
UNREACHED = ("refused", "connection-gone", "unresolved")
"""Kinds that clients log when a server is unreachable."""
OWN_STATES = ("replication", "archive")
"""Kinds that describe a server's own state. The same line may also give the reason, e.g. failed authentication."""
HARMLESS = "harmless"
"""The kind of messages that look like errors but are harmless."""
STOPS = lazy_regex(r"\bshut(ting)? ?down\b|\bstopp(ing|ed)\b|\bstepping down\b|\bexiting\b|\bbye\b", re.I)
"""Shutdown messages,"""
STOPPING = 6
"""with at most this many other lines in between."""
REQUEST = lazy_regex(
    r"\b(GET|HEAD|PUT|POST|PATCH|DELETE) /|\brequest (started|completed?|finished|handled|received)\b", re.I
)
SERVED = lazy_regex(r"\b(GET|PUT|POST|PATCH|DELETE) [^\"]+\"?(?: |\bstatus=)2\d\d\b", re.I)
PROBED = lazy_regex(
    r"kube-probe/|\b(GET|HEAD) /(\S*/)?[._-]*(health\w*|live\w*|ready|readiness|readyz|ping|metrics|prometheus|up)\b",
    re.I,
)
"""Probe and scrape requests succeed whatever else fails, and fill the log."""
is_probed, is_request = searcher(PROBED), searcher(REQUEST)
ANSWERED = lazy_regex(r"\b2\d\d\b(?! ?m?s\b)")
OCCASIONAL = 3
"""After this many failures, one successful request is not a recovery: it takes another code path."""
OVER = 4
"""A ready pod's problem is resolved if, at its rate, this many more messages would have followed by now,"""
SILENCE: Duration = 30 * MINUTE
"""and none has been logged for this long."""
QUIET: Duration = 20 * SECOND
"""A message that came again and again is history if it pauses OVER times as long as before, at least this long, while work goes on."""
PAUSE: Duration = 90 * MINUTE
"""A message that recurs after a longer pause starts a new occurrence."""
UNTIL_RESTART = ("deadlock", "gave-up", "leak")
"""Kinds that persist although a process logs them only once, or only for a while."""
RECENT_LINES = 100_000
"""The size of the log line cache: several causes read the same logs, but all logs of a large cluster would not fit."""
FRAMES = 12
"""The number of lines below an error that are searched for its origin."""
STACK = 200
"""Lines of an exception with its causes."""
JUDGED_LINES = 50_000
"""The size of the cache of classified lines: pods of one workload log the same lines."""
ASIDE = lazy_regex(
    r"telemetry|\botel|\bspans?\b|\b(jaeger|zipkin|dogstatsd|statsd|geoip|profiler|pyroscope)\b|export\w*.{0,30}\b(traces|metrics)\b|\btraces export|"
    r"/v1/(traces|metrics|logs)\b|:(4317|4318|8125|8126|9411|14268)\b|usage.?(report|stat)|"
    r"update.{0,12}check|check\w* for (a |an |the )?(new|latest|update)|"
    r"\b(continu|carry|carri|proceed)\w* (on )?without\b|\bfall(ing|s)? ?back\b|handshake error from ",
    re.I,
)
"""Messages about side tasks (tracing, statistics, update checks), optional features, or the application's clients."""


def messages_of(evidence: Evidence, pod: Obj, container: str) -> tuple[LogMessage, ...]:
    """Return the problems in the container's log, the most decisive first.

    The log of the last crash is used, or that of the current run if there is none. Problems that are resolved later in
    the same log are skipped: a server that was not up yet, a lock that was waited for.
    """
    key = f"log messages of {uid_of(pod)}/{container}"
    if key not in evidence.cache:
        evidence.cache[key] = messages_in(evidence, log_of(evidence, pod, container), is_ready(pod))
    found: tuple[LogMessage, ...] = evidence.cache[key]
    return found


def log_of(evidence: Evidence, pod: Obj, container: str) -> Sequence[LogLine]:
    """Return the most informative log: that of the last crash with its termination message, else the current one."""
    recent: dict[tuple[str, str], list[LogLine]] = evidence.cache.setdefault("recent logs", {})
    key = uid_of(pod), container
    if key not in recent:
        lines = _log_of(evidence, pod, container)
        kept = evidence.cache.get("recent lines", 0) + len(lines)
        while recent and kept > RECENT_LINES:
            kept -= len(recent.pop(next(iter(recent))))
        recent[key], evidence.cache["recent lines"] = lines, kept
    return recent[key]


def may_say(evidence: Evidence, pod: Obj, container: str, words: Iterable[str]) -> bool:
    """Whether any of these lower-case words is in a log of the container. Much faster than `log_of`."""
    status = next((s for s in _statuses(pod) if s.get("name") == container), {})
    logs = (*evidence.timed_log(pod, container), *evidence.timed_log(pod, container, True))
    text = "\n".join((*logs, str(status))).lower()
    return any(word in text for word in words)


def _log_of(evidence: Evidence, pod: Obj, container: str) -> list[LogLine]:
    status = next((s for s in _statuses(pod) if s.get("name") == container), {})
    state, last = status.get("state") or {}, status.get("lastState") or {}
    ended = state.get("terminated") or last.get("terminated") or {}
    recovered = has_outlived_crash(status, evidence.now)
    order = (False, True) if recovered or not ended else (True, False)
    lines: list[LogLine] = next(
        (found for p in order if (found := parse_lines(evidence.timed_log(pod, container, p)))), []
    )
    if ended and not recovered:
        lines += parse_lines(str(ended.get("message") or "").splitlines())
    return lines


def _statuses(pod: Obj) -> Iterable[Obj]:
    status = status_of(pod)
    return (*(status.get("containerStatuses") or ()), *(status.get("initContainerStatuses") or ()))


def _judged(evidence: Evidence, lines: Sequence[LogLine]) -> Mapping[str, LogMessage | None]:
    """Return the message of each line, keyed by its text."""
    known: dict[str, LogMessage | None] = evidence.cache.setdefault("judged lines", {})
    if len(known) > JUDGED_LINES:
        known.clear()
    new = {line.text: line for line in lines if line.text not in known and not line.is_frame}
    if new:
        if "phrases" not in evidence.cache:
            evidence.cache["phrases"] = (
                PhraseIndex(evidence.phrases, built_in_files()) if evidence.phrases else built_in_index()
            )
        phrases = evidence.cache["phrases"].phrases_in("\n".join(new).lower())
        known.update((text, message_in(line, phrases)) for text, line in new.items())
    return known


def messages_in(evidence: Evidence, lines: Sequence[LogLine], ready: bool) -> tuple[LogMessage, ...]:
    """Return the problems in these log lines of a pod that is `ready` or not."""
    judged = _judged(evidence, lines)
    found: dict[tuple[str, str, str], LogMessage] = {}
    order: dict[tuple[str, str, str], tuple[bool, int]] = {}
    for i, line in enumerate(lines):
        message = None if line.is_frame else judged[line.text]
        if message is not None and message.kind == "out-of-memory":
            message = _length_of_a_peer(evidence, lines[i + 1 : i + FRAMES]) or message
        if message is None or message.kind == HARMLESS:
            continue
        if message.kind == "unresolved" and not message.named("host") and i and line.at is None:
            # The error continues on a second line, and the first one has the name.
            message = replace(message, names={**message.names, **_address(lines[i - 1].text, "")})
        # An exception has no timestamp of its own: it follows the line that has one.
        at = next((w.at for w in reversed(lines[max(0, i - 1) : i + 1]) if w.at is not None), None)
        if message.kind == "refused" and not message.names and line.text.startswith("Caused by"):
            message = replace(message, names=_server_above(judged, lines[max(0, i - STACK) : i]))
        key = message.kind, message.subject, message.named("port")
        if (old := found.pop(key, None)) is None:
            message = replace(message, at=at, first_at=at, since=at)
        else:
            # A software-specific message is more informative than a generic one after it.
            is_vague = message.phrase.software == GENERAL or len(message.names) < len(old.names)
            is_vague = (
                is_vague if bool(old.phrase.meaning) == bool(message.phrase.meaning) else bool(old.phrase.meaning)
            )
            is_vague = is_vague if old.phrase.routine == message.phrase.routine else message.phrase.routine
            if old.phrase.ahead != message.phrase.ahead:
                is_vague = old.phrase.ahead
            message = replace(
                old if is_vague else message,
                count=old.count + 1,
                names={**old.names, **message.names},
                at=at,
                first_at=old.first_at,
                since=old.since if old.at and at and at - old.at <= PAUSE else at,
                gap=longest_gap(old.gap, old.at, at),
            )
        # A refused connection to localhost is a consequence of the pod's other problem.
        is_own = message.kind == "refused" and message.named("host") in LOOPBACK
        found[key], order[key] = message, (not is_own and line.level not in ("warning", "info"), i)
    if not found:
        return ()
    for key in [
        k for k in found if _only_sums_up(found[k], order[k][1], [order[p][1] for p in found if p[0] in UNREACHED])
    ]:
        del found[key]
    end = end_of(lines)
    messages, total = [], max(1, sum(not line.is_frame and not is_probed(line.text) for line in lines))
    for key in sorted(found, key=lambda k: order[k], reverse=True):
        later = [w for w in lines[order[key][1] + 1 :] if not w.is_frame and not is_probed(w.text)]
        running = [w for w in lines[order[key][1] + 1 : end] if not w.is_frame and not is_probed(w.text)]
        message, after = found[key], sum(not is_request(w.text) for w in running)
        is_over = ready and message.kind in UNREACHED and _is_of_the_start(lines[: order[key][1]], later)
        if not is_over and not _is_overcome(message, later, ready):
            messages.append(replace(message, lines_after=after, share=min(1.0, message.count / total)))
    return tuple(messages)


def _only_sums_up(message: LogMessage, index: int, unreached: Sequence[int]) -> bool:
    """Whether a line is a generic "no configuration" error right after the configuration server did not answer."""
    is_general = message.kind == "invalid-setting" and message.phrase.software == GENERAL and not message.names
    return is_general and any(0 < index - other <= 2 for other in unreached)


def _server_above(judged: Mapping[str, LogMessage | None], lines: Sequence[LogLine]) -> Mapping[str, str]:
    """Return the server named by the exception that ends with these lines. Its causes only say how it failed."""
    for line in (w for w in reversed(lines) if not w.is_frame):
        message = judged[line.text]
        if message is not None and message.kind == "refused" and message.named("host"):
            return message.names
        if not line.text.startswith("Caused by"):
            break
    return {}


def end_of(lines: Sequence[LogLine]) -> int:
    """Return the index at which shutdown begins, else the length of the log. Later lines do not age an error."""
    at = len(lines)
    for i in range(len(lines) - 1, -1, -1):
        if at - i > STOPPING:
            break
        if STOPS.search(lines[i].text):
            at = i
    return at


def _length_of_a_peer(evidence: Evidence, lines: Sequence[LogLine]) -> LogMessage | None:
    """Interpret the frames below an out-of-memory error: another protocol's response may have been read as a length."""
    frames = list(takewhile(lambda w: w.is_frame or w.text.startswith("at "), lines))
    phrases = evidence.cache["phrases"].phrases_in("\n".join(w.text for w in frames).lower())
    found = (message_in(frame, phrases) for frame in frames)
    return next((m for m in found if m is not None and m.kind == "tls-mismatch"), None)


def phrases_for(lines: Iterable[LogLine]) -> list[Phrase]:
    """Return the built-in phrases that one of these lines may match."""
    return built_in_index().phrases_in("\n".join(line.text for line in lines).lower())


def message_in(line: LogLine, phrases: Iterable[Phrase]) -> LogMessage | None:
    """Return a line's message by the best phrase: software-specific, then with its own meaning, most captures, longest."""
    text, best, exacts = line.text.lower(), None, []
    for phrase in phrases:
        if phrase.may_be_in(text) and (names := phrase.names_in(line.text)) is not None:
            # Its own state, or that it has stopped retrying, is more informative than why something failed.
            own = phrase.kind in (*OWN_STATES, "gave-up", HARMLESS)
            exact = phrase.software != GENERAL, not phrase.vague, bool(phrase.meaning)
            fit = own, *exact, len(names), max(map(len, phrase.literals))
            if best is None or fit > best[0]:
                best = fit, phrase, names
            if all(exact):
                exacts.append((phrase, names))
    if best is None:
        return None
    _, phrase, names = best
    if len(exacts) > 1 and not phrase.is_own and phrase.kind != HARMLESS:
        phrase, names = innermost(line.text, (phrase, names), exacts)
    if phrase.kind in PEER_KINDS and not names.get("port"):
        if names.get("host") == "tcp":  # tcp:db:5432
            names = {**names, **_address(line.text.replace("tcp:", " "), "")}
        names = {**_address(line.text, names.get("host", "")), **names}
    return LogMessage(phrase.kind, line.text, phrase, names, at=line.at, first_at=line.at, since=line.at)


REQUESTED = lazy_regex(
    r"\b(?:GET|POST|PUT|PATCH|DELETE|HEAD) [\"']?(?P<scheme>https?)://(?:[^\s/@]*@)?(?P<host>[\w.-]*\w)(?=[/?\"'\s])",
    re.I,
)
"""A request to a host without a port."""


def _address(text: str, host: str) -> dict[str, str]:
    """Return the address in a line, of this host if it is known."""
    if not host and (request := REQUESTED.search(text)):
        return {"host": request["host"], "port": "443" if request["scheme"].lower() == "https" else "80"}
    if not host and (term := ERLANG.search(text)):
        return term.groupdict()
    if (server := LIBPQ.search(text)) and host in ("", server["host"]):
        return server.groupdict()
    for match in ADDRESS.finditer(text):
        if int(match["port"]) < CLIENT_PORTS and not SOURCE.search(match["host"]) and host in ("", match["host"]):
            return match.groupdict()
    return {}


def longest_gap(gap: Duration, before: Instant | None, at: Instant | None) -> Duration:
    """Return the longest recent pause between the repeats of a message after one more of them. Earlier pauses fade."""
    return max(gap * 9 // 10, at - before) if at is not None and before is not None else gap


def _is_history(message: LogMessage, later: Sequence[LogLine]) -> bool:
    """Whether a repeated complaint has stopped, and the log has gone on without an error at its end."""
    if message.count < 2 or message.at is None or message.kind not in OF_REQUESTS or len(later) < 2:
        return False
    is_well = not any(w.level in ("error", "fatal") or NOT.search(w.text) for w in later[-2:])
    return is_well and (later[-1].at or 0) - message.at > max(OVER * message.gap, QUIET)


def has_ended(message: LogMessage, now: Instant) -> bool:
    """Whether a recurring message has not been logged for a long time."""
    if message.count < OCCASIONAL or message.at is None or message.first_at is None:
        return False
    return now - message.at > max(SILENCE, OVER * (message.at - message.first_at) // (message.count - 1))


def _is_of_the_start(before: Sequence[LogLine], later: Sequence[LogLine]) -> bool:
    """Whether it was logged only during startup, with no problem since. The lines need no timestamps."""
    if len(later) < 2 or any(is_request(w.text) or SERVING.search(w.text) for w in before):
        return False
    is_good = not any(
        NOT.search(w.text) or AILING.search(w.text) or w.level in ("warning", "error", "fatal") for w in later
    )
    return is_good and any(WORKS.search(w.text) for w in later)


def _is_overcome(message: LogMessage, later: Sequence[LogLine], ready: bool) -> bool:
    if (ending := message.phrase.ending) is not None:
        return any(ending.names_in(w.text) is not None for w in later)
    if ready and _is_history(message, later):
        return True
    last = next((w.at for w in reversed(later) if w.at is not None), None)
    if ready and last is not None and message.kind not in UNTIL_RESTART and has_ended(message, last):
        # The log continues without it: requests succeed again, or there are none.
        requests = [w.text for w in later if is_request(w.text)]
        if not requests or any(SERVED.search(text) for text in requests):
            return True
    if message.kind not in PEER_KINDS | {"locked", "migration", "port-taken", "full"}:
        return False
    good = [w.text for w in later if not NOT.search(w.text)]
    if message.kind == "server-error":
        return any(message.named("host") in text and ANSWERED.search(text) for text in good)
    if any(CONNECTED.search(text) for text in good):
        return True
    if not ready or message.kind == "gave-up":
        return False
    server = re.compile(rf"(?<![\w-]){re.escape(message.named('host').split('.')[0])}(?![\w-])")
    if message.named("host")[:1].isalpha() and any(server.search(text) and THERE.search(text) for text in good):
        return True
    if WAITS.match(message.text) and good:
        return True  # A program that waits for a server does nothing else until it is up.
    return any(
        message.count < OCCASIONAL and SERVED.search(text) if is_request(text) else SERVING.search(text)
        for text in good
    )
