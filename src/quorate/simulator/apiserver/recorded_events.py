"""Writes the Events of the recorder (see `contract.ports.Writer`), which are half of all writes of a world.

They are already in decoded form, and of their fields only names and texts can be invalid. So most of the steps of a write
have nothing to do. These functions commit what those steps would, and return None, without any effect, if a step might
refuse or change the Event. It then takes the general path.
"""

from quorate.kube.api_resources import by_resource
from quorate.kube.patch.merge import apply_merge_patch
from quorate.kube.times import time_text
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.validation.event import validate
from quorate.simulator.runtime.plan import Obj

_PLAIN_METADATA = frozenset({"name", "namespace", "uid", "creationTimestamp", "managedFields", "resourceVersion"})


def create(server: ApiServer, event: Obj, options: Options) -> Obj | None:
    """Commit a new Event and return it."""
    meta, objects = event["metadata"], server.store.objects
    name, namespace = meta["name"], meta["namespace"]
    if not (event["reason"] and event["message"] and event["type"] and event["reportingComponent"]):
        return None  # decoding drops empty texts
    if "/" in name or "%" in name or not name.strip("."):
        return None
    if event["eventTime"] is None:
        if event["involvedObject"].get("namespace", "default") != namespace:
            return None
    elif validate(event):
        return None
    if not _is_admitted(server, namespace) or objects.get("events", namespace, name) is not None:
        return None
    created = time_text(server.loop.clock.instant)
    meta = {"name": name, "namespace": namespace, "uid": server.rng.uid(), "creationTimestamp": created}
    event = {**event, "metadata": meta}
    if server.managed_fields:
        event = _tracked(server, event, None, options)
    return server.store.commit("events", "ADDED", None, event)


def patch(server: ApiServer, namespace: str, name: str, changes: Obj, options: Options) -> Obj | None:
    """Commit the next occurrence of an Event and return it."""
    old = server.store.objects.get("events", namespace, name)
    if old is None or not _is_admitted(server, namespace) or not old["metadata"].keys() <= _PLAIN_METADATA:
        return None
    event = apply_merge_patch(old, changes)
    if event is old or not event.get("message") or validate(event):
        return None
    return server.store.put("events", _tracked(server, event, old, options) if server.managed_fields else event)


def _is_admitted(server: ApiServer, namespace: str) -> bool:
    """Whether admission lets all Events into the namespace as they are. No quota counts them."""
    if server.dynamic_admission.configurations.has_any:
        return False
    for rule in server.webhook_rules:
        if rule.scope.resource == "events":
            return False
    found = server.store.objects.get("namespaces", "", namespace)
    return found is not None and "status" in found and found["status"].get("phase") == "Active"


def _tracked(server: ApiServer, event: Obj, old: Obj | None, options: Options) -> Obj:
    kind = by_resource("events")
    assert kind is not None
    return server.update_managed_fields(kind, old, event, options, "")
