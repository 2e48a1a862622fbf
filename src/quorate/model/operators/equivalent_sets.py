"""StatefulSets that are equivalent to pods with stable names that an operator creates directly.

Strimzi's StrimziPodSet, CloudNativePG's Cluster and others create pods such as pg-1, pg-2 and their PVCs without a
StatefulSet. A StatefulSet with the same names, ordinals, PVCs and rules represents them in a rehearsal.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.objects import annotations_of, controller_of, field_at, labels_of, spec_of, status_of, with_spec
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches
from quorate.kube.stateful_sets import is_on_delete
from quorate.model.fix import new_object
from quorate.model.manifests import Manifest, name_of
from quorate.model.workload import budgets_for, namespace_of, pod_labels
from quorate.software.operator_entry import operator_of_pods

SET_FIELDS = (
    "replicas",
    "selector",
    "template",
    "volumeClaimTemplates",
    "serviceName",
    "podManagementPolicy",
    "revisionHistoryLimit",
    "minReadySeconds",
    "ordinals",
)
OWN_SETS = (("apps.kruise.io/", "StatefulSet"), ("apps.k8s.appscode.com/", "PetSet"))
"""(group, kind) of custom resources with the fields of a StatefulSet, and more."""
SETS_OF_OPERATORS = ("statefulsets.apps.kruise.io", "petsets.apps.k8s.appscode.com", "strimzipodsets.core.strimzi.io")
ASSUMED_CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
OF_THE_NODE = lazy_regex(r"(?:(?:topology|node|failure-domain\.beta|beta)\.)?(?:kubernetes|k8s)\.io/|topology\.")
"""Labels that a pod gets from its node when it is bound: zone and region since Kubernetes 1.35 (KEP-4742), others by webhooks."""
SET_BY_SERVER = frozenset(
    {
        "nodeName",
        "hostname",
        "subdomain",
        "serviceAccount",
        "priority",
        "preemptionPolicy",
        "ephemeralContainers",
        "volumes",
    }
)
"""Fields of a running pod's spec that the API server or the scheduler has set, or that a StatefulSet sets itself."""


@dataclass(slots=True)
class Group:
    """The running pods of one owner whose names differ in the ordinal only, by ordinal. `owner`: e.g. "Cluster pg"."""

    source: str
    namespace: str
    name: str
    owner: str
    pods: dict[int, Obj]

    @property
    def labels(self) -> dict[str, str]:
        """The labels that all pods have, without those that name the pod or come from its node."""
        labels = [labels_of(p) for p in self.pods.values()]
        names = {p["metadata"]["name"] for p in self.pods.values()}
        common = {k: v for k, v in labels[0].items() if all(other.get(k) == v for other in labels)}
        return {k: v for k, v in common.items() if v not in names and not OF_THE_NODE.match(k)}


def with_equivalent_sets(manifests: Sequence[Manifest]) -> tuple[list[Manifest], list[str]]:
    """Return (the manifests with StatefulSets in place of such pods, their PVCs and PDBs; a warning for each)."""
    manifests = [_as_stateful_set(m) for m in manifests]
    names = {(namespace_of(m.obj), name_of(m.obj)) for m in manifests if m.obj["kind"] == "StatefulSet"}
    groups = [g for g in _groups(manifests) if (g.namespace, g.name) not in names]
    if not groups:
        return manifests, []
    claims = {
        (namespace_of(m.obj), name_of(m.obj)): m.obj for m in manifests if m.obj["kind"] == "PersistentVolumeClaim"
    }
    warnings, replaced, added = [], set(), []
    for group in groups:
        stateful_set, own_claims = _stateful_set(group, claims)
        added.append(Manifest(group.source, stateful_set))
        replaced |= {("PersistentVolumeClaim", group.namespace, name) for name in own_claims}
        budgets = [m for m in manifests if _selects_some(m.obj, group)]
        if budgets:
            replaced |= {("PodDisruptionBudget", group.namespace, name_of(b.obj)) for b in budgets}
            added.append(Manifest(budgets[0].source, _common_budget([b.obj for b in budgets], group)))
        warnings.append(_warning(group))
    kept = [m for m in manifests if (m.obj["kind"], namespace_of(m.obj), name_of(m.obj)) not in replaced]
    return [*kept, *added], warnings


