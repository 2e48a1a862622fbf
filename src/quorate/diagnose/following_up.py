"""What to read next of a live cluster, by what has been read so far: a log names a server, the server's log names the DNS.

The requests are few, so their order decides what a diagnosis can find. `python -m bench live_reading` compares the answers with
those from whole dumps.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from quorate.diagnose import reading
from quorate.diagnose.case import Case
from quorate.diagnose.configuration import config_references
from quorate.diagnose.connections.calls import calls_of
from quorate.diagnose.connections.complaints import UNREACHABLE, complaint_about, complaints_of
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.controllers import LEASES
from quorate.diagnose.detection import culprits_of
from quorate.diagnose.reading import POLICIES_REQUEST
from quorate.diagnose.symptoms import symptoms_of
from quorate.diagnose.workload import KINDS
from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import resource_of
from quorate.kube.owners import WORKLOADS, controller_of
from quorate.kube.pod import is_finished, is_ready
from quorate.model.components import matches
from quorate.model.events import about_of
from quorate.model.evidence import Evidence, ListRequest, LogKey
from quorate.model.logs.messages import log_of
from quorate.model.pod_state import PodState

Request = ListRequest | LogKey

SYSTEM = "kube-system"
FOLLOWED = 6
"""Of so many objects in trouble the causes are followed."""
FIRST_LOGS = 3
"""So many logs of containers that fail are read before anything else."""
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
    ranked = sorted(cases, key=lambda c: (not symptoms_of(c), not any(k.service for k in calls_of(c.evidence, c.obj))))
    return Subjects(tuple(case.obj for case in ranked[:limit]), tuple(reading.further_requests(ranked)))


class Progress:
    """What is known after the requests so far."""

    def __init__(self, evidence: Evidence, subjects: Subjects) -> None:
        self.evidence, self.subjects = evidence, subjects
        self.cases = [Case(evidence, obj) for obj in subjects.objects]

    @cached_property
    def callers(self) -> list[Case]:
        return reading.callers(self.cases)

    @cached_property
    def troubled(self) -> list[Case]:
        """The subjects, their callers, and the servers behind these, that have symptoms or log errors."""
        found = {c.obj["metadata"]["uid"]: c for c in (*self.cases, *self.callers) if _is_troubled(c)}
        cases = list(found.values())[:FOLLOWED]
        for case in cases:  # It grows: the error of a server may come from another one.
            for other in (*culprits_of(case), *_servers(case)):
                if other.obj["metadata"]["uid"] not in found and _is_troubled(other) and len(cases) < 2 * FOLLOWED:
                    cases.append(found.setdefault(other.obj["metadata"]["uid"], other))
        return cases

    @cached_property
    def complaints(self) -> set[str]:
        """The kinds of messages in the logs of those in trouble."""
        return {c.message.kind for case in self.troubled for c in complaints_of(self.evidence, case.obj)}


def _is_troubled(case: Case) -> bool:
    logs = (log_of(case.evidence, p.pod, c["name"]) for p in case.pods for c in p.pod["spec"].get("containers") or ())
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
    """Return logs of so many pods of each case: of runs that crashed, then of containers that are not ready, then of ready ones."""
    found: dict[LogKey, tuple[int, int]] = {}
    for case in cases:
        seen: list[str] = []
        for pod in sorted(case.pods, key=_rank):
            rank = _rank(pod)
            names = [pod.container] if pod.container else [c["name"] for c in pod.pod["spec"].get("containers") or ()]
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
    yield from reading.server_requests(progress.evidence)


def _addresses(progress: Progress) -> Iterator[Request]:
    """Whom a workload calls may be written in a ConfigMap."""
    cases = [c for c in progress.cases if c.kind in WORKLOADS or c.kind == "Pod"]
    if any(r.holder == "ConfigMap" for c in cases for r in config_references(c.template)):
        yield ListRequest("configmaps")


def _culprits(progress: Progress) -> Iterator[Request]:
    """The logs of what is blamed or suspected so far, and what its state calls for."""
    others = [other for case in progress.troubled for other in (*culprits_of(case), *_servers(case, named=True))]
    yield from _logs(others)
    if any(case.kind not in KINDS for case in progress.troubled):
        yield reading.OPERATORS
    for other in others:
        yield ListRequest("pods", namespace=other.namespace)
        if other.unhealthy_pods and any(r.holder == "ConfigMap" for r in config_references(other.template)):
            yield ListRequest("configmaps", namespace=other.namespace)
    yield from reading.logged_requests(progress.evidence)


def _network(progress: Progress) -> Iterator[Request]:
    """What lies between a caller and its server: policies and other namespaces."""
    evidence = progress.evidence
    if not progress.complaints.intersection(UNREACHABLE) and not any(c.unhealthy_pods for c in progress.troubled):
        return
    yield POLICIES_REQUEST
    for namespace in (n for case in progress.troubled for n in _other_namespaces(case)):
        yield ListRequest("services", namespace=namespace)
        if evidence.list("services", namespace):
            yield from (ListRequest(r, namespace=namespace) for r in ("pods", POLICIES_REQUEST.resource))
            kinds = {str((controller_of(p) or {}).get("kind")) for p in evidence.list("pods", namespace)}
            yield from (ListRequest(OWNERS[k], namespace=namespace) for k in OWNERS if k in kinds)
    if "namespaceSelector" in str(evidence.list(POLICIES_REQUEST.resource)):
        yield ListRequest("namespaces", "cluster")


def _components(progress: Progress) -> Iterator[Request]:
    """The parts of the cluster that fail, those on the nodes of the pods in trouble first; and the DNS, if names have no address."""
    if not progress.troubled:
        return
    if progress.complaints.intersection(UNREACHABLE) or any(c.kind not in WORKLOADS for c in progress.troubled):
        yield ListRequest("pods", "kube-system")
    nodes = {p.pod["spec"].get("nodeName") for case in progress.troubled for p in case.pods}
    lacks_device = any(
        "Insufficient" in p.message and "/" in p.message.partition("Insufficient")[2]
        for c in progress.troubled
        for p in c.pods
    )
    words = (*(DNS if "unresolved" in progress.complaints else ()), *(("plugin",) if lacks_device else ()))
    pods = [
        p for p in progress.evidence.list("pods", SYSTEM) if not (is_ready(p) or is_finished(p)) or matches(p, words)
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
    called = (c.namespace for c in calls_of(case.evidence, case.obj) if case.unhealthy_pods or c.service is None)
    return [n for n in dict.fromkeys((*found, *called)) if n and n != case.namespace and n.isascii()][:1]


def _operators(progress: Progress) -> Iterator[Request]:
    """Custom resources are known by the warnings about them."""
    warned = (about_of(e) for e in progress.evidence.list("events") if e.get("type") == "Warning")
    resources = dict.fromkeys(resource_of(o) for o in warned if "." in str(o.get("apiVersion")).partition("/")[0])
    custom = [r for r in resources if api_resources.by_resource(r) is None]
    yield from map(ListRequest, custom[: reading.MAX_CUSTOM])
    lacks_secret = any("secret" in p.message.lower() for case in progress.troubled for p in case.pods) or any(
        e.reason == "FailedMount"
        for case in progress.troubled
        for p in case.unhealthy_pods
        for e in progress.evidence.events_of(p.pod)
    )
    if lacks_secret or progress.complaints & {"login-denied", "certificate"}:
        yield from (ListRequest(r, optional=True) for r in SECRET_MAKERS)


def _own_logs(progress: Progress) -> Iterator[Request]:
    """An application can be ready and fail at what it is for; and only its callers' logs may say that they do not reach it."""
    yield from _logs(progress.cases, failing=True)
    yield from _logs(progress.cases)[:1]
    yield from _logs(progress.callers)[:2]


