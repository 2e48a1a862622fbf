"""Advice that can be followed: each step names what exists, and together they end the trouble."""

import json
import re
from collections.abc import Iterable
from dataclasses import replace
from functools import lru_cache

from quorate.diagnose.advice.steps import changed_container, corrects_template, is_complete, logs_first, withheld
from quorate.diagnose.case import Case, names
from quorate.diagnose.rollouts import (
    blocking_pods,
    broken_members,
    come_back_unchanged,
    reached_too_late,
    update_decision,
)
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import controller_of, status_of
from quorate.kube.pod import grace_period
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, has_placeholder, placeholder
from quorate.model.disruption import gate
from quorate.model.evidence import Evidence
from quorate.model.fix import (
    ALL_CONTAINERS,
    Action,
    Chain,
    Delete,
    Fix,
    Manual,
    ObjectRef,
    Patch,
    Step,
    Wait,
    changes_template,
    is_restart,
)
from quorate.model.unknown_fields import UNNAMED, is_unnamed, without_unknown_names

# Names for the placeholders of commands, from the commands and messages in pasted text.

_HELM = lazy_regex(
    r"\bhelm3?(?P<before>(?: +-\S+(?:[ =][^\s-]\S*)?)*?) +(?:upgrade|install|uninstall|delete|rollback|history|status|get \w+)\b(?P<rest>[^\n|;&`]*)"
)
_SWITCHES = (
    "-i",
    "--install",
    "--wait",
    "--atomic",
    "--debug",
    "--dry-run",
    "--force",
    "--create-namespace",
    "--devel",
)
"""Options of Helm without a value."""
_NAME = lazy_regex(r"[a-z0-9][a-z0-9.-]*")
_RELEASE = lazy_regex(
    r"meta\.helm\.sh/release-name\W+(?:must (?:be set to|equal) \W*)?([a-z0-9][a-z0-9.-]*)|\brelease:? \"?([a-z0-9][a-z0-9.-]*)\"? (?:failed|in namespace)"
)
_NAMESPACE = lazy_regex(
    r"(?:\s-n(?!ame\b)[ =]?|--namespace[ =]|\bnamespace:? \"|^\s*namespace: +)([a-z0-9][a-z0-9-]*)", re.I | re.M
)


@lru_cache(maxsize=8)
def names_in_text(text: str) -> dict[str, str]:
    """Return the "release" and the "namespace" that a text names; "" unless it names exactly one."""
    releases = [name for found in _HELM.finditer(text) if (name := _first_argument(found["rest"].split()))]
    releases = releases or [first or second for first, second in _RELEASE.findall(text)]
    return {"release": _only(releases), "namespace": _only(_NAMESPACE.findall(text))}


def _first_argument(words: list[str]) -> str:
    """Return the first word that is neither an option nor its value, if it is a name."""
    is_value = False
    for word in words:
        if is_value:
            is_value = False
        elif word.startswith("-"):
            # "-nshop" has its value with it.
            is_value = "=" not in word and word not in _SWITCHES and (word.startswith("--") or len(word) == len("-n"))
        else:
            return word if _NAME.fullmatch(word) else ""
    return ""


def _only(names: Iterable[str]) -> str:
    found = set(names)
    return found.pop() if len(found) == 1 else ""


def followable(case: Case, advice: Fix) -> Fix:
    """Return the advice without steps for what is gone, and with those that a correction of the template needs after it."""
    named = (_named(step, case.evidence.text) for step in advice.steps)
    advice = replace(advice, steps=tuple(filter(None, (_existing(case.evidence, step) for step in named))))
    return for_pod(case, for_job(case, _with_deletion(case, advice)))


def _named(step: Step, text: str) -> Step:
    """Return the step with the names that a pasted text tells, and with placeholders for those that are unknown."""
    match step:
        case Command():
            return without_unknown_names(step).filled(names_in_text(text))
        case Manual(Command() as command):
            return replace(step, command=without_unknown_names(command).filled(names_in_text(text)))
        case Patch() if UNNAMED in repr(step.body):
            body = json.loads(json.dumps(step.body, ensure_ascii=False).replace(UNNAMED, ALL_CONTAINERS))
            return _named(replace(step, body=body), text)
        case Patch(ref) | Delete(ref) if is_unnamed(ref.name):
            namespace = ref.namespace and (names_in_text(text)["namespace"] or placeholder("namespace"))
            return replace(step, ref=replace(ref, name=placeholder(ref.kind.lower()), namespace=namespace))
        case _:
            return step


_OF_TEMPLATE = lazy_regex(
    r"^(?:Correct|Set|Give|Let|Add|Raise|Lower|Leave|Remove|Request)\b[^.]*?"
    r"\b(?:[pP]robe|template|securityContext|command|container|image|nodeSelector|affinity|toleration|mountPath)"
    r"|^(?!Wait).*\b(?:[rR]equest less|raise timeoutSeconds|[gG]ive (?:the )?container|runAsUser|take a version)"
)
"""Advice to change the pod template, in words. A pod for whose work one has to wait must stay."""


