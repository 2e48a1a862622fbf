"""The simulated CSI drivers: their sidecars as controllers, and the storage classes and CSIDriver of `csi.sim.quorate.dev`.

Volumes of `disk.csi.sim.quorate.dev` must be attached. To use it, create a StorageClass with it as provisioner.
"""

from quorate.simulator.nodes.csi import attacher, provisioner, resizer, snapshotter
from quorate.simulator.runtime.controller import Controller

CONTROLLERS: tuple[Controller, ...] = (
    provisioner.CONTROLLER,
    resizer.CONTROLLER,
    attacher.CONTROLLER,
    *snapshotter.CONTROLLERS,
)
