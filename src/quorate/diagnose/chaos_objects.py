"""The objects of chaos tools: whether an experiment runs, what it does, and to which pods.

Chaos Mesh, Litmus, ChaosBlade, faults in the routes of Istio, and others by the words that their objects have in common.
"""

import re
from collections.abc import Iterator
from typing import Any

from quorate.diagnose.connections.calls import service_named
from quorate.diagnose.connections.listening import pods_behind
from quorate.diagnose.experiment import EFFECTS, LATELY, Experiment
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import controller_of
from quorate.kube.pod import condition
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef, Patch

GROUPS = lazy_regex(r"chaos|litmus|gremlin|steadybit|krkn|^networking\.istio\.io$", re.I)
ONCE = lazy_regex(r"kill|delete")
"""Actions that are over as soon as they are done."""
RUNNING = lazy_regex(r"(partially)?(running|injected|active|in.?progress|started|ongoing|executing)", re.I)
IN_PODS = {"PodNetworkChaos": "networkchaos", "PodIOChaos": "iochaos", "PodHttpChaos": "httpchaos"}
"""Objects with what Chaos Mesh does in one pod, and the experiments from which that comes."""
STATES = ("phase", "state", "status", "injectionStatus", "runStatus")
ENDS = ("endTime", "completionTime", "finishedAt", "endedAt")


def experiment_in(evidence: Evidence, obj: Obj) -> Experiment | None:
    """Return the experiment that an object describes if it runs."""
    group = str(obj.get("apiVersion")).partition("/")[0]
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    if group == "chaos-mesh.org" and obj["kind"] in IN_PODS:
        return _left_in_pod(evidence, obj, spec)
    if group == "chaos-mesh.org":
        return _of_chaos_mesh(evidence, obj, spec, status)
    if group == "litmuschaos.io":
        return _of_litmus(obj, spec, status) if obj["kind"] == "ChaosEngine" else None
    if group == "chaosblade.io":
        return _of_chaosblade(obj, spec, status)
    if group == "networking.istio.io":
        return _of_istio(evidence, obj, spec) if obj["kind"] == "VirtualService" else None
    return _of_other(obj, spec, status)


def _of_chaos_mesh(evidence: Evidence, obj: Obj, spec: Obj, status: Obj) -> Experiment | None:
    since, action = instant(obj["metadata"].get("creationTimestamp")), str(spec.get("action") or "")
    experiment, owner = status.get("experiment") or {}, controller_of(obj)
    records = [r for r in experiment.get("containerRecords") or () if r.get("phase") != "Not Injected"]
    is_over = ONCE.search(action) and not owner and (since is None or evidence.now - since > LATELY)
    injected = _holds(obj, "AllInjected") or (bool(records) and experiment.get("desiredPhase") == "Run")
    if not injected or _holds(obj, "AllRecovered") or _holds(obj, "Paused") or is_over:
        return None
    values = [str(v) for v in (spec.get(action) or {}).values() if v not in ("0", "0ms", "")] if action else []
    effect = f"{action} {' '.join(values)}".strip() or EFFECTS.get(obj["kind"], "disturbs them")
    selector = spec.get("selector") or {}
    namespaces = tuple(selector.get("namespaces") or [obj["metadata"].get("namespace", "")])
    pods = frozenset("/".join(str(r.get("id")).split("/")[:2]) for r in records)
    # Which of the selected pods are meant, the records tell; killed ones have successors with other names.
    labels = tuple((selector.get("labelSelectors") or {}).items()) if ONCE.search(action) or not pods else ()
    subject = (
        ObjectRef(owner["kind"], obj["metadata"].get("namespace", ""), owner["name"]) if owner else ObjectRef.of(obj)
    )
    return Experiment(subject, effect, since, pods, labels, namespaces)


def _left_in_pod(evidence: Evidence, obj: Obj, spec: Obj) -> Experiment | None:
    """Return the rules that Chaos Mesh still has in a pod for experiments which do not exist any more: it could not take them out."""
    namespace, name = obj["metadata"].get("namespace", ""), obj["metadata"]["name"]
    sources = {str(v) for k, v in _fields(spec) if k == "source" and "/" in str(v)}
    resource = f"{IN_PODS[obj['kind']]}.chaos-mesh.org"
    gone = sorted(s for s in sources if evidence.get(resource, *s.split("/", 1)) is None)
    if not gone or not (obj.get("status") or {}).get("failedMessage") or evidence.get("pods", namespace, name) is None:
        return None
    effect = f"rules of {gone[0]}, which does not exist any more"
    return Experiment(
        ObjectRef.of(obj), effect, instant(obj["metadata"].get("creationTimestamp")), frozenset([f"{namespace}/{name}"])
    )


