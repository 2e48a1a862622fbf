"""Causes in the CPU, memory and other limits of a container."""

import re
from dataclasses import replace
from fractions import Fraction

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.cluster.admission import has_default_limit
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.network.complaints import complaint_about
from quorate.diagnose.nodes.states import format_quantity
from quorate.diagnose.pods.containers import SHARE, UNITS, leaves_too_little, runtime_limit
from quorate.diagnose.pods.crashes import largest_crash, log_command
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.telemetry import DEGRADED, signs_about, troubled_callers
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import (
    WORKLOADS,
    all_containers_in,
    annotations_of,
    command_words,
    containers_in,
    name_of,
    resources_of,
    status_of,
)
from quorate.kube.pod import condition
from quorate.kube.quantity import add, compare, parse
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, kubectl, placeholder
from quorate.model.events import transition_at
from quorate.model.fix import Fix, Patch, Remedy, Step, patch_pod_spec, set_env, set_resources
from quorate.model.measurements import Sign
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE, is_from_text
from quorate.software.log_phrases import GENERAL

LOW = "100m"
"""Runtimes such as Java need about a whole cpu for some seconds to start; with a tenth they take ten times as long."""
TINY = "25m"
"""Hardly any server answers its probes in time with so little."""
LATE = ("deadline exceeded", "timeout", "timed out")
UNCONNECTED = lazy_regex(
    r"\bdial(?:ing| tcp)|connect(?: timed ?out|Timeout| ETIMEDOUT)|(?:while|timeout) connecting", re.I
)
"""The kernel accepts a connection, however little cpu the process gets."""


@cause("CPU throttling: the CPU limit is too low", "run", needs=("pods", "events", "services"))
def cpu_limit_low(case: Case) -> Hypothesis | None:
    """The cpu limit of a container is so low that it is throttled: probes and callers time out, though nothing else is wrong."""
    if not case.has_pods:
        return None
    for pod in [p for p in case.pods if p.stage in ("unready", "crashing", "ready")][:3]:
        for container in pod.containers:
            limit = str(resources_of(container, "limits").get("cpu") or "")
            if not limit or compare(limit, LOW) > 0:
                continue
            name, events = container["name"], case.events_of(pod.pod, "Unhealthy")
            late = [
                e for e in events if any(word in e.message for word in LATE) and (pod.stage != "ready" or e.count > 2)
            ]
            calls = [(w, c) for s in case.services for w, c in case.callers_of(s)]
            complaints = [
                c for w, call in calls if (c := complaint_about(case.evidence, w, call, "refused")) and _is_late(c.text)
            ]
            if not late and not complaints:
                continue
            tiny = compare(limit, TINY) <= 0
            place = f"{case.label} spec.containers[{name}].resources"
            assessment = Assessment().supports(
                0.7 if tiny else 0.4, f"container {name} may use {limit} of a cpu", place
            )
            if late:
                assessment.suggests(f"{late[-1].message.strip()[:200]}", f"event on {pod.label}", late[-1].first)
            for complaint in complaints[:1]:
                assessment.suggests(complaint)
            advice = advice_with_rollback(
                case,
                "Raise or remove the cpu limit; kubectl top shows whether it is reached",
                kubectl("top", "pod", pod.name, n=case.namespace, containers=True),
                set_resources(case.obj, name, limits={"cpu": "500m"}),
            )
            sentence = f"{pod.name} answers too late: container {name} is throttled at {limit} of a cpu"
            return assessment.finding(sentence, advice, [pod, case])
    return None


def _is_late(text: str) -> bool:
    return any(word in text.lower() for word in LATE) and not UNCONNECTED.search(text)


