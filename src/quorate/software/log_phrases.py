"""The phrases by which software says in its logs what is wrong: the files of logs/, and those of users.

software   who says it, e.g. PostgreSQL; GENERAL for what many say, which counts only if no other phrase fits
servers    names of the images of that software, if it is a server: in its own log some phrases are about its clients
phrases    [{kind, pattern, examples: [...], routine: true, vague: true, over, meaning, advice, steps, ahead: true, risk, command}]

`pattern` is a regular expression that is searched for in a line, whatever its case. {host}, {port} and the other NAMES stand
for what the line names. `routine`: healthy software says it, too, so it counts only if a container ended with it, or a
log that was sent alone. `vague`: it only says that something failed, so another phrase about the same line comes first. `over`: what a
later line says when it no longer holds. `meaning`, `advice` and `risk` say more exactly than the kind what is wrong and what to do.
`command` shows more where the log of a pod does not: {name} stands for what the line names, <name> for what only a person knows.
`steps` has the sentences that restart, scale or delete something, each under its operation (operations.py): they follow the advice
if the gate allows them. `ahead`: the member that logs it has writes that its group lacks.
"""

import pickle
import re
import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from quorate.errors import QuorateError
from quorate.kube.compiled import CompiledFolder
from quorate.kube.config import Field, Section, Text, Texts, document, listed, suggestion
from quorate.kube.regexes import lazy_regex
from quorate.software.literals import Alternatives, alternatives_of, literals_of, may_match
from quorate.software.operations import Operation

LOGS = Path(__file__).with_name("logs")
GENERAL = "any program"


def _kinds_in(name: str, text: bytes) -> dict[str, dict[str, Any]]:
    return dict(document(text, name).value)


KIND_FILES = CompiledFolder(Path(__file__).with_name("log_kinds"), _kinds_in)
_KINDS = KIND_FILES.value("kinds.yaml")
ADVICE: Mapping[str, str] = {kind: entry["advice"] for kind, entry in _KINDS.items() if "advice" in entry}
"""What to do about a message of a log, an event or a probe, by its kind, where no cause of its own is about that."""
RISKS: Mapping[str, str] = {kind: entry.get("risk", "") for kind, entry in _KINDS.items()}
KINDS: Mapping[str, str] = {kind: entry["meaning"] for kind, entry in _KINDS.items()}
"""What can be wrong, and what each kind means."""


class PhraseKind(NamedTuple):
    """An entry of kinds.yaml, which describes the fields."""

    meaning: str
    advice: str = ""
    about: str = ""
    summary: str = ""
    settings: str = ""
    changes: str = ""
    fix: str = ""
    steps: Mapping[Operation, str] = {}
    risk: str = ""


KIND_ENTRIES: Mapping[str, PhraseKind] = {kind: PhraseKind(**entry) for kind, entry in _KINDS.items()}

NAMES: Mapping[str, str] = {
    "host": r"\[[0-9a-f:.]+\]|::1|[a-z0-9_](?:[\w.-]*[a-z0-9_])?",
    "port": r"\d{1,5}",
    "user": r"[^\s'\"`]+?",
    "file": r"[^\s'\":,()`]+",
    "variable": r"[A-Za-z_][\w.-]*\w",
    "version": r"v?\d[\w.-]*\w|\d",
    "expected": r"v?\d[\w.-]*\w|\d",
    "name": r"[\w./:-]*\w",
    "status": r"5\d\d|429|402",
    "holder": r"[\w./:-]*\w",
    "offset": r"\d+",
    "value": r"[^'\"`]{1,200}",
}
"""What a line can name, and its form. value: that of a setting which it does not understand. expected: the version that would be right. name: a database, table, flag, module or
resource. status: of an HTTP answer that tells of trouble at the server. holder: who has the lock, port or connections.
offset: of a record."""
_END = r"(?=[.,:;)\]]*(?:[\s'\"`]|$))"
"""What follows a user at the end of a pattern: else the shortest name, of one letter, would do."""
_PLACE = lazy_regex(r"\{([a-z]+)\}")


KNOWN_WORDS = 50_000
"""Of so many words it is kept which phrases they can belong to: ids in logs look like words, too."""
MAX_LENGTH, MAX_SECONDS = 1000, 1.0
"""Limits of a user's patterns: characters, and the time that one may take for a line."""


class SlowPatternError(QuorateError):
    """A user's pattern takes too long. The message names it."""


