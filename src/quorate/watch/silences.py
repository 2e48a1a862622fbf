"""The silence of a planned change: which alerts it covers, and for how long."""

from collections.abc import Iterable

from quorate.contract.plan import Obj
from quorate.kernel.clock import MINUTE

SetKey = tuple[str, str]
"""The namespace and the name of a StatefulSet."""

NEVER_SILENCED = ("QuorateQuorumLost", "QuorateClaimLost", "QuorateMemberOnLostNode", "QuorateVolumeNotAttached")
"""No change that goes as planned raises them."""
LENGTH = 10 * MINUTE
"""How long a silence lasts from its last renewal, and so how long it outlives a process that is killed."""
RENEWAL = 2 * MINUTE
RETRY = MINUTE // 2


def matchers(key: SetKey, cluster: str) -> list[Obj]:
    """Return the matchers of a set's silence, as Alertmanager's API has them. Without `cluster` they match in every cluster."""
    equal = {"cluster": cluster, "namespace": key[0], "statefulset": key[1]}
    return [
        *({"name": name, "value": value, "isRegex": False, "isEqual": True} for name, value in equal.items() if value),
        *({"name": "alertname", "value": name, "isRegex": False, "isEqual": False} for name in NEVER_SILENCED),
    ]


def own_silences(silences: Iterable[Obj], author: str, key: SetKey, cluster: str) -> list[Obj]:
    """Return the silences of this author for this set that have not expired, also those of an earlier process."""
    wanted = _as_set(matchers(key, cluster))
    return [
        silence
        for silence in silences
        if silence["createdBy"] == author
        and silence["status"]["state"] != "expired"
        and _as_set(silence["matchers"]) == wanted
    ]


def _as_set(given: Iterable[Obj]) -> set[tuple[str, str, bool, bool]]:
    return {(m["name"], m["value"], m["isRegex"], m.get("isEqual", True)) for m in given}
