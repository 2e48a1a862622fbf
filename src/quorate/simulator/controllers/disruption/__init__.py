"""The status of PodDisruptionBudgets, and stale disruptions of pods (Kubernetes: pkg/controller/disruption)."""

from quorate.simulator.controllers.disruption import budget, stale
from quorate.simulator.runtime.controller import Controller

CONTROLLERS: tuple[Controller, ...] = (budget.CONTROLLER, stale.CONTROLLER)
