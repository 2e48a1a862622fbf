"""What to read of a live cluster: first what every diagnosis needs, then what the results so far lead to."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Literal

from quorate.checks.finalizers import remaining_resources
from quorate.diagnose.case import Case
from quorate.diagnose.detection import culprits_of
from quorate.diagnose.network.calls import callers_of, calls_of, servers_of
from quorate.diagnose.network.complaints import UNREACHABLE, complaint_about, complaints_of
from quorate.diagnose.network.policies import blocked_connections
from quorate.diagnose.pods.configuration import config_references
from quorate.diagnose.request import DiagnosisRequest, cases_of
from quorate.diagnose.selection import services_selecting
from quorate.diagnose.symptoms import symptoms_of
from quorate.diagnose.target import AmbiguousTargetError
from quorate.diagnose.workload import KINDS
from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import API_SERVICES, resource_of
from quorate.kube.names import LEASES
from quorate.kube.network_policies import POLICIES
from quorate.kube.objects import WORKLOADS, controller_of, has_condition, labels_of, namespace_of, status_of, uid_of
from quorate.kube.pod import claim_names, is_finished, is_ready, is_terminating
from quorate.model.components import matches
from quorate.model.events import about_of
from quorate.model.evidence import Evidence, ListRequest, LogKey
from quorate.model.pod_state import PodState
from quorate.model.target import TargetError


def _lists(
    *resources: str, scope: Literal["namespace", "cluster", "everywhere"] = "namespace"
) -> tuple[ListRequest, ...]:
    return tuple(ListRequest(resource, scope) for resource in resources)


CONFIG_MAPS, SECRETS, JOBS, POLICIES_REQUEST = _lists("configmaps", "secrets", "jobs.batch", POLICIES)
NAMESPACES, SYSTEM_PODS = ListRequest("namespaces", "cluster"), ListRequest("pods", "kube-system")

INITIAL_REQUESTS = (
    *_lists("pods", "events", "statefulsets.apps", "deployments.apps", "services", "poddisruptionbudgets.policy"),
    ListRequest("nodes", "cluster"),
)
"""Lists for every diagnosis."""


NAMESPACE_REQUESTS = _lists(
    "daemonsets.apps",
    "persistentvolumeclaims",
    "resourcequotas",
    "cronjobs.batch",
    "horizontalpodautoscalers.autoscaling",
    "ingresses.networking.k8s.io",
)
"""Lists for a diagnosis of a whole namespace: kinds whose objects can have a problem although all pods are healthy."""


def initial_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return what every diagnosis needs, and the kinds of the targets. A name without a kind may be that of several."""
    targets = [t for t, _ in request.targets]
    named = [
        ListRequest(resource, "cluster" if t.is_cluster_scoped else "namespace")
        for t in targets
        for resource in ((t.resource,) if t.resource else ("jobs.batch", "daemonsets.apps", "persistentvolumeclaims"))
    ]
    named += [SECRETS] if request.read_secrets else []
    return [*INITIAL_REQUESTS, *named, *(NAMESPACE_REQUESTS if _covers_namespace(request) else ())]


def _covers_namespace(request: DiagnosisRequest) -> bool:
    return all(t.kind == "Namespace" for t, _ in request.targets)


def _selects_nothing(evidence: Evidence) -> bool:
    """Whether a Service has no pods: they may be those of a DaemonSet that runs nowhere."""
    served = {
        uid_of(s)
        for pod in evidence.list("pods")
        for s in services_selecting(evidence, namespace_of(pod), labels_of(pod))
    }
    return any(s["spec"].get("selector") and uid_of(s) not in served for s in evidence.list("services"))


