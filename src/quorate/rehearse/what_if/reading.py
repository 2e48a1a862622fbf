"""Reads the objects that a scenario needs from a cluster or a dump."""

from collections.abc import Iterator
from dataclasses import replace

from quorate.inputs.given import Input
from quorate.kube.budgets import BUDGETS
from quorate.model.command import kubectl
from quorate.model.evidence import Evidence, ListRequest
from quorate.model.fix import Fix
from quorate.model.not_judged import NotJudged
from quorate.model.replication import depends_on_config_maps
from quorate.rehearse.what_if.scenario import Scenario, WhatIfError
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.reader import ClusterReader

WHAT_IF_RESOURCES = (
    *("pods", "statefulsets.apps", "deployments.apps", "persistentvolumeclaims", "poddisruptionbudgets.policy"),
    *("services", "nodes", "persistentvolumes", "csidrivers.storage.k8s.io"),
)
"""What a scenario needs. Only pods and nodes are required. Leave out the key of a resource that could not be read."""


def read_cluster(cluster: ClusterClient, namespace: str = "") -> Evidence:
    """Read all namespaces, as all pods compete for the nodes; if that is forbidden, this one or the context's.

    Raises ClusterError, also if pods or nodes cannot be read.
    """
    cluster.begin()
    reader = ClusterReader(cluster)
    if reader.read([ListRequest("pods")]).unread:
        reader = ClusterReader(cluster, namespace or cluster.namespace)
    evidence = reader.read(ListRequest(r, required=r in ("pods", "nodes")) for r in WHAT_IF_RESOURCES)
    for name in sorted(
        {s["metadata"]["namespace"] for s in evidence.list("statefulsets.apps") if depends_on_config_maps(s)}
    ):
        cluster.begin()
        evidence = reader.read([ListRequest("configmaps", namespace=name)])
    return evidence


def read_state(given: Input) -> Evidence:
    """Return the cluster, the dump, or the manifests as they would run. Raises QuorateError."""
    if given.is_live:
        return read_cluster(given.cluster, given.namespace or "")
    evidence = (replace(given, namespace=None) if given.dump else given).snapshot
    for resource in ("nodes", "pods") if given.dump_paths else ():
        if not evidence.list(resource):
            raise WhatIfError(
                f"the dump has no {resource}: make one with kubectl get nodes,pv,pvc,pods,sts,deploy,pdb -A -o json"
            )
    return evidence


def refused_reads(evidence: Evidence, scenario: Scenario, namespace: str | None) -> Iterator[NotJudged]:
    """Yield what a live cluster did not let the user read, if it can change the answer. `namespace`: that of -n."""

    def entry(name: str, reason: str, resource: str) -> NotJudged:
        check = kubectl("auth", "can-i", "list", resource, n=namespace, A=not namespace)
        return NotJudged(name, "", reason, Fix("ask for permission to list them", (check,)))

    if evidence.namespaces and not namespace and scenario.event != "pod-delete":
        yield entry("other namespaces", f"only the pods of {evidence.namespaces[0]} could be listed", "pods")
    if scenario.event == "node-drain" and (reason := evidence.why_unread(BUDGETS)):
        yield entry("PodDisruptionBudgets", f"they may block the drain, and were not read: {reason}", BUDGETS)
