"""Give an aggregated role the rules of all its source roles, each once."""

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.controllers.clusterroles.snapshot import ROLES, Snapshot
from quorate.simulator.runtime.plan import NOTHING, Plan, Update


def decide(snapshot: Snapshot, _: Instant) -> Plan:
    rules: list[Obj] = []
    for source in snapshot.sources:
        rules += [rule for rule in source.get("rules") or () if rule not in rules]
    if rules == (snapshot.role.get("rules") or []):
        return NOTHING
    return Plan((Update(ROLES, {**snapshot.role, "rules": rules}),))
