"""readiness-probe-missing"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.scope import Scope
from quorate.audit.trial import Comparison, Trial
from quorate.audit.trial_objects import proposed_changes
from quorate.checks._drill_runs import drill_runner
from quorate.checks._member_names import is_headless, member_name_in_use
from quorate.checks._updates import container_field, restart_caveat
from quorate.checks.check import check
from quorate.drills.member_sets import main_container
from quorate.drills.members import BAD, revision_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.model.application import who_must_serve
from quorate.model.finding import Finding, Simulated
from quorate.model.fix import Edit, Fix, apply_actions, edit, edit_container
from quorate.model.wording import join_words
from quorate.rehearse.fixes import readiness

UPDATES = (("rolling-update", "an ordinary update"), ("bad-update", "an update to a broken version"))
ANY_PROBE = {"tcpSocket": {"port": 1}, "periodSeconds": 5}
"""Is played in place of a probe that only the user can write."""


@check(
    "readiness-probe-missing",
    "An update goes on over members that do not serve",
    severity="error",
    sources=("a13",),
    reads="the probes and readiness gates of the pod template; the probe of an exporter or a log shipper does not count",
    proof="the drills rolling-update and bad-update; if they fail anyway, how many members a bad update breaks",
    fix="a readiness probe that asks the member itself, not the quorum; with it publishNotReadyAddresses, if the names of members are in use",
    silent="one member; a startup probe or a readiness gate makes the update wait; pods without ports or data",
)
def readiness_probe_missing(scope: Scope) -> Iterator[Finding]:
    """Without a readiness probe a pod is ready as soon as it runs. An update then stops the next member before this one
    serves, and goes on over members that never do.
    """
    for first in scope.applications:
        application, lacking = first.application, [w for w in first.peers if _is_ready_at_once(w)]
        if application is None or application.is_single or not lacking:
            continue
        proposed = [proposed_changes(readiness.propose, w) for w in lacking]
        if not any(proposed) and not application.holds_data:
            continue
        workload, container = lacking[0], main_container(lacking[0].obj)
        names = join_words(w.ref.name for w in lacking)
        changes = tuple(c for own in proposed for c in own) if all(proposed) else ()
        any_probes = tuple(
            edit_container(w.obj, main_container(w.obj)["name"], {"readinessProbe": ANY_PROBE}) for w in lacking
        )
        # Unknown software may well serve with the few members that an ordinary update leaves.
        drills = UPDATES if application.is_known else UPDATES[::-1]
        # The probe of a sidecar passes whatever the server does, but a rehearsal would take it for the server's.
        sidecars = [(w.obj, c["name"]) for w in lacking for c in w.pod_spec["containers"] if c.get("readinessProbe")]
        setup = tuple(edit_container(obj, name, {"readinessProbe": None}) for obj, name in sidecars)
        fact = f"no container of {names} has a readiness probe"
        message = "without a readiness probe, updates do not wait for its members"
        if sidecars:
            fact = f"container {container['name']} of {names} has no readiness probe"
            message = f"only its sidecar {sidecars[0][1]} has a readiness probe, so updates do not wait for its members"
        yield Finding(
            subject=workload.ref,
            field=container_field(container, "readinessProbe"),
            message=message,
            evidence=(f"{fact}; {who_must_serve(application)}",),
            simulation=partial(_play, Comparison(drills), setup, () if changes else any_probes),
            fix=_fix(lacking, changes),
            workload=workload.ref,
            severity="error" if application.holds_data else "warning",
        )


def _fix(lacking: Sequence[AuditedWorkload], probes: tuple[Edit, ...]) -> Fix:
    """With a probe, a member that starts has no name in DNS, and under OrderedReady no successor. So far it had both."""
    first, names = lacking[0], join_words(w.ref.name for w in lacking)
    assert first.application is not None
    services = {s["metadata"]["name"]: s for w in lacking if (s := _service_that_would_hide(w)) is not None}
    published = tuple(edit(s, {"spec": {"publishNotReadyAddresses": True}}) for s in services.values())
    title = f"give {names} a readiness probe that asks the member itself"
    title += f", and set publishNotReadyAddresses in Service {join_words(services)}" if services else ""
    fix = Fix(title, probes and probes + published, risk=restart_caveat(first))
    software, rehearsed = first.application.software, first.rehearsed
    if rehearsed is not None and rehearsed.ordered and any(step.after == "full stop" for step in software.hand):
        caveat = (
            f"after a stop of all members {software.name} may wait for its peers, and under OrderedReady they are created "
            f"only when the first is ready: try that before you rely on it. Also, {fix.risk}"
        )
        return replace(fix, risk=caveat, written="never")
    return fix


def _service_that_would_hide(workload: AuditedWorkload) -> Obj | None:
    """Return its headless Service if the names of members are in use, and it gives names only to those that are ready."""
    service = workload.governing_service
    if service is None or not is_headless(service) or service["spec"].get("publishNotReadyAddresses"):
        return None
    return service if member_name_in_use(workload, service["metadata"]["name"]) else None


def _is_ready_at_once(workload: AuditedWorkload) -> bool:
    has_probe = readiness.probed_containers(workload.obj)
    return not (
        has_probe or main_container(workload.obj).get("startupProbe") or workload.pod_spec.get("readinessGates")
    )


def _play(updates: Comparison, setup: tuple[Edit, ...], any_probes: tuple[Edit, ...], trial: Trial) -> Simulated:
    """Where each member has data of its own, a bad update fails either way. Then it counts how many members it breaks."""
    trial = replace(trial, objects=apply_actions(trial.objects, setup), changes=trial.changes or any_probes)
    proof = updates(trial)
    if proof.is_harmless:
        before, after = (_broken_members(trial, objects) for objects in (trial.objects, trial.fixed))
        if before > after:
            text = f"an update to a broken version replaces {before} members instead of {after}"
            proof = Simulated(
                text, "bad-update", f"{before} broken", f"{after} broken", fix_helps=True, at_most="warning"
            )
    return replace(proof, fix_helps=False) if any_probes else proof


def _broken_members(trial: Trial, objects: Sequence[Obj]) -> int:
    run = drill_runner(trial, objects)
    run.patch_revision(BAD)
    run.world.run_for(10 * MINUTE)
    return sum(revision_of(pod) == BAD for pod in run.member_pods().values())
