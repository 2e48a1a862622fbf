"""What the logs of a case's pods say is wrong."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import takewhile

from quorate.diagnose.case import Case, clause, names, per_case
from quorate.diagnose.compare import usual_patterns
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Strength
from quorate.diagnose.logs.messages import deciding_line
from quorate.diagnose.logs.patterns import is_among
from quorate.diagnose.network.calls import configured_calls, is_outside
from quorate.diagnose.pods.crashes import describe_exit, restarted_by_probe
from quorate.diagnose.pods.files import mount_at
from quorate.diagnose.pods.probes import fails_by_itself
from quorate.diagnose.pods.states import server_came_back
from quorate.diagnose.workload import container_named
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import all_containers_in
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, describe, logs
from quorate.model.components import network_down_on
from quorate.model.fix import Fix, ProposedStep, Step, proposals_of
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import ASIDE, OVER, PEER_KINDS, SILENCE, LogMessage, has_ended, messages_of
from quorate.model.pod_state import PodState, failing_containers
from quorate.model.storage.copies import Copies
from quorate.model.unknown_fields import UNNAMED_CONTAINER
from quorate.software.configuration import image_name
from quorate.software.log_phrases import GENERAL, Phrase
from quorate.software.servers import is_named_after, runs_one_of

DONE = lazy_regex(
    r"(?<!not )(?<!not been )\b(done|delivered|processed|completed|succeeded|status=sent)\b(?! with error)|\bgot 2\d\d\b",
    re.I,
)
"""What workers say of a task that went well,"""
PEER = lazy_regex(r"(?:\[|\w://)([a-z0-9-]+(?:\.[a-z0-9-]+)*\.[a-z]{2,})(?=[\]/:])")
"""The host that a line is about, as those write it who send to many: "[example.org]", "https://example.org/inbox"."""
MOSTLY = 2
"""and so many of these for each line about one that failed mean that they work."""
OBSERVERS = lazy_regex(r"otel|telemetry|collector|agent|jaeger|zipkin|statsd|alloy", re.I)
"""Images whose work it is to send traces and statistics."""
OF_MEMBERS = ("no-leader", "refused", "unresolved")
"""Kinds that a server which is not ready says of the other members of its group."""
ABORTED, LAST_WORDS = 134, 3
"""The exit code of a program that aborts by itself, and how many lines it may write while it ends."""


def is_own_trouble(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a server speaks of itself: it misses the other members, or ends with these words. No client makes it exit."""
    if pod.stage not in ("unready", "crashing", "failed", "init"):
        return False
    if message.kind in OF_MEMBERS:
        return True
    code = pod.exit.code if pod.exit is not None and pod.stage != "unready" else 0
    if not (0 < code < 128 or code in (ABORTED, 255)) or message.lines_after > LAST_WORDS:
        return False
    if not message.lines_after:
        return True
    later = takewhile(lambda w: w.text != message.text, reversed(case.log_of(pod)))
    return message.count == 1 and not deciding_line([*later][::-1])


