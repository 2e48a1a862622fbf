"""A server has no memory or disk left for further data and refuses writes, while its pods stay ready: a full cache, a queue with an alarm."""

import re
from dataclasses import replace

from quorate.diagnose.called_server import runs, server_of
from quorate.diagnose.case import Case
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.settings import Setting, pod_spec, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, advice_of, assess, log_command, logged, title_of
from quorate.diagnose.steps import expansion
from quorate.diagnose.stopped_consumers import stopped_consumer
from quorate.diagnose.target import workloads
from quorate.kube.claims import storage_class_name
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.pod import claim_names
from quorate.kube.quantity import add, parse
from quorate.model.command import kubectl, logs
from quorate.model.fix import ObjectRef, Step, set_resources

ID = "server-full"
TITLE = "A server is full and takes no further data"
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
)

LIMIT = lazy_regex(
    r"(^|[._-])(max[_-]?memory|memory[_-]limit|disk_free_limit(\.\w+)?|vm_memory_high_watermark(\.\w+)?|quota-backend-bytes)$",
    re.I,
)
"""Settings that say how much a server may hold."""
SIZE = lazy_regex(r"(\d+)([kmgt]?i?b?)", re.I)
DISK = lazy_regex(r"\b(?:disk|space|volume|watermark)\b", re.I)


def detect(case: Case) -> Hypothesis | None:
    if case.kind not in WORKLOADS and case.kind != "Pod":
        return None
    problem = logged(case, "full")
    is_own = problem is not None and runs(case.obj, problem.message.phrase.servers)
    if problem is not None and not is_own:
        server = server_of(case, problem.message)
        if server is None:
            return None
        subject = ObjectRef.of(server)
        sentence = f"{case.label} cannot write to {subject.label}, which is full: {problem.message.text}"
        return assess(case, problem).finding(
            ID, TITLE, sentence, objects=[case.label, subject.label], caused_by=subject
        )
    complaints = _complaints(case)
    if problem is None and not complaints:
        return None
    assessment = assess(case, problem) if problem is not None else Assessment()
    for caller, complaint in complaints[:3]:
        assessment.supports(0.8, f"{caller.label} cannot write to it: {complaint.message.text[:200]}", complaint.where)
    text = (problem or complaints[0][1]).message.text
    if "shared memory" in text:
        complaint = problem or complaints[0][1]
        sentence = f"{case.label} fails at queries: {complaint.message.meaning}: {text}"
        return assessment.finding(
            ID, title_of(complaint, TITLE), sentence, objects=[case.label], advice=advice_of(complaint, "")
        )
    limit = _limit(case)
    objects, size = [case.label], ""
    if limit is not None:
        assessment.supports(0.4, f"{limit.place} of {limit.holder} sets {limit.key} to {limit.value}", limit.holder)
        objects, size = [case.label, limit.holder], f" ({limit.key} is {limit.value})"
    looks = log_command(case, problem) if problem is not None else logs(case.resource, case.namespace)
    advice = advice_of(
        problem or complaints[0][1],
        "Let it hold more, by its limit and the memory or disk below it, and find out what fills it: keys that never expire, messages that "
        "nobody consumes, old indices",
        looks,
        *_enlarge(case, text),
        risk="what was only in its memory is gone after a restart. An eviction policy is for mere caches: it deletes queues and sessions, too",
    )
    consumer = stopped_consumer(case)
    return assessment.finding(
        ID,
        TITLE,
        f"{case.label} is full{size} and refuses writes: {text}",
        objects=objects,
        advice=advice,
        suspect=ObjectRef.of(consumer) if consumer is not None else None,
    )


def _limit(case: Case) -> Setting | None:
    """Return the setting that says how much the server may hold."""
    return next((s for s in map(_with_key, settings_of(case.evidence, case.obj)) if LIMIT.search(s.key)), None)


def _enlarge(case: Case, text: str) -> list[Step]:
    """Return the commands that double its volume, or its own limit and that of its container."""
    limit, container = _limit(case), (pod_spec(case.obj).get("containers") or [{}])[0]
    if DISK.search(text):
        names = dict.fromkeys(n for p in case.pods for n in claim_names(p.pod))
        claims = [c for n in names if (c := case.evidence.get("persistentvolumeclaims", case.namespace, n)) is not None]
        classes = [case.evidence.get("storageclasses.storage.k8s.io", "", storage_class_name(c)) for c in claims]
        commands: list[Step] = [c for claim, of in zip(claims, classes, strict=True) for c in expansion(claim, of)]
        return commands or [kubectl("exec", case.resource, n=case.namespace).running("df", "-h")]
    commands, new, size = [], 0, SIZE.fullmatch(limit.value) if limit is not None else None
    if limit is not None and size is not None:
        value = next(s for s in settings_of(case.evidence, case.obj) if _with_key(s) == limit)
        commands += correct_setting(case, value, limit.value, f"{2 * int(size[1])}{size[2]}").steps
        new = 2 * int(size[1]) << 10 * " kmgt".index(size[2][:1].lower() or " ")
    memory = ((container.get("resources") or {}).get("limits") or {}).get("memory")
    # A server needs more than its data does.
    if memory and (not new or parse(memory) < 1.5 * new):
        commands.insert(0, set_resources(case.obj, container["name"], limits={"memory": add(memory, memory)}))
    return commands or [kubectl("top", "pod", n=case.namespace, containers=True)]


def _with_key(setting: Setting) -> Setting:
    """Return a line such as "maxmemory 512mb" with its first word as key."""
    key, _, value = setting.value.partition(" ")
    return setting if setting.key else replace(setting, key=key, value=value.strip())


def _complaints(case: Case) -> list[tuple[Case, LoggedProblem]]:
    """Return the workloads whose logs say that this server is full. Their settings need not name it: an address may be built in."""
    found: dict[str, list[tuple[Case, LoggedProblem]]] | None = case.evidence.cache.get("complaints about full servers")
    if found is None:
        found = case.evidence.cache["complaints about full servers"] = {}
        for caller in (Case(case.evidence, w) for w in workloads(case.evidence)):
            problem = logged(caller, "full")
            server = server_of(caller, problem.message) if problem is not None else None
            if problem is not None and server is not None and server is not caller.obj:
                found.setdefault(server["metadata"]["uid"], []).append((caller, problem))
    return found.get(case.obj["metadata"]["uid"], [])
