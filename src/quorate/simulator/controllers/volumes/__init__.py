"""PersistentVolumeClaims and PersistentVolumes: binding, reclaim, protection, expansion."""

from quorate.simulator.controllers.volumes import class_protection, ephemeral, expansion, protection
from quorate.simulator.controllers.volumes import decide as binding
from quorate.simulator.runtime.controller import Controller

CONTROLLERS: tuple[Controller, ...] = (
    binding.CONTROLLER,
    protection.CLAIMS,
    protection.VOLUMES,
    class_protection.CONTROLLER,
    expansion.CONTROLLER,
    ephemeral.CONTROLLER,
)
