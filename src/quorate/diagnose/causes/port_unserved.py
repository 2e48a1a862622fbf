"""The pods behind a Service run, but do not serve its port: they run another program, or listen only for themselves."""

import re
from collections.abc import Iterator
from dataclasses import replace

from quorate.diagnose.called_server import troubled_clients
from quorate.diagnose.case import Case, names
from quorate.diagnose.connections.calls import callers_of
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.listening import declared_ports, is_headless
from quorate.diagnose.connections.ports import ServicePort, ports_of
from quorate.diagnose.connections.settings import pod_spec, settings_of
from quorate.diagnose.crashes import restarted_by_probe
from quorate.diagnose.fixing.revisions import undo_patch
from quorate.diagnose.hypothesis import Assessment, EvidenceItem, Hypothesis
from quorate.diagnose.probing import NOT_LISTENING, probe_of, setting_of_port
from quorate.diagnose.programs import (
    LOOPBACK,
    ProgramMismatch,
    change_of,
    image_by_name,
    is_idle,
    program_mismatches,
    program_of_another,
    repository_of,
)
from quorate.diagnose.steps import list_variables
from quorate.diagnose.workload import REVISION_RESOURCES, pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import VALUE, logs
from quorate.model.events import FORWARD_FAILED, Event
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Patch, patch_container, set_env
from quorate.model.logs.lines import LogLine, searcher
from quorate.model.logs.messages import SERVED, log_of
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

ID = "port-unserved"
TITLE = "The container does not serve the port of its Service"
ANOTHER = "The container runs another program than the one that is called"
NEEDS = ("services", "pods", "replicasets.apps")
EXPLAINS = (
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "startup-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "crash-signal",
    "crash-application",
    "requests-fail",
    "logged-error",
)

OWN_HOST = lazy_regex(r"127\.0\.0\.1|localhost")
LISTEN_VARIABLES = {
    "Uvicorn running on": "UVICORN_HOST=0.0.0.0",
    "* Running on": "FLASK_RUN_HOST=0.0.0.0",
    "Listening at:": "GUNICORN_CMD_ARGS=--bind=0.0.0.0:{port}",
    "Now listening on:": "ASPNETCORE_URLS=http://+:{port}",
    "* Listening on": "BINDING=0.0.0.0",
}
"""What servers log when they start, and the variable that says where they listen: Uvicorn, Flask, Gunicorn, ASP.NET Core, Rails."""
REFUSED = lazy_regex(r"refused|\b111\b|\b61\b|ECONNREFUSED", re.I)
"""Nothing listens. A timeout has other causes, such as a NetworkPolicy."""
LISTENS_ON = lazy_regex(r"^listens on (\d+)")
UNKNOWN = lazy_regex(r"\bunimplemented\b|unknown (?:service|method) [\w.]+", re.I)
"""How a gRPC server answers calls that are meant for another one."""
is_unknown = searcher(UNKNOWN)


def detect(case: Case) -> Hypothesis | None:
    forwards = case.events_of(case.obj, FORWARD_FAILED)
    if forwards:
        return _not_forwarded(case, forwards[-1])
    # What ends by itself has no port to serve. In an update the old pods still serve theirs.
    killed = [p for p in case.in_stage("crashing") if restarted_by_probe(case, p)]
    pods = (*case.in_stage("unready"), *killed, *case.in_stage("ready", "crashing"))
    pod = min(pods, key=lambda p: p in case.outdated, default=None)
    if pod is None or case.kind not in REVISION_RESOURCES:
        return None
    declared = {p.number for p in declared_ports(pod_spec(case.obj))}
    for service in case.services if pod.stage != "crashing" or killed else ():
        for port in ports_of(service):
            # The ports of a headless Service may be there for form's sake.
            if is_headless(service) and case.kind != "StatefulSet" and port.number not in declared:
                continue
            finding = _assess(case, pod, service, port)
            if finding is not None:
                return finding
    return _runs_another(case, pod)


def _runs_another(case: Case, pod: PodState) -> Hypothesis | None:
    """Find the program of another workload by its name alone: where servers find each other by a registry, no call fails at its port."""
    for container in pod_spec(case.obj).get("containers") or ():
        changed = change_of(case, container)
        mismatch = program_of_another(case, container, changed=changed is not None)
        if mismatch is None:
            continue
        assessment = Assessment().supports(
            mismatch.weight, f"container {container['name']} {mismatch.text}", mismatch.where
        )
        if changed is not None:
            assessment.supports(changed[1].weight, f"it {changed[1].text}", changed[1].where)
        sentence = f"{names([pod])} {verb([pod], 'runs')}, but container {container['name']} {mismatch.text}"
        advice = _advice(case, container, mismatch, changed)
        return assessment.finding(
            ID, ANOTHER, sentence, objects=[case.label, pod.label], since=pod.since, advice=advice
        )
    return None


