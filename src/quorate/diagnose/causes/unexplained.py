"""The general answers: what happens to the pods, what their logs say of it, and in what they differ from healthy ones."""

import re

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.causes.requests import servers_called
from quorate.diagnose.compare import node_differences, unusual_patterns
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import advice_of, deciding_line, unfinished_work
from quorate.diagnose.logs.problems import OF_CLIENTS, STILL, LoggedProblem, logged_problems
from quorate.diagnose.network.servers import passes_on, runs, server_of
from quorate.diagnose.network.settings import setting_in
from quorate.diagnose.nodes.states import lost_node_in
from quorate.diagnose.pods.crashes import Crash, crashes, describe_exit, find_churn, largest_crash, log_command
from quorate.diagnose.pods.files import given_file
from quorate.diagnose.rollouts import advice_with_rollback, update_that_began_it, with_rollback
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.objects import label_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import kubectl
from quorate.model.components import network_down_on
from quorate.model.events import Event, created_at
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.messages import PEER_KINDS, is_probed
from quorate.model.logs.quoted_errors import deciding_error
from quorate.model.pod_state import PodState
from quorate.model.redaction import redact
from quorate.model.unknown_fields import UNNAMED_CONTAINER, is_from_text
from quorate.model.wording import plural, verb
from quorate.software.configuration import image_name, names_server
from quorate.software.entry import Waiting, catalogue
from quorate.software.log_phrases import ADVICE
from quorate.software.servers import is_named_after

_PROBE = lazy_regex(r"(?:\(combined from similar events\): )?\w+ probe (?:failed|errored): ?")
_OF_KUBELET = lazy_regex(r"(?i)probe failed: (?:Get |dial |HTTP probe|timeout|command |OCI runtime )|probe errored")
"""What the kubelet itself says of a probe. Only the output of a command is a message of the software."""
_SHELL = lazy_regex(
    r"(?:^|/)(?:busybox|alpine|ubuntu|debian|centos|fedora|bash|amazonlinux|rockylinux|almalinux)(?:[:@]\S*)?$"
)
"""Images that run nothing but a shell."""
_WAITS = "Check what the application waits for"
_ANSWERS = (
    (
        r"(?:dial tcp |connect to )\S*?:(\d+)\b.*(?:refused|no route)",
        "nothing listens on port {}, which its {probe} probe asks",
        f"{_WAITS}, and compare the port of the probe with its own",
    ),
    (
        r'exec: "([^"]+)": (?:executable file not found|stat |permission denied)',
        "its {probe} probe runs {}, which its image does not have",
        "Let the probe run a program of the image, or ask by httpGet or tcpSocket",
    ),
    (
        r"statuscode: (400)",
        "it refuses the request of its {probe} probe (status {}): mostly the host name in it, or its port wants TLS",
        "Let the probe send a Host header that the application knows, or set scheme: HTTPS",
    ),
    (r"statuscode: (\d+)", "it answers its {probe} probe with status {}", _WAITS),
    (
        r"(?i)timed? ?out|deadline exceeded|failed:\s*$",
        "it does not answer its {probe} probe in time",
        "Look at its log and its CPU limit. If it only needs longer for the answer, raise timeoutSeconds of the probe",
    ),
    (r"probe (?:failed|errored): ?(.{1,200})", "its {probe} probe gets: {}", _WAITS),
)
"""What the kubelet got from a probe, in words, and what to do."""
NEAR = 2
FLAPS, LATELY = 20, 5 * MINUTE


def _ends_by_itself(crash: Crash) -> bool:
    return crash.ended_by == "itself" and (crash.exit is None or crash.exit.code not in (126, 127))


