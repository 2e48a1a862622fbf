"""The manifests of a rehearsal, and checks of them before they are created."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.drills.ports import RehearsalError
from quorate.kube.api_resources import built_in_resources, by_kind
from quorate.kube.decode import DecodeError, decode
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.strings import strings_in
from quorate.model.references import identity_namespace
from quorate.simulator.runtime.plan import Obj

AUTOSCALERS = frozenset({"HorizontalPodAutoscaler"})
"""Kinds that are skipped because they would change the number of members during a drill."""
CREATED_FIRST = ("Namespace", "CustomResourceDefinition")
"""Kinds that other objects require, in the order in which they are created."""
HELM_HOOK = "helm.sh/hook"
PLACEHOLDER = lazy_regex(r"\S*(?:\$\{\w+\}|\{\{.*\}\})\S*")
"""A value that other tools replace; no script, which may have variables."""


@dataclass(frozen=True, slots=True)
class Manifest:
    """One object and its place, e.g. "etcd.yaml:29"."""

    source: str
    obj: Obj


def is_helm_test(manifest: Manifest) -> bool:
    """Whether `helm install` leaves the object out because it belongs to the chart's tests."""
    annotations = manifest.obj["metadata"].get("annotations")
    if not isinstance(annotations, dict):  # the API server reports what is wrong
        return False
    hooks = str(annotations.get(HELM_HOOK) or "").split(",")
    return any(h.strip().startswith("test") for h in hooks)


def latest(manifests: Sequence[Manifest]) -> tuple[list[Manifest], list[str]]:
    """Return (one manifest for each object, at most one warning). Of several, the last one counts, as for `kubectl apply`."""
    by_object: dict[tuple[str, ...], Manifest] = {}
    replaced: dict[tuple[str, ...], list[str]] = {}
    for manifest in manifests:
        obj = manifest.obj
        name = str(obj["metadata"].get("name") or manifest.source)  # generateName: each is an object of its own
        namespace = str(identity_namespace(obj))  # the API server reports a wrong type
        key = (obj["apiVersion"].rpartition("/")[0], obj["kind"], namespace, name)
        old = by_object.pop(key, None)
        is_same = old is not None and obj["metadata"].get("uid", "") == old.obj["metadata"].get("uid")
        if old is not None and not is_same:  # an export may contain an object several times
            replaced.setdefault(key, []).append(old.source)
        by_object[key] = manifest
    if not replaced:
        return list(by_object.values()), []
    choices = [
        f"{key[1]} {key[3]} of {by_object[key].source}, not {sources[0] if len(sources) == 1 else f'{len(sources)} others'}"
        for key, sources in replaced.items()
    ]
    return list(by_object.values()), [f"of objects with the same name the last one counts: {'; '.join(choices)}"]


def is_custom(obj: Obj) -> bool:
    """Whether the object's group is not one of Kubernetes."""
    group = obj["apiVersion"].rpartition("/")[0]
    return "." in group and not group.endswith(".k8s.io")


def in_creation_order(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Sort the kinds that others require first; keep the order of the rest."""
    return sorted(manifests, key=_creation_order)


def _creation_order(manifest: Manifest) -> int:
    kind = manifest.obj["kind"]
    return CREATED_FIRST.index(kind) if kind in CREATED_FIRST else len(CREATED_FIRST)


def not_served_warning(manifest: Manifest) -> str:
    """Return the warning for an object whose apiVersion and kind the API server does not serve."""
    obj = manifest.obj
    group = obj["apiVersion"].rpartition("/")[0]
    # Workloads and ingresses were once in the group "extensions".
    served = [r.api_version for r in built_in_resources() if r.kind == obj["kind"] and group in (r.group, "extensions")]
    reason = (
        f"{obj['apiVersion']} is no longer served, use {served[0]}"
        if served
        else f"{obj['apiVersion']} is not supported"
    )
    return f"{manifest.source}: {obj['kind']} {name_of(obj)} is skipped: {reason}"


def placeholder_hint(obj: Obj) -> str:
    """Return what to do about the first value that other tools should have replaced, such as "${REPLICAS}"; "" without one."""
    found = next(filter(PLACEHOLDER.fullmatch, strings_in(obj)), "")
    command = "helm template CHART" if "{{" in found else "envsubst < FILE"
    return f" ({found} is a placeholder: {command} | quorate rehearse -)" if found else ""


def check_fields(manifest: Manifest) -> None:
    """Raise RehearsalError if the object has fields that its kind does not have, as `kubectl apply` refuses them."""
    resource = by_kind(manifest.obj["apiVersion"], manifest.obj["kind"])
    if resource is None:
        return
    try:
        unknown = decode(resource, manifest.obj).unknown
    except DecodeError as error:
        raise RehearsalError(f"{manifest.source}: {error}") from None
    if unknown:
        obj = manifest.obj
        raise RehearsalError(f"{manifest.source}: {obj['kind']} {name_of(obj)}: {', '.join(unknown)}")


def name_of(obj: Obj) -> str:
    meta = obj["metadata"]
    return str(meta.get("name") or meta.get("generateName"))
