"""The volumes and the configuration that pods need, and the volumes that a node has in use."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import (
    CLAIMS,
    CSI_DRIVERS,
    VOLUME_ATTACHMENTS,
    VOLUMES,
    attachment_name,
    driver_of,
    is_attach_required,
    is_attached,
    must_attach,
    unique_volume_name,
)
from quorate.kube.clock import Instant
from quorate.kube.objects import is_terminating, name_of, namespace_of, status_of
from quorate.kube.pod import is_finished, node_of, phase
from quorate.kube.ports import Reader
from quorate.simulator.nodes.simulated.annotations import kubelet_state
from quorate.simulator.runtime.controller import NOTHING, Controller, Key, Patch, Plan, Ref, Watch

# The objects that a pod needs before it can start: bound PVCs, ConfigMaps and Secrets.

_KEYS = (("configMapKeyRef", "configmaps", "ConfigMap"), ("secretKeyRef", "secrets", "Secret"))
ROOT_CA = "kube-root-ca.crt"
"""Every namespace gets this ConfigMap; a pod does not wait for its creation."""


def mount_problem(reader: Reader, pod: Obj) -> str:
    """Return the message of the FailedMount event; "" if all volumes can be mounted."""
    namespace = namespace_of(pod)
    unbound: list[tuple[str, str]] = []
    for volume in pod["spec"].get("volumes") or ():
        claim = _claim_of(volume, pod)
        if claim:
            error = _claim_problem(reader, namespace, claim)
            if error:
                unbound.append((volume["name"], f"error processing PVC {namespace}/{claim}: {error}"))
            continue
        for error in _source_problems(reader, namespace, volume):
            return f'MountVolume.SetUp failed for volume "{volume["name"]}" : {error}'
    if not unbound:
        return ""
    names = " ".join(name for name, _ in unbound)
    return (
        f"Unable to attach or mount volumes: unmounted volumes=[{names}], unattached volumes=[], "
        f"failed to process volumes=[{names}]: {'; '.join(error for _, error in unbound)}"
    )


def attachable(reader: Reader, pod: Obj) -> list[tuple[str, Obj]]:
    """Return (name in the pod, PersistentVolume) of the volumes that must first be attached to its node."""
    namespace, out = namespace_of(pod), []
    for volume in pod["spec"].get("volumes") or ():
        name = _claim_of(volume, pod)
        claim = reader.get(CLAIMS, namespace, name) if name else None
        if claim is None:
            continue
        bound = reader.get(VOLUMES, "", claim["spec"].get("volumeName") or "")
        if bound is not None and must_attach(bound, reader.get(CSI_DRIVERS, "", driver_of(bound))):
            out.append((volume["name"], bound))
    return out


def find_unattached(reader: Reader, pod: Obj) -> tuple[str, ...]:
    """Return the names of the volumes that are not attached yet."""
    volumes, node = attachable(reader, pod), pod["spec"]["nodeName"]
    return tuple(name for name, volume in volumes if not _attached(reader, volume, node))


def _attached(reader: Reader, volume: Obj, node: str) -> bool:
    csi = volume["spec"]["csi"]
    found = reader.get(VOLUME_ATTACHMENTS, "", attachment_name(csi["driver"], csi["volumeHandle"], node))
    return found is not None and is_attached(found) and not is_terminating(found)


def _claim_of(volume: Obj, pod: Obj) -> str:
    if volume.get("persistentVolumeClaim"):
        return str(volume["persistentVolumeClaim"]["claimName"])
    return f"{name_of(pod)}-{volume['name']}" if "ephemeral" in volume else ""


def _claim_problem(reader: Reader, namespace: str, name: str) -> str:
    claim = reader.get(CLAIMS, namespace, name)
    if claim is None:
        return f'failed to fetch PVC from API server: persistentvolumeclaim "{name}" not found'
    if is_terminating(claim):
        return "PVC is being deleted"
    bound = phase(claim) == "Bound" and claim["spec"].get("volumeName")
    return "" if bound else "PVC is not bound"


def _source_problems(reader: Reader, namespace: str, volume: Obj) -> Iterator[str]:
    if volume.get("configMap"):
        yield from _missing(reader, "configmaps", namespace, volume["configMap"].get("name", ""), volume["configMap"])
    elif volume.get("secret"):
        yield from _missing(reader, "secrets", namespace, volume["secret"].get("secretName", ""), volume["secret"])
    elif volume.get("projected"):
        for source in volume["projected"].get("sources") or ():
            for field, resource in (("configMap", "configmaps"), ("secret", "secrets")):
                if source.get(field):
                    yield from _missing(reader, resource, namespace, source[field].get("name", ""), source[field])


def _missing(reader: Reader, resource: str, namespace: str, name: str, source: Obj) -> Iterator[str]:
    if source.get("optional") or name == ROOT_CA:
        return
    found = reader.get(resource, namespace, name)
    if found is None:
        yield f'{resource[:-1]} "{name}" not found'
        return
    for item in source.get("items") or ():
        if not _has_key(found, item.get("key", "")):
            word = "config key" if resource == "configmaps" else "secret key"
            owner = "configmap " if resource == "configmaps" else ""
            yield f"{owner}references non-existent {word}: {item.get('key', '')}"
            return


def _has_key(found: Obj, key: str) -> bool:
    return key in (found.get("data") or {}) or key in (found.get("binaryData") or {})


def config_problem(reader: Reader, namespace: str, container: Obj) -> str:
    """Return why the container's environment cannot be created (CreateContainerConfigError); "" if it can."""
    for source in container.get("envFrom") or ():
        for field, resource in (("configMapRef", "configmaps"), ("secretRef", "secrets")):
            ref = source.get(field)
            if ref and not ref.get("optional") and reader.get(resource, namespace, ref.get("name", "")) is None:
                return f'{resource[:-1]} "{ref.get("name", "")}" not found'
    for variable in container.get("env") or ():
        origin = variable.get("valueFrom")
        if not origin:
            continue
        for field, resource, kind in _KEYS:
            ref = origin.get(field)
            if not ref or ref.get("optional"):
                continue
            name = ref.get("name", "")
            found = reader.get(resource, namespace, name)
            if found is None:
                return f'{resource[:-1]} "{name}" not found'
            if not _has_key(found, ref.get("key", "")):
                return f"couldn't find key {ref.get('key', '')} in {kind} {namespace}/{name}"
    return ""