@cause("The container runs out of memory", "run", "mechanism", needs=("pods", "events"))
def crash_out_of_memory(case: Case) -> Hypothesis | None:
    """A container is killed repeatedly because it runs out of memory."""
    crash = largest_crash(
        case,
        lambda c: c.exit is not None and (c.exit.reason == "OOMKilled" or (c.exit.code == 137 and not c.killed_by)),
        with_init=True,
    )
    if crash is None or crash.exit is None:
        return _from_text(case)
    pod = crash.first
    limit = resources_of(pod.container_spec(), "limits").get("memory")
    killed = crash.exit.reason == "OOMKilled"
    assessment = crash.assess(0.94 if killed else 0.55)
    if not killed:
        assessment.missing("SIGKILL without the reason OOMKilled: something else may have killed it")
    if logged(case, "out-of-memory") is not None:
        assessment.suggests("its log mentions memory too", f"log of {pod.label}")
    if limit:
        assessment.notes(
            f"its memory limit is {limit}", f"{pod.label} spec.containers[{pod.container}].resources.limits"
        )
    sentence = (
        f"{clause(crash.pods, 'crashes')}: {'init ' if pod.init else ''}container {pod.container} uses more memory than "
        f"{f'its limit of {limit}' if limit else 'the node has left'}"
    )
    defaults = str(annotations_of(pod.pod).get("kubernetes.io/limit-ranger") or "")
    if limit and re.search(
        rf"memory[\w, ]* limit for (?:init )?container {re.escape(pod.container)}(?:;|$)", " ".join(defaults.split())
    ):
        sentence += ", which is the default of the LimitRange of the namespace"
    more = add(limit, limit) if limit else placeholder("more")
    summary = "Raise the memory limit (and request) above what it needs, or reduce its memory use" + (
        ". Begin with twice the limit, and look at what it then uses" if limit else ""
    )
    objects = [p.label for p in crash.pods]
    if limit and has_default_limit(pod.pod, pod.container, "memory"):
        ranges = [
            f"LimitRange/{name_of(r)}"
            for r in case.listed("limitranges")
            if any("memory" in (item.get("default") or {}) for item in r["spec"].get("limits") or ())
        ]
        sentence += f", which is the default of {ranges[0] if ranges else 'a LimitRange'}: it has no limit of its own"
        objects += ranges[:1]
    settings = [s for s in case.settings if s.container in ("", pod.container)]
    own = runtime_limit(settings, limit) if limit else None
    commands: tuple[Step, ...] = ()
    if limit and own is not None and leaves_too_little(own, limit):
        size, place = format_quantity("memory", Fraction(own.size)), own.setting.where
        assessment.suggests(f"{place} lets its {own.what} grow to {size} ({own.text})", own.setting.holder)
        sentence += f", as its {own.what} may grow to {size} ({own.text} in {place})"
        if float(parse(more)) * SHARE < own.size:
            more = f"{own.size * 3 // 2 >> 20}Mi"
        summary = f"Let its {own.what} take at most three quarters of the limit ({own.text} in {place}), or raise the limit above it"
        objects.append(own.setting.holder)
        if own.percentage:  # It grows with the limit.
            commands = correct_setting(case, own.setting, own.percentage, "70").steps
    # A runtime that takes a share of the limit would fill a higher one, too.
    to_set = None if commands else (f"memory={more}", f"requests.memory={more}")
    advice = Fix(
        summary,
        commands
        or (
            set_resources(case.obj, pod.container, limits={"memory": more}, requests={"memory": more}),
            log_command(case, pod),
        ),
        "the change restarts all pods, also those that still serve; one whose node has no room for the request stays Pending",
        ()
        if pod.init
        else (Remedy("resources", case.label, (("resource", "memory"), ("container", pod.container)), to_set),),
    )
    return assessment.finding(sentence, advice, objects)


def _from_text(case: Case) -> Hypothesis | None:
    """Find it by what the kernel or a person says, where the end of the container was not seen."""
    problem = logged(case, "memory-limit")
    if problem is None or (problem.first.exit is not None and problem.first.exit.code != UNKNOWN_EXIT_CODE):
        return None
    return problem.explained("the change restarts all pods, one after the other")


SETTING = lazy_regex(
    r"-Xmx\S+|-XX:Max\w*(?:Percentage|Size)=\S+|--max[-_]old[-_]space[-_]size=\d+|memory_limit\s*=\s*\S+|GOMEMLIMIT=\S+"
)

