"""What an update does to the fields of its writer and of the other managers.

Replicas go through the same updates, so each result is computed once, and their entries share it.
"""

import orjson

from quorate.kube.identity_cache import IdentityCache
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.fieldset import Node
from quorate.kube.patch.reset import STRIPPED

MAX_TRANSFERS, MAX_RESULTS = 256, 16


class Transfer:
    """`own`: the fields that the writer gets, ordered. `lost`: those that other managers lose."""

    __slots__ = ("_of_others", "_of_writer", "_removed", "lost", "own", "reset")

    def __init__(self, changed: Node, removed: Node, reset: Node) -> None:
        changed, self._removed = sets.recursive_difference(changed, reset), sets.recursive_difference(removed, reset)
        self.reset = reset
        self.lost = sets.union(changed, self._removed)
        self.own = sets.ordered_through(sets.difference(changed, STRIPPED))
        self._of_writer: IdentityCache[Node] = IdentityCache(MAX_RESULTS)
        self._of_others: IdentityCache[Node] = IdentityCache(MAX_RESULTS)

    def of_writer(self, fields: Node) -> Node:
        """Return the writer's fields after the update."""
        known = self._of_writer.entry(fields)
        if known is not None:
            return known[1]
        return self._of_writer.put(fields, sets.union(sets.difference(fields, self._removed), self.own))

    def of_other(self, fields: Node) -> Node:
        """Return what another manager keeps; `fields` itself if it loses nothing."""
        known = self._of_others.entry(fields)
        return known[1] if known is not None else self._of_others.put(fields, sets.difference(fields, self.lost))


_known: dict[str, Transfer] = {}


def transfer_of(changed: Node, removed: Node, reset: Node) -> Transfer:
    """Return the transfer of an update that changes and removes these fields. Those in `reset` do not count."""
    key = orjson.dumps((changed, removed)).decode()
    transfer = _known.get(key)
    if transfer is None or transfer.reset is not reset:
        if len(_known) >= MAX_TRANSFERS:
            _known.clear()
        transfer = _known[key] = Transfer(changed, removed, reset)
    return transfer
