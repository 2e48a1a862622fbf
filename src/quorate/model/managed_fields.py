"""Read managedFields: which client wrote which fields, and when."""

from dataclasses import dataclass, replace

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import annotations_of
from quorate.model.events import instant

SYSTEM_MANAGERS = frozenset({"kube-controller-manager", "kube-scheduler", "kubelet", "kube-apiserver"})
"""Field managers of the control plane."""

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


@dataclass(frozen=True, slots=True)
class ManagedFieldsEntry:
    """One entry of managedFields. `fields` are dotted paths, e.g. "spec.template.spec.containers[app].image"."""

    manager: str
    operation: str
    at: Instant | None
    fields: tuple[str, ...]
    subresource: str = ""

    @property
    def what(self) -> str:
        """The top-level fields of the spec that the entry covers, the most important first: "template, replicas"."""
        parts = dict.fromkeys(f.split(".")[0].split("[")[0] for f in self.fields)
        order = sorted(
            parts, key=lambda p: (p not in ("template", "replicas", "updateStrategy", "strategy", "paused"), p)
        )
        return ", ".join(order[:3]) + (" ..." if len(order) > 3 else "")


def managed_fields_of(obj: Obj) -> list[ManagedFieldsEntry]:
    """Return the entries of managedFields, latest first."""
    out = []
    for entry in obj["metadata"].get("managedFields") or ():
        fields = tuple(sorted(_paths(entry.get("fieldsV1") or {})))
        out.append(
            ManagedFieldsEntry(
                str(entry.get("manager") or ""),
                str(entry.get("operation") or ""),
                instant(entry.get("time")),
                fields,
                str(entry.get("subresource") or ""),
            )
        )
    return sorted(out, key=lambda w: w.at or 0, reverse=True)


def spec_writes(obj: Obj) -> list[ManagedFieldsEntry]:
    """Return the entries with fields of the spec, latest first. Their paths are relative to the spec."""
    out = []
    for entry in managed_fields_of(obj):
        fields = tuple(f.removeprefix("spec.") for f in entry.fields if f == "spec" or f.startswith("spec."))
        if fields and entry.subresource != "status":
            out.append(replace(entry, fields=fields))
    return out


def _paths(fields: Obj, at: str = "") -> list[str]:
    out = []
    for key, children in fields.items():
        if key == ".":
            continue
        if key.startswith("f:"):
            path = f"{at}.{key[2:]}" if at else key[2:]
        else:
            path = f"{at}[{_item(key)}]"
        nested = _paths(children, path) if isinstance(children, dict) else []
        out += nested or [path]
    return out


def _item(key: str) -> str:
    """Return the name of a list item: k:{"name":"main"} -> main."""
    text = key[2:]
    if key.startswith("k:"):
        return ",".join(part.partition(":")[2].strip('"{} ') for part in text.strip("{}").split(",") if ":" in part)
    return text.strip('"')


def last_applied(obj: Obj) -> Obj:
    """Return the spec that kubectl or Argo CD applied last; empty if the object does not tell."""
    try:
        return dict(orjson.loads(annotations_of(obj).get(LAST_APPLIED) or "{}")["spec"])
    except (ValueError, TypeError, KeyError):
        return {}
