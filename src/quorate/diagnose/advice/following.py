"""Advice that can be followed: each step names what exists, and together they end the trouble."""

import json
import re
from collections.abc import Iterable
from dataclasses import replace
from functools import lru_cache

from quorate.diagnose.advice.proposals import refusal_text, with_proposals
from quorate.diagnose.advice.source import advise_at_source
from quorate.diagnose.advice.steps import (
    changed_container,
    corrects_template,
    is_complete,
    logs_first,
    with_step_sentence,
    withheld,
)
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.rollouts import KINDS_WITH_REVISIONS, blocking_pods, replaceable_pods, with_rollback
from quorate.diagnose.unfinished_change import deferred, unfinished_change
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import containers_in, controller_of, status_of
from quorate.kube.pod import container_statuses, grace_period
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, has_placeholder, placeholder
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
    ProposedStep,
    Step,
    Wait,
    changes_template,
    is_restart,
    restart,
)
from quorate.model.gate import gate
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import UNNAMED, is_unnamed, without_unknown_names
from quorate.software.configuration import referenced_configs

POD_PHASES = ("creation", "scheduling", "start", "run")
OF_TEMPLATE = ("Pod", "ConfigMap", "Secret", "ServiceAccount", "ReplicaSet", *KINDS_WITH_REVISIONS)
"""A finding about anything else, such as a node or a claim, may hit a new pod of any revision."""


def advised(case: Case, finding: Hypothesis) -> Hypothesis:
    """Return the finding with advice that works when it is followed literally, whatever its cause is."""
    advice, is_problem = finding.advice, finding.severity == "problem"
    is_own = not (finding.caused_by or finding.suspect) and all(o.split("/")[0] in OF_TEMPLATE for o in finding.objects)
    stops_pods = finding.phase in POD_PHASES or (finding.phase == "rollout" and case.kind == "Deployment")
    if is_problem and is_own and stops_pods and advice.title and finding.depth != "origin":
        advice = with_rollback(case, advice)
    named = (_named(step, case.evidence.text) for step in advice.steps)
    advice = replace(advice, steps=tuple(filter(None, (_existing(case.evidence, step) for step in named))))
    advice = for_pod(case, for_job(case, _with_deletion(case, _with_restart(case, advice))))
    is_update = any(corrects_template(case, step) for step in advice.steps)
    finding = advise_at_source(case, replace(finding, advice=advice))
    advice = finding.advice
    changes = [step for step in advice.steps if isinstance(step, Patch) and _is_own_template(case, step)]
    if change := unfinished_change(case):
        advice = deferred(advice, change)
    elif is_update or changes:
        advice = _with_broken_first(case, advice, changes)
    elif is_problem and advice.title:
        advice = _with_warning(case, advice)
    return replace(finding, advice=with_proposals(case, finding, safe(case.evidence, advice)))


# Names for the placeholders of commands, from the commands and messages in pasted text.

_HELM = lazy_regex(
    r"\bhelm3?(?P<before>(?: +-\S+(?:[ =][^\s-]\S*)?)*?) +(?:upgrade|install|uninstall|delete|rollback|history|status|get \w+)\b(?P<rest>[^\n|;&`]*)"
)
_OPTION = lazy_regex(
    r"\s(?:-i|--(?:install|wait|atomic|debug|dry-run|force|create-namespace|devel)|(?:-\w|--[\w-]+) +\S+|-\S+)(?!\S)"
)
"""An option of Helm, with its value if it has one."""
_RELEASE = lazy_regex(
    r"meta\.helm\.sh/release-name\W+(?:must (?:be set to|equal) \W*)?([a-z0-9][a-z0-9.-]*)|\brelease:? \"?([a-z0-9][a-z0-9.-]*)\"? (?:failed|in namespace)"
)
_NAMESPACE = lazy_regex(
    r"(?:\s-n(?!ame\b)[ =]?|--namespace[ =]|\bnamespace:? \"|^\s*namespace: +)([a-z0-9][a-z0-9-]*)", re.I | re.M
)


@lru_cache(maxsize=8)
def names_in_text(text: str) -> dict[str, str]:
    """Return the "release" and the "namespace" that a text names; "" unless it names exactly one."""
    arguments = (_OPTION.sub("", found["rest"]).split() for found in _HELM.finditer(text))
    releases = [words[0] for words in arguments if words and re.fullmatch(r"[a-z0-9][a-z0-9.-]*", words[0])]
    releases = releases or [first or second for first, second in _RELEASE.findall(text)]
    return {"release": _only(releases), "namespace": _only(_NAMESPACE.findall(text))}


def _only(names: Iterable[str]) -> str:
    found = set(names)
    return found.pop() if len(found) == 1 else ""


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


def _with_restart(case: Case, advice: Fix) -> Fix:
    """A running container does not read a changed ConfigMap or Secret again. One that crashes does at its next start."""
    changed = {(a.ref.kind, a.ref.name) for a in advice.actions if isinstance(a, Patch)}
    is_read = changed and not changed.isdisjoint(referenced_configs(case.pod_spec))
    runs = case.kind in KINDS_WITH_REVISIONS and case.in_stage("ready", "unready") and not case.in_stage("config")
    if not (is_read and runs) or any(map(changes_template, advice.actions)):
        return advice
    risk = "; ".join(filter(None, (advice.risk, "the restart replaces its pods, one after the other")))
    return replace(advice, steps=(*advice.steps, restart(case.ref)), risk=risk)


