"""The log of an application says what is wrong, and no other cause is about that."""

import re

from quorate.diagnose.called_server import called_server, label_of, passes_on, possible_servers, runs, server_of
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import service_named
from quorate.diagnose.connections.listening import ready_behind, servers_of
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import ADVICE
from quorate.diagnose.logged_problems import (
    OF_CLIENTS,
    STILL,
    LoggedProblem,
    advice_of,
    assess,
    log_command,
    logged,
    logged_problems,
    state_of_pods,
    title_of,
)
from quorate.diagnose.node_states import lost_node_in
from quorate.diagnose.pod_network import several_unreached
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_ready
from quorate.model.command import logs
from quorate.model.components import network_down_on
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.messages import PEER_KINDS, LogMessage, log_of
from quorate.model.logs.quoted_errors import deciding_error
from quorate.model.unseen import UNNAMED_CONTAINER, is_from_text

ID = "logged-error"
TITLE = "Its log says what is wrong"
TELLS_WHY = False
NEEDS = ("pods", "services")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
)

LEFT = {
    "connection-gone": "Read the log of that server at the same time: it may have restarted, or closes idle connections. Its developers should let it reconnect",
    "gave-up": "Check that the server runs and can be reached from the pod",
    "leak": "Close the connections where the stack trace of the leak says: a larger pool only delays it",
    "memory-limit": "Raise its memory limit, or let it take less",
    "migration": "See what the migration wants to change, and compare that with the schema. Copy the database first",
}
"""What to do about kinds with a cause of their own, where that does not apply."""
SERVICE = lazy_regex(
    r'\bserviceName (?P<name>[\w-]+)|\bService "(?:(?P<space>[\w-]+)/)?(?P<named>[\w-]+)" does not have'
)
"""How Traefik and ingress-nginx name a Service behind which they find no pods."""
IN_NAMESPACE = lazy_regex(r"\bnamespace ([\w-]+)")
_HOST = lazy_regex(r"//(?:[^\s/@]*@)?([a-z][\w.-]*)", re.I)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, *ADVICE) or _explained(case)
    if problem is None:
        return _quoted(case) if not logged_problems(case) else None
    if (unreached := several_unreached(case, problem, ID)) is not None:
        return unreached
    message = problem.message
    call = called_server(case, message) if message.kind in PEER_KINDS else None
    address = f"{problem.named('host')}:{problem.named('port')}".strip(":")
    address = address or (call.text if call is not None else "")
    is_of_client = message.phrase.servers and not runs(case.obj, message.phrase.servers)
    server = server_of(case, message) if message.kind in OF_CLIENTS or is_of_client else None
    lacks = f" ({label_of(server)} runs {_image_of(server)})" if server is not None and message.kind == "plugin" else ""
    # The address of a pod says nothing to a reader.
    who = f", {label_of(server)}" if server is not None and address[:1].isdecimal() else ""
    peer = f" ({address}{who})" if address and f"({problem.named('host')})" not in message.meaning else ""
    sentence = f"{state_of_pods(problem)}: {message.meaning}{lacks or peer}: {message.text}"
    sources = _sources(problem)
    if sources:
        sentence += f" ({', '.join(f'{name} comes from {source}' for name, source in sources.items())})"
    flag, config_maps = _repeated_flags(case, message)
    if config_maps:
        sentence += f". {' and '.join(config_maps)} set {flag}"
    command = log_command(case, problem)
    objects = [*problem.labels, case.label, *([f"Service/{call.name}"] if call is not None else [])]
    objects += [*([label_of(server)] if server is not None else []), *sources.values()]
    objects = [*config_maps, *([label_of(server)] if lacks and server is not None else []), *objects]
    # Where the node's own network fails, its pods reach nobody, and those on other nodes do.
    is_unreached = message.kind in ("refused", "unresolved")
    # What a server says of itself outranks what its clients say of it.
    suspect = network_down_on(case.evidence, problem.first.node) if is_unreached else None
    if suspect is None and (node := lost_node_in(case.evidence, message.text)):
        suspect = ObjectRef("Node", "", node)
    if suspect is None:
        # What is wrong with the server that it calls, or with one behind that, comes first.
        servers = possible_servers(case, message) if message.kind in PEER_KINDS else []
        behind = passes_on(case, message) if message.kind in PEER_KINDS else None
        at = behind or server or (servers[0] if len(servers) == 1 else None)
        suspect = ObjectRef.of(at) if at is not None and at is not case.obj else None
    suspect = suspect or _unserved(case, message)
    if suspect is None and server is None and message.kind == "refused":
        suspect = _unavailable_server(case, message) or _namesake(case, message)
    return assess(case, problem).finding(
        ID,
        title_of(problem, message.meaning),
        sentence,
        objects=objects,
        advice=advice_of(problem, ADVICE.get(message.kind) or LEFT[message.kind], command),
        suspect=suspect,
        severity="notice" if _only_waits(case, problem, server) else "problem",
    )


def _only_waits(case: Case, problem: LoggedProblem, server: Obj | None) -> bool:
    """Whether a ready pod is refused by a server whose pods are all in their first start, for no longer than their probes allow."""
    if server is None or problem.message.kind != "refused" or problem.first.stage != "ready":
        return False
    called = Case(case.evidence, server)
    return bool(called.pods) and all(
        p.stage == "unready"
        and not p.restarts
        and not p.was_ready
        and not p.in_stage_for(case.now, called.startup_limit(p))
        for p in called.pods
    )


