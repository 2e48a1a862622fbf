"""Experiments of chaos tools, faults in routes, and feature flags that disturb pods on purpose."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from quorate.diagnose.advice.steps import edit_by_hand
from quorate.diagnose.cluster.custom_resources import fields_in
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.network.calls import pods_behind, service_of_host
from quorate.diagnose.network.settings import words_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import (
    controller_of,
    has_condition,
    key_text,
    labels_of,
    name_of,
    namespace_of,
    spec_of,
    status_of,
)
from quorate.kube.regexes import lazy_regex
from quorate.model.command import without_placeholders
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Delete, ObjectRef, Patch, Step, set_annotations

GROUPS = lazy_regex(r"chaos|litmus|gremlin|steadybit|krkn|^networking\.istio\.io$")
ONCE = lazy_regex(r"kill|delete")
"""Actions that are over as soon as they are done."""
LATELY = 10 * MINUTE
"""How long a pod that was killed can still be missed."""
RUNNING = lazy_regex(r"(?i)(partially)?(running|injected|active|in.?progress|started|initialized|ongoing|executing)")
STATES = ("phase", "state", "status", "injectionStatus", "runStatus", "engineStatus")
HARM = lazy_regex(
    r"fail(s|ures?)?|leak|unreachable|unavailable|floods?|overloads?|crash(es)?|chaos|faults?|slow|delay|latency|problems?|broken"
)
INJECTS = lazy_regex(
    r"(?i)^(?:fails?|break|crash|delay|slow\w*|overloads?|flood|triggers?|injects?|simulates?|causes?)\b"
)
CARE = lazy_regex(r"report\w*|handl\w+|retry|recovery|detection|logging|tracking|alert|page|over|no|fix")
"""A word of its name, or its description, says that a flag does harm, unless another word says that it deals with that."""


@dataclass(frozen=True, slots=True)
class Experiment:
    """An experiment that disturbs pods now.

    subject  the object that must be stopped manually: the experiment, or the schedule that repeats it
    pods     namespace/name of the pods that it disturbs
    end      what ends it, in words and as a step
    """

    subject: ObjectRef
    effect: str
    since: Instant | None
    pods: frozenset[str]
    end: tuple[str, Step]

    def disturbs(self, pod: Obj) -> bool:
        return key_text(pod) in self.pods

    @property
    def lasts(self) -> bool:
        return not ONCE.search(self.effect)


@remembered
def experiments_of(evidence: Evidence) -> tuple[Experiment, ...]:
    """Return the experiments that run."""
    resources = [r for r in custom_resources(evidence) if GROUPS.search(r.partition(".")[2])]
    readers = {"chaos-mesh.org": _of_chaos_mesh, "networking.istio.io": _of_route}
    found = (
        readers.get(r.partition(".")[2], _of_any_tool)(evidence, obj) for r in resources for obj in evidence.list(r)
    )
    return (*filter(None, found), *_of_flags(evidence))


def _of_chaos_mesh(evidence: Evidence, obj: Obj) -> Experiment | None:
    spec, experiment, owner = spec_of(obj), status_of(obj).get("experiment") or {}, controller_of(obj)
    since, action = created_at(obj), str(spec.get("action") or "")
    records = [r for r in experiment.get("containerRecords") or () if r.get("phase") != "Not Injected"]
    is_over = ONCE.search(action) and not owner and (since is None or evidence.now - since > LATELY)
    is_injected = has_condition(obj, "AllInjected") or (records and experiment.get("desiredPhase") == "Run")
    if not is_injected or is_over or has_condition(obj, "AllRecovered") or has_condition(obj, "Paused"):
        return None
    values = [str(v) for v in (spec.get(action) or {}).values() if v not in ("0", "0ms", "")]
    pods = frozenset("/".join(str(r.get("id")).split("/")[:2]) for r in records)
    if ONCE.search(action) or not pods:  # Pods that were killed have successors with other names.
        pods = _selected(evidence, obj)
    subject = ObjectRef(owner["kind"], namespace_of(obj), owner["name"]) if owner else ObjectRef.of(obj)
    pause = set_annotations(subject, {"experiment.chaos-mesh.org/pause": "true"})
    return Experiment(subject, " ".join((action, *values)).strip() or obj["kind"], since, pods, ("end it", pause))


def _of_any_tool(evidence: Evidence, obj: Obj) -> Experiment | None:
    """Read the object of Litmus, ChaosBlade or another tool by the words that they have in common."""
    spec, status, subject = spec_of(obj), status_of(obj), ObjectRef.of(obj)
    if not any(RUNNING.fullmatch(str(status.get(key))) for key in STATES) or spec.get("engineState") == "stop":
        return None
    effects = [
        v for k, v in fields_in(spec.get("experiments") or spec) if k in ("name", "target", "action", "type", "attack")
    ]
    effect = " ".join(e for e in effects if isinstance(e, str) and not e.isupper()) or obj["kind"]
    words = {
        word for _, value in fields_in([spec, status]) if isinstance(value, str) for word in re.split(r"[/, ]", value)
    }
    named = frozenset(key_text(pod) for pod in evidence.list("pods") if name_of(pod) in words)
    step = Patch(subject, {"spec": {"engineState": "stop"}}) if obj["kind"] == "ChaosEngine" else Delete(subject)
    return Experiment(subject, effect, created_at(obj), named or _selected(evidence, obj, words), ("end it", step))


def _selected(evidence: Evidence, obj: Obj, nodes: set[str] | None = None) -> frozenset[str]:
    """Return the pods with the labels and in the namespaces that a spec names at any depth; without labels, those on the nodes."""
    fields, labels = list(fields_in(spec_of(obj))), dict[str, Any]()
    namespaces = [v for k, v in fields if re.fullmatch(r"(?i)(app|target)?_?(ns|namespaces?)", k)] or [
        namespace_of(obj)
    ]
    for value in (v for k, v in fields if re.search(r"(?i)selectors?$|labels?$", k)):
        pairs = value.items() if isinstance(value, dict) else re.findall(r"([^=,\s]+)=([^,\s]+)", str(value))
        labels |= {k: v for k, v in pairs if isinstance(v, str)}
    if not labels:
        return frozenset(key_text(p) for p in evidence.list("pods") if spec_of(p).get("nodeName") in (nodes or ()))
    return frozenset(
        key_text(p) for n in namespaces for p in evidence.list("pods", str(n)) if labels.items() <= labels_of(p).items()
    )


def _of_route(evidence: Evidence, obj: Obj) -> Experiment | None:
    """Return the fault that a VirtualService injects into requests. Routes for certain headers are those of testers."""
    faulty = {
        i: route
        for i, route in enumerate(spec_of(obj).get("http") or ())
        if route.get("fault") and not all(m.get("headers") or m.get("queryParams") for m in route.get("match") or [{}])
    }
    if not faulty:
        return None
    fields, subject = list(fields_in(list(faulty.values()))), ObjectRef.of(obj)
    services = (service_of_host(evidence, str(host), namespace_of(obj)) for key, host in fields if key == "host")
    pods = frozenset(key_text(pod) for service in filter(None, services) for pod in pods_behind(evidence, service))
    effects = {
        "fixedDelay": "delays requests by",
        "httpStatus": "ends requests with",
        "grpcStatus": "ends requests with",
    }
    effect = " and ".join(f"{effects[key]} {value}" for key, value in fields if key in effects)
    removal = Patch(subject, [{"op": "remove", "path": f"/spec/http/{i}/fault"} for i in faulty], "json")
    return Experiment(subject, effect, None, pods, ("remove fault from its routes", removal))


def _of_flags(evidence: Evidence) -> Iterator[Experiment]:
    """Yield the flags of flagd (https://flagd.dev/reference/flag-definitions) that are on, and make a service fail."""
    for config_map in evidence.list("configmaps"):
        for text in (config_map.get("data") or {}).values():
            try:
                document = json.loads(without_placeholders(text)) if '"defaultVariant"' in text else {}
                yield from filter(
                    None, [_of_flag(evidence, config_map, document, name) for name in document.get("flags", ())]
                )
            except (ValueError, TypeError, AttributeError):
                continue  # not a file of flags


def _of_flag(evidence: Evidence, config_map: Obj, document: Obj, name: str) -> Experiment | None:
    flag, words = document["flags"][name], words_of(name)
    variant, variants, description = (
        flag.get("defaultVariant"),
        flag.get("variants") or {},
        flag.get("description") or "",
    )
    off = next((v for v, value in variants.items() if v == "off" or not value), variant)
    harms = (any(map(HARM.fullmatch, words)) and not any(map(CARE.fullmatch, words))) or INJECTS.search(description)
    if not harms or variant == off or flag.get("state", "ENABLED") != "ENABLED":
        return None
    # productCatalogFailure is about product-catalog, imageSlowLoad about image-provider.
    fits = [
        (_common_start(words, name_of(w)), key_text(p))
        for w in workloads(evidence, namespace_of(config_map))
        for p in pods_of(evidence, w)
    ]
    best = max((fit for fit, _ in fits), default=0)
    pods = frozenset(pod for fit, pod in fits if fit == best > 0)
    step = edit_by_hand(ObjectRef.of(config_map))
    effect = f"feature flag {name} is set to {variant}: {description}".removesuffix(": ")
    return Experiment(ObjectRef.of(config_map), effect, None, pods, ("set the flag to off", step)) if pods else None


def _common_start(words: tuple[str, ...], name: str) -> int:
    """Return how many of the words begin the name, ending at a word of it."""
    parts = words_of(name.removesuffix("service"))
    starts = {"".join(parts[:i]) for i in range(1, len(parts) + 1)}
    return max((i for i in range(1, len(words) + 1) if "".join(words[:i]) in starts), default=0)
