"""Experiments of chaos tools and feature flags that disturb pods on purpose."""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.diagnose.advice.settings import patch_config_map
from quorate.diagnose.advice.steps import edit_by_hand
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.network.calls import pods_behind, service_named
from quorate.diagnose.network.settings import words_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.objects import (
    containers_in,
    controller_of,
    has_condition,
    key_of,
    key_text,
    name_of,
    namespace_of,
    spec_of,
    status_of,
)
from quorate.kube.pod import is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.model.command import command, get, kubectl, logs, without_placeholders
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Delete, Manual, ObjectRef, Patch, Step, scale, set_annotations
from quorate.model.logs.lines import parse_lines
from quorate.model.redaction import redact
from quorate.software.configuration import image_name

# An experiment of a chaos tool that disturbs pods.

EFFECTS = {
    "StressChaos": "burns CPU or memory",
    "HTTPChaos": "changes the answers to HTTP requests",
    "DNSChaos": "disturbs the answers of the DNS",
    "IOChaos": "disturbs its files",
    "TimeChaos": "shifts its clock",
    "JVMChaos": "disturbs its Java runtime",
    "KernelChaos": "injects errors into its system calls",
}
"""What experiments do whose action does not say it."""
LATELY = 10 * MINUTE
"""How long a pod that was killed can still be missed."""


@dataclass(frozen=True, slots=True)
class Experiment:
    """An experiment that disturbs pods now.

    subject  the object that must be stopped manually: the experiment, or the schedule that repeats it
    pods     namespace/name of the pods that it has disturbed
    labels   labels of the pods that it selects, and their namespaces; empty if it names them otherwise
    nodes    nodes whose pods it disturbs
    command  the command that ends it, where that depends on more than the subject
    """

    subject: ObjectRef
    effect: str
    since: Instant | None
    pods: frozenset[str] = frozenset()
    labels: tuple[tuple[str, str], ...] = ()
    namespaces: tuple[str, ...] = ()
    nodes: frozenset[str] = frozenset()
    command: Step | None = None

    def disturbs(self, pod: Obj) -> bool:
        meta = pod["metadata"]
        selected = bool(self.labels) and of_labels(dict(self.labels)).matches(meta.get("labels"))
        return (
            f"{meta.get('namespace', '')}/{meta['name']}" in self.pods
            or spec_of(pod).get("nodeName") in self.nodes
            or (selected and (not self.namespaces or meta.get("namespace", "") in self.namespaces))
        )

    @property
    def end(self) -> tuple[str, Step]:
        """Return what ends it, in words and as a step."""
        subject = self.subject
        if subject.kind == "ChaosEngine":
            return "end it", Patch(subject, {"spec": {"engineState": "stop"}})
        if subject.kind in ("Deployment", "StatefulSet"):
            return "stop its tool", scale(subject, 0)
        if subject.kind == "DaemonSet":
            return "halt it in its tool", logs(subject.argument, subject.namespace)
        if self.command is not None:
            return (
                "set the flag to off" if subject.kind == "ConfigMap" else "remove fault from its routes",
                self.command,
            )
        if subject.kind.startswith("Pod") and subject.kind != "PodChaos":
            return "replace the pod", Delete(ObjectRef("Pod", subject.namespace, subject.name))
        if subject.kind.endswith("Chaos") or subject.kind in ("Schedule", "Workflow"):
            return "end it", set_annotations(subject, {"experiment.chaos-mesh.org/pause": "true"})
        return "end it", Delete(subject)


