"""A container wants a port that another one has taken: the containers of a pod share their ports, and so do pods on the node's network."""

import re
from itertools import count

from quorate.diagnose.case import Case, names
from quorate.diagnose.connections.listening import ASIDE, declared_ports
from quorate.diagnose.connections.settings import containers_at_work, settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    failing_without_reason,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.model.command import logs
from quorate.model.fix import Delete, Fix, Patch, Step, set_env

ID = "port-taken"
TITLE = "Two processes want the same port"
NEEDS = ("pods",)
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)


_SOCKET = lazy_regex(r"(?:unix[: ]|\s['\"]?)(/[\w./-]+\.(?:sock|socket))\b")


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "port-taken")
    if problem is None:
        return _declared_twice(case)
    if socket := _SOCKET.search(problem.message.text):
        return _socket_left(case, problem, socket[1])
    port, pod, assessment = problem.named("port"), problem.first, assess(case, problem)
    where = f"{pod.label} spec.containers"
    (other, source), argument = _other_container(case, problem, port), _argument(problem, port)
    holder = (
        f"container {other} has taken it{f', as {source} says' if source else ''}: containers of a pod share their ports"
        if other
        else _on_node(case, problem, port)
    )
    if holder:
        assessment.supports(0.5, holder, where)
    if argument:
        assessment.supports(0.3, f"{problem.container} shall listen there: {argument}", where)
    wants = f"container {problem.container} wants {f'port {port}' if port else 'a port'}{f' ({argument})' if argument else ''}"
    sentence = f"{state_of_pods(problem)}: {wants}{f', and {holder}' if holder else ', which another process has'}"
    if not port:
        sentence += f": {problem.message.text}"
    advice, title = _advice(case, problem, port, argument), TITLE
    if not holder and not argument:
        sentence, title = sentence_of(problem, sentence), title_of(problem, TITLE)
        advice = advice_of(problem, advice.title, *advice.steps, risk=advice.risk)
    if source and any(str(p.get("containerPort")) == port for p in problem.spec.get("ports") or ()):
        # It is the port that the container declares, so the other one is the intruder.
        advice = Fix(f"Let {other} listen on another port, in {source}: {port} is the port of {problem.container}")
    return assessment.finding(ID, title, sentence, objects=[*problem.labels, case.label], advice=advice)


def _declared_twice(case: Case) -> Hypothesis | None:
    """Find it where no log says so: one of two containers that declare the same port ends at once."""
    pods = [
        p for p in failing_without_reason(case) if p.exit is not None and p.exit.reason == "Error" and p.exit.code < 126
    ]
    ports = declared_ports(pods[0].pod["spec"]) if pods else []
    for own in (p for p in ports if p.container == pods[0].container):
        other = next(
            (p for p in ports if (p.number, p.protocol) == (own.number, own.protocol) and p.container != own.container),
            None,
        )
        if other is not None:
            text = f"containers {own.container} and {other.container} both declare port {own.number}"
            assessment = (
                Assessment()
                .supports(0.7, text, f"{pods[0].label} spec.containers")
                .missing("no log says that the port is taken")
            )
            sentence = f"{names(pods)} cannot run {own.container}: {text}, and containers of a pod share their ports"
            advice = Fix("Let one of them listen on another port", (logs(pods[0].name, case.namespace, own.container),))
            return assessment.finding(
                ID, TITLE, sentence, objects=[*(p.label for p in pods), case.label], advice=advice
            )
    return None


def _socket_left(case: Case, problem: LoggedProblem, path: str) -> Hypothesis | None:
    """A socket is a file: on a volume it outlives the process that was killed before it could remove it."""
    mount, pod = problem.volume_at(path), problem.first
    summary = f"If no other container listens there, remove {path} before the program starts, as in its command or an init container"
    commands: list[Step] = [log_command(case, problem)]
    if mount is not None and "emptyDir" in mount[1] and case.kind != "Pod":
        summary += f". It is in emptyDir {mount[1]['name']}, so a new pod starts again"
        commands.append(Delete(case.ref_to("Pod", pod.name)))
    sentence = f"{state_of_pods(problem)}: the socket {path} exists already, mostly of an earlier run that was killed: {problem.message.text}"
    advice = Fix(
        summary,
        tuple(commands),
        "a new pod has nothing of what is in the emptyDirs of this one" if commands[1:] else "",
    )
    return assess(case, problem).finding(
        ID, "An old socket is in the way", sentence, objects=[*problem.labels, case.label], advice=advice
    )


