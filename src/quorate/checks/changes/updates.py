"""What a change does to a running group: its restarts, its version, and its number of members."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.checks.changes.comparison import Pair, comparison_of, pairs_in
from quorate.checks.changes.refusals import breaks_unseen, refusal
from quorate.checks.changes.upgrade import Upgrade, is_stuck
from quorate.checks.changes.volumes import departures
from quorate.checks.check import check
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import Trial, built_in_drill, consequence, drill_runner, trial_objects
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.objects import field_at
from quorate.model.command import quorate
from quorate.model.finding import Finding, Observed, Proof, Severity, Simulated
from quorate.model.fix import Fix
from quorate.model.status.calls import status_section
from quorate.model.upgrades.pruning import RETENTION
from quorate.model.upgrades.versions import version_steps
from quorate.model.wording import join_words
from quorate.model.workload import goal_text
from quorate.software.configuration import image_name

LOSES_DATA = "the update loses data"
NEVER_ENDS = "the update never ends"
MAY_NOT_END = "the update may never end, like any update of it"
STOPS_LONGER = "the update causes a longer outage than updates did before"
MISSES_RTO = "the outage of the update exceeds the RTO"
UNKNOWN = "the outage of the update is not known"
ADVICE = {
    LOSES_DATA: "back up the data, and stop the clients before the update",
    NEVER_ENDS: "provide what the new pods wait for, or leave out that part of the change",
    MAY_NOT_END: "watch the rollout, and run `quorate diagnose` if it stops",
    STOPS_LONGER: "choose a time for the outage",
    MISSES_RTO: "choose a time for the outage, or add a replica that can take over; `quorate rehearse` shows what helps",
    UNKNOWN: "choose a time for an outage, and watch the rollout",
}
"""For each harm of an update, what to do if no other finding is its cause."""
NOT_PERSISTED = "data-not-persisted"


@check(
    "update-disrupts",
    "Update stops writes, or never ends",
    severity="error",
    reads="the pod templates before and after, and the update strategy",
    proof="applies the new objects to a simulated cluster in which the old ones run, and waits for the rollout",
    fix="correct what keeps the new pods from becoming ready, or choose a time for the outage",
    not_reported="whether the new image and its configuration work: containers are assumed to start",
    reference="concepts/workloads/controllers/statefulset/#rolling-updates",
    compares=True,
)
def update_disrupts(scope: Scope) -> Iterator[Finding]:
    """A change of the pod template restarts the pods. It is an error if the rollout never ends because of the change,
    and a warning if it loses writes, or stops them for longer than updates used to. Otherwise the review only says how long they stop.
    An outage above a stated RTO is an error, or a warning if its timings are assumed.
    A loss is only a note if data-not-persisted is a note, or is ignored.
    """
    comparison = comparison_of(scope.evidence)
    applications: dict[object, list[Pair]] = {}
    for pair in (p for p in pairs_in(scope) if p.restarts and p.old.application and p.new.replicas):
        if not (
            refusal(comparison, pair.new.ref) or breaks_unseen(pair) or any(d.is_other_volume for d in departures(pair))
        ):
            applications.setdefault(pair.old.application, []).append(pair)
    for pairs in applications.values():
        first, pods = pairs[0], [pod for pair in pairs for pod in _restarted(pair)]
        if not pods:
            message = _held_back(first.new)
            yield first.new.finding("spec.template", message, fix=Fix(""), severity="note", proof=Observed(""))
            continue
        # The user believes such data to be on a PVC.
        is_misplaced = (first.old.templates or first.old.shared_claim) and not first.old.has_volumes
        restart = f"{pods[0]} restarts" if len(pods) == 1 else f"{len(pods)} pods restart"
        restart += f" in {len(pairs)} workloads" * (len(pairs) > 1)
        yield first.new.finding(
            "spec.template",
            restart,
            f"it changes {join_words(comparison.fields(first.new.ref))}",
            simulation=partial(_rolled_out, Upgrade.of(first), restart, "error" if is_misplaced else "warning"),
            fix=Fix("correct the cause before this update"),  # `with_cause` names it
        )


def _held_back(workload: AuditedWorkload) -> str:
    if not workload.on_delete:
        return f"no pod is updated until you lower the partition, which is {workload.partition}"
    how = "it" if workload.replicas == 1 else "them one at a time, any leader last, and wait until each is ready"
    return f"no pod is updated, because of OnDelete: delete {how}"


def _restarted(pair: Pair) -> list[str]:
    """An operator deletes the pods of an OnDelete StatefulSet itself."""
    old, new = pair.old, pair.new
    if new.kind == "Deployment":
        return ["its pod"] * old.replicas
    ordinals = () if new.on_delete and not new.made_from else new.updated_ordinals
    return [new.pod_name(ordinal) for ordinal in ordinals if ordinal in old.ordinals]


def _rolled_out(upgrade: Upgrade, restart: str, if_lost: Severity, trial: Trial) -> Proof:
    """Harm that any update of the old workload would do is an old finding, and counts less."""
    try:
        outcome = upgrade.outcome(trial)
    except RehearsalError as error:
        trial.simulator.deploy(upgrade.new)  # the change may be the repair
        return Simulated(f"the base does not start: {_plain(str(error))}", "update", at_most="warning", harm=UNKNOWN)
    proof = Simulated("writes do not stop", "update", basis=outcome.basis, at_most="note")
    before = outcome
    if outcome.verdict == "fail" or is_stuck(outcome):
        before = trial.simulator.outcome(upgrade.old, upgrade.title, built_in_drill("rolling-update"))
    if is_stuck(outcome) and is_stuck(before):
        return replace(proof, text=_plain(outcome.why), at_most="warning", harm=MAY_NOT_END)
    if is_stuck(outcome):
        return replace(proof, text=_plain(outcome.why), at_most="error", harm=NEVER_ENDS)
    application = next(a for a in trial.simulator.applications(upgrade.old) if a.title == outcome.workload)
    effect = f"that {consequence(outcome, application)}"
    if outcome.lost_writes:
        return replace(proof, text=f"{restart}; {effect}", at_most=if_lost, harm=LOSES_DATA)
    if (rto := application.goals.rto) is not None and outcome.longest_outage > rto:
        text = f"{restart}; {effect}, and its RTO is {goal_text(rto)}"
        return replace(proof, text=text, at_most="warning", misses_goal=outcome.goal == "missed", harm=MISSES_RTO)
    if before.verdict != outcome.verdict:
        return replace(proof, text=f"{restart}; {effect}", at_most="warning", harm=STOPS_LONGER)
    if outcome.longest_outage:
        return replace(proof, text=effect)
    return (
        proof if application.is_known and application.holds_data else replace(proof, text="some pod is always running")
    )


def _plain(why: str) -> str:
    """Return why a rollout waits, without the names and UIDs that only the simulated cluster has."""
    why = re.sub(r": [^:]*[0-9a-f]{8}(-[0-9a-f]{4}){3}-.*", "", why)
    why = re.sub(r"(Pod \S+): ([A-Z]\w+)", r"\1 waits with \2", why)
    return re.sub(r"(Pod )?[\w.-]+-[b-z2-9]{8,10}-[b-z2-9]{5}\b", "a pod", why)


def with_cause(finding: Finding, old: Sequence[Finding], new: Sequence[Finding], ignored: Sequence[Finding]) -> Finding:
    """Give a finding of update-disrupts the fix of its cause, which is among these other findings of its application.

    It becomes a note if the user has chosen the cause: it is ignored, or it is a lack of persistence that is only a note.
    """
    if finding.message not in ADVICE:
        return finding
    is_loss, may_be_old = finding.message == LOSES_DATA, finding.message in (LOSES_DATA, MAY_NOT_END)

    def explains(other: Finding) -> bool:
        if other.check == NOT_PERSISTED:
            return is_loss and other.proof.kind != "refuted"
        proof = other.proof
        is_update = isinstance(proof, Simulated) and proof.drill == "rolling-update" and not proof.is_harmless
        return is_update and ("loses" in proof.text) == is_loss

    causes = [other for other in (*new, *(old if may_be_old else ())) if explains(other)]
    chosen = {other.check: "ignored" for other in ignored if may_be_old and explains(other)}
    chosen |= {c.check: "only a note" for c in causes if c.check == NOT_PERSISTED and c.severity == "note"}
    if NOT_PERSISTED in chosen or (chosen and not causes):
        reasons = join_words(f"{name} is {how}" for name, how in chosen.items())
        return replace(finding, severity="note", message=f"that is no finding, as {reasons}")
    if not causes:
        return replace(finding, fix=Fix(ADVICE[finding.message]))
    cause = min(causes, key=lambda cause: cause.check == NOT_PERSISTED)  # its fix loses the data, too
    name = f"the old finding {cause.check}" if cause in old else cause.check
    return replace(finding, fix=Fix(f"{cause.fix.title}; the cause is {name}", risk=cause.fix.risk))


@check(
    "version-step",
    "Version step is not supported, or cannot be undone",
    severity="error",
    reads="the images before and after; for an operator's resource, its version",
    proof="the upgrade paths in the catalogue, each with its source",
    fix="upgrade through each version in between, or migrate the data; take a backup first",
    not_reported="sidecars, and single servers whose data does not outlive their pods",
    compares=True,
)
def version_step(scope: Scope) -> Iterator[Finding]:
    """The new version cannot start on the data of the old one, or changes it so that a rollback does not work."""
    for pair in pairs_in(scope):
        found = version_steps(pair.old, pair.new, replicates=_replicates(pair))
        steps = {step.reason: step for step in reversed(found)}  # containers share images
        for step in (step for step in steps.values() if step.verdict != "supported"):
            is_other_image = image_name({"image": step.old}) != image_name({"image": step.new})
            severity: Severity = "warning" if step.source or is_other_image else "note"
            title = "read the release notes, and take a backup that you can restore before the change"
            if step.verdict == "unsupported":
                severity = "error" if pair.old.recognised.holds_data or _replicates(pair) else "warning"
                title = (
                    f"upgrade to {step.between[0]} first"
                    if step.between
                    else "keep the version, or migrate the data first"
                )
            yield pair.new.finding(
                f"spec.template.spec.containers[{step.container}].image",
                step.reason.partition(": ")[2] if severity == "note" else step.reason,  # its row has the images
                f"{step.old} becomes {step.new}",
                severity=severity,
                proof=Observed(
                    f"documented in {step.source}" if step.source else "the image changes, and the data stays"
                ),
                fix=Fix(title),
            )


def _replicates(pair: Pair) -> bool:
    """Whether old and new members of one group run side by side."""
    group = pair.old.application
    is_group = group is not None and group.is_known and not (group.is_single or group.are_separate_servers)
    return is_group and pair.restarts and pair.new.kind != "Deployment"


@check(
    "scale-down-unsafe",
    "Scale-down loses the quorum or data",
    severity="error",
    reads="replicas before and after, the software's rules, persistentVolumeClaimRetentionPolicy",
    proof="scales the old workload down in a simulated cluster",
    fix="remove one member at a time, and decommission each first",
    not_reported="replicas that the others do not need; groups that an operator or an autoscaler scales",
    reference="tasks/run-application/scale-stateful-set/",
    compares=True,
)
def scale_down_unsafe(scope: Scope) -> Iterator[Finding]:
    """Kubernetes removes pods, not members. The others still count them for their quorum, and the data that only they
    had is gone.
    """
    for pair in pairs_in(scope):
        old, new, application = pair.old, pair.new, pair.old.application
        if (
            pair.is_renamed
            or new.replicas >= old.replicas
            or application is None
            or new.ref in scope.evidence.autoscaled
        ):
            continue
        if not application.holds_data and not application.has_failover:
            continue
        pods = [old.pod_name(ordinal) for ordinal in old.ordinals[new.replicas :]]
        deletes = field_at(new.spec, RETENTION).get("whenScaled") == "Delete" and bool(new.templates)
        message = f"it goes from {old.replicas} to {new.replicas} replicas" + ", and their PVCs are deleted" * deletes
        if found := _scaled_down(pair, pods, deletes):
            severity, proof, title = found
            has_group = new.replicas and application.has_failover and not new.made_from
            yield new.finding(
                "spec.replicas",
                message,
                f"it removes {join_words(pods)}",
                severity=severity,
                proof=proof,
                simulation=partial(_without, trial_objects(old), new.replicas, proof)
                if has_group and severity == "error"
                else None,
                fix=Fix(title),
            )


def _scaled_down(pair: Pair, pods: list[str], deletes: bool) -> tuple[Severity, Proof, str] | None:
    """Return (severity, proof, what to do); None if the group does not need these members."""
    old, application = pair.old, pair.old.application
    assert application is not None
    members, keep = application.software.members, "set whenScaled to Retain" if deletes else "keep the replicas"
    if len(pods) == application.replicas:
        return "error" if deletes else "warning", Observed("no pod is left"), f"{keep}, unless it is to be shut down"
    if application.are_separate_servers or not application.is_known:
        text = f"the data of {join_words(pods)} {'is' if application.is_known else 'may be'} on no other member"
        return "error" if deletes else "warning", Observed(text), f"{keep}, or move that data first"
    if old.made_from:
        return None
    configuration, pattern = old.recognised.configuration, members.removes_itself_if
    by_itself = bool(pattern and re.search(pattern, f"{configuration.pre_stop} {configuration.images}"))
    remove = f"remove one member at a time, and first {members.remove_first or 'take it out of the group'}"
    if status_section(application.software).scaling:
        remove += f"; {quorate('resize', old.ref.argument, n=old.namespace).followed_by('--replicas', str(pair.new.replicas))} does that"
    if not (by_itself or application.are_enough_without(pods)):
        # Where the configuration lists the members, a new one may shrink the group.
        is_listed = not members.remove_first and comparison_of(pair.new.scope.evidence).touched(old, pair.new)[1:]
        may_shrink = not members.remove_first and (pair.restarts or is_listed)
        text = "the others are too few" + " until they restart with a shorter list of members" * bool(may_shrink)
        return "warning" if may_shrink else "error", Observed(text), remove
    if members.remove_first and not by_itself:
        return "warning", Observed(f"{application.software.name} still counts on {join_words(pods)}"), remove
    return None


def _without(objects: tuple[Obj, ...], replicas: int, otherwise: Proof, trial: Trial) -> Proof:
    try:
        run = drill_runner(trial, objects)
    except RehearsalError:
        return otherwise
    run.patch_workload({"spec": {"replicas": replicas}})
    run.wait(run.is_scaled, "30m")
    run.world.run_for(5 * MINUTE)
    if run.application.model.available:
        return Simulated("the members leave one by one, and writes continue", "scale-down", is_harmless=True)
    basis = run.application.spec.software.basis
    return Simulated("the others are too few: writes stop, and do not resume", "scale-down", basis=basis)
