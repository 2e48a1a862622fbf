"""A state from which any number of independent copies continue, in any process."""

import pickle
from typing import Generic, TypeVar

T = TypeVar("T")


class Checkpoint(Generic[T]):
    """The pickle of a state, such as a simulated cluster with its applications."""

    def __init__(self, state: T) -> None:
        self._pickled = pickle.dumps(state, pickle.HIGHEST_PROTOCOL)

    def load(self) -> T:
        """Return a new copy of the state."""
        state: T = pickle.loads(self._pickled)
        return state
