"""Inject faults into a served cluster. The end of a `with` block ends them."""

from types import TracebackType
from typing import Any

from quorate.kube.times import parse_duration
from quorate.simulator.faults.injection.fault import ActiveFault
from quorate.simulator.world import World
from quorate.testing.thread_proxy import Do


class Faults:
    def __init__(self, do: Do, world: World) -> None:
        self._do, self._world = do, world

    def inject(
        self, fault: str, *, duration: str | None = None, lasting: str | None = None, **arguments: Any
    ) -> "Injected":
        """Inject a fault. `quorate fault list --known` lists all. Raises FaultError.

        `duration` is in the cluster's time ("10m"); None: until it is ended. `lasting` is its old name.
        """
        text = lasting if duration is None else duration
        parsed = None if text is None else parse_duration(text)
        return Injected(self, self._do(lambda: self._world.faults.inject(fault, arguments, parsed)))

    def active(self) -> tuple[ActiveFault, ...]:
        """Return the active faults."""
        found: tuple[ActiveFault, ...] = self._do(self._world.faults.active)
        return found

    def end(self, id: str) -> None:
        """End a fault. Raises FaultNotFoundError."""
        self._do(lambda: self._world.faults.undo(id))

    def clear(self) -> None:
        """End all faults."""
        self._do(self._world.faults.clear)


class Injected:
    """An active fault."""

    def __init__(self, faults: Faults, undo: ActiveFault) -> None:
        self._faults, self.undo, self.id = faults, undo, undo.id

    def end(self) -> None:
        """End the fault, unless it has ended already."""
        if any(other.id == self.id for other in self._faults.active()):
            self._faults.end(self.id)

    def __enter__(self) -> "Injected":
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.end()
