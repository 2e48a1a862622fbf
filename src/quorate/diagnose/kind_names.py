"""Find custom resources by the names that kubectl accepts."""

from quorate.kube import Obj, api_resources
from quorate.model.evidence import Evidence, remembered

CRDS = "customresourcedefinitions.apiextensions.k8s.io"


def custom_resource(evidence: Evidence, word: str) -> tuple[str, str] | None:
    """Return the kind and resource of the custom resource with this name, if a definition or an object of it was read."""
    lower = word.lower()
    for definition in evidence.list(CRDS):
        names, group = definition["spec"].get("names") or {}, definition["spec"].get("group")
        plural = names.get("plural")
        if lower in (*(names.get("shortNames") or ()), plural, names.get("singular"), f"{plural}.{group}"):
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
