"""The simulated CSI drivers: their names, and the annotations that control them."""

import hashlib
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.claims import DEFAULT_CLASS, annotation
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.objects import non_empty
from quorate.kube.times import optional_duration
from quorate.simulator.loop import Backoff

DRIVER = "csi.sim.quorate.dev"
DISK_DRIVER = "disk.csi.sim.quorate.dev"
"""A second driver, whose volumes must be attached to a node. No StorageClass uses it by default."""
DRIVERS = frozenset({DRIVER, DISK_DRIVER})

PROVISION_AFTER = "sim.quorate.dev/provision-after"
"""On a PVC, or for all PVCs on their StorageClass: how long provisioning takes."""
EXPAND_AFTER = "sim.quorate.dev/expand-after"
"""On a PVC: how long the expansion of its volume takes; a cloud disk needs a while."""
EXPAND_DEFAULT: Duration = 30 * SECOND
MAX_SIZE = "sim.quorate.dev/max-size"
"""On a PVC or its StorageClass: the driver refuses to expand a volume beyond this size."""
FAULT = "sim.quorate.dev/fault"
RETRY_BACKOFF = Backoff(SECOND, 5 * MINUTE)
"""--retry-interval-start and --retry-interval-max of all sidecars."""


def stable_uid(text: str) -> str:
    """Return a UUID derived from the text (as UUID version 5)."""
    digits = hashlib.sha1(text.encode(), usedforsecurity=False).hexdigest()[:32]
    variant = "89ab"[int(digits[16], 16) & 3]
    return f"{digits[:8]}-{digits[8:12]}-5{digits[13:16]}-{variant}{digits[17:20]}-{digits[20:]}"


@lru_cache(maxsize=64)
def provisioner(driver: str) -> str:
    """Return the event source of a driver's provisioner: driver, host, identity."""
    return f"{driver}_csi-sim-provisioner-0_{stable_uid(driver)}"


def resizer(driver: str) -> str:
    return f"external-resizer {driver}"


PROVISIONER, RESIZER = provisioner(DRIVER), resizer(DRIVER)


def duration(claim: Obj, name: str, default: Duration = 0) -> Duration:
    """Return the duration in an annotation, or the default if it is missing or invalid."""
    found = optional_duration(annotation(claim, name))
    return default if found is None else found


# The storage objects that every simulated cluster starts with.


def storage_classes() -> list[Obj]:
    return [
        _storage_class("standard", "Immediate", "Delete", {DEFAULT_CLASS: "true"}),
        _storage_class("topology-aware", "WaitForFirstConsumer", "Delete"),
        _storage_class("retained", "Immediate", "Retain"),
    ]


def _storage_class(name: str, binding: str, reclaim: str, annotations: dict[str, str] | None = None) -> Obj:

    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": non_empty(name=name, annotations=annotations),
        "provisioner": DRIVER,
        "reclaimPolicy": reclaim,
        "volumeBindingMode": binding,
        "allowVolumeExpansion": True,
    }


def csi_driver() -> Obj:
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "CSIDriver",
        "metadata": {"name": DRIVER},
        "spec": {"attachRequired": False},
    }
