"""All members of a group were stopped, and each refuses to start the group again: the one with the newest data has to be chosen."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, explained, log_command, logged, logged_problems, state_of_pods
from quorate.kube.pod import claim_names
from quorate.model.command import logs
from quorate.model.fix import Fix
from quorate.model.logs.messages import log_of
from quorate.software.configuration import says
from quorate.software.entry import catalogue

ID = "group-needs-bootstrap"
TITLE = "No member may start the group again by itself"
NEEDS = ("pods", "persistentvolumeclaims")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "liveness-probe-wrong",
    "startup-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "name-unresolved",
    "logged-error",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "no-bootstrap")
    if problem is None:
        return _each_waits(case)
    if (finding := explained(case, problem, ID, TITLE)) is not None:
        return finding
    servers = set(problem.message.phrase.servers)
    entries = (e for e in catalogue().values() if any(servers.intersection(sign.images) for sign in e.recognise))
    entry = next((e for e in entries if e.members.bootstrap is not None), None)
    if entry is None or (bootstrap := entry.members.bootstrap) is None:
        sentence = f"{state_of_pods(problem)}: no member may start the group by itself: {problem.message.text}"
        return assess(case, problem).finding(
            ID, TITLE, sentence, objects=[*problem.labels, case.label], advice=_start_newest(case)
        )
    assessment = assess(case, problem)
    if case.ready:
        ports = ", ".join(map(str, entry.server.peer_ports))
        sentence = f"{state_of_pods(problem)}: it does not reach the other members, of which {case.ready} serve: {problem.message.text}"
        advice = Fix(
            f"Let it reach the others on all ports of the group ({ports}), by the names in its configuration. Found no new group",
            (log_command(case, problem),),
        )
        return assessment.finding(
            ID, "A member does not reach its group", sentence, objects=[*problem.labels, case.label], advice=advice
        )
    positions = _positions(case, bootstrap.position)
    newest = max(positions, key=lambda name: positions[name], default="")
    if newest:
        known = ", ".join(f"{name} {number}" for name, number in positions.items())
        assessment.supports(0.4, f"the last transactions of its members: {known}", "their logs")
    all_known = len(positions) == case.desired > 1
    which = (
        f"{newest} has the newest data (transaction {positions[newest]})"
        if all_known
        else f"find the member with the newest data: {bootstrap.newest}"
    )
    advice = Fix(
        f"Start the group from one member, and let the others join it: {which}. {bootstrap.start}",
        tuple(logs(p.name, case.namespace, p.container or problem.container, tail=100) for p in case.pods[:3]),
        "from any other member the newest writes are lost; delete no claim",
    )
    claims = [f"PersistentVolumeClaim/{c}" for p in case.pods for c in claim_names(p.pod)[:1]]
    stopped = "all members were stopped, and none may start the group by itself"
    if says(problem.message.text, bootstrap.unreached) and case.desired < 2:
        # The others may as well run and only not be reached.
        stopped = "it reaches no member that is at work. If all were stopped, none may start the group by itself"
    sentence = f"{state_of_pods(problem)}: {stopped}: {problem.message.text}"
    return assessment.finding(ID, TITLE, sentence, objects=[*problem.labels, case.label, *claims], advice=advice)


def _each_waits(case: Case) -> Hypothesis | None:
    """Find a group of which all members run, and each gives up because another one does not answer."""
    if case.kind != "StatefulSet" or not 1 < case.desired == len(case.in_stage("crashing", "unready")):
        return None
    problems = [p for p in logged_problems(case) if p.decides]
    members = {p.name for p in case.pods}
    waiting = [p for p in problems if p.message.kind == "refused" and p.named("host").partition(".")[0] in members]
    hosts = {p.named("host").partition(".")[0] for p in waiting}
    # If all ask the same one, the trouble is that one's.
    if len(waiting) < len(problems) or len(hosts) < 2 or {q.name for p in waiting for q in p.pods} != members:
        return None
    assessment = assess(case, waiting[0]).contradicts(0.2, "a wrong port for the members would look the same")
    sentence = (
        f"no member of {case.label} serves, and each waits for another one to start first: {waiting[0].message.text}"
    )
    objects = [*(p.label for p in case.pods), case.label]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_start_newest(case))


def _start_newest(case: Case) -> Fix:
    return Fix(
        "Find in their logs the member that led last, or has the newest data. Start that one without the others, as the documentation of "
        "the software says for a stop of the whole group; the others then join it",
        tuple(logs(p.name, case.namespace, p.container, tail=100) for p in case.pods[:3]),
        "from any other member the newest writes are lost; delete no claim",
    )


def _positions(case: Case, pattern: str) -> dict[str, int]:
    """Return the last transaction of each member whose log tells it."""
    out: dict[str, int] = {}
    for pod in case.pods:
        for container in pod.pod["spec"].get("containers") or ():
            lines = log_of(case.evidence, pod.pod, container["name"])
            found = (m[1] or "" for line in lines for m in re.finditer(pattern, line.text, re.I))
            numbers = [int(text) for text in found if text.isdecimal()]
            if numbers:
                out[pod.name] = max(numbers)
    return out
