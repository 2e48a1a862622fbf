"""Validation of volumes, PVCs and the kinds of storage.k8s.io (Kubernetes: pkg/apis/core/validation, storage/validation)."""

from quorate.kube import Obj
from quorate.kube.claims import BETA_CLASS, annotation, requested_storage
from quorate.kube.names import dns1123_subdomain_errors, qualified_name_errors
from quorate.kube.quantity import compare
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import diff_text
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import backstep_errors, in_any_case
from quorate.simulator.apiserver.validation.resources import positive_quantity, quantity_not_negative, resource_amount
from quorate.simulator.apiserver.validation.volumes import (
    VOLUME_MODES,
    access_modes,
    claim_spec,
    driver_name,
    host_path,
    nfs,
)

VOLUME_SOURCES = (
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
)
"""Volume sources in the order in which Kubernetes checks them: only the first may be set."""
_IMMUTABLE = (
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n"
)
_driver_errors = in_any_case(qualified_name_errors)

# PersistentVolume (ValidatePersistentVolume and ValidatePersistentVolumeUpdate).


def _volume(obj: Fields) -> None:
    spec, reclaim = obj.child("spec"), "persistentVolumeReclaimPolicy"
    spec.require("accessModes")
    access_modes(spec)
    if not spec.require("capacity") or set(spec["capacity"]) != {"storage"}:
        spec.not_supported("capacity", ("storage",), spec.get("capacity") or None)
    for name, amount in spec.child("capacity").items():
        positive_quantity(spec, f"capacity[{name}]", amount)
    if spec.get(reclaim):
        spec.one_of(reclaim, ("Delete", "Recycle", "Retain"))
    affinity = spec.child("nodeAffinity")
    if spec.has("nodeAffinity") and affinity.require_set("required", "must specify required node constraints"):
        affinity.child("required").require("nodeSelectorTerms", detail="must have at least one node selector term")
    _volume_source(spec)
    if spec.child("hostPath").get("path") == "/" and spec.get(reclaim) == "Recycle":
        spec.forbidden(reclaim, "may not be 'recycle' for a hostPath mount of '/'")
    spec.check_unless_empty("storageClassName", dns1123_subdomain_errors)
    spec.one_of_if_set("volumeMode", VOLUME_MODES)


def _volume_source(spec: Fields) -> None:
    kinds = list(_sources(spec))
    if not kinds:
        spec.required("", "must specify a volume type")
        return
    source = spec.child(kinds[0])
    match kinds[0]:
        case "hostPath":
            host_path(source)
        case "local":
            source.check_required("path", backstep_errors)
            spec.require("nodeAffinity", detail="Local volume requires node affinity")
        case "nfs":
            nfs(source)
        case "csi":
            driver_name(source, "driver")
            source.require("volumeHandle")
    spec.forbid(*kinds[1:], detail="may not specify more than 1 volume type")


def _sources(spec: Obj) -> Obj:
    return {kind: spec[kind] for kind in VOLUME_SOURCES if spec.get(kind) is not None}


def _volume_update(new: Fields, old: Obj) -> None:
    _volume(new)
    if new.get("spec") is old.get("spec"):
        return
    spec, old_spec = new.child("spec"), old.get("spec") or {}
    sources, old_sources = _sources(spec), _sources(old_spec)
    if sources != old_sources and _without_new_expand_secret(sources, old_sources) != old_sources:
        detail = f"spec.persistentvolumesource is immutable after creation\n{diff_text(old_sources, sources)}"
        spec.forbidden("persistentvolumesource", detail)
    new.child("", spec).unchanged(old_spec, "volumeMode")
    if old_spec.get("nodeAffinity") not in (None, spec.get("nodeAffinity")):
        new.invalid(
            "nodeAffinity", "field is immutable, except for updating from beta label to GA", spec.get("nodeAffinity")
        )
    if old_spec.get("volumeAttributesClassName") is not None and not spec.has("volumeAttributesClassName"):
        spec.forbidden("volumeAttributesClassName", "update from non-nil value to nil is forbidden")


