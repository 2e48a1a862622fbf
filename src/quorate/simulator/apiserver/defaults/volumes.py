"""Defaults of a pod's volumes (Kubernetes: pkg/apis/core/v1/defaults, SetDefaults_*VolumeSource)."""

from collections.abc import Callable

from quorate.kube import Obj
from quorate.simulator.apiserver.defaults.copy_on_write import defaulter, map_field, round_resources, with_defaults
from quorate.simulator.apiserver.defaults.images import pull_policy

FILE_MODE = 0o644
TOKEN_SECONDS = 3600


def default_claim_spec(spec: Obj) -> Obj:
    """Default the spec of a claim or of a claim template."""
    resources = spec.get("resources")
    if resources is not None and spec.get("volumeMode") and round_resources(resources) is resources:
        return spec
    return with_defaults(map_field(spec, "resources", round_resources), {"volumeMode": "Filesystem", "resources": {}})


def _image(source: Obj) -> Obj:
    return with_defaults(source, {"pullPolicy": pull_policy(source.get("reference", ""))})


SOURCES: dict[str, Callable[[Obj], Obj]] = {
    "configMap": defaulter({"defaultMode": FILE_MODE}),
    "secret": defaulter({"defaultMode": FILE_MODE}),
    "downwardAPI": defaulter({"defaultMode": FILE_MODE, "items[].fieldRef.apiVersion": "v1"}),
    "projected": defaulter(
        {
            "defaultMode": FILE_MODE,
            "sources[].serviceAccountToken.expirationSeconds": TOKEN_SECONDS,
            "sources[].downwardAPI.items[].fieldRef.apiVersion": "v1",
        }
    ),
    "hostPath": defaulter({"type": ""}),
    "iscsi": defaulter({"iscsiInterface": "default"}),
    "rbd": defaulter({"pool": "rbd", "user": "admin", "keyring": "/etc/ceph/keyring"}),
    "azureDisk": defaulter({"cachingMode": "ReadWrite", "kind": "Shared", "fsType": "ext4", "readOnly": False}),
    "scaleIO": defaulter({"storageMode": "ThinProvisioned", "fsType": "xfs"}),
    "ephemeral": defaulter({"volumeClaimTemplate.metadata": {}}, {"volumeClaimTemplate.spec": default_claim_spec}),
    "image": _image,
}


def default_volume(volume: Obj) -> Obj:
    """Default a volume; without a source it becomes an emptyDir."""
    sourced = False
    for field in volume:
        if field in SOURCES:
            return map_field(volume, field, SOURCES[field])
        sourced = sourced or field != "name"
    return volume if sourced else {**volume, "emptyDir": {}}