@cause("The application exits with an error", "run", "symptom", needs=("pods", "events"))
def crash_application(case: Case) -> Hypothesis | None:
    """The application exits by itself. The line of its log that says why is quoted."""
    crash = largest_crash(case, _ends_by_itself)
    if crash is None:
        return _ends_at_once(case)
    pod, assessment = crash.first, crash.assess()
    known = [p.text for p in logged_problems(case) if p.decides and p.first in crash.pods]
    reason = known[0] if known else _last_words(case, pod)
    if not crash.log_lines:
        assessment.missing("its log was not read")
    sentence = f"{clause(crash.pods, 'crashes')}: container {pod.container} ends with {describe_exit(crash.exit)}"
    summary, title = "Correct what this line of its log names", ""
    command = redact(" ".join(str(w) for field in ("command", "args") for w in pod.container_spec().get(field) or ()))
    code, image = crash.exit.code if crash.exit is not None else -1, _image_of(case, pod)
    is_shell = code <= 0 and not command and not crash.log_lines and _SHELL.search(image)
    if is_shell or (code == 0 and not known):
        sentence = f"{clause(crash.pods, 'crashes')}: container {pod.container} exits without an error, but should keep running"
        sentence += (
            f": its command `{command[:120]}` comes to an end"
            if command
            else f": image {image} runs only a shell"
            if is_shell
            else ""
        )
        summary = "Give it a command that keeps running. If its work is done once, or from time to time, make it a Job or a CronJob"
        title = "The container exits instead of staying up"
    elif reason:
        sentence += f": {reason}{_source_of(case, pod, reason)}"
    else:
        sentence += f", and the last line of its log does not say why: {crash.log_lines[-1]}" if crash.log_lines else ""
        summary = "Read the log of its last run"
    differences, nodes = _compare_nodes(case, crash.pods, assessment)
    sentence = "; ".join(filter(None, (sentence, *differences, update_that_began_it(case))))
    return assessment.finding(
        sentence,
        advice_with_rollback(case, summary, log_command(case, pod)),
        [*nodes, *crash.pods],
        title=title,
        depth="message" if (reason or title) and not known else None,
        reach=1 - bool(known) / 2,  # Then the finding about that phrase says more.
    )


def _last_words(case: Case, pod: PodState) -> str:
    """Return the line that says most about why it has ended, with the errors beside it that healthy pods do not log."""
    deciding, patterns = deciding_line(case.log_of(pod)), unusual_patterns(case, pod, pod.container)
    at = next((p.last for p in patterns if p.line.text == deciding), None)
    near = [p for p in patterns if at is not None and (p.last == at or (p.is_error and abs(p.last - at) <= NEAR))]
    return "; ".join(p.text[:400] for p in near if p.last == at or deciding not in p.text) or deciding


def _image_of(case: Case, pod: PodState) -> str:
    pulled = (
        m[1] for e in case.events_of(pod.pod, "Pulling", "Pulled") if (m := re.search(r'image "([^"]+)"', e.message))
    )
    return str(pod.container_spec().get("image") or next(pulled, ""))


def _source_of(case: Case, pod: PodState, line: str) -> str:
    """Return where the setting or the file that a line names comes from: " (env PORT)"; "" if it names none."""
    if (setting := setting_in(case.settings, line)) is not None:
        return f" ({setting.where})"
    if (file := given_file(pod.spec, pod.container_spec(), line)) is not None:
        return f" ({file[0]} comes from {file[1]})"
    for variable in pod.container_spec().get("env") or ():
        for kind, field in (("Secret", "secretKeyRef"), ("ConfigMap", "configMapKeyRef")):
            source = (variable.get("valueFrom") or {}).get(field)
            if source and re.search(rf"\b{re.escape(variable['name'])}\b", line):
                return f" ({variable['name']} comes from {kind}/{source.get('name')})"
    return ""


def _compare_nodes(case: Case, pods: list[PodState], assessment: Assessment) -> tuple[list[str], list[str]]:
    """Note in what their nodes differ from those of the ready pods of the same revision. Return that, and the nodes' labels."""
    peers = [p for p in case.in_stage("ready") if case.hash_of(p) == case.hash_of(pods[0])]
    found = list(node_differences(case, pods, peers))
    for difference in found:
        assessment.notes(difference.text, "Node status.nodeInfo")
    return [d.text for d in found], [f"Node/{node}" for d in found for node in d.nodes]


def _ends_at_once(case: Case) -> Hypothesis | None:
    """Detect the crash by events alone: the controller replaces each failed pod before it can be read."""
    loop = find_churn(case)
    if loop is None or crashes(case):
        return None
    assessment = Assessment().suggests(
        f"{loop.pod} failed and was re-created {loop.times} times", loop.where, loop.since
    )
    assessment.missing("no failed pod was read, so the exit code is not known")
    sentence = f"{loop.pod} of {case.label} ends soon after each start and has been re-created {loop.times} times"
    advice = advice_with_rollback(
        case, "Read what it logs before it ends", case.show_logs(case.resource, all_containers=True)
    )
    return assessment.finding(sentence, advice, [case, *(p.label for p in case.pods if p.name == loop.pod)])


