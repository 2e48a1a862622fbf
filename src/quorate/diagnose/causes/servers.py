"""Causes at a server that the workload calls."""

import re
from collections.abc import Mapping

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import expansion
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, most_certain
from quorate.diagnose.logs.faults import Fault, fault_of, faults_of
from quorate.diagnose.logs.problems import STILL, logged_problems
from quorate.diagnose.network.calls import Call, is_awaited, pod_serving, servers_called, uses_host_network
from quorate.diagnose.network.complaints import complaint_about
from quorate.diagnose.pods.full_volume import full_volume
from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.objects import annotations_of, containers_in, label_of, name_of, resources_of
from quorate.kube.pod import is_ready
from quorate.kube.quantity import add, parse
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Step, set_annotations, set_resources
from quorate.model.logs.messages import log_of, may_say
from quorate.software.configuration import server_first

_UNSERVED = ("refused", "unresolved", "no-leader", "too-many-connections")
_LASTING = ("refused", "connection-gone", "no-leader", "read-only", "server-error", "pool-empty")
"""What clients say of a server in trouble, whatever that is."""


@cause("An upstream server is unavailable", "run", "mechanism", needs=CALLERS)
def server_unavailable(case: Case) -> Hypothesis | None:
    """A workload does not reach a server that it calls, because that one has a problem itself."""
    # Name the server. The diagnosis then looks there, and drops this finding if nothing is wrong with it.
    by_call = most_certain(*(_along(case, call) for call in case.service_calls), _on_node(case))
    fault = next((f for f in faults_of(case) if f.problem.kind in _LASTING and f.server is not None), None)
    if fault is None or fault.server is None or (by_call is not None and by_call.caused_by == fault.server.ref):
        return by_call
    sentence = f"{case.label} fails in what it asks of {fault.server.label}: {fault.problem.text[:300]}"
    by_log = fault.problem.assess().finding(sentence, objects=[case, fault.server], caused_by=fault.server.ref)
    return most_certain(by_call, by_log)


def _along(case: Case, call: Call) -> Hypothesis | None:
    assert call.service is not None
    complaint = complaint_about(case.evidence, case.obj, call, *_UNSERVED)
    service = ObjectRef("Service", call.namespace, call.name)
    server = next((ObjectRef.of(s) for s in case.servers_of(call.service) if s is not case.obj), service)
    is_needed = is_awaited(case.evidence, case.obj, call) and call.service["spec"].get("selector")
    is_down = (server != service or is_needed) and not case.ready_behind(call.service)
    waits, assessment = case.in_stage("unready", "crashing", "init"), Assessment()
    if complaint is not None and (waits or is_down or complaint.message.lines_after <= STILL):
        assessment.proves(complaint)
    elif not waits or (not is_down and logged_problems(case)):
        return None
    elif not is_down:
        server = service  # Where no log gives a reason, only a Service that leads nowhere is one.
    down = f", and no pod of Service {call.name} is ready" if is_down else ""
    assessment.suggests(f"{call.where} says {call.text}{down}", service.label)
    # The Service comes first: a wrong port there explains why ready pods are not reached. Else they may fail themselves.
    return assessment.finding(
        f"{case.label} does not reach {call.text}",
        objects=[case, (server if is_down else service).label],
        caused_by=server,
        suspect=None if is_down else service,
    )


def _on_node(case: Case) -> Hypothesis | None:
    """Name the server that fails on the network of the node: etcd for the API server, which the scheduler and others need."""
    for pod in [p for p in case.in_stage("crashing", "unready", "init") if uses_host_network(p.pod)][:1]:
        named = [p for p in logged_problems(case) if p.kind in _UNSERVED and p.named("port")]
        addresses = [(p.named("host"), int(p.named("port")), p.assess()) for p in named]
        addresses += [(host, port, Assessment()) for host, port in servers_called(case.evidence, pod.pod)]
        for host, port, assessment in addresses:
            server = pod_serving(case.evidence, pod.pod, host, port)
            if server is not None and not is_ready(server):
                ref = ObjectRef.of(server)
                assessment.suggests(f"{ref.name}, which listens on port {port} of the node, is not ready", ref.label)
                sentence = f"{pod.name} does not reach {ref.name} on port {port}"
                return assessment.finding(sentence, objects=[pod, server], caused_by=ref)
    return None


_SIZE = lazy_regex(r"(?i)(\d+)([kmgt]?)(i?b?)")
_DISK = lazy_regex(r"(?i)\b(?:disk|volume|watermark|no space)\b")


@cause("A server is full and rejects writes", "run", needs=CALLERS)
def server_full(case: Case) -> Hypothesis | None:
    """A server has no memory or disk left for further data and refuses writes, while its pods stay ready: a full cache, a queue with an alarm."""
    fault = fault_of(case, "full")
    if fault is None or fault.server is None:
        return None
    server = fault.server
    stopped = [c for s in server.services for w, _ in server.callers_of(s) if not (c := server.other(w)).desired]
    because = "".join(f"{c.label}, which may be what empties it, is scaled to 0" for c in stopped[:1])
    fix = fault.fix(*_enlarge(fault, server))
    claims = [label_of(claim) for claim in _full_claims(fault, server)]
    what = f"{fault.what}, on {', '.join(claims[:3])}" if claims else ""
    return fault.finding(what, fix, [*claims, server, *server.pods], because=because)


