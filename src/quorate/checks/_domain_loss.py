"""The loss of a node or a zone: whether an application survives it, and the drills that show it."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from quorate.audit.trial import Trial, again_with_others_fixed, built_in_drill, consequence, supported_severity
from quorate.drills.cluster_size import CPU, MEMORY
from quorate.drills.conditions import DOWN
from quorate.drills.drill import Drill, Step
from quorate.drills.drill_runner import DrillRunner
from quorate.drills.severity import LONG_OUTAGE, severity, verdict_texts
from quorate.drills.verdict import MAX_UNPLANNED_OUTAGE, Outcome
from quorate.kube import Obj, quantity
from quorate.kube.pod_resources import totals
from quorate.model.application import Application
from quorate.model.finding import Simulated, refuted
from quorate.model.fix import Edit, apply_actions, edit_pod_spec
from quorate.model.workload import is_rehearsed

ROOM = {"cpu": CPU, "memory": MEMORY}


def by_domain(domains: Mapping[str, str]) -> dict[str, list[str]]:
    """Turn member -> domain into domain -> members."""
    out: dict[str, list[str]] = {}
    for member, domain in domains.items():
        out.setdefault(domain, []).append(member)
    return out


def are_too_many(application: Application, members: Collection[str]) -> bool:
    """Whether the loss of these members together stops what survives the loss of any one of them."""
    if len(members) < 2:
        return False
    if len(members) == application.replicas and (application.has_copies_to_promote or not application.is_known):
        return True
    tests = (application.are_enough_without, application.can_decide_without) if application.is_known else ()
    return any(not survives(members) and all(survives([m]) for m in members) for survives in tests)


def crowded_domain(application: Application, domains: Mapping[str, str]) -> str | None:
    """Return a domain with too many members. `domains`: member -> its domain."""
    return next((d for d, members in by_domain(domains).items() if d and are_too_many(application, members)), None)


def is_less_harm(before: Outcome, after: Outcome) -> bool:
    """Whether the second outcome is better. Where a restarted member needs a person, as in Vault, only the outage tells."""
    return severity(after) < severity(before) or (
        before.longest_outage > LONG_OUTAGE and after.longest_outage <= MAX_UNPLANNED_OUTAGE and not after.lost_writes
    )


def harm(outcome: Outcome, application: Application) -> str:
    """Return e.g. "stops writes for 15m35s"."""
    if outcome.recovery is None and outcome.longest_outage > LONG_OUTAGE and not outcome.lost_writes:
        return f"stops {'writes' if application.holds_data else 'the service'} until a person steps in"
    return consequence(outcome, application) + (" and leaves no copy to promote" if outcome.no_copy_left else "")


def node_crash(first: Step | None = None) -> Drill:
    """Return the drill node-crash with another first step. By default it hits the worst node, as zone-loss does with zones."""
    drill = built_in_drill("node-crash")
    return replace(drill, steps=(first or Step("crash", _crash_worst_node, {}), *drill.steps[1:]))


def _crash_worst_node(run: DrillRunner) -> None:
    """Turn off the leader's node, unless only the loss of another one leaves too few members."""
    nodes = {name: pod["spec"]["nodeName"] for name, pod in run.member_pods().items()}
    leader_first = {name: nodes[name] for name in run.select("all")}
    power_off(run, crowded_domain(run.application.spec, leader_first) or run.nodes_of("leader")[0])


def power_off(run: DrillRunner, node: str) -> None:
    run.annotate("nodes", node, DOWN, "true")
    run.crashed_nodes.append(node)


@dataclass(frozen=True, slots=True)
class DomainLoss:
    """A Simulation: a drill with the worst placement that the rules allow, without and with a stricter rule.

    situation   what happens: "with all on one node, its loss"
    rule        the changes that are played; the fix lacks them where the live cluster could not schedule them
    harmless    the text of the proof if the rule changes nothing
    """

    drill: Drill | str
    situation: str
    rule: tuple[Edit, ...]
    harmless: str = ""
    setup: tuple[Edit, ...] = ()

    def __call__(self, trial: Trial) -> Simulated:
        drill = built_in_drill(self.drill) if isinstance(self.drill, str) else self.drill
        objects = apply_actions(trial.objects, self.setup)
        workloads = [o for o in objects if is_rehearsed(o)]
        too_large = _too_large(workloads)
        smaller = _without_requests(workloads) if too_large else []
        proof = again_with_others_fixed(partial(self._compare, drill), trial, apply_actions(objects, smaller))
        if not proof.is_harmless:
            return (
                replace(proof, text=f"{proof.text} (if their requests fit there)") if too_large & ROOM.keys() else proof
            )
        return refuted(self.harmless or f"{drill.name} went no worse than with the rule", drill.name)

    def _compare(self, drill: Drill, trial: Trial, objects: Sequence[Obj]) -> Simulated:
        before = trial.simulator.outcome(objects, trial.workload, drill)
        if not severity(before):
            return refuted("", before="pass")
        after = trial.simulator.outcome(apply_actions(objects, self.rule), trial.workload, drill)
        if not is_less_harm(before, after):
            return refuted("")
        application = trial.application(objects)
        return Simulated(
            f"{self.situation} {harm(before, application)}",
            drill.name,
            *verdict_texts(before, after),
            before.why,
            fix_helps=bool(trial.changes),
            at_most=supported_severity(before, application),
        )


def _too_large(workloads: list[Obj]) -> set[str]:
    """Return the resources of which the pods together ask more than a simulated node is sure to have."""
    specs = [(w, w["spec"]["template"]["spec"]) for w in workloads]
    amounts = [
        (w["spec"].get("replicas") or 1, {**totals(spec, "limits"), **totals(spec, "requests")}) for w, spec in specs
    ]
    names = {name for _, own in amounts for name in own}
    needs = {name: sum(n * quantity.milli(own.get(name, "0")) for n, own in amounts) for name in names}
    return {name for name, need in needs.items() if need > quantity.milli(ROOM.get(name, "0"))}


def _without_requests(workloads: list[Obj]) -> list[Edit]:
    """Requests keep pods apart on the small simulated nodes, but real nodes may have room for all of them."""
    specs = [(w, w["spec"]["template"]["spec"]) for w in workloads]
    return [
        edit_pod_spec(
            w, {f: list(map(_without_resources, spec[f])) for f in ("containers", "initContainers") if spec.get(f)}
        )
        for w, spec in specs
    ]


def _without_resources(container: Obj) -> Obj:
    return {k: v for k, v in container.items() if k != "resources"}
