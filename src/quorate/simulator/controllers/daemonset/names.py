"""Resources, labels and annotations of the DaemonSet controller."""

from quorate.kube import Obj

DAEMONSETS, PODS, NODES = "daemonsets.apps", "pods", "nodes"
HASH_LABEL = "controller-revision-hash"
GENERATION_LABEL, GENERATION_ANNOTATION = "pod-template-generation", "deprecated.daemonset.template.generation"

TemplateLabels = tuple[str, str]
"""(revision hash, template generation) of a pod's labels; "" if missing."""


def template_labels(pod: Obj) -> TemplateLabels:
    all_labels = pod["metadata"].get("labels") or {}
    return all_labels.get(HASH_LABEL, ""), all_labels.get(GENERATION_LABEL, "")


def template_generation(daemon_set: Obj) -> str:
    """Return the template generation for the pods' label; "" if the annotation is missing or not a number."""
    text: str = (daemon_set["metadata"].get("annotations") or {}).get(GENERATION_ANNOTATION, "")
    digits = text.removeprefix("-")
    return str(int(text)) if digits.isascii() and digits.isdigit() else ""


def is_updated(labels: TemplateLabels, revision_hash: str, generation: str) -> bool:
    """Whether a pod with these labels has the current template. Old pods have a generation instead of a hash."""
    return (revision_hash != "" and labels[0] == revision_hash) or (generation != "" and labels[1] == generation)
