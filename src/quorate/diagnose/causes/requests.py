"""Ready pods whose requests fail or are slow. The search goes on at the servers that they call, and at their node."""

from collections.abc import Iterator

from quorate.diagnose.case import Case, names, per_case
from quorate.diagnose.causes import cause
from quorate.diagnose.graph import targets
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.patterns import Pattern, patterns_of
from quorate.diagnose.logs.problems import logged_problems
from quorate.diagnose.logs.trouble import lasting_errors, slowdown_of
from quorate.diagnose.network.calls import all_callers_of
from quorate.diagnose.selection import unique
from quorate.diagnose.target import workloads
from quorate.diagnose.telemetry import DEGRADED, limited_neighbour, signs_about, troubled_callers
from quorate.diagnose.workload import ROLLED_OUT, pods_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, name_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, get, kubectl, quorate
from quorate.model.components import network_down_on
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, Manual, ObjectRef, Step
from quorate.model.logs.messages import messages_of
from quorate.model.pod_state import PodState

MAX_PODS = 2
TELLING = 16
"""Shorter messages are found in others by chance."""
ANSWERED = lazy_regex(
    r"(?i)\b50\d\b(?! ?m?s\b)|internal server error|server error|code = (?:Internal|Unknown)|\bINTERNAL\b|StatusCode\W+Internal"
)
"""How a caller says that it was answered with an error."""
UNANSWERED = lazy_regex(r"(?i)timed? ?out|no route to host|unreachable")
"""Packets are lost on the way. A refusal is the answer of a server."""


def servers_called(case: Case) -> list[ObjectRef]:
    """Return the Services that it calls and their workloads: first those with failing pods, then by their first alert."""
    servers = [case.other(server) for server in case.called_servers() if server is not case.obj]
    servers.sort(key=lambda s: (not s.unhealthy_pods, _first_sign(s)))
    services = [ObjectRef.of(service) for service in targets(case.evidence, case.obj, "calls")]
    neighbour = limited_neighbour(case)
    return [*dict.fromkeys((*(s.ref for s in servers), *services, *([neighbour.ref] if neighbour else ())))]


def _first_sign(case: Case) -> int:
    return min((s.since for s in signs_about(case) if s.since is not None), default=case.now)


def _look_into(case: Case, log: Step) -> tuple[Step, ...]:
    history = kubectl("rollout", "history", case.resource, n=case.namespace)
    return (log, history) if case.kind in ROLLED_OUT else (log,)


@cause("Requests fail in a ready application", "requests", "message", needs=("pods", "services"))
def requests_fail(case: Case) -> Hypothesis | None:
    """Ready pods repeat an error that no known phrase explains, and their work suffers from it."""
    found = _failure(case)
    if found is None:
        return None
    assessment, pod, container, text = found
    summary = f"Look at what this line names. If it began with a new version or setting of {case.name}, go back to the one before"
    advice = Fix(summary, _look_into(case, case.show_logs(pod.name, container, tail=100)))
    sentence = f"{case.label} is ready, but its log repeats: {text[:400]}"
    return assessment.finding(sentence, advice, [case, pod], candidates=servers_called(case))


@per_case
def _failure(case: Case) -> tuple[Assessment, PodState, str, str] | None:
    """Return the evidence, and the pod, container and line, of an error that its callers get or that stops its work."""
    if case.kind not in (*WORKLOADS, "Pod") or case.unhealthy_pods:
        return None
    answers = _error_answers(case)
    for pod, container, pattern in _patterns(case) if answers else ():
        # What it logs itself and its callers repeat has begun here, or has come through here.
        caller = next((name for name, text in answers if pattern.line.text in text), "")
        if caller and len(pattern.line.text) >= TELLING:
            assessment = Assessment().suggests(
                f"its log says: {pattern.text[:300]}", f"log of {pod.label}", pattern.first_at
            )
            return assessment.suggests(f"{caller} is answered with the same words"), pod, container, pattern.text
    error = next((e for e in lasting_errors(case) if e.stops_work or answers), None)
    if error is None:
        return None
    assessment = Assessment().suggests(error)
    if error.replaces:
        assessment.notes(f"it has taken the place of the usual line: {error.replaces[:200]}", error.where)
    for name, text in answers[:2]:
        assessment.notes(f"{name} is answered with errors: {text[:200]}", f"log of {name}")
    return assessment, error.pod, error.container, error.pattern.text


