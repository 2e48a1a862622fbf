"""Causes in the CPU, memory and other limits of a container."""

import re
from dataclasses import replace
from fractions import Fraction

from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.network.complaints import complaint_about
from quorate.diagnose.nodes.states import format_quantity
from quorate.diagnose.pods.containers import SHARE, RuntimeLimit, runtime_limit
from quorate.diagnose.pods.crashes import largest_crash, log_command, signal_of
from quorate.diagnose.pods.probes import TOO_SLOW, events_about
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.telemetry import DEGRADED, signs_about, troubled_callers
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.objects import all_containers_in, annotations_of, containers_in, resources_of, status_of
from quorate.kube.pod import condition
from quorate.kube.quantity import add, parse
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, kubectl, placeholder
from quorate.model.events import transition_at
from quorate.model.fix import Fix, Remedy, set_resources
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE

RESTARTS = "the change restarts all pods, also those that still serve"


def _limit(container: Obj, resource: str = "memory") -> str:
    return str(resources_of(container, "limits").get(resource) or "")


def _runtime(case: Case, container: Obj) -> RuntimeLimit | None:
    return runtime_limit((s for s in case.settings if s.container in ("", container.get("name"))), _limit(container))


def _raise_memory(case: Case, pod: PodState, summary: str, to: str = "", *, request: bool = True) -> Fix:
    """Return the advice to set the memory limit of the pod's container, by default to twice as much."""
    limit = _limit(pod.container_spec())
    to = to or (add(limit, limit) if limit else placeholder("more"))
    patch = set_resources(case.obj, pod.container, limits={"memory": to}, requests={"memory": to} if request else {})
    values = (f"memory={to}", f"requests.memory={to}")[: 1 + request]
    remedy = Remedy("resources", case.label, (("resource", "memory"), ("container", pod.container)), values)
    risk = f"{RESTARTS}; one whose node has no room for the request stays Pending"
    return Fix(summary, (patch, *([log_command(case, pod)] if pod.exit else [])), risk, () if pod.init else (remedy,))


@cause("The container runs out of memory", "run", needs=("pods", "events"))
def crash_out_of_memory(case: Case) -> Hypothesis | None:
    """A container is killed repeatedly because it runs out of memory."""
    crash = largest_crash(case, lambda c: c.ended_by == "memory", with_init=True)
    crash = crash or largest_crash(case, lambda c: c.ended_by == "signal" and signal_of(c.exit) == 9, with_init=True)
    if crash is None:  # The kernel or a person may say it where the end of the container was not seen.
        problem = logged(case, "memory-limit")
        return (
            problem.explained(RESTARTS)
            if problem and (not problem.first.exit or problem.first.exit.code == UNKNOWN_EXIT_CODE)
            else None
        )
    pod, container, assessment = crash.first, crash.first.container_spec(), crash.assess()
    limit, objects = _limit(container), [p.label for p in crash.pods]
    if crash.ended_by == "memory":
        assessment.proves(f"the kubelet reports OOMKilled{limit and f'; its memory limit is {limit}'}", pod.status_path)
    else:
        assessment.missing("SIGKILL without the reason OOMKilled: something else may have killed it")
    sentence = f"{clause(crash.pods, 'crashes')}: {'init ' if pod.init else ''}container {pod.container} uses more memory than "
    sentence += f"its limit of {limit}" if limit else "the node has left"
    defaults = annotations_of(pod.pod).get("kubernetes.io/limit-ranger") or ""
    if re.search(rf"memory[\w, -]* limit for (?:init )?container {re.escape(pod.container)}(?:;|$)", defaults):
        sentence += ", which is the default of a LimitRange: it has no limit of its own"
    summary = "Raise the memory limit (and request) above what it needs, or reduce its memory use. Begin with twice the limit, and look at what it then uses"
    advice = _raise_memory(case, pod, summary)
    if limit and (own := _runtime(case, container)) and own.size > SHARE * parse(limit):
        sentence += f", as its {own.what} may grow to {format_quantity('memory', Fraction(own.size))} ({own.text} in {own.setting.where})"
        objects.append(own.setting.holder)
        summary = f"Let its {own.what} take at most three quarters of the limit, or raise the limit above it"
        # A share would fill a higher limit, too.
        advice = Fix(summary) if own.is_share else _raise_memory(case, pod, summary, f"{own.size * 3 // 2 >> 20}Mi")
    return assessment.finding(sentence, advice, objects, depth="reason" if crash.ended_by == "memory" else "mechanism")