def is_beside_the_point(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a server that a pod does not reach has nothing to do with that it is not ready, or ends."""
    if message.kind not in PEER_KINDS or pod.stage not in ("unready", "crashing"):
        return False
    killed_by = restarted_by_probe(case, pod) if pod.stage == "crashing" else ""
    if (killed_by or pod.stage == "unready") and fails_by_itself(case, pod, killed_by):
        return True
    if (
        message.kind == "gave-up"
        or not ASIDE.search(message.text)
        or OBSERVERS.search(image_name(pod.container_spec()))
    ):
        return False
    # Some programs do end because their tracing cannot be set up: then it is the last that they say.
    return bool(killed_by) or pod.stage == "unready" or message.lines_after > 0


def waits_at_its_start(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a pod that has just begun does not reach a server yet: what is installed together starts together."""
    is_starting = pod.stage in ("init", "unready") and pod.exit is None and not pod.restarts and not pod.was_ready
    return message.kind == "refused" and is_starting and not case.is_late(pod)


def is_one_of_many(case: Case, pod: PodState, container: str, message: LogMessage) -> bool:
    """Whether a ready pod fails at single servers outside of the cluster and gets most of its work done, as who delivers mail or webhooks does."""
    if pod.stage != "ready" or message.kind not in PEER_KINDS:
        return False
    peer = message.named("host") or next((m[1] for m in PEER.finditer(message.text)), "")
    if not peer or not is_outside(case.evidence, peer, case.namespace):
        return False
    done = sum(DONE.search(w.text) is not None for w in case.log_of(pod, container))
    return done >= MOSTLY * message.count


MAX_PODS = 5
"""Logs of more pods say the same."""
LASTING = PEER_KINDS | {
    "forbidden",
    "no-privilege",
    "pool-empty",
    "missing-data",
    "migration",
    "full",
    "disk-full",
    "not-permitted",
    "read-only-files",
    "too-many-files",
    "clock",
    "leak",
    "locked",
    "out-of-memory",
    "left-behind",
    "copy-failed",
    "not-set-up",
    "disk-fails",
    "too-many-requests",
    "too-large",
    "too-slow",
    "unreadable-record",
    "key-refused",
    "cloud-quota",
    "no-addresses",
    "missing-object",
    "not-verified",
    "other-address",
    "wrong-key",
    "no-slots",
    "no-identity",
    "unknown-host",
    "other-release",
    "signature",
    "not-applied",
}
"""Kinds that a ready application can suffer from for long."""
OF_CLIENTS = PEER_KINDS | {"no-privilege", "missing-data", "migration"}
"""Kinds that a server's own log says of its clients."""
FOR_GOOD = ("deadlock", "gave-up")
"""Kinds from which a process does not recover: it says so once."""
MAX_READY_PODS = 2
SERVER_STATES = frozenset({"full", "left-behind", "archive"})
"""What a server says of itself when it begins, and perhaps only then: it holds until the log says that it is over."""
STILL = 12
"""A problem of a ready pod lasts if no more than so many other messages followed,"""
SHARE = 0.04
"""and if at least this part of its messages is about it: each busy server has a few errors."""
NEARLY_ALL = 0.8
MANY, MOST = 5, 0.4
"""What healthy software says now and then, too, counts if it says it so often, and little else."""
START = 5 * MINUTE
PROBERS = lazy_regex(r"blackbox|uptime|gatus|cloudprober|smokeping|goldpinger")
"""Images whose work it is to find servers that do not answer."""


@dataclass(frozen=True, slots=True)
class LoggedProblem:
    """A message that pods have in common. `decides`: it is the last thing that they say is wrong."""

    case: Case
    pods: list[PodState]
    container: str
    message: LogMessage
    decides: bool

    @property
    def first(self) -> PodState:
        return self.pods[0]

    @property
    def labels(self) -> list[str]:
        return [p.label for p in self.pods]

    @property
    def is_running(self) -> bool:
        """Whether the pods run in spite of it."""
        return self.first.stage in ("ready", "unready")

    @property
    def where(self) -> str:
        return f"log of {self.first.label} ({self.container})"

    @property
    def spec(self) -> Obj:
        """The spec of the container that says it."""
        return container_named(all_containers_in(self.first.spec), self.container)

    @property
    def log(self) -> Sequence[LogLine]:
        """The whole log in which the first pod says it."""
        return self.case.log_of(self.first, self.container)

    def volume_at(self, path: str) -> tuple[str, Obj] | None:
        """Return the mount path and the volume at a path in the container; None if that belongs to the image."""
        return mount_at(self.first.spec, self.spec, path)

    def named(self, what: str) -> str:
        return self.message.named(what)

    @property
    def text(self) -> str:
        return self.message.text

    @property
    def kind(self) -> str:
        return self.message.kind

    @property
    def phrase(self) -> Phrase:
        return self.message.phrase

    @property
    def state(self) -> str:
        """Return "web-1 and web-2 crash", "web-1 is not ready" or "web-1 runs, but fails"."""
        pods, stage = self.pods, self.first.stage
        if stage == "unseen":
            return f"the log of {names(pods)} says"
        if stage == "unready":
            return f"{clause(pods, 'is')} not ready"
        if stage == "ready":
            return f"{clause(pods, 'runs')}, but requests fail"
        if stage == "init":
            return f"{clause(pods, 'does')} not get past init container {self.container}"
        return clause(pods, "crashes")

    @property
    def log_command(self) -> Command:
        if self.first.stage == "unseen":
            return describe("pod", self.first.name, n=self.case.namespace)
        return logs(self.first.name, self.case.namespace, self.container, previous=self.first.stage == "crashing")

    @property
    def _quoted(self) -> str:
        count = self.message.count
        return self.text[:300] + (f" ({count} times)" if count > 1 else "")

    def assess(self) -> Assessment:
        """Return the evidence that every logged problem has."""
        pod, message = self.first, self.message
        strength = Strength.PROOF if self.decides and pod.stage != "ready" else Strength.INDICATION
        out = Assessment(*self.pods, self.case).add(
            strength, f"its log says: {self._quoted}", self.where, message.since
        )
        if pod.stage in ("crashing", "failed", "init"):
            ended = f"{describe_exit(pod.exit)}, restarted {pod.restarts} times" if pod.exit else "it has not finished"
            out.suggests(f"{self.state}: {ended}", pod.status_path, pod.since)
        elif pod.stage == "ready" and len(self.pods) > 1:
            out.notes(f"{names(self.pods)} say the same", self.where)
        elif pod.stage == "unready":
            out.notes(f"{clause(self.pods, 'is')} not ready", f"{pod.label} condition Ready", pod.since)
        return out

    def assess_complaint(self) -> Assessment:
        """Return the evidence that the log of a client gives about its server."""
        return Assessment().suggests(f"{self.first.name} says: {self._quoted}", self.where, self.message.since)

    def title(self, title: str = "") -> str:
        """Return the meaning that the phrase has for exactly this message as a title, or else this one."""
        meaning = self.message.meaning if self.message.phrase.meaning else title
        return f"{meaning[:1].upper()}{meaning[1:]}"

    def advice(self, summary: str, *commands: Step, risk: str = "") -> Fix:
        """Return the advice that the phrase has for exactly this message, or else this one."""
        phrase, names_ = self.message.phrase, self.message.names
        summary = phrase.with_names(phrase.advice, names_) or summary
        risk = phrase.with_names(phrase.risk, names_) or risk
        if phrase.command:
            commands = (Command.from_template(phrase.command).filled(names_),)
        return Fix(summary, commands, risk, proposals=self.proposals)

    @property
    def proposals(self) -> tuple[ProposedStep, ...]:
        """The disruptive steps of the phrase or of its kind, for the pods that log it."""
        steps = self.phrase.advised_steps
        if "restart-server" in steps and not runs_one_of(self.spec, self.phrase.servers):
            return proposals_of(steps)
        return proposals_of(steps, self.case.ref, (pod.name for pod in self.pods))

    def explained(self, risk: str = "") -> Hypothesis | None:
        """Return the finding for a message whose phrase says by itself what to do; None if it does not."""
        if not self.phrase.advice:
            return None
        sentence = f"{self.state}: {self.message.meaning}: {self.text}"
        advice = self.advice("", self.log_command, risk=risk)
        return self.assess().finding(sentence, advice, [*self.pods, self.case], title=self.title())


def logged(case: Case, *kinds: str) -> LoggedProblem | None:
    """Return the first problem of these kinds."""
    return next((p for p in logged_problems(case) if p.kind in kinds), None)


def failing_without_reason(case: Case) -> list[PodState]:
    """Return the pods that do not come up, if no log says in known words why: then their settings have to tell."""
    pods = [p for p in case.in_stage("crashing", "failed", "unready", "init") if not case.was_replaced(p)]
    late = [p for p in pods if p.exit is not None or case.is_late(p)]
    return [] if not late or case.server_fixed or logged_problems(case) else late


@per_case
def logged_problems(case: Case) -> list[LoggedProblem]:
    """Return what the logs say, the most pods first. Of one pod the message that decides comes first."""
    if case.server_fixed:
        return []
    troubled = [
        p
        for p in case.unhealthy_pods
        if p.stage in ("crashing", "failed", "init", "unready") and not (case.was_replaced(p) or case.awaited_job(p))
    ]
    unknown = [] if troubled else case.in_stage("unseen")[:MAX_PODS]
    # Each member of a group has data and a log of its own.
    # Pods on a node whose network agent is down fail alone.
    ready = sorted(case.in_stage("ready"), key=lambda p: network_down_on(case.evidence, p.node) is None)
    ready = ready[: MAX_PODS if case.kind == "StatefulSet" else MAX_READY_PODS]
    # A ready pod names a container only if that has just recovered: the log that was read is that of its last crash.
    pods = troubled[:MAX_PODS] or unknown or [p for p in ready if not p.container]
    groups: dict[tuple[str, str, str], list[tuple[PodState, LogMessage, bool]]] = {}
    for pod in pods:
        containers = [c["name"] for c in pod.containers] or [UNNAMED_CONTAINER]
        for container in failing_containers(pod) if troubled else containers:
            messages = [
                m
                for m in messages_of(case.evidence, pod.pod, container)
                if _counts(case, pod, container, _as_meant(case, m))
                and not waits_at_its_start(case, pod, m)
                and not is_beside_the_point(case, pod, m)
                and not is_one_of_many(case, pod, container, m)
                and not _is_usual(case, pod, container, m)
                and not _is_from_before_promotion(case, pod, m)
                and not server_came_back(case.evidence, pod, m)
            ]
            for i, message in enumerate(messages):
                at = container, message.kind, message.subject
                groups.setdefault(at, []).append((pod, message, i == 0))
    found = [
        LoggedProblem(
            case, [*{id(p): p for p, _, _ in group}.values()], at[0], group[0][1], any(d for _, _, d in group)
        )
        for at, group in groups.items()
        if troubled or unknown or at[1] in ("full", "left-behind", *FOR_GOOD) or _is_repeated([m for _, m, _ in group])
    ]
    return sorted(found, key=lambda p: (not p.decides, -len(p.pods)))


def _is_from_before_promotion(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a working primary has the complaint of a replica in its log."""
    if message.kind != "left-behind" or pod.stage != "ready" or case.application is None or case.application.is_single:
        return False
    return Copies(case.evidence, case.application).is_primary(pod.name)


def _is_usual(case: Case, pod: PodState, container: str, message: LogMessage) -> bool:
    """Whether healthy pods say the same as one that fails. The words with which a container ends count in any case."""
    if pod.stage in ("ready", "unseen") or (pod.stage != "unready" and message.lines_after <= LAST_WORDS):
        return False
    return is_among(message.text, usual_patterns(case, pod, container))


def _is_repeated(messages: list[LogMessage]) -> bool:
    """Whether a ready pod says it more than once, or several say it last."""
    return any(m.count > 1 for m in messages) or sum(not m.lines_after for m in messages) > 1


def _as_meant(case: Case, message: LogMessage) -> LogMessage:
    """Return a message that healthy software says, too, as a complaint if it is repeated and names a server that the workload calls."""
    if not message.phrase.routine or message.kind not in PEER_KINDS or message.count < 2 or message.share < MOST:
        return message
    words = set(re.findall(r"[\w-]+", message.text))
    is_named = any(c.service is not None and c.name in words for c in configured_calls(case.evidence, case.obj))
    return replace(message, phrase=replace(message.phrase, routine=False)) if is_named else message


def _counts(case: Case, pod: PodState, container: str, message: LogMessage) -> bool:
    """Whether a message says why this pod is not ready or, if it is, what it cannot do."""
    spec = container_named(pod.containers, container)
    phrase, now = message.phrase, case.now
    if message.kind in OF_CLIENTS and runs_one_of(spec, phrase.servers) and not is_own_trouble(case, pod, message):
        return False
    if pod.stage in ("crashing", "failed", "init") or (phrase.ahead and pod.stage == "unready"):
        return True
    if pod.stage == "ready" and message.kind in PEER_KINDS and PROBERS.search(image_name(spec)):
        return False
    if message.kind == "no-such-path":
        return message.share >= NEARLY_ALL  # Each site is asked for pages that it never had.
    is_often = (
        message.kind in ("refused", "locked", "missing-data", "too-slow")
        and message.count >= MANY
        and message.share >= MOST
    )
    # A log that was sent alone, and ends with it, was sent for it.
    ends_with_it = pod.stage == "unseen" and bool(phrase.meaning) and not message.lines_after
    is_stuck = pod.stage == "unready" and message.count > 1 and not message.lines_after and message.share >= NEARLY_ALL
    if phrase.routine and not (is_often or ends_with_it or is_stuck):
        return False
    if pod.stage == "unseen":
        if message.kind in SERVER_STATES and is_named_after(pod.name, phrase.servers):
            return True
        return message.lines_after <= STILL or message.share >= SHARE
    if message.kind in SERVER_STATES and runs_one_of(spec, phrase.servers):
        return not has_ended(message, now)
    if message.kind == "deadlock":
        return True
    if message.kind == "gave-up" and pod.stage == "ready":
        # Who gives up single requests says so again and again, and goes on.
        return message.count <= 3 and message.lines_after <= STILL // 2 and not ASIDE.search(message.text)
    if message.kind == "locked" and pod.stage == "ready" and runs_one_of(spec, phrase.servers):
        return False  # It speaks of its clients.
    # What a server lacks, its clients miss again and again.
    is_of_server = message.kind == "plugin" and bool(phrase.servers) and not runs_one_of(spec, phrase.servers)
    return pod.stage == "unready" or (
        (message.kind in LASTING or is_of_server)
        and message.lines_after <= min(STILL, OVER / message.share)
        and message.share >= SHARE
        and not _is_of_the_start(pod, message, now)
        and (not ASIDE.search(message.text) or bool(OBSERVERS.search(image_name(spec))))
    )


def _is_of_the_start(pod: PodState, message: LogMessage, now: Instant) -> bool:
    """Whether a ready pod said it only before it was ready, or around its start and has been silent about it for long."""
    if message.at is None or pod.since is None:
        return False
    return message.at < pod.since or (message.at <= pod.since + START and now - message.at >= SILENCE)


READ = lazy_regex(
    r"(?:\benviron(?:\.get\(|\[)|\bgetenv\(|\bprocess\.env(?:\.|\[)|\bENV(?:\.fetch\(|\[))[\"']?(?P<variable>[A-Z][A-Z0-9_]{2,})\b"
)
"""As Python, PHP, JavaScript and Ruby read a variable."""
SOURCE_LINE = Phrase("missing-setting", "", GENERAL)


def read_without_value(case: Case) -> LoggedProblem | None:
    """Return the last variable that a crashing program read by its stack trace, and that its container is not given.

    The source lines of a trace name it, the error itself often does not.
    """
    for pod in case.in_stage("crashing"):
        spec = container_named(pod.containers, pod.container)
        for line in reversed(case.log_of(pod)):
            read = READ.search(line.text)
            if read is not None and not _is_given(case, spec, read["variable"]):
                message = LogMessage("missing-setting", line.text, SOURCE_LINE, read.groupdict(), at=line.at)
                return LoggedProblem(case, [pod], pod.container, message, True)
    return None


def _is_given(case: Case, container: Obj, name: str) -> bool:
    if any(v["name"] == name for v in container.get("env") or ()):
        return True
    sources = [
        case.find(resource, str(whole[field].get("name")))
        for whole in container.get("envFrom") or ()
        for field, resource in (("configMapRef", "configmaps"), ("secretRef", "secrets"))
        if whole.get(field)
    ]
    # What a Secret has is mostly not read.
    return any(s is None or name in (s.get("data") or {}) for s in sources)
