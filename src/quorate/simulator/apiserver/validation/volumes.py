"""Validation of a pod's volumes: unique names and exactly one source each (core/validation, ValidateVolumes)."""

import re
from collections.abc import Callable, Sequence

from quorate.kube import Obj, quantity
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.claim_specs import claim_spec
from quorate.simulator.apiserver.validation.env import FILE_FIELDS, field_ref, resource_ref
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    between,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    one_of,
    required,
    too_long,
)
from quorate.simulator.apiserver.validation.paths import descending_path, local_path, no_backsteps

# Validation of projected volume sources: paths and file modes (core/validation, validateProjectionSources).

_MODE = "must be a number between 0 and 0777 (octal), both inclusive"
_TWICE = "conflicting duplicate paths"


def file_mode(field: str, mode: int | None) -> list[FieldError]:
    if mode is None or 0 <= mode <= 0o777:
        return []
    return [invalid(field, mode, _MODE)]


def key_to_path(field: str, item: Obj) -> list[FieldError]:
    errors = [required(f"{field}.{name}") for name in ("key", "path") if not item.get(name)]
    errors += local_path(f"{field}.path", item.get("path", ""))
    return errors + file_mode(f"{field}.mode", item.get("mode"))


def downward(field: str, source: Obj) -> list[FieldError]:
    errors = file_mode(f"{field}.defaultMode", source.get("defaultMode"))
    for item in source.get("items") or ():
        errors += _downward_file(field, item)
    return errors


def _downward_file(field: str, item: Obj) -> list[FieldError]:
    errors = [] if item.get("path") else [required(f"{field}.path")]
    errors += local_path(f"{field}.path", item.get("path", ""))
    if "fieldRef" in item:
        errors += field_ref(f"{field}.fieldRef", item["fieldRef"], FILE_FIELDS)
        if "resourceFieldRef" in item:
            detail = "fieldRef and resourceFieldRef can not be specified simultaneously"
            errors.append(invalid(field, "resource", detail))
    elif "resourceFieldRef" in item:
        errors += resource_ref(f"{field}.resourceFieldRef", item["resourceFieldRef"], of_volume=True)
    else:
        errors.append(required(field, "one of fieldRef and resourceFieldRef is required"))
    return errors + file_mode(f"{field}.mode", item.get("mode"))


def projected(field: str, volume: Obj) -> list[FieldError]:
    errors = file_mode(f"{field}.defaultMode", volume.get("defaultMode"))
    paths: set[str] = set()
    for i, source in enumerate(volume.get("sources") or ()):
        at = f"{field}.sources[{i}]"
        for kind in ("secret", "configMap"):
            if kind in source:
                errors += _keys(field, f"{at}.{kind}", source[kind], paths)
        if "downwardAPI" in source:
            for item in source["downwardAPI"].get("items") or ():
                errors += _downward_file(f"{at}.downwardAPI", item)
                errors += _unique_path(field, item.get("path", ""), item.get("path", ""), paths)
        if "serviceAccountToken" in source:
            errors += _token(field, f"{at}.serviceAccountToken", source["serviceAccountToken"])
        if len(source) > 1:
            errors.append(forbidden(at, "may not specify more than 1 volume type per source"))
    return errors


def _keys(field: str, at: str, source: Obj, paths: set[str]) -> list[FieldError]:
    errors = [] if source.get("name") else [required(f"{at}.name")]
    for i, item in enumerate(source.get("items") or ()):
        errors += key_to_path(f"{at}.items[{i}]", item)
        errors += _unique_path(field, item.get("path", ""), source.get("name", ""), paths)
    return errors


def _unique_path(field: str, path: str, shown: str, paths: set[str]) -> list[FieldError]:
    if path and path in paths:
        return [invalid(field, shown, _TWICE)]
    if path:
        paths.add(path)
    return []


