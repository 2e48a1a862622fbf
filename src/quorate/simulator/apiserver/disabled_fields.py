"""Drops the fields of features that are disabled in Kubernetes 1.36, unless the committed object has them.

(Kubernetes: dropDisabledFields of each kind's strategy, called between defaulting and admission.)
"""

from collections.abc import Callable
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import field_at, without

_PROJECTIONS = ("clusterTrustBundle", "podCertificate")
_SPEC_FIELDS = ("workloadRef", "schedulingGroup")
_CONTAINER_LISTS = ("containers", "initContainers", "ephemeralContainers")


def drop_pod_fields(new: Obj, old: Obj | None, path: tuple[str, ...]) -> Obj:
    """Return `new` without disabled fields in the pod's spec at this path; the identical object if it has none."""
    return _changed(new, path, _pod_spec, old and field_at(old, *path))


def drop_max_unavailable(stateful_set: Obj, old: Obj | None) -> Obj:
    """Return the StatefulSet without the field of MaxUnavailableStatefulSet."""
    path = ("spec", "updateStrategy", "rollingUpdate")
    return _changed(stateful_set, path, _rolling, field_at(old, *path))


def _changed(obj: Obj, path: tuple[str, ...], function: Callable[[Obj, Any], Obj], old: Any) -> Obj:
    """Return `obj` with `function` applied to the value at the path, if there is one."""
    value = obj.get(path[0])
    if not value:
        return obj
    done = function(value, old) if len(path) == 1 else _changed(value, path[1:], function, old)
    return obj if done is value else {**obj, path[0]: done}


def _rolling(strategy: Obj, old: Obj | None) -> Obj:
    if "maxUnavailable" not in strategy or (old or {}).get("maxUnavailable") is not None:
        return strategy
    return without(strategy, "maxUnavailable")


def _pod_spec(spec: Obj, old: Obj | None) -> Obj:
    old = old or {}
    if spec is old:
        return spec
    for gone in _SPEC_FIELDS:
        if gone in spec and old.get(gone) is None:
            spec = without(spec, gone)
    for volume in spec.get("volumes") or ():
        if "projected" in volume:
            spec = _without_projections(spec, old)
            break
    if _has_stop_signal(spec) and not _has_stop_signal(old):
        for field in _CONTAINER_LISTS:
            if spec.get(field):
                spec = {**spec, field: [_without_stop_signal(container) for container in spec[field]]}
    return spec


def _projections(spec: Obj) -> set[str]:
    return {
        field
        for volume in spec.get("volumes") or ()
        for source in (volume.get("projected") or {}).get("sources") or ()
        for field in source
    }


def _without_projections(spec: Obj, old: Obj) -> Obj:
    """Drop the volume sources of ClusterTrustBundleProjection and PodCertificateRequest."""
    gone = _projections(spec).intersection(_PROJECTIONS) - _projections(old)
    if not gone:
        return spec
    volumes = []
    for volume in spec["volumes"]:
        projected = volume.get("projected")
        if projected and projected.get("sources"):
            sources = [without(source, *gone) for source in projected["sources"]]
            volume = {**volume, "projected": {**projected, "sources": sources}}
        volumes.append(volume)
    return {**spec, "volumes": volumes}


def _has_stop_signal(spec: Obj) -> bool:
    """Whether a container has the field of ContainerStopSignals."""
    for field in _CONTAINER_LISTS:
        for container in spec.get(field) or ():
            if "lifecycle" in container and container["lifecycle"].get("stopSignal") is not None:
                return True
    return False


def _without_stop_signal(container: Obj) -> Obj:
    lifecycle = container.get("lifecycle") or {}
    if "stopSignal" not in lifecycle:
        return container
    rest = without(lifecycle, "stopSignal")
    container = without(container, "lifecycle")
    return {**container, "lifecycle": rest} if rest else container


# Copies one field between objects.


def copy_field(into: Obj, field: str, source: Obj) -> None:
    """Make a field of an object under construction the same as in `source`, or missing as there."""
    into.pop(field, None)
    if field in source:
        into[field] = source[field]
