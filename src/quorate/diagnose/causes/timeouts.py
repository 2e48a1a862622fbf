"""Causes for which an application waits too long, or for ever."""

import re
from collections.abc import Iterator

from quorate.checks.mistakes import RECREATE
from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case
from quorate.diagnose.causes import APPLICATION_FAILS, PODS_FAIL, REQUESTS_FAIL, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import own_frame
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.logs.servers import server_of
from quorate.diagnose.network.settings import Setting, words_of
from quorate.diagnose.nodes.scheduling import volumes_of
from quorate.diagnose.pods.crashes import restarted_by_probe
from quorate.diagnose.pods.states import waits_to_lead
from quorate.diagnose.rollouts import latest_changes
from quorate.diagnose.workload import ROLLED_OUT, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.objects import containers_in, label_of, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, Patch, Step, restart, scale
from quorate.model.logs.lines import lasting_lines
from quorate.model.pod_state import state_of
from quorate.software.servers import entries_of

SHORT = 20
"""Milliseconds. Few servers answer each request so soon."""
TIMED_OUT = lazy_regex(
    r"deadline ?_?exceeded|timed out|timeout (?:of \S+ )?exceeded|(?:read|socket)_? ?timeout(?:error|exception)", re.I
)
_DURATION = lazy_regex(r"(\d{1,6}(?:\.\d{1,6})?)(ms|s)?")
_OF_OTHER = frozenset({"poll", "idle", "flush", "batch", "shutdown", "linger", "lock"})
"""Timeouts that are short on purpose."""


@cause(
    "It does not wait long enough for an answer",
    needs=("pods", "configmaps"),
    explains=(*APPLICATION_FAILS, "requests-fail", "setting-changed"),
)
def timeout_too_short(case: Case) -> Hypothesis | None:
    """A setting lets an application wait only a moment for its servers, and its log is full of timeouts."""
    for setting in _short_settings(case):
        for pod in case.in_stage("ready", "unready", "crashing")[:2]:
            for container in pod.containers:
                lines = lasting_lines(case.log_of(pod, container["name"]), TIMED_OUT)
                if lines:
                    return _finding(case, setting, f"log of {pod.label}", lines[-1].text)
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


def _finding(case: Case, setting: Setting, where: str, line: str) -> Hypothesis | None:
    text = f"{setting.where} is {setting.value}"
    assessment = Assessment().supports(0.65, text, setting.holder).supports(0.6, f"its log says: {line[:300]}", where)
    old = next((c.old for c in latest_changes(case) if c.what == f"variable {setting.key}"), "")
    advice = correct_setting(case, setting, setting.value, old if _DURATION.fullmatch(old) else "")
    sentence = f"{case.label} gives up before its servers can answer, as {text}: {line[:300]}"
    return assessment.finding(sentence, advice, [setting.holder, case])


HELD = lazy_regex(r'which is held by "([^"]+)"')


@cause(
    "Its threads wait for each other",
    explains=(
        *APPLICATION_FAILS,
        *REQUESTS_FAIL,
        "readiness-probe-wrong",
        "liveness-probe-wrong",
        "crash-signal",
        "connections-leaked",
        "limit-reached",
        "progress-deadline",
    ),
)
def threads_deadlocked(case: Case) -> Hypothesis | None:
    """Threads of an application wait for each other's locks, and so for ever."""
    problem = logged(case, "deadlock")
    if problem is None:
        return None
    assessment, lines = problem.assess(), problem.log
    threads = list(dict.fromkeys(m[1] for line in lines if (m := HELD.search(line.text))))
    if threads:
        assessment.supports(0.5, f"each holds a lock that the next one wants: {', '.join(threads[:5])}", problem.where)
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


@cause(
    "It waits for a lock that another process holds",
    needs=("pods", "jobs"),
    explains=(*PODS_FAIL, "init-stuck", "migration-pending"),
)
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
        assessment.supports(0.6, f"process {number} is of this one: {shown_by[:200]}", "logs")
    if holder is not None:
        pod = state_of(holder, case.now, case.unreachable_nodes)
        name, owner = pod.name, label_of(workload_of(case.evidence, holder))
        assessment.supports(0.4, f"{pod.label} is there, {pod.stage}", pod.label)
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
        assessment = Assessment().supports(0.75, f"its log ends with: {line[:200]}", f"log of {pod.label}")
        assessment.supports(
            0.4, f"{old[0].name} stays until the new pod is ready", f"{case.label} spec.strategy", pod.since
        )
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
    assessment.supports(0.85, text, f"{case.label} spec.template.spec.volumes")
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
