"""A pod runs but does not become ready, and no other cause explains it. An ordered rollout waits for it forever."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.group_probes import group_probe
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.probing import TOO_SLOW
from quorate.diagnose.rollback import advice_with_rollback, caused_by_update
from quorate.diagnose.start_work import unfinished_work
from quorate.diagnose.unready_servers import waiting
from quorate.kube.clock import HOUR
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import describe, kubectl, logs
from quorate.model.fix import Fix
from quorate.model.logs.messages import is_probed, log_of
from quorate.model.unseen import is_from_text
from quorate.model.wording import plural

ID = "not-ready"
TITLE = "A pod runs but does not become ready"
TELLS_WHY = False
NEEDS = ("pods", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "budget-blocks")

_READINESS = lazy_regex(r"(?:\(combined from similar events\): )?Readiness probe (?:failed|errored): ?")
_OTHER = lazy_regex(r"(Liveness|Startup) probe failed: ?")
_ANSWER = lazy_regex(r"probe failed: (?:Get |dial |HTTP probe|timeout|command |OCI runtime )|probe errored", re.I)
"""What the kubelet itself says of a probe."""
RECENT = 20
"""So many lines tell how it fares now."""
_WAITS = "Check what the application waits for"
_IN_TIME = "Look at its log and its CPU limit. If it only needs longer for the answer, raise timeoutSeconds of the probe (1 second if it is not set)"
_ANSWERS = (
    (
        r"(?:dial tcp |connect to )\S*?:(\d+)\b.*(?:refused|no route)",
        ": nothing listens on port {}, which its readiness probe asks",
        "Compare the port of the probe with the one on which the program listens, and check what the application waits for",
    ),
    (
        r"server gave HTTP response to HTTPS client",
        ": it answers its readiness probe in plain HTTP, and that asks by HTTPS",
        "Leave scheme: HTTPS out of the probe",
    ),
    (
        r"malformed HTTP response",
        ": it answers its readiness probe, but not in HTTP: mostly the port wants TLS",
        "Set scheme: HTTPS in httpGet of the probe, or ask only whether the port is open (tcpSocket)",
    ),
    (
        r"exec: \"([^\"]+)\": (?:executable file not found|stat |permission denied)",
        ": its readiness probe runs {}, which its image does not have",
        "Let the probe run a program that is in the image, each word as an item of its own, or ask by httpGet or tcpSocket",
    ),
    (
        r"statuscode: (404)",
        ": it answers its readiness probe with status {}: it has no such path",
        "Correct the path of the probe, also with the prefix under which the application serves",
    ),
    (
        r"statuscode: (400)",
        ": it refuses the request of its readiness probe (status {}): mostly the host name in it, which is the address of the pod, or its port wants TLS",
        "Add the host to those that the application answers to (Nextcloud: trusted_domains, Django: ALLOWED_HOSTS), or let the probe send one that it knows "
        "(httpHeaders with Host). If its log speaks of TLS, set scheme: HTTPS",
    ),
    (
        r"statuscode: (401|403)",
        ": it answers its readiness probe with status {}: this path wants a login",
        "Let the probe ask a path that is open to all, such as the one for health, or only whether the port is open (tcpSocket)",
    ),
    (
        r"Readiness probe failed:\s*()$",
        ": its readiness probe fails without a word, mostly as it takes longer than its timeoutSeconds (1 second if it is not set)",
        "Run the command of the probe in the container, and see how long it takes and how it ends. If it only needs longer, raise timeoutSeconds",
    ),
    (r"statuscode: (\d+)", ": it answers its readiness probe with status {}", _WAITS),
)
"""What the kubelet got from a probe, in words, and what to do."""


def detect(case: Case) -> Hypothesis | None:
    pods = [p for p in case.in_stage("unready") if p.in_stage_for(case.now, case.startup_limit(p))]
    if not pods:
        return _now_and_then(case)
    pod = pods[0]
    since = f" for {human_duration(case.now - pod.since)}" if pod.since is not None else ""
    assessment = Assessment().supports(
        0.8,
        f"{names(pods)}: container {pod.container} runs and has not been ready{since}",
        f"{pod.label} condition Ready",
        pod.since,
    )
    probe = pod.container_spec().get("readinessProbe")
    unhealthy = case.events_of(pod.pod, "Unhealthy")
    events = [t for t in unhealthy if _READINESS.match(t.message)]
    # Of a pod that nothing but such an event tells of, the other probes are the reason.
    other = next((m for t in unhealthy if (m := _OTHER.match(t.message))), None) if is_from_text(pod.pod) else None
    if not events and other is not None:
        events = unhealthy[-1:]
    if events:
        assessment.supports(
            0.4,
            f"{events[-1].message.strip()[:200]} ({plural(events[-1].count, 'time')})",
            f"event on {pod.label}",
            events[-1].first,
        )
    elif probe:
        assessment.missing("no event shows the result of the readiness probe")
    if case.usual_start is not None:
        assessment.supports(0.2, f"its other pods took {human_duration(case.usual_start)} to become ready")
    if caused_by_update(case, [p.name for p in pods]):
        assessment.supports(0.3, "only pods of the newest revision are affected", f"{case.label} status.updateRevision")
    waits = "; the rollout waits for it" if case.outdated or (case.ordered and case.missing) else ""
    # Only the output of a command is a message of the software itself.
    output = "" if not events or _ANSWER.search(events[-1].message) else _READINESS.sub("", events[-1].message)
    meaning = meaning_of(case.evidence, output) if output else None
    answer, summary = _answer(events[-1].message) if events and meaning is None else ("", _WAITS)
    server = waiting(pod) if meaning is None and not answer else None
    lines = log_of(case.evidence, pod.pod, pod.container)
    if (
        meaning is None
        and (work := unfinished_work(lines))
        and not any(w.level in ("error", "fatal") for w in lines[-RECENT:])
    ):
        answer, server = f": it is still at the work of its start: {work[:200]}", None
        summary = "See in its log whether that work goes on, and let it finish: a restart would begin it again"
    title = TITLE
    if meaning is None and (shared := group_probe(case, pods)) is not None:
        title, server = "The readiness probe asks for the health of the whole group", None
        answer = f": the readiness probe asks for the health of the whole group, so one member that is down or catches up makes all unready: {shared[0]}"
        summary = (
            "See in the logs which member the group misses, and let it come back: restart none of the others. Then let the probe ask only for the "
            f"member itself ({shared[1]})"
        )
    if other is not None:
        answer = answer.replace("readiness", other[1].lower())
    sentence = (
        f"{names(pods)} {'runs' if len(pods) == 1 else 'run'} but {'does' if len(pods) == 1 else 'do'} not "
        f"become ready{since}{waits}{f': {meaning.text}: {meaning.line}' if meaning is not None else answer}"
    )
    ending = [line.text for line in lines if not is_probed(line.text)][-2:]
    if meaning is None and summary == _WAITS and len(ending) == 2 and ending[0] == ending[1]:
        sentence += f"; its log repeats: {ending[0][:200]}"
    advice = advice_with_rollback(
        case,
        meaning.advice if meaning is not None and meaning.advice else summary,
        logs(pod.name, case.namespace, pod.container),
        describe("pod", pod.name, n=case.namespace),
    )
    if server is not None:
        command = kubectl("exec", pod.name, n=case.namespace).running(*server.check)
        advice = advice_with_rollback(case, server.advice, command)
        return assessment.finding(
            ID, server.title, f"{sentence}: {server.why}", objects=[p.label for p in pods], advice=advice
        )
    title = title if meaning is None else f"{meaning.text[0].upper()}{meaning.text[1:]}"
    return assessment.finding(ID, title, sentence, objects=[p.label for p in pods], advice=advice)


OFTEN, LONG = 100, 1 * HOUR


def _now_and_then(case: Case) -> Hypothesis | None:
    """Find a readiness probe that fails again and again for hours while the pod stays ready: single answers come too late.

    This holds for pasted text, where somebody asks about it. In a whole cluster such events are too common.
    """
    for pod in case.in_stage("ready"):
        events = [t for t in case.events_of(pod.pod, "Unhealthy") if _READINESS.match(t.message)]
        event = events[-1] if events and is_from_text(pod.pod) else None
        if event is None or event.count < OFTEN or event.last - event.first < LONG:
            continue
        if _READINESS.sub("", event.message).strip() and not TOO_SLOW.search(event.message):
            continue
        text = f"{event.message.strip()} ({plural(event.count, 'time')} in {human_duration(event.last - event.first)})"
        assessment = Assessment().supports(0.8, text, f"event on {pod.label}", event.first)
        sentence = (
            f"{pod.name} is ready, and its readiness probe fails now and then: mostly a single answer takes longer than "
            "timeoutSeconds of the probe (1 second if it is not set)"
        )
        advice = Fix(
            "Raise timeoutSeconds of the readiness probe, say to 5, where the pod is defined: for pods of an operator in its custom resource. If the "
            "answers became slower, look at the CPU limit. Keep the probe",
            (describe("pod", pod.name, n=case.namespace),),
        )
        return assessment.finding(
            ID, "The readiness probe fails now and then", sentence, objects=[pod.label], advice=advice
        )
    return None


def _answer(message: str) -> tuple[str, str]:
    """Return what the kubelet got from the readiness probe (": nothing listens on port 8080 ..."), and what to do about it."""
    for pattern, text, advice in _ANSWERS:
        if found := re.search(pattern, message):
            return text.format(*found.groups()), advice
    return (": it does not answer its readiness probe in time", _IN_TIME) if TOO_SLOW.search(message) else ("", _WAITS)
