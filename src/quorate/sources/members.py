"""Ask running members how they are, through pods/exec and port-forwards."""

import logging
import re
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Literal, get_args

import msgspec

from quorate.kube import Obj
from quorate.kube.objects import name_of, namespace_of
from quorate.kube.pod import container_statuses, is_ready, phase, sidecar_statuses
from quorate.model.application import Application
from quorate.model.redaction import sanitize, sanitize_data
from quorate.model.status.answers import Answer, Answers, Outcome, Reply, answer_from, failure_of
from quorate.model.status.calls import Connect, Request, container_of, requests_for, status_section
from quorate.model.status.group import GroupStatus, MemberStatus
from quorate.software.entry import Software
from quorate.software.queries import Action, Query, ScalingStep
from quorate.software.templates import TemplateError
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, status_message
from quorate.system.threads import map_in_threads

log = logging.getLogger(__name__)

Send = Callable[[str, str, Request, float], Reply]
"""(namespace, pod, request, seconds) -> its reply. It is called from several threads."""
Simulator = Callable[[Obj, str], Answer]
"""(pod, question) -> what the model of a simulated cluster answers for it."""
PAUSES = (0.3, 2.0)
"""Seconds before the further rounds. The first is enough for a replica that keeps up; the second outlasts a periodic flush."""
LISTENS_ELSEWHERE = "it passes its readiness probe, but refuses the query: it may listen on another port or address"


@dataclass(frozen=True)
class Members:
    """Asks the members of applications with the queries of their catalogue entries.

    limit   seconds for each query; None: as its entry says
    simulator   returns what answers instead if the cluster is simulated, which only its first response shows
    retries_timeouts   whether a status query that times out is sent once more. That tells a hung member from a busy node
    """

    send: Send
    limit: float | None = None
    sleep: Callable[[float], None] = time.sleep
    simulator: Callable[[], Simulator | None] = lambda: None
    retries_timeouts: bool = False

    @classmethod
    def of(cls, cluster: ClusterClient, limit: float | None = None) -> "Members":
        from quorate.sources.cluster import streams  # imports ssl and websocket

        connection = cluster.connection

        def get(path: str, query: dict[str, str]) -> tuple[int, bytes]:
            response = connection.request("GET", path, query)
            return response.status, response.data

        def simulator() -> Simulator | None:
            return partial(ask_simulator, get) if connection.is_simulated else None

        return cls(partial(streams.send, connection), limit, simulator=simulator)

    def ask(self, applications: Sequence[Application]) -> Answers:
        """Return the answers of all pods of these applications, which are asked at the same time. Nothing is raised or changed.

        Where one round leaves doubt, those that have answered are asked again, so a frozen member delays only one round.
        """
        answers: dict[tuple[str, str], list[Answer]] = defaultdict(list)
        members = ((member, one.pods.get(member.name)) for one in applications for member in one.members)
        pods = [(member.workload.recognised.software, pod) for member, pod in members if pod]
        for pause in (*PAUSES, None):
            for (_, pod), answer in zip(pods, self._round(pods), strict=True):
                log.debug("member %s/%s -> %s", *_key(pod), answer.state or answer.failure)
                answers[_key(pod)].append(answer)
            groups = (GroupStatus(one, answers) for one in applications)
            again = {_key(m.pod) for g in groups if g.needs_another_round for m in g.members if m.pod and m.state}
            if pause is None or not (pods := [one for one in pods if _key(one[1]) in again]):
                break
            self.sleep(pause)
        for application in (one for one in applications if _listens_elsewhere(one, answers)):
            for key in map(_key, application.pods.values()):
                answers[key] = [Answer("not-asked", detail=f"{LISTENS_ELSEWHERE} ({answers[key][-1].detail})")]
        return dict(answers)

    def run(
        self, software: Software, query: Query, pod: Obj, variables: Mapping[str, Any] | None = None
    ) -> Reply | None:
        """Try the ways of a query until one reaches the server. Return its reply, else the first; None if none fits the pod."""
        limit, failed = self.limit or status_section(software).limit, None
        deadline = time.monotonic() + limit
        try:
            for request in requests_for(software, query, pod, limit, variables):
                if reason := _why_not_running(pod, request.container):
                    return Reply("not-running", stderr=reason)
                reply = self._send(pod, request, deadline)
                if (
                    isinstance(request, Connect)
                    and request.unless
                    and re.search(request.unless, reply.text, re.MULTILINE)
                ):
                    continue
                hung_up = reply.outcome == "cut" and isinstance(request, Connect)
                if not (reply.lacks_tool or hung_up or reply.outcome in ("down", "forbidden")):
                    return reply
                # A port that hangs up shows that the server runs, and an attempt with TLS says why it failed.
                if failed is None or (hung_up and failed.outcome in ("down", "cut")):
                    failed = reply
        except TemplateError as error:
            return Reply("unreadable", stderr=f"the query for {software.name} is invalid: {error}")
        return failed

    def _send(self, pod: Obj, request: Request, deadline: float) -> Reply:
        """The text of a reply is not logged: it may quote the server's configuration."""
        started = time.monotonic()
        reply = self.send(namespace_of(pod), name_of(pod), request, deadline - started)
        way = f"port {request.port}{request.path}" if isinstance(request, Connect) else f"exec in {request.container}"
        errors = f" ({sanitize(reply.stderr).strip()[:300]})" if reply.stderr else ""
        seconds = time.monotonic() - started
        log.debug("query of %s/%s by %s -> %s in %.3f s%s", *_key(pod), way, reply.outcome, seconds, errors)
        return reply

    def act(
        self,
        software: Software,
        step: Literal["pause", "act", "resume", ScalingStep],
        pod: Obj,
        variables: Mapping[str, Any],
    ) -> str:
        """Run a step of a switchover or of scaling in this pod. Return why it was not accepted; "" if it was, or is not needed.

        `variables` has `leader` and `target`, see `Action`. Only the answers afterwards show whether it has worked.
        """
        section = status_section(software)
        scaling = section.scaling if step in get_args(ScalingStep) else None
        action: Action | None = getattr(scaling or section.switchover, step, None)
        if action is None:
            return f"no switchover is known for {software.name}" if step == "act" else ""
        if simulator := self.simulator():
            answer = simulator(pod, f"{'switchover' if step == 'act' else step} {variables['target']['pod']}")
            return "" if answer.state else answer.detail or answer.failure
        members = replace(self, limit=scaling.limit) if scaling else self
        reply = members.run(software, action.calls, pod, variables) or Reply("not-asked")
        message = sanitize(" ".join(f"{reply.text} {reply.stderr}".split()))
        if reply.outcome != "answered":
            return Answer(reply.outcome, detail=message).failure
        return "" if re.search(action.accepted, f"{reply.text}\n{reply.stderr}") else message or "it printed nothing"

    def _query(self, software: Software, query: Query, pod: Obj) -> Reply | None:
        reply = self.run(software, query, pod)
        failure = failure_of(status_section(software), reply) if reply and self.retries_timeouts else None
        return self.run(software, query, pod) if failure and failure.outcome == "timeout" else reply

    def _round(self, pods: Sequence[tuple[Software, Obj]]) -> Iterable[Answer]:
        if simulator := self.simulator():
            for software, pod in pods:
                yield simulator(pod, "status") if status_section(software).queries else _not_asked(software)
            return
        sections = [status_section(software) for software, _ in pods]
        calls = [(one[0], query, one[1]) for one, s in zip(pods, sections, strict=True) for query in s.queries.values()]
        replies = iter(map_in_threads(lambda call: self._query(*call), calls))
        for (software, pod), section in zip(pods, sections, strict=True):
            own = {name: reply for name in section.queries if (reply := next(replies))}
            answer = answer_from(section, pod, own) if own else _not_asked(software)
            yield msgspec.structs.replace(answer, retried=self.retries_timeouts and answer.outcome == "timeout")


