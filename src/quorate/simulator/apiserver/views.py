"""Access to the views (incremental summaries) of the store."""

from typing import TypeVar, cast

from quorate.kube.indexer import Indexer, View
from quorate.kube.ports import Reader

V = TypeVar("V", bound=View)


def get_view(reader: Reader, kind: type[V]) -> V:
    """Return the store's instance of a view. It is created at the first use, so unused views cost nothing."""
    store = cast(Indexer, reader)
    store.add_view(kind)
    return cast(V, store.view(kind))