def _full_claims(fault: Fault, server: Case) -> list[Obj]:
    """Return the PVCs that are known to be full: in the pods that the message names, else in those that log it."""
    if not _DISK.search(fault.problem.text):
        return []
    problem = fault.echo or fault.problem
    words = re.findall(r"[\w-]+", problem.text)
    named = [pod for pod in server.pods if pod.name in words]
    pods = named or [pod for pod in server.pods if pod.label in problem.labels]
    is_located = bool(pods) or len(server.pods) == 1
    claims = []
    for pod in pods or server.pods:
        container = next(iter(server_first(pod.spec)), {})
        full = full_volume(server.evidence, pod.pod, container, problem.message)
        if full and full.claim and (is_located or (server.namespace, full.claim) in server.evidence.volume_stats):
            claims.append(server.claim_named(full.claim))
    return [claim for claim in claims if claim]


def _enlarge(fault: Fault, server: Case) -> list[Step]:
    """Return the steps that double its full volumes, or its own limit and, if need be, that of its container."""
    if _DISK.search(fault.problem.text):
        return [
            step
            for c in _full_claims(fault, server)
            for step in expansion(c, server.class_named(storage_class_name(c)))
        ]
    limit, container = fault.setting, next(iter(containers_in(server.pod_spec)), {})
    # With a procedure of its own, such as an alarm to clear, a restart does not end it. Without a volume it loses the data.
    is_enough = not fault.problem.phrase.advice and (server.claims or server.kind != "StatefulSet")
    if limit is None or not is_enough or not (size := _SIZE.fullmatch(limit.value)):
        return []
    written = next(s for s in server.settings if s.where == limit.where and limit.value in s.value)
    steps = [*correct_setting(server, written, limit.value, f"{2 * int(size[1])}{size[2]}{size[3]}").steps]
    memory = resources_of(container, "limits").get("memory")
    # A server needs half as much again as its data.
    if memory and parse(memory) < 3 * int(size[1]) << 10 * " kmgt".index(size[2].lower() or " "):
        steps.insert(0, set_resources(server.obj, container["name"], limits={"memory": add(memory, memory)}))
    return steps


@cause("Requests are rate-limited by a server", "run", needs=CALLERS)
def rate_limited(case: Case) -> Hypothesis | None:
    """A server of the cluster refuses requests, because its own settings allow only so many."""
    fault = fault_of(case, "too-many-requests")
    if fault is None or fault.setting is None or fault.server is None:
        return None
    return fault.finding(fix=fault.fix(fault.server.show(fault.setting.holder.lower(), o="yaml")))


_LIMITS = {
    "client intended to send too large body": "proxy-body-size",
    "upstream sent too big header": "proxy-buffer-size",
}
"""What an ingress controller logs, and the annotation with the limit."""
_HOST = lazy_regex(r'\b(?:host: "|server: )([\w.-]+)')


@cause("Requests are larger than the Ingress allows", "requests", needs=("ingresses", "pods"))
def request_too_large(case: Case) -> Hypothesis | None:
    """An ingress controller refuses requests of an Ingress, because they or the answers are larger than it allows."""
    hosts = [str(rule.get("host")) for rule in case.spec.get("rules") or ()] if case.kind == "Ingress" else []
    for host, name in ((host, name) for host in hosts for name in _LIMITS.values()):
        lines = _too_large(case.evidence).get((host, name), [])
        if len(lines) < 3:  # A single one may be somebody's mistake.
            continue
        annotation = f"nginx.ingress.kubernetes.io/{name}"
        assessment = Assessment().proves(f"{lines[-1][:300]} ({len(lines)} times)", "log of the ingress controller")
        if limit := annotations_of(case.obj).get(annotation):
            assessment.contradicts(f"somebody has set the limit to {limit}: it may be meant so", case.label)
        largest = max(map(int, re.findall(r"body: (\d+) bytes", " ".join(lines))), default=0)
        size = f"{2 * largest // 10**6 + 1}m" if largest else "16k"
        fix = Fix(
            f"Raise {name} to what the application itself allows", (set_annotations(case.ref, {annotation: size}),)
        )
        sentence = f"the ingress controller refuses what is too large for {host}: {name} is {limit or 'not set'}"
        return assessment.finding(sentence, fix)
    return None


@remembered
def _too_large(evidence: Evidence) -> Mapping[tuple[str, str], list[str]]:
    """Return the lines of all ingress controllers that say so, by host and annotation."""
    found: dict[tuple[str, str], list[str]] = {}
    for pod, container in ((p, c) for p in evidence.list("pods") for c in containers_in(p["spec"])):
        if "ingress" in f"{name_of(pod)} {container.get('image')}" and may_say(
            evidence, pod, container["name"], _LIMITS
        ):
            for text in (line.text for line in log_of(evidence, pod, container["name"])):
                for key in {
                    (h, name) for message, name in _LIMITS.items() if message in text for h in _HOST.findall(text)
                }:
                    found.setdefault(key, []).append(text)
    return found