FLAGS = {
    "Java": "-Xmx or -XX:MaxRAMPercentage in JAVA_TOOL_OPTIONS",
    "Node.js": "--max-old-space-size in NODE_OPTIONS",
    "PHP": "memory_limit in php.ini",
}


_SIZE = lazy_regex(r"(\d+)([kmg]?)b?$", re.I)


def _bytes(setting: str) -> int:
    """Return the size that a setting allows; that of Node.js is in MiB. 0 for a percentage."""
    size = _SIZE.search(setting)
    if size is None or "ercentage" in setting:
        return 0
    unit = "m" if "space" in setting else size[2].lower()
    return int(size[1]) * UNITS[unit]


def _larger(case: Case, container: str, spec: Obj, setting: str) -> Patch | None:
    """Return the command that doubles the size in a setting; None if it is not in a variable or in the arguments."""
    if not _bytes(setting) or case.kind not in WORKLOADS:
        return None
    new = _SIZE.sub(lambda m: f"{2 * int(m[1])}{m[2]}", setting)
    for variable in spec.get("env") or ():
        if setting in str(variable.get("value") or ""):
            return set_env(case.obj, container, {variable["name"]: variable["value"].replace(setting, new)})
    for field in ("command", "args"):
        words = [str(w) for w in spec.get(field) or ()]
        if any(setting in w for w in words):
            changed = {"name": container, field: [w.replace(setting, new) for w in words]}
            return patch_pod_spec(case.ref, containers=[changed])
    return None


THREADS = lazy_regex(r"(?:create|start) (?:a |any )?(?:new |native )*thread|pthread_create", re.I)
AREAS = {
    "Metaspace": "-XX:MaxMetaspaceSize",
    "Direct buffer memory": "-XX:MaxDirectMemorySize",
    "Compressed class space": "-XX:CompressedClassSpaceSize",
}
"""Parts of Java's memory that a larger heap does not enlarge."""


def _beside_the_heap(problem: LoggedProblem) -> Hypothesis | None:
    """Return the finding that threads or another area have no memory left: a larger heap would leave them even less."""
    text, assessment = problem.text, problem.assess()
    area = next((a for a in AREAS if a.lower() in text.lower()), "")
    if THREADS.search(text):
        what, title = "it can start no further thread", "The application has too many threads"
        summary = (
            "Find out why it has so many threads (a pool without a limit, threads that never end), and limit them. Do not enlarge the heap: the stacks "
            "of threads need memory beside it. A smaller heap, smaller stacks (-Xss) or a higher memory limit leave more for them; also look at the "
            "limit of processes for a pod (podPidsLimit of the kubelet)"
        )
    elif area:
        what, title = f"{area} is full", f"{area} of the runtime is full"
        summary = f"Raise {AREAS[area]}, and the memory limit by as much. Do not enlarge the heap, which is beside it. If its use only grows, it has a leak"
    else:
        return None
    commands = (problem.log_command,)
    sentence = f"{problem.state}: {what}: {text}"
    return assessment.finding(sentence, Fix(summary, commands), title=title)


@cause("The application runtime is out of memory", "run", "mechanism")
def heap_exhausted(case: Case) -> Hypothesis | None:
    """The runtime of an application has no memory left, below the container's limit: the kernel does not kill it."""
    problem = logged(case, "out-of-memory")
    if problem is None:
        return None
    if (finding := problem.explained() or _beside_the_heap(problem)) is not None:
        return finding
    assessment, spec = problem.assess(), problem.spec
    words = [*map(str, command_words(spec)), *(f"{v['name']}={v.get('value')}" for v in spec.get("env") or ())]
    set_to = SETTING.search(" ".join(words))
    limit = resources_of(spec, "limits").get("memory")
    if set_to is not None:
        assessment.notes(
            f"its runtime may use no more than {set_to[0]}",
            f"{problem.first.label} spec.containers[{problem.container}]",
        )
    software = problem.phrase.software
    runtime = "its runtime" if software == GENERAL else software
    bounds = ", ".join([*([set_to[0]] if set_to else []), *([f"memory limit {limit}"] if limit else [])])
    sentence = f"{problem.state}: {runtime} in container {problem.container} is out of memory{f' ({bounds})' if bounds else ''}"
    summary = f"Give the runtime more memory ({FLAGS.get(software, 'its own setting')}), and the container a limit above that. If its use only grows, it has a leak"
    more = add(limit, limit) if limit else placeholder("more")
    resources = set_resources(case.obj, problem.container, limits={"memory": more}, requests={"memory": more})
    commands = [resources]
    if set_to is not None and (change := _larger(case, problem.container, spec, set_to[0])):
        doubled = 2 * _bytes(set_to[0])
        commands = [change, *([resources] if limit and doubled * 5 > parse(limit) * 4 else [])]
    advice = Fix(summary, tuple(commands), "the change restarts all pods, one after the other")
    return assessment.finding(sentence, advice)


