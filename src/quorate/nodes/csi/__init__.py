"""The simulated CSI drivers: their sidecars as controllers, and the storage classes and CSIDriver of `csi.sim.quorate.dev`.

Volumes of `disk.csi.sim.quorate.dev` must be attached. To use it, create a StorageClass with it as provisioner.
"""

from quorate.contract.controller import Controller
from quorate.nodes.csi import attacher, provisioner, resizer, snapshotter
from quorate.nodes.csi.classes import csi_driver, storage_classes
from quorate.nodes.csi.driver import DISK_DRIVER, DRIVER

CONTROLLERS: tuple[Controller, ...] = (
    provisioner.CONTROLLER,
    resizer.CONTROLLER,
    attacher.CONTROLLER,
    *snapshotter.CONTROLLERS,
)

__all__ = ["CONTROLLERS", "DISK_DRIVER", "DRIVER", "csi_driver", "storage_classes"]
