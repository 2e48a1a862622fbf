"""Finds and changes the targets of faults: controllers, API resources, nodes, storage classes and simulated webhooks."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError
from quorate.kube.ports import Writer
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER, WebhookRule
from quorate.simulator.faults.injection.fault import FaultError, unknown
from quorate.simulator.faults.injection.ports import Runner, World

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


def annotations_of(obj: Obj) -> dict[str, str]:
    return obj["metadata"].get("annotations") or {}


def nodes_named(world: World, name: str) -> list[Obj]:
    """Return the node with this name, all nodes for "". Raises FaultError."""
    nodes = list(world.reader.list("nodes"))
    return [_named("node", name, nodes)] if name else nodes


def classes_named(world: World, name: str) -> list[Obj]:
    """Return the StorageClass with this name, all of them for "". Raises FaultError."""
    classes = list(world.reader.list("storageclasses.storage.k8s.io"))
    return [_named("StorageClass", name, classes)] if name else classes


def _named(kind: str, name: str, objects: Iterable[Obj]) -> Obj:
    by_name = {o["metadata"]["name"]: o for o in objects}
    if name not in by_name:
        raise FaultError(unknown(kind, name, by_name))
    return by_name[name]
