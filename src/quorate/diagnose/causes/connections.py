"""Causes in how a client uses its connections to a server, and in what it waits for."""

import re

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.autoscaling import scaled_up
from quorate.diagnose.hypothesis import Assessment, Depth, Hypothesis
from quorate.diagnose.logs.faults import (
    Fault,
    complaints_about,
    fault_of,
    faults_of,
    repeated,
    server_fault,
    setting_named,
    shown,
)
from quorate.diagnose.logs.problems import failing_without_reason
from quorate.diagnose.network.settings import Setting, words_of
from quorate.diagnose.pods.probes import find_flaw, probe_of
from quorate.diagnose.rollouts import configured_at, downgrade_of, latest_changes, undo_patch
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import containers_in, name_of, status_of, uid_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix, Step, Wait, proposals_of, scale, set_env
from quorate.model.logs.lines import lasting_lines
from quorate.model.logs.messages import messages_of
from quorate.model.wording import plural
from quorate.software.log_phrases import KIND_ENTRIES
from quorate.software.servers import entries_of, usual_ports


@cause("Stale connection: the client does not reconnect", "run", needs=("pods", "services"))
def connection_stale(case: Case) -> Hypothesis | None:
    """An application runs on, but has lost its connection for good: the server is back, and it does not connect again."""
    fault = fault_of(case, "connection-gone", "gave-up")
    if fault is None or not fault.problem.is_running:
        return None
    problem, server = fault.problem, fault.server
    if problem.phrase.meaning and sum(problem.phrase.names_in(w.text) is not None for w in problem.log) > 1:
        return None  # A connection is cut only once, so it has connected again in between.
    if server is not None:
        back = max((p.since or 0 for p in server.in_stage("ready")), default=0)
        was_away = problem.kind == "connection-gone" and (problem.message.at or case.now) < back + 30 * SECOND
        if server.unhealthy_pods or not server.ready or was_away:
            return None
    # The update of a StatefulSet would wait for a member that fails for another reason.
    others_fail = any(pod.label not in problem.labels for pod in fault.client.unhealthy_pods)
    restart = () if others_fail and fault.client.kind == "StatefulSet" else fault.restart
    fix = Fix(
        fault.fill(fault.kind.fix),
        restart or (problem.log_command,),
        proposals=proposals_of(fault.kind.steps, fault.client.ref),
    )
    because = f"{server.label} is ready" if server is not None else ""
    return fault.finding(fault.fill(fault.kind.summary), fix, because=because, suspect=server.ref if server else None)


_POOL = r"pool.?(?:size|max)|pool$|max.*(?:conn|pool)|connection.*limit"
_SHARED = 0.9
"""The part of a server's connections that its callers may share: the rest is for its administrators."""


