"""Causes in the control plane."""

import re
from collections.abc import Sequence

from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.api_servers import api_service, control_plane_pods
from quorate.diagnose.cluster.autoscaling import AUTOSCALERS
from quorate.diagnose.cluster.controllers import (
    MANAGER,
    OBSERVE_LIMIT,
    SCHEDULER,
    last_controller_event,
    leader_of,
    manager_writes_after,
    missing_since,
    peers,
    unobserved_for,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.calls import pods_behind
from quorate.diagnose.nodes.scheduling import scheduling_failure
from quorate.diagnose.workload import CERTIFICATE_REQUESTS, workload_of
from quorate.kube import Obj
from quorate.kube.claims import SELECTED_NODE
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import annotations_of, name_of, status_of
from quorate.kube.pod import condition, is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import describe, get, grep, kubectl, logs
from quorate.model.components import component_down, matches
from quorate.model.events import created_at
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual, ObjectRef
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import log_of
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, some, verb


@cause(
    "An aggregated APIService is unavailable", "requests", needs=("apiservices", "services", "pods", "endpointslices")
)
def api_service_down(case: Case) -> Hypothesis | None:
    """An API group is not served: the server in the cluster that its APIService names does not answer."""
    service = api_service(case.obj) if case.kind == "APIService" else None
    if service is None or service.is_available or (service.since is not None and case.now - service.since < MINUTE):
        return None
    assessment = Assessment().proves(
        service.message or service.reason, f"{case.label} condition Available: {service.reason}", service.since
    )
    space, name = service.server or ("", "")
    backend = case.evidence.get("services", space, name)
    by, problem = None, "its server does not answer"
    commands = [get("service", name, n=space), get("endpointslices", n=space, l=f"kubernetes.io/service-name={name}")]
    if backend is None and case.evidence.was_read("services", space):
        problem = f"its Service {space}/{name} does not exist"
        assessment.suggests(f"there is no Service {name} in {space}", f"{case.label} spec.service")
    elif backend is not None:
        pods = pods_behind(case.evidence, backend)
        if pods:
            workload = workload_of(case.evidence, pods[0])
            by = ObjectRef(workload["kind"], space, name_of(workload))
            commands = [describe(by.kind.lower(), by.name, n=space), logs(f"{by.kind.lower()}/{by.name}", space)]
        elif case.evidence.was_read("pods", space):
            problem = f"no pod runs behind its Service {space}/{name}"
            assessment.notes(f"Service {name} selects no pods", f"Service/{name} spec.selector")
    broken = _broken(case, service.group)
    for text in broken:
        assessment.notes(text)
    advice = Fix(
        f"Bring the server of {service.group} back. If it was removed for good, delete {case.name}: it blocks the deletion of every namespace",
        tuple(commands),
        "without its APIService, clients that need the group fail",
    )
    sentence = f"API group {service.group} is not served: {problem}{f'; {broken[0]}' if broken else ''}"
    return assessment.finding(sentence, advice, suspect=by)


def _broken(case: Case, group: str) -> list[str]:
    """Say what cannot work without the group."""
    out = []
    namespaces = [name_of(n) for n in case.evidence.list("namespaces") if is_terminating(n)]
    if namespaces:
        out.append(f"{plural(len(namespaces), 'namespace')} cannot be deleted: {', '.join(namespaces[:3])}")
    if group.endswith("metrics.k8s.io") and (found := len(case.evidence.list(AUTOSCALERS))):
        out.append(f"{plural(found, 'autoscaler')} cannot measure the load")
    return out


@cause(
    "The controller does not process the object",
    "creation",
    "symptom",
    needs=("leases", "statefulsets", "deployments", "pods", "events"),
)
def controller_backlogged(case: Case) -> Hypothesis | None:
    """The controller manager runs, but its controller for this kind processes nothing: it hangs, is throttled, or has a backlog."""
    assessment = Assessment()
    leader = leader_of(case, MANAGER)
    if leader is not None and not leader.is_healthy:
        return None
    namespace = case.evidence.get("namespaces", "", case.namespace)
    if namespace is not None and is_terminating(namespace):
        return None  # Nothing is created there any more, and no event says so.
    if case.unobserved:
        unobserved = unobserved_for(case)
        if unobserved is not None and unobserved < OBSERVE_LIMIT:
            return None
        weight = 0.75 if unobserved is not None and unobserved >= MINUTE else 0.6
        _cite_generation(case, assessment, weight)
        if unobserved is None:
            assessment.missing("there are no managedFields, so the start is not known")
    elif (
        case.missing_count
        and case.pods_read
        and not case.creation_failures
        and not case.waits_for_earlier_pod
        and case.kind != "Job"
    ):
        deleted_at = missing_since(case)
        if deleted_at is not None and case.now - deleted_at < 30 * SECOND:
            return None
        detail = (
            f", the last event about {case.missing[0]} was {case.age(deleted_at)} ago" if deleted_at is not None else ""
        )
        assessment.suggests(
            f"{plural(case.missing_count, 'pod')} {verb(case.missing_count, 'does')} not exist, "
            f"none was refused, and none waits for an earlier pod{detail}",
            f"{case.label} spec.replicas",
            deleted_at,
        )
        if not case.listed("events"):
            assessment.contradicts("no events are left, and only they would show a refusal")
    else:
        return None
    if leader is not None:
        assessment.notes(
            f"{leader.holder} leads and renews its Lease", f"{leader.label} spec.renewTime", leader.renewed
        )
    else:
        assessment.missing("the Lease of kube-controller-manager was not read, so it may not run")
    other_objects = peers(case)
    _cite_waiting(assessment, 0.5, other_objects.waiting)
    if other_objects.processed_after and case.unobserved:
        assessment.contradicts(
            f"{other_objects.processed_after[0]}, of the same kind, has been processed since",
            "managedFields of its status",
        )
    event = last_controller_event(case, own=True) if case.unobserved else None
    if event is not None:
        assessment.contradicts(
            f"{event.source} has reported an event about {event.regarding} since",
            f"event on {event.regarding}",
            event.last,
        )
    since = case.spec_changed_at
    if case.unobserved and since is not None and not other_objects.processed_after:
        written = manager_writes_after(case, since)
        if written:
            assessment.notes(
                f"other controllers of the manager work: {written[0]} has been written since", "managedFields"
            )
        elif leader is None and case.now - since > MINUTE:
            assessment.contradicts(
                "the manager has written nothing else in this namespace since then either", "managedFields"
            )
    what = f"the newest spec of {case.label}" if case.unobserved else f"the missing pods of {case.label}"
    sentence = f"the {case.kind} controller does not process {what}: it hangs, is throttled, or has a backlog"
    advice = Fix(
        "Check the log of the controller manager for throttling and errors, then restart it: a new leader "
        "processes every object again",
        (
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=200)
            | grep("throttl|error|statefulset|deployment", i=True, E=True),
            get(raw="/metrics") | grep("workqueue_depth|apiserver_flowcontrol_rejected", E=True),
        ),
    )
    return assessment.finding(sentence, advice)


