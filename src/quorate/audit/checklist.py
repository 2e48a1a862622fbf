"""Checklists for pre-production, production and incidents. An item is done only if there is evidence for it."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any, Literal

from quorate.audit.api import run_audit
from quorate.audit.engine import AuditResult, ignore_progress
from quorate.audit.report import subject_of
from quorate.audit.selection import check_selection, limited, relevant
from quorate.audit.simulations import CachingSimulator
from quorate.checks.alerts import SITUATION, covering_alerts, fires, firing_alerts, loaded_rules, replay_command
from quorate.checks.backup_status import newest_backup
from quorate.checks.backups import can_test_restore, newest_restore_test, restore_history_command, restore_test_command
from quorate.checks.check import Check
from quorate.checks.misconfigurations import is_headless, retain_volume
from quorate.checks.placement.rules import are_apart_by_volumes, member_groups
from quorate.checks.registry import check_named
from quorate.checks.resources import BUDGETS, CLAIMS, CLASSES, DUMP_AGAIN, PODS, SERVICES, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope, command_for, diagnose_command, scopes_of
from quorate.checks.storage.claims import MemberVolume, member_volumes, own_volumes
from quorate.checks.trial import Simulator, Trial, trial_objects
from quorate.diagnose.api import ATTACHMENTS, Case, Diagnosis, DiagnosisRequest, diagnose_case, diagnose_cluster
from quorate.drills.errors import RehearsalError
from quorate.errors import UsageError
from quorate.inputs.configuration import Configuration, read_configuration
from quorate.inputs.given import Input
from quorate.kube import Obj, selectors
from quorate.kube import volume_snapshots as snapshots
from quorate.kube.claims import is_growing, storage_class_name
from quorate.kube.names import HOSTNAME
from quorate.kube.objects import field_at, name_of, spec_of, status_of
from quorate.kube.pod import claim_names, is_ready, is_terminating
from quorate.kube.times import human_duration
from quorate.model.application import who_must_serve
from quorate.model.command import Command, KubeconfigOptions, Syntax, describe, get, grep, kubectl, quorate
from quorate.model.evidence import Evidence
from quorate.model.finding import NO_FIX, Finding
from quorate.model.fix import ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.not_judged import NotJudged, blocking, with_shown_names
from quorate.model.pod_state import Stage
from quorate.model.wording import plural, verb
from quorate.report.coverage import not_judged_data, not_judged_sections
from quorate.report.document import Block, Document, Gap, Item, Paragraph, Span, code
from quorate.report.formats import Formats
from quorate.report.shapes import object_data

# A checklist, its items, and the entries from which the state of an item follows.

ItemState = Literal["not done", "unknown", "check manually", "done", "not applicable"]
STATES: tuple[ItemState, ...] = ("not done", "unknown", "check manually", "done", "not applicable")
"""An item has the first of these that one of its entries has."""


@dataclass(frozen=True, slots=True)
class ItemEntry:
    """What is known about an item for one object.

    text       the evidence, or what is missing
    commands   that do what is missing, or check it
    subject    None: the whole namespace
    check      the id of the check that has found it; "" for other evidence
    """

    state: ItemState
    text: str
    commands: tuple[Command, ...] = ()
    subject: ObjectRef | None = None
    check: str = ""


def _entry_of(state: ItemState, text: str, *commands: Command) -> ItemEntry:
    return ItemEntry(state, text, commands)


not_done, unknown_state, check_manually, done, not_applicable = (partial(_entry_of, state) for state in STATES)


@dataclass(frozen=True, slots=True)
class ChecklistItem:
    id: str
    title: str
    entries: tuple[ItemEntry, ...]

    @property
    def state(self) -> ItemState:
        return min((entry.state for entry in self.entries), key=STATES.index, default="unknown")


@dataclass(frozen=True, slots=True)
class Checklist:
    """`has_problem`: whether a workload has a problem now; only the list for incidents knows."""

    name: str
    items: tuple[ChecklistItem, ...]
    workloads: tuple[ObjectRef, ...]
    has_problem: bool = False
    not_judged: tuple[NotJudged, ...] = ()

    @property
    def exit_code(self) -> int:
        """1 if an item is not done or there is a problem, else 2 if one is unknown, else 0."""
        states = {item.state for item in self.items}
        return 1 if self.has_problem or "not done" in states else 2 if "unknown" in states else 0

    @property
    def summary(self) -> str:
        """Return e.g. "not done: 2, done: 3"."""
        states = [item.state for item in self.items]
        return ", ".join(f"{state}: {states.count(state)}" for state in STATES if state in states)


def in_order(entries: list[ItemEntry]) -> tuple[ItemEntry, ...]:
    """Return each entry once, the worst first."""
    return tuple(sorted(dict.fromkeys(entries), key=lambda entry: STATES.index(entry.state)))


# Evaluate an item by the findings of its checks and by its own evidence. The absence of findings is not enough.


@dataclass(frozen=True, slots=True)
class ItemRule:
    """An item of a checklist.

    evidence   what the objects show about one application; the simulator is for what has to be simulated
    check_ids  the checks whose findings count against it
    """

    id: str
    title: str
    evidence: Callable[[AuditedWorkload, Simulator], Iterable[ItemEntry]]
    check_ids: tuple[str, ...] = ()

    @property
    def checks(self) -> list[Check]:
        return list(map(check_named, self.check_ids))


def checks_of(rules: Sequence[ItemRule]) -> list[Check]:
    return list({check.id: check for rule in rules for check in rule.checks}.values())


def evaluate(
    name: str, rules: Sequence[ItemRule], given: Evidence, result: AuditResult, simulator: Simulator
) -> Checklist:
    """`result`: that of the checks of these rules."""
    scopes = scopes_of(given)
    workloads = [w for scope in scopes for w in scope.applications]
    count = len(blocking(result.not_judged))
    unjudged = [unknown_state(f"{count} {verb(count, 'is')} not judged, see below")] if count else []
    items = (
        ChecklistItem(rule.id, rule.title, in_order([*_entries(rule, workloads, given, result, simulator), *unjudged]))
        for rule in rules
    )
    return Checklist(
        name, tuple(items), tuple(dict.fromkeys(w.written for w in workloads)), not_judged=result.not_judged
    )


def _entries(
    rule: ItemRule, workloads: Sequence[AuditedWorkload], given: Evidence, result: AuditResult, simulator: Simulator
) -> Iterator[ItemEntry]:
    ids = {check.id for check in rule.checks}
    findings = [f for f in result.findings if f.check in ids and f.proof.kind != "refuted"]
    undecided = [u for u in result.undecided if u.check in ids]
    ignored = [i for i in result.ignored if i.what.check in ids and not i.what.is_undecided]
    yield from (_of_finding(finding, given) for finding in findings)
    yield from map(unknown_entry, undecided)
    yield from (ItemEntry("not applicable", f"ignored: {i.reason}", (), i.what.subject, i.what.check) for i in ignored)
    concerned = {f.workload or f.subject for f in (*findings, *(i.what for i in ignored))}
    has_shared_finding = any(f.workload is None for f in findings)
    for workload in workloads:
        refs = {peer.written for peer in workload.peers}
        if refs & concerned:
            continue
        is_undecided = any(
            u.subject in refs or (not u.subject.kind and u.subject.namespace in ("", workload.namespace))
            for u in undecided
        )
        for entry in rule.evidence(workload, simulator):
            is_stated = (entry.state == "not done" and has_shared_finding) or (
                entry.state == "unknown" and is_undecided
            )
            if not is_stated:
                yield replace(entry, subject=workload.written)


def _of_finding(finding: Finding, given: Evidence) -> ItemEntry:
    """The audit shows the fix, with its caveat."""
    namespace = (finding.workload or finding.subject).namespace or next(iter(given.namespaces or ()), "")
    command = command_for(given, namespace, "audit").followed_by("--check", finding.check)
    text = f"{finding.message}; {finding.proof_line}. Fix: {finding.fix.title}"
    return ItemEntry("not done", text, (command,), finding.subject, finding.check)


def unknown_entry(unknown: Finding) -> ItemEntry:
    """Return the entry for an unknown result of a check."""
    reason, advice, about = unknown.proof.text, unknown.fix, unknown.subject if unknown.subject.kind else None
    if advice == DUMP_AGAIN:  # too long to stand under every item
        reason, advice = f"{reason}; quorate audit --dump prints the command for a complete dump", NO_FIX
    return ItemEntry("unknown", ": ".join(filter(None, (reason, advice.title))), commands_for(advice.steps), about)


def unread(workload: AuditedWorkload, *resources: str) -> ItemEntry | None:
    """Return that one of these resources is not known; None if a cluster or a dump has shown all of them."""
    scope = workload.scope
    if not scope.is_live:
        return unknown_state("needs a cluster or a dump")
    return next((unknown_entry(scope.unread(r)) for r in resources if not scope.was_read(r)), None)


# The checklist in an incident, filled in from a diagnosis: symptoms, events, volumes, leader and quorum, and what to do.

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
        return self.workload.namespace


def incident_checklist(given: Evidence) -> Checklist:
    """Fill it in for the stateful workloads that have a problem; for all if none has."""
    diagnosed = [_diagnosed(w) for scope in scopes_of(given) for w in scope.selected if w.replicas]
    unhealthy = [p for p in diagnosed if p.problems]
    items = (
        ChecklistItem(
            id, title, in_order([replace(e, subject=p.workload.ref) for p in unhealthy or diagnosed for e in fill(p)])
        )
        for id, title, fill in INCIDENT
    )
    return Checklist("incident", tuple(items), tuple(p.workload.ref for p in diagnosed), bool(unhealthy))


def _diagnosed(workload: AuditedWorkload) -> DiagnosedWorkload:
    objects = workload.pods if workload.is_equivalent else (workload.obj,)
    cases = tuple(Case(workload.scope.evidence, obj) for obj in objects)
    return DiagnosedWorkload(workload, cases, tuple(diagnose_case(case, None, ()) for case in cases))


def symptoms(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    if unknown := unread(diagnosed.workload, PODS):
        yield unknown
    elif not diagnosed.problems:
        ready = sum(map(is_ready, diagnosed.workload.pods))
        yield done(f"no problem found; {ready} of {diagnosed.workload.replicas} pods are ready")
    for diagnosis in diagnosed.problems:
        found = [symptom.message for symptom in diagnosis.symptoms] or [diagnosis.headline]
        pods = ", ".join(diagnosis.blast_radius.pods)
        since = f"; for {human_duration(diagnosis.at - diagnosis.onset)}" if diagnosis.onset is not None else ""
        yield done(f"{'; '.join(found)}{f'; affected: {pods}' if pods else ''}{since}")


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
        text = "its pods and PVCs have no Warning events; events are kept for about an hour"
        yield unread(workload, "events", PODS) or done(text)
    for event in sorted(newest.values(), key=lambda event: -event.last)[:MAX_EVENTS]:
        age = human_duration(max(0, workload.scope.now - event.last))
        yield done(f"{with_shown_names(event.regarding)}, {age} ago: {event.reason}: {event.message}")


def attachments(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload, evidence = diagnosed.workload, diagnosed.workload.scope.evidence
    own = {volume.name: volume for volume in own_volumes(workload)}
    if not own:
        yield NO_VOLUMES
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
        yield check_manually(f"unbound: {', '.join(unbound)}; check the log of the CSI provisioner", *commands)
    for pod in waiting:
        names = {field_at(own[n].claim, "spec").get("volumeName") for n in claim_names(pod.pod) if n in own}
        found = [
            a for a in evidence.list(ATTACHMENTS) if a["spec"].get("source", {}).get("persistentVolumeName") in names
        ]
        facts = "".join(f"; {_attachment(attachment)}" for attachment in found)
        commands = (
            get("volumeattachments") | grep(*sorted(filter(None, names)), F=True),
            get("pods", A=True, o="wide", field_selector=f"spec.nodeName={pod.node}") | grep("csi", i=True),
        )
        if any(names):
            text = f"{pod.name} ({pod.stage}) may be blocked by its volume on {pod.node}{facts}; check the logs of the CSI driver"
            yield check_manually(text, *commands)
    if not waiting and not unbound:
        yield done("its PVCs are bound, and no pod is waiting for a volume")


def _attachment(attachment: dict[str, dict[str, object]]) -> str:
    status, node = status_of(attachment), attachment["spec"].get("nodeName")
    error = status.get("attachError") or status.get("detachError")
    state = f"the volume is {'' if status.get('attached') else 'not '}attached to {node}"
    return f"{state}: {error.get('message')}" if isinstance(error, dict) else state


def leader_and_quorum(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload, application = diagnosed.workload, diagnosed.workload.application
    if application is None:
        yield unknown_state(workload.problem)
        return
    if application.is_single or application.rules.leadership == "separate":
        yield not_applicable(who_must_serve(application))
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
        yield check_manually(f"{count}, if it needs a majority: the software was not recognized")
    elif application.are_enough_without(away):
        yield done(count)
    else:
        yield not_done(f"too few for writes: {count}")
    if application.is_known and application.rules.leadership == "elected" and not application.is_single:
        yield _leader(diagnosed, serving)


def _leader(diagnosed: DiagnosedWorkload, serving: set[str]) -> ItemEntry:
    workload = diagnosed.workload
    if application := workload.application:
        by = next((w.leaders.by for w in application.workloads if w.leaders.by), "")
        leaders = [name_of(application.pods[m]) if m in application.pods else m for m in application.leaders]
        if len(leaders) == 1 and leaders[0] in serving:
            return done(f"{leaders[0]} is the leader, {by}")
        if leaders:
            doubt = "which is not ready" if len(leaders) == 1 else "all at the same time"
            return check_manually(
                f"{' and '.join(leaders)} should be the leader, {by}, {doubt}: check with the software's own client"
            )
    lines = kubectl("logs", n=diagnosed.namespace, l=selectors.text(workload.spec["selector"]), prefix=True, tail=500)
    command = lines | grep("leader|primary|master", i=True, E=True) | Command(("tail",))
    return check_manually(
        "no label or lock names the leader: check with the software's own client, or in its logs", command
    )


def runbook(diagnosed: DiagnosedWorkload) -> Iterator[ItemEntry]:
    workload = diagnosed.workload
    if not diagnosed.problems:
        yield not_applicable("there is nothing to recover from")
        return
    for diagnosis in diagnosed.problems:
        command, cause = quorate("diagnose", diagnosis.label.lower(), n=diagnosed.namespace, v=True), diagnosis.first
        if cause is None:
            yield check_manually("no cause was found", *diagnosis.next_steps, command)
            continue
        risk = f". Risk: {cause.advice.risk}" if cause.advice.risk else ""
        text = f"{cause.sentence} ({cause.grade}). {cause.advice.title}{risk}"
        yield check_manually(text, *commands_for(cause.advice.steps), command)
    if workload.keeps_data and workload.is_stateful_set:
        command = restore_test_command(workload).followed_by("--keep")
        yield check_manually(
            "if it does not recover: escalate, and first restore the newest backup alongside it", command
        )


INCIDENT = (
    ("symptoms", "Symptoms and affected pods confirmed", symptoms),
    ("events", "Events of pods and PVCs checked", events),
    ("attachments", "CSI driver and volume attachments checked", attachments),
    ("quorum", "Leader and quorum verified", leader_and_quorum),
    ("recovery", "Runbook followed, or escalated and restored", runbook),
)


# The pre-production checklist: storage, DNS, metrics and backups.

NO_VOLUMES = not_applicable("it has no PVCs")
RESIZED = ("VolumeResizeSuccessful", "FileSystemResizeSuccessful")


def storage_class(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    volumes = member_volumes(workload)
    if not volumes:
        yield NO_VOLUMES
    elif unknown := unread(workload, CLAIMS):
        yield unknown
    elif unbound := [v.name for v in volumes if not v.is_bound]:
        yield not_done(f"unbound: {', '.join(unbound)}", diagnose_command(workload.ref))
    else:
        classes = " and ".join(
            sorted({f"StorageClass {v.class_name}" if v.class_name else "no StorageClass" for v in volumes})
        )
        yield done(f"its PVCs are bound ({len(volumes)} of {len(volumes)}), with {classes}")


def driver_support(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    """A class may allow what its driver cannot do. Only a VolumeSnapshot and a PVC that has grown show that it can."""
    volumes = member_volumes(workload)
    if not volumes:
        yield NO_VOLUMES
    elif unknown := unread(workload, CLAIMS, VOLUMES, CLASSES, snapshots.CLASSES):
        yield unknown
    elif not (bound := {v.class_name: v for v in reversed(volumes) if v.volume is not None}):
        yield unknown_state("none of its PVCs is bound yet")
    else:
        for volume in bound.values():
            yield _snapshots(workload.scope, volume)
            yield _expansion(workload, volume)


def _snapshots(scope: Scope, volume: MemberVolume) -> ItemEntry:
    if not volume.driver:
        return not_done(f"the volume of {volume.name} has no CSI driver, so it does not support VolumeSnapshots")
    if not volume.snapshot_classes:
        return not_done(f"no VolumeSnapshotClass has the driver {volume.driver}")
    for ready in filter(snapshots.is_ready, scope.list(snapshots.SNAPSHOTS)):
        claim = scope.get(CLAIMS, snapshots.source_claim(ready))
        if claim is not None and storage_class_name(claim) == volume.class_name:
            return done(f"{volume.driver} has taken VolumeSnapshot {name_of(ready)}")
    command = quorate("claims", "backup", volume.name, n=scope.namespace)
    return check_manually(f"{volume.driver} has a VolumeSnapshotClass; take a first VolumeSnapshot", command)


def _expansion(workload: AuditedWorkload, volume: MemberVolume) -> ItemEntry:
    scope, name = workload.scope, volume.class_name
    if not (volume.storage_class or {}).get("allowVolumeExpansion"):
        return not_done(
            f"StorageClass {name} does not allow expansion"
            if name
            else f"{volume.name} has no StorageClass, so it cannot be expanded"
        )
    for claim in (c for c in scope.list(CLAIMS) if storage_class_name(c) == name and not is_growing(c)):
        if status_of(claim).get("allocatedResources") or scope.evidence.events_of(claim, *RESIZED):
            return done(f"PVC {name_of(claim)} of StorageClass {name} has been expanded")
    command = quorate("resize", workload.ref.argument, n=scope.namespace).followed_by("--storage", Syntax('"$SIZE"'))
    text = f"StorageClass {name} allows expansion; test it by expanding a volume to $SIZE (it cannot be shrunk again)"
    return check_manually(text, *((command,) if workload.is_stateful_set and not workload.operator else ()))


def headless_service(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    sets = [w for w in workload.peers if w.is_stateful_set]
    if not sets:
        yield not_applicable("it has no StatefulSet")
    elif workload.scope.is_live and (unknown := unread(workload, SERVICES, PODS)):
        yield unknown
    else:
        yield from map(_names_of, sets)


def _names_of(workload: AuditedWorkload) -> ItemEntry:
    service, name = workload.governing_service, workload.service_name
    if service is None:
        return not_done(f"there is no Service {name}" if name else f"{workload.ref.argument} has no serviceName")
    if not is_headless(service):
        return not_done(f"Service {name} is not headless")
    if service not in workload.services:
        return not_done(f"Service {name} does not select the pods of {workload.ref.argument}")
    if not workload.scope.is_live:
        return unknown_state(f"Service {name} is headless and selects its pods; checking DNS needs a cluster")
    with_address = [p for p in workload.pods if status_of(p).get("podIP")]
    published = [p for p in with_address if is_ready(p) or service["spec"].get("publishNotReadyAddresses")]
    if len(published) < workload.replicas:
        command = diagnose_command(workload.ref)
        return not_done(
            f"only {len(published)} of {workload.replicas} pods have a DNS record, as the others are not ready", command
        )
    return done(f"headless Service {name} publishes all pods, such as {name_of(published[0])}.{name}")


def metrics(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    """No object shows that a dashboard has the right figures."""
    names = sorted({alert.name for alert in covering_alerts(workload)})
    seen = f"{names[0]} reads its metrics; " if names else ""
    command = quorate("alerts", "indicators", n=workload.namespace)
    yield check_manually(f"{seen}check that a dashboard shows ready pods, replication lag and latency", command)


def backup_and_restore(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    if not workload.keeps_data:
        yield not_applicable("it keeps no data in volumes")
        return
    status = newest_backup(workload)
    schedule = next((s for s in status.schedules if not s.is_suspended), None)
    if status.state == "unknown":
        yield unknown_state(status.reason, *commands_for(status.advice.steps))
    elif schedule is not None and status.state in ("fresh", "scheduled"):
        last = f"the newest is {status.text}" if status.state == "fresh" else "it has not run yet"
        yield done(f"{schedule.label} backs it up ({schedule.cron}); {last}")
    elif status.state == "fresh":
        yield check_manually(f"there is {status.text}, but no schedule was found: check that one exists")
    else:
        yield not_done(status.text)
    yield unread(workload, "configmaps") or _restore_test(workload)


def _restore_test(workload: AuditedWorkload) -> ItemEntry:
    test, drill = newest_restore_test(workload), restore_test_command(workload)
    if test is None:
        if can_test_restore(workload):
            return not_done("no restore test is recorded", drill)
        return check_manually(
            "restore a backup separately and check the data: quorate claims restore-test supports only the volumes of a StatefulSet"
        )
    if test.problem:
        return not_done(test.problem, restore_history_command(workload) if test.has_failed else drill)
    if test.verdict == "starts":
        text = f"a restored pod started {test.ago}, but its data was not checked: set $CHECK to a query that checks it"
        return check_manually(text, drill.followed_by("--check-command", Syntax('"$CHECK"')))
    return done(f"a restore test with a data check passed {test.ago}")


PRE_PRODUCTION = (
    ItemRule("storage-class", "StorageClass validated", storage_class, ("storage-class-missing", "volume-zone")),
    ItemRule(
        "csi-driver",
        "CSI driver supports snapshots and expansion",
        driver_support,
        ("class-cannot-grow", "no-volume-snapshot-class"),
    ),
    ItemRule(
        "dns",
        "Headless Service created, and DNS resolves",
        headless_service,
        ("headless-service-missing", "service-not-headless", "service-selector-mismatch"),
    ),
    ItemRule("metrics", "Metrics and dashboards in place", metrics, ("alert-missing",)),
    ItemRule(
        "backups", "Backups scheduled, and a restore tested", backup_and_restore, ("backup-missing", "restore-untested")
    ),
)


# The production checklist: PDBs, reclaim policies, placement, alerts and runbooks.

SINGLE = not_applicable("it has a single replica")
MAX_LINKS = 3


def budget(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    if workload.application is not None and workload.application.is_single:
        yield SINGLE
    elif workload.scope.is_live and (unknown := unread(workload, BUDGETS)):
        yield unknown
    else:
        budgets = {name_of(b): b for peer in workload.peers for b in peer.budgets_with_roles}
        yield from (done(f"PodDisruptionBudget {name} has {_budget_text(b)}") for name, b in budgets.items())
        for peer in (p for p in workload.peers if not p.budgets_with_roles and (p.replicas > 1 or not budgets)):
            yield not_done(f"no PodDisruptionBudget selects the pods of {peer.ref.argument}")


def reclaim_policy(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    volumes = member_volumes(workload)
    policies = {v.reclaim_policy for v in volumes}
    if not volumes:
        yield NO_VOLUMES
    elif "" in policies:
        yield unread(workload, CLAIMS, VOLUMES) or unknown_state(
            "some of its PVCs have no volume or no known StorageClass"
        )
    elif policies == {"Retain"}:
        yield done("its volumes have the reclaim policy Retain")
    else:
        commands = commands_for(retain_volume(v.volume) for v in volumes if v.volume and v.reclaim_policy != "Retain")
        yield check_manually("deleting a PVC deletes its data: accept that, or set the volumes to Retain", *commands)


def spread(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    groups = [g for g in member_groups(workload.scope) if g.first in workload.peers]
    if not groups:
        yield not_applicable("it has no redundant pods")
    for group in groups:
        rules = ", ".join(dict.fromkeys(rule.text for rule in group.rules))
        nodes = {node for w in group.workloads for pod in w.pods if (node := pod["spec"].get("nodeName"))}
        now = f"; {group.text} run on {plural(len(nodes), 'node')}" if nodes else ""
        if not rules:
            yield not_done(f"no rule keeps {group.text} apart{now}")
        elif group.is_covered_by([r for r in group.rules if r.is_required and r.key == HOSTNAME]):
            yield done(f"{rules}{now}")
        elif are_apart_by_volumes(group, HOSTNAME):
            yield done(f"{rules}{now}, and their volumes keep them apart")
        else:
            command = command_for(workload.scope.evidence, workload.namespace, "rehearse")
            command = command.followed_by("--drill", "node-crash", "--drill", "zone-loss")
            yield check_manually(f"{rules}, which lets pods share a node{now}: simulate the impact", command)


def alerts(workload: AuditedWorkload, simulator: Simulator) -> Iterator[ItemEntry]:
    scope, covering = workload.scope, covering_alerts(workload)
    rules, configuration = loaded_rules(scope), scope.evidence.monitoring.configuration
    if not covering:
        yield (unknown_state(rules.unknown) if rules.unknown else not_done("no alert covers it"))
        return
    try:
        trial = Trial(simulator, trial_objects(workload), workload.title, ())
        fired = [a for a in firing_alerts(trial, rules.groups) if a.name in {c.name for c in covering}]
    except RehearsalError as error:
        yield check_manually(f"test its alerts manually; they could not be simulated: {error}", replay_command(scope))
    else:
        if fired:
            yield done(f"simulated: {SITUATION}, and {fires(fired[0])}")
            covering = [c for c in covering if c.name in {a.name for a in fired}]
        else:
            text = (
                f"{covering[0].name} does not fire when {SITUATION} in a simulation without exporters: test it manually"
            )
            yield check_manually(text, replay_command(scope))
    if configuration is None:
        yield unknown_state("the routing of its alerts is unknown: add --alertmanager URL")
        return
    deliveries = [(alert, alert.delivery(configuration, scope.namespace)) for alert in covering]
    alert, best = min(deliveries, key=lambda pair: ("yes", "perhaps", "no").index(pair[1].sends))
    route = f"{alert.name} to {' or '.join(best.receivers)}"
    if best.sends == "perhaps":
        yield check_manually(
            f"Alertmanager routes {route}, depending on labels that only the firing alert has: send a test alert"
        )
    else:
        is_sent = best.sends == "yes"
        yield ItemEntry(
            "done" if is_sent else "not done",
            f"Alertmanager routes {route}{'' if is_sent else ', which has no integration'}",
        )


def runbooks(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    """Links are not followed: the author of a rule must not choose which addresses Quorate requests."""
    covering, rules = covering_alerts(workload), loaded_rules(workload.scope)
    if not covering:
        yield (unknown_state(rules.unknown) if rules.unknown else not_done("it has no alert that names a runbook"))
    elif bare := sorted({alert.name for alert in covering if not alert.runbook}):
        yield not_done(f"without a runbook: {', '.join(bare)}")
    else:
        links = sorted({a.runbook for a in covering if a.runbook.startswith(("http://", "https://"))})[:MAX_LINKS]
        commands = tuple(Command(("curl", "-fsSL", "-o", "/dev/null", link)) for link in links)
        yield check_manually("each of its alerts has a runbook: check that the on-call team can open them", *commands)


PRODUCTION = (
    ItemRule(
        "pdb",
        "PodDisruptionBudget set",
        budget,
        ("budget-blocks", "budget-missing", "budget-selects-nothing", "budget-too-loose", "budgets-overlap"),
    ),
    ItemRule("reclaim-policy", "Reclaim policy confirmed", reclaim_policy, ("reclaim-deletes", "retention-deletes")),
    ItemRule(
        "placement",
        "Anti-affinity and topology rules validated",
        spread,
        ("members-together-now", "spread-impossible", "spread-missing", "spread-selects-nothing", "zones-missing"),
    ),
    ItemRule("alerts", "Alerts tested, and routing configured", alerts, ("alert-missing",)),
    ItemRule("runbooks", "Runbooks available and accessible", runbooks, ("runbook-missing",)),
)


# Fill in a checklist: by an audit with the checks of its items, or by a diagnosis.

RULES = {"pre-production": PRE_PRODUCTION, "production": PRODUCTION}


def fill_in(
    name: str,
    given: Evidence,
    configuration: Configuration,
    *,
    on_progress: Callable[[str], None] = ignore_progress,
    keep: Callable[[Sequence[NotJudged]], tuple[NotJudged, ...]] = tuple,
) -> Checklist:
    """Return the checklist of this name. `keep` filters what was not judged. Raises WorkerError."""
    if name == "incident":
        return incident_checklist(given)
    result = run_audit(given, checks_of(RULES[name]), configuration, on_progress=on_progress)
    result = replace(result, not_judged=keep(result.not_judged))
    on_progress("evaluating the checklist")
    return evaluate(name, RULES[name], given, result, CachingSimulator(configuration.calibration, given.kubernetes))


def read_checklist(
    name: str, given: Input, config: Path | None, on_progress: Callable[[str], None]
) -> "ChecklistReport":
    """Read one environment, and evaluate the checklist of this name. Raises QuorateError."""
    configuration = read_configuration(config, given.paths)
    evidence = _read_incident(given, on_progress) if name == "incident" else given.read(on_progress)
    check_selection(given, [evidence])
    (evidence,) = limited(given, [evidence])
    checklist = fill_in(name, evidence, configuration, on_progress=on_progress, keep=partial(relevant, given, evidence))
    subject = subject_of(given, evidence.source, evidence.namespaces)
    if not any(item.entries for item in checklist.items):
        raise UsageError(f"{subject}: no stateful workload with pods was found")
    return ChecklistReport(checklist, subject, given.kubeconfig_options, evidence.remarks)


def _read_incident(given: Input, on_progress: Callable[[str], None]) -> Evidence:
    """Read what a diagnosis reads, with the logs that it asks for."""
    if given.prometheus or given.alertmanager:
        raise UsageError("the incident checklist reads no alerts: use quorate diagnose --prometheus URL")
    if not given.is_live:
        if not given.dump_paths:
            raise UsageError("manifests show no incident: use -n NAMESPACE or --dump")
        return given.snapshot
    request = DiagnosisRequest(namespace=given.scope, everywhere=given.everywhere)
    evidence = diagnose_cluster(given.cluster, request, on_progress).evidence
    again = quorate("diagnose", n=given.scope, A=given.everywhere).for_cluster(given.named_cluster)
    remarks = (remark.replace("add --requests", f"run {again} --requests") for remark in evidence.remarks)
    return replace(evidence, remarks=tuple(remarks))


# A checklist as a document and as data.

SIGNS: dict[ItemState, str] = {
    "done": "[x]",
    "not done": "[ ]",
    "unknown": "[?]",
    "check manually": "[!]",
    "not applicable": "[-]",
}


@dataclass(frozen=True, slots=True)
class ChecklistReport:
    """`subject`: what was read. `kubeconfig`: what commands need to reach that cluster."""

    checklist: Checklist
    subject: str
    kubeconfig: KubeconfigOptions
    warnings: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        return f"{self.checklist.name.capitalize()} checklist of {self.subject}"

    def commands(self, commands: Iterable[Command]) -> list[str]:
        return [str(command.for_cluster(self.kubeconfig)) for command in commands]

    def statement(self, item: ChecklistItem, entry: ItemEntry) -> str:
        """Return the entry on one line; with its state if that is not the item's."""
        has_several = len({ref.namespace for ref in self.checklist.workloads}) > 1
        ref = entry.subject
        name = f"{ref.argument}{f' in {ref.namespace}' if has_several and ref.namespace else ''}: " if ref else ""
        return " ".join(f"{name}{'' if entry.state == item.state else f'{entry.state}: '}{entry.text}".split())

    def with_commands(self, item: ChecklistItem) -> Iterator[tuple[ItemEntry, list[str]]]:
        """Yield the entries; a command that several of them have stands after the last one."""
        last = {command: entry for entry in item.entries for command in entry.commands}
        for entry in item.entries:
            yield entry, self.commands(c for c in entry.commands if last[c] is entry)