def _with_deletion(case: Case, advice: Fix) -> Fix:
    """Add the deletion of the pods that block a new template. Without a step for that it is only said: too early it is in vain."""
    blocking, title = blocking_pods(case), advice.title
    if not any(corrects_template(case, step) for step in advice.steps):
        if restart(case.ref) not in advice.steps:
            stuck = [pod for pod in blocking if not pod.was_ready]
            if stuck and _OF_TEMPLATE.match(title) and "delete" not in title.lower() and not advice.actions:
                return _with_later_deletion(
                    advice,
                    stuck,
                    f"After a change of the template, delete {names(stuck)}: {case.label} does not replace a pod that is not ready",
                )
            return advice
        blocking = [pod for pod in blocking if pod.stage == "unready"]
    if blocking:
        sentence = f"Then delete the blocking pod: {case.label} does not replace one that is not ready"
        advice = with_step_sentence(advice, sentence)
    return replace(advice, steps=logs_first((*advice.steps, *(case.delete_pod(p.name) for p in blocking))))


def _with_later_deletion(advice: Fix, pods: Iterable[PodState], text: str) -> Fix:
    """Propose to delete pods after a change that a person makes."""
    proposal = ProposedStep("restart-pod", text, pods=tuple(pod.name for pod in pods), has_command=False)
    return replace(advice, proposals=(*advice.proposals, proposal))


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
    for found in (*container_statuses(pod), *(status_of(pod).get("initContainerStatuses") or ())):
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
    return isinstance(step, Patch) and step.ref.label == case.label and changes_template(step)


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


# A corrected template has to reach the broken members first, and what would cost the quorum is withheld.


def broken_members(case: Case) -> list[PodState]:
    """Return the pods that have to be replaced first. One that runs beside broken ones may only lack the quorum."""
    failing = [p for p in replaceable_pods(case) if p.stage != "unseen"]
    return [p for p in failing if p.stage != "unready"] or failing


def reached_too_late(case: Case) -> list[PodState]:
    """Return the broken pods, if a rolling update would reach them only after a pod that the quorum needs, or never.

    Under Parallel it begins with the highest ordinal while others are down, and waits for it although it may need them.
    """
    if case.kind != "StatefulSet" or case.ordered or case.strategy != "RollingUpdate":
        return []
    broken = broken_members(case)
    if not broken or not gate(case.evidence, [restart(case.ref)]):
        return broken
    if case.needed is None or case.ready > case.needed:
        return []
    others = [p for p in case.in_stage("ready", "unready") if p not in broken and not case.held_back(p)]
    is_behind = any(p.ordinal < other.ordinal for p in broken for other in others)
    has_probe = any(c.get("readinessProbe") for c in containers_in(case.pod_spec))
    return broken if is_behind or (has_probe and len(broken) > 1 and len(others) + 1 < case.needed) else []


def come_back_unchanged(case: Case) -> list[PodState]:
    """Return the blocking pods that would be created from the old template: without `rollingUpdate`, those below currentReplicas."""
    if not case.ordered or case.spec.get("updateStrategy") != {"type": "RollingUpdate"}:
        return []
    current = case.status.get("currentRevision")
    highest = max((p.ordinal for p in case.pods if current and case.hash_of(p) == current), default=0)
    return [p for p in replaceable_pods(case) if p.ordinal < highest]


def safe(evidence: Evidence, advice: Fix) -> Fix:
    """Return the advice if it passes the gate; else without its actions, and with the reason."""
    decision = gate(evidence, advice.actions)
    if decision:
        is_mentioned = decision.reason in advice.risk
        return advice if is_mentioned else replace(advice, risk="; ".join(filter(None, (advice.risk, decision.reason))))
    return withheld(advice, f"Not now, so no command is given: {refusal_text(decision)}")


def _with_warning(case: Case, advice: Fix) -> Fix:
    """Add how the pod template may be changed now: advice in words may lead to that, whatever its cause is."""
    if (
        case.kind != "StatefulSet"
        or case.ready >= case.desired
        or (decision := gate(case.evidence, [restart(case.ref)]))
    ):
        return advice
    why = f"a rolling update would not wait, and {decision.reason}"
    broken = broken_members(case)
    if not broken or not gate(case.evidence, [case.delete_pod(pod.name) for pod in broken]):
        return replace(
            advice, title=f"{advice.title}. Do not change the pod template until all members are ready: {why}"
        )
    how = f"Set updateStrategy OnDelete before any change of the pod template, then delete {names(broken)}, and set it back when all are ready"
    return _with_later_deletion(advice, broken, f"{how}: {why}")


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
        return _with_later_deletion(replace(advice, risk=why, remedies=remedies), broken, how)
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
        with_step_sentence(advice, f"The command replaces {names(broken)} first: {why}"),
        steps=tuple(lines.get(step, step) for step in advice.steps if step in lines or step not in changes),
        risk="the others then restart, one after the other. If the command ends early, the updateStrategy stays OnDelete",
        remedies=remedies,
    )


def _strategy(case: Case, strategy: dict[str, object]) -> Patch:
    return Patch(case.ref, {"spec": {"updateStrategy": strategy}})
