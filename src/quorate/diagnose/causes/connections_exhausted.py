"""A server takes no further connection, because its clients hold all that it allows."""

import re

from quorate.diagnose.autoscaling import AUTOSCALERS, target_of
from quorate.diagnose.called_server import called_server, label_of, possible_servers, runs, server_behind
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import Call, callers_of, calls_of
from quorate.diagnose.connections.complaints import complaints_of
from quorate.diagnose.connections.hints import repeated_error
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import MANY, STILL, assess, logged, logged_problems, state_of_pods
from quorate.diagnose.scalings import scaled_up
from quorate.diagnose.workload import desired_pods
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.fix import Fix, set_env
from quorate.model.logs.messages import has_ended
from quorate.model.wording import plural
from quorate.software.log_phrases import GENERAL
from quorate.software.servers import is_named_after

ID = "connections-exhausted"
TITLE = "A server has no connection left for it"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "server-unavailable",
    "logged-error",
    "login-refused",
)

LIMIT = lazy_regex(r"max.*(conn|clients)|maxclients", re.I)
CONNECTIONS = lazy_regex(r"\b(?:connections?|slots?|clients|sessions?)\b", re.I)
SHARED = 0.9
"""The part of a server's connections that its callers may share: the rest is for its administrators and for updates."""
POOL = lazy_regex(r"pool|max.*conn|connection.*limit", re.I)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "too-many-connections")
    if problem is None:
        return _of_server(case) or _by_numbers(case)
    assessment = assess(case, problem)
    call = called_server(case, problem.message)
    server = server_behind(case, call)
    if call is None or server is None:
        servers = possible_servers(case, problem.message)
        who = label_of(servers[0]) if len(servers) == 1 else problem.message.phrase.software
        if is_named_after(case.name, problem.message.phrase.servers):
            who = case.label  # It is the server itself that says so.
        sentence = f"{state_of_pods(problem)}: {who} takes no further connections"
        scaled = _scaled_up(case, case.obj)
        if scaled is not None:
            assessment.supports(0.2, *scaled)
            sentence += f"; {scaled[0]}"
        objects = [*([who] if len(servers) == 1 else []), *problem.labels, case.label]
        sentence += f": {problem.message.text}"
        title = TITLE if who == GENERAL else f"{who} has no connection left"
        return assessment.finding(ID, title, sentence, objects=objects, advice=_advice(case, None, []))
    limit, who = _number(case, server, LIMIT), label_of(server)
    if limit is not None:
        assessment.supports(0.4, f"{limit.place} of {limit.holder} sets {limit.key} to {limit.value}", limit.holder)
    holders = _holders(case, call)
    for text, size, place in holders:
        assessment.supports(0.2 if size else 0.1, text, place)
    wanted = ", ".join(text for text, _, _ in holders[:3])
    sentence = (
        f"{who} takes no more than {limit.value} connections"
        if limit is not None
        else f"{who} takes no further connections"
    )
    sentence = f"{state_of_pods(problem)}: {sentence}{f'; {wanted}' if wanted else ''}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[who, *problem.labels, case.label],
        advice=_advice(case, limit, callers_of(case.evidence, call.service or {})),
    )


def _of_server(case: Case) -> Hypothesis | None:
    """Find it in the log of the server: its clients may only notice that their connections are closed."""
    refusals = [
        c
        for c in complaints_of(case.evidence, case.obj)
        if c.message.kind == "too-many-connections" and c.message.count >= MANY and c.message.lines_after <= STILL
        if runs(case.obj, c.message.phrase.servers) and not has_ended(c.message, case.now)
    ]
    callers = (
        [c for s in case.services for c in callers_of(case.evidence, s) if c[0] is not case.obj] if refusals else []
    )
    if not refusals or any(logged(Case(case.evidence, w), "too-many-connections") for w, _ in callers):
        return None  # The diagnosis of that client says it.
    assessment = Assessment().supports(
        0.8, f"{refusals[0].text} ({refusals[0].message.count} times)", refusals[0].where, refusals[0].message.since
    )
    limit = _number(case, case.obj, LIMIT)
    sentence = f"{case.label} takes no {f'more than {limit.value}' if limit is not None else 'further'} connections, and turns clients away"
    if callers:
        sentence += f"; {', '.join(text for text, _, _ in _holders(case, callers[0][1])[:3])}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=_advice(case, limit, callers))


def _by_numbers(case: Case) -> Hypothesis | None:
    """Find it where the words are unknown: an error speaks of connections, and the pools together want more than the server takes."""
    for call in (c for c in calls_of(case.evidence, case.obj) if c.service is not None):
        server = server_behind(case, call)
        limit = _number(case, server, LIMIT) if server is not None and server is not case.obj else None
        holders = _holders(case, call) if limit is not None and not logged_problems(case) else []
        if server is None or limit is None or sum(size for _, size, _ in holders) <= int(limit.value):
            continue
        if (error := repeated_error(case.evidence, case.obj, CONNECTIONS.search)) is not None:
            wanted = f"{label_of(server)} takes no more than {limit.value} connections; {', '.join(text for text, _, _ in holders[:3])}"
            assessment = (
                Assessment()
                .supports(0.5, wanted, limit.holder)
                .supports(0.5, error.text, error.where, error.message.since)
            )
            advice = _advice(case, limit, callers_of(case.evidence, call.service or {}))
            return assessment.finding(ID, TITLE, wanted, objects=[label_of(server), case.label], advice=advice)
    return None


def _holders(case: Case, call: Call) -> list[tuple[str, int, str]]:
    """Return who calls the same server, with the size of its pools, the largest first: (text, connections, where)."""
    out = []
    for workload, _ in callers_of(case.evidence, call.service or {}):
        if call.service is not None and workload in servers_of(case.evidence, call.service):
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
    for scaler in case.evidence.list(AUTOSCALERS, workload["metadata"].get("namespace", "")):
        pods, least = desired_pods(workload), int(scaler["spec"].get("minReplicas") or 1)
        if target_of(scaler) == (workload["kind"], workload["metadata"]["name"]) and pods > least:
            name = scaler["metadata"]["name"]
            text = (
                f"autoscaler {name} has raised {label_of(workload)} to {plural(pods, 'pod')} (its minimum is {least})"
            )
            return text, f"HorizontalPodAutoscaler/{name}"
    if scaled := scaled_up(Case(case.evidence, workload)):
        ago = human_duration(case.now - scaled[2])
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
