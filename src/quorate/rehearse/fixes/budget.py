"""Add or correct a PodDisruptionBudget: evictions keep the quorum, and nodes can still be drained."""

from collections.abc import Sequence

from quorate.drills.member_sets import selector_of_members, sets_of_members
from quorate.kube import Obj
from quorate.kube.budgets import allowed_evictions
from quorate.model.application import Application, who_must_serve
from quorate.model.manifests import Manifest
from quorate.model.wording import join_words
from quorate.model.workload import budgets_for, namespace_of, title_of
from quorate.rehearse.fixes import Fix, ManifestChange, application_at

RANK = 1
KINDS = ("StatefulSet", "Deployment")
STEPS = frozenset({"drain", "replace-nodes", "reclaim", "random"})
"""A budget concerns evictions only."""
API_VERSION = "policy/v1"


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    spec = application_at(manifests, position)
    if spec is None:
        return None
    objects = [m.obj for m in manifests]
    budgets = budgets_for(objects, stateful_set)
    if not budgets:
        if spec.replicas < 2:
            return None  # a budget could only block the drain, or do nothing
        selector = selector_of_members(objects, spec, stateful_set)
        return _add(spec, stateful_set, selector, objects) if selector is not None else None
    if len(budgets) > 1:
        return None  # the API server evicts no pod with two budgets; only the user knows which one to delete
    budget = budgets[0]
    replicas = stateful_set["spec"].get("replicas", 1)
    allowed = allowed_evictions(budget, replicas)
    others = {k: v for k, v in budget["spec"].items() if k not in ("minAvailable", "maxUnavailable")}
    new = {**budget, "apiVersion": API_VERSION, "spec": {"maxUnavailable": 1, **others}}
    if 1 <= allowed <= _tolerated(spec, stateful_set):
        if budget["apiVersion"] == API_VERSION:
            return None
        new = {**new, "spec": budget["spec"]}
        title = f"Write {API_VERSION} in PodDisruptionBudget {budget['metadata']['name']}"
        why = f"{budget['apiVersion']} is no longer served, so the cluster does not have this budget"
    elif allowed < 1:
        title = f"Let PodDisruptionBudget {budget['metadata']['name']} allow one eviction at a time"
        required = f"all {replicas} members" if replicas > 1 else "the only member"
        why = f"it requires {required}, so a node with a member can never be drained"
    else:
        title = f"Limit PodDisruptionBudget {budget['metadata']['name']} to one eviction at a time"
        why = f"it allows {allowed} of {replicas} members to be evicted at once; {who_must_serve(spec)}"
    budget_position = next(i for i, m in enumerate(manifests) if m.obj is budget)
    return Fix("budget", RANK, title_of(stateful_set), title, why, (ManifestChange(budget_position, new, new),))


def _add(spec: Application, stateful_set: Obj, selector: Obj, objects: Sequence[Obj]) -> Fix:
    """Add a budget. One that has the name of the set already selects other pods, and stays."""
    meta = stateful_set["metadata"]
    is_apart = len(sets_of_members(objects, spec, stateful_set)) == 1
    sets = [meta["name"]] if is_apart else [w.name for w in spec.workloads]
    own_name = meta["name"] if is_apart else spec.name
    budgets = [(namespace_of(o), o["metadata"].get("name")) for o in objects if o["kind"] == "PodDisruptionBudget"]
    name = f"{own_name}-members" if (namespace_of(stateful_set), own_name) in budgets else own_name
    new: Obj = {
        "apiVersion": API_VERSION,
        "kind": "PodDisruptionBudget",
        "metadata": {**({"namespace": meta["namespace"]} if "namespace" in meta else {}), "name": name},
        "spec": {"maxUnavailable": 1, "selector": selector},
    }
    why = "without one, two nodes with members can be drained at the same time"
    title = f"Add a PodDisruptionBudget for {join_words(sets)}"
    return Fix("budget", RANK, title_of(stateful_set), title, why, (ManifestChange(None, new, new),))


def _tolerated(spec: Application, stateful_set: Obj) -> int:
    """Return how many members of this set may be away at once, at least one. Those of other sets may have other tasks."""
    names = [m.name for m in spec.members if m.workload.title == title_of(stateful_set)]
    enough = [n for n in range(1, len(names) + 1) if spec.are_enough_without(names[:n])]
    return max(1, min(spec.replicas - spec.needed_for_writes, len(enough)))
