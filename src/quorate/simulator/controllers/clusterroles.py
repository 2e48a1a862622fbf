"""ClusterRole aggregation (Kubernetes: pkg/controller/clusterroleaggregation)."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import labels_of, name_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.runtime.controller import NOTHING, Controller, Key, Plan, Update, Watch

# The snapshot of an aggregated ClusterRole.

ROLES = "clusterroles.rbac.authorization.k8s.io"


class Snapshot(NamedTuple):
    """`sources`: the roles that match, in the order of the selectors, then by name."""

    role: Obj
    sources: tuple[Obj, ...]


def aggregation_selectors(role: Obj) -> Iterable[Obj]:
    return (role.get("aggregationRule") or {}).get("clusterRoleSelectors") or ()


def aggregating_roles(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Every aggregated role, since any of them may select the changed role."""
    return [("", name_of(role)) for role in reader.list(ROLES) if aggregation_selectors(role)]


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    role = reader.get(ROLES, *key)
    if role is None or not aggregation_selectors(role):
        return None
    sources = [
        other
        for selector in aggregation_selectors(role)
        for other in reader.list(ROLES)
        if other is not role and matches(selector, labels_of(other))
    ]
    return Snapshot(role, tuple(sources))


# Give an aggregated role the rules of all its source roles, each once.


def decide(snapshot: Snapshot, _: Instant) -> Plan:
    rules: list[Obj] = []
    for source in snapshot.sources:
        rules += [rule for rule in source.get("rules") or () if rule not in rules]
    if rules == (snapshot.role.get("rules") or []):
        return NOTHING
    return Plan((Update(ROLES, {**snapshot.role, "rules": rules}),))


CONTROLLERS = (
    Controller(
        name="clusterrole-aggregation-controller",
        watches=(Watch(ROLES, aggregating_roles),),
        take_snapshot=take_snapshot,
        decide=decide,
        field_manager="clusterrole-aggregation-controller",
    ),
)