RESOURCES = {"cpu-throttled": "cpu", "memory-nearly-full": "memory"}
"""Limits that many workloads touch without harm: they count if requests suffer at the same time."""


@cause("A limit has been reached", "run", "mechanism", needs=("services", "pods", "persistentvolumeclaims"))
def limit_reached(case: Case) -> Hypothesis | None:
    """Alerts or metrics show that a workload has reached a limit: CPU, memory, its volume, or its connections."""
    signs = signs_about(case)
    reached = [s for s in signs if s.kind not in DEGRADED]
    if not reached or not case.template:
        return None
    sign = min(reached, key=lambda s: s.kind in RESOURCES)
    assessment = Assessment().supports(0.6 if sign.kind in RESOURCES else 0.85, sign.text, "metrics", sign.since)
    degraded = [s for s in signs if s.kind in DEGRADED]
    callers = troubled_callers(case)
    if degraded:
        assessment.suggests(degraded[0].text, "metrics", degraded[0].since)
    if callers:
        assessment.suggests(f"others are slow or fail at the same time: {', '.join(callers[:3])}")
    harmless = sign.kind in RESOURCES and not degraded and not callers and not case.unhealthy_pods
    container, limit = _limit(case, sign)
    sentence = (
        f"{case.label}: {sign.text}{f'; the {RESOURCES[sign.kind]} limit of {container} is {limit}' if limit else ''}"
    )
    return assessment.finding(sentence, _advice(case, sign), severity="notice" if harmless else "problem")


def _advice(case: Case, sign: Sign) -> Fix:

    if sign.kind == "volume-nearly-full":
        claim = sign.labels.get("persistentvolumeclaim", "")
        return Fix("Free space on its volume, or expand the claim", (case.describe("pvc", *filter(None, [claim])),))
    if sign.kind not in RESOURCES:
        return Fix(
            "Find out which client holds the connections, and limit its pool; a higher maximum needs more memory",
            (case.show_logs(case.resource),),
        )
    resource, (container, limit) = RESOURCES[sign.kind], _limit(case, sign)
    number = re.fullmatch(r"(\d+(?:\.\d+)?)([A-Za-z]*)", limit)
    if number is None or case.kind == "Pod":
        return Fix(
            f"Raise its {resource} limit, or run more replicas",
            (kubectl("top", "pod", n=case.namespace, containers=True),),
        )
    doubled = f"{float(number[1]) * 2:g}{number[2]}"
    command = set_resources(case.obj, container, limits={resource: doubled})
    return Fix(
        f"Raise its {resource} limit, here to twice as much, or run more replicas",
        (command,),
        "the change restarts all pods, one after the other",
    )


def _limit(case: Case, sign: Sign) -> tuple[str, str]:
    """Return the container that a sign is about and its limit; "" if it has none, or the sign is about something else."""
    for container in containers_in(case.pod_spec) if sign.kind in RESOURCES else ():
        if sign.labels.get("container", container["name"]) == container["name"]:
            limits = resources_of(container, "limits")
            return str(container["name"]), str(limits.get(RESOURCES[sign.kind]) or "")
    return "", ""


