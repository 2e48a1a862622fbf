"""Complete objects that were read from text with what the rest of the text tells."""

from collections.abc import Iterable, Iterator, Sequence

from quorate.kube.indexer import Obj, key_of
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.pod import is_ready
from quorate.sources.kubectl_text.fields import controlled_by, new_object, of_kind, status_of, statuses_of
from quorate.sources.kubectl_text.statements import Key

_NAMED_AFTER = ("ReplicaSet", "DaemonSet", "Job", "ReplicationController")
"""Controllers that add only a random part to their names."""


def complete(objects: Sequence[Obj], expected: Iterable[Key] = ()) -> None:
    """Add what other objects of the text tell: the owners of pods, and why the scheduler found no node.

    `expected` are workloads that exist although the text does not show them, because the user asks about them.
    """
    _link_owners(objects, expected)
    _link_claims(objects)
    _explain_scheduling(objects)
    _explain_waiting(objects)


def _link_claims(objects: Sequence[Obj]) -> None:
    """Give pods that are only rows of a table the claims that a StatefulSet names after them: data-db-0."""
    claims = [o["metadata"] for o in objects if o["kind"] == "PersistentVolumeClaim"]
    for pod in objects if claims else ():
        meta, spec = pod["metadata"], pod.get("spec")
        if pod["kind"] != "Pod" or not isinstance(spec, dict) or not meta["name"].rpartition("-")[2].isdecimal():
            continue
        own = [
            c["name"]
            for c in claims
            if c.get("namespace") == meta.get("namespace") and c["name"].endswith(f"-{meta['name']}")
        ]
        if own and not spec.get("volumes") and not any(c.get("image") for c in spec.get("containers") or ()):
            spec["volumes"] = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in own]


def _explain_scheduling(objects: Sequence[Obj]) -> None:
    """Set the message of PodScheduled, which descriptions omit: it is that of the scheduler's last event."""
    latest: dict[tuple[str, str], Obj] = {}
    for obj in objects:
        if obj["kind"] == "Event" and obj.get("reason") == "FailedScheduling":
            about = obj.get("involvedObject") or {}
            key = (str(about.get("namespace")), str(about.get("name")))
            if key not in latest or str(obj.get("lastTimestamp")) >= str(latest[key].get("lastTimestamp")):
                latest[key] = obj
    for pod in of_kind(objects, "Pod"):
        event = latest.get(key_of(pod))
        for condition in status_of(pod).get("conditions") or ():
            is_unscheduled = event and (condition.get("type"), condition.get("status")) == ("PodScheduled", "False")
            if event and is_unscheduled and not condition.get("message"):
                condition["message"], condition["reason"] = event["message"], condition.get("reason") or "Unschedulable"


def _explain_waiting(objects: Sequence[Obj]) -> None:
    """Set the message of containers that cannot be created, which tables and descriptions omit: it is that of the last event."""
    messages = {
        (str(e["involvedObject"].get("namespace")), str(e["involvedObject"].get("name"))): str(e["message"])[7:]
        for e in objects
        if e["kind"] == "Event" and e.get("reason") == "Failed" and str(e.get("message")).startswith("Error: ")
    }
    for pod in of_kind(objects, "Pod"):
        message = messages.get(key_of(pod))
        statuses = statuses_of(pod) if message else ()
        for waiting in ((s.get("state") or {}).get("waiting") or {} for s in statuses):
            if str(waiting.get("reason")).startswith("CreateContainer") and not waiting.get("message"):
                waiting["message"] = message


