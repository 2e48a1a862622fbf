"""Alertmanager's routes and inhibition. The order of routes and what they inherit: dispatch/route.go."""

from collections.abc import Sequence
from copy import deepcopy

from quorate.kube import Obj

NEVER_SILENCED = ("QuorateQuorumLost", "QuorateClaimLost", "QuorateMemberOnLostNode", "QuorateVolumeNotAttached")
"""No change that goes as planned raises them, so neither a silence nor a mute time of ours holds them back."""
MAINTENANCE, NIGHTS = "maintenance", "nights"
"""The names of the time intervals."""
_OF_A_SET = 'statefulset =~ ".+"'
_SET_LABELS = ("cluster", "namespace", "statefulset")


def configuration(
    page: Obj, ticket: Obj, watch: Obj | None = None, maintenance: Sequence[Obj] = (), nights: Sequence[Obj] = ()
) -> Obj:
    """Return a whole configuration with these receivers. Pages go to the destinations of tickets if they have none of their own.

    maintenance   time intervals without tickets, and without those pages about StatefulSets that planned work can cause
    nights        time intervals without tickets
    """
    intervals = {name: list(given) for name, given in ((MAINTENANCE, maintenance), (NIGHTS, nights)) if given}
    routes = [
        # kube-prometheus has these two, which always fire.
        {"receiver": "nobody", "matchers": ['alertname =~ "Watchdog|InfoInhibitor"']},
        *([_copy()] if watch else []),
        _pages(muted=bool(maintenance)),
        _tickets(list(intervals)),
    ]
    out: Obj = {
        "route": {"receiver": "ticket", "group_by": ["cluster", "namespace", "alertname"], "routes": routes},
        "inhibit_rules": [
            {
                # One rule, and only over tickets: with a rule for each source, the two would inhibit each other.
                "source_matchers": ['alertname =~ "QuorateQuorumLost|QuorateMemberOnLostNode"'],
                # A label in `equal` that both alerts lack counts as equal.
                "target_matchers": ['severity =~ "warning|info"', _OF_A_SET],
                "equal": list(_SET_LABELS),
            }
        ],
        "receivers": [
            page if sends(page) else {**deepcopy(ticket), "name": "page"},
            ticket,
            *([watch] if watch else []),
            {"name": "nobody"},
        ],
    }
    if intervals:
        out["time_intervals"] = [{"name": name, "time_intervals": given} for name, given in intervals.items()]
    return out


def sends(receiver: Obj) -> bool:
    return any(key.endswith("_configs") for key in receiver)


def gaps(page: Obj, ticket: Obj, watch: Obj | None) -> str:
    """Return a line about the alerts that reach nobody, or not the right people; "" if there are none."""
    if not sends(page) and not sends(ticket):
        who = "only quorate watch gets the alerts" if watch else "NOBODY IS NOTIFIED, not even of a lost quorum"
        return f"{who}: add --page DEST and --ticket DEST"
    if not sends(page):
        return "nobody is paged, a lost quorum goes where tickets go: add --page DEST"
    return "" if sends(ticket) else "nobody is notified of alerts that are not critical: add --ticket DEST"


def _copy() -> Obj:
    waits = {"group_wait": "10s", "group_interval": "1m", "repeat_interval": "1h"}
    return {"receiver": "watch", "continue": True, **waits, "routes": [_by_set()]}


def _pages(*, muted: bool) -> Obj:
    # The first alert of an incident pages at once. Those of the next five minutes are one update of the same group.
    waits = {"group_wait": "30s", "group_interval": "5m", "repeat_interval": "4h"}
    routes = [_by_set()]
    if muted:
        # Each route has its own groups. So the second is active only while the first is muted, or an incident would page twice.
        exceptions = _by_set(f'alertname =~ "{"|".join(NEVER_SILENCED)}"')
        routes = [
            {**_by_set(), "mute_time_intervals": [MAINTENANCE], "continue": True},
            {**exceptions, "active_time_intervals": [MAINTENANCE]},
        ]
    return {"receiver": "page", "matchers": ['severity =~ "critical|page"'], **waits, "routes": routes}


def _tickets(intervals: Sequence[str]) -> Obj:
    """Return the route of all other alerts, whatever their severity."""

    def muted(route: Obj) -> Obj:  # Mute times are not inherited, and the root route takes none.
        return {**route, "mute_time_intervals": list(intervals)} if intervals else route

    # The first wait gives QuorateMemberOnLostNode the time to inhibit them.
    waits = {"group_wait": "5m", "group_interval": "30m", "repeat_interval": "24h"}
    return {**muted({"receiver": "ticket", **waits}), "routes": [muted(_by_set())]}


def _by_set(*more: str) -> Obj:
    return {"matchers": [_OF_A_SET, *more], "group_by": list(_SET_LABELS)}


def operator_secret(text: str, name: str, namespace: str) -> Obj:
    """Return the Secret that `spec.configSecret` of the Prometheus operator's Alertmanager names.

    An AlertmanagerConfig would not do: the operator limits its routes and inhibition to the alerts of its own namespace.
    """
    metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"alertmanager.yaml": text}}