def _server_logs(progress: Progress) -> Iterator[Request]:
    servers = [server for case in progress.troubled for server in _servers(case)]
    yield from _logs(servers, failing=True)
    if progress.complaints & {"migration", "missing-data"}:
        yield ListRequest("jobs.batch")
    if progress.complaints & {"no-identity", "archive"}:
        yield ListRequest("serviceaccounts")
    yield from _logs(servers)


def _further_logs(progress: Progress) -> Iterator[Request]:
    yield from _logs((*progress.cases, *progress.callers))


def _rest(progress: Progress) -> Iterator[Request]:
    """What seldom decides. The members of a set differ, and so do nodes, so that one log does not tell of all."""
    yield from _logs((c for c in progress.cases if c.kind == "StatefulSet"), pods=3)
    yield from _logs(progress.troubled or progress.cases, pods=2)
    yield from (ListRequest("configmaps"), POLICIES_REQUEST, ListRequest("horizontalpodautoscalers.autoscaling"))
    if progress.troubled:
        yield from (ListRequest(r, optional=True) for r in EXPERIMENTS)
        yield from map(ListRequest, ("persistentvolumeclaims", "resourcequotas", "ingresses.networking.k8s.io"))
        yield ListRequest(LEASES, "kube-system")


STEPS: tuple[Callable[[Progress], Iterator[Request]], ...] = (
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
