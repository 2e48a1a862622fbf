"""What single lines of logs and events mean, which one decides, and what to do about it."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from quorate.diagnose.workload import KINDS, pods_of
from quorate.kube import Obj
from quorate.kube.objects import containers_in, name_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, logs
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, ProposedStep, Step, proposals_of
from quorate.model.logs.lines import LogLine, parse_lines
from quorate.model.logs.messages import HARMLESS, message_in, phrases_for
from quorate.software.log_phrases import ADVICE

OF_PROBES: Mapping[str, str] = {
    "too-many-connections": "Find out which clients hold the connections: fewer or smaller pools, or a pooler between them. A probe that ends the server for "
    "this makes it worse",
    "login-denied": "Give the probe the user and password that the data of the server has: it keeps those of its first start",
}
"""What to do about kinds with a cause of their own, where a probe or an event says it."""


@dataclass(frozen=True, slots=True)
class Meaning:
    """What a line of a message says: its kind in words, the line itself, and what to do; "" if that depends on who says it.

    `is_exact`: the phrase says more than its kind.
    commands  show more; risk  what to be careful of
    """

    text: str
    line: str
    advice: str
    is_exact: bool = False
    commands: tuple[Command, ...] = ()
    risk: str = ""
    kind: str = ""
    proposals: tuple[ProposedStep, ...] = ()

    def title(self, title: str = "") -> str:
        """Return its text as a title if it says more than this one."""
        return f"{self.text[0].upper()}{self.text[1:]}" if self.is_exact else title


def meaning_of(evidence: Evidence, message: str) -> Meaning | None:
    """Return what a message means that a kubelet, a driver or a probe passes on; None if it is not known.

    The last line counts of which it is known exactly, or else the last telling one.
    """
    parsed = parse_lines(message.splitlines())
    phrases = [p for p in (*evidence.phrases, *phrases_for(parsed)) if not p.routine]
    lines = (message_in(line, phrases) for line in reversed(parsed))
    telling = [found for found in lines if found is not None and found.kind != HARMLESS]
    if not telling:
        return None
    found = next((m for m in telling if m.phrase.meaning), telling[0])
    phrase, names = found.phrase, found.names
    advice = phrase.with_names(phrase.advice, names)
    advice = advice or ADVICE.get(found.kind, "") or OF_PROBES.get(found.kind, "")
    commands = (Command.from_template(phrase.command).filled(names),) if phrase.command else ()
    text, risk = found.text.removeprefix("Output: "), phrase.with_names(phrase.risk, names)
    proposals = proposals_of(phrase.advised_steps) if advice else ()
    return Meaning(found.meaning, text, advice, bool(phrase.meaning), commands, risk, found.kind, proposals)


def advice_of(meaning: Meaning | None, otherwise: str, *steps: Step) -> Fix:
    """Return the advice for a message with these steps, or `otherwise` if none is known."""
    if meaning is None or not meaning.advice:
        return Fix(otherwise, steps)
    return Fix(meaning.advice, steps, proposals=meaning.proposals)


POINTER = lazy_regex(
    r"^\W*(?:https?://\S+|sudo \S.*|\^+)\W*$|\bfull (?:trace|log)\b|\bcomplete log of this run\b|for more (?:information|details)\b[^.]{0,60}$"
    r"|^tasks: top\b|^(?:finalize|run|try|see|check|please)\b.{0,80}:$|\bexit(?:ed|ing)? (?:with )?(?:status|code|\d)|^\W*(?:ELIFECYCLE|errno|code|syscall)\b",
    re.I,
)
"""Lines that only say where to read more, or how the process ended."""
VAGUE = lazy_regex(
    r"\b(?:see|check|read|look at)\b.{0,40}\b(?:above|below|trace|root cause|logs?)\b|\b(?:an|some|unexpected|unknown|internal) error (?:has )?occurr?ed\b[^:]{0,60}:?$"
    r"|:$|(?:start\w*|init\w*|boot\w*|process|worker|engine|command|task)\b.{0,30}\b(?:failed|aborted|crashed|died)\W*$"
    r"|^(?:\S+ )?(?:failed|unable|could not|cannot) (?:to )?(?:start|initiali[sz]e|boot|run)(?: \w+){0,2}\W*$|aborted!$|caught exception|^error\W*$",
    re.I,
)
"""Lines that say that something failed, but not why."""
ROOT = lazy_regex(r"^\s*Caused by: |^Uncaught\b|^panic: |^PHP Fatal error")
THROWN = lazy_regex(
    r"(?:^|[\]|>:] ?)[\w.$\\:]*(?:Error|Exception|Exit|Interrupt|Fault|OutOfRange|NotFound)\b(?: \[\w+\])?: |^(?:\w+\.)+[A-Z]\w+: |\((?:\w+::)*\w*(?:Error|Exception)\)$"
)
"""How runtimes begin, or Ruby ends, the message of an exception."""
PANICKED = lazy_regex(r"panicked at \S+:\d+:\d+:$")
"""Rust writes the message of a panic below."""
CONTRAST = lazy_regex(
    r"\bexpected\b.+\b(?:but|got|found|instead)\b|\bbecause\b|\brequires?\b|\bmust\b|\bnot (?:allowed|supported|valid)\b",
    re.I,
)
"""Words with which a message says what should be otherwise."""
COMPLAINT = lazy_regex(
    r"\b(?:fatal|error|exception|fail\w*|denied|cannot|can't|unable|invalid|refus\w+|missing|unknown)\b", re.I
)
MAX_LINES = 80


def deciding_line(lines: Sequence[LogLine]) -> str:
    """Return the message that says most about why the program has ended, the last of equals; "" if none says anything."""
    messages = [w for w in lines if not w.is_frame and w.text.strip()][-MAX_LINES:]
    best, found = 0, ""
    for i, line in enumerate(messages):
        weight = _weight(line, messages[i - 1].text if i else "")
        if weight and weight >= best:
            best, found = weight, line.text
    return found


def _weight(line: LogLine, before: str) -> int:
    text = line.text
    if POINTER.search(text):
        return 0
    if VAGUE.search(text):
        return 1 if COMPLAINT.search(text) else 0
    if PANICKED.search(before) or ROOT.search(text):
        return 5
    # Of exceptions that follow from each other, and of an error and its message, the last specific one counts.
    weight = 4 if THROWN.search(text) or (CONTRAST.search(text) and VAGUE.search(before)) else 0
    return weight or (
        3 if line.level in ("fatal", "error") else 2 if COMPLAINT.search(text) or CONTRAST.search(text) else 0
    )


# What databases do before they answer, which can take long: they recover, upgrade or load their data.

_BEGINS = lazy_regex(
    r"upgrade .{0,60}\bstarted|upgrading (?:the )?(?:data|system tables|schema)|initiali[sz]ing database"
    r"|\brecovery (?:is )?(?:in progress|starting|started)|starting (?:crash |log |xa crash )?recovery|redo starts at"
    r"|not (?:properly |cleanly )?shut ?down|applying a batch of|recovering (?:data|unflushed)|detected unclean shutdown"
    r"|replaying (?:the )?(?:wal|on-disk|commit ?log|journal|/)|wal segment loaded"
    r"|loading (?:the )?(?:rdb|dataset|logs from)|the database system is starting up"
    r"|JOINING: Starting to bootstrap|streaming plan for Bootstrap",
    re.I,
)
"""MySQL, MariaDB, PostgreSQL, MongoDB, Kafka, Prometheus, Cassandra and Redis say that such work begins or goes on,"""
_ENDS = lazy_regex(
    r"\b(?:upgrade|recovery|replay|loading|redo)\b.{0,80}\b(?:complete\w*|finished|done|ended)\b|ready (?:for|to accept) connections\b(?!.*mysqlx)"
    r"|\bredo done\b|server is ready|\bDB loaded from\b|waiting for connections|startup complete|Starting listening for CQL",
    re.I,
)
"""and that it is done."""


def unfinished_work(lines: Sequence[LogLine]) -> str:
    """Return the line with which such work began or went on last, if the log does not say that it ended; else ""."""
    for line in reversed(lines):
        if _ENDS.search(line.text):
            return ""
        if _BEGINS.search(line.text):
            return line.text
    return ""


RECENT = 12
"""An error counts if it is among so many last lines: what came before has mostly been overcome."""


@dataclass(frozen=True, slots=True)
class ComponentError:
    """The last error in the logs of a component. `where` names the pod and container."""

    component: ObjectRef
    text: str
    where: str

    def advice(self, then: str) -> Fix:
        """Advise to correct it. `then` is what the component goes on to do."""
        command = logs(self.component.argument, self.component.namespace, all_containers=True)
        return Fix(f"Correct what {self.component.label} reports: it then {then}", (command,))


def last_error(evidence: Evidence, component: ObjectRef, about: Iterable[str] = ()) -> ComponentError | None:
    """Return the last error, one that names any of `about` first; None if the logs have none, or were not read."""
    obj, names = evidence.get(KINDS[component.kind], component.namespace, component.name), tuple(filter(None, about))
    found: list[tuple[bool, ComponentError]] = []
    for pod in pods_of(evidence, obj) if obj is not None else ():
        for container in containers_in(pod["spec"]):
            lines = [w for w in parse_lines(evidence.timed_log(pod, container["name"])) if not w.is_frame][-RECENT:]
            errors = [w.text for w in lines if w.level in ("error", "fatal")]
            where = f"log of Pod/{name_of(pod)}, container {container['name']}"
            found += [(any(n in text for n in names), ComponentError(component, text, where)) for text in errors]
    return max(reversed(found), key=lambda f: f[0])[1] if found else None


# What the log of an operator says about a custom resource: its status often says only that it has failed.

OPERATOR = lazy_regex(r"operator|controller|manager")
RETRIED = lazy_regex(r"the object has been modified|context canceled|already exists")
"""Errors of each operator, which the next try overcomes."""
RECENT_OF_OPERATOR = 5
"""An error counts if it is among so many last lines about the resource."""


@dataclass(frozen=True, slots=True)
class OperatorError:
    """`text` is the message, and `line` that with all its fields."""

    pod: Obj
    container: str
    text: str
    line: str

    @property
    def where(self) -> str:
        return f"log of Pod/{name_of(self.pod)} ({self.container})"

    @property
    def command(self) -> Command:
        meta = self.pod["metadata"]
        return logs(meta["name"], meta.get("namespace", ""), self.container, tail=100)


def operator_error(evidence: Evidence, obj: Obj) -> OperatorError | None:
    """Return the last error that an operator has logged with the name and namespace of the object; None if there is none."""
    meta = obj["metadata"]
    names = [re.compile(rf"(?<![\w.-]){re.escape(n)}(?![\w-])") for n in (meta["name"], meta.get("namespace")) if n]
    for pod in _operators(evidence):
        for container in containers_in(pod["spec"]):
            # The name is mostly in a field beside the message, which parsing leaves out.
            about = [line for line in evidence.log(pod, container["name"]) if all(n.search(line) for n in names)]
            for line in reversed(about[-RECENT_OF_OPERATOR:]):
                for parsed in parse_lines([line])[:1]:
                    if parsed.level in ("error", "fatal") and not RETRIED.search(parsed.text):
                        return OperatorError(pod, container["name"], parsed.text[:400], line)
    return None


@remembered
def _operators(evidence: Evidence) -> list[Obj]:
    return [p for p in evidence.list("pods") if OPERATOR.search(name_of(p))]