MESSAGE = lazy_regex(
    r"memory limit too low|container init was OOM-killed|minimum memory limit allowed|memory limit .*(too low|should be at least)|"
    r"set memory limit .* too low|memory\.(max|limit_in_bytes)\S*: (device or resource busy|invalid argument)",
    re.I,
)
"""What runc, crun, CRI-O and Docker say."""
LEAST = "12Mi"
OF_RUNTIME = lazy_regex(
    r"^(?!.*(?:not found|no such file|permission denied|format error|mount))"
    r".*(?:memory|OOM|OCI runtime|runc|crun|cgroup|container (?:init|process|create failed)|shim task)",
    re.I,
)
"""Below this limit the runtime dies at any step, and its message names only that step."""


@cause("The memory limit is too low to start the container", "start", needs=("pods", "events"))
def memory_limit_too_low(case: Case) -> Hypothesis | None:
    """The memory limit is too low even to create the container or the pod's sandbox; mostly its unit is wrong."""
    for pod in case.in_stage("creating", "init", "config", "crashing"):
        container, limit = _smallest(pod)
        telling = OF_RUNTIME if limit and parse(limit) < parse(LEAST) else MESSAGE
        events = [t for t in case.events_of(pod.pod, "FailedCreatePodSandBox", "Failed") if telling.search(t.message)]
        stated = next((m for m in (pod.message, pod.exit.message if pod.exit else "") if telling.search(m)), "")
        if not events and not stated:
            continue
        assessment = Assessment()
        if events:
            assessment.proves(events[-1], pod.label)
        else:
            assessment.proves(stated, pod.status_path, pod.since)
        if limit:
            assessment.suggests(
                f"the memory limit of {container} is {limit}", f"{pod.label} spec.containers[{container}]"
            )
        sentence = f"{names([pod])} cannot start: the memory limit of {container}, {limit or 'not known'}, is too low to create it"
        likely = (
            format_quantity("memory", parse(limit) * (1000 if limit.endswith("m") else 1) * 100) if limit else "512Mi"
        )
        more = likely if parse(likely) >= parse("64Mi") else "512Mi"
        if re.fullmatch(r"\d{2,5}m?", limit):
            more = f"{limit.removesuffix('m')}Mi"
        # A request in the same wrong unit would leave the scheduler blind.
        request = resources_of(replace(pod, container=container).container_spec(), "requests").get("memory")
        requests = {"memory": more} if limit and request == limit else {}
        to_set = (f"memory={more}", *([f"requests.memory={more}"] if requests else []))
        advice = Fix(
            "Raise the memory limit to what the application needs. The unit may be wrong: Mi instead of Gi, m (thousandths), or none",
            (set_resources(case.obj, container, limits={"memory": more}, requests=requests),),
            "the change restarts all pods",
            (Remedy("resources", case.label, (("resource", "memory"), ("container", container)), to_set),),
        )
        return assessment.finding(sentence, advice, [case, pod])
    return None


def _smallest(pod: PodState) -> tuple[str, str]:
    """Return the container with the smallest memory limit, and that limit; "" if none has one."""
    spec = pod.spec
    limits = [
        (parse(limit), str(c["name"]), str(limit))
        for c in all_containers_in(spec)
        if (limit := resources_of(c, "limits").get("memory"))
    ]
    if not limits:
        return str((spec.get("containers") or ({"name": "?"},))[0]["name"]), ""
    return min(limits)[1:]


_ROOM = lazy_regex(r"enough (?:resource|capacity): (\w+), requested: (\d+)(?:, used: (\d+))?, capacity: (\d+)")


@cause("A pod cannot be resized in place", "upkeep", needs=SCHEDULING)
def resize_pending(case: Case) -> Hypothesis | None:
    """A running pod was to get other resources in place, and its node cannot give them now, or never."""
    for pod in case.pods:
        found = _pending(pod.pod)
        if found is not None and pod.stage != "terminating":
            return _finding(case, pod, *found)
    return None


