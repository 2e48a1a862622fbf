"""Normalize the manifests of an application: remove what no drill depends on, and use canonical names.

The normalized manifests are what is simulated, so they are also the cache key of the result.
Only what is listed here is changed. Any other field stays, and keeps the names that it mentions.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache
from string import ascii_lowercase
from typing import Any, cast

import orjson

from quorate.checks.api_server import BareServer
from quorate.checks.check import MALFORMED_ERRORS
from quorate.drills.cluster import CPU, node_capacity, replicas_of
from quorate.drills.deploy import applications_in
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import prepare
from quorate.drills.steps import EVICTING
from quorate.kube import Obj, quantity
from quorate.kube.claims import has_class
from quorate.kube.errors import StatusError
from quorate.kube.names import HOSTNAME
from quorate.kube.objects import annotations_of, field_at, name_of, with_spec, without
from quorate.kube.pod import totals
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches
from quorate.kube.stateful_sets import claim_templates
from quorate.model.application import Application
from quorate.model.manifests import Manifest
from quorate.model.workload import MADE_FROM, RESOURCES, Workload, namespace_of, pod_labels
from quorate.simulator.nodes.simulated.annotations import PREFIX
from quorate.software.configuration import contents_of
from quorate.software.entry import patterns_of

BUDGET = "PodDisruptionBudget"
KINDS = frozenset(
    {*RESOURCES, BUDGET, "Service", "ConfigMap", "Secret", "PersistentVolumeClaim", "PersistentVolume", "StorageClass"}
)
"""With any other object, such as a ResourceQuota, nothing is reduced."""
BOOKKEEPING = lazy_regex(
    r".*checksum.*|chart|helm\.sh/chart|app\.kubernetes\.io/version|kubectl\.kubernetes\.io/.*"
    r"|(?:meta\.helm\.sh|argocd\.argoproj\.io|\w+\.toolkit\.fluxcd\.io|[\w.]*reloader\.stakater\.com)/.*"
)
"""Labels and annotations that tools keep for themselves."""
VERSION = lazy_regex(r":(?!latest\b)\w[\w.-]{0,127}(?:@sha256:[0-9a-f]{64})?$")
"""Of an image. The tag latest changes its pull policy."""
GRACE = range(10, 3600)
"""Grace periods, in seconds, in which a container without a preStop hook stops by itself."""
NODE_STEPS = frozenset({"drain", "uncordon", "crash", "out-of-service", "power-on", "sleep", "wait-until-healthy"})
"""Steps that only take nodes away and bring them back."""

NAME = lazy_regex(r"(?!(?:default|kube|kubernetes|node|zone|system|true|false)\b)[a-z][a-z0-9]*(?:-[a-z0-9]+)*")
"""What may be renamed: no invalid name, and none that the cluster has by itself."""
LONGEST_NAME = 50
"""From 53 characters on, the name of a StatefulSet is too long for the labels of its pods."""
CANONICAL = lazy_regex(r"zq[a-z]")
NAMING_LABELS = ("app.kubernetes.io/instance", "release", "app")
MAPS = frozenset({"labels", "matchLabels", "selector", "data", "stringData"})
RENAMED = MAPS | {
    *("name", "namespace", "namespaces", "serviceName", "serviceAccountName", "claimName", "secretName"),
    *("port", "targetPort", "value", "values", "command", "args", MADE_FROM),
}
"""Fields that give a name, refer to one, or are free text."""
UNRELATED = frozenset({"image", "mountPath", "subPath", "path"})
"""Fields that never refer to an object."""


@dataclass(frozen=True, slots=True)
class Normalized:
    """Objects to simulate in place of others.

    names             true name -> canonical name, in the order of replacement
    probes_are_idle   whether only updates and PodDisruptionBudgets wait for its readiness probes
    """

    objects: tuple[Obj, ...]
    names: Mapping[str, str]
    probes_are_idle: bool = False

    def for_steps(self, steps: Set[str]) -> list[list[Obj]]:
        """Return the objects without the PDBs and readiness probes that do not affect these steps of a drill.

        If there are two variants, the last one counts unless the first passes: a probe only makes a PDB wait longer.
        """
        objects = [o for o in self.objects if o["kind"] != BUDGET or steps & EVICTING]
        if not (self.probes_are_idle and steps <= NODE_STEPS):
            return [objects]
        unprobed = [
            _with_containers(o, lambda c: without(c, "readinessProbe")) if o["kind"] in RESOURCES else o
            for o in objects
        ]
        return [unprobed, objects] if any(o["kind"] == BUDGET for o in objects) else [unprobed]

    def renamed(self, text: str) -> str:
        return _renamed(text, self.names)

    def restored(self, text: str) -> str:
        """Return a text about the normalized objects with the real names."""
        for name, canonical in self.names.items():
            text = text.replace(canonical, name)
        return text


class Normalizer:
    """Normalizes applications. It caches its work, as the variants of an application share most objects."""

    def __init__(self) -> None:
        self._server = BareServer()
        self._valid: dict[bytes, bool] = {}
        self._models: dict[bytes, tuple[list[Application], str]] = {}
        self._normalized: dict[bytes, Normalized | None] = {}

    def normalize(self, objects: Sequence[Obj], mentioned: str = "") -> Normalized | None:
        """Return None if the objects must be simulated as they are. Names that the text `mentioned` has are kept."""
        with suppress(RehearsalError, *MALFORMED_ERRORS):
            if not all(map(self._is_valid, objects)):
                return None
            applications, model = self._model(objects)
            patterns = [p for a in applications for w in a.workloads for p in patterns_of(w.recognised.software)]
            # A name such as "primary" may indicate a role.
            words = {*_words(" ".join(patterns)), *(a.software.id for a in applications)}
            names = [n for n in _names(objects) if n not in words and not _mentions(mentioned, n)]
            if (key := orjson.dumps((objects, names))) not in self._normalized:
                normalized = _with_canonical_names(_reduced(objects, patterns), names)
                is_alike = normalized.restored(self._model(normalized.objects)[1]) == model
                are_idle = all(_has_idle_probes(w) for a in applications for w in a.workloads)
                self._normalized[key] = replace(normalized, probes_are_idle=are_idle) if is_alike else None
            return self._normalized[key]
        return None

    def applications(self, objects: Sequence[Obj]) -> list[Application]:
        """Return the applications that a deployment of the objects has. Raises RehearsalError."""
        if not all(map(self._is_valid, objects)):
            objects = [m.obj for m in prepare(as_manifests(objects)).manifests]
        return self._model(objects)[0]

    def _is_valid(self, obj: Obj) -> bool:
        """What the API server rejects could be in a part that is left out."""
        if (key := orjson.dumps(obj)) not in self._valid:
            self._valid[key] = False
            with suppress(StatusError):
                self._server.create(obj, dry_run=True)
                self._valid[key] = obj["kind"] in KINDS and name_of(obj) != ""
        return self._valid[key]

    def _model(self, objects: Sequence[Obj]) -> tuple[list[Application], str]:
        objects = [o for o in objects if o["kind"] != BUDGET]
        if (key := orjson.dumps(objects, option=orjson.OPT_NON_STR_KEYS)) not in self._models:
            applications = applications_in(as_manifests(objects))
            self._models[key] = applications, repr([list(_facts(a)) for a in applications])
        return self._models[key]


def as_manifests(objects: Sequence[Obj]) -> list[Manifest]:
    return [Manifest(f"{o['kind']} {name_of(o)}", o) for o in objects]


def _facts(application: Application) -> Iterator[object]:
    """Yield what names and configuration show about the software: the answer to each pattern of its entry, and the roles."""
    yield application.rules, application.start, application.stores, application.leader
    yield bool(application.short_name), application.ignores_stop, application.recognised.pauses_writes
    yield [(m.name, m.arbiter, m.votes) for m in application.members]
    for workload in application.workloads:
        recognised = workload.recognised
        yield recognised.software.id, workload.own.software.id, workload.probe_scope, workload.service
        yield workload.has_volumes
        for pattern in patterns_of(recognised.software):
            yield (found := recognised.configuration.find(pattern)) and found[0].groups()


def _has_idle_probes(workload: Workload) -> bool:
    """Whether its pods start without waiting for each other, and are ready within a minute of their process."""
    probes = [field_at(c, "readinessProbe") for c in workload.pod_spec["containers"]]
    delays = (
        p.get("initialDelaySeconds", 0) + p.get("periodSeconds", 10) * p.get("successThreshold", 1) for p in probes
    )
    is_plain = not any(key.startswith(PREFIX) for key in annotations_of(workload.obj["spec"]["template"]))
    is_parallel = workload.is_stateful_set and not workload.ordered
    return is_parallel and is_plain and workload.probe_scope in ("process", "listed", None) and max(delays) <= 60


# The nodes that normalized objects use.


def _only_set(objects: Sequence[Obj]) -> Obj | None:
    first, *others = (o for o in objects if o["kind"] in RESOURCES)
    return first if first["kind"] == "StatefulSet" and not others else None


def fewest_nodes(objects: Sequence[Obj]) -> int:
    """Return on how many nodes the pods are at least; 0 unless they are those of one StatefulSet."""
    return 0 if (obj := _only_set(objects)) is None else replicas_of(obj) if _has_nodes_of_its_own(obj) else 1


def stays_in_one_zone(objects: Sequence[Obj]) -> bool:
    """Whether all pods start in the first zone, as no rule names more than host names, and their volumes keep them there."""
    if (obj := _only_set(objects)) is None or any(o["kind"] in ("StorageClass", "PersistentVolume") for o in objects):
        return False
    claims, text = claim_templates(obj), orjson.dumps(obj).decode().replace(f'"topologyKey":"{HOSTNAME}"', "")
    return bool(claims) and not any(map(has_class, claims)) and not re.search(r'"(?:topologyKey|node[A-Z]\w*)":', text)


# Remove what no drill depends on.


def _reduced(objects: Sequence[Obj], patterns: Sequence[str]) -> list[Obj]:
    hosts = [name_of(o) for o in objects if o["kind"] in (*RESOURCES, "Service")]
    pod_specs = (o["spec"]["template"]["spec"] for o in objects if o["kind"] in RESOURCES)
    paths = {m["mountPath"] for spec in pod_specs for c in spec["containers"] for m in c.get("volumeMounts") or ()}

    def blank(key: str, text: str) -> str:
        """Return "x" for a value that says nothing about the software, its members or its data, such as a password."""
        if any(path in text for path in paths):
            return text
        agree = (_groups(p, f"{key}={text}\n{text}") == _groups(p, f"{key}=x\nx") for p in patterns)
        return "x" if not any(_mentions(text, host) for host in hosts) and all(agree) else text

    selected = " ".join(repr(v) for o in objects for v in _selectors(o))
    # The size of a PVC decides which of the given volumes it gets.
    has_volumes = any(o["kind"] == "PersistentVolume" for o in objects)
    reduced = []
    for obj in objects:
        obj = _without_bookkeeping(obj, selected)
        if obj["kind"] in RESOURCES:
            obj = with_spec(obj, template=_without_bookkeeping(obj["spec"]["template"], selected))
            obj = _with_usual_grace(_with_plain_containers(obj, blank))
        elif obj["kind"] == "ConfigMap" or (obj["kind"] == "Secret" and obj.get("type", "Opaque") == "Opaque"):
            obj = _with_blank_values(obj, blank)
        reduced.append(obj if has_volumes else _with_small_claims(obj))
    reduced.sort(key=lambda obj: obj["kind"] == BUDGET)
    return cast("list[Obj]", orjson.loads(orjson.dumps(_with_plain_requests(reduced), option=orjson.OPT_SORT_KEYS)))


def _groups(pattern: str, text: str) -> tuple[str, ...] | None:
    return found.groups() if (found := re.search(pattern, text, re.IGNORECASE | re.MULTILINE)) else None


def _selectors(value: Any) -> Iterator[Any]:
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        if key in ("selector", "affinity", "topologySpreadConstraints"):
            yield item
        elif isinstance(item, dict | list):
            yield from _selectors(item)


def _without_bookkeeping(obj: Obj, selected: str) -> Obj:
    meta = dict(obj["metadata"])
    for field in ("labels", "annotations"):
        entries = (meta.pop(field, None) or {}).items()
        if kept := {k: v for k, v in entries if k in selected or not BOOKKEEPING.fullmatch(k)}:
            meta[field] = kept
    return {**obj, "metadata": meta}


def _with_blank_values(obj: Obj, blank: Callable[[str, str], str]) -> Obj:
    contents = contents_of(obj)
    if obj["kind"] == "ConfigMap":
        return {**obj, "data": {key: blank(key, text) for key, text in contents.items()}}
    return {**without(obj, "data"), "stringData": {key: blank(key, text) for key, text in contents.items()}}


def _with_plain_containers(obj: Obj, blank: Callable[[str, str], str]) -> Obj:
    def plain(container: Obj) -> Obj:
        env = [
            {**v, "value": blank(v["name"], v["value"])} if v.get("value") else v for v in container.get("env") or ()
        ]
        return {**container, "image": VERSION.sub(":1", container["image"]), "env": env}

    return _with_containers(obj, plain)


def _with_containers(obj: Obj, change: Callable[[Obj], Obj]) -> Obj:
    template = obj["spec"]["template"]
    lists = {
        f: [*map(change, template["spec"][f])] for f in ("containers", "initContainers") if template["spec"].get(f)
    }
    return with_spec(obj, template=with_spec(template, **lists))


def _with_usual_grace(obj: Obj) -> Obj:
    """The pods of a Deployment on a lost node count as running until their grace period is over, so theirs stays."""
    template, field = obj["spec"]["template"], "terminationGracePeriodSeconds"
    is_slow = any(PREFIX + name in annotations_of(template) for name in ("stop-after", "stop-signal", "stops-on"))
    has_hook = any(c.get("lifecycle") for c in template["spec"]["containers"])
    if obj["kind"] != "StatefulSet" or is_slow or has_hook or template["spec"].get(field) not in GRACE:
        return obj
    return with_spec(obj, template={**template, "spec": without(template["spec"], field)})


def _with_small_claims(obj: Obj) -> Obj:
    if obj["kind"] == "StatefulSet" and obj["spec"].get("volumeClaimTemplates"):
        return with_spec(obj, volumeClaimTemplates=[*map(_small, obj["spec"]["volumeClaimTemplates"])])
    return _small(obj) if obj["kind"] == "PersistentVolumeClaim" else obj


def _small(claim: Obj) -> Obj:
    is_valid = quantity.value(claim["spec"]["resources"]["requests"]["storage"]) > 0
    return with_spec(claim, resources={"requests": {"storage": "1Gi"}}) if is_valid else claim


def _with_plain_requests(objects: list[Obj]) -> list[Obj]:
    """The nodes are as large as the pods need, so CPU and memory only decide how many pods fit on one."""
    workloads = [o for o in objects if o["kind"] in RESOURCES]
    capacity, specs = node_capacity(as_manifests(workloads)), [w["spec"]["template"]["spec"] for w in workloads]
    if any(spec.get("resources") or spec.get("overhead") for spec in specs):
        return objects
    pods = [replicas_of(w) * (2 if w["kind"] == "Deployment" else 1) for w in workloads]  # an update adds pods first
    requested = [{**totals(spec, "limits"), **totals(spec, "requests")} for spec in specs]
    load = max(
        sum(n * quantity.parse(own.get(name, "0")) for n, own in zip(pods, requested, strict=True))
        / quantity.parse(capacity[name])
        for name in ("cpu", "memory")
    )
    if load > 1 and [w["kind"] for w in workloads] != ["StatefulSet"]:
        return objects
    is_tight = load > 1 and not _has_nodes_of_its_own(workloads[0])
    cpu = quantity.from_milli(quantity.milli(CPU) // int(pods[0] / load)) if is_tight else ""
    return [_asking_for(cpu, o) if o["kind"] in RESOURCES else o for o in objects]


def _has_nodes_of_its_own(obj: Obj) -> bool:
    """Whether required anti-affinity allows only one of its pods on a node."""
    rules = field_at(obj, "spec", "template", "spec", "affinity", "podAntiAffinity")
    return any(
        term.keys() == {"topologyKey", "labelSelector"}
        and term["topologyKey"] == HOSTNAME
        and matches(term["labelSelector"], pod_labels(obj))
        for term in rules.get("requiredDuringSchedulingIgnoredDuringExecution") or ()
    )


def _asking_for(cpu: str, obj: Obj) -> Obj:
    """Return the workload without CPU and memory, but for this request of its first container."""
    template = obj["spec"]["template"]

    def plain(container: Obj) -> Obj:
        resources = dict(container.get("resources") or {})
        for field in ("requests", "limits"):
            resources[field] = without(resources.get(field) or {}, "cpu", "memory")
        if cpu and container is template["spec"]["containers"][0]:
            resources["requests"] = {**resources["requests"], "cpu": cpu}
        return {**container, "resources": resources}

    return _with_containers(obj, plain)


# Canonical names.


def _names(objects: Sequence[Obj]) -> list[str]:
    """Return the names to replace. Those of workloads come first, since the names of pods and PVCs are made of them."""
    workloads = [o for o in objects if o["kind"] in RESOURCES]
    if any(len(name) > LONGEST_NAME for w in workloads for name in (name_of(w), w["spec"].get("serviceName") or "")):
        return []
    labels = (pod_labels(w).get(key, "") for w in workloads for key in NAMING_LABELS)
    names = (*sorted(map(name_of, workloads)), *map(namespace_of, workloads), *labels)
    return [name for name in dict.fromkeys(names) if NAME.fullmatch(name)]


def _with_canonical_names(objects: list[Obj], wanted: Sequence[str]) -> Normalized:
    names = {name: f"zq{letter}" for name, letter in zip(wanted, ascii_lowercase, strict=False)}
    kept: set[str] = set()

    def walk(value: Any, field: str) -> Any:
        if isinstance(value, str):
            if field in RENAMED:
                return _renamed(value, names)
            if field not in UNRELATED:
                kept.update(name for name in names if _mentions(value, name))
        elif isinstance(value, list):
            return [walk(item, field) for item in value]
        elif isinstance(value, dict):
            return {key: walk(item, _field(field, key, item)) for key, item in value.items()}
        return value

    if CANONICAL.search(orjson.dumps(objects).decode()):
        return Normalized(tuple(objects), {})
    renamed = walk(objects, "")
    return (
        _with_canonical_names(objects, [n for n in names if n not in kept])
        if kept
        else Normalized(tuple(renamed), names)
    )


def _field(parent: str, key: str, value: Any) -> str:
    """Return the field that a value counts as. The key of a map means nothing, and the kubelet reads the command of a hook."""
    is_entry = (
        isinstance(value, str) and key != MADE_FROM and (parent in MAPS or parent in ("annotations", "nodeSelector"))
    )
    return parent if is_entry or parent == "lifecycle" else key


@lru_cache(maxsize=64)
def _words(text: str) -> frozenset[str]:
    return frozenset(re.findall(r"[a-z]+", text.lower()))


def _word(name: str) -> str:
    return rf"(?<![A-Za-z0-9]){re.escape(name)}(?![A-Za-z0-9])"


def _mentions(text: str, name: str) -> bool:
    return name in text and re.search(_word(name), text) is not None


def _renamed(text: str, names: Mapping[str, str]) -> str:
    for name, canonical in names.items():
        if name in text:
            text = canonical if text == name else re.sub(_word(name), canonical, text)
    return text
