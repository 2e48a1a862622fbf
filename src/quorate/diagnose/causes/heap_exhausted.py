"""The runtime of an application has no memory left, below the container's limit: the kernel does not kill it."""

import re
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, explained, log_command, logged, state_of_pods
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.quantity import add, parse
from quorate.model.command import placeholder
from quorate.model.fix import Fix, Patch, patch_pod_spec, set_env, set_resources
from quorate.software.log_phrases import GENERAL

ID = "heap-exhausted"
TITLE = "The runtime of the application is out of memory"
NEEDS = ("pods",)
EXPLAINS = (
    "crash-application",
    "crash-signal",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)

SETTING = lazy_regex(
    r"-Xmx\S+|-XX:Max\w*(?:Percentage|Size)=\S+|--max[-_]old[-_]space[-_]size=\d+|memory_limit\s*=\s*\S+|GOMEMLIMIT=\S+"
)
Obj = dict[str, Any]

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
    return int(size[1]) * {"": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30}[unit]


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


def _beside_the_heap(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Return the finding that threads or another area have no memory left: a larger heap would leave them even less."""
    text, assessment = problem.message.text, assess(case, problem)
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
    commands = (log_command(case, problem),)
    sentence = f"{state_of_pods(problem)}: {what}: {text}"
    return assessment.finding(ID, title, sentence, objects=[*problem.labels, case.label], advice=Fix(summary, commands))


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "out-of-memory")
    if problem is None:
        return None
    if (finding := explained(case, problem, ID, TITLE) or _beside_the_heap(case, problem)) is not None:
        return finding
    assessment, spec = assess(case, problem), problem.spec
    words = [
        *map(str, spec.get("command") or ()),
        *map(str, spec.get("args") or ()),
        *(f"{v['name']}={v.get('value')}" for v in spec.get("env") or ()),
    ]
    set_to = SETTING.search(" ".join(words))
    limit = ((spec.get("resources") or {}).get("limits") or {}).get("memory")
    if set_to is not None:
        assessment.supports(
            0.3,
            f"its runtime may use no more than {set_to[0]}",
            f"{problem.first.label} spec.containers[{problem.container}]",
        )
    software = problem.message.phrase.software
    runtime = "its runtime" if software == GENERAL else software
    bounds = ", ".join([*([set_to[0]] if set_to else []), *([f"memory limit {limit}"] if limit else [])])
    sentence = f"{state_of_pods(problem)}: {runtime} in container {problem.container} is out of memory{f' ({bounds})' if bounds else ''}"
    summary = f"Give the runtime more memory ({FLAGS.get(software, 'its own setting')}), and the container a limit above that. If its use only grows, it has a leak"
    more = add(limit, limit) if limit else placeholder("more")
    resources = set_resources(case.obj, problem.container, limits={"memory": more}, requests={"memory": more})
    commands = [resources]
    if set_to is not None and (change := _larger(case, problem.container, spec, set_to[0])):
        doubled = 2 * _bytes(set_to[0])
        commands = [change, *([resources] if limit and doubled * 5 > parse(limit) * 4 else [])]
    advice = Fix(summary, tuple(commands), "the change restarts all pods, one after the other")
    return assessment.finding(ID, TITLE, sentence, objects=[*problem.labels, case.label], advice=advice)
