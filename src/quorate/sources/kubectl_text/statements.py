"""Put together what several blocks say of the same object."""

from collections.abc import Iterable
from typing import NamedTuple

from quorate.kube.api_resources import by_kind
from quorate.kube.indexer import Obj

Key = tuple[str, str, str]
"""(kind, namespace, name)."""


class Statement(NamedTuple):
    """An object as one block tells it. `rank`: 3 for a manifest, 2 for a description, 1 for a log of the node, 0 for a table."""

    rank: int
    obj: Obj


def merge(statements: Iterable[Statement], namespace: str = "") -> list[Obj]:
    """Return each object once. The better source decides, then the later one; others fill in what it leaves out.

    Objects without a namespace are in that of the object of the same name, else in `namespace`, else in the only one.
    """
    known = list(statements)
    spaces = {s.obj["metadata"]["namespace"] for s in known if s.obj["metadata"].get("namespace")}
    default = namespace or (next(iter(spaces)) if len(spaces) == 1 else "default")
    by_name: dict[tuple[str, str], str] = {}
    for _, obj in known:
        if obj["metadata"].get("namespace"):
            by_name.setdefault((obj["kind"], obj["metadata"]["name"]), obj["metadata"]["namespace"])
    out: dict[Key, Statement] = {}
    for statement in known:
        obj = statement.obj
        _place(obj, by_name, default)
        key = (obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"])
        earlier = out.get(key)
        if earlier is None or (not statement.rank and _succeeds(obj, earlier.obj)):
            out[key] = statement
        elif earlier.rank > statement.rank or (not statement.rank and _is_newer(earlier.obj, obj)):
            out[key] = Statement(earlier.rank, filled(earlier.obj, obj))
        else:
            status = obj.get("status")
            out[key] = Statement(statement.rank, filled(obj, earlier.obj))
            if status and earlier.rank == statement.rank == 0 and obj["kind"] == "Pod":
                # Each row tells the whole state: what an init container did before is over.
                out[key].obj["status"] = {
                    **{k: v for k, v in earlier.obj["status"].items() if k.endswith("IP")},
                    **status,
                }
    return [statement.obj for statement in out.values()]


def _succeeds(row: Obj, other: Obj) -> bool:
    """Whether a pod was created again under the name of one that was being deleted, as `kubectl get --watch` shows it."""
    return (
        row["kind"] == "Pod" and "deletionTimestamp" in other["metadata"] and "deletionTimestamp" not in row["metadata"]
    )


def _is_newer(row: Obj, other: Obj) -> bool:
    """Whether a row was printed after another of the same object: then it was older. People paste "now" above "before"."""
    is_same = row["kind"] == "Node" or (
        row["kind"] == "Pod" and not row["metadata"]["name"].rpartition("-")[2].isdecimal()
    )
    created = [o["metadata"].get("creationTimestamp") for o in (row, other)]
    return is_same and all(created) and created[0] < created[1]


def _place(obj: Obj, by_name: dict[tuple[str, str], str], default: str) -> None:
    meta = obj["metadata"]
    if meta.get("namespace"):
        return
    about = obj.get("involvedObject") if obj["kind"] == "Event" else None
    kind, name, version = (
        (about["kind"], about["name"], about["apiVersion"]) if about else (obj["kind"], meta["name"], obj["apiVersion"])
    )
    resource = by_kind(str(version or ""), kind)
    if resource is not None and not resource.namespaced:
        if about is not None:
            meta["namespace"] = "default"
        return
    meta["namespace"] = by_name.get((kind, name), default)
    if about is not None:
        about.setdefault("namespace", meta["namespace"])


def filled(better: Obj, other: Obj) -> Obj:
    """Return `better` with the fields that only `other` has. Lists are taken whole from one of them."""
    out = {**better}
    for name, value in other.items():
        if out.get(name) in (None, {}, [], ""):
            out[name] = value
        elif isinstance(value, dict) and isinstance(out[name], dict) and name not in ("state", "labels", "annotations"):
            out[name] = filled(out[name], value)
    return out