@cause("The application runtime is out of memory", "run", "mechanism")
def heap_exhausted(case: Case) -> Hypothesis | None:
    """The runtime of an application has no memory left, or one of its processes is killed for it, while the container is not."""
    problem = logged(case, "out-of-memory")
    if problem is None:
        return None
    pod, limit = replace(problem.first, container=problem.container), _limit(problem.spec)
    if found := problem.explained():
        if not limit or "memory limit" not in problem.message.meaning:
            return found
        advice = _raise_memory(case, pod, found.advice.title)
        return replace(found, sentence=f"{found.sentence} (the limit is {limit})", advice=advice, depth="reason")
    own = _runtime(case, problem.spec)
    bounds = ", ".join(filter(None, (own.text if own else "", limit and f"memory limit {limit}")))
    sentence = f"{problem.state}: the runtime in container {pod.container} is out of memory{bounds and f' ({bounds})'}"
    summary = "Give the runtime more memory (such as by -Xmx or --max-old-space-size), and the container a limit above that. If its use only grows, it has a leak"
    return problem.assess().finding(sentence, Fix(summary, _raise_memory(case, pod, summary).steps[:1], RESTARTS))


_TOO_LOW = lazy_regex(
    r"(?i)memory limit.*(?:too low|at least)|init was OOM-killed|minimum memory limit|memory\.(?:max|limit_in_bytes)"
)
_OF_RUNTIME = lazy_regex(
    r"(?i)^(?!.*(?:not found|no such file|denied|format error|mount)).*(?:memory|OOM|OCI runtime|runc|crun|cgroup|shim task|container (?:init|process|create))"
)


@cause("The memory limit is too low to start the container", "start", needs=("pods", "events"))
def memory_limit_too_low(case: Case) -> Hypothesis | None:
    """The memory limit is too low even to create the container or the pod's sandbox; mostly its unit is wrong."""
    for pod in case.in_stage("creating", "init", "config", "crashing"):
        smallest = min(all_containers_in(pod.spec), key=lambda c: parse(_limit(c) or "1Ei"), default={})
        name, limit = smallest.get("name", pod.container), _limit(smallest)
        # With so little the runtime dies at any step, and its message names only that step.
        telling = _OF_RUNTIME if limit and parse(limit) < parse("12Mi") else _TOO_LOW
        events = [e.message for e in reversed(case.events_of(pod.pod, "FailedCreatePodSandBox", "Failed"))]
        if stated := next(filter(telling.search, (*events, pod.message, pod.exit.message if pod.exit else "")), ""):
            assessment = Assessment(case, pod).proves(stated, pod.label, pod.since)
            sentence = (
                f"{pod.name} cannot start: the memory limit of {name}, {limit or 'not known'}, is too low to create it"
            )
            meant = f"{limit.removesuffix('m')}Mi" if re.fullmatch(r"\d{2,5}m?", limit) else "512Mi"
            summary = "Raise the memory limit to what the application needs. The unit may be wrong: Mi instead of Gi, m (thousandths), or none"
            is_same = resources_of(smallest, "requests").get("memory") == limit
            advice = _raise_memory(case, replace(pod, container=name), summary, meant, request=is_same)
            return assessment.finding(sentence, advice)
    return None


LOW_CPU = parse("100m")
_LATE = lazy_regex(
    r"(?i)^(?!.*(?:\bdial|connect(?:ing| timed ?out|Timeout| ETIMEDOUT))).*(?:deadline exceeded|time(?:d )?out)"
)
"""An answer that came too late. The kernel accepts a connection, however little cpu the process gets."""


@cause("CPU throttling: the CPU limit is too low", "run", needs=("pods", "events", "services"))
def cpu_limit_low(case: Case) -> Hypothesis | None:
    """The cpu limit of a container is so low that it is throttled: probes and callers time out, though nothing else is wrong."""
    pods = case.in_stage("unready", "crashing", "ready")[:3] if case.has_pods else []
    for pod in (replace(p, container=c["name"]) for p in pods for c in p.containers):
        limit = _limit(pod.container_spec(), "cpu")
        if not limit or parse(limit) > LOW_CPU:
            continue
        events = [e for e in events_about(case, pod, "Unhealthy") if TOO_SLOW.search(e.message)]
        late = [e for e in events if pod.stage != "ready" or (e.count > 2 and case.now - e.last < 10 * MINUTE)]
        complaints = (
            complaint_about(case.evidence, w, call, "refused") for s in case.services for w, call in case.callers_of(s)
        )
        if seen := late[-1] if late else next((c for c in complaints if c and _LATE.search(c.text)), None):
            assessment = Assessment(pod, case).suggests(seen)
            top = kubectl("top", "pod", pod.name, n=case.namespace, containers=True)
            more = set_resources(case.obj, pod.container, limits={"cpu": "500m"})
            advice = advice_with_rollback(
                case, "Raise or remove the cpu limit; kubectl top shows whether it is reached", top, more
            )
            sentence = f"{pod.name} answers too late: container {pod.container} is throttled at {limit} of a cpu"
            return assessment.finding(sentence, advice)
    return None