@dataclass(frozen=True)
class Phrase:
    kind: str
    pattern: str
    software: str
    servers: tuple[str, ...] = ()
    routine: bool = False
    vague: bool = False
    examples: tuple[str, ...] = ()
    is_own: bool = False
    """Whether a user has written it, so that its pattern may take for ever."""
    over: str = ""
    meaning: str = ""
    advice: str = ""
    risk: str = ""
    command: str = ""
    steps: Mapping[Operation, str] = field(default_factory=dict, hash=False)
    ahead: bool = False

    @property
    def advised_steps(self) -> Mapping[Operation, str]:
        """The steps that go with its own advice, or else with that of its kind."""
        return self.steps if self.advice or self.steps else KIND_ENTRIES[self.kind].steps

    @cached_property
    def regex(self) -> re.Pattern[str]:
        # Alternatives may have the same name, but groups may not.
        numbers = count()
        places = _PLACE.sub(lambda m: f"(?P<{m[1]}_{next(numbers)}>{NAMES[m[1]]})", self.pattern)
        return re.compile(places + (_END if self.pattern.endswith("{user}") else ""), re.IGNORECASE)

    def names_in(self, text: str) -> dict[str, str] | None:
        """Return what the text names; None if it does not say this."""
        try:
            match = self._limited.search(text, timeout=MAX_SECONDS) if self.is_own else self.regex.search(text)
        except TimeoutError:
            message = (
                f"a pattern takes longer than {MAX_SECONDS:g} s for one line of a log, make it simpler: {self.pattern}"
            )
            raise SlowPatternError(message) from None
        return None if match is None else {k.partition("_")[0]: v for k, v in match.groupdict().items() if v}

    @cached_property
    def ending(self) -> "Phrase | None":
        """What a later line says when this no longer holds."""
        return replace(self, pattern=self.over, over="") if self.over else None

    def with_names(self, text: str, names: Mapping[str, str]) -> str:
        """Return its meaning, advice or risk with what a line names: " ({expected})" becomes " (17.2)", or nothing."""
        return re.sub(r" \(\{(\w+)\}\)", lambda m: f" ({names[m[1]]})" if names.get(m[1]) else "", text)

    @cached_property
    def _limited(self) -> Any:
        import regex  # only for phrases of users: Python's own module has no time limit

        return regex.compile(self.regex.pattern, regex.IGNORECASE)

    @cached_property
    def alternatives(self) -> Alternatives:
        return alternatives_of(self.pattern)

    @cached_property
    def literals(self) -> tuple[str, ...]:
        """Texts in lower case of which each match contains one."""
        return literals_of(self.alternatives)

    def may_be_in(self, text: str) -> bool:
        """Whether a text in lower case can say this. This is much faster than to search for the pattern."""
        return may_match(self.alternatives, text)


_WORD = lazy_regex("[a-z]+")


class PhraseFile(NamedTuple):
    """The phrases of a file, each pickled apart: to unpickle all takes longer than most diagnoses. `parts`: see `_parts_of`."""

    software: str
    servers: tuple[str, ...]
    parts: list[tuple[str, ...]]
    pickled: list[bytes]


class PhraseIndex:
    """Finds out which of many phrases a text can say: by its words, which are the same in most lines of logs."""

    def __init__(self, phrases: Sequence[Phrase] = (), files: Iterable[PhraseFile] = ()) -> None:
        self._phrases: list[Phrase | bytes] = [*phrases]
        parts = [_parts_of(phrase) for phrase in phrases]
        for file in files:
            self._phrases += file.pickled
            parts += file.parts
        self._parts: dict[str, list[int]] = {}
        """The phrases of which a match contains this part of a word."""
        self._known: dict[str, set[int]] = {}
        """The phrases that a word can belong to."""
        for i, of_phrase in enumerate(parts):
            for part in of_phrase:
                self._parts.setdefault(part, []).append(i)

    def all_phrases(self) -> tuple[Phrase, ...]:
        return tuple(map(self._phrase, range(len(self._phrases))))

    def _phrase(self, i: int) -> Phrase:
        phrase = self._phrases[i]
        if isinstance(phrase, Phrase):
            return phrase
        unpacked: Phrase = pickle.loads(phrase)
        self._phrases[i] = unpacked
        return unpacked

    def phrases_in(self, text: str) -> list[Phrase]:
        """Return the phrases that may be in a text in lower case."""
        words = {"", *_WORD.findall(text)}
        if len(self._known) > KNOWN_WORDS:
            self._known = {}  # not cleared: the diagnosis of another thread may be reading it
        known = self._known
        if new := words.difference(known):
            together = " ".join(new)
            parts = [part for part in self._parts if part in together]
            for word in new:
                known[word] = set().union(*(self._parts[part] for part in parts if part in word))
        found = set().union(*(known[word] for word in words))
        return [phrase for i in sorted(found) if (phrase := self._phrase(i)).may_be_in(text)]