def dependent_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return the lists that only matter where pods or workloads of a certain kind exist. Each skipped list leaves a request for a log."""
    pods, sets = evidence.list("pods"), evidence.list("statefulsets.apps")
    owners = {ref.get("kind") for pod in pods if (ref := controller_of(pod)) is not None}
    has_daemons = "DaemonSet" in owners or bool(evidence.list("daemonsets.apps"))
    # A namespace that is being deleted keeps no pod running.
    may_end = request.namespace is None or all(map(is_terminating, pods))
    needed = {
        ListRequest("replicasets.apps"): "ReplicaSet" in owners or evidence.list("deployments.apps"),
        ListRequest("daemonsets.apps"): has_daemons or _selects_nothing(evidence),
        ListRequest("controllerrevisions.apps"): sets or has_daemons,
        ListRequest("persistentvolumeclaims"): sets or any(claim_names(p) for p in pods),
        NAMESPACES: may_end and _covers_namespace(request),
    }
    return [r for r, is_needed in needed.items() if is_needed]


def elsewhere_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return requests for all namespaces if a target is not in its own, so that the error can say where it is."""
    try:
        cases_of(evidence, request)
    except AmbiguousTargetError:
        return []
    except TargetError:
        kinds = [
            k for t, _ in request.targets for k in ((t.kind,) if t.kind else ("StatefulSet", "Deployment", "DaemonSet"))
        ]
        records = (
            [CONFIG_MAPS] if "StatefulSet" in kinds or not kinds else []
        )  # A resize deletes the StatefulSet briefly.
        return [NAMESPACES, *records, *(ListRequest(KINDS[k], "everywhere") for k in kinds if k in KINDS)]
    return []


MAX_CUSTOM = 2
"""Maximum number of custom resources to list."""


def owner_requests(evidence: Evidence, request: DiagnosisRequest) -> list[ListRequest]:
    """Return requests for the less common kinds that own some of the pods: Jobs, and what operators make workloads from."""
    owned = [o for resource in ("pods", "statefulsets.apps", "deployments.apps") for o in evidence.list(resource)]
    refs = [ref for o in owned if (ref := controller_of(o)) is not None]
    kinds = {str(ref.get("kind")) for ref in refs}
    return [*(ListRequest(WORKLOADS[k]) for k in ("Job", "ReplicationController") if k in kinds), *_custom(refs)]


def _custom(refs: Iterable[Obj]) -> tuple[ListRequest, ...]:
    """Return requests for the first custom resources among those of the references."""
    resources = dict.fromkeys(resource_of(r) for r in refs if "." in str(r.get("apiVersion")).partition("/")[0])
    return _lists(*(r for r in resources if api_resources.by_resource(r) is None))[:MAX_CUSTOM]


_STORAGE = _lists(
    "storageclasses.storage.k8s.io", "persistentvolumes", "volumeattachments.storage.k8s.io", scope="cluster"
)
_ADMISSION = (
    *_lists("limitranges", "serviceaccounts"),
    NAMESPACES,
    ListRequest("validatingwebhookconfigurations.admissionregistration.k8s.io", "cluster"),
)


OF_KIND: dict[str, tuple[ListRequest, ...]] = {
    "Job": (JOBS,),
    "CronJob": (JOBS,),
    "HorizontalPodAutoscaler": (ListRequest(API_SERVICES, "cluster"),),
    "Service": (ListRequest("endpointslices.discovery.k8s.io"), POLICIES_REQUEST, CONFIG_MAPS),
    "NetworkPolicy": (NAMESPACES, CONFIG_MAPS),
    "Ingress": (ListRequest("ingressclasses.networking.k8s.io", "cluster"),),
}
"""What a subject of this kind needs, whatever its state."""


OPERATORS = ListRequest("deployments.apps", "everywhere")
"""Where the controllers of finalizers, drivers and custom resources are found."""


SERVERS = (ListRequest("services", "everywhere"), ListRequest("pods", "everywhere"), OPERATORS)
"""Where the servers that the API server calls are found: of API groups and webhooks."""


def further_requests(cases: Iterable[Case]) -> list[ListRequest]:
    """Return further requests that the state of the cases calls for, the most useful first."""
    out = [request for case in cases for request in (*_for_object(case), *_for_pods(case))]
    if any(case.kind == "StatefulSet" or (case.kind == "Pod" and controller_of(case.obj) is None) for case in cases):
        out.append(CONFIG_MAPS)  # the records of unfinished changes
    return list(dict.fromkeys(out))