def ask_simulator(get: Callable[[str, dict[str, str]], tuple[int, bytes]], pod: Obj, question: str) -> Answer:
    """Return what the simulator answers for a member. `get(path, query)` returns the code and the body of a response."""
    try:
        code, body = get(f"/api/v1/namespaces/{namespace_of(pod)}/pods/{name_of(pod)}/exec", {"simulated": question})
        if code == 200:
            answer = msgspec.convert(sanitize_data(msgspec.json.decode(body)), Answer)
            return msgspec.structs.replace(answer, source="simulation")
    except (ClusterError, msgspec.MsgspecError) as error:
        return Answer("unreachable", detail=sanitize(str(error)))
    outcomes: dict[int, Outcome] = {403: "forbidden", 404: "not-running"}
    return Answer(outcomes.get(code, "unreachable"), detail=sanitize(status_message(body).split("is forbidden: ")[-1]))


def _listens_elsewhere(application: Application, answers: Answers) -> bool:
    """Whether all members refuse connections although they pass their probes. Then the query is more likely wrong than they are."""

    def is_in_doubt(pod: Obj) -> bool:
        answer = answers[_key(pod)][-1]
        is_refused = answer.outcome == "down" and answer.source == "members"
        return is_refused and is_ready(pod) and "readinessProbe" in (container_of(application.software, pod) or {})

    return all(map(is_in_doubt, application.pods.values()))


def _not_asked(software: Software) -> Answer:
    return Answer("not-asked", detail=f"no query for {software.name}")


def seconds_behind(member: MemberStatus) -> float | None:
    """Return a lower bound on a replica's lag in seconds: for how many PAUSES it has lacked what the leader had at first.

    None for a leader, and if its lag is unknown or its answers are too few to tell.
    """
    if member.lag is None or member.group.unit == "seconds":
        return member.lag
    first = member.leader and member.leader.answers[0].state
    if first is None or first.position is None:
        return None if member.lag else 0
    positions = [a.state.position if a.state else None for a in member.answers[1:-1]] + [member.position]
    late = [position is not None and position < first.position for position in positions]
    if member.is_behind:
        return sum(PAUSES[: len(member.answers) - 1]) or None
    return sum(PAUSES[: sum(late)])


def _key(pod: Obj) -> tuple[str, str]:
    return namespace_of(pod), name_of(pod)


def _why_not_running(pod: Obj, container: str) -> str:
    statuses = (*container_statuses(pod), *sidecar_statuses(pod))
    state = next((status.get("state") or {} for status in statuses if status["name"] == container), {})
    if "running" in state:
        return ""
    return str((state.get("waiting") or state.get("terminated") or {}).get("reason") or phase(pod) or "Pending")
