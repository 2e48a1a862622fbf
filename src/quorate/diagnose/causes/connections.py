"""Causes in how a client uses its connections to a server."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass

from quorate.checks.misconfigurations import RECREATE
from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import run_now
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.autoscaling import AUTOSCALERS, scaled_up, target_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import own_frame
from quorate.diagnose.logs.problems import MANY, STILL, LoggedProblem, logged, logged_problems
from quorate.diagnose.network.calls import Call, callers_of
from quorate.diagnose.network.complaints import complaints_of, repeated_error
from quorate.diagnose.network.servers import (
    called_server,
    possible_servers,
    runs,
    server_behind,
    server_of,
    troubled_callers,
)
from quorate.diagnose.network.settings import Setting, settings_of, words_of
from quorate.diagnose.nodes.scheduling import volumes_of
from quorate.diagnose.pods.crashes import restarted_by_probe
from quorate.diagnose.pods.states import waits_to_lead
from quorate.diagnose.rollouts import latest_changes, newest, undo_patch
from quorate.diagnose.workload import ROLLED_OUT, desired_pods, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Instant
from quorate.kube.objects import (
    annotations_of,
    containers_in,
    controller_of,
    label_of,
    name_of,
    namespace_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, placeholder
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, Patch, Step, patch_pod_spec, restart, scale, set_annotations, set_env
from quorate.model.logs.lines import LogLine, lasting_lines
from quorate.model.logs.messages import LogMessage, has_ended, log_of, may_say, messages_of
from quorate.model.pod_state import state_of
from quorate.model.wording import plural
from quorate.software.log_phrases import GENERAL
from quorate.software.servers import entries_of, is_named_after


@cause("Stale connection: the client does not reconnect", "run", needs=("pods", "services"))
def connection_stale(case: Case) -> Hypothesis | None:
    """An application runs on, but has lost its connection for good: the server is back, and it does not connect again."""
    problem = logged(case, "connection-gone", "gave-up")
    if problem is None or not problem.is_running:
        return None
    message, assessment = problem.message, problem.assess()
    servers = possible_servers(case, message)
    server = servers[0] if len(servers) == 1 else None
    name = label_of(server) if server is not None else "its server"
    if server is not None:
        at = case.other(server)
        back = max((p.since for p in at.in_stage("ready") if p.since is not None), default=None)
        if at.unhealthy_pods or not at.ready:
            return None  # There is nothing to connect to.
        if back is not None and message.kind == "connection-gone":
            if message.at is not None and message.at < back + 30 * SECOND:
                return None  # It said so while the server was away.
            assessment.suggests(f"{name} is ready for {case.age(back)}", f"{name} status", back)
        else:
            assessment.notes(f"{name} is ready", f"{name} status")
    what = "has stopped trying to connect" if message.kind == "gave-up" else "still uses a connection that was closed"
    is_back = f", though {name} is ready" if server is not None else ""
    advice = Fix(
        f"Restart {case.name}, not {name}: it does not connect again by itself. Its developers should let it reconnect",
        (restart(case.ref),) if case.kind in ROLLED_OUT else (problem.log_command,),
    )
    return assessment.finding(f"{case.label} {what}{is_back}: {message.text[:300]}", advice, [case, *problem.pods])


LIMIT = lazy_regex(r"max.*(conn|clients)|maxclients", re.I)
CONNECTIONS = lazy_regex(r"\b(?:connections?|slots?|clients|sessions?)\b", re.I)
SHARED = 0.9
"""The part of a server's connections that its callers may share: the rest is for its administrators and for updates."""
POOL = lazy_regex(r"pool|max.*conn|connection.*limit", re.I)


@cause("Too many connections to a server", "run", needs=CALLERS)
def connections_exhausted(case: Case) -> Hypothesis | None:
    """A server takes no further connection, because its clients hold all that it allows."""
    problem = logged(case, "too-many-connections")
    if problem is None:
        return _of_server(case) or _by_numbers(case)
    assessment = problem.assess()
    call = called_server(case, problem.message)
    server = server_behind(case, call)
    if call is None or server is None:
        servers = possible_servers(case, problem.message)
        who = label_of(servers[0]) if len(servers) == 1 else problem.phrase.software
        if is_named_after(case.name, problem.phrase.servers):
            who = case.label  # It is the server itself that says so.
        sentence = f"{problem.state}: {who} takes no further connections"
        scaled = _scaled_up(case, case.obj)
        if scaled is not None:
            assessment.notes(*scaled)
            sentence += f"; {scaled[0]}"
        sentence += f": {problem.text}"
        title = "" if who == GENERAL else f"{who} has no connection left"
        return assessment.finding(
            sentence, _advice(case, None, []), [*([who] if len(servers) == 1 else []), *problem.pods, case], title=title
        )
    limit, who = _number(case, server, LIMIT), label_of(server)
    if limit is not None:
        assessment.notes(f"{limit.where} sets {limit.key} to {limit.value}", limit.holder)
    holders = _holders(case, call)
    for text, size, place in holders:
        assessment.supports(0.2 if size else 0.1, text, place)
    wanted = ", ".join(text for text, _, _ in holders[:3])
    sentence = (
        f"{who} takes no more than {limit.value} connections"
        if limit is not None
        else f"{who} takes no further connections"
    )
    sentence = f"{problem.state}: {sentence}{f'; {wanted}' if wanted else ''}"
    return assessment.finding(
        sentence, _advice(case, limit, case.callers_of(call.service or {})), [who, *problem.pods, case]
    )