def _for_object(case: Case) -> Iterator[ListRequest]:
    yield from OF_KIND.get(case.kind, ())
    if case.missing_count or case.pending_claims or case.kind not in (*WORKLOADS, "Pod"):
        yield ListRequest("resourcequotas")
    if case.missing_count or case.unobserved or case.in_stage("unscheduled") or case.kind in ("CronJob", "Node"):
        yield ListRequest(LEASES, "kube-system")
    if case.kind == "Ingress" and case.spec.get("tls"):
        yield SECRETS
    if case.kind == "Namespace" and is_terminating(case.obj):
        yield from (ListRequest(API_SERVICES, "cluster"), OPERATORS)
        yield from map(ListRequest, remaining_resources(case.obj)[:MAX_CUSTOM])
    if is_terminating(case.obj) and case.obj["metadata"].get("finalizers"):
        yield OPERATORS


def _for_pods(case: Case) -> Iterator[ListRequest]:
    stages = {p.stage for p in case.pods}
    if stages & {"config", "creating", "init", "image"}:
        yield from (CONFIG_MAPS, SECRETS)
    if case.pending_claims or (stages & {"unscheduled", "creating"} and any(claim_names(p.pod) for p in case.pods)):
        yield from (*_STORAGE, OPERATORS)  # The PVC's CSI driver runs as pods too.
    if any(status_of(c).get("phase") == "Lost" or is_terminating(c) for c in case.claims):
        yield from _STORAGE[1:]
    if case.missing_count or case.unobserved:
        yield from _ADMISSION
    if any("failed calling webhook" in f.message for f in case.creation_failures):
        yield from (*SERVERS, ListRequest("replicasets.apps", "everywhere"))
    if case.unobserved:
        yield SYSTEM_PODS  # The controller manager runs there, unless the cluster hides it.
    if case.missing_count and case.pod_spec.get("priorityClassName"):
        yield ListRequest("priorityclasses.scheduling.k8s.io", "cluster")
    if "unscheduled" in stages:
        yield from (ListRequest("pods", "everywhere"), ListRequest("csinodes.storage.k8s.io", "cluster"))
    if stages & {"unready", "crashing"}:
        yield from (SYSTEM_PODS, ListRequest("endpointslices.discovery.k8s.io"))


def callers(cases: Sequence[Case]) -> list[Case]:
    """Return further workloads that call the subjects: a server can be healthy, while its clients log connection errors."""
    found: dict[str, Case] = {}
    for case in cases:
        evidence = case.evidence
        if case.kind == "NetworkPolicy":
            sources = [b.source for b in blocked_connections(evidence) if b.policy is case.obj]
        else:
            services = [case.obj] if case.kind == "Service" else case.services if case.pod_labels else []
            sources = [workload for s in services for workload, _ in callers_of(evidence, s)]
        found |= {uid_of(o): Case(evidence, o) for o in sources}
    return [c for uid, c in found.items() if uid not in {uid_of(case.obj) for case in cases}]


STEPS: tuple[Callable[[Evidence, DiagnosisRequest], list[ListRequest]], ...] = (
    initial_requests,
    dependent_requests,
    owner_requests,
    elsewhere_requests,
)
"""Each gives the next requests for what has been read so far. Raises TargetError."""

_ROLES = (
    *_lists("rolebindings.rbac.authorization.k8s.io", "roles.rbac.authorization.k8s.io"),
    *_lists("clusterrolebindings.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io", scope="cluster"),
)


def _role_requests(evidence: Evidence) -> tuple[ListRequest, ...]:
    """Where the API refuses something to a pod, the role meant for it may be wrong."""
    logs = evidence.logs.values() if isinstance(evidence.logs, Mapping) else ()
    lines = (*(line for log in logs for line in log), *(u.message for u in evidence.unread))
    return _ROLES if any('User "system:serviceaccount:' in line.replace("\\", "") for line in lines) else ()


# `python -m bench live_reading` compares the answers with those from whole dumps.

Request = ListRequest | LogKey

