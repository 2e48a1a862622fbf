"""Explains why a StatefulSet is not ready, mostly with the warnings among its events."""

from collections.abc import Iterable

from quorate.drills.simulated_application import SimulatedApplication
from quorate.kube import Obj
from quorate.kube.pod import is_ready
from quorate.model.redaction import redact
from quorate.model.wording import join_words
from quorate.model.workload import claims_of

SCHEDULER_DETAILS = (". no new claims to deallocate", " preemption: ", " Preemption ", ", preemption: ")
"""Text after which the scheduler's message no longer gives the reason."""
MAX_LENGTH = 300


def not_ready_reason(application: SimulatedApplication) -> str:
    """Return the reason for the first pod that is not ready, else for the StatefulSet, its claims or its members."""
    world, workload = application.world, application.workload
    pods = application.member_pods()
    stateful_set = world.reader.get(workload.resource, workload.namespace, workload.name)
    if stateful_set is None:
        return f"{workload.kind} {workload.title} does not exist any more"
    if waiting := application.waiting_for_person():
        return (
            f"{join_words(waiting)} {'waits' if len(waiting) == 1 else 'wait'} for a person: {application.manual_step}"
        )
    if application.members_isolated:
        return (
            f"the members cannot find each other: Service {workload.service} publishes only ready members, "
            "and none is ready (publishNotReadyAddresses)"
        )
    warnings = [e for e in world.reader.list("events", workload.namespace) if e.get("type") == "Warning"]
    # Members may wait for one that has no node.
    further = [p for _, p in application.further_pods()]
    not_ready = sorted(
        (p for p in (*dict(sorted(pods.items())).values(), *further) if not is_ready(p)), key=_is_scheduled
    )
    for pod in not_ready:
        if owner := application.locked_out_by(pod):
            return f"Pod {pod['metadata']['name']} cannot start, as {owner} still runs on the data of claim {workload.shared_claim}"
    for obj in (*not_ready, stateful_set):
        message = _last_warning(warnings, obj)
        if message.startswith(("FailedAttachVolume", "FailedMount")):
            own = {p["metadata"]["name"] for p in (*pods.values(), *further)}
            others = (p for p in world.reader.list("pods", workload.namespace) if p["metadata"]["name"] not in own)
            message = _volume_in_use(obj, others) or message
        if message:
            return f"{obj['kind']} {obj['metadata']['name']}: {message}"
    message = _last_claim_warning(warnings, application)
    if message:
        return message
    if not_ready:
        phase = (not_ready[0].get("status") or {}).get("phase", "Pending")
        return f"Pod {not_ready[0]['metadata']['name']} is {phase} and not ready, and no event gives a reason"
    not_serving = [name for name in pods if not application.serves(name)]
    if not_serving:
        return f"{not_serving[0]} runs, but does not serve"
    return f"{len(pods)} of {len(application.members)} pods exist, and no event gives a reason"


def _is_scheduled(pod: Obj) -> bool:
    return bool(pod["spec"].get("nodeName"))


def _last_warning(warnings: list[Obj], obj: Obj) -> str:
    own = [e for e in warnings if e["involvedObject"].get("uid") == obj["metadata"]["uid"]]
    if obj["kind"] == "Pod" and _is_scheduled(obj):
        own = [e for e in own if e["reason"] != "FailedScheduling"]  # it has a node now
    own = [e for e in own if not e["message"].endswith("context deadline exceeded")] or own  # it does not say why
    if not own:
        return ""
    last = max(own, key=_last_seen)
    return f"{last['reason']}: {shorten(last['message'])}"


def _volume_in_use(pod: Obj, strangers: Iterable[Obj]) -> str:
    """Return which claim of the pod another workload uses on another node; "" if none. Events may name pods that have gone."""
    for other in strangers:
        used = set(claims_of(pod)).intersection(claims_of(other))
        if used and other["spec"].get("nodeName") != pod["spec"].get("nodeName"):
            return (
                f"it waits for the volume of claim {min(used)}, which {other['metadata']['name']} uses on another node"
            )
    return ""


def _last_claim_warning(warnings: list[Obj], application: SimulatedApplication) -> str:
    workload = application.workload
    names = {f"{template}-{workload.pod_name(o)}" for template in workload.claim_templates for o in workload.ordinals}
    own = [
        e
        for e in warnings
        if e["involvedObject"].get("kind") == "PersistentVolumeClaim" and e["involvedObject"]["name"] in names
    ]
    if not own:
        return ""
    last = max(own, key=_last_seen)
    return f"PersistentVolumeClaim {last['involvedObject']['name']}: {last['reason']}: {shorten(last['message'])}"


def shorten(message: str) -> str:
    """Return the message on one line, without the scheduler's details about preemption."""
    text = " ".join(redact(message).split())
    for start in SCHEDULER_DETAILS:
        text = text.split(start)[0]
    text = text.rstrip(".,: ")
    return text if len(text) <= MAX_LENGTH else text[: MAX_LENGTH - 4] + " ..."


def _last_seen(event: Obj) -> str:
    series = event.get("series") or {}
    return str(series.get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime") or "")
