"""Which lists to request: first those that every diagnosis needs, then those that the first results call for.

for requests in STEPS: read(requests(evidence so far, request))
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from quorate.checks.finalizers import remaining_resources
from quorate.diagnose.api_services import API_SERVICES, api_service
from quorate.diagnose.case import Case
from quorate.diagnose.connections.blocked import blocked_connections
from quorate.diagnose.connections.calls import callers_of
from quorate.diagnose.controllers import LEASES, WATCHED
from quorate.diagnose.pods_with_labels import services_selecting
from quorate.diagnose.request import DiagnosisRequest, cases_of
from quorate.diagnose.target import AmbiguousTargetError, TargetError
from quorate.diagnose.workload import CERTIFICATE_REQUESTS, KINDS
from quorate.kube import api_resources
from quorate.kube.api_resources import resource_of
from quorate.kube.network_policies import POLICIES
from quorate.kube.owners import WORKLOADS, controller_of
from quorate.kube.pod import claim_names
from quorate.model.evidence import Evidence, ListRequest

INITIAL_REQUESTS = (
    ListRequest("pods"),
    ListRequest("events"),
    ListRequest("statefulsets.apps"),
    ListRequest("deployments.apps"),
    ListRequest("services"),
    ListRequest("poddisruptionbudgets.policy"),
    ListRequest("nodes", "cluster"),
)
"""Lists for every diagnosis."""


NAMESPACE_REQUESTS = (
    ListRequest("daemonsets.apps"),
    ListRequest("persistentvolumeclaims"),
    ListRequest("resourcequotas"),
    ListRequest("cronjobs.batch"),
    ListRequest("horizontalpodautoscalers.autoscaling"),
    ListRequest("ingresses.networking.k8s.io"),
)
"""Lists for a diagnosis of a whole namespace: kinds whose objects can have a problem although all pods are well."""


def initial_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return what every diagnosis needs, and the kinds of the targets. A name without a kind may be that of several."""
    targets = [t for t, _ in request.targets]
    named = [
        ListRequest(resource, "cluster" if t.is_cluster_scoped else "namespace")
        for t in targets
        for resource in ((t.resource,) if t.resource else ("jobs.batch", "daemonsets.apps", "persistentvolumeclaims"))
    ]
    return [*INITIAL_REQUESTS, *named, *(NAMESPACE_REQUESTS if _covers_namespace(request) else ())]


def _covers_namespace(request: DiagnosisRequest) -> bool:
    return all(t.kind == "Namespace" for t, _ in request.targets)


def _selects_nothing(evidence: Evidence) -> bool:
    """Whether a Service has no pods: they may be those of a DaemonSet that runs nowhere."""
    served = {
        s["metadata"]["uid"]
        for pod in evidence.list("pods")
        for s in services_selecting(evidence, pod["metadata"]["namespace"], pod["metadata"].get("labels") or {})
    }
    return any(s["spec"].get("selector") and s["metadata"]["uid"] not in served for s in evidence.list("services"))


def dependent_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return the lists that only matter where pods or workloads of a certain kind exist. Each that is spared is left for a log."""
    pods, sets = evidence.list("pods"), evidence.list("statefulsets.apps")
    owners = {ref.get("kind") for pod in pods if (ref := controller_of(pod)) is not None}
    has_daemons = "DaemonSet" in owners or bool(evidence.list("daemonsets.apps"))
    # A namespace that is being deleted keeps no pod running.
    may_end = request.namespace is None or all(p["metadata"].get("deletionTimestamp") for p in pods)
    needed = {
        ListRequest("replicasets.apps"): "ReplicaSet" in owners or evidence.list("deployments.apps"),
        ListRequest("daemonsets.apps"): has_daemons or _selects_nothing(evidence),
        ListRequest("controllerrevisions.apps"): sets or has_daemons,
        ListRequest("persistentvolumeclaims"): sets or any(claim_names(p) for p in pods),
        ListRequest("namespaces", "cluster"): may_end and _covers_namespace(request),
    }
    return [r for r, is_needed in needed.items() if is_needed]


def elsewhere_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return requests for all namespaces if a target is not in its own, so that the error can say where it is."""
    try:
        cases_of(evidence, request)
    except AmbiguousTargetError:
        return []
    except TargetError:
        namespaces = ListRequest("namespaces", "cluster")  # that of the request may be empty, or not exist
        kinds = [
            k for t, _ in request.targets for k in ((t.kind,) if t.kind else ("StatefulSet", "Deployment", "DaemonSet"))
        ]
        records = (
            [ListRequest("configmaps")] if "StatefulSet" in kinds else []
        )  # A resize deletes the set for a moment.
        return [namespaces, *records, *(ListRequest(KINDS[k], "everywhere") for k in kinds if k in KINDS)]
    return []


