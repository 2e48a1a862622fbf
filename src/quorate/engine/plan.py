"""What the user agrees to: the steps that a change took in a simulated copy of the cluster."""

from dataclasses import dataclass

from quorate.engine.runner import Event
from quorate.engine.steps import Done, StepId, Stop
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.versions import DEFAULT, Kubernetes


@dataclass(frozen=True, slots=True)
class Rehearsal:
    """How a change went in a copy of the cluster.

    events      its steps, at times since the beginning
    duration    of the whole change; volumes of the simulated driver grow in 30 s each
    away        the most pods that were not ready at once
    restarted   the pods that were replaced or restarted
    kubernetes  the version that was simulated
    removed     those of `restarted` that the StatefulSet no longer has
    """

    result: Done | Stop
    events: tuple[Event, ...]
    duration: Duration
    away: int
    restarted: tuple[str, ...]
    kubernetes: Kubernetes = DEFAULT
    removed: tuple[str, ...] = ()

    @property
    def planned(self) -> set[StepId] | None:
        """The writes that the change needs; None if it did not come to its end."""
        has_ended = isinstance(self.result, Done) or self.result.wanted
        return {e.step for e in self.events if e.step and e.state == "done"} if has_ended else None

    @property
    def outcome(self) -> str:
        return self.result.summary if isinstance(self.result, Done) else self.result.reason

    def data(self) -> Obj:
        """Return it for -o json; times in seconds."""
        began = self.events[0].at if self.events else 0
        steps = [
            {"atSeconds": (e.at - began) / SECOND, "action": e.text, "irreversible": e.irreversible}
            for e in self.events
            if e.state == "done"
        ]
        return {
            "steps": steps,
            "seconds": self.duration / SECOND,
            "maxUnavailable": self.away,
            "restarted": [name for name in self.restarted if name not in self.removed],
            "kubernetesVersion": str(self.kubernetes),
        }
