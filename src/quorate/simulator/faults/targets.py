"""Finds and changes the targets of faults: controllers, API resources, pods, nodes, storage classes and simulated webhooks."""

from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple, Protocol

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.claims import STORAGE_CLASSES
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError
from quorate.kube.objects import annotations_of, name_of, namespace_of, owners_of, spec_of, uid_of
from quorate.kube.ports import Reader, Writer
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER, AnnotateRule, RuleScope, WebhookRule
from quorate.simulator.faults.fault import FaultError, unknown
from quorate.simulator.loop import RandomStreams, SimulationLoop
from quorate.simulator.runtime.informer import SharedInformer
from quorate.simulator.runtime.runner import Manager, Runner

# What faults need from a `World`, which imports this package.


class Server(Protocol):
    webhook_rules: tuple[WebhookRule, ...]
    rest_mapper: RESTMapper

    def set_webhook_rules(self, rules: tuple[WebhookRule, ...]) -> None: ...


class World(Protocol):
    rng: RandomStreams
    loop: SimulationLoop

    @property
    def manager(self) -> Manager: ...

    @property
    def informer(self) -> SharedInformer: ...

    @property
    def server(self) -> Server: ...

    @property
    def now(self) -> Instant: ...

    @property
    def reader(self) -> Reader: ...

    def client(self, user: str = ..., manager: str = ...) -> Writer: ...


MANAGER = "quorate-fault"
"""The field manager of the writes of injected faults."""


def writer(world: World) -> Writer:
    return world.client(FAULT_USER, MANAGER)


def controllers_named(world: World, name: str) -> tuple[str, ...]:
    """Return the names of the matching controllers.

    `name` is a controller, with or without "-controller", or a process with all its controllers, e.g. "kube-scheduler". One name
    may match several: the disruption controller has two. Raises FaultError.
    """
    runners = world.manager.runners
    base = next((n for n in (name, f"{name}-controller") if n in runners), name)
    found = [n for n in runners if n == base or n.startswith((f"{base}-", f"{base}_"))] if name else []
    found = found or [r.controller.name for r in controllers_of(world, name)]
    if not found:
        raise FaultError(unknown("controller", name, runners))
    return tuple(found)


def controllers_of(world: World, component: str) -> list[Runner]:
    """Return the controllers of one process, e.g. "kube-controller-manager"."""
    return [r for r in world.manager.runners.values() if r.controller.field_manager == component]


def add_webhook_rule(world: World, rule: WebhookRule) -> None:
    world.server.set_webhook_rules((*world.server.webhook_rules, rule))


def remove_webhook_rule(world: World, rule: WebhookRule) -> None:
    """Remove the rule once, as another fault may have added an equal one."""
    rules = list(world.server.webhook_rules)
    if rule in rules:
        rules.remove(rule)
        world.server.set_webhook_rules(tuple(rules))


def resource_named(world: World, name: str) -> APIResource:
    """Find a resource by any name that kubectl accepts, e.g. "pods", "po", "statefulsets.apps". Raises FaultError."""
    kinds = world.server.rest_mapper
    found = kinds.by_resource(name)
    if found is not None:
        return found
    lower = name.lower()
    for resource in kinds.all():
        if resource.stored and lower in (resource.plural, resource.singular, *resource.short_names):
            return resource
    raise FaultError(unknown("resource", name, {r.group_resource for r in kinds.all() if r.stored}))


def annotate(world: World, resource: str, obj: Obj, annotations: dict[str, str | None]) -> None:
    """Merge annotations into the object; None removes one. Do nothing if the object has been deleted."""
    meta = obj["metadata"]
    try:
        writer(world).patch(
            resource, meta.get("namespace", ""), meta["name"], {"metadata": {"annotations": annotations}}
        )
    except StatusError as error:
        if error.reason != "NotFound":
            raise


class OldValues(NamedTuple):
    """What an annotation was on some objects without a namespace: (name, value) each; None if it was absent."""

    resource: str
    key: str
    values: tuple[tuple[str, str | None], ...]


def annotate_all(world: World, resource: str, objects: Sequence[Obj], key: str, value: str) -> OldValues:
    old = OldValues(resource, key, tuple((name_of(obj), annotations_of(obj).get(key)) for obj in objects))
    for obj in objects:
        annotate(world, resource, obj, {key: value})
    return old