FOLLOWED = 6
"""The maximum number of unhealthy objects whose causes are followed."""
FIRST_LOGS = 3
"""The number of logs of failing containers that are read first."""
DNS = ("coredns", "kube-dns")
OWNERS = {"ReplicaSet": "deployments.apps", "StatefulSet": "statefulsets.apps", "DaemonSet": "daemonsets.apps"}
SECRET_MAKERS = (
    "certificates.cert-manager.io",
    "certificaterequests.cert-manager.io",
    "externalsecrets.external-secrets.io",
    "sealedsecrets.bitnami.com",
    "vaultstaticsecrets.secrets.hashicorp.com",
)
EXPERIMENTS = (
    *(f"{kind}.chaos-mesh.org" for kind in ("networkchaos", "podchaos", "stresschaos", "iochaos")),
    "chaosengines.litmuschaos.io",
)
"""Custom resources that can be the cause of a workload's trouble. Those that a cluster does not serve cost no request."""


@dataclass(frozen=True, slots=True)
class Subjects:
    """What is diagnosed. `objects` are those whose logs are worth most; `requests` is what the state of all calls for."""

    objects: tuple[Obj, ...]
    requests: tuple[ListRequest, ...]


def subjects_of(cases: Sequence[Case], limit: int) -> Subjects:
    """Choose at most `limit` objects: first those with symptoms, then callers of others."""
    ranked = sorted(cases, key=lambda c: (not symptoms_of(c), not any(k.service for k in c.calls)))
    return Subjects(tuple(case.obj for case in ranked[:limit]), tuple(further_requests(ranked)))


class Progress:
    """What is known after the requests so far."""

    def __init__(self, evidence: Evidence, subjects: Subjects) -> None:
        self.evidence, self.subjects = evidence, subjects
        self.cases = [Case(evidence, obj) for obj in subjects.objects]

    @cached_property
    def callers(self) -> list[Case]:
        return callers(self.cases)

    @cached_property
    def troubled(self) -> list[Case]:
        """The subjects, their callers, and the servers behind these, that have symptoms or log errors."""
        found = {uid_of(c.obj): c for c in (*self.cases, *self.callers) if _is_troubled(c)}
        cases = list(found.values())[:FOLLOWED]
        for case in cases:  # It grows: the error of a server may come from another one.
            for other in (*culprits_of(case), *_servers(case)):
                if uid_of(other.obj) not in found and _is_troubled(other) and len(cases) < 2 * FOLLOWED:
                    cases.append(found.setdefault(uid_of(other.obj), other))
        return cases

    @property
    def suspects(self) -> list[Case]:
        """Those in trouble, and the servers that they and the subjects call: a client that hangs logs nothing."""
        callers = (*self.troubled, *self.cases[:FOLLOWED])
        return [*self.troubled, *(server for case in callers for server in _servers(case))]

    @cached_property
    def complaints(self) -> set[str]:
        """The kinds of messages in the logs of those in trouble."""
        return {c.message.kind for case in self.troubled for c in complaints_of(self.evidence, case.obj)}


def _is_troubled(case: Case) -> bool:
    logs = (case.log_of(p, c["name"]) for p in case.pods for c in p.containers)
    return bool(symptoms_of(case) or complaints_of(case.evidence, case.obj)) or any(
        line.level in ("error", "fatal") for log in logs for line in log
    )


def _servers(case: Case, *, named: bool = False) -> list[Case]:
    """Return the workloads that it calls; with `named` only those that its log complains about."""
    evidence = case.evidence
    calls = [c for c in calls_of(evidence, case.obj) if c.service is not None]
    if named:
        kinds = {c.message.kind for c in complaints_of(evidence, case.obj)}
        calls = [c for c in calls if kinds and complaint_about(evidence, case.obj, c, *kinds)]
    return [Case(evidence, obj) for c in calls if c.service is not None for obj in servers_of(evidence, c.service)]