def _without_new_expand_secret(sources: Obj, old_sources: Obj) -> Obj:
    """Return the new sources without a CSI secret for expansion that the old ones lack: it may be added later."""
    secret = "controllerExpandSecretRef"
    if "csi" not in sources or secret in old_sources.get("csi", {secret: None}):
        return sources
    return {**sources, "csi": {k: v for k, v in sources["csi"].items() if k != secret}}


# PersistentVolumeClaim. The admission plugin PersistentVolumeClaimResize decides whether a PVC may grow.


def _claim_update(new: Fields, old: Obj) -> None:
    claim_spec(new)
    if annotation(new, BETA_CLASS) != annotation(old, BETA_CLASS):
        new.immutable(f"metadata.annotations[{BETA_CLASS}]", annotation(new, BETA_CLASS))
    spec, old_spec, old_status = new.child("spec"), old.get("spec") or {}, old.get("status") or {}
    if spec == old_spec:
        return
    compared = _without_allowed_changes(new, old)
    if compared != old_spec:
        spec.forbidden("", _IMMUTABLE + diff_text(old_spec, compared))
    size, old_size = requested_storage(new), requested_storage(old)
    capacity = (old_status.get("capacity") or {}).get("storage") or "0"
    if size != old_size and compare(size, old_size) < 0 and compare(size, capacity) <= 0:
        # A request that could not be fulfilled may be reduced, but must stay above the current capacity.
        spec.forbidden("resources.requests.storage", "field can not be less than status.capacity")
    at, name = "volumeAttributesClassName", spec.get("volumeAttributesClassName")
    if old_status.get("currentVolumeAttributesClassName") is not None and not name and name != old_spec.get(at):
        removed = "nil" if name is None else "empty string"
        spec.forbidden(at, f"update to {removed} is forbidden when status.currentVolumeAttributesClassName is not nil")


def _without_allowed_changes(new: Obj, old: Obj) -> Obj:
    """Return the new spec with all allowed changes undone."""
    spec, old_spec = {**new["spec"]}, old["spec"]
    if not old_spec.get("volumeName"):
        # The volume controller or scheduler sets the volume once.
        copy_field(spec, "volumeName", old_spec)
    if old_spec.get("storageClassName") is None and annotation(old, BETA_CLASS) is None:
        # A PVC without a class may get the default class later.
        copy_field(spec, "storageClassName", old_spec)
    if (new.get("status") or {}).get("phase") == "Bound":
        resources = spec.get("resources") or {}
        if resources.get("requests") is not None:
            old_storage = ((old_spec.get("resources") or {}).get("requests") or {}).get("storage")
            requests = {**resources["requests"], "storage": old_storage}
            spec["resources"] = {**resources, "requests": requests}
        copy_field(spec, "volumeAttributesClassName", old_spec)
    return spec


def _claim_status(new: Fields, old: Obj) -> None:
    for name, amount in ((new.get("status") or {}).get("capacity") or {}).items():
        resource_amount(new, f"status.capacity[{name}]", name, amount)


# StorageClass and VolumeAttributesClass.


def _parameters(obj: Fields) -> None:
    if "" in obj.child("parameters"):
        obj.invalid("parameters", "field can not be empty.", "")


def _storage_class(obj: Fields) -> None:
    obj.check_required("provisioner", _driver_errors)
    _parameters(obj)
    if obj.get("reclaimPolicy"):
        obj.one_of("reclaimPolicy", ("Delete", "Retain"))
    if obj.require_set("volumeBindingMode"):
        obj.one_of("volumeBindingMode", ("Immediate", "WaitForFirstConsumer"))
    seen: list[dict[str, set[str]]] = []
    for term in obj.each("allowedTopologies"):
        values: dict[str, set[str]] = {}
        # The paths of these errors lack the index of the term, as in Kubernetes.
        for expression in obj.child("allowedTopologies", term).each("matchLabelExpressions"):
            expression.require("values")
            expression.no_duplicates("values")
            expression.check("key", qualified_name_errors)
            if expression.text("key") in values:
                expression.duplicate("key")
            values[expression.text("key")] = set(expression.get("values") or ())
        if values in seen:
            term.duplicate("matchLabelExpressions", "")
        seen.append(values)