def _parts_of(phrase: Phrase) -> tuple[str, ...]:
    """Return parts of words of which each match contains one."""
    return tuple({max(_WORD.findall(literal), key=len, default=""): None for literal in phrase.literals})


def has_phrases(text: bytes) -> bool:
    """Whether a file of a user is one of phrases, not a playbook."""
    return re.search(rb"^phrases\s*:", text, re.M) is not None


@lru_cache(maxsize=1)
def built_in() -> tuple[Phrase, ...]:
    """Return all phrases of logs/. For a given text `built_in_index` is much faster."""
    return built_in_index().all_phrases()


@lru_cache(maxsize=1)
def built_in_index() -> PhraseIndex:
    return PhraseIndex(files=built_in_files())


@lru_cache(maxsize=1)
def built_in_files() -> tuple[PhraseFile, ...]:
    return tuple(file for file in phrase_folder().values() if file.pickled)


def phrase_folder(folder: Path = LOGS) -> CompiledFolder[PhraseFile]:
    return CompiledFolder(folder, _phrase_file)


def _phrase_file(name: str, text: bytes) -> PhraseFile:
    phrases = parse(text, name, checked=False)
    parts = [_parts_of(phrase) for phrase in phrases]  # first, so that the literals are pickled, too
    software, servers = (phrases[0].software, phrases[0].servers) if phrases else ("", ())
    return PhraseFile(software, servers, parts, [pickle.dumps(phrase) for phrase in phrases])


class _PhraseEntry(Section):
    kind: Text
    pattern: Text
    examples: Texts = ()
    routine: bool = False
    vague: bool = False
    over: str = ""
    meaning: str = ""
    advice: str = ""
    risk: str = ""
    command: str = ""
    steps: dict[Operation, str] = msgspec.field(default_factory=dict)
    ahead: bool = False


class _PhraseFile(Section):
    software: Text
    servers: Texts = ()
    phrases: tuple[_PhraseEntry, ...] = ()


def parse(text: str | bytes, where: str, *, checked: bool = True) -> tuple[Phrase, ...]:
    """Read a file of phrases. `where` is its path for error messages. Raises ConfigError.

    `checked`: compile the patterns and try them on their examples, too, which takes longer than reading them.
    """
    top = document(text, where)
    file = top.read(_PhraseFile)
    return tuple(_phrase(entry, file, checked) for entry in top["phrases"].each())


def _phrase(entry: Field, file: _PhraseFile, checked: bool) -> Phrase:
    entry["kind"].names("kind", KINDS)
    fields: dict[str, Any] = {
        key: value.strip() if isinstance(value, str) else value for key, value in entry.value.items()
    }
    fields["examples"] = tuple(example.value.strip() for example in entry["examples"].each())
    phrase = Phrase(software=file.software, servers=listed(file.servers), is_own=checked, **fields)
    pattern = phrase.pattern
    if not checked:
        return phrase
    at = entry["pattern"]
    if max(len(pattern), len(phrase.over)) > MAX_LENGTH:
        raise at.error(f"is longer than {MAX_LENGTH} characters")
    for name in _PLACE.findall(pattern):
        if name not in NAMES:
            raise at.error(f"there is no {{{name}}} ({suggestion(name, NAMES)})")
    try:
        shlex.split(phrase.command)
    except ValueError as error:
        raise entry["command"].error(f"cannot be split into arguments: {error}") from None
    try:
        _ = phrase.regex, phrase.ending and phrase.ending.regex
    except re.error as error:
        raise at.error(f"is not a regular expression: {error}") from None
    if phrase.names_in("") is not None:
        raise at.error("matches every line, because it matches an empty one")
    for example in phrase.examples:
        try:
            names = phrase.names_in(example)
        except SlowPatternError as error:
            raise at.error(str(error)) from None
        if names is None:
            raise at.error(f"does not match its example: {example}")
    return phrase