def _pending(pod: Obj) -> tuple[str, str, Instant | None, str] | None:
    """Return (reason, message, since, field) of a resize that is not done: a condition since 1.33, `status.resize` before."""
    pending, running = condition(pod, "PodResizePending"), condition(pod, "PodResizeInProgress")
    for found, reasons in ((pending, ("Deferred", "Infeasible")), (running, ("Error",))):
        if found is not None and found.get("status") == "True" and found.get("reason") in reasons:
            since = transition_at(found)
            return str(found["reason"]), str(found.get("message") or ""), since, f"condition {found['type']}"
    if pending is not None and pending.get("status") == "True" and is_from_text(pod):
        return "Pending", "", None, "condition PodResizePending"  # A description does not print the reason.
    word = str(status_of(pod).get("resize") or "")
    return (word, "", None, "status.resize") if word in ("Deferred", "Infeasible") else None


def _finding(
    case: Case, pod: PodState, reason: str, message: str, since: Instant | None, field: str
) -> Hypothesis | None:
    changes = _changes(pod.pod)
    wanted = "; ".join(f"{n}: {_amounts(c['spec'])}" for n, c in changes.items()) or "other resources"
    present = "; ".join(f"{n}: {_amounts(c['actual'])}" for n, c in changes.items())
    room = _ROOM.search(message)
    if reason == "Deferred":
        problem = f"its node {pod.node} has not that much left now, so the resize is deferred"
        remedy = f"Ask for less, free some of what {pod.node} has, or run the pod on an emptier node"
    elif reason == "Infeasible":
        problem = f"its node {pod.node} can never give it that, so the resize is infeasible"
        remedy = f"Ask for no more than {pod.node} has, or run the pod on a larger node"
    elif reason == "Pending":
        problem = f"its node {pod.node} has no room for it"
        remedy = "Ask for less, or run the pod on a node with more room"
    else:
        problem, remedy = "its node fails to do it", "See what the kubelet says, and ask for what the pod had"
    if room is not None and room[1] == "cpu" and room[3]:
        remedy += f"; {int(room[4]) - int(room[3])}m CPU are left there"
    assessment = Assessment().proves(f"{reason}{f': {message}' if message else ''}", f"{pod.label} {field}", since)
    if present:
        assessment.notes(f"it asks for {wanted}, and has {present}", f"{pod.label} status.containerStatuses")
    for event in case.events_of(pod.pod, "ResizeDeferred", "ResizeInfeasible", "ResizeError")[-1:]:
        assessment.notes(event.message.partition(": {")[0], f"event on {pod.label}", event.first)
    back = {"spec": {"containers": [{"name": n, "resources": c["actual"]} for n, c in changes.items()]}}
    commands: list[Step] = [describe("node", pod.node)]
    if changes:
        commands.append(Patch(case.ref_to("Pod", pod.name), back, "strategic", "resize"))
    advice = Fix(
        f"{remedy}. The pod runs on as it was: nothing is urgent",
        tuple(commands),
        "the patch takes the resize back; to delete the pod interrupts what it serves" if changes else "",
    )
    is_new = reason == "Deferred" and since is not None and case.now - since < MINUTE
    sentence = f"{pod.name} was to get {wanted} in place, and {problem}"
    return assessment.finding(sentence, advice, [pod, case], since=since, severity="notice" if is_new else "problem")


def _changes(pod: Obj) -> dict[str, dict[str, Obj]]:
    """Return by container the resources of the spec, and those that it has, as far as they differ."""
    out = {}
    statuses = {s["name"]: s for s in pod["status"].get("containerStatuses") or ()}
    for container in pod["spec"]["containers"]:
        spec, status = container.get("resources") or {}, statuses.get(container["name"]) or {}
        actual = status.get("resources") or {"requests": status.get("allocatedResources") or {}}
        fields = [f for f in ("requests", "limits") if actual.get(f) and spec.get(f) and actual[f] != spec[f]]
        if fields:
            out[container["name"]] = {"spec": {f: spec[f] for f in fields}, "actual": {f: actual[f] for f in fields}}
    return out


def _amounts(resources: Obj) -> str:
    found = resources.get("requests") or resources.get("limits") or {}
    return ", ".join(f"{amount} {name}" for name, amount in sorted(found.items()))
