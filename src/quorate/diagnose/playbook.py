"""Playbooks: steps that name checks, rules that correlate them with the onset, and suspected causes.

playbook_file.py reads their files.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain
from pathlib import Path

from quorate.kube.clock import Duration
from quorate.kube.compiled import CompiledFolder

FOLDER = "quorate.diagnose.playbooks"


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
    """A cause that the source document suspects. `truth` says why it is wrong or incomplete."""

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


def _parse(name: str, text: bytes) -> Playbook:
    from quorate.diagnose.playbook_file import parse  # It imports this module.

    return parse(text, name)


FILES = CompiledFolder(Path(__file__).with_name("playbooks"), _parse)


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
    """Return the playbook for the first symptom that has one; None if none has. `more` take precedence over the built-in ones."""
    own_playbooks = tuple(own_playbooks)
    for symptom in symptoms:
        # To parse the others would take long.
        mentioning = (built_in(n) for n in built_in_names() if symptom.encode() in _text(n))
        for book in chain(own_playbooks, mentioning):
            if symptom in book.symptoms and book.suits(kind):
                return book
    return None
