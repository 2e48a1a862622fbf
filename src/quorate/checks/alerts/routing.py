"""What Prometheus and Alertmanager have loaded, and the receivers at which the route of an alert ends."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Literal

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex

MATCHER = lazy_regex(r'"?([^\s{},=!~"]+)"?\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|([^,}]*))')
"""One of Alertmanager's matchers: severity=~"critical|warning", or without the quotes."""


@dataclass(frozen=True, slots=True)
class Delivery:
    """Where an alert goes. `sends` is "perhaps" if that depends on labels that only the firing alert has."""

    sends: Literal["yes", "no", "perhaps"]
    receivers: tuple[str, ...]


def delivery(configuration: Obj, labels: Mapping[str, str]) -> Delivery:
    """Route an alert as Alertmanager does (dispatch/route.go). A label that is not given may have any value, or none."""
    sending = {
        receiver.get("name")
        for receiver in configuration.get("receivers") or ()
        if any(key.endswith("_configs") and value for key, value in receiver.items())
    }
    possible = _ends(configuration.get("route") or {}, labels, "")
    reached = [not sending.isdisjoint(receivers) for receivers in possible]
    names = {name for receivers in possible for name in receivers}
    sends: Literal["yes", "no", "perhaps"] = "yes" if all(reached) else "perhaps" if any(reached) else "no"
    return Delivery(sends, tuple(sorted(names & sending if sends == "yes" else names)))


def _ends(route: Obj, labels: Mapping[str, str], inherited: str) -> set[frozenset[str]]:
    """Return each set of receivers that an alert can get which matches this route."""
    receiver = str(route.get("receiver") or inherited)
    ended: set[frozenset[str]] = set()
    going_on: set[frozenset[str]] = {frozenset()}
    for child in route.get("routes") or ():
        results = [_holds(labels.get(name), operator, value) for name, operator, value in _matchers(child)]
        if False in results:
            continue
        below = _ends(child, labels, receiver)
        matched = {before | own for before in going_on for own in below}
        unmatched = going_on if None in results else set()
        ended |= set() if child.get("continue") else matched
        going_on = _fewer(unmatched | (matched if child.get("continue") else set()))
    return ended | {receivers or frozenset({receiver}) for receivers in going_on}


def _fewer(possible: set[frozenset[str]]) -> set[frozenset[str]]:
    """Leave out the sets that are unions of others, of which many routes with `continue` would make very many."""
    return {s for s in possible if not s or s != frozenset().union(*(other for other in possible if other < s))}


def _matchers(route: Obj) -> Iterator[tuple[str, str, str]]:
    yield from ((name, "=", str(value)) for name, value in (route.get("match") or {}).items())
    yield from ((name, "=~", str(value)) for name, value in (route.get("match_re") or {}).items())
    for text in route.get("matchers") or ():
        for name, operator, quoted, bare in MATCHER.findall(str(text)):
            yield name, operator, re.sub(r'\\([\\"])', r"\1", quoted) or bare.strip()


def _holds(actual: str | None, operator: str, value: str) -> bool | None:
    return None if actual is None else matcher_holds(actual, operator, value)


def matcher_holds(actual: str, operator: str, value: str) -> bool | None:
    """Whether a label's value satisfies a matcher of Prometheus or Alertmanager; None for a pattern that Python cannot read."""
    try:
        is_equal = re.fullmatch(value, actual) is not None if "~" in operator else actual == value
    except re.error:
        return None
    return is_equal != operator.startswith("!")
