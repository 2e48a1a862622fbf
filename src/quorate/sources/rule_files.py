"""Read alerting rules: Prometheus' rule files, and PrometheusRules, also as a list or as several documents."""

import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.go_yaml import YamlError

SUFFIXES = (".yaml", ".yml", ".json", ".rules")


class RuleFileError(Exception):
    """A file has no alerting rules. The message says where and why, in one line."""


@dataclass(frozen=True, slots=True)
class RuleDocument:
    """The groups of one rule file or PrometheusRule, and its source, e.g. "rules.yaml:12"."""

    source: str
    groups: tuple[Obj, ...]


def read_rules(paths: Sequence[str]) -> list[RuleDocument]:
    """Return the rules of files and folders ("-": standard input). Raises RuleFileError.

    In a folder, documents without rules are skipped.
    """
    out: list[RuleDocument] = []
    for path in paths:
        found = [document for file in _files(path) for document in _documents(file)]
        if not found:
            raise RuleFileError(f"{path}: neither a Prometheus rule file (groups: ...) nor a PrometheusRule")
        out += found
    return out


def _files(path: str) -> list[str]:
    if path == "-" or not Path(path).is_dir():
        return [path]
    return [str(file) for file in sorted(Path(path).rglob("*")) if file.suffix in SUFFIXES and file.is_file()]


def _documents(file: str) -> Iterator[RuleDocument]:
    try:
        raw = sys.stdin.buffer.read() if file == "-" else Path(file).read_bytes()
        for document in go_yaml.documents(go_yaml.decode(raw)):
            yield from rules_in(f"{file}:{document.line}", document.value)
    except OSError as error:
        raise RuleFileError(f"{file}: {error.strerror}") from None
    except YamlError as error:
        raise RuleFileError(f"{file}{f':{error.line}' if error.line else ''}: {error}") from None


def rules_in(source: str, document: Any) -> Iterator[RuleDocument]:
    """Yield the rules of a rule file, a PrometheusRule or a list of them; nothing for other documents."""
    if not isinstance(document, dict):
        return
    if isinstance(items := document.get("items"), list):
        for item in items:
            yield from rules_in(source, item)
        return
    spec = document.get("spec") if document.get("kind") == "PrometheusRule" else document
    groups = spec.get("groups") if isinstance(spec, dict) else None
    if isinstance(groups, list) and all(isinstance(group, dict) for group in groups):
        # The operator accepts this Thanos field; Prometheus does not.
        yield RuleDocument(
            source, tuple({k: v for k, v in g.items() if k != "partial_response_strategy"} for g in groups)
        )
