"""Compare the newest revision of a workload with the last healthy one, and go back to that."""

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

from quorate.diagnose.advice.steps import corrects_template, is_complete
from quorate.diagnose.case import Case, per_case
from quorate.diagnose.pods.states import preparing_job
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.diagnose.workload import Revision
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.objects import all_containers_in, annotations_of, labels_of, metadata_of, spec_of, without
from quorate.kube.pod import claim_names, condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.events import created_at, transition_at
from quorate.model.external_owners import managed_fields_of
from quorate.model.fix import Fix, Manual, Patch, Remedy, Step
from quorate.model.pod_state import SETTLED, PodState
from quorate.model.redaction import may_be_secret
from quorate.model.upgrades.versions import judge_step
from quorate.software.configuration import referenced_configs

KINDS_WITH_REVISIONS = ("StatefulSet", "Deployment", "DaemonSet")
MAX_CHANGES = 4
"""A revision that changes more is a new version altogether, and a list of its changes does not help."""
_STAMP = lazy_regex(r"(?i)restartedAt|checksum|hash|sha256|last-reloaded")
"""Annotations that only restart the pods, for a change that was made elsewhere."""


def template_of(kind: str, revision: Revision) -> Obj:
    """Return the pod template of a revision, as the workload would have it."""
    if kind != "Deployment":
        return without(spec_of(revision.obj.get("data") or {}).get("template") or {}, "$patch")
    template = revision.obj["spec"].get("template") or {}
    labels = without(labels_of(template), "pod-template-hash")
    return {**template, "metadata": {**metadata_of(template), "labels": labels}}


def newest(case: Case) -> Revision | None:
    return next((r for r in case.revisions if r.hash == case.update_hash), None)


