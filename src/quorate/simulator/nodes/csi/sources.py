"""Checks a claim's data source: a VolumeSnapshot or another claim (external-provisioner: getVolumeContentSource)."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.claims import annotation, requested_storage, volume_mode
from quorate.kube.ports import Reader
from quorate.kube.quantity import value
from quorate.simulator.nodes.csi.snapshotter.names import (
    CONTENTS,
    GROUP,
    KIND,
    MODE_CHANGE,
    SNAPSHOTS,
    SOURCE_FINALIZER,
    bound_content,
    data_source,
    finalizers,
    is_ready,
    refers_to,
    status_of,
)

CLAIMS = "persistentvolumeclaims"
_TRUE, _FALSE = ("1", "t", "T", "TRUE", "true", "True"), ("0", "f", "F", "FALSE", "false", "False")


@dataclass(frozen=True, slots=True)
class Source:
    """`error`: why the volume cannot be provisioned yet; "" if it can. `external`: another component provisions it."""

    error: str = ""
    external: bool = False


NO_SOURCE = Source()


def source_of(reader: Reader, claim: Obj, storage_class: Obj) -> Source:
    source = data_source(claim)
    if source is None:
        return NO_SOURCE
    group, kind, name = source.get("apiGroup") or "", source["kind"], source["name"]
    if (group, kind) == (GROUP, KIND):
        error = _snapshot_error(reader, claim, storage_class, name)
    elif (group, kind) == ("", "PersistentVolumeClaim"):
        error = _claim_error(reader, claim, storage_class, name)
    else:
        return Source(external=True)
    return Source(f"error getting handle for DataSource Type {kind} by Name {name}: {error}") if error else NO_SOURCE


def _snapshot_error(reader: Reader, claim: Obj, storage_class: Obj, name: str) -> str:
    found = reader.get(SNAPSHOTS, claim["metadata"]["namespace"], name)
    if found is None:
        return f'error getting snapshot {name} from api server: {SNAPSHOTS} "{name}" not found'
    if found["metadata"].get("deletionTimestamp") and SOURCE_FINALIZER not in finalizers(found):
        return f"snapshot {name} is being deleted"
    content = reader.get(CONTENTS, "", bound_content(found))
    if (
        content is None
        or not refers_to(content, found)
        or content["spec"].get("driver") != storage_class["provisioner"]
    ):
        return f"snapshot {name} not bound"
    if not is_ready(found):
        return f"snapshot {name} is not Ready"
    if status_of(content).get("snapshotHandle") is None:
        return f"snapshot handle {name} is not available"
    min_size = status_of(found).get("restoreSize")
    if min_size is not None and value(requested_storage(claim)) < value(min_size):
        requested, available = value(requested_storage(claim)), value(min_size)
        return f"requested volume size {requested} is less than the size {available} for the source snapshot {name}"
    return _mode_error(claim, content)


def _mode_error(claim: Obj, content: Obj) -> str:
    """A file system cannot be restored as a block device, or the reverse, unless the content's annotation allows it."""
    mode = content["spec"].get("sourceVolumeMode")
    if mode is None or mode == volume_mode(claim):
        return ""
    allowed, meta = annotation(content, MODE_CHANGE), claim["metadata"]
    named, note = content["metadata"]["name"], ""
    if allowed is None:
        note = f"{MODE_CHANGE} annotation is not present on snapshotcontent {named}"
    elif allowed in _FALSE:
        note = f"{MODE_CHANGE} is set to false on snapshotcontent {named}"
    elif allowed not in _TRUE:
        error = f'strconv.ParseBool: parsing "{allowed}": invalid syntax'
        note = f"failed to convert {MODE_CHANGE} annotation value to boolean with error: {error}"
    if not note:
        return ""
    volume = f"{meta['namespace']}/{meta['name']}"
    changes = "modifies the mode of the source volume but does not have permission to do so"
    return f"requested volume {volume} {changes}. {note}"


def _claim_error(reader: Reader, claim: Obj, storage_class: Obj, name: str) -> str:
    namespace = claim["metadata"]["namespace"]
    found = reader.get(CLAIMS, namespace, name)
    if found is None:
        missing = f'persistentvolumeclaim "{name}" not found'
        return f'error getting PVC {name} (namespace "{namespace}") from api server: {missing}'
    phase = status_of(found).get("phase") or ""
    if phase != "Bound":
        shown = f"{{{phase} [] map[] [] map[] map[] <nil> <nil>}}"
        return f"the PVC DataSource {name} must have a status of Bound.  Got {shown}"
    if found["metadata"].get("deletionTimestamp"):
        return f"the PVC DataSource {name} is currently being deleted"
    requested, available = value(requested_storage(claim)), value(requested_storage(found))
    if requested < available:
        rule = "new PVC request must be greater than or equal in size to the specified PVC data source"
        return f"error, {rule}, requested {requested} but source is {available}"
    volume = reader.get("persistentvolumes", "", found["spec"].get("volumeName") or "")
    ref = (volume or {}).get("spec", {}).get("claimRef") or {}
    if (
        volume is None
        or (volume["spec"].get("csi") or {}).get("driver") != storage_class["provisioner"]
        or ref.get("uid") != found["metadata"]["uid"]
        or status_of(volume).get("phase") != "Bound"
    ):
        return "claim in dataSource not bound or invalid"
    mode, wanted = volume["spec"].get("volumeMode") or "Filesystem", volume_mode(claim)
    if mode != wanted:
        rule = "the source PVC and destination PVCs must have the same volume mode for cloning"
        return f"{rule}.  Source is {mode}, but new PVC requested {wanted}"
    return ""
