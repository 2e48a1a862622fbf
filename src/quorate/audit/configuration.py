"""The file .quorate.yaml: what the audit ignores, and the severities of its checks. docs/audit-ci.md describes it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Annotated

import msgspec
from msgspec import Meta

from quorate.checks.registry import load, no_such_check
from quorate.errors import UsageError
from quorate.kube.config import Field, Section, Texts, document, listed
from quorate.kube.go_yaml import decode
from quorate.model.finding import Severity
from quorate.model.fix import ObjectRef

FILE_NAME = ".quorate.yaml"


@dataclass(frozen=True, slots=True)
class IgnoreRule:
    """It applies if all of its conditions hold; an empty one always holds.

    place               its file and line
    namespaces, names   patterns as in a shell: "dev-*"
    """

    reason: str
    place: str
    checks: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()
    namespaces: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    labels: Mapping[str, str] = field(default_factory=dict)

    def covers_namespace(self, check: str, namespace: str) -> bool:
        """Whether it applies to all objects of the namespace."""
        return not (self.kinds or self.names or self.labels) and self.covers(check, ObjectRef("", namespace, ""), {})

    def covers(self, check: str, ref: ObjectRef, labels: Mapping[str, str]) -> bool:
        return (
            (not self.checks or check in self.checks)
            and (not self.kinds or ref.kind.lower() in map(str.lower, self.kinds))
            and (not self.namespaces or any(fnmatchcase(ref.namespace, p) for p in self.namespaces))
            and (not self.names or any(fnmatchcase(ref.name, p) for p in self.names))
            and self.labels.items() <= labels.items()
        )


@dataclass(frozen=True, slots=True)
class Configuration:
    rules: tuple[IgnoreRule, ...] = ()
    severities: Mapping[str, Severity] = field(default_factory=dict)


class _Rule(Section):
    reason: Annotated[str, Meta(pattern=r"\S", description="why this may be ignored")]
    check: Texts = ()
    kind: Texts = ()
    namespace: Texts = ()
    name: Texts = ()
    labels: Annotated[dict[str, str], Meta(min_length=1, description='labels, e.g. {tier: cache, test: "true"}')] = (
        msgspec.field(default_factory=dict)
    )

    def __post_init__(self) -> None:
        if not (self.check or self.kind or self.namespace or self.name or self.labels):
            raise ValueError("this rule would ignore everything: add one of check, kind, namespace, name, labels")


def read_text(file: Path) -> str:
    """Return a file that the user wrote, in whichever encoding. Raises UsageError."""
    try:
        return decode(file.read_bytes())
    except OSError as error:
        raise UsageError(f"{file}: {error.strerror}") from None


def read_configuration(file: Path) -> Configuration:
    """Raises UsageError, ConfigError."""
    return parse_configuration(read_text(file), str(file))


def parse_configuration(text: str, source: str) -> Configuration:
    """`source`: the file, for errors. Raises ConfigError."""
    audit = document(text, source).only("audit")["audit"].only("ignore", "severity")
    audit["ignore"].read(list[_Rule] | None)
    severities = audit["severity"].read(dict[str, Severity] | None) or {}
    for id in severities:
        _check_id(id, audit["severity"][id])
    return Configuration(tuple(map(_ignore_rule, audit["ignore"].each())), severities)


def _ignore_rule(entry: Field) -> IgnoreRule:
    rule = entry.read(_Rule)
    for key in (key for key, value in entry.value.items() if value == [] or "" in listed(getattr(rule, key))):
        raise entry[key].error("write a text or a list of texts, or remove the condition")
    for check in entry["check"].each():
        _check_id(check.value, check)
    checks, kinds, namespaces, names = map(listed, (rule.check, rule.kind, rule.namespace, rule.name))
    return IgnoreRule(" ".join(rule.reason.split()), entry.place, checks, kinds, namespaces, names, rule.labels)


def _check_id(id: str, place: Field) -> None:
    if all(check.id != id for check in load()):
        raise place.error(no_such_check(id))
