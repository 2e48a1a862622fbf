"""What the revisions of a workload have changed, which one was healthy, and how to roll back to it."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from quorate.diagnose.advice.steps import corrects_template, is_complete
from quorate.diagnose.case import Case, per_case
from quorate.diagnose.fixing.executor import PlanStep, RemedyError
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.pods.states import preparing_job
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.diagnose.workload import Revision
from quorate.kube import Obj
from quorate.kube.clock import HOUR, Instant
from quorate.kube.objects import all_containers_in, containers_in, metadata_of, spec_of, without
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.times import human_duration
from quorate.model.application import Decision
from quorate.model.disruption import gate
from quorate.model.events import created_at
from quorate.model.external_owners import managed_fields_of
from quorate.model.fix import RESTARTED_AT, Delete, Fix, Manual, ObjectRef, Patch, Remedy, Step, Wait, restart
from quorate.model.pod_state import SETTLED, PodState
from quorate.model.redaction import may_be_secret
from quorate.software.configuration import referenced_configs

# Choose a revision that is known to have been healthy, and roll back to it.

TEMPLATE_CAUSES = frozenset(
    {
        "image-not-found",
        "image-name-invalid",
        "image-never-pulled",
        "registry-refused",
        "crash-application",
        "crash-command",
        "crash-out-of-memory",
        "crash-signal",
        "config-error",
        "config-map-missing",
        "config-key-missing",
        "secret-missing",
        "pull-secret-missing",
        "readiness-probe-wrong",
        "liveness-probe-wrong",
        "init-stuck",
        "insufficient-cpu",
        "insufficient-memory",
        "insufficient-other",
        "node-selector-unmatched",
        "node-affinity-unmatched",
        "pod-affinity-unmatched",
        "not-ready",
        "progress-deadline",
        "unhealthy-surge",
        "priority-class-missing",
        "service-account-missing",
        "limit-range-refused",
        "pod-security-refused",
        "volume-permission",
        "mount-failed",
        "host-port-taken",
        "scheduling-gated",
        "readiness-gate",
        "start-silent",
    }
)
"""Causes that a change of the pod template can introduce."""


KINDS_WITH_REVISIONS = ("StatefulSet", "Deployment", "DaemonSet")


def template_of(kind: str, revision: Revision) -> Obj:
    """Return the pod template of a revision, as the workload would have it."""
    if kind == "Deployment":
        template = revision.obj["spec"].get("template") or {}
        meta = metadata_of(template)
        labels = without(meta.get("labels") or {}, "pod-template-hash")
        return {**template, "metadata": {**meta, "labels": labels}}
    found = spec_of(revision.obj.get("data") or {}).get("template") or {}
    return without(found, "$patch")


def newest(case: Case) -> Revision | None:
    return next((r for r in case.revisions if r.hash == case.update_hash), None)


def last_healthy(case: Case) -> Revision | None:
    """Return the newest earlier revision that has a ready pod or is the currentRevision of a StatefulSet; None if there is none.

    A revision becomes the currentRevision when all pods run it and are ready. Only the first one is it from the beginning: it
    does not count while pods are missing that have never been created because the pod before them is not ready.
    """
    newest_revision = newest(case)
    if newest_revision is None:
        return None
    ready = {case.hash_of(p) for p in case.in_stage("ready")}
    current = str(case.status.get("currentRevision") or "") if case.kind == "StatefulSet" else ""
    present = template_of(case.kind, newest_revision)
    for revision in reversed(case.revisions):
        if revision.hash == newest_revision.hash or template_of(case.kind, revision) == present:
            continue
        never_ready = revision.number == 1 and case.waits_for_earlier_pod
        if revision.hash in ready or (revision.hash == current and not never_ready):
            return revision
    return None


def choose_revision(case: Case, to: str) -> Revision:
    """Return the revision with this number or name; for "" the last healthy one. Raises RemedyError if there is none."""
    if case.unobserved:
        raise RemedyError(f"the newest spec of {case.resource} has not been processed: the faulty revision is unknown")
    numbers = ", ".join(str(r.number) for r in case.revisions) or "none"
    if not to:
        old_pods = [p for p in unhealthy_pods(case) if not case.updated(p)]
        if old_pods:
            raise RemedyError(
                f"{old_pods[0].name} is unhealthy too, and not of the newest revision: a rollback would not help"
            )
        healthy = last_healthy(case)
        if healthy is None:
            raise RemedyError(
                f"no earlier revision of {case.resource} is known to have been healthy: specify one with --param to=NUMBER (known: {numbers})"
            )
        return healthy
    revision = next((r for r in case.revisions if to in (str(r.number), r.name)), None)
    if revision is None:
        raise RemedyError(f"{case.resource} has no revision {to} (known: {numbers})")
    if template_of(case.kind, revision) == (case.spec.get("template") or {}):
        raise RemedyError(f"{case.resource} is already at revision {to}")
    return revision


def unhealthy_pods(case: Case) -> list[PodState]:
    """Return the unhealthy pods, without those that are terminating or lost."""
    return [p for p in case.unhealthy_pods if p.stage not in ("terminating", "lost")]


def revision_before_trouble(case: Case) -> Revision | None:
    """Return the revision to roll back to if the newest one introduced the problem; None if it did not, or if that is not known."""
    paused = case.kind == "Deployment" and case.spec.get("paused")
    if case.kind not in KINDS_WITH_REVISIONS or paused or not (unhealthy_pods(case) or case.missing_count):
        return None
    newest_revision = newest(case)
    since = created_at(newest_revision.obj) if newest_revision is not None else None
    if preparing_job(case.evidence, case.obj, since) is not None:
        return None  # The older program may not know the data that the Job has partly migrated.
    try:
        to = choose_revision(case, "")
    except RemedyError:
        return None
    # A restart has only brought out what changed elsewhere, as in a ConfigMap: a pod of the old revision would read that, too.
    old = template_of(case.kind, to)
    is_restart = newest_revision is not None and _unstamped(old) == _unstamped(template_of(case.kind, newest_revision))
    return None if is_restart and case.kind == "StatefulSet" else to


def _unstamped(template: Obj) -> Obj:
    return apply_merge_patch(template, {"metadata": {"annotations": {RESTARTED_AT: None}}})


def rollback_remedy(case: Case) -> Remedy:
    """Return the remedy that rolls back. The controller may wait until the unhealthy pods are deleted."""
    waits = case.kind != "Deployment" and (case.ordered or case.strategy == "OnDelete")
    return Remedy("fix-then-delete" if waits else "undo", case.label)


def suggest_rollback(remedy: str, case: Case, finding: Hypothesis) -> Remedy | None:
    """Return the reference to this remedy if it is the one that rolls back, and if that helps against the finding."""
    rollback = rollback_remedy(case)
    helps = finding.cause in TEMPLATE_CAUSES and revision_before_trouble(case) is not None
    return rollback if rollback.name == remedy and helps else None


def revert(case: Case, to: Revision) -> PlanStep:
    summary = f"roll back the template of {case.resource} to revision {to.number} ({to.name})"
    return PlanStep(summary, undo_patch(case, to), case.obj)


def undo_patch(case: Case, to: Revision) -> Patch:
    """Return the patch that rolls back to a revision."""
    body = [{"op": "replace", "path": "/spec/template", "value": template_of(case.kind, to)}]
    return Patch(case.ref, body, "json", revision=to.number)


def blocking_pods(case: Case, keep: str = "") -> list[PodState]:
    """Return the pods that never became ready, and that the controller does not replace after the template was corrected."""
    if case.kind not in ("StatefulSet", "DaemonSet") or not (case.ordered or case.strategy == "OnDelete"):
        return []
    return [p for p in case.unhealthy_pods if _blocks(case, p) and case.hash_of(p) != keep]


def delete_blocking_pods(case: Case, keep: str = "") -> tuple[PlanStep, ...]:
    """Return steps that delete the pods which never became ready, after the template was corrected.

    Under OrderedReady the controller waits for such a pod before it replaces any (kubernetes/kubernetes#67250); under
    OnDelete it replaces none. `keep` is the hash of the revision whose pods are correct already.
    """
    blocking = blocking_pods(case, keep)
    if not blocking:
        return ()
    wait = Wait(case.ref, "observed")
    return (
        PlanStep(f"wait until the controller has observed the template of {case.resource}", wait),
        *(
            PlanStep(
                f"delete {p.name}: it never became ready, and blocks the rollout",
                Delete(ObjectRef.of(p.pod)),
                p.pod,
                unready=True,
            )
            for p in blocking
        ),
    )


def update_decision(case: Case) -> Decision:
    """Decide whether the pod template may be changed now."""
    return gate(case.evidence, [restart(case.ref)])


def broken_members(case: Case) -> list[PodState]:
    """Return the pods of a StatefulSet that have to be replaced first."""
    unready = [p for p in case.unhealthy_pods if _blocks(case, p) and p.stage != "unseen"]
    # One that runs beside broken ones may only lack the quorum.
    return [p for p in unready if p.stage != "unready"] or unready


def reached_too_late(case: Case) -> list[PodState]:
    """Return the broken pods, if a rolling update would reach them only after a pod that the quorum needs, or maybe never."""
    if case.kind != "StatefulSet" or case.ordered or case.strategy != "RollingUpdate":
        return []
    broken = broken_members(case)
    if not broken or not update_decision(case):
        return broken
    if case.needed is None or case.ready > case.needed:
        return []
    others = [p for p in case.in_stage("ready", "unready") if p not in broken and _blocks(case, p)]
    is_behind = any(p.ordinal < other.ordinal for p in broken for other in others)
    has_probe = any(c.get("readinessProbe") for c in containers_in(case.pod_spec))
    return broken if is_behind or (has_probe and len(broken) > 1 and len(others) + 1 < case.needed) else []


def come_back_unchanged(case: Case) -> list[PodState]:
    """Return the blocking pods that the controller would create from the old template again.

    Without `rollingUpdate` it does so for the ordinals below status.currentReplicas.
    """
    if not case.ordered or case.spec.get("updateStrategy") != {"type": "RollingUpdate"}:
        return []
    current = case.status.get("currentRevision")
    highest = max((p.ordinal for p in case.pods if current and case.hash_of(p) == current), default=0)
    return [p for p in case.unhealthy_pods if _blocks(case, p) and p.ordinal < highest]


def _blocks(case: Case, pod: PodState) -> bool:
    if pod.stage in ("terminating", "lost", "failed"):
        return False
    return case.kind != "StatefulSet" or (pod.ordinal >= case.start and not case.held_back(pod))


# Advice to roll back to an earlier revision.


def advice_with_rollback(case: Case, summary: str, *commands: Step, risk: str = "") -> Fix:
    """Return advice with this summary, and with a rollback as an alternative if the newest revision introduced the problem."""
    to = revision_before_trouble(case)
    if to is None:
        return Fix(summary, commands, risk)
    change = unfinished_change(case)
    if change is not None:
        # It notices another template, and stops.
        others = [c for c in commands if not corrects_template(case, c)]
        return Fix(f"{summary}. Or abort the {change.kind} in progress", (*others, Manual(change.go_back)), risk)
    summary = f"{summary}. Or roll back to revision {to.number} ({to.name})"
    remedy = rollback_remedy(case)
    if remedy.name == "fix-then-delete":
        replaces = (
            "under OnDelete no pod is replaced"
            if case.strategy == "OnDelete"
            else ("an ordered StatefulSet does not replace a pod that never became ready")
        )
        summary += f", and then delete the blocking pod: {replaces}"
        risk = risk or "delete the blocking pod only after the template is correct again"
    corrected = any(corrects_template(case, c) and is_complete(c) for c in commands)
    return Fix(summary, commands if corrected else (*commands, undo_patch(case, to)), risk, (remedy,))


def caused_by_update(case: Case, pods: list[str]) -> bool:
    """Whether only pods of the newest revision are affected, an older pod is ready, and nothing speaks against the update."""
    pods_by_name = {p.name: p for p in case.pods}
    affected = [pods_by_name[n] for n in pods if n in pods_by_name]
    is_new = bool(affected) and all(case.updated(p) for p in affected)
    return is_new and any(p.stage == "ready" for p in case.outdated) and not reason_against_update(case)


def cite_update(assessment: Assessment, case: Case, pods: list[PodState], weight: float, what: str) -> None:
    """Add that only pods of the newest revision have the problem, if that is so. `what` follows these words."""
    if caused_by_update(case, [p.name for p in pods]):
        assessment.supports(weight, f"only pods of the newest revision {what}", f"{case.label} status.updateRevision")


def reason_against_update(case: Case) -> str:
    """Say why the newest revision did not introduce the problem, whenever it was made; "" if nothing speaks against it."""
    troubled = unhealthy_pods(case)
    old = [p for p in troubled if case.update_hash and case.hash_of(p) and not case.updated(p)]
    if old:
        return f"{old[0].name} is not of the newest revision, and has the problem too"
    for pod in troubled:
        if pod.was_ready and pod.since is not None and pod.since - (pod.running_since or pod.since) > SETTLED:
            ran = human_duration(pod.since - (pod.running_since or pod.since))
            return f"{pod.name} ran with the newest revision for {ran} before"
    return ""


# What the newest revision of a workload changed in its pod template.

MAX_CHANGES = 4
"""A revision that changes more is a new version altogether, and a list of its changes does not help."""
LONGEST = 100


@dataclass(frozen=True, slots=True)
class TemplateChange:
    """A field that differs: "variable PORT", "mount at /tmp", "resources.limits.memory". `old` is "" if it is new, `new` if it is gone."""

    what: str
    old: str
    new: str

    @property
    def is_secret(self) -> bool:
        """Whether its values must not be shown."""
        return may_be_secret(self.what, self.old, self.new)

    @property
    def text(self) -> str:
        if self.is_secret:
            return f"{'changed' if self.old and self.new else 'added' if self.new else 'removed'} {self.what}"
        if not self.old or not self.new:
            return f"{'added' if self.new else 'removed'} {self.what} ({_short(self.new or self.old)})"
        return f"changed {self.what} from {_short(self.old)} to {_short(self.new)}"


@per_case
def latest_changes(case: Case) -> tuple[TemplateChange, ...]:
    """Return what the newest revision changed; nothing if it is the first one that is known."""
    present = newest(case)
    older = [r for r in case.revisions if present is not None and r.number < present.number]
    if present is None or not older:
        return ()
    old, new = (dict(_fields(spec_of(template_of(case.kind, r)))) for r in (older[-1], present))
    changes = (TemplateChange(n, old.get(n, ""), new.get(n, "")) for n in {**new, **old})
    # That a mount came or went says the same as that its volume did.
    return tuple(c for c in changes if c.old != c.new and (not c.what.startswith("volume ") or (c.old and c.new)))


def update_that_began_it(case: Case) -> str:
    """Say what the newest revision changed, if its pods have never been ready: "revision 2 changed ..."; else ""."""
    present, changes, troubled = newest(case), latest_changes(case), unhealthy_pods(case)
    if present is None or not 0 < len(changes) <= MAX_CHANGES or not troubled or reason_against_update(case):
        return ""
    if any(not case.updated(p) or p.was_ready for p in troubled):
        return ""
    return f"revision {present.number} {', '.join(c.text for c in changes)}"


RECENT = 6 * HOUR


def recent_update(case: Case) -> str:
    """Say what the newest revision changed and when, if that was not long ago and all pods are ready with it; else ""."""
    present, changes = newest(case), latest_changes(case)
    since = created_at(present.obj) if present is not None else None
    if present is None or since is None or case.now - since > RECENT or not 0 < len(changes) <= MAX_CHANGES:
        return ""
    if case.unhealthy_pods or case.outdated:
        return ""
    return f"{case.age(since)} ago revision {present.number} {', '.join(c.text for c in changes)}"


def _fields(spec: Obj) -> Iterator[tuple[str, str]]:
    """Yield the fields of a pod spec, each with its value as text."""
    containers = all_containers_in(spec)
    for container in containers:
        of = f" of container {container.get('name')}" if len(containers) > 1 else ""
        for variable in container.get("env") or ():
            yield (
                f"variable {variable['name']}{of}",
                _text(variable.get("valueFrom") or variable.get("value") or "empty"),
            )
        for mount in container.get("volumeMounts") or ():
            yield f"the mount at {mount['mountPath']}{of}", f"volume {mount['name']}"
        for source in container.get("envFrom") or ():
            yield f"envFrom {_text(source)}{of}", "all of its keys"
        rest = without(container, "name", "env", "volumeMounts", "envFrom")
        yield from ((f"{path}{of}", text) for path, text in _leaves("", rest))
    for volume in spec.get("volumes") or ():
        yield f"volume {volume['name']}", _text(without(volume, "name"))
    yield from _leaves("", without(spec, "containers", "initContainers", "volumes"))


def _leaves(path: str, value: Any) -> Iterator[tuple[str, str]]:
    """Yield the values within an object by their paths: "readinessProbe.httpGet.path"."""
    if not isinstance(value, dict):
        yield path, _text(value)
        return
    for key, inner in value.items():
        yield from _leaves(f"{path}.{key}" if path else key, inner)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, sort_keys=True)


def _short(text: str) -> str:
    return text if len(text) <= LONGEST else f"{text[:LONGEST]}..."


# When the configuration of a workload last changed: its template, or a ConfigMap that it uses.


def configured_at(case: Case) -> Instant | None:
    """Return the time of the last change that its pods have read; None if it is unknown.

    The API server writes no time of a change into a ConfigMap but in managedFields, which many dumps leave out. Then the start
    of a server that reads one counts, as it has read it then.
    """
    newest = [r.obj for r in case.revisions if r.hash == case.update_hash] or [case.obj]
    times = [created_at(newest[0])]
    for kind, name in referenced_configs(pod_spec(case.obj)):
        config = case.config_map_named(name) if kind == "ConfigMap" else None
        writes = [w.at for w in managed_fields_of(config)] if config is not None else []
        times += writes
        if config is not None and not writes:
            times += [created_at(p.pod) for p in case.in_stage("ready")]
    return max((t for t in times if t is not None), default=None)