@cause("The log reports an error", "run", "message", needs=("pods", "services"))
def logged_error(case: Case) -> Hypothesis | None:
    """A known phrase in the log says what is wrong. If it is about a server, the search goes on there."""
    # What a program says after its disk has failed, such as that its data is damaged, follows from that.
    problem = min(logged_problems(case), key=lambda p: p.kind != "disk-fails", default=None)
    if problem is None:
        return _quoted(case)
    if problem.first.stage == "init" and not (problem.phrase.advice or problem.kind in ADVICE):
        return None  # The finding about the init container quotes the line.
    message = problem.message
    is_of_client = problem.kind in OF_CLIENTS or (message.phrase.servers and not runs(case.obj, message.phrase.servers))
    server = server_of(case, message) if is_of_client else None
    about = f" ({label_of(server)})" if server is not None and server is not case.obj else ""
    source = _source_of(case, problem.first, message.text) if not is_of_client else ""
    suspect = _suspect(case, problem) or (ObjectRef.of(server) if server is not None and about else None)
    services = [ObjectRef.of(s) for s in case.other(server).services] if server is not None and about else []
    return problem.assess().finding(
        f"{problem.state}: {message.meaning}{about}: {message.text}{source}",
        problem.advice(ADVICE.get(problem.kind, "Correct what this line of its log names"), problem.log_command),
        [*problem.labels, case, server, *services, *re.findall(r"\b(?:Secret|ConfigMap)/[\w.-]+", source)],
        title=problem.title(message.meaning),
        suspect=suspect,
        depth="symptom" if problem.kind == "refused" and not message.phrase.meaning else None,  # It does not say why.
        candidates=services if about or not is_of_client else servers_called(case),
        severity="notice" if server is not None and _only_waits(case.other(server), problem) else "problem",
    )


def _suspect(case: Case, problem: LoggedProblem) -> ObjectRef | None:
    """Return what lies before the server of a message: the network of its own node, a lost node, or a server that passes it on."""
    if problem.kind in ("refused", "unresolved") and (agent := network_down_on(case.evidence, problem.first.node)):
        return agent
    if node := lost_node_in(case.evidence, problem.text):
        return ObjectRef("Node", "", node)
    behind = passes_on(case, problem.message) if problem.kind in PEER_KINDS else None
    return None if behind is None else ObjectRef.of(behind)


def _only_waits(server: Case, problem: LoggedProblem) -> bool:
    """Whether a ready pod is refused by a server whose pods are all in their first start, for no longer than their probes allow."""
    is_starting = all(
        p.stage == "unready" and not (p.restarts or p.was_ready or server.is_late(p)) for p in server.pods
    )
    return problem.kind == "refused" and problem.first.stage == "ready" and bool(server.pods) and is_starting


def _quoted(case: Case) -> Hypothesis | None:
    """Quote the error that decides in a log that was sent without the state of its pod, and that no phrase explains."""
    for pod in case.in_stage("unseen"):
        for container in [c["name"] for c in pod.containers] or [UNNAMED_CONTAINER]:
            if text := deciding_error(case.log_of(pod, container), STILL):
                assessment = Assessment().suggests(f"its log says: {text[:300]}", f"log of {pod.label} ({container})")
                assessment.missing("no phrase that is known explains this error, and the state of the pod was not read")
                summary = "Look up this message in the documentation of the software, and check the setting or file that it names"
                advice = Fix(summary, (case.show_logs(pod.name, container, previous=True),))
                sentence = f"the log of {pod.name} says: {text[:500]}"
                return assessment.finding(sentence, advice, [pod], title="The log contains an error", depth="symptom")
    return None


@cause("A pod runs but does not become ready", "run", "symptom", needs=("pods", "events"))
def not_ready(case: Case) -> Hypothesis | None:
    """A pod runs but does not become ready. It is compared with its ready peers: their logs, and their nodes."""
    pods = [p for p in case.in_stage("unready") if case.is_late(p)]
    if not pods:
        return _flapping(case)
    pod, lasting = pods[0], case.lasting(pods[0].since)
    fact = f"{names(pods)}: container {pod.container} runs and has not been ready{lasting}"
    assessment = Assessment().proves(fact, f"{pod.label} condition Ready", pod.since)
    probed = [e for e in case.events_of(pod.pod, "Unhealthy") if _PROBE.match(e.message)]
    event = next((e for e in reversed(probed) if "Readiness" in e.message), probed[-1] if probed else None)
    if event is not None:
        assessment.notes(
            f"{event.message.strip()[:200]} ({plural(event.count, 'time')})", f"event on {pod.label}", event.first
        )
    title, reason, advice = _why_unready(case, pod, event)
    differences, nodes = _compare_nodes(case, pods, assessment)
    waits = "the rollout waits for it" if case.outdated or (case.ordered and case.missing) else ""
    sentence = f"{names(pods)} {verb(pods, 'runs')} but {verb(pods, 'does')} not become ready{lasting}"
    return assessment.finding(
        "; ".join(filter(None, (sentence + (f": {reason}" if reason else ""), *differences, waits))),
        advice,
        [*nodes, *pods],
        title=title,
        depth="message" if title else None,
        candidates=() if title else servers_called(case),
    )


