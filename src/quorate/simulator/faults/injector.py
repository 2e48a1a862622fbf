"""Finds faults by name, and starts and ends them in a simulated cluster."""

from functools import cache
from typing import Any

from quorate.kube.clock import SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.simulator.faults.fault import ActiveFault, Fault, FaultError, FaultNotFoundError, unknown
from quorate.simulator.faults.targets import World
from quorate.simulator.loop import TimerHandle

RETRY = 10 * SECOND


@cache
def catalogue() -> tuple[Fault, ...]:
    """Return all faults, sorted by name."""
    from quorate.simulator.faults import control_plane, workloads  # most simulated clusters have no faults

    declared = [value for module in (control_plane, workloads) for value in vars(module).values()]
    return tuple(sorted((value for value in declared if isinstance(value, Fault)), key=lambda fault: fault.name))


def names() -> tuple[str, ...]:
    return tuple(fault.name for fault in catalogue())


def fault_named(name: str) -> Fault:
    """Raises FaultNotFoundError."""
    if name not in names():
        raise FaultNotFoundError(unknown("fault", name, names()))
    return catalogue()[names().index(name)]


class FaultInjector:
    def __init__(self, world: World) -> None:
        self._world = world
        self._active: dict[str, ActiveFault] = {}
        self._timers: dict[str, TimerHandle] = {}
        self._count = 0

    def active(self) -> tuple[ActiveFault, ...]:
        """Return the active faults in the order in which they were injected."""
        return tuple(self._active.values())

    def get(self, id: str) -> ActiveFault:
        """Raises FaultNotFoundError."""
        fault = self._active.get(id)
        if fault is None:
            raise FaultNotFoundError(unknown("active fault", id, self._active))
        return fault

    def inject(self, name: str, arguments: dict[str, Any], duration: Duration | None = None) -> ActiveFault:
        """Start a fault. It ends after `duration` of the simulated time; None: when it is cleared. Raises FaultError."""
        fault = fault_named(name)
        if duration is not None and duration <= 0:
            raise FaultError("the duration of a fault must be greater than 0")
        parsed = fault.parse_arguments(arguments)
        self._check_not_active(fault, parsed)
        world = self._world
        undo_data = fault.inject(world, **parsed)
        self._count += 1
        until = None if duration is None else world.now + duration
        active = ActiveFault(f"{name}-{self._count}", name, fault.format_arguments(parsed), world.now, until, undo_data)
        self._active[active.id] = active
        if until is not None:
            self._timers[active.id] = world.loop.call_at(until, self._expire, active.id)
        return active

    def undo(self, id: str) -> ActiveFault:
        """End a fault and return it. Raises FaultNotFoundError, and StatusError if the API server refuses to restore an object."""
        active = self.get(id)
        fault_named(active.fault).undo(self._world, active.undo_data)
        del self._active[id]
        timer = self._timers.pop(id, None)
        if timer is not None:
            timer.cancel()
        return active

    def clear(self) -> tuple[ActiveFault, ...]:
        """End all faults, the newest first, and return them."""
        return tuple(self.undo(id) for id in reversed(tuple(self._active)))

    def _expire(self, id: str) -> None:
        if id not in self._active:
            return
        try:
            self.undo(id)
        except StatusError:
            self._timers[id] = self._world.loop.call_later(RETRY, self._expire, id)

    def _check_not_active(self, fault: Fault, arguments: dict[str, Any]) -> None:
        """Raise FaultError if the same fault is already active for the same target."""
        formatted = fault.format_arguments(arguments)
        subjects = {p.name: formatted[p.name] for p in fault.parameters if p.subject}
        for other in self._active.values():
            if other.fault == fault.name and all(other.arguments[n] == v for n, v in subjects.items()):
                raise FaultError(f"{fault.name} is already active there as {other.id}: clear that fault first")
