"""Who owns the replicas, as the scale subresource shows it (Kubernetes: managedfields.ScaleHandler)."""

from quorate.kube import Obj
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch.fieldset import Path
from quorate.kube.patch.managed import ManagerId, id_of, sort_entries

SCALE_REPLICAS: Path = ("f:spec", "f:replicas")


def to_scale(entries: list[Obj], replicas: Path, scale_version: str) -> list[Obj]:
    """Return the managedFields of a Scale: the managers that own the replicas of the workload, at the path `replicas`."""
    return [
        {**entry, "apiVersion": scale_version, "fieldsV1": sets.of_path(SCALE_REPLICAS)}
        for entry in entries
        if sets.contains(entry.get("fieldsV1") or sets.EMPTY, replicas)
    ]


def to_workload(entries: list[Obj], scale_entries: list[Obj], replicas: Path, api_version: str) -> list[Obj]:
    """Return the workload's managedFields after a write of its Scale.

    `entries` are those before it. An updater that keeps the replicas gets an entry of their own for them, without a time.
    """
    owners = {
        _identity(entry): entry
        for entry in scale_entries
        if sets.contains(entry.get("fieldsV1") or sets.EMPTY, SCALE_REPLICAS)
    }
    out: list[Obj] = []
    for entry in entries:
        fields = entry.get("fieldsV1") or sets.EMPTY
        if not sets.contains(fields, replicas):
            out.append(entry)
            continue
        if owners.pop(_identity(entry), None) is not None:
            out.append(entry)
            continue
        left = sets.difference(fields, sets.of_path(replicas))
        if left:
            out.append({**entry, "fieldsV1": left})
    for entry in owners.values():
        timeless = {k: v for k, v in entry.items() if k != "time"}
        out.append({**timeless, "apiVersion": api_version, "fieldsV1": sets.of_path(replicas)})
    return sort_entries(out)


def _identity(entry: Obj) -> ManagerId:
    """Return what identifies the manager. The version counts only for updaters, so that they never match across versions."""
    manager_id = id_of(entry)
    return manager_id if manager_id.operation == "Update" else manager_id._replace(api_version="")
