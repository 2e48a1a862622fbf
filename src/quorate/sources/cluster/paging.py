"""Read a list in pages, as client-go's pager does."""

from collections.abc import Callable
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.sources.cluster.connection import RequestError

PAGE_SIZE = 500
"""Objects in one response, as with kubectl."""
EXPIRED = 410


@dataclass(frozen=True, slots=True)
class Listing:
    """All objects of a list, and the resourceVersion at which they were read."""

    items: list[Obj]
    version: str


def list_in_pages(get: Callable[[dict[str, str]], Obj], page_size: int = PAGE_SIZE) -> Listing:
    """Return the whole list, or raise RequestError. `get(query)` returns a decoded page; `page_size` 0 asks for a single one.

    If the continue token expires, the list is read again in one piece: pages of two versions could lack an object.
    """
    query = {"limit": str(page_size)} if page_size else {}
    items: list[Obj] = []
    while True:
        try:
            page = get(query)
        except RequestError as error:
            if error.code == EXPIRED and "continue" in query and page_size:
                return list_in_pages(get, page_size=0)
            raise
        items += page.get("items") or ()
        metadata = page.get("metadata") or {}
        token = metadata.get("continue")
        if not token:
            return Listing(items, str(metadata.get("resourceVersion") or "0"))
        if token == query.get("continue"):
            raise RequestError("the server sends the same page again: does a proxy drop the parameter continue?")
        query = {**query, "continue": token}