def _link_owners(objs: Sequence[Obj], expected: Iterable[Key]) -> None:
    """Complete the references to owners.

    A description names only kind and name of an owner. A table names none, but controllers name their pods after themselves.
    """
    by_key: dict[Key, Obj] = {(o["kind"], *key_of(o)): o for o in objs}
    mentioned = [(o, o.get("involvedObject") or {}) for o in objs if o["kind"] == "Event"]
    mentioned += [(o, ref) for o in objs for ref in o["metadata"].get("ownerReferences") or () if isinstance(ref, dict)]
    keys = [
        *expected,
        *((str(m.get("kind")), o["metadata"].get("namespace", ""), str(m.get("name"))) for o, m in mentioned),
    ]
    for kind, namespace, name in (*keys, *implied(objs)):
        if kind in WORKLOADS:
            by_key.setdefault((kind, namespace, name), new_object(kind, name, namespace))
    for obj in objs:
        meta = obj["metadata"]
        namespace = meta.get("namespace", "")
        if obj["kind"] in ("Pod", "ReplicaSet") and not meta.get("ownerReferences") and not meta.get("uid"):
            owner = _owner_by_name(by_key, obj, namespace)
            if owner is not None:
                meta["ownerReferences"] = [controlled_by(owner["apiVersion"], owner["kind"], owner["metadata"]["name"])]
        for ref in meta.get("ownerReferences") or ():
            if isinstance(ref, dict) and ref.get("kind") == "Job" and isinstance(obj.get("spec"), dict):
                obj["spec"].setdefault("restartPolicy", "OnFailure")  # a Job allows no Always
            if isinstance(ref, dict) and not ref.get("uid"):
                key = (str(ref.get("kind")), namespace, str(ref.get("name")))
                ref["uid"] = (by_key[key]["metadata"].get("uid") if key in by_key else None) or "/".join(key)


_SAFE = "[bcdfghjklmnpqrstvwxz2456789]"
"""The letters of which Kubernetes makes hashes and random names."""
_HASH = lazy_regex(rf"(?:{_SAFE}|[013])+$")
"""Up to 1.9 it was a number. "agent" is a word: the pod web-agent-x7k2p is not one of web."""
_OF_DEPLOYMENT = lazy_regex(rf"(.+)-(?=[a-z]*\d){_SAFE}{{7,10}}-{_SAFE}{{5}}$")


def implied(objs: Iterable[Obj]) -> Iterator[Key]:
    """Yield the workloads after which pods in trouble are named: web-6d4b75cb6d-x7k2p, or db-0 beside db-1."""
    found_pods = of_kind(objs, "Pod")
    pods = {key_of(o): o.get("status") or {} for o in found_pods}
    yield from _with_replaced_pod(found_pods)
    for (namespace, name), status in pods.items():
        containers = [*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())]
        if status.get("phase") != "Pending" and all(
            c.get("ready") and "terminated" not in (c.get("state") or {}) for c in containers
        ):
            continue
        base, _, number = name.rpartition("-")
        if (found := _OF_DEPLOYMENT.match(name)) is not None:
            yield "Deployment", namespace, found[1]
        elif number.isdecimal() and (namespace, f"{base}-{1 if number == '0' else 0}") in pods:
            yield "StatefulSet", namespace, base


def _with_replaced_pod(pods: Iterable[Obj]) -> Iterator[Key]:
    """Yield the Deployments of which a table shows a single evicted pod beside ready ones: it was only left there."""
    groups: dict[Key, list[Obj]] = {}
    for pod in pods:
        if (found := _OF_DEPLOYMENT.match(pod["metadata"]["name"])) is not None:
            groups.setdefault(("Deployment", pod["metadata"].get("namespace", ""), found[1]), []).append(pod)
    for key, group in groups.items():
        evicted = [p["status"] for p in group if status_of(p).get("reason") == "Evicted"]
        ready = [p for p in group if is_ready(p)]
        if len(evicted) == 1 and not evicted[0].get("message") and ready:
            yield key


def _owner_by_name(by_key: dict[Key, Obj], obj: Obj, namespace: str) -> Obj | None:
    """Return the controller after which an object is named: db-0, web-6d4b75cb6d-x7k2p, agent-x7k2p, web-6d4b75cb6d."""
    base, _, last = obj["metadata"]["name"].rpartition("-")
    if obj["kind"] == "ReplicaSet":
        found = by_key.get(("Deployment", namespace, base))
        if found is not None:
            obj["metadata"]["labels"] = {"pod-template-hash": last, **(obj["metadata"].get("labels") or {})}
        return found
    if last.isdecimal() and len(last) < 5:
        return by_key.get(("StatefulSet", namespace, base))
    if len(last) != 5:
        return None
    deployment, _, hashed = base.rpartition("-")
    found = by_key.get(("Deployment", namespace, deployment)) if _HASH.match(hashed) else None
    if found is None:
        return next((o for kind in _NAMED_AFTER if (o := by_key.get((kind, namespace, base)))), None)
    labels = ((found.get("spec") or {}).get("selector") or {}).get("matchLabels") or {}
    meta = obj["metadata"]
    meta["labels"] = {**labels, "pod-template-hash": hashed, **(meta.get("labels") or {})}
    return new_object("ReplicaSet", base)
