"""Delete pods that no other component deletes, every 20 s (Kubernetes: pkg/controller/podgc)."""

from quorate.simulator.controllers.podgc import finished, orphaned, unbound
from quorate.simulator.runtime.controller import Controller

CONTROLLERS: tuple[Controller, ...] = (orphaned.CONTROLLER, unbound.CONTROLLER, finished.CONTROLLER)