def _other_container(case: Case, problem: LoggedProblem, port: str) -> tuple[str, str]:
    """Return the container that declares the port or is configured to listen there, and where that is written; "" if none is."""
    spec = problem.first.pod["spec"]
    for declared in declared_ports(spec):
        if str(declared.number) == port and declared.container != problem.container:
            return declared.container, ""
    listens = re.compile(
        rf"(?:\blisten\w*|\bbind\w*|port|accept|addr\w*)\W{{1,9}}(?:[\d.*:\[\]]*:)?{port}(?!\d)|^:{port}$", re.I
    )
    for container in containers_at_work(problem.first.pod) if port else ():
        if container["name"] == problem.container:
            continue
        mounted = {m["name"] for m in container.get("volumeMounts") or ()}
        volumes = [v for v in spec.get("volumes") or () if v["name"] in mounted]
        alone = {
            "kind": "Pod",
            "metadata": {**problem.first.pod["metadata"], "uid": f"{problem.first.name}/{container['name']}"},
        }
        for setting in settings_of(case.evidence, {**alone, "spec": {"containers": [container], "volumes": volumes}}):
            if listens.search(f"{setting.key} {setting.value}"):
                at = (
                    f"{setting.place} of {setting.holder}" if setting.holder.startswith("ConfigMap/") else setting.place
                )
                return container["name"], at
    return "", ""


def _argument(problem: LoggedProblem, port: str) -> str:
    """Return the argument or variable that names the port."""
    spec = problem.spec
    words = [*map(str, spec.get("command") or ()), *map(str, spec.get("args") or ())]
    words += [f"{v['name']}={v['value']}" for v in spec.get("env") or () if v.get("value")]
    found = [w for w in words if port and re.search(rf"(?<!\d){port}$", w)]
    # Of two listeners of one program, that for its clients stays where it is.
    return min(found, key=lambda w: not ASIDE.search(w), default="")


def _on_node(case: Case, problem: LoggedProblem, port: str) -> str:
    """Say which other pod has the port of the node."""
    spec = problem.first.pod["spec"]
    if not spec.get("hostNetwork"):
        return ""
    for pod in case.evidence.list("pods"):
        if pod["spec"].get("nodeName") != spec.get("nodeName") or pod["metadata"]["name"] == problem.first.name:
            continue
        if any(str(p.number) == port for p in declared_ports(pod["spec"])) and pod["spec"].get("hostNetwork"):
            return f"pod {pod['metadata']['name']} has it on the same node: both use the node's network"
    return ""


def _advice(case: Case, problem: LoggedProblem, port: str, argument: str) -> Fix:
    """Advise another port: the one that the container declares, or else the next one that is free in the pod."""
    spec = problem.spec
    own = [str(p["containerPort"]) for p in spec.get("ports") or () if str(p.get("containerPort")) != port]
    summary = f"Let {problem.container} listen on {f'{own[0]}, as its declared port says' if own else 'a free port'}"
    if not argument or case.kind not in WORKLOADS:
        return Fix(summary)
    taken = {p.number for p in declared_ports(problem.first.pod["spec"])}
    right = re.sub(
        rf"{port}$", own[0] if own else str(next(n for n in count(int(port) + 1) if n not in taken)), argument
    )
    for field in ("args", "command"):
        if argument in (spec.get(field) or ()):
            words = [right if w == argument else w for w in spec[field]]
            change: Obj = {"spec": {"template": {"spec": {"containers": [{"name": problem.container, field: words}]}}}}
            return Fix(summary, (Patch(case.ref, change, "strategic"),))
    name, _, value = right.partition("=")
    return Fix(summary, (set_env(case.obj, problem.container, {name: value}),))
