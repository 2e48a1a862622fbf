"""A workload does not reach a server that it calls, because that one has a problem itself."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import Call, calls_of, is_awaited
from quorate.diagnose.connections.complaints import complaint_about
from quorate.diagnose.connections.hints import hint_about
from quorate.diagnose.connections.host_network import pod_serving, servers_called, uses_host_network
from quorate.diagnose.connections.listening import ready_behind, servers_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import assess, logged_problems
from quorate.kube.pod import is_ready
from quorate.model.fix import ObjectRef

ID = "server-unavailable"
TITLE = "A server that it calls is not available"
NEEDS = ("services", "pods", "configmaps")
EXPLAINS = (
    "name-unresolved",
    "crash-application",
    "crash-command",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "start-silent",
    "logged-error",
)


def detect(case: Case) -> Hypothesis | None:
    """Name the server. The diagnosis then looks there, and drops this finding if nothing is wrong with it."""
    calls = [c for c in calls_of(case.evidence, case.obj) if c.service is not None]
    found = [*(_assess(case, c) for c in calls), _on_node(case)]
    return max((f for f in found if f is not None), key=lambda f: f.confidence, default=None)


def _assess(case: Case, call: Call) -> Hypothesis | None:
    assert call.service is not None
    complaint = complaint_about(
        case.evidence, case.obj, call, "refused", "unresolved", "no-leader", "too-many-connections"
    )
    servers = [s for s in servers_of(case.evidence, call.service) if s is not case.obj]
    is_awaited_ = is_awaited(case.evidence, case.obj, call) and bool(call.service["spec"].get("selector"))
    is_down = (bool(servers) or is_awaited_) and not ready_behind(case.evidence, call.service)
    waits = bool(case.in_stage("unready", "crashing", "init"))
    hint = hint_about(case.evidence, case.obj, call) if complaint is None else None
    if complaint is None and hint is None and not (is_down and waits):
        return _by_its_service(case, call) if waits else None
    assessment = Assessment()
    if hint is not None:
        assessment.supports(0.6, hint.text, hint.where, hint.message.since)
    if complaint is not None:
        assessment.supports(0.8, complaint.text, complaint.where, complaint.message.since)
    if is_down:
        assessment.supports(
            0.6, f"{call.where} says {call.text}, and no pod of Service {call.name} is ready", f"Service/{call.name}"
        )
    if is_down and is_awaited_:
        assessment.supports(0.6, "an init container waits for it", case.label)
    server, service = (
        ObjectRef(o["kind"], call.namespace, o["metadata"]["name"])
        for o in (*servers[:1], call.service, call.service)[:2]
    )
    # The Service comes first: a wrong port there explains why ready pods are not reached. Else they may fail themselves.
    return assessment.finding(
        ID,
        TITLE,
        f"{case.label} {'fails in what it asks of' if hint is not None and not is_down else 'does not reach'} {call.text}",
        objects=[case.label, (server if is_down else service).label],
        caused_by=server,
        suspect=None if is_down else service,
    )


def _by_its_service(case: Case, call: Call) -> Hypothesis | None:
    """Suspect the Service, where the log does not say in known words why the pods fail: it holds only if that leads nowhere."""
    if logged_problems(case):
        return None
    service = ObjectRef("Service", call.namespace, call.name)
    assessment = Assessment().supports(0.6, f"{call.where} says {call.text}", call.address.setting.holder)
    sentence = f"{case.label} does not reach {call.text}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, service.label], caused_by=service)


def _on_node(case: Case) -> Hypothesis | None:
    """Name the server that fails on the network of the node: etcd for the API server, which the scheduler and others need."""
    pod = next((p for p in case.in_stage("crashing", "unready", "init") if uses_host_network(p.pod)), None)
    if pod is None:
        return None
    logged = [p for p in logged_problems(case) if p.message.kind in ("refused", "no-leader") and p.named("port")]
    addresses = [(p.named("host"), int(p.named("port")), p) for p in logged]
    for host, port, problem in (*addresses, *((h, n, None) for h, n in servers_called(case.evidence, pod.pod))):
        server = pod_serving(case.evidence, pod.pod, host, port)
        if server is None or is_ready(server):
            continue
        name = server["metadata"]["name"]
        assessment = assess(case, problem) if problem is not None else Assessment()
        assessment.supports(0.7, f"{name}, which listens on port {port} of the node, is not ready", f"Pod/{name}")
        subject = ObjectRef("Pod", server["metadata"].get("namespace", ""), name)
        sentence = f"{pod.name} does not reach {name} on port {port}"
        return assessment.finding(ID, TITLE, sentence, objects=[pod.label, subject.label], caused_by=subject)
    return None