# The objects of chaos tools: whether an experiment runs, what it does, and to which pods.
#
# Chaos Mesh, Litmus, ChaosBlade, faults in the routes of Istio, and others by the words that their objects have in common.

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
    spec, status = spec_of(obj), status_of(obj)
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
    since, action = created_at(obj), str(spec.get("action") or "")
    experiment, owner = status.get("experiment") or {}, controller_of(obj)
    records = [r for r in experiment.get("containerRecords") or () if r.get("phase") != "Not Injected"]
    is_over = ONCE.search(action) and not owner and (since is None or evidence.now - since > LATELY)
    injected = has_condition(obj, "AllInjected") or (bool(records) and experiment.get("desiredPhase") == "Run")
    if not injected or has_condition(obj, "AllRecovered") or has_condition(obj, "Paused") or is_over:
        return None
    values = [str(v) for v in (spec.get(action) or {}).values() if v not in ("0", "0ms", "")] if action else []
    effect = f"{action} {' '.join(values)}".strip() or EFFECTS.get(obj["kind"], "disturbs them")
    selector = spec.get("selector") or {}
    namespaces = tuple(selector.get("namespaces") or [namespace_of(obj)])
    pods = frozenset("/".join(str(r.get("id")).split("/")[:2]) for r in records)
    # Which of the selected pods are meant, the records tell; killed ones have successors with other names.
    labels = tuple((selector.get("labelSelectors") or {}).items()) if ONCE.search(action) or not pods else ()
    subject = ObjectRef(owner["kind"], namespace_of(obj), owner["name"]) if owner else ObjectRef.of(obj)
    return Experiment(subject, effect, since, pods, labels, namespaces)


def _left_in_pod(evidence: Evidence, obj: Obj, spec: Obj) -> Experiment | None:
    """Return the rules that Chaos Mesh still has in a pod for experiments which do not exist any more: it could not take them out."""
    namespace, name = key_of(obj)
    sources = {str(v) for k, v in _fields(spec) if k == "source" and "/" in str(v)}
    resource = f"{IN_PODS[obj['kind']]}.chaos-mesh.org"
    gone = sorted(s for s in sources if evidence.get(resource, *s.split("/", 1)) is None)
    if not gone or not status_of(obj).get("failedMessage") or evidence.get("pods", namespace, name) is None:
        return None
    effect = f"rules of {gone[0]}, which does not exist any more"
    return Experiment(ObjectRef.of(obj), effect, created_at(obj), frozenset([f"{namespace}/{name}"]))


def _of_litmus(obj: Obj, spec: Obj, status: Obj) -> Experiment | None:
    if spec.get("engineState", "active") != "active" or status.get("engineStatus") in (None, "completed", "stopped"):
        return None
    info, experiments = spec.get("appinfo") or {}, spec.get("experiments") or ()
    variables = {
        v.get("name"): str(v.get("value") or "")
        for e in experiments
        for v in ((spec_of(e).get("components") or {}).get("env") or ())
    }
    namespace = str(info.get("appns") or variables.get("APP_NAMESPACE") or namespace_of(obj))
    names = [n.strip() for n in variables.get("TARGET_PODS", "").split(",") if n.strip()]
    nodes = f"{variables.get('TARGET_NODES', '')},{variables.get('TARGET_NODE', '')}".split(",")
    return Experiment(
        ObjectRef.of(obj),
        ", ".join(str(e.get("name")) for e in experiments),
        created_at(obj),
        frozenset(f"{namespace}/{n}" for n in names),
        () if names else _pairs(info.get("applabel") or variables.get("APP_LABEL")),
        (namespace,),
        frozenset(n.strip() for n in nodes if n.strip()),
    )


def _of_chaosblade(obj: Obj, spec: Obj, status: Obj) -> Experiment | None:
    if status.get("phase") != "Running" or is_terminating(obj):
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
        created_at(obj),
        frozenset(f"{p[0]}/{p[2]}" for p in places if len(p) > 2),
        nodes=frozenset(p[0] for p in places if len(p) == 1 and p[0]),
    )


def _of_istio(evidence: Evidence, obj: Obj, spec: Obj) -> Experiment | None:
    """Return the fault that the routes of a VirtualService inject into requests. Those with certain headers are of testers."""
    namespace, pods, effects = namespace_of(obj), set(), []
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
                pods.add(key_text(pod))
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
        created_at(obj),
        labels=tuple(dict.fromkeys(labels)),
        namespaces=tuple(namespaces or [namespace_of(obj)]),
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


# Feature flags that make a service fail on purpose, and that are turned on: experiments without a chaos tool.
#
# Reads the flags of flagd (https://flagd.dev/reference/flag-definitions) in ConfigMaps.