def _not_forwarded(case: Case, event: Event) -> Hypothesis | None:
    port = event.message
    where = case.label if case.kind == "Pod" else f"the pod behind {case.label}"
    message = f"port-forward reached the pod, and its port {port} refused the connection"
    assessment = Assessment().supports(0.9, message, "the output of the command", event.last)
    advice = Fix(
        "Forward to the port on which the program listens, as its log or configuration says. If it is this one, the program is not up yet, or has stopped",
        (logs(case.resource, case.namespace),) if case.kind == "Pod" else (),
    )
    sentence = f"nothing listens on port {port} in {where}"
    return assessment.finding(ID, "Nothing listens on the port", sentence, objects=[case.label], advice=advice)


def _assess(case: Case, pod: PodState, service: Obj, port: ServicePort) -> Hypothesis | None:
    spec = pod_spec(case.obj)
    declared = next((p for p in declared_ports(spec) if port.target in (p.number, p.name)), None)
    containers = spec.get("containers") or ()
    if (declared is None and len(containers) > 1) or not containers:
        return None
    container = next((c for c in containers if declared is not None and c["name"] == declared.container), containers[0])
    number = declared.number if declared is not None else port.target
    if not isinstance(number, int):
        return None
    strangers = list(_taken_for_another(case, service))
    refusals = [*_refusals(case, pod, container), *strangers]
    changed = change_of(case, container)
    is_known = bool(refusals) or (is_idle(container) and declared is not None and changed is not None)
    # Without a probe nothing shows that a port is closed, and the logs of an ingress controller are mostly not read.
    is_untried = (
        case.is_asked_for
        and len(pod.pod["spec"].get("containers") or ()) == 1
        and not any(k.endswith("Probe") for k in container)
    )
    if not is_known and not is_untried:
        return None
    log = [line.text for line in log_of(case.evidence, pod.pod, container["name"]) if not line.is_frame]
    found = [
        *program_mismatches(case, container, number, log, answers=bool(strangers)),
        *([changed[1]] if changed is not None else ()),
    ]
    is_probed = any(item.where == f"event on {pod.label}" for item in refusals)
    if not found or (declared is None and found[0].fields[0] != "command" and not is_probed):
        return None  # Rather the Service has the wrong port.
    assessment = Assessment()
    if not is_known:
        found = [m for m in found if f"127.0.0.1:{number}" in m.text and not any(map(SERVED.search, log))]
        assessment.contradicts(
            0.3, "no caller was seen to be refused, and some programs log this address whatever they listen on"
        )
        if not found:
            return None
    for item in refusals[:2]:
        assessment.supports(item.weight, item.message, item.where, item.at)
    for mismatch in found:
        assessment.supports(mismatch.weight, f"container {container['name']} {mismatch.text}", mismatch.where)
    is_stranger = len(strangers) == len(refusals) > 0
    what = "knows nothing of what is asked on" if is_stranger else "does not serve"
    sentence = (
        f"{names([pod])} {verb([pod], 'runs')}, but {what} port {number}, to which Service {service['metadata']['name']} "
        f"sends: container {container['name']} {found[0].text}"
    )
    advice, listens = _advice(case, container, found[0], changed), LISTENS_ON.search(found[0].text)
    setting = setting_of_port(case, [int(listens[1])]) if listens else None
    if listens and setting is not None:
        sentence += f", as {setting.place} of {setting.holder} says"
        advice = correct_setting(case, setting, listens[1], str(number))
    elif listens and declared is not None and isinstance(port.target, str) and changed is None:
        # The name leads to the number that the container declares.
        at = f"/spec/template/spec/containers/{containers.index(container)}/ports/{[p['containerPort'] for p in container['ports']].index(number)}"
        patch = [{"op": "replace", "path": f"{at}/containerPort", "value": int(listens[1])}]
        advice = Fix(
            f"Declare {listens[1]} as the port named {port.target}",
            (Patch(case.ref, patch, "json"),),
            "its pods are replaced",
        )
    title = ANOTHER if is_stranger else TITLE
    return assessment.finding(ID, title, sentence, objects=[case.label, pod.label], since=pod.since, advice=advice)


