"""Claims that a pod template names, so that all its pods share them, but that only one node can attach."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.placement.live_nodes import has_nodes, usable_nodes
from quorate.audit.placement.spread_rules import REQUIRED
from quorate.audit.resources import CLAIMS, CLASSES
from quorate.audit.trial import Trial
from quorate.checks._new_cluster import NewCluster
from quorate.drills.pod_data import hosts_of_volume
from quorate.kube import Obj
from quorate.kube.attachments import CSI_DRIVERS, driver_of
from quorate.kube.claims import storage_class_name
from quorate.kube.node_labels import HOSTNAME
from quorate.kube.pod import is_ready
from quorate.kube.selectors import matches
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Edit, ObjectRef
from quorate.model.workload import named_claims

TEMPLATE_FIELDS = ("accessModes", "storageClassName", "volumeMode", "resources")
SEVERAL_NODES = frozenset({"ReadWriteMany", "ReadOnlyMany"})


def one_node_claims(workload: AuditedWorkload) -> dict[str, Obj]:
    """Return them by the names of their volumes; none if ready pods on several nodes show that the storage allows it."""
    if len({p["spec"].get("nodeName") for p in workload.pods if is_ready(p)}) > 1:
        return {}
    # A claim template takes the place of a volume with its name.
    replaced = {t["metadata"]["name"] for t in workload.obj["spec"].get("volumeClaimTemplates") or ()}
    found = {}
    for volume in (v for v in workload.pod_spec.get("volumes") or () if v["name"] not in replaced):
        claim = workload.scope.get(CLAIMS, (volume.get("persistentVolumeClaim") or {}).get("claimName") or "")
        modes = (claim or {}).get("spec", {}).get("accessModes")
        if claim is None or not modes or not SEVERAL_NODES.isdisjoint(modes):
            continue
        if is_for_one_pod(claim) or not _is_file_share(workload, claim):
            found[volume["name"]] = claim
    return found


def unread_claims(workload: AuditedWorkload) -> Iterator[Finding]:
    scope = workload.scope
    if any(named_claims(workload.obj)) and not scope.was_read(CLAIMS):
        yield replace(scope.unread(CLAIMS), subject=workload.ref)


def access_mode(claim: Obj) -> str:
    return str(claim["spec"]["accessModes"][0])


def is_for_one_pod(claim: Obj) -> bool:
    return access_mode(claim) == "ReadWriteOncePod"


def _is_file_share(workload: AuditedWorkload, claim: Obj) -> bool:
    """Whether its volume is not attached. Nothing then enforces ReadWriteOnce."""
    scope, volume = workload.scope, workload.scope.volume_of(claim)
    if volume is not None and ("nfs" in volume["spec"] or "cephfs" in volume["spec"]):
        return True
    provisioner = (scope.get(CLASSES, storage_class_name(claim)) or {}).get("provisioner") or ""
    driver = scope.get(CSI_DRIVERS, driver_of(volume) if volume is not None else provisioner)
    return driver is not None and (driver.get("spec") or {}).get("attachRequired") is False


def is_pinned(workload: AuditedWorkload, claim: Obj) -> bool:
    """Whether all its pods must run on one node, where they can share the claim."""
    spec, volume = workload.pod_spec, workload.scope.volume_of(claim)
    if is_for_one_pod(claim):
        return False
    if spec.get("nodeName") or HOSTNAME in (spec.get("nodeSelector") or {}):
        return True
    if volume is not None and len(hosts_of_volume(volume)) == 1:
        return True
    affinity = spec.get("affinity") or {}
    nodes = {"spec": {"nodeAffinity": {"required": (affinity.get("nodeAffinity") or {}).get(REQUIRED)}}}
    together = (t for t in (affinity.get("podAffinity") or {}).get(REQUIRED) or () if t.get("topologyKey") == HOSTNAME)
    return len(hosts_of_volume(nodes)) == 1 or any(
        matches(t.get("labelSelector"), workload.pod_labels) for t in together
    )


def other_users(workload: AuditedWorkload, claim: Obj) -> list[AuditedWorkload]:
    """Return the other workloads that mount the claim, unless something may keep them on one node with this one."""
    scope, name = workload.scope, claim["metadata"]["name"]
    others = [w for w in scope.workloads if w is not workload and w.replicas and name in named_claims(w.obj)]
    if not others or (has_nodes(scope) and len(usable_nodes(scope, workload.pod_spec)) < 2):
        return []
    users = (workload, *others)
    has_affinity = any(((w.pod_spec.get("affinity") or {}).get("podAffinity") or {}).get(REQUIRED) for w in users)
    nodes = {p["spec"].get("nodeName") for w in users for p in w.pods if is_ready(p)}
    return [] if has_affinity or len(nodes) > 1 or all(is_pinned(w, claim) for w in users) else others


def with_claim_templates(stateful_set: Obj, claims: Mapping[str, Obj]) -> Obj:
    """Return the StatefulSet with templates like these claims in place of the volumes with these names."""
    spec = stateful_set["spec"]
    volumes = [v for v in spec["template"]["spec"].get("volumes") or () if v["name"] not in claims]
    pod_spec = {k: v for k, v in {**spec["template"]["spec"], "volumes": volumes}.items() if k != "volumes" or v}
    added = (
        {"metadata": {"name": name}, "spec": {k: v for k, v in claim["spec"].items() if k in TEMPLATE_FIELDS}}
        for name, claim in claims.items()
    )
    fields = {
        "template": {**spec["template"], "spec": pod_spec},
        "volumeClaimTemplates": [*(spec.get("volumeClaimTemplates") or ()), *added],
    }
    return {**stateful_set, "spec": {**spec, **fields}}


def replaced_objects(trial: Trial, change: Edit) -> tuple[Obj, ...]:
    """Return the objects with a change that may put a StatefulSet in the place of a Deployment."""
    assert change.old is not None
    return tuple(change.new if ObjectRef.of(o) == ObjectRef.of(change.old) else o for o in trial.objects)


def play_first_start(change: Edit, trial: Trial) -> Simulated:
    """Start the pods on volumes that one node attaches at a time; then with the change, which gives each a volume of its own."""
    before = NewCluster(trial, trial.objects, attaches=True)
    waiting = {p["metadata"]["name"] for p in before.pods if not is_ready(p)}
    if before.ready == before.replicas:
        return refuted("all members start", "first-start", "pass", "pass")
    events = before.world.reader.list("events", before.namespace)
    warnings = (e["message"] for e in events if e["type"] == "Warning" and e["involvedObject"]["name"] in waiting)
    reason = next((m for m in warnings if "Multi-Attach" in m or "ReadWriteOncePod" in m), "")
    after = NewCluster(trial, replaced_objects(trial, change), attaches=True)
    if not reason:
        after.require_ready()
    helps = after.ready == after.replicas
    text = f"{before.ready} of {before.replicas} start: the next cannot attach the volume"
    return Simulated(text, "first-start", "never ends", "pass" if helps else "never ends", reason, helps)
