"""In which drills a rule must fire, and how soon: from its annotations, or from a file."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from importlib import resources
from typing import Any

from quorate.errors import QuorateError
from quorate.kube import go_yaml
from quorate.kube.clock import SECOND
from quorate.kube.times import parse_duration
from quorate.watch.alert_tests.drills import alert_drills
from quorate.watch.alert_tests.rule import AlertRule

DRILL, WITHIN = "quorate_drill", "quorate_within"
"""Annotations of a rule. Prometheus 2 refuses names with dots or slashes."""


class AlertTestError(QuorateError):
    """The rules cannot be tested as they were given. The message says where and why, in one line."""


@dataclass(frozen=True, slots=True)
class Expectation:
    """The rule must fire in each of the `drills`, at most `within` so many seconds; None: at any time."""

    drills: tuple[str, ...]
    within: int | None = None


def check_drill(name: str, source: str) -> None:
    """Raise AlertTestError if there is no drill of this name."""
    known = [drill.name for drill in alert_drills()]
    if name not in known:
        similar = get_close_matches(name, known, n=1)
        hint = f"did you mean {similar[0]}?" if similar else "quorate watch test --list shows them"
        raise AlertTestError(f"{source}: there is no drill {name}: {hint}")


def annotated(rule: AlertRule) -> Expectation | None:
    """Raises AlertTestError."""
    annotations = rule.definition.body.get("annotations") or {}
    if DRILL not in annotations and WITHIN not in annotations:
        return None
    entry = {"drill": annotations.get(DRILL), "within": annotations.get(WITHIN)}
    return _expectation(entry, f"{rule.definition.source}: {rule.name}")


def parse_expectations(text: str, source: str) -> dict[str, Expectation]:
    """Read lines such as "MyAlert: {drill: node-crash, within: 10m}". Raises AlertTestError."""
    try:
        data = go_yaml.load(text)
    except go_yaml.YamlError as error:
        raise AlertTestError(f"{source}{f':{error.line}' if error.line else ''}: {error}") from None
    if not isinstance(data, dict):
        raise AlertTestError(f"{source}: expected lines such as MyAlert: {{drill: node-crash, within: 10m}}")
    return {name: _expectation(entry, f"{source}: {name}") for name, entry in data.items()}


def our_expectations() -> dict[str, Expectation]:
    """Return those of Quorate's own rules, for the built-in workload and the default objective."""
    file = resources.files("quorate.watch.alert_tests").joinpath("expected.yaml")
    return parse_expectations(file.read_text("utf-8"), file.name)


def check_names(names: Iterable[str], known: Sequence[str], source: str) -> None:
    """Raise AlertTestError for an alert that does not exist: it would pass without a test."""
    for name in names:
        if name not in known:
            hint = "".join(f": did you mean {similar}?" for similar in get_close_matches(name, known, n=1))
            raise AlertTestError(f"{source}: no alert is named {name}{hint}")


def _expectation(entry: Any, source: str) -> Expectation:
    entry = entry if isinstance(entry, dict) else {"drill": entry}
    if unknown := sorted(entry.keys() - {"drill", "within"}):
        raise AlertTestError(f"{source}: unknown field {unknown[0]}: there are drill and within")
    given = entry.get("drill") or ""
    drills = tuple(map(str, given)) if isinstance(given, list) else tuple(str(given).replace(",", " ").split())
    if not drills:
        raise AlertTestError(f"{source}: name the drill in which it must fire; quorate watch test --list shows them")
    for name in drills:
        check_drill(name, source)
    try:
        within = entry.get("within")
        return Expectation(drills, None if within is None else parse_duration(str(within)) // SECOND)
    except ValueError as error:
        raise AlertTestError(f"{source}: {error}") from None
