"""Faults of pods: sets the annotations that control simulated kubelets, on existing pods and on new ones.

A simulated webhook annotates new pods, so that the fault continues when a controller replaces a pod.
"""

from dataclasses import dataclass
from fnmatch import fnmatchcase

from quorate.kube import Obj
from quorate.simulator.apiserver.admission.simulated_webhooks import AnnotateRule, RuleScope
from quorate.simulator.faults.injection.fault import FaultError, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import add_webhook_rule, annotate, annotations_of, remove_webhook_rule

Annotations = tuple[tuple[str, str | None], ...]
"""(key, value) each; None if the annotation is absent."""


@dataclass(frozen=True, slots=True)
class AnnotatedPods:
    """What ends the fault.

    rule   annotates new pods
    old    (uid, old annotations) of each pod that existed when the fault began
    """

    rule: AnnotateRule
    old: tuple[tuple[str, Annotations], ...]


def annotate_pods(world: World, namespace: str, names: str, annotations: dict[str, str]) -> AnnotatedPods:
    """Annotate all pods whose name matches the pattern `names`.

    Raises FaultError if no pod has that name, or if another fault uses the same annotations on one of them.
    """
    pods = [p for p in world.reader.list("pods", namespace) if fnmatchcase(p["metadata"]["name"], names)]
    if not pods and not any(character in names for character in "*?["):
        known = [p["metadata"]["name"] for p in world.reader.list("pods", namespace)]
        raise FaultError(f"{unknown('pod', names, known)} in namespace {namespace}")
    for other in world.server.webhook_rules:
        if isinstance(other, AnnotateRule) and dict(other.annotations).keys() & annotations.keys():
            conflicts = [p for p in pods if other.scope.matches(namespace, p["metadata"]["name"])]
            if conflicts:
                raise FaultError(f"pod {conflicts[0]['metadata']['name']} already has another fault of this kind")
    scope = RuleScope("pods", frozenset({"CREATE"}), namespace, names)
    annotated = AnnotatedPods(
        AnnotateRule(scope, tuple(annotations.items())),
        tuple((p["metadata"]["uid"], tuple((k, annotations_of(p).get(k)) for k in annotations)) for p in pods),
    )
    add_webhook_rule(world, annotated.rule)
    for pod in pods:
        annotate(world, "pods", pod, {**annotations})
    return annotated


def restore_pods(world: World, annotated: AnnotatedPods) -> None:
    """Restore the annotations: the old ones for pods that existed before the fault, those of the pod template for new ones."""
    remove_webhook_rule(world, annotated.rule)
    scope, annotations, old = annotated.rule.scope, dict(annotated.rule.annotations), dict(annotated.old)
    for pod in tuple(world.reader.list("pods", scope.namespace)):
        meta = pod["metadata"]
        if not scope.matches(scope.namespace, meta["name"]):
            continue
        restored = dict(old.get(meta["uid"]) or _template_annotations(world, pod, tuple(annotations)))
        # Annotations that a client has changed during the fault stay as they are.
        changes = {k: restored.get(k) for k, v in annotations.items() if annotations_of(pod).get(k) == v}
        if changes:
            annotate(world, "pods", pod, changes)


def _template_annotations(world: World, pod: Obj, keys: tuple[str, ...]) -> Annotations:
    """The values in the pod template of the pod's controller."""
    for ref in pod["metadata"].get("ownerReferences") or ():
        resource = world.server.rest_mapper.by_kind(ref["apiVersion"], ref["kind"])
        if not ref.get("controller") or resource is None:
            continue
        owner = world.reader.get(resource.group_resource, pod["metadata"]["namespace"], ref["name"]) or {}
        template = (owner.get("spec") or {}).get("template") or {}
        values = (template.get("metadata") or {}).get("annotations") or {}
        return tuple((key, values.get(key)) for key in keys)
    return ()