def equivalent_sets(objects: Sequence[Obj], sets: Sequence[Obj]) -> list[Obj]:
    """Return the StatefulSets that represent the pods and custom workloads among these objects. `sets`: the real ones."""
    real = set(map(id, sets))
    found, _ = with_equivalent_sets([Manifest("", obj) for obj in (*sets, *objects)])
    return [m.obj for m in found if m.obj["kind"] == "StatefulSet" and id(m.obj) not in real]


def _as_stateful_set(manifest: Manifest) -> Manifest:
    """Read custom resources that extend StatefulSets as StatefulSets."""
    obj = manifest.obj
    if not any(obj["apiVersion"].startswith(group) and obj["kind"] == kind for group, kind in OWN_SETS):
        return manifest
    spec = {k: v for k, v in spec_of(obj).items() if k in SET_FIELDS}
    return Manifest(manifest.source, {**obj, "apiVersion": "apps/v1", "kind": "StatefulSet", "spec": spec})


def as_operated(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Return the manifests with the objects of known operators adjusted to behave as they do under the operator."""
    sets = [m.obj for m in manifests if m.obj["kind"] == "StatefulSet"]
    out = []
    for manifest in manifests:
        obj = manifest.obj
        with suppress(KeyError, TypeError, AttributeError, ValueError):  # the API server reports what is wrong
            if obj["kind"] == "PodDisruptionBudget":
                obj = _without_role(obj, sets)
            elif obj["kind"] == "StatefulSet" and is_on_delete(obj):
                obj = _with_rolling_update(obj)
        out.append(manifest if obj is manifest.obj else replace(manifest, obj=obj))
    return out


def _with_rolling_update(obj: Obj) -> Obj:
    """With OnDelete the operator replaces the pods itself, also broken ones, and waits for each."""
    operator = operator_of_pods(pod_labels(obj))
    if operator is None or not operator.behaviour.updates:
        return obj
    first, *others = obj["spec"]["template"]["spec"]["containers"]
    probe = {"readinessProbe": operator.behaviour.waits_for} if operator.behaviour.waits_for else {}
    template = {"spec": {"containers": [{**probe, **first}, *others]}}
    return apply_merge_patch(
        obj, {"spec": {"updateStrategy": None, "podManagementPolicy": "Parallel", "template": template}}
    )


def _without_role(obj: Obj, sets: Sequence[Obj]) -> Obj:
    """Let a primary's PDB select all members: the operator moves that role before the pod is evicted."""
    labels = field_at(obj, "spec", "selector", "matchLabels")
    others = {key: value for key, value in labels.items() if "role" not in key.lower()}
    if others == labels or (operator := operator_of_pods(others)) is None or not operator.behaviour.switchover:
        return obj
    widened = with_spec(obj, selector={"matchLabels": others})
    is_of_role = any(budgets_for([widened], s) and not budgets_for([obj], s) for s in sets)
    return widened if is_of_role else obj


def _groups(manifests: Sequence[Manifest]) -> list[Group]:
    groups: dict[tuple[str, str, str], Group] = {}
    for manifest, pod in _pods(manifests):
        with suppress(KeyError, TypeError, AttributeError):  # not as the API server returns it
            owner = controller_of(pod)
            name, dash, ordinal = pod["metadata"]["name"].rpartition("-")
            if owner is None or by_kind(owner["apiVersion"], owner["kind"]) is not None:
                continue
            if not (dash and ordinal.isdecimal() and str(int(ordinal)) == ordinal) or _is_finished(pod):
                continue
            title = f"{owner['kind']} {owner['name']}"
            group = groups.setdefault(
                (namespace_of(pod), title, name), Group(manifest.source, namespace_of(pod), name, title, {})
            )
            group.pods.setdefault(int(ordinal), pod)
    return list(groups.values())


def _is_finished(pod: Obj) -> bool:
    """Whether the pod has completed, like those that initialize a member."""
    return status_of(pod).get("phase") in ("Succeeded", "Failed") or pod["spec"].get("restartPolicy") == "Never"


def _pods(manifests: Sequence[Manifest]) -> Iterator[tuple[Manifest, Obj]]:
    """Yield the pods, and those that a StrimziPodSet contains."""
    for manifest in manifests:
        obj = manifest.obj
        if obj["kind"] == "Pod":
            yield manifest, obj
        elif obj["kind"] == "StrimziPodSet" and isinstance(obj.get("spec"), dict):
            owner = {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "name": name_of(obj), "controller": True}
            for pod in obj["spec"].get("pods") or ():
                if isinstance(pod, dict) and isinstance(pod.get("metadata"), dict):
                    meta = {**pod["metadata"], "namespace": namespace_of(obj), "ownerReferences": [owner]}
                    yield manifest, {**pod, "metadata": meta}


def _stateful_set(group: Group, claims: dict[tuple[str, str], Obj]) -> tuple[Obj, set[str]]:
    """Return (the StatefulSet, the names of its members' PVCs)."""
    pod = group.pods[min(group.pods)]
    names = {p["metadata"]["name"] for p in group.pods.values()}
    templates, volumes, own_claims = [], [], set()
    for volume in pod["spec"].get("volumes") or ():
        claim_name = (volume.get("persistentVolumeClaim") or {}).get("claimName", "")
        if any(name in claim_name for name in names):
            spec = (claims.get((group.namespace, claim_name)) or {}).get("spec") or ASSUMED_CLAIM
            spec = {k: v for k, v in spec.items() if k not in ("volumeName", "dataSource", "dataSourceRef")}
            templates.append({"metadata": {"name": volume["name"]}, "spec": spec})
        elif not volume["name"].startswith("kube-api-access-"):
            volumes.append(volume)
    for member in group.pods.values():
        sources = [v.get("persistentVolumeClaim") or {} for v in member["spec"].get("volumes") or ()]
        own_claims |= {s["claimName"] for s in sources if member["metadata"]["name"] in s.get("claimName", "")}
    pod_spec = {k: v for k, v in pod["spec"].items() if k not in SET_BY_SERVER}
    for field in ("containers", "initContainers"):
        if pod_spec.get(field):
            pod_spec[field] = [_without_token(c) for c in pod_spec[field]]
    annotations = {k: v for k, v in annotations_of(pod).items() if k.startswith(("quorate.dev/", "sim.quorate.dev/"))}
    spec = {
        "replicas": len(group.pods),
        "ordinals": {"start": min(group.pods)},
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": group.labels},
        "template": {
            "metadata": {"labels": group.labels, "annotations": annotations},
            "spec": {**pod_spec, "volumes": volumes},
        },
        "volumeClaimTemplates": templates,
    }
    if pod["spec"].get("subdomain"):
        spec["serviceName"] = pod["spec"]["subdomain"]
    meta = {"name": group.name, "namespace": group.namespace, "labels": group.labels}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": spec}, own_claims


def _without_token(container: Any) -> Any:
    """Remove the mount of the service account's token, which each new pod gets."""
    mounts = [m for m in container.get("volumeMounts") or () if not m["name"].startswith("kube-api-access-")]
    return {**container, "volumeMounts": mounts}


def _selects_some(obj: Obj, group: Group) -> bool:
    """Whether it is a PDB for only some pods, such as the primary. The operator moves that role with its labels."""
    if obj["kind"] != "PodDisruptionBudget" or namespace_of(obj) != group.namespace:
        return False
    selector = spec_of(obj).get("selector")
    selected = [matches(selector, labels_of(p)) for p in group.pods.values()]
    return any(selected) and not matches(selector, group.labels)


def _common_budget(budgets: Sequence[Obj], group: Group) -> Obj:
    """Return one PDB that allows as many disruptions as those for the roles did together, at least one.

    An operator moves the primary away before its pod is evicted, so a PDB for the primary alone blocks no drain.
    """
    allowed = sum(status_of(b).get("disruptionsAllowed", 0) for b in budgets)
    spec = {"maxUnavailable": max(1, allowed), "selector": {"matchLabels": group.labels}}
    return new_object("policy/v1", "PodDisruptionBudget", group.name, group.namespace, spec=spec)


def _warning(group: Group) -> str:
    ordinals = sorted(group.pods)
    pods = f"{group.name}-{ordinals[0]}" + (f" to {group.name}-{ordinals[-1]}" if len(ordinals) > 1 else "")
    text = f"{group.source}: an equivalent StatefulSet stands for the pods of {group.owner} ({pods})"
    if ordinals != list(range(ordinals[0], ordinals[0] + len(ordinals))):
        text += f", numbered from {ordinals[0]} without gaps"
    return f"{text}: what its operator does in a failure is not simulated"