def checklist_document(report: ChecklistReport) -> Document:
    blocks: list[Block] = []
    for item in report.checklist.items:
        entries = [
            Item(report.statement(item, entry), code(commands)) for entry, commands in report.with_commands(item)
        ]
        blocks += (Gap(), Item((Span(item.title, "strong"), f": {item.state}"), entries, f"{SIGNS[item.state]} "))
    blocks += not_judged_sections(report.checklist.not_judged)
    return Document(report.title, [*blocks, Gap(), Paragraph(f"{report.checklist.summary.capitalize()}.")])


def checklist_data(report: ChecklistReport) -> dict[str, Any]:
    checklist = report.checklist
    items = [
        {"id": item.id, "title": item.title, "state": item.state, "entries": [_entry(e, report) for e in item.entries]}
        for item in checklist.items
    ]
    return {
        "checklist": checklist.name,
        "source": report.subject,
        "items": items,
        "notJudged": not_judged_data(checklist.not_judged),
    }


def _entry(entry: ItemEntry, report: ChecklistReport) -> dict[str, Any]:
    return {
        "state": entry.state,
        "object": object_data(entry.subject),
        "text": entry.text,
        "check": entry.check or None,
        "commands": report.commands(entry.commands),
    }


def checklist_formats(report: ChecklistReport) -> Formats:
    return Formats(
        kind="ChecklistReport",
        exit_code=report.checklist.exit_code,
        warnings=report.warnings,
        data=partial(checklist_data, report),
        document=lambda _: checklist_document(report),
    )


def _budget_text(budget: Obj) -> str:
    """Return e.g. "maxUnavailable 1"."""
    spec = spec_of(budget)
    limits = [f"{key} {spec[key]}" for key in ("maxUnavailable", "minAvailable") if spec.get(key) is not None]
    return " and ".join(limits) or "no limit"
