"""The proof that claims get no volume: a first start with the classes of the cluster, and one with a class that serves them."""

from dataclasses import dataclass

from quorate.audit.trial import Trial
from quorate.checks._storage_trial import FIRST_START, first_start, scheduler_message, with_classes
from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.model.finding import Simulated, refuted


@dataclass(frozen=True, slots=True)
class NeverBound:
    """A Play. `classes` are those of the cluster, `repaired` the same with one that serves the claims of the set."""

    stateful_set: Obj
    classes: tuple[Obj, ...]
    repaired: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        pod = first_start(with_classes(trial.simulator.empty(1), self.classes), self.stateful_set)
        if pod is None:
            return refuted("a new member gets its volume", FIRST_START, "pass", "pass")
        if first_start(with_classes(trial.simulator.empty(1), self.repaired), self.stateful_set) is not None:
            raise RehearsalError("a new member does not start with a working class either")
        text = "a new member gets no volume, and stays Pending"
        return Simulated(text, FIRST_START, "fail", "pass", scheduler_message(pod), fix_helps=True)
