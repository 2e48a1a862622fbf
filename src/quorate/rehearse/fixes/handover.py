"""Move the leadership before a member stops, for software whose planned stop costs as much time as a crash."""

from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.model.workload import title_of
from quorate.rehearse.fixes import Fix, ManifestChange, application_at, change_pod_spec, snippet_of

RANK = 0
HOOK_SECONDS = 20
"""The hook gives up after this time. A takeover takes less than a second, longer if no copy is ready for it."""
GRACE_PERIOD = 30
"""Seconds for the hook and the stop of the server; also what Kubernetes grants by default."""


def propose(manifests: tuple[Manifest, ...], position: int) -> Fix | None:
    stateful_set = manifests[position].obj
    spec = application_at(manifests, position)
    if spec is None or not spec.can_take_over or spec.recognised.hands_over:
        return None
    hook = spec.software.failover.switchover_hook
    pod_spec = stateful_set["spec"]["template"]["spec"]
    container = main_container(stateful_set)
    if not hook.script or spec.recognised.found(hook.unless) or (container.get("lifecycle") or {}).get("preStop"):
        return None
    command = ["timeout", str(HOOK_SECONDS), "sh", "-c", hook.script]
    lifecycle: Obj = {"preStop": {"exec": {"command": command}}}
    changed = {**container, "lifecycle": {**(container.get("lifecycle") or {}), **lifecycle}}
    grace: Obj = {}
    if (pod_spec.get("terminationGracePeriodSeconds") or GRACE_PERIOD) < GRACE_PERIOD:
        grace = {"terminationGracePeriodSeconds": GRACE_PERIOD}
    containers = [changed if c is container else c for c in pod_spec["containers"]]
    new = change_pod_spec(position, stateful_set, {**grace, "containers": containers}).new
    fields = {**grace, "containers": [{"name": container["name"], "lifecycle": lifecycle}]}
    snippet = snippet_of(stateful_set, {"spec": {"template": {"spec": fields}}})
    return Fix(
        "handover",
        RANK,
        title_of(stateful_set),
        f"Let a member of {spec.name} hand over before it stops",
        f"{spec.software.name} notices a planned stop no sooner than a crash",
        (ManifestChange(position, new, snippet),),
    )
