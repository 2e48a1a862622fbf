"""A server refuses requests because the clocks of two machines differ."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, logged, state_of_pods
from quorate.diagnose.node_clocks import ClockError, clock_error
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import kubectl
from quorate.model.events import instant
from quorate.model.fix import Fix
from quorate.model.pod_state import PodState

ID = "clock-skew"
TITLE = "The clocks of two machines differ"
NEEDS = ("pods", "nodes", "leases.coordination.k8s.io")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
    "certificate-refused",
    "login-refused",
    "registry-unreachable",
    "registry-refused",
    "mount-failed",
    "sandbox-failed",
)


RISK = "new certificates or tokens do not help: the old ones are valid by the right time"
_TIMES = lazy_regex(r"current time (\S+) is (before|after) (\S+)")
_OF_TIME = lazy_regex(
    r"not yet valid|has expired|used before issued|before (?:it was )?issued|issued in the future|NotBefore|nbf|\biat\b",
    re.I,
)


def detect(case: Case) -> Hypothesis | None:
    return _of_logs(case) or _of_events(case)


def _of_logs(case: Case) -> Hypothesis | None:
    problem = logged(case, "clock") or logged(case, "certificate", "login-denied")
    if problem is None:
        return None
    nodes = sorted({p.node for p in problem.pods if p.node})
    wrong = next(((n, e) for n in nodes if (e := clock_error(case.evidence, n)) is not None), None)
    text = problem.message.text
    if problem.message.kind != "clock":
        wrong = (wrong or _by_message(case, problem)) if _OF_TIME.search(text) else None
        if wrong is None:
            return None
    assessment = assess(case, problem)
    sentence = f"{state_of_pods(problem)}: the clock of {', '.join(nodes)} differs from that of its server: {text}"
    risk = ""
    if wrong is not None:
        node, error = wrong
        sentence = f"{state_of_pods(problem)}: the clock of {node} {error.text}: {text}"
        assessment.supports(0.85, f"the clock of {node} {error.text}", error.where)
        nodes, risk = [node], RISK
    objects = [*(f"Node/{n}" for n in nodes), *problem.labels, case.label]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_synchronise(nodes, risk))


def _of_events(case: Case) -> Hypothesis | None:
    """Find a node that refuses a valid certificate or token itself: of a registry, a storage driver or a network plugin."""
    for pod in case.in_stage("image", "creating", "init", "config"):
        messages = (e for e in reversed(case.events_of(pod.pod)) if e.warning and _OF_TIME.search(e.message))
        event = next(messages, None)
        if event is None or not pod.node:
            continue
        error = clock_error(case.evidence, pod.node) or _by_own_time(case, pod, event.message, f"event on {pod.label}")
        if error is None:
            continue
        assessment = Assessment().supports(0.85, f"the clock of {pod.node} {error.text}", error.where)
        assessment.supports(0.8, event.message, f"event on {pod.label}", event.first)
        sentence = f"{pod.name} cannot start: the clock of {pod.node} {error.text}, so the node refuses what is valid: {event.message}"
        advice = _synchronise([pod.node], RISK)
        return assessment.finding(ID, TITLE, sentence, objects=[f"Node/{pod.node}", pod.label], advice=advice)
    return None


def _synchronise(nodes: list[str], risk: str) -> Fix:
    return Fix(
        "Synchronise the clocks: containers have that of their node, so look at its chrony or ntpd",
        tuple(kubectl("debug", f"node/{node}", it=True, image="busybox").running("date", "-u") for node in nodes[:2]),
        risk,
    )


def _by_message(case: Case, problem: LoggedProblem) -> tuple[str, ClockError] | None:
    """Find a wrong clock by the time that a log names, or as other nodes accept the same certificate."""
    pod, text, where = problem.first, problem.message.text, f"log of {problem.first.label}"
    if (error := _by_own_time(case, pod, text, where)) is not None:
        return pod.node, error
    match = _TIMES.search(text)
    limit = instant(match[3].rstrip('".,;')) if match is not None else None
    elsewhere = {p.node for p in case.in_stage("ready")} - {pod.node}
    if match is None or limit is None or instant(match[1]) is None:
        return None
    if match[2] == "before" and limit < case.now and pod.stage != "ready" and elsewhere:
        return pod.node, ClockError(
            f"is behind: by it, it is {match[1]}, and pods on {min(elsewhere)} accept the certificate", where
        )
    return None


def _by_own_time(case: Case, pod: PodState, text: str, where: str) -> ClockError | None:
    """Find a wrong clock by the time that a message names: it lies in the future, or before its pod was created."""
    match = _TIMES.search(text)
    own, created = (
        instant(match[1]) if match is not None else None,
        instant(pod.pod["metadata"].get("creationTimestamp")),
    )
    if own is None:
        return None
    if own > case.now + MINUTE:
        return ClockError(f"is {human_duration(own - case.now)} ahead", where)
    if created is not None and own < created - MINUTE:
        return ClockError(
            f"is at least {human_duration(created - own)} behind: {pod.name} was created later than that", where
        )
    return None