RESOURCES = {"cpu-throttled": "cpu", "memory-nearly-full": "memory"}
"""Limits that many workloads touch without harm: they count if requests suffer at the same time."""


@cause("A limit has been reached", "run", "mechanism", needs=("services", "pods", "persistentvolumeclaims"))
def limit_reached(case: Case) -> Hypothesis | None:
    """Alerts or metrics show that a workload has reached a limit: CPU, memory, its volume, or its connections."""
    signs = signs_about(case)
    sign = min((s for s in signs if s.kind not in DEGRADED), key=lambda s: s.kind in RESOURCES, default=None)
    if sign is None or not case.template:
        return None
    assessment, sentence = Assessment().suggests(sign.text, "metrics", sign.since), f"{case.label}: {sign.text}"
    if sign.kind not in RESOURCES:
        summary = "Find out which client holds the connections, and limit its pool; a higher maximum needs more memory"
        is_volume = sign.kind == "volume-nearly-full"
        return assessment.finding(
            sentence, Fix("Free space on its volume, or expand the claim" if is_volume else summary)
        )
    harm = [s.text for s in signs if s.kind in DEGRADED][:1]
    harm += [f"{caller} is slow or fails at the same time" for caller in troubled_callers(case)[:3]]
    for text in harm:
        assessment.suggests(text, "metrics")
    resource = RESOURCES[sign.kind]
    container = next((c for c in containers_in(case.pod_spec) if sign.labels.get("container") in (None, c["name"])), {})
    limit = _limit(container, resource)
    more = [set_resources(case.obj, container["name"], limits={resource: add(limit, limit)})] if limit else []
    advice = Fix(f"Raise its {resource} limit, or run more replicas", tuple(more), RESTARTS)
    sentence += f"; the {resource} limit of {container['name']} is {limit}" if limit else ""
    return assessment.finding(sentence, advice, severity="problem" if harm or case.unhealthy_pods else "notice")


RESIZES = {
    "Deferred": "has not that much left now, so the resize is deferred",
    "Infeasible": "can never give it that, so the resize is infeasible",
    "Error": "fails to do it",
}


@cause("A pod cannot be resized in place", "upkeep", needs=SCHEDULING)
def resize_pending(case: Case) -> Hypothesis | None:
    """A running pod was to get other resources in place, and its node cannot give them now, or never."""
    for pod in (p for p in case.pods if p.stage != "terminating"):
        # A condition since 1.33, a field before.
        found = condition(pod.pod, "PodResizePending") or condition(pod.pod, "PodResizeInProgress") or {}
        reason, since = found.get("reason") or status_of(pod.pod).get("resize"), transition_at(found)
        if found.get("status") == "False" or (reason not in RESIZES and found.get("type") != "PodResizePending"):
            continue
        wanted = "; ".join(f"{c['name']}: {_amounts(c)}" for c in pod.containers)
        summary = "Ask for less, or run the pod on a node with more room. The pod runs on as it was: nothing is urgent"
        advice = Fix(summary, (describe("node", pod.node),), "to delete the pod interrupts what it serves")
        assessment = Assessment(pod, case).proves(found.get("message") or str(reason), f"{pod.label} status", since)
        sentence = f"{pod.name} was to get {wanted} in place, and its node {pod.node} {RESIZES.get(str(reason), 'has no room for it')}"
        is_new = reason == "Deferred" and since is not None and case.now - since < MINUTE
        return assessment.finding(sentence, advice, severity="notice" if is_new else "problem")
    return None


def _amounts(container: Obj) -> str:
    found = resources_of(container, "requests") or resources_of(container, "limits")
    return ", ".join(f"{amount} {name}" for name, amount in sorted(found.items()))