# Whether any volume of the cluster must be attached. If none must, kubelets need not look up the volumes of their pods.


class VolumeDrivers:
    """A view (see kube.indexer.View).

    `attaching`: whether a PersistentVolume has a driver that requires attachment.
    """

    resources: tuple[str, ...] = (VOLUMES, CSI_DRIVERS)

    def __init__(self) -> None:
        self.attaching = False
        self._volumes: Counter[str] = Counter()
        self._without_attachment = {""}  # "": not a CSI volume

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if resource == CSI_DRIVERS:
            name = name_of(new or old or {})
            if is_attach_required(new):
                self._without_attachment.discard(name)
            else:
                self._without_attachment.add(name)
        elif old is not None and new is not None and old["spec"] is new["spec"]:
            return
        else:
            if new is not None:
                self._volumes[driver_of(new)] += 1
            if old is not None:
                self._volumes -= Counter([driver_of(old)])
        self.attaching = not self._without_attachment.issuperset(self._volumes)


# Maintains status.volumesInUse of the nodes: these volumes must not be detached. Keys are nodes.


class Snapshot(NamedTuple):
    """`names`: the unique names of the volumes that the node's pods use, sorted."""

    node: Obj
    names: tuple[str, ...]


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    """Return None while the kubelet is stopped: the last list stays."""
    node = reader.get("nodes", "", key[1])
    if node is None or kubelet_state(node) != "running":
        return None
    found = set()
    for pod in reader.indexed("pods", "node", key[1]):
        if pod["spec"].get("volumes") and not is_finished(pod):
            found |= {unique_volume_name(volume) for _, volume in attachable(reader, pod)}
    return Snapshot(node, tuple(sorted(found)))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    old = status_of(snapshot.node).get("volumesInUse") or []
    if list(snapshot.names) == old:
        return NOTHING
    ref = Ref.of("nodes", snapshot.node)
    return Plan((Patch(ref, {"status": {"volumesInUse": list(snapshot.names) or None}}, "merge", "status"),))


def pod_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the node of a pod with attachable volumes that was added, deleted, or has finished."""
    if not reader.view(VolumeDrivers).attaching:
        return ()
    pod = new or old or {}
    node = pod["spec"].get("nodeName")
    if not node or not pod["spec"].get("volumes"):
        return ()
    if old and new and node_of(old) == node and is_finished(old) == is_finished(new):
        return ()
    return (("", node),) if attachable(reader, pod) else ()


def node_keys(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Return the node if its kubelet stopped or started."""
    if old is None or new is None or kubelet_state(old) == kubelet_state(new):
        return ()
    return (("", name_of(new)),)


CONTROLLER = Controller(
    name="kubelet-volumes",
    watches=(Watch("pods", pod_keys), Watch("nodes", node_keys)),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(VolumeDrivers,),
    user="system:nodes",
    field_manager="kubelet",
)
