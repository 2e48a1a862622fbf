"""The resources that the API serves: names, scope, verbs, subresources. The facts are in `data/api_resources.json`.

The functions of this module know the built-in resources. A `RESTMapper` also knows those of CustomResourceDefinitions.
"""

import json
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from functools import lru_cache
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import conditions_of, find_condition

VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")


@dataclass(frozen=True, slots=True)
class APIResource:
    """A resource at one version, as discovery lists it (metav1.APIResource).

    `type` names its schema, e.g. "io.k8s.api.apps.v1.StatefulSet". It is "" for a custom resource, whose `custom` holds
    what the CustomResourceDefinition says of this version.

    group_resource    the name with the group, as in kubectl: "pods", "statefulsets.apps" (schema.GroupResource)
    stored_resource   the resource that the store keeps its objects under: Events of events.k8s.io are stored as core "events"
    """

    group: str
    version: str
    kind: str
    plural: str
    singular: str
    namespaced: bool
    type: str
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    subresources: tuple[str, ...] = ()
    verbs: tuple[str, ...] = VERBS
    list_kind: str = ""
    stored_as: str = ""
    custom: Any = field(default=None, compare=False, repr=False)
    # Each write reads these many times, so they are computed once.
    group_resource: str = field(init=False, compare=False, repr=False)
    stored_resource: str = field(init=False, compare=False, repr=False)
    api_version: str = field(init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        group_resource, api_version = self.plural, self.version
        if self.group:
            group_resource, api_version = f"{self.plural}.{self.group}", f"{self.group}/{self.version}"
        object.__setattr__(self, "group_resource", group_resource)
        object.__setattr__(self, "stored_resource", self.stored_as or group_resource)
        object.__setattr__(self, "api_version", api_version)

    @property
    def stored(self) -> bool:
        """Whether the store holds objects of it. Reviews and bindings can only be posted."""
        return "list" in self.verbs

    @property
    def group_kind(self) -> str:
        """The kind with the group, as in error messages: "StatefulSet.apps", "Pod" (schema.GroupKind)."""
        return f"{self.kind}.{self.group}" if self.group else self.kind

    @property
    def list_name(self) -> str:
        """The kind of its lists."""
        return self.list_kind or f"{self.kind}List"


class RESTMapper:
    """Finds resources by name, kind or path: the built-in ones and those added to it (apimachinery: meta.RESTMapper)."""

    def __init__(self) -> None:
        self._added: dict[tuple[str, str, str], APIResource] = {}

    def add(self, resource: APIResource) -> None:
        """Serve a resource at its version, in place of one that is already served there."""
        self._added[resource.group, resource.version, resource.plural] = resource

    def remove(self, group_resource: str) -> None:
        """Stop serving all versions of an added resource."""
        self._added = {gvr: added for gvr, added in self._added.items() if added.group_resource != group_resource}

    def all(self) -> tuple[APIResource, ...]:
        """Every resource at every version, the built-in ones first."""
        return (*built_in_resources(), *self._added.values())

    def groups(self) -> tuple[str, ...]:
        """The names of the API groups except the core group, the built-in ones first."""
        added = sorted({resource.group for resource in self._added.values()})
        return tuple(dict.fromkeys([*(r.group for r in built_in_resources() if r.group), *added]))

    def in_group(self, group: str) -> tuple[APIResource, ...]:
        """The resources of a group, those of its preferred version first."""
        added = [resource for resource in self._added.values() if resource.group == group]
        built_in = [resource for resource in built_in_resources() if resource.group == group]
        return (*built_in, *sorted(added, key=lambda resource: version_rank(resource.version)))

    def by_resource(self, group_resource: str) -> APIResource | None:
        """The preferred version of a resource such as "statefulsets.apps".

        For an added resource this is its storage version, or else the version that Kubernetes ranks highest.
        """
        found = by_resource(group_resource)
        if found is not None:
            return found
        versions = [resource for resource in self._added.values() if resource.group_resource == group_resource]
        stored = (r for r in versions if r.custom is not None and r.custom.storage_version == r.version)
        return next(stored, None) or min(versions, key=lambda r: version_rank(r.version), default=None)

    def by_kind(self, api_version: str, kind: str) -> APIResource | None:
        """The resource of a kind: by_kind("apps/v1", "StatefulSet")."""
        found = by_kind(api_version, kind)
        if found is not None:
            return found
        return next((r for r in self._added.values() if r.kind == kind and r.api_version == api_version), None)

    def by_gvr(self, group: str, version: str, plural: str) -> APIResource | None:
        """The resource that a request path names: by_gvr("apps", "v1", "statefulsets")."""
        return _tables().by_gvr.get((group, version, plural)) or self._added.get((group, version, plural))


def version_rank(version: str) -> tuple[int, int, int, str]:
    """A sort key in order of preference: v2, v1, v1beta2, v1beta1, v1alpha1, then others by name (apimachinery: pkg/version)."""
    rest = version.removeprefix("v")
    for stage, word in ((1, "beta"), (2, "alpha")):
        major, found, minor = rest.partition(word)
        if found and major.isdigit() and minor.isdigit():
            return stage, -int(major), -int(minor), ""
    if rest.isdigit() and rest != version:
        return 0, -int(rest), 0, ""
    return 3, 0, 0, version


def built_in_resources() -> tuple[APIResource, ...]:
    """All built-in resources, by API group; the preferred version of each comes first."""
    return _tables().all


@lru_cache(maxsize=1024)
def by_resource(group_resource: str) -> APIResource | None:
    """The preferred version of a built-in resource: by_resource("statefulsets.apps")."""
    return _tables().by_resource.get(group_resource)


def by_kind(api_version: str, kind: str) -> APIResource | None:
    """The built-in resource of a kind: by_kind("apps/v1", "StatefulSet")."""
    return _tables().by_kind.get((api_version, kind))


def resource_of(obj: dict[str, Any]) -> str:
    """Return the resource of an object's kind: "statefulsets.apps". For a custom resource it is the usual plural."""
    # Truncated text may have a number here.
    api_version, kind = str(obj.get("apiVersion", "")), obj.get("kind", "")
    known = by_kind(api_version, kind)
    if known is not None:
        return known.stored_resource
    group = api_version.rpartition("/")[0]
    plural = kind.lower() + ("es" if kind.lower().endswith(("s", "x", "ch")) else "s")
    plural = plural[:-2] + "ies" if plural.endswith("ys") and plural[-3:-2] not in "aeiou" else plural
    return f"{plural}.{group}" if group else plural


class _Tables:
    def __init__(self, resources: tuple[APIResource, ...]) -> None:
        self.all = resources
        self.by_resource: dict[str, APIResource] = {}
        self.by_kind: dict[tuple[str, str], APIResource] = {}
        self.by_gvr: dict[tuple[str, str, str], APIResource] = {}
        for resource in resources:
            self.by_resource.setdefault(resource.group_resource, resource)
            self.by_kind[resource.api_version, resource.kind] = resource
            self.by_gvr[resource.group, resource.version, resource.plural] = resource


@lru_cache(maxsize=1)
def _tables() -> _Tables:
    data = json.loads(Path(__file__).parent.joinpath("data/api_resources.json").read_bytes())
    return _Tables(tuple(_resource(group["group"], group["version"], row) for group in data for row in group["kinds"]))


def _resource(group: str, version: str, row: dict[str, object]) -> APIResource:
    """A row lists only exceptions. The defaults: a plural with "s", namespaced, all verbs, no short names."""
    facts = {key: tuple(value) if isinstance(value, list) else value for key, value in row.items()}
    kind = str(facts["kind"])
    resource = APIResource(group, version, kind, f"{kind.lower()}s", kind.lower(), True, "")
    return replace(resource, **facts)  # type: ignore[arg-type]


# APIServices: which server serves which group and version.

API_SERVICES = "apiservices.apiregistration.k8s.io"


def is_remote(api_service: Obj) -> bool:
    """Whether a server behind a Service serves it, not the API server itself."""
    return bool(api_service["spec"].get("service"))


def is_available(api_service: Obj) -> bool:
    found = find_condition(conditions_of(api_service), "Available")
    return found is not None and found["status"] == "True"


def stale_versions(api_services: Iterable[Obj]) -> tuple[str, ...]:
    """Return the versions, e.g. "metrics.k8s.io/v1beta1", whose server does not answer, sorted."""
    stale = (a["spec"] for a in api_services if is_remote(a) and not is_available(a))
    return tuple(sorted(f"{spec['group']}/{spec['version']}" for spec in stale))
