"""The checklist in an incident, filled in from a diagnosis: symptoms, events, volumes, leader and quorum, and what to do."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.audit.checklist.items import Checklist, ChecklistItem, ItemEntry, in_order, unread
from quorate.checks.backups.status import drill_command
from quorate.checks.resources import CLAIMS, PODS
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import own_volumes
from quorate.diagnose.api import ATTACHMENTS, Case, Diagnosis, diagnose_case
from quorate.kube import selectors
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import claim_names, is_ready, is_terminating
from quorate.kube.times import human_duration
from quorate.model.application import who_must_serve
from quorate.model.command import Command, describe, get, grep, kubectl, quorate
from quorate.model.evidence import Evidence
from quorate.model.kubectl import commands_for
from quorate.model.pod_state import Stage

MAX_EVENTS = 3
WITHOUT_VOLUMES: tuple[Stage, ...] = ("creating", "lost", "terminating")
"""Stages in which a pod may wait for a volume to be attached, or hold it up."""


@dataclass(frozen=True, slots=True)
class DiagnosedWorkload:
    """A workload and its diagnoses: one, or one for each pod if an operator makes them without a StatefulSet."""

    workload: AuditedWorkload
    cases: tuple[Case, ...]
    diagnoses: tuple[Diagnosis, ...]

    @property
    def problems(self) -> list[Diagnosis]:
        return [d for d in self.diagnoses if d.verdict in ("problem", "unknown")]

    @property
    def namespace(self) -> str:
        return self.workload.ref.namespace


def incident_checklist(given: Evidence) -> Checklist:
    """Fill it in for the stateful workloads that are in trouble; for all if none is."""
    everyone = [_diagnosed(w) for scope in scopes_of(given) for w in scope.workloads if w.replicas]
    troubled = [p for p in everyone if p.problems]
    items = (
        ChecklistItem(
            id, title, in_order([replace(e, subject=p.workload.ref) for p in troubled or everyone for e in fill(p)])
        )
        for id, title, fill in ITEMS
    )
    return Checklist("incident", tuple(items), tuple(p.workload.ref for p in everyone), bool(troubled))


def _diagnosed(workload: AuditedWorkload) -> DiagnosedWorkload:
    objects = workload.pods if workload.is_equivalent else (workload.obj,)
    cases = tuple(Case(workload.scope.evidence, obj) for obj in objects)
    return DiagnosedWorkload(workload, cases, tuple(diagnose_case(case, None, ()) for case in cases))


def symptoms(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    if unknown := unread(diagnosed.workload, PODS):
        yield unknown
    elif not diagnosed.problems:
        ready = sum(map(is_ready, diagnosed.workload.pods))
        yield ItemEntry("done", f"no problem is found; {ready} of {diagnosed.workload.replicas} members are ready")
    for diagnosis in diagnosed.problems:
        found = [symptom.message for symptom in diagnosis.symptoms] or [diagnosis.headline]
        pods = ", ".join(diagnosis.blast_radius.pods)
        since = f"; for {human_duration(diagnosis.at - diagnosis.onset)}" if diagnosis.onset is not None else ""
        yield ItemEntry("done", f"{'; '.join(found)}{f'; affected: {pods}' if pods else ''}{since}")


def events(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload = diagnosed.workload
    objects = [workload.obj, *workload.pods, *(claim for case in diagnosed.cases for claim in case.claims)]
    found = [
        e for obj in objects if "uid" in obj["metadata"] for e in workload.scope.evidence.events_of(obj) if e.warning
    ]
    placed = {name_of(pod) for pod in workload.pods if pod["spec"].get("nodeName")}
    found = [e for e in found if not (e.reason == "FailedScheduling" and e.name in placed)]
    newest = {event.reason: event for event in sorted(found, key=lambda event: event.last)}
    if not newest:
        text = "its pods and claims have no warnings; events are kept for about an hour"
        yield unread(workload, "events", PODS) or ItemEntry("done", text)
    for event in sorted(newest.values(), key=lambda event: -event.last)[:MAX_EVENTS]:
        age = human_duration(max(0, workload.scope.now - event.last))
        yield ItemEntry("done", f"{event.regarding}, {age} ago: {event.reason}: {event.message}")


def volumes(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload, evidence = diagnosed.workload, diagnosed.workload.scope.evidence
    own = {volume.name: volume for volume in own_volumes(workload)}
    if not own:
        yield ItemEntry("does not apply", "it has no claims")
        return
    if unknown := unread(workload, PODS, CLAIMS):
        yield unknown
        return
    waiting = [pod for case in diagnosed.cases for pod in case.in_stage(*WITHOUT_VOLUMES)]
    unbound = [v.name for v in own.values() if v.claim is not None and not v.is_bound]
    if unbound:
        commands = (
            describe("pvc", *unbound, n=diagnosed.namespace),
            get("pods", A=True, o="wide") | grep("csi", i=True),
        )
        yield ItemEntry(
            "needs a person", f"not bound: {', '.join(unbound)}; read the log of the driver's provisioner", commands
        )
    for pod in waiting:
        names = {((own[n].claim or {}).get("spec") or {}).get("volumeName") for n in claim_names(pod.pod) if n in own}
        found = [
            a for a in evidence.list(ATTACHMENTS) if a["spec"].get("source", {}).get("persistentVolumeName") in names
        ]
        facts = "".join(f"; {_attachment(attachment)}" for attachment in found)
        commands = (
            get("volumeattachments") | grep(*sorted(filter(None, names)), F=True),
            get("pods", A=True, o="wide", field_selector=f"spec.nodeName={pod.node}") | grep("csi", i=True),
        )
        if any(names):
            text = f"{pod.name} ({pod.stage}) may be held up by its volume on {pod.node}{facts}; read the logs of the driver"
            yield ItemEntry("needs a person", text, commands)
    if not waiting and not unbound:
        yield ItemEntry("done", "its claims are bound, and no member waits for a volume to be attached or mounted")


def _attachment(attachment: dict[str, dict[str, object]]) -> str:
    status, node = status_of(attachment), attachment["spec"].get("nodeName")
    error = status.get("attachError") or status.get("detachError")
    state = f"the volume is {'' if status.get('attached') else 'not '}attached to {node}"
    return f"{state}: {error.get('message')}" if isinstance(error, dict) else state


def leader_and_quorum(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload, application = diagnosed.workload, diagnosed.workload.application
    if application is None:
        yield ItemEntry("could not tell", workload.problem)
        return
    if application.is_single or application.rules.leadership == "separate":
        yield ItemEntry("does not apply", who_must_serve(application))
        return
    if unknown := unread(workload, PODS):
        yield unknown
        return
    pods = [pod for peer in workload.peers for pod in peer.pods]
    serving = {name_of(pod) for pod in pods if is_ready(pod) and not is_terminating(pod)}
    away = [member.name for member in application.members if member.name not in serving]
    if any(not peer.is_stateful_set for peer in workload.peers):
        away = [member.name for member in application.members[len(serving) :]]  # their pods have other names
    count = f"{len(serving)} of {application.replicas} members are ready; {who_must_serve(application)}"
    if not application.is_known:
        yield ItemEntry("needs a person", f"{count}, if it needs a majority: its software is not known")
    elif application.are_enough_without(away):
        yield ItemEntry("done", count)
    else:
        yield ItemEntry("not done", f"too few for writes: {count}")
    if application.is_known and application.rules.leadership == "elected" and not application.is_single:
        yield _leader(diagnosed, serving)


def _leader(diagnosed: DiagnosedWorkload, serving: set[str]) -> ItemEntry:
    workload = diagnosed.workload
    if application := workload.application:
        by = next((w.leaders.by for w in application.workloads if w.leaders.by), "")
        leaders = [name_of(application.pods[m]) if m in application.pods else m for m in application.leaders]
        if len(leaders) == 1 and leaders[0] in serving:
            return ItemEntry("done", f"{leaders[0]} leads, {by}")
        if leaders:
            doubt = "which is not ready" if len(leaders) == 1 else "all at the same time"
            return ItemEntry("needs a person", f"{' and '.join(leaders)} should lead, {by}, {doubt}: ask the software")
    lines = kubectl(
        "logs", n=diagnosed.namespace, l=selectors.text(workload.obj["spec"]["selector"]), prefix=True, tail=500
    )
    command = lines | grep("leader|primary|master", i=True, E=True) | Command(("tail",))
    return ItemEntry("needs a person", "no label or lock says who leads: ask the software, or its logs", (command,))


def runbook(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload = diagnosed.workload
    if not diagnosed.problems:
        yield ItemEntry("does not apply", "there is nothing to recover from")
        return
    for diagnosis in diagnosed.problems:
        command, cause = quorate("diagnose", diagnosis.label.lower(), n=diagnosed.namespace, v=True), diagnosis.first
        if cause is None:
            yield ItemEntry("needs a person", "no cause was found", (*diagnosis.next_steps, command))
            continue
        risk = f". Risk: {cause.advice.risk}" if cause.advice.risk else ""
        text = f"{cause.sentence} ({cause.likelihood}). {cause.advice.title}{risk}"
        yield ItemEntry("needs a person", text, (*commands_for(cause.advice.steps), command))
    if workload.keeps_data and workload.is_stateful_set:
        command = drill_command(workload).followed_by("--keep")
        yield ItemEntry(
            "needs a person",
            "if it does not recover: escalate, and restore the newest backup beside it first",
            (command,),
        )


ITEMS = (
    ("i1", "Symptoms and affected ordinals confirmed", symptoms),
    ("i2", "Events of pods and claims checked", events),
    ("i3", "CSI driver and attachments checked", volumes),
    ("i4", "Leader and quorum verified", leader_and_quorum),
    ("i5", "Runbook followed; else escalate and restore", runbook),
)
