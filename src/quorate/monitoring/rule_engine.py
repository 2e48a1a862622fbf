"""The interface of Prometheus' rule engine. `quorate.monitoring.promtool` implements it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from quorate.kube import Obj


@dataclass(frozen=True, slots=True)
class EngineTask:
    """Evaluate `groups` at each of the `scrapes`, every `interval` seconds, then ask the `queries` at the last one.

    series   series -> its values in promtool's notation, one for each scrape
    alerts   (name of an alert, number of a scrape) for which the result has the alerts that fire
    """

    groups: tuple[Obj, ...]
    series: Mapping[str, str]
    scrapes: int
    interval: int
    queries: tuple[str, ...]
    alerts: tuple[tuple[str, int], ...] = ()


@dataclass(frozen=True, slots=True)
class FiringAlert:
    """An alert as Prometheus would send it, with its templates expanded."""

    labels: Mapping[str, str]
    annotations: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class EngineResult:
    """For each query the samples as (labels, value), or the engine's error. `failed_rules`: name of a rule -> its error."""

    answers: tuple[list[tuple[dict[str, str], float]] | str, ...]
    failed_rules: Mapping[str, str]
    alerts: tuple[tuple[FiringAlert, ...], ...] = ()


class Engine(Protocol):
    def __call__(self, tasks: Sequence[EngineTask], /) -> list[EngineResult]: ...