@cause("Too many connections to a server", "run", needs=CALLERS)
def connections_exhausted(case: Case) -> Hypothesis | None:
    """A server takes no further connection, because its clients hold all that it allows."""
    # Its clients may only notice that their connections are closed.
    own = (p for p in repeated(case, "too-many-connections", times=5) if p.message.lines_after <= 12)
    fault = fault_of(case, "too-many-connections") or next(
        (Fault(case, p, case) for p in own if p.phrase.servers), None
    )
    if fault is None:
        return _by_numbers(case)
    if fault.server is None:
        return fault.finding()
    callers = _callers(fault.server)
    limit, pods = _number(fault.setting), sum(c.desired for c, _ in callers)
    share = max(1, int(limit * _SHARED) // max(1, pods))
    steps = [
        step
        for c, pool in callers
        if limit and pool is not None and pool.container and _number(pool) > share
        for step in _smaller_pool(c, pool, share, limit)
    ]
    return fault.finding(f"{fault.what}{_demand(callers)}", fault.fix(*steps), [fault.server, *(c for c, _ in callers)])


def _smaller_pool(caller: Case, pool: Setting, size: int, limit: int) -> list[Step]:
    """A rollout ends old pods only when new ones are ready, and those get no connection while the old ones hold all."""
    change, fit = set_env(caller.obj, pool.container, {pool.key: str(size)}), (limit - size) // _number(pool)
    if caller.kind != "Deployment" or not caller.unhealthy_pods or not 0 < fit < caller.desired:
        return [change]
    return [scale(caller.ref, fit), change, Wait(caller.ref, "rolled-out"), scale(caller.ref, caller.desired)]


def _callers(server: Case) -> list[tuple[Case, Setting | None]]:
    """Return the running callers of a server with the sizes of their pools, those that want most first."""
    found = {uid_of(w): server.other(w) for s in server.services for w, _ in server.callers_of(s)}
    callers = [(c, setting_named(c, _POOL)) for c in found.values() if c.desired and c.obj is not server.obj]
    return sorted(callers, key=lambda c: (-c[0].desired * _number(c[1]), -c[0].desired))


def _number(setting: Setting | None) -> int:
    return int(setting.value) if setting is not None and setting.value.isdecimal() else 0


def _demand(callers: list[tuple[Case, Setting | None]]) -> str:
    text = ""
    for caller, pool in callers[:3]:
        each = f", with up to {pool.value} connections each ({pool.key})" if pool and _number(pool) else ""
        scaled = scaled_up(caller)
        before = f" (scaled up from {scaled[0]} {caller.age(scaled[2])} ago)" if scaled else ""
        text += f"; {caller.label} calls it from {plural(caller.desired, 'pod')}{before}{each}"
    return text


def _by_numbers(case: Case) -> Hypothesis | None:
    """Find it where the words are unknown: it fails, and the pools want more than the server takes."""
    kind, pods = KIND_ENTRIES["too-many-connections"], failing_without_reason(case)
    lines = [w.text for pod in pods[:1] for w in case.log_of(pod)[-3:] if "connection" in w.text.lower()]
    for server in map(case.other, case.called_servers()) if lines else ():
        limit, callers = setting_named(server, kind.settings), _callers(server)
        if limit and 0 < _number(limit) < sum(c.desired * _number(pool) for c, pool in callers):
            assessment = Assessment(server, case).suggests(
                f"its log says: {lines[-1][:300]}", f"log of {pods[0].label}"
            )
            return assessment.finding(f"{shown(limit)}{_demand(callers)}", Fix(kind.fix, risk=kind.risk))
    return None


@cause("Connection leak", "run", "origin")
def connections_leaked(case: Case) -> Hypothesis | None:
    """An application takes connections from its pool and does not give them back, until none is left."""
    fault = fault_of(case, "pool-empty", "too-many-connections")
    if fault is None or fault.client.obj is not case.obj or fault.server is case:
        return None
    problem = fault.problem
    # However long ago the guard of the pool has seen who keeps them, they are still gone.
    leak = next((m for m in messages_of(case.evidence, problem.first.pod, problem.container) if m.kind == "leak"), None)
    if leak is None:
        return None
    what = "its pool is empty, because it does not give connections back"
    fix = Fix(KIND_ENTRIES["leak"].fix, fault.restart or (problem.log_command,))
    return fault.finding(what, fix, because=f"its log says {plural(leak.count, 'time')}: {leak.text[:200]}")


_DEMANDS = lazy_regex(
    r"(?i)no encryption|SSL off|insecure transport|secure_transport|only allow (?:SSL|TLS)|secure connection|x15|STARTTLS|"
    r"HTTP request.{0,20} to (?:an )?HTTPS|plaintext (?:http )?traffic|confidentiality|SSL listener|HTTP status 400"
)
"""The server wants TLS. Otherwise the client does."""
_MISMATCHES = ("tls-mismatch", "auth-method")


@cause(
    "TLS or authentication method mismatch between client and server",
    "run",
    needs=("pods", "services", "configmaps", "replicasets", "controllerrevisions"),
)
def connection_settings_differ(case: Case) -> Hypothesis | None:
    """A server and its client are set to different ways to connect: one speaks TLS and the other does not, or they know no common login method."""
    # Blame the side that was changed last. The other one worked with it before.
    fault = next(filter(_server_changed_last, complaints_about(case, *_MISMATCHES)), None) or fault_of(
        case, *_MISMATCHES
    )
    if fault is None or _is_of_its_probe(fault):
        return None
    client, server, is_demanded = fault.client, fault.server, _DEMANDS.search(fault.problem.text)
    summary = "{server} lets its clients in only with TLS, and {client} connects without" if is_demanded else ""
    what = fault.fill(summary or fault.kind.summary)
    if server is not None and _server_changed_last(fault):
        setting = setting_named(server, fault.kind.settings)
        is_in_template = len(server.revisions) > 1 and (setting is None or setting.holder == server.label)
        can_undo = is_in_template and not downgrade_of(server, server.revisions[-2])
        fix = Fix(
            f"If {server.label} is to stay as it is, let its clients connect in the new way. Until they do, take its "
            "change back; whether it may do without is for its owner to decide",
            (undo_patch(server, server.revisions[-2]) if can_undo else server.show_yaml(),),
            "the server restarts",
        )
        because = f"{server.label} was changed last{f': {shown(setting)}' if setting else ''}"
        suspect = None if server is case else server.ref
        return fault.finding(what, fix, [server, setting.holder if setting else None], because=because, suspect=suspect)
    host = server.name if server is not None else fault.problem.named("host")
    for url in client.settings if fault.problem.kind == "tls-mismatch" else ():
        scheme = url.value.partition("://")[0]
        right = f"{scheme}s" if is_demanded else scheme[:-1]
        if host in url.value and scheme != url.value and {scheme, right} <= usual_ports().keys():
            fix = correct_setting(client, url, scheme, right)
            return fault.finding(what, fix, [url.holder], because=f"{url.where} begins with {scheme}://")
    return fault.finding("" if fault.problem.phrase.meaning or not is_demanded else what)


def _server_changed_last(fault: Fault) -> bool:
    client_at, server_at = configured_at(fault.client), configured_at(fault.server) if fault.server else None
    return client_at is not None and server_at is not None and server_at > client_at


def _is_of_its_probe(fault: Fault) -> bool:
    """Whether the client that the log complains about is the kubelet, with a probe of the wrong scheme."""
    case, pod = fault.client, fault.problem.first
    probes = filter(None, (probe_of(case, pod, which) for which in ("readiness", "liveness", "startup")))
    return any((flaw := find_flaw(case, pod, probe)) is not None and flaw.part == "scheme" for probe in probes)


_TIMED_OUT = lazy_regex(r"(?i)deadline ?_?exceeded|timed out|timeout (?:of \S+ )?exceeded|timeout(?:error|exception)")
_DURATION = lazy_regex(r"(\d{1,6}(?:\.\d{1,6})?)(ms|s)?")
_ON_PURPOSE = frozenset({"poll", "idle", "flush", "batch", "shutdown", "linger", "lock"})


@cause("A client timeout is too short", "run", needs=("pods", "configmaps"))
def timeout_too_short(case: Case) -> Hypothesis | None:
    """A setting lets an application wait only a moment for its servers, and its log is full of timeouts."""
    setting = next(filter(_is_a_moment, case.settings), None) if case.pods else None
    for pod in case.in_stage("ready", "unready", "crashing")[:2] if setting else ():
        lines = [w for c in pod.containers for w in lasting_lines(case.log_of(pod, c["name"]), _TIMED_OUT)]
        if setting and lines:
            text, message = f"{setting.where} is {setting.value}", lines[-1].text[:300]
            assessment = Assessment(setting.holder, case).suggests(text, setting.holder)
            assessment.suggests(f"its log says: {message}", f"log of {pod.label}")
            old = next((c.old for c in latest_changes(case) if c.what == f"variable {setting.key}"), "")
            fix = correct_setting(case, setting, setting.value, old if _DURATION.fullmatch(old) else "")
            return assessment.finding(f"{case.label} gives up before its servers can answer, as {text}: {message}", fix)
    return None


def _is_a_moment(setting: Setting) -> bool:
    """Whether it is a timeout of at most 20 ms, by a unit that is known. 0 mostly means that there is none."""
    found = _DURATION.fullmatch(setting.value)
    words = {*words_of(setting.key)} if found else set()
    if not found or not words & {"timeout", "deadline"} or words & _ON_PURPOSE:
        return False
    unit = found[2] or ("ms" if words & {"ms", "millis", "milliseconds"} else "s" if "." in found[1] else "")
    return bool(unit) and 0 < float(found[1]) * (1000 if unit == "s" else 1) <= 20


_OF_A_FILE = lazy_regex(r"(?i)temporarily unavailable|director|file")
_HOLDS = lazy_regex(r"(?i)(?:holding the lock:|(?:blocked|held|locked) by (?:process|pid|thread|transaction)) #?(\d+)")


@cause("Waiting for a lock held by another process", "run", needs=("pods", "jobs"))
def lock_held(case: Case) -> Hypothesis | None:
    """An application waits for a lock that another process holds: of a migration, a data directory, a table.

    Replicas of a database that share one claim wait for that of their data directory, which manifests alone already show.
    """
    fault = fault_of(case, "locked") or server_fault(case, "locked")
    if claim := _shared_data(case, fault):
        return _one_directory(case, fault, claim)
    if fault is None:
        return None
    pod, process = _holder(fault)
    if not pod and fault.problem.phrase.meaning:
        return fault.finding()
    name = name_of(pod) if pod else ""
    who = f"{name} ({process})" if name and process else name or process or fault.problem.named("holder")
    fix = fault.fix(case.show_logs(name, all_containers=True) if pod else case.show("pods,jobs", o="wide"))
    waiter = "its clients wait" if fault.server is case else f"container {fault.problem.container} waits"
    blamed = [workload_of(case.evidence, pod), pod] if pod else []
    # What it cannot do while it waits, such as to migrate, follows from the lock.
    depth: Depth | None = "origin" if who else None
    return fault.finding(f"{waiter} for a lock that {who or 'another process'} holds", fix, blamed, depth=depth)


def _holder(fault: Fault) -> tuple[Obj | None, str]:
    """Return the pod that has the lock, and its process in the server."""
    case, problem, name = fault.client, fault.problem, fault.problem.named("holder")
    served = fault.server.pods if fault.server else []
    others = [p for p in case.listed("pods") if name_of(p) not in {q.name for q in (*problem.pods, *served)}]
    lines = [w.text for pod in served for c in pod.containers for w in case.log_of(pod, c["name"])]
    number = name if name.isdecimal() else next((m[1] for w in reversed(lines) if (m := _HOLDS.search(w))), "")
    if fault.server is not None and (number or not name):
        process = re.compile(rf"(?i)\b(?:pid|process|backend|thread|session)\D{{0,12}}{number or '(?!)'}\b")
        found = [
            p for p in others if any(map(process.search, case.evidence.log(p, p["spec"]["containers"][0]["name"])))
        ]
        # Who holds it does not wait: it may be the only running caller without a complaint.
        quiet = [c for c, _ in _callers(fault.server) if c.in_stage("ready") and not faults_of(c)]
        found += [c.in_stage("ready")[0].pod for c in quiet if len(quiet) == 1]
    elif name:
        found = [p for p in others if f"{name_of(p)}-".startswith(f"{name}-")]
    else:
        claims = {*claim_names(problem.first.pod)}
        found = [p for p in others if claims & {*claim_names(p)} and status_of(p).get("phase") == "Running"]
    return next(iter(found), None), f"process {number}" if number else ""


def _shared_data(case: Case, fault: Fault | None) -> str:
    """Return the claim on which several replicas keep their data, if some of them fail for that; else ""."""
    waits_otherwise = case.unhealthy_pods and not case.in_stage("crashing", "unready", "failed", "unseen")
    if (
        case.kind not in ("Deployment", "StatefulSet")
        or case.desired < 2
        or case.ready >= case.desired
        or waits_otherwise
    ):
        return ""
    claims = {v["name"]: v.get("persistentVolumeClaim") for v in case.pod_spec.get("volumes") or ()}
    # Members that have claims of their own may share one for backups.
    is_locked_out = fault and _OF_A_FILE.search(fault.problem.text) and not case.spec.get("volumeClaimTemplates")
    for container in containers_in(case.pod_spec):
        if is_locked_out or any(entry.storage.second_server for entry in entries_of(container)):
            for mount in container.get("volumeMounts") or ():
                if (claim := claims.get(mount["name"])) and not mount.get("readOnly") and not mount.get("subPathExpr"):
                    return str(claim.get("claimName"))
    return ""


def _one_directory(case: Case, fault: Fault | None, claim: str) -> Hypothesis | None:
    text = f"its {case.desired} replicas keep their data on the claim {claim}"
    assessment = fault.assess() if fault is not None else Assessment()
    assessment.suggests(text, f"{case.label} spec.template.spec.volumes")
    fix = Fix(
        "Run one replica, with strategy Recreate. For several: a StatefulSet whose volumeClaimTemplates give each pod a "
        "claim of its own, and the replication of the database",
        (scale(case.ref, 1),),
        "a volume that several nodes can mount (ReadWriteMany) does not help: two servers on one directory damage the data",
    )
    sentence = (
        f"{case.label} cannot run {case.desired} pods: {text}, and only one server at a time can use a data directory"
    )
    objects = [case.label, f"PersistentVolumeClaim/{claim}"]
    return assessment.finding(sentence, fix, objects, title="Its replicas share one data directory")
