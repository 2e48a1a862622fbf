"""Warnings about the manifests themselves: rules without effect, and reasons why the first start may fail."""

import json
from collections.abc import Iterator, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.names import strings_in
from quorate.kube.selectors import matches
from quorate.model.manifests import Manifest, name_of
from quorate.model.wording import join_words
from quorate.model.workload import Workload, budgets_for, is_rehearsed, named_claims, namespace_of

NEVER_STARTS = "the first start never completes"
"""Part of the warnings that say so. A rehearsal begins when it has succeeded."""
PodLabels = list[tuple[str, dict[str, str]]]
"""(namespace, labels) of the pods that the manifests create."""


def cautions(manifests: Sequence[Manifest], workloads: Sequence[Workload]) -> Iterator[str]:
    yield from _folders_of_nodes(manifests)
    pods = [labels for m in manifests if (labels := _pod_labels(m.obj)) is not None]
    for manifest in manifests:
        obj = manifest.obj
        if obj["kind"] != "PodDisruptionBudget":
            continue
        if not _selects((obj.get("spec") or {}).get("selector"), namespace_of(obj), pods):
            yield f"{manifest.source}: PodDisruptionBudget {name_of(obj)} selects none of the pods in these manifests"
    yield from _claims_of_several(manifests)
    stateful_sets = {(namespace_of(m.obj), name_of(m.obj)): m for m in manifests if is_rehearsed(m.obj)}
    for workload in workloads:
        manifest = stateful_sets[workload.namespace, workload.name]
        yield from _two_budgets([m.obj for m in manifests], manifest, workload)
        yield from _one_volume_for_all(manifest, workload)
        yield from _rules_without_pods(manifest, workload, pods)
        yield from _peers_named_before_creation(manifest, workload)
        yield from _service(manifests, workload)
        if workload.missing_service:
            yield (
                f"{manifest.source}: Service {workload.missing_service} is not in these manifests: without it the names of "
                f"{workload.title}'s members do not resolve. Add: {_headless_service(manifest.obj, workload)}"
            )


def _folders_of_nodes(manifests: Sequence[Manifest]) -> Iterator[str]:
    """Find volumes whose data is not where the pod is after it was moved."""
    volumes = [m for m in manifests if m.obj["kind"] == "PersistentVolume" and m.obj["spec"].get("hostPath")]
    volumes = [m for m in volumes if not m.obj["spec"].get("nodeAffinity")]
    if volumes:
        others = f" (and {len(volumes) - 1} more)" if len(volumes) > 1 else ""
        yield (
            f"{volumes[0].source}: PersistentVolume {name_of(volumes[0].obj)}{others} is a folder of whichever node runs the pod: "
            "on another node the pod finds no data, which the drills do not show (use local with nodeAffinity)"
        )


def _two_budgets(objects: Sequence[Obj], manifest: Manifest, workload: Workload) -> Iterator[str]:
    budgets = budgets_for(objects, manifest.obj)
    if len(budgets) > 1:
        yield (
            f"{manifest.source}: the pods of {workload.title} have {len(budgets)} PodDisruptionBudgets, "
            f"{join_words([name_of(b) for b in budgets])}: no pod with more than one can be evicted, so no node with a member "
            "can be drained. Keep one of them"
        )


def _claims_of_several(manifests: Sequence[Manifest]) -> Iterator[str]:
    """Find volumes that keep the pods of several workloads on one node."""
    workloads = [m.obj for m in manifests if is_rehearsed(m.obj)]
    for manifest in manifests:
        claim = manifest.obj
        if claim["kind"] != "PersistentVolumeClaim" or claim["spec"].get("accessModes") != ["ReadWriteOnce"]:
            continue
        near = [w for w in workloads if namespace_of(w) == namespace_of(claim)]
        users = [name_of(w) for w in near if name_of(claim) in named_claims(w)]
        if len(users) > 1:
            yield (
                f"{manifest.source}: {join_words(users)} share the volume of claim {name_of(claim)} (ReadWriteOnce): a pod that "
                "starts on another node waits for it until the others have gone (ReadWriteMany, or podAffinity)"
            )