def restore_all(world: World, old: OldValues) -> None:
    for name, value in old.values:
        obj = world.reader.get(old.resource, "", name)
        if obj is not None:
            annotate(world, old.resource, obj, {old.key: value})


def objects_named(kind: str, name: str, objects: Iterable[Obj]) -> list[Obj]:
    """Return the object with this name, all of them for "". Raises FaultError."""
    by_name = {name_of(obj): obj for obj in objects}
    if name and name not in by_name:
        raise FaultError(unknown(kind, name, by_name))
    return [by_name[name]] if name else list(by_name.values())


def annotate_classes(world: World, name: str, key: str, value: str) -> OldValues:
    """Annotate the StorageClass with this name, all of them for "". Raises FaultError."""
    classes = objects_named("StorageClass", name, world.reader.list(STORAGE_CLASSES))
    if not classes:
        raise FaultError("there are no StorageClasses")
    return annotate_all(world, STORAGE_CLASSES, classes, key, value)


# Faults of pods: sets the annotations that control simulated kubelets, on existing pods and on new ones.
#
# A simulated webhook annotates new pods, so that the fault continues when a controller replaces a pod.

Annotations = tuple[tuple[str, str | None], ...]
"""(key, value) each; None if the annotation is absent."""


class AnnotatedPods(NamedTuple):
    """What ends the fault.

    rule   annotates new pods
    old    (uid, old annotations) of each pod that existed when the fault began
    """

    rule: AnnotateRule
    old: tuple[tuple[str, Annotations], ...]


def annotate_pods(world: World, namespace: str, names: str, annotations: dict[str, str]) -> AnnotatedPods:
    """Annotate all pods whose name matches the pattern `names`.

    Raises FaultError if no pod has that name, or if another fault uses the same annotations on one of them.
    """
    pods = [p for p in world.reader.list("pods", namespace) if fnmatchcase(name_of(p), names)]
    if not pods and not any(character in names for character in "*?["):
        known = [name_of(p) for p in world.reader.list("pods", namespace)]
        raise FaultError(f"{unknown('pod', names, known)} in namespace {namespace}")
    for other in world.server.webhook_rules:
        if isinstance(other, AnnotateRule) and dict(other.annotations).keys() & annotations.keys():
            conflicts = [p for p in pods if other.scope.matches(namespace, name_of(p))]
            if conflicts:
                raise FaultError(f"pod {name_of(conflicts[0])} already has another fault of this kind")
    scope = RuleScope("pods", frozenset({"CREATE"}), namespace, names)
    annotated = AnnotatedPods(
        AnnotateRule(scope, tuple(annotations.items())),
        tuple((uid_of(p), tuple((k, annotations_of(p).get(k)) for k in annotations)) for p in pods),
    )
    add_webhook_rule(world, annotated.rule)
    for pod in pods:
        annotate(world, "pods", pod, {**annotations})
    return annotated


def restore_pods(world: World, annotated: AnnotatedPods) -> None:
    """Restore the annotations: the old ones for pods that existed before the fault, those of the pod template for new ones."""
    remove_webhook_rule(world, annotated.rule)
    scope, annotations, old = annotated.rule.scope, dict(annotated.rule.annotations), dict(annotated.old)
    for pod in tuple(world.reader.list("pods", scope.namespace)):
        meta = pod["metadata"]
        if not scope.matches(scope.namespace, meta["name"]):
            continue
        restored = dict(old.get(meta["uid"]) or _template_annotations(world, pod, tuple(annotations)))
        # Annotations that a client has changed during the fault stay as they are.
        changes = {k: restored.get(k) for k, v in annotations.items() if annotations_of(pod).get(k) == v}
        if changes:
            annotate(world, "pods", pod, changes)


def _template_annotations(world: World, pod: Obj, keys: tuple[str, ...]) -> Annotations:
    """The values in the pod template of the pod's controller."""
    for ref in owners_of(pod):
        resource = world.server.rest_mapper.by_kind(ref["apiVersion"], ref["kind"])
        if not ref.get("controller") or resource is None:
            continue
        owner = world.reader.get(resource.group_resource, namespace_of(pod), ref["name"]) or {}
        template = spec_of(owner).get("template") or {}
        values = annotations_of(template)
        return tuple((key, values.get(key)) for key in keys)
    return ()