def _storage_class_update(new: Fields, old: Obj) -> None:
    _storage_class(new)
    for name in new.changed(old, "parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"):
        new.immutable(name, new.get(name))


def _attributes_class(obj: Fields) -> None:
    obj.check_required("driverName", _driver_errors)
    _parameters(obj)
    obj.require("parameters", detail="must contain at least one key/value pair")


def _attributes_class_update(new: Fields, old: Obj) -> None:
    for name in new.changed(old, "driverName", "parameters"):
        new.forbidden(name, f"updates to {name} are forbidden.")
    _attributes_class(new)


# The kinds of CSI drivers.


def _attachment(obj: Fields) -> None:
    spec = obj.child("spec")
    driver_name(spec, "attacher")
    source = spec.child("source")
    if not source.has("inlineVolumeSpec"):
        if source.has("persistentVolumeName"):
            source.require("persistentVolumeName", detail="must specify non empty persistentVolumeName")
        else:
            source.required("", "must specify exactly one of inlineVolumeSpec and persistentVolumeName")
    spec.require("nodeName")


def _attachment_update(new: Fields, old: Obj) -> None:
    _attachment(new)
    new.unchanged(old, "spec")


def _csi_driver(obj: Fields, old: Obj | None = None) -> None:
    if old is None:
        driver_name(obj.child("metadata"), "name")
    spec = obj.child("spec")
    for flag in ("attachRequired", "podInfoOnMount", "storageCapacity"):
        spec.require_set(flag)
    spec.one_of_if_set("fsGroupPolicy", ("File", "None", "ReadWriteOnceWithFSType"))
    for mode in spec.get("volumeLifecycleModes") or ():
        spec.one_of("volumeLifecycleModes", ("Ephemeral", "Persistent"), mode)
    if old is not None:
        spec.unchanged(old.get("spec"), "attachRequired", "volumeLifecycleModes")


def _csi_node(obj: Fields) -> None:
    names: set[str] = set()
    for driver in obj.child("spec").each("drivers"):
        driver_name(driver, "name")
        driver.require("nodeID")
        driver.child("allocatable").not_negative("count")
        driver.unique("name", names)
        keys: set[str] = set()
        for key in driver.get("topologyKeys") or ():
            if not key:
                driver.required("topologyKeys")
            driver.unique("topologyKeys", keys, key)
            for detail in qualified_name_errors(key):
                driver.invalid("topologyKeys", detail)


def _capacity(obj: Fields) -> None:
    meta.label_selector(obj, "nodeTopology")
    obj.check("storageClassName", dns1123_subdomain_errors)
    quantity_not_negative(obj, "capacity", obj.get("capacity"))


def _capacity_update(new: Fields, old: Obj) -> None:
    for name in new.changed(old, "nodeTopology", "storageClassName"):
        new.immutable(name, new.get(name))


RULES = {
    "persistentvolumes": Rules(_volume, _volume_update),
    "persistentvolumeclaims": Rules(claim_spec, _claim_update, _claim_status),
    "storageclasses.storage.k8s.io": Rules(_storage_class, _storage_class_update),
    "volumeattributesclasses.storage.k8s.io": Rules(_attributes_class, _attributes_class_update),
    "volumeattachments.storage.k8s.io": Rules(_attachment, _attachment_update),
    "csidrivers.storage.k8s.io": Rules(_csi_driver, _csi_driver),
    "csinodes.storage.k8s.io": Rules(_csi_node),
    "csistoragecapacities.storage.k8s.io": Rules(_capacity, _capacity_update),
}
