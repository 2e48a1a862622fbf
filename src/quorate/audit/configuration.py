"""The file .quorate.yaml: what the audit ignores, and the severities of its checks. docs/audit-ci.md describes it."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

from quorate.audit.changes import ObjectRef
from quorate.audit.finding import SEVERITIES, Severity
from quorate.checks import load, no_such_check
from quorate.drills.drill_file import Path, line_of
from quorate.errors import QuorateError
from quorate.kube import go_yaml, yaml_documents
from quorate.kube.suggestions import nearest

FILE_NAME = ".quorate.yaml"
CONDITIONS = ("check", "kind", "namespace", "name", "labels")


class ConfigurationError(QuorateError, ValueError):
    """The message has the file, the line, and what is allowed."""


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


def parse_configuration(text: str, source: str) -> Configuration:
    """`source`: the file, for errors. Raises ConfigurationError."""
    try:
        documents = list(yaml_documents.documents(text))
        root = go_yaml.compose(text)
    except go_yaml.YamlError as error:
        raise ConfigurationError(f"{source}{f':{error.line}' if error.line else ''}: {error}") from None
    if not documents:
        return Configuration()
    if len(documents) > 1:
        raise ConfigurationError(f"{source}:{documents[1].line}: a second document; write all into one")
    for line, key in documents[0].duplicates:
        raise ConfigurationError(f'{source}:{line}: key "{key}" is written twice')
    return _Parser(source, root).configuration(documents[0].value)


class _Parser:
    def __init__(self, source: str, root: Any) -> None:
        self.source, self.root = source, root

    def place(self, path: Path) -> str:
        return f"{self.source}:{line_of(self.root, path)}"

    def error(self, path: Path, message: str) -> ConfigurationError:
        return ConfigurationError(f"{self.place(path)}: {message}")

    def fields(self, value: Any, path: Path, what: str, known: Collection[str]) -> dict[str, Any]:
        if value is not None and not isinstance(value, dict):
            raise self.error(path, f"{what} must be a mapping with {', '.join(known)}")
        for key in (k for k in value or () if k not in known):
            similar = nearest(key, known, 1)
            hint = f"did you mean {similar[0]}?" if similar else f"it may have {', '.join(known)}"
            raise self.error((*path, key), f"{what} has no field {key} ({hint})")
        return value or {}

    def configuration(self, value: Any) -> Configuration:
        section = self.fields(value, (), "the file", ("audit",)).get("audit")
        audit = self.fields(section, ("audit",), "audit", ("ignore", "severity"))
        rules = audit.get("ignore")
        if rules is not None and not isinstance(rules, list):
            raise self.error(("audit", "ignore"), "ignore must be a list of rules, each with a reason")
        return Configuration(
            tuple(self.rule(rule, ("audit", "ignore", i)) for i, rule in enumerate(rules or ())),
            self.severities(audit.get("severity"), ("audit", "severity")),
        )

    def rule(self, value: Any, path: Path) -> IgnoreRule:
        rule = self.fields(value, path, "a rule", (*CONDITIONS, "reason"))
        reason, labels = rule.get("reason"), rule.get("labels", {})
        if not isinstance(reason, str) or not reason.strip():
            raise self.error((*path, "reason"), "a rule needs a reason: say why this may be ignored")
        if "labels" in rule and not (labels and isinstance(labels, dict) and _are_texts(labels.values())):
            raise self.error((*path, "labels"), 'labels must be a mapping of texts, e.g. {tier: cache, test: "true"}')
        if rule.keys() == {"reason"}:
            raise self.error(path, f"this rule would ignore everything: add one of {', '.join(CONDITIONS)}")
        checks, kinds, namespaces, names = (self.texts(rule, key, path) for key in CONDITIONS[:4])
        for number, id in enumerate(checks):
            self.check_id(id, (*path, "check", number))
        return IgnoreRule(" ".join(reason.split()), self.place(path), checks, kinds, namespaces, names, labels)

    def texts(self, rule: Mapping[str, Any], key: str, path: Path) -> tuple[str, ...]:
        if key not in rule:
            return ()
        values = rule[key] if isinstance(rule[key], list) else [rule[key]]
        if not values or not _are_texts(values) or not all(values):
            raise self.error((*path, key), f"{key} must be a text or a list of texts")
        return tuple(values)

    def severities(self, value: Any, path: Path) -> dict[str, Severity]:
        if value is not None and not isinstance(value, dict):
            raise self.error(path, "severity must be a mapping, e.g. {budget-missing: warning}")
        for id, severity in (value or {}).items():
            self.check_id(id, (*path, id))
            if severity not in SEVERITIES:
                raise self.error((*path, id), f"no such severity: {severity} (there are {', '.join(SEVERITIES)})")
        return value or {}

    def check_id(self, id: str, path: Path) -> None:
        if all(check.id != id for check in load()):
            raise self.error(path, no_such_check(id))


def _are_texts(values: Collection[Any]) -> bool:
    return all(isinstance(value, str) for value in values)