FAULT = lazy_regex(
    r"^(?:fail|fails|failure|failures|leak|unreachable|unavailable|flood|floods|overload|overloads|crash|crashes|chaos|fault|faults|slow|delay|latency|"
    r"problem|problems|broken|inaccurate)$"
)
"""Words by which the name of a flag says that it does harm,"""
CARE = {
    "report",
    "reporting",
    "handling",
    "handler",
    "retry",
    "recovery",
    "detection",
    "logging",
    "tracking",
    "alert",
    "page",
    "over",
    "no",
    "fix",
}
"""and those by which it says that it deals with that."""
INJECTS = lazy_regex(
    r"^(?:fails?|break|crash|delay|slow\w*|overloads?|flood|triggers?|injects?|simulates?|causes?|introduces?)\b"
)
OFF = ("off", "false", "none", "disabled", "0", "control", "default")
ENDINGS = ("service", "svc", "server", "api", "app")


def flags_of_faults(evidence: Evidence) -> Iterator[Experiment]:
    """Yield the flags that are on and make a service fail, with the pods of the workload that they name."""
    for config_map in evidence.list("configmaps"):
        for text in (config_map.get("data") or {}).values():
            if isinstance(text, str) and '"defaultVariant"' in text:
                yield from _faults(evidence, config_map, text)


def _flags(text: str) -> dict[str, Any]:
    try:
        flags = json.loads(without_placeholders(text)).get("flags")
    except (ValueError, AttributeError):
        return {}
    return flags if isinstance(flags, dict) else {}


def _faults(evidence: Evidence, config_map: Obj, text: str) -> Iterator[Experiment]:
    for name, flag in _flags(text).items():
        if not isinstance(flag, dict) or flag.get("state", "ENABLED") != "ENABLED":
            continue
        variant, words = str(flag.get("defaultVariant") or ""), words_of(name)
        value = (flag.get("variants") or {}).get(variant, variant)
        summary = str(flag.get("description") or "")
        harms = (any(map(FAULT.search, words)) and not CARE & {*words}) or INJECTS.search(summary.lower())
        if not harms or variant.lower() in OFF or not value:
            continue
        victim = _victim(evidence, namespace_of(config_map), words)
        pods = pods_of(evidence, victim) if victim is not None else []
        effect = f"feature flag {name} is set to {variant}{f': {summary}' if summary else ''}"
        ids = frozenset(key_text(p) for p in pods)
        if ids:
            off = next(
                (v for v, setting in (flag.get("variants") or {}).items() if v.lower() in OFF or not setting), "off"
            )
            yield Experiment(
                ObjectRef.of(config_map), effect, None, ids, command=_turn_off(config_map, text, name, off)
            )


def _turn_off(config_map: Obj, text: str, name: str, off: str) -> Step:
    """Return the command that gives a flag another variant: it changes the first defaultVariant below the name."""
    namespace, holder = key_of(config_map)
    if not re.search(rf'"{re.escape(name)}".*"defaultVariant"', text):  # on lines of their own
        ref = ObjectRef.of(config_map)
        if not re.fullmatch(r"[\w.-]+", name + off):  # sed would read more than a name
            return edit_by_hand(ref)
        script = rf"""/"{name}"/,/"defaultVariant"/s/\("defaultVariant": *\)"[^"]*"/\1"{off}"/"""
        return Manual(
            get(ref.argument, n=namespace, o="yaml") | command("sed", script) | kubectl("replace", f="-"), ref
        )
    key = next(k for k, v in config_map["data"].items() if v == text)
    flags = json.loads(text)
    flags["flags"][name]["defaultVariant"] = off
    return patch_config_map(namespace, holder, key, json.dumps(flags))


def _victim(evidence: Evidence, namespace: str, flag: tuple[str, ...]) -> Obj | None:
    """Return the workload that a flag names: productCatalogFailure is about product-catalog, imageSlowLoad about image-provider."""
    best: tuple[int, Obj] | None = None
    for workload in workloads(evidence, namespace):
        words = words_of(name_of(workload))
        words = words[:-1] if len(words) > 1 and words[-1] in ENDINGS else words
        name = "".join(words)
        for ending in ENDINGS:
            name = name.removesuffix(ending) or name
        fit = 2 * len(name) if "".join(flag).startswith(name) else len(words[0]) if words[0] == flag[0] else 0
        if fit and (best is None or fit > best[0]):
            best = fit, workload
    return best[1] if best is not None else None


# Experiments of chaos tools that disturb pods at this moment: by their objects, by the logs of their tools, or by events.

