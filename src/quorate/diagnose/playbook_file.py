"""Read a playbook from YAML. Errors name the line, since people write playbooks by hand.

name, title, source, kinds            its source document, and the kinds of workload that it applies to
alerts                                names of alerts that it handles, in any rule set
symptoms                              ids of symptoms (or stages of pods) that it handles if no alert is given
meaning                               a sentence or two
steps     [{does, checks: [...]}]
rules     [{id, says, checks: [...], within: 30m, causes: [...]}]  or  {id, says, pattern: persistence, within: 1h}
widen     {within: 1h, says, checks: [...]}
suspects  [{says, causes: [...], truth}]
mitigation [...]
"""

from collections.abc import Iterable
from typing import Any, Literal

import msgspec

from quorate.diagnose import causes, checks
from quorate.diagnose.playbook import Playbook, Rule, Step, Suspect
from quorate.diagnose.symptoms import SYMPTOMS
from quorate.diagnose.workload import KINDS
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.config import Field, Section, Text, Texts, document, listed
from quorate.software import log_phrases
from quorate.software.log_phrases import Phrase, has_phrases


class _Step(Section):
    does: Text
    checks: Texts = ()


class _Rule(Section):
    says: Text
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
    says: str = ""
    checks: Texts = ()


class _Suspect(Section):
    says: Text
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
    for path, text in files:
        if has_phrases(text):
            phrases += log_phrases.parse(text, path)
        else:
            books.append(parse(text, path))
    return tuple(books), tuple(phrases)


def parse(text: str | bytes, where: str) -> Playbook:
    """Parse a playbook. `where` is the path for error messages. Raises ConfigError."""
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
        widen_summary=book.widen.says.strip(),
        widen_checks=_checks(top["widen"]),
        suspects=tuple(
            Suspect(suspect.says.strip(), _causes(entry), suspect.truth.strip())
            for suspect, entry in zip(book.suspects, top["suspects"].each(), strict=True)
        ),
        mitigation=tuple(map(str.strip, listed(book.mitigation))),
    )


def _checks(entry: Field) -> tuple[str, ...]:
    return entry["checks"].names("check", checks.CHECKS)


def _causes(entry: Field) -> tuple[str, ...]:
    return entry["causes"].names("cause", [cause.id for cause in causes.load()])


def _rule(number: int, entry: Field) -> Rule:
    rule, within = entry.read(_Rule), entry["within"].duration(30 * MINUTE)
    return Rule(str(rule.id or number), rule.says.strip(), _checks(entry), within, _causes(entry), rule.pattern or "")