@cause(
    "The controller manager is down or not the leader",
    "creation",
    needs=("leases", "statefulsets", "deployments", "pods"),
)
def controller_down(case: Case) -> Hypothesis | None:
    """The controller manager does not run or is not the leader, so no specs are processed, no pods replaced and no claims bound."""
    if not case.unobserved and not (
        case.missing_count and not case.creation_failures and not case.waits_for_earlier_pod
    ):
        return None
    unobserved = unobserved_for(case)
    if case.unobserved and unobserved is not None and unobserved < OBSERVE_LIMIT:
        return None
    leader, assessment = leader_of(case, MANAGER), Assessment()
    if leader is not None and leader.is_healthy:
        return None
    if case.unobserved:
        _cite_generation(case, assessment, 0.45 if leader is not None or case.spec_changed_at is not None else 0.6)
    if leader is None:
        if not case.unobserved:
            return None
        assessment.missing("the Lease of kube-controller-manager was not read: some clusters hide it")
    elif not leader.holder:
        assessment.proves(
            "no instance holds the Lease kube-controller-manager", f"{leader.label} spec.holderIdentity", leader.renewed
        )
    else:
        assessment.proves(
            f"{leader.holder} has not renewed the Lease for {human_duration(leader.overdue)} past its duration",
            f"{leader.label} spec.renewTime",
            leader.renewed,
        )
    other_objects = peers(case)
    _cite_waiting(assessment, 0.3, other_objects.waiting)
    if other_objects.processed_after:
        assessment.contradicts(
            f"{other_objects.processed_after[0]} has been processed since", "managedFields of its status"
        )
    since = case.spec_changed_at
    event = last_controller_event(case, own=False) if leader is None else None
    if event is not None:
        ago = case.age(event.last)
        assessment.contradicts(
            f"{event.source} reported an event about {event.regarding} {ago} ago, so the manager works",
            f"event on {event.regarding}",
        )
    if since is not None and leader is None:
        written = manager_writes_after(case, since)
        if written:
            assessment.contradicts(f"the controller manager has written {written[0]} since", "managedFields")
        elif case.now - since > MINUTE:
            assessment.suggests(
                "the controller manager has written nothing in this namespace since then", "managedFields"
            )
    sentence = (
        f"{case.label} is not processed: the controller manager is not the leader"
        if leader is not None
        else f"the newest spec of {case.label} has not been processed, and no controller manager shows any activity"
    )
    advice = Fix(
        "Bring the controller manager back. Running pods keep running meanwhile, but failed ones are not replaced",
        (
            get("lease", "kube-controller-manager", n="kube-system", o="yaml"),
            get("pods", n="kube-system", l="component=kube-controller-manager", o="wide"),
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=100),
        ),
        "when it is back, it processes everything that has waited at once",
    )
    return assessment.finding(
        sentence, advice, [case, f"Lease/{MANAGER}"], suspect=component_down(case.evidence, MANAGER)
    )


