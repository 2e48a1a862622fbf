"""Create the claims of generic ephemeral volumes, owned by their pod (Kubernetes: pkg/controller/volume/ephemeral)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_reference
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Create, Key, Plan


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`missing`: ephemeral volumes of the pod without a claim."""

    pod: Obj
    missing: tuple[Obj, ...]


def _ephemeral_volumes(pod: Obj) -> list[Obj]:
    return [volume for volume in pod["spec"].get("volumes") or () if "ephemeral" in volume]


def claim_name(pod: Obj, volume: Obj) -> str:
    return f"{pod['metadata']['name']}-{volume['name']}"


def pod_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None or old is not None or "volumes" not in new["spec"] or not _ephemeral_volumes(new):
        return ()
    return (key_of(new),)


def claim_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The pods with ephemeral volumes that use a deleted claim, to create it again."""
    if new is not None or old is None:
        return ()
    namespace, name = key_of(old)
    pods = reader.indexed("pods", "claim", f"{namespace}/{name}")
    return [(namespace, pod["metadata"]["name"]) for pod in pods if _ephemeral_volumes(pod)]


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    pod = reader.get("pods", *key)
    if pod is None or is_terminating(pod):
        return None
    missing = [
        v for v in _ephemeral_volumes(pod) if reader.get("persistentvolumeclaims", key[0], claim_name(pod, v)) is None
    ]
    return Snapshot(pod, tuple(missing)) if missing else None


def decide(snapshot: Snapshot, _: Instant) -> Plan:
    actions = []
    for volume in snapshot.missing:
        template = volume["ephemeral"].get("volumeClaimTemplate") or {}
        template_meta = template.get("metadata") or {}
        meta: Obj = {field: template_meta[field] for field in ("labels", "annotations") if template_meta.get(field)}
        meta |= {
            "name": claim_name(snapshot.pod, volume),
            "namespace": snapshot.pod["metadata"]["namespace"],
            "ownerReferences": [controller_reference(snapshot.pod)],
        }
        claim = {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": meta,
            "spec": template.get("spec") or {},
        }
        actions.append(Create("persistentvolumeclaims", claim))
    return Plan(tuple(actions))


CONTROLLER = Controller(
    name="ephemeral-volume-controller",
    watches=(Watch("pods", pod_changed), Watch("persistentvolumeclaims", claim_changed)),
    take_snapshot=take_snapshot,
    decide=decide,
)