def _of_server(case: Case) -> Hypothesis | None:
    """Find it in the log of the server: its clients may only notice that their connections are closed."""
    refusals = [
        c
        for c in complaints_of(case.evidence, case.obj)
        if c.message.kind == "too-many-connections" and c.message.count >= MANY and c.message.lines_after <= STILL
        if runs(case.obj, c.message.phrase.servers) and not has_ended(c.message, case.now)
    ]
    callers = [c for s in case.services for c in case.callers_of(s) if c[0] is not case.obj] if refusals else []
    if not refusals or any(logged(case.other(w), "too-many-connections") for w, _ in callers):
        return None  # The diagnosis of that client says it.
    assessment = Assessment().proves(
        f"{refusals[0].text} ({refusals[0].message.count} times)", refusals[0].where, refusals[0].message.since
    )
    limit = _number(case, case.obj, LIMIT)
    sentence = f"{case.label} takes no {f'more than {limit.value}' if limit is not None else 'further'} connections, and turns clients away"
    if callers:
        sentence += f"; {', '.join(text for text, _, _ in _holders(case, callers[0][1])[:3])}"
    return assessment.finding(sentence, _advice(case, limit, callers))


def _by_numbers(case: Case) -> Hypothesis | None:
    """Find it where the words are unknown: an error speaks of connections, and the pools together want more than the server takes."""
    for call in (c for c in case.calls if c.service is not None):
        server = server_behind(case, call)
        limit = _number(case, server, LIMIT) if server is not None and server is not case.obj else None
        holders = _holders(case, call) if limit is not None and not logged_problems(case) else []
        if server is None or limit is None or sum(size for _, size, _ in holders) <= int(limit.value):
            continue
        if (error := repeated_error(case.evidence, case.obj, CONNECTIONS.search)) is not None:
            wanted = f"{label_of(server)} takes no more than {limit.value} connections; {', '.join(text for text, _, _ in holders[:3])}"
            assessment = Assessment().suggests(wanted, limit.holder).suggests(error)
            advice = _advice(case, limit, case.callers_of(call.service or {}))
            return assessment.finding(wanted, advice, [server, case])
    return None


def _holders(case: Case, call: Call) -> list[tuple[str, int, str]]:
    """Return who calls the same server, with the size of its pools, the largest first: (text, connections, where)."""
    out = []
    for workload, _ in case.callers_of(call.service or {}):
        if call.service is not None and workload in case.servers_of(call.service):
            continue  # Its own settings name its address, too.
        pods, pool = desired_pods(workload), _number(case, workload, POOL)
        if pods:
            if scaled := _scaled_up(case, workload):
                out.append((scaled[0], pods, scaled[1]))
            each = f" want up to {pool.value} connections each ({pool.key})" if pool is not None else " call it"
            size = pods * int(pool.value) if pool is not None else 0
            out.append((f"{plural(pods, 'pod')} of {label_of(workload)}{each}", size, label_of(workload)))
    return sorted(out, key=lambda h: -h[1])


def _scaled_up(case: Case, workload: Obj) -> tuple[str, str] | None:
    """Say that the number of pods was raised, and where that is seen; None if it was not."""
    for scaler in case.evidence.list(AUTOSCALERS, namespace_of(workload)):
        pods, least = desired_pods(workload), int(scaler["spec"].get("minReplicas") or 1)
        if target_of(scaler) == (workload["kind"], name_of(workload)) and pods > least:
            name = name_of(scaler)
            text = (
                f"autoscaler {name} has raised {label_of(workload)} to {plural(pods, 'pod')} (its minimum is {least})"
            )
            return text, f"HorizontalPodAutoscaler/{name}"
    if scaled := scaled_up(case.other(workload)):
        ago = case.age(scaled[2])
        return f"{label_of(workload)} was scaled up from {scaled[0]} to {scaled[1]} pods {ago} ago", label_of(workload)
    return None


def _number(case: Case, workload: Obj, name: re.Pattern[str]) -> Setting | None:
    """Return the setting of this name that is a number. PostgreSQL takes -c max_connections=20."""
    for setting in settings_of(case.evidence, workload):
        if name.search(setting.key) and setting.value.isdecimal():
            return setting
        # Of a URL only the parameter: a password may stand before it.
        for key, value in re.findall(r"(?:^|[?&; ])-*([\w.-]+)=(\d+)(?=$|[&; ])", setting.value):
            if name.search(key):
                return Setting(key, value, setting.holder, setting.place)
    return None