MAX_CUSTOM = 2
"""Maximum number of custom resources to list."""


def owner_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return requests for the less common kinds that own some of the pods: Jobs, and what operators make workloads from."""
    owned = [o for resource in ("pods", "statefulsets.apps", "deployments.apps") for o in evidence.list(resource)]
    refs = [ref for o in owned if (ref := controller_of(o)) is not None]
    kinds = {str(ref.get("kind")) for ref in refs}
    custom = dict.fromkeys(resource_of(ref) for ref in refs if "." in str(ref.get("apiVersion")).partition("/")[0])
    requests = [ListRequest(WORKLOADS[kind]) for kind in ("Job", "ReplicationController") if kind in kinds]
    return [*requests, *(ListRequest(r) for r in [*custom][:MAX_CUSTOM] if api_resources.by_resource(r) is None)]


_STORAGE = (
    ListRequest("storageclasses.storage.k8s.io", "cluster"),
    ListRequest("persistentvolumes", "cluster"),
    ListRequest("volumeattachments.storage.k8s.io", "cluster"),
    ListRequest("csidrivers.storage.k8s.io", "cluster"),
)
_ADMISSION = (
    ListRequest("limitranges"),
    ListRequest("serviceaccounts"),
    ListRequest("namespaces", "cluster"),
    ListRequest("validatingwebhookconfigurations.admissionregistration.k8s.io", "cluster"),
)


POLICIES_REQUEST = ListRequest(POLICIES)
OF_KIND: dict[str, tuple[ListRequest, ...]] = {
    "Job": (ListRequest("jobs.batch"),),
    "CronJob": (ListRequest("jobs.batch"),),
    "HorizontalPodAutoscaler": (ListRequest(API_SERVICES, "cluster"),),
    "Service": (ListRequest("endpointslices.discovery.k8s.io"), POLICIES_REQUEST, ListRequest("configmaps")),
    "NetworkPolicy": (ListRequest("namespaces", "cluster"), ListRequest("configmaps")),
    "Ingress": (ListRequest("ingressclasses.networking.k8s.io", "cluster"),),
}
"""What a subject of this kind needs, whatever its state."""


OPERATORS = ListRequest("deployments.apps", "everywhere")
"""Where the controllers of finalizers, drivers and custom resources are found."""


SERVERS = (ListRequest("services", "everywhere"), ListRequest("pods", "everywhere"), OPERATORS)
"""Where the servers that the API server calls are found: of API groups and webhooks."""


def server_requests(evidence: Evidence) -> list[ListRequest]:
    """Return requests for the servers of API groups if one is down."""
    return [] if all(api_service(s).is_available for s in evidence.list(API_SERVICES)) else [*SERVERS]


def further_requests(cases: Iterable[Case]) -> list[ListRequest]:
    """Return further requests that the state of the cases calls for, the most useful first."""
    out = [request for case in cases for request in (*_for_object(case), *_for_pods(case))]
    if any(case.kind == "StatefulSet" or (case.kind == "Pod" and controller_of(case.obj) is None) for case in cases):
        out.append(ListRequest("configmaps"))  # the records of unfinished changes
    return list(dict.fromkeys(out))


def _for_object(case: Case) -> Iterator[ListRequest]:
    yield from OF_KIND.get(case.kind, ())
    if case.missing_count or case.pending_claims or case.kind not in (*WORKLOADS, "Pod"):
        yield ListRequest("resourcequotas")
    if case.missing_count or case.unobserved or case.in_stage("unscheduled") or case.kind in ("CronJob", "Node"):
        yield ListRequest(LEASES, "kube-system")
    if case.kind == "Ingress" and case.spec.get("tls"):
        yield ListRequest("secrets")
    if case.kind == "Namespace" and case.obj["metadata"].get("deletionTimestamp"):
        yield from (ListRequest(API_SERVICES, "cluster"), OPERATORS)
        yield from map(ListRequest, remaining_resources(case.obj)[:MAX_CUSTOM])
    if case.obj["metadata"].get("deletionTimestamp") and case.obj["metadata"].get("finalizers"):
        yield OPERATORS


def _for_pods(case: Case) -> Iterator[ListRequest]:
    stages = {p.stage for p in case.pods}
    if stages & {"config", "creating", "init", "image"}:
        yield from (ListRequest("configmaps"), ListRequest("secrets"))
    if case.pending_claims or (stages & {"unscheduled", "creating"} and any(claim_names(p.pod) for p in case.pods)):
        yield from (*_STORAGE, OPERATORS)  # The driver of a claim runs somewhere, too.
    if any("free storage" in p.message for p in case.in_stage("unscheduled")):
        yield ListRequest("csistoragecapacities.storage.k8s.io", "everywhere")
    if any(_troubled(c) for c in case.claims):
        yield from _STORAGE[1:3]
    if case.missing_count or case.unobserved:
        yield from _ADMISSION
    if any("failed calling webhook" in f.message for f in case.creation_failures):
        yield from (*SERVERS, ListRequest("replicasets.apps", "everywhere"))
    if case.unobserved:
        yield ListRequest("pods", "kube-system")  # The controller manager runs there, unless the cluster hides it.
    if case.unobserved and case.kind in WATCHED:
        yield ListRequest(WATCHED[case.kind], "everywhere")  # They show whether the controller processes other objects.
    if case.missing_count and (case.template.get("spec") or {}).get("priorityClassName"):
        yield ListRequest("priorityclasses.scheduling.k8s.io", "cluster")
    if "unscheduled" in stages:
        yield from (ListRequest("pods", "everywhere"), ListRequest("csinodes.storage.k8s.io", "cluster"))
    if stages & {"unready", "crashing"}:
        yield from (ListRequest("pods", "kube-system"), ListRequest("endpointslices.discovery.k8s.io"))


def _troubled(claim: dict[str, object]) -> bool:
    status = claim.get("status")
    meta = claim["metadata"]
    lost = isinstance(status, dict) and status.get("phase") == "Lost"
    return lost or (isinstance(meta, dict) and bool(meta.get("deletionTimestamp")))


def callers(cases: Sequence[Case]) -> list[Case]:
    """Return further workloads that call the subjects: a server can be well, and only its callers' logs say that they do not reach it."""
    found: dict[str, Case] = {}
    for case in cases:
        evidence = case.evidence
        if case.kind == "NetworkPolicy":
            sources = [b.source for b in blocked_connections(evidence) if b.policy is case.obj]
        else:
            services = [case.obj] if case.kind == "Service" else case.services if case.pod_labels else []
            sources = [workload for s in services for workload, _ in callers_of(evidence, s)]
        found |= {o["metadata"]["uid"]: Case(evidence, o) for o in sources}
    return [c for uid, c in found.items() if uid not in {case.obj["metadata"]["uid"] for case in cases}]


