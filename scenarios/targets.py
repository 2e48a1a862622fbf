"""The object that a scenario asks about."""

from collections.abc import Iterable

from quorate.model.target import Target, parse_kind


def parse_target(words: Iterable[str], namespace: str | None = None) -> Target | None:
    """Parse "statefulset/kafka", "statefulset", "kafka" or only "kafka"; None for no words."""
    parts = [part for word in words for part in word.split("/", 1) if part]
    if not parts:
        return None
    kind, name = parts if parts[1:] else ("", parts[0])
    return Target(parse_kind(kind), name, namespace)
