"""The node cannot create the pod's sandbox, usually because of its network plugin."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.component_errors import last_error
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.missing_daemons import missing_plugin
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_finished
from quorate.model.command import describe, get
from quorate.model.components import NETWORK_PLUGINS, pod_down_on, pod_on
from quorate.model.fix import Fix
from quorate.model.wording import plural

ID = "sandbox-failed"
TITLE = "The node cannot create the pod's network or sandbox"
NEEDS = ("pods", "events", "nodes")
EXPLAINS = ("start-silent", "progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

PROBLEMS = (
    (
        lazy_regex(
            r"no (more |available |free )?IP address|no IP addresses available|failed to assign an IP address|no more IPs|"
            r"out of IP|insufficient ?(free addresses|CidrBlocks)|address(es)? .*exhausted|ip pool.*(full|exhausted)",
            re.I,
        ),
        "no address is left for its pods",
        "Free addresses: end pods that are not needed, give the pods a larger range, or add nodes. Addresses of pods that are long "
        "gone may still be reserved on the node",
    ),
    (
        lazy_regex(r"no runtime for|RuntimeHandler .* not supported|failed to find runtime handler", re.I),
        "it does not have the runtime of the pod's RuntimeClass",
        "Install the runtime on the node, or correct runtimeClassName",
    ),
    (
        lazy_regex(
            r"cni plugin not initialized|no networks found in|cni config uninitialized|failed to find plugin", re.I
        ),
        "its network plugin is not installed or has not started",
        "Start the network plugin on the node: it writes its configuration to /etc/cni/net.d",
    ),
)
"""What the kubelet reports, what it means, and what to do."""

_RANGE = lazy_regex(r"range set: (?:\d+\.){3}(\d+)-(?:\d+\.){3}(\d+)")


def detect(case: Case) -> Hypothesis | None:
    pods = case.in_stage("creating", "init")
    for pod in pods:
        events = case.events_of(pod.pod, "FailedCreatePodSandBox", "FailedPodSandBoxStatus", "NetworkNotReady")
        if not events:
            continue
        assessment = Assessment().supports(0.88, events[-1].message, f"event on {pod.label}", events[-1].first)
        if events[-1].count > 1:
            assessment.supports(
                0.2, f"reported {plural(events[-1].count, 'time')}", f"event on {pod.label}", events[-1].last
            )
        affected = [p for p in pods if p.node == pod.node]
        meaning = meaning_of(case.evidence, events[-1].message)
        exact = meaning is not None and meaning.is_exact
        problem, summary = next(
            ((text, help_) for pattern, text, help_ in PROBLEMS if not exact and pattern.search(events[-1].message)),
            (f"{meaning.text}: {events[-1].message}", meaning.advice)
            if meaning is not None and meaning.advice
            else (
                events[-1].message,
                f"Check the network plugin of {pod.node or 'the node'}: its pods in kube-system, and free addresses",
            ),
        )
        unused = _unused_range(case, pod.node, events[-1].message)
        if unused:
            problem, summary = unused, LEFT_OVER
            assessment.supports(0.6, unused, f"Node/{pod.node}")
        plugin = pod_on(case.evidence, pod.node, NETWORK_PLUGINS)
        error = last_error(case.evidence, plugin) if plugin is not None and not unused else None
        if error is not None:
            problem += f"; its network plugin {error.component.name} says: {error.text}"
            assessment.supports(0.5, error.text, error.where)
        missing = missing_plugin(case.evidence, pod.node, NETWORK_PLUGINS) if plugin is None and not unused else None
        if missing is not None:
            problem = f"its network plugin does not run there: {missing.text}"
            assessment.supports(0.6, missing.text, missing.where)
        sentence = f"{names(affected)} cannot start on {pod.node or 'its node'}: {problem}"
        advice = (
            missing.advice
            if missing is not None
            else Fix(
                summary,
                (meaning.commands if meaning is not None and summary == meaning.advice else ())
                or (
                    get("pods", n="kube-system", o="wide", field_selector=f"spec.nodeName={pod.node}"),
                    describe("node", pod.node),
                ),
                "an address whose pod still runs must stay reserved, or two pods get it" if unused else "",
            )
        )
        by = pod_down_on(case.evidence, pod.node, NETWORK_PLUGINS)
        objects = [
            *([f"Node/{pod.node}"] if unused else []),
            *([missing.label] if missing is not None else []),
            *(p.label for p in affected),
        ]
        title = TITLE if meaning is None or problem == unused else meaning.title(TITLE)
        return assessment.finding(ID, title, sentence, objects=objects, advice=advice, suspect=by)
    return None


LEFT_OVER = (
    "Cordon and drain the node, stop its kubelet and container runtime, remove the reservations of pods that are gone (host-local: files in "
    "/var/lib/cni/networks), and start them again. Until then, a deleted pod that waits there starts on another node if this one is cordoned"
)


def _unused_range(case: Case, node: str, message: str) -> str:
    """Find addresses that a network plugin keeps for pods that are gone, as after a crash of the node."""
    match = _RANGE.search(message)
    if match is None or not case.evidence.was_read("pods"):
        return ""
    size = int(match[2]) - int(match[1]) + 1
    found = case.evidence.objects.indexed("pods", "node", node)
    used = sum(
        bool((p.get("status") or {}).get("podIP")) and not p["spec"].get("hostNetwork") and not is_finished(p)
        for p in found
    )
    if used > size / 2:
        return ""
    return f"all {size} addresses for its pods are reserved, but only {used} pods there have one: those of pods that are gone were not freed"
