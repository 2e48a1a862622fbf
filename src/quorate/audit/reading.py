"""What an audit reads from a live cluster, the most important first. What no object calls for is left out."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from functools import cached_property

from quorate.audit.audit_input import AuditInput
from quorate.audit.cron_jobs import username_of
from quorate.audit.playing import MALFORMED_ERRORS
from quorate.audit.resources import (
    AUTOSCALERS,
    BUDGETS,
    CLAIMS,
    CLASSES,
    CRON_JOBS,
    DEPLOYMENTS,
    NODES,
    PODS,
    POLICIES,
    POLICY_BINDINGS,
    SERVICES,
    SETS,
    VOLUMES,
)
from quorate.audit.scope import scopes_of
from quorate.kube.indexer import Indexer
from quorate.model.evidence import Evidence
from quorate.simulator.apiserver.access.rbac import (
    CLUSTER_ROLE_BINDINGS,
    CLUSTER_ROLES,
    ROLE_BINDINGS,
    ROLES,
    matching_subject,
)
from quorate.simulator.apiserver.access.user import user_named
from quorate.simulator.runtime.plan import Obj

ROLES_OF_EVERYONE = frozenset(
    {
        "system:basic-user",
        "system:discovery",
        "system:public-info-viewer",
        "system:service-account-issuer-discovery",
        "system:cluster-trust-bundle-discovery",
    }
)
"""Every cluster binds them to all service accounts. They allow nothing about claims."""


class ReadSoFar:
    """What has been read so far, and the resources that could not be. Those may have anything that calls for more.

    Each question is asked only after the lists that answer it.
    """

    def __init__(self, objects: Indexer, unread: Collection[str]) -> None:
        self.objects, self.unread = objects, unread

    def may_have(self, *resources: str) -> bool:
        return any(r in self.unread or self.objects.count(r) for r in resources)

    def always(self) -> bool:
        return True

    def has_workloads(self) -> bool:
        """Services and ConfigMaps tell whether a Deployment holds data."""
        return self.may_have(SETS, PODS, DEPLOYMENTS, CLAIMS)

    def is_stateful(self) -> bool:
        return self.may_have(SETS, CLAIMS) or self._has_other_stateful_workloads

    @cached_property
    def _has_other_stateful_workloads(self) -> bool:
        if any(r in self.unread for r in (PODS, DEPLOYMENTS, SERVICES, "configmaps")):
            return True
        try:
            return any(scope.workloads for scope in scopes_of(AuditInput("cluster", "", Evidence(self.objects, 0))))
        except MALFORMED_ERRORS:
            return True

    def has_claims(self) -> bool:
        """Or will have them."""
        has_templates = any(s["spec"].get("volumeClaimTemplates") for s in self.objects.list(SETS))
        return self.may_have(CLAIMS) or SETS in self.unread or has_templates or self._names_claims()

    def _names_claims(self) -> bool:
        specs = (
            w["spec"].get("template", {}).get("spec") or {} for r in (SETS, DEPLOYMENTS) for w in self.objects.list(r)
        )
        return any("persistentVolumeClaim" in volume for spec in specs for volume in spec.get("volumes") or ())

    def has_scripts(self) -> bool:
        """Whether there is a CronJob, and a claim that it could delete."""
        return self.may_have(CRON_JOBS) and self.has_claims()

    def has_script_with_role(self) -> bool:
        return any(ref.get("kind") == "Role" for _, ref in self._roles_of_scripts())

    def has_script_with_cluster_role(self) -> bool:
        return any(ref.get("kind") == "ClusterRole" for _, ref in self._roles_of_scripts())

    def script_may_delete_claims(self) -> bool:
        for namespace, ref in self._roles_of_scripts():
            resource, namespace = (ROLES, namespace) if ref.get("kind") == "Role" else (CLUSTER_ROLES, "")
            rules = (self.objects.get(resource, namespace, ref.get("name") or "") or {}).get("rules") or ()
            if resource in self.unread or any(map(_allows_deletion_of_claims, rules)):
                return True
        return False

    def policy_may_refuse_it(self) -> bool:
        """A policy without a binding does nothing."""
        return self.may_have(POLICY_BINDINGS)

    def _roles_of_scripts(self) -> Iterator[tuple[str, Obj]]:
        """Yield (namespace of the binding, roleRef) of what is bound to the service accounts of CronJobs."""
        users = {user_named(name) for name in map(username_of, self.objects.list(CRON_JOBS))}
        for binding in (*self.objects.list(ROLE_BINDINGS), *self.objects.list(CLUSTER_ROLE_BINDINGS)):
            namespace, ref = binding["metadata"].get("namespace") or "", binding.get("roleRef") or {}
            is_bound = any(matching_subject(u, binding.get("subjects") or (), namespace) is not None for u in users)
            if is_bound and not (ref.get("kind") == "ClusterRole" and ref.get("name") in ROLES_OF_EVERYONE):
                yield namespace, ref

    def needs_version(self) -> bool:
        """Whether a budget lacks a field that is advised only from some version on."""
        return any("unhealthyPodEvictionPolicy" not in budget["spec"] for budget in self.objects.list(BUDGETS))


def _allows_deletion_of_claims(rule: Obj) -> bool:
    return bool({CLAIMS, "*"} & set(rule.get("resources") or ()) and {"delete", "*"} & set(rule.get("verbs") or ()))


@dataclass(frozen=True, slots=True)
class Listing:
    """One list request.

    is_needed    by what was read before it. If not, no check would look at the result, and it counts as read
    everywhere   whether its objects stand in other namespaces than what they concern
    """

    resource: str
    is_needed: Callable[[ReadSoFar], bool] = ReadSoFar.always
    everywhere: bool = False


LISTINGS = (
    Listing(SETS),
    Listing(PODS),
    Listing(DEPLOYMENTS),
    Listing(CLAIMS),
    Listing(VOLUMES),  # a released volume outlives its claim and its workload
    Listing(SERVICES, ReadSoFar.has_workloads),
    Listing("configmaps", ReadSoFar.has_workloads),
    Listing(BUDGETS, ReadSoFar.is_stateful),
    Listing(NODES, ReadSoFar.is_stateful),
    Listing(CLASSES, ReadSoFar.has_claims),
    Listing(AUTOSCALERS, ReadSoFar.is_stateful),
    Listing(CRON_JOBS, ReadSoFar.is_stateful),
    Listing("events", ReadSoFar.is_stateful),
    Listing("csidrivers.storage.k8s.io", ReadSoFar.has_claims),
    Listing("csinodes.storage.k8s.io", ReadSoFar.has_claims),
    Listing("volumesnapshots.snapshot.storage.k8s.io", ReadSoFar.has_claims),
    Listing("volumesnapshotclasses.snapshot.storage.k8s.io", ReadSoFar.has_claims),
    Listing("backups.velero.io", ReadSoFar.is_stateful, everywhere=True),
    Listing("schedules.velero.io", ReadSoFar.is_stateful, everywhere=True),
    Listing("prometheusrules.monitoring.coreos.com", ReadSoFar.is_stateful, everywhere=True),
    Listing(ROLE_BINDINGS, ReadSoFar.has_scripts),
    Listing(CLUSTER_ROLE_BINDINGS, ReadSoFar.has_scripts),
    Listing(ROLES, ReadSoFar.has_script_with_role),
    Listing(CLUSTER_ROLES, ReadSoFar.has_script_with_cluster_role),
    Listing(POLICY_BINDINGS, ReadSoFar.script_may_delete_claims),
    Listing(POLICIES, ReadSoFar.policy_may_refuse_it),
)
"""If all are needed, the last ones exceed the limit of requests, and are reported as not read."""
