"""Plays evictions and drains. For an eviction only labels, numbers of pods and budgets count, so no other mistake hides the answer."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from quorate.checks.budgets.selection import PodGroup
from quorate.checks.resources import BUDGETS, PODS, SETS
from quorate.checks.trial import Comparison, Trial, built_in_drill, compared
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.verdict import MAX_UNPLANNED_OUTAGE, Outcome
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.objects import name_of
from quorate.kube.pod import is_ready
from quorate.model.application import Application
from quorate.model.finding import Simulated, refuted
from quorate.model.fix import Edit, apply_actions, new_object
from quorate.model.wording import short_duration

NAMESPACE = "default"
PODS_PER_NODE = 100
_GROUP = "audit.quorate.dev/group"


class HealthyPods:
    """A simulated cluster with ready pods that have the labels of these groups. Raises RehearsalError."""

    def __init__(self, trial: Trial, groups: Sequence[PodGroup]) -> None:
        total = sum(group.replicas for group in groups)
        self._world = trial.simulator.empty(1 + total // PODS_PER_NODE)
        self._client = self._world.client()
        for number, group in enumerate(groups):
            self._client.create(SETS, _stateful_set(f"group-{number}", group))
        for _ in range(10):
            self._world.run_for(MINUTE)
            if sum(map(is_ready, self._world.reader.list(PODS))) == total:
                return
        raise RehearsalError(f"{total} pods did not become ready")

    def set_budgets(self, budgets: Sequence[Obj]) -> list[Obj]:
        """Replace all budgets, and return the status of each. Raises StatusError."""
        for old in self._client.list(BUDGETS):
            self._client.delete(BUDGETS, NAMESPACE, name_of(old))
        names = [f"budget-{number}" for number in range(len(budgets))]
        for name, budget in zip(names, budgets, strict=True):
            self._client.create(BUDGETS, {"metadata": {"name": name, "namespace": NAMESPACE}, "spec": budget["spec"]})
        self._world.run_for(SECOND)
        return [self._client.get(BUDGETS, NAMESPACE, name)["status"] for name in names]

    def evict(self) -> StatusError | None:
        """Evict a pod of the first group. Return the refusal; None if it is evicted."""
        try:
            self._client.evict(NAMESPACE, "group-0-0")
        except StatusError as refusal:
            return refusal
        return None


def _stateful_set(name: str, group: PodGroup) -> Obj:
    template = {
        "metadata": {"labels": {**group.labels, _GROUP: name}},
        "spec": {"containers": [{"name": "main", "image": "registry.k8s.io/pause:3.10"}]},
    }
    spec = {
        "replicas": group.replicas,
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": {_GROUP: name}},
        "template": template,
    }
    return new_object("apps/v1", "StatefulSet", name, NAMESPACE, spec=spec)


def simulate_eviction(
    groups: tuple[PodGroup, ...], budgets: tuple[Obj, ...], fixed: tuple[Obj, ...], trial: Trial
) -> Simulated:
    """The finding matters if the API server refuses to evict a pod of the first group while all pods are ready.

    fixed   the budgets after the fix
    """
    pods = HealthyPods(trial, groups)
    pods.set_budgets(budgets)
    refusal = pods.evict()
    if refusal is None:
        return refuted("a member was evicted", "eviction", "evicted")
    pods.set_budgets(fixed)
    after = pods.evict()
    return Simulated(
        f"with all pods ready, an eviction answers {refusal.code}, so a drain never ends",
        "eviction",
        str(refusal.code),
        "evicted" if after is None else str(after.code),
        refusal.message,
        fix_helps=after is None,
    )


def drill_with(name: str, step_name: str, **arguments: object) -> Drill:
    """Return one of our drills with other arguments for a step."""
    drill = built_in_drill(name)
    steps = (replace(s, arguments={**s.arguments, **arguments}) if s.name == step_name else s for s in drill.steps)
    return replace(drill, steps=tuple(steps))


def fewest_that_stop(application: Application) -> int:
    """Return how many members must be away at once to stop it, if those with data go first."""
    names = [member.name for member in application.members]
    return next((n for n in range(1, len(names)) if not application.are_enough_without(names[:n])), len(names))


@dataclass(frozen=True, slots=True)
class Drains:
    """A Simulation: the drill node-drain. If two nodes at once do no harm, it is played with more.

    nodes           how many are drained then
    is_far_fetched  whether harm that needs so many is only a warning
    harmless        the text of the proof if the budget changes nothing
    """

    nodes: int
    is_far_fetched: bool = True
    setup: tuple[Edit, ...] = ()
    harmless: str = ""

    def __call__(self, trial: Trial) -> Simulated:
        proof = self._play(trial)
        return replace(proof, text=self.harmless) if proof.is_harmless and self.harmless else proof

    def _play(self, trial: Trial) -> Simulated:
        proof = Comparison((("node-drain", "a drain of two nodes at once"),), self.setup)(trial)
        if proof.is_harmless and proof.before == "fail":
            proof = _lasting_outage(replace(trial, objects=apply_actions(trial.objects, self.setup))) or proof
        if not proof.is_harmless or self.nodes <= 2:
            return proof
        drill = drill_with("node-drain", "drain", nodes=self.nodes)
        proof = Comparison(((drill, f"a drain of {self.nodes} nodes at once"),), self.setup)(trial)
        return replace(proof, at_most="warning") if self.is_far_fetched else proof


def _lasting_outage(trial: Trial) -> Simulated | None:
    """If each restarted member needs a person, the drill fails with any budget. But a good one stops the drain, not the writes."""
    drill = drill_with("node-drain", "drain")
    try:
        before, after = (trial.outcome(o, drill) for o in (trial.objects, trial.fixed))
    except RehearsalError:
        return None
    if before.recovery is not None and after.recovery is not None:
        return _shorter_outage(drill, before, after)
    if before.recovery is not None or not before.longest_outage > MAX_UNPLANNED_OUTAGE >= after.longest_outage:
        return None
    text = "a drain of two nodes at once stops writes until a person steps in"
    return Simulated(text, drill.name, "never recovers", "the drain waits", before.why, fix_helps=True)


def _shorter_outage(drill: Drill, before: Outcome, after: Outcome) -> Simulated | None:
    """A slow takeover fails the drill with any budget, too. But with a good one there is only that takeover."""
    if before.longest_outage < 1.5 * after.longest_outage or after.lost_writes or not after.longest_outage:
        return None
    without, with_it = (short_duration(o.longest_outage) for o in (before, after))
    text = f"a drain of two nodes at once stops writes for {without} instead of {with_it}"
    return compared(text, before, after, fix_helps=True, at_most="warning")
