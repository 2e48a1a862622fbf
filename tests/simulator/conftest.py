"""Committed objects are shared by all readers, so a test of the simulator fails if one is changed in place."""

from collections import deque
from collections.abc import Iterator
from typing import Any

import orjson
import pytest

from quorate.simulator.apiserver.store import Store

KEPT = 500
"""An object is compared with its JSON after so many later commits, or at the end of the test."""


@pytest.fixture(autouse=True)
def committed_objects_never_change(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    commit, committed, changed = Store._commit, deque[tuple[Any, bytes]](), []

    def compare(keep: int) -> None:
        while len(committed) > keep:
            obj, raw = committed.popleft()
            if orjson.dumps(obj) != raw:
                changed.append((orjson.loads(raw), obj))

    def remembering(*arguments: Any) -> Any:
        obj = commit(*arguments)
        committed.append((obj, orjson.dumps(obj)))
        compare(KEPT)
        return obj

    monkeypatch.setattr(Store, "_commit", remembering)
    yield
    compare(0)
    assert not changed, "a committed object was changed in place"