def _cite_generation(case: Case, assessment: Assessment, weight: float) -> None:
    """Add the evidence that its newest spec has not been observed."""
    unobserved = unobserved_for(case)
    lasting = f", for {human_duration(unobserved)}" if unobserved is not None else ""
    text = f"generation {case.generation}, observed {case.observed}{lasting}"
    assessment.supports(weight, text, f"{case.label} status.observedGeneration", case.spec_changed_at)


def _cite_waiting(assessment: Assessment, weight: float, waiting: Sequence[str]) -> None:
    if waiting:
        others = f"{plural(len(waiting), 'other object')} of this kind {verb(waiting, 'waits')}"
        assessment.supports(weight, f"{others} too: {', '.join(waiting[:3])}")


_FULL = lazy_regex(
    r"database space exceeded|alarm\W+NOSPACE|NOSPACE\W+alarm|alarm raised.*NOSPACE|quota-backend-bytes.*exceed", re.I
)
_SOLVED = lazy_regex(r"alarm disarmed|disarmed.*NOSPACE", re.I)


@cause("etcd database space exceeded", "creation", "origin", needs=("pods", "events"))
def etcd_full(case: Case) -> Hypothesis | None:
    """etcd has raised the alarm NOSPACE: its database has reached its quota, so the API server can write nothing more."""
    servers = control_plane_pods(case.evidence, "etcd")
    is_server = any(s is case.obj for s in servers)
    if not is_server and not case.unhealthy_pods and not case.missing_count and not case.unobserved:
        return None
    text, where = _error_text(case)
    if not text:
        return None
    assessment = Assessment().proves(text, where)
    at = name_of(servers[0]) if servers else ""
    label = f"Pod/{at}" if at else "etcd"
    folder = "/etc/kubernetes/pki/etcd"
    login = (f"--cacert={folder}/ca.crt", f"--cert={folder}/server.crt", f"--key={folder}/server.key")
    etcdctl = kubectl("exec", at, n="kube-system").running("etcdctl", "--endpoints=https://127.0.0.1:2379", *login)
    advice = Fix(
        "Save a snapshot first. Then compact the history, defragment one member after the other, and disarm the alarm (etcdctl compact, defrag, alarm "
        "disarm). See what fills it, such as events or Secrets of old releases; --quota-backend-bytes may be at most 8 GiB",
        (etcdctl.followed_by("endpoint", "status", "-w", "table"), etcdctl.followed_by("alarm", "list")) if at else (),
        "a member does not answer while it is defragmented; a restart or a change of the API server does not help",
    )
    by = None if is_server or not at else ObjectRef("Pod", "kube-system", at)
    sentence = f"{label} takes no more writes, as its database has reached its quota: {text}"
    return assessment.finding(sentence, advice, [label, case.label] if at else [case.label], suspect=by)