def _of_litmus(obj: Obj, spec: Obj, status: Obj) -> Experiment | None:
    if spec.get("engineState", "active") != "active" or status.get("engineStatus") in (None, "completed", "stopped"):
        return None
    info, experiments = spec.get("appinfo") or {}, spec.get("experiments") or ()
    variables = {
        v.get("name"): str(v.get("value") or "")
        for e in experiments
        for v in (((e.get("spec") or {}).get("components") or {}).get("env") or ())
    }
    namespace = str(info.get("appns") or variables.get("APP_NAMESPACE") or obj["metadata"].get("namespace", ""))
    names = [n.strip() for n in variables.get("TARGET_PODS", "").split(",") if n.strip()]
    nodes = f"{variables.get('TARGET_NODES', '')},{variables.get('TARGET_NODE', '')}".split(",")
    return Experiment(
        ObjectRef.of(obj),
        ", ".join(str(e.get("name")) for e in experiments),
        instant(obj["metadata"].get("creationTimestamp")),
        frozenset(f"{namespace}/{n}" for n in names),
        () if names else _pairs(info.get("applabel") or variables.get("APP_LABEL")),
        (namespace,),
        frozenset(n.strip() for n in nodes if n.strip()),
    )


def _of_chaosblade(obj: Obj, spec: Obj, status: Obj) -> Experiment | None:
    if status.get("phase") != "Running" or obj["metadata"].get("deletionTimestamp"):
        return None
    results = [
        r
        for e in status.get("expStatuses") or ()
        for r in e.get("resStatuses") or ()
        if r.get("state", "Success") == "Success"
    ]
    # namespace/node/pod/container/..., or the name of a node
    places = [str(r.get("identifier") or "").split("/") for r in results]
    effects = [f"{e.get('target')} {e.get('action')}" for e in spec.get("experiments") or ()]
    return Experiment(
        ObjectRef.of(obj),
        ", ".join(effects),
        instant(obj["metadata"].get("creationTimestamp")),
        frozenset(f"{p[0]}/{p[2]}" for p in places if len(p) > 2),
        nodes=frozenset(p[0] for p in places if len(p) == 1 and p[0]),
    )


def _of_istio(evidence: Evidence, obj: Obj, spec: Obj) -> Experiment | None:
    """Return the fault that the routes of a VirtualService inject into requests. Those with certain headers are of testers."""
    namespace, pods, effects = obj["metadata"].get("namespace", ""), set(), []
    removals: list[Obj] = []
    for i, route in enumerate(spec.get("http") or ()):
        matches = route.get("match") or [{}]
        fault = {} if all(m.get("headers") or m.get("queryParams") for m in matches) else route.get("fault") or {}
        abort, delay = fault.get("abort"), fault.get("delay")
        removals += [{"op": "remove", "path": f"/spec/http/{i}/fault"}] if fault else []
        if abort:
            effects.append(f"ends requests with {abort.get('httpStatus') or abort.get('grpcStatus') or 'an error'}")
        if delay:
            effects.append(f"delays requests by {delay.get('fixedDelay')}")
        hosts = [str((d.get("destination") or {}).get("host") or "") for d in route.get("route") or ()] if fault else []
        for host in hosts or (spec.get("hosts") or () if fault else ()):
            place = service_named(evidence, str(host), namespace)
            service = evidence.get("services", *place) if place is not None else None
            for pod in pods_behind(evidence, service) if service is not None else ():
                pods.add(f"{pod['metadata'].get('namespace', '')}/{pod['metadata']['name']}")
    if not effects:
        return None
    command = Patch(ObjectRef.of(obj), removals, "json")
    return Experiment(ObjectRef.of(obj), " and ".join(effects), None, frozenset(pods), command=command)


def _of_other(obj: Obj, spec: Obj, status: Obj) -> Experiment | None:
    """Return the experiment of a tool whose objects are not known, if its state says that it runs and its labels whom it meets."""
    states = [str(status[k]) for k in STATES if isinstance(status.get(k), str)]
    if not any(RUNNING.fullmatch(s) for s in states) or any(status.get(k) for k in ENDS):
        return None
    namespaces = [str(v) for k, v in _fields(spec) if re.fullmatch(r"(app|target)?_?(ns|namespaces?)", k, re.I)]
    labels = [p for k, v in _fields(spec) if re.search(r"selector|labels?$", k, re.I) for p in _pairs(v)]
    effect = next((str(v) for k, v in _fields(spec) if k in ("action", "type", "experiment", "attack")), "")
    return Experiment(
        ObjectRef.of(obj),
        effect
        or next((k for k in spec if isinstance(spec[k], dict) and not re.search("selector|target", k, re.I)), ""),
        instant(obj["metadata"].get("creationTimestamp")),
        labels=tuple(dict.fromkeys(labels)),
        namespaces=tuple(namespaces or [obj["metadata"].get("namespace", "")]),
    )


def _fields(value: Any, key: str = "") -> Iterator[tuple[str, Any]]:
    """Yield all fields at any depth: simple values, and maps of texts as such."""
    if isinstance(value, dict):
        if key and value and all(isinstance(v, str) for v in value.values()):
            yield key, value
        for k, v in value.items():
            yield from _fields(v, str(k))
    elif isinstance(value, list):
        for item in value:
            yield from _fields(item, key)
    else:
        yield key, value


def _pairs(value: Any) -> tuple[tuple[str, str], ...]:
    """Return labels that are written as a map or as "app=web,tier=front"."""
    if isinstance(value, dict):
        return tuple((str(k), str(v)) for k, v in value.items())
    found = (p.partition("=") for p in str(value or "").split(",") if "=" in p)
    return tuple((k.strip(), v.strip()) for k, _, v in found)


def _holds(obj: Obj, name: str) -> bool:
    return (condition(obj, name) or {}).get("status") == "True"
