"""The names of kinds as kubectl accepts them: "sts", "statefulsets.apps", "StatefulSet", also of custom resources."""

from functools import lru_cache

from quorate.kube import Obj, api_resources
from quorate.kube.suggestions import nearest
from quorate.model.evidence import Evidence, remembered

CRDS = "customresourcedefinitions.apiextensions.k8s.io"


@lru_cache(maxsize=1)
def built_in_names() -> dict[str, str]:
    """Return the built-in kinds by every name that kubectl accepts."""
    known: dict[str, str] = {}
    for kind in api_resources.built_in_resources():
        if kind.stored:
            for name in (kind.plural, kind.singular, kind.kind.lower(), kind.group_resource, *kind.short_names):
                known.setdefault(name, kind.kind)
    return known


@lru_cache(maxsize=256)
def built_in_resource(kind: str) -> str:
    """Return the resource of a built-in kind: "statefulsets.apps"; "" if there is none."""
    return next((k.group_resource for k in api_resources.built_in_resources() if k.kind == kind and k.stored), "")


def custom_resource(evidence: Evidence, word: str) -> tuple[str, str] | None:
    """Return the kind and resource of the custom resource with this name, if a definition or an object of it was read."""
    lower = word.lower()
    for definition in evidence.list(CRDS):
        names, group = definition["spec"].get("names") or {}, definition["spec"].get("group")
        if lower in (
            *(names.get("shortNames") or ()),
            names.get("plural"),
            names.get("singular"),
            f"{names.get('plural')}.{group}",
        ):
            lower = str(names.get("kind")).lower()
    for resource in custom_resources(evidence):
        kind = str(evidence.list(resource)[0]["kind"])
        group = resource.partition(".")[2]
        if lower in (resource, resource.partition(".")[0], kind.lower(), f"{kind.lower()}.{group}"):
            return kind, resource
    return None


def custom_resources(evidence: Evidence) -> list[str]:
    """Return the custom resources of which objects were read."""
    found = [r for r in evidence.objects.resources() if api_resources.by_resource(r) is None]
    return sorted(r for r in found if evidence.list(r))


@remembered
def kinds_of_custom_resources(evidence: Evidence) -> dict[str, list[str]]:
    """Return the custom resources of which objects were read, by kind in lower case: different groups may have one of a name."""
    found: dict[str, list[str]] = {}
    for resource in custom_resources(evidence):
        found.setdefault(str(evidence.list(resource)[0]["kind"]).lower(), []).append(resource)
    return found


def custom_objects(evidence: Evidence, *kinds: str, namespace: str | None = None) -> list[Obj]:
    """Return the custom resources of these kinds, which are written in lower case."""
    resources = kinds_of_custom_resources(evidence)
    return [obj for kind in kinds for r in resources.get(kind, ()) for obj in evidence.list(r, namespace)]


def find_custom(evidence: Evidence, kind: str, namespace: str, name: str, group: str = "") -> Obj | None:
    """Return the custom resource of this kind, in the namespace or cluster-scoped; None if none was read."""
    resources = kinds_of_custom_resources(evidence).get(kind.lower(), ())
    for resource in sorted(resources, key=lambda r: r.partition(".")[2] != group):
        found = evidence.get(resource, namespace, name) or evidence.get(resource, "", name)
        if found is not None:
            return found
    return None


def unknown_kind(word: str) -> str:
    """Say that no kind has this name, with suggestions."""
    suggestions = nearest(word.lower(), built_in_names(), 3)
    hint = f"did you mean {', '.join(suggestions)}?" if suggestions else "neither built in nor among what was read"
    return f"no such kind: {word} ({hint})"
