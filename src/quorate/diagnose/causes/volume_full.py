"""The volume (or the node's disk) is full."""

from typing import Any

from quorate.diagnose.called_server import label_of, server_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    advice_of,
    assess,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.diagnose.steps import doubled_size, expansion
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.pod import claim_names
from quorate.kube.quantity import compare
from quorate.model.command import describe, get
from quorate.model.fix import Fix, ObjectRef, Remedy
from quorate.software.servers import runs_one_of

Obj = dict[str, Any]

ID = "volume-full"
TITLE = "The volume is full"
NEEDS = ("pods", "persistentvolumeclaims", "storageclasses.storage.k8s.io")
EXPLAINS = (
    "data-corrupt",
    "crash-application",
    "crash-signal",
    "not-ready",
    "progress-deadline",
    "unhealthy-surge",
    "volume-permission",
    "logged-error",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "disk-full")
    if problem is None:
        return None
    servers = problem.message.phrase.servers
    if problem.is_running and servers and not runs_one_of(problem.spec, servers):
        return _server_full(case, problem)
    mount, claims = problem.volume_at(problem.named("file")), claim_names(problem.first.pod)
    if mount is not None:
        claims = [str(mount[1]["persistentVolumeClaim"]["claimName"])] if mount[1].get("persistentVolumeClaim") else []
    if not claims and mount is None and problem.first.reason == "Evicted":
        return None  # The node had no room left.
    if not claims:
        return _disk_full(case, problem, mount[0] if mount is not None else "")
    claim = case.evidence.get("persistentvolumeclaims", case.namespace, claims[0])
    size = f" ({claims[0]}, {requested_storage(claim)})" if claim is not None else ""
    storage_class = (
        case.evidence.get("storageclasses.storage.k8s.io", "", storage_class_name(claim)) if claim is not None else None
    )
    sentence = f"{state_of_pods(problem)}: its volume{size} is full: {problem.message.text}"
    # Of a live cluster the class is only read with --fix.
    may_grow = storage_class is None or storage_class.get("allowVolumeExpansion")
    to_set = (f"size={doubled_size(claim)}",) if claim is not None and may_grow else None
    advice = Fix(
        f"Free space on it{', or expand the claim' if claim is not None else ''}{_condition(storage_class)}",
        (
            *dict.fromkeys(c for full in _of_all_pods(case, problem, claim) for c in expansion(full, storage_class)),
            log_command(case, problem),
        ),
        "a claim cannot shrink again; the template of the StatefulSet keeps the old size",
        (Remedy("expand", f"PersistentVolumeClaim/{claims[0]}", to_set=to_set),),
    )
    if claim is not None and (enlarged := _enlarged_since(case, claim, problem)):
        sentence = f"{state_of_pods(problem)}: its volume was full, and {enlarged}: {problem.message.text}"
        advice = Fix(
            "Do not enlarge it again yet: see whether the error comes back at the new size. "
            "A container that crashes is started again within five minutes",
            (describe("pvc", claims[0], n=case.namespace), log_command(case, problem)),
        )
    return assess(case, problem).finding(
        ID, TITLE, sentence, objects=[*problem.labels, f"PersistentVolumeClaim/{claims[0]}"], advice=advice
    )


def _enlarged_since(case: Case, claim: Obj, problem: LoggedProblem) -> str:
    """Say that the claim grows, or has grown since the complaint; "" if not. To double it again could not be taken back."""
    name, size, logged_at = claim["metadata"]["name"], requested_storage(claim), problem.message.at
    if any(requested_storage(other) != size for other in _of_all_pods(case, problem, claim)):
        return ""  # Those of other members still need it.
    capacity = ((claim.get("status") or {}).get("capacity") or {}).get("storage")
    if capacity and compare(capacity, size) < 0:
        return f"{name} has not yet grown from {capacity} to {size}"
    grown = case.events_of(claim, "FileSystemResizeSuccessful", "VolumeResizeSuccessful")
    return f"{name} has grown to {size} since" if grown and logged_at is not None and grown[-1].last > logged_at else ""


def _of_all_pods(case: Case, problem: LoggedProblem, claim: Obj | None) -> list[Obj]:
    """Return the claim, and those in its place in the other pods that say the same."""
    if claim is None:
        return []
    place = claim_names(problem.first.pod).index(claim["metadata"]["name"])
    names = (name for pod in problem.pods for name in claim_names(pod.pod)[place : place + 1])
    return [c for name in names if (c := case.evidence.get("persistentvolumeclaims", case.namespace, name)) is not None]


def _server_full(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Assess the complaint of a client: not its own disk is full, but that of the server."""
    server = server_of(case, problem.message)
    who = f"{problem.message.phrase.software}{f' ({label_of(server)})' if server is not None else ''}"
    return assess(case, problem).finding(
        ID,
        "The disk of a server that it calls is full",
        f"{state_of_pods(problem)}: the disk of {who} is full: {problem.message.text}",
        objects=[*problem.labels, case.label],
        advice=Fix("Free space on the volume of the server, or expand its claim", (log_command(case, problem),)),
        suspect=ObjectRef.of(server) if server is not None else None,
    )


def _disk_full(case: Case, problem: LoggedProblem, mount: str) -> Hypothesis | None:
    """Assess a full emptyDir, or the disk of the node, on which containers write what is in no volume."""
    where = f"the volume at {mount}" if mount else f"the disk of {problem.first.node or 'its node'}"
    if not problem.spec.get("image"):  # then its volumes are not known
        where = problem.named("file") or "its disk"
    if not problem.spec.get("image") or problem.message.phrase.servers:
        summary = "Enlarge the claim that is mounted there, or free space with the means of the application. Delete none of its files by hand"
        advice = advice_of(problem, summary, get("pvc", n=case.namespace), log_command(case, problem))
    else:
        summary = "Let it write less there, or mount a claim or a larger emptyDir where it writes"
        advice = Fix(summary, (log_command(case, problem), describe("node", problem.first.node)))
    sentence = sentence_of(problem, f"{state_of_pods(problem)}: {where} is full: {problem.message.text}")
    return assess(case, problem).finding(
        ID, title_of(problem, TITLE), sentence, objects=[*problem.labels, case.label], advice=advice
    )


def _condition(storage_class: Obj | None) -> str:
    """Say on what the expansion depends."""
    if storage_class is None:
        return ""
    if storage_class.get("allowVolumeExpansion"):
        return ", which its class allows"
    return (
        f". Its class {storage_class['metadata']['name']} does not allow that: if its driver can expand volumes, allow it there first. "
        "Otherwise the data has to move to a larger volume"
    )
