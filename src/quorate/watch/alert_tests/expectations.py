"""In which drills a rule must fire, and how soon: from its annotations, or from a file."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from importlib import resources
from typing import Annotated

from msgspec import Meta

from quorate.errors import ConfigError
from quorate.kube.clock import SECOND
from quorate.kube.config import Field, Texts, document, listed
from quorate.watch.alert_tests.drills import alert_drills
from quorate.watch.alert_tests.rule import AlertRule

DRILL, WITHIN = "quorate_drill", "quorate_within"
"""Annotations of a rule. Prometheus 2 refuses names with dots or slashes."""


class AlertTestError(ConfigError):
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
    """Raises ConfigError."""
    annotations = rule.definition.body.get("annotations") or {}
    if DRILL not in annotations and WITHIN not in annotations:
        return None
    entry = {"drill": annotations.get(DRILL), "within": annotations.get(WITHIN)}
    return _expectation(Field(entry, f"{rule.definition.source}: {rule.name}"))


def parse_expectations(text: str, source: str) -> dict[str, Expectation]:
    """Read lines such as "MyAlert: {drill: node-crash, within: 10m}". Raises ConfigError."""
    file = document(text, source)
    names = file.read(Annotated[dict, Meta(description="lines such as MyAlert: {drill: node-crash, within: 10m}")])
    return {name: _expectation(file[name]) for name in names}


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


def _expectation(entry: Field) -> Expectation:
    entry = (
        entry.only("drill", "within") if isinstance(entry.value, dict) else replace(entry, value={"drill": entry.value})
    )
    drills = " ".join(listed(entry["drill"].read(Texts | None) or ())).replace(",", " ").split()
    if not drills:
        raise entry.error("name the drill in which it must fire; quorate watch test --list shows them")
    for name in drills:
        check_drill(name, entry.place)
    return Expectation(tuple(drills), entry["within"].duration(0) // SECOND if entry["within"].is_set else None)