def _flapping(case: Case) -> Hypothesis | None:
    """Find a pod that is ready now, but has lost its readiness again and again until lately."""
    for pod in case.in_stage("ready"):
        for event in (e for e in case.events_of(pod.pod, "Unhealthy") if "Readiness" in e.message and e.count >= FLAPS):
            began = max(pod.running_since or 0, created_at(pod.pod) or 0)
            is_lately = case.now - min(pod.since or 0, event.last) < LATELY and event.first > began + LATELY
            if is_lately or (is_from_text(pod.pod) and event.last - event.first > HOUR):
                answer, summary = _answer(event.message)
                sentence = (
                    f"{pod.name} is ready, and its readiness probe fails now and then ({event.count} times): {answer}"
                )
                advice = Fix(summary, (case.describe("pod", pod.name),))
                return (
                    Assessment(pod)
                    .proves(event)
                    .finding(sentence, advice, title="The readiness probe fails now and then")
                )
    return None


def _answer(message: str) -> tuple[str, str]:
    probe = next((p for p in ("liveness", "startup") if p in message[:60].lower()), "readiness")
    found = ((re.search(pattern, message), text, advice) for pattern, text, advice in _ANSWERS)
    return next(((text.format(*m.groups(), probe=probe), advice) for m, text, advice in found if m), ("", _WAITS))


def _why_unready(case: Case, pod: PodState, event: Event | None) -> tuple[str, str, Fix]:
    """Return a title if there is a reason, the best that the probe or the log says, and what to do."""
    look = case.show_logs(pod.name, pod.container), case.describe("pod", pod.name)
    output = _PROBE.sub("", event.message).strip() if event is not None else ""
    if event is not None and not _OF_KUBELET.search(event.message) and (meaning := case.meaning_of(output)):
        advice = with_rollback(case, advice_of(meaning, "Correct what its probe reports", *look))
        return meaning.text[0].upper() + meaning.text[1:], f"{meaning.text}: {meaning.line}", advice
    unusual = [p for p in unusual_patterns(case, pod, pod.container) if not is_probed(p.text)]
    errors = [p for p in unusual if p.is_error and p.after <= STILL]
    if not errors and (work := unfinished_work(case.log_of(pod))):
        summary = "See in its log whether that work goes on, and let it finish: a restart would begin it again"
        return "It is still starting", f"it is still at the work of its start: {work[:200]}", Fix(summary, look)
    if not errors and (server := _waiting(pod)) is not None:
        command = kubectl("exec", pod.name, n=case.namespace).running(*server.check)
        return server.title, server.why, advice_with_rollback(case, server.advice, command)
    answer, summary = _answer(event.message) if event is not None else ("", _WAITS)
    advice = advice_with_rollback(case, summary, *look)
    has_peers = any(case.log_of(p, pod.container) for p in case.in_stage("ready")[:3])
    telling = errors or [p for p in unusual if has_peers or (p.count > 1 and not p.after)]
    if not telling:
        return "", answer, advice
    line = f"{'unlike those of its ready peers, ' * has_peers}its log says: {telling[-1].text[:300]}"
    title = "A pod is not ready, and its log says why" if errors or has_peers else ""
    return title, "; ".join(filter(None, (line + _source_of(case, pod, telling[-1].text), answer))), advice


_HELPERS = lazy_regex(r"agent|injector|operator|webhook|csi|exporter|controller|connect|client|sync")
"""Pods that are named after a server, and belong to it, but are none."""


def _waiting(pod: PodState) -> Waiting | None:
    """Return what the server in a pod probably waits for; None if it is not known to wait for anything."""
    image = image_name(pod.container_spec())
    for entry in (e for e in catalogue().values() if e.health.waiting and not _HELPERS.search(pod.name)):
        if any(names_server(image, name) for name in entry.images) or is_named_after(pod.name, entry.server.names):
            return entry.health.waiting
    return None