def _logs(cases: Iterable[Case], *, failing: bool = False, pods: int = 1) -> list[LogKey]:
    """Return the logs of some pods of each case: of runs that crashed, then of containers that are not ready, then of ready ones."""
    found: dict[LogKey, tuple[int, int]] = {}
    for case in cases:
        seen: list[str] = []
        for pod in sorted(case.pods, key=_rank):
            rank = _rank(pod)
            names = [pod.container] if pod.container else [c["name"] for c in pod.containers]
            for i, name in enumerate(names if rank <= (RUNNING if failing else READY) else ()):
                if seen.count(name) < pods:
                    # Of a container that has ended, the kubelet has the log of that run as the present one, too.
                    key = case.namespace, pod.name, name, rank == CRASHED and pod.running_since is not None
                    found.setdefault(key, (rank, min(i, 1) + seen.count(name)))
                    seen.append(name)
    return sorted(found, key=found.__getitem__)


CRASHED, RUNNING, READY, SILENT = range(4)


def _rank(pod: PodState) -> int:
    if pod.stage in ("crashing", "init", "failed") and pod.container:
        if pod.restarts or pod.exit is not None:
            return CRASHED
        return RUNNING if pod.stage == "init" else SILENT
    return {"unready": RUNNING, "ready": READY}.get(pod.stage, SILENT)


def _first_logs(progress: Progress) -> Iterator[Request]:
    yield from _logs(progress.cases, failing=True)[:FIRST_LOGS]


def _by_state(progress: Progress) -> Iterator[Request]:
    yield from progress.subjects.requests
    if any(has_condition(s, "Available", "False") for s in progress.evidence.list(API_SERVICES)):
        yield from SERVERS


def _addresses(progress: Progress) -> Iterator[Request]:
    """A ConfigMap may name the servers that a workload calls."""
    cases = [c for c in progress.cases if c.has_pods]
    if any(r.holder == "ConfigMap" for c in cases for r in config_references(c.template)):
        yield CONFIG_MAPS


def _culprits(progress: Progress) -> Iterator[Request]:
    """The logs of what is blamed or suspected so far, and what its state calls for."""
    others = [other for case in progress.troubled for other in (*culprits_of(case), *_servers(case, named=True))]
    yield from _logs(others)
    yield from further_requests(other for other in others if other.missing_count or other.in_stage("unscheduled"))
    if any(case.kind not in KINDS for case in progress.troubled):
        yield OPERATORS
    for other in others:
        yield ListRequest("pods", namespace=other.namespace)
        if other.unhealthy_pods and any(r.holder == "ConfigMap" for r in config_references(other.template)):
            yield ListRequest("configmaps", namespace=other.namespace)
    yield from _role_requests(progress.evidence)


def _network(progress: Progress) -> Iterator[Request]:
    """What lies between a caller and its server: policies and other namespaces."""
    evidence = progress.evidence
    if not progress.complaints.intersection(UNREACHABLE) and not any(c.unhealthy_pods for c in progress.troubled):
        return
    yield POLICIES_REQUEST
    for namespace in (n for case in progress.troubled for n in _other_namespaces(case)):
        yield ListRequest("services", namespace=namespace)
        if evidence.list("services", namespace):
            yield from (ListRequest(r, namespace=namespace) for r in ("pods", POLICIES))
            kinds = {str((controller_of(p) or {}).get("kind")) for p in evidence.list("pods", namespace)}
            yield from (ListRequest(OWNERS[k], namespace=namespace) for k in OWNERS if k in kinds)
    if "namespaceSelector" in str(evidence.list(POLICIES)):
        yield NAMESPACES


def _components(progress: Progress) -> Iterator[Request]:
    """The parts of the cluster that fail, those on the nodes of the pods in trouble first; and the DNS, if lookups fail."""
    if not progress.troubled:
        return
    if progress.complaints.intersection(UNREACHABLE) or any(c.kind not in WORKLOADS for c in progress.troubled):
        yield SYSTEM_PODS
    nodes = {p.spec.get("nodeName") for case in progress.troubled for p in case.pods}
    lacks_device = any("/" in p.message.partition("Insufficient")[2] for c in progress.troubled for p in c.pods)
    words = (*(DNS if "unresolved" in progress.complaints else ()), *(("plugin",) if lacks_device else ()))
    pods = [
        p
        for p in progress.evidence.list("pods", "kube-system")
        if not (is_ready(p) or is_finished(p)) or matches(p, words)
    ]
    for pod in sorted(pods, key=lambda p: (is_ready(p), p["spec"].get("nodeName") not in nodes))[:1]:
        owner = OWNERS.get(str((controller_of(pod) or {}).get("kind")))
        yield from [ListRequest(owner, "kube-system")] if owner else ()
        yield from _logs([Case(progress.evidence, pod)])
        yield from [ListRequest("configmaps", "kube-system")] if matches(pod, DNS) else ()
    if nodes - {None} and progress.evidence.was_read("events"):
        yield ListRequest("events", namespace="default")  # those about nodes


