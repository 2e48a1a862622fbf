"""What all formats of experiments are converted to: faults with their time, and the pods that they choose."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import labels_of
from quorate.kube.selectors import Selector
from quorate.kube.times import duration_text, parse_duration
from quorate.model.workload import namespace_of

StepData = Mapping[str, Any] | str
"""A step as a drill's file has it."""
ALL_LABELS = Selector(())


@dataclass(frozen=True, slots=True)
class PodSelector:
    """The pods that a fault may hit.

    namespaces   empty: all
    names        pattern of their names; "" for all
    """

    namespaces: tuple[str, ...] = ()
    labels: Selector = ALL_LABELS
    names: str = ""

    def chooses(self, stateful_set: Obj) -> bool:
        """Whether it chooses a pod of the StatefulSet."""
        meta, spec = stateful_set["metadata"], stateful_set["spec"]
        if self.namespaces and namespace_of(stateful_set) not in self.namespaces:
            return False
        labels = dict(labels_of(spec["template"]))
        names = [f"{meta['name']}-{ordinal}" for ordinal in range(spec.get("replicas", 1))]
        if not self.labels.matches(labels):
            return False
        return not self.names or any(re.search(self.names, name) for name in names)


ANY_POD = PodSelector()


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault at a time of the experiment.

    end         the steps that end it after `lasts`
    spares_empty_dir  why it spares pods with an emptyDir volume; "" if it does not
    """

    begin: tuple[StepData, ...]
    end: tuple[StepData, ...] = ()
    lasts: Duration = 0
    at: Duration = 0
    pods: PodSelector = ANY_POD
    spares_empty_dir: str = ""

    def spares(self, stateful_set: Obj) -> bool:
        volumes = stateful_set["spec"]["template"]["spec"].get("volumes") or ()
        return bool(self.spares_empty_dir) and any("emptyDir" in volume for volume in volumes)


@dataclass(frozen=True, slots=True)
class Experiment:
    """An experiment of another tool.

    faults   those that a drill can simulate
    missing  what is not supported, with the reason
    length   its whole time, pauses included
    """

    name: str
    source: str
    faults: tuple[Fault, ...] = ()
    missing: tuple[str, ...] = ()
    length: Duration = 0

    def then(self, other: "Experiment") -> "Experiment":
        """Return both, one after the other."""
        return self.beside(other.delayed(self.length))

    def beside(self, other: "Experiment") -> "Experiment":
        """Return both at the same time."""
        missing = tuple(dict.fromkeys((*self.missing, *other.missing)))
        return replace(
            self, faults=(*self.faults, *other.faults), missing=missing, length=max(self.length, other.length)
        )

    def delayed(self, by: Duration) -> "Experiment":
        return replace(self, faults=tuple(replace(f, at=f.at + by) for f in self.faults), length=self.length + by)


def steps_of(faults: Iterable[Fault]) -> tuple[StepData, ...]:
    """Return the steps that inject the faults at their times, and wait for the recovery."""
    events = [(f.at, 1, i, f.begin) for i, f in enumerate(faults) if f.begin]
    events += [(f.at + f.lasts, 0 if f.lasts else 1, i, f.end) for i, f in enumerate(faults) if f.end]
    out: list[StepData] = []
    now = 0
    for at, _, _, steps in sorted(events, key=lambda event: event[:3]):
        if at > now:
            out.append({"sleep": duration_text(at - now)})
            now = at
        out += steps
    return (*out, {"wait-until-healthy": "15m"})


def seconds(value: Any, default: float) -> Duration:
    """Return a duration that is given as a number of seconds, as text, or in Go's notation."""
    try:
        return round(float(value if value not in (None, "") else default) * SECOND)
    except (TypeError, ValueError):
        pass
    try:
        return parse_duration(str(value))
    except ValueError:
        return round(default * SECOND)