def _error_text(case: Case) -> tuple[str, str]:
    """Return what a log of its pods or an event about it says of the alarm, if that still holds, and where."""
    for pod in case.pods if case.template or case.kind == "Pod" else ():
        for container in pod.containers:
            for previous in (False, True):
                lines = parse_lines(case.evidence.timed_log(pod.pod, container["name"], previous))
                last = next((w for w in reversed(lines) if _FULL.search(w.text) or _SOLVED.search(w.text)), None)
                if last is not None and not _SOLVED.search(last.text):
                    return last.text, f"log of {pod.label}, container {container['name']}"
    event = next((e for e in reversed(case.events) if e.warning and _FULL.search(e.message)), None)
    return (event.message, f"event on {event.regarding}") if event is not None else ("", "")


DEFAULT = "default-scheduler"


def _waits_for_volume(case: Case, pod: PodState) -> bool:
    """Whether the scheduler has chosen a node and waits until the pod's claims are bound there (ten minutes by default)."""
    return any(SELECTED_NODE in annotations_of(c) for c in case.pending_claims if pod in case.pods_using(c))


@cause("No scheduler handles the pod", "scheduling", needs=("pods", "leases", "events"))
def scheduler_silent(case: Case) -> Hypothesis | None:
    """No scheduler handles the pod: the scheduler is down, or the pod names one that does not exist."""
    pods = [p for p in case.in_stage("unscheduled") if p.in_stage_for(case.now, 20 * SECOND)]
    ignored = [
        p
        for p in pods
        if condition(p.pod, "PodScheduled") is None
        and scheduling_failure(case, p) is None
        and not _waits_for_volume(case, p)
    ]
    leader = leader_of(case, SCHEDULER)
    stale = leader is not None and not leader.is_healthy
    if not ignored and not (stale and pods):
        return None
    pods = ignored or pods
    pod = pods[0]
    scheduler = str(pod.spec.get("schedulerName") or DEFAULT)
    assessment = Assessment()
    if ignored:
        age = case.age(pod.since) if pod.since is not None else "some time"
        assessment.suggests(
            f"{clause(pods, 'is')} {age} old, and no scheduler has reported on it",
            f"{pod.label} status.conditions",
            pod.since,
        )
    if scheduler != DEFAULT:
        assessment.suggests(f"it names the scheduler {scheduler}", f"{pod.label} spec.schedulerName")
    elif leader is None:
        assessment.missing("the Lease of kube-scheduler was not read: some clusters hide it")
    elif stale:
        holder = (
            f"{leader.holder} has not renewed it for {human_duration(leader.overdue)} past its duration"
            if leader.holder
            else "no instance holds it"
        )
        assessment.proves(f"Lease kube-scheduler: {holder}", f"{leader.label} spec.renewTime", leader.renewed)
    else:
        assessment.contradicts(f"{leader.holder} renews the Lease kube-scheduler", f"{leader.label} spec.renewTime")
    sentence = (
        f"{clause(pods, 'is')} not scheduled: scheduler {scheduler} "
        f"{'does not exist or does not run' if scheduler != DEFAULT else 'does not work'}"
    )
    if is_from_text(pod.pod):
        sentence = f"{clause(pods, 'is')} not scheduled: the scheduler does not work, or schedulerName names one that does not run"
    advice = Fix(
        f"Check that the scheduler {scheduler} runs" + (f", or use {DEFAULT}" if scheduler != DEFAULT else ""),
        (
            get("lease", "kube-scheduler", n="kube-system", o="yaml"),
            get("pods", n="kube-system", l="component=kube-scheduler", o="wide"),
        )
        if scheduler == DEFAULT
        else (get("pods", A=True, o="wide") | grep(scheduler),),
    )
    by = component_down(case.evidence, SCHEDULER if scheduler == DEFAULT else scheduler)
    objects = [p.label for p in pods]
    if by is None and stale and (error := _last_error(case)) is not None:
        name, line = error
        assessment.notes(f"{name} says: {line[:300]}", f"log of Pod/{name}")
        sentence, objects = f"{sentence}: {name} runs, but says: {line[:300]}", [f"Pod/{name}", *objects]
        advice = Fix(f"Correct what {name} complains about", (logs(name, "kube-system"), *advice.steps[:1]))
    return assessment.finding(sentence, advice, objects, suspect=by)


