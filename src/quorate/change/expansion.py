"""Expand the PVCs of a StatefulSet one at a time, and lower a request that the driver has refused."""

from collections.abc import Mapping

from quorate.engine.steps import Do, Wait
from quorate.engine.view import SetView
from quorate.engine.waits import expands_only_offline
from quorate.kube import Obj
from quorate.kube.claims import actual_storage, can_lower_request, is_expansion_infeasible, requested_storage
from quorate.kube.clock import MINUTE
from quorate.kube.objects import field_at, has_condition, name_of, status_of
from quorate.kube.quantity import compare
from quorate.model.command import describe, quorate


def next_step(view: SetView, sizes: Mapping[str, str]) -> Do | Wait | None:
    """Return the next step towards these sizes, which are by claim template; None when all PVCs have them."""
    members = [(ordinal, template) for ordinal in reversed(view.members) for template in sizes]
    # A mistaken request goes first: the driver retries it, and could not take a success back.
    for ordinal, template in members:
        claim = view.claim(template, ordinal)
        if claim is not None and can_lower_request(claim, sizes[template]):
            return _request(f"lower the request of PVC {name_of(claim)} to {sizes[template]}", claim, sizes[template])
    steps = (_expand(view, ordinal, template, sizes[template]) for ordinal, template in members)
    return next((step for step in steps if step is not None), None)


def _expand(view: SetView, ordinal: int, template: str, size: str) -> Do | Wait | None:
    claim = view.claim(template, ordinal)
    if claim is None:
        return None
    name = name_of(claim)
    is_bound = status_of(claim).get("phase") == "Bound"
    if compare(requested_storage(claim), size) < 0:
        if is_bound:
            return _request(f"expand PVC {name} to {size}", claim, size)
        return Wait(f"until PVC {name} is Bound", hint=view.diagnose_hint(ordinal), about=(claim,))
    if not is_bound or compare(actual_storage(claim), size) >= 0:
        return None
    hint = _remediation(view, claim, template, view.members[ordinal])
    return Wait(f"until the volume of {name} has {size}", 15 * MINUTE, hint, about=(claim,))


def _request(summary: str, claim: Obj, size: str) -> Do:
    return Do.patch(
        summary, claim, {"spec": {"resources": {"requests": {"storage": size}}}}, irreversible="a volume cannot shrink"
    )


def _remediation(view: SetView, claim: Obj, template: str, pod: str) -> str:
    """Return what the user can do about an expansion that does not end."""
    resize = quorate("resize", view.ref.argument, n=view.namespace)
    if is_expansion_infeasible(claim) and has_condition(claim, "ControllerResizeError"):
        lower = resize.followed_by("--storage", f"{template}=SIZE")
        return f"to lower the request, abort and choose a size above {actual_storage(claim)} that the driver accepts: {lower}"
    if expands_only_offline(claim):
        move = resize.followed_by(
            "--storage", f"{template}={requested_storage(claim)}", "--storage-class", f"{template}=CLASS"
        )
        deletes = field_at(view.obj, "spec", "persistentVolumeClaimRetentionPolicy").get("whenScaled") == "Delete"
        scaled = "would delete the PVC (whenScaled: Delete)" if deletes else "lets it grow, but is downtime"
        return (
            f"the driver expands only offline. Deleting {pod} does not help, as it is replaced at once, and a scale-down "
            f"{scaled}. To copy one member at a time to a larger volume, abort and name another StorageClass, which may "
            f"be a copy of this one: {move}"
        )
    if has_condition(claim, "FileSystemResizePending"):
        restart = quorate("rollout", "restart", view.ref.argument, n=view.namespace)
        return (
            f"the disk is expanded, and its file system grows when {pod} mounts it next (FileSystemResizePending). "
            f"If the pod runs, abort, and repeat the resize after: {restart}"
        )
    events = f"see its events: {describe('pvc', name_of(claim), n=view.namespace)}"
    return (
        events if has_condition(claim, "Resizing") else f"the driver's resizer has not begun, and may be down; {events}"
    )
