"""What a rehearsal needs from a world. `quorate.assemble` provides it."""

from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

from quorate.errors import QuorateError
from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.kube.ports import Reader, Writer
from quorate.simulator.loop import RandomStreams, SimulationLoop

if TYPE_CHECKING:
    from quorate.model.manifests import Manifest

T = TypeVar("T")
R = TypeVar("R")


class World(Protocol):
    rng: RandomStreams
    loop: SimulationLoop

    @property
    def now(self) -> Instant: ...

    @property
    def revision(self) -> int: ...

    @property
    def reader(self) -> Reader: ...

    def client(self, user: str = ..., manager: str = ...) -> Writer: ...

    def resource_of(self, obj: Obj) -> str | None:
        """Return the resource of an object's kind; None if the API server does not serve it."""
        ...

    def is_namespaced(self, resource: str) -> bool: ...

    def subscribe(self, on_change: Callable[[Any], None]) -> None:
        """Call `on_change` after each commit with a change that has type, resource, old and new.

        It must be a bound method, as worlds are pickled.
        """
        ...

    def run_for(self, duration: Duration) -> None: ...

    def run_until(self, holds: Callable[[], bool], within: Duration) -> bool: ...


class CreateWorld(Protocol):
    @property
    def has_room(self) -> bool:
        """Whether there are as many and as big nodes as the manifests need, so that their workloads do not compete for them."""
        ...

    def __call__(self, manifests: "tuple[Manifest, ...]", /) -> World:
        """Create a world with enough nodes for these manifests."""
        ...


class Mapper(Protocol):
    def __call__(self, call: Callable[[T], R], tasks: Sequence[T], /) -> Iterable[R]:
        """Like the built-in map, perhaps in several processes, so `call` and the tasks must be picklable."""
        ...


class RehearsalError(QuorateError):
    """The manifests cannot be rehearsed. The message says where, why and what to do, in one line."""