def _last_error(case: Case) -> tuple[str, str] | None:
    """Return a pod of the scheduler whose log ends with an error, and that line."""
    for pod in (p for p in case.evidence.list("pods", "kube-system") if matches(p, (SCHEDULER,))):
        for line in log_of(case.evidence, pod, pod["spec"]["containers"][0]["name"])[-1:]:
            if line.level in ("error", "fatal"):
                return name_of(pod), line.text
    return None


EFFECTS = {
    "kubernetes.io/kubelet-serving": "kubectl logs and exec fail there (tls: internal error), and metrics-server gets no values",
    "kubernetes.io/kube-apiserver-client-kubelet": "the node does not join the cluster, or loses it when its old certificate expires",
}
"""What lacks without a certificate of this signer. kube-controller-manager approves only the second kind, and only for known nodes."""
NODE = "system:node:"


@cause("Kubelet CSRs are pending approval", "upkeep", needs=())
def kubelet_certificate_pending(case: Case) -> Hypothesis | None:
    """Certificates of kubelets wait for approval: without them a node does not join, or the API server gets no logs from it."""
    # Tell it the same way at each request: a kubelet makes a new one every quarter of an hour.
    signer = str(case.spec.get("signerName") or "")
    if case.kind != "CertificateSigningRequest" or case.obj not in (pending := _pending(case.evidence, signer)):
        return None
    names = sorted({str(r["spec"].get("username") or "").removeprefix(NODE) for r in pending})
    whose = some(names, 3)
    since = min(filter(None, (created_at(r) for r in pending)), default=None)
    text = f"no controller has approved or denied {case.name}"
    assessment = Assessment().proves(text, f"{case.label} status.conditions", since)
    advice = Fix(
        f"Approve them, if these are machines of yours: {whose}. For new nodes an approver such as kubelet-csr-approver does it by itself",
        (Manual(kubectl("certificate", "approve", *sorted(name_of(r) for r in pending))),),
        "with the certificate, a machine can pose as the node of that name",
    )
    sentence = f"the kubelet of {whose} waits for its certificate: {EFFECTS[signer]}"
    nodes = [f"Node/{n}" for n in names if ":" not in n]
    return assessment.finding(sentence, advice, [*nodes, case], since=since)


def _pending(evidence: Evidence, signer: str) -> list[Obj]:
    """Return the requests of kubelets to a signer that are neither approved nor denied, except those of the last minute."""
    return [
        request
        for request in evidence.list(CERTIFICATE_REQUESTS)
        if signer in EFFECTS and request["spec"].get("signerName") == signer
        if not status_of(request).get("conditions")
        if evidence.now - (created_at(request) or 0) > MINUTE
    ]
