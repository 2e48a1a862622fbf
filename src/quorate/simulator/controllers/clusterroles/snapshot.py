"""The snapshot of an aggregated ClusterRole."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.runtime.plan import Key

ROLES = "clusterroles.rbac.authorization.k8s.io"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`sources`: the roles that match, in the order of the selectors, then by name."""

    role: Obj
    sources: tuple[Obj, ...]


def aggregation_selectors(role: Obj) -> Iterable[Obj]:
    return (role.get("aggregationRule") or {}).get("clusterRoleSelectors") or ()


def aggregating_roles(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Every aggregated role, since any of them may select the changed role."""
    return [("", role["metadata"]["name"]) for role in reader.list(ROLES) if aggregation_selectors(role)]


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    role = reader.get(ROLES, *key)
    if role is None or not aggregation_selectors(role):
        return None
    sources = [
        other
        for selector in aggregation_selectors(role)
        for other in reader.list(ROLES)
        if other is not role and matches(selector, other["metadata"].get("labels") or {})
    ]
    return Snapshot(role, tuple(sources))
