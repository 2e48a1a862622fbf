"""Find the resource of a kind, custom resources included: ("apps/v1", "StatefulSet") is "statefulsets.apps"."""

from functools import lru_cache
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.objects import field_at, spec_of
from quorate.kube.ports import Reader

CRDS = "customresourcedefinitions.apiextensions.k8s.io"


class Resource(NamedTuple):
    """`replicas`: the path of the scale's replicas, e.g. ("spec", "replicas"); () without scale subresource."""

    name: str
    namespaced: bool
    replicas: tuple[str, ...] = ()

    def replicas_of(self, obj: Obj | None, default: int = 0) -> int:
        value: object = obj
        for key in self.replicas:
            value = value.get(key) if isinstance(value, dict) else None
        return value if isinstance(value, int) else default


def resource_of(reader: Reader, api_version: str, kind: str) -> Resource | None:
    """Return the resource of a kind; None if it is not served."""
    return _built_in_resource(api_version, kind) or _custom_resource(reader, api_version, kind)


@lru_cache(maxsize=1024)
def _built_in_resource(api_version: str, kind: str) -> Resource | None:
    resource = by_kind(api_version, kind)
    if resource is None:
        return None
    replicas = ("spec", "replicas") if "scale" in resource.subresources else ()
    return Resource(resource.stored_resource, resource.namespaced, replicas)


def _custom_resource(reader: Reader, api_version: str, kind: str) -> Resource | None:
    group, _, version = api_version.rpartition("/")
    for definition in reader.list(CRDS) if group else ():
        spec: Obj = spec_of(definition)
        names: Obj = spec.get("names") or {}
        if spec.get("group") != group or names.get("kind") != kind:
            continue
        for crd_version in spec.get("versions") or ():
            if crd_version.get("name") == version and crd_version.get("served"):
                path = field_at(crd_version, "subresources", "scale").get("specReplicasPath", "")
                replicas_path = tuple(part for part in path.split(".") if part)
                return Resource(f"{names['plural']}.{group}", spec.get("scope") == "Namespaced", replicas_path)
    return None
