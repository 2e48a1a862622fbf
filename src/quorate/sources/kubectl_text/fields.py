"""The parts of which objects are built: a text tells only some fields of each."""

from collections.abc import Iterable
from functools import lru_cache
from typing import Any

from quorate.kube import api_resources
from quorate.kube.api_resources import APIResource
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import UNNAMED_CONTAINER

Obj = dict[str, Any]
_NUMBER = lazy_regex(r"\d+")


def counts(text: str) -> list[int]:
    """Return all numbers of a text."""
    return [int(n) for n in _NUMBER.findall(text)]


def number(text: str) -> int | None:
    """Return the number that a text begins with; None if there is none."""
    found = _NUMBER.match(text)
    return int(found[0]) if found is not None else None


def given(**fields: Any) -> Obj:
    """Return the fields that have a value."""
    return {name: value for name, value in fields.items() if value not in (None, "", [], {})}


def number_or_text(text: str) -> int | str:
    """Return an IntOrString: a port may have a name, a limit may be a percentage."""
    return int(text) if text.isdecimal() else text


@lru_cache(maxsize=256)
def kind_named(word: str) -> tuple[APIResource, ...]:
    """Return the resources that kubectl understands by a word: "po", "deployment.apps", "all"; none if it is not built in."""
    word = word.lower()
    if word == "all":
        return tuple(r for r in api_resources.built_in_resources() if r.stored and "all" in r.categories)
    plain, _, group = word.partition(".")
    for found in api_resources.built_in_resources():
        if found.stored and plain in (found.plural, found.singular, *found.short_names) and group in ("", found.group):
            return (found,)
    return ()


def new_object(kind: str, name: str, namespace: str | None = "", **parts: Any) -> Obj:
    """Return an object of a built-in kind, or with the part `apiVersion` of any. `parts` are such as spec and status."""
    api_version = parts.get("apiVersion") if "apiVersion" in parts else kind_named(kind)[0].api_version
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **given(namespace=namespace)}, **parts}


def bare_pod(namespace: str, name: str) -> Obj:
    """Return a pod of which nothing is known but its log."""
    return new_object("Pod", name, namespace, spec={"containers": [{"name": UNNAMED_CONTAINER}]})


def container_status(
    name: str, state: Obj | None = None, *, ready: bool = False, restarts: int = 0, **more: Any
) -> Obj:
    """Return the status of a container; without a `state` it runs, since a time that is not known."""
    state = {"running": {"startedAt": None}} if state is None else state
    return {"name": name, "ready": ready, "restartCount": restarts, "state": state, "lastState": {}, **more}


def scheduled_status(containers: list[Obj], ready: bool | None = None, phase: str = "Running") -> Obj:
    """Return the status of a pod on a node. `ready` None: the text does not tell."""
    conditions = [
        {"type": "PodScheduled", "status": "True"},
        *([] if ready is None else [{"type": "Ready", "status": str(ready)}]),
    ]
    return {"phase": phase, "conditions": conditions, "containerStatuses": containers}


def of_kind(objects: Iterable[Obj], *kinds: str) -> list[Obj]:
    return [obj for obj in objects if obj["kind"] in kinds]


def status_of(obj: Obj) -> Obj:
    return obj.get("status") or {}


def statuses_of(pod: Obj) -> list[Obj]:
    """Return those of its containers."""
    return status_of(pod).get("containerStatuses") or []


def controlled_by(api_version: str, kind: str, name: str) -> Obj:
    """Return an owner reference, without the uid that no text tells."""
    return {"apiVersion": api_version, "kind": kind, "name": name, "controller": True}
