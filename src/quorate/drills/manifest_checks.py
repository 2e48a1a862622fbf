"""Checks of manifests before a drill creates them, and the order in which it does."""

from collections.abc import Sequence

from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.kube.api_resources import built_in_resources, by_kind
from quorate.kube.decode import DecodeError, decode
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import strings_in
from quorate.model.manifests import Manifest, name_of

AUTOSCALERS = frozenset({"HorizontalPodAutoscaler"})
"""Kinds that are skipped because they would change the number of members during a drill."""
CREATED_FIRST = ("Namespace", "CustomResourceDefinition")
"""Kinds that other objects require, in the order in which they are created."""
PLACEHOLDER = lazy_regex(r"\S*(?:\$\{\w+\}|\{\{.*\}\})\S*")
"""A value that other tools replace; no script, which may have variables."""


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
