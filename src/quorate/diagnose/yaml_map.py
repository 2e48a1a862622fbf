"""Mappings of YAML files that people write by hand, such as playbooks: every error names its file and line."""

from collections.abc import Collection
from dataclasses import dataclass

import yaml

from quorate.diagnose.playbook import PlaybookError
from quorate.kube import go_yaml
from quorate.kube.clock import Duration
from quorate.kube.suggestions import nearest
from quorate.kube.times import parse_duration


def read_map(text: str | bytes, where: str, what: str, keys: tuple[str, ...]) -> "YamlMap":
    """Return the mapping that a file is. `where` is its path for error messages. Raises PlaybookError."""
    try:
        node = go_yaml.compose(text)
    except go_yaml.YamlError as error:
        line = f":{error.line}" if error.line else ""
        raise PlaybookError(f"{where}{line}: not YAML: {error}") from None
    if not isinstance(node, yaml.MappingNode):
        raise PlaybookError(f"{where}: {what} is a mapping with {', '.join(keys)}")
    return YamlMap(node, where, what, keys)


@dataclass(frozen=True, slots=True)
class YamlMap:
    """A mapping in the file. `what` names it in errors; `keys` are the valid keys."""

    node: yaml.MappingNode
    where: str
    what: str
    keys: tuple[str, ...]

    def __post_init__(self) -> None:
        for key, _ in self.node.value:
            if key.value not in self.keys:
                raise self.error(key, f"{self.what} has no {key.value} ({did_you_mean(str(key.value), self.keys)})")

    def error(self, node: yaml.Node, message: str) -> PlaybookError:
        return PlaybookError(f"{self.where}:{node.start_mark.line + 1}: {message}")

    def get(self, key: str) -> yaml.Node | None:
        found = [value for k, value in self.node.value if k.value == key]
        return found[-1] if found and not go_yaml.is_null(found[-1]) else None

    def text(self, key: str, *, needed: bool = False) -> str:
        node = self.get(key)
        if node is None:
            if needed:
                raise self.error(self.node, f"{self.what} needs {key}")
            return ""
        return self.scalar(node, key)

    def scalar(self, node: yaml.Node, key: str) -> str:
        if not isinstance(node, yaml.ScalarNode):
            raise self.error(node, f"{key} must be a text")
        return str(node.value).strip()

    def items(self, key: str) -> list[yaml.Node]:
        """Return the items of a list. A single text is a list of one."""
        node = self.get(key)
        if node is None:
            return []
        if isinstance(node, yaml.SequenceNode):
            return list(node.value)
        if isinstance(node, yaml.ScalarNode):
            return [node]
        raise self.error(node, f"{key} must be a list")

    def texts(self, key: str) -> tuple[str, ...]:
        return tuple(self.scalar(node, key) for node in self.items(key))

    def names(self, key: str, what: str, known: Collection[str], *, needed: bool = False) -> tuple[str, ...]:
        """Return a list of names that must all be known."""
        items = self.items(key)
        if needed and not items:
            raise self.error(self.node, f"{self.what} needs {key}")
        for node in items:
            name = self.scalar(node, key)
            if name not in known:
                raise self.error(node, f"no such {what}: {name} ({did_you_mean(name, known)})")
        return tuple(self.scalar(node, key) for node in items)

    def map(self, key: str, what: str, keys: tuple[str, ...]) -> "YamlMap | None":
        node = self.get(key)
        return self._mapping(node, what, keys) if node is not None else None

    def each(self, key: str, what: str, keys: tuple[str, ...]) -> "list[YamlMap]":
        return [self._mapping(node, what, keys) for node in self.items(key)]

    def _mapping(self, node: yaml.Node, what: str, keys: tuple[str, ...]) -> "YamlMap":
        if not isinstance(node, yaml.MappingNode):
            raise self.error(node, f"{what} is a mapping with {', '.join(keys)}")
        return YamlMap(node, self.where, what, keys)

    def span(self, key: str, default: Duration) -> Duration:
        node = self.get(key)
        if node is None:
            return default
        try:
            return parse_duration(self.scalar(node, key))
        except ValueError as error:
            raise self.error(node, f"{key}: {error}") from None


def did_you_mean(name: str, known: Collection[str]) -> str:
    similar = nearest(name, known, 3)
    return f"did you mean {', '.join(similar)}?" if similar else f"there are {', '.join(known)}"
