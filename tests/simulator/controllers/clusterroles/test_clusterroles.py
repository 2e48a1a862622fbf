"""Aggregated ClusterRoles."""

import pytest

from quorate.simulator.controllers.clusterroles import ROLES, Snapshot, decide
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig

A, B = ({"verbs": ["get"], "apiGroups": [""], "resources": [r]} for r in ("pods", "secrets"))


def role(name: str, *rules: dict, labels: dict | None = None, gathers: dict | None = None) -> dict:
    made = {"metadata": {"name": name, "labels": labels or {}}, "rules": list(rules)}
    return (
        made if gathers is None else {**made, "aggregationRule": {"clusterRoleSelectors": [{"matchLabels": gathers}]}}
    )


@pytest.mark.parametrize(
    ("own", "sources", "rules"),
    [
        ([], [[A], [B]], [A, B]),
        ([], [[A, B], [B, A]], [A, B]),
        ([B], [[A]], [A]),
        ([A], [], []),
        ([A, B], [[A], [B]], None),
        ([], [], None),
    ],
)
def test_rules_are_merged_without_duplicates(own: list, sources: list, rules: list | None) -> None:
    snapshot = Snapshot(role("all", *own, gathers={"x": "y"}), tuple(role(f"r{i}", *s) for i, s in enumerate(sources)))
    plan = decide(snapshot, 0)
    assert (plan.actions[0].obj["rules"] if plan.actions else None) == rules


def rules_of(made: World, name: str) -> list:
    made.run_for(1_000_000)
    return made.get(ROLES, "", name)["rules"]


def test_an_aggregated_role_follows_its_sources() -> None:
    made = create_world(1, WorldConfig(nodes=0))
    client = made.client()
    client.create(ROLES, role("all", B, gathers={"to": "all"}))
    assert rules_of(made, "all") is None  # an empty list is stored as none
    client.create(ROLES, role("b", B, labels={"to": "all"}))
    client.create(ROLES, role("a", A, labels={"to": "all"}))
    assert rules_of(made, "all") == [A, B]
    client.patch(ROLES, "", "all", {"rules": [B]})  # rules that a client writes are replaced
    assert rules_of(made, "all") == [A, B]
    client.patch(ROLES, "", "a", {"metadata": {"labels": {"to": None}}})
    assert rules_of(made, "all") == [B]
    client.delete(ROLES, "", "b")
    assert rules_of(made, "all") is None  # an empty list is stored as none


def test_admin_aggregates_edit_which_aggregates_view() -> None:
    made = create_world(1, WorldConfig(nodes=0, bootstrap_roles=True))
    made.run_for(1_000_000)
    view, edit, admin = (made.get(ROLES, "", name)["rules"] for name in ("view", "edit", "admin"))
    assert view and all(rule in edit for rule in view) and all(rule in admin for rule in edit)
    assert len(admin) == len([r for i, r in enumerate(admin) if r not in admin[:i]])