_APPLIED = lazy_regex(r"^Successfully (apply|recover) chaos for ([^/\s]+/[^/\s]+)")
TOOLS = lazy_regex(r"chaoskube|monkey|pumba|powerfulseal|chaostoolkit|krkn|gremlin", re.I)
"""Images of tools that have no objects of their own."""
KILLS = lazy_regex(r"terminat|kill|delet", re.I)
DISTURBS = lazy_regex(
    r"terminat|kill|delet|attack|inject|netem|latency|delay|loss|corrupt|stress|partition|blackhole|paus|stop", re.I
)
ENDED = lazy_regex(
    r"\b(finished|complete[ds]?|halted|rolled back|reverted|recovered|cleaned|ended|removed|unpaus\w*)\b", re.I
)

DRY_RUN = lazy_regex(r"dry.?run\W+true", re.I)


@remembered
def experiments_of(evidence: Evidence) -> tuple[Experiment, ...]:
    """Return the experiments that run."""
    resources = [r for r in custom_resources(evidence) if GROUPS.search(r.partition(".")[2])]
    found = [e for r in resources for o in evidence.list(r) if (e := experiment_in(evidence, o)) is not None]
    has_objects = bool(resources)
    return (*found, *_of_tools(evidence), *flags_of_faults(evidence), *(() if has_objects else _of_events(evidence)))


def _of_tools(evidence: Evidence) -> Iterator[Experiment]:
    """Yield what the logs of tools without objects say that they do to pods."""
    for tool in evidence.list("pods"):
        for container in containers_in(spec_of(tool)):
            if status_of(tool).get("phase") != "Running" or not TOOLS.search(image_name(container)):
                continue
            victims = _victims(evidence, evidence.timed_log(tool, container["name"]))
            if victims:
                text, _ = list(victims.values())[-1]
                since = min((at for _, at in victims.values() if at is not None), default=None)
                yield Experiment(ObjectRef.of(workload_of(evidence, tool)), text, since, frozenset(victims))


def _victims(evidence: Evidence, lines: Sequence[str]) -> dict[str, tuple[str, Instant | None]]:
    """Return the pods that a tool disturbs according to its log: namespace/name, each with what it says and when."""
    out: dict[str, tuple[str, Instant | None]] = {}
    for line in lines if not any(DRY_RUN.search(w) for w in lines) else ():
        for pod in _pods_in(evidence, line):
            if ENDED.search(line):
                out.pop(pod, None)
            elif DISTURBS.search(line):
                message = next(iter(parse_lines([line])), None)
                out[pod] = (message.text[:120], message.at) if message is not None else (redact(line)[:120], None)

    def lasts(text: str, at: Instant | None) -> bool:
        return at is None or evidence.now - at < (LATELY if KILLS.search(text) else 12 * HOUR)

    return {pod: entry for pod, entry in out.items() if lasts(*entry)}


def _pods_in(evidence: Evidence, text: str) -> list[str]:
    """Return the pods that a line names, or their successors: namespace/name."""
    names = set(re.findall(r"[a-z0-9][a-z0-9.-]*-[a-z0-9]+", text))
    if not names:
        return []
    makers = {n.rpartition("-")[0] for n in names if re.search(r"-[a-z0-9]{8,10}-[a-z0-9]{5}$", n)}
    return [
        key_text(p) for p in evidence.list("pods") if name_of(p) in names or name_of(p).rpartition("-")[0] in makers
    ]


def _of_events(evidence: Evidence) -> Iterator[Experiment]:
    """Yield the experiments whose controller has reported that it disturbs pods, and not yet that it has ended that."""
    last: dict[tuple[ObjectRef, str], tuple[str, Instant]] = {}
    events = [*evidence.events_in(None, "Applied"), *evidence.events_in(None, "Recovered")]
    for event in sorted(events, key=lambda e: (e.namespace, e.last)):
        if event.kind.endswith("Chaos") and (match := _APPLIED.search(event.message)):
            last[ObjectRef(event.kind, event.namespace, event.name), match[2]] = match[1], event.last
    for subject in dict.fromkeys(s for s, _ in last):
        applied = {pod: at for (s, pod), (what, at) in last.items() if s == subject and what == "apply"}
        limit = LATELY if subject.kind == "PodChaos" else HOUR
        if applied and evidence.now - max(applied.values()) < limit:
            effect = EFFECTS.get(subject.kind, "disturbs them")
            yield Experiment(subject, effect, min(applied.values()), frozenset(applied))
