"""External owners of a workload that would revert a change: operators and GitOps tools."""

from dataclasses import dataclass, replace

import orjson

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import WORKLOADS, annotations_of, controller_of, labels_of
from quorate.model.command import Command, kubectl
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.not_judged import shown_name

# Read managedFields: which client wrote which fields, and when.

SYSTEM_MANAGERS = frozenset({"kube-controller-manager", "kube-scheduler", "kubelet", "kube-apiserver"})
"""Field managers of the control plane."""
OWN_MANAGERS = frozenset({"quorate-change", "quorate-fix", "quorate-rehearse"})
"""The field managers with which Quorate writes."""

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
    """Return the spec that kubectl or Argo CD applied last; empty if the object does not record it."""
    try:
        return dict(orjson.loads(annotations_of(obj).get(LAST_APPLIED) or "{}")["spec"])
    except (ValueError, TypeError, KeyError):
        return {}


GITOPS = {
    "argocd-controller": "Argo CD",
    "argocd-application-controller": "Argo CD",
    "kustomize-controller": "Flux",
    "helm-controller": "Flux",
    "flux": "Flux",
    "fleetagent": "Fleet",
    "fleet-agent": "Fleet",
    "configsync": "Config Sync",
    "kapp-controller": "kapp",
}
"""Field managers of GitOps tools."""
OWNER_LABELS = {
    "argocd.argoproj.io/tracking-id": "Argo CD",
    "argocd.argoproj.io/instance": "Argo CD",
    "kustomize.toolkit.fluxcd.io/name": "Flux",
    "helm.toolkit.fluxcd.io/name": "Flux",
    "configmanagement.gke.io/managed": "Config Sync",
}
INTERACTIVE_MANAGERS = ("kubectl", "k9s", "lens", "Mozilla", "headlamp", "rancher", "oc", "dashboard", "quorate-fix")


HELM_RELEASE, HELM_NAMESPACE = "meta.helm.sh/release-name", "meta.helm.sh/release-namespace"


@dataclass(frozen=True, slots=True)
class Owner:
    """An operator or GitOps tool. `name` is "Argo CD" or "Kafka/prod (an operator)"; `manager` is "" if not known.

    `ref` is the custom resource from which an operator creates the object; None for others.
    """

    name: str
    manager: str
    where: str
    gitops: bool
    ref: ObjectRef | None = None

    @property
    def label(self) -> str:
        """The label of the custom resource; "" if there is none."""
        return self.ref.label if self.ref is not None else ""

    @property
    def resource(self) -> str:
        """The name of the custom resource for kubectl; "" if there is none."""
        return self.ref.argument if self.ref is not None else ""

    @property
    def edit(self) -> Command | None:
        """The command that changes the custom resource; None if there is none."""
        return kubectl("edit", self.ref.argument, n=self.ref.namespace) if self.ref is not None else None


def owner_of_object(obj: Obj, evidence: Evidence | None = None) -> Owner | None:
    """Return the operator (by ownerReference) or the GitOps tool (by field manager, label or annotation); None if there is none.

    With `evidence` it is the first of a chain of custom resources.
    """
    ref, writes = controller_of(obj), spec_writes(obj)
    label = shown_name(ObjectRef.of(obj))
    if ref is not None and ref.get("kind") == "Node":
        return Owner(f"the kubelet of {ref.get('name')} (a static pod)", "", f"{label} metadata.ownerReferences", False)
    if ref is not None and ref.get("kind") not in (*WORKLOADS, "CronJob"):
        manager = next((w.manager for w in writes if not is_person(w) and w.manager not in SYSTEM_MANAGERS), "")
        ref = _first(ref, obj, evidence)
        meta = {"name": ref.get("name"), "namespace": obj["metadata"].get("namespace")}
        source = ObjectRef.of({**ref, "metadata": meta})
        return Owner(f"{shown_name(source)} (an operator)", manager, f"{label} metadata.ownerReferences", False, source)
    for write in writes:
        if write.manager in GITOPS:
            return Owner(GITOPS[write.manager], write.manager, f"{label} metadata.managedFields", True)
    meta = obj["metadata"]
    marks = {**(meta.get("labels") or {}), **(meta.get("annotations") or {})}
    for mark, tool in OWNER_LABELS.items():
        if mark in marks:
            return Owner(tool, "", f"{label} metadata ({mark})", True)
    return None


def has_operator_as_manager(obj: Obj) -> bool:
    """Some operators set no ownerReferences, such as Zalando's for PostgreSQL."""
    label = labels_of(obj).get("app.kubernetes.io/managed-by") or ""
    managers = (w.manager for w in spec_writes(obj) if any(f.startswith("selector") for f in w.fields))
    return any(str(name).endswith("-operator") and "helm" not in name for name in (label, *managers))


def helm_release(obj: Obj) -> tuple[str, str] | None:
    """Return the name and namespace of the Helm release that installed an object; None if none did."""
    meta = obj["metadata"]
    notes = meta.get("annotations") or {}
    release = notes.get(HELM_RELEASE)
    return (release, notes.get(HELM_NAMESPACE) or meta.get("namespace", "default")) if release else None


def _first(ref: Obj, obj: Obj, evidence: Evidence | None) -> Obj:
    """Return the top-level custom resource: Kafka/prod, not the StrimziPodSet that is created from it."""
    for _ in range(4):
        found = evidence.objects.indexed("*", "uid", str(ref.get("uid"))) if evidence is not None else ()
        above = controller_of(found[0]) if found else None
        if above is None:
            break
        ref = above
    return ref


def is_person(write: ManagedFieldsEntry) -> bool:
    return write.manager.startswith(INTERACTIVE_MANAGERS) and write.manager not in GITOPS