def _one_volume_for_all(manifest: Manifest, workload: Workload) -> Iterator[str]:
    pods = manifest.obj["spec"].get("replicas", 1)
    if workload.shared_claim and pods > workload.size:
        yield (
            f"{manifest.source}: the {pods} pods of {workload.title} share the volume of claim {workload.shared_claim}, on which "
            "only one server can work: it is judged as one member (replicas: 1)"
        )


def _headless_service(stateful_set: Obj, workload: Workload) -> str:
    """Return the missing governing Service on one line. JSON is YAML, too."""
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": workload.missing_service, "namespace": workload.namespace},
        "spec": {
            "clusterIP": "None",
            "publishNotReadyAddresses": True,
            "selector": stateful_set["spec"]["template"]["metadata"]["labels"],
        },
    }
    return json.dumps(service)


def _pod_labels(obj: Obj) -> tuple[str, dict[str, str]] | None:
    if obj["kind"] == "Pod":
        return namespace_of(obj), obj["metadata"].get("labels") or {}
    template = (obj.get("spec") or {}).get("template")
    if not isinstance(template, dict) or "spec" not in template:
        return None
    return namespace_of(obj), (template.get("metadata") or {}).get("labels") or {}


def _selects(selector: Obj | None, namespace: str, pods: PodLabels) -> bool:
    return any(pod_namespace == namespace and matches(selector, labels) for pod_namespace, labels in pods)


def _rules_without_pods(manifest: Manifest, workload: Workload, pods: PodLabels) -> Iterator[str]:
    """Find anti-affinity and spread rules that select no pod, mostly because of a misspelt label."""
    spec = manifest.obj["spec"]["template"]["spec"]
    anti_affinity = ((spec.get("affinity") or {}).get("podAntiAffinity") or {}).get(
        "requiredDuringSchedulingIgnoredDuringExecution"
    ) or ()
    rules: list[tuple[str, Any]] = [
        ("podAntiAffinity", t) for t in anti_affinity if not (t.get("namespaces") or t.get("namespaceSelector"))
    ]
    rules += [("topologySpreadConstraints", c) for c in spec.get("topologySpreadConstraints") or ()]
    for field, rule in rules:
        if not _selects(rule.get("labelSelector"), workload.namespace, pods):
            yield (
                f"{manifest.source}: {field} of {workload.title} over {rule['topologyKey']} selects none of the pods "
                "in these manifests"
            )


def _peers_named_before_creation(manifest: Manifest, workload: Workload) -> Iterator[str]:
    """Find the deadlock of OrderedReady: the first member waits for the others, which are created when it is ready."""
    parallel = manifest.obj["spec"].get("podManagementPolicy") == "Parallel"
    if parallel or not workload.needs_peers or workload.size < 2:
        return
    names = [f"{workload.pod_name(o)}." for o in workload.ordinals]
    if any(all(name in text for name in names) for text in strings_in(manifest.obj["spec"]["template"]["spec"])):
        first = workload.pod_name(workload.ordinals.start)
        second = workload.pod_name(workload.ordinals.start + 1)
        yield (
            f"{manifest.source}: the configuration of {first} names all members, but OrderedReady creates {second} only when "
            f"{first} is ready: if its readiness probe requires a quorum, {NEVER_STARTS} "
            "(podManagementPolicy: Parallel)"
        )


def _service(manifests: Sequence[Manifest], workload: Workload) -> Iterator[str]:
    """Check the Service through which the members resolve each other's names."""
    if not workload.service or workload.size < 2:
        return
    for manifest in manifests:
        obj = manifest.obj
        if obj["kind"] != "Service" or (name_of(obj), namespace_of(obj)) != (workload.service, workload.namespace):
            continue
        spec = obj.get("spec") or {}
        if spec.get("clusterIP") != "None":
            yield (
                f"{manifest.source}: Service {name_of(obj)} is not headless (clusterIP: None): "
                f"the names of {workload.title}'s members do not resolve"
            )
        elif workload.needs_peers and not workload.ordered and not spec.get("publishNotReadyAddresses"):
            yield (
                f"{manifest.source}: Service {name_of(obj)} publishes only ready members (no publishNotReadyAddresses): "
                f"members of {workload.title} that need their peers to become ready never find them, so {NEVER_STARTS}"
            )
