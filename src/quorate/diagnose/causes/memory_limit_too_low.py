"""The memory limit is too low even to create the container or the pod's sandbox; mostly its unit is wrong."""

import re
from dataclasses import replace
from typing import Any

from quorate.diagnose.capacity import format_quantity
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import parse
from quorate.model.fix import Fix, Remedy, set_resources
from quorate.model.pod_state import PodState

ID = "memory-limit-too-low"
TITLE = "The memory limit is too low to start the container"
NEEDS = ("pods", "events")
EXPLAINS = (
    "sandbox-failed",
    "crash-command",
    "crash-out-of-memory",
    "crash-application",
    "config-error",
    "start-silent",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)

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


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("creating", "init", "config", "crashing"):
        container, limit = _smallest(pod)
        telling = OF_RUNTIME if limit and parse(limit) < parse(LEAST) else MESSAGE
        events = [t for t in case.events_of(pod.pod, "FailedCreatePodSandBox", "Failed") if telling.search(t.message)]
        stated = next((m for m in (pod.message, pod.exit.message if pod.exit else "") if telling.search(m)), "")
        if not events and not stated:
            continue
        assessment = Assessment()
        if events:
            assessment.supports(0.9, events[-1].message, f"event on {pod.label}", events[-1].first)
        else:
            assessment.supports(0.9, stated, pod.status_path, pod.since)
        if limit:
            assessment.supports(
                0.5, f"the memory limit of {container} is {limit}", f"{pod.label} spec.containers[{container}]"
            )
        sentence = f"{names([pod])} cannot start: the memory limit of {container}, {limit or 'not known'}, is too low to create it"
        likely = (
            format_quantity("memory", parse(limit) * (1000 if limit.endswith("m") else 1) * 100) if limit else "512Mi"
        )
        more = likely if parse(likely) >= parse("64Mi") else "512Mi"
        if re.fullmatch(r"\d{2,5}m?", limit):
            more = f"{limit.removesuffix('m')}Mi"
        # A request in the same wrong unit would leave the scheduler blind.
        request = ((_named(pod, container).get("resources") or {}).get("requests") or {}).get("memory")
        requests = {"memory": more} if limit and request == limit else {}
        to_set = (f"memory={more}", *([f"requests.memory={more}"] if requests else []))
        advice = Fix(
            "Raise the memory limit to what the application needs. The unit may be wrong: Mi instead of Gi, m (thousandths), or none",
            (set_resources(case.obj, container, limits={"memory": more}, requests=requests),),
            "the change restarts all pods",
            (Remedy("resources", case.label, (("resource", "memory"), ("container", container)), to_set),),
        )
        return assessment.finding(ID, TITLE, sentence, objects=[case.label, pod.label], advice=advice)
    return None


def _named(pod: PodState, container: str) -> dict[str, Any]:
    return replace(pod, container=container).container_spec()


def _smallest(pod: PodState) -> tuple[str, str]:
    """Return the container with the smallest memory limit, and that limit; "" if none has one."""
    spec = pod.pod["spec"]
    limits = [
        (parse(limit), str(c["name"]), str(limit))
        for c in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))
        if (limit := ((c.get("resources") or {}).get("limits") or {}).get("memory"))
    ]
    if not limits:
        return str((spec.get("containers") or ({"name": "?"},))[0]["name"]), ""
    return min(limits)[1:]
