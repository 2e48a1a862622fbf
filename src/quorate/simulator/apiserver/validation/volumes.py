"""Validation of a pod's volumes and of the spec of a PVC (core/validation, ValidateVolumes)."""

import math
import re
from collections.abc import Callable
from functools import partial

from quorate.kube import Obj
from quorate.kube.caches import skipping_valid
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.quantity import milli
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.env import FILE_FIELDS, field_ref, resource_ref
from quorate.simulator.apiserver.validation.errors import FieldError
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.apiserver.validation.formats import (
    Errors,
    backstep_errors,
    between,
    descending_path_errors,
    in_any_case,
    local_path_errors,
)
from quorate.simulator.apiserver.validation.resources import positive_quantity

_HOST_PATHS = ["", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"]
_INITIATORS = {
    "iqn": lazy_regex(r"iqn\.\d{4}-\d{2}\.([A-Za-z0-9.-]+)(:[^,;*&$|\s]+)$", re.ASCII),
    "eui": lazy_regex(r"^eui.[A-Za-z0-9]{16}$"),
    "naa": lazy_regex(r"^naa.[A-Za-z0-9]{32}$"),
}
PULL_POLICIES = ["Always", "IfNotPresent", "Never"]
ACCESS_MODES = ("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")
VOLUME_MODES = ("Block", "Filesystem")
SINGLE_POD = "ReadWriteOncePod"


def pod_volumes(spec: Fields, pod_name: str, in_pod: bool) -> dict[str, Obj]:
    """Validate the volumes; return the valid ones by name. `pod_name` is "" if it is unknown, as in a template.

    Mounts of an invalid volume get a "not found" error as well.
    """
    valid: dict[str, Obj] = {}
    volumes = spec.each("volumes")
    claims = {f"{pod_name}-{volume.text('name')}" for volume in volumes if "ephemeral" in volume} if pod_name else ()
    for volume in volumes:
        count = len(spec.errors)
        _source(volume, pod_name, in_pod)
        volume.check_required("name", dns1123_label_errors)
        if volume.get("name") in valid:
            volume.duplicate("name")
        if len(spec.errors) == count:
            valid[volume["name"]] = volume
        if claims and (source := volume.child("persistentVolumeClaim")).get("claimName") in claims:
            source.invalid("claimName", "must not reference a PVC that gets created for an ephemeral volume")
    return valid


def _source(volume: Fields, pod_name: str, in_pod: bool) -> None:
    kinds = [kind for kind in volume if kind in SOURCES]
    if not kinds:
        volume.required("", "must specify a volume type")
        return
    first, *others = kinds if len(kinds) == 1 else (kind for kind in SOURCES if kind in volume)
    source = volume.child("persistentDisk" if first == "gcePersistentDisk" else first, volume[first])
    SOURCES[first](source)
    if (
        first == "iscsi"
        and source.has("initiatorName")
        and len(f"{volume.text('name')}:{source.text('targetPortal')}") > 64
    ):
        detail = "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if "
        volume.invalid("name", f"{detail}iscsi.initiatorName is specified.")
    for kind in others:
        volume.forbidden(_MESSAGE_NAMES.get(kind, kind), "may not specify more than 1 volume type")
    if first == "image" and in_pod:
        source.require("reference")
    if first == "ephemeral" and pod_name and volume.get("name"):
        claim = f"{pod_name}-{volume['name']}"
        for detail in dns1123_subdomain_errors(claim):
            volume.invalid("name", f'PVC name "{claim}": {detail}')


# Sources that project files: paths and file modes (validateProjectionSources).


def _mode_errors(mode: int) -> Errors:
    return () if 0 <= mode <= 0o777 else ("must be a number between 0 and 0777 (octal), both inclusive",)


def _key_items(source: Fields, named: str) -> None:
    source.require(named)
    source.check_if_set("defaultMode", _mode_errors)
    for item in source.each("items"):
        _key_to_path(item)


def _key_to_path(item: Fields) -> None:
    item.require("key")
    item.check_required("path", local_path_errors)
    item.check_if_set("mode", _mode_errors)


def _downward_api(source: Fields) -> None:
    source.check_if_set("defaultMode", _mode_errors)
    for item in source.each("items"):
        _downward_file(source.child("", item))


def _downward_file(item: Fields) -> None:
    item.check_required("path", local_path_errors)
    if "fieldRef" in item:
        field_ref(item.child("fieldRef"), FILE_FIELDS)
        if "resourceFieldRef" in item:
            item.invalid("", "fieldRef and resourceFieldRef can not be specified simultaneously", "resource")
    elif "resourceFieldRef" in item:
        resource_ref(item.child("resourceFieldRef"), of_volume=True)
    else:
        item.required("", "one of fieldRef and resourceFieldRef is required")
    item.check_if_set("mode", _mode_errors)


def _projected(projected: Fields) -> None:
    paths: set[str] = set()

    def unique_path(item: Fields, shown: str) -> None:
        if item.get("path") and item["path"] in paths:
            projected.invalid("", "conflicting duplicate paths", shown)
        paths.add(item.text("path"))

    projected.check_if_set("defaultMode", _mode_errors)
    for source in projected.each("sources"):
        for keys in (source.child(kind) for kind in ("secret", "configMap") if kind in source):
            keys.require("name")
            for item in keys.each("items"):
                _key_to_path(item)
                unique_path(item, keys.text("name"))
        for item in source.child("downwardAPI").each("items"):
            _downward_file(source.child("downwardAPI", item))
            unique_path(item, item.text("path"))
        if "serviceAccountToken" in source:
            token = source.child("serviceAccountToken")
            token.within("expirationSeconds", 600, math.inf, "may not specify a duration less than 10 minutes")
            token.within("expirationSeconds", -math.inf, 1 << 32, "may not specify a duration larger than 2^32 seconds")
            projected.child("", token).check_required("path", local_path_errors)
        if len(source) > 1:
            source.forbidden("", "may not specify more than 1 volume type per source")


# The other sources.


def _requiring(*names: str) -> Callable[[Fields], object]:
    return lambda source: source.require(*names)


def _empty_dir(source: Fields) -> None:
    if source.has("sizeLimit") and milli(source["sizeLimit"]) < 0:
        source.forbidden("sizeLimit", "SizeLimit field must be a valid resource quantity")


def host_path(source: Fields) -> None:
    if source.require("path"):
        source.check("path", backstep_errors)
        source.one_of("type", _HOST_PATHS)


def _git_repo(source: Fields) -> None:
    source.require("repository")
    source.check("directory", descending_path_errors)


def _disk(source: Fields, named: str) -> None:
    source.require(named)
    source.within("partition", 0, 255, between(1, 255))


def nfs(source: Fields) -> None:
    source.require("server", "path")
    if not source.text("path").startswith("/"):
        source.invalid("path", "must be an absolute path")


def _iscsi(source: Fields) -> None:
    source.require("targetPortal")
    source.check_required("iqn", _initiator_errors)
    source.within("lun", 0, 255, between(0, 255))
    if source.get("chapAuthDiscovery") or source.get("chapAuthSession"):
        source.require("secretRef")
    if source.has("initiatorName"):
        source.check("initiatorname", _initiator_errors, source["initiatorName"])


def _initiator_errors(name: str) -> Errors:
    rule = _INITIATORS.get(name[:3])
    if rule is None:
        return ("must be valid format starting with iqn, eui, or naa",)
    return () if rule.search(name) else ("must be valid format",)


def _quobyte(source: Fields) -> None:
    pairs = "must be a host:port pair or multiple pairs separated by commas"
    if source.get("registry") and len(source.text("tenant")) >= 65:
        source.required("tenant", "must be a UUID and may not exceed a length of 64 characters")
    else:
        source.check_required("registry", lambda text: [pairs for pair in text.split(",") if ":" not in pair], pairs)
    source.require("volume")


def _flocker(source: Fields) -> None:
    name, uid = source.text("datasetName"), source.text("datasetUUID")
    if not name and not uid:
        source.required("", "one of datasetName and datasetUUID is required")
    if name and uid:
        source.invalid("", "datasetName and datasetUUID can not be specified simultaneously", "resource")
    if "/" in name:
        source.invalid("datasetName", "must not contain '/'")


def _fc(source: Fields) -> None:
    if not source.get("wwids"):
        source.require("targetWWNs", detail="must specify either targetWWNs or wwids, but not both")
    elif source.get("targetWWNs"):
        source.invalid("targetWWNs", "targetWWNs and wwids can not be specified simultaneously")
    if source.get("targetWWNs") and source.require_set("lun", "lun is required if targetWWNs is specified"):
        source.within("lun", 0, 255, between(0, 255))


def _flex(source: Fields) -> None:
    source.require("driver")
    for key in source.get("options") or ():
        if f".{key.partition('/')[0].lower()}".endswith((".kubernetes.io", ".k8s.io")):
            source.invalid(f"options[{key}]", "kubernetes.io and k8s.io namespaces are reserved", key)


def _azure_disk(source: Fields) -> None:
    source.require("diskName", "diskURI")
    source.one_of_if_set("cachingMode", ("None", "ReadOnly", "ReadWrite"))
    source.one_of_if_set("kind", ("Dedicated", "Managed", "Shared"))
    uri, kind = source.text("diskURI"), source.get("kind")
    if kind == "Managed" and not uri.startswith("/subscriptions/"):
        shape = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
        source.not_supported("diskURI", [shape])
    if kind not in (None, "Managed") and not uri.startswith("https://"):
        source.not_supported(
            "diskURI", ["https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"]
        )


def _storage_os(source: Fields) -> None:
    source.check_required("volumeName", dns1123_label_errors)
    source.check_unless_empty("volumeNamespace", dns1123_label_errors)
    if source.has("secretRef"):
        source.child("secretRef").require("name")


def _cinder(source: Fields) -> None:
    source.require("volumeID")
    if source.has("secretRef"):
        source.child("secretRef").require("name")


def driver_name(owner: Fields, at: str, name: str | None = None) -> None:
    """Validate the name of a CSI driver; by default the field `at`."""
    name = owner.text(at) if name is None else name
    if not name:
        owner.required(at)
    if len(name) > 63:
        owner.too_long(at, 63)
    owner.check(at, in_any_case(dns1123_subdomain_errors), name)


def _csi(source: Fields) -> None:
    driver_name(source, "driver")
    ref = source.child("nodePublishSecretRef")
    if source.has("nodePublishSecretRef") and ref.require("name"):
        source.check("name", dns1123_subdomain_errors, ref["name"])


def _ephemeral(source: Fields) -> None:
    """Validate a generic ephemeral volume. The metadata of its volumeClaimTemplate may have only labels and annotations."""
    if not source.require_set("volumeClaimTemplate"):
        return
    template = source.child("volumeClaimTemplate")
    metadata = template.child("metadata")
    meta.annotations(metadata)
    meta.labels(metadata)
    for name in metadata:
        if name not in ("labels", "annotations"):
            metadata.forbidden(name, "cannot be set")
    claim_spec(template)


SOURCES: dict[str, Callable[[Fields], object]] = {
    "emptyDir": _empty_dir,
    "hostPath": host_path,
    "gitRepo": _git_repo,
    "gcePersistentDisk": partial(_disk, named="pdName"),
    "awsElasticBlockStore": partial(_disk, named="volumeID"),
    "secret": partial(_key_items, named="secretName"),
    "nfs": nfs,
    "iscsi": _iscsi,
    "glusterfs": _requiring("endpoints", "path"),
    "flocker": _flocker,
    "persistentVolumeClaim": _requiring("claimName"),
    "rbd": _requiring("monitors", "image"),
    "cinder": _cinder,
    "cephfs": _requiring("monitors"),
    "quobyte": _quobyte,
    "downwardAPI": _downward_api,
    "fc": _fc,
    "flexVolume": _flex,
    "configMap": partial(_key_items, named="name"),
    "azureFile": _requiring("secretName", "shareName"),
    "vsphereVolume": _requiring("volumePath"),
    "photonPersistentDisk": _requiring("pdID"),
    "portworxVolume": _requiring("volumeID"),
    "azureDisk": _azure_disk,
    "storageos": _storage_os,
    "projected": _projected,
    "scaleIO": _requiring("gateway", "system", "volumeName"),
    "csi": _csi,
    "ephemeral": _ephemeral,
    "image": lambda source: source.one_of_required("pullPolicy", PULL_POLICIES),
}
"""The rule of each source, in the order in which Kubernetes checks them: only the first may be set."""
_MESSAGE_NAMES = {"cephfs": "cephFS", "downwardAPI": "downwarAPI"}
"""Sources whose names differ in Kubernetes' error for a second source."""

# The spec of a PVC (ValidatePersistentVolumeClaimSpec).


def claim_spec(claim: Fields) -> None:
    """Validate the spec of a PVC or of a volumeClaimTemplate."""
    claim.errors += _claim_spec_errors(claim.get("spec"), claim.at("spec"))


@skipping_valid
def _claim_spec_errors(value: Obj | None, path: str) -> list[FieldError]:
    spec = Fields(value, path)
    spec.require("accessModes", detail="at least 1 access mode is required")
    meta.label_selector(spec)
    access_modes(spec)
    storage = spec.child("resources").child("requests").get("storage")
    if storage is None:
        spec.required("resources[storage]")
    else:
        positive_quantity(spec, "resources[storage]", storage)
    spec.check_unless_empty("storageClassName", dns1123_subdomain_errors)
    spec.one_of_if_set("volumeMode", VOLUME_MODES)
    _data_sources(spec)
    spec.check_unless_empty("volumeAttributesClassName", dns1123_subdomain_errors)
    return spec.errors


def access_modes(spec: Fields) -> None:
    modes = {mode for mode in spec.get("accessModes") or () if spec.one_of("accessModes", ACCESS_MODES, mode)}
    if SINGLE_POD in modes and len(modes) > 1:
        spec.forbidden("accessModes", "may not use ReadWriteOncePod with other access modes")


def _data_sources(spec: Fields) -> None:
    sources = [spec.child(name) for name in ("dataSource", "dataSourceRef") if spec.has(name)]
    for source in sources:
        source.require("name", "kind")
        if not source.get("apiGroup") and source.get("kind") != "PersistentVolumeClaim":
            source.invalid(
                "", "must be 'PersistentVolumeClaim' when referencing the default apiGroup", source.text("kind")
            )
        source.check_unless_empty("apiGroup", dns1123_subdomain_errors)
    ref = spec.child("dataSourceRef")
    ref.check_unless_empty("namespace", dns1123_label_errors)
    if len(sources) < 2:
        return
    if ref.get("namespace"):
        spec.invalid("", "may not be specified when dataSourceRef.namespace is specified", spec.at("dataSource"))
    elif any(sources[0].get(name) != ref.get(name) for name in ("apiGroup", "kind", "name")):
        spec.invalid("", "must match dataSourceRef", spec.at("dataSource"))
