"""What an audit reads from a live cluster, the most important first. What no object calls for is left out."""

from collections.abc import Callable

from quorate.audit.resources import (
    AUTOSCALERS,
    BUDGETS,
    CLAIMS,
    CLASSES,
    DEPLOYMENTS,
    NODES,
    PODS,
    SERVICES,
    SETS,
    VOLUMES,
)
from quorate.kernel.dataclass import dataclass
from quorate.objects.indexer import Indexer


def _always(objects: Indexer) -> bool:
    return True


def _has_claims(objects: Indexer) -> bool:
    return bool(objects.count(CLAIMS)) or any(s["spec"].get("volumeClaimTemplates") for s in objects.list(SETS))


def needs_version(objects: Indexer) -> bool:
    """Whether a set has, or was applied with, a field that only some versions keep."""
    return any(
        "maxUnavailable" in str((s["spec"].get("updateStrategy"), s["metadata"].get("annotations")))
        for s in objects.list(SETS)
    )


@dataclass(frozen=True, slots=True)
class Listing:
    """One list request.

    is_needed    by the objects that were read before it. If not, no check would look at the result
    everywhere   whether its objects stand in other namespaces than what they concern
    """

    resource: str
    is_needed: Callable[[Indexer], bool] = _always
    everywhere: bool = False


LISTINGS = (
    Listing(SETS),
    Listing(PODS),
    Listing(DEPLOYMENTS),
    Listing(BUDGETS),
    Listing(SERVICES),
    Listing("configmaps"),
    Listing(CLAIMS),
    Listing(NODES),
    Listing(CLASSES),
    Listing(VOLUMES),
    Listing(AUTOSCALERS),
    Listing("cronjobs.batch"),
    Listing("events"),
    Listing("csidrivers.storage.k8s.io", _has_claims),
    Listing("csinodes.storage.k8s.io", _has_claims),
    Listing("volumesnapshots.snapshot.storage.k8s.io", _has_claims),
    Listing("volumesnapshotclasses.snapshot.storage.k8s.io", _has_claims),
    Listing("backups.velero.io", _has_claims, everywhere=True),
    Listing("schedules.velero.io", _has_claims, everywhere=True),
    Listing("prometheusrules.monitoring.coreos.com", everywhere=True),
    Listing("rolebindings.rbac.authorization.k8s.io", _has_claims),
    Listing("roles.rbac.authorization.k8s.io", _has_claims),
    Listing("clusterrolebindings.rbac.authorization.k8s.io", _has_claims),
    Listing("clusterroles.rbac.authorization.k8s.io", _has_claims),
)
