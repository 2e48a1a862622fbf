"""Fixes for manifests, one module each. A module proposes a change; FixEvaluator finds out whether the change helps."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from shlex import quote
from typing import Any

from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.model.application import Application, applications_of
from quorate.model.manifests import Manifest
from quorate.model.workload import Workload, is_rehearsed, title_of

REPLICATE = "replicate"
"""Id of the fix that only values of a chart can make: another member takes over, or has a copy of the data."""


@dataclass(frozen=True, slots=True)
class ManifestChange:
    """A change to one object.

    position   index of the object in the manifests; None for a new object
    new        the whole object after the change
    snippet    the YAML for the user: a new object completely, else its name and the changed fields
    """

    position: int | None
    new: Obj
    snippet: Obj


@dataclass(frozen=True, slots=True)
class Fix:
    """Changes to the manifests for one StatefulSet.

    rank    order among fixes with the same effect, lowest first
    parts   the fixes that it combines; empty for a single fix
    """

    id: str
    rank: int
    workload: str
    title: str
    why: str
    changes: tuple[ManifestChange, ...]
    parts: "tuple[Fix, ...]" = ()

    @property
    def ids(self) -> frozenset[str]:
        """The ids of its parts, or its own id if it has none."""
        return frozenset(p.id for p in self.parts) or frozenset((self.id,))

    def changes_without(self, ids: Collection[str]) -> tuple[ManifestChange, ...]:
        """The changes that remain if the parts with these ids are made elsewhere."""
        remaining = [p for p in self.parts or (self,) if p.id not in ids]
        return self.changes if not ids else tuple(change for part in remaining for change in part.changes)

    def apply(self, manifests: tuple[Manifest, ...]) -> tuple[Manifest, ...]:
        changed = {c.position: c.new for c in self.changes if c.position is not None}
        existing = tuple(Manifest(m.source, changed.get(i, m.obj)) for i, m in enumerate(manifests))
        return existing + tuple(Manifest(f"fix {self.id}", c.new) for c in self.changes if c.position is None)


@lru_cache(maxsize=1)
def proposers() -> tuple[tuple[str, Any], ...]:
    """Return (id, module) of every fix, sorted by rank.

    Its `propose(manifests, position)` returns a Fix for the workload at this position, or None if it does not need one.
    `STEPS`, if it has them, are the only steps of drills whose effect it can change. `KINDS`: of which workloads it can change the
    manifest, by default StatefulSets.
    """
    folder = Path(__file__).parent
    names = [f.name.removesuffix(".py") for f in folder.iterdir() if f.name.endswith(".py") and f.name[0] != "_"]
    found = [(name.replace("_", "-"), import_module(f"quorate.rehearse.fixes.{name}")) for name in names]
    return tuple(sorted(found, key=_rank))


def can_change(id: str, steps: Collection[str]) -> bool:
    """Whether a fix can change the outcome of a drill with these steps."""
    concerned = getattr(dict(proposers())[id], "STEPS", None)
    return concerned is None or not concerned.isdisjoint(steps)


def _rank(entry: tuple[str, Any]) -> tuple[int, str]:
    return entry[1].RANK, entry[0]


_applications: dict[tuple[int, ...], tuple[tuple[Manifest, ...], list[Application]]] = {}
"""The applications of the manifests that were asked for last, by the identities of their objects."""


def application_at(manifests: tuple[Manifest, ...], position: int) -> Application | None:
    """Return the application to which the StatefulSet at this position belongs; None if it has no replicas."""
    key = tuple(id(m.obj) for m in manifests)
    if key not in _applications:
        if len(_applications) >= 64:
            _applications.clear()
        objects = [m.obj for m in manifests]
        specs = applications_of([Workload(o, objects) for o in objects if is_rehearsed(o)])
        _applications[key] = manifests, specs  # the manifests stay alive, so that no other object gets their identity
    title = title_of(manifests[position].obj)
    return next((s for s in _applications[key][1] if title in (w.title for w in s.workloads)), None)


def failing_sets(manifests: tuple[Manifest, ...], outcomes: Sequence[Outcome]) -> list[int]:
    """Return the positions of the StatefulSets with a failed or degraded drill."""
    failing = {title for o in outcomes if o.verdict in ("fail", "degraded") for title in o.sets}
    return [i for i, m in enumerate(manifests) if is_rehearsed(m.obj) and title_of(m.obj) in failing]


def combine(manifests: tuple[Manifest, ...], position: int, ids: Collection[str] | None = None) -> Fix | None:
    """Combine the fixes with these ids, by default all that the StatefulSet at this position needs, into one.

    Each is proposed for the manifests that the previous ones have changed. So are those that only a previous one makes
    necessary: a budget is of use when there are several members.
    """
    changed, parts = manifests, []
    application = application_at(manifests, position)
    if application is not None and application.needs_names:
        return None  # no field of a Deployment gives its pods names
    kind = manifests[position].obj["kind"]
    waiting = {
        # The others concern as many members as there will be.
        id: module
        for id, module in sorted(proposers(), key=lambda entry: entry[0] != "replicas")
        if (ids is None or id in ids) and kind in getattr(module, "KINDS", ("StatefulSet",))
    }
    while fix := next((f for m in waiting.values() if (f := m.propose(changed, position)) is not None), None):
        changed = fix.apply(changed)
        parts.append(fix)
        del waiting[fix.id]
    if len(parts) < 2:
        return parts[0] if parts else None
    by_rank = tuple(sorted(parts, key=_rank_of))
    return Fix(
        "+".join(p.id for p in by_rank),
        by_rank[0].rank,
        by_rank[0].workload,
        f"Apply these {len(parts)} changes together",
        "none of them has this effect alone",
        _merge_changes(manifests, changed, parts),
        by_rank,
    )


def _rank_of(fix: Fix) -> int:
    return fix.rank


def _merge_changes(
    manifests: tuple[Manifest, ...], changed: tuple[Manifest, ...], parts: list[Fix]
) -> tuple[ManifestChange, ...]:
    """Merge the changes of all parts into one for each object, in the order in which the parts change them."""
    snippets: dict[int, Obj] = {}
    next_new = len(manifests)
    for fix in parts:
        for change in fix.changes:
            position = change.position
            if position is None:
                position, next_new = next_new, next_new + 1
            snippets[position] = merge(snippets.get(position), change.snippet, by_name=True)
    return tuple(
        ManifestChange(i, changed[i].obj, snippet)
        if i < len(manifests)
        else ManifestChange(None, changed[i].obj, changed[i].obj)
        for i, snippet in snippets.items()
    )


def merge(old: Any, new: Any, by_name: bool = False) -> Any:
    """Merge two nested mappings; other values of `new` replace those of `old`. `by_name`: merge also lists, such as containers."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {**old, **{key: merge(old.get(key), value, by_name) for key, value in new.items()}}
    if by_name and isinstance(old, list) and isinstance(new, list) and all("name" in e for e in (*old, *new)):
        return list(merge({e["name"]: e for e in old}, {e["name"]: e for e in new}, by_name).values())
    return new


