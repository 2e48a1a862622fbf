"""Playbooks: steps that name checks, rules that correlate them with the onset, and suspected causes."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain
from pathlib import Path
from typing import Any, Literal

import msgspec

from quorate.diagnose import causes
from quorate.diagnose.playbook_checks import CHECKS
from quorate.diagnose.symptoms import SYMPTOMS
from quorate.diagnose.workload import KINDS
from quorate.errors import ConfigError
from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.kube.compiled import CompiledFolder
from quorate.kube.config import Field, Section, Text, Texts, document, listed
from quorate.software import log_phrases
from quorate.software.log_phrases import Phrase, has_phrases


@dataclass(frozen=True, slots=True)
class Step:
    instruction: str
    checks: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Rule:
    """A rule correlates signals of checks with the onset, `within` a period before or after it. `pattern` is "persistence" or ""."""

    id: str
    summary: str
    checks: tuple[str, ...]
    within: Duration
    causes: tuple[str, ...] = ()
    pattern: str = ""


@dataclass(frozen=True, slots=True)
class Suspect:
    """A commonly assumed cause. `truth` says why it is wrong or incomplete."""

    summary: str
    causes: tuple[str, ...]
    truth: str


@dataclass(frozen=True, slots=True)
class Playbook:
    name: str
    title: str
    source: str
    kinds: tuple[str, ...]
    alerts: tuple[str, ...]
    symptoms: tuple[str, ...]
    meaning: str
    steps: tuple[Step, ...]
    rules: tuple[Rule, ...]
    widen_within: Duration
    widen_summary: str
    widen_checks: tuple[str, ...]
    suspects: tuple[Suspect, ...]
    mitigation: tuple[str, ...]

    def suits(self, kind: str) -> bool:
        return not self.kinds or kind in self.kinds


FILES = CompiledFolder(Path(__file__).with_name("playbooks"), lambda name, text: parse(text, name))


@lru_cache(maxsize=1)
def built_in_names() -> tuple[str, ...]:
    return tuple(sorted(name.removesuffix(".yaml") for name in FILES.names))


@lru_cache(maxsize=64)
def built_in(name: str) -> Playbook:
    """Return the built-in playbook. Raises KeyError if there is none of that name."""
    if name not in built_in_names():
        raise KeyError(name)
    return FILES.value(f"{name}.yaml")


@lru_cache(maxsize=64)
def _text(name: str) -> bytes:
    return FILES.content(f"{name}.yaml")


def choose_playbook(symptoms: Iterable[str], kind: str, own_playbooks: Iterable[Playbook] = ()) -> Playbook | None:
    """Return the playbook for the first symptom that has one; None if none has. Own playbooks take precedence over the built-in ones."""
    own_playbooks = tuple(own_playbooks)
    for symptom in symptoms:
        # To parse the others would take long.
        mentioning = (built_in(n) for n in built_in_names() if symptom.encode() in _text(n))
        for book in chain(own_playbooks, mentioning):
            if symptom in book.symptoms and book.suits(kind):
                return book
    return None


# A playbook as it is written in YAML; docs/formats.md describes the fields.


class _Step(Section):
    does: Text
    checks: Texts = ()


class _Rule(Section):
    summary: Text = msgspec.field(name="says")
    id: str | int = ""
    checks: Texts = ()
    within: Any = None
    causes: Texts = ()
    pattern: Literal["persistence"] | None = None

    def __post_init__(self) -> None:
        if not self.checks and not self.pattern:
            raise ValueError("a rule needs checks")


class _Widen(Section):
    within: Any = None
    summary: str = msgspec.field(name="says", default="")
    checks: Texts = ()


class _Suspect(Section):
    summary: Text = msgspec.field(name="says")
    causes: Texts = ()
    truth: str = ""


class _Playbook(Section):
    name: Text
    title: str = ""
    source: str = ""
    kinds: Texts = ()
    alerts: Texts = ()
    symptoms: Texts = ()
    meaning: str = ""
    steps: tuple[_Step, ...] = ()
    rules: tuple[_Rule, ...] = ()
    widen: _Widen = msgspec.field(default_factory=_Widen)
    suspects: tuple[_Suspect, ...] = ()
    mitigation: Texts = ()

    def __post_init__(self) -> None:
        if not self.steps and not self.rules:
            raise ValueError("a playbook needs steps (does, checks), rules, or both")


def parse_folder(files: Iterable[tuple[str, bytes]]) -> tuple[tuple[Playbook, ...], tuple[Phrase, ...]]:
    """Return the playbooks and the phrases of logs in a user's (path, text) files. Raises ConfigError."""
    books: list[Playbook] = []
    phrases: list[Phrase] = []
    errors = []
    for path, text in files:
        try:
            if has_phrases(text):
                phrases += log_phrases.parse(text, path)
            else:
                books.append(parse(text, path))
        except ConfigError as error:
            errors.append(str(error))
    if errors:
        raise ConfigError("\n".join(errors))
    return tuple(books), tuple(phrases)


def parse(text: str | bytes, where: str) -> Playbook:
    """Parse a playbook. Raises ConfigError, which names the path `where` and the line."""
    top = document(text, where)
    book = top.read(_Playbook)
    return Playbook(
        name=book.name,
        title=book.title or book.name,
        source=book.source,
        kinds=top["kinds"].names("kind", KINDS),
        alerts=listed(book.alerts),
        symptoms=top["symptoms"].names("symptom", SYMPTOMS),
        meaning=book.meaning.strip(),
        steps=tuple(Step(s.read(_Step).does.strip(), _checks(s)) for s in top["steps"].each()),
        rules=tuple(_rule(i, rule) for i, rule in enumerate(top["rules"].each(), 1)),
        widen_within=top["widen"]["within"].duration(HOUR),
        widen_summary=book.widen.summary.strip(),
        widen_checks=_checks(top["widen"]),
        suspects=tuple(
            Suspect(suspect.summary.strip(), _causes(entry), suspect.truth.strip())
            for suspect, entry in zip(book.suspects, top["suspects"].each(), strict=True)
        ),
        mitigation=tuple(map(str.strip, listed(book.mitigation))),
    )


def _checks(entry: Field) -> tuple[str, ...]:
    return entry["checks"].names("check", CHECKS)


def _causes(entry: Field) -> tuple[str, ...]:
    return entry["causes"].names("cause", [cause.id for cause in causes.load()])


def _rule(number: int, entry: Field) -> Rule:
    rule, within = entry.read(_Rule), entry["within"].duration(30 * MINUTE)
    return Rule(
        str(rule.id or number), rule.summary.strip(), _checks(entry), within, _causes(entry), rule.pattern or ""
    )