def _patterns(case: Case) -> Iterator[tuple[PodState, str, Pattern]]:
    for pod in case.in_stage("ready")[:MAX_PODS]:
        for container in pod.containers:
            found = patterns_of(case.evidence, pod.pod, container["name"])
            yield from ((pod, container["name"], pattern) for pattern in reversed(found))


def _error_answers(case: Case) -> list[tuple[str, str]]:
    """Return the names of the callers that are answered with errors, with the last line that says so."""
    callers = unique(w for s in case.services for w, _ in all_callers_of(case.evidence, s) if w is not case.obj)
    return [(name_of(caller), text) for caller in callers if (text := _answered(case.evidence, caller))]


@remembered
def _answered(evidence: Evidence, caller: Obj) -> str:
    logs = ((pod, c["name"]) for pod in pods_of(evidence, caller)[:MAX_PODS] for c in containers_in(pod["spec"]))
    patterns = (p for pod, container in logs for p in reversed(patterns_of(evidence, pod, container)))
    return next((p.text for p in patterns if ANSWERED.search(p.text)), "")


@cause("High latency, errors or packet loss", "requests", "message", needs=("pods", "services"))
def service_degraded(case: Case) -> Hypothesis | None:
    """Alerts, metrics or the durations in its log show that a workload is slow or fails. Along its calls, the last one that does is named."""
    signs = [s for s in signs_about(case) if s.kind in DEGRADED] if case.template else []
    slowdown = slowdown_of(case)
    if not signs and slowdown is None:
        return None
    assessment = Assessment()
    for sign in {s.text: s for s in signs}.values():
        assessment.suggests(sign.text, "metrics", sign.since)
    if slowdown is not None:
        assessment.suggests(slowdown)
    if callers := troubled_callers(case):
        assessment.notes(f"its callers have trouble as well: {', '.join(callers[:3])}")
    log = case.show_logs(case.resource, all_containers=True, since="1h", tail=100)
    advice = Fix(
        "Find out what it waits for since then; more replicas of its callers will not help", _look_into(case, log)
    )
    return assessment.finding(
        f"{case.label}: {assessment.supporting[0].message}", advice, candidates=servers_called(case)
    )


@cause("Only the pods on one node reach no servers", "run", needs=("pods", "nodes"))
def node_network_broken(case: Case) -> Hypothesis | None:
    """Pods of several workloads time out on one node, and their twins on other nodes do not: kube-proxy or the network of that node."""
    failing = _cut_off(case)
    if len(nodes := {p.node for p in failing}) != 1 or network_down_on(case.evidence, node := nodes.pop()):
        return None
    others = (case.other(w) for w in workloads(case.evidence, case.namespace))
    affected = [pods for other in others if (pods := _cut_off(other))]
    if len(affected) < 2 or any(p.node != node for pods in affected for p in pods):
        return None
    pods = [pod for pods in affected for pod in pods]
    assessment = Assessment(f"Node/{node}", *failing).suggests(f"{names(pods)} time out, and all run on {node}")
    assessment.notes("the pods of the same workloads on other nodes do not")
    advice = Fix(
        f"Check kube-proxy and the network plugin on {node}. Meanwhile quorate drain cordons it, and moves the pods that can go",
        (
            get("pods", n="kube-system", o="wide", field_selector=f"spec.nodeName={node}"),
            describe("node", node),
            Manual(quorate("drain", node)),
        ),
        "the servers are well: do not restart them or roll them back",
    )
    return assessment.finding(f"the pods on {node}, and no others, do not reach the servers that they call", advice)


@per_case
def _cut_off(case: Case) -> list[PodState]:
    """Return its pods whose connections time out, if the log of a ready twin was read and says nothing of the kind."""
    if not targets(case.evidence, case.obj, "calls") or not any(
        p.kind in ("refused", "unresolved") for p in logged_problems(case)
    ):
        return []
    logs = {p.name: [c["name"] for c in p.containers if case.log_of(p, c["name"])] for p in case.pods[:10]}
    pods = [p for p in case.pods[:10] if logs[p.name]]
    failing = [
        p
        for p in pods
        if any(UNANSWERED.search(m.text) for c in logs[p.name] for m in messages_of(case.evidence, p.pod, c))
    ]
    return failing if any(p.stage == "ready" and p not in failing for p in pods) else []