def snippet_of(obj: Obj, fields: Obj) -> Obj:
    """Return the changed fields together with the object's apiVersion, kind and name."""
    meta = {k: v for k, v in obj["metadata"].items() if k in ("name", "namespace")}
    return {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "metadata": meta, **fields}


def how_to_replace(stateful_set: Obj) -> str:
    """Say how to apply a change that Kubernetes allows only for a new StatefulSet. Its pods run on meanwhile."""
    meta = stateful_set["metadata"]
    namespace = f" -n {quote(meta['namespace'])}" if meta.get("namespace") else ""
    return (
        f"The field is immutable: run kubectl delete statefulset {quote(meta['name'])}{namespace} --cascade=orphan, then "
        "apply the manifest"
    )


def change_spec(position: int, stateful_set: Obj, fields: Obj) -> ManifestChange:
    """Replace some fields of a StatefulSet's spec."""
    new = {**stateful_set, "spec": {**stateful_set["spec"], **fields}}
    return ManifestChange(position, new, snippet_of(stateful_set, {"spec": fields}))


def recreate_strategy(deployment: Obj) -> tuple[Obj, Obj]:
    """Return (the strategy Recreate, the patch for it: it removes the fields of the old strategy)."""
    old = deployment["spec"].get("strategy") or {}
    strategy = {"type": "Recreate"}
    return strategy, {**strategy, **dict.fromkeys(set(old) - {"type"})}


def change_pod_spec(position: int, stateful_set: Obj, fields: Obj) -> ManifestChange:
    """Replace some fields of the pod template's spec. None removes a field."""
    template = stateful_set["spec"]["template"]
    pod_spec = {k: v for k, v in {**template["spec"], **fields}.items() if v is not None}
    new = {**stateful_set, "spec": {**stateful_set["spec"], "template": {**template, "spec": pod_spec}}}
    return ManifestChange(position, new, snippet_of(stateful_set, {"spec": {"template": {"spec": fields}}}))
