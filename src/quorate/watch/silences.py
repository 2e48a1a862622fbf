"""The silence of a planned change: which alerts it covers, and for how long."""

from collections.abc import Collection, Iterable, Mapping

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Duration
from quorate.monitoring.routing import NEVER_SILENCED

SetKey = tuple[str, str]
"""The namespace and the name of a StatefulSet."""

LENGTH = 10 * MINUTE
"""How long a silence lasts from its last renewal, and so how long it outlives a process that is killed."""
RENEWAL = 2 * MINUTE
RETRY = MINUTE // 2
TAIL = 6 * MINUTE
"""The short window of the fast burn alert, and a scrape and an evaluation: so long it fires after an outage."""


def tail_after_restarts(members: int) -> Duration:
    """Return how long a silence outlasts a change that went well. With one or two members, a restart can be an outage."""
    return TAIL if members < 3 else 0


def sets_on(nodes: Collection[str], pods: Iterable[Obj]) -> set[SetKey]:
    """Return the StatefulSets that have a member on one of the nodes."""
    return {
        (pod["metadata"]["namespace"], owner["name"])
        for pod in pods
        if pod["spec"].get("nodeName") in nodes
        for owner in pod["metadata"].get("ownerReferences") or ()
        if owner["kind"] == "StatefulSet"
    }


def alert_labels(key: SetKey, cluster: str) -> dict[str, str]:
    """Return the labels that the alerts of a set have."""
    return {**({"cluster": cluster} if cluster else {}), "namespace": key[0], "statefulset": key[1]}


def open_page(alerts: Iterable[Mapping[str, str]]) -> str:
    """Return the name of an alert that pages, and that a silence would cover; "" if there is none.

    Alertmanager does not notice that a silenced alert ends: it would send no "resolved", and no page when the alert comes again.
    """
    paging = (labels.get("alertname", "") for labels in alerts if labels.get("severity") in ("critical", "page"))
    return next((name for name in paging if name not in NEVER_SILENCED), "")


def matchers(key: SetKey, cluster: str) -> list[Obj]:
    """Return the matchers of a set's silence, as Alertmanager's API has them. Without `cluster` they match in every cluster."""
    equal = alert_labels(key, cluster)
    return [
        *({"name": name, "value": value, "isRegex": False, "isEqual": True} for name, value in equal.items()),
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