def _token(field: str, at: str, token: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    seconds = token.get("expirationSeconds", 0)
    if seconds < 600:
        detail = "may not specify a duration less than 10 minutes"
        errors.append(invalid(f"{at}.expirationSeconds", seconds, detail))
    if seconds > 1 << 32:
        detail = "may not specify a duration larger than 2^32 seconds"
        errors.append(invalid(f"{at}.expirationSeconds", seconds, detail))
    if not token.get("path"):
        return [*errors, required(f"{field}.path")]
    return errors + local_path(f"{field}.path", token["path"])


# Validation of volume sources, in the order in which Kubernetes checks them (core/validation).

Rule = Callable[[str, Obj], list[FieldError]]
"""(path of the volume, volume) -> errors of its source."""

_HOST_PATHS = ["", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"]
_INITIATORS = {
    "iqn": lazy_regex(r"iqn\.\d{4}-\d{2}\.([A-Za-z0-9.-]+)(:[^,;*&$|\s]+)$", re.ASCII),
    "eui": lazy_regex(r"^eui.[A-Za-z0-9]{16}$"),
    "naa": lazy_regex(r"^naa.[A-Za-z0-9]{32}$"),
}
_CLAIM_METADATA = ("labels", "annotations")
PULL_POLICIES = ["Always", "IfNotPresent", "Never"]


def pull_policy(field: str, policy: str) -> list[FieldError]:
    return one_of(field, policy, PULL_POLICIES)


class _RequiredFields:
    """Rule for a source with required fields only."""

    def __init__(self, source: str, fields: tuple[str, ...]) -> None:
        self.source, self.fields = source, fields

    def __call__(self, field: str, volume: Obj) -> list[FieldError]:
        source = volume[self.source]
        return [required(f"{field}.{self.source}.{name}") for name in self.fields if not source.get(name)]


def _empty_dir(field: str, volume: Obj) -> list[FieldError]:
    limit = volume["emptyDir"].get("sizeLimit")
    if limit is not None and quantity.milli(limit) < 0:
        return [forbidden(f"{field}.emptyDir.sizeLimit", "SizeLimit field must be a valid resource quantity")]
    return []


def host_path(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["hostPath"], f"{field}.hostPath"
    if not source.get("path"):
        return [required(f"{field}.path")]
    errors = no_backsteps(f"{field}.path", source["path"])
    if source.get("type", "") not in _HOST_PATHS:
        errors.append(not_supported(f"{field}.type", source["type"], _HOST_PATHS))
    return errors


def _git_repo(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["gitRepo"], f"{field}.gitRepo"
    errors = [] if source.get("repository") else [required(f"{field}.repository")]
    return errors + descending_path(f"{field}.directory", source.get("directory", ""))


class _Disk:
    """Rule for a cloud disk with a name and a partition."""

    def __init__(self, source: str, named: str, shown: str) -> None:
        self.source, self.named, self.shown = source, named, shown

    def __call__(self, field: str, volume: Obj) -> list[FieldError]:
        source, field = volume[self.source], f"{field}.{self.shown}"
        errors = [] if source.get(self.named) else [required(f"{field}.{self.named}")]
        partition = source.get("partition", 0)
        if not 0 <= partition <= 255:
            errors.append(invalid(f"{field}.partition", partition, between(1, 255)))
        return errors


def _secret(field: str, volume: Obj) -> list[FieldError]:
    return _key_items(f"{field}.secret", volume["secret"], "secretName")


def _config_map(field: str, volume: Obj) -> list[FieldError]:
    return _key_items(f"{field}.configMap", volume["configMap"], "name")


def _key_items(field: str, source: Obj, named: str) -> list[FieldError]:
    errors = [] if source.get(named) else [required(f"{field}.{named}")]
    errors += file_mode(f"{field}.defaultMode", source.get("defaultMode"))
    for i, item in enumerate(source.get("items") or ()):
        errors += key_to_path(f"{field}.items[{i}]", item)
    return errors


def nfs(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["nfs"], f"{field}.nfs"
    errors = [required(f"{field}.{name}") for name in ("server", "path") if not source.get(name)]
    if not source.get("path", "").startswith("/"):
        errors.append(invalid(f"{field}.path", source.get("path", ""), "must be an absolute path"))
    return errors


def _iscsi(field: str, volume: Obj) -> list[FieldError]:
    source, at = volume["iscsi"], f"{field}.iscsi"
    errors = [required(f"{at}.{name}") for name in ("targetPortal", "iqn") if not source.get(name)]
    if source.get("iqn"):
        errors += _initiator(f"{at}.iqn", source["iqn"])
    lun = source.get("lun", 0)
    if not 0 <= lun <= 255:
        errors.append(invalid(f"{at}.lun", lun, between(0, 255)))
    if (source.get("chapAuthDiscovery") or source.get("chapAuthSession")) and not source.get("secretRef"):
        errors.append(required(f"{at}.secretRef"))
    if source.get("initiatorName") is not None:
        errors += _initiator(f"{at}.initiatorname", source["initiatorName"])
        if len(f"{volume.get('name', '')}:{source.get('targetPortal', '')}") > 64:
            detail = "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if "
            errors.append(
                invalid(f"{field}.name", volume.get("name", ""), f"{detail}iscsi.initiatorName is specified.")
            )
    return errors


def _initiator(field: str, name: str) -> list[FieldError]:
    rule = _INITIATORS.get(name[:3])
    if rule is None:
        return [invalid(field, name, "must be valid format starting with iqn, eui, or naa")]
    return [] if rule.search(name) else [invalid(field, name, "must be valid format")]


def _quobyte(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["quobyte"], f"{field}.quobyte"
    pairs = "must be a host:port pair or multiple pairs separated by commas"
    errors: list[FieldError] = []
    registry = source.get("registry")
    if not registry:
        errors.append(required(f"{field}.registry", pairs))
    elif len(source.get("tenant", "")) >= 65:
        errors.append(required(f"{field}.tenant", "must be a UUID and may not exceed a length of 64 characters"))
    else:
        errors += [invalid(f"{field}.registry", registry, pairs) for pair in registry.split(",") if ":" not in pair]
    return errors if source.get("volume") else [*errors, required(f"{field}.volume")]


def _flocker(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["flocker"], f"{field}.flocker"
    name, uid = source.get("datasetName", ""), source.get("datasetUUID", "")
    errors: list[FieldError] = []
    if not name and not uid:
        errors.append(required(field, "one of datasetName and datasetUUID is required"))
    if name and uid:
        errors.append(invalid(field, "resource", "datasetName and datasetUUID can not be specified simultaneously"))
    if "/" in name:
        errors.append(invalid(f"{field}.datasetName", name, "must not contain '/'"))
    return errors


def _fc(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["fc"], f"{field}.fc"
    names, ids, lun = source.get("targetWWNs") or [], source.get("wwids") or [], source.get("lun")
    errors: list[FieldError] = []
    if not names and not ids:
        errors.append(required(f"{field}.targetWWNs", "must specify either targetWWNs or wwids, but not both"))
    if names and ids:
        detail = "targetWWNs and wwids can not be specified simultaneously"
        errors.append(invalid(f"{field}.targetWWNs", names, detail))
    if names and lun is None:
        errors.append(required(f"{field}.lun", "lun is required if targetWWNs is specified"))
    elif names and not 0 <= lun <= 255:
        errors.append(invalid(f"{field}.lun", lun, between(0, 255)))
    return errors


def _flex(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["flexVolume"], f"{field}.flexVolume"
    errors = [] if source.get("driver") else [required(f"{field}.driver")]
    for key in source.get("options") or ():
        owner = "." + key.partition("/")[0].lower()
        if owner.endswith((".kubernetes.io", ".k8s.io")):
            detail = "kubernetes.io and k8s.io namespaces are reserved"
            errors.append(invalid(f"{field}.options[{key}]", key, detail))
    return errors


def _azure_disk(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["azureDisk"], f"{field}.azureDisk"
    errors = [required(f"{field}.{name}") for name in ("diskName", "diskURI") if not source.get(name)]
    for name, choices in (
        ("cachingMode", ["None", "ReadOnly", "ReadWrite"]),
        ("kind", ["Dedicated", "Managed", "Shared"]),
    ):
        if source.get(name) is not None and source[name] not in choices:
            errors.append(not_supported(f"{field}.{name}", source[name], choices))
    uri, kind = source.get("diskURI", ""), source.get("kind")
    if kind == "Managed" and not uri.startswith("/subscriptions/"):
        shape = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
        errors.append(not_supported(f"{field}.diskURI", uri, [shape]))
    if kind is not None and kind != "Managed" and not uri.startswith("https://"):
        shape = "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"
        errors.append(not_supported(f"{field}.diskURI", uri, [shape]))
    return errors


def _storage_os(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["storageos"], f"{field}.storageos"
    name, namespace = source.get("volumeName", ""), source.get("volumeNamespace", "")
    messages = dns1123_label_errors(name) if name else ()
    errors = each_invalid(f"{field}.volumeName", name, messages) if name else [required(f"{field}.volumeName")]
    if namespace:
        errors += each_invalid(f"{field}.volumeNamespace", namespace, dns1123_label_errors(namespace))
    return errors + _named_secret(field, source, "secretRef")


def _named_secret(field: str, source: Obj, ref: str) -> list[FieldError]:
    if source.get(ref) is None or source[ref].get("name"):
        return []
    return [required(f"{field}.{ref}.name")]


def _cinder(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["cinder"], f"{field}.cinder"
    errors = [] if source.get("volumeID") else [required(f"{field}.volumeID")]
    return errors + _named_secret(field, source, "secretRef")


def driver_name(field: str, name: str) -> list[FieldError]:
    """Validate the name of a CSI driver."""
    errors = [] if name else [required(field)]
    if len(name) > 63:
        errors.append(too_long(field, 63))
    return errors + each_invalid(field, name, dns1123_subdomain_errors(name.lower()))


def _csi(field: str, volume: Obj) -> list[FieldError]:
    source, field = volume["csi"], f"{field}.csi"
    errors = driver_name(f"{field}.driver", source.get("driver", ""))
    ref = source.get("nodePublishSecretRef")
    if ref is not None:
        name = ref.get("name")
        if not name:
            errors.append(required(f"{field}.nodePublishSecretRef.name"))
        else:
            errors += each_invalid(f"{field}.name", name, dns1123_subdomain_errors(name))
    return errors


def _downward_api(field: str, volume: Obj) -> list[FieldError]:
    return downward(f"{field}.downwardAPI", volume["downwardAPI"])


def _projected(field: str, volume: Obj) -> list[FieldError]:
    return projected(f"{field}.projected", volume["projected"])


def _ephemeral(field: str, volume: Obj) -> list[FieldError]:
    template = volume["ephemeral"].get("volumeClaimTemplate")
    at = f"{field}.ephemeral.volumeClaimTemplate"
    return [required(at)] if template is None else claim_template(at, template)


def claim_template(field: str, template: Obj) -> list[FieldError]:
    """Validate the claim template of a generic ephemeral volume. Its metadata may have only labels and annotations."""
    metadata = template.get("metadata") or {}
    errors = meta.annotations(f"{field}.metadata.annotations", metadata.get("annotations"))
    errors += meta.labels(f"{field}.metadata.labels", metadata.get("labels"))
    errors += [
        forbidden(f"{field}.metadata.{name}", "cannot be set") for name in metadata if name not in _CLAIM_METADATA
    ]
    return errors + claim_spec(template.get("spec") or {}, f"{field}.spec")


def _image(field: str, volume: Obj) -> list[FieldError]:
    return pull_policy(f"{field}.image.pullPolicy", volume["image"].get("pullPolicy", ""))


SOURCES: dict[str, Rule] = {
    "emptyDir": _empty_dir,
    "hostPath": host_path,
    "gitRepo": _git_repo,
    "gcePersistentDisk": _Disk("gcePersistentDisk", "pdName", "persistentDisk"),
    "awsElasticBlockStore": _Disk("awsElasticBlockStore", "volumeID", "awsElasticBlockStore"),
    "secret": _secret,
    "nfs": nfs,
    "iscsi": _iscsi,
    "glusterfs": _RequiredFields("glusterfs", ("endpoints", "path")),
    "flocker": _flocker,
    "persistentVolumeClaim": _RequiredFields("persistentVolumeClaim", ("claimName",)),
    "rbd": _RequiredFields("rbd", ("monitors", "image")),
    "cinder": _cinder,
    "cephfs": _RequiredFields("cephfs", ("monitors",)),
    "quobyte": _quobyte,
    "downwardAPI": _downward_api,
    "fc": _fc,
    "flexVolume": _flex,
    "configMap": _config_map,
    "azureFile": _RequiredFields("azureFile", ("secretName", "shareName")),
    "vsphereVolume": _RequiredFields("vsphereVolume", ("volumePath",)),
    "photonPersistentDisk": _RequiredFields("photonPersistentDisk", ("pdID",)),
    "portworxVolume": _RequiredFields("portworxVolume", ("volumeID",)),
    "azureDisk": _azure_disk,
    "storageos": _storage_os,
    "projected": _projected,
    "scaleIO": _RequiredFields("scaleIO", ("gateway", "system", "volumeName")),
    "csi": _csi,
    "ephemeral": _ephemeral,
    "image": _image,
}


_ORDER = {name: i for i, name in enumerate(SOURCES)}
_MESSAGE_NAMES = {"cephfs": "cephFS", "downwardAPI": "downwarAPI"}
"""Sources whose names differ in Kubernetes' error for a second source."""


def volumes(
    field: str, volumes: Sequence[Obj] | None, pod_name: str = "", in_pod: bool = False
) -> tuple[dict[str, Obj], list[FieldError]]:
    """Return (valid volumes by name, errors). `pod_name` is "" if it is unknown, as in a template.

    Mounts of an invalid volume get a "not found" error as well.
    """
    valid: dict[str, Obj] = {}
    errors: list[FieldError] = []
    claims = {f"{pod_name}-{v.get('name', '')}" for v in volumes or () if "ephemeral" in v} if pod_name else ()
    for i, volume in enumerate(volumes or ()):
        name = volume.get("name", "")
        volume_errors = _source(f"{field}[{i}]", volume, pod_name, in_pod)
        if not name:
            volume_errors.append(required(f"{field}[{i}].name"))
        else:
            labels = dns1123_label_errors(name)
            if labels:
                volume_errors += each_invalid(f"{field}[{i}].name", name, labels)
        if name in valid:
            volume_errors.append(duplicate(f"{field}[{i}].name", name))
        if volume_errors:
            errors += volume_errors
        else:
            valid[name] = volume
        if claims and "persistentVolumeClaim" in volume:
            claim = volume["persistentVolumeClaim"].get("claimName", "")
            if claim in claims:
                detail = "must not reference a PVC that gets created for an ephemeral volume"
                errors.append(invalid(f"{field}[{i}].persistentVolumeClaim.claimName", claim, detail))
    return valid, errors


def _source(field: str, volume: Obj, pod_name: str, in_pod: bool) -> list[FieldError]:
    sources = [source for source in volume if source in _ORDER]
    if not sources:
        return [required(field, "must specify a volume type")]
    if len(sources) > 1:
        sources.sort(key=_ORDER.__getitem__)
    errors: list[FieldError] = []
    rule = SOURCES[sources[0]]
    if rule is not None:
        errors += rule(field, volume)
    errors += [
        forbidden(f"{field}.{_MESSAGE_NAMES.get(source, source)}", "may not specify more than 1 volume type")
        for source in sources[1:]
    ]
    if sources[0] == "image" and in_pod and not volume["image"].get("reference"):
        errors.append(required(f"{field}.image.reference"))
    if sources[0] == "ephemeral" and pod_name and volume.get("name"):
        claim = f"{pod_name}-{volume['name']}"
        for detail in dns1123_subdomain_errors(claim):
            errors.append(invalid(f"{field}.name", volume["name"], f'PVC name "{claim}": {detail}'))
    return errors