def _other_namespaces(case: Case) -> list[str]:
    """Return the namespaces of the Services that its log names, as in "db.prod.svc" or "db.prod"."""
    hosts = (c.message.named("host").lower().split(".") for c in complaints_of(case.evidence, case.obj))
    found = (h[h.index("svc", 2) - 1] if "svc" in h[2:] else h[1] if len(h) == 2 else "" for h in hosts)
    called = (c.namespace for c in case.calls if case.unhealthy_pods or c.service is None)
    return [n for n in dict.fromkeys((*found, *called)) if n and n != case.namespace and n.isascii()][:1]


def _operators(progress: Progress) -> Iterator[Request]:
    """Custom resources are known by the warnings about them."""
    yield from _custom(about_of(e) for e in progress.evidence.list("events") if e.get("type") == "Warning")
    lacks_secret = any("secret" in p.message.lower() for case in progress.troubled for p in case.pods) or any(
        e.reason == "FailedMount"
        for case in progress.troubled
        for p in case.unhealthy_pods
        for e in progress.evidence.events_of(p.pod)
    )
    if lacks_secret or progress.complaints & {"login-denied", "certificate"}:
        yield from (ListRequest(r, optional=True) for r in SECRET_MAKERS)


def _own_logs(progress: Progress) -> Iterator[Request]:
    """A ready application can still fail, which may show only in its own or its clients' logs."""
    yield from _logs(progress.cases, failing=True)
    yield from _logs(progress.cases)[:1]
    yield from _logs(progress.callers)[:2]


def _server_logs(progress: Progress) -> Iterator[Request]:
    servers = [server for case in progress.troubled for server in _servers(case)]
    yield from _logs(servers, failing=True)
    if progress.complaints & {"migration", "missing-data"}:
        yield JOBS
    if progress.complaints & {"no-identity", "archive"}:
        yield ListRequest("serviceaccounts")
    yield from _logs(servers)


def _further_logs(progress: Progress) -> Iterator[Request]:
    yield from _logs((*progress.cases, *progress.callers, *progress.suspects))
    for case in (c for c in progress.troubled if c.unhealthy_pods):  # What a healthy peer also logs is no cause.
        container = case.unhealthy_pods[0].container
        yield from ((case.namespace, p.name, container, False) for p in case.in_stage("ready")[:1] if container)


def _rest(progress: Progress) -> Iterator[Request]:
    """What rarely matters: further pods and nodes, since one log does not represent all."""
    yield from _logs((c for c in progress.cases if c.kind == "StatefulSet"), pods=3)
    yield from _logs(progress.troubled or progress.cases, pods=2)
    yield from (CONFIG_MAPS, POLICIES_REQUEST, ListRequest("horizontalpodautoscalers.autoscaling"))
    if progress.troubled:
        yield from (ListRequest(r, optional=True) for r in EXPERIMENTS)
        yield from _lists("persistentvolumeclaims", "resourcequotas", "ingresses.networking.k8s.io")
        yield ListRequest(LEASES, "kube-system")
    if any(case.unhealthy_pods and case.claims for case in progress.troubled):
        yield ListRequest("persistentvolumes", "cluster")  # A simulated copy starts no pod without its volume.


FOLLOW_UPS: tuple[Callable[[Progress], Iterator[Request]], ...] = (
    _first_logs,
    _by_state,
    _addresses,
    _culprits,
    _own_logs,
    _network,
    _operators,
    _components,
    _server_logs,
    _further_logs,
    _rest,
)
"""The most useful first. A step is asked again after each few requests, and only if those before it want nothing more."""