def _image_of(server: Obj) -> str:
    """Return the image of a server's first container."""
    return str(next((c.get("image") for c in pod_spec(server).get("containers") or ()), None) or "an unknown image")


def _explained(case: Case) -> LoggedProblem | None:
    """Return what the causes of these kinds leave: they need a pod that runs, and for a migration one that is not itself at it."""
    problem = logged(case, *LEFT)
    if problem is None or problem.is_running:
        return None
    if problem.message.kind == "migration":
        return problem if problem.first.init and problem.decides and problem.message.phrase.meaning else None
    if problem.first.stage == "unseen":
        return problem if problem.message.phrase.advice else None
    return problem if problem.decides and not problem.message.lines_after else None


def _quoted(case: Case) -> Hypothesis | None:
    """Quote the error that decides in a log that was sent without the state of its pod, and that no phrase explains."""
    for pod in case.in_stage("unseen"):
        for container in [c["name"] for c in pod.pod["spec"].get("containers") or ()] or [UNNAMED_CONTAINER]:
            lines = log_of(case.evidence, pod.pod, container)
            if text := deciding_error(lines, STILL):
                where = f"log of {pod.label} ({container})"
                assessment = Assessment().supports(0.6, f"its log says: {text[:300]}", where)
                assessment.missing("no phrase that is known explains this error, and the state of the pod was not read")
                summary = "Look up this message in the documentation of the software, and check the setting or file that it names"
                command = logs(pod.name, case.namespace, container, previous=True)
                return assessment.finding(
                    ID,
                    "Its log names an error",
                    f"the log of {pod.name} says: {text[:500]}",
                    objects=[pod.label],
                    advice=Fix(summary, (command,)),
                )
    return None


def _repeated_flags(case: Case, message: LogMessage) -> tuple[str, list[str]]:
    """Return the flag of which there is one too many, and the ConfigMaps that set it, the newest first; none if it is only one."""
    word = re.match(r"\w+", message.named("value")) if message.kind == "twice" else None
    if word is None:
        return "", []
    flag = re.compile(rf"\b(?:is)?[_-]?{word[0]}[\"']?\s*[:=]\s*[\"']?true\b", re.I)
    found, text = [], ""
    for config_map in case.evidence.list("configmaps", case.namespace):
        if match := flag.search("\n".join(map(str, (config_map.get("data") or {}).values()))):
            meta, text = config_map["metadata"], match[0]
            found.append((str(meta.get("creationTimestamp") or ""), f"ConfigMap/{meta['name']}"))
    return (text, [name for _, name in sorted(found, reverse=True)]) if len(found) > 1 else ("", [])


def _sources(problem: LoggedProblem) -> dict[str, str]:
    """Return the variables that the message names, each with the Secret or ConfigMap from which it comes."""
    found = {}
    for variable in problem.spec.get("env") or ():
        for kind, field in (("Secret", "secretKeyRef"), ("ConfigMap", "configMapKeyRef")):
            source = (variable.get("valueFrom") or {}).get(field)
            if source and re.search(rf"\b{re.escape(variable['name'])}\b", problem.message.text):
                found[variable["name"]] = f"{kind}/{source.get('name')}"
    return found


def _unserved(case: Case, message: LogMessage) -> ObjectRef | None:
    """Return the Service behind which an ingress controller finds no pods. A text often leaves out its namespace."""
    unserved = SERVICE.search(message.text)
    if unserved is None:
        return None
    name, namespace = (
        unserved["name"] or unserved["named"],
        unserved["space"] or next(iter(IN_NAMESPACE.findall(message.text)), ""),
    )
    found = [s for s in case.evidence.list("services") if s["metadata"]["name"] == name]
    service = next((s for s in found if s["metadata"].get("namespace") == namespace), None)
    if service is None and len(found) == 1 and is_from_text(found[0]):
        service = found[0]
    return None if service is None else ObjectRef.of(service)


def _unavailable_server(case: Case, message: LogMessage) -> ObjectRef | None:
    """Return the workload without a ready pod that a refused connection meant, where no configuration names it.

    The line names its Service ("http://search:9200/..."), or only one Service of the namespace has that port.
    """
    places = [service_named(case.evidence, host, case.namespace) for host in _HOST.findall(message.text)]
    services = [s for p in places if p is not None and (s := case.evidence.get("services", *p)) is not None]
    if not services and (port := message.named("port")):
        found = case.evidence.list("services", case.namespace)
        services = [s for s in found if any(str(p.get("port")) == port for p in s["spec"].get("ports") or ())]
    if not services and not message.named("host"):
        words = set(re.findall(r"(?<![\w/.-])[a-z][\w-]*", message.text))
        services = [s for s in case.evidence.list("services", case.namespace) if s["metadata"]["name"] in words]
    if len(services) != 1 or ready_behind(case.evidence, services[0]):
        return None
    server = next((w for w in servers_of(case.evidence, services[0]) if w is not case.obj), None)
    return None if server is None else ObjectRef.of(server)


def _namesake(case: Case, message: LogMessage) -> ObjectRef | None:
    """Return the workload without a ready pod that is called as the host, in a text without Services."""
    name = message.named("host").partition(".")[0]
    if not name or not case.evidence.text or case.evidence.list("services"):
        return None
    own = re.compile(rf"{re.escape(name)}-(?:\d+|[a-z0-9]{{7,10}}-[a-z0-9]{{5}})")
    pods = [p for p in case.evidence.list("pods", case.namespace) if own.fullmatch(p["metadata"]["name"])]
    return ObjectRef.of(workload_of(case.evidence, pods[0])) if pods and not any(map(is_ready, pods)) else None