def _with_deletion(case: Case, advice: Fix) -> Fix:
    """Add the deletion of the pods that block a corrected template. Without a step for that it is only said: too early it is in vain."""
    is_corrected = any(corrects_template(case, step) for step in advice.steps)
    if not is_corrected and not _OF_TEMPLATE.match(advice.title):
        return advice
    blocking, title = blocking_pods(case), advice.title
    if is_corrected:
        if blocking and "delete the blocking pod" not in title:
            title += f". Then delete what never became ready: {case.label} does not replace it by itself"
        deletions = (Delete(ObjectRef.of(pod.pod)) for pod in blocking)
        return replace(advice, title=title, steps=logs_first((*advice.steps, *deletions)))
    stuck = [pod for pod in blocking if not pod.was_ready]
    if stuck and "delete" not in title.lower() and not advice.actions:
        title += f". After a change of the template, delete {names(stuck)}: {case.label} does not replace a pod that is not ready"
    return replace(advice, title=title)


_NODE = lazy_regex(r"(?:^node/|spec\.nodeName=|/nodes/)([\w.-]+)")


def _existing(evidence: Evidence, step: Step) -> Step | None:
    """Return the step, without `--previous` if there is no previous log; None if what it is about is gone or has no log."""
    node = step.ref.name if isinstance(step, Patch | Delete) and step.ref.kind == "Node" else ""
    if isinstance(step, Command):
        node = step.option("node") or next((found[1] for w in step.words if (found := _NODE.search(w))), "")
    if node and not has_placeholder(node) and evidence.was_read("nodes") and evidence.get("nodes", "", node) is None:
        return None
    return _existing_log(evidence, step) if isinstance(step, Command) and step.starts_with("kubectl", "logs") else step


def _existing_log(evidence: Evidence, command: Command) -> Command | None:
    name, namespace = command.words[2], command.option("-n")
    if not namespace or "/" in name or name.startswith("-"):
        return command
    pod = evidence.get("pods", namespace, name)
    if pod is None:
        return None if evidence.was_read("pods", namespace) else command
    status = status_of(pod)
    for found in (*(status.get("containerStatuses") or ()), *(status.get("initContainerStatuses") or ())):
        is_first_run = not found.get("restartCount") and not found.get("lastState")
        if "--previous" in command.words and found.get("name") == command.option("-c") and is_first_run:
            ran = (found.get("state") or {}).keys() & {"running", "terminated"}
            return Command(tuple(word for word in command.words if word != "--previous")) if ran else None
    return command


def for_job(case: Case, advice: Fix) -> Fix:
    """Return the advice with steps that a Job accepts. Its template is immutable: its CronJob is changed, or it is created again."""
    if case.kind != "Job":
        return advice
    owner = controller_of(case.obj) or {}
    cron_job = case.ref_to("CronJob", owner["name"]) if owner.get("kind") == "CronJob" else None
    steps = [_accepted(s, cron_job) if _is_own_template(case, s) and isinstance(s, Patch) else s for s in advice.steps]
    if steps == [*advice.steps]:
        return advice
    title, risk = advice.title.replace(f"restart {case.label}", f"run {case.label} again"), advice.risk
    if cron_job is None:
        title += ". A Job cannot be changed or restarted: it is created again"
        risk = (
            "the old Job is ended, also if it is at work, and its logs go with it; the new one does all the work again"
        )
    else:
        title += f". A Job cannot be changed: the next one that {cron_job.label} makes has the correction"
        if case.status.get("active") and case.pods_read and not case.in_stage("ready", "unready", "unseen"):
            # It would go on failing, and under the policy Forbid hold the next runs back.
            steps.append(Delete(case.ref))
            risk = "this run is given up, and its logs go with it"
    return replace(advice, title=title, steps=logs_first(filter(None, steps)), risk=risk)


def _is_own_template(case: Case, step: Step) -> bool:
    return isinstance(step, Patch) and step.ref.kind == case.kind and changes_template(step)


def _accepted(patch: Patch, cron_job: ObjectRef | None) -> Patch | None:
    """Return the change of the template of a Job in a form that is accepted; None if it is needless."""
    if is_restart(patch):
        return None if cron_job else Patch(patch.ref, {}, recreate="cascade")
    if cron_job is None:
        return replace(patch, recreate="cascade")
    body = patch.body
    if patch.type == "json":
        body = [{k: f"/spec/jobTemplate{v}" if k in ("path", "from") else v for k, v in op.items()} for op in body]
    return Patch(cron_job, {"spec": {"jobTemplate": body}} if isinstance(body, dict) else body, patch.type)


