"""The gate's rules for data: no action discards that of a primary, of a member that is ahead, or the only copy."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.objects import containers_in, name_of, namespace_of, status_of
from quorate.kube.pod import container_statuses, is_terminating, node_of
from quorate.model.application import Application, Decision
from quorate.model.discovery import application_of
from quorate.model.disruption import Disruption, disruptions_in
from quorate.model.evidence import Evidence
from quorate.model.fix import Action, Delete, Manual, ObjectRef, Patch, changes_template, value_at
from quorate.model.logs.messages import has_ended, messages_of
from quorate.model.storage.copies import Copies, logged_by
from quorate.model.upgrades.revisions import unsupported_successor
from quorate.model.wording import join_words
from quorate.model.workload import claims_of
from quorate.software.entry import catalogue
from quorate.software.servers import runs_one_of

NO_OTHER_COPY = Decision(
    False, "no other member is known to have all of the data", "Copy the volume, and find such a member, or a backup"
)
COMPARE_FIRST = "Copy its volume first, and let the owner of the data decide which copy counts"
CANNOT_WRITE = ("read-only-files", "disk-full", "disk-fails")
"""The kinds of log messages by which a server says that its volume takes no writes."""


def decisions(evidence: Evidence, actions: Sequence[Action]) -> Iterator[Decision]:
    """Yield a refusal for each way in which the actions may lose data, and a yes with a reason for each warning."""
    for action in actions:
        yield from _deleted_with_statefulset(evidence, action)
    wiped: dict[Application | None, list[str]] = defaultdict(list)
    for action in actions:
        for pod in _wiped_pods(evidence, action):
            wiped[_application_of_pod(evidence, pod)].append(pod.name)
    for application, names in wiped.items():
        yield _may_wipe(Copies(evidence, application), names) if application else NO_OTHER_COPY
    for disruption in disruptions_in(evidence, actions):
        for stopped in disruption.pods:
            yield from _released_claims(evidence, stopped)
            yield from _unsaved_writes(evidence, stopped)
            if _is_scale_down(disruption):  # To stop a member is the way to keep the data on its PVC as it is.
                yield from _last_copy_in_pod(evidence, stopped, disruption.pods)
            else:
                yield may_restart(evidence, stopped)
        if not any(map(changes_template, actions)):  # Otherwise the template that was held back is replaced.
            yield from _unsupported_versions(evidence, disruption)


def _unsupported_versions(evidence: Evidence, disruption: Disruption) -> Iterator[Decision]:
    are_replaced = disruption.is_rolling or disruption.obj["kind"] == "Pod"
    for pod in disruption.pods if are_replaced else ():
        if reason := unsupported_successor(evidence, pod, is_released=disruption.is_rolling):
            yield Decision(False, reason, "Correct the pod template first")


def _deleted_object(evidence: Evidence, action: Action) -> Obj | None:
    if isinstance(action, Delete) or (isinstance(action, Patch) and action.recreate):
        return evidence.get(action.ref.resource, action.ref.namespace, action.ref.name)
    return None


def _deleted_with_statefulset(evidence: Evidence, action: Action) -> Iterator[Decision]:
    obj = _deleted_object(evidence, action)
    if obj is None or not obj["spec"].get("volumeClaimTemplates"):
        return
    if value_at(obj, ("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted")) != "Delete":
        return
    reason = (
        f"deleting {ObjectRef.of(obj).argument} deletes its PVCs "
        "(persistentVolumeClaimRetentionPolicy.whenDeleted is Delete)"
    )
    match action:
        case Delete(orphan=True) | Patch(recreate="orphan"):
            yield Decision(True, f"without --cascade=orphan, {reason}")
        case _:
            yield Decision(False, reason, "Set whenDeleted to Retain first")


def _wiped_pods(evidence: Evidence, action: Action) -> list[ObjectRef]:
    """Return the pods whose data an action discards, also those of a StatefulSet that do not exist just now."""
    if isinstance(action, Manual) and action.wipes and action.ref is not None:
        return [action.ref]
    claim = _deleted_claim(evidence, action)
    if claim is None or status_of(claim).get("phase") in ("Pending", "Lost"):
        return []
    ref = ObjectRef.of(claim)
    users = {name_of(pod) for pod in evidence.list("pods", ref.namespace) if ref.name in claims_of(pod)}
    for owner in evidence.list("statefulsets.apps", ref.namespace):
        if application := application_of(evidence, owner):
            for template in owner["spec"].get("volumeClaimTemplates") or ():
                users.update(m.name for m in application.members if ref.name == f"{name_of(template)}-{m.name}")
    return [ObjectRef("Pod", ref.namespace, name) for name in sorted(users)]


def _deleted_claim(evidence: Evidence, action: Action) -> Obj | None:
    """Return the PVC that an action deletes, or whose PersistentVolume it deletes."""
    obj = _deleted_object(evidence, action)
    if obj is None or obj["kind"] == "PersistentVolumeClaim":
        return obj
    bound = obj["spec"].get("claimRef") or {}
    claim = evidence.get("persistentvolumeclaims", bound.get("namespace", ""), bound.get("name", ""))
    return claim if claim and claim["spec"].get("volumeName") == name_of(obj) else None


def _application_of_pod(evidence: Evidence, pod: ObjectRef) -> Application | None:
    owner = pod.name.rpartition("-")[0]
    obj = evidence.get("pods", pod.namespace, pod.name) or evidence.get("statefulsets.apps", pod.namespace, owner)
    return application_of(evidence, obj) if obj else None


def _may_wipe(copies: Copies, names: Sequence[str]) -> Decision:
    for name in names:
        if copies.is_ahead(name):
            return Decision(
                False, f"{name} is ahead of the group, and may have the only copy of some writes", COMPARE_FIRST
            )
    sources = copies.sources_for(names)
    for name in names:
        if copies.is_primary(name):
            instead = "Copy its volume, and find a replica that has all of the data to take over, or a backup"
            return Decision(False, f"{name} is the primary", instead)
        if sources and all(copies.may_have_started_empty(source, name) for source in sources):
            reason = f"{join_words(sources)} may have started empty (see the ages of the PVCs), so {name} may have the only copy"
            return Decision(False, reason, COMPARE_FIRST)
    return Decision(True) if sources else NO_OTHER_COPY


def _released_claims(evidence: Evidence, pod: Obj) -> Iterator[Decision]:
    """A deleted PVC stays only while a scheduled pod uses it, so the end of that pod discards the data."""
    for name in claims_of(pod) if node_of(pod) else ():
        claim = evidence.get("persistentvolumeclaims", namespace_of(pod), name)
        if claim is None or not is_terminating(claim):
            continue
        volume = evidence.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
        if value_at(volume, ("spec", "persistentVolumeReclaimPolicy")) == "Retain":
            continue
        application = application_of(evidence, pod)
        if application is None or not _may_wipe(Copies(evidence, application), [name_of(pod)]):
            reason = f"PVC {name} is being deleted, and its data goes as soon as {name_of(pod)} ends"
            yield Decision(False, reason, "Set the reclaim policy of its volume to Retain first")


def _last_copy_in_pod(evidence: Evidence, pod: Obj, stopped: Sequence[Obj]) -> Iterator[Decision]:
    """Without lasting volumes, the data stays only while some member does."""
    application = application_of(evidence, pod) if node_of(pod) else None
    if application is None or not application.holds_data or application.has_volumes:
        return
    with_data = {member.name for member in application.members if not member.arbiter}
    holders = {name_of(one) for member, one in application.pods.items() if member in with_data}
    if name_of(pod) in holders and holders <= set(map(name_of, stopped)):
        reason = f"the data of {name_of(pod)} is on no volume that outlives the pod, and a scale-down deletes it"
        yield Decision(False, reason, "Copy the data out of the pod first, and work on that copy")


def _unsaved_writes(evidence: Evidence, pod: Obj) -> Iterator[Decision]:
    """A server that keeps its data in memory takes the newest writes with it if it cannot save them."""
    if not _fails_to_save(evidence, pod):
        return
    application = application_of(evidence, pod)
    if application is None or not application.holds_data:
        return
    name = name_of(pod)
    copies = Copies(evidence, application)
    if copies.is_primary(name) or not copies.sources_for([name]):
        reason = f"{name} cannot save its data, and a restart loses what was written since the last save"
        yield Decision(False, reason, "First copy the data from the running server, or let a replica take over")


def _fails_to_save(evidence: Evidence, pod: Obj) -> bool:
    running = {status.get("name") for status in container_statuses(pod) if "running" in (status.get("state") or {})}
    in_memory = [entry for entry in catalogue().values() if entry.storage.save]
    for container in containers_in(pod["spec"]):
        if container["name"] in running and any(runs_one_of(container, entry.images) for entry in in_memory):
            messages = messages_of(evidence, pod, container["name"])
            if any(message.kind in CANNOT_WRITE and not has_ended(message, evidence.now) for message in messages):
                return True
    return False


def _is_scale_down(disruption: Disruption) -> bool:
    action = disruption.action
    return isinstance(action, Patch) and value_at(action.body, ("spec", "replicas")) is not None


def may_restart(evidence: Evidence, pod: Obj) -> Decision:
    """Decide whether a failing pod may be restarted. That takes nothing from the quorum, but can still cost writes."""
    application = None if is_healthy(pod) else application_of(evidence, pod)
    if application is None or not application.holds_data:
        return Decision(True)
    name = name_of(pod)
    if application.is_single:
        sources = {source for volume in pod["spec"].get("volumes") or () for source in volume}
        if "emptyDir" in sources and not application.has_volumes:
            return Decision(True, f"{name} has no PVC: the data in its emptyDir goes with the pod")
        if "ephemeral" in sources and not application.has_volumes:
            return Decision(True, f"{name} has no lasting PVC: the data in its ephemeral volume goes with the pod")
        return Decision(True)
    copies = Copies(evidence, application)
    if copies.is_ahead(name):
        return Decision(
            False, f"{name} is ahead of the group, and its next start can overwrite the newest data", COMPARE_FIRST
        )
    is_full = any(message.kind == "disk-full" for message in logged_by(evidence, pod))
    if is_full and application.has_failover and copies.is_primary(name):
        # Seen with CloudNativePG 1.30.0: it waits for a primary whose volume is full, but not for a deleted one.
        reason = f"{name} is the primary and has run out of space: a failover would lose the writes that only it has"
        return Decision(False, reason, "Give it space, and let it start by itself")
    return Decision(True)