def last_healthy(case: Case) -> Revision | None:
    """Return the newest other revision that is known to have served; None if there is none."""
    if (present := newest(case)) is None:
        return None
    others = [r for r in case.revisions if template_of(case.kind, r) != template_of(case.kind, present)]
    served = {case.hash_of(p) for p in case.in_stage("ready")}
    # A revision becomes the current one when all pods are ready with it; only the first is it from the beginning.
    current = [r for r in others if r.hash == case.status.get("currentRevision")]
    served |= {r.hash for r in current if r.number > 1 or not case.waits_for_earlier_pod}
    available = condition(case.obj, "Available") or {}
    if case.kind == "Deployment" and available.get("status") == "False" and (lost := transition_at(available)):
        # It was available until this update. Under Recreate the old pods stop before the new ReplicaSet is made.
        is_then = abs(lost - (created_at(present.obj) or 0)) < MINUTE
        served |= {r.hash for r in others[-1:] if is_then and lost - (created_at(r.obj) or lost) > MINUTE // 6}
    return next((r for r in reversed(others) if r.hash in served), None)


def failing_pods(case: Case) -> list[PodState]:
    return [p for p in case.unhealthy_pods if p.stage not in ("terminating", "lost")]


def blocking_pods(case: Case) -> list[PodState]:
    """Return the failing pods that the controller does not replace when the template is corrected.

    Under OrderedReady it waits for them before it replaces any (kubernetes/kubernetes#67250); under OnDelete it replaces none.
    """
    return replaceable_pods(case) if case.ordered or case.strategy == "OnDelete" else []


def replaceable_pods(case: Case) -> list[PodState]:
    """Return the failing pods that would get the newest template if they were deleted."""
    pods = [p for p in failing_pods(case) if p.stage != "failed" and not case.held_back(p)]
    return [p for p in pods if case.kind != "StatefulSet" or p.ordinal >= case.start]


def reason_against_update(case: Case) -> str:
    """Say why the newest revision did not introduce the problem; "" if nothing speaks against it."""
    for pod in failing_pods(case):
        if case.update_hash and case.hash_of(pod) and not case.updated(pod):
            return f"{pod.name} is not of the newest revision, and has the problem too"
    for pod in failing_pods(case):
        if pod.was_ready and pod.since and pod.running_since and pod.since - pod.running_since > SETTLED:
            return f"{pod.name} ran with the newest revision for {human_duration(pod.since - pod.running_since)} before"
    return ""


@per_case
def revision_before_trouble(case: Case) -> Revision | None:
    """Return the revision to go back to if the newest one introduced the problem; None if it did not, or if that is not known."""
    present, failing = newest(case), failing_pods(case)
    if present is None or case.spec.get("paused") or case.unobserved or not (failing or case.missing_count):
        return None
    # A pod of the old revision would read a changed ConfigMap, too; and may not know data that a Job has partly migrated.
    if reason_against_update(case) or not latest_changes(case):
        return None
    if preparing_job(case.evidence, case.obj, created_at(present.obj)):
        return None
    # A Deployment that may have all pods unavailable stays Available, so nothing tells whether its old revision served.
    is_mute = not (case.ready or case.claims) and (condition(case.obj, "Available") or {}).get("status") == "True"
    before = [r for r in case.revisions if r.number == present.number - 1 and is_mute and case.kind == "Deployment"]
    return last_healthy(case) or next(iter(before), None)


def undo_patch(case: Case, to: Revision) -> Patch:
    body = [{"op": "replace", "path": "/spec/template", "value": template_of(case.kind, to)}]
    return Patch(case.ref, body, "json", revision=to.number)


def downgrade_of(case: Case, to: Revision) -> str:
    """Say why a revision may not read the data that a pod has opened since; else ""."""
    old = {c.get("name"): c.get("image") or "" for c in spec_of(template_of(case.kind, to)).get("containers") or ()}
    # One that crashes may have refused the data.
    opened = (p for p in case.in_stage("ready", "unready") if p.is_healthy or p.was_ready or not p.restarts)
    for pod, container in ((p, c) for p in opened if claim_names(p.pod) for c in p.containers if c["name"] in old):
        new, before = container.get("image") or "", old[container["name"]]
        if new != before and judge_step(new, before).verdict == "unsupported":
            return f"do not roll back: {pod.name} has run {new} on data that {before} may not read"
    return ""


def with_rollback(case: Case, advice: Fix) -> Fix:
    """Add the way back, if the newest revision introduced the problem: as a command unless the advice has a complete one."""
    to, change = revision_before_trouble(case), unfinished_change(case)
    abort = change.abort if change else None
    remedy = Remedy("fix-then-delete" if case.ordered or case.strategy == "OnDelete" else "undo", case.label)
    if to is None or remedy in advice.remedies or (abort and Manual(abort) in advice.steps):
        return advice
    if why := downgrade_of(case, to):
        return advice if why in advice.risk else replace(advice, risk="; ".join(filter(None, (advice.risk, why))))
    if change and abort:  # It notices another template, and stops.
        steps = (*(s for s in advice.steps if not corrects_template(case, s)), Manual(abort))
        return replace(advice, title=f"{advice.title}. Or abort the {change.kind} in progress", steps=steps)
    advice = replace(advice, remedies=(*advice.remedies, remedy))
    if advice.actions and all(map(is_complete, advice.actions)):
        return advice
    since = created_at(to.obj) or 0
    edited = [f"ConfigMap/{name}" for name, times in _config_writes(case).items() if max(times, default=0) > since]
    risks = [advice.risk, *(f"a rollback does not undo the later change of {label}" for label in edited[:2])]
    if case.claims and any(c.what.startswith("image") for c in latest_changes(case)):
        risks.append("if the new version has converted the data, the old one may not read it")
    title = f"{advice.title}. Or roll back to revision {to.number} ({to.name})"
    return replace(
        advice, title=title, steps=(*advice.steps, undo_patch(case, to)), risk="; ".join(filter(None, risks))
    )


def advice_with_rollback(case: Case, summary: str, *commands: Step, risk: str = "") -> Fix:
    return with_rollback(case, Fix(summary, commands, risk))


@dataclass(frozen=True, slots=True)
class TemplateChange:
    """A field that differs: "variable PORT", "resources.limits.memory". `old` is "" if it is new, `new` if it is gone."""

    what: str
    old: str
    new: str

    @property
    def is_secret(self) -> bool:
        return may_be_secret(self.what, self.old, self.new)

    @property
    def text(self) -> str:
        old, new = (text if len(text) <= 100 else f"{text[:100]}..." for text in (self.old, self.new))
        verb, values = (
            ("changed", f"from {old} to {new}") if old and new else ("added" if new else "removed", f"({old}{new})")
        )
        return f"{verb} {self.what}" + ("" if self.is_secret else f" {values}")


@per_case
def latest_changes(case: Case) -> tuple[TemplateChange, ...]:
    """Return in what the newest revision differs from the last healthy one, or else from the one before it."""
    present = newest(case)
    older = [r for r in case.revisions if present is not None and r.number < present.number]
    if present is None or not older:
        return ()
    old, new = (dict(_fields(template_of(case.kind, r))) for r in (last_healthy(case) or older[-1], present))
    changes = [TemplateChange(n, old.get(n, ""), new.get(n, "")) for n in {**new, **old} if old.get(n) != new.get(n)]
    # That a mount came or went says the same as that its volume did. Labels and annotations change with every release.
    minor = ("label ", "annotation ")
    telling = [c for c in changes if not c.what.startswith(minor if c.old and c.new else (*minor, "volume "))]
    return tuple(telling or changes)


def _summary(case: Case) -> str:
    present, changes = newest(case), latest_changes(case)
    is_telling = 0 < len(changes) <= MAX_CHANGES
    return f"revision {present.number} {', '.join(c.text for c in changes)}" if present and is_telling else ""


def update_that_began_it(case: Case) -> str:
    """Say what the newest revision changed, if only its pods fail and have never been ready; else ""."""
    failing = failing_pods(case)
    return _summary(case) if failing and all(case.updated(p) and not p.was_ready for p in failing) else ""


def recent_update(case: Case) -> str:
    """Say what the newest revision changed and when, if that was not long ago and all pods are ready with it; else ""."""
    present = newest(case)
    since = created_at(present.obj) if present and not (case.unhealthy_pods or case.outdated) else None
    return (
        f"{case.age(since)} ago {_summary(case)}" if since and case.now - since <= 6 * HOUR and _summary(case) else ""
    )


def _fields(template: Obj) -> Iterator[tuple[str, str]]:
    """Yield the fields of a pod template, each with its value as text."""
    spec = spec_of(template)
    containers = all_containers_in(spec)
    for container in containers:
        of = f" of container {container.get('name')}" if len(containers) > 1 else ""
        for env in container.get("env") or ():
            yield f"variable {env['name']}{of}", _text(env.get("valueFrom") or env.get("value") or "empty")
        for mount in container.get("volumeMounts") or ():
            part = f", {mount['subPath']}" if mount.get("subPath") else ""
            yield f"the mount at {mount['mountPath']}{of}", f"volume {mount['name']}{part}"
        yield from ((f"envFrom {_text(source)}{of}", "all of its keys") for source in container.get("envFrom") or ())
        rest = without(container, "name", "env", "volumeMounts", "envFrom")
        yield from ((f"{path}{of}", text) for path, text in _leaves("", rest))
    yield from ((f"volume {volume['name']}", _text(without(volume, "name"))) for volume in spec.get("volumes") or ())
    yield from _leaves("", without(spec, "containers", "initContainers", "volumes"))
    yield from ((f"label {key}", value) for key, value in labels_of(template).items())
    yield from (
        (f"annotation {key}", value) for key, value in annotations_of(template).items() if not _STAMP.search(key)
    )


def _leaves(path: str, value: Any) -> Iterator[tuple[str, str]]:
    """Yield the values within an object by their paths: "readinessProbe.httpGet.path"."""
    if not isinstance(value, dict):
        yield path, _text(value)
        return
    for key, inner in value.items():
        yield from _leaves(f"{path}.{key}" if path else key, inner)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, sort_keys=True)


def _config_writes(case: Case) -> dict[str, list[Instant]]:
    """Return when each ConfigMap of its pods was written. Only managedFields tell that, and many dumps leave them out."""
    configs = {name: case.config_map_named(name) for kind, name in referenced_configs(case.spec) if kind == "ConfigMap"}
    return {name: [w.at for w in managed_fields_of(config) if w.at] for name, config in configs.items() if config}


def configured_at(case: Case) -> Instant | None:
    """Return the time of the last change that its pods have read. Without the time of a ConfigMap, their start counts."""
    present, started = newest(case), [created_at(p.pod) for p in case.in_stage("ready")]
    written = (at for times in _config_writes(case).values() for at in times or started)
    return max(filter(None, (created_at(present.obj if present else case.obj), *written)), default=None)