def _advice(case: Case, limit: Setting | None, callers: list[tuple[Obj, Call]]) -> Fix:
    """Advise to share the connections among the pods of all callers, if the size of the own pool is a variable."""
    pool, pods = _number(case, case.obj, POOL), sum(desired_pods(workload) for workload, _ in callers)
    commands = []
    if limit is not None and pool is not None and pool.container and pods:
        share = max(1, int(int(limit.value) * SHARED) // pods)
        if share < int(pool.value):
            commands.append(set_env(case.obj, pool.container, {pool.key: str(share)}))
    return Fix(
        "Let each pod open fewer connections, run fewer pods (with an autoscaler: lower its maxReplicas), or put a pooler between them; or let the server take more, if its "
        "memory suffices for that",
        tuple(commands),
        "a server that takes more connections has to be restarted, which ends the present ones",
    )


@cause("Connection leak", "run")
def connections_leaked(case: Case) -> Hypothesis | None:
    """An application takes connections from its pool and does not give them back, until none is left."""
    # The pool is empty, and its guard has seen who keeps the connections: however long ago, they are still gone.
    problem = logged(case, "pool-empty", "too-many-connections")
    if problem is None:
        return None
    found = messages_of(case.evidence, problem.first.pod, problem.container)
    leak = next((m for m in found if m.kind == "leak"), None)
    if leak is None:
        return None
    assessment = problem.assess()
    assessment.suggests(f"its log says {leak.count} times: {leak.text[:200]}", problem.where, leak.at)
    place = own_frame(problem.log, leak.text)
    if place:
        assessment.notes(f"the stack trace leads to {place}", problem.where)
    advice = Fix(
        f"Close the connections {f'in {place}' if place else 'where the stack trace of the leak says'}, whatever happens there. Until then a restart "
        "gives them back; a larger pool only delays it",
        (restart(case.ref),) if case.kind in ROLLED_OUT else (problem.log_command,),
    )
    sentence = f"{case.label} has no connection left in its pool, because {place or 'it'} does not give them back"
    return assessment.finding(sentence, advice, [case, *problem.pods])


LOAD = lazy_regex(
    r"users|clients|concurren|rate\b|rps|qps|threads|workers|connections|vus\b|requests|parallel|load|spawn|producers",
    re.I,
)
"""Settings that say how much a client does at once."""
STRAINED = ("too-many-files", "too-many-connections", "pool-empty", "too-many-requests", "out-of-memory")
MORE = 4
"""A client that does so many times as much counts."""
SOON = 2 * HOUR
DEPTH = 3
"""How many calls the server may be away."""


@dataclass(frozen=True, slots=True)
class Rise:
    """What makes a client send more, since when, where that is seen, and the command that takes it back."""

    since: Instant
    what: str
    where: str
    undo: Patch


@cause("A client floods its server with requests", "run", "origin", needs=("pods", "services", "events", "replicasets"))
def client_floods(case: Case) -> Hypothesis | None:
    """A client sends its server far more requests than before, since it was changed or scaled up, and the server no longer keeps up."""
    # Find it at the client, and at the server that suffers.
    if case.kind not in ROLLED_OUT:
        return None
    if (rise := _rise(case)) is not None:
        for server in _servers(case):
            if (strain := _strain(server, rise.since)) is not None:
                return _finding(case, server, rise, strain, is_client=True)
    if not case.unhealthy_pods and logged(case, *STRAINED) is None:
        return None
    for client in _clients(case):
        rise = _rise(client)
        if rise is not None and (strain := _strain(case, rise.since)) is not None:
            return _finding(client, case, rise, strain, is_client=False)
    return None


def _servers(client: Case) -> Iterator[Case]:
    """Yield the servers of a client, and then those behind them: the one that does not keep up may be further back."""
    return _along(client, Case.called_servers)


def _clients(server: Case) -> Iterator[Case]:
    """Yield the clients of a server, and then those of its clients."""
    return _along(server, lambda c: [w for s in c.services for w, _ in callers_of(c.evidence, s)])


def _along(case: Case, step: Callable[[Case], list[Obj]]) -> Iterator[Case]:
    seen, now = {uid_of(case.obj)}, [case]
    for _ in range(DEPTH):
        found = {uid_of(w): w for c in now for w in step(c) if w["kind"] in ROLLED_OUT}
        now = [case.other(w) for uid, w in found.items() if uid not in seen]
        seen |= found.keys()
        yield from now


def _rise(client: Case) -> Rise | None:
    """Return what lets a client do many times as much since its last change; None if nothing does."""
    revision = newest(client)
    since = created_at(revision.obj) if revision is not None else None
    for change in latest_changes(client):
        old, new = _amount(change.old), _amount(change.new)
        if revision is not None and since is not None and LOAD.search(change.what) and old and new >= MORE * old:
            undo = undo_patch(client, client.revisions[-2])
            return Rise(since, f"revision {revision.number} {change.text}", f"revisions of {client.label}", undo)
    scaled = scaled_up(client)
    if scaled is None or scaled[1] < MORE * scaled[0]:
        return None
    few, many, at = scaled
    undo = scale(client.ref, few)
    return Rise(at, f"it was scaled up from {few} to {many} pods", client.label, undo)


def _amount(text: str) -> float:
    return float(text) if re.fullmatch(r"\d+(\.\d+)?", text) else 0.0


def _strain(server: Case, since: Instant) -> str | None:
    """Return how a server shows, since then, that it does not keep up: probes that time out, or limits that it has reached."""
    for pod in server.unhealthy_pods:
        slow = [
            e
            for e in server.events_of(pod.pod, "Unhealthy")
            if "deadline exceeded" in e.message or "timeout" in e.message
        ]
        if slow and since - MINUTE <= slow[0].first <= since + SOON:
            return f"{pod.name} no longer answers its probes in time"
    problem = logged(server, *STRAINED)
    first = problem.message.first_at if problem is not None else None
    if problem is None or first is None or not since - MINUTE <= first <= since + SOON:
        return None
    return f"{problem.first.name} says: {problem.text[:200]}"


def _finding(client: Case, server: Case, rise: Rise, strain: str, *, is_client: bool) -> Hypothesis | None:
    assessment = Assessment().suggests(rise.what, rise.where, rise.since)
    assessment.suggests(f"since then {strain}", server.label)
    ago = server.age(rise.since)
    advice = Fix(
        f"Let {client.name} do less again, or stop it if it is a test. If it is to stay so, give {server.name} more replicas first",
        (rise.undo,),
    )
    return assessment.finding(
        f"{client.label} floods {server.label}: {rise.what} {ago} ago, and since then {strain}",
        advice,
        [client, server, *server.pods],
        since=rise.since,
        caused_by=None if is_client else client.ref,
    )


@cause("Client and server versions are incompatible", "run")
def client_version_wrong(case: Case) -> Hypothesis | None:
    """A client program, such as that of a backup, does not fit the version of the server that it uses."""
    problem = logged(case, "other-release")
    if problem is None:
        return None
    assessment, image = problem.assess(), str(problem.spec.get("image") or "its image")
    server, version, expected = server_of(case, problem.message), problem.named("version"), problem.named("expected")
    who = label_of(server) if server is not None else problem.phrase.software
    has = f"{image} has {version}" if version else f"the programs of {image} have another version"
    is_ = f"{who} is {expected}" if expected else f"they do not fit {who}"
    owner = controller_of(case.obj) or {}
    commands: list[Step] = [problem.log_command]
    maker = case.label
    if owner.get("kind") == "CronJob":
        # A Job cannot change its image: the next one has that of its CronJob.
        name, maker = owner["name"], f"CronJob/{owner['name']}"
        cron_job, image = case.ref_to("CronJob", name), placeholder("image with programs of that version")
        commands += [
            patch_pod_spec(cron_job, containers=[{"name": problem.container, "image": image}]),
            run_now(cron_job, f"{name}-again"),
        ]
    advice = problem.advice("Run it from an image whose client programs fit the version of the server", *commands)
    return assessment.finding(
        problem.sentence(f"{problem.state}: {has}, and {is_}: {problem.text}"),
        advice,
        [*problem.pods, case, maker, server],
        title=problem.title(),
    )


KIND = "too-many-requests"
_WORDS = lazy_regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
"""The words of namespaceRPS, max_requests and API-RATE."""
_LIMITS = frozenset(("rps", "qps", "rate", "limit", "limits", "limiter", "burst", "throttle", "quota", "requests"))
_ANY = _LIMITS | {"max", "value", "per", "second", "exceeded", "error", "server", "too", "many", "config", "global"}
"""Words that say nothing of what is limited."""
_ABOUT = lazy_regex(r".{0,40}\b(?:limit|too many|throttl).{0,40}", re.I)
_NUMBER = lazy_regex(r"(\d+(?:\.\d+)?)(?:\s*(?:r?/s|/sec|rps|qps))?$")


@cause("Requests are rate-limited by a server", "run", needs=CALLERS)
def rate_limited(case: Case) -> Hypothesis | None:
    """A server of the cluster refuses requests, because its own settings allow only so many."""
    # Find it at the server, and at the clients that are refused.
    if (problem := logged(case, KIND)) is not None:
        for server in case.called_servers():
            if server is not case.obj and (limit := _limit(case, server, problem.message)) is not None:
                return _throttled(case, case.other(server), problem, limit, at_client=True)
    for client, complaint in troubled_callers(case, KIND):
        if (limit := _limit(case, case.obj, complaint.message)) is not None:
            return _throttled(client, case, complaint, limit, at_client=False)
    return None


def _limit(case: Case, server: Obj, message: LogMessage) -> Setting | None:
    """Return the lowest limit among a server's settings that is about what the message names, such as a namespace."""
    place = _ABOUT.search(message.text)
    named = _words(place[0] if place is not None else message.text[:80]) - _ANY
    found = []
    for setting in settings_of(case.evidence, server):
        words, number = _words(setting.key), _NUMBER.match(setting.value)
        if number is not None and words & _LIMITS and words & named:
            found.append((-len(words & named), float(number[1]), setting))
    return min(found, key=lambda f: f[:2])[2] if found else None


def _words(text: str) -> frozenset[str]:
    return frozenset(w.lower() for w in _WORDS.findall(text))


def _throttled(
    client: Case, server: Case, problem: LoggedProblem, limit: Setting, *, at_client: bool
) -> Hypothesis | None:
    key = re.sub(r"\.value$", "", limit.key)
    place = f"{key} in {limit.where}" if key != limit.place else f"{key} of {limit.holder}"
    assessment = problem.assess_complaint().suggests(f"{place} is {limit.value}", limit.holder)
    sentence = (
        f"{server.label} refuses requests of {client.label}: {place} allows only {limit.value}: {problem.text[:300]}"
    )
    kind, _, name = limit.holder.partition("/")
    command = server.show(kind.lower(), name, o="yaml")
    advice = Fix(
        f"Raise {place}, unless it is meant to protect the server: then let its clients ask less often",
        (command,),
        "a server that does not read its files again by itself has to be restarted then",
    )
    return assessment.finding(
        sentence, advice, [limit.holder, server, client, *problem.pods], caused_by=server.ref if at_client else None
    )


LIMITS = {
    "client intended to send too large body": ("proxy-body-size", "requests", "100m"),
    "upstream sent too big header": ("proxy-buffer-size", "headers of answers", "16k"),
}
"""What nginx logs, the annotation with the limit, what is too large, and a usual value."""
HOST = lazy_regex(r'\bhost: "([^":]+)|\bserver: ([\w.-]+)')
SIZE = lazy_regex(r"body: (\d+) bytes")
TIMES = 3
"""A single one may be somebody's mistake."""
DEFAULT = 1_000_000
"""Bytes that nginx takes if nothing is set, about."""


@cause("Requests are larger than the Ingress allows", "requests", needs=("ingresses", "pods"))
def request_too_large(case: Case) -> Hypothesis | None:
    """An ingress controller refuses requests of an Ingress, because they or the answers are larger than it allows."""
    if case.kind != "Ingress":
        return None
    hosts = {str(rule.get("host") or "") for rule in case.spec.get("rules") or ()} - {""}
    for message, (annotation, what, usual) in LIMITS.items():
        found = [entry for host in sorted(hosts) for entry in _refused(case.evidence).get((message, host), ())]
        if len(found) < TIMES:
            continue
        where, last = found[-1]
        times = plural(len(found), "time")
        assessment = Assessment().proves(f"the ingress controller says: {last.text[:300]} ({times})", where, last.at)
        notes = annotations_of(case.obj)
        limit = next((str(v) for k, v in notes.items() if k.endswith(f"/{annotation}")), "")
        if limit:
            assessment.contradicts(
                f"somebody has set the limit to {limit}: it may be meant so", f"{case.label} metadata.annotations"
            )
        sizes = [int(m[1]) for _, line in found if (m := SIZE.search(line.text))]
        largest = f", the largest of {max(sizes) / DEFAULT:.0f} MB" if sizes else ""
        given = (
            f"its limit is {limit}"
            if limit
            else f"it has no annotation {annotation}, so the controller's default holds"
        )
        sentence = (
            f"the ingress controller refuses {what} of {', '.join(sorted(hosts))} that are too large{largest}: {given}"
        )
        size = f"{-(-max(sizes) * 2 // DEFAULT)}m" if sizes else usual
        advice = Fix(
            f"Raise {annotation} of {case.label} to what the application itself allows",
            (set_annotations(case.ref, {f"nginx.ingress.kubernetes.io/{annotation}": size}),),
        )
        return assessment.finding(sentence, advice)
    return None


@remembered
def _refused(evidence: Evidence) -> Mapping[tuple[str, str], list[tuple[str, LogLine]]]:
    """Return the lines of all ingress controllers that say so, by message and host, each with its log."""
    found: dict[tuple[str, str], list[tuple[str, LogLine]]] = {}
    for pod in evidence.list("pods"):
        for container in containers_in(pod["spec"]):
            is_proxy = "ingress" in f"{name_of(pod)} {container.get('image')}"
            if not is_proxy or not may_say(evidence, pod, container["name"], LIMITS):
                continue
            where = f"log of Pod/{name_of(pod)} ({container['name']})"
            for line in log_of(evidence, pod, container["name"]):
                message, host = next((m for m in LIMITS if m in line.text), ""), HOST.search(line.text)
                if message and host:
                    found.setdefault((message, host[1] or host[2]), []).append((where, line))
    return found


# Causes for which an application waits too long, or for ever.

SHORT = 20
"""Milliseconds. Few servers answer each request so soon."""
TIMED_OUT = lazy_regex(
    r"deadline ?_?exceeded|timed out|timeout (?:of \S+ )?exceeded|(?:read|socket)_? ?timeout(?:error|exception)", re.I
)
_DURATION = lazy_regex(r"(\d{1,6}(?:\.\d{1,6})?)(ms|s)?")
_OF_OTHER = frozenset({"poll", "idle", "flush", "batch", "shutdown", "linger", "lock"})
"""Timeouts that are short on purpose."""


@cause("A client timeout is too short", "run", needs=("pods", "configmaps"))
def timeout_too_short(case: Case) -> Hypothesis | None:
    """A setting lets an application wait only a moment for its servers, and its log is full of timeouts."""
    for setting in _short_settings(case):
        for pod in case.in_stage("ready", "unready", "crashing")[:2]:
            for container in pod.containers:
                lines = lasting_lines(case.log_of(pod, container["name"]), TIMED_OUT)
                if lines:
                    return _timeout_finding(case, setting, f"log of {pod.label}", lines[-1].text)
    return None


def _short_settings(case: Case) -> Iterator[Setting]:
    """Yield the timeouts whose unit is known. 0 mostly means that there is none."""
    for setting in case.settings if case.pods else ():
        found = _DURATION.fullmatch(setting.value)
        words = {*words_of(setting.key)} if found is not None else set()
        if found is None or not words & {"timeout", "deadline"} or words & _OF_OTHER:
            continue
        unit = found[2] or ("ms" if words & {"ms", "millis", "milliseconds"} else "s" if "." in found[1] else "")
        if unit and 0 < float(found[1]) * (1000 if unit == "s" else 1) <= SHORT:
            yield setting


def _timeout_finding(case: Case, setting: Setting, where: str, line: str) -> Hypothesis | None:
    text = f"{setting.where} is {setting.value}"
    assessment = Assessment().suggests(text, setting.holder).suggests(f"its log says: {line[:300]}", where)
    old = next((c.old for c in latest_changes(case) if c.what == f"variable {setting.key}"), "")
    advice = correct_setting(case, setting, setting.value, old if _DURATION.fullmatch(old) else "")
    sentence = f"{case.label} gives up before its servers can answer, as {text}: {line[:300]}"
    return assessment.finding(sentence, advice, [setting.holder, case])


HELD = lazy_regex(r'which is held by "([^"]+)"')


@cause("Thread deadlock", "run")
def threads_deadlocked(case: Case) -> Hypothesis | None:
    """Threads of an application wait for each other's locks, and so for ever."""
    problem = logged(case, "deadlock")
    if problem is None:
        return None
    assessment, lines = problem.assess(), problem.log
    threads = list(dict.fromkeys(m[1] for line in lines if (m := HELD.search(line.text))))
    if threads:
        assessment.suggests(f"each holds a lock that the next one wants: {', '.join(threads[:5])}", problem.where)
    stacks = next((w.text for w in lines if w.text.startswith("Java stack information for the threads")), "")
    thread = next((w.text for w in lines if threads and w.text.startswith(f'"{threads[0]}":')), "")
    place = own_frame(lines, thread) or own_frame(lines, stacks)
    who = f"threads {' and '.join(threads[:2])}" if threads else "its threads"
    at = f", in {place}" if place else ""
    advice = Fix(
        f"Restart it: a deadlock does not end by itself. Its developers should take the locks in the same order everywhere{at}",
        (restart(case.ref),) if case.kind in ROLLED_OUT else (problem.log_command,),
        "keep the thread dump in its log before the restart",
    )
    sentence = f"{problem.state}: {who} wait for each other for ever{at}"
    return assessment.finding(sentence, advice, [case, *problem.pods])


_OF_A_FILE = lazy_regex(r"(?i)temporarily unavailable|director|file")


@cause("Waiting for a lock held by another process", "run", needs=("pods", "jobs"))
def lock_held(case: Case) -> Hypothesis | None:
    """An application waits for a lock that another process holds: of a migration, a data directory, a table.

    Replicas of a database that share one claim wait for that of their data directory, which manifests alone already show.
    """
    problem = logged(case, "locked")
    if (claim := _shared_data(case)) and (problem is None or "data" in problem.text.lower()):
        return _one_directory(case, problem, claim)
    if problem is None:
        return _behind_old_leader(case)
    name, assessment = problem.named("holder"), problem.assess()
    number, holder, shown_by = _by_number(case, problem)
    if number:
        name = f"process {number}"
    holder = holder or (_pod_named(case, name) if name and not number else _pod_on_same_claim(case, problem))
    if not name and (claim := _claim_of_replicas(case, problem, holder)):
        return _one_directory(case, problem, claim)
    if shown_by:
        assessment.suggests(f"process {number} is of this one: {shown_by[:200]}", "logs")
    if holder is not None:
        pod = state_of(holder, case.now, case.unreachable_nodes)
        name, owner = pod.name, label_of(workload_of(case.evidence, holder))
        assessment.notes(f"{pod.label} is there, {pod.stage}", pod.label)
        who = f"{name}{f' of {owner}' if owner != pod.label else ''}{f' (process {number})' if number else ''}"
    else:
        who = name
    by = f"{who} holds" if who else "another process holds"
    what = (
        f"container {problem.container} waits for a lock that {by}"
        if problem.is_running
        else f"{by} the lock that it needs"
    )
    sentence = f"{problem.state}: {what}: {problem.text}"
    objects = [*problem.labels, case.label, *([f"Pod/{name}"] if holder is not None else [])]
    if holder is not None:
        summary = f"See what {name} does. If it works, let it finish; if it hangs, end it, and the lock with it"
        command: Step = case.show_logs(name, all_containers=True)
        if (
            case.kind == "Deployment"
            and name in {p.name for p in case.pods}
            and case.spec.get("strategy", {}).get("type") != "Recreate"
        ):
            summary = (
                f"{name} is its own older pod, which a rolling update keeps until the new one is ready, so both wait for ever. Let the "
                "old pod end before the new one starts: set strategy.type to Recreate"
            )
            command = _recreate_strategy(case)
    else:
        summary = f"Find out who has the lock{f' ({name})' if name else ''} and whether it still works. If it is gone, release its lock where it is kept"
        command = case.show("pods,jobs", o="wide")
        if not name and _OF_A_FILE.search(problem.text) and (volume := _on_file_server(case, problem)):
            sentence = (
                f"{sentence.rstrip('.')}. Its volume is on NFS, where the lock of an earlier pod can outlast that pod"
            )
            summary = (
                "Make sure that the earlier process has ended: look for a node that is not ready or a pod that was deleted by force, and for another "
                f"volume with the same directory as {volume}. Then let the file server drop the lock, or drain and restart the node that has it. Do not delete the lock file"
            )
            command = get("nodes,persistentvolumes", o="wide")
    risk = "a lock that is taken from a process at work can damage the data"
    if holder is None and problem.phrase.meaning:
        sentence = f"{problem.state}: {problem.message.meaning}: {problem.text}"
        advice = problem.advice(summary, problem.log_command, risk=risk)
        return assessment.finding(sentence, advice, objects, title=problem.title())
    return assessment.finding(sentence, Fix(summary, (command,), risk), objects)


def _on_file_server(case: Case, problem: LoggedProblem) -> str:
    """Return the volume of the pod if all that it has are on NFS, where a lock can outlast its process; else ""."""
    volumes = volumes_of(case, problem.first.pod)
    drivers = ["nfs" if v["spec"].get("nfs") else str((v["spec"].get("csi") or {}).get("driver")) for v in volumes]
    is_remote = volumes and all(re.search(r"nfs|\befs\b|filestore", driver) for driver in drivers)
    return name_of(volumes[0]) if is_remote else ""


def _recreate_strategy(case: Case) -> Patch:
    return Patch(case.ref, RECREATE, "strategic")


def _behind_old_leader(case: Case) -> Hypothesis | None:
    """Find a new pod that passes its probes only when it leads, while the rolling update keeps the old leader until it does."""
    old = [p for p in case.outdated if p.stage == "ready"]
    if case.kind != "Deployment" or case.strategy != "RollingUpdate" or len(old) < case.desired or not old:
        return None
    for pod in case.in_stage("crashing", "unready", "standby"):
        is_held = restarted_by_probe(case, pod) if pod.stage == "crashing" else pod.in_stage_for(case.now, 5 * MINUTE)
        line = waits_to_lead(case.evidence, pod.pod, pod.container) if is_held and case.updated(pod) else ""
        if not line:
            continue
        assessment = Assessment().suggests(f"its log ends with: {line[:200]}", f"log of {pod.label}")
        assessment.notes(f"{old[0].name} stays until the new pod is ready", f"{case.label} spec.strategy", pod.since)
        sentence = f"{pod.name} passes its probes only when it leads, and the rolling update keeps the leader {old[0].name} until it does: {line[:200]}"
        advice = Fix(
            "Let the old pod end before the new one starts: set strategy.type to Recreate",
            (_recreate_strategy(case),),
            f"{case.name} does not serve while its pod is replaced",
        )
        return assessment.finding(sentence, advice, [pod, case])
    return None


def _shared_data(case: Case) -> str:
    """Return the claim on which several replicas of one database keep their data; "" if there is none, or if they all serve."""
    if case.kind not in ("Deployment", "ReplicaSet", "StatefulSet") or case.desired < 2 or case.ready >= case.desired:
        return ""
    if case.unhealthy_pods and not case.in_stage("crashing", "unready", "failed", "unseen"):
        return ""  # They wait for something else, such as the volume itself.
    spec = case.pod_spec
    claims = {
        v["name"]: v["persistentVolumeClaim"] for v in spec.get("volumes") or () if v.get("persistentVolumeClaim")
    }
    mounts = [
        m
        for c in containers_in(spec)
        if any(entry.storage.second_server for entry in entries_of(c))
        for m in c.get("volumeMounts") or ()
        if m["name"] in claims and not m.get("readOnly") and not m.get("subPathExpr")
    ]
    return str(claims[mounts[0]["name"]].get("claimName")) if mounts else ""


def _claim_of_replicas(case: Case, problem: LoggedProblem, holder: Obj | None) -> str:
    """Return the only claim of a pod if another replica of its revision has it, and the lock is a file; else ""."""
    other = next((p for p in case.pods if p.pod is holder and case.hash_of(p) == case.hash_of(problem.first)), None)
    claims = claim_names(problem.first.pod)
    # Members that also have claims of their own may share one for backups.
    is_shared = other is not None and case.desired > 1 and len(claims) == 1 and claims == claim_names(other.pod)
    return claims[0] if is_shared and _OF_A_FILE.search(problem.text) else ""


def _one_directory(case: Case, problem: LoggedProblem | None, claim: str) -> Hypothesis | None:
    assessment = problem.assess() if problem is not None else Assessment()
    text = f"its {case.desired} replicas keep their data on the claim {claim}"
    assessment.proves(text, f"{case.label} spec.template.spec.volumes")
    sentence = (
        f"{case.label} cannot run {case.desired} pods: {text}, and only one server at a time can use a data directory"
    )
    summary = (
        "Run one replica, with strategy Recreate, so that the old pod ends before the new one starts. For several: a StatefulSet whose "
        "volumeClaimTemplates give each pod a claim of its own, and the replication of the database"
    )
    command = scale(case.ref, 1)
    risk = "a volume that several nodes can mount (ReadWriteMany) does not help: two servers on one directory damage the data"
    advice = Fix(summary, (command,), risk)
    return assessment.finding(
        sentence, advice, [case, f"PersistentVolumeClaim/{claim}"], title="Its replicas share one data directory"
    )


HOLDS = lazy_regex(
    r"holding the lock: (\d+)|(?:blocked|held|locked) by (?:process|pid|backend|thread|session|transaction) #?(\d+)",
    re.I,
)


def _by_number(case: Case, problem: LoggedProblem) -> tuple[str, Obj | None, str]:
    """Return the number of the process, thread or transaction that has the lock, as the server says, whose pod that is, and what shows it."""
    server, number = server_of(case, problem.message), problem.named("holder")
    logs = [
        (pod, line)
        for pod in case.listed("pods")
        for container in containers_in(pod["spec"])
        for line in case.evidence.log(pod, container["name"])
    ]
    of_server = {name_of(p) for p in pods_of(case.evidence, server)} if server is not None else set()
    server_lines = [line for pod, line in logs if name_of(pod) in of_server]
    if not number.isdecimal():
        found = next((m for line in reversed(server_lines) if (m := HOLDS.search(line))), None)
        number = (found[1] or found[2]) if found is not None else ""
    if not number:
        return "", None, ""
    named = re.compile(
        rf"(?:\[|\b(?:pid|process|backend|thread|session|transaction|connection)\b\D{{0,12}}){number}\b", re.I
    )
    by_ip = {str(status_of(p).get("podIP")): p for p in case.evidence.list("pods")}
    for line in server_lines:
        if named.search(line):
            client = next((by_ip[ip] for ip in re.findall(r"\d+(?:\.\d+){3}", line) if ip in by_ip), None)
            if client is not None and name_of(client) not in of_server:
                return number, client, line
    own = {p.name for p in problem.pods} | of_server
    return number, *next(((p, w) for p, w in logs if name_of(p) not in own and named.search(w)), (None, ""))


def _pod_named(case: Case, name: str) -> Obj | None:
    """Return the pod of this name, or one of the Job or other workload of this name."""
    pods = case.listed("pods")
    return next((p for p in pods if name_of(p) == name or name_of(p).startswith(f"{name}-")), None)


def _pod_on_same_claim(case: Case, problem: LoggedProblem) -> Obj | None:
    """Return another pod that uses the same claim: two processes on one data directory."""
    claims = set(claim_names(problem.first.pod))
    others = (p for p in case.listed("pods") if name_of(p) not in {q.name for q in problem.pods})
    return next((p for p in others if claims & set(claim_names(p)) and status_of(p).get("phase") == "Running"), None)
