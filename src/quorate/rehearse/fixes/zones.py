"""Let a workload that is restricted to one zone use all zones, so that it survives the loss of that zone."""

from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.model.workload import Workload
from quorate.rehearse.fixes import Fix, ManifestChange, change_pod_spec
from quorate.rehearse.fixes.spread import STEPS as PLACEMENT_STEPS
from quorate.rehearse.fixes.spread import ZONE

RANK = 3
STEPS = PLACEMENT_STEPS
OLD_ZONE = "failure-domain.beta.kubernetes.io/zone"


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    workload = Workload(stateful_set)
    pod_spec = stateful_set["spec"]["template"]["spec"]
    if workload.replicas < 2:
        return None
    changes: list[ManifestChange] = []
    fields: Obj = {}
    selector = pod_spec.get("nodeSelector") or {}
    if ZONE in selector or OLD_ZONE in selector:
        fields["nodeSelector"] = {k: v for k, v in selector.items() if k not in (ZONE, OLD_ZONE)} or None
    affinity = _without_zone(pod_spec.get("affinity") or {})
    if affinity is not None:
        fields["affinity"] = affinity or None
    if fields:
        changes.append(change_pod_spec(position, stateful_set, fields))
    classes = _single_zone_classes(manifests, stateful_set)
    for class_position, storage_class in classes:
        new = {k: v for k, v in storage_class.items() if k != "allowedTopologies"}
        new["volumeBindingMode"] = "WaitForFirstConsumer"
        changes.append(ManifestChange(class_position, new, new))
    if not changes:
        return None
    why = "its pods or volumes are restricted to one zone, so all members fail with that zone. Volumes that exist stay there"
    if classes:
        why += ". A StorageClass is immutable: delete it, which keeps its volumes, and apply it again"
    return Fix("zones", RANK, workload.title, f"Let {workload.name} use every zone", why, tuple(changes))


def _without_zone(affinity: Obj) -> Obj | None:
    """Return the affinity without its zone rule; None if its required terms do not all name the same single zone."""
    node_affinity = affinity.get("nodeAffinity") or {}
    terms = (node_affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or {}).get("nodeSelectorTerms") or ()
    zones = {tuple(e["values"]) for t in terms for e in t.get("matchExpressions") or () if _names_one_zone(e)}
    if len(zones) != 1 or not all(any(map(_names_one_zone, t.get("matchExpressions") or ())) for t in terms):
        return None
    new_terms = [{**t, "matchExpressions": [e for e in t["matchExpressions"] if not _names_one_zone(e)]} for t in terms]
    node_affinity = {k: v for k, v in node_affinity.items() if k != "requiredDuringSchedulingIgnoredDuringExecution"}
    # An empty term matches no node. Terms are alternatives, so if one is empty now, no rule remains.
    if all(t["matchExpressions"] or t.get("matchFields") for t in new_terms):
        node_affinity["requiredDuringSchedulingIgnoredDuringExecution"] = {"nodeSelectorTerms": new_terms}
    others = {k: v for k, v in affinity.items() if k != "nodeAffinity"}
    return {**others, "nodeAffinity": node_affinity} if node_affinity else others


def _names_one_zone(expression: Obj) -> bool:
    return (
        expression["key"] in (ZONE, OLD_ZONE)
        and expression["operator"] == "In"
        and len(expression.get("values") or ()) == 1
    )


def _single_zone_classes(manifests: tuple[Manifest, ...], stateful_set: Obj) -> list[tuple[int, Obj]]:
    """(position, object) of the storage classes in these manifests that the StatefulSet uses and that allow only one zone."""
    used = {t["spec"].get("storageClassName") for t in stateful_set["spec"].get("volumeClaimTemplates") or ()}
    out = []
    for position, manifest in enumerate(manifests):
        obj = manifest.obj
        if obj["kind"] != "StorageClass" or obj["metadata"]["name"] not in used:
            continue
        zones = {
            v
            for t in obj.get("allowedTopologies") or ()
            for e in t.get("matchLabelExpressions") or ()
            if e["key"].endswith("/zone")
            for v in e["values"]
        }
        if len(zones) == 1:
            out.append((position, obj))
    return out
