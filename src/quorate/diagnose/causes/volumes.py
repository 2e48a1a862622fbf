"""One walk from a pod to its data, which stops at the first broken link. Each rule on the way is a cause."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.causes import Cause, attachments, claims
from quorate.diagnose.hypothesis import Depth, Hypothesis, Phase
from quorate.diagnose.storage import VolumePath, volume_paths
from quorate.model.wording import some

Rule = Callable[[VolumePath], Hypothesis | None]

WALK: tuple[tuple[Rule, str, Phase, Depth], ...] = (
    (claims.claim_missing, "PVC not found", "scheduling", "mechanism"),
    (claims.claim_lost, "A PVC has lost its volume", "scheduling", "reason"),
    (claims.claim_terminating, "A PVC is being deleted", "scheduling", "reason"),
    (claims.claim_outdated, "The PVC spec is outdated", "scheduling", "reason"),
    (claims.no_matching_volume, "No PersistentVolume matches the PVC", "scheduling", "reason"),
    (claims.storage_class_missing, "The storage class does not exist", "scheduling", "reason"),
    (claims.storage_class_unset, "The PVC has no storage class, so no volume is provisioned", "scheduling", "reason"),
    (claims.provisioning_failed, "Volume provisioning failed", "scheduling", "mechanism"),
    (claims.storage_capacity, "No node has enough free storage", "scheduling", "reason"),
    (claims.provisioner_silent, "The storage provisioner does not respond", "scheduling", "mechanism"),
    (claims.claim_pending, "A PVC is not bound", "scheduling", "symptom"),
    (attachments.volume_in_use, "Another pod uses the PVC", "scheduling", "reason"),
    (
        attachments.volume_multi_attach,
        "Multi-Attach error: the volume is still attached to another node",
        "start",
        "reason",
    ),
    (attachments.volume_attach_failed, "The volume cannot be attached", "start", "mechanism"),
    (attachments.slow_ownership, "A recursive volume ownership change is slow", "start", "reason"),
    (attachments.mount_failed, "The volume cannot be mounted", "start", "mechanism"),
    (claims.volume_resize_pending, "A PVC expansion is pending", "upkeep", "reason"),
)
NEEDS = ("pods", "events", "persistentvolumeclaims")
ALSO_NEEDS = {
    claims.__name__: ("persistentvolumes", "storageclasses", "csidrivers", "csistoragecapacities"),
    attachments.__name__: ("volumeattachments",),
}


@per_case
def _broken_links(case: Case) -> list[tuple[Rule, VolumePath, Hypothesis]]:
    """Return the first rule that fits each path."""
    found = (next(((rule, path, f) for rule, *_ in WALK if (f := rule(path))), None) for path in volume_paths(case))
    return [link for link in found if link is not None]


def _detect(rule: Rule, case: Case) -> Hypothesis | None:
    """Return the finding for the first path that breaks at this rule, with the objects of the others."""
    broken = [(path, finding) for at, path, finding in _broken_links(case) if at is rule]
    if not broken:
        return None
    first = broken[0][1]
    others = [path.name for path, finding in broken[1:] if path.label in finding.objects]
    return replace(
        first,
        sentence=first.sentence + (f" (also {some(others, 3)})" if others else ""),
        objects=tuple(dict.fromkeys(label for _, finding in broken for label in finding.objects)),
    )


def _cause(rule: Rule, title: str, phase: Phase, depth: Depth) -> Cause:
    detect = partial(_detect, rule)
    detect.__doc__ = rule.__doc__
    return Cause(rule.__name__.replace("_", "-"), title, (*NEEDS, *ALSO_NEEDS[rule.__module__]), phase, depth, detect)


CAUSES = tuple(_cause(*row) for row in WALK)
