"""Advice that changes a Job or a pod. The pod template of a Job is immutable: the change goes to its CronJob, or the Job is created again."""

import re
from dataclasses import replace

from quorate.diagnose.case import Case
from quorate.diagnose.finding import Advice
from quorate.kube.clock import SECOND
from quorate.kube.owners import controller_of
from quorate.kube.pod import grace_period

_OWN_FIELDS = (
    '{"spec":{"selector":null,"template":{"metadata":{"labels":'
    '{"controller-uid":null,"batch.kubernetes.io/controller-uid":null}}}}}'
)
"""A patch that takes out what the API server has made from the uid of the Job: it refuses that in a new one."""


def for_job(case: Case, advice: Advice) -> Advice:
    """Return the advice with commands that a Job accepts, if it has some that only other workloads do."""
    if case.kind != "Job":
        return advice
    owner = controller_of(case.obj) or {}
    cron_job = f"cronjob/{owner['name']}" if owner.get("kind") == "CronJob" else ""
    commands = [_accepted(case, command, cron_job) for command in advice.commands]
    if commands == [*advice.commands]:
        return advice
    summary = advice.summary.replace(f"restart {case.label}", f"run {case.label} again")
    if not cron_job:
        summary += ". A Job cannot be changed or restarted: it is created again"
        risk = (
            "the old Job is ended, also if it is at work, and its logs go with it; the new one does all the work again"
        )
    else:
        summary += f". A Job cannot be changed: the next one that CronJob/{owner['name']} makes has the correction"
        risk = advice.risk
        if case.status.get("active") and case.pods_read and not case.in_stage("ready", "unready", "unseen"):
            # It would go on failing, and under the policy Forbid hold the next runs back.
            commands.append(f"kubectl delete {case.resource} -n {case.namespace}")
            risk = "this run is given up, and its logs go with it"
    ordered = sorted(filter(None, commands), key=lambda c: not c.startswith("kubectl logs"))
    return replace(advice, summary=summary, commands=tuple(dict.fromkeys(ordered)), risk=risk)


def for_pod(case: Case, advice: Advice) -> Advice:
    """Return the advice with commands that a pod of its own accepts: but for its images, it has to be created again."""
    if case.kind != "Pod" or controller_of(case.obj) is not None:
        return advice
    place, grace = f"{case.resource} -n {case.namespace}", grace_period(case.obj) // SECOND
    change = re.compile(rf"kubectl (set (?:env|resources)) {re.escape(place)} (?!--list)(.*)")
    again = rf"kubectl get {place} -o yaml | kubectl \1 --local -f - \2 -o yaml | kubectl replace --force --grace-period={grace or 1} -f -"
    commands = tuple(change.sub(again, command) for command in advice.commands)
    if commands == advice.commands:
        return advice
    risk = "the pod is deleted and created again: its logs go with it, and what it has in an emptyDir"
    return replace(advice, commands=commands, risk=risk)


def _accepted(case: Case, command: str, cron_job: str) -> str:
    """Return the command in a form that a Job accepts; "" if it is needless."""
    place = f"{case.resource} -n {case.namespace}"
    if command == f"kubectl rollout restart {place}":
        return "" if cron_job else _again(place, "")
    if command.startswith(f"kubectl get {place} -o yaml | sed ") and command.endswith(" | kubectl replace -f -"):
        step = command.partition(" | ")[2].rpartition(" | ")[0]
        return command.replace(case.resource, cron_job, 1) if cron_job else _again(place, step)
    change = re.fullmatch(rf"kubectl (set \w+|patch) {re.escape(place)} (.*)", command)
    if change is None or "--list" in change[2] or (change[1] == "patch" and "template" not in change[2]):
        return command
    if not cron_job:
        return _again(place, f"kubectl {change[1]} --local -f - {change[2]} -o yaml")
    rest = change[2].replace('"/spec/template', '"/spec/jobTemplate/spec/template')
    rest = re.sub(r"""-p '(\{"spec": ?\{"template".*)'$""", r"""-p '{"spec":{"jobTemplate":\1}}'""", rest)
    return f"kubectl {change[1]} {cron_job} -n {case.namespace} {rest}"


def _again(place: str, step: str) -> str:
    """Return the command that creates the Job again, after a step that changes its text."""
    cleaned = f"kubectl patch --local -f - --type=merge -p '{_OWN_FIELDS}' -o yaml"
    return " | ".join(filter(None, (f"kubectl get {place} -o yaml", step, cleaned, "kubectl replace --force -f -")))
