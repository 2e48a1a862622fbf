"""An alerting rule with the recording rules that it needs, and at which step it is evaluated."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from quorate.drills.alerts.series import SCRAPE, accepts
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import without
from quorate.kube.regexes import lazy_regex
from quorate.monitoring.promql import Selector, duration, lookback, selectors, windows

HOUR = 3600
STEPS = (60, 120, 300)
"""Seconds between evaluations, if not each scrape has one. With more than five minutes the engine would take a series for stale."""
MAX_EVALUATIONS = 1000
"""A rule gets the shortest step with which its "for" and its windows take no more evaluations."""
MAX_COUNTED_HISTORY = 2 * HOUR + 1800
"""A rule that counts samples needs its real step, so it gets at most this much time before a drill."""
NO_PAGE = frozenset({"warning", "warn", "info", "none", "ticket", "low", "minor", "notice", "medium"})
"""Severities that do not page. Any other one, or no severity, counts as a page."""
_OF_TWO = lazy_regex(r"\b(?:i?rate|increase|i?delta|changes|resets|deriv|predict_linear)\s*\([^[]*\[\s*(\w+)")
"""The windows of functions that need two samples."""


@dataclass(frozen=True, slots=True)
class Definition:
    """A rule as its file has it. `position` counts all rules; `group` is its group, under a name that no other one has."""

    position: int
    source: str
    group: Obj
    body: Obj

    @property
    def expr(self) -> str:
        return str(self.body["expr"])

    @property
    def labels(self) -> dict[str, str]:
        return {k: str(v) for k, v in ((self.group.get("labels") or {}) | (self.body.get("labels") or {})).items()}


@dataclass(frozen=True, slots=True)
class AlertRule:
    """Times are in seconds.

    title        its name; with the labels that distinguish it from others of that name
    recordings   the recording rules that it reads, directly or not
    inputs       the selectors of all these rules for metrics that no rule records
    lookback     how far it looks back, through all of them
    """

    definition: Definition
    title: str
    recordings: tuple[Definition, ...]
    inputs: tuple[Selector, ...]
    lookback: int

    @property
    def name(self) -> str:
        return str(self.definition.body["alert"])

    @property
    def position(self) -> int:
        return self.definition.position

    @property
    def severity(self) -> str:
        return self.definition.labels.get("severity", "")

    @property
    def hold(self) -> int:
        """Its "for"."""
        return _seconds(self.definition.body.get("for"))

    @property
    def definitions(self) -> tuple[Definition, ...]:
        return (self.definition, *self.recordings)

    @property
    def required(self) -> tuple[Selector, ...]:
        """The selectors, also of recorded series, that do not only take series away."""
        return tuple(s for d in self.definitions for s in selectors(d.expr, only_required=True))

    @property
    def counts_samples(self) -> bool:
        return self.calls("(sum|count)_over_time")

    def calls(self, functions: str) -> bool:
        """Whether it or a recording rule calls a function whose name matches the pattern."""
        return any(re.search(rf"\b({functions})\s*\(", d.expr) for d in self.definitions)

    def step(self, length: int = 0) -> int:
        """Return the time between evaluations. `length`: further time in which nothing happens suddenly."""
        if self.counts_samples:
            return _seconds(self.definition.group.get("interval")) or SCRAPE
        text = "\n".join(definition.expr for definition in self.definitions)
        longest = min([*(w // SECOND for w in windows(text)), *(_seconds(w) // 2 for w in _OF_TWO.findall(text)), HOUR])
        offsets = [_seconds(offset) for offset in re.findall(r"\boffset\s+(\w+)", text)]
        possible = [SCRAPE, *(s for s in STEPS if s <= longest and all(offset % s == 0 for offset in offsets))]
        horizon = self.hold + self.lookback + length
        return next((step for step in possible if horizon <= step * MAX_EVALUATIONS), possible[-1])

    def history(self, step: int) -> int:
        """Return how long the cluster has been healthy before a drill, in whole steps."""
        back = min(self.lookback, MAX_COUNTED_HISTORY) if self.counts_samples else self.lookback
        return (back // step + 2 + len(self.recordings)) * step


def pages(severity: str) -> bool:
    return severity.lower() not in NO_PAGE


def definitions_of(documents: Sequence[tuple[str, Sequence[Obj]]]) -> tuple[Definition, ...]:
    """Return all rules of valid documents, each given as (source, groups), in their order."""
    out: list[Definition] = []
    names: set[str] = set()
    for source, groups in documents:
        for group in groups:
            name = str(group["name"])
            while name in names:  # two files may use one name, but one file may not
                name += "+"
            names.add(name)
            own = without(group, "rules") | {"name": name}
            out += [Definition(n, source, own, body) for n, body in enumerate(group.get("rules") or (), len(out))]
    return tuple(out)


def groups_of(definitions: Sequence[Definition]) -> tuple[Obj, ...]:
    """Return the rules, each once and in the order of their files, as a rule file has them under `groups`."""
    groups: dict[str, Obj] = {}
    for _, definition in sorted({d.position: d for d in definitions}.items()):
        groups.setdefault(definition.group["name"], {**definition.group, "rules": []})["rules"].append(definition.body)
    return tuple(groups.values())


def alert_rules(definitions: Sequence[Definition]) -> tuple[AlertRule, ...]:
    recorded: dict[str, list[Definition]] = {}
    for definition in definitions:
        if "record" in definition.body:
            recorded.setdefault(definition.body["record"], []).append(definition)
    alerts = [d for d in definitions if "alert" in d.body]
    out = []
    for alert in alerts:
        needed: dict[int, tuple[Definition, int]] = {}
        back = _lookback(alert, recorded, needed) + _seconds(alert.body.get("keep_firing_for"))
        recordings = tuple(d for _, (d, _) in sorted(needed.items()) if d is not alert)
        inputs = (s for d in (alert, *recordings) for s in selectors(d.expr) if s.metric not in recorded)
        out.append(AlertRule(alert, _title(alert, alerts), recordings, tuple(dict.fromkeys(inputs)), back))
    return tuple(out)


def _lookback(
    rule: Definition, recorded: Mapping[str, list[Definition]], seen: dict[int, tuple[Definition, int]]
) -> int:
    """Return how far the rule looks back, and add it and all that it reads to `seen`. A rule may read itself."""
    if rule.position not in seen:
        seen[rule.position] = rule, 0
        read = [d for s in selectors(rule.expr) for d in _recorders(s, recorded.get(s.metric, []))]
        inner = max((_lookback(d, recorded, seen) for d in read), default=0)
        seen[rule.position] = rule, lookback(rule.expr) // SECOND + inner
    return seen[rule.position][1]


def _recorders(selector: Selector, candidates: list[Definition]) -> list[Definition]:
    """Return those whose series the selector may select. SLO rules record one name many times, with other labels."""
    for label, operator, wanted in selector.matchers:
        if fitting := [d for d in candidates if label in d.labels and accepts(operator, wanted, d.labels[label])]:
            return _recorders(
                Selector(selector.metric, tuple(m for m in selector.matchers if m[0] != label)),
                fitting + [d for d in candidates if label not in d.labels and re.search(rf"\b{label}\b", d.expr)],
            )
        candidates = [d for d in candidates if label not in d.labels] or candidates
    return candidates


def _title(alert: Definition, alerts: Sequence[Definition]) -> str:
    same_name = [d for d in alerts if d.body["alert"] == alert.body["alert"]]
    own = list(_distinctive(alert, same_name))
    if len(twins := [d for d in same_name if d.labels == alert.labels]) > 1:
        own.append(str([d.position for d in twins].index(alert.position) + 1))
    return f"{alert.body['alert']} ({', '.join(own)})" if own else str(alert.body["alert"])


def _distinctive(alert: Definition, same_name: Sequence[Definition]) -> Iterator[str]:
    """Yield the values of as few labels as distinguish the alert from others of its name."""
    for label in sorted(alert.labels, key=lambda label: (label != "slo", label != "severity")):
        alike = [d for d in same_name if d.labels.get(label) == alert.labels[label]]
        if len(alike) < len(same_name):
            yield alert.labels[label]
            same_name = alike


def _seconds(text: object) -> int:
    return duration(str(text or "")) // SECOND