STEPS: tuple[Callable[[Evidence, DiagnosisRequest], list[ListRequest]], ...] = (
    initial_requests,
    dependent_requests,
    owner_requests,
    elsewhere_requests,
)
"""Each gives the next requests for what has been read so far. Raises TargetError."""

_ROLES = (
    ListRequest("rolebindings.rbac.authorization.k8s.io"),
    ListRequest("roles.rbac.authorization.k8s.io"),
    ListRequest("clusterrolebindings.rbac.authorization.k8s.io", "cluster"),
    ListRequest("clusterroles.rbac.authorization.k8s.io", "cluster"),
)


def logged_requests(evidence: Evidence) -> list[ListRequest]:
    """Return what the lines of logs, and the errors of reading them, call for.

    Where the API refuses something to a pod, the role meant for it may be wrong. A kubelet without a certificate gives no logs.
    """
    logs = evidence.logs.values() if isinstance(evidence.logs, Mapping) else ()
    text = "\n".join((*(line for log in logs for line in log), *(u.message for u in evidence.unread))).replace("\\", "")
    requests = [*_ROLES] if 'User "system:serviceaccount:' in text else []
    return [*requests, *([ListRequest(CERTIFICATE_REQUESTS, "cluster")] if "tls: internal error" in text else [])]
