"""A state from which any number of independent copies go on. They share what never changes, and only the rest is pickled.

So a copy costs less, and what is remembered by identity (see `identity_cache`) holds in all of them.
"""

import io
import pickle
from collections.abc import Iterable
from functools import lru_cache
from itertools import chain
from types import FunctionType
from typing import Any, Generic, TypeVar

T = TypeVar("T")

_SCALARS = frozenset({str, int, float, bool, bytes, type(None)})


class Checkpoint(Generic[T]):
    """`immutable`: objects in the state that never change; of dicts and lists also all dicts and lists within.

    A checkpoint can be pickled itself, for another process. The copies that are loaded there share their parts, too.
    """

    def __init__(self, state: T, immutable: Iterable[object] = ()) -> None:
        file = io.BytesIO()
        pickler = _Pickler(file, _with_parts(immutable))
        pickler.dump(state)
        self._rest, self._shared = file.getvalue(), pickler.shared
        self._whole = b""

    def load(self) -> T:
        """Return a new copy of the state."""
        state: T = _Unpickler(io.BytesIO(self._rest), self._shared).load()
        return state

    def __reduce__(self) -> tuple[Any, ...]:
        self._whole = self._whole or pickle.dumps((self._rest, self._shared), pickle.HIGHEST_PROTOCOL)
        return _received, (self._whole,)


@lru_cache(maxsize=4)  # a worker receives the same checkpoint with each of its tasks
def _received(whole: bytes) -> Checkpoint[Any]:
    checkpoint: Checkpoint[Any] = Checkpoint(None)
    checkpoint._rest, checkpoint._shared = pickle.loads(whole)
    checkpoint._whole = whole
    return checkpoint


def _with_parts(objects: Iterable[object]) -> dict[int, object]:
    """Return the objects by their ids, with the dicts and lists within them."""
    found: dict[int, object] = {}
    level: dict[int, Any] = {id(obj): obj for obj in objects}
    while level:
        found |= level
        parts = chain(
            chain.from_iterable([obj.values() for obj in level.values() if type(obj) is dict]),
            chain.from_iterable([obj for obj in level.values() if type(obj) is list]),
        )
        level = {id(p): p for p in parts if (type(p) is dict or type(p) is list) and id(p) not in found}
    return found


class _Pickler(pickle.Pickler):
    """Writes a position in `shared` for what is immutable, and for functions and classes, which are slow to look up by name."""

    def __init__(self, file: io.BytesIO, immutable: dict[int, object]) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self.shared: list[object] = []
        self._immutable = immutable
        self._positions: dict[int, int] = {}

    def persistent_id(self, obj: Any) -> int | None:
        kind = type(obj)
        if kind in _SCALARS:
            return None
        identity = id(obj)
        if kind is tuple or kind is frozenset:  # such as keys, and the long states of random streams
            if not _SCALARS.issuperset(map(type, obj)) and identity not in self._immutable:
                return None
        elif identity not in self._immutable and kind is not FunctionType and kind is not type:
            return None
        position = self._positions.get(identity)
        if position is None:
            position = self._positions[identity] = len(self.shared)
            self.shared.append(obj)
        return position


class _Unpickler(pickle.Unpickler):
    def __init__(self, file: io.BytesIO, shared: list[object]) -> None:
        self.persistent_load = shared.__getitem__  # type: ignore[method-assign]
        super().__init__(file)
