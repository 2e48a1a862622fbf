"""Replacing a StatefulSet by one with other immutable fields, while its pods and claims stay.

manifest_of    what has to be created again, taken from the live object
with_changes   the same with other immutable fields
frozen         the same as it is created: no pod is restarted, and no claim deleted, whatever else happens
"""

from collections.abc import Collection, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.names import SERVER_FIELDS
from quorate.kube.stateful_sets import FROZEN

IMMUTABLE = ("serviceName", "podManagementPolicy")
"""The fields that can be changed beside the claim templates. Another selector would give up the pods."""


def manifest_of(obj: Obj) -> Obj:
    """Return a StatefulSet without what the server sets."""
    meta = {k: v for k, v in obj["metadata"].items() if k not in SERVER_FIELDS}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": obj["spec"]}


def with_changes(manifest: Obj, sizes: dict[str, str], fields: Obj, added: Sequence[Obj] = ()) -> Obj:
    """Return the manifest with these storage requests by claim template, these fields of the spec, and further volumes.

    added   {"name", "size", "path", "container"} for each
    """
    for volume in added:
        manifest = _with_volume(manifest, volume)
    templates = [
        _with_size(t, sizes.get(t["metadata"]["name"])) for t in manifest["spec"].get("volumeClaimTemplates") or ()
    ]
    spec = {**manifest["spec"], **fields}
    return {**manifest, "spec": {**spec, "volumeClaimTemplates": templates} if templates else spec}


def _with_volume(manifest: Obj, volume: Obj) -> Obj:
    spec, template = manifest["spec"], manifest["spec"]["template"]
    present = spec.get("volumeClaimTemplates") or []
    usual = {"accessModes": ["ReadWriteOnce"], "volumeMode": "Filesystem"}
    kept = {
        k: v for k, v in (present[0]["spec"] if present else {}).items() if k in ("accessModes", "storageClassName")
    }
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": volume["name"]},
        "spec": {**usual, **kept, "resources": {"requests": {"storage": volume["size"]}}},
    }
    mount = {"name": volume["name"], "mountPath": volume["path"]}
    containers = [
        {**c, "volumeMounts": [*(c.get("volumeMounts") or ()), mount]} if c["name"] == volume["container"] else c
        for c in template["spec"]["containers"]
    ]
    template = {**template, "spec": {**template["spec"], "containers": containers}}
    return {**manifest, "spec": {**spec, "template": template, "volumeClaimTemplates": [*present, claim]}}


def without_mounts(template: Obj, names: Collection[str]) -> Obj:
    """Return a pod template whose containers do not mount these volumes."""
    containers = []
    for container in template["spec"]["containers"]:
        mounts = [m for m in container.get("volumeMounts") or () if m["name"] not in names]
        rest = {k: v for k, v in container.items() if k != "volumeMounts"}
        containers.append({**rest, "volumeMounts": mounts} if mounts else rest)
    return {**template, "spec": {**template["spec"], "containers": containers}}


def lacks_volumes(pod: Obj, obj: Obj) -> bool:
    """Whether a running pod has no volume of a claim template of its set. It only gets one when it is made again."""
    names = {v["name"] for v in pod["spec"].get("volumes") or () if "persistentVolumeClaim" in v}
    return any(t["metadata"]["name"] not in names for t in obj["spec"].get("volumeClaimTemplates") or ())


def _with_size(template: Obj, size: str | None) -> Obj:
    if size is None:
        return template
    resources = template["spec"].get("resources") or {}
    requests = {**(resources.get("requests") or {}), "storage": size}
    return {**template, "spec": {**template["spec"], "resources": {**resources, "requests": requests}}}


def frozen(manifest: Obj) -> Obj:
    """Return the manifest with a partition that restarts no pod, and with claims that outlive the set."""
    spec = manifest["spec"]
    strategy = spec.get("updateStrategy") or {}
    if strategy.get("type", "RollingUpdate") == "RollingUpdate":
        rolling = {**(strategy.get("rollingUpdate") or {}), "partition": FROZEN}
        spec = {**spec, "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": rolling}}
    return {**manifest, "spec": {**spec, "persistentVolumeClaimRetentionPolicy": keeping(spec)}}


def keeping(spec: Obj) -> Obj:
    """Return the retention policy with claims that outlive their set."""
    return {"whenScaled": "Retain", **(spec.get("persistentVolumeClaimRetentionPolicy") or {}), "whenDeleted": "Retain"}


def has_same_immutable_fields(obj: Obj, manifest: Obj) -> bool:
    """Whether a live set has the claim templates and other immutable fields of a manifest."""
    live, wanted = obj["spec"], manifest["spec"]
    return all(live.get(f) == wanted.get(f) for f in IMMUTABLE) and _templates(live) == _templates(wanted)


def _templates(spec: Obj) -> list[tuple[Any, Any]]:
    return [(t["metadata"]["name"], t["spec"]) for t in spec.get("volumeClaimTemplates") or ()]