def _refusals(case: Case, pod: PodState, container: Obj) -> Iterator[EvidenceItem]:
    """Yield who was refused since the pod runs: its own probes, and callers of the Service who still say so."""
    for which in ("readiness", "liveness", "startup"):
        probe = probe_of(case, pod, which) if pod.container == container["name"] else None
        if probe is not None and probe.event is not None and NOT_LISTENING.search(probe.message):
            yield EvidenceItem(probe.message.strip()[:240], 0.45, f"event on {pod.label}", probe.event.first)
    for client, problem in troubled_clients(case, "refused"):
        message = problem.message
        if REFUSED.search(message.text) and not (message.at and pod.since and message.at < pod.since):
            text = f"{client.name} is refused: {message.text[:200]}"
            yield EvidenceItem(text, 0.45, problem.where, message.since)


def _taken_for_another(case: Case, service: Obj) -> Iterator[EvidenceItem]:
    """Yield the callers to which the server answers that it does not know what they ask for."""
    stem = re.sub(r"-?(service|svc|server)$|-", "", str(service["metadata"]["name"]))
    for workload, _ in callers_of(case.evidence, service):
        for pod in pods_of(case.evidence, workload)[:1]:
            for container in pod["spec"].get("containers") or ():
                lines = [
                    w
                    for w in _unknown(case.evidence, pod, container["name"])
                    if stem in re.sub(r"[-_ ]", "", w.text.lower())
                ]
                if len(lines) > 1:
                    name = pod["metadata"]["name"]
                    answer = UNKNOWN.search(lines[-1].text)
                    quoted = lines[-1].text[max(0, answer.start() - 60) if answer is not None else 0 :][:200]
                    yield EvidenceItem(f'{name} says: "{quoted}"', 0.4, f"log of {name}", lines[-1].at)


def _unknown(evidence: Evidence, pod: Obj, container: str) -> list[LogLine]:
    """Return the lines of a log that tell of calls which a server does not know."""
    known: dict[tuple[str, str], list[LogLine]] = evidence.cache.setdefault("unknown calls", {})
    key = pod["metadata"]["uid"], container
    if key not in known:
        known[key] = [w for w in log_of(evidence, pod, container) if is_unknown(w.text)]
    return known[key]


def _advice(case: Case, container: Obj, mismatch: ProgramMismatch, changed: tuple[int, ProgramMismatch] | None) -> Fix:
    fields = " and ".join(mismatch.fields)
    if changed is not None and set(changed[1].fields) & set(mismatch.fields):
        to = next(r for r in case.revisions if r.number == changed[0])
        return Fix(
            f"Go back to revision {to.number}, which ran the server, or correct {fields} of container {container['name']}",
            (undo_patch(case, to),),
            "its pods are replaced",
        )
    if "127.0.0.1" in mismatch.text or "localhost" in mismatch.text:
        return _listen_for_all(case, container, mismatch.text)
    what = (
        f"Correct {fields} of container {container['name']}, so that it runs the server that its Service is there for"
    )
    if mismatch.fields == ("image",):
        image = image_by_name(case, container) or f"{repository_of(container)}:{VALUE}"
        command = patch_container(case.obj, container["name"], image=image)
        return Fix(what, (command,), "its pods are replaced")
    place = f"/spec/template/spec/containers/{pod_spec(case.obj)['containers'].index(container)}"
    given: list[Obj] = [{"op": "remove", "path": f"{place}/{f}"} for f in mismatch.fields if container.get(f)]
    if not given or "env" in mismatch.fields:
        return Fix(what, (list_variables(case),))
    return Fix(
        f"{what}. Without them it runs what its image starts",
        (Patch(case.ref, given, "json"),),
        "its pods are replaced",
    )


def _listen_for_all(case: Case, container: Obj, text: str) -> Fix:
    """Advise to change the setting that makes a server listen only for its own pod, or to set the one that its framework reads."""
    what, risk = "Let it listen on 0.0.0.0", "its pods are replaced"
    for setting in settings_of(case.evidence, case.obj):
        if (local := OWN_HOST.search(setting.value)) and LOOPBACK.search(f"{setting.key.upper()}={setting.value}"):
            return replace(correct_setting(case, setting, local[0], "0.0.0.0"), risk=risk)
    port = next(iter(re.findall(r"(?:127\.0\.0\.1|localhost):(\d+)", text)), "8080")
    variable = next((v.format(port=port) for log, v in LISTEN_VARIABLES.items() if log in text), "")
    name, _, value = variable.partition("=")
    return Fix(what, (set_env(case.obj, container["name"], {name: value}) if name else list_variables(case),), risk)
