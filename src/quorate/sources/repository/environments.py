"""Sort what was rendered into environments. Entry points that define the same workload cannot be in one cluster."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import PurePath

from quorate.kube import Obj
from quorate.kube.api_resources import resource_of
from quorate.kube.selectors import matches
from quorate.model.evidence import UNREFERENCED, is_namespaced
from quorate.model.manifests import Manifest, identity_namespace, is_custom, name_of
from quorate.sources.repository.tree import mapping_at
from quorate.sources.repository.units import is_workload, key_of
from quorate.sources.repository.walk import Visit

DEFAULT = "default"
"""The name, among other environments, for what belongs to none of them and for a chart with its default values."""
MAX_SHARING = 8
"""With more environments than this, the folder is a collection of examples, and a workload beside them is judged once."""
GENERIC = frozenset(("overlays", "overlay", "environments", "envs", "env", "clusters", "stages"))
OF_PODS = ("PodDisruptionBudget", "Service")


@dataclass(eq=False)
class _Entry:
    """An entry point with all that it declares."""

    visits: list[Visit] = field(default_factory=list)

    @cached_property
    def keys(self) -> frozenset[tuple[str, ...]]:
        """The keys that it defines, from which it is named."""
        return self.visits[0].unit.defines or _keys(self.visits[:1])

    @cached_property
    def parts(self) -> list[str]:
        """Its path, with "prod" for values-prod.yaml."""
        parts = PurePath(self.visits[0].lineage[0].unit.name).parts
        return [name for part in parts if (name := re.sub(r"[-_.]?values[-_.]?(?!ya?ml)|\.?ya?ml$", "", part))]


def _keys(visits: Sequence[Visit]) -> frozenset[tuple[str, ...]]:
    return frozenset(filter(None, (key_of(m.obj) for visit in visits for m in visit.manifests)))


def sort_into_environments(visits: Sequence[Visit]) -> dict[str, list[Visit]]:
    """Return the visits by the name of their environment. Those that several share are in each."""
    environments: dict[str, list[Visit]] = {}
    entries: dict[Visit, _Entry] = {}
    for visit in visits:
        if visit.environment is not None:
            environments.setdefault(visit.environment, []).append(visit)
        else:
            entries.setdefault(visit.lineage[0], _Entry()).visits.append(visit)
    if environments:  # among several, the cluster in which Argo CD runs gets a name too, as does Flux's only cluster
        has_flux = any(v.unit.name.startswith("Kustomization/") for group in environments.values() for v in group)
        parents = ("Application/",) if has_flux else ("Application/", "Kustomization/")
        managing = {v.lineage[0] for v in visits if v.unit.name.startswith(parents)}
        for name, group in _split([entries.pop(root) for root in list(entries) if root in managing]).items():
            if any(v.not_judged or any(v.parent or is_workload(m.obj) for m in v.manifests) for v in group):
                environments.setdefault(name or "in-cluster", []).extend(group)
    unreferenced = [entry for root, entry in entries.items() if environments or root.unit.origin == "stray"]
    environments = environments or _split([e for root, e in entries.items() if root.unit.origin != "stray"])
    for name, group in _split(unreferenced).items():
        if _keys(group) or any(item.stateful != "no" for visit in group for item in visit.not_judged):
            environments[f"{name} ({UNREFERENCED})" if name else UNREFERENCED] = group
        else:  # these are neither an environment nor part of one
            first = environments.setdefault(next(iter(environments), ""), [])
            first += [replace(visit, manifests=[], selected=[]) for visit in group]
    return environments


def _split(entries: Sequence[_Entry]) -> dict[str, list[Visit]]:
    names = _names_of_variants(entries)
    known = set(names.values())
    groups: dict[str, list[_Entry]] = {}
    taken: dict[str, set[tuple[str, ...]]] = {}
    shared = []
    for entry in entries:
        name = names.get(entry) or next((part for part in reversed(entry.parts) if part in known), "")
        is_plain = entry.visits[0].unit.origin != "rendered"
        is_shared = not entry.keys or (is_plain and len(known) <= MAX_SHARING)
        if known and not name and is_shared:
            shared.append(entry)
            continue
        name = name or (DEFAULT if known else "")
        rendered = _keys(entry.visits)
        if not rendered.isdisjoint(taken.get(name, ())):  # only rendering has shown it
            name = entry.visits[0].unit.name
        groups.setdefault(name, []).append(entry)
        taken.setdefault(name, set()).update(rendered)
    return {name: [v for entry in (*shared, *group) for v in entry.visits] for name, group in sorted(groups.items())}


def _names_of_variants(entries: Sequence[_Entry]) -> dict[_Entry, str]:
    """Name those that define the same workload by where their paths diverge: db/overlays/dev is "dev" beside db/overlays/prod."""
    by_key: dict[tuple[str, ...], list[_Entry]] = {}
    for entry in entries:
        for key in sorted(entry.keys):
            by_key.setdefault(key, []).append(entry)
    names: dict[_Entry, str] = {}
    # The name among the variants with most workloads in common counts, as long as it distinguishes them.
    for variants, _ in Counter(tuple(variants) for variants in by_key.values() if len(variants) > 1).most_common():
        common = GENERIC.union(set.intersection(*(set(entry.parts) for entry in variants)))
        paths = [[part for part in entry.parts if part not in common] for entry in variants]
        starts = Counter(tuple(path[: end + 1]) for path in paths for end in range(len(path)))
        used = Counter(names.get(entry) for entry in variants)
        for entry, path in zip(variants, paths, strict=True):
            end = next((end for end in range(1, len(path)) if starts[tuple(path[:end])] == 1), len(path))
            if entry not in names or used[names[entry]] > 1:
                names[entry] = "/".join(path[:end]) or DEFAULT
    return names


def with_context(selected: Sequence[Manifest], everything: Sequence[Manifest]) -> list[Manifest]:
    """Return the selected objects with the context needed to judge them, so that a part has the same findings as the whole.

    A PDB or Service is included with the workloads that it selects, and vice versa.
    """
    chosen = set(map(id, selected))
    workloads = [m for m in everything if is_workload(m.obj)]
    pairs = list(_selecting([m for m in everything if m.obj["kind"] in OF_PODS], workloads))
    custom = [m for m in workloads if is_custom(m.obj)]  # a node pool names its cluster in a label
    pairs += [(a, b) for a in custom for b in custom if _belongs_to(a.obj, b.obj)]
    size = 0
    while size < len(chosen):
        size = len(chosen)
        chosen.update(id(m) for pair in pairs if not chosen.isdisjoint(map(id, pair)) for m in pair)
    namespaces = {
        "",
        *(str(identity_namespace(m.obj)) for m in everything if id(m) in chosen and is_namespaced(resource_of(m.obj))),
    }
    others = {id(m) for m in workloads} | {id(m) for m in everything if m.obj["kind"] in OF_PODS}
    return [
        m
        for m in everything
        if id(m) in chosen or (id(m) not in others and str(identity_namespace(m.obj)) in namespaces)
    ]


def _belongs_to(obj: Obj, other: Obj) -> bool:
    is_related = obj["apiVersion"] == other["apiVersion"] and obj["kind"] != other["kind"]
    return is_related and name_of(other) in mapping_at(obj, "metadata", "labels").values()


def _selecting(selectors: Sequence[Manifest], workloads: Sequence[Manifest]) -> Iterator[tuple[Manifest, Manifest]]:
    """The labels of an operator's pods are not known yet, so its resource is included with the objects that name it."""
    for manifest in selectors:
        selector = mapping_at(manifest.obj, "spec", "selector")
        selector = {"matchLabels": selector} if manifest.obj["kind"] == "Service" else selector
        for workload in workloads if mapping_at(selector, "matchLabels") or selector.get("matchExpressions") else ():
            namespaces = [m.obj["metadata"].get("namespace") for m in (manifest, workload)]
            if all(namespaces) and namespaces[0] != namespaces[1]:
                continue
            labels = mapping_at(workload.obj, "spec", "template", "metadata", "labels")
            try:
                if name_of(workload.obj) in str(selector) if is_custom(workload.obj) else matches(selector, labels):
                    yield manifest, workload
            except (ValueError, TypeError, KeyError, AttributeError):  # the API server reports what is wrong
                continue