def for_pod(case: Case, advice: Fix) -> Fix:
    """Return the advice with steps that a pod accepts: but for its images, it has to be created again."""
    if case.kind != "Pod":
        return advice
    is_alone, grace = controller_of(case.obj) is None, grace_period(case.obj) // SECOND or 1
    steps = tuple(
        replace(step, recreate="cascade", grace_seconds=grace)
        if isinstance(step, Patch)
        and _is_own_template(case, step)
        and (step.type == "text" or (is_alone and "image" not in changed_container(step)))
        else step
        for step in advice.steps
    )
    risk = "the pod is deleted and created again: its logs go with it, and what it has in an emptyDir"
    return advice if steps == advice.steps else replace(advice, steps=steps, risk=risk)


# Advice passes the gate: a corrected template reaches the broken members first, and what would cost the quorum is withheld.
#
# A rolling update begins with the highest ordinal. Under Parallel it does so while others are down, which costs the quorum; and
# where
# readiness needs the quorum, the update then never goes on. Under OrderedReady it waits instead, and the broken pods are deleted
# by
# hand; but without `updateStrategy.rollingUpdate`, as many charts have it, they come back with the old template.


def gated(case: Case, advice: Fix, is_update: bool, is_problem: bool) -> Fix:
    """Return advice that may be followed now. `is_update`: it changes the pod template, here or at its source."""
    changes = [
        step for step in advice.steps if isinstance(step, Patch) and step.ref == case.ref and changes_template(step)
    ]
    if is_update or changes:
        advice = _with_broken_first(case, advice, changes)
    elif is_problem and advice.title:
        advice = _with_warning(case, advice)
    return safe(case.evidence, advice)


def safe(evidence: Evidence, advice: Fix) -> Fix:
    """Return the advice if it passes the gate; else without its actions, and with the reason."""
    decision = gate(evidence, advice.actions)
    if decision:
        is_mentioned = decision.reason in advice.risk
        return advice if is_mentioned else replace(advice, risk="; ".join(filter(None, (advice.risk, decision.reason))))
    return withheld(advice, f"Not now, so no command is given: {decision.reason}")


def _with_warning(case: Case, advice: Fix) -> Fix:
    """Add how the pod template may be changed now: advice in words may lead to that, whatever its cause is."""
    if case.kind != "StatefulSet" or case.ready >= case.desired or (decision := update_decision(case)):
        return advice
    broken = broken_members(case)
    how = (
        f"Set updateStrategy OnDelete before any change of the pod template, then delete {names(broken)}, and set it back when all are ready"
        if broken
        else "Do not change the pod template until all members are ready"
    )
    return replace(advice, title=f"{advice.title}. {how}: a rolling update would not wait, and {decision.reason}")


def _with_broken_first(case: Case, advice: Fix, changes: list[Patch]) -> Fix:
    """Return the advice so that the broken members get the change first. Without `changes` it is made at its source."""
    remedies = tuple(remedy for remedy in advice.remedies if remedy.name != "resources")
    if stale := come_back_unchanged(case):
        partition = _strategy(case, {"rollingUpdate": {"partition": 0}})
        title = (
            f"{advice.title}. Set partition 0 first: without it {names(stale)} would come back with the old template"
        )
        return replace(advice, title=title, steps=logs_first((partition, *advice.steps)), remedies=remedies)
    if not (broken := reached_too_late(case)):
        return advice if changes else _with_warning(case, advice)
    first = max(case.pods, key=lambda pod: pod.ordinal)
    why = f"a rolling update would begin with {first.name}, " + (
        "which still serves" if first.stage == "ready" else "and wait for it, while it may need the others to get ready"
    )
    if not changes:
        how = f"Set updateStrategy OnDelete with the change, delete {names(broken)}, and set it back when all are ready"
        return replace(advice, title=f"{advice.title}. {how}", risk=why, remedies=remedies)
    # One line, as a diagnosis in between would no longer know the strategy to go back to.
    before = _strategy(case, {"type": "OnDelete", "rollingUpdate": None})
    after: tuple[Action, ...] = (
        *(Delete(ObjectRef.of(pod.pod)) for pod in broken),
        Wait(case.ref, "ready", within=15 * MINUTE, replicas=case.desired),
        _strategy(case, {"type": "RollingUpdate", **(case.spec.get("updateStrategy") or {})}),
    )
    alternatives = ([c for c in changes if not is_complete(c)], [c for c in changes if is_complete(c)])
    lines: dict[Step, Step] = {group[0]: Chain((before, *group, *after)) for group in alternatives if group}
    return replace(
        advice,
        title=f"{advice.title}. The command replaces {names(broken)} first: {why}",
        steps=tuple(lines.get(step, step) for step in advice.steps if step in lines or step not in changes),
        risk="the others then restart, one after the other. If the command ends early, the updateStrategy stays OnDelete",
        remedies=remedies,
    )


def _strategy(case: Case, strategy: dict[str, object]) -> Patch:
    return Patch(case.ref, {"spec": {"updateStrategy": strategy}})
